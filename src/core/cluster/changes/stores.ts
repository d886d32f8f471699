import { parseDatabaseAddress } from '../topology/data-source.ts'
import { type DataLocation, findDataLocation } from '../topology/data-location.ts'
import { storeEnabledPaths } from '../topology/stores.ts'
import type { Store } from '../topology/topology.ts'
import { isMinorAtLeast } from '../../text/formats/minor.ts'
import type { Path } from '../../text/json.ts'
import { isSameJson, splitDottedPath, read } from '../../text/values/tree.ts'
import { type ChangeEffect, createEffect } from './effect.ts'
import {
  hasPodTemplateChanged,
  getChartMinorNumber,
  type RenderedRelease,
  readReleaseValue,
  findStoreWorkload,
} from './rendered-release.ts'

// Lists what a change does to the data of a running virtual cluster, if it selects another backing store
// (SQLite, etcd or an external database), another address of the store, or another volume. The control plane
// may have a record of the kind of store that it uses, and then refuses some changes of it.

const storeSection = 'controlPlane.backingStore'

/** The setting that makes embedded etcd copy the data of deployed etcd. */
export const etcdMigrationDottedPath = `${storeSection}.etcd.embedded.migrateFromDeployedEtcd`

const persistencePath = splitDottedPath('controlPlane.statefulSet.persistence')

/** The settings below `controlPlane.backingStore` that say where the data of each store is. */
const addressSettingsByStore: Readonly<Partial<Record<Store, readonly string[]>>> = {
  sqlite: ['database.embedded.dataSource'],
  'external-database': ['database.external.dataSource', 'database.external.connector'],
  'external-etcd': ['etcd.external.endpoint'],
}

/** Matches the options at the end of an address, such as `?cache=shared`. */
const addressOptionsPattern = /\?.*$/s
/** Matches the credentials in an address, such as `://user:password@`. */
const addressCredentialsPattern = /:\/\/.*@/s

/** From this chart minor on, a new installation no longer records which store it uses. */
const firstMinorWithoutStoreRecord = 33
const firstMinorRecordingDeployedEtcd = 25
const firstMinorAllowingMoveToDeployedEtcd = 25
const firstMinorAllowingMoveToDatabase = 24

/** With an empty store, these chart minors write the objects of the host cluster back into the store. */
const minorsRestoringHostObjects = { first: 21, last: 23 }

/** Lists what the change does to the stored data. */
export function listStoreChangeEffects(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const oldStore = getReleaseStore(oldRelease)
  const newStore = getReleaseStore(newRelease)
  if (oldStore === newStore)
    return [...listAddressEffects(oldRelease, newRelease), ...listDataVolumeEffects(oldRelease, newRelease)]

  const oldStoreSectionPath = storeEnabledPaths[oldStore].slice(0, -1)
  const paths = [storeEnabledPaths[newStore], oldStoreSectionPath, splitDottedPath(etcdMigrationDottedPath)]
  if (!isStoreChangeAllowed(oldRelease, newRelease))
    return listForbiddenStoreChangeEffects(oldRelease, newRelease, paths)
  if (isDeployedEtcdDataCopied(oldRelease, newRelease)) return [createEffect('store-copied', paths)]
  const isUnsupportedMigration = oldStore === 'sqlite' && newStore === 'embedded-etcd'
  if (isUnsupportedMigration) return [createEffect('store-copy-unsupported', paths)]
  return [createEmptyStoreEffect(newRelease, paths)]
}

export function getReleaseStore({ topology }: RenderedRelease): Store {
  return topology.store
}

/**
 * Checks whether embedded etcd copies the data of deployed etcd, which keeps running until the copy is
 * complete. Source: vcluster-docs migrate-etcd-backing-store.mdx.
 */
export function isDeployedEtcdDataCopied(oldRelease: RenderedRelease, newRelease: RenderedRelease): boolean {
  return (
    getReleaseStore(oldRelease) === 'deployed-etcd' &&
    getReleaseStore(newRelease) === 'embedded-etcd' &&
    readReleaseValue(newRelease, etcdMigrationDottedPath) === true
  )
}

/**
 * Returns the chart minor with which the virtual cluster was first installed, or null if it is unknown. If
 * the user has not stated it and a chart before 0.33 is running, the running minor is returned. That is close
 * enough, because it only matters whether the first installation was before 0.33.
 */
export function estimateFirstInstalledMinor(runningRelease: RenderedRelease): string | null {
  const isOldChartRunning = getChartMinorNumber(runningRelease) < firstMinorWithoutStoreRecord
  const estimatedMinor = isOldChartRunning ? runningRelease.catalog.minor : null
  return runningRelease.firstInstalledMinor ?? estimatedMinor
}

/**
 * Checks whether the new version accepts this change of the store, even if it does not copy the data. Source:
 * `ValidateStoreChanges` and, up to 0.23, `ValidateStoreAndDistroChanges` in config/config.go of
 * loft-sh/vcluster.
 */
function isStoreChangeAllowed(oldRelease: RenderedRelease, newRelease: RenderedRelease): boolean {
  const oldStore = getRecordedStore(oldRelease)
  const newStore = getRecordedStore(newRelease)
  if (oldStore === newStore) return true

  const newMinor = getChartMinorNumber(newRelease)
  const canMoveToEtcd = oldStore === 'sqlite' || oldStore === 'deployed-etcd' || oldStore === 'external-etcd'
  if (newStore === 'embedded-etcd') return canMoveToEtcd
  if (newStore === 'deployed-etcd') return canMoveToEtcd && newMinor >= firstMinorAllowingMoveToDeployedEtcd
  const isFromSqliteToDatabase = oldStore === 'sqlite' && newStore === 'external-database'
  return isFromSqliteToDatabase && newMinor >= firstMinorAllowingMoveToDatabase
}

/** Returns the store as the control plane records it. Old charts record deployed etcd as external etcd. */
function getRecordedStore(release: RenderedRelease): Store {
  const store = getReleaseStore(release)
  const isRecordedAsExternal =
    store === 'deployed-etcd' && getChartMinorNumber(release) < firstMinorRecordingDeployedEtcd
  return isRecordedAsExternal ? 'external-etcd' : store
}

/**
 * The control plane rejects a forbidden change of the store only if it has a record of its old store. Without
 * the record, it starts with an empty store. Source: pkg/setup/config/config.go of loft-sh/vcluster, which
 * since 0.33 updates the record but never creates it.
 */
function listForbiddenStoreChangeEffects(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
  paths: readonly Path[],
): readonly ChangeEffect[] {
  const firstInstalledMinor = estimateFirstInstalledMinor(oldRelease)
  const isRecordUncertain = firstInstalledMinor === null
  if (isRecordUncertain)
    return [createEffect('store-perhaps-unchecked', paths), createEmptyStoreEffect(newRelease, paths)]
  const hasStoreRecord = !isMinorAtLeast(firstInstalledMinor, `0.${firstMinorWithoutStoreRecord}`)
  if (hasStoreRecord) return [createEffect('store-refused', paths)]
  return [createEffect('store-unchecked', paths), createEmptyStoreEffect(newRelease, paths)]
}

/**
 * Creates the effect of starting with an empty store. A few charts bring old objects back from the host
 * cluster; all other charts delete the tenants' workloads (pkg/syncer of loft-sh/vcluster).
 */
function createEmptyStoreEffect(
  newRelease: RenderedRelease,
  paths: readonly Path[],
  details: Pick<ChangeEffect, 'fallbackSectionPath'> = {},
): ChangeEffect {
  const newMinor = getChartMinorNumber(newRelease)
  const doOldObjectsComeBack =
    newMinor >= minorsRestoringHostObjects.first && newMinor <= minorsRestoringHostObjects.last
  return createEffect(doOldObjectsComeBack ? 'tenant-scrambled' : 'tenant-emptied', paths, details)
}

/**
 * Reports a new address of the same kind of store. vCluster does not notice such a change, so if the store at
 * the new address is empty, all workloads are deleted.
 */
function listAddressEffects(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const addressSettings = addressSettingsByStore[getReleaseStore(newRelease)] ?? []
  const changedPaths = addressSettings
    .map((setting) => splitDottedPath(`${storeSection}.${setting}`))
    .filter((path) => readNormalisedAddress(oldRelease, path) !== readNormalisedAddress(newRelease, path))
  if (changedPaths.length === 0) return []
  const addressChangedEffect = createEffect('other-place', changedPaths)
  return [addressChangedEffect]
}

/** Reads a data source, endpoint or connector without its user, password and options. */
function readNormalisedAddress(release: RenderedRelease, path: Path): string {
  const address = read.string(release.effectiveValues, path)
  const databaseAddress = parseDatabaseAddress(address)
  if (databaseAddress) return JSON.stringify(databaseAddress)
  return address.replace(addressOptionsPattern, '').replace(addressCredentialsPattern, '://')
}

/**
 * Reports that the data is lost because its volume is added, removed or replaced, or because the pod with the
 * data is recreated.
 */
function listDataVolumeEffects(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const oldWorkload = findStoreWorkload(oldRelease)
  const newWorkload = findStoreWorkload(newRelease)
  if (!oldWorkload || !newWorkload) return []

  const oldLocation = findDataLocation(oldWorkload)
  const newLocation = findDataLocation(newWorkload)
  if (isSameVolume(oldLocation, newLocation)) {
    const isPodRecreated = hasPodTemplateChanged(oldWorkload, newWorkload)
    return isPodRecreated ? listRecreatedPodEffects(oldLocation, newLocation, newRelease) : []
  }
  // etcd remains a StatefulSet, whose claim templates are immutable. Kubernetes rejects such a change, so no
  // data is lost. The check of immutable fields reports the rejection.
  const isRejectedByKubernetes =
    getReleaseStore(newRelease) !== 'sqlite' &&
    !isSameJson(oldWorkload.claimTemplates, newWorkload.claimTemplates)
  return isRejectedByKubernetes ? [] : [createReplacedVolumeEffect(newRelease)]
}

/** Two hostPath volumes count as the same if they name the same directory, even on different nodes. */
function isSameVolume(oldLocation: DataLocation, newLocation: DataLocation): boolean {
  if (oldLocation.kind === 'hostPath' && newLocation.kind === 'hostPath')
    return oldLocation.path === newLocation.path
  return isSameJson(oldLocation, newLocation)
}

/**
 * A new pod with the same volume loses the data of an emptyDir, and of a hostPath if it may start on another
 * node.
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

/** Creates the effect of an empty store, with the paths of the settings that select the data volume. */
function createReplacedVolumeEffect(newRelease: RenderedRelease): ChangeEffect {
  if (getReleaseStore(newRelease) === 'deployed-etcd') {
    const etcdVolumePaths = ['extraArgs', 'persistence'].map((key) =>
      splitDottedPath(`${storeSection}.etcd.deploy.statefulSet.${key}`),
    )
    return createEmptyStoreEffect(newRelease, etcdVolumePaths)
  }
  const claimEnabledPath = [...persistencePath, 'volumeClaim', 'enabled']
  return createEmptyStoreEffect(newRelease, [claimEnabledPath], { fallbackSectionPath: persistencePath })
}
