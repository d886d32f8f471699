import { isObject, type Json, type JsonObject } from '../json.ts'
import { HelmError } from './helm-error.ts'
import {
  enforceKeyLengthLimit,
  formatNumberAfterRoundTrip,
  getKeyAfterRoundTrip,
  getStringAfterRoundTrip,
} from './json-round-trip.ts'
import { compareGoYamlKeys } from './key-order.ts'
import { isShortUnquotedWord, writeGoYamlString } from './write-scalar.ts'
import { encodeUtf8 } from './encodings.ts'

// Ports Helm's template function `toYaml` with identical output, including Go's order of keys and its line
// width. Helm uses sigs.k8s.io/yaml, which first writes a value as JSON, reads that as YAML, and then writes
// the result. That "round trip" changes some strings and numbers, so it is imitated here.

/** Each level is indented by this much, which is also the width of `- `, `? ` and `: `. */
const indentStep = 2

/**
 * Returns the YAML of a value without the final newline. The result is empty if Go cannot write the value,
 * for example because of control characters.
 */
export function toYaml(value: Json | undefined): string {
  try {
    const startColumn = 0
    const continuationIndent = indentStep
    const text = writeValue(value ?? null, startColumn, continuationIndent)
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
  if (typeof value === 'number') return `${formatNumberAfterRoundTrip(value)}\n`
  if (isObject(value)) return writeMap(value, startColumn)
  if (typeof value === 'object' && value !== null) return writeList(value, startColumn)
  return `${value}\n`
}

/** The first item is not indented, because it continues the current line. */
function writeList(items: readonly Json[], startColumn: number): string {
  if (items.length === 0) return '[]\n'
  const indentation = ' '.repeat(startColumn)
  const itemIndent = startColumn + indentStep
  let output = ''
  for (const item of items) {
    if (output !== '') output += indentation
    output += `- ${writeValue(item, itemIndent, itemIndent)}`
  }
  return output
}

/** The first entry is not indented, because it continues the current line. */
function writeMap(map: JsonObject, startColumn: number): string {
  const keys = Object.keys(map).toSorted(compareGoYamlKeys)
  if (keys.length === 0) return '{}\n'
  const indentation = ' '.repeat(startColumn)
  let output = ''
  for (const key of keys) {
    if (output !== '') output += indentation
    output += writeEntry(key, map[key] ?? null, startColumn)
  }
  return output
}

function writeEntry(rawKey: string, value: Json, startColumn: number): string {
  // This shortcut is only for speed. Most keys are such words.
  if (isShortUnquotedWord(rawKey)) return writeInlineEntry(rawKey, value, startColumn)
  const key = getKeyAfterRoundTrip(rawKey)
  if (!canBeInlineKey(key)) return writeExplicitEntry(key, value, startColumn)
  const keyText = writeGoYamlString(key, {
    startColumn,
    continuationIndent: startColumn + indentStep,
    isSingleLineKey: true,
  })
  return writeInlineEntry(keyText, value, startColumn)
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
function writeInlineEntry(keyText: string, value: Json, startColumn: number): string {
  const childIndent = startColumn + indentStep
  if (Array.isArray(value) && value.length > 0) {
    return `${keyText}:\n${' '.repeat(startColumn)}${writeList(value, startColumn)}`
  }
  if (isObject(value) && Object.keys(value).length > 0) {
    return `${keyText}:\n${' '.repeat(childIndent)}${writeMap(value, childIndent)}`
  }
  const valueColumn = startColumn + keyText.length + ': '.length
  return `${keyText}: ${writeValue(value, valueColumn, childIndent)}`
}

/** Writes `? key` and, on the next line, `: value`. */
function writeExplicitEntry(key: string, value: Json, startColumn: number): string {
  enforceKeyLengthLimit(key)
  const childIndent = startColumn + indentStep
  const keyText = writeGoYamlString(key, {
    startColumn: childIndent,
    continuationIndent: childIndent,
    isSingleLineKey: false,
  })
  const valueText = writeValue(value, childIndent, childIndent)
  return `? ${ensureFinalBreak(keyText)}${' '.repeat(startColumn)}: ${valueText}`
}

function writeString(text: string, startColumn: number, continuationIndent: number): string {
  // This shortcut is only for speed.
  if (isShortUnquotedWord(text)) return `${text}\n`
  const scalarText = writeGoYamlString(getStringAfterRoundTrip(text), {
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
