import { isObject, type Json, type JsonArray, listOf, type Path } from '../../text/json.ts'
import { equals, get } from '../../text/values/tree.ts'

/** A value that is changed as a whole: a scalar, a list, or a map that the chart leaves to the user, such as `affinity`. */
export interface TracedSetting {
  readonly path: Path
  readonly value: Json
  /** The chart's default. */
  readonly usual: Json | undefined
}

/** The settings in the effective values. Their number hardly grows with the file, because each list and each free map is one. */
export function* tracedSettings(
  value: Json,
  usual: Json | undefined,
  path: Path = [],
): Generator<TracedSetting> {
  const isSection = path.length === 0 || (isObject(usual) && Object.keys(usual).length > 0)
  if (isObject(value) && isSection)
    for (const [key, child] of Object.entries(value))
      yield* tracedSettings(child, get(usual, [key]), [...path, key])
  else yield { path, value, usual }
}

export const isLongText = (value: Json): boolean => typeof value === 'string' && value.includes('\n')

/** Off or empty: such a value writes nothing, although another one would. */
export const isUnset = (value: Json | undefined): boolean =>
  value === undefined || [false, null, '', {}, []].some((empty) => equals(value, empty))

/** The values to try instead of a scalar or an empty value. Each list has alternatives, of which the first that renders counts. */
export function otherValues(value: Json): readonly JsonArray[] {
  if (typeof value === 'boolean') return [[!value]]
  if (typeof value === 'number') return [[value + 1, value - 1]]
  if (value === 'auto') return [[true], [false]]
  if (Array.isArray(value)) return [[['trial'], [{ name: 'trial' }]]]
  if (isObject(value)) return [[{ trial: 'trial' }, { trial: { enabled: true } }]]
  if (typeof value !== 'string' || value === '') return [['trial', 'v1.30.0']]
  // A version must stay one: `v1.36.0` becomes `v1.36.1`.
  return isLongText(value)
    ? []
    : [[`${value}x`, value.replace(/\d$/, (digit) => (digit === '1' ? '2' : '1'))]]
}

/** Above all ports. */
const firstMark = 700_000

/**
 * Gives each text and number in a list or map its own mark, so that one rendering shows where all of them go. For example,
 * `[{key: gpu}]` becomes `[{key: gpu700000}]`.
 */
export function markScalars({ value, path }: TracedSetting): {
  readonly marked: Json
  readonly pathsIn: (rendered: Json | undefined) => readonly Path[]
} {
  const paths: Path[] = []
  const mark = (node: Json, at: Path): Json => {
    if (Array.isArray(node)) return listOf(node).map((item, index) => mark(item, [...at, String(index)]))
    if (isObject(node))
      return Object.fromEntries(Object.entries(node).map(([key, child]) => [key, mark(child, [...at, key])]))
    if (isUnset(node) || node === true || isLongText(node)) return node
    const number = firstMark + paths.push(at) - 1
    return typeof node === 'string' ? `${node}${number}` : number
  }
  const pathsIn = (rendered: Json | undefined): readonly Path[] =>
    (JSON.stringify(rendered ?? '').match(/7\d{5}(?!\d)/g) ?? [])
      .map((digits) => paths[Number(digits) - firstMark])
      .filter((found) => found !== undefined)
  return { marked: mark(value, path), pathsIn }
}
