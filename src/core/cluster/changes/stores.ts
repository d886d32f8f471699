import { databaseOf } from '../topology/data-source.ts'
import { dataLocationOf, isInControlPlane } from '../topology/data-location.ts'
import { distroOf } from '../topology/distro.ts'
import { quorum, storeSwitch } from '../topology/stores.ts'
import type { Store } from '../topology/topology.ts'
import { isAtLeast } from '../../text/formats/minor.ts'
import type { Path } from '../../text/json.ts'
import { equals, pathOf, read } from '../../text/values/tree.ts'
import { type ChangeEffect, effect } from './effect.ts'
import type { EffectName } from './effect-kinds.ts'
import {
  isRestarted,
  minorNumberOf,
  workloadsOfState,
  type State,
  stateValueAt,
  storeWorkloadOf,
  workloadReplicas,
} from './state.ts'

const section = 'controlPlane.backingStore'
export const storeOf = ({ topology }: State): Store => topology.store

const sectionOf = (store: Store): Path => storeSwitch[store].slice(0, -1)

/** The flag that makes embedded etcd copy the data of deployed etcd. */
export const migrationFlag = `${section}.etcd.embedded.migrateFromDeployedEtcd`

/** The store as the control plane records it. Before 0.25, it records deployed etcd as external. */
const recordedStore = (state: State): Store =>
  storeOf(state) === 'deployed-etcd' && minorNumberOf(state) < 25 ? 'external-etcd' : storeOf(state)

/**
 * Whether the new version accepts this change of the store, even if it does not copy the data. Source: `ValidateStoreChanges` and, up to
 * 0.23, `ValidateStoreAndDistroChanges` in config/config.go of loft-sh/vcluster.
 */
function isStoreChangeAllowed(before: State, after: State): boolean {
  const [from, to, minor] = [recordedStore(before), recordedStore(after), minorNumberOf(after)]
  const isLeft = from === 'sqlite' || from === 'deployed-etcd' || from === 'external-etcd'
  if (from === to) return true
  if (to === 'embedded-etcd') return isLeft
  if (to === 'deployed-etcd') return minor >= 25 && isLeft
  return to === 'external-database' && minor >= 24 && from === 'sqlite'
}

/** The minor version of the first installation. A chart before 0.33 was also installed before 0.33. Null if unknown. */
export const createdOf = (from: State): string | null =>
  from.created ?? (minorNumberOf(from) < 33 ? from.catalog.minor : null)

/**
 * Whether the control plane has recorded its store and therefore rejects others. Only installations before 0.33 have. Null if unknown.
 * Source: pkg/setup/config/config.go of loft-sh/vcluster, which since 0.33 updates the record but never creates it.
 */
function hasRecord(from: State): boolean | null {
  const created = createdOf(from)
  return created === null ? null : !isAtLeast(created, '0.33')
}

/**
 * With an empty store, 0.21 to 0.23 write the objects of the host back; all others delete the workloads (pkg/syncer of loft-sh/vcluster).
 */
const emptied = (to: State, paths: readonly Path[], within?: Path): ChangeEffect =>
  effect(minorNumberOf(to) >= 21 && minorNumberOf(to) <= 23 ? 'tenant-scrambled' : 'tenant-emptied', paths, {
    ...(within && { within }),
  })

/** Effects on the stored data. */
export function storeEffects(from: State, to: State): readonly ChangeEffect[] {
  const [was, is] = [storeOf(from), storeOf(to)]
  if (was === is) return [...otherPlace(from, to, is), ...fileEffects(from, to)]
  const paths = [storeSwitch[is], sectionOf(was), pathOf(migrationFlag)]
  if (!isStoreChangeAllowed(from, to)) {
    const isRecorded = hasRecord(from)
    if (isRecorded) return [effect('store-refused', paths)]
    const name = isRecorded === null ? 'store-perhaps-unchecked' : 'store-unchecked'
    return [effect(name, paths), emptied(to, paths)]
  }
  if (isCopied(from, to)) return [effect('store-copied', paths)]
  if (was === 'sqlite' && is === 'embedded-etcd') return [effect('store-copy-unsupported', paths)]
  return [emptied(to, paths)]
}

/**
 * Whether embedded etcd copies the data of deployed etcd, which keeps running until then. Source: vcluster-docs
 * migrate-etcd-backing-store.mdx.
 */
const isCopied = (from: State, to: State): boolean =>
  storeOf(from) === 'deployed-etcd' &&
  storeOf(to) === 'embedded-etcd' &&
  stateValueAt(to, migrationFlag) === true

/** The settings that locate the data of each store. */
const places: Readonly<Partial<Record<Store, readonly string[]>>> = {
  sqlite: ['database.embedded.dataSource'],
  'external-database': ['database.external.dataSource', 'database.external.connector'],
  'external-etcd': ['etcd.external.endpoint'],
}

/** Where a data source, endpoint or connector leads, without user, password and options. */
function placeOf(source: string): string {
  const database = databaseOf(source)
  return database ? JSON.stringify(database) : source.replace(/\?.*$/s, '').replace(/:\/\/.*@/s, '://')
}

/** vCluster does not notice a new address of the store. If that store is empty, all workloads are deleted. */
function otherPlace(from: State, to: State, store: Store): readonly ChangeEffect[] {
  const moved = (places[store] ?? [])
    .map((key) => `${section}.${key}`)
    .filter((path) => {
      const [before, after] = [from, to].map((state) => placeOf(read.text(state.effective, pathOf(path))))
      return before !== after
    })
  return moved.length > 0 ? [effect('other-place', moved.map(pathOf))] : []
}

const persistence = pathOf('controlPlane.statefulSet.persistence')

/** The data is lost if its volume is added, removed or replaced, or if it is in a pod that is recreated. */
function fileEffects(from: State, to: State): readonly ChangeEffect[] {
  const [before, after] = [storeWorkloadOf(from), storeWorkloadOf(to)]
  if (!before || !after) return []
  const [was, is] = [dataLocationOf(before), dataLocationOf(after)]
  if (was.kind === 'hostPath' && is.kind === 'hostPath' && was.path === is.path) {
    const isSameNode = is.node !== null && is.node === was.node
    return isRestarted(before, after) && !isSameNode ? [effect('data-left-on-node')] : []
  }
  if (equals(was, is)) return is.kind === 'emptyDir' && isRestarted(before, after) ? [emptied(to, [])] : []
  // etcd remains a StatefulSet, so Kubernetes rejects other claim templates.
  if (storeOf(to) !== 'sqlite' && !equals(before.claimTemplates, after.claimTemplates)) return []
  return storeOf(to) === 'deployed-etcd'
    ? [
        emptied(
          to,
          ['extraArgs', 'persistence'].map((key) => pathOf(`${section}.etcd.deploy.statefulSet.${key}`)),
        ),
      ]
    : [emptied(to, [[...persistence, 'volumeClaim', 'enabled']], persistence)]
}

export const distroOfState = (state: State): ReturnType<typeof distroOf> =>
  distroOf(state.effective, minorNumberOf(state))

/**
 * Only k3s can be converted, to k8s, since 0.25 and permanently. Without a local store, the control plane must recreate all pods. Sources:
 * pkg/k8s/migrate.go, `ValidateDistroChanges` in config/config.go of loft-sh/vcluster; vcluster-docs distro-migration.mdx.
 */
export function distroEffects(from: State, to: State): readonly ChangeEffect[] {
  const [was, is] = [distroOfState(from), distroOfState(to)]
  if (was === is) return []
  const paths = [is, was].map((distro) => pathOf(`controlPlane.distro.${distro}.enabled`))
  const isLate = minorNumberOf(to) >= 33
  if (was !== 'k3s' || minorNumberOf(to) < 25)
    return [effect(isLate ? 'distro-unchecked' : 'distro-refused', paths)]
  const isStateful = isInControlPlane(storeOf(to))
  return [
    effect(isLate ? 'distro-converted-late' : 'distro-converted', paths),
    ...(isStateful ? [] : [effect('tenant-pods-recreated', paths)]),
  ]
}

const replicas: readonly Path[] = [pathOf('controlPlane.statefulSet.highAvailability.replicas')]
const members: readonly Path[] = [
  pathOf('controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas'),
]

/** Effects of changing the number of control-plane replicas or deployed etcd members. */
export function memberEffects(from: State, to: State): readonly ChangeEffect[] {
  const [before, after] = [workloadsOfState(from), workloadsOfState(to)]
  const [was, is] = [workloadReplicas(before.controlPlane), workloadReplicas(after.controlPlane)]
  const isMoved = storeOf(from) !== storeOf(to)
  // Deployed etcd keeps running while its data is copied, with the replicas of the new values (chart/templates/etcd-statefulset.yaml).
  const isNeeded = (!isMoved && storeOf(to) === 'deployed-etcd') || isCopied(from, to)
  const name =
    isNeeded && after.etcd ? memberEffect(workloadReplicas(before.etcd), after.etcd.replicas) : null
  return [...replicaEffects(to, was, is, isMoved), ...(name ? [effect(name, members, { part: 'etcd' })] : [])]
}

/** SQLite is a file in one pod (pkg/config/validation.go of loft-sh/vcluster, since 0.21). Embedded etcd manages its members itself. */
function replicaEffects(to: State, was: number, is: number, isMoved: boolean): readonly ChangeEffect[] {
  const store = storeOf(to)
  if (store === 'sqlite' && is > 1) {
    const paths = isMoved ? [...replicas, storeSwitch[store]] : replicas
    return [effect(minorNumberOf(to) >= 21 ? 'replicas-refused' : 'stores-split', paths)]
  }
  if (is === 0 && was > 0) return [effect('paused', replicas)]
  if (was === 0 && is > 0) return [effect('resumed', replicas)]
  if (was === is || isMoved || store !== 'embedded-etcd') return []
  return [effect(is > was ? 'members-join' : 'members-leave', replicas)]
}

/**
 * The number of deployed members is fixed: each starts as part of a new cluster (`--initial-cluster-state=new` in
 * chart/templates/etcd-statefulset.yaml of loft-sh/vcluster), and nothing adds or removes members.
 */
function memberEffect(before: number, after: number): EffectName | null {
  if (before === after || before === 0) return null
  if (after > before)
    return after - before >= quorum(after) ? 'etcd-second-cluster' : 'etcd-members-never-join'
  return after >= quorum(before) ? 'etcd-dead-voters' : 'etcd-quorum-lost'
}
