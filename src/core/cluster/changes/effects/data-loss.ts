import { type DataLocation, findDataLocation } from '../../topology/data-location.ts'
import type { Path } from '../../../text/json.ts'
import { isSameJson, read, splitDottedPath } from '../../../text/values/tree.ts'
import { type ChangeEffect, createEffect } from '../effect.ts'
import {
  hasPodTemplateChanged,
  getChartMinorNumber,
  type RenderedRelease,
  findStoreWorkload,
} from '../rendered-release.ts'

// Describes what happens when a virtual cluster starts with an empty backing store, and finds the changes of
// a volume that lead to an empty store.

/**
 * Creates the effect of starting with an empty store. Source: pkg/syncer of loft-sh/vcluster.
 * @param causingPaths the settings that the user can revert to avoid the effect
 */
export function createEmptyStoreEffect(
  newRelease: RenderedRelease,
  causingPaths: readonly Path[],
  details: Pick<ChangeEffect, 'fallbackSectionPath'> = {},
): ChangeEffect {
  // Charts 0.21 to 0.23 fill the empty store with the old objects that were synced to the host cluster.
  const minorNumber = getChartMinorNumber(newRelease)
  if (minorNumber >= 21 && minorNumber <= 23) return createEffect('tenant-scrambled', causingPaths, details)
  // All other charts delete the workloads.
  return createEffect('tenant-emptied', causingPaths, details)
}

/**
 * Reports that the data is lost because its volume is added, removed or replaced, or because the pod with the
 * data is recreated. Both releases must use the same kind of store.
 */
export function listDataVolumeEffects(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  // The workload is the StatefulSet or Deployment that runs the store. An external store has no workload.
  const oldWorkload = findStoreWorkload(oldRelease)
  const newWorkload = findStoreWorkload(newRelease)
  if (!oldWorkload || !newWorkload) return []

  const oldLocation = findDataLocation(oldWorkload)
  const newLocation = findDataLocation(newWorkload)
  if (isSameVolume(oldLocation, newLocation)) {
    if (newLocation.kind === 'claim' && isClaimDeleted(newLocation.name, oldRelease, newRelease))
      return [createEffect('claim-removed', [splitDottedPath('experimental.deploy.host')])]
    const isPodRecreated = hasPodTemplateChanged(oldWorkload, newWorkload)
    return isPodRecreated ? listRecreatedPodEffects(oldLocation, newLocation, newRelease) : []
  }

  // With SQLite, another volume always counts as a loss. The chart may replace the whole StatefulSet with a
  // Deployment, or the other way round, and Kubernetes does not prevent that.
  if (newRelease.topology.store === 'sqlite') return [createReplacedVolumeEffect(newRelease)]

  // etcd stays in its StatefulSet. Kubernetes rejects any change to the claim templates of a StatefulSet, so
  // such a change loses no data. Another check reports the rejection.
  const haveClaimTemplatesChanged = !isSameJson(oldWorkload.claimTemplates, newWorkload.claimTemplates)
  return haveClaimTemplatesChanged ? [] : [createReplacedVolumeEffect(newRelease)]
}

/** The values can create a claim among their manifests for the host cluster. */
function isClaimDeleted(name: string, oldRelease: RenderedRelease, newRelease: RenderedRelease): boolean {
  const [oldClaim, newClaim] = [oldRelease, newRelease].map(({ manifests }) =>
    manifests.find(
      ({ object }) =>
        object?.['kind'] === 'PersistentVolumeClaim' && read.string(object, ['metadata', 'name']) === name,
    ),
  )
  if (!oldClaim || newClaim) return false
  return read.string(oldClaim.object, ['metadata', 'annotations', 'helm.sh/resource-policy']) !== 'keep'
}

/** Two hostPath volumes count as the same if they name the same directory, even on different nodes. */
export function isSameVolume(oldLocation: DataLocation, newLocation: DataLocation): boolean {
  if (oldLocation.kind === 'hostPath' && newLocation.kind === 'hostPath')
    return oldLocation.path === newLocation.path
  return isSameJson(oldLocation, newLocation)
}

/**
 * Lists the effects of recreating the pod with the same volume. An emptyDir loses its data. The data of a
 * hostPath stays behind if the pod starts on another node.
 */
function listRecreatedPodEffects(
  oldLocation: DataLocation,
  newLocation: DataLocation,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  if (oldLocation.kind === 'hostPath' && newLocation.kind === 'hostPath') {
    const isPinnedToSameNode =
      newLocation.pinnedNodeName !== null && newLocation.pinnedNodeName === oldLocation.pinnedNodeName
    return isPinnedToSameNode ? [] : [createEffect('data-left-on-node')]
  }
  return newLocation.kind === 'emptyDir' ? [createEmptyStoreEffect(newRelease, [])] : []
}

/** Creates the effect of an empty store, with the settings that select the data volume as its cause. */
function createReplacedVolumeEffect(newRelease: RenderedRelease): ChangeEffect {
  if (newRelease.topology.store === 'deployed-etcd') {
    const etcdVolumePaths = ['extraArgs', 'persistence'].map((key) =>
      splitDottedPath(`controlPlane.backingStore.etcd.deploy.statefulSet.${key}`),
    )
    return createEmptyStoreEffect(newRelease, etcdVolumePaths)
  }
  // The likeliest cause is `volumeClaim.enabled`. The fallback covers all other persistence settings.
  const persistencePath = splitDottedPath('controlPlane.statefulSet.persistence')
  const claimEnabledPath = [...persistencePath, 'volumeClaim', 'enabled']
  return createEmptyStoreEffect(newRelease, [claimEnabledPath], { fallbackSectionPath: persistencePath })
}
