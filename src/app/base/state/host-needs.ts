import type { JsonObject, DerivedView } from '../../../core/index.ts'
import { getDottedValue } from '../../../wizard/form/conditions.ts'

// Computes what a virtual cluster needs from the host cluster: nodes and a storage class. Most functions
// read the effective values (chart defaults merged with the user's) instead of the manifests, because the
// first step shows the results before anything is rendered.

const controlPlaneStatefulSetPath = 'controlPlane.statefulSet'
const etcdStatefulSetPath = 'controlPlane.backingStore.etcd.deploy.statefulSet'

/** A volume claim with this class name gets the default class of the host cluster. */
const defaultClassName = ''

/** Returns the number of replicas of the control plane or of deployed etcd, whichever has more. */
export function findLargestReplicaCountInValues(effectiveValues: JsonObject): number {
  const replicaCounts = listStatefulSetPaths(effectiveValues).map((statefulSetPath) =>
    Number(getDottedValue(effectiveValues, `${statefulSetPath}.highAvailability.replicas`)),
  )
  return Math.max(1, ...replicaCounts.filter(Number.isInteger))
}

/** Returns a text such as `3 worker nodes, each with …`. It is empty until the chart is rendered. */
export function describeWorkerNodes({ hostCheckResults }: DerivedView): string {
  return hostCheckResults.find(isAboutNodeSize)?.title ?? ''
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

/** Pasted output shows how large the nodes are, but not how much of them is free. */
export function isAboutNodeSize({ requiredObject }: DerivedView['hostCheckResults'][number]): boolean {
  return requiredObject.kind === 'WorkerNodes'
}
