import { hasDefect } from '../../../chart/facts/defects.ts'
import { takesLease } from '../../topology/leader-election.ts'
import { competesForVolume, staysAvailable } from '../../topology/availability.ts'
import type { Store } from '../../topology/topology.ts'
import type { Workload } from '../../topology/workloads.ts'
import { isSameJson } from '../../../text/values/tree.ts'
import { type ChangeEffect, createEffect } from '../effect.ts'
import type { EffectId } from '../effect-kinds.ts'
import { listApproximatedChartVersions } from '../image-versions.ts'
import { listRolloutQuotaEffects } from './rollout-quota.ts'
import {
  hasPodTemplateChanged,
  findReleaseObjects,
  countWorkloadReplicas,
  type RenderedRelease,
} from '../rendered-release.ts'
import { getReleaseStore } from './stores.ts'
import { listFileOwnerEffects } from './file-owners.ts'
import { listVolumePlacementEffects } from './volume-placement.ts'

// Predicts which pods restart when a running release is replaced by a new one, and whether the API stays
// available. In the IDs of effects, `away` is a short interruption, and `down` an outage that lasts.

/** Effects that keep the new pods from starting. */
const fatalEffectIds: readonly EffectId[] = [
  'store-refused',
  'distro-refused',
  'replicas-refused',
  'service-removed',
  'account-removed',
]

type OldAndNew = Readonly<Record<'old' | 'new', boolean>>

/** The fatal effects that stop the old pods as well. */
const effectIdsThatStopOldPods: readonly EffectId[] = ['service-removed', 'account-removed']

/**
 * Lists the effects of a change on the pods of the control plane and of etcd. `otherEffects` are the effects
 * of the same change that are already known.
 */
export function listRestartEffects(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
  otherEffects: readonly ChangeEffect[],
): readonly ChangeEffect[] {
  const oldControlPlane = findReleaseObjects(oldRelease).controlPlane
  const newControlPlane = findReleaseObjects(newRelease).controlPlane
  const fatalEffects = otherEffects.filter(({ name: effectId }) => fatalEffectIds.includes(effectId))
  const effects = [
    ...listControlPlaneRestartEffects(
      oldControlPlane,
      newControlPlane,
      getReleaseStore(newRelease),
      fatalEffects,
      { old: skipsElection(oldRelease, oldControlPlane), new: skipsElection(newRelease, newControlPlane) },
    ),
    ...listVolumePlacementEffects(oldRelease, newRelease),
    ...listFileOwnerEffects(oldRelease, newRelease),
    ...listRolloutQuotaEffects(oldControlPlane, newRelease),
    ...listEtcdRestartEffects(oldRelease, newRelease),
  ]
  // A hash of the configuration in the pod template normally restarts the control plane. A chart with this
  // defect hashes only a part of it.
  const hasIncompleteHash = hasDefect(newRelease.catalog.chartVersion, 'hash-of-private-nodes-only')
  const needsManualRestart =
    hasIncompleteHash &&
    !hasPodTemplateChanged(oldControlPlane, newControlPlane) &&
    !isSameJson(oldRelease.overrides, newRelease.overrides)
  if (needsManualRestart) effects.push(createEffect('restart-needed'))
  return effects
}

function listControlPlaneRestartEffects(
  oldWorkload: Workload | null,
  newWorkload: Workload | null,
  store: Store,
  fatalEffects: readonly ChangeEffect[],
  skipsElectionIn: OldAndNew,
): readonly ChangeEffect[] {
  if (!hasReplicas(oldWorkload) || !hasReplicas(newWorkload)) return []
  const hasKindChanged = oldWorkload.kind !== newWorkload.kind
  const isApiInterrupted = !staysAvailable('controlPlane', newWorkload, store)
  if (fatalEffects.length > 0) {
    // The new pods never start, so the API stays up only as long as the old pods keep serving. A change of
    // kind, such as from StatefulSet to Deployment, deletes the old pods.
    const stopsOldPods = fatalEffects.some(({ name: effectId }) =>
      effectIdsThatStopOldPods.includes(effectId),
    )
    const isApiDown = hasKindChanged || isApiInterrupted || stopsOldPods
    return [createEffect(isApiDown ? 'api-down' : 'rollout-stuck')]
  }
  if (hasKindChanged) return [createEffect('workload-replaced')]
  if (!hasPodTemplateChanged(oldWorkload, newWorkload)) return [createEffect('no-restart')]

  const effects = [createEffect(isApiInterrupted ? 'api-away' : 'rolling')]
  if (competesForVolume(newWorkload, store)) effects.push(createEffect('volume-in-use'))
  // With SQLite, two pods matter only if they open the same file, which `volume-in-use` reports.
  if (store !== 'sqlite' && mayRunTwoSyncers(newWorkload, skipsElectionIn))
    effects.push(createEffect('two-syncers'))
  return effects
}

/** Checks that the workload exists and is not scaled to 0. */
function hasReplicas(workload: Workload | null): workload is Workload {
  return countWorkloadReplicas(workload) !== 0
}

function skipsElection({ catalog, manifests }: RenderedRelease, workload: Workload | null): boolean {
  return workload?.replicas === 1 && !takesLease(1, catalog.chartVersion, manifests)
}

/** Two syncers may be active at once if a pod that skips the election runs next to another pod. */
function mayRunTwoSyncers(newWorkload: Workload, skipsElectionIn: OldAndNew): boolean {
  // A StatefulSet stops a pod before it replaces it. But when it scales up, it first adds the new pods.
  if (newWorkload.kind === 'StatefulSet') return skipsElectionIn.old && newWorkload.replicas > 1
  // In a Deployment, old and new pods overlap.
  return skipsElectionIn.old || skipsElectionIn.new
}

/** Reports that deployed etcd restarts, or that we cannot rule that out. */
function listEtcdRestartEffects(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const oldEtcd = findReleaseObjects(oldRelease).etcd
  const newEtcd = findReleaseObjects(newRelease).etcd
  if (getReleaseStore(newRelease) !== 'deployed-etcd' || !oldEtcd) return []
  const keepsQuorum = staysAvailable('etcd', oldEtcd, 'deployed-etcd')
  if (hasPodTemplateChanged(oldEtcd, newEtcd))
    return [createEtcdEffect(keepsQuorum ? 'etcd-rolling' : 'etcd-away')]
  // If we lack the templates of a chart version, we approximate it with another patch release. The real chart
  // may then have another etcd image.
  const areChartsExact = listApproximatedChartVersions(oldRelease, newRelease).length === 0
  if (areChartsExact) return []
  return [createEtcdEffect(keepsQuorum ? 'etcd-perhaps-rolling' : 'etcd-perhaps-away')]
}

function createEtcdEffect(effectId: EffectId): ChangeEffect {
  return createEffect(effectId, [], { affectedComponent: 'etcd' })
}
