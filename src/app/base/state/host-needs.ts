import type { JsonObject } from '../../../core/index.ts'
import { valueAt } from '../../../wizard/form/conditions.ts'

// These read the values, because the first step shows them before anything is rendered.

const controlPlane = 'controlPlane.statefulSet'
const etcd = 'controlPlane.backingStore.etcd.deploy'

const hasEtcd = (values: JsonObject): boolean => valueAt(values, `${etcd}.enabled`) === true

/** The replicas of the control plane or of etcd, whichever has more. */
export function mostReplicas(values: JsonObject, isCounted: (part: string) => boolean = () => true): number {
  const counts = [controlPlane, ...(hasEtcd(values) ? [`${etcd}.statefulSet`] : [])]
    .filter(isCounted)
    .map((part) => Number(valueAt(values, `${part}.highAvailability.replicas`)))
  return Math.max(1, ...counts.filter(Number.isInteger))
}

const requiredTerms = 'scheduling.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution'

/** Nodes without which some pods cannot run: replicas that must not share one. */
export const nodesNeeded = (values: JsonObject): number =>
  mostReplicas(values, (part) => Array.isArray(valueAt(values, `${part}.${requiredTerms}`)))

/** Storage class of the state; empty for the default class, null if the state needs no disk. */
export function classNeeded(values: JsonObject): string | null {
  const claim = `${hasEtcd(values) ? `${etcd}.statefulSet` : controlPlane}.persistence.volumeClaim`
  if (valueAt(values, `${claim}.enabled`) === false) return null
  const isExternal = ['database.external', 'etcd.external'].some(
    (store) => valueAt(values, `controlPlane.backingStore.${store}.enabled`) === true,
  )
  if (isExternal) return null
  const name = valueAt(values, `${claim}.storageClass`)
  return typeof name === 'string' ? name : ''
}
