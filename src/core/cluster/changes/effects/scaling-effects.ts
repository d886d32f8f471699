import { computeQuorum, storeEnabledPaths } from '../../topology/stores.ts'
import type { Path } from '../../../text/json.ts'
import { splitDottedPath } from '../../../text/values/tree.ts'
import { type ChangeEffect, createEffect } from '../effect.ts'
import type { EffectId } from '../effect-kinds.ts'
import {
  countWorkloadReplicas,
  findReleaseObjects,
  getChartMinorNumber,
  type RenderedRelease,
} from '../rendered-release.ts'
import { getReleaseStore, isDeployedEtcdDataCopied } from './stores.ts'

// Lists what happens to a running virtual cluster if a change sets another number of control-plane replicas
// or of deployed etcd members.

interface CountChange {
  readonly oldCount: number
  readonly newCount: number
}

const replicaPaths: readonly Path[] = [splitDottedPath('controlPlane.statefulSet.highAvailability.replicas')]
const etcdMemberPaths: readonly Path[] = [
  splitDottedPath('controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas'),
]

/** Source: pkg/config/validation.go of loft-sh/vcluster. */
const firstMinorRejectingSqliteReplicas = 21

/** Lists the effects of scaling the control plane, followed by the effect of scaling deployed etcd. */
export function listScalingEffects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const oldObjects = findReleaseObjects(runningRelease)
  const newObjects = findReleaseObjects(newRelease)
  const controlPlaneEffects = listControlPlaneScalingEffects(runningRelease, newRelease, {
    oldCount: countWorkloadReplicas(oldObjects.controlPlane),
    newCount: countWorkloadReplicas(newObjects.controlPlane),
  })
  if (!newObjects.etcd || !isDeployedEtcdStillUsed(runningRelease, newRelease)) return controlPlaneEffects

  const etcdEffectId = classifyEtcdScaling({
    oldCount: countWorkloadReplicas(oldObjects.etcd),
    newCount: newObjects.etcd.replicas,
  })
  if (!etcdEffectId) return controlPlaneEffects
  return [...controlPlaneEffects, createEffect(etcdEffectId, etcdMemberPaths, { affectedComponent: 'etcd' })]
}

function listControlPlaneScalingEffects(
  runningRelease: RenderedRelease,
  newRelease: RenderedRelease,
  { oldCount, newCount }: CountChange,
): readonly ChangeEffect[] {
  const newStore = getReleaseStore(newRelease)
  const isStoreChanged = getReleaseStore(runningRelease) !== newStore
  // SQLite is a file in one pod. Unless the chart rejects several replicas, each of them gets its own store.
  if (newStore === 'sqlite' && newCount > 1) {
    const paths = isStoreChanged ? [...replicaPaths, storeEnabledPaths[newStore]] : replicaPaths
    const areReplicasRejected = getChartMinorNumber(newRelease) >= firstMinorRejectingSqliteReplicas
    return [createEffect(areReplicasRejected ? 'replicas-refused' : 'stores-split', paths)]
  }
  if (newCount === 0 && oldCount > 0) return [createEffect('paused', replicaPaths)]
  if (oldCount === 0 && newCount > 0) return [createEffect('resumed', replicaPaths)]

  // Embedded etcd adds and removes its members itself.
  const isEmbeddedEtcdScaled = newStore === 'embedded-etcd' && !isStoreChanged && oldCount !== newCount
  if (!isEmbeddedEtcdScaled) return []
  return [createEffect(newCount > oldCount ? 'members-join' : 'members-leave', replicaPaths)]
}

/**
 * Checks whether deployed etcd runs both before and after the change. It also keeps running while embedded
 * etcd copies its data, and is then scaled to the replicas of the new values
 * (chart/templates/etcd-statefulset.yaml).
 */
function isDeployedEtcdStillUsed(runningRelease: RenderedRelease, newRelease: RenderedRelease): boolean {
  const isStoreKept =
    getReleaseStore(runningRelease) === 'deployed-etcd' && getReleaseStore(newRelease) === 'deployed-etcd'
  return isStoreKept || isDeployedEtcdDataCopied(runningRelease, newRelease)
}

/**
 * Returns how scaling damages deployed etcd, or null if no running etcd is scaled. Each pod starts as part of
 * a new etcd cluster (`--initial-cluster-state=new` in chart/templates/etcd-statefulset.yaml of
 * loft-sh/vcluster), and nothing adds members to the existing etcd cluster or removes them.
 */
function classifyEtcdScaling({ oldCount, newCount }: CountChange): EffectId | null {
  if (oldCount === newCount || oldCount === 0) return null
  if (newCount > oldCount) {
    const canAddedPodsFormQuorum = newCount - oldCount >= computeQuorum(newCount)
    return canAddedPodsFormQuorum ? 'etcd-second-cluster' : 'etcd-members-never-join'
  }
  const isQuorumKept = newCount >= computeQuorum(oldCount)
  return isQuorumKept ? 'etcd-dead-voters' : 'etcd-quorum-lost'
}
