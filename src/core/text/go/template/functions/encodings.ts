import { sha1 } from '@noble/hashes/legacy.js'
import { sha256, sha512 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { isObject, type Json } from '../../../json.ts'
import { encodeBase64Bytes, goStringToBytes, decodeBase64 } from '../../encodings.ts'
import { sortGoKeys, toGoJsonString, marshalGoJson } from '../../print.ts'
import { fromYaml } from '../../read-yaml.ts'
import { HelmError } from '../../helm-error.ts'
import { toYaml } from '../../to-yaml.ts'
import { defineGoFunction, addMustPrefixedAliases, type GoFunctionTable } from '../function.ts'
import { deepCopyGoValue, isGoList, isGoMap, createGoError, goValueToJson, type GoValue } from '../value.ts'

// Helm's template functions that convert to and from JSON, YAML and base64, or compute a hash.

/** Go's indented JSON: 2 spaces, with empty lists and maps on one line. */
function formatPrettyJson(value: Json, indentation = ''): string {
  if (typeof value !== 'object' || value === null) return marshalGoJson(value)
  const childIndentation = `${indentation}  `
  const formatChild = (child: Json): string => formatPrettyJson(child, childIndentation)
  const formatLines = (lines: readonly string[]): string =>
    lines.length === 0 ? '' : `\n${childIndentation}${lines.join(`,\n${childIndentation}`)}\n${indentation}`
  if (!isObject(value)) return `[${formatLines(value.map(formatChild))}]`
  const entries = sortGoKeys(value).map((key) => `${toGoJsonString(key)}: ${formatChild(value[key] ?? null)}`)
  return `{${formatLines(entries)}}`
}

/**
 * Parses a text into a Go value. If the text is invalid, returns the result of `onError`. Our error messages
 * differ from those of Helm, but templates only check whether there is an error.
 */
function parseOrHandleError(
  text: string,
  parse: (text: string) => Json,
  onError: (message: string) => GoValue,
): GoValue {
  try {
    return deepCopyGoValue(parse(text))
  } catch (error) {
    if (error instanceof HelmError || error instanceof SyntaxError) return onError(error.message)
    throw error
  }
}

const createErrorMap = (message: string): GoValue => ({ Error: message })
const createErrorList = (message: string): GoValue => [message]

function parseAsMap(text: string, parse: (text: string) => Json): GoValue {
  const value = parseOrHandleError(text, parse, createErrorMap) ?? {}
  return isGoMap(value)
    ? value
    : createErrorMap('cannot unmarshal into Go value of type map[string]interface {}')
}

function parseAsList(text: string, parse: (text: string) => Json): GoValue {
  const value = parseOrHandleError(text, parse, createErrorList) ?? []
  return isGoList(value) ? value : createErrorList('cannot unmarshal into Go value of type []interface {}')
}

const throwJsonError = (message: string): never => {
  throw createGoError(message)
}
const parseJson = (text: string): Json => JSON.parse(text) as Json

/** Matches the JSON escapes of `<`, `>` and `&`, such as `\u003c`. */
const htmlEscapePattern = /\\u00(?<hexCode>3c|3e|26)/g

/** Restores the HTML characters that `toJson` escapes. */
const unescapeHtml = (json: string): string =>
  json.replace(htmlEscapePattern, (_, hexCode: string) => String.fromCharCode(Number.parseInt(hexCode, 16)))

/** This is the largest prime below 2 ** 16. */
const adlerModulus = 65521

/** Computes the Adler-32 checksum of RFC 1950, which joins two sums of 16 bits each. */
function computeAdler32(text: string): string {
  let byteSum = 1
  let sumOfSums = 0
  for (const byte of goStringToBytes(text)) {
    byteSum = (byteSum + byte) % adlerModulus
    sumOfSums = (sumOfSums + byteSum) % adlerModulus
  }
  return String(sumOfSums * 2 ** 16 + byteSum)
}

/** The names of the functions that also exist with the prefix `must`, such as `mustToJson`. */
const namesWithMustAlias = ['toYaml', 'toJson', 'toPrettyJson', 'toRawJson']

export const encodingFunctions: GoFunctionTable = addMustPrefixedAliases(
  {
    toYaml: defineGoFunction(['any'], ([value]) => toYaml(goValueToJson(value))),
    toJson: defineGoFunction(['any'], ([value]) => marshalGoJson(goValueToJson(value))),
    toPrettyJson: defineGoFunction(['any'], ([value]) => formatPrettyJson(goValueToJson(value))),
    toRawJson: defineGoFunction(['any'], ([value]) => unescapeHtml(marshalGoJson(goValueToJson(value)))),
    fromYaml: defineGoFunction(['string'], ([text]) => parseAsMap(text, fromYaml)),
    fromYamlArray: defineGoFunction(['string'], ([text]) => parseAsList(text, fromYaml)),
    fromJson: defineGoFunction(['string'], ([text]) => parseAsMap(text, parseJson)),
    fromJsonArray: defineGoFunction(['string'], ([text]) => parseAsList(text, parseJson)),
    mustFromJson: defineGoFunction(['string'], ([text]) =>
      parseOrHandleError(text, parseJson, throwJsonError),
    ),
    b64enc: defineGoFunction(['string'], ([text]) => encodeBase64Bytes(goStringToBytes(text))),
    b64dec: defineGoFunction(
      ['string'],
      ([text]) => decodeBase64(text) ?? 'illegal base64 data at input byte 0',
    ),
    sha1sum: defineGoFunction(['string'], ([text]) => bytesToHex(sha1(goStringToBytes(text)))),
    sha256sum: defineGoFunction(['string'], ([text]) => bytesToHex(sha256(goStringToBytes(text)))),
    sha512sum: defineGoFunction(['string'], ([text]) => bytesToHex(sha512(goStringToBytes(text)))),
    adler32sum: defineGoFunction(['string'], ([text]) => computeAdler32(text)),
  },
  namesWithMustAlias,
)
