import type { Json, JsonObject, Path } from '../../text/json.ts'
import { PathSet } from '../../text/values/path-set.ts'
import { isSameJson, setAtPath, unsetAtPath } from '../../text/values/tree.ts'
import { type LoadedChart, createValuesMerger } from '../render-config.ts'
import type { Manifest, RenderInput } from '../render/chart.ts'
import { compareTrial, type RunTrial, type TrialDifference } from './compare.ts'
import { findJointCauses } from './joint-causes.ts'
import {
  isMultilineText,
  isOffOrEmptyValue,
  listTrialValueGroups,
  type TracedSetting,
  listTracedSettings,
} from './trial-values.ts'
import { markScalars } from './scalar-marks.ts'

// Finds out which setting produces which part of the rendered manifests, so that the page and
// `render --explain` can show it. It changes one setting at a time, renders again (a "trial"), and records
// what differs (a "trace").

/** How one setting affects one field or block of the manifests. */
export interface SettingTrace {
  readonly settingPath: Path
  /**
   * The affected field. Begins with the index of the manifest; a line of a multi-line string counts as a list
   * item.
   */
  readonly manifestPath: Path
  readonly role:
    | 'value' // The setting decides the value of the field, or the block is a copy of the setting.
    | 'presence' // The field or block exists only because of the setting.
    | 'extension' // The setting is an empty list or map. Its items would be copied into the block.
    | 'absence' // The block lacks some lines that another value of the setting would add.
  /** Where the value of the setting comes from. */
  readonly source:
    | 'yours' // The user has changed the setting.
    | 'default' // A chart default that is in use, such as `true` or `5Gi`.
    | 'unset' // A chart default that is off or empty, such as `false` or `[]`.
  /**
   * True if several settings each suffice to produce the field, so that the field only changes when all of
   * them change.
   */
  readonly isOneOfSeveralCauses?: boolean
}

/**
 * Deduces the role of a setting from what a trial did to one field or block of the real manifests.
 * @param triedValue the value that the trial gave the setting; missing if the trial removed the setting
 */
function deduceRole(difference: TrialDifference, triedValue?: Json): SettingTrace['role'] {
  switch (difference.kind) {
    // The field has another value in the trial.
    case 'changed':
      return 'value'
    // The trial lacks the field or block.
    case 'gone':
      return 'presence'
    // The trial lacks one of several equal list items, and we cannot tell which.
    case 'ambiguous':
      return 'presence'
    // The block has more lines in the trial.
    case 'added': {
      const addedContent = difference.trialValue
      const isCopyOfTriedValue = isSameJson(addedContent, triedValue)
      return isCopyOfTriedValue ? 'extension' : 'absence'
    }
  }
}

export interface TraceInput extends Pick<RenderInput, 'release' | 'kubeVersion'> {
  readonly overrides: JsonObject
}

/**
 * Yields the traces of one setting at a time, which takes a few renders, so that the page can respond in
 * between.
 */
type TraceSteps = Generator<readonly SettingTrace[]>

/** Tracing is lazy: nothing is rendered for a setting until its step is requested. */
interface LazyTraces {
  readonly yours: TraceSteps
  readonly defaults: TraceSteps
}

/** The traces of one step, or a message about the progress. */
export type TraceProgress =
  | readonly SettingTrace[]
  | 'yours' // The user's settings are done.
  | 'all' // The chart defaults are done too.
  | 'too-large' // The values exceed `tracingLimits`, so nothing is traced.

/** What all steps of one run share. */
interface Tracer {
  readonly runTrial: RunTrial
  readonly overrides: JsonObject
}

/**
 * Tracing time grows with the number of settings times the size of the values, so both are limited. The chart
 * has about 470 settings.
 */
export const tracingLimits = { settings: 1000, characters: 100_000 }

/**
 * Traces all settings. It knows nothing about the templates, so it works for any chart. Returns null if the
 * values exceed `tracingLimits`.
 */
export function traceSettings(loadedChart: LoadedChart, input: TraceInput): LazyTraces | null {
  const { overrides } = input
  const mergeWithDefaults = createValuesMerger(loadedChart)
  const settings = [...listTracedSettings(mergeWithDefaults(overrides), mergeWithDefaults({}))]
  const isTooLarge =
    settings.length > tracingLimits.settings || JSON.stringify(overrides).length > tracingLimits.characters
  if (isTooLarge) return null
  const tracer = { runTrial: createTrialRunner(loadedChart, input), overrides }
  const userSettings = settings.filter(({ value, defaultValue }) => !isSameJson(value, defaultValue))
  const defaultSettings = settings.filter((setting) => !userSettings.includes(setting))
  return { yours: traceUserSettings(tracer, userSettings), defaults: traceDefaults(tracer, defaultSettings) }
}

/** Runs `traceSettings` as one sequence of plain data, which a worker can send. */
export function* streamTraceProgress(
  loadedChart: LoadedChart,
  input: TraceInput,
): Generator<TraceProgress, undefined> {
  const steps = traceSettings(loadedChart, input)
  if (!steps) {
    yield 'too-large'
    return
  }
  // An empty first step lets the caller pause after the preparation.
  yield []
  yield* steps.yours
  yield 'yours'
  yield* steps.defaults
  yield 'all'
}

/**
 * Returns a function that renders other overrides, and lists how the manifests differ from the real ones. It
 * returns null if the chart rejects those overrides.
 */
function createTrialRunner(loadedChart: LoadedChart, { overrides, ...input }: TraceInput): RunTrial {
  const { chart, catalog } = loadedChart
  // A chart that the user supplied keeps the version in its Chart.yaml.
  const chartVersion = catalog.userChart ? undefined : catalog.chartVersion
  const mergeWithDefaults = createValuesMerger(loadedChart)
  const render = (values: JsonObject): readonly Manifest[] | null => {
    const result = chart.render({
      ...input,
      chartVersion,
      values: mergeWithDefaults(values),
      canSkipConfigYaml: true,
    })
    return result.ok ? result.manifests : null
  }
  const realManifests = render(overrides) ?? []
  // `config.yaml`, checksums and random passwords change with every setting, so their changes are ignored. To
  // find those fields, we render once with a key that no template reads.
  const equivalentManifests = render({ ...overrides, trial: true }) ?? realManifests
  const volatilePaths = new PathSet(compareTrial(realManifests, equivalentManifests).map(({ path }) => path))
  const isVolatileChange = (difference: TrialDifference): boolean =>
    difference.kind === 'changed' && volatilePaths.hasPathAncestorOrDescendant(difference.path)
  return (trialOverrides) => {
    const manifests = render(trialOverrides)
    if (!manifests) return null
    return compareTrial(realManifests, manifests).filter((difference) => !isVolatileChange(difference))
  }
}

function* traceUserSettings(tracer: Tracer, userSettings: readonly TracedSetting[]): TraceSteps {
  const allTraces: SettingTrace[] = []
  for (const setting of userSettings) {
    const changeTraces = traceByChanging(tracer, setting, 'yours')
    const traces = [...changeTraces, ...traceByRemoving(tracer, setting, changeTraces)]
    allTraces.push(...traces)
    yield traces
  }
  yield* traceUnexplainedParts(tracer, userSettings, allTraces)
}

function* traceDefaults(tracer: Tracer, defaultSettings: readonly TracedSetting[]): TraceSteps {
  for (const setting of defaultSettings) {
    const source = isOffOrEmptyValue(setting.value) ? 'unset' : 'default'
    yield traceByChanging(tracer, setting, source)
  }
}

/** Traces a setting by rendering with other values for it. */
function traceByChanging(
  tracer: Tracer,
  setting: TracedSetting,
  source: SettingTrace['source'],
): readonly SettingTrace[] {
  const isFilledListOrMap = typeof setting.value === 'object' && !isOffOrEmptyValue(setting.value)
  if (isFilledListOrMap) return traceByMarking(tracer, setting, source)
  // Each group gives one trial. For example, `3` has one group: try 4, or 2 if the chart rejects 4. `auto`
  // has two groups, because both true and false must be tried.
  const groupsOfAlternatives = listTrialValueGroups(setting.value)
  return groupsOfAlternatives.flatMap((alternatives) =>
    traceFirstAcceptedValue(tracer, setting.path, alternatives, source),
  )
}

/**
 * Gives each scalar in a list or map a unique number as a "mark", such as `gpu700001` for `gpu`. Then it
 * looks where the marks appear in the manifests.
 */
function traceByMarking(
  { runTrial, overrides }: Tracer,
  setting: TracedSetting,
  source: SettingTrace['source'],
): readonly SettingTrace[] {
  const { markedValue, findMarkedPaths } = markScalars(setting)
  const differences = runTrial(setAtPath(overrides, setting.path, markedValue)) ?? []
  const changedFields = differences.filter(({ kind }) => kind === 'changed')
  const traces: SettingTrace[] = []
  for (const { path: manifestPath, realValue, trialValue } of changedFields) {
    // If the real value already looks like a mark, a mark in the trial proves nothing.
    const hasAccidentalMark = findMarkedPaths(realValue).length > 0
    if (hasAccidentalMark) continue
    for (const settingPath of findMarkedPaths(trialValue)) {
      traces.push({ settingPath, manifestPath, role: 'value', source })
    }
  }
  return traces
}

/** Traces a scalar or an empty value with the first of the alternatives that the chart accepts. */
function traceFirstAcceptedValue(
  { runTrial, overrides }: Tracer,
  settingPath: Path,
  alternatives: readonly Json[],
  source: SettingTrace['source'],
): readonly SettingTrace[] {
  for (const triedValue of alternatives) {
    const differences = runTrial(setAtPath(overrides, settingPath, triedValue))
    if (!differences) continue
    return differences
      .filter((difference) => isUsefulDifference(difference, source))
      .map((difference) => ({
        settingPath,
        manifestPath: difference.path,
        role: deduceRole(difference, triedValue),
        source,
      }))
  }
  return []
}

function isUsefulDifference({ kind }: TrialDifference, source: SettingTrace['source']): boolean {
  const isOneOfEqualListItems = kind === 'ambiguous'
  if (isOneOfEqualListItems) return false
  // If a setting is off by default, its trial turns it on. That can remove many lines, as turning on private
  // nodes does. It would not help the user to hear, for each such line, that it exists because private nodes
  // are off.
  const isOffOrEmptyByDefault = source === 'unset'
  const isRemovedByTurningOn = isOffOrEmptyByDefault && kind === 'gone'
  return !isRemovedByTurningOn
}

/**
 * Traces one of the user's settings by removing it, so that the chart default applies.
 * @param changeTraces what `traceByChanging` found for the same setting
 */
function traceByRemoving(
  { runTrial, overrides }: Tracer,
  { path: settingPath, value, defaultValue }: TracedSetting,
  changeTraces: readonly SettingTrace[],
): readonly SettingTrace[] {
  // `traceByChanging` has already tried the opposite of a boolean, which here is the default.
  if (typeof value === 'boolean' && defaultValue === !value) return []
  const valueTraces = changeTraces.filter(({ role }) => role === 'value')
  const pathsWithValueFromSetting = new PathSet(valueTraces.map((trace) => trace.manifestPath))
  const isCausedBySetting = (difference: TrialDifference): boolean => {
    const isOneOfEqualListItems = difference.kind === 'ambiguous'
    if (!isOneOfEqualListItems) return true
    // For example, a list has `--v=2` twice, and removing the setting removes one of the two. The right item
    // is the one whose value changed when we changed the setting.
    return pathsWithValueFromSetting.hasPathAncestorOrDescendant(difference.path)
  }
  const differences = runTrial(unsetAtPath(overrides, settingPath)) ?? []
  return differences.filter(isCausedBySetting).map((difference) => {
    const role = hasRemovedCopyOfSetting(difference, value) ? 'value' : deduceRole(difference)
    return { settingPath, manifestPath: difference.path, role, source: 'yours' }
  })
}

/** Checks whether a trial lacks a field or block that the chart had copied from the value of a setting. */
function hasRemovedCopyOfSetting({ kind, realValue }: TrialDifference, settingValue: Json): boolean {
  if (kind !== 'gone') return false
  // The chart may parse a multi-line text, such as a manifest, so a copy need not equal the text. We
  // therefore assume that whatever disappears together with the text was copied from it.
  if (isMultilineText(settingValue)) return true
  return isSameJson(realValue, settingValue)
}

/**
 * Traces the parts of the manifests that `knownTraces` do not explain. For example, if either of two settings
 * is enough to create an object, removing one at a time changes nothing, so several have to be removed
 * together.
 */
function* traceUnexplainedParts(
  { runTrial, overrides }: Tracer,
  userSettings: readonly TracedSetting[],
  knownTraces: readonly SettingTrace[],
): TraceSteps {
  const explainingTraces = knownTraces.filter(({ role }) => role !== 'absence')
  const explainedPaths = new Set(explainingTraces.map((trace) => JSON.stringify(trace.manifestPath)))
  const isExplained = (path: Path): boolean => explainedPaths.has(JSON.stringify(path))
  const settingPaths = userSettings.map(({ path }) => path)
  // The search needs many renders. Besides its results, it yields null after each render, so that the page
  // can respond in between. We pass that pause on as a step without traces.
  for (const cause of findJointCauses(runTrial, overrides, settingPaths, isExplained)) {
    const isPause = cause === null
    if (isPause) {
      yield []
      continue
    }
    yield cause.settings.map((settingPath) => ({
      settingPath,
      manifestPath: cause.difference.path,
      role: deduceRole(cause.difference),
      source: 'yours',
      isOneOfSeveralCauses: cause.settings.length > 1,
    }))
  }
}
