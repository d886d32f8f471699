import type { JsonObject } from '../../core/index.ts'
import { valueAt } from '../../wizard/form/conditions.ts'

// These read the values, because the first step shows them before anything is rendered.

const controlPlane = 'controlPlane.statefulSet'
const etcd = 'controlPlane.backingStore.etcd.deploy'

const hasEtcd = (values: JsonObject): boolean => valueAt(values, `${etcd}.enabled`) === true

/** Nodes without which some pods cannot run: replicas that must not share one. */
export function nodesNeeded(values: JsonObject): number {
  const counts = [controlPlane, ...(hasEtcd(values) ? [`${etcd}.statefulSet`] : [])].map((part) => {
    const rules = valueAt(
      values,
      `${part}.scheduling.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution`,
    )
    return Array.isArray(rules) ? Number(valueAt(values, `${part}.highAvailability.replicas`)) : 1
  })
  return Math.max(1, ...counts.filter(Number.isInteger))
}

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
