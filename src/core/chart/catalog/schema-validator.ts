import { type OutputUnit, type Schema, type SchemaDraft, Validator } from '@cfworker/json-schema'
import { isObject, type Json, type JsonObject } from '../../text/json.ts'
import { memoizePerObject } from '../../text/memoize-per-object.ts'
import { matchesGoPattern, resetPatternWorkBudget } from './schema-patterns.ts'

// Validates values against a JSON schema as Helm does. A library does the validation, with our own engine for
// patterns: Helm uses Go's syntax, and JavaScript's engine needs minutes for some patterns.

/**
 * Matches the draft of JSON Schema in the URL of `$schema`: `draft-04`, `draft-06`, `draft-07` or `2019-09`.
 */
const draftPattern = /draft-0?(?<number>[467])|(?<date>2019-09)/

/** Each violation also has an error for every map above it. This leaves more violations than are shown. */
const maxErrors = 20_000

/** The methods throw a `HelmError` if a pattern is invalid or takes too much work. */
export class SchemaValidator {
  private readonly library: Validator

  constructor(schema: JsonObject) {
    const draft = detectDraft(schema)
    this.library = new Validator(omitDraftDeclarations(schema) as Schema, {
      defaultDraft: draft,
      shortCircuit: false,
      maxErrors,
      // From draft 2019-09 on, formats are no longer checked.
      formatAssertions: draft === '4' || draft === '7',
      // The charts use `.*` for the keys of every free map, which would use up the budget in a large file.
      regExp: (pattern) => ({ test: (text) => pattern === '.*' || matchesGoPattern(pattern, text) }),
    })
  }

  /** Is faster than `validate`, because it stops at the first error. */
  accepts(values: Json): boolean {
    return runValidation(() => this.library.is(values)) ?? true
  }

  /** Returns an error for each keyword of the schema that fails. */
  validate(values: Json): readonly OutputUnit[] {
    return runValidation(() => this.library.validate(values).errors) ?? []
  }
}

export const getValidator = /* @__PURE__ */ memoizePerObject(
  (schema: JsonObject) => new SchemaValidator(schema),
)

/** Returns null if the values need a remote schema. Helm would fetch it; here it is ignored. */
function runValidation<Result>(validate: () => Result): Result | null {
  resetPatternWorkBudget()
  try {
    return validate()
  } catch (error) {
    if (error instanceof Error && error.message.startsWith('Unresolved $ref')) return null
    throw error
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

/** Copies a schema without `$schema`. Unlike Helm, the library refuses draft 6, and a mix of drafts. */
function omitDraftDeclarations(schema: Json): Json {
  if (Array.isArray(schema)) return schema.map(omitDraftDeclarations)
  if (!isObject(schema)) return schema
  const entries = Object.entries(schema).filter(([keyword]) => keyword !== '$schema')
  return Object.fromEntries(entries.map(([keyword, value]) => [keyword, copyKeywordValue(keyword, value)]))
}

function copyKeywordValue(keyword: string, value: Json): Json {
  if (keywordsWithData.has(keyword)) return value
  if (!keywordsWithNamedSubschemas.has(keyword) || !isObject(value)) return omitDraftDeclarations(value)
  return Object.fromEntries(
    Object.entries(value).map(([name, subschema]) => [name, omitDraftDeclarations(subschema)]),
  )
}
