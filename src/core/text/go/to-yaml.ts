import type { Json } from '../json.ts'
import { formatFloat, goJsonString } from './print.ts'
import { TemplateError } from './template-error.ts'
import { isPlainWord, writeScalar } from './write-scalar.ts'
import { encodeUtf8 } from './encodings.ts'

/**
 * Go's order of map keys: at the first difference, punctuation before digits before letters; runs of digits by value, and of equal values
 * the shorter first; otherwise by code point.
 */
export function compareKeys(a: string, b: string): number {
  const length = Math.min(a.length, b.length)
  for (let i = 0; i < length; i++) {
    const left = a.charCodeAt(i)
    const right = b.charCodeAt(i)
    if (left !== right) return compareAt(a, b, i, left, right)
  }
  return a.length - b.length
}

function compareAt(a: string, b: string, i: number, left: number, right: number): number {
  const leftLetter = isLetter(a, i, left)
  const rightLetter = isLetter(b, i, right)
  if (leftLetter && rightLetter) return compareCodes(a, b, i)
  if (leftLetter || rightLetter) return rightLetter ? -1 : 1
  const seed = (left === zero || right === zero) && continuesNumber(a, i) ? 1n : 0n
  const ours = digitRun(a, i, seed)
  const theirs = digitRun(b, i, seed)
  if (ours.value !== theirs.value) return ours.value < theirs.value ? -1 : 1
  return ours.length - theirs.length || compareCodes(a, b, i)
}

const zero = 0x30
const letter = /^\p{L}/u
const digit = /^\p{Nd}/u

function isLetter(text: string, index: number, code: number): boolean {
  if (code < 0x80) return (code | 0x20) >= 0x61 && (code | 0x20) <= 0x7a
  return letter.test(String.fromCodePoint(text.codePointAt(index) ?? code))
}

const isDigit = (code: number): boolean =>
  code < 0x80 ? code >= zero && code <= 0x39 : digit.test(String.fromCodePoint(code))

/** By code points instead of code units: those above U+FFFF come last. */
const compareCodes = (a: string, b: string, i: number): number =>
  (a.codePointAt(i) ?? 0) - (b.codePointAt(i) ?? 0)

/** Whether the digits before an index include a non-zero one, so that a zero there is significant. */
function continuesNumber(text: string, index: number): boolean {
  for (let i = index - 1; i >= 0 && isDigit(text.charCodeAt(i)); i--)
    if (text.charCodeAt(i) !== zero) return true
  return false
}

/** The number that starts at an index. Go computes it in 64 bits and reads non-ASCII digits as huge numbers. */
function digitRun(
  text: string,
  start: number,
  seed: bigint,
): { readonly value: bigint; readonly length: number } {
  let value = seed
  let length = 0
  for (let i = start; i < text.length; length++) {
    const code = text.codePointAt(i) ?? 0
    if (!isDigit(code)) break
    value = BigInt.asIntN(64, value * 10n + BigInt(code - zero))
    i += code > 0xffff ? 2 : 1
  }
  return { value, length }
}

// oxlint-disable-next-line no-control-regex -- the characters that YAML rejects or that JSON in YAML changes
const touched = /[\u007f-\u009f\ufffe\uffff]|\p{Surrogate}/u

/**
 * The string after Go writes it as JSON and reads that as YAML: U+0085 counts as a line break there and is folded.
 * @throws TemplateError for characters that YAML rejects, and for such line breaks in a key
 */
function throughJson(text: string, key: boolean): string {
  if (!touched.test(text)) return text
  // oxlint-disable-next-line no-control-regex
  if (/[\u007f-\u0084\u0086-\u009f\ufffe\uffff]/.test(text))
    throw new TemplateError('render', 'yaml: control characters are not allowed')
  if (key && text.includes('\u0085'))
    throw new TemplateError('render', "yaml: did not find expected ',' or '}'")
  return text
    .replace(/\p{Surrogate}/gu, '\ufffd')
    .replace(
      /(?<! ) *\u0085(?: *\u0085)* */g,
      (run) => '\n'.repeat(run.replaceAll(' ', '').length - 1) || ' ',
    )
}

/**
 * Helm's `toYaml`: identical to the output of sigs.k8s.io/yaml, without the final newline. Empty if Go cannot write the value (control
 * characters).
 */
export function toYaml(value: Json | undefined): string {
  try {
    const text = node(value ?? null, -2, 'root')
    return text.endsWith('\n') ? text.slice(0, -1) : text
  } catch (error) {
    if (error instanceof TemplateError) return ''
    throw error
  }
}

/** What precedes a node on its line: nothing, `key:`, or one of `-`, `?` and `:`, directly after which a collection can start. */
type Behind = 'root' | 'key' | 'mark'

/** Writes a node with its newline. `indent`: indentation of its parent; for the root, such that its children start at 0. */
function node(value: Json, indent: number, behind: Behind, column = indent + 1): string {
  if (typeof value === 'object' && value !== null) return collection(value, indent, behind)
  const lead = behind === 'root' ? '' : ' '
  if (typeof value !== 'string')
    return `${lead}${value === null ? 'null' : typeof value === 'number' ? number(value) : value}\n`
  if (isPlainWord(value)) return `${lead}${value}\n`
  const text = throughJson(value, false)
  const place = {
    column: behind === 'root' ? 0 : column + 1,
    indent: Math.max(indent, 0) + 2,
    simpleKey: false,
  }
  return `${lead}${ended(writeScalar(text, place))}`
}

const ended = (text: string): string => (/[\n\u2028\u2029]$/.test(text) ? text : `${text}\n`)

function collection(value: object, indent: number, behind: Behind): string {
  const lead = behind === 'root' ? '' : ' '
  if (Array.isArray(value)) {
    if (value.length === 0) return `${lead}[]\n`
    if (behind === 'key') return `\n${' '.repeat(indent)}${list(value, indent)}`
    return lead + list(value, indent + 2)
  }
  const map = value as { readonly [key: string]: Json }
  const keys = Object.keys(map)
  if (keys.length === 0) return `${lead}{}\n`
  const entries = mapping(map, keys.toSorted(compareKeys), indent + 2)
  return behind === 'key' ? `\n${' '.repeat(indent + 2)}${entries}` : lead + entries
}

/** The items; the first has no indentation. */
function list(items: readonly Json[], indent: number): string {
  const pad = ' '.repeat(indent)
  let out = ''
  for (const item of items) out += `${out && pad}-${node(item, indent, 'mark')}`
  return out
}

/** The entries; the first has no indentation. */
function mapping(map: { readonly [key: string]: Json }, keys: readonly string[], indent: number): string {
  const pad = ' '.repeat(indent)
  let out = ''
  for (const key of keys) out += (out && pad) + entry(key, map[key] ?? null, indent)
  return out
}

function entry(rawKey: string, value: Json, indent: number): string {
  if (isPlainWord(rawKey)) return `${rawKey}:${node(value, indent, 'key', indent + rawKey.length + 1)}`
  const key = throughJson(rawKey, true)
  if (isSimple(key)) {
    const text = writeScalar(key, { column: indent, indent: indent + 2, simpleKey: true })
    return `${text}:${node(value, indent, 'key', indent + text.length + 1)}`
  }
  if (goJsonString(key).length > longestJsonKey)
    throw new TemplateError('render', "yaml: did not find expected ',' or '}'")
  const text = writeScalar(key, { column: indent + 2, indent: indent + 2, simpleKey: false })
  return `? ${ended(text)}${' '.repeat(indent)}:${node(value, indent, 'mark')}`
}

/** Maximum length of a JSON map key in go-yaml, including quotes and escapes. */
const longestJsonKey = 1024

/** Keys with several lines or more than 128 bytes are written as `? key`. */
const isSimple = (key: string): boolean =>
  !/[\n\r\u2028\u2029]/.test(key) && (key.length <= 42 || encodeUtf8(key).length <= 128)

/** Numbers are converted to JSON, from which whole numbers up to 64 bits are read as integers. */
function number(value: number): string {
  if (!Number.isInteger(value)) return formatFloat(value)
  if (Number.isSafeInteger(value)) return String(value + 0)
  const text = String(value)
  return value < 1e21 && value > -1e21 && fits(BigInt(text)) ? text : formatFloat(value)
}

const fits = (value: bigint): boolean => value >= -(2n ** 63n) && value < 2n ** 64n
