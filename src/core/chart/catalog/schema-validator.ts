import {
  encodePointer,
  format,
  type OutputUnit,
  type Schema,
  type SchemaDraft,
  validate,
  Validator,
} from '@cfworker/json-schema'
import { quoteMeta, Regex } from '../../text/go/regex/regex.ts'
import { HelmError } from '../../text/go/helm-error.ts'
import { isObject, type Json, type JsonObject } from '../../text/json.ts'
import { defaultRenderLimits, WorkBudget } from '../../text/go/template/work-budget.ts'

// Validates values against a JSON schema as Helm does. A JavaScript library does the validation; this file
// makes it match patterns like Go's regular expressions, with a limit on the work.

/** This limit is enough for a values file of 1 MiB, and is reached in less than a second. */
const limits = { ...defaultRenderLimits, steps: 5_000_000 }

/** Work left for the patterns of the current check. */
let budget = new WorkBudget(limits)

const matchesGoPattern = (pattern: string, text: string): boolean =>
  new Regex(pattern, (steps) => budget.chargeSteps(steps)).matches(text)

/**
 * Checks whether a string matches a schema's pattern. A pattern that Go cannot parse matches everything: the
 * chart decides later.
 */
export function fitsPattern(pattern: string, text: string): boolean {
  budget = new WorkBudget(limits)
  try {
    return matchesGoPattern(pattern, text)
  } catch (error) {
    if (error instanceof HelmError) return true
    throw error
  }
}

/** Keywords whose keys are names chosen by the user, and keywords that contain data. */
const keywordsWithNames = new Set(
  'properties patternProperties $defs definitions dependentSchemas dependencies'.split(' '),
)
const keywordsWithData = new Set(['const', 'enum', 'default', 'examples'])

/** The syntax for one character in a pattern: a literal, an escaped dot, or a class such as `[a-z]`. */
const atom = String.raw`(?:[^\\*+?{}()|[\]]|\\\.|\[\^?[\w.-]+\])`
/**
 * A pattern with at most one repetition means the same in Go and JavaScript and is fast: `.*`, `^x-`,
 * `^[a-z]+$`.
 */
const simplePattern = new RegExp(String.raw`^${atom}*((?<![$^])[*+])?${atom}*$`)
const isSimplePattern = (pattern: string): boolean => pattern.length < 100 && simplePattern.test(pattern)

/** A reference to a definition of the same schema, which is all that the charts of vCluster use. */
const localReference = /^#\/(?:\$defs|definitions)\/[\w.-]+$/
/** Maps each local reference (`#/$defs/Name`) to its definition. */
const indexDefinitions = (schema: Readonly<Record<string, Json>>): Record<string, Schema> =>
  Object.fromEntries(
    ['$defs', 'definitions'].flatMap((key) =>
      Object.entries(schema[key] ?? {}).map(([name, definition]) => [
        `#/${key}/${name}`,
        definition as Schema,
      ]),
    ),
  )

/** A map in the prepared schema whose keys are defined by patterns. */
interface PatternKeyedMap {
  readonly node: Record<string, Json>
  readonly patterns: readonly (readonly [pattern: string, schema: Json])[]
}

/**
 * Validates values like Helm: patterns use Go's syntax and take time proportional to the text. JavaScript's
 * own engine, which the library uses, needs minutes for some patterns. Patterns for strings are therefore
 * checked as formats, which the library lets callers define, and patterns for keys are replaced by the keys
 * that they match.
 */
export class SchemaValidator {
  private readonly check: (values: JsonObject) => readonly OutputUnit[]
  private readonly patternKeyedMaps: PatternKeyedMap[] = []
  private readonly root: JsonObject
  /** Local references need no resolving, which takes 50 ms on a slow phone for a chart's schema. */
  private hasOnlyLocalReferences = true

  constructor(schema: JsonObject, stopsAtFirstError: boolean) {
    // `$schema` names the draft of JSON Schema: `draft-07` or `2019-09`. The library lacks draft 6, so 7
    // stands in.
    const [, draftNumber, draftDate] =
      /draft-0?([467])|(2019-09)/.exec(JSON.stringify(schema['$schema'] ?? '')) ?? []
    const draft = (draftNumber === '6' ? '7' : (draftNumber ?? draftDate ?? '2020-12')) as SchemaDraft
    this.root = schema
    const preparedSchema = this.prepare(schema, draftNumber !== undefined) as Readonly<Record<string, Json>>
    if (this.hasOnlyLocalReferences) {
      const definitions = indexDefinitions(preparedSchema)
      this.check = (values) => validate(values, preparedSchema, draft, definitions, stopsAtFirstError).errors
    } else {
      const validator = new Validator(preparedSchema, draft, stopsAtFirstError)
      this.check = (values) => validator.validate(values).errors
    }
  }

  /**
   * Returns the schema violations, which are empty if the values are valid.
   * @throws TemplateError if a pattern is invalid or takes too much work
   */
  validate(values: JsonObject): readonly OutputUnit[] {
    budget = new WorkBudget(limits)
    const restoreLocation =
      this.patternKeyedMaps.length > 0 ? this.expandKeyPatterns([...collectKeys(values, new Set())]) : null
    try {
      const errors = this.check(values)
      return restoreLocation
        ? errors.map((unit) => ({ ...unit, keywordLocation: restoreLocation(unit.keywordLocation) }))
        : errors
    } catch (error) {
      // Helm would fetch remote schemas; here they are ignored.
      if (error instanceof Error && error.message.startsWith('Unresolved $ref')) return []
      throw error
    }
  }

  /**
   * Replaces key patterns with the matching keys. Returns a function that converts schema locations back to
   * the original schema.
   */
  private expandKeyPatterns(keys: readonly string[]): (location: string) => string {
    const originalPatterns = new Map<string, string>()
    for (const { node, patterns } of this.patternKeyedMaps)
      node['patternProperties'] = Object.fromEntries(
        patterns.map(([pattern, schema], index) => {
          if (isSimplePattern(pattern)) return [pattern, schema]
          const matchingKeys = keys.filter((key) => matchesGoPattern(pattern, key)).map(quoteMeta)
          // Builds a pattern that matches exactly these keys: `(?:){2}^(?:[]|a|b)$`. The prefix `(?:){2}` has
          // no effect, but keeps two patterns with the same keys distinct. `[]` never matches, for an empty
          // list of keys.
          const keyListPattern = `(?:){${index}}^(?:${['[]', ...matchingKeys].join('|')})$`
          originalPatterns.set(encodePointer(keyListPattern), encodePointer(pattern))
          return [keyListPattern, schema]
        }),
      )
    return (location) =>
      location
        .split('/')
        .map((part) => originalPatterns.get(part) ?? part)
        .join('/')
  }

  /**
   * Copies a schema, because the library changes its input, and replaces its patterns. `keepsFormats` is
   * false from draft 2019-09 on, where formats are no longer checked.
   */
  private prepare(schema: Json, keepsFormats: boolean): Json {
    const prepareChild = (value: Json): Json => this.prepare(value, keepsFormats)
    if (Array.isArray(schema)) return (schema as readonly Json[]).map(prepareChild)
    if (!isObject(schema)) return schema
    const { pattern, format: declaredFormat, ...rest } = schema

    // Note whether the library has to resolve references.
    const { $ref: reference } = rest
    const hasOwnId = schema !== this.root && ('$id' in rest || 'id' in rest)
    if (
      hasOwnId ||
      '$recursiveRef' in rest ||
      (typeof reference === 'string' && !localReference.test(reference))
    )
      this.hasOnlyLocalReferences = false

    // Copy the subschemas.
    const copy: Record<string, Json> = Object.fromEntries(
      Object.entries(rest).map(([key, value]) => {
        if (!keywordsWithNames.has(key) || !isObject(value))
          return [key, keywordsWithData.has(key) ? value : prepareChild(value)]
        return [
          key,
          Object.fromEntries(
            Object.entries(value).map(([name, subschema]) => [name, prepareChild(subschema)]),
          ),
        ]
      }),
    )

    // Note the patterns for keys, which `expandKeyPatterns` replaces for each validation.
    const patterns = isObject(copy['patternProperties']) ? Object.entries(copy['patternProperties']) : []
    if (!patterns.every(([keyPattern]) => isSimplePattern(keyPattern)))
      this.patternKeyedMaps.push({ node: copy, patterns })

    // Turn the pattern for a string into a format. `format` is the library's global table of formats.
    if (declaredFormat !== undefined && keepsFormats) copy['format'] = declaredFormat
    if (typeof pattern !== 'string') return copy
    const name = `pattern ${pattern}`
    format[name] = (text) => matchesGoPattern(pattern, text)
    if (copy['format'] !== undefined) return { allOf: [copy, { format: name }] }
    copy['format'] = name
    return copy
  }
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
