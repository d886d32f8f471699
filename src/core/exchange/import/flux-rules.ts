import { parseDuration } from '../../text/formats/duration.ts'
import { sha256 } from '../../text/go/encodings.ts'
import { isObject, type Json } from '../../text/json.ts'
import { isPlaceholder } from '../../text/values/placeholders.ts'
import { getAtPath } from '../../text/values/tree.ts'
import { toNameAndNamespace } from './found-release.ts'
import { parseSetOption, type SetOption } from './helm-set.ts'
import type { FieldText, ObjectFields } from './object-fields.ts'
import { buildSetOption, buildSetStringOption } from './set-options.ts'

// Reproduces how Flux turns a HelmRelease into a Helm call: the release name, the chart and the order of
// `valuesFrom`.

const maxReleaseNameLength = 53
/** The timeout that we recommend. Only a longer one is reported. */
const recommendedTimeoutMinutes = 10

/**
 * Returns the Helm release of a HelmRelease. Flux shortens names that are too long for Helm. Source:
 * fluxcd/helm-controller, internal/release.
 */
export function readFluxRelease<Text extends FieldText>({ text }: ObjectFields<Text>) {
  // `text(...path)` returns a field as an object with its `value`, or null if the field is missing.
  const [objectName, targetNamespace] = [text('metadata', 'name'), text('spec', 'targetNamespace')]
  const name =
    text('spec', 'releaseName') ??
    (objectName && targetNamespace
      ? { ...objectName, value: `${targetNamespace.value}-${objectName.value}` }
      : objectName)
  const storageNamespace = toNameAndNamespace(null, text('spec', 'storageNamespace')?.value ?? null).namespace
  const timeout = parseDuration((text('spec', 'upgrade', 'timeout') ?? text('spec', 'timeout'))?.value ?? '')
  const timeoutMinutes = timeout.ok ? Math.ceil(timeout.value / 60) : 0
  return {
    name: name && { ...name, value: shortenReleaseName(name.value) },
    namespace: targetNamespace ?? text('metadata', 'namespace'),
    installerObject: {
      ...toNameAndNamespace(objectName?.value ?? null, text('metadata', 'namespace')?.value ?? null),
      ...(storageNamespace !== undefined && { storageNamespace }),
      ...(timeoutMinutes > recommendedTimeoutMinutes && { timeoutMinutes }),
    },
  }
}

function shortenReleaseName(name: string): string {
  if (name.length <= maxReleaseNameLength || isPlaceholder(name)) return name
  const hash = sha256(name).slice(0, 12)
  return `${name.slice(0, maxReleaseNameLength - hash.length - 1)}-${hash}`
}

/**
 * Returns the object that a field such as `spec.chartRef` names. The namespace is null if it is not known.
 */
export const readFluxObjectReference = ({ text }: ObjectFields, ...path: readonly string[]) => ({
  kind: text(...path, 'kind')?.value ?? '',
  name: text(...path, 'name')?.value ?? '',
  namespace: (text(...path, 'namespace') ?? text('metadata', 'namespace'))?.value ?? null,
})

/**
 * Reads the chart of an OCIRepository, or of the HelmChart settings at a path. Flux prefers a digest to a
 * range, and a range to a tag.
 */
export function readFluxChart<Text extends FieldText>(
  { text }: ObjectFields<Text>,
  ...path: readonly string[]
) {
  const [version = null] = ['digest', 'semver', 'tag'].flatMap((field) => text(...path, 'ref', field) ?? [])
  return {
    name: text(...path, 'url') ?? text(...path, 'chart'),
    version: version ?? text(...path, 'version'),
  }
}

/** An item of `valuesFrom`: a values file, or with a target a single value. */
export interface ValuesReference {
  readonly index: number
  readonly kind: string
  readonly name: string
  readonly key: string
  readonly target: string | null
  readonly isLiteral: boolean
  readonly isOptional: boolean
}

/**
 * Splits the items of `valuesFrom` into those that Flux applies before and after `spec.values`. An item with
 * a `targetPath` overrides `spec.values`, but is otherwise overridden by later files. Source: fluxcd/pkg,
 * chartutil.
 */
export function orderFluxValuesReferences({ items }: ObjectFields, inlineValues: Json | undefined) {
  const references = items('spec', 'valuesFrom').map(({ text }, index): ValuesReference => ({
    index,
    kind: text('kind')?.value ?? 'Secret',
    name: text('name')?.value ?? '',
    key: text('valuesKey')?.value ?? 'values.yaml',
    target: text('targetPath')?.value ?? null,
    isLiteral: text('literal')?.value === 'true',
    isOptional: text('optional')?.value === 'true',
  }))
  const appliesAfterInlineValues = ({ target }: ValuesReference): boolean =>
    target !== null && overridesTarget(inlineValues, target)
  return {
    before: references.filter((reference) => !appliesAfterInlineValues(reference)),
    after: references.filter(appliesAfterInlineValues),
  }
}

/**
 * Checks whether merging the values would replace the value at a `targetPath`. Lists are replaced as a whole.
 */
function overridesTarget(values: Json | undefined, target: string): boolean {
  // Parse the target like the key of a `--set` option. A number among the steps is a list index.
  const [assignment] = parseSetOption(`${target}=`, 'string').assignments
  let node = values
  for (const step of assignment?.pathSegments ?? []) {
    if (!isObject(node) || typeof step === 'number') break
    node = getAtPath(node, [step])
  }
  return assignment !== undefined && node !== undefined
}

/** Flux sets a `targetPath` like `--set`. It removes quotes, which make the value a string. */
export function buildTargetPathOption(target: string, value: string, isLiteral: boolean): SetOption {
  if (isLiteral) return buildSetStringOption(target, value)
  return /^(['"]).*\1$/s.test(value)
    ? buildSetOption(target, value.replaceAll(/^['"]+|['"]+$/g, ''), 'string')
    : buildSetOption(target, value)
}
