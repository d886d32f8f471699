import { parseGoInt } from './parse-int.ts'

// Decides what an unquoted YAML scalar means for go-yaml v2, which Helm uses. For example, `yes` is a
// boolean, `0644` is the number 420, and `1.2.3` is text.

/** The meaning of an unquoted YAML scalar. A timestamp remains a string, but needs quotes when written. */
export type ResolvedScalar =
  | { readonly type: 'text' | 'timestamp' | 'null' }
  | { readonly type: 'boolean'; readonly value: boolean }
  | { readonly type: 'int' | 'float'; readonly value: number }

const textScalar: ResolvedScalar = { type: 'text' }
const timestampScalar: ResolvedScalar = { type: 'timestamp' }
const nullScalar: ResolvedScalar = { type: 'null' }

const scalarsByReservedWord = buildReservedWordTable()

/** Matches the first character of every reserved word, number and date. */
const possibleNonTextPattern = /^[-+.0-9yYnNtTfFoO~]/
const numberOrDateStartPattern = /^[-+.0-9]/

/** Matches `1.5`, `-.5` and `1e3`. */
const floatPattern = /^[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?$/
/**
 * Matches `.5` and `.1_000e3`. Go's own float parser reads these, and accepts single underscores between
 * digits.
 */
const leadingDotFloatPattern = /^\.[0-9](_?[0-9])*([eE][-+]?[0-9](_?[0-9])*)?$/
const minInt64 = -(2n ** 63n)
const maxUint64 = 2n ** 64n - 1n

const datePart = String.raw`(?<year>\d{4})-(?<month>\d{1,2})-(?<day>\d{1,2})`
const timePart = String.raw`(?<hour>\d{1,2}):(?<minute>\d{1,2}):(?<second>\d{1,2})(?:[.,]\d+)?`
const zonePart = String.raw`(?<zone>Z|[-+]\d\d:\d\d)`
/** Matches `2024-05-01`, `2024-05-01T12:00:00Z` and `2024-05-01 12:00:00`. */
const timestampPattern = new RegExp(`^${datePart}(?:(?<separator>[Tt]| +)${timePart}${zonePart}?)?$`)

/** Reads an unquoted scalar like go-yaml v2: YAML 1.1 words, Go integers, decimal floats and dates. */
export function resolveScalarLikeGo(source: string): ResolvedScalar {
  if (source === '') return nullScalar
  if (!possibleNonTextPattern.test(source)) return textScalar
  const reservedScalar = scalarsByReservedWord.get(source)
  if (reservedScalar) return reservedScalar
  if (!numberOrDateStartPattern.test(source)) return textScalar
  if (source.startsWith('.')) return resolveLeadingDotFloat(source)
  if (isTimestamp(source)) return timestampScalar
  return resolveNumber(source.replaceAll('_', ''))
}

/** Checks whether an unquoted scalar is a reserved word: `yes`, `null`, `.inf` and so on. */
export const isReservedYamlWord = (source: string): boolean => scalarsByReservedWord.has(source)

function buildReservedWordTable(): ReadonlyMap<string, ResolvedScalar> {
  const scalarsByWord = new Map<string, ResolvedScalar>([['', nullScalar]])
  const addWords = (words: string, scalar: ResolvedScalar): void => {
    for (const word of words.split(' ')) scalarsByWord.set(word, scalar)
  }
  addWords('y Y yes Yes YES true True TRUE on On ON', { type: 'boolean', value: true })
  addWords('n N no No NO false False FALSE off Off OFF', { type: 'boolean', value: false })
  addWords('~ null Null NULL', nullScalar)
  addWords('.nan .NaN .NAN', { type: 'float', value: Number.NaN })
  addWords('.inf .Inf .INF +.inf +.Inf +.INF', { type: 'float', value: Number.POSITIVE_INFINITY })
  addWords('-.inf -.Inf -.INF', { type: 'float', value: Number.NEGATIVE_INFINITY })
  return scalarsByWord
}

/** Reads an integer or a float. The caller has already removed all underscores, as go-yaml does. */
function resolveNumber(digits: string): ResolvedScalar {
  const integer = parseGoInt(digits, /* allowsUnderscores */ false)
  const is64BitInteger = integer !== null && integer >= minInt64 && integer <= maxUint64
  if (is64BitInteger) return { type: 'int', value: Number(integer) }
  return floatPattern.test(digits) ? resolveFloat(digits) : textScalar
}

function resolveLeadingDotFloat(source: string): ResolvedScalar {
  return leadingDotFloatPattern.test(source) ? resolveFloat(source.replaceAll('_', '')) : textScalar
}

/** A float that is out of range is read as text. */
function resolveFloat(digits: string): ResolvedScalar {
  const value = Number(digits)
  return Number.isFinite(value) ? { type: 'float', value } : textScalar
}

function isTimestamp(source: string): boolean {
  const parts = timestampPattern.exec(source)?.groups
  if (!parts) return false
  const { year, month, day, separator, hour = '0', minute = '0', second = '0', zone } = parts
  // A time after `T` needs a zone, and a time after spaces must not have one.
  const needsZone = separator === 'T' || separator === 't'
  const hasZone = zone !== undefined
  if (hasZone !== needsZone) return false
  const isValidTime = Number(hour) < 24 && Number(minute) < 60 && Number(second) < 60
  return isValidTime && isValidDate(Number(year), Number(month), Number(day))
}

function isValidDate(year: number, month: number, day: number): boolean {
  const isLeapYear = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0)
  const monthLengths = [31, isLeapYear ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]
  const dayCount = monthLengths[month - 1]
  return dayCount !== undefined && day >= 1 && day <= dayCount
}
