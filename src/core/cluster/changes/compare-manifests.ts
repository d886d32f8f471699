import { pluralSuffix, t } from '../../../i18n/index.ts'
import type { Manifest } from '../../chart/render/chart.ts'
import { parseQuantity } from '../../text/formats/quantity.ts'
import { isObject, type Json, type JsonArray, type JsonObject, type Path } from '../../text/json.ts'
import {
  type PathChange,
  isSameJson,
  getAtPath,
  diffValues,
  formatPath,
  read,
} from '../../text/values/tree.ts'

// Compares the Kubernetes objects of a Helm release before and after an upgrade: which are added, removed or
// changed, and which changes the API server will reject because a field is immutable. Start reading at
// `compareManifests`.

/**
 * The leaves that differ between two Kubernetes objects. Lists whose items all have names (containers,
 * volumes, ports, claim templates) are compared by name, and the path contains the name. Other lists are
 * compared by index if they have the same length, else as a whole.
 */
function diffKubernetesValues(
  before: Json | undefined,
  after: Json | undefined,
  path: Path,
): readonly PathChange[] {
  if (isSameJson(before, after)) return []
  const maps = isObject(before) && isObject(after) ? [before, after] : convertListsToMaps(before, after)
  if (!maps) return [{ path, before, after }]
  const [oldMap = {}, newMap = {}] = maps
  const keys = new Set([...Object.keys(newMap), ...Object.keys(oldMap)])
  const nestedChanges = [...keys].flatMap((key) =>
    diffKubernetesValues(getAtPath(oldMap, [key]), getAtPath(newMap, [key]), [...path, key]),
  )
  // If no item differs, only their order does, and the list is reported as a whole.
  return nestedChanges.length > 0 ? nestedChanges : [{ path, before, after }]
}

const isList = (value: Json | undefined): value is JsonArray => Array.isArray(value)

function convertListsToMaps(before: Json | undefined, after: Json | undefined): readonly JsonObject[] | null {
  if (!isList(before) || !isList(after)) return null
  const oldItems = mapItemsToNames(before)
  const newItems = mapItemsToNames(after)
  if (oldItems && newItems) return [oldItems, newItems]
  return before.length === after.length ? [mapItemsToIndexes(before), mapItemsToIndexes(after)] : null
}

const mapItemsToIndexes = (list: JsonArray): JsonObject => Object.fromEntries(list.entries())

/** A list as a map from name to item; null if a name is missing or occurs twice. */
function mapItemsToNames(list: JsonArray): JsonObject | null {
  const entries = list.map((item) => [readItemName(item), item] as const)
  const names = new Set(entries.map(([name]) => name))
  return names.has('') || names.size < entries.length ? null : Object.fromEntries(entries)
}

function readItemName(item: Json): string {
  const name = getAtPath(item, ['name']) ?? getAtPath(item, ['metadata', 'name'])
  return typeof name === 'string' ? name : ''
}

/** Identifies an object in the cluster. The API version does not matter. */
export interface ObjectRef {
  readonly kind: string
  /** Null if the manifest does not set it: either the namespace of the release or a cluster-wide object. */
  readonly namespace: string | null
  readonly name: string
}

/** YAML may read a name as a number or boolean. */
const toNameText = (value: Json | undefined): string | null =>
  value === undefined || typeof value === 'object' ? null : String(value)

interface RenderedObject {
  readonly ref: ObjectRef
  readonly source: string
  readonly object: JsonObject
}

interface ObjectPairing {
  readonly pairs: readonly (readonly [before: RenderedObject, after: RenderedObject])[]
  readonly added: readonly RenderedObject[]
  readonly removed: readonly RenderedObject[]
}

/** Keys that pair objects, the most reliable first. */
const pairingKeys: readonly ((object: RenderedObject) => string)[] = [
  ({ ref }) => JSON.stringify([ref.kind, ref.namespace, ref.name]),
  // A manifest may omit the namespace of the release.
  ({ ref }) => JSON.stringify([ref.kind, ref.name]),
  ({ ref, source }) => JSON.stringify([source, ref.name]),
  ({ ref, source }) => JSON.stringify([source, ref.kind]),
  ({ source }) => source,
]

/**
 * Pairs the objects of two renders: identical ones first, then those that a template renders with another
 * kind or name, if unambiguous.
 */
function pairObjects(before: readonly RenderedObject[], after: readonly RenderedObject[]): ObjectPairing {
  let removed = before
  let added = after
  const partners = new Map<RenderedObject, RenderedObject>()
  for (const key of pairingKeys) {
    const oldObjects = indexUniqueObjects(removed, key)
    const newObjects = indexUniqueObjects(added, key)
    for (const [name, object] of newObjects) {
      const partner = oldObjects.get(name)
      if (partner) partners.set(object, partner)
    }
    const pairedObjects = new Set(partners.values())
    removed = removed.filter((object) => !pairedObjects.has(object))
    added = added.filter((object) => !partners.has(object))
  }
  const pairs = after.flatMap((object) => {
    const partner = partners.get(object)
    return partner ? [[partner, object] as const] : []
  })
  return { pairs, added, removed }
}

/** Objects by key, without those that share a key. */
function indexUniqueObjects(
  objects: readonly RenderedObject[],
  getKey: (object: RenderedObject) => string,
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

/** Bytes of a size such as `5Gi` or `500M`; null if it is not valid. */
export function parseSizeBytes(size: Json | undefined): number | null {
  const parsed = parseQuantity(typeof size === 'string' || typeof size === 'number' ? String(size) : '')
  return parsed.ok ? parsed.value : null
}

/** Whether a storage size is less than another; false if one of them is not valid. */
function isSmaller(size: Json | undefined, other: Json | undefined): boolean {
  const [sizeBytes, otherBytes] = [parseSizeBytes(size), parseSizeBytes(other)]
  return sizeBytes !== null && otherBytes !== null && sizeBytes < otherBytes
}

/** Immutable fields by kind. Source: kubernetes/kubernetes pkg/apis, the update validation of each group. */
const immutableFieldsByKind: ReadonlyMap<string, readonly string[]> = new Map([
  ['ClusterRoleBinding', ['roleRef']],
  ['CSIDriver', ['spec.attachRequired', 'spec.fsGroupPolicy', 'spec.volumeLifecycleModes']],
  ['DaemonSet', ['spec.selector']],
  ['Deployment', ['spec.selector']],
  ['IngressClass', ['spec.controller']],
  ['Job', ['spec.selector', 'spec.template', 'spec.completionMode', 'spec.podFailurePolicy']],
  ['PriorityClass', ['value', 'preemptionPolicy']],
  ['ReplicaSet', ['spec.selector']],
  ['RoleBinding', ['roleRef']],
  ['RuntimeClass', ['handler']],
  ['Secret', ['type']],
  ['StorageClass', ['parameters', 'provisioner', 'reclaimPolicy', 'volumeBindingMode']],
])

/**
 * Mutable fields of a StatefulSet's spec; all others are immutable. Source: kubernetes
 * ValidateStatefulSetUpdate (1.35).
 */
const mutableStatefulSetFields: ReadonlySet<string> = new Set([
  'minReadySeconds',
  'ordinals',
  'persistentVolumeClaimRetentionPolicy',
  'replicas',
  'revisionHistoryLimit',
  'template',
  'updateStrategy',
])

/** The changes to an object that the API server rejects; empty if it accepts the update. */
function findRejectedChanges(
  kind: string,
  before: JsonObject,
  after: JsonObject,
  changes: readonly PathChange[],
): readonly PathChange[] {
  const paths = [
    ...(immutableFieldsByKind.get(kind) ?? []).map((path) => path.split('.')),
    ...(kind === 'StatefulSet'
      ? findImmutableStatefulSetChanges(read.object(before, ['spec']), read.object(after, ['spec'])).map(
          (key) => ['spec', key],
        )
      : []),
    ...(kind === 'Service' ? findImmutableServiceChanges(before, after).map((key) => ['spec', key]) : []),
    ...(kind === 'PersistentVolumeClaim' ? findImmutableClaimChanges(before, after, changes) : []),
    ...(isFrozen(kind, before) ? frozenFields : []),
  ]
  return paths
    .map((path) => ({ path, before: getAtPath(before, path), after: getAtPath(after, path) }))
    .filter((field) => !isSameJson(field.before, field.after))
}

/** The immutable fields that differ between two specs of a StatefulSet. */
export const findImmutableStatefulSetChanges = (before: JsonObject, after: JsonObject): readonly string[] =>
  [...new Set([...Object.keys(before), ...Object.keys(after)])].filter(
    (key) =>
      !mutableStatefulSetFields.has(key) &&
      diffKubernetesValues(before[key], after[key], []).some((change) => !isSameSize(change)),
  )

/** Kubernetes compares quantities by value: 5Gi is the same as 5120Mi. */
const isSameSize = ({ path, before, after }: PathChange): boolean =>
  path.at(-2) === 'requests' &&
  parseSizeBytes(before) !== null &&
  parseSizeBytes(before) === parseSizeBytes(after)

export type ServiceField = 'clusterIP' | 'loadBalancerClass' | 'ipFamilies'

/**
 * The immutable fields that differ between two Services. ExternalName Services have none of them. Without an
 * address, a Service keeps its current one. Source: kubernetes pkg/apis/core/validation/validation.go
 * (`ValidateServiceUpdate`).
 */
export function findImmutableServiceChanges(before: JsonObject, after: JsonObject): readonly ServiceField[] {
  const [oldSpec, newSpec] = [read.object(before, ['spec']), read.object(after, ['spec'])]
  const types = [read.string(oldSpec, ['type']), read.string(newSpec, ['type'])]
  if (types.includes('ExternalName')) return []
  const [oldAddress, newAddress] = [read.string(oldSpec, ['clusterIP']), read.string(newSpec, ['clusterIP'])]
  const [, newType] = types
  // A headless Service (`None`) stays headless without a new address, which these two types do not allow.
  const lacksNeededAddress = oldAddress === 'None' && (newType === 'NodePort' || newType === 'LoadBalancer')
  const [oldClass, newClass] = [oldSpec, newSpec].map((spec) => read.string(spec, ['loadBalancerClass']))
  const staysLoadBalancer = types.every((type) => type === 'LoadBalancer')
  const oldIpFamily = readIpFamily(oldSpec)
  const changedFields: ServiceField[] = []
  if (newAddress === '' ? lacksNeededAddress : newAddress !== oldAddress) changedFields.push('clusterIP')
  if (staysLoadBalancer && oldClass !== newClass) changedFields.push('loadBalancerClass')
  if (readIpFamily(newSpec, oldIpFamily) !== oldIpFamily) changedFields.push('ipFamilies')
  return changedFields
}

/** The primary IP family. Most clusters assign IPv4 to a Service that does not set it. */
const readIpFamily = (spec: JsonObject, fallback = 'IPv4'): string => {
  const [primaryFamily] = read.list(spec, ['ipFamilies'])
  return typeof primaryFamily === 'string' ? primaryFamily : fallback
}

/** Mutable fields of a volume claim. Its size can only increase. */
const mutableClaimFields: ReadonlySet<string> = new Set(['resources', 'volumeAttributesClassName'])
const storageRequestPath: Path = ['spec', 'resources', 'requests', 'storage']

function findImmutableClaimChanges(
  before: JsonObject,
  after: JsonObject,
  changes: readonly PathChange[],
): readonly Path[] {
  const keys = changes.filter(({ path }) => path[0] === 'spec').map(({ path }) => path[1] ?? '')
  const immutablePaths = [...new Set(keys)]
    .filter((key) => !mutableClaimFields.has(key))
    .map((key) => ['spec', key])
  return isSmaller(getAtPath(after, storageRequestPath), getAtPath(before, storageRequestPath))
    ? [...immutablePaths, storageRequestPath]
    : immutablePaths
}

/** The fields that cannot change in a Secret or ConfigMap with `immutable: true`. */
const frozenFields: readonly Path[] = [['data'], ['stringData'], ['binaryData'], ['immutable']]

const isFrozen = (kind: string, object: JsonObject): boolean =>
  (kind === 'Secret' || kind === 'ConfigMap') && object['immutable'] === true

/**
 * Why an object must be replaced. `refused`: Kubernetes does not allow a field to change. `kind`, `name`:
 * another object replaces it, so Helm deletes one and creates the other.
 */
export type Replacement = 'refused' | 'kind' | 'name'

export interface ObjectChange {
  readonly before: ObjectRef
  readonly after: ObjectRef
  /** The chart template: `templates/statefulset.yaml`. */
  readonly source: string
  /** Leaves that differ. Named list items are identified by name. */
  readonly changes: readonly PathChange[]
  /** Only the label with the chart version differs. */
  readonly isLabelOnly: boolean
  readonly replaced: Replacement | null
  /** The fields that cause `refused`. */
  readonly rejectedFields: readonly PathChange[]
}

export interface ManifestChanges {
  readonly added: readonly ObjectRef[]
  readonly removed: readonly ObjectRef[]
  readonly changed: readonly ObjectChange[]
}

/**
 * Compares the objects of a release before and after an upgrade, by kind, namespace and name. If one object
 * replaces another (a Deployment a StatefulSet), they count as one change.
 */
export function compareManifests(before: readonly Manifest[], after: readonly Manifest[]): ManifestChanges {
  const { pairs, added, removed } = pairObjects(listRenderedObjects(before), listRenderedObjects(after))
  return {
    added: added.map(({ ref }) => ref),
    removed: removed.map(({ ref }) => ref),
    changed: pairs.map(compareObjects).filter(({ changes }) => changes.length > 0),
  }
}

/** Lists the manifests that are Kubernetes objects, with their kind, namespace and name. */
function listRenderedObjects(manifests: readonly Manifest[]): readonly RenderedObject[] {
  return manifests.flatMap(({ source, object }) => {
    const kind = object?.['kind']
    if (!object || typeof kind !== 'string') return []
    const { namespace, name } = read.object(object, ['metadata'])
    return [{ ref: { kind, namespace: toNameText(namespace), name: toNameText(name) ?? '' }, source, object }]
  })
}

function compareObjects([before, after]: readonly [RenderedObject, RenderedObject]): ObjectChange {
  const changes = diffKubernetesValues(before.object, after.object, [])
  const isSameKind = before.ref.kind === after.ref.kind
  const isSameName = before.ref.name === after.ref.name
  const rejectedFields =
    isSameKind && isSameName ? findRejectedChanges(after.ref.kind, before.object, after.object, changes) : []
  let replaced: Replacement | null = null
  if (!isSameKind) replaced = 'kind'
  else if (!isSameName) replaced = 'name'
  else if (rejectedFields.length > 0) replaced = 'refused'
  return {
    before: before.ref,
    after: after.ref,
    source: after.source,
    changes,
    isLabelOnly: changes.every(isChartLabel),
    replaced,
    rejectedFields,
  }
}

const isChartLabel = ({ path }: PathChange): boolean => path.at(-1) === 'chart' && path.at(-2) === 'labels'

/** A summary such as `2 objects added, 1 removed, 3 changed, 1 of them replaced`. */
export function countObjectChanges({ added, removed, changed }: ManifestChanges): string {
  const replaced = changed.filter((change) => change.replaced !== null).length
  const counts = { added: added.length, removed: removed.length, changed: changed.length }
  // Only the first part of the summary has the word "objects".
  const parts = verbs
    .filter((verb) => counts[verb] > 0)
    .map((verb, index) => (index === 0 ? leadingWords : followingWords)[verb](counts[verb]))
  if (parts.length === 0) return t`no object changes`
  return [...parts, ...(replaced > 0 ? [t`${replaced} of them replaced`] : [])].join(', ')
}

const verbs = ['added', 'removed', 'changed'] as const
type Words = Readonly<Record<(typeof verbs)[number], (count: number) => string>>

const leadingWords: Words = {
  added: (count) => t`${count} object${pluralSuffix(count)} added`,
  removed: (count) => t`${count} object${pluralSuffix(count)} removed`,
  changed: (count) => t`${count} object${pluralSuffix(count)} changed`,
}

const followingWords: Words = {
  added: (count) => t`${count} added`,
  removed: (count) => t`${count} removed`,
  changed: (count) => t`${count} changed`,
}

const maxLength = 60

/** A value for messages: JSON, strings without quotes unless empty, truncated. */
function formatShortValue(value: Json | undefined): string {
  if (value === undefined) return t`nothing`
  const text = typeof value === 'string' && value !== '' ? value : JSON.stringify(value)
  return text.length > maxLength ? `${text.slice(0, maxLength)}…` : text
}

export interface ValueChange extends PathChange {
  readonly kind: 'added' | 'removed' | 'changed'
  /** `sync.toHost.pods.enabled: true becomes false` */
  readonly words: string
}

/**
 * The leaves that differ between two sets of values, in the order of the newer one, each with a description.
 */
export function compareValues(before: JsonObject, after: JsonObject): readonly ValueChange[] {
  return diffValues(before, after).map((change) => ({
    ...change,
    kind: classifyChange(change),
    words: describeChange(change),
  }))
}

function classifyChange({ before, after }: PathChange): ValueChange['kind'] {
  if (before === undefined) return 'added'
  return after === undefined ? 'removed' : 'changed'
}

function describeChange({ path, before, after }: PathChange): string {
  const pathText = formatPath(path)
  if (before === undefined) return t`${pathText}: set to ${formatShortValue(after)}`
  if (after === undefined) return t`${pathText}: ${formatShortValue(before)} is removed`
  return t`${pathText}: ${formatShortValue(before)} becomes ${formatShortValue(after)}`
}
