import { isObject, type Json, type JsonObject } from '../json.ts'
import { formatGoFloat, toGoJsonString } from './print.ts'
import { HelmError } from './helm-error.ts'
import { compareGoYamlKeys } from './key-order.ts'
import { isShortUnquotedWord, writeGoYamlString } from './write-scalar.ts'
import { encodeUtf8 } from './encodings.ts'

// Ports Helm's template function `toYaml` with identical output, including Go's order of keys and its line
// width. Helm uses sigs.k8s.io/yaml, which first writes a value as JSON, reads that as YAML, and then writes
// the result. That round trip changes some strings and numbers, so it is imitated here.

/** Each level is indented by this much, which is also the width of `- `, `? ` and `: `. */
const indentStep = 2

/** Go's parser fails with this message for a key that it cannot read in the round trip. */
const unreadableKeyMessage = "yaml: did not find expected ',' or '}'"

/**
 * Returns the YAML of a value without the final newline. The result is empty if Go cannot write the value,
 * for example because of control characters.
 */
export function toYaml(value: Json | undefined): string {
  try {
    const text = writeValue(value ?? null, 0, indentStep)
    return text.endsWith('\n') ? text.slice(0, -1) : text
  } catch (error) {
    if (error instanceof HelmError) return ''
    throw error
  }
}

/**
 * Writes a value with its final line break.
 * @param startColumn the column at which the value starts; all items of a list or map line up at this column
 * @param continuationIndent the indentation of the second and later lines, if the value is a string
 */
function writeValue(value: Json, startColumn: number, continuationIndent: number): string {
  if (typeof value === 'string') return writeString(value, startColumn, continuationIndent)
  if (typeof value === 'number') return `${writeNumber(value)}\n`
  if (isObject(value)) return writeMap(value, startColumn)
  if (typeof value === 'object' && value !== null) return writeList(value, startColumn)
  return `${value}\n`
}

/** The first item is not indented, because it continues the current line. */
function writeList(items: readonly Json[], indent: number): string {
  if (items.length === 0) return '[]\n'
  const indentation = ' '.repeat(indent)
  const itemIndent = indent + indentStep
  let output = ''
  for (const item of items) {
    if (output !== '') output += indentation
    output += `- ${writeValue(item, itemIndent, itemIndent)}`
  }
  return output
}

/** The first entry is not indented, because it continues the current line. */
function writeMap(map: JsonObject, indent: number): string {
  const keys = Object.keys(map).toSorted(compareGoYamlKeys)
  if (keys.length === 0) return '{}\n'
  const indentation = ' '.repeat(indent)
  let output = ''
  for (const key of keys) {
    if (output !== '') output += indentation
    output += writeEntry(key, map[key] ?? null, indent)
  }
  return output
}

function writeEntry(rawKey: string, value: Json, indent: number): string {
  if (isShortUnquotedWord(rawKey)) return writeInlineEntry(rawKey, value, indent)
  const key = passKeyThroughJson(rawKey)
  if (!canBeInlineKey(key)) return writeExplicitEntry(key, value, indent)
  const keyText = writeGoYamlString(key, {
    startColumn: indent,
    continuationIndent: indent + indentStep,
    isSingleLineKey: true,
  })
  return writeInlineEntry(keyText, value, indent)
}

/** A longer key is written on a line of its own, as `? key`. */
const maxInlineKeyBytes = 128
const maxBytesPerUtf16Unit = 3
const lineBreakPattern = /[\n\r\u2028\u2029]/

function canBeInlineKey(key: string): boolean {
  if (lineBreakPattern.test(key)) return false
  const isCertainlyShort = key.length * maxBytesPerUtf16Unit <= maxInlineKeyBytes
  return isCertainlyShort || encodeUtf8(key).length <= maxInlineKeyBytes
}

/**
 * Writes `key: value`. A list or map with content starts on the next line, and a list is not indented there.
 */
function writeInlineEntry(keyText: string, value: Json, indent: number): string {
  const childIndent = indent + indentStep
  if (Array.isArray(value) && value.length > 0) {
    return `${keyText}:\n${' '.repeat(indent)}${writeList(value, indent)}`
  }
  if (isObject(value) && Object.keys(value).length > 0) {
    return `${keyText}:\n${' '.repeat(childIndent)}${writeMap(value, childIndent)}`
  }
  const valueColumn = indent + keyText.length + ': '.length
  return `${keyText}: ${writeValue(value, valueColumn, childIndent)}`
}

/** Go cannot read a longer key from JSON. The length includes quotes and escapes. */
const maxJsonKeyLength = 1024

/** Writes `? key` and, on the next line, `: value`. */
function writeExplicitEntry(key: string, value: Json, indent: number): string {
  if (toGoJsonString(key).length > maxJsonKeyLength) throw new HelmError('render', unreadableKeyMessage)
  const childIndent = indent + indentStep
  const keyText = writeGoYamlString(key, {
    startColumn: childIndent,
    continuationIndent: childIndent,
    isSingleLineKey: false,
  })
  const valueText = writeValue(value, childIndent, childIndent)
  return `? ${ensureFinalBreak(keyText)}${' '.repeat(indent)}: ${valueText}`
}

function writeString(text: string, startColumn: number, continuationIndent: number): string {
  if (isShortUnquotedWord(text)) return `${text}\n`
  const scalarText = writeGoYamlString(passThroughJson(text), {
    startColumn,
    continuationIndent,
    isSingleLineKey: false,
  })
  return ensureFinalBreak(scalarText)
}

/** Matches a line break at the end of written YAML, in which a carriage return is always escaped. */
const finalLineBreakPattern = /[\n\u2028\u2029]$/

function ensureFinalBreak(text: string): string {
  return finalLineBreakPattern.test(text) ? text : `${text}\n`
}

/** From this size on, JavaScript prints a number with an exponent, which `BigInt` cannot parse. */
const minNumberWithExponent = 1e21

/** In the round trip, whole numbers of up to 64 bits become integers, and all others floats. */
function writeNumber(value: number): string {
  if (Number.isSafeInteger(value)) return String(value)
  const isPrintedAsDigits = Number.isInteger(value) && Math.abs(value) < minNumberWithExponent
  if (!isPrintedAsDigits) return formatGoFloat(value)
  const digits = String(value)
  return fitsIn64Bits(BigInt(digits)) ? digits : formatGoFloat(value)
}

function fitsIn64Bits(value: bigint): boolean {
  return value >= -(2n ** 63n) && value < 2n ** 64n
}

/** U+0085, called "next line", is a line break for Go's YAML parser, but JSON does not escape it. */
const nextLineCharacter = '\u0085'
/**
 * Matches one or more U+0085 with the spaces around them. The lookbehind lets a match start only at the first
 * of several spaces, which keeps the search fast.
 */
const nextLineRunPattern = /(?<! ) *\u0085(?: *\u0085)* */g
/** Matches the characters that JSON does not escape, and that Go's YAML parser rejects. */
const rejectedCharacterPattern = /[\u007f-\u0084\u0086-\u009f\ufffe\uffff]/
const unpairedSurrogatePattern = /\p{Surrogate}/gu
/** Matches U+0085, a rejected character or an unpaired surrogate, in one quick test. */
const changedByRoundTripPattern = /[\u007f-\u009f\ufffe\uffff]|\p{Surrogate}/u

/**
 * Returns a string as it is after Go has written it as JSON and read that as YAML.
 * @throws HelmError for characters that YAML rejects
 */
function passThroughJson(text: string): string {
  if (!changedByRoundTripPattern.test(text)) return text
  if (rejectedCharacterPattern.test(text))
    throw new HelmError('render', 'yaml: control characters are not allowed')
  return text.replace(unpairedSurrogatePattern, '\ufffd').replace(nextLineRunPattern, foldNextLineRun)
}

/**
 * Like `passThroughJson`, but also throws for U+0085. YAML reads that character as a line break, and a quoted
 * key cannot span lines.
 */
function passKeyThroughJson(rawKey: string): string {
  const key = passThroughJson(rawKey)
  if (rawKey.includes(nextLineCharacter)) throw new HelmError('render', unreadableKeyMessage)
  return key
}

/**
 * YAML folds line breaks within quotes: one becomes a space, two become one newline, three become two, and so
 * on.
 */
function foldNextLineRun(run: string): string {
  const breakCount = run.replaceAll(' ', '').length
  return breakCount === 1 ? ' ' : '\n'.repeat(breakCount - 1)
}
