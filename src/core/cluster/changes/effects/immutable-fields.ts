import { parseQuantity } from '../../../text/formats/quantity.ts'
import type { Json, JsonObject, Path } from '../../../text/json.ts'
import { type PathChange, isSameJson, getAtPath, read } from '../../../text/values/tree.ts'
import { diffKubernetesValues } from '../diff-objects.ts'

// Predicts which updates of an object the Kubernetes API server rejects, because they change an immutable
// field.

/** Source: kubernetes/kubernetes pkg/apis, the update validation of each group. */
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
 * All other fields of a StatefulSet's spec are immutable. Source: kubernetes ValidateStatefulSetUpdate
 * (1.35).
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

/** All other fields of a volume claim's spec are immutable, and its size can only increase. */
const mutableClaimFields: ReadonlySet<string> = new Set(['resources', 'volumeAttributesClassName'])
const storageRequestPath: Path = ['spec', 'resources', 'requests', 'storage']

/** The fields that cannot change in a Secret or ConfigMap with `immutable: true`. */
const immutableDataPaths: readonly Path[] = [['data'], ['stringData'], ['binaryData'], ['immutable']]

/** The fields of a Service's spec that can be immutable. */
export type ServiceField = 'clusterIP' | 'loadBalancerClass' | 'ipFamilies'

/** Two versions of one Kubernetes object, and all differences between them. */
interface ObjectUpdate {
  readonly kind: string
  readonly before: JsonObject
  readonly after: JsonObject
  readonly changes: readonly PathChange[]
}

/** Lists the changes of fields that the API server rejects. The list is empty if it accepts the update. */
export function findRejectedFieldChanges(update: ObjectUpdate): readonly PathChange[] {
  const alwaysImmutablePaths = (immutableFieldsByKind.get(update.kind) ?? []).map((field) => field.split('.'))
  return [...alwaysImmutablePaths, ...listImmutablePathsOfSpecialKinds(update)]
    .map((path) => ({ path, before: getAtPath(update.before, path), after: getAtPath(update.after, path) }))
    .filter(({ before, after }) => !isSameJson(before, after))
}

/**
 * Lists immutable paths for the kinds whose rules do not fit into `immutableFieldsByKind`. The list may
 * include unchanged paths, which the caller drops.
 */
function listImmutablePathsOfSpecialKinds(update: ObjectUpdate): readonly Path[] {
  const { kind, before, after } = update
  switch (kind) {
    case 'StatefulSet':
      return findImmutableStatefulSetChanges(readSpec(before), readSpec(after)).map(toSpecPath)
    case 'Service':
      return findImmutableServiceChanges(before, after).map(toSpecPath)
    case 'PersistentVolumeClaim':
      return findImmutableClaimChanges(update)
    case 'Secret':
    case 'ConfigMap':
      return before['immutable'] === true ? immutableDataPaths : []
    default:
      return []
  }
}

function readSpec(object: JsonObject): JsonObject {
  return read.object(object, ['spec'])
}

function toSpecPath(field: string): Path {
  return ['spec', field]
}

/** Lists the immutable fields that differ between two specs of a StatefulSet. */
export function findImmutableStatefulSetChanges(oldSpec: JsonObject, newSpec: JsonObject): readonly string[] {
  const fields = new Set([...Object.keys(oldSpec), ...Object.keys(newSpec)])
  return [...fields].filter((field) => {
    if (mutableStatefulSetFields.has(field)) return false
    const changes = diffKubernetesValues(oldSpec[field], newSpec[field])
    return !changes.every(isSameSizeInOtherUnit)
  })
}

/** Kubernetes compares requested quantities by value: 5Gi is the same as 5120Mi. */
function isSameSizeInOtherUnit({ path, before, after }: PathChange): boolean {
  const parentKey = path.at(-2)
  if (parentKey !== 'requests') return false
  const oldBytes = parseSizeBytes(before)
  return oldBytes !== null && oldBytes === parseSizeBytes(after)
}

/** Returns the bytes of a size such as `5Gi` or `500M`, or null if it is not valid. */
export function parseSizeBytes(size: Json | undefined): number | null {
  const sizeText = typeof size === 'string' || typeof size === 'number' ? String(size) : ''
  const parsed = parseQuantity(sizeText)
  return parsed.ok ? parsed.value : null
}

/**
 * Lists the immutable fields that differ between two Services. Source: kubernetes
 * pkg/apis/core/validation/validation.go (`ValidateServiceUpdate`).
 */
export function findImmutableServiceChanges(
  oldService: JsonObject,
  newService: JsonObject,
): readonly ServiceField[] {
  const oldSpec = readSpec(oldService)
  const newSpec = readSpec(newService)
  // A Service of this type has none of these fields.
  if (hasType(oldSpec, 'ExternalName') || hasType(newSpec, 'ExternalName')) return []
  const changedFields: ServiceField[] = []
  if (needsOtherClusterIp(oldSpec, newSpec)) changedFields.push('clusterIP')
  if (isLoadBalancerClassChanged(oldSpec, newSpec)) changedFields.push('loadBalancerClass')
  if (isPrimaryIpFamilyChanged(oldSpec, newSpec)) changedFields.push('ipFamilies')
  return changedFields
}

function hasType(serviceSpec: JsonObject, type: string): boolean {
  return read.string(serviceSpec, ['type']) === type
}

function needsOtherClusterIp(oldSpec: JsonObject, newSpec: JsonObject): boolean {
  const oldClusterIp = read.string(oldSpec, ['clusterIP'])
  const newClusterIp = read.string(newSpec, ['clusterIP'])
  if (newClusterIp !== '') return newClusterIp !== oldClusterIp
  // An update that omits the cluster IP keeps the old one. That fails only if the old Service is headless,
  // and the new type needs a cluster IP.
  const isHeadless = oldClusterIp === 'None'
  return isHeadless && (hasType(newSpec, 'NodePort') || hasType(newSpec, 'LoadBalancer'))
}

function isLoadBalancerClassChanged(oldSpec: JsonObject, newSpec: JsonObject): boolean {
  const staysLoadBalancer = hasType(oldSpec, 'LoadBalancer') && hasType(newSpec, 'LoadBalancer')
  return (
    staysLoadBalancer &&
    read.string(oldSpec, ['loadBalancerClass']) !== read.string(newSpec, ['loadBalancerClass'])
  )
}

function isPrimaryIpFamilyChanged(oldSpec: JsonObject, newSpec: JsonObject): boolean {
  // Most clusters assign IPv4 to a Service that sets no family. An update that sets none keeps the old one.
  const oldFamily = readPrimaryIpFamily(oldSpec) ?? 'IPv4'
  const newFamily = readPrimaryIpFamily(newSpec)
  return newFamily !== null && newFamily !== oldFamily
}

function readPrimaryIpFamily(serviceSpec: JsonObject): string | null {
  const [primaryFamily] = read.list(serviceSpec, ['ipFamilies'])
  return typeof primaryFamily === 'string' ? primaryFamily : null
}

function findImmutableClaimChanges(update: ObjectUpdate): readonly Path[] {
  const changedFields = new Set<string>()
  for (const { path } of update.changes) {
    const [section, field = ''] = path
    if (section === 'spec' && !mutableClaimFields.has(field)) changedFields.add(field)
  }
  const paths = [...changedFields].map(toSpecPath)
  return isClaimShrinking(update) ? [...paths, storageRequestPath] : paths
}

function isClaimShrinking({ before, after }: ObjectUpdate): boolean {
  const oldBytes = parseSizeBytes(getAtPath(before, storageRequestPath))
  const newBytes = parseSizeBytes(getAtPath(after, storageRequestPath))
  return oldBytes !== null && newBytes !== null && newBytes < oldBytes
}
