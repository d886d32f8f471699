import { plural, t } from '../../../i18n/index.ts'
import type { Manifest } from '../../chart/render/chart.ts'
import { parseQuantity } from '../../text/formats/quantity.ts'
import { isObject, type Json, type JsonArray, type JsonObject, type Path } from '../../text/json.ts'
import { type PathChange, equals, get, diff, formatPath, read } from '../../text/values/tree.ts'

/**
 * The leaves that differ between two Kubernetes objects. Lists whose items all have names (containers, volumes, ports, claim templates) are
 * compared by name, and the path contains the name. Other lists are compared by index if they have the same length, else as a whole.
 */
function differences(before: Json | undefined, after: Json | undefined, path: Path): readonly PathChange[] {
  if (equals(before, after)) return []
  const parts = isObject(before) && isObject(after) ? [before, after] : listParts(before, after)
  if (!parts) return [{ path, before, after }]
  const [old = {}, current = {}] = parts
  const keys = new Set([...Object.keys(current), ...Object.keys(old)])
  const below = [...keys].flatMap((key) => differences(get(old, [key]), get(current, [key]), [...path, key]))
  // Only the order of named items differs.
  return below.length > 0 ? below : [{ path, before, after }]
}

const isList = (value: Json | undefined): value is JsonArray => Array.isArray(value)

function listParts(before: Json | undefined, after: Json | undefined): readonly JsonObject[] | null {
  if (!isList(before) || !isList(after)) return null
  const old = byName(before)
  const current = byName(after)
  if (old && current) return [old, current]
  return before.length === after.length ? [byIndex(before), byIndex(after)] : null
}

const byIndex = (list: JsonArray): JsonObject => Object.fromEntries(list.entries())

/** A list as a map from name to item; null if a name is missing or occurs twice. */
function byName(list: JsonArray): JsonObject | null {
  const entries = list.map((item) => [nameOf(item), item] as const)
  const names = new Set(entries.map(([name]) => name))
  return names.has('') || names.size < entries.length ? null : Object.fromEntries(entries)
}

function nameOf(item: Json): string {
  const name = get(item, ['name']) ?? get(item, ['metadata', 'name'])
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
const nameText = (value: Json | undefined): string | null =>
  value === undefined || typeof value === 'object' ? null : String(value)

interface Listed {
  readonly ref: ObjectRef
  readonly source: string
  readonly object: JsonObject
}

interface Paired {
  readonly pairs: readonly (readonly [before: Listed, after: Listed])[]
  readonly added: readonly Listed[]
  readonly removed: readonly Listed[]
}

/** Keys that pair objects, the most reliable first. */
const pairingKeys: readonly ((one: Listed) => string)[] = [
  ({ ref }) => JSON.stringify([ref.kind, ref.namespace, ref.name]),
  // A manifest may omit the namespace of the release.
  ({ ref }) => JSON.stringify([ref.kind, ref.name]),
  ({ ref, source }) => JSON.stringify([source, ref.name]),
  ({ ref, source }) => JSON.stringify([source, ref.kind]),
  ({ source }) => source,
]

/** Pairs the objects of two renders: identical ones first, then those that a template renders with another kind or name, if unambiguous. */
function pairObjects(before: readonly Listed[], after: readonly Listed[]): Paired {
  let removed = before
  let added = after
  const partners = new Map<Listed, Listed>()
  for (const key of pairingKeys) {
    const old = unique(removed, key)
    const current = unique(added, key)
    for (const [name, one] of current) {
      const partner = old.get(name)
      if (partner) partners.set(one, partner)
    }
    const taken = new Set(partners.values())
    removed = removed.filter((one) => !taken.has(one))
    added = added.filter((one) => !partners.has(one))
  }
  const pairs = after.flatMap((one) => {
    const partner = partners.get(one)
    return partner ? [[partner, one] as const] : []
  })
  return { pairs, added, removed }
}

/** Objects by key, without those that share a key. */
function unique(objects: readonly Listed[], key: (one: Listed) => string): ReadonlyMap<string, Listed> {
  const found = new Map<string, Listed | null>()
  for (const one of objects) found.set(key(one), found.has(key(one)) ? null : one)
  return new Map([...found].flatMap(([name, one]) => (one ? [[name, one] as const] : [])))
}

/** Bytes of a size such as `5Gi` or `500M`; null if it is not valid. */
export function bytes(size: Json | undefined): number | null {
  const parsed = parseQuantity(typeof size === 'string' || typeof size === 'number' ? String(size) : '')
  return parsed.ok ? parsed.value : null
}

/** Whether a storage size is less than another; false if one of them is not valid. */
function isSmaller(size: Json | undefined, other: Json | undefined): boolean {
  const [a, b] = [bytes(size), bytes(other)]
  return a !== null && b !== null && a < b
}

/** Immutable fields by kind. Source: kubernetes/kubernetes pkg/apis, the update validation of each group. */
const fixedFields: ReadonlyMap<string, readonly string[]> = new Map([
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

/** Mutable fields of a StatefulSet's spec; all others are immutable. Source: kubernetes ValidateStatefulSetUpdate (1.35). */
const statefulSetMutable: ReadonlySet<string> = new Set([
  'minReadySeconds',
  'ordinals',
  'persistentVolumeClaimRetentionPolicy',
  'replicas',
  'revisionHistoryLimit',
  'template',
  'updateStrategy',
])

/** The changes to an object that the API server rejects; empty if it accepts the update. */
function rejectedChanges(
  kind: string,
  before: JsonObject,
  after: JsonObject,
  changes: readonly PathChange[],
): readonly PathChange[] {
  const paths = [
    ...(fixedFields.get(kind) ?? []).map((path) => path.split('.')),
    ...(kind === 'StatefulSet'
      ? fixedInSpec(read.map(before, ['spec']), read.map(after, ['spec'])).map((key) => ['spec', key])
      : []),
    ...(kind === 'Service' ? fixedInService(before, after).map((key) => ['spec', key]) : []),
    ...(kind === 'PersistentVolumeClaim' ? fixedClaim(before, after, changes) : []),
    ...(isFrozen(kind, before) ? frozenFields : []),
  ]
  return paths
    .map((path) => ({ path, before: get(before, path), after: get(after, path) }))
    .filter((field) => !equals(field.before, field.after))
}

/** The immutable fields that differ between two specs of a StatefulSet. */
export const fixedInSpec = (before: JsonObject, after: JsonObject): readonly string[] =>
  [...new Set([...Object.keys(before), ...Object.keys(after)])].filter(
    (key) =>
      !statefulSetMutable.has(key) &&
      differences(before[key], after[key], []).some((change) => !isSameSize(change)),
  )

/** Kubernetes compares quantities by value: 5Gi is the same as 5120Mi. */
const isSameSize = ({ path, before, after }: PathChange): boolean =>
  path.at(-2) === 'requests' && bytes(before) !== null && bytes(before) === bytes(after)

type ServiceField = 'clusterIP' | 'loadBalancerClass' | 'ipFamilies'

/**
 * The immutable fields that differ between two Services. ExternalName Services have none of them. Without an address, a Service keeps its
 * current one. Source: kubernetes pkg/apis/core/validation/validation.go (`ValidateServiceUpdate`).
 */
export function fixedInService(before: JsonObject, after: JsonObject): readonly ServiceField[] {
  const [old, current] = [read.map(before, ['spec']), read.map(after, ['spec'])]
  const types = [read.text(old, ['type']), read.text(current, ['type'])]
  if (types.includes('ExternalName')) return []
  const [was, is] = [read.text(old, ['clusterIP']), read.text(current, ['clusterIP'])]
  const isHeadless = was === 'None' && /^(?:NodePort|LoadBalancer)$/.test(types[1] ?? '')
  const classes = [old, current].map((spec) => read.text(spec, ['loadBalancerClass']))
  const isBalanced = types.every((type) => type === 'LoadBalancer')
  return [
    ...((is === '' ? isHeadless : is !== was) ? (['clusterIP'] as const) : []),
    ...(isBalanced && classes[0] !== classes[1] ? (['loadBalancerClass'] as const) : []),
    ...(familyOf(current, familyOf(old)) === familyOf(old) ? [] : (['ipFamilies'] as const)),
  ]
}

/** The primary IP family. Most clusters assign IPv4 to a Service that does not set it. */
const familyOf = (spec: JsonObject, usual = 'IPv4'): string => {
  const [first] = read.list(spec, ['ipFamilies'])
  return typeof first === 'string' ? first : usual
}

/** Mutable fields of a volume claim. Its size can only increase. */
const claimMutable: ReadonlySet<string> = new Set(['resources', 'volumeAttributesClassName'])
const request: Path = ['spec', 'resources', 'requests', 'storage']

function fixedClaim(before: JsonObject, after: JsonObject, changes: readonly PathChange[]): readonly Path[] {
  const keys = changes.filter(({ path }) => path[0] === 'spec').map(({ path }) => path[1] ?? '')
  const fixed = [...new Set(keys)].filter((key) => !claimMutable.has(key)).map((key) => ['spec', key])
  return isSmaller(get(after, request), get(before, request)) ? [...fixed, request] : fixed
}

const frozenFields: readonly Path[] = [['data'], ['stringData'], ['binaryData'], ['immutable']]

const isFrozen = (kind: string, object: JsonObject): boolean =>
  (kind === 'Secret' || kind === 'ConfigMap') && object['immutable'] === true

/**
 * Why an object must be replaced. `refused`: Kubernetes does not allow a field to change. `kind`, `name`: another object replaces it, so
 * Helm deletes one and creates the other.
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
 * Compares the objects of a release before and after an upgrade, by kind, namespace and name. If one object replaces another (a Deployment
 * a StatefulSet), they count as one change.
 */
export function compareManifests(before: readonly Manifest[], after: readonly Manifest[]): ManifestChanges {
  const { pairs, added, removed } = pairObjects(listed(before), listed(after))
  return {
    added: added.map(({ ref }) => ref),
    removed: removed.map(({ ref }) => ref),
    changed: pairs.map(changeOf).filter(({ changes }) => changes.length > 0),
  }
}

/** The documents that are objects. */
function listed(manifests: readonly Manifest[]): readonly Listed[] {
  return manifests.flatMap(({ source, object }) => {
    const kind = object?.['kind']
    if (!object || typeof kind !== 'string') return []
    const { namespace, name } = read.map(object, ['metadata'])
    return [{ ref: { kind, namespace: nameText(namespace), name: nameText(name) ?? '' }, source, object }]
  })
}

function changeOf([before, after]: readonly [Listed, Listed]): ObjectChange {
  const changes = differences(before.object, after.object, [])
  const isSameKind = before.ref.kind === after.ref.kind
  const isSameName = before.ref.name === after.ref.name
  const rejectedFields =
    isSameKind && isSameName ? rejectedChanges(after.ref.kind, before.object, after.object, changes) : []
  const replaced = !isSameKind ? 'kind' : !isSameName ? 'name' : rejectedFields.length > 0 ? 'refused' : null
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
  const parts = verbs
    .filter((verb) => counts[verb] > 0)
    .map((verb, index) => (index === 0 ? first : further)[verb](counts[verb]))
  if (parts.length === 0) return t`no object changes`
  return [...parts, ...(replaced > 0 ? [t`${replaced} of them replaced`] : [])].join(', ')
}

const verbs = ['added', 'removed', 'changed'] as const
type Words = Readonly<Record<(typeof verbs)[number], (count: number) => string>>

const first: Words = {
  added: (count) => t`${count} object${plural(count)} added`,
  removed: (count) => t`${count} object${plural(count)} removed`,
  changed: (count) => t`${count} object${plural(count)} changed`,
}

const further: Words = {
  added: (count) => t`${count} added`,
  removed: (count) => t`${count} removed`,
  changed: (count) => t`${count} changed`,
}

const maxLength = 60

/** A value for messages: JSON, strings without quotes unless empty, truncated. */
function shortText(value: Json | undefined): string {
  if (value === undefined) return t`nothing`
  const text = typeof value === 'string' && value !== '' ? value : JSON.stringify(value)
  return text.length > maxLength ? `${text.slice(0, maxLength)}…` : text
}

export interface ValueChange extends PathChange {
  readonly kind: 'added' | 'removed' | 'changed'
  /** `sync.toHost.pods.enabled: true becomes false` */
  readonly words: string
}

/** The leaves that differ between two sets of values, in the order of the newer one, each with a description. */
export function compareValues(before: JsonObject, after: JsonObject): readonly ValueChange[] {
  return diff(before, after).map((change) => ({ ...change, kind: kindOf(change), words: wordsOf(change) }))
}

function kindOf({ before, after }: PathChange): ValueChange['kind'] {
  if (before === undefined) return 'added'
  return after === undefined ? 'removed' : 'changed'
}

function wordsOf({ path, before, after }: PathChange): string {
  const place = formatPath(path)
  if (before === undefined) return t`${place}: set to ${shortText(after)}`
  if (after === undefined) return t`${place}: ${shortText(before)} is removed`
  return t`${place}: ${shortText(before)} becomes ${shortText(after)}`
}
