import type { OutputUnit } from '@cfworker/json-schema'
import { t } from '../../../i18n/index.ts'
import { parseMinorNumber } from '../../text/formats/minor.ts'
import { HelmError } from '../../text/go/helm-error.ts'
import { setOwnProperty, isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { formatPath, getAtPath, read } from '../../text/values/tree.ts'
import { memoizePerObject } from '../../text/once-for.ts'
import type { Catalog } from './catalog.ts'
import { findChartSetting, findSimilarName } from './fields.ts'
import { describeVersions, findOtherVersions, getReleasedMinor } from './other-versions.ts'
import { findReleaseAddingKey, getReleaseSchema } from './patch-schema.ts'
import { SchemaValidator } from './schema-validator.ts'
import { resolveSchema } from './schema.ts'

// Validates values against the chart's JSON schema, as Helm does, and turns the validator's report into
// readable messages. The report consists of "units", one for each keyword of the schema that failed.

/** Decodes one part of a JSON pointer, which is URI-encoded and has `~0` and `~1` for `~` and `/`. */
function decodePointerKey(part: string): string {
  return decodeURIComponent(part).replaceAll('~1', '/').replaceAll('~0', '~')
}

/** Finds the subschema at a keyword location, such as `#/properties/sync/$ref/properties/toHost`. */
function findSubschema(root: JsonObject, location: string): Json | undefined {
  let node: Json | undefined = root
  for (const part of location.split('/').slice(1)) {
    const key = decodePointerKey(part)
    node = key === '$ref' ? resolveSchema(root, node) : getAtPath(node, [key])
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

const typeNames: Readonly<Record<string, () => readonly string[]>> = {
  boolean: () => ['true', 'false'],
  string: () => [t`a string`],
  integer: () => [t`a whole number`],
  number: () => [t`a number`],
  array: () => [t`a list`],
  object: () => [t`a map`],
}

/** Returns the message for a unit, or null if the unit only reports that something below it failed. */
function describeViolation(violation: Violation, path: Path): string | null {
  const { schema, unit, values } = violation
  const settingName = formatPath(path) || t`The top level`
  const rule = findSubschema(schema, unit.keywordLocation)
  switch (unit.keyword) {
    // The schema `false` accepts nothing. It is the schema of every key that a map does not define.
    case 'false':
      return describeUnknownKey(violation, path)
    case 'required':
      // The library gives the key only in its message.
      return t`${settingName} needs "${/"(.*)"\.$/s.exec(unit.error)?.[1] ?? ''}".`
    case 'type':
    case 'oneOf':
    case 'anyOf':
      return t`${settingName} must be ${describeExpectedType(rule)}, but this is ${describeValue(getAtPath(values, path))}.`
    case 'minLength':
      return t`${settingName} must not be empty.`
    case 'format':
      return describeFormatViolation(violation, settingName)
    case 'enum':
      return t`${settingName} must be one of ${(rule as readonly string[]).join(', ')}.`
    default:
      return containerKeywords.has(unit.keyword) ? null : t`${settingName} is not valid: ${unit.error}`
  }
}

/** Keywords that only report that something below them failed. */
const containerKeywords = new Set(
  `$ref $dynamicRef allOf properties patternProperties additionalProperties unevaluatedProperties items prefixItems additionalItems
  unevaluatedItems if then else dependentSchemas dependencies`.split(/\s+/),
)

/**
 * `SchemaValidator` turns each pattern into a format, inside an `allOf` if the schema already has a format.
 * The message quotes the original.
 */
function describeFormatViolation({ schema, unit }: Violation, settingName: string): string {
  const parentSchema = findSubschema(schema, unit.keywordLocation.replace(/(\/allOf\/1)?\/format$/, ''))
  const rule = isObject(parentSchema) ? (parentSchema['pattern'] ?? parentSchema['format']) : undefined
  return t`${settingName} must match ${JSON.stringify(rule)}.`
}

function describeUnknownKey({ schema, values, parent, minor }: Violation, path: Path): string {
  const otherVersions = findOtherVersions(minor, path, getAtPath(values, path))
  if (otherVersions) return describeVersions(otherVersions)
  const key = path.at(-1) ?? ''
  const quotedKey = JSON.stringify(key.slice(0, 60))
  const parentName = formatPath(path.slice(0, -1))
  const parentSchema = findSubschema(
    schema,
    parent?.keywordLocation.replace(/\/additionalProperties$/, '') ?? '',
  )
  const suggestion = findSimilarName(key, Object.keys(read.object(parentSchema, ['properties'])))
  const message = parentName
    ? t`${parentName} has no setting ${quotedKey} in this version.`
    : t`There is no setting ${quotedKey} in this version.`
  return suggestion === null ? message : `${message} ${t`Did you mean "${suggestion}"?`}`
}

function describeExpectedType(rule: Json | undefined): string {
  const options = Array.isArray(rule) ? (rule as readonly Json[]) : [rule]
  const types = options.map((option) => (isObject(option) ? option['type'] : option))
  const typeWords = Object.entries(typeNames).flatMap(([type, words]) =>
    types.includes(type) ? words() : [],
  )
  const last = typeWords.at(-1) ?? ''
  return typeWords.length > 1 ? t`${typeWords.slice(0, -1).join(', ')} or ${last}` : last
}

function describeValue(value: Json | undefined): string {
  if (value === null || value === undefined) return t`empty (null)`
  if (Array.isArray(value)) return t`a list`
  if (typeof value === 'object') return t`a map`
  if (typeof value === 'string') return t`the string ${JSON.stringify(value.slice(0, 40))}`
  return typeof value === 'number' ? t`the number ${String(value)}` : t`${String(value)} without quotes`
}

/**
 * Returns the effective values without the parts that are still the defaults. It compares by identity,
 * because merging shares all unchanged parts of the defaults; parts that are equal but not shared are kept.
 */
function omitSharedDefaults(defaults: JsonObject, values: JsonObject): JsonObject {
  const changedValues: Record<string, Json> = {}
  for (const key of Object.keys(values)) {
    const value = values[key] ?? null
    const defaultValue = Object.hasOwn(defaults, key) ? defaults[key] : undefined
    if (value === defaultValue) continue
    setOwnProperty(
      changedValues,
      key,
      isObject(value) && isObject(defaultValue) ? omitSharedDefaults(defaultValue, value) : value,
    )
  }
  return changedValues
}

/**
 * Finds the image tag that a chart release ships for the Kubernetes minor version of another tag. Returns
 * null if it ships none.
 */
export function findShippedImageTag(catalog: Catalog, tag: string): string | null {
  const support = catalog.kubernetesVersionSupport
  const images = support['k8s'] ?? support['k8sApiServer'] ?? {}
  const image = images[`1.${parseMinorNumber(tag)}`]
  return image === undefined ? null : image.slice(image.lastIndexOf(':') + 1)
}

/**
 * Characters that JSON allows but YAML does not. Helm writes the values as JSON and reads them back as YAML
 * before it checks the schema, so it rejects such a character even if it is escaped (go-yaml 2.4 readerc.go).
 * Unpaired surrogates are not characters.
 */
// eslint-disable-next-line no-control-regex
const forbiddenCharacter = /[\u007f-\u0084\u0086-\u009f\ufffe\uffff\p{Surrogate}]/u

/** Returns the path of the first string or key that Helm cannot read back, or null. */
function findUnreadableText(value: Json): Path | null {
  if (typeof value === 'string') return forbiddenCharacter.test(value) ? [] : null
  if (typeof value !== 'object' || value === null) return null
  for (const [key, item] of Object.entries(value)) {
    if (forbiddenCharacter.test(key)) return [key]
    const childPath = findUnreadableText(item)
    if (childPath) return [key, ...childPath]
  }
  return null
}

/** Returns a rejection if the values have a string that Helm cannot read back, and otherwise null. */
export function rejectUnreadable(values: JsonObject): HelmRejection | null {
  const path = findUnreadableText(values)
  if (!path) return null
  const message = t`${formatPath(path)} contains a control character, which Helm rejects.`
  return { kind: 'schema', message, path }
}

/**
 * Why Helm would not render the values. `schema`: an invalid key or type; the others as in `TemplateError`.
 */
export interface HelmRejection {
  readonly kind: 'schema' | 'fail' | 'render' | 'manifest'
  readonly message: string
  readonly path?: Path
}

/** Nobody would read more, and a hostile file must not block the page. */
const maxRejections = 100

/** Creates the validator of a chart ahead of the first call of `validateValues`. */
export const prepareValidation = (catalog: Catalog): void => void getQuickValidator(getReleaseSchema(catalog))

/** Stops at the first violation. */
const getQuickValidator = /* @__PURE__ */ memoizePerObject(
  (schema: JsonObject) => new SchemaValidator(schema, true),
)

/** Finds every violation. */
export const getThoroughValidator = /* @__PURE__ */ memoizePerObject(
  (schema: JsonObject) => new SchemaValidator(schema, false),
)

/**
 * Lists up to 100 reasons why Helm's schema check rejects the effective values. Each has a path: for an
 * unknown key that of the key itself, for a missing key that of its parent map.
 */
export function validateValues(catalog: Catalog, values: JsonObject): HelmRejection[] {
  const changedValues = omitSharedDefaults(catalog.defaults, values)
  // The defaults are readable and match the schema.
  const unreadableRejection = rejectUnreadable(changedValues)
  if (unreadableRejection) return [unreadableRejection]
  try {
    const schema = getReleaseSchema(catalog)
    const violations = findViolations(schema, values, changedValues)
    return explainErrors(schema, values, violations, getReleasedMinor(catalog)).map((rejection) =>
      nameLaterPatch(catalog, rejection),
    )
  } catch (error) {
    // The library spreads its list of errors into a call, which fails for some hundred thousand.
    if (error instanceof RangeError)
      return [{ kind: 'schema', message: t`The values violate the schema in too many places to list.` }]
    if (error instanceof HelmError) return [{ kind: 'schema', message: error.message }]
    throw error
  }
}

/** Rewords the rejection of a setting that only a later patch release has, to name that release. */
function nameLaterPatch(catalog: Catalog, rejection: HelmRejection): HelmRejection {
  const { path = [] } = rejection
  const since = findReleaseAddingKey(catalog, path.at(-1) ?? '')
  if (!since || !findChartSetting(catalog, path)) return rejection
  // Another setting may end in the same key, and be rejected for its type.
  if (findChartSetting({ ...catalog, schema: getReleaseSchema(catalog) }, path)) return rejection
  const message = t`${formatPath(path)} exists from chart ${since}, but this release uses ${catalog.chartVersion}.`
  return { ...rejection, message }
}

/**
 * Lists the schema violations. The defaults match the schema, so checking only the differences is enough if
 * there is no violation. Otherwise the whole tree is validated: a missing key may be one that the defaults
 * have, and the list must be complete.
 */
function findViolations(
  schema: JsonObject,
  values: JsonObject,
  changedValues: JsonObject,
): readonly OutputUnit[] {
  return getQuickValidator(schema).validate(changedValues).length === 0
    ? []
    : getThoroughValidator(schema).validate(values)
}

/** Explains a validator's report: at most 100 rejections, each with its path. */
export function explainErrors(
  schema: JsonObject,
  values: JsonObject,
  units: readonly OutputUnit[],
  minor?: string,
): HelmRejection[] {
  const rejections: HelmRejection[] = []
  // After a failed `oneOf` or `anyOf`, the report repeats the failure for each alternative. Those units are
  // skipped.
  let alternativesPrefix: string | null = null
  for (const [index, unit] of units.entries()) {
    if (rejections.length >= maxRejections) break
    if (alternativesPrefix !== null && unit.keywordLocation.startsWith(alternativesPrefix)) continue
    if (unit.keyword === 'oneOf' || unit.keyword === 'anyOf') alternativesPrefix = `${unit.keywordLocation}/`
    const path = unit.instanceLocation.split('/').slice(1).map(decodePointerKey)
    const message = describeViolation({ schema, values, unit, parent: units[index - 1], minor }, path)
    if (message !== null) rejections.push({ kind: 'schema', message, path })
  }
  return rejections
}
