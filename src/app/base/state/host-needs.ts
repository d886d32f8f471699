import type { JsonObject } from '../../../core/index.ts'
import { getDottedValue } from '../../../wizard/form/conditions.ts'

// Computes what a virtual cluster needs from the host cluster: nodes and a storage class. These functions
// read the effective values (chart defaults merged with the user's) instead of the manifests, because the
// first step shows the results before anything is rendered.

const controlPlaneStatefulSetPath = 'controlPlane.statefulSet'
const etcdStatefulSetPath = 'controlPlane.backingStore.etcd.deploy.statefulSet'

/** A volume claim with this class name gets the default class of the host cluster. */
const defaultClassName = ''

/** This path is relative to the settings of a StatefulSet. */
const requiredAntiAffinityPath =
  'scheduling.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution'

/** Returns the number of replicas of the control plane or of deployed etcd, whichever has more. */
export function findLargestReplicaCountInValues(effectiveValues: JsonObject): number {
  return findLargestReplicaCountAmong(effectiveValues, listStatefulSetPaths(effectiveValues))
}

/** Returns how many nodes are needed so that replicas with a required anti-affinity can all be scheduled. */
export function countRequiredNodes(effectiveValues: JsonObject): number {
  const pathsWithAntiAffinity = listStatefulSetPaths(effectiveValues).filter((statefulSetPath) =>
    Array.isArray(getDottedValue(effectiveValues, `${statefulSetPath}.${requiredAntiAffinityPath}`)),
  )
  return findLargestReplicaCountAmong(effectiveValues, pathsWithAntiAffinity)
}

/** Returns the storage class of the backing store's volume, or null if the store needs no volume. */
export function findRequiredStorageClass(effectiveValues: JsonObject): string | null {
  const hasEtcd = isStoreEnabled(effectiveValues, 'etcd.deploy')
  const statefulSetPath = hasEtcd ? etcdStatefulSetPath : controlPlaneStatefulSetPath
  const claimPath = `${statefulSetPath}.persistence.volumeClaim`
  if (getDottedValue(effectiveValues, `${claimPath}.enabled`) === false) return null
  const hasExternalStore =
    isStoreEnabled(effectiveValues, 'database.external') || isStoreEnabled(effectiveValues, 'etcd.external')
  if (hasExternalStore) return null
  const storageClass = getDottedValue(effectiveValues, `${claimPath}.storageClass`)
  return typeof storageClass === 'string' ? storageClass : defaultClassName
}

function isStoreEnabled(effectiveValues: JsonObject, storePath: string): boolean {
  return getDottedValue(effectiveValues, `controlPlane.backingStore.${storePath}.enabled`) === true
}

function listStatefulSetPaths(effectiveValues: JsonObject): readonly string[] {
  const hasEtcd = isStoreEnabled(effectiveValues, 'etcd.deploy')
  return hasEtcd ? [controlPlaneStatefulSetPath, etcdStatefulSetPath] : [controlPlaneStatefulSetPath]
}

/** Returns the largest number of replicas among these StatefulSets, and at least 1. */
function findLargestReplicaCountAmong(
  effectiveValues: JsonObject,
  statefulSetPaths: readonly string[],
): number {
  const replicaCounts = statefulSetPaths.map((statefulSetPath) =>
    Number(getDottedValue(effectiveValues, `${statefulSetPath}.highAvailability.replicas`)),
  )
  return Math.max(1, ...replicaCounts.filter(Number.isInteger))
}
