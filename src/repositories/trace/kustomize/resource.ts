import { GoRegex } from '../../../core/text/go/regex/regex.ts'
import { inputLimits } from '../../../core/text/values/limits.ts'
import { metadataNamePath, metadataNamespacePath } from '../repository.ts'
import {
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
import { createMetadataTest } from './label-selector.ts'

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

/** Returns the group, version and kind, such as `helm.toolkit.fluxcd.io/v2 HelmRelease`. */
const formatType = (object: TracedValue): string =>
  `${getStringOrEmpty(object, ['apiVersion'])} ${getStringOrEmpty(object, ['kind'])}`

export interface Selector {
  /** Decides whether the selector selects a resource. */
  readonly matches: (resource: Resource) => boolean
  /**
   * The next two fields only speed up the search: a caller can look up the resources with this name and
   * namespace, instead of testing all resources. A field is null if the selector allows more than one value.
   */
  readonly exactName: string | null
  readonly exactNamespace: string | null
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
  return { exactName: name, exactNamespace: namespace, matches: hasSameTypeAndIdentity }
}

/**
 * Where a selector is written:
 * - `patch`: in the `target` of a patch.
 * - `replacement`: in the `select` or `reject` of a replacement, which choose the objects to change.
 * - `source`: in the `source` of a replacement, which chooses the object to copy from.
 */
type SelectorPlace = 'patch' | 'replacement' | 'source'

interface SelectorRules {
  readonly allowsRegularExpressions: boolean
  /**
   * If false, the selector sees only the current and the oldest identity of a resource. For example, after
   * the renames `a` to `b` to `c`, it sees `c` and `a`.
   */
  readonly seesAllIdentities: boolean
}

const rulesByPlace: Readonly<Record<SelectorPlace, SelectorRules>> = {
  patch: { allowsRegularExpressions: true, seesAllIdentities: false },
  replacement: { allowsRegularExpressions: true, seesAllIdentities: true },
  source: { allowsRegularExpressions: false, seesAllIdentities: true },
}

/** One field of a selector, such as `name`. */
interface SelectorField {
  readonly matches: (text: string) => boolean
  /** The only text that matches. Null if the field is missing, or is a regular expression. */
  readonly exactText: string | null
}

/** Matches a text without the syntax of regular expressions, such as `team-a`. */
const plainTextPattern = /^[\w-]*$/

function parseSelectorField(selector: TracedValue, fieldName: string, rules: SelectorRules): SelectorField {
  const pattern = getTracedString(selector, [fieldName])?.value
  // A missing field matches everything.
  if (pattern === undefined) return { matches: () => true, exactText: null }
  const isRegularExpression = rules.allowsRegularExpressions && !plainTextPattern.test(pattern)
  if (!isRegularExpression) return { matches: (text) => text === pattern, exactText: pattern }
  const regex = new GoRegex(`^(?:${pattern})$`)
  // An equal text matches too. For example, the pattern `a+b` also finds the name `a+b`.
  return { matches: (text) => text === pattern || regex.matches(text), exactText: null }
}

/** Creates a selector from its fields in a kustomization, such as `{ kind: HelmRelease, name: team-.+ }`. */
export function parseKustomizeSelector(selector: TracedValue, place: SelectorPlace): Selector {
  const rules = rulesByPlace[place]
  const groupField = parseSelectorField(selector, 'group', rules)
  const versionField = parseSelectorField(selector, 'version', rules)
  const kindField = parseSelectorField(selector, 'kind', rules)
  const nameField = parseSelectorField(selector, 'name', rules)
  const namespaceField = parseSelectorField(selector, 'namespace', rules)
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
    const visibleIdentities = listVisibleIdentities(resource, rules)
    return (
      groupField.matches(group) &&
      versionField.matches(version) &&
      kindField.matches(kind) &&
      visibleIdentities.some((identity) => nameField.matches(identity.name)) &&
      visibleIdentities.some((identity) => namespaceField.matches(identity.namespace)) &&
      matchesLabels(object) &&
      matchesAnnotations(object)
    )
  }
  return {
    exactName: nameField.exactText,
    exactNamespace: namespaceField.exactText,
    matches: matchesResource,
  }
}

function listVisibleIdentities(
  resource: Resource,
  { seesAllIdentities }: SelectorRules,
): readonly Identity[] {
  if (seesAllIdentities) return listCurrentAndFormerIdentities(resource)
  const currentIdentity = getResourceIdentity(resource.object)
  const [oldestIdentity] = resource.formerIdentities
  return oldestIdentity ? [currentIdentity, oldestIdentity] : [currentIdentity]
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
