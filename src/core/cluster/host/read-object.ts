import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import type { StorageKind } from '../../chart/facts/storage-classes.ts'
import type { FoundObject } from './found-objects.ts'
import type { ResourceAmounts, LimitRangeItem } from './host-facts.ts'
import { isHostKind } from './kinds.ts'

/**
 * Extracts the facts about the host cluster from a complete Kubernetes object, as `kubectl get -o json`
 * prints it. Rows of our own commands are converted to this form first. A missing field means that the object
 * does not have it. Returns null for other kinds.
 */
export function readHostObject(object: JsonObject): FoundObject | null {
  const kind = read.string(object, ['kind'])
  const name = read.scalarAsString(object, ['metadata', 'name'])
  // An entry of `helm list -o json` has no metadata.
  if (name === '') return readRelease(object)
  if (!isHostKind(kind)) return null
  const readField = (...path: Path): string | null => read.scalarAsString(object, path) || null
  const readLabel = (key: string): string | null => readField('metadata', 'labels', key)
  const readAnnotation = (key: string): string | null => readField('metadata', 'annotations', key)
  const identity = {
    name,
    namespace: readField('metadata', 'namespace') ?? '',
    release: readLabel('release'),
  }
  const isDeleted = readField('metadata', 'deletionTimestamp') !== null
  switch (kind) {
    case 'Node':
      return {
        ...identity,
        kind,
        zone: readLabel('topology.kubernetes.io/zone'),
        ready: isReady(object),
        taints: read.objectList(object, ['spec', 'taints']).map((taint) => ({
          key: read.scalarAsString(taint, ['key']),
          effect: read.scalarAsString(taint, ['effect']),
        })),
        os: readField('status', 'nodeInfo', 'operatingSystem'),
        arch: readField('status', 'nodeInfo', 'architecture'),
        version: readField('status', 'nodeInfo', 'kubeletVersion'),
        machine: readLabel('node.kubernetes.io/instance-type'),
        cpu: readField('status', 'allocatable', 'cpu'),
        memory: readField('status', 'allocatable', 'memory'),
      }
    case 'StorageClass': {
      const provisioner = readField('provisioner')
      return {
        ...identity,
        kind,
        isDefault: readAnnotation('storageclass.kubernetes.io/is-default-class') === 'true',
        provisioner,
        binding: readField('volumeBindingMode'),
        expands: readField('allowVolumeExpansion') === 'true',
        disk: classifyDisk(provisioner ?? '', read.object(object, ['parameters'])),
        diskType:
          readField('parameters', 'type') ?? (readAzureSku(read.object(object, ['parameters'])) || null),
      }
    }
    case 'Namespace':
      return { ...identity, kind, enforce: readLabel('pod-security.kubernetes.io/enforce') }
    case 'ResourceQuota':
      return {
        ...identity,
        kind,
        hard: readAmounts(object, ['status', 'hard']),
        used: readAmounts(object, ['status', 'used']),
      }
    case 'LimitRange':
      return {
        ...identity,
        kind,
        limits: read.objectList(object, ['spec', 'limits']).map(readLimitRangeItem),
      }
    case 'StatefulSet':
    case 'Deployment':
      return {
        ...identity,
        kind,
        chart: readLabel('chart'),
        replicas: Number(readField('spec', 'replicas')),
        ready: Number(readField('status', 'readyReplicas')),
        images: ['initContainers', 'containers'].flatMap((list) =>
          read
            .objectList(object, ['spec', 'template', 'spec', list])
            .map((container) => read.string(container, ['image'])),
        ),
        installer: detectInstaller(readLabel, readAnnotation),
      }
    case 'Pod': {
      const containers = read.objectList(object, ['status', 'containerStatuses'])
      const waitingReason = containers
        .map((container) => read.string(container, ['state', 'waiting', 'reason']))
        .find((reason) => reason !== '')
      return {
        ...identity,
        kind,
        node: readField('spec', 'nodeName'),
        ready: isReady(object),
        restarts: containers.reduce(
          (maxRestarts, container) => Math.max(maxRestarts, Number(container['restartCount'] ?? 0)),
          0,
        ),
        state: isDeleted ? 'Terminating' : (waitingReason ?? readField('status', 'phase')),
      }
    }
    case 'PersistentVolumeClaim':
      return {
        ...identity,
        kind,
        phase: isDeleted ? 'Terminating' : readField('status', 'phase'),
        storageClass: readField('spec', 'storageClassName'),
        size: readField('spec', 'resources', 'requests', 'storage'),
      }
    case 'CSIDriver':
    case 'PriorityClass':
    case 'IngressClass':
    case 'RuntimeClass':
    default:
      return { ...identity, kind }
  }
}

/** Recognises the label of Flux and the annotation of Argo CD. */
function detectInstaller(
  getLabel: (key: string) => string | null,
  getAnnotation: (key: string) => string | null,
): 'flux' | 'argo-cd' | null {
  if (getLabel('helm.toolkit.fluxcd.io/name') !== null) return 'flux'
  return getAnnotation('argocd.argoproj.io/tracking-id') === null ? null : 'argo-cd'
}

/** A release in `helm list -o json`. */
function readRelease(object: JsonObject): FoundObject | null {
  const [name, namespace, chart] = ['name', 'namespace', 'chart'].map((key) =>
    read.scalarAsString(object, [key]),
  )
  return name && chart ? { kind: 'Release', name, namespace: namespace ?? '', chart } : null
}

const isReady = (object: JsonObject): boolean =>
  read
    .objectList(object, ['status', 'conditions'])
    .some((condition) => condition['type'] === 'Ready' && condition['status'] === 'True')

const readAmounts = (values: Json, path: Path): ResourceAmounts =>
  Object.fromEntries(
    Object.entries(read.object(values, path)).flatMap(([key, value]) =>
      value === null || typeof value === 'object' ? [] : [[key, String(value)]],
    ),
  )

const limitFields = ['min', 'max', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const

const readLimitRangeItem = (limit: JsonObject): LimitRangeItem => ({
  type: read.string(limit, ['type']),
  ...Object.fromEntries(
    limitFields.flatMap((field) => (isObject(limit[field]) ? [[field, readAmounts(limit, [field])]] : [])),
  ),
})

/** The disk type of a class on Azure, `Premium_ZRS`; empty for other classes. */
const readAzureSku = (parameters: JsonObject): string =>
  ['skuName', 'skuname', 'storageaccounttype'].map((key) => read.string(parameters, [key])).find(Boolean) ??
  ''

/** The kind of disk, if the provisioner or the parameters of a storage class tell; else null. */
function classifyDisk(provisioner: string, parameters: JsonObject): StorageKind | null {
  const readParameter = (key: string): string => read.string(parameters, [key])
  // The disk type on AWS (`gp3`, `st1`) and Google Cloud (`pd-ssd`).
  const type = readParameter('type')
  const sku = readAzureSku(parameters)
  // Ceph and Longhorn have only the names that people gave to pools and disks.
  const pool = readParameter('pool') + readParameter('diskSelector')
  if (/efs|nfs|file|cephfs/.test(provisioner)) return 'net-file'
  if (/local-path|openebs\.io\/local|topolvm/.test(provisioner)) return 'local'
  if (/^(?:pd-standard|st1|sc1|standard)$/.test(type) || sku.startsWith('Standard_') || /hdd/.test(pool))
    return 'hdd'
  if (type === 'gp2') return 'ssd-burst'
  const isSsd = /^(?:gp3|io1|io2|pd-|hyperdisk|dynamic)/.test(type)
  return isSsd || /SSD|Premium/.test(sku) || /ssd|nvme/.test(pool) ? 'ssd' : null
}
