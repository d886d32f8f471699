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
import { memoizeRecent } from '../keep-last.ts'
import { mergeValuesFiles } from './coalesce.ts'
import { extractFirstDocument, splitDocuments } from './documents.ts'
import { explainYamlError } from './explain-yaml.ts'
import { limitMessages, inputLimits } from './limits.ts'
import type { TextFix } from './mistakes.ts'

// Reads the user's YAML as Helm does, within limits, and with error messages that explain the mistake.

/** Returns why Helm cannot convert a value to JSON. The result is empty if it can. */
function explainNonJsonValue(value: unknown): string {
  if (typeof value === 'number' && !Number.isFinite(value))
    return t`infinity and not-a-number are not valid values`
  const isScalar = value === null || ['string', 'number', 'boolean'].includes(typeof value)
  return isScalar || Array.isArray(value) || isObject(value as Json)
    ? ''
    : t`this type of value is not supported`
}

const explainInvalidKey = (key: unknown): string =>
  key === null ? t`a key must not be empty or null` : t`a key must not be a list or a map`

/**
 * Builds lists for js-yaml. `addItem` returns an error message, and `identify` is only needed to write YAML.
 */
const jsonList = defineSequenceTag<unknown[], unknown[]>('tag:yaml.org,2002:seq', {
  create: () => [],
  addItem: (list, item) => {
    list.push(item)
    return explainNonJsonValue(item)
  },
  finalize: (list) => list,
  identify: () => false,
})

/** js-yaml tags that produce plain JSON and report the place of anything that JSON cannot represent. */
const jsonTags = [
  defineMappingTag('tag:yaml.org,2002:map', createJsonMapOptions(explainInvalidKey, explainNonJsonValue)),
  jsonList,
]

/**
 * The parser events of a YAML text, cached for the last text: values, lines and places are read from the same
 * events. Throws a `YAMLException` for invalid YAML.
 */
export const parseYamlEvents = memoizeRecent((source: string): readonly Event[] =>
  readYamlEvents(source, { maxDepth: inputLimits.depth }),
)

/** Why a text is not readable YAML, and where (both from 1). */
export interface Unreadable {
  readonly ok: false
  readonly message: string
  readonly line: number
  readonly column: number
  /** The end of the mistake on its line, if the text reveals it. */
  readonly endColumn?: number
  readonly fix?: TextFix
}
type ParsedYaml = { readonly ok: true; readonly value: Json } | Unreadable

const schema = (helmYamlOptions.schema ?? FAILSAFE_SCHEMA).withTags(jsonTags)

const formatPosition = (line: number, column: number): string => t`Line ${line}, column ${column}:`

/** Creates an error at a place of the text, which the message includes. */
export function createYamlError(reason: string, line = 1, column = 1): Unreadable {
  return { ok: false, message: `${formatPosition(line, column)} ${reason}`, line, column }
}

/**
 * Returns the error message without line and column, which change if the text is embedded in another file.
 */
export const getYamlErrorReason = ({ message, line, column }: Unreadable): string =>
  message.slice(formatPosition(line, column).length + 1)

/** Reads the first document of a YAML text as JSON, like Helm; an empty text is null. Its work is bounded. */
export function parseYaml(text: string): ParsedYaml {
  if (text.length > inputLimits.textCharacters) return createYamlError(limitMessages.textCharacters(text))
  const source = extractFirstDocument(text.startsWith('\ufeff') ? text.slice(1) : text)
  try {
    const [value = null] = constructFromEvents(reorderMergeKeys(source, parseYamlEvents(source)), {
      source,
      schema,
      json: true,
      maxAliases: inputLimits.aliases,
      maxTotalMergeKeys: inputLimits.mergedKeys,
    }) as Json[]
    const count = countNodes(value, inputLimits.depth)
    if (count === Infinity) return createYamlError(limitMessages.depth())
    if (count > inputLimits.expandedValues) return createYamlError(limitMessages.expandedValues())
    return { ok: true, value }
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error
    const { reason, line, column, ...rest } = explainYamlError(error, source)
    return { ...createYamlError(reason, line, column), ...rest }
  }
}

/**
 * Returns the number of values in a tree, infinite if it is too deep; stops counting soon after the limit.
 */
export function countNodes(value: Json, depth: number): number {
  if (typeof value !== 'object' || value === null) return 1
  if (depth === 0) return Infinity
  let nodes = 1
  for (const item of Object.values(value)) {
    nodes += countNodes(item, depth - 1)
    if (nodes > inputLimits.expandedValues) break
  }
  return nodes
}

type ReadValues = { readonly ok: true; readonly values: JsonObject } | Unreadable

/**
 * Reads a values file like Helm 4: YAML 1.1 words and numbers, duplicate keys (the last wins), keys converted
 * to strings, and several documents merged (Helm 3 uses the first). An empty text is an empty map; anything
 * but a map at the top is an error.
 */
export const readValues = memoizeRecent(readValuesFile)

function readValuesFile(text: string): ReadValues {
  const documents = /[\r\n]---/.test(text) ? splitDocuments(text) : []
  if (documents.length === 0) return readMap(text)
  if (documents.length > inputLimits.documents)
    return createYamlError(limitMessages.documents(documents.length))
  const files: JsonObject[] = []
  for (const document of documents) {
    const result = readMap(document.text)
    if (!result.ok)
      return createYamlError(getYamlErrorReason(result), document.linesBefore + result.line, result.column)
    files.push(result.values)
  }
  return { ok: true, values: mergeValuesFiles(files) }
}

function readMap(text: string): ReadValues {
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
