import { encodeUtf8, isValidCodePoint } from '../encodings.ts'
import { formatGoFloat, compareUtf8Bytes } from '../print.ts'
import {
  formatGoValue,
  GoInt,
  GoObject,
  isGoList,
  isGoMap,
  getGoType,
  createUnsupportedError,
  type GoValue,
  type GoMap,
} from './value.ts'

// Ports Go's `fmt.Sprint` and `fmt.Sprintf`, as `sprint` and `sprintf`, for the template functions `print`
// and `printf`. A directive is a part of the format such as `%-5d`, and its last letter is the verb.

const namedEscapes = new Map([
  ['\u0007', '\\a'],
  ['\b', '\\b'],
  ['\f', '\\f'],
  ['\n', '\\n'],
  ['\r', '\\r'],
  ['\t', '\\t'],
  ['\v', '\\v'],
  ['"', '\\"'],
  ['\\', '\\\\'],
])
/** Matches the quote, the backslash, and any character that is not printable. */
const needsEscapePattern = /["\\]|[^ \p{L}\p{M}\p{N}\p{P}\p{S}]/gu

const maxAsciiCodePoint = 0x7f
const maxFourDigitCodePoint = 0xffff
const replacementCharacter = '\ufffd'

/** Go's `%q`: a double-quoted string with Go's escapes. */
export const quoteGoString = (text: string): string =>
  `"${text.replace(needsEscapePattern, escapeCharacter)}"`

function escapeCharacter(character: string): string {
  const codePoint = character.codePointAt(0) ?? 0
  if (!isValidCodePoint(codePoint)) return replacementCharacter
  const namedEscape = namedEscapes.get(character)
  if (namedEscape !== undefined) return namedEscape
  const hex = codePoint.toString(16)
  if (codePoint <= maxAsciiCodePoint) return `\\x${hex.padStart(2, '0')}`
  if (codePoint <= maxFourDigitCodePoint) return `\\u${hex.padStart(4, '0')}`
  return `\\U${hex.padStart(8, '0')}`
}

/** Go's `Sprint`: adds a space between two values if neither is a string. */
export function sprint(values: readonly GoValue[]): string {
  let output = ''
  for (const [index, value] of values.entries()) {
    const isBetweenNonStrings =
      index > 0 && typeof value !== 'string' && typeof values[index - 1] !== 'string'
    if (isBetweenNonStrings) output += ' '
    output += formatGoValue(value)
  }
  return output
}

interface Directive {
  readonly verb: string
  readonly flags: string
  readonly width: number
  /** Undefined if it is not specified. */
  readonly precision: number | undefined
}

/** Matches a directive such as `%-5.2[1]f`, or a `%` at the end, which has no verb. */
const directivePattern =
  /%(?<flags>[-+# 0]*)(?<width>\d*)(?:\.(?<precision>\d*))?(?:\[(?<argumentNumber>\d+)\])?(?<verb>.)|%$/gsu

/** A larger width is rejected as unsupported, so that a short format cannot create a huge string. */
const maxWidth = 1000
/** JavaScript's `toFixed` accepts no more digits. */
const maxPrecision = 100
/** Go prints this many decimals for `%f` and `%e` without a precision. */
const defaultFloatPrecision = 6
/** From this number on, JavaScript's `toFixed` prints an exponent, which Go's `%f` does not. */
const minNumberWithExponent = 1e21
/** Matches the end of `1.5e+7`, whose exponent has a single digit. */
const oneDigitExponentPattern = /e(?<sign>[-+])(?<digit>\d)$/

/** Tracks which value the next directive formats. */
interface ArgumentCursor {
  readonly values: readonly GoValue[]
  index: number
  /** Once a directive such as `%[2]s` has picked a value, Go no longer reports unused ones. */
  hasExplicitIndex: boolean
}

/**
 * Go's `Sprintf`. As in Go, a mistake is printed into the output, such as `%!d(MISSING)`. A star as width is
 * not supported.
 */
export function sprintf(format: string, values: readonly GoValue[]): string {
  const cursor: ArgumentCursor = { values, index: 0, hasExplicitIndex: false }
  let output = ''
  let textStart = 0
  for (const match of format.matchAll(directivePattern)) {
    output += format.slice(textStart, match.index) + expandDirective(match, cursor)
    textStart = match.index + match[0].length
  }
  output += format.slice(textStart)
  const unusedValues = cursor.hasExplicitIndex ? [] : values.slice(cursor.index)
  if (unusedValues.length === 0) return output
  return `${output}%!(EXTRA ${unusedValues.map(formatWithType).join(', ')})`
}

/** Returns the output for a match of `directivePattern`, and moves the cursor past the value that it uses. */
function expandDirective(match: RegExpExecArray, cursor: ArgumentCursor): string {
  const { flags = '', width, precision, argumentNumber, verb } = match.groups ?? {}
  if (verb === '%') return '%'
  if (verb === undefined) return '%!(NOVERB)'
  const isTooLarge = Number(width) > maxWidth || Number(precision ?? 0) > maxPrecision
  if (verb === '*' || isTooLarge) throw createUnsupportedError(`format ${match[0]}`)
  if (argumentNumber !== undefined) {
    cursor.index = Number(argumentNumber) - 1
    cursor.hasExplicitIndex = true
    if (cursor.index < 0 || cursor.index >= cursor.values.length) return `%!${verb}(BADINDEX)`
  }
  if (cursor.index >= cursor.values.length) return `%!${verb}(MISSING)`
  const value = cursor.values[cursor.index]
  cursor.index++
  return applyDirective(value, {
    verb,
    flags,
    width: Number(width),
    precision: precision === undefined ? undefined : Number(precision),
  })
}

/** Formats a value with its type, as Go prints it if it does not match the verb. */
function formatWithType(value: GoValue): string {
  return value === null || value === undefined ? '<nil>' : `${getGoType(value)}=${formatGoValue(value)}`
}

/** Lists and maps apply the directive to their items. */
function applyDirective(value: GoValue, directive: Directive): string {
  if (directive.verb === 'T') return padToWidth(getGoType(value), directive)
  if (directive.verb === 'v' && directive.flags.includes('#')) throw createUnsupportedError('format %#v')
  // A Go object may define the text that is printed for it. Otherwise its data is printed.
  if (value instanceof GoObject) return applyDirective(value.printedText ?? value.data, directive)
  if (isGoList(value)) return `[${value.map((item) => formatItem(item, directive)).join(' ')}]`
  if (isGoMap(value)) return formatMap(value, directive)
  const text = formatScalar(value, directive)
  return text === null ? `%!${directive.verb}(${formatWithType(value)})` : padToWidth(text, directive)
}

function formatMap(map: GoMap, directive: Directive): string {
  const keys = Object.keys(map).toSorted(compareUtf8Bytes)
  const entries = keys.map((key) => `${applyDirective(key, directive)}:${formatItem(map[key], directive)}`)
  return `map[${entries.join(' ')}]`
}

/**
 * Within a list or map, nil is `<nil>` for any verb. On its own, it would be a mistake such as `%!s(<nil>)`.
 */
function formatItem(item: GoValue, directive: Directive): string {
  return item === null || item === undefined
    ? padToWidth('<nil>', directive)
    : applyDirective(item, directive)
}

/** Returns null if the verb does not match the value. */
function formatScalar(value: GoValue, directive: Directive): string | null {
  if (value === null || value === undefined) return directive.verb === 'v' ? '<nil>' : null
  if (typeof value === 'boolean') return ['v', 't'].includes(directive.verb) ? String(value) : null
  if (typeof value === 'string') return formatString(value, directive)
  if (value instanceof GoInt) return addSign(formatInteger(value.value, directive), directive)
  return typeof value === 'number' ? addSign(formatFloatDirective(value, directive), directive) : null
}

function formatString(value: string, { verb, precision }: Directive): string | null {
  const truncated = precision === undefined ? value : Array.from(value).slice(0, precision).join('')
  if (verb === 's' || verb === 'v') return truncated
  if (verb === 'q') return quoteGoString(truncated)
  if (verb !== 'x' && verb !== 'X') return null
  const hex = Array.from(encodeUtf8(truncated), (byte) => byte.toString(16).padStart(2, '0')).join('')
  return verb === 'x' ? hex : hex.toUpperCase()
}

const numberBasesByVerb: Readonly<Record<string, number>> = { v: 10, d: 10, x: 16, X: 16, o: 8, b: 2 }

function formatInteger(value: bigint, { verb, precision = 0 }: Directive): string | null {
  if (verb === 'c') return String.fromCodePoint(Number(value))
  if (verb === 'q') return `'${String.fromCodePoint(Number(value))}'`
  if (verb === 'U') return `U+${value.toString(16).toUpperCase().padStart(4, '0')}`
  const base = numberBasesByVerb[verb]
  if (base === undefined) return null
  const isNegative = value < 0n
  const absoluteValue = isNegative ? -value : value
  const digits = absoluteValue.toString(base).padStart(precision, '0')
  const sign = isNegative ? '-' : ''
  return sign + (verb === 'X' ? digits.toUpperCase() : digits)
}

function formatFloatDirective(value: number, { verb, precision }: Directive): string | null {
  if (!Number.isFinite(value)) return formatGoFloat(value)
  const usesShortestForm = (verb === 'v' || verb === 'g') && precision === undefined
  if (usesShortestForm) return formatGoFloat(value)
  if (verb === 'f' || verb === 'F') {
    if (Math.abs(value) >= minNumberWithExponent) throw createUnsupportedError('format %f of a huge number')
    return value.toFixed(precision ?? defaultFloatPrecision)
  }
  if (verb === 'e') {
    const text = value.toExponential(precision ?? defaultFloatPrecision)
    // Go writes the exponent with at least two digits.
    return text.replace(oneDigitExponentPattern, 'e$<sign>0$<digit>')
  }
  if (['v', 'g', 'G'].includes(verb)) throw createUnsupportedError('format %g with a precision')
  return null
}

/** Puts `+` or a space before a number without a sign, if the flags ask for that. Null is passed through. */
function addSign(text: string | null, { flags }: Directive): string | null {
  if (text === null || text.startsWith('-') || text.startsWith('+')) return text
  if (flags.includes('+')) return `+${text}`
  return flags.includes(' ') ? ` ${text}` : text
}

function padToWidth(text: string, { flags, width }: Directive): string {
  const paddingLength = width - Array.from(text).length
  if (paddingLength <= 0) return text
  const isLeftAligned = flags.includes('-')
  if (isLeftAligned) return text + ' '.repeat(paddingLength)
  const padsWithZeros = flags.includes('0')
  if (!padsWithZeros) return ' '.repeat(paddingLength) + text
  // The zeros go between the sign and the digits: `-005`.
  const zeros = '0'.repeat(paddingLength)
  const hasSign = text.startsWith('-') || text.startsWith('+')
  return hasSign ? text.charAt(0) + zeros + text.slice(1) : zeros + text
}
