import { isObject, type Json, type JsonArray, type Path } from '../../text/json.ts'
import { isSameJson, getAtPath } from '../../text/values/tree.ts'

// To trace which fields of the manifests a setting affects, we render the chart with another value for it.
// This file lists the settings and chooses those trial values.

/** A setting that is traced as one unit: a scalar, a list, or a free-form map such as `affinity`. */
export interface TracedSetting {
  readonly path: Path
  readonly value: Json
  /** The chart's default. */
  readonly defaultValue: Json | undefined
}

/** Values to try one after the other, until the chart accepts one. */
type Alternatives = JsonArray

const lastDigitPattern = /\d$/

/**
 * Lists the settings in the effective values, each with its chart default. A list or free-form map counts as
 * one setting, so that a large values file has hardly more settings than a small one.
 */
export function* listTracedSettings(
  value: Json,
  defaultValue: Json | undefined,
  path: Path = [],
): Generator<TracedSetting> {
  // A free-form map, unlike a section, has no keys in the chart defaults.
  const isSection = path.length === 0 || (isObject(defaultValue) && Object.keys(defaultValue).length > 0)
  if (!isObject(value) || !isSection) {
    yield { path, value, defaultValue }
    return
  }
  for (const [key, child] of Object.entries(value)) {
    yield* listTracedSettings(child, getAtPath(defaultValue, [key]), [...path, key])
  }
}

/**
 * Chooses what to try in place of a scalar or an empty value. Each group of alternatives gives one trial. For
 * example, `3` has one group: 4, or else 2.
 */
export function listTrialValueGroups(value: Json): readonly Alternatives[] {
  // A text of several lines, such as a manifest, gets no trial value. Its effect is found by rendering the
  // chart with its default instead.
  if (isMultilineText(value)) return []
  // `auto` behaves like either boolean, so both need a trial.
  if (value === 'auto') return [[true], [false]]
  return [listAlternatives(value)]
}

function listAlternatives(value: Json): Alternatives {
  if (typeof value === 'boolean') return [!value]
  if (typeof value === 'number') return [value + 1, value - 1]
  if (Array.isArray(value)) {
    const listOfStrings = ['trial']
    const listOfMaps = [{ name: 'trial' }]
    return [listOfStrings, listOfMaps]
  }
  if (isObject(value)) return [{ trial: 'trial' }, { trial: { enabled: true } }]
  // What remains is a string or null.
  const isEmpty = typeof value !== 'string' || value === ''
  // An empty setting may expect a version. The chart then rejects `trial`, so a valid version follows.
  if (isEmpty) return ['trial', 'v1.30.0']
  // The chart may likewise reject `v1.33.4x`, but accept `v1.33.1`.
  const withOtherLastDigit = value.replace(lastDigitPattern, (digit) => (digit === '1' ? '2' : '1'))
  return [`${value}x`, withOtherLastDigit]
}

export function isMultilineText(value: Json): boolean {
  return typeof value === 'string' && value.includes('\n')
}

/** A value that is off or empty usually renders nothing, although another value would. */
export function isOffOrEmptyValue(value: Json | undefined): boolean {
  return value === undefined || [false, null, '', {}, []].some((emptyValue) => isSameJson(value, emptyValue))
}
