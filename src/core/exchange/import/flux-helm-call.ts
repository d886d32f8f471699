import { parseDuration } from '../../text/formats/duration.ts'
import { sha256 } from '../../text/go/encodings.ts'
import { isObject, type Json } from '../../text/json.ts'
import { hasExternalPlaceholder } from '../../text/values/placeholders.ts'
import { getAtPath } from '../../text/values/tree.ts'
import { toNameAndNamespace } from './found-release.ts'
import { parseSetOption, type SetOption } from './helm-set.ts'
import type { ScalarField, ObjectFieldReader } from './object-fields.ts'
import { buildSetOption, buildSetStringOption } from './set-options.ts'
import type { InstalledBy } from './result.ts'

// Reproduces how Flux turns a HelmRelease into a Helm call: the release name, the chart and the order of
// `valuesFrom`. Where possible, the functions return a `Field` instead of its bare value, because a field
// that was read from a repository also knows its line.

/** The name and namespace of the HelmRelease object, and its settings that our commands must respect. */
type InstallerObject = Pick<InstalledBy, 'name' | 'namespace' | 'storageNamespace' | 'timeoutMinutes'>

interface FluxReleaseSettings<Field> {
  /** The name of the Helm release. */
  readonly name: Field | null
  /** The namespace in which the chart is installed. */
  readonly namespace: Field | null
  readonly installerObject: InstallerObject
}

/** An item of `valuesFrom`: a values file or, with a `targetPath`, a single value. */
export interface ValuesReference {
  /** The position in `valuesFrom`. */
  readonly index: number
  readonly kind: string
  readonly name: string
  readonly key: string
  readonly targetPath: string | null
  readonly isLiteral: boolean
  readonly isOptional: boolean
}

interface OrderedValuesReferences {
  readonly beforeInlineValues: readonly ValuesReference[]
  readonly afterInlineValues: readonly ValuesReference[]
}

const maxReleaseNameLength = 53
const nameHashLength = 12
/** The timeout that we recommend. The timeout of a HelmRelease is recorded only if it is longer. */
const recommendedTimeoutMinutes = 10
const secondsPerMinute = 60
/** Matches `"a"` or `'a'`. */
const quotedValuePattern = /^(?<quote>['"]).*\k<quote>$/s
const surroundingQuotesPattern = /^['"]+|['"]+$/g

/**
 * Returns the name and namespace of the Helm release that a HelmRelease installs, and those of the object
 * itself.
 */
export function readFluxReleaseSettings<Field extends ScalarField>(
  helmRelease: ObjectFieldReader<Field>,
): FluxReleaseSettings<Field> {
  return {
    name: readReleaseName(helmRelease),
    namespace:
      helmRelease.findScalarField('spec', 'targetNamespace') ??
      helmRelease.findScalarField('metadata', 'namespace'),
    installerObject: readInstallerObject(helmRelease),
  }
}

function readReleaseName<Field extends ScalarField>(helmRelease: ObjectFieldReader<Field>): Field | null {
  const nameField =
    helmRelease.findScalarField('spec', 'releaseName') ?? deriveDefaultReleaseName(helmRelease)
  if (!nameField) return null
  return { ...nameField, value: shortenReleaseName(nameField.value) }
}

/** The default is the name of the object, with `targetNamespace` in front if that is set. */
function deriveDefaultReleaseName<Field extends ScalarField>(
  helmRelease: ObjectFieldReader<Field>,
): Field | null {
  const nameField = helmRelease.findScalarField('metadata', 'name')
  const namespaceField = helmRelease.findScalarField('spec', 'targetNamespace')
  if (!nameField || !namespaceField) return nameField
  return { ...nameField, value: `${namespaceField.value}-${nameField.value}` }
}

/**
 * Flux replaces the end of a name that is too long for Helm with a hash. Source: fluxcd/helm-controller,
 * internal/release.
 */
function shortenReleaseName(name: string): string {
  if (name.length <= maxReleaseNameLength || hasExternalPlaceholder(name)) return name
  const suffix = `-${sha256(name).slice(0, nameHashLength)}`
  return name.slice(0, maxReleaseNameLength - suffix.length) + suffix
}

function readInstallerObject(helmRelease: ObjectFieldReader): InstallerObject {
  const name = helmRelease.findScalarField('metadata', 'name')?.value ?? null
  const namespace = helmRelease.findScalarField('metadata', 'namespace')?.value ?? null
  let object: InstallerObject = toNameAndNamespace(name, namespace)

  const storageNamespace = readStorageNamespace(helmRelease)
  if (storageNamespace !== undefined) object = { ...object, storageNamespace }
  const timeoutMinutes = readUpgradeTimeoutMinutes(helmRelease)
  const hasLongTimeout = timeoutMinutes !== null && timeoutMinutes > recommendedTimeoutMinutes
  return hasLongTimeout ? { ...object, timeoutMinutes } : object
}

/** Returns the namespace in which Flux stores the Helm release, or undefined if it is not known. */
function readStorageNamespace(helmRelease: ObjectFieldReader): string | undefined {
  const namespaceOrPlaceholder = helmRelease.findScalarField('spec', 'storageNamespace')?.value ?? null
  // `toNameAndNamespace` leaves out a placeholder such as `{{namespace}}`. There is no name to check here.
  const { namespace: literalNamespace } = toNameAndNamespace(null, namespaceOrPlaceholder)
  return literalNamespace
}

/** Returns null if the timeout is missing or invalid. */
function readUpgradeTimeoutMinutes(helmRelease: ObjectFieldReader): number | null {
  const timeoutField =
    helmRelease.findScalarField('spec', 'upgrade', 'timeout') ??
    helmRelease.findScalarField('spec', 'timeout')
  const timeoutSeconds = parseDuration(timeoutField?.value ?? '')
  return timeoutSeconds.ok ? Math.ceil(timeoutSeconds.value / secondsPerMinute) : null
}

/**
 * Returns the object that a field such as `spec.chartRef` names. The namespace is null if it is not known.
 */
export function readFluxObjectReference(
  fields: ObjectFieldReader,
  ...path: readonly string[]
): { kind: string; name: string; namespace: string | null } {
  const namespaceField =
    fields.findScalarField(...path, 'namespace') ?? fields.findScalarField('metadata', 'namespace')
  return {
    kind: fields.findScalarField(...path, 'kind')?.value ?? '',
    name: fields.findScalarField(...path, 'name')?.value ?? '',
    namespace: namespaceField?.value ?? null,
  }
}

/**
 * Reads the chart of an OCIRepository, or of the HelmChart settings at a path. Flux prefers a digest to a
 * range, and a range to a tag.
 */
export function readFluxChart<Field extends ScalarField>(
  fields: ObjectFieldReader<Field>,
  ...path: readonly string[]
): { name: Field | null; version: Field | null } {
  return {
    name: fields.findScalarField(...path, 'url') ?? fields.findScalarField(...path, 'chart'),
    version:
      fields.findScalarField(...path, 'ref', 'digest') ??
      fields.findScalarField(...path, 'ref', 'semver') ??
      fields.findScalarField(...path, 'ref', 'tag') ??
      fields.findScalarField(...path, 'version'),
  }
}

/**
 * Splits the items of `valuesFrom` into those to apply before and after the inline values (`spec.values`). In
 * general, the inline values come last and win. But an item with a `targetPath` wins against them, so it
 * moves behind them if both set the same value. Otherwise it keeps its place, where later items can override
 * it. Source: fluxcd/pkg, chartutil.
 */
export function orderFluxValuesReferences(
  helmRelease: ObjectFieldReader,
  inlineValues: Json | undefined,
): OrderedValuesReferences {
  const references = helmRelease.listItemReaders('spec', 'valuesFrom').map(readValuesReference)
  const hasConflictWithInlineValues = (reference: ValuesReference): boolean =>
    reference.targetPath !== null && wouldValuesReplacePath(inlineValues, reference.targetPath)
  return {
    beforeInlineValues: references.filter((reference) => !hasConflictWithInlineValues(reference)),
    afterInlineValues: references.filter(hasConflictWithInlineValues),
  }
}

function readValuesReference(item: ObjectFieldReader, index: number): ValuesReference {
  return {
    index,
    kind: item.findScalarField('kind')?.value ?? 'Secret',
    name: item.findScalarField('name')?.value ?? '',
    key: item.findScalarField('valuesKey')?.value ?? 'values.yaml',
    targetPath: item.findScalarField('targetPath')?.value ?? null,
    isLiteral: item.findScalarField('literal')?.value === 'true',
    isOptional: item.findScalarField('optional')?.value === 'true',
  }
}

/**
 * Checks whether merging the values would replace the value at a path. Lists are replaced as a whole, so
 * `{ a: [] }` replaces `a[0].b`.
 */
function wouldValuesReplacePath(values: Json | undefined, targetPath: string): boolean {
  const segments = parseTargetPath(targetPath)
  if (!segments) return false
  let value = values
  for (const segment of segments) {
    const isListIndex = typeof segment === 'number'
    if (isListIndex || !isObject(value)) break
    value = getAtPath(value, [segment])
  }
  return value !== undefined
}

/**
 * Splits `a[0].b` into `a`, 0 and `b`. The syntax is that of the key in `--set key=value`, so we use that
 * parser.
 */
function parseTargetPath(targetPath: string): readonly (string | number)[] | undefined {
  const [assignment] = parseSetOption(`${targetPath}=`, 'string').assignments
  return assignment?.pathSegments
}

/**
 * Builds the Helm option for an item with a `targetPath`. A literal value is escaped, so it is always one
 * string. Any other value is parsed as by `--set`: `3` becomes a number, and `"3"` the string 3, without its
 * quotes.
 */
export function buildTargetPathOption(targetPath: string, value: string, isLiteral: boolean): SetOption {
  if (isLiteral) return buildSetStringOption(targetPath, value)
  if (!quotedValuePattern.test(value)) return buildSetOption(targetPath, value)
  const unquotedValue = value.replaceAll(surroundingQuotesPattern, '')
  return buildSetOption(targetPath, unquotedValue, 'string')
}
