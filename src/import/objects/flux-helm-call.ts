import { parseDuration } from '../../core/text/formats/duration.ts'
import { sha256 } from '../../core/text/go/encodings.ts'
import { isObject, type Json } from '../../core/text/json.ts'
import { hasExternalPlaceholder } from '../../core/text/values/placeholders.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { keepLiteralNameAndNamespace } from '../found-release.ts'
import { parseSetOption, type SetOption } from '../helm-set.ts'
import type { ScalarField, ObjectFieldReader } from './object-fields.ts'
import { buildSetOption, buildSetStringOption } from '../set-options.ts'
import type { InstalledBy } from '../result.ts'

// Reproduces how Flux turns a HelmRelease into a Helm call: the release name, the chart and the order of
// `valuesFrom`.
//
// A `Field` holds a `value` of the HelmRelease. A field from a repository also knows its line, so the
// functions return the whole field where possible.

/**
 * Describes the HelmRelease object itself. Its name and namespace can differ from those of the Helm release.
 */
type HelmReleaseObject = Pick<InstalledBy, 'name' | 'namespace' | 'storageNamespace' | 'timeoutMinutes'>

interface FluxReleaseSettings<Field> {
  /** The name of the Helm release. */
  readonly name: Field | null
  /** The namespace in which the chart is installed. */
  readonly namespace: Field | null
  readonly installerObject: HelmReleaseObject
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
/** The timeout that we recommend. The import keeps the timeout of a HelmRelease unless it is shorter. */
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
    installerObject: readHelmReleaseObject(helmRelease),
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

function readHelmReleaseObject(helmRelease: ObjectFieldReader): HelmReleaseObject {
  const name = helmRelease.findScalarField('metadata', 'name')?.value ?? null
  const namespace = helmRelease.findScalarField('metadata', 'namespace')?.value ?? null
  let object: HelmReleaseObject = keepLiteralNameAndNamespace(name, namespace)

  const storageNamespace = readStorageNamespace(helmRelease)
  if (storageNamespace !== undefined) object = { ...object, storageNamespace }
  const timeoutMinutes = readUpgradeTimeoutMinutes(helmRelease)
  const hasLongTimeout = timeoutMinutes !== null && timeoutMinutes >= recommendedTimeoutMinutes
  return hasLongTimeout ? { ...object, timeoutMinutes } : object
}

/**
 * Returns the namespace in which Flux stores the Helm release. Returns undefined if the field is missing, or
 * is a placeholder such as `{{namespace}}`.
 */
function readStorageNamespace(helmRelease: ObjectFieldReader): string | undefined {
  const namespaceOrPlaceholder = helmRelease.findScalarField('spec', 'storageNamespace')?.value ?? null
  // `keepLiteralNameAndNamespace` is called only because it drops placeholders.
  return keepLiteralNameAndNamespace(null, namespaceOrPlaceholder).namespace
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

/** Reads the tag of a GitRepository. Flux prefers a commit, a name and a range, in this order. */
export function readFluxGitTag<Field extends ScalarField>(source: ObjectFieldReader<Field>): Field | null {
  const findRef = (key: string): Field | null => source.findScalarField('spec', 'ref', key)
  if (findRef('commit')) return null
  return findRef('name') ?? findRef('semver') ?? findRef('tag')
}

/**
 * Splits the items of `valuesFrom` into those to apply before and after the inline values (`spec.values`).
 *
 * Flux normally applies all items first, so the inline values win. The exception is an item with a
 * `targetPath`, which wins against the inline values. Such an item goes after the inline values only if they
 * would overwrite it. Otherwise it keeps its position, so that later items can still overwrite it. Source:
 * fluxcd/pkg, chartutil.
 */
export function orderFluxValuesReferences(
  helmRelease: ObjectFieldReader,
  inlineValues: Json | undefined,
): OrderedValuesReferences {
  const references = helmRelease.listItemReaders('spec', 'valuesFrom').map(readValuesReference)
  const hasConflictWithInlineValues = (reference: ValuesReference): boolean =>
    reference.targetPath !== null && wouldMergeOverwritePath(inlineValues, reference.targetPath)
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
function wouldMergeOverwritePath(values: Json | undefined, targetPath: string): boolean {
  const segments = parseTargetPath(targetPath)
  if (!segments) return false
  let value = values
  for (const segment of segments) {
    if (value === undefined) return false
    // Only maps are merged key by key. Any other value overwrites the rest of the path.
    const isListIndex = typeof segment === 'number'
    if (isListIndex || !isObject(value)) return true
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
 * Builds the Helm option for an item with a `targetPath`. With `literal: true`, the value is used unchanged,
 * as one string. Otherwise it is parsed as by `--set`: `3` becomes a number, and a quoted value such as `"3"`
 * becomes a string without the quotes.
 */
export function buildTargetPathOption(targetPath: string, value: string, isLiteral: boolean): SetOption {
  if (isLiteral) return buildSetStringOption(targetPath, value)
  if (!quotedValuePattern.test(value)) return buildSetOption(targetPath, value)
  const unquotedValue = value.replaceAll(surroundingQuotesPattern, '')
  return buildSetOption(targetPath, unquotedValue, 'string')
}
