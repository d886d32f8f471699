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
import { matchesGroupVersionKind, updateScalarsAtPath, type NameReference } from './configuration.ts'
import {
  type Build,
  updateResource,
  parseGroupVersionKind,
  listCurrentAndFormerIdentities,
  getResourceIdentity,
  type Resource,
} from './resource.ts'

// Does the last steps of a Kustomize build. It appends a content hash to the names of generated objects, and
// updates the fields that refer to a renamed object, such as the name of a ConfigMap in a HelmRelease.
//
// A "reference spec" has a kind of object, such as ConfigMap, and lists the fields that name such an object.
// The "affixes" of a resource are the prefixes and suffixes that folders added to its name. They show through
// which folders the resource came.

/** Our hashes have as many characters as those of Kustomize. */
const hashLength = 10

/** Matches the hash at the end of a name such as `values-0123456789`. */
const hashSuffixPattern = new RegExp(`-[0-9a-f]{${hashLength}}$`)

/** Finds resources by each name that they have or had, because a reference may use any of these names. */
interface NameIndex {
  readonly resourcesByName: Map<string, Resource[]>
  /**
   * A narrower index, by name, prefixes and suffixes. Thousands of overlays may each add their own prefix to
   * an object of the same name, and this index finds the right object without a search through all of them.
   */
  readonly resourcesByNameAndAffixes: Map<string, Resource[]>
}

/** Returns the objects of a build with their final names, and with references that use these names. */
export function finalizeNamesAndReferences({ resources, configuration }: Build): readonly TracedMap[] {
  const referenceSpecs = configuration.nameReferences
  const finalResources = resources.filter((resource) => !isLocalConfig(resource)).map(appendHashIfNeeded)
  if (referenceSpecs.length === 0) return finalResources.map(({ object }) => object)
  const nameIndex = indexByName(finalResources)
  return finalResources.map((resource) => updateReferences(resource, referenceSpecs, nameIndex))
}

/** Returns the name of a generated object as it is written in its generator, for messages. */
export const stripHashSuffix = (name: string): string => name.replace(hashSuffixPattern, '')

/** Checks whether an object only provides values for replacements, and is left out of the result. */
function isLocalConfig({ object }: Resource): boolean {
  const annotation = getTracedString(object, ['metadata', 'annotations', 'config.kubernetes.io/local-config'])
  return annotation !== null && annotation.value !== 'false'
}

/**
 * Appends a hash of its data to the name of a generated object. Our hash differs from that of Kustomize,
 * which is harmless, because nobody refers to the hash by hand.
 */
function appendHashIfNeeded(resource: Resource): Resource {
  const { object } = resource
  const name = getTracedString(object, metadataNamePath)
  if (!resource.needsHashSuffix || !name) return resource
  const dataMaps = [getTracedMap(object, ['data']), getTracedMap(object, ['stringData'])]
  const contentJson = JSON.stringify(dataMaps.map((dataMap) => dataMap && toPlainJson(dataMap)))
  const hash = sha256(contentJson).slice(0, hashLength)
  const nameWithHash = { ...name, value: `${name.value}-${hash}` }
  return updateResource(resource, setInTracedMap(object, metadataNamePath, nameWithHash))
}

function indexByName(resources: readonly Resource[]): NameIndex {
  const nameIndex: NameIndex = { resourcesByName: new Map(), resourcesByNameAndAffixes: new Map() }
  for (const resource of resources) {
    const names = new Set(listCurrentAndFormerIdentities(resource).map(({ name }) => name))
    for (const name of names) {
      addToGroup(nameIndex.resourcesByName, formatNameKey(resource, name), resource)
      addToGroup(nameIndex.resourcesByNameAndAffixes, formatNameAndAffixesKey(resource, name), resource)
    }
  }
  return nameIndex
}

function addToGroup(resourcesByKey: Map<string, Resource[]>, key: string, resource: Resource): void {
  const group = resourcesByKey.get(key) ?? []
  group.push(resource)
  resourcesByKey.set(key, group)
}

/**
 * The key includes the namespace of the resource, because references lead only to objects in the same
 * namespace.
 */
function formatNameKey({ object }: Resource, name: string): string {
  return `${getResourceIdentity(object).namespace}/${name}`
}

function formatNameAndAffixesKey(resource: Resource, name: string): string {
  return JSON.stringify([formatNameKey(resource, name), resource.prefixes, resource.suffixes])
}

/** Returns the object of `referrer` with the final names of the objects that it refers to. */
function updateReferences(
  referrer: Resource,
  referenceSpecs: readonly NameReference[],
  nameIndex: NameIndex,
): TracedMap {
  const referrerType = parseGroupVersionKind(referrer.object)
  let { object } = referrer
  for (const referenceSpec of referenceSpecs) {
    const toFinalName = (writtenName: TracedScalar): TracedScalar => {
      const target = findTarget(String(writtenName.value), referrer, referenceSpec, nameIndex)
      const finalName = target && getTracedString(target.object, metadataNamePath)
      const isRenamed = finalName && finalName.value !== writtenName.value
      return isRenamed ? { ...writtenName, value: finalName.value } : writtenName
    }
    const referringFields = referenceSpec.fields.filter((field) =>
      matchesGroupVersionKind(field, referrerType),
    )
    for (const { path } of referringFields) {
      // Only scalars are replaced, so the result is still a map.
      object = updateScalarsAtPath(object, path, toFinalName) as TracedMap
    }
  }
  return object
}

/**
 * Finds the resource that `referrer` means by a name. Resources with exactly the referrer's prefixes and
 * suffixes are preferred. Among several candidates, the first that came through the same folders as the
 * referrer wins.
 */
function findTarget(
  name: string,
  referrer: Resource,
  referenceSpec: NameReference,
  nameIndex: NameIndex,
): Resource | undefined {
  const hasTargetType = ({ object }: Resource): boolean =>
    matchesGroupVersionKind(referenceSpec, parseGroupVersionKind(object))

  const resourcesWithSameAffixes =
    nameIndex.resourcesByNameAndAffixes.get(formatNameAndAffixesKey(referrer, name)) ?? []
  let candidates = resourcesWithSameAffixes.filter(hasTargetType)
  if (candidates.length === 0) {
    const resourcesWithName = nameIndex.resourcesByName.get(formatNameKey(referrer, name)) ?? []
    candidates = resourcesWithName.filter(hasTargetType)
  }
  if (candidates.length === 1) return candidates[0]
  return candidates.find((candidate) => isFromSameFolders(candidate, referrer))
}

/**
 * Checks whether two resources came through the same folders, judged by the prefixes and suffixes that
 * folders added to their names.
 */
function isFromSameFolders(first: Resource, second: Resource): boolean {
  return haveSameEnding(first.prefixes, second.prefixes) && haveSameEnding(first.suffixes, second.suffixes)
}

/**
 * Checks whether the longer list ends with the shorter one, as `['db-', 'prod-']` ends with `['prod-']`. An
 * empty list matches only another empty list.
 */
function haveSameEnding(firstAffixes: readonly string[], secondAffixes: readonly string[]): boolean {
  const sharedLength = Math.min(firstAffixes.length, secondAffixes.length)
  if (sharedLength === 0) return firstAffixes.length === secondAffixes.length
  const firstEnding = firstAffixes.slice(-sharedLength)
  const secondEnding = secondAffixes.slice(-sharedLength)
  return firstEnding.every((affix, index) => affix === secondEnding[index])
}
