import { pluralSuffix, t } from '../../../i18n/index.ts'
import type { Manifest } from '../../chart/render/chart.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { type PathChange, read } from '../../text/values/tree.ts'
import { diffKubernetesValues } from './diff-objects.ts'
import { findRejectedFieldChanges } from './effects/immutable-fields.ts'

// Compares the Kubernetes objects of a Helm release before and after an upgrade: which are added, removed or
// changed, and which of the changed ones must be replaced.

/** Identifies an object in the cluster. The API version does not matter. */
export interface ObjectRef {
  readonly kind: string
  /** Null if the manifest does not set it: either the namespace of the release or a cluster-wide object. */
  readonly namespace: string | null
  readonly name: string
}

/**
 * Why an object cannot be updated in place. With another `kind` or `name`, Helm deletes the old object and
 * creates the new one. `refused` means that Kubernetes rejects the change of an immutable field.
 */
type ReplacementReason = 'kind' | 'name' | 'refused'

export interface ObjectChange {
  readonly before: ObjectRef
  readonly after: ObjectRef
  /** The chart template, such as `templates/statefulset.yaml`. */
  readonly source: string
  /** The fields that differ. Their paths identify named list items by name. */
  readonly changes: readonly PathChange[]
  /** Only the label with the chart version differs. */
  readonly isChartLabelOnly: boolean
  readonly replacementReason: ReplacementReason | null
  /** The changes of immutable fields, which Kubernetes rejects. */
  readonly rejectedFields: readonly PathChange[]
}

export interface ManifestChanges {
  readonly added: readonly ObjectRef[]
  readonly removed: readonly ObjectRef[]
  readonly changed: readonly ObjectChange[]
}

interface RenderedObject {
  readonly ref: ObjectRef
  /** The chart template that rendered the object. */
  readonly source: string
  readonly object: JsonObject
}

/** The old and the new version of one object. */
interface ObjectPair {
  readonly before: RenderedObject
  readonly after: RenderedObject
}

interface ObjectPairing {
  readonly pairs: readonly ObjectPair[]
  readonly added: readonly RenderedObject[]
  readonly removed: readonly RenderedObject[]
}

type GetPairingKey = (object: RenderedObject) => string

/**
 * An old and a new object are a pair if one of these gives the same key for them. The most reliable comes
 * first.
 */
const pairingKeyGetters: readonly GetPairingKey[] = [
  ({ ref }) => JSON.stringify([ref.kind, ref.namespace, ref.name]),
  // A manifest may omit the namespace of the release.
  ({ ref }) => JSON.stringify([ref.kind, ref.name]),
  // A template may render another kind, such as a Deployment instead of a StatefulSet.
  ({ ref, source }) => JSON.stringify([source, ref.name]),
  // It may give its object another name.
  ({ ref, source }) => JSON.stringify([source, ref.kind]),
  // It may change both the kind and the name.
  ({ source }) => source,
]

/**
 * Compares the objects of a release before and after an upgrade. If one object takes the place of another,
 * such as a Deployment that of a StatefulSet, they count as one change.
 */
export function compareManifests(before: readonly Manifest[], after: readonly Manifest[]): ManifestChanges {
  const { pairs, added, removed } = pairObjects(listRenderedObjects(before), listRenderedObjects(after))
  return {
    added: added.map(({ ref }) => ref),
    removed: removed.map(({ ref }) => ref),
    changed: pairs.map(compareObjects).filter(({ changes }) => changes.length > 0),
  }
}

/** Returns a phrase such as `2 objects added, 1 removed, 3 changed, 1 of them replaced`. */
export function summariseManifestChanges(changes: ManifestChanges): string {
  const parts: string[] = []
  for (const kind of ['added', 'removed', 'changed'] as const) {
    const count = changes[kind].length
    if (count === 0) continue
    // Only the first part of the phrase has the word "objects".
    const isFirstPart = parts.length === 0
    parts.push(isFirstPart ? describeCountWithNoun(kind, count) : describeCount(kind, count))
  }
  const replacedCount = changes.changed.filter((change) => change.replacementReason !== null).length
  if (replacedCount > 0) parts.push(t`${replacedCount} of them replaced`)
  return parts.length > 0 ? parts.join(', ') : t`no object changes`
}

function describeCountWithNoun(kind: keyof ManifestChanges, count: number): string {
  if (kind === 'added') return t`${count} object${pluralSuffix(count)} added`
  if (kind === 'removed') return t`${count} object${pluralSuffix(count)} removed`
  return t`${count} object${pluralSuffix(count)} changed`
}

function describeCount(kind: keyof ManifestChanges, count: number): string {
  if (kind === 'added') return t`${count} added`
  if (kind === 'removed') return t`${count} removed`
  return t`${count} changed`
}

/** Lists the manifests that are Kubernetes objects, with their kind, namespace and name. */
function listRenderedObjects(manifests: readonly Manifest[]): readonly RenderedObject[] {
  const renderedObjects: RenderedObject[] = []
  for (const { source, object } of manifests) {
    const kind = object?.['kind']
    if (!object || typeof kind !== 'string') continue
    const { namespace, name } = read.object(object, ['metadata'])
    const ref = { kind, namespace: toNameText(namespace), name: toNameText(name) ?? '' }
    renderedObjects.push({ ref, source, object })
  }
  return renderedObjects
}

/** YAML may read a name as a number or boolean. */
function toNameText(value: Json | undefined): string | null {
  return value === undefined || typeof value === 'object' ? null : String(value)
}

/**
 * Pairs old and new objects in rounds, one round for each of the `pairingKeyGetters`. A key counts only if
 * exactly one unpaired object on each side has it. Objects that find no partner are added or removed.
 */
function pairObjects(
  oldObjects: readonly RenderedObject[],
  newObjects: readonly RenderedObject[],
): ObjectPairing {
  let unpairedOldObjects = oldObjects
  let unpairedNewObjects = newObjects
  const oldObjectByNewObject = new Map<RenderedObject, RenderedObject>()
  for (const getKey of pairingKeyGetters) {
    const oldObjectsByKey = indexUniqueObjects(unpairedOldObjects, getKey)
    for (const [key, newObject] of indexUniqueObjects(unpairedNewObjects, getKey)) {
      const oldObject = oldObjectsByKey.get(key)
      if (oldObject) oldObjectByNewObject.set(newObject, oldObject)
    }
    const pairedOldObjects = new Set(oldObjectByNewObject.values())
    unpairedOldObjects = unpairedOldObjects.filter((object) => !pairedOldObjects.has(object))
    unpairedNewObjects = unpairedNewObjects.filter((object) => !oldObjectByNewObject.has(object))
  }
  // The pairs keep the order of the new objects.
  const pairs: ObjectPair[] = []
  for (const newObject of newObjects) {
    const oldObject = oldObjectByNewObject.get(newObject)
    if (oldObject) pairs.push({ before: oldObject, after: newObject })
  }
  return { pairs, added: unpairedNewObjects, removed: unpairedOldObjects }
}

/** Indexes objects by their key, and leaves out those that share a key. */
function indexUniqueObjects(
  objects: readonly RenderedObject[],
  getKey: GetPairingKey,
): ReadonlyMap<string, RenderedObject> {
  const objectsByKey = new Map<string, RenderedObject>()
  const sharedKeys = new Set<string>()
  for (const object of objects) {
    const key = getKey(object)
    if (objectsByKey.has(key)) sharedKeys.add(key)
    objectsByKey.set(key, object)
  }
  for (const key of sharedKeys) objectsByKey.delete(key)
  return objectsByKey
}

function compareObjects({ before, after }: ObjectPair): ObjectChange {
  const changes = diffKubernetesValues(before.object, after.object)
  const identityChange = findIdentityChange(before.ref, after.ref)
  const update = { kind: after.ref.kind, before: before.object, after: after.object, changes }
  // An object with another kind or name is created anew, so none of its fields can be rejected.
  const rejectedFields = identityChange ? [] : findRejectedFieldChanges(update)
  return {
    before: before.ref,
    after: after.ref,
    source: after.source,
    changes,
    isChartLabelOnly: changes.every(isChartLabelChange),
    replacementReason: rejectedFields.length > 0 ? 'refused' : identityChange,
    rejectedFields,
  }
}

function findIdentityChange(before: ObjectRef, after: ObjectRef): 'kind' | 'name' | null {
  if (before.kind !== after.kind) return 'kind'
  if (before.name !== after.name) return 'name'
  return null
}

function isChartLabelChange({ path }: PathChange): boolean {
  return path.at(-2) === 'labels' && path.at(-1) === 'chart'
}
