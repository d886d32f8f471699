import type { Json, JsonObject, Path } from '../../text/json.ts'
import { PathSet } from '../../text/values/path-set.ts'
import { equals, isPrefix, read, set, unset } from '../../text/values/tree.ts'
import { type LoadedChart, mergerOf } from '../render-config.ts'
import type { Manifest, RenderInput } from '../render/chart.ts'
import { compareTrial, type TrialDifference } from './compare.ts'
import {
  isLongText,
  isUnset,
  markScalars,
  otherValues,
  type TracedSetting,
  tracedSettings,
} from './other-values.ts'

/** What one setting does to one place in the manifests. */
export interface SettingTrace {
  readonly setting: Path
  /** Begins with the index of the manifest. A line of a long text counts as a list item. */
  readonly path: Path
  /**
   * `value`: it decides the value, or the block is its copy. `presence`: the block or object is there because of it. `extension`: its
   * items would be added to this block. `absence`: another value would write new lines somewhere in this block.
   */
  readonly role: 'value' | 'presence' | 'extension' | 'absence'
  /** `unset`: a default that is off or empty. */
  readonly source: 'yours' | 'default' | 'unset'
}

export interface TraceInput extends Pick<RenderInput, 'release' | 'kubeVersion'> {
  readonly overrides: JsonObject
}

/** Each step renders a few times, so that the page can respond in between. */
type TraceSteps = Generator<readonly SettingTrace[]>

/** The time is the number of settings times the size of the values, so both are limited. The chart has about 470 settings itself. */
export const originLimits = { settings: 1000, characters: 100_000 }

/** Renders other values, and returns how the manifests differ; null if the chart rejects them. */
type Trial = (overrides: JsonObject) => readonly TrialDifference[] | null

function trialFor(version: LoadedChart, { overrides, ...input }: TraceInput): Trial {
  const { chart, catalog } = version
  const chartVersion = catalog.own ? undefined : catalog.chartVersion
  const effectiveOf = mergerOf(version)
  const render = (values: JsonObject): readonly Manifest[] | null => {
    const result = chart.render({ ...input, chartVersion, values: effectiveOf(values), isTrial: true })
    return result.ok ? result.manifests : null
  }
  const real = render(overrides) ?? []
  // What a key without any meaning changes, every setting changes: `config.yaml`, checksums and random passwords.
  const restless = new PathSet(
    compareTrial(real, render({ ...overrides, trial: true }) ?? real).map(({ path }) => path),
  )
  return (values) => {
    const manifests = render(values)
    return (
      manifests &&
      compareTrial(real, manifests).filter(({ kind, path }) => kind !== 'changed' || !restless.overlaps(path))
    )
  }
}

/**
 * Finds which setting decides which part of the manifests, by rendering with one changed setting after the other. It knows nothing about
 * the templates, so it works for any chart. Null beyond `originLimits`.
 */
export function traceSettings(
  version: LoadedChart,
  input: TraceInput,
): { readonly yours: TraceSteps; readonly defaults: TraceSteps } | null {
  const { overrides } = input
  const effectiveOf = mergerOf(version)
  const settings = [...tracedSettings(effectiveOf(overrides), effectiveOf({}))]
  if (settings.length > originLimits.settings || JSON.stringify(overrides).length > originLimits.characters)
    return null
  const trial = trialFor(version, input)
  const own = settings.filter(({ value, usual }) => !equals(value, usual))
  function* yours(): TraceSteps {
    const found: SettingTrace[] = []
    for (const setting of own) {
      const traces = [
        ...byOtherValues(trial, overrides, setting, 'yours'),
        ...byRemoval(trial, overrides, setting),
      ]
      found.push(...traces)
      yield traces
    }
    yield* bySwitchAlone(trial, own, found)
  }
  function* defaults(): TraceSteps {
    for (const setting of settings)
      if (!own.includes(setting))
        yield byOtherValues(trial, overrides, setting, isUnset(setting.value) ? 'unset' : 'default')
  }
  return { yours: yours(), defaults: defaults() }
}

function byOtherValues(
  trial: Trial,
  overrides: JsonObject,
  traced: TracedSetting,
  source: SettingTrace['source'],
): readonly SettingTrace[] {
  const { path: setting, value } = traced
  if (typeof value === 'object' && !isUnset(value)) {
    const { marked, pathsIn } = markScalars(traced)
    return (trial(set(overrides, setting, marked)) ?? [])
      .filter(({ kind, before }) => kind === 'changed' && pathsIn(before).length === 0)
      .flatMap(({ path, after }) =>
        pathsIn(after).map((inner) => ({ setting: inner, path, role: 'value', source })),
      )
  }
  return otherValues(value).flatMap((alternatives) => {
    for (const other of alternatives) {
      const found = trial(set(overrides, setting, other))
      if (!found) continue
      // A switch that is off removes much if it is turned on, such as private nodes. It is not why those lines are there.
      return found
        .filter(({ kind }) => kind !== 'gone' || source !== 'unset')
        .map((difference) => ({ setting, path: difference.path, role: roleOf(difference, other), source }))
    }
    return []
  })
}

function roleOf({ kind, after }: TrialDifference, tried: Json | undefined): SettingTrace['role'] {
  if (kind === 'added') return equals(after, tried) ? 'extension' : 'absence'
  return kind === 'changed' ? 'value' : 'presence'
}

/** What would be different with the chart's default. */
function byRemoval(
  trial: Trial,
  overrides: JsonObject,
  { path: setting, value, usual }: TracedSetting,
): readonly SettingTrace[] {
  // The other value of a switch has been tried.
  if (typeof value === 'boolean' && usual === !value) return []
  return (trial(unset(overrides, setting)) ?? []).map((difference) => {
    const isCopy = difference.kind === 'gone' && (isLongText(value) || equals(difference.before, value))
    return {
      setting,
      path: difference.path,
      role: isCopy ? 'value' : roleOf(difference, undefined),
      source: 'yours',
    }
  })
}

/**
 * If either of two switches causes a permission, turning one off changes nothing. So each is also turned on by itself, starting from the
 * defaults. `known`: the traces that were found without this.
 */
function* bySwitchAlone(
  trial: Trial,
  settings: readonly TracedSetting[],
  known: readonly SettingTrace[],
): TraceSteps {
  const explained = new Set(
    known.filter(({ role }) => role !== 'absence').map(({ path }) => JSON.stringify(path)),
  )
  const open = (trial({}) ?? [])
    .filter(({ kind }) => kind !== 'added')
    .flatMap(({ path, before }) => [
      path,
      ...read.list(before, ['rules']).map((_, index) => [...path, 'rules', String(index)]),
    ])
    .filter((path) => !explained.has(JSON.stringify(path)))
  if (open.length === 0) return
  for (const { path: setting } of settings.filter(({ value }) => value === true)) {
    const lacking = trial(set({}, setting, true))?.filter(({ kind }) => kind !== 'added')
    // An object only has to exist, but a part of it must be the same.
    const isThere = (path: Path): boolean =>
      lacking?.every(
        (other) => !isPrefix(other.path, path) && (path.length === 1 || !isPrefix(path, other.path)),
      ) === true
    yield open.filter(isThere).map((path) => ({ setting, path, role: 'presence', source: 'yours' }))
  }
}

/** The traces of one step, or the end of a part: that of the user's values, that of all, or of the attempt. */
export type TraceProgress = readonly SettingTrace[] | 'yours' | 'all' | 'too-large'

/** `traceSettings` as one sequence of plain data, which a worker can send. */
export function* traceInSteps(version: LoadedChart, input: TraceInput): Generator<TraceProgress, undefined> {
  const steps = traceSettings(version, input)
  if (!steps) yield 'too-large'
  else {
    yield []
    yield* steps.yours
    yield 'yours'
    yield* steps.defaults
    yield 'all'
  }
}
