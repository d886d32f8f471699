import {
  get,
  isObject,
  type Json,
  type JsonObject,
  listOf,
  mergeAll,
  type Path,
  type Store,
} from '../../../core/index.ts'
import { hasBudgets, withBudget, withoutBudgets } from '../high-availability/budgets.ts'
import { valueAt, withValue } from '../../form/conditions.ts'
import { storeIn, stores } from './stores.ts'
import { deployedEtcd, fastClaim, type PresetInput } from '../start/parts.ts'
import { externalEtcdParts } from '../start/with-your-own.ts'

const controlPlane = 'controlPlane.statefulSet'
const etcd = 'controlPlane.backingStore.etcd.deploy.statefulSet'
const migration = 'controlPlane.backingStore.etcd.embedded.migrateFromDeployedEtcd'
const replicas = `${controlPlane}.highAvailability.replicas`

/** The claim of the volume with the data. An external store has none. */
export const dataClaims: Readonly<Partial<Record<Store, string>>> = {
  sqlite: `${controlPlane}.persistence.volumeClaim`,
  'embedded-etcd': `${controlPlane}.persistence.volumeClaim`,
  'deployed-etcd': `${etcd}.persistence.volumeClaim`,
}
const claimKeys = ['size', 'storageClass', 'retentionPolicy']

/** Whether a setting follows the data to the volume of another store. */
export const isClaimSetting = (path: Path): boolean =>
  path.at(-2) === 'volumeClaim' && claimKeys.includes(path.at(-1) ?? '')

const withClaim = (values: JsonObject, claim: string | undefined, from: Json | undefined): JsonObject =>
  claim === undefined
    ? values
    : claimKeys.reduce((all, key) => withValue(all, `${claim}.${key}`, get(from ?? null, [key])), values)

/** A volume that was claimed only for the data goes with it. */
function withoutClaim(values: JsonObject, from: string | undefined, to: string | undefined): JsonObject {
  const isClaimed = from !== to && valueAt(values, `${from}.enabled`) === true
  return withClaim(isClaimed ? withValue(values, `${from}.enabled`, undefined) : values, from, {})
}

/** The claim that a starting point would write. */
function usualClaim(isRedundant: boolean, ground: PresetInput): Json | undefined {
  if (isRedundant) return fastClaim('10Gi', ground)['volumeClaim']
  return ground.storageClass === null || ground.hasUsableDefault ? {} : { storageClass: ground.storageClass }
}

/** The names under which the starting points mount the certificates of an external store. */
const certificateVolumes: Readonly<Partial<Record<Store, string>>> = {
  'external-database': 'db-tls',
  'external-etcd': 'etcd-client',
}

const withoutCertificates = (values: JsonObject, store: Store): JsonObject =>
  ['addVolumes', 'addVolumeMounts'].reduce((all, key) => {
    const path = `${controlPlane}.persistence.${key}`
    const list = valueAt(all, path)
    if (!Array.isArray(list) || !certificateVolumes[store]) return all
    const others = list.filter((one: Json) => get(one, ['name']) !== certificateVolumes[store])
    return withValue(all, path, others.length > 0 ? others : undefined)
  }, values)

/** The control plane reaches an external etcd only with a client certificate. */
function withClientCertificate(values: JsonObject, ground: PresetInput): JsonObject {
  const { persistence, backingStore } = externalEtcdParts(ground)
  return Object.entries(persistence).reduce(
    (all, [key, added]) => {
      const path = `${controlPlane}.persistence.${key}`
      const list = valueAt(all, path)
      // Set-ups append their volumes, so this order does not depend on which came first.
      return withValue(all, path, [...added, ...listOf(list)])
    },
    mergeAll([withoutCertificates(values, 'external-etcd'), { controlPlane: { backingStore } }]),
  )
}

/** One pod has no use for a disruption budget. */
const withOneReplica = (values: JsonObject): JsonObject =>
  withValue(withoutBudgets(values), replicas, undefined)

/** Three members as the starting point has them, with a disruption budget if the control plane has one. */
const withMembers = (values: JsonObject, ground: PresetInput): JsonObject =>
  withBudget(
    mergeAll([values, { controlPlane: { backingStore: deployedEtcd(ground) } }]),
    'vcluster-etcd',
    hasBudgets(values),
  )

/** The members run on the nodes that were chosen for the control plane. */
const onSameNodes = (values: JsonObject): JsonObject =>
  ['nodeSelector', 'tolerations', 'priorityClassName'].reduce(
    (all, key) =>
      withValue(all, `${etcd}.scheduling.${key}`, valueAt(all, `${controlPlane}.scheduling.${key}`)),
    values,
  )

/** The data needs a volume in the control plane, unless it has an existing one. */
export const withOwnVolume = (values: JsonObject): JsonObject =>
  valueAt(values, `${controlPlane}.persistence.dataVolume`) === undefined &&
  valueAt(values, `${dataClaims.sqlite}.enabled`) === false
    ? withValue(values, `${dataClaims.sqlite}.enabled`, undefined)
    : values

/**
 * The values for another store. Size, class and retention follow the data to its new volume, and several replicas get a store that survives
 * a failed node; SQLite gets one replica.
 */
export function withStore(values: JsonObject, store: Store, ground: PresetInput): JsonObject {
  const old = storeIn(values)
  if (old === store) return values
  const isRedundant = Number(valueAt(values, replicas) ?? 1) > 1
  const [from, to] = [dataClaims[old], dataClaims[store]]
  const claim = from ? valueAt(values, from) : usualClaim(isRedundant, ground)
  // With a leftover switch for the migration, embedded etcd would get an empty etcd to copy from.
  const cleared = [migration, ...stores.filter(({ id }) => id !== store).map(({ path }) => path)].reduce(
    (all, path) => withValue(all, path, undefined),
    withoutClaim(values, from, to),
  )
  const rest = withoutCertificates(
    old === 'deployed-etcd' ? withBudget(cleared, 'vcluster-etcd', false) : cleared,
    old,
  )
  const enabled = stores.find(({ id }) => id === store && id !== 'sqlite')?.enabled
  const next = enabled ? withValue(rest, enabled, true) : isRedundant ? withOneReplica(rest) : rest
  if (store === 'external-etcd') return withClientCertificate(next, ground)
  if (store !== 'deployed-etcd') return withClaim(to ? withOwnVolume(next) : next, to, claim)
  // During a migration to embedded etcd, the old etcd still has its settings.
  if (isObject(valueAt(values, etcd))) return from ? withClaim(next, from, claim) : next
  return onSameNodes(withClaim(isRedundant ? withMembers(next, ground) : next, to, claim))
}
