import { createTraceFinder, type SettingTrace } from '../../../core/chart/origins/index.ts'
import { type Finding, getAtPath, isPathPrefix, type Path, type DerivedView } from '../../../core/index.ts'
import { findExistingPrefix, listTracesOfLine } from './line-traces.ts'
import { findKindLineNumber, type DisplayedManifest, getWorkloadsFirstRank } from './manifest-objects.ts'

// Maps each line of the rendered manifests to the settings that decide it, and back.
//
// The input is a list of "traces". A trace says that one setting affects one manifest path. Such a path
// starts with the index of the object: `['3', 'spec', 'replicas']`. The `source` of a trace is `yours` if the
// user has set the setting.

/** A line of the shown manifests, and where it comes from. */
export interface ExplainedLine {
  /** The line number in the text of all objects, starting at 1. */
  readonly number: number
  readonly object: DisplayedManifest
  /** The manifest path of the line. */
  readonly path: Path
  /** The traces of the line, most relevant first; empty if the line comes from the chart alone. */
  readonly traces: readonly SettingTrace[]
  /** True if the user has set one of the settings that decide the line. */
  readonly isFromUserValues: boolean
}

export interface ManifestExplanation {
  readonly objects: readonly DisplayedManifest[]
  readonly lines: readonly ExplainedLine[]
  /** All traces, including those that no line has, such as for an empty list whose items would add lines. */
  readonly traces: readonly SettingTrace[]
  /** False while only the user's own values are traced. */
  readonly areDefaultsTraced: boolean
}

export interface FindingAtLine {
  readonly finding: Finding
  readonly line: number
}

type HelmValues = Pick<DerivedView, 'effectiveValues' | 'minimalOverrides'>

/** The numbers of consecutive lines. */
type LineRun = readonly number[]

/**
 * Gives each line its traces.
 * @param linePathsByObject for each object, the path within it at each of its lines
 */
export function explainLines(
  objects: readonly DisplayedManifest[],
  linePathsByObject: readonly (readonly Path[])[],
  traces: readonly SettingTrace[],
  values: HelmValues,
): readonly ExplainedLine[] {
  const findTraces = createTraceFinder(traces)
  return objects.flatMap((object, objectIndex) => {
    const linePaths = linePathsByObject[objectIndex] ?? []
    return linePaths.map((pathInObject, lineOffset): ExplainedLine => {
      const manifestPath = [String(objectIndex), ...pathInObject]
      const copiedSettingPath = findConfigYamlSetting({ object, path: manifestPath })
      const lineTraces = copiedSettingPath
        ? [buildConfigYamlTrace(manifestPath, copiedSettingPath, values)]
        : listTracesOfLine(manifestPath, findTraces, values.effectiveValues)
      const isFromUserValues = lineTraces.some(({ source }) => source === 'yours')
      return {
        number: object.firstLineNumber + lineOffset,
        object,
        path: manifestPath,
        traces: lineTraces,
        isFromUserValues,
      }
    })
  })
}

/**
 * The chart copies all values into the key `config.yaml` of a Secret. For a line of that copy, this returns
 * the path of its setting; for any other line, null.
 */
export function findConfigYamlSetting({
  object,
  path: manifestPath,
}: Pick<ExplainedLine, 'object' | 'path'>): Path | null {
  if (!object.isConfigSecret) return null
  const [_objectIndex, _dataField, secretKey, ...settingPath] = manifestPath
  return secretKey === 'config.yaml' && settingPath.length > 0 ? settingPath : null
}

/** Builds the trace for a line of `config.yaml`. Such a line simply shows the value of its setting. */
function buildConfigYamlTrace(
  manifestPath: Path,
  copiedSettingPath: Path,
  { effectiveValues, minimalOverrides: overrides }: HelmValues,
): SettingTrace {
  const settingPath = findExistingPrefix(effectiveValues, copiedSettingPath)
  const source = getAtPath(overrides, settingPath) === undefined ? 'default' : 'yours'
  // The role `value` says that the setting supplies the content of the line.
  return { settingPath, manifestPath, role: 'value', source }
}

/**
 * Returns the runs of consecutive lines that a setting decides, workloads first.
 *
 * A setting may decide no line except its own copy in `config.yaml`. For example, an empty list of
 * tolerations adds no line to the StatefulSet, but its items would. For such a setting, the result also has
 * the `kind` line of each object that the setting can affect: here, the line `kind: StatefulSet`.
 */
export function findSettingLines(explanation: ManifestExplanation, settingPath: Path): readonly LineRun[] {
  const settingLines = explanation.lines.filter((line) =>
    line.traces.some((trace) => isPathPrefix(settingPath, trace.settingPath)),
  )
  const hasLineOutsideConfigSecret = settingLines.some(({ object }) => !object.isConfigSecret)
  const kindLines = hasLineOutsideConfigSecret ? [] : listKindLinesOfAffectedObjects(explanation, settingPath)
  const workloadLinesFirst = [...kindLines, ...settingLines].toSorted(
    (a, b) => getWorkloadsFirstRank(a.object) - getWorkloadsFirstRank(b.object),
  )
  return groupConsecutiveLines(workloadLinesFirst)
}

/**
 * Returns the `kind` line of each object that has a trace of the setting. Traces of a parent or child of the
 * setting count too.
 */
function listKindLinesOfAffectedObjects(
  { lines, objects, traces }: ManifestExplanation,
  settingPath: Path,
): readonly ExplainedLine[] {
  const affectedObjects = new Set<DisplayedManifest>()
  for (const trace of traces) {
    const concernsSetting =
      isPathPrefix(settingPath, trace.settingPath) || isPathPrefix(trace.settingPath, settingPath)
    if (!concernsSetting) continue
    const [objectIndex] = trace.manifestPath
    const object = objects[Number(objectIndex)]
    if (object) affectedObjects.add(object)
  }
  // Line numbers start at 1.
  return [...affectedObjects]
    .map((object) => lines[findKindLineNumber(object) - 1])
    .filter((line) => line !== undefined)
}

/** The lines 4, 5 and 9 become `[[4, 5], [9]]`. */
function groupConsecutiveLines(lines: readonly ExplainedLine[]): readonly LineRun[] {
  const runs: number[][] = []
  for (const { number } of lines) {
    const lastRun = runs.at(-1)
    if (lastRun?.at(-1) === number - 1) lastRun.push(number)
    else runs.push([number])
  }
  return runs
}

/**
 * Places each error and warning at the first line of its setting. A finding without such a line is left out.
 */
export function placeFindingsAtLines(
  explanation: ManifestExplanation,
  findings: readonly Finding[],
): readonly FindingAtLine[] {
  const placedFindings: FindingAtLine[] = []
  for (const finding of findings) {
    if (finding.severity === 'info') continue
    const line = findFirstLine(explanation, finding.paths)
    if (line !== undefined) placedFindings.push({ finding, line })
  }
  return placedFindings
}

/** The first line of the first setting that has any. */
function findFirstLine(explanation: ManifestExplanation, settingPaths: readonly Path[]): number | undefined {
  for (const settingPath of settingPaths) {
    // The empty path stands for the values as a whole, and would match the lines of every setting.
    if (settingPath.length === 0) continue
    const [firstRun] = findSettingLines(explanation, settingPath)
    if (firstRun) return firstRun[0]
  }
  return undefined
}
