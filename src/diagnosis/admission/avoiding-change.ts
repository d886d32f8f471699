import { listObjectsOfManifests } from '../../core/cluster/topology/workloads.ts'
import { isObject, type JsonObject, type Path } from '../../core/text/json.ts'
import { getAtPath, setAtPath, splitDottedPath, unsetAtPath } from '../../core/text/values/tree.ts'
import type { DiagnosisInput } from '../input.ts'

// Only the chart knows which settings bring an object, so this renders it with parts of the values.

export interface AvoidingChange {
  /** The user's settings that bring the object. */
  readonly removedPaths: readonly Path[]
  /** The switch for volume snapshots, if it must be turned off too. */
  readonly disabledPath: Path | null
}

/** The only default that brings rights which the control plane can do without. */
const snapshotRulesPath = splitDottedPath('rbac.enableVolumeSnapshotRules.enabled')

/** Larger maps contain the user's own names, and not settings. */
const maxExaminedKeys = 30
const maxExaminedDepth = 5

/** Returns null unless the chart renders such an object, and renders none after the change. */
export function findAvoidingChange(
  { values, valuesAnalysis }: Pick<DiagnosisInput, 'values' | 'valuesAnalysis'>,
  isUnwanted: (object: JsonObject) => boolean,
): AvoidingChange | null {
  const { renderManifests, manifests = [], effectiveValues = {} } = valuesAnalysis ?? {}
  if (!values || !renderManifests || !listObjectsOfManifests(manifests).some(isUnwanted)) return null
  const render = (overrides: JsonObject) => listObjectsOfManifests(renderManifests(overrides))
  const isAvoidedWith = (overrides: JsonObject): boolean => {
    const objects = render(overrides)
    return objects.length > 0 && !objects.some(isUnwanted)
  }
  const hasSnapshotRules = getAtPath(effectiveValues, snapshotRulesPath) !== undefined
  const disableSnapshotRules = (overrides: JsonObject): JsonObject =>
    hasSnapshotRules ? setAtPath(overrides, snapshotRulesPath, false) : overrides
  if (!isAvoidedWith(disableSnapshotRules({}))) return null

  function listCausesBelow(path: Path): readonly Path[] {
    const section = getAtPath(values ?? {}, path)
    const keys = isObject(section) && path.length < maxExaminedDepth ? Object.keys(section) : []
    if (keys.length > maxExaminedKeys) return []
    return keys.flatMap((key) => {
      const childPath = [...path, key]
      const onlyChild = setAtPath({}, childPath, getAtPath(values ?? {}, childPath) ?? null)
      if (!render(disableSnapshotRules(onlyChild)).some(isUnwanted)) return []
      const causes = listCausesBelow(childPath)
      // Without its switch, the rest of a section has no effect.
      return causes.length === 0 ||
        causes.some((cause) => cause.length === childPath.length + 1 && cause.at(-1) === 'enabled')
        ? [childPath]
        : causes
    })
  }
  const removedPaths = listCausesBelow([])
  const remainingValues = removedPaths.reduce((rest, path) => unsetAtPath(rest, path), values)
  if (isAvoidedWith(remainingValues)) return { removedPaths, disabledPath: null }
  return isAvoidedWith(disableSnapshotRules(remainingValues))
    ? { removedPaths, disabledPath: snapshotRulesPath }
    : null
}
