import type { OutputUnit } from '@cfworker/json-schema'
import { t } from '../../../i18n/index.ts'
import { minorOf } from '../../text/formats/minor.ts'
import { TemplateError } from '../../text/go/template-error.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { formatPath, get, put, read } from '../../text/values/tree.ts'
import { onceFor } from '../../text/once-for.ts'
import type { Catalog } from './catalog.ts'
import { nearestKey } from './fields.ts'
import { describeVersions, otherVersionsOf, releasedMinor } from './other-versions.ts'
import { SchemaValidator } from './schema-validator.ts'
import { resolveSchema } from './schema.ts'

/** The key in a part of a validator's JSON pointer: URI-encoded, with `~0` and `~1` for `~` and `/`. */
function pointerKey(part: string): string {
  return decodeURIComponent(part).replaceAll('~1', '/').replaceAll('~0', '~')
}

/** The subschema at a validator's keyword location, `#/properties/sync/$ref/properties/toHost`; undefined if there is none. */
function schemaAt(root: JsonObject, location: string): Json | undefined {
  let node: Json | undefined = root
  for (const part of location.split('/').slice(1)) {
    const key = pointerKey(part)
    node = key === '$ref' ? resolveSchema(root, node) : get(node, [key])
  }
  return node
}

/** The values under validation, and the validator's report about one place in them. */
interface Violation {
  readonly schema: JsonObject
  readonly values: JsonObject
  readonly unit: OutputUnit
  /** The previous unit: an unknown key is reported in two, and only the first has the map's schema. */
  readonly parent: OutputUnit | undefined
  /** The chart minor version; missing if the schema may not be that of vCluster. */
  readonly minor: string | undefined
}

const names: Readonly<Record<string, () => readonly string[]>> = {
  boolean: () => ['true', 'false'],
  string: () => [t`a string`],
  integer: () => [t`a whole number`],
  number: () => [t`a number`],
  array: () => [t`a list`],
  object: () => [t`a map`],
}

/** Null if the unit only reports that something below it failed. */
function messageOf(violation: Violation, path: Path): string | null {
  const { schema, unit, values } = violation
  const place = formatPath(path) || t`The top level`
  const rule = schemaAt(schema, unit.keywordLocation)
  switch (unit.keyword) {
    case 'false':
      return unknownKey(violation, path)
    case 'required':
      // The library gives the key only in its message.
      return t`${place} needs "${/"(.*)"\.$/s.exec(unit.error)?.[1] ?? ''}".`
    case 'type':
    case 'oneOf':
    case 'anyOf':
      return t`${place} must be ${expected(rule)}, but this is ${describeValue(get(values, path))}.`
    case 'minLength':
      return t`${place} must not be empty.`
    case 'format':
      return formOf(violation, place)
    case 'enum':
      return t`${place} must be one of ${(rule as readonly string[]).join(', ')}.`
    default:
      return compound.has(unit.keyword) ? null : t`${place} is not valid: ${unit.error}`
  }
}

/** Keywords that only report that something below them failed. */
const compound = new Set(
  `$ref $dynamicRef allOf properties patternProperties additionalProperties unevaluatedProperties items prefixItems additionalItems
  unevaluatedItems if then else dependentSchemas dependencies`.split(/\s+/),
)

/** Patterns are checked as formats (`SchemaValidator`). */
function formOf({ schema, unit }: Violation, place: string): string {
  const owner = schemaAt(schema, unit.keywordLocation.replace(/(\/allOf\/1)?\/format$/, ''))
  const rule = isObject(owner) ? (owner['pattern'] ?? owner['format']) : undefined
  return t`${place} must match ${JSON.stringify(rule)}.`
}

function unknownKey({ schema, values, parent, minor }: Violation, path: Path): string {
  const other = otherVersionsOf(minor, path, get(values, path))
  if (other) return describeVersions(other)
  const key = path.at(-1) ?? ''
  const shown = JSON.stringify(key.slice(0, 60))
  const where = formatPath(path.slice(0, -1))
  const owner = schemaAt(schema, parent?.keywordLocation.replace(/\/additionalProperties$/, '') ?? '')
  const nearest = nearestKey(key, Object.keys(read.map(owner, ['properties'])))
  const message = where
    ? t`${where} has no setting ${shown} in this version.`
    : t`There is no setting ${shown} in this version.`
  return nearest === null ? message : `${message} ${t`Did you mean "${nearest}"?`}`
}

function expected(rule: Json | undefined): string {
  const options = Array.isArray(rule) ? (rule as readonly Json[]) : [rule]
  const types = options.map((option) => (isObject(option) ? option['type'] : option))
  const known = Object.entries(names).flatMap(([type, words]) => (types.includes(type) ? words() : []))
  const last = known.at(-1) ?? ''
  return known.length > 1 ? t`${known.slice(0, -1).join(', ')} or ${last}` : last
}

function describeValue(value: Json | undefined): string {
  if (value === null || value === undefined) return t`empty (null)`
  if (Array.isArray(value)) return t`a list`
  if (typeof value === 'object') return t`a map`
  if (typeof value === 'string') return t`the string ${JSON.stringify(value.slice(0, 40))}`
  return typeof value === 'number' ? t`the number ${String(value)}` : t`${String(value)} without quotes`
}

/**
 * The effective values that differ from the defaults. Compares by identity, because `coalesce` shares all unchanged parts of the defaults;
 * parts that are equal but not shared are kept.
 */
function ownValues(defaults: JsonObject, values: JsonObject): JsonObject {
  const own: Record<string, Json> = {}
  for (const key of Object.keys(values)) {
    const value = values[key] ?? null
    const defaultValue = Object.hasOwn(defaults, key) ? defaults[key] : undefined
    if (value === defaultValue) continue
    put(own, key, isObject(value) && isObject(defaultValue) ? ownValues(defaultValue, value) : value)
  }
  return own
}

/** The image tag that a release ships for the Kubernetes minor version of another tag; null if it ships none. */
export function shippedTag(catalog: Catalog, tag: string): string | null {
  const support = catalog.kubernetesVersionSupport
  const images = support['k8s'] ?? support['k8sApiServer'] ?? {}
  const image = images[`1.${minorOf(tag)}`]
  return image === undefined ? null : image.slice(image.lastIndexOf(':') + 1)
}

/**
 * Characters that JSON allows but YAML does not. Helm writes the values as JSON and reads them back as YAML before it checks the schema, so
 * it rejects such a character even if it is escaped (go-yaml 2.4 readerc.go). Unpaired surrogates are not characters.
 */
// eslint-disable-next-line no-control-regex
const forbidden = /[\u007f-\u0084\u0086-\u009f\ufffe\uffff\p{Surrogate}]/u

/** Path of the first string or key that Helm cannot read back; null if there is none. */
function unreadableText(value: Json): Path | null {
  if (typeof value === 'string') return forbidden.test(value) ? [] : null
  if (typeof value !== 'object' || value === null) return null
  for (const [key, item] of Object.entries(value)) {
    if (forbidden.test(key)) return [key]
    const below = unreadableText(item)
    if (below) return [key, ...below]
  }
  return null
}

/** The rejection of values with a string that Helm cannot read back; null if there is none. */
export function rejectUnreadable(values: JsonObject): HelmRejection | null {
  const path = unreadableText(values)
  if (!path) return null
  const message = t`${formatPath(path)} contains a control character, which Helm rejects.`
  return { kind: 'schema', message, path }
}

/** Why Helm would not render the values. `schema`: an invalid key or type; the others as in `TemplateError`. */
export interface HelmRejection {
  readonly kind: 'schema' | 'fail' | 'render' | 'manifest'
  readonly message: string
  readonly path?: Path
}

/** More would not be read, and hostile files must not block the page. */
const maxRejections = 100

/** Creates the validator of a chart before the first call of `validate`. */
export const prepareValidation = (catalog: Catalog): void => void quickValidator(catalog)

/** Stops at the first violation. */
const quickValidator = /* @__PURE__ */ onceFor(({ schema }: Catalog) => new SchemaValidator(schema, true))

/** Finds every violation. */
export const thoroughValidator = /* @__PURE__ */ onceFor(
  (schema: JsonObject) => new SchemaValidator(schema, false),
)

/**
 * Every reason why Helm's schema check rejects the effective values, at most 100; empty if it accepts them. Each names its path: for an
 * unknown key the key itself, for a missing key its parent map.
 */
export function validateValues(catalog: Catalog, values: JsonObject): HelmRejection[] {
  const own = ownValues(catalog.defaults, values)
  // The defaults are readable and match the schema.
  const unreadable = rejectUnreadable(own)
  if (unreadable) return [unreadable]
  try {
    return explainErrors(catalog.schema, values, violations(catalog, values, own), releasedMinor(catalog))
  } catch (error) {
    // The library spreads its list of errors into a call, which fails for some hundred thousand.
    if (error instanceof RangeError)
      return [{ kind: 'schema', message: t`The values violate the schema in too many places to list.` }]
    if (error instanceof TemplateError) return [{ kind: 'schema', message: error.message }]
    throw error
  }
}

/**
 * The defaults match the schema, so checking only the differences is enough if there is no violation. Otherwise the whole tree is
 * validated: a missing key may be one that the defaults have, and the list must be complete.
 */
function violations(catalog: Catalog, values: JsonObject, own: JsonObject): readonly OutputUnit[] {
  return quickValidator(catalog).validate(own).length === 0
    ? []
    : thoroughValidator(catalog.schema).validate(values)
}

/** Explains a validator's report: at most 100 rejections, each with its path. */
export function explainErrors(
  schema: JsonObject,
  values: JsonObject,
  units: readonly OutputUnit[],
  minor?: string,
): HelmRejection[] {
  const rejections: HelmRejection[] = []
  let alternatives: string | null = null
  for (const [index, unit] of units.entries()) {
    if (rejections.length >= maxRejections) break
    if (alternatives !== null && unit.keywordLocation.startsWith(alternatives)) continue
    if (unit.keyword === 'oneOf' || unit.keyword === 'anyOf') alternatives = `${unit.keywordLocation}/`
    const path = unit.instanceLocation.split('/').slice(1).map(pointerKey)
    const message = messageOf({ schema, values, unit, parent: units[index - 1], minor }, path)
    if (message !== null) rejections.push({ kind: 'schema', message, path })
  }
  return rejections
}
