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

// Lists what a change does to the data of a running virtual cluster. The change may select another backing
// store (SQLite, etcd or an external database), another address of the store, or another volume.
//
// When a chart before 0.33 installs a virtual cluster, the control plane records which kind of store it uses.
// At each start, the control plane compares this "store record" with the values, and refuses to switch
// between certain kinds. Without a store record, it accepts every switch.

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

/** From chart 0.33 on, a new installation no longer gets a store record. */
const storeRecordDroppedInMinor = 33

/** Lists what the change does to the stored data. */
export function listStoreChangeEffects(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
): readonly ChangeEffect[] {
  const oldStore = getReleaseStore(oldRelease)
  const newStore = getReleaseStore(newRelease)
  if (oldStore === newStore)
    return [...listAddressEffects(oldRelease, newRelease), ...listDataVolumeEffects(oldRelease, newRelease)]

  const causingPaths = listStoreSwitchPaths(oldStore, newStore)
  if (!isStoreChangeAllowed(oldRelease, newRelease))
    return listForbiddenStoreChangeEffects(oldRelease, newRelease, causingPaths)

  // The control plane starts with the new store. Only two kinds of switch copy the data, and vCluster does
  // not officially support the second.
  if (isDeployedEtcdDataCopied(oldRelease, newRelease)) return [createEffect('store-copied', causingPaths)]
  const isFromSqliteToEmbeddedEtcd = oldStore === 'sqlite' && newStore === 'embedded-etcd'
  if (isFromSqliteToEmbeddedEtcd) return [createEffect('store-copy-unsupported', causingPaths)]
  return [createEmptyStoreEffect(newRelease, causingPaths)]
}

/**
 * Lists the settings that cause a switch of the store. An effect names them, so that the user can revert
 * them.
 */
function listStoreSwitchPaths(oldStore: Store, newStore: Store): readonly Path[] {
  // Without its last key, a path such as `….etcd.deploy.enabled` covers all settings of that store.
  const oldStoreSectionPath = storeEnabledPaths[oldStore].slice(0, -1)
  return [storeEnabledPaths[newStore], oldStoreSectionPath, splitDottedPath(etcdMigrationDottedPath)]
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
 * Returns the chart minor with which the virtual cluster was first installed, such as `0.30`. Returns null if
 * the user has not stated it, and there is no useful estimate.
 */
export function estimateFirstInstalledMinor(runningRelease: RenderedRelease): string | null {
  // A cluster that still runs a chart before 0.33 was also installed with such a chart, so it has a store
  // record. The running minor is then a good enough estimate.
  const isOldChartRunning = getChartMinorNumber(runningRelease) < storeRecordDroppedInMinor
  const estimatedMinor = isOldChartRunning ? runningRelease.catalog.minor : null
  return runningRelease.firstInstalledMinor ?? estimatedMinor
}

// These numbers are chart minors: 25 stands for 0.25.
const deployedEtcdRecordedSinceMinor = 25
const moveToDeployedEtcdSinceMinor = 25
const moveToDatabaseSinceMinor = 24

/**
 * Checks whether a control plane with a store record still starts after this change of the store. That does
 * not mean that the data is copied. Source: `ValidateStoreChanges` and, up to 0.23,
 * `ValidateStoreAndDistroChanges` in config/config.go of loft-sh/vcluster.
 */
function isStoreChangeAllowed(oldRelease: RenderedRelease, newRelease: RenderedRelease): boolean {
  const oldStore = getRecordedStore(oldRelease)
  const newStore = getRecordedStore(newRelease)
  if (oldStore === newStore) return true

  const newMinor = getChartMinorNumber(newRelease)
  const isFromSqliteOrSeparateEtcd =
    oldStore === 'sqlite' || oldStore === 'deployed-etcd' || oldStore === 'external-etcd'
  if (newStore === 'embedded-etcd') return isFromSqliteOrSeparateEtcd
  if (newStore === 'deployed-etcd')
    return isFromSqliteOrSeparateEtcd && newMinor >= moveToDeployedEtcdSinceMinor
  const isFromSqliteToDatabase = oldStore === 'sqlite' && newStore === 'external-database'
  return isFromSqliteToDatabase && newMinor >= moveToDatabaseSinceMinor
}

/** Returns the store as the control plane records it. Old charts record deployed etcd as external etcd. */
function getRecordedStore(release: RenderedRelease): Store {
  const store = getReleaseStore(release)
  const isRecordedAsExternal =
    store === 'deployed-etcd' && getChartMinorNumber(release) < deployedEtcdRecordedSinceMinor
  return isRecordedAsExternal ? 'external-etcd' : store
}

/**
 * Lists the effects of a forbidden change of the store. With a store record, the control plane refuses to
 * start. Without one, the change goes unchecked, and the control plane starts with an empty store. Source:
 * pkg/setup/config/config.go of loft-sh/vcluster, which since 0.33 updates the record but never creates it.
 */
function listForbiddenStoreChangeEffects(
  oldRelease: RenderedRelease,
  newRelease: RenderedRelease,
  causingPaths: readonly Path[],
): readonly ChangeEffect[] {
  const firstInstalledMinor = estimateFirstInstalledMinor(oldRelease)
  const emptyStoreEffect = createEmptyStoreEffect(newRelease, causingPaths)
  const isRecordUncertain = firstInstalledMinor === null
  if (isRecordUncertain) return [createEffect('store-perhaps-unchecked', causingPaths), emptyStoreEffect]
  const hasStoreRecord = !isMinorAtLeast(firstInstalledMinor, `0.${storeRecordDroppedInMinor}`)
  if (hasStoreRecord) return [createEffect('store-refused', causingPaths)]
  return [createEffect('store-unchecked', causingPaths), emptyStoreEffect]
}

/** Charts 0.21 to 0.23 fill an empty store with the objects that were synced to the host cluster. */
const minorsRestoringHostObjects = { first: 21, last: 23 }

/**
 * Creates the effect of starting with an empty store. Most charts then delete all workloads
 * (`tenant-emptied`). A few charts bring old objects back from the host cluster instead (`tenant-scrambled`).
 * Source: pkg/syncer of loft-sh/vcluster.
 */
function createEmptyStoreEffect(
  newRelease: RenderedRelease,
  causingPaths: readonly Path[],
  details: Pick<ChangeEffect, 'fallbackSectionPath'> = {},
): ChangeEffect {
  const newMinor = getChartMinorNumber(newRelease)
  const doOldObjectsComeBack =
    newMinor >= minorsRestoringHostObjects.first && newMinor <= minorsRestoringHostObjects.last
  return createEffect(doOldObjectsComeBack ? 'tenant-scrambled' : 'tenant-emptied', causingPaths, details)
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
  // The volume differs. If the change is in the claim templates of a StatefulSet, Kubernetes rejects it, and
  // no data is lost. Another check reports that rejection. SQLite is an exception, because the chart can
  // replace its StatefulSet with a Deployment, or the other way round.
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
  // If the setting `volumeClaim.enabled` has not changed, the effect names the whole persistence section
  // instead.
  return createEmptyStoreEffect(newRelease, [claimEnabledPath], { fallbackSectionPath: persistencePath })
}
