import {
  getAtPath,
  isObject,
  type Json,
  type JsonObject,
  asList,
  mergeValuesInOrder,
  type Path,
  type Store,
} from '../../../core/index.ts'
import {
  hasDisruptionBudgets,
  withBudgetManifest,
  withoutBudgetManifest,
  withoutDisruptionBudgets,
} from '../high-availability/budgets.ts'
import { getDottedValue, withDottedValue } from '../../form/conditions.ts'
import { readStoreId, backingStores } from './stores.ts'
import { buildDeployedEtcd, buildSsdPersistence, type PresetInput } from '../start/preset-values.ts'
import { buildExternalEtcdParts } from '../start/user-infrastructure-presets.ts'

// Rewrites the values when the user chooses another backing store. The "data claim" of a store is the volume
// claim that holds the store's data. The "claim settings" are its size, storage class and retention policy.
//
// 1. Remember the data claim of the old store.
// 2. Remove the settings of the old store, including its claim settings.
// 3. Set up the new store as the wizard's presets do, and write the remembered claim settings to its data
//    claim.

const statefulSetPath = 'controlPlane.statefulSet'
const etcdStatefulSetPath = 'controlPlane.backingStore.etcd.deploy.statefulSet'
const migrationPath = 'controlPlane.backingStore.etcd.embedded.migrateFromDeployedEtcd'
const replicasPath = `${statefulSetPath}.highAvailability.replicas`
const controlPlaneClaimPath = `${statefulSetPath}.persistence.volumeClaim`
const etcdClaimPath = `${etcdStatefulSetPath}.persistence.volumeClaim`

/** The dotted path of the data claim of each store. An external store has none. */
export const dataClaimPaths: Readonly<Partial<Record<Store, string>>> = {
  sqlite: controlPlaneClaimPath,
  'embedded-etcd': controlPlaneClaimPath,
  'deployed-etcd': etcdClaimPath,
}

/** The keys of the claim settings. */
const claimSettingKeys = ['size', 'storageClass', 'retentionPolicy']

/** The presets mount the certificates of an external store under these names. */
const certificateVolumeNames: Readonly<Partial<Record<Store, string>>> = {
  'external-database': 'db-tls',
  'external-etcd': 'etcd-client',
}

/** What setting up the new store needs to know about the state before the change. */
interface StoreChange {
  /** The path of the old store's data claim. Undefined if the old store was external. */
  readonly oldClaimPath: string | undefined
  /** The remembered data claim. If the old store was external, this is the claim that a preset would have. */
  readonly claimToCopy: Json | undefined
  /** Whether the control plane had several replicas. */
  readonly hadSeveralReplicas: boolean
  /**
   * Whether the values had settings for a deployed etcd, although another store was in use. That is the case
   * during a migration from deployed to embedded etcd.
   */
  readonly hadEtcdSettings: boolean
  readonly presetInput: PresetInput
}

/**
 * Switches the values to another store. The size, storage class and retention policy move with the data to
 * its new volume. If the control plane has several replicas, a deployed etcd gets three members, and SQLite
 * reduces the replicas to one.
 */
export function withBackingStore(values: JsonObject, store: Store, presetInput: PresetInput): JsonObject {
  const oldStore = readStoreId(values)
  if (oldStore === store) return values
  const oldClaimPath = dataClaimPaths[oldStore]
  const change: StoreChange = {
    oldClaimPath,
    claimToCopy: oldClaimPath ? getDottedValue(values, oldClaimPath) : buildPresetClaim(values, presetInput),
    hadSeveralReplicas: hasSeveralReplicas(values),
    hadEtcdSettings: isObject(getDottedValue(values, etcdStatefulSetPath)),
    presetInput,
  }
  return setUpStore(withoutOtherStores(values, oldStore, store), store, change)
}

/** Checks whether a setting moves with the data to the volume of another store. */
export const isDataClaimSetting = (path: Path): boolean =>
  path.at(-2) === 'volumeClaim' && claimSettingKeys.includes(path.at(-1) ?? '')

/**
 * Lets the control plane have a volume claim, by removing `volumeClaim.enabled: false`. Changes nothing if
 * the control plane uses an existing volume instead of a claim.
 */
export function withDataClaimAllowed(values: JsonObject): JsonObject {
  const enabledPath = `${controlPlaneClaimPath}.enabled`
  const usesExistingVolume = getDottedValue(values, `${statefulSetPath}.persistence.dataVolume`) !== undefined
  const isClaimDisabled = getDottedValue(values, enabledPath) === false
  return isClaimDisabled && !usesExistingVolume ? withDottedValue(values, enabledPath, undefined) : values
}

function hasSeveralReplicas(values: JsonObject): boolean {
  return Number(getDottedValue(values, replicasPath) ?? 1) > 1
}

/**
 * Builds the volume claim that a preset would have: SSDs for several replicas, and otherwise a storage class
 * only if the default class is not usable.
 */
function buildPresetClaim(values: JsonObject, presetInput: PresetInput): Json | undefined {
  if (hasSeveralReplicas(values)) return buildSsdPersistence('10Gi', presetInput)['volumeClaim']
  const { storageClass, hasUsableDefaultStorageClass } = presetInput
  return storageClass === null || hasUsableDefaultStorageClass ? {} : { storageClass }
}

/** Removes the settings of every store but the new one, and what was added elsewhere for the old store. */
function withoutOtherStores(values: JsonObject, oldStore: Store, newStore: Store): JsonObject {
  let result = values
  const oldClaimPath = dataClaimPaths[oldStore]
  if (oldClaimPath) {
    // SQLite and embedded etcd use the same claim, so a switch between these two keeps the claim switched on.
    const isOldClaimStillUsed = oldClaimPath === dataClaimPaths[newStore]
    if (!isOldClaimStillUsed) result = stopForcingClaim(result, oldClaimPath)
    for (const key of claimSettingKeys) result = withDottedValue(result, `${oldClaimPath}.${key}`, undefined)
  }
  // Turn off a migration from deployed to embedded etcd. Otherwise, embedded etcd would copy from an empty
  // etcd.
  result = withDottedValue(result, migrationPath, undefined)
  for (const store of backingStores) {
    if (store.id !== newStore) result = withDottedValue(result, store.settingsPath, undefined)
  }
  if (oldStore === 'deployed-etcd') result = withoutBudgetManifest(result, 'vcluster-etcd')
  return withoutCertificates(result, oldStore)
}

/** Removes `enabled: true` from a claim, so that the chart default applies again. */
function stopForcingClaim(values: JsonObject, claimPath: string): JsonObject {
  const enabledPath = `${claimPath}.enabled`
  return getDottedValue(values, enabledPath) === true
    ? withDottedValue(values, enabledPath, undefined)
    : values
}

/** Removes the volume and the mount for the certificates of an external store. */
function withoutCertificates(values: JsonObject, store: Store): JsonObject {
  const volumeName = certificateVolumeNames[store]
  if (!volumeName) return values
  let result = values
  for (const key of ['addVolumes', 'addVolumeMounts']) {
    const path = `${statefulSetPath}.persistence.${key}`
    const items = getDottedValue(result, path)
    if (!Array.isArray(items)) continue
    const otherItems = items.filter((item: Json) => getAtPath(item, ['name']) !== volumeName)
    result = withDottedValue(result, path, otherItems.length > 0 ? otherItems : undefined)
  }
  return result
}

function setUpStore(values: JsonObject, store: Store, change: StoreChange): JsonObject {
  // SQLite is the default, so it need not be turned on.
  if (store === 'sqlite') return setUpSqlite(values, change)

  const valuesWithStore = withStoreEnabled(values, store)
  if (store === 'embedded-etcd') return storeDataInControlPlaneClaim(valuesWithStore, change.claimToCopy)
  if (store === 'deployed-etcd') {
    return change.hadEtcdSettings
      ? returnToExistingEtcd(valuesWithStore, change)
      : setUpNewEtcd(valuesWithStore, change)
  }
  if (store === 'external-etcd') return setUpExternalEtcd(valuesWithStore, change.presetInput)
  return valuesWithStore
}

function withStoreEnabled(values: JsonObject, storeId: Store): JsonObject {
  const store = backingStores.find(({ id }) => id === storeId)
  return store ? withDottedValue(values, store.enabledPath, true) : values
}

/** SQLite allows only one control-plane pod, which has no use for a disruption budget. */
function setUpSqlite(values: JsonObject, { hadSeveralReplicas, claimToCopy }: StoreChange): JsonObject {
  if (!hadSeveralReplicas) return storeDataInControlPlaneClaim(values, claimToCopy)
  const valuesWithOneReplica = withDottedValue(withoutDisruptionBudgets(values), replicasPath, undefined)
  return storeDataInControlPlaneClaim(valuesWithOneReplica, claimToCopy)
}

/**
 * Returns to a deployed etcd whose settings are still there, as when the user cancels a migration to embedded
 * etcd. That etcd keeps its own claim settings, so no claim settings move. But every switch of the store
 * first empties the old store's claim. This function fills that claim again.
 */
function returnToExistingEtcd(values: JsonObject, { oldClaimPath, claimToCopy }: StoreChange): JsonObject {
  return oldClaimPath ? copyClaimSettings(values, oldClaimPath, claimToCopy) : values
}

function setUpNewEtcd(
  values: JsonObject,
  { hadSeveralReplicas, claimToCopy, presetInput }: StoreChange,
): JsonObject {
  const valuesWithMembers = hadSeveralReplicas ? withEtcdMembers(values, presetInput) : values
  const valuesWithClaim = copyClaimSettings(valuesWithMembers, etcdClaimPath, claimToCopy)
  return copySchedulingToEtcd(valuesWithClaim)
}

/** Adds the preset's settings for an external etcd, and mounts the client certificate that it requires. */
function setUpExternalEtcd(values: JsonObject, presetInput: PresetInput): JsonObject {
  const { persistence, backingStore } = buildExternalEtcdParts(presetInput)
  // A certificate volume that is left from an earlier use of an external etcd must not appear twice.
  let result = withoutCertificates(values, 'external-etcd')
  result = mergeValuesInOrder([result, { controlPlane: { backingStore } }])
  for (const [key, certificateItems] of Object.entries(persistence)) {
    const path = `${statefulSetPath}.persistence.${key}`
    const otherItems = asList(getDottedValue(result, path))
    // Other features append their volumes. With the certificate in front, the list is the same whether the
    // user chose the store or such a feature first.
    result = withDottedValue(result, path, [...certificateItems, ...otherItems])
  }
  return result
}

/** Allows the control plane's volume claim, and copies the settings of `sourceClaim` to it. */
function storeDataInControlPlaneClaim(values: JsonObject, sourceClaim: Json | undefined): JsonObject {
  return copyClaimSettings(withDataClaimAllowed(values), controlPlaneClaimPath, sourceClaim)
}

/** Copies size, storage class and retention policy from `sourceClaim` to the claim at `claimPath`. */
function copyClaimSettings(values: JsonObject, claimPath: string, sourceClaim: Json | undefined): JsonObject {
  let result = values
  for (const key of claimSettingKeys) {
    result = withDottedValue(result, `${claimPath}.${key}`, getAtPath(sourceClaim ?? null, [key]))
  }
  return result
}

/** Adds three etcd members as in the preset, with a disruption budget if the values have budgets. */
function withEtcdMembers(values: JsonObject, presetInput: PresetInput): JsonObject {
  const etcdValues = { controlPlane: { backingStore: buildDeployedEtcd(presetInput) } }
  const valuesWithMembers = mergeValuesInOrder([values, etcdValues])
  return hasDisruptionBudgets(values)
    ? withBudgetManifest(valuesWithMembers, 'vcluster-etcd')
    : valuesWithMembers
}

/** Lets the etcd members run on the nodes that were chosen for the control plane. */
function copySchedulingToEtcd(values: JsonObject): JsonObject {
  let result = values
  for (const key of ['nodeSelector', 'tolerations', 'priorityClassName']) {
    const controlPlaneValue = getDottedValue(result, `${statefulSetPath}.scheduling.${key}`)
    result = withDottedValue(result, `${etcdStatefulSetPath}.scheduling.${key}`, controlPlaneValue)
  }
  return result
}
