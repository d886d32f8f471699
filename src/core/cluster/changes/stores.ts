import { parseDatabaseAddress } from '../topology/data-source.ts'
import { findDataLocation, isInControlPlane } from '../topology/data-location.ts'
import { resolveDistro } from '../topology/distro.ts'
import { computeQuorum, storeEnabledPaths } from '../topology/stores.ts'
import type { Store } from '../topology/topology.ts'
import { isAtLeast } from '../../text/formats/minor.ts'
import type { Path } from '../../text/json.ts'
import { isSameJson, splitDottedPath, read } from '../../text/values/tree.ts'
import { type ChangeEffect, createEffect } from './effect.ts'
import type { EffectName } from './effect-kinds.ts'
import {
  hasPodTemplateChanged,
  getChartMinorNumber,
  findReleaseObjects,
  type RenderedRelease,
  readReleaseValue,
  findStoreWorkload,
  countWorkloadReplicas,
} from './rendered-release.ts'

// Lists what a change does to the data of a running virtual cluster: another backing store (SQLite, etcd or
// an external database), another distribution, or another number of replicas. `from` is the running release,
// and `to` the new one.

const storeSection = 'controlPlane.backingStore'
export const getReleaseStore = ({ topology }: RenderedRelease): Store => topology.store

const getStoreSectionPath = (store: Store): Path => storeEnabledPaths[store].slice(0, -1)

/** The flag that makes embedded etcd copy the data of deployed etcd. */
export const etcdMigrationFlag = `${storeSection}.etcd.embedded.migrateFromDeployedEtcd`

/** The store as the control plane records it. Before 0.25, it records deployed etcd as external. */
const getRecordedStore = (state: RenderedRelease): Store =>
  getReleaseStore(state) === 'deployed-etcd' && getChartMinorNumber(state) < 25
    ? 'external-etcd'
    : getReleaseStore(state)

/**
 * Whether the new version accepts this change of the store, even if it does not copy the data. Source:
 * `ValidateStoreChanges` and, up to 0.23, `ValidateStoreAndDistroChanges` in config/config.go of
 * loft-sh/vcluster.
 */
function isStoreChangeAllowed(before: RenderedRelease, after: RenderedRelease): boolean {
  const [from, to, minor] = [getRecordedStore(before), getRecordedStore(after), getChartMinorNumber(after)]
  const canMigrateAway = from === 'sqlite' || from === 'deployed-etcd' || from === 'external-etcd'
  if (from === to) return true
  if (to === 'embedded-etcd') return canMigrateAway
  if (to === 'deployed-etcd') return minor >= 25 && canMigrateAway
  return to === 'external-database' && minor >= 24 && from === 'sqlite'
}

/**
 * Returns the chart minor version of the first installation, or null if it is unknown. If a chart before 0.33
 * is running, its version stands in, because the first installation was then also before 0.33.
 */
export const getFirstInstalledMinor = (from: RenderedRelease): string | null =>
  from.firstInstalledMinor ?? (getChartMinorNumber(from) < 33 ? from.catalog.minor : null)

/**
 * Whether the control plane has recorded its store and therefore rejects others. Only installations before
 * 0.33 have. Null if unknown.
 * Source: pkg/setup/config/config.go of loft-sh/vcluster, which since 0.33 updates the record but never
 * creates it.
 */
function hasRecordedStore(from: RenderedRelease): boolean | null {
  const created = getFirstInstalledMinor(from)
  return created === null ? null : !isAtLeast(created, '0.33')
}

/**
 * Creates the effect of starting with an empty store. Charts 0.21 to 0.23 write the objects of the host
 * cluster back; all others delete the workloads (pkg/syncer of loft-sh/vcluster).
 */
const createEmptyStoreEffect = (to: RenderedRelease, paths: readonly Path[], within?: Path): ChangeEffect =>
  createEffect(
    getChartMinorNumber(to) >= 21 && getChartMinorNumber(to) <= 23 ? 'tenant-scrambled' : 'tenant-emptied',
    paths,
    {
      ...(within && { fallbackSectionPath: within }),
    },
  )

/** Effects on the stored data. */
export function listStoreChangeEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const [oldStore, newStore] = [getReleaseStore(from), getReleaseStore(to)]
  if (oldStore === newStore)
    return [...listAddressEffects(from, to, newStore), ...listDataVolumeEffects(from, to)]
  const paths = [
    storeEnabledPaths[newStore],
    getStoreSectionPath(oldStore),
    splitDottedPath(etcdMigrationFlag),
  ]
  if (!isStoreChangeAllowed(from, to)) {
    const isRecorded = hasRecordedStore(from)
    if (isRecorded) return [createEffect('store-refused', paths)]
    const name = isRecorded === null ? 'store-perhaps-unchecked' : 'store-unchecked'
    return [createEffect(name, paths), createEmptyStoreEffect(to, paths)]
  }
  if (isCopied(from, to)) return [createEffect('store-copied', paths)]
  if (oldStore === 'sqlite' && newStore === 'embedded-etcd')
    return [createEffect('store-copy-unsupported', paths)]
  return [createEmptyStoreEffect(to, paths)]
}

/**
 * Whether embedded etcd copies the data of deployed etcd, which keeps running until then. Source:
 * vcluster-docs migrate-etcd-backing-store.mdx.
 */
const isCopied = (from: RenderedRelease, to: RenderedRelease): boolean =>
  getReleaseStore(from) === 'deployed-etcd' &&
  getReleaseStore(to) === 'embedded-etcd' &&
  readReleaseValue(to, etcdMigrationFlag) === true

/** The settings that locate the data of each store. */
const addressSettings: Readonly<Partial<Record<Store, readonly string[]>>> = {
  sqlite: ['database.embedded.dataSource'],
  'external-database': ['database.external.dataSource', 'database.external.connector'],
  'external-etcd': ['etcd.external.endpoint'],
}

/**
 * Reduces a data source, endpoint or connector to the place that it points at, without user, password and
 * options.
 */
function normaliseAddress(source: string): string {
  const database = parseDatabaseAddress(source)
  return database ? JSON.stringify(database) : source.replace(/\?.*$/s, '').replace(/:\/\/.*@/s, '://')
}

/** vCluster does not notice a new address of the store. If that store is empty, all workloads are deleted. */
function listAddressEffects(
  from: RenderedRelease,
  to: RenderedRelease,
  store: Store,
): readonly ChangeEffect[] {
  const changedPaths = (addressSettings[store] ?? [])
    .map((key) => `${storeSection}.${key}`)
    .filter((path) => {
      const [before, after] = [from, to].map((state) =>
        normaliseAddress(read.string(state.effective, splitDottedPath(path))),
      )
      return before !== after
    })
  return changedPaths.length > 0 ? [createEffect('other-place', changedPaths.map(splitDottedPath))] : []
}

const persistencePath = splitDottedPath('controlPlane.statefulSet.persistence')

/** The data is lost if its volume is added, removed or replaced, or if it is in a pod that is recreated. */
function listDataVolumeEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const [before, after] = [findStoreWorkload(from), findStoreWorkload(to)]
  if (!before || !after) return []
  const [oldLocation, newLocation] = [findDataLocation(before), findDataLocation(after)]
  if (
    oldLocation.kind === 'hostPath' &&
    newLocation.kind === 'hostPath' &&
    oldLocation.path === newLocation.path
  ) {
    const isSameNode = newLocation.node !== null && newLocation.node === oldLocation.node
    return hasPodTemplateChanged(before, after) && !isSameNode ? [createEffect('data-left-on-node')] : []
  }
  // If the location stays the same, only an emptyDir loses its data, in a restart.
  if (isSameJson(oldLocation, newLocation))
    return newLocation.kind === 'emptyDir' && hasPodTemplateChanged(before, after)
      ? [createEmptyStoreEffect(to, [])]
      : []
  // etcd remains a StatefulSet, so Kubernetes rejects other claim templates.
  if (getReleaseStore(to) !== 'sqlite' && !isSameJson(before.claimTemplates, after.claimTemplates)) return []
  if (getReleaseStore(to) === 'deployed-etcd') {
    const paths = ['extraArgs', 'persistence'].map((key) =>
      splitDottedPath(`${storeSection}.etcd.deploy.statefulSet.${key}`),
    )
    return [createEmptyStoreEffect(to, paths)]
  }
  return [createEmptyStoreEffect(to, [[...persistencePath, 'volumeClaim', 'enabled']], persistencePath)]
}

export const getReleaseDistro = (state: RenderedRelease): ReturnType<typeof resolveDistro> =>
  resolveDistro(state.effective, getChartMinorNumber(state))

/**
 * Only k3s can be converted, to k8s, since 0.25 and permanently. Without a local store, the control plane
 * must recreate all pods. Sources: pkg/k8s/migrate.go, `ValidateDistroChanges` in config/config.go of
 * loft-sh/vcluster; vcluster-docs distro-migration.mdx.
 */
export function listDistroChangeEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const [oldDistro, newDistro] = [getReleaseDistro(from), getReleaseDistro(to)]
  if (oldDistro === newDistro) return []
  const paths = [newDistro, oldDistro].map((distro) =>
    splitDottedPath(`controlPlane.distro.${distro}.enabled`),
  )
  // From 0.33 on, vCluster no longer rejects another distribution, and no longer supports the conversion.
  const isLate = getChartMinorNumber(to) >= 33
  if (oldDistro !== 'k3s' || getChartMinorNumber(to) < 25)
    return [createEffect(isLate ? 'distro-unchecked' : 'distro-refused', paths)]
  const isStateful = isInControlPlane(getReleaseStore(to))
  return [
    createEffect(isLate ? 'distro-converted-late' : 'distro-converted', paths),
    ...(isStateful ? [] : [createEffect('tenant-pods-recreated', paths)]),
  ]
}

const replicaPaths: readonly Path[] = [splitDottedPath('controlPlane.statefulSet.highAvailability.replicas')]
const etcdMemberPaths: readonly Path[] = [
  splitDottedPath('controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas'),
]

/** Effects of changing the number of control-plane replicas or deployed etcd members. */
export function listScalingEffects(from: RenderedRelease, to: RenderedRelease): readonly ChangeEffect[] {
  const [before, after] = [findReleaseObjects(from), findReleaseObjects(to)]
  const [oldReplicas, newReplicas] = [
    countWorkloadReplicas(before.controlPlane),
    countWorkloadReplicas(after.controlPlane),
  ]
  const isStoreChanged = getReleaseStore(from) !== getReleaseStore(to)
  // Deployed etcd keeps running while its data is copied, with the replicas of the new values
  // (chart/templates/etcd-statefulset.yaml).
  const usesDeployedEtcd = (!isStoreChanged && getReleaseStore(to) === 'deployed-etcd') || isCopied(from, to)
  const name =
    usesDeployedEtcd && after.etcd
      ? classifyEtcdScaling(countWorkloadReplicas(before.etcd), after.etcd.replicas)
      : null
  return [
    ...listReplicaEffects(to, oldReplicas, newReplicas, isStoreChanged),
    ...(name ? [createEffect(name, etcdMemberPaths, { affectedComponent: 'etcd' })] : []),
  ]
}

/**
 * SQLite is a file in one pod (pkg/config/validation.go of loft-sh/vcluster, since 0.21). Embedded etcd
 * manages its members itself.
 */
function listReplicaEffects(
  to: RenderedRelease,
  oldReplicas: number,
  newReplicas: number,
  isStoreChanged: boolean,
): readonly ChangeEffect[] {
  const store = getReleaseStore(to)
  if (store === 'sqlite' && newReplicas > 1) {
    const paths = isStoreChanged ? [...replicaPaths, storeEnabledPaths[store]] : replicaPaths
    return [createEffect(getChartMinorNumber(to) >= 21 ? 'replicas-refused' : 'stores-split', paths)]
  }
  if (newReplicas === 0 && oldReplicas > 0) return [createEffect('paused', replicaPaths)]
  if (oldReplicas === 0 && newReplicas > 0) return [createEffect('resumed', replicaPaths)]
  if (oldReplicas === newReplicas || isStoreChanged || store !== 'embedded-etcd') return []
  return [createEffect(newReplicas > oldReplicas ? 'members-join' : 'members-leave', replicaPaths)]
}

/**
 * The number of deployed members is fixed: each starts as part of a new cluster
 * (`--initial-cluster-state=new` in chart/templates/etcd-statefulset.yaml of loft-sh/vcluster), and nothing
 * adds or removes members.
 */
function classifyEtcdScaling(before: number, after: number): EffectName | null {
  if (before === after || before === 0) return null
  if (after > before)
    return after - before >= computeQuorum(after) ? 'etcd-second-cluster' : 'etcd-members-never-join'
  return after >= computeQuorum(before) ? 'etcd-dead-voters' : 'etcd-quorum-lost'
}
