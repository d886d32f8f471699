import type { SettingTrace } from '../../../core/chart/origins/index.ts'
import { getAtPath, type JsonObject, type Path } from '../../../core/index.ts'

// Selects the "traces" to show for one line of the rendered manifests. A trace says that one setting affects
// one manifest path. Its `role` says how:
// - `value`: the setting supplies the content at that path.
// - `presence`: the content at that path exists only because of the setting.
//
// A manifest path starts with the index of the object: `['3', 'spec', 'replicas']`. A line of a multi-line
// string counts as an item of a list, so its path ends with its index in the string.

/**
 * Returns the traces of a manifest path. If the path has none, it returns those of the nearest block around
 * it that has some. That block can be the whole object.
 */
type FindNearestTraces = (manifestPath: Path) => readonly SettingTrace[]

/** The length of a manifest path that consists only of the index of an object. */
const objectPathLength = 1

const isAboutWholeObject = (trace: SettingTrace): boolean => trace.manifestPath.length <= objectPathLength

const decidesIfObjectExists = (trace: SettingTrace): boolean =>
  isAboutWholeObject(trace) && trace.role === 'presence'

/**
 * Returns the traces to show for a line.
 *
 * A setting such as `ingress.enabled` decides whether a whole object exists. It would be noise on every line
 * of that object, so only the `kind` line shows it.
 */
export function listTracesOfLine(
  linePath: Path,
  findNearestTraces: FindNearestTraces,
  effectiveValues: JsonObject,
): readonly SettingTrace[] {
  const nearestTraces = findNearestTraces(linePath).map((trace) =>
    narrowTraceToLine(trace, linePath, effectiveValues),
  )
  const [_objectIndex, topLevelField] = linePath
  if (topLevelField === 'kind') {
    const hasObjectTracesAlready = nearestTraces.some(isAboutWholeObject)
    if (hasObjectTracesAlready) return nearestTraces
    const objectTraces = findNearestTraces(linePath.slice(0, objectPathLength))
    return [...objectTraces, ...nearestTraces]
  }

  return nearestTraces.filter((trace) => !decidesIfObjectExists(trace))
}

/**
 * If a setting supplies a whole map or list, this names the key within it that the line shows: for the line
 * of the label `team`, the setting `labels` becomes `labels.team`.
 */
function narrowTraceToLine(trace: SettingTrace, linePath: Path, effectiveValues: JsonObject): SettingTrace {
  const suppliesParentOfLine = trace.role === 'value' && trace.manifestPath.length < linePath.length
  if (!suppliesParentOfLine) return trace
  const pathInValue = linePath.slice(trace.manifestPath.length)
  return {
    ...trace,
    settingPath: findExistingPrefix(effectiveValues, [...trace.settingPath, ...pathInValue]),
  }
}

/**
 * Returns the longest prefix of `path` that exists in `values`. For example, if the setting `script` is a
 * multi-line string, the path `script.2` of its third line becomes `script`. Keys that the chart adds are cut
 * off in the same way.
 */
export function findExistingPrefix(values: JsonObject, path: Path): Path {
  return getAtPath(values, path) === undefined ? findExistingPrefix(values, path.slice(0, -1)) : path
}
