import type { Json } from '../json.ts'
import { formatGoFloat, toGoJsonString } from './print.ts'
import { HelmError } from './helm-error.ts'
import { isPlainWord, writeScalar } from './write-scalar.ts'
import { encodeUtf8 } from './encodings.ts'

// Ports Helm's template function `toYaml` with identical output, including Go's order of keys and its line
// width.

/**
 * Go's order of map keys: at the first difference, punctuation before digits before letters; runs of digits
 * by value, and of equal values the shorter first; otherwise by code point.
 */
export function compareGoYamlKeys(a: string, b: string): number {
  const length = Math.min(a.length, b.length)
  for (let i = 0; i < length; i++) {
    const left = a.charCodeAt(i)
    const right = b.charCodeAt(i)
    if (left !== right) return compareFirstDifference(a, b, i, left, right)
  }
  return a.length - b.length
}

function compareFirstDifference(a: string, b: string, i: number, left: number, right: number): number {
  const isLeftLetter = isLetter(a, i, left)
  const isRightLetter = isLetter(b, i, right)
  if (isLeftLetter && isRightLetter) return compareCodes(a, b, i)
  if (isLeftLetter || isRightLetter) return isRightLetter ? -1 : 1
  // If a zero continues a number, Go starts both values at 1, so that the zero counts.
  const seed = (left === zeroCode || right === zeroCode) && continuesNumber(a, i) ? 1n : 0n
  const leftRun = readDigitRun(a, i, seed)
  const rightRun = readDigitRun(b, i, seed)
  if (leftRun.value !== rightRun.value) return leftRun.value < rightRun.value ? -1 : 1
  return leftRun.length - rightRun.length || compareCodes(a, b, i)
}

const zeroCode = 0x30
const letterPattern = /^\p{L}/u
const digitPattern = /^\p{Nd}/u

function isLetter(text: string, index: number, code: number): boolean {
  // ASCII letters: `| 0x20` converts to lowercase, and 0x61 to 0x7a are `a` to `z`.
  if (code < 0x80) return (code | 0x20) >= 0x61 && (code | 0x20) <= 0x7a
  return letterPattern.test(String.fromCodePoint(text.codePointAt(index) ?? code))
}

const isDigit = (code: number): boolean =>
  code < 0x80 ? code >= zeroCode && code <= 0x39 : digitPattern.test(String.fromCodePoint(code))

/** By code points instead of code units: those above U+FFFF come last. */
const compareCodes = (a: string, b: string, i: number): number =>
  (a.codePointAt(i) ?? 0) - (b.codePointAt(i) ?? 0)

/** Checks whether the digits before an index include a non-zero one, so that a zero there is significant. */
function continuesNumber(text: string, index: number): boolean {
  for (let i = index - 1; i >= 0 && isDigit(text.charCodeAt(i)); i--)
    if (text.charCodeAt(i) !== zeroCode) return true
  return false
}

/**
 * Reads the number that starts at an index. Go computes it in 64 bits and reads non-ASCII digits as huge
 * numbers.
 */
function readDigitRun(
  text: string,
  start: number,
  seed: bigint,
): { readonly value: bigint; readonly length: number } {
  let value = seed
  let length = 0
  for (let i = start; i < text.length; length++) {
    const code = text.codePointAt(i) ?? 0
    if (!isDigit(code)) break
    value = BigInt.asIntN(64, value * 10n + BigInt(code - zeroCode))
    i += code > 0xffff ? 2 : 1
  }
  return { value, length }
}

// oxlint-disable-next-line no-control-regex -- the characters that YAML rejects or that JSON in YAML changes
const changedByRoundTrip = /[\u007f-\u009f\ufffe\uffff]|\p{Surrogate}/u

/**
 * Returns the string after Go writes it as JSON and reads that as YAML: U+0085 counts as a line break there
 * and is folded.
 * @throws TemplateError for characters that YAML rejects, and for such line breaks in a key
 */
function simulateJsonRoundTrip(text: string, isKey: boolean): string {
  if (!changedByRoundTrip.test(text)) return text
  // oxlint-disable-next-line no-control-regex
  if (/[\u007f-\u0084\u0086-\u009f\ufffe\uffff]/.test(text))
    throw new HelmError('render', 'yaml: control characters are not allowed')
  if (isKey && text.includes('\u0085'))
    throw new HelmError('render', "yaml: did not find expected ',' or '}'")
  return (
    text
      .replace(/\p{Surrogate}/gu, '\ufffd')
      // A single U+0085 becomes a space, and several become one newline less.
      .replace(
        /(?<! ) *\u0085(?: *\u0085)* */g,
        (run) => '\n'.repeat(run.replaceAll(' ', '').length - 1) || ' ',
      )
  )
}

/** Each level is indented by 2, so the children of the root start at column 0. */
const rootIndent = -2

/**
 * Helm's `toYaml`: identical to the output of sigs.k8s.io/yaml, without the final newline. Empty if Go cannot
 * write the value (control characters).
 */
export function toYaml(value: Json | undefined): string {
  try {
    const text = writeNode(value ?? null, rootIndent, 'root')
    return text.endsWith('\n') ? text.slice(0, -1) : text
  } catch (error) {
    if (error instanceof HelmError) return ''
    throw error
  }
}

/**
 * What precedes a node on its line: nothing, `key:`, or one of `-`, `?` and `:`, directly after which a
 * collection can start.
 */
type LinePrefix = 'root' | 'key' | 'mark'

/**
 * Writes a node with its newline. `indent`: indentation of its parent; for the root, such that its children
 * start at 0.
 */
function writeNode(value: Json, indent: number, prefix: LinePrefix, column = indent + 1): string {
  if (typeof value === 'object' && value !== null) return writeCollection(value, indent, prefix)
  const separator = prefix === 'root' ? '' : ' '
  if (typeof value === 'number') return `${separator}${writeNumber(value)}\n`
  if (typeof value !== 'string') return `${separator}${value}\n`
  if (isPlainWord(value)) return `${separator}${value}\n`
  const text = simulateJsonRoundTrip(value, false)
  const place = {
    column: prefix === 'root' ? 0 : column + 1,
    indent: Math.max(indent, 0) + 2,
    simpleKey: false,
  }
  return `${separator}${ensureFinalBreak(writeScalar(text, place))}`
}

const ensureFinalBreak = (text: string): string => (/[\n\u2028\u2029]$/.test(text) ? text : `${text}\n`)

function writeCollection(value: object, indent: number, prefix: LinePrefix): string {
  const separator = prefix === 'root' ? '' : ' '
  if (Array.isArray(value)) {
    if (value.length === 0) return `${separator}[]\n`
    if (prefix === 'key') return `\n${' '.repeat(indent)}${writeList(value, indent)}`
    return separator + writeList(value, indent + 2)
  }
  const map = value as { readonly [key: string]: Json }
  const keys = Object.keys(map)
  if (keys.length === 0) return `${separator}{}\n`
  const entries = writeMap(map, keys.toSorted(compareGoYamlKeys), indent + 2)
  return prefix === 'key' ? `\n${' '.repeat(indent + 2)}${entries}` : separator + entries
}

/** Writes the items of a list. The first is not indented, because it continues the current line. */
function writeList(items: readonly Json[], indent: number): string {
  const pad = ' '.repeat(indent)
  let output = ''
  for (const item of items) output += `${output === '' ? '' : pad}-${writeNode(item, indent, 'mark')}`
  return output
}

/** Writes the entries of a map. The first is not indented, because it continues the current line. */
function writeMap(map: { readonly [key: string]: Json }, keys: readonly string[], indent: number): string {
  const pad = ' '.repeat(indent)
  let output = ''
  for (const key of keys) output += (output === '' ? '' : pad) + writeEntry(key, map[key] ?? null, indent)
  return output
}

function writeEntry(rawKey: string, value: Json, indent: number): string {
  if (isPlainWord(rawKey)) return `${rawKey}:${writeNode(value, indent, 'key', indent + rawKey.length + 1)}`
  const key = simulateJsonRoundTrip(rawKey, true)
  if (isSimpleKey(key)) {
    const text = writeScalar(key, { column: indent, indent: indent + 2, simpleKey: true })
    return `${text}:${writeNode(value, indent, 'key', indent + text.length + 1)}`
  }
  if (toGoJsonString(key).length > maxJsonKeyLength)
    throw new HelmError('render', "yaml: did not find expected ',' or '}'")
  const text = writeScalar(key, { column: indent + 2, indent: indent + 2, simpleKey: false })
  return `? ${ensureFinalBreak(text)}${' '.repeat(indent)}:${writeNode(value, indent, 'mark')}`
}

/** Maximum length of a JSON map key in go-yaml, including quotes and escapes. */
const maxJsonKeyLength = 1024

/**
 * Keys with several lines or more than 128 bytes are written as `? key`. A character has at most 3 bytes, so
 * keys of up to 42 need no encoding.
 */
const isSimpleKey = (key: string): boolean =>
  !/[\n\r\u2028\u2029]/.test(key) && (key.length <= 42 || encodeUtf8(key).length <= 128)

/** Numbers are converted to JSON, from which whole numbers up to 64 bits are read as integers. */
function writeNumber(value: number): string {
  if (!Number.isInteger(value)) return formatGoFloat(value)
  if (Number.isSafeInteger(value)) return String(value)
  const text = String(value)
  // From 1e21, JavaScript writes an exponent, which `BigInt` cannot parse.
  return value < 1e21 && value > -1e21 && fitsIn64Bits(BigInt(text)) ? text : formatGoFloat(value)
}

const fitsIn64Bits = (value: bigint): boolean => value >= -(2n ** 63n) && value < 2n ** 64n
