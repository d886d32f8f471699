import { GoRegex } from '../../../core/text/go/regex/regex.ts'
import { inputLimits } from '../../../core/text/values/limits.ts'
import { metadataNamePath, metadataNamespacePath } from '../repository.ts'
import {
  getTracedValue,
  getTracedMap,
  mergeTraced,
  setInTracedMap,
  measureTracedSize,
  getStringOrEmpty,
  getTracedString,
  type TracedValue,
  type TracedMap,
} from '../traced.ts'
import type { TransformerConfiguration, GroupVersionKind } from './configuration.ts'

// Defines the objects of a Kustomize build, helpers that change them, and the selectors with which patches
// and replacements find them.

/** Thrown when Kustomize would reject a folder. Flux and Argo CD then apply nothing of it. */
export class BuildError extends Error {}

/** A name and namespace that an object has or had. References and patches may use any of them. */
interface Identity {
  readonly name: string
  readonly namespace: string
}

/** A Kubernetes object during a build, with the history of its name. */
export interface Resource {
  readonly object: TracedMap
  /** Its earlier names and namespaces, the oldest first. */
  readonly formerIdentities: readonly Identity[]
  /** The prefixes and suffixes that each folder added to the name, the innermost first. */
  readonly prefixes: readonly string[]
  readonly suffixes: readonly string[]
  /** Whether its name will end with a hash of its content. */
  readonly needsHashSuffix: boolean
}

/** The objects that a folder has produced so far. */
export interface Build {
  readonly resources: readonly Resource[]
  readonly configuration: TransformerConfiguration
  /** Whether some objects are unknown, so that a patch may be meant for one of them. */
  readonly hasUnknownObjects: boolean
}

export const createResource = (object: TracedMap, needsHashSuffix = false): Resource => ({
  object,
  formerIdentities: [],
  prefixes: [],
  suffixes: [],
  needsHashSuffix,
})

/**
 * Kustomize renders each entry of `helmCharts`. We do not, and put one object of this made-up kind in its
 * place.
 */
export const helmChartPlaceholderKind = 'RenderedHelmChart'

/** Matches the common kinds without a namespace. Kustomize treats all custom resources as namespaced. */
const clusterWideKindPattern =
  /^(?:Namespace|ClusterRole(?:Binding)?|CustomResourceDefinition|APIService|PersistentVolume|(?:Storage|Priority|Ingress|Runtime)Class|\w+WebhookConfiguration)$/

export const isClusterWide = (object: TracedMap): boolean =>
  clusterWideKindPattern.test(getStringOrEmpty(object, ['kind']))

export const getResourceIdentity = (object: TracedMap): Identity => ({
  name: getStringOrEmpty(object, metadataNamePath),
  namespace: isClusterWide(object)
    ? ''
    : (getTracedString(object, metadataNamespacePath)?.value ?? 'default'),
})

/**
 * Returns the object, or throws if it is larger than a file may be. This stops replacements that copy a field
 * into itself, each of which can double the size of the object.
 */
export function enforceObjectSizeLimit<T extends TracedValue>(object: T): T {
  if (measureTracedSize(object) > inputLimits.textCharacters)
    throw new BuildError('an object is larger than 1 MiB')
  return object
}

/** Lists the current name and namespace, followed by the former ones, the oldest first. */
export const listCurrentAndFormerIdentities = ({
  object,
  formerIdentities,
}: Resource): readonly Identity[] => [getResourceIdentity(object), ...formerIdentities]

/** Replaces the object of a resource. The resource can still be found under its former name. */
export function updateResource(resource: Resource, object: TracedMap): Resource {
  if (object === resource.object) return resource
  const before = getResourceIdentity(resource.object)
  const after = getResourceIdentity(object)
  const isRenamed = before.name !== after.name || before.namespace !== after.namespace
  return {
    ...resource,
    object,
    formerIdentities: isRenamed ? [...resource.formerIdentities, before] : resource.formerIdentities,
  }
}

/** Returns the group, version and kind, such as `helm.toolkit.fluxcd.io/v2 HelmRelease`. */
const formatType = (object: TracedValue): string =>
  `${getStringOrEmpty(object, ['apiVersion'])} ${getStringOrEmpty(object, ['kind'])}`

/**
 * Where a selector is written:
 * - `patch`: in the `target` of a patch.
 * - `replacement`: in the `select` or `reject` of a replacement, which choose the objects to change.
 * - `source`: in the `source` of a replacement, which chooses the object to copy from.
 */
type SelectorPlace = 'patch' | 'replacement' | 'source'

export interface Selector {
  /**
   * The exact name and namespace that a matching resource must have, so that candidates can be looked up
   * without testing all resources. Each is null if the selector omits it, or has a regular expression.
   */
  readonly name: string | null
  readonly namespace: string | null
  readonly matches: (resource: Resource) => boolean
}

/**
 * Creates a selector for the resource with the same type, name and namespace as a patch or generated object.
 */
export function createIdentitySelector(object: TracedMap): Selector {
  const { name, namespace } = getResourceIdentity(object)
  const hasSameTypeAndIdentity = (resource: Resource): boolean =>
    formatType(resource.object) === formatType(object) &&
    listCurrentAndFormerIdentities(resource).some(
      (identity) => identity.name === name && identity.namespace === namespace,
    )
  return { name, namespace, matches: hasSameTypeAndIdentity }
}

/** Creates a selector from its fields in a kustomization, such as `{ kind: HelmRelease, name: team-.+ }`. */
export function parseKustomizeSelector(selector: TracedValue, place: SelectorPlace): Selector {
  const matchesGroup = createFieldTest(selector, 'group', place)
  const matchesVersion = createFieldTest(selector, 'version', place)
  const matchesKind = createFieldTest(selector, 'kind', place)
  const matchesName = createFieldTest(selector, 'name', place)
  const matchesNamespace = createFieldTest(selector, 'namespace', place)
  const matchesLabels = createMetadataTest(getTracedString(selector, ['labelSelector'])?.value, 'labels')
  const matchesAnnotations = createMetadataTest(
    getTracedString(selector, ['annotationSelector'])?.value,
    'annotations',
  )
  const matchesResource = (resource: Resource): boolean => {
    const { object } = resource
    const { group, version, kind } = parseGroupVersionKind(object)
    // We made up the placeholder of a Helm chart, so no selector of the user can be meant for it.
    if (kind === helmChartPlaceholderKind) return false
    const visibleIdentities = listVisibleIdentities(resource, place)
    return (
      matchesGroup(group) &&
      matchesVersion(version) &&
      matchesKind(kind) &&
      visibleIdentities.some((identity) => matchesName(identity.name)) &&
      visibleIdentities.some((identity) => matchesNamespace(identity.namespace)) &&
      matchesLabels(object) &&
      matchesAnnotations(object)
    )
  }
  return {
    name: readLiteralField(selector, 'name', place),
    namespace: readLiteralField(selector, 'namespace', place),
    matches: matchesResource,
  }
}

/**
 * Lists the identities under which a selector can find a resource. A patch sees only the current and the
 * oldest identity. For example, after the renames `a` to `b` to `c`, a patch sees `c` and `a`.
 */
function listVisibleIdentities(resource: Resource, place: SelectorPlace): readonly Identity[] {
  const identities = listCurrentAndFormerIdentities(resource)
  // The list starts with the current identity, followed by the oldest.
  return place === 'patch' ? identities.slice(0, 2) : identities
}

/** Matches a text without the syntax of regular expressions, such as `team-a`. */
const plainTextPattern = /^[\w-]*$/

/** Returns a field of a selector if it is plain text, and null if it is missing or a regular expression. */
function readLiteralField(selector: TracedValue, field: string, place: SelectorPlace): string | null {
  const text = getTracedString(selector, [field])?.value
  if (text === undefined) return null
  const allowsRegularExpressions = place !== 'source'
  const isRegularExpression = allowsRegularExpressions && !plainTextPattern.test(text)
  return isRegularExpression ? null : text
}

/** Creates a test of whether a text matches one field of a selector. A missing field matches everything. */
function createFieldTest(
  selector: TracedValue,
  field: string,
  place: SelectorPlace,
): (text: string) => boolean {
  const pattern = getTracedString(selector, [field])?.value
  if (pattern === undefined) return () => true
  if (readLiteralField(selector, field, place) !== null) return (text) => text === pattern
  const regex = new GoRegex(`^(?:${pattern})$`)
  // An equal text matches too. For example, the pattern `a+b` also finds the name `a+b`.
  return (text) => text === pattern || regex.matches(text)
}

/** Splits the `apiVersion` of an object: `apps/v1` has the group `apps`, and `v1` has an empty group. */
export function parseGroupVersionKind(object: TracedValue): GroupVersionKind {
  const apiVersion = getStringOrEmpty(object, ['apiVersion'])
  const slashIndex = apiVersion.lastIndexOf('/')
  return {
    group: apiVersion.slice(0, Math.max(0, slashIndex)),
    version: apiVersion.slice(slashIndex + 1),
    kind: getStringOrEmpty(object, ['kind']),
  }
}

/** One condition of a label selector, such as `tier=prod`, `!legacy` or `env in (a, b)`. */
interface SelectorTerm {
  readonly key: string
  /** Null if the term is only about whether the key exists. */
  readonly values: readonly string[] | null
  readonly isNegated: boolean
}

/** Matches one term of a label selector, such as `!legacy` or `env in (a, b)`. */
const termPattern =
  /^\s*(?<negation>!?)\s*(?<key>[^\s=!]+)\s*(?<operator>==?|!=|in\b|notin\b)?\s*(?<operand>.*?)\s*$/

/** Creates the test for a label or annotation selector such as `tier=prod,!legacy,env in (a, b)`. */
function createMetadataTest(
  selectorText: string | undefined,
  metadataField: 'labels' | 'annotations',
): (object: TracedMap) => boolean {
  if (selectorText === undefined) return () => true
  const commaOutsideParentheses = /,(?![^(]*\))/
  const terms = selectorText.split(commaOutsideParentheses).map(parseSelectorTerm)
  return (object) =>
    terms.every(({ key, values, isNegated }) => {
      const path = ['metadata', metadataField, key]
      const hasKey = getTracedValue(object, path) !== undefined
      const isMatch = hasKey && (values === null || values.includes(getStringOrEmpty(object, path)))
      return isNegated ? !isMatch : isMatch
    })
}

function parseSelectorTerm(text: string): SelectorTerm {
  const { negation, key = '', operator, operand = '' } = termPattern.exec(text)?.groups ?? {}
  const operandWithoutParentheses = operand.replace(/^\(|\)$/g, '')
  const values = operandWithoutParentheses.split(/\s*,\s*/)
  return {
    key,
    values: operator ? values : null,
    isNegated: negation === '!' || operator === '!=' || operator === 'notin',
  }
}

/** Adds the `labels` and `annotations` of `additions` to the metadata of an object. */
export function addLabelsAndAnnotations(object: TracedMap, additions: TracedMap): TracedMap {
  let result = object
  for (const field of ['labels', 'annotations']) {
    const newEntries = getTracedMap(additions, [field])
    if (!newEntries) continue
    const oldEntries = getTracedMap(result, ['metadata', field])
    result = setInTracedMap(
      result,
      ['metadata', field],
      oldEntries ? mergeTraced(oldEntries, newEntries) : newEntries,
    )
  }
  return result
}
