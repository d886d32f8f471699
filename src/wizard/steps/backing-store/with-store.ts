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

// Rewrites the values when the user chooses another backing store. The new store gets the same settings as in
// the wizard's presets (ready-made configurations).

const statefulSetPath = 'controlPlane.statefulSet'
const etcdStatefulSetPath = 'controlPlane.backingStore.etcd.deploy.statefulSet'
const migrationPath = 'controlPlane.backingStore.etcd.embedded.migrateFromDeployedEtcd'
const replicasPath = `${statefulSetPath}.highAvailability.replicas`
const controlPlaneClaimPath = `${statefulSetPath}.persistence.volumeClaim`
const etcdClaimPath = `${etcdStatefulSetPath}.persistence.volumeClaim`

/** The dotted path of the volume claim that holds the data of each store. An external store has none. */
export const dataClaimPaths: Readonly<Partial<Record<Store, string>>> = {
  sqlite: controlPlaneClaimPath,
  'embedded-etcd': controlPlaneClaimPath,
  'deployed-etcd': etcdClaimPath,
}

/** The settings of a volume claim that move with the data to the claim of the new store. */
const movedClaimKeys = ['size', 'storageClass', 'retentionPolicy']

/** The presets mount the certificates of an external store under these names. */
const certificateVolumeNames: Readonly<Partial<Record<Store, string>>> = {
  'external-database': 'db-tls',
  'external-etcd': 'etcd-client',
}

/** What setting up the new store needs to know about the state before the change. */
interface StoreChange {
  /** The values before the settings of the old store were removed. */
  readonly originalValues: JsonObject
  /** Undefined if the old store was external. */
  readonly oldClaimPath: string | undefined
  /** The volume claim of the old store, or that of a preset if the old store was external. */
  readonly dataClaim: Json | undefined
  readonly presetInput: PresetInput
}

/**
 * Switches the values to another store. The size, storage class and retention policy move with the data to
 * its new volume. If the control plane has several replicas, a deployed etcd gets three members, and SQLite
 * reduces the replicas to one.
 */
export function withBackingStore(
  originalValues: JsonObject,
  store: Store,
  presetInput: PresetInput,
): JsonObject {
  const oldStore = readStoreId(originalValues)
  if (oldStore === store) return originalValues
  const oldClaimPath = dataClaimPaths[oldStore]
  const dataClaim = oldClaimPath
    ? getDottedValue(originalValues, oldClaimPath)
    : buildPresetClaim(originalValues, presetInput)
  const change = { originalValues, oldClaimPath, dataClaim, presetInput }
  const values = withoutOtherStores(originalValues, oldStore, store)
  // SQLite is the default, so it need not be turned on.
  if (store === 'sqlite') return setUpSqlite(values, change)

  const valuesWithStore = withStoreEnabled(values, store)
  if (store === 'embedded-etcd') return withControlPlaneClaim(valuesWithStore, dataClaim)
  if (store === 'deployed-etcd') return setUpDeployedEtcd(valuesWithStore, change)
  if (store === 'external-etcd') return setUpExternalEtcd(valuesWithStore, presetInput)
  return valuesWithStore
}

/** Checks whether a setting moves with the data to the volume of another store. */
export const isDataClaimSetting = (path: Path): boolean =>
  path.at(-2) === 'volumeClaim' && movedClaimKeys.includes(path.at(-1) ?? '')

/** Removes `volumeClaim.enabled: false` from the control plane, unless it uses an existing volume instead. */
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
function withoutOtherStores(originalValues: JsonObject, oldStore: Store, newStore: Store): JsonObject {
  let values = withoutOldClaim(originalValues, oldStore, newStore)
  // If the migration stayed on, embedded etcd would get an empty etcd to copy from.
  values = withDottedValue(values, migrationPath, undefined)
  for (const store of backingStores) {
    if (store.id !== newStore) values = withDottedValue(values, store.settingsPath, undefined)
  }
  if (oldStore === 'deployed-etcd') values = withoutBudgetManifest(values, 'vcluster-etcd')
  return withoutCertificates(values, oldStore)
}

/**
 * Removes the settings of the old store's claim. If the new store does not use the same claim, the claim's
 * `enabled: true` is removed too.
 */
function withoutOldClaim(originalValues: JsonObject, oldStore: Store, newStore: Store): JsonObject {
  const claimPath = dataClaimPaths[oldStore]
  if (claimPath === undefined) return originalValues
  const isDataLeaving = claimPath !== dataClaimPaths[newStore]
  const isClaimEnabled = getDottedValue(originalValues, `${claimPath}.enabled`) === true
  let values = originalValues
  if (isDataLeaving && isClaimEnabled) values = withDottedValue(values, `${claimPath}.enabled`, undefined)
  for (const key of movedClaimKeys) values = withDottedValue(values, `${claimPath}.${key}`, undefined)
  return values
}

/** Removes the volume and the mount for the certificates of an external store. */
function withoutCertificates(inputValues: JsonObject, store: Store): JsonObject {
  const volumeName = certificateVolumeNames[store]
  if (!volumeName) return inputValues
  let values = inputValues
  for (const key of ['addVolumes', 'addVolumeMounts']) {
    const path = `${statefulSetPath}.persistence.${key}`
    const items = getDottedValue(values, path)
    if (!Array.isArray(items)) continue
    const otherItems = items.filter((item: Json) => getAtPath(item, ['name']) !== volumeName)
    values = withDottedValue(values, path, otherItems.length > 0 ? otherItems : undefined)
  }
  return values
}

function withStoreEnabled(values: JsonObject, storeId: Store): JsonObject {
  const store = backingStores.find(({ id }) => id === storeId)
  return store ? withDottedValue(values, store.enabledPath, true) : values
}

/** SQLite allows only one control-plane pod, which has no use for a disruption budget. */
function setUpSqlite(values: JsonObject, { originalValues, dataClaim }: StoreChange): JsonObject {
  if (!hasSeveralReplicas(originalValues)) return withControlPlaneClaim(values, dataClaim)
  const valuesWithOneReplica = withDottedValue(withoutDisruptionBudgets(values), replicasPath, undefined)
  return withControlPlaneClaim(valuesWithOneReplica, dataClaim)
}

function setUpDeployedEtcd(values: JsonObject, change: StoreChange): JsonObject {
  const { originalValues, oldClaimPath, dataClaim, presetInput } = change
  // If the user goes back during a migration to embedded etcd, the deployed etcd still has settings of its
  // own, which must not be overwritten. The claim settings, which `withoutOldClaim` has removed, therefore
  // return to the old store's claim instead of moving to that of etcd.
  const isEtcdAlreadyConfigured = isObject(getDottedValue(originalValues, etcdStatefulSetPath))
  if (isEtcdAlreadyConfigured)
    return oldClaimPath ? withClaimSettings(values, oldClaimPath, dataClaim) : values

  const valuesWithMembers = hasSeveralReplicas(originalValues) ? withEtcdMembers(values, presetInput) : values
  const valuesWithClaim = withClaimSettings(valuesWithMembers, etcdClaimPath, dataClaim)
  return copySchedulingToEtcd(valuesWithClaim)
}

/** Adds the preset's settings for an external etcd, and mounts the client certificate that it requires. */
function setUpExternalEtcd(inputValues: JsonObject, presetInput: PresetInput): JsonObject {
  const { persistence, backingStore } = buildExternalEtcdParts(presetInput)
  // A certificate volume that is left from an earlier use of an external etcd must not appear twice.
  let values = withoutCertificates(inputValues, 'external-etcd')
  values = mergeValuesInOrder([values, { controlPlane: { backingStore } }])
  for (const [key, certificateItems] of Object.entries(persistence)) {
    const path = `${statefulSetPath}.persistence.${key}`
    const otherItems = asList(getDottedValue(values, path))
    // Other features append their volumes. With the certificate in front, the list is the same whether the
    // user chose the store or such a feature first.
    values = withDottedValue(values, path, [...certificateItems, ...otherItems])
  }
  return values
}

function withControlPlaneClaim(values: JsonObject, sourceClaim: Json | undefined): JsonObject {
  return withClaimSettings(withDataClaimAllowed(values), controlPlaneClaimPath, sourceClaim)
}

/** Copies size, storage class and retention policy from `sourceClaim` to the claim at `claimPath`. */
function withClaimSettings(
  inputValues: JsonObject,
  claimPath: string,
  sourceClaim: Json | undefined,
): JsonObject {
  let values = inputValues
  for (const key of movedClaimKeys) {
    values = withDottedValue(values, `${claimPath}.${key}`, getAtPath(sourceClaim ?? null, [key]))
  }
  return values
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
function copySchedulingToEtcd(inputValues: JsonObject): JsonObject {
  let values = inputValues
  for (const key of ['nodeSelector', 'tolerations', 'priorityClassName']) {
    const controlPlaneValue = getDottedValue(values, `${statefulSetPath}.scheduling.${key}`)
    values = withDottedValue(values, `${etcdStatefulSetPath}.scheduling.${key}`, controlPlaneValue)
  }
  return values
}
