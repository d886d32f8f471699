import type { Path } from '../../text/json.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { isSameJson, getAtPath, isPathPrefix } from '../../text/values/tree.ts'
import type { Manifest } from '../render/chart.ts'
import type { SettingTrace } from './trace.ts'

// Looks up which settings produce each field of the rendered manifests (its "origin"). It works on traces,
// each of which records that one setting affects one field. The `manifestPath` of a trace begins with the
// index of the manifest: `['3', 'spec', 'replicas']`.

/**
 * A field or block of a manifest, and the settings that produce it. The origin of a block also applies to
 * each field inside it that has no origin of its own.
 */
export interface FieldOrigin {
  /** The path inside the manifest, without its index: `['spec', 'replicas']`. */
  readonly path: Path
  readonly settings: readonly Path[]
  /**
   * `value`: the settings decide the content. `presence`: they only decide that it exists, and the chart
   * writes the content.
   */
  readonly role: 'value' | 'presence'
  /** Whether the user has changed the first of the `settings` from the chart's default. */
  readonly isYours: boolean
}

export interface ManifestWithOrigins extends Manifest {
  readonly origins?: readonly FieldOrigin[]
}

type FindTraces = (manifestPath: Path) => readonly SettingTrace[]

/**
 * Returns a function that finds the traces of the settings that produce a field. A field without traces
 * inherits those of the nearest enclosing block. The result is empty if the chart hard-codes the field.
 */
export function createTraceFinder(traces: readonly SettingTrace[]): FindTraces {
  const tracesByPath = groupItems(traces.filter(producesField), ({ manifestPath }) => toPathKey(manifestPath))
  const findTraces: FindTraces = (manifestPath) => {
    const fieldTraces = tracesByPath.get(toPathKey(manifestPath))
    if (fieldTraces) return selectMostRelevantTraces(fieldTraces)
    const hasParent = manifestPath.length > 1
    return hasParent ? findTraces(getParentPath(manifestPath)) : []
  }
  return findTraces
}

/** Adds the origins of its fields to each manifest, for `render --explain`. */
export function attachOrigins(
  manifests: readonly Manifest[],
  traces: readonly SettingTrace[],
): readonly ManifestWithOrigins[] {
  const tracesByManifestIndex = groupItems(traces, ({ manifestPath }) => manifestPath[0] ?? '')
  return manifests.map((manifest, index) => {
    const manifestTraces = tracesByManifestIndex.get(String(index)) ?? []
    const fieldTraces = manifestTraces.filter(producesField).map((trace) => widenLineToField(trace, manifest))
    return { ...manifest, origins: listFieldOrigins(fieldTraces) }
  })
}

/**
 * Checks whether the setting decides the value or the presence of the field. Other traces only record where
 * the chart would add lines if the setting had a different value.
 */
function producesField({ role }: SettingTrace): boolean {
  return role === 'value' || role === 'presence'
}

/**
 * This leaves room for a container image, which depends on 5 settings. A longer list would consist of
 * guesses.
 */
const maxSettingsPerField = 6

/** Selects the traces to show for one field, the most relevant first. */
function selectMostRelevantTraces(traces: readonly SettingTrace[]): readonly SettingTrace[] {
  const selectedTraces: SettingTrace[] = []
  for (const trace of traces.toSorted(compareByRelevance)) {
    // If each of several settings suffices to produce the field, the user must see all of them to remove the
    // field. The limit does not apply to such settings.
    const isOverLimit = selectedTraces.length >= maxSettingsPerField && !trace.isOneOfSeveralCauses
    if (isOverLimit) continue
    // Once `image.tag` is selected, neither `image.tag` again nor its parent `image` tells anything new.
    const isRedundant = selectedTraces.some((selectedTrace) =>
      isPathPrefix(trace.settingPath, selectedTrace.settingPath),
    )
    if (!isRedundant) selectedTraces.push(trace)
  }
  return selectedTraces
}

/**
 * The most relevant source comes first: settings that the user changed, then chart defaults, then chart
 * defaults that are off or empty.
 */
const sourceOrder: readonly SettingTrace['source'][] = ['yours', 'default', 'unset']

/** Sorts traces by their source. Within each source, settings that decide the value come first. */
function compareByRelevance(a: SettingTrace, b: SettingTrace): number {
  if (a.source !== b.source) return sourceOrder.indexOf(a.source) - sourceOrder.indexOf(b.source)
  return Number(b.role === 'value') - Number(a.role === 'value')
}

/**
 * Moves the trace of one line in a multi-line string to the whole string, because an origin describes a whole
 * field. For example, the path `['3', 'data', 'Corefile', '7']` loses the line index `7`.
 */
function widenLineToField(trace: SettingTrace, manifest: Manifest): SettingTrace {
  const parentPath = getParentPath(trace.manifestPath)
  const parentValue = getAtPath(manifest.object, removeManifestIndex(parentPath))
  const isLineOfString = typeof parentValue === 'string'
  return isLineOfString ? { ...trace, manifestPath: parentPath } : trace
}

/**
 * Turns the traces of one manifest into one origin for each field. A field is left out if its origin follows
 * from the origin of the enclosing block.
 */
function listFieldOrigins(traces: readonly SettingTrace[]): readonly FieldOrigin[] {
  const findTraces = createTraceFinder(traces)
  const pathsByKey = new Map(traces.map(({ manifestPath }) => [toPathKey(manifestPath), manifestPath]))
  const origins: FieldOrigin[] = []
  for (const manifestPath of pathsByKey.values()) {
    const fieldTraces = findTraces(manifestPath)
    const settings = fieldTraces.map(({ settingPath }) => settingPath)
    const isImpliedByBlock = isSameJson(settings, listSettingsImpliedByBlock(manifestPath, findTraces))
    if (isImpliedByBlock) continue
    const [mainTrace] = fieldTraces
    origins.push({
      path: removeManifestIndex(manifestPath),
      settings,
      role: mainTrace?.role === 'value' ? 'value' : 'presence',
      isYours: mainTrace?.source === 'yours',
    })
  }
  return origins
}

/**
 * Lists the settings that a reader would infer for a field from the origin of its block. If
 * `spec.nodeSelector` comes from `scheduling.nodeSelector`, then `spec.nodeSelector.disk` comes from
 * `scheduling.nodeSelector.disk`.
 */
function listSettingsImpliedByBlock(manifestPath: Path, findTraces: FindTraces): readonly Path[] {
  return findTraces(getParentPath(manifestPath)).map((blockTrace) => {
    const pathInsideBlock = manifestPath.slice(blockTrace.manifestPath.length)
    return [...blockTrace.settingPath, ...pathInsideBlock]
  })
}

function getParentPath(path: Path): Path {
  return path.slice(0, -1)
}

function removeManifestIndex(manifestPath: Path): Path {
  return manifestPath.slice(1)
}

function toPathKey(path: Path): string {
  return JSON.stringify(path)
}
