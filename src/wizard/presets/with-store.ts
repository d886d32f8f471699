import {
  budgetManifest,
  get,
  isObject,
  type Json,
  type JsonArray,
  type JsonObject,
  mergeAll,
  type Path,
  set,
  type Store,
  unset,
} from '../../core/index.ts'
import { valueAt } from '../choices.ts'
import { storeIn, stores } from '../stores.ts'
import { deployedEtcd, fastClaim, type PresetInput } from './parts.ts'
import { externalEtcd } from './with-your-own.ts'

const controlPlane = 'controlPlane.statefulSet'
const etcd = 'controlPlane.backingStore.etcd.deploy.statefulSet'
const replicas = `${controlPlane}.highAvailability.replicas`
const hostManifests = 'experimental.deploy.host.manifestsTemplate'

const put = (values: JsonObject, dotted: string, value: Json | undefined): JsonObject =>
  value === undefined ? unset(values, dotted.split('.')) : set(values, dotted.split('.'), value)

/** The claim of the volume with the data. An external store has none. */
const dataClaims: Readonly<Partial<Record<Store, string>>> = {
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
    : claimKeys.reduce((all, key) => put(all, `${claim}.${key}`, get(from ?? null, [key])), values)

/** The claim that a starting point would write. */
function usualClaim(isRedundant: boolean, ground: PresetInput): Json | undefined {
  if (isRedundant) return fastClaim('10Gi', ground)['volumeClaim']
  return ground.storageClass === null || ground.hasUsableDefault ? {} : { storageClass: ground.storageClass }
}

/** Adds or removes a disruption budget as the starting points write it. Other host manifests stay. */
function withBudget(values: JsonObject, app: 'vcluster' | 'vcluster-etcd', isWanted: boolean): JsonObject {
  const text = valueAt(values, hostManifests) ?? ''
  if (typeof text !== 'string') return values
  const budget = budgetManifest(app)
  const others = text.split(/^---\n/m).filter((one) => one !== budget && one !== '')
  if (!isWanted && !text.includes(budget)) return values
  const all = isWanted ? [...others.map((one) => one.replace(/\n?$/, '\n')), budget] : others
  return put(values, hostManifests, all.join('---\n') || undefined)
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
    return put(all, path, others.length > 0 ? others : undefined)
  }, values)

/** The control plane reaches an external etcd only with a client certificate. */
function withClientCertificate(values: JsonObject, ground: PresetInput): JsonObject {
  const { persistence, backingStore } = externalEtcd(ground)
  return Object.entries(persistence).reduce(
    (all, [key, added]) => {
      const path = `${controlPlane}.persistence.${key}`
      const list = valueAt(all, path)
      return put(all, path, [...(Array.isArray(list) ? (list as JsonArray) : []), ...added])
    },
    mergeAll([withoutCertificates(values, 'external-etcd'), { controlPlane: { backingStore } }]),
  )
}

/** One pod has no use for a disruption budget. */
const withOneReplica = (values: JsonObject): JsonObject =>
  [replicas, 'controlPlane.advanced.podDisruptionBudget'].reduce(
    (all, path) => put(all, path, undefined),
    withBudget(values, 'vcluster', false),
  )

/** Three members as the starting point has them. Settings of etcd that the values have already are kept. */
const withMembers = (values: JsonObject, ground: PresetInput): JsonObject =>
  withBudget(
    mergeAll([values, { controlPlane: { backingStore: deployedEtcd(ground) } }]),
    'vcluster-etcd',
    true,
  )

/** The data needs a volume in the control plane, unless it has an existing one. */
const withOwnVolume = (values: JsonObject): JsonObject =>
  valueAt(values, `${controlPlane}.persistence.dataVolume`) === undefined &&
  valueAt(values, `${dataClaims.sqlite}.enabled`) === false
    ? put(values, `${dataClaims.sqlite}.enabled`, undefined)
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
  const claim = from ? valueAt(values, from) : usualClaim(isRedundant && store !== 'sqlite', ground)
  const keepsClaim = valueAt(values, `${dataClaims.sqlite}.enabled`) === true && from === dataClaims.sqlite
  const cleared = stores
    .filter(({ id }) => id !== store)
    .reduce((all, { path }) => put(all, path, undefined), keepsClaim ? values : withClaim(values, from, {}))
  const rest = withoutCertificates(
    old === 'deployed-etcd' ? withBudget(cleared, 'vcluster-etcd', false) : cleared,
    old,
  )
  const enabled = stores.find(({ id }) => id === store && id !== 'sqlite')?.enabled
  const next = enabled ? put(rest, enabled, true) : isRedundant ? withOneReplica(rest) : rest
  if (store === 'external-etcd') return withClientCertificate(next, ground)
  if (store !== 'deployed-etcd') return withClaim(to ? withOwnVolume(next) : next, to, claim)
  // During a migration to embedded etcd, the old etcd still has its settings.
  if (isObject(valueAt(values, etcd))) return from ? withClaim(next, from, claim) : next
  return withClaim(isRedundant ? withMembers(next, ground) : next, to, claim)
}
