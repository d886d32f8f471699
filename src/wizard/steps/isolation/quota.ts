import {
  equals,
  quotaShare,
  type Json,
  type JsonObject,
  asMap,
  nodePortsFor,
  type Path,
  quantityOf,
  set,
} from '../../../core/index.ts'
import { valueAt } from '../../form/conditions.ts'
import type { Lens, Outcome } from '../../form/step.ts'

export const quotaAmounts = 'policies.resourceQuota.quota'

/** The defaults of all charts, as far as the wizard calculates with them. */
export const usualQuota = {
  'requests.cpu': 10,
  'requests.memory': '20Gi',
  'requests.storage': '100Gi',
  'requests.ephemeral-storage': '60Gi',
  'limits.cpu': 20,
  'limits.memory': '40Gi',
  'limits.ephemeral-storage': '160Gi',
  'count/pods': 20,
  'count/services': 20,
  'count/endpoints': 40,
  'count/persistentvolumeclaims': 20,
  'services.loadbalancers': 1,
  'services.nodeports': 0,
} as const

export type QuotaKey = keyof typeof usualQuota

const isQuotaKey = (key: string): key is QuotaKey => Object.hasOwn(usualQuota, key)

const gibi = 2 ** 30
const amount = (value: Json | undefined): number => quantityOf(value) ?? 0
const usual = (key: QuotaKey): number => amount(usualQuota[key])

/** Rounds up to whole units or Gi. */
const written = (key: QuotaKey, total: number): Json =>
  typeof usualQuota[key] === 'number' ? Math.ceil(total) : `${Math.ceil(total / gibi)}Gi`

/** Defaults that would run out before a raised number does, so they grow with it. Each pod gets default limits and ephemeral storage. */
function followers(own: JsonObject): ReadonlyMap<QuotaKey, Json | undefined> {
  const growth = (key: QuotaKey): number => amount(own[key]) / usual(key)
  const pods = growth('count/pods')
  const factors: readonly (readonly [QuotaKey, number])[] = [
    ['limits.cpu', Math.max(growth('requests.cpu'), pods)],
    // The default limit of 512Mi fits 80 times.
    ['limits.memory', Math.max(growth('requests.memory'), pods / 4)],
    ['requests.ephemeral-storage', pods],
    ['limits.ephemeral-storage', pods],
    ['count/services', pods],
    ['count/endpoints', pods],
  ]
  return new Map(
    factors.map(([key, factor]) => [key, factor > 1 ? written(key, factor * usual(key)) : undefined]),
  )
}

/** Sets one number. Followers that the user chose stay, unless one is a limit below its new request. */
function withAmount(own: JsonObject, key: QuotaKey, value: Json | undefined): JsonObject {
  const next: Record<string, Json> = { ...own }
  const put = (name: string, part: Json | undefined): void => {
    if (part === undefined) delete next[name]
    else next[name] = part
  }
  put(key, value)
  const before = followers(own)
  for (const [name, part] of followers(next)) {
    const configured = own[name]
    const isBelow =
      name === key.replace(/^requests\./, 'limits.') &&
      configured !== null &&
      amount(configured) < amount(value)
    if (configured === undefined || equals(configured, before.get(name)) || isBelow) put(name, part)
  }
  return next
}

/** One number of the quota, whose key contains dots or slashes. */
export const quotaAmount = (key: QuotaKey): Lens => ({
  name: key,
  usual: usualQuota[key],
  type: 'string',
  read: (quota) => asMap(quota)[key] ?? undefined,
  write: (quota, part) => {
    const value = typeof part === 'string' && /^\d{1,15}$/.test(part) ? Number(part) : part
    const next = withAmount(asMap(quota), key, value)
    return Object.keys(next).length > 0 ? next : undefined
  },
})

/** What the pods and volumes of the virtual cluster itself take of the quota. */
export const ownShare = ({ config, view }: Outcome): ReadonlyMap<string, number> =>
  quotaShare(
    view.manifests.flatMap(({ object }) => (object ? [object] : [])),
    view.effective,
    config.release.namespace,
  )

/** If all nodes are visible, each gets a Service on the host, through which the API server reaches its kubelet. */
export function nodeShare(values: JsonObject, nodes: number | null): ReadonlyMap<QuotaKey, number> {
  const hasServices =
    valueAt(values, 'sync.fromHost.nodes.enabled') === true &&
    valueAt(values, 'sync.fromHost.nodes.selector.all') === true &&
    valueAt(values, 'networking.advanced.proxyKubelets.byIP') !== false
  const keys = hasServices && nodes !== null ? (['count/services', 'count/endpoints'] as const) : []
  return new Map(keys.map((key) => [key, nodes ?? 0]))
}

/**
 * The node ports of the API, and of the load balancers that the quota allows. Those of EKS and AKS send their traffic or their health probes
 * there, so it is no way out to allocate none.
 */
export function portShare(values: JsonObject): ReadonlyMap<QuotaKey, number> {
  const key = 'services.loadbalancers'
  const balancers = quantityOf(asMap(valueAt(values, quotaAmounts))[key]) ?? usual(key)
  return new Map([['services.nodeports', nodePortsFor(values, balancers)]])
}

/** Adds a share on top of the default wherever it would leave tenants little of that. */
export const roomFor = (share: ReadonlyMap<string, number>): JsonObject =>
  [...share].reduce<JsonObject>(
    (all, [key, taken]) =>
      isQuotaKey(key) && taken > 0.7 * usual(key)
        ? set(all, [...quotaAmounts.split('.'), key], written(key, usual(key) + taken))
        : all,
    {},
  )

const etcd = 'controlPlane.backingStore.etcd.deploy'

/** Limits for the control plane and etcd, which would otherwise get those that are meant for workloads. A limit that is set is among them only if it has the same value and `isOurs`. */
export function ownLimits(values: JsonObject, isOurs: (path: Path) => boolean = () => false): JsonObject {
  const ofEtcd = [
    [`${etcd}.statefulSet`, 'cpu', '1'],
    [`${etcd}.statefulSet`, 'memory', '2Gi'],
  ] as const
  const wanted = [
    ['controlPlane.statefulSet', 'cpu', '1'] as const,
    ...(valueAt(values, `${etcd}.enabled`) === true ? ofEtcd : []),
  ]
  return wanted.reduce<JsonObject>((all, [pod, resource, least]) => {
    const path = `${pod}.resources.limits.${resource}`
    const request = valueAt(values, `${pod}.resources.requests.${resource}`) ?? least
    const limit = amount(request) > amount(least) ? request : least
    const own = valueAt(values, path)
    return own === undefined || (own === limit && isOurs(path.split('.')))
      ? set(all, path.split('.'), limit)
      : all
  }, {})
}
