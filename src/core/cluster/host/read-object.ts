import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import type { ParsedObjectKind, ParsedHostObject } from './parsed-objects.ts'
import type { ResourceAmounts, LimitRangeItem } from './host-facts.ts'
import { isHostKind } from './kinds.ts'
import { readStatedKind } from '../../chart/facts/storage-classes.ts'
import { provisionerLabels } from '../../chart/facts/node-labels.ts'
import { isKarpenterKey } from './host-cluster.ts'

// Reduces a Kubernetes object, as `kubectl get -o json` prints it, to the fields that matter for the facts
// about the host cluster.

/** The fields of a kind, without those that all objects have. */
type KindFields<Kind extends ParsedObjectKind> = Omit<
  ParsedHostObject<Kind>,
  'kind' | 'name' | 'namespace' | 'release'
>

export const podSecurityLabel = 'pod-security.kubernetes.io/enforce'

const limitRangeFields = ['min', 'max', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const

/**
 * Reads a Kubernetes object, or an entry of `helm list -o json`. Returns null for kinds that contain no
 * facts.
 */
export function readHostObject(object: JsonObject): ParsedHostObject | null {
  const name = read.scalarAsString(object, ['metadata', 'name'])
  // An entry of `helm list -o json` has no metadata.
  if (name === '') return readHelmRelease(object)
  const kind = read.string(object, ['kind'])
  if (!isHostKind(kind)) return null

  const namespace = readField(object, ['metadata', 'namespace']) ?? ''
  const identity = { name, namespace, release: readLabel(object, 'release') }
  switch (kind) {
    case 'Node':
      return { ...identity, kind, ...readNodeFields(object) }
    case 'StorageClass':
      return { ...identity, kind, ...readStorageClassFields(object) }
    case 'Namespace':
      return { ...identity, kind, enforce: readLabel(object, podSecurityLabel) }
    case 'ResourceQuota':
      return { ...identity, kind, ...readQuotaFields(object) }
    case 'LimitRange':
      return {
        ...identity,
        kind,
        limits: read.objectList(object, ['spec', 'limits']).map(readLimitRangeItem),
      }
    case 'StatefulSet':
    case 'Deployment':
      return { ...identity, kind, ...readWorkloadFields(object) }
    case 'Pod':
      return { ...identity, kind, ...readPodFields(object) }
    case 'PersistentVolumeClaim':
      return { ...identity, kind, ...readClaimFields(object) }
    // For the remaining kinds, it only matters that the object exists.
    case 'CSIDriver':
    case 'PriorityClass':
    case 'IngressClass':
    case 'RuntimeClass':
    default:
      return { ...identity, kind }
  }
}

function readHelmRelease(entry: JsonObject): ParsedHostObject | null {
  const name = readField(entry, ['name'])
  const chart = readField(entry, ['chart'])
  if (name === null || chart === null) return null
  return { kind: 'Release', name, namespace: readField(entry, ['namespace']) ?? '', chart }
}

function readNodeFields(node: JsonObject): KindFields<'Node'> {
  const taints = read.objectList(node, ['spec', 'taints']).map((taint) => ({
    key: read.scalarAsString(taint, ['key']),
    value: read.scalarAsString(taint, ['value']),
    effect: read.scalarAsString(taint, ['effect']),
  }))
  return {
    zone: readLabel(node, 'topology.kubernetes.io/zone'),
    ready: isReady(node),
    hasKarpenterLabel:
      Object.keys(read.object(node, ['metadata', 'labels'])).some(isKarpenterKey) || undefined,
    labels: Object.fromEntries(provisionerLabels.map((key) => [key, readLabel(node, key)])),
    taints,
    os: readField(node, ['status', 'nodeInfo', 'operatingSystem']),
    arch: readField(node, ['status', 'nodeInfo', 'architecture']),
    version: readField(node, ['status', 'nodeInfo', 'kubeletVersion']),
    machine: readLabel(node, 'node.kubernetes.io/instance-type'),
    cpu: readField(node, ['status', 'allocatable', 'cpu']),
    memory: readField(node, ['status', 'allocatable', 'memory']),
  }
}

function readStorageClassFields(storageClass: JsonObject): KindFields<'StorageClass'> {
  const provisioner = readField(storageClass, ['provisioner'])
  const parameters = read.object(storageClass, ['parameters'])
  return {
    isDefault: readAnnotation(storageClass, 'storageclass.kubernetes.io/is-default-class') === 'true',
    provisioner,
    binding: readField(storageClass, ['volumeBindingMode']),
    expands: readField(storageClass, ['allowVolumeExpansion']) === 'true',
    disk: readStatedKind(provisioner ?? '', parameters),
    diskType: readField(parameters, ['type']) ?? findAzureSku(parameters),
  }
}

/** Returns a disk type such as `Premium_ZRS`. Azure's driver ignores the case of parameter names. */
function findAzureSku(parameters: JsonObject): string | null {
  const key = Object.keys(parameters).find((name) => /^(?:skuName|storageAccountType)$/i.test(name))
  return key === undefined ? null : readField(parameters, [key])
}

function readQuotaFields(quota: JsonObject): KindFields<'ResourceQuota'> {
  const scopes = [
    ...read.list(quota, ['spec', 'scopes']),
    ...read.objectList(quota, ['spec', 'scopeSelector', 'matchExpressions']).map((term) => term['scopeName']),
  ].filter((scope) => typeof scope === 'string')
  return {
    ...(scopes.length > 0 && { scopes }),
    showsScopes: true,
    hard: readResourceAmounts(quota, ['status', 'hard']),
    used: readResourceAmounts(quota, ['status', 'used']),
  }
}

function readLimitRangeItem(item: JsonObject): LimitRangeItem {
  const presentFields = limitRangeFields.filter((field) => isObject(item[field]))
  const amountsByField = Object.fromEntries(
    presentFields.map((field) => [field, readResourceAmounts(item, [field])]),
  )
  return { type: read.string(item, ['type']), ...amountsByField }
}

/**
 * Reads a map such as `{ cpu: 2, memory: '1Gi' }` with its quantities as strings. Entries that are not
 * scalars are left out.
 */
function readResourceAmounts(object: Json, path: Path): ResourceAmounts {
  const amounts: [resource: string, quantity: string][] = []
  for (const [resource, quantity] of Object.entries(read.object(object, path))) {
    if (quantity !== null && typeof quantity !== 'object') amounts.push([resource, String(quantity)])
  }
  return Object.fromEntries(amounts)
}

function readWorkloadFields(workload: JsonObject): KindFields<'StatefulSet'> {
  const podSpec = read.object(workload, ['spec', 'template', 'spec'])
  const containers = [
    ...read.objectList(podSpec, ['initContainers']),
    ...read.objectList(podSpec, ['containers']),
  ]
  return {
    chart: readLabel(workload, 'chart'),
    replicas: Number(readField(workload, ['spec', 'replicas'])),
    readyReplicas: Number(readField(workload, ['status', 'readyReplicas'])),
    images: containers.map((container) => read.string(container, ['image'])),
    installer: detectInstaller(workload),
  }
}

/** Recognises the label of Flux and the annotation of Argo CD. */
function detectInstaller(workload: JsonObject): 'flux' | 'argo-cd' | null {
  if (readLabel(workload, 'helm.toolkit.fluxcd.io/name') !== null) return 'flux'
  if (readAnnotation(workload, 'argocd.argoproj.io/tracking-id') !== null) return 'argo-cd'
  return null
}

function readPodFields(pod: JsonObject): KindFields<'Pod'> {
  const containerStatuses = read.objectList(pod, ['status', 'containerStatuses'])
  const maxRestartCount = containerStatuses.reduce(
    (maxCount, status) => Math.max(maxCount, Number(status['restartCount'] ?? 0)),
    0,
  )
  const waitingReason = containerStatuses
    .map((status) => read.string(status, ['state', 'waiting', 'reason']))
    .find((reason) => reason !== '')
  return {
    node: readField(pod, ['spec', 'nodeName']),
    ready: isReady(pod),
    restarts: maxRestartCount,
    state: isTerminating(pod) ? 'Terminating' : (waitingReason ?? readField(pod, ['status', 'phase'])),
  }
}

function readClaimFields(claim: JsonObject): KindFields<'PersistentVolumeClaim'> {
  return {
    phase: isTerminating(claim) ? 'Terminating' : readField(claim, ['status', 'phase']),
    storageClass: readField(claim, ['spec', 'storageClassName']),
    size: readField(claim, ['spec', 'resources', 'requests', 'storage']),
  }
}

function isReady(object: JsonObject): boolean {
  const conditions = read.objectList(object, ['status', 'conditions'])
  return conditions.some((condition) => condition['type'] === 'Ready' && condition['status'] === 'True')
}

function isTerminating(object: JsonObject): boolean {
  return readField(object, ['metadata', 'deletionTimestamp']) !== null
}

/** Reads a scalar as a string. Returns null if it is missing or empty. */
function readField(object: JsonObject, path: Path): string | null {
  return read.scalarAsString(object, path) || null
}

function readLabel(object: JsonObject, key: string): string | null {
  return readField(object, ['metadata', 'labels', key])
}

function readAnnotation(object: JsonObject, key: string): string | null {
  return readField(object, ['metadata', 'annotations', key])
}
