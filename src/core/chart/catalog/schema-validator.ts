import {
  encodePointer,
  type OutputUnit,
  type Schema,
  type SchemaDraft,
  validate,
  Validator,
} from '@cfworker/json-schema'
import { escapeForGoRegex } from '../../text/go/regex/regex.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { type KeyPatternSubschema, prepareSchemaForLibrary } from './prepare-schema.ts'
import { isPatternSafeInJavaScript, matchesGoPattern, resetPatternWorkBudget } from './schema-patterns.ts'

// Validates values against a JSON schema as Helm does. A JavaScript library does the validation, but it may
// match only those patterns that are safe in JavaScript. Helm uses Go's syntax, and JavaScript's engine needs
// minutes for some patterns.

/** The library reports one error for each keyword of the schema that fails. */
type SchemaError = OutputUnit

/**
 * Matches the draft of JSON Schema in the URL of `$schema`: `draft-04`, `draft-06`, `draft-07` or `2019-09`.
 */
const draftPattern = /draft-0?(?<number>[467])|(?<date>2019-09)/

export class SchemaValidator {
  private readonly runLibrary: (values: JsonObject) => readonly SchemaError[]
  /** The parts of the schema whose `patternProperties` have an unsafe pattern. */
  private readonly keyPatternSubschemas: readonly KeyPatternSubschema[]

  constructor(originalSchema: JsonObject, { stopsAtFirstError }: { readonly stopsAtFirstError: boolean }) {
    const draft = detectDraft(originalSchema)
    // From draft 2019-09 on, formats are no longer checked.
    const shouldCheckFormats = draft === '4' || draft === '7'
    const { schema, keyPatternSubschemas, hasOnlyLocalReferences } = prepareSchemaForLibrary(originalSchema, {
      shouldCheckFormats,
    })
    this.keyPatternSubschemas = keyPatternSubschemas
    if (hasOnlyLocalReferences) {
      // The library's `Validator` takes 50 ms on a slow phone to resolve the references of a chart's schema.
      // For local references, a simple index does the same.
      const definitions = indexDefinitions(schema)
      this.runLibrary = (values) => validate(values, schema, draft, definitions, stopsAtFirstError).errors
    } else {
      const validator = new Validator(schema, draft, stopsAtFirstError)
      this.runLibrary = (values) => validator.validate(values).errors
    }
  }

  /**
   * Returns the errors, or an empty list if the values are valid.
   * @throws HelmError if a pattern is invalid or takes too much work
   */
  validate(values: JsonObject): readonly SchemaError[] {
    resetPatternWorkBudget()
    if (this.keyPatternSubschemas.length === 0) return this.findErrors(values)
    const originalsByReplacement = replaceKeyPatterns(this.keyPatternSubschemas, values)
    return this.findErrors(values).map((error) => restoreKeyPatterns(error, originalsByReplacement))
  }

  private findErrors(values: JsonObject): readonly SchemaError[] {
    try {
      return this.runLibrary(values)
    } catch (error) {
      // Helm would fetch remote schemas; here they are ignored.
      if (error instanceof Error && error.message.startsWith('Unresolved $ref')) return []
      throw error
    }
  }
}

function detectDraft(schema: JsonObject): SchemaDraft {
  // `$schema` may have any type in a chart from the user.
  const declarationText = JSON.stringify(schema['$schema'] ?? '')
  const { number: draftNumber, date: draftDate } = draftPattern.exec(declarationText)?.groups ?? {}
  // The library lacks draft 6, so 7 stands in.
  if (draftNumber === '6') return '7'
  return (draftNumber ?? draftDate ?? '2020-12') as SchemaDraft
}

/** Maps each local reference (`#/$defs/Name`) to its definition. */
function indexDefinitions(schema: JsonObject): Record<string, Schema> {
  const definitionsByReference: Record<string, Schema> = {}
  for (const keyword of ['$defs', 'definitions']) {
    for (const [name, definition] of Object.entries(schema[keyword] ?? {})) {
      definitionsByReference[`#/${keyword}/${name}`] = definition as Schema
    }
  }
  return definitionsByReference
}

/**
 * Replaces each unsafe pattern in the `patternProperties` of the subschemas, in place. The pattern is matched
 * against all keys in the values as Go would do it. Its replacement is a safe pattern that lists the matching
 * keys.
 *
 * Returns the original pattern for each replacement, both encoded as in a JSON pointer.
 */
function replaceKeyPatterns(
  subschemas: readonly KeyPatternSubschema[],
  values: JsonObject,
): ReadonlyMap<string, string> {
  const allKeys = [...collectKeys(values, new Set())]
  const originalsByReplacement = new Map<string, string>()
  const replacePattern = (pattern: string, patternIndex: number): string => {
    if (isPatternSafeInJavaScript(pattern)) return pattern
    const matchingKeys = allKeys.filter((key) => matchesGoPattern(pattern, key))
    const replacement = buildKeyListPattern(matchingKeys, patternIndex)
    originalsByReplacement.set(encodePointer(replacement), encodePointer(pattern))
    return replacement
  }
  for (const { subschema, originalSchemasByPattern } of subschemas) {
    subschema['patternProperties'] = Object.fromEntries(
      Object.entries(originalSchemasByPattern).map(([pattern, schema], index) => [
        replacePattern(pattern, index),
        schema,
      ]),
    )
  }
  return originalsByReplacement
}

/**
 * Builds a pattern that matches exactly the given keys: `(?:){2}^(?:[]|a|b)$` for `a`, `b` and the index 2.
 */
function buildKeyListPattern(keys: readonly string[], patternIndex: number): string {
  // This prefix matches the empty text. It only keeps two patterns with the same keys distinct.
  const uniquePrefix = `(?:){${patternIndex}}`
  // With this alternative, an empty list of keys matches nothing, not even the empty key.
  const neverMatchingClass = '[]'
  const alternatives = [neverMatchingClass, ...keys.map(escapeForGoRegex)].join('|')
  return `${uniquePrefix}^(?:${alternatives})$`
}

/** Makes the location of an error refer to the original schema again. */
function restoreKeyPatterns(
  error: SchemaError,
  originalsByReplacement: ReadonlyMap<string, string>,
): SchemaError {
  const segments = error.keywordLocation.split('/')
  const originalSegments = segments.map((segment) => originalsByReplacement.get(segment) ?? segment)
  return { ...error, keywordLocation: originalSegments.join('/') }
}

/** Collects the keys of all maps at any depth. */
function collectKeys(value: Json, keys: Set<string>): Set<string> {
  if (typeof value !== 'object' || value === null) return keys
  for (const [key, child] of Object.entries(value)) {
    if (!Array.isArray(value)) keys.add(key)
    collectKeys(child, keys)
  }
  return keys
}
