import { normalizeObjectKind } from '../../text/tables/kinds.ts'
import type { HostListId } from './host-facts.ts'

// The kinds of Kubernetes objects that the wizard reads from the output of kubectl to learn about the host
// cluster.

export const limitKinds = ['ResourceQuota', 'LimitRange'] as const
export type LimitKind = (typeof limitKinds)[number]

const namespacedKinds = [...limitKinds, 'StatefulSet', 'Deployment', 'Pod', 'PersistentVolumeClaim'] as const

const hostObjectKinds = [
  'Node',
  'StorageClass',
  'CSIDriver',
  'PriorityClass',
  'IngressClass',
  'RuntimeClass',
  'Namespace',
  ...namespacedKinds,
] as const

/** The kinds of objects that contain facts. */
export type HostKind = (typeof hostObjectKinds)[number]

const kindsByLowerCaseName = new Map(hostObjectKinds.map((kind) => [kind.toLowerCase(), kind]))

/**
 * Finds the kind that a command or table names in any spelling, such as `storageclasses` or
 * `storageclass.storage.k8s.io`. Returns null for other kinds.
 */
export function findHostKind(word: string): HostKind | null {
  const lowerCaseSingularName = normalizeObjectKind(word)
  return kindsByLowerCaseName.get(lowerCaseSingularName) ?? null
}

/** Checks whether a word is exactly one of these kinds, such as `StorageClass` but not `storageclass`. */
export function isHostKind(word: string): word is HostKind {
  return hostObjectKinds.some((kind) => kind === word)
}

/** Checks whether objects of this kind belong to a namespace. */
export function isNamespacedKind(kind: HostKind): boolean {
  return namespacedKinds.some((namespacedKind) => namespacedKind === kind)
}

export const isLimitKind = (kind: string): kind is LimitKind =>
  limitKinds.some((limitKind) => limitKind === kind)

export const listIdsByKind = {
  Node: 'nodes',
  StorageClass: 'storageClasses',
  CSIDriver: 'csiDrivers',
  PriorityClass: 'priorityClasses',
  IngressClass: 'ingressClasses',
  RuntimeClass: 'runtimeClasses',
  Namespace: 'namespaces',
  ResourceQuota: 'quotas',
  LimitRange: 'limitRanges',
  StatefulSet: 'virtualClusters',
  Deployment: 'virtualClusters',
  Pod: 'virtualClusters',
  PersistentVolumeClaim: 'virtualClusters',
} as const satisfies Record<HostKind, HostListId>
