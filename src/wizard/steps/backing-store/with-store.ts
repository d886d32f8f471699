import {
  getAtPath,
  isObject,
  type Json,
  type JsonObject,
  asList,
  mergeValuesFiles,
  type Path,
  type Store,
} from '../../../core/index.ts'
import { hasBudgets, withBudget, withoutBudgets } from '../high-availability/budgets.ts'
import { getDottedValue, withDottedValue } from '../../form/conditions.ts'
import { readStoreId, backingStores } from './stores.ts'
import { buildDeployedEtcd, buildSsdPersistence, type PresetInput } from '../start/preset-values.ts'
import { buildExternalEtcdParts } from '../start/with-your-own.ts'

// Rewrites the values when the user chooses another backing store. `withBackingStore` is the entry point. A
// starting point (or preset) is a ready-made configuration, which provides the defaults for the new store.

const controlPlanePath = 'controlPlane.statefulSet'
const etcdPath = 'controlPlane.backingStore.etcd.deploy.statefulSet'
const migrationPath = 'controlPlane.backingStore.etcd.embedded.migrateFromDeployedEtcd'
const replicasPath = `${controlPlanePath}.highAvailability.replicas`

/** The dotted path of the volume claim that holds the data of each store. An external store has none. */
export const dataClaimPaths: Readonly<Partial<Record<Store, string>>> = {
  sqlite: `${controlPlanePath}.persistence.volumeClaim`,
  'embedded-etcd': `${controlPlanePath}.persistence.volumeClaim`,
  'deployed-etcd': `${etcdPath}.persistence.volumeClaim`,
}
const claimKeys = ['size', 'storageClass', 'retentionPolicy']

/** Checks whether a setting moves with the data to the volume of another store. */
export const isClaimSetting = (path: Path): boolean =>
  path.at(-2) === 'volumeClaim' && claimKeys.includes(path.at(-1) ?? '')

/** Copies size, storage class and retention policy from `sourceClaim` to the claim at `claimPath`. */
const withClaimSettings = (
  values: JsonObject,
  claimPath: string | undefined,
  sourceClaim: Json | undefined,
): JsonObject =>
  claimPath === undefined
    ? values
    : claimKeys.reduce(
        (result, key) =>
          withDottedValue(result, `${claimPath}.${key}`, getAtPath(sourceClaim ?? null, [key])),
        values,
      )

/**
 * Removes the settings of the old store's claim. If the data moves elsewhere, its `enabled: true` is removed
 * too.
 */
function withoutClaim(
  values: JsonObject,
  oldClaimPath: string | undefined,
  newClaimPath: string | undefined,
): JsonObject {
  const isOldClaimEnabled =
    oldClaimPath !== newClaimPath && getDottedValue(values, `${oldClaimPath}.enabled`) === true
  const newValues = isOldClaimEnabled ? withDottedValue(values, `${oldClaimPath}.enabled`, undefined) : values
  // Copying from an empty claim removes the settings.
  return withClaimSettings(newValues, oldClaimPath, {})
}

/** Returns the claim settings that a starting point would write. */
function buildDefaultClaim(hasSeveralReplicas: boolean, presetInput: PresetInput): Json | undefined {
  if (hasSeveralReplicas) return buildSsdPersistence('10Gi', presetInput)['volumeClaim']
  return presetInput.storageClass === null || presetInput.hasUsableDefaultStorageClass
    ? {}
    : { storageClass: presetInput.storageClass }
}

/** The names under which the starting points mount the certificates of an external store. */
const certificateVolumes: Readonly<Partial<Record<Store, string>>> = {
  'external-database': 'db-tls',
  'external-etcd': 'etcd-client',
}

const withoutCertificates = (values: JsonObject, store: Store): JsonObject =>
  ['addVolumes', 'addVolumeMounts'].reduce((result, key) => {
    const path = `${controlPlanePath}.persistence.${key}`
    const list = getDottedValue(result, path)
    if (!Array.isArray(list) || !certificateVolumes[store]) return result
    const otherItems = list.filter((item: Json) => getAtPath(item, ['name']) !== certificateVolumes[store])
    return withDottedValue(result, path, otherItems.length > 0 ? otherItems : undefined)
  }, values)

/** Mounts a client certificate, without which the control plane cannot reach an external etcd. */
function withClientCertificate(values: JsonObject, presetInput: PresetInput): JsonObject {
  const { persistence, backingStore } = buildExternalEtcdParts(presetInput)
  return Object.entries(persistence).reduce(
    (result, [key, newItems]) => {
      const path = `${controlPlanePath}.persistence.${key}`
      const list = getDottedValue(result, path)
      // Set-ups append their volumes, so this order does not depend on which came first.
      return withDottedValue(result, path, [...newItems, ...asList(list)])
    },
    mergeValuesFiles([withoutCertificates(values, 'external-etcd'), { controlPlane: { backingStore } }]),
  )
}

/** Scales the control plane down to one pod, which has no use for a disruption budget. */
const withOneReplica = (values: JsonObject): JsonObject =>
  withDottedValue(withoutBudgets(values), replicasPath, undefined)

/**
 * Adds three etcd members as in the starting point, with a disruption budget if the control plane has one.
 */
const withEtcdMembers = (values: JsonObject, presetInput: PresetInput): JsonObject =>
  withBudget(
    mergeValuesFiles([values, { controlPlane: { backingStore: buildDeployedEtcd(presetInput) } }]),
    'vcluster-etcd',
    hasBudgets(values),
  )

/** Lets the etcd members run on the nodes that were chosen for the control plane. */
const withControlPlaneScheduling = (values: JsonObject): JsonObject =>
  ['nodeSelector', 'tolerations', 'priorityClassName'].reduce(
    (result, key) =>
      withDottedValue(
        result,
        `${etcdPath}.scheduling.${key}`,
        getDottedValue(result, `${controlPlanePath}.scheduling.${key}`),
      ),
    values,
  )

/** Lets the control plane claim a volume for the data again, unless it uses an existing volume. */
export const withDataVolumeEnabled = (values: JsonObject): JsonObject =>
  getDottedValue(values, `${controlPlanePath}.persistence.dataVolume`) === undefined &&
  getDottedValue(values, `${dataClaimPaths.sqlite}.enabled`) === false
    ? withDottedValue(values, `${dataClaimPaths.sqlite}.enabled`, undefined)
    : values

/**
 * Switches the values to another store. Size, class and retention move with the data to its new volume, and
 * several replicas get a store that survives a failed node; SQLite gets one replica.
 */
export function withBackingStore(values: JsonObject, store: Store, presetInput: PresetInput): JsonObject {
  const oldStore = readStoreId(values)
  if (oldStore === store) return values
  const hasSeveralReplicas = Number(getDottedValue(values, replicasPath) ?? 1) > 1
  const oldClaimPath = dataClaimPaths[oldStore]
  const newClaimPath = dataClaimPaths[store]
  const claim = oldClaimPath
    ? getDottedValue(values, oldClaimPath)
    : buildDefaultClaim(hasSeveralReplicas, presetInput)

  // 1. Remove the settings of all other stores. With a leftover switch for the migration, embedded etcd would
  //    get an empty etcd to copy from.
  let newValues = withoutClaim(values, oldClaimPath, newClaimPath)
  const otherStorePaths = backingStores.filter(({ id }) => id !== store).map(({ path }) => path)
  for (const path of [migrationPath, ...otherStorePaths])
    newValues = withDottedValue(newValues, path, undefined)
  if (oldStore === 'deployed-etcd') {
    const keepsEtcdBudget = false
    newValues = withBudget(newValues, 'vcluster-etcd', keepsEtcdBudget)
  }
  newValues = withoutCertificates(newValues, oldStore)

  // 2. Turn on the new store. SQLite is the default, so its switch is not written.
  const switchPath = backingStores.find(({ id }) => id === store && id !== 'sqlite')?.enabled
  if (switchPath) newValues = withDottedValue(newValues, switchPath, true)
  else if (hasSeveralReplicas) newValues = withOneReplica(newValues)

  // 3. Add what the new store needs.
  if (store === 'external-etcd') return withClientCertificate(newValues, presetInput)
  if (store !== 'deployed-etcd')
    return withClaimSettings(newClaimPath ? withDataVolumeEnabled(newValues) : newValues, newClaimPath, claim)
  // During a migration to embedded etcd, the old etcd still has its settings.
  if (isObject(getDottedValue(values, etcdPath)))
    return oldClaimPath ? withClaimSettings(newValues, oldClaimPath, claim) : newValues
  if (hasSeveralReplicas) newValues = withEtcdMembers(newValues, presetInput)
  return withControlPlaneScheduling(withClaimSettings(newValues, newClaimPath, claim))
}
