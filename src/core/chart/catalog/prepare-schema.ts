import { format as libraryFormatChecks } from '@cfworker/json-schema'
import { isObject, type Json, type JsonObject } from '../../text/json.ts'
import { isPatternSafeInJavaScript, matchesGoPattern } from './schema-patterns.ts'

// Prepares a JSON schema for the validation library. The library would match patterns with JavaScript's
// engine, but Helm uses Go's. So each `pattern` becomes a `format`, for which the library lets us supply the
// check.
//
// A pattern is "safe" if it is so simple that JavaScript matches it quickly, and with the same result as Go.

type EditableSchema = Record<string, Json>

/**
 * A subschema with unsafe patterns in `patternProperties`. These patterns match keys, and a `format` can only
 * check values.
 *
 * The caller works around that before each validation. It matches the keys of the user's values as Go does.
 * If the keys `a` and `b` match, it replaces the pattern with a safe one that matches exactly `a` and `b`.
 */
export interface KeyPatternSubschema {
  readonly subschema: EditableSchema
  readonly originalSchemasByPattern: JsonObject
}

interface PreparedSchema {
  /** This is a copy, because the library changes its input. */
  readonly schema: JsonObject
  readonly keyPatternSubschemas: readonly KeyPatternSubschema[]
  /**
   * Whether every `$ref` can be resolved by looking up its name in the definitions of this schema. The caller
   * can then skip the library's slow resolution of references.
   */
  readonly hasOnlyLocalReferences: boolean
}

/** The state while a schema is copied. */
interface CopyState {
  readonly rootSchema: JsonObject
  readonly shouldCheckFormats: boolean
  readonly keyPatternSubschemas: KeyPatternSubschema[]
  hasOnlyLocalReferences: boolean
}

/** The value of these keywords maps names, which are not keywords, to subschemas. */
const keywordsWithNamedSubschemas = new Set([
  'properties',
  'patternProperties',
  '$defs',
  'definitions',
  'dependentSchemas',
  'dependencies',
])

/** The value of these keywords is plain data, and not a schema. */
const keywordsWithData = new Set(['const', 'enum', 'default', 'examples'])

/** Matches `#/$defs/Name`, which is the only kind of reference that the charts of vCluster use. */
const localReferencePattern = /^#\/(?:\$defs|definitions)\/[\w.-]+$/

/**
 * Returns a copy of the schema for the library. Unless `shouldCheckFormats` is set, the formats that the
 * schema itself declares are removed.
 */
export function prepareSchemaForLibrary(
  rootSchema: JsonObject,
  { shouldCheckFormats }: { readonly shouldCheckFormats: boolean },
): PreparedSchema {
  const copyState: CopyState = {
    rootSchema,
    shouldCheckFormats,
    keyPatternSubschemas: [],
    hasOnlyLocalReferences: true,
  }
  const schema = copySchema(rootSchema, copyState) as JsonObject
  const { keyPatternSubschemas, hasOnlyLocalReferences } = copyState
  return { schema, keyPatternSubschemas, hasOnlyLocalReferences }
}

/** Copies a schema or a list of schemas, and records unsafe key patterns and references in `copyState`. */
function copySchema(schema: Json, copyState: CopyState): Json {
  if (Array.isArray(schema)) return schema.map((item: Json) => copySchema(item, copyState))
  if (!isObject(schema)) return schema
  if (hasComplexReferences(schema, copyState.rootSchema)) copyState.hasOnlyLocalReferences = false

  const { pattern, format, ...otherKeywords } = schema
  const copy: EditableSchema = Object.fromEntries(
    Object.entries(otherKeywords).map(([keyword, value]) => [
      keyword,
      copyKeywordValue(keyword, value, copyState),
    ]),
  )
  recordUnsafeKeyPatterns(copy, copyState)
  if (format !== undefined && copyState.shouldCheckFormats) copy['format'] = format
  return typeof pattern === 'string' ? addPatternAsFormat(copy, pattern) : copy
}

/** Checks whether a subschema makes references harder to resolve than a simple `#/$defs/Name`. */
function hasComplexReferences(schema: JsonObject, rootSchema: JsonObject): boolean {
  const { $ref: reference } = schema
  // Within a subschema that has an ID, `#` means that subschema instead of the root.
  const isSubschemaWithId = schema !== rootSchema && ('$id' in schema || 'id' in schema)
  const hasOtherKindOfReference = typeof reference === 'string' && !localReferencePattern.test(reference)
  return isSubschemaWithId || hasOtherKindOfReference || '$recursiveRef' in schema
}

function copyKeywordValue(keyword: string, value: Json, copyState: CopyState): Json {
  if (keywordsWithData.has(keyword)) return value
  if (keywordsWithNamedSubschemas.has(keyword) && isObject(value)) {
    return Object.fromEntries(
      Object.entries(value).map(([name, subschema]) => [name, copySchema(subschema, copyState)]),
    )
  }
  return copySchema(value, copyState)
}

function recordUnsafeKeyPatterns(subschema: EditableSchema, copyState: CopyState): void {
  const schemasByPattern = subschema['patternProperties']
  if (!isObject(schemasByPattern)) return
  const areAllPatternsSafe = Object.keys(schemasByPattern).every(isPatternSafeInJavaScript)
  if (areAllPatternsSafe) return
  copyState.keyPatternSubschemas.push({ subschema, originalSchemasByPattern: schemasByPattern })
}

/**
 * Registers the pattern in the library's global table of formats, and makes the subschema use it. A subschema
 * can have only one format, so a second one needs an `allOf`.
 */
function addPatternAsFormat(subschema: EditableSchema, pattern: string): Json {
  const formatName = `pattern ${pattern}`
  libraryFormatChecks[formatName] = (text) => matchesGoPattern(pattern, text)
  if (subschema['format'] !== undefined) return { allOf: [subschema, { format: formatName }] }
  subschema['format'] = formatName
  return subschema
}
