import {
  defineMappingTag,
  defineSequenceTag,
  type Event,
  constructFromEvents,
  FAILSAFE_SCHEMA,
  YAMLException,
} from 'js-yaml'
import { t } from '../../../i18n/index.ts'
import { reorderMergeKeys } from '../go/merge-order.ts'
import { helmYamlOptions, createJsonMapOptions } from '../go/yaml-schema.ts'
import { readYamlEvents } from '../go/yaml-events.ts'
import { isObject, type Json, type JsonObject } from '../json.ts'
import { memoizeRecent } from '../memoize-recent.ts'
import { mergeValuesInOrder } from './coalesce.ts'
import { extractFirstDocument, splitDocuments } from './documents.ts'
import { explainYamlError } from './syntax/explain-yaml.ts'
import { limitMessages, inputLimits } from './limits.ts'
import type { TextFix } from './syntax/mistakes.ts'

// Reads the user's YAML as Helm does, within limits, and with error messages that explain the mistake.

/** Why a text is not readable YAML. The line and the column count from 1. */
export interface YamlReadError {
  readonly ok: false
  /** The line and column in words, followed by the reason. */
  readonly message: string
  readonly line: number
  readonly column: number
  /** The end of the mistake on its line, if the text reveals it. */
  readonly endColumn?: number
  readonly fix?: TextFix
}

type YamlResult = { readonly ok: true; readonly value: Json } | YamlReadError
type ValuesResult = { readonly ok: true; readonly values: JsonObject } | YamlReadError

/**
 * js-yaml calls the tags below for each value of a map or list, and expects an error message. An empty
 * message means that the value is valid.
 */
const noErrorMessage = ''
/** Matches a `---` below the first line. Without one, a text has a single document. */
const laterDocumentMarkerPattern = /[\r\n]---/
const byteOrderMark = '\ufeff'

// These two tags make js-yaml build plain JSON, and fail at the line of anything that JSON cannot represent.
const jsonMapTag = defineMappingTag(
  'tag:yaml.org,2002:map',
  createJsonMapOptions(explainInvalidKey, explainNonJsonValue),
)
const jsonListTag = defineSequenceTag<unknown[], unknown[]>('tag:yaml.org,2002:seq', {
  create: () => [],
  addItem: (list, item) => {
    list.push(item)
    return explainNonJsonValue(item)
  },
  finalize: (list) => list,
  // js-yaml needs `identify` only to write YAML.
  identify: () => false,
})
const jsonSchema = (helmYamlOptions.schema ?? FAILSAFE_SCHEMA).withTags([jsonMapTag, jsonListTag])

/**
 * Reads a values file like Helm 4: YAML 1.1 words and numbers, duplicate keys (the last wins), keys converted
 * to strings, and several documents merged (Helm 3 uses the first). An empty text is an empty map; anything
 * but a map at the top is an error.
 */
export const readValues = memoizeRecent(readValuesUncached)

/**
 * Returns the parser events of a YAML text. The last result is cached, because both the values and the syntax
 * tree of a text are built from them.
 * @throws YAMLException
 */
export const parseYamlEvents = memoizeRecent((source: string): readonly Event[] =>
  readYamlEvents(source, { maxDepth: inputLimits.depth }),
)

function readValuesUncached(text: string): ValuesResult {
  if (!laterDocumentMarkerPattern.test(text)) return readDocumentValues(text)
  const documents = splitDocuments(text)
  // The list is empty if all documents have only comments or directives.
  if (documents.length === 0) return readDocumentValues(text)
  if (documents.length > inputLimits.documents)
    return createYamlError(limitMessages.documents(documents.length))
  const valuesByDocument: JsonObject[] = []
  for (const document of documents) {
    const result = readDocumentValues(document.text)
    if (!result.ok) {
      const lineInWholeText = document.linesBefore + result.line
      return createYamlError(getYamlErrorReason(result), lineInWholeText, result.column)
    }
    valuesByDocument.push(result.values)
  }
  return { ok: true, values: mergeValuesInOrder(valuesByDocument) }
}

/** Reads a single document, which must be a map or empty. */
function readDocumentValues(text: string): ValuesResult {
  const parsed = parseYaml(text)
  if (!parsed.ok) return parsed
  const { value } = parsed
  if (value === null) return { ok: true, values: {} }
  if (isObject(value)) return { ok: true, values: value }
  const actualType = Array.isArray(value) ? t`a list` : t`a single value`
  return createYamlError(
    t`a values file must be a map of settings ("key: value"), but this is ${actualType}.`,
  )
}

/**
 * Reads the first document of a YAML text as any JSON value, like Helm; an empty text is null. `inputLimits`
 * bounds the work.
 */
export function parseYaml(text: string): YamlResult {
  if (text.length > inputLimits.textCharacters) return createYamlError(limitMessages.textCharacters(text))
  const source = extractFirstDocument(
    text.startsWith(byteOrderMark) ? text.slice(byteOrderMark.length) : text,
  )
  try {
    const value = constructJson(source)
    const exceededLimit = describeExceededValueLimit(value)
    return exceededLimit === null ? { ok: true, value } : createYamlError(exceededLimit)
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error
    const { reason, line, column, ...endColumnAndFix } = explainYamlError(error, source)
    return { ...createYamlError(reason, line, column), ...endColumnAndFix }
  }
}

export function describeExceededValueLimit(value: Json): string | null {
  const valueCount = countNestedValues(value, inputLimits.depth)
  const isTooDeep = valueCount === Infinity
  if (isTooDeep) return limitMessages.depth()
  return valueCount > inputLimits.expandedValues ? limitMessages.expandedValues() : null
}

/** @throws YAMLException */
function constructJson(source: string): Json {
  const events = reorderMergeKeys(source, parseYamlEvents(source))
  const documentValues = constructFromEvents(events, {
    source,
    schema: jsonSchema,
    json: true,
    maxAliases: inputLimits.aliases,
    maxTotalMergeKeys: inputLimits.mergedKeys,
  }) as Json[]
  return documentValues[0] ?? null
}

/**
 * Counts the maps, lists and scalars in a tree, and stops soon after `inputLimits.expandedValues`. Returns
 * Infinity if the tree has more than `maxDepth` levels, so that it exceeds any limit.
 */
export function countNestedValues(value: Json, maxDepth: number): number {
  if (typeof value !== 'object' || value === null) return 1
  if (maxDepth === 0) return Infinity
  let valueCount = 1
  for (const child of Object.values(value)) {
    valueCount += countNestedValues(child, maxDepth - 1)
    if (valueCount > inputLimits.expandedValues) break
  }
  return valueCount
}

/** Returns why Helm cannot convert a value to JSON, or `noErrorMessage` if it can. */
function explainNonJsonValue(value: unknown): string {
  if (typeof value === 'number' && !Number.isFinite(value)) {
    return t`infinity and not-a-number are not valid values`
  }
  const isScalar = value === null || ['string', 'number', 'boolean'].includes(typeof value)
  const isJson = isScalar || Array.isArray(value) || isObject(value as Json)
  return isJson ? noErrorMessage : t`this type of value is not supported`
}

function explainInvalidKey(key: unknown): string {
  return key === null ? t`a key must not be empty or null` : t`a key must not be a list or a map`
}

/** Creates an error whose message begins with its line and column. */
export function createYamlError(reason: string, line = 1, column = 1): YamlReadError {
  return { ok: false, message: formatMessagePrefix(line, column) + reason, line, column }
}

/**
 * Returns the reason that `createYamlError` was given: the message without its line and column, which change
 * if the text is embedded in another file.
 */
export function getYamlErrorReason({ message, line, column }: YamlReadError): string {
  return message.slice(formatMessagePrefix(line, column).length)
}

function formatMessagePrefix(line: number, column: number): string {
  const position = t`Line ${line}, column ${column}:`
  return `${position} `
}
