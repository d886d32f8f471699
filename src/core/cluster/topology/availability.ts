import { read } from '../../text/values/tree.ts'
import { findDataLocation } from './data-location.ts'
import { computeQuorum } from './stores.ts'
import type { Store } from './topology.ts'
import type { Workload } from './workloads.ts'

// Works out whether the API of a virtual cluster stays available while the pods of its control plane or etcd
// are replaced.

/** How many pods of a workload must run for the API to be available, in a failure as in a restart. */
export const countPodsNeededForApi = ({
  replicaCount,
  storesClusterData,
}: {
  readonly replicaCount: number
  readonly storesClusterData: boolean
}): number => (storesClusterData ? computeQuorum(replicaCount) : 1)

/** How many pods stop before their replacements are ready. */
function countPodsStoppedInRollout({ kind, object, replicas, containers: [container] }: Workload): number {
  // Without a probe, a pod counts as ready before it serves, and the next one stops.
  const hasProbe = Boolean(container?.['readinessProbe'] ?? container?.['startupProbe'])
  if (!hasProbe || isRecreated(object)) return replicas
  if (kind === 'StatefulSet') return 1
  return read.number(object, ['spec', 'strategy', 'rollingUpdate', 'maxUnavailable']) ?? 1
}

const isRecreated = (object: Workload['object']): boolean =>
  read.string(object, ['spec', 'strategy', 'type']) === 'Recreate'

/** Whether a new control-plane pod starts while the old one still has its volume claim or SQLite file. */
export function competesForVolume(controlPlane: Workload, store: Store): boolean {
  const { kind, replicas, object } = controlPlane
  if (kind !== 'Deployment' || replicas !== 1 || isRecreated(object)) return false
  const dataLocationKind = findDataLocation(controlPlane).kind
  return dataLocationKind === 'claim' || (store === 'sqlite' && dataLocationKind !== 'emptyDir')
}

/** Whether the API stays available while the pods of a workload are replaced. */
export function staysAvailable(part: 'controlPlane' | 'etcd', workload: Workload, store: Store): boolean {
  const neededPods = countPodsNeededForApi({
    replicaCount: workload.replicas,
    storesClusterData: part === 'etcd' || store === 'embedded-etcd',
  })
  return (
    workload.replicas - countPodsStoppedInRollout(workload) >= neededPods &&
    !competesForVolume(workload, store)
  )
}
