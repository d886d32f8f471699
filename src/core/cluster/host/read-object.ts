import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import type { StorageKind } from '../../chart/facts/storage-classes.ts'
import type { FoundObject } from './found-objects.ts'
import type { ResourceAmounts, LimitRangeItem } from './host-facts.ts'
import { isHostKind } from './kinds.ts'

/**
 * The facts in a whole object, as JSON and YAML print it, and as the rows of our own commands are read. What it lacks does not exist. Null
 * for other kinds.
 */
export function readObject(object: JsonObject): FoundObject | null {
  const kind = read.text(object, ['kind'])
  const name = read.scalar(object, ['metadata', 'name'])
  if (name === '') return readRelease(object)
  if (!isHostKind(kind)) return null
  const word = (...path: Path): string | null => read.scalar(object, path) || null
  const label = (key: string): string | null => word('metadata', 'labels', key)
  const annotation = (key: string): string | null => word('metadata', 'annotations', key)
  const named = { name, namespace: word('metadata', 'namespace') ?? '', release: label('release') }
  const isDeleted = word('metadata', 'deletionTimestamp') !== null
  switch (kind) {
    case 'Node':
      return {
        ...named,
        kind,
        zone: label('topology.kubernetes.io/zone'),
        ready: isReady(object),
        taints: read.maps(object, ['spec', 'taints']).map((taint) => ({
          key: read.scalar(taint, ['key']),
          effect: read.scalar(taint, ['effect']),
        })),
        os: word('status', 'nodeInfo', 'operatingSystem'),
        arch: word('status', 'nodeInfo', 'architecture'),
        version: word('status', 'nodeInfo', 'kubeletVersion'),
        machine: label('node.kubernetes.io/instance-type'),
        cpu: word('status', 'allocatable', 'cpu'),
        memory: word('status', 'allocatable', 'memory'),
      }
    case 'StorageClass': {
      const provisioner = word('provisioner')
      return {
        ...named,
        kind,
        isDefault: annotation('storageclass.kubernetes.io/is-default-class') === 'true',
        provisioner,
        binding: word('volumeBindingMode'),
        expands: word('allowVolumeExpansion') === 'true',
        disk: diskKindOf(provisioner ?? '', read.map(object, ['parameters'])),
        diskType: word('parameters', 'type') ?? (skuOf(read.map(object, ['parameters'])) || null),
      }
    }
    case 'Namespace':
      return { ...named, kind, enforce: label('pod-security.kubernetes.io/enforce') }
    case 'ResourceQuota':
      return {
        ...named,
        kind,
        hard: amountsIn(object, ['status', 'hard']),
        used: amountsIn(object, ['status', 'used']),
      }
    case 'LimitRange':
      return { ...named, kind, limits: read.maps(object, ['spec', 'limits']).map(limitIn) }
    case 'StatefulSet':
    case 'Deployment':
      return {
        ...named,
        kind,
        chart: label('chart'),
        replicas: Number(word('spec', 'replicas')),
        ready: Number(word('status', 'readyReplicas')),
        images: ['initContainers', 'containers'].flatMap((list) =>
          read.maps(object, ['spec', 'template', 'spec', list]).map((one) => read.text(one, ['image'])),
        ),
        installer:
          label('helm.toolkit.fluxcd.io/name') !== null
            ? 'flux'
            : annotation('argocd.argoproj.io/tracking-id') !== null
              ? 'argo-cd'
              : null,
      }
    case 'Pod': {
      const containers = read.maps(object, ['status', 'containerStatuses'])
      const waiting = containers
        .map((one) => read.text(one, ['state', 'waiting', 'reason']))
        .find((reason) => reason !== '')
      return {
        ...named,
        kind,
        node: word('spec', 'nodeName'),
        ready: isReady(object),
        restarts: containers.reduce((most, one) => Math.max(most, Number(one['restartCount'] ?? 0)), 0),
        state: isDeleted ? 'Terminating' : (waiting ?? word('status', 'phase')),
      }
    }
    case 'PersistentVolumeClaim':
      return {
        ...named,
        kind,
        phase: isDeleted ? 'Terminating' : word('status', 'phase'),
        storageClass: word('spec', 'storageClassName'),
        size: word('spec', 'resources', 'requests', 'storage'),
      }
    case 'CSIDriver':
    case 'PriorityClass':
    case 'IngressClass':
    case 'RuntimeClass':
    default:
      return { ...named, kind }
  }
}

/** A release in `helm list -o json`. */
function readRelease(object: JsonObject): FoundObject | null {
  const [name, namespace, chart] = ['name', 'namespace', 'chart'].map((key) => read.scalar(object, [key]))
  return name && chart ? { kind: 'Release', name, namespace: namespace ?? '', chart } : null
}

const isReady = (object: JsonObject): boolean =>
  read
    .maps(object, ['status', 'conditions'])
    .some((one) => one['type'] === 'Ready' && one['status'] === 'True')

const amountsIn = (values: Json, path: Path): ResourceAmounts =>
  Object.fromEntries(
    Object.entries(read.map(values, path)).flatMap(([key, value]) =>
      value === null || typeof value === 'object' ? [] : [[key, String(value)]],
    ),
  )

const limitFields = ['min', 'max', 'default', 'defaultRequest', 'maxLimitRequestRatio'] as const

const limitIn = (limit: JsonObject): LimitRangeItem => ({
  type: read.text(limit, ['type']),
  ...Object.fromEntries(
    limitFields.flatMap((field) => (isObject(limit[field]) ? [[field, amountsIn(limit, [field])]] : [])),
  ),
})

/** The disk type of a class on Azure, `Premium_ZRS`; empty for other classes. */
const skuOf = (parameters: JsonObject): string =>
  ['skuName', 'skuname', 'storageaccounttype'].map((key) => read.text(parameters, [key])).find(Boolean) ?? ''

/** The kind of disk, if the provisioner or the parameters of a storage class tell; else null. */
function diskKindOf(provisioner: string, parameters: JsonObject): StorageKind | null {
  const text = (key: string): string => read.text(parameters, [key])
  const type = text('type')
  const sku = skuOf(parameters)
  // Ceph and Longhorn have only the names that people gave to pools and disks.
  const pool = text('pool') + text('diskSelector')
  if (/efs|nfs|file|cephfs/.test(provisioner)) return 'net-file'
  if (/local-path|openebs\.io\/local|topolvm/.test(provisioner)) return 'local'
  if (/^(?:pd-standard|st1|sc1|standard)$/.test(type) || sku.startsWith('Standard_') || /hdd/.test(pool))
    return 'hdd'
  if (type === 'gp2') return 'ssd-burst'
  const isSsd = /^(?:gp3|io1|io2|pd-|hyperdisk|dynamic)/.test(type)
  return isSsd || /SSD|Premium/.test(sku) || /ssd|nvme/.test(pool) ? 'ssd' : null
}
