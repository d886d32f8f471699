import { isObject, type Json, type JsonArray, asList, type Path } from '../../text/json.ts'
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

/**
 * Lists the settings in the effective values, each with its chart default. A list or free-form map counts as
 * one setting, so their number hardly grows with the user's file.
 */
export function* listTracedSettings(
  value: Json,
  defaultValue: Json | undefined,
  path: Path = [],
): Generator<TracedSetting> {
  const isSection = path.length === 0 || (isObject(defaultValue) && Object.keys(defaultValue).length > 0)
  if (isObject(value) && isSection)
    for (const [key, child] of Object.entries(value))
      yield* listTracedSettings(child, getAtPath(defaultValue, [key]), [...path, key])
  else yield { path, value, defaultValue }
}

export const isMultilineText = (value: Json): boolean => typeof value === 'string' && value.includes('\n')

/**
 * Checks whether a value is off or empty. Such a value usually renders nothing, although another value would.
 */
export const isOffOrEmptyValue = (value: Json | undefined): boolean =>
  value === undefined || [false, null, '', {}, []].some((empty) => isSameJson(value, empty))

/**
 * Groups of values to try in place of a scalar or empty value. Of each group, only the first value that
 * renders is used. For example, `3` gives `[[4, 2]]` (4, or else 2), and `'auto'` gives `[[true], [false]]`
 * (both are tried).
 */
export function listTrialValues(value: Json): readonly JsonArray[] {
  if (typeof value === 'boolean') return [[!value]]
  if (typeof value === 'number') return [[value + 1, value - 1]]
  if (value === 'auto') return [[true], [false]]
  if (Array.isArray(value)) return [[['trial'], [{ name: 'trial' }]]]
  if (isObject(value)) return [[{ trial: 'trial' }, { trial: { enabled: true } }]]
  if (typeof value !== 'string' || value === '') return [['trial', 'v1.30.0']]
  // The second alternative is for versions, which must stay valid: `v1.36.0` becomes `v1.36.1`.
  return isMultilineText(value)
    ? []
    : [[`${value}x`, value.replace(/\d$/, (digit) => (digit === '1' ? '2' : '1'))]]
}

/** Marks are numbered from here, above all port numbers, so that a port is never mistaken for a mark. */
const firstMark = 700_000

/**
 * Gives each string and number in a list or map a unique mark, so that one render shows where all of them end
 * up. For example, `[{key: gpu}]` becomes `[{key: gpu700000}]`. `pathsIn` returns the paths of the settings
 * whose marks occur in a rendered value.
 */
export function markScalars({ value, path }: TracedSetting): {
  readonly marked: Json
  readonly pathsIn: (rendered: Json | undefined) => readonly Path[]
} {
  const paths: Path[] = []
  const mark = (node: Json, nodePath: Path): Json => {
    if (Array.isArray(node))
      return asList(node).map((item, index) => mark(item, [...nodePath, String(index)]))
    if (isObject(node))
      return Object.fromEntries(
        Object.entries(node).map(([key, child]) => [key, mark(child, [...nodePath, key])]),
      )
    if (isOffOrEmptyValue(node) || node === true || isMultilineText(node)) return node
    const number = firstMark + paths.length
    paths.push(nodePath)
    return typeof node === 'string' ? `${node}${number}` : number
  }
  const pathsIn = (rendered: Json | undefined): readonly Path[] =>
    // A mark has six digits and begins with 7.
    (JSON.stringify(rendered ?? '').match(/7\d{5}(?!\d)/g) ?? [])
      .map((digits) => paths[Number(digits) - firstMark])
      .filter((markedPath) => markedPath !== undefined)
  return { marked: mark(value, path), pathsIn }
}
