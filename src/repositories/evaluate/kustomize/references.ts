import { sha256 } from '../../../core/text/go/encodings.ts'
import { metadataNamePath } from '../repository.ts'
import {
  getTracedMap,
  toPlainJson,
  setInTracedMap,
  getTracedString,
  type TracedMap,
  type TracedScalar,
} from '../traced.ts'
import { fitsType, mapField, type NameReference } from './configuration.ts'
import {
  type Build,
  updateResource,
  parseGroupVersionKind,
  listCurrentAndFormerIdentities,
  getResourceIdentity,
  type Resource,
} from './resource.ts'

/**
 * Does the last steps of a Kustomize build: appends a content hash to the names of generated objects, and
 * updates the fields that refer to renamed objects.
 */
export function finishObjects({ resources, configuration: { references } }: Build): readonly TracedMap[] {
  const hashedResources = resources.filter((resource) => !isLocalConfig(resource)).map(appendHash)
  if (references.length === 0) return hashedResources.map(({ object }) => object)
  // Index the objects under each name that they have or had, because a reference may use any of them.
  const resourcesByKey = new Map<string, Resource[]>()
  for (const resource of hashedResources)
    for (const name of new Set(listCurrentAndFormerIdentities(resource).map((identity) => identity.name)))
      for (const key of [formatNameKey(resource, name), formatSiblingKey(resource, name)]) {
        const namesakes = resourcesByKey.get(key) ?? []
        namesakes.push(resource)
        resourcesByKey.set(key, namesakes)
      }
  return hashedResources.map((resource) => updateReferences(resource, references, resourcesByKey))
}

/** References lead only to objects in the same namespace. */
const formatNameKey = ({ object }: Resource, name: string): string =>
  `${getResourceIdentity(object).namespace}/${name}`

/**
 * Thousands of tenants can use the same name in one namespace. Objects whose names got the same prefixes and
 * suffixes belong together.
 */
const formatSiblingKey = (resource: Resource, name: string): string =>
  JSON.stringify([formatNameKey(resource, name), resource.prefixes, resource.suffixes])

/** Checks whether an object only provides values for replacements, and is left out of the result. */
function isLocalConfig({ object }: Resource): boolean {
  const annotation = getTracedString(object, ['metadata', 'annotations', 'config.kubernetes.io/local-config'])
  return annotation !== null && annotation.value !== 'false'
}

/** As in Kustomize. */
const hashLength = 10

/** Our hash differs from that of Kustomize. That is harmless, because nobody refers to it by hand. */
function appendHash(resource: Resource): Resource {
  const name = getTracedString(resource.object, metadataNamePath)
  if (!resource.needsHashSuffix || !name) return resource
  const data = ['data', 'stringData'].map((field) => getTracedMap(resource.object, [field]))
  const hash = sha256(JSON.stringify(data.map((map) => map && toPlainJson(map)))).slice(0, hashLength)
  return updateResource(
    resource,
    setInTracedMap(resource.object, metadataNamePath, { ...name, value: `${name.value}-${hash}` }),
  )
}

/** Returns the name of a generated object as it is written in its generator, for messages. */
export const stripHashSuffix = (name: string): string => name.replace(/-[0-9a-f]{10}$/, '')

function updateReferences(
  resource: Resource,
  references: readonly NameReference[],
  resourcesByKey: ReadonlyMap<string, readonly Resource[]>,
): TracedMap {
  const type = parseGroupVersionKind(resource.object)
  let { object } = resource
  for (const reference of references)
    for (const { path } of reference.fields.filter((field) => fitsType(field, type))) {
      const updatedObject = mapField(object, path, (scalar) =>
        resolveReference(scalar, resource, reference, resourcesByKey),
      )
      if (updatedObject.kind === 'map') object = updatedObject
    }
  return object
}

/** Replaces a reference by the final name of the object that it refers to. */
function resolveReference(
  scalar: TracedScalar,
  referrer: Resource,
  reference: NameReference,
  resourcesByKey: ReadonlyMap<string, readonly Resource[]>,
): TracedScalar {
  const findCandidates = (formatKey: typeof formatNameKey): readonly Resource[] =>
    (resourcesByKey.get(formatKey(referrer, String(scalar.value))) ?? []).filter(({ object }) =>
      fitsType(reference, parseGroupVersionKind(object)),
    )
  const siblings = findCandidates(formatSiblingKey)
  const candidates = siblings.length > 0 ? siblings : findCandidates(formatNameKey)
  const [target] =
    candidates.length > 1
      ? candidates.filter((candidate) => isFromSameFolders(candidate, referrer))
      : candidates
  const name = target && getTracedString(target.object, metadataNamePath)
  return name && name.value !== scalar.value ? { ...scalar, value: name.value } : scalar
}

/**
 * Checks whether two objects came through the same folders, judged by the prefixes and suffixes of their
 * names.
 */
const isFromSameFolders = (resource: Resource, otherResource: Resource): boolean =>
  haveSameEnding(resource.prefixes, otherResource.prefixes) &&
  haveSameEnding(resource.suffixes, otherResource.suffixes)

function haveSameEnding(affixes: readonly string[], otherAffixes: readonly string[]): boolean {
  const length = Math.min(affixes.length, otherAffixes.length)
  return length === 0
    ? affixes.length === otherAffixes.length
    : affixes.slice(-length).every((text, index) => text === otherAffixes.slice(-length)[index])
}
