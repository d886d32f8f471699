import type { Manifest } from '../../../chart/render/chart.ts'
import { isObject, type JsonObject, type Path } from '../../../text/json.ts'
import { getAtPath, read, setAtPath, splitDottedPath, unsetAtPath } from '../../../text/values/tree.ts'
import { listObjectsOfManifests } from '../workloads.ts'

// Whoever installs a release needs rights for each kind of its objects, and for all that its Role grants.
// Only the chart knows which settings bring these needs, so it is rendered with parts of the values.

export interface AvoidingChange {
  /** The user's settings that bring the need. */
  readonly removedPaths: readonly Path[]
  /** The switch for volume snapshots, if it must be turned off too. */
  readonly disabledPath: Path | null
}

/** The key is a kind in lower case, such as `clusterrole`, or a resource of the Role, such as `ingresses`. */
export type AvoidingChanges = ReadonlyMap<string, AvoidingChange>

/** The only default that brings needs which the control plane can do without. */
const snapshotRulesPath = splitDottedPath('rbac.enableVolumeSnapshotRules.enabled')

/** Larger or deeper maps contain the user's own names, and not settings. */
const maxExaminedKeys = 30
const maxExaminedDepth = 5

/**
 * Finds the needs that a change of the values avoids. Each change is proven by rendering its result.
 * @param render returns no manifests if the chart rejects the values
 */
export function findAvoidingChanges(
  { overrides, effectiveValues }: { readonly overrides: JsonObject; readonly effectiveValues: JsonObject },
  render: (overrides: JsonObject) => readonly Manifest[],
): AvoidingChanges {
  const needsByValues = new Map<string, ReadonlySet<string>>()
  const findNeeds = (values: JsonObject): ReadonlySet<string> => {
    const key = JSON.stringify(values)
    const needs = needsByValues.get(key) ?? new Set(listObjectsOfManifests(render(values)).flatMap(listNeeds))
    needsByValues.set(key, needs)
    return needs
  }
  const hasSnapshotRules = getAtPath(effectiveValues, snapshotRulesPath) !== undefined
  const disableSnapshotRules = (values: JsonObject): JsonObject =>
    hasSnapshotRules ? setAtPath(values, snapshotRulesPath, false) : values

  function listCauses(need: string, path: Path): readonly Path[] {
    const section = getAtPath(overrides, path)
    const keys = isObject(section) && path.length < maxExaminedDepth ? Object.keys(section) : []
    if (keys.length > maxExaminedKeys) return []
    return keys.flatMap((key) => {
      const childPath = [...path, key]
      const onlyChild = setAtPath({}, childPath, getAtPath(overrides, childPath) ?? null)
      if (!findNeeds(disableSnapshotRules(onlyChild)).has(need)) return []
      const causes = listCauses(need, childPath)
      // Without its switch, the rest of a section has no effect.
      const hasSwitch = causes.some((cause) => cause[childPath.length] === 'enabled')
      return causes.length === 0 || hasSwitch ? [childPath] : causes
    })
  }

  function findChange(need: string): AvoidingChange | null {
    const isAvoidedWith = (values: JsonObject): boolean =>
      findNeeds(values).size > 0 && !findNeeds(values).has(need)
    if (!isAvoidedWith(disableSnapshotRules({}))) return null
    const removedPaths = listCauses(need, [])
    const remainingValues = removedPaths.reduce((values, path) => unsetAtPath(values, path), overrides)
    if (isAvoidedWith(remainingValues)) return { removedPaths, disabledPath: null }
    return isAvoidedWith(disableSnapshotRules(remainingValues))
      ? { removedPaths, disabledPath: snapshotRulesPath }
      : null
  }

  return new Map(
    [...findNeeds(overrides)].flatMap((need) => {
      const change = findChange(need)
      return change ? [[need, change] as const] : []
    }),
  )
}

function listNeeds(object: JsonObject): readonly string[] {
  const kind = read.string(object, ['kind'])
  const rules = kind === 'Role' ? read.objectList(object, ['rules']) : []
  return [kind.toLowerCase(), ...rules.flatMap((rule) => read.list(rule, ['resources']).map(String))]
}

/** Finding the changes takes many renderings, which only an error about rights is worth. */
export const mentionsMissingRights = (text: string): boolean =>
  /is forbidden: user/i.test(text) || text.includes('RBAC')
