import { read } from '../../text/values/tree.ts'
import { findDataLocation } from './data-location.ts'
import { computeQuorum } from './stores.ts'
import type { Store } from './topology.ts'
import type { Workload } from './workloads.ts'

// Works out whether the API of a virtual cluster stays available while the pods of its control plane or etcd
// are replaced.

interface ReplicatedWorkload {
  readonly replicaCount: number
  readonly storesClusterData: boolean
}

/** Checks whether the API stays available while the pods of a workload are replaced. */
export function staysAvailable(
  component: 'controlPlane' | 'etcd',
  workload: Workload,
  store: Store,
): boolean {
  const neededPodCount = countPodsNeededToServe({
    replicaCount: workload.replicas,
    storesClusterData: component === 'etcd' || store === 'embedded-etcd',
  })
  const runningPodCount = workload.replicas - countPodsStoppedInRollout(workload)
  return runningPodCount >= neededPodCount && !competesForVolume(workload, store)
}

/**
 * Pods that store the data of the cluster are etcd members, and need a quorum. Of other pods, one is enough.
 */
export function countPodsNeededToServe({ replicaCount, storesClusterData }: ReplicatedWorkload): number {
  return storesClusterData ? computeQuorum(replicaCount) : 1
}

/**
 * Checks whether a new control-plane pod starts while the old pod still uses the same volume claim or SQLite
 * file.
 */
export function competesForVolume(controlPlane: Workload, store: Store): boolean {
  const isSinglePodDeployment = controlPlane.kind === 'Deployment' && controlPlane.replicas === 1
  if (!isSinglePodDeployment || usesRecreateStrategy(controlPlane)) return false
  const volumeKind = findDataLocation(controlPlane).kind
  if (volumeKind === 'claim') return true
  // An emptyDir belongs to one pod. On any other volume, such as a hostPath, both pods open the same file.
  return store === 'sqlite' && volumeKind !== 'emptyDir'
}

/** Counts the pods that stop before their replacements are ready. */
function countPodsStoppedInRollout(workload: Workload): number {
  const [container] = workload.containers
  // Without a probe, a new pod counts as ready before it serves. The rollout then stops the next old pod too
  // early, so all pods can be down at once.
  const hasProbe = Boolean(container?.['readinessProbe'] ?? container?.['startupProbe'])
  if (!hasProbe || usesRecreateStrategy(workload)) return workload.replicas
  if (workload.kind === 'StatefulSet') return 1
  return read.number(workload.object, ['spec', 'strategy', 'rollingUpdate', 'maxUnavailable']) ?? 1
}

function usesRecreateStrategy(workload: Workload): boolean {
  return read.string(workload.object, ['spec', 'strategy', 'type']) === 'Recreate'
}
