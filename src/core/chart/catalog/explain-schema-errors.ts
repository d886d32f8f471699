import type { OutputUnit } from '@cfworker/json-schema'
import { t } from '../../../i18n/index.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { formatPath, getAtPath, read } from '../../text/values/tree.ts'
import { findSimilarName } from './fields.ts'
import { explainSettingOfOtherVersions, findSettingInOtherVersions } from './other-versions.ts'
import { resolveSchema } from './schema.ts'

// Turns the errors of the JSON schema library into messages that name the user's settings.

/**
 * The library reports one error for each keyword of the schema that fails. Its `keywordLocation` points into
 * the schema, and its `instanceLocation` into the values.
 */
type SchemaError = OutputUnit

/** A reason why Helm's schema check rejects the values. */
interface SchemaRejection {
  readonly kind: 'schema'
  readonly message: string
  readonly path?: Path
}

/** One error, with all that is needed to describe it. */
interface ErrorContext {
  readonly schema: JsonObject
  readonly values: JsonObject
  readonly error: SchemaError
  /** The path of the invalid value. */
  readonly path: Path
  /** The minor version of the vCluster chart. Undefined for other schemas, such as that of a user's chart. */
  readonly chartMinor: string | undefined
}

/** Nobody would read more, and a hostile file must not block the page. */
const maxRejections = 100
const maxQuotedKeyLength = 60
const maxQuotedStringLength = 40

/** Keywords that only report that something below them failed. */
const containerKeywords = new Set(
  `$ref $dynamicRef allOf properties patternProperties additionalProperties unevaluatedProperties items prefixItems additionalItems
  unevaluatedItems if then else dependentSchemas dependencies`.split(/\s+/),
)

const wordsByType: Readonly<Record<string, () => readonly string[]>> = {
  boolean: () => ['true', 'false'],
  string: () => [t`a string`],
  integer: () => [t`a whole number`],
  number: () => [t`a number`],
  array: () => [t`a list`],
  object: () => [t`a map`],
}

const additionalPropertiesSuffixPattern = /\/additionalProperties$/

/** Returns a message and a path for each error that is worth showing, up to `maxRejections`. */
export function explainSchemaErrors(
  schema: JsonObject,
  values: JsonObject,
  errors: readonly SchemaError[],
  chartMinor?: string,
): SchemaRejection[] {
  const rejections: SchemaRejection[] = []
  // A failed `oneOf` or `anyOf` is followed by an error for each alternative. Those errors are skipped.
  let alternativesLocationPrefix: string | null = null
  for (const error of errors) {
    if (rejections.length >= maxRejections) break
    const isAboutAlternative =
      alternativesLocationPrefix !== null && error.keywordLocation.startsWith(alternativesLocationPrefix)
    if (isAboutAlternative) continue
    if (error.keyword === 'oneOf' || error.keyword === 'anyOf')
      alternativesLocationPrefix = `${error.keywordLocation}/`
    const path = parseJsonPointer(error.instanceLocation)
    const message = describeError({ schema, values, error, path, chartMinor })
    if (message !== null) rejections.push({ kind: 'schema', message, path })
  }
  return rejections
}

/** Returns null if the error only reports that something below it failed. */
function describeError(context: ErrorContext): string | null {
  const { schema, values, error, path } = context
  const settingName = formatPath(path) || t`The top level`
  const keywordValue = findInSchema(schema, error.keywordLocation)
  switch (error.keyword) {
    // The schema `false` accepts nothing. It is the schema of every key that a map does not define.
    case 'false':
      return describeUnknownKey(context)
    case 'required':
      return t`${settingName} needs "${error.params?.missingProperty ?? ''}".`
    case 'type':
    case 'oneOf':
    case 'anyOf':
      return t`${settingName} must be ${describeExpectedType(keywordValue)}, but this is ${describeValue(getAtPath(values, path))}.`
    case 'minLength':
      return t`${settingName} must not be empty.`
    case 'pattern':
    case 'format':
    case 'const':
      return t`${settingName} must match ${JSON.stringify(keywordValue)}.`
    case 'enum':
      return t`${settingName} must be one of ${(keywordValue as readonly string[]).join(', ')}.`
    default:
      return containerKeywords.has(error.keyword) ? null : t`${settingName} is not valid: ${error.error}`
  }
}

function describeUnknownKey(context: ErrorContext): string {
  const { values, path, chartMinor } = context
  const settingOfOtherVersions = findSettingInOtherVersions(chartMinor, path, getAtPath(values, path))
  if (settingOfOtherVersions) return explainSettingOfOtherVersions(settingOfOtherVersions)

  const key = path.at(-1) ?? ''
  const quotedKey = JSON.stringify(key.slice(0, maxQuotedKeyLength))
  const parentName = formatPath(path.slice(0, -1))
  const message = parentName
    ? t`${parentName} has no setting ${quotedKey} in this version.`
    : t`There is no setting ${quotedKey} in this version.`
  const similarKey = findSimilarName(key, listAllowedSiblingKeys(context))
  if (similarKey === null) return message
  const suggestion = t`Did you mean "${similarKey}"?`
  return `${message} ${suggestion}`
}

function listAllowedSiblingKeys({ schema, error }: ErrorContext): string[] {
  const mapLocation = error.keywordLocation.replace(additionalPropertiesSuffixPattern, '')
  const mapSchema = findInSchema(schema, mapLocation)
  return Object.keys(read.object(mapSchema, ['properties']))
}

/**
 * Describes the value of `type`, `oneOf` or `anyOf`. For `['boolean', 'string']`, the result is "true, false
 * or a string".
 */
function describeExpectedType(keywordValue: Json | undefined): string {
  const alternatives = Array.isArray(keywordValue) ? (keywordValue as readonly Json[]) : [keywordValue]
  const allowedTypes = alternatives.map((alternative) =>
    isObject(alternative) ? alternative['type'] : alternative,
  )
  const words: string[] = []
  for (const [type, listWords] of Object.entries(wordsByType)) {
    if (allowedTypes.includes(type)) words.push(...listWords())
  }
  const lastWord = words.at(-1) ?? ''
  return words.length > 1 ? t`${words.slice(0, -1).join(', ')} or ${lastWord}` : lastWord
}

function describeValue(value: Json | undefined): string {
  if (value === null || value === undefined) return t`empty (null)`
  if (Array.isArray(value)) return t`a list`
  if (typeof value === 'object') return t`a map`
  if (typeof value === 'string') return t`the string ${JSON.stringify(value.slice(0, maxQuotedStringLength))}`
  return typeof value === 'number' ? t`the number ${String(value)}` : t`${String(value)} without quotes`
}

/** Returns what a schema has at a location such as `#/properties/sync/$ref/properties/toHost`. */
function findInSchema(rootSchema: JsonObject, location: string): Json | undefined {
  let node: Json | undefined = rootSchema
  for (const key of parseJsonPointer(location)) {
    node = key === '$ref' ? resolveSchema(rootSchema, node) : getAtPath(node, [key])
  }
  return node
}

/**
 * Splits `#/a/b~1c` into `a` and `b/c`. Each segment is URI-encoded, and has `~0` and `~1` for `~` and `/`.
 */
function parseJsonPointer(pointer: string): Path {
  const segments = pointer.split('/').slice(1)
  return segments.map((segment) => decodeURIComponent(segment).replaceAll('~1', '/').replaceAll('~0', '~'))
}
