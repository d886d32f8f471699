import {
  isSameJson,
  computeQuotaUsage,
  type Json,
  type JsonObject,
  asMap,
  countNeededNodePorts,
  type Path,
  quantityToNumber,
  setAtPath,
} from '../../../core/index.ts'
import { getDottedValue } from '../../form/conditions.ts'
import type { Lens, ConfigWithView } from '../../form/step.ts'

// Calculates the amounts of the resource quota. The quota covers the whole namespace, so the virtual
// cluster's own pods, volumes and Services use a share of it, and tenants get the rest.

export const quotaAmountsPath = 'policies.resourceQuota.quota'

/**
 * The default amounts, which are the same in all charts. Only those that the wizard calculates with are
 * listed.
 */
export const defaultQuota = {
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

export type QuotaKey = keyof typeof defaultQuota

const isQuotaKey = (key: string): key is QuotaKey => Object.hasOwn(defaultQuota, key)

const bytesPerGi = 2 ** 30
const toNumber = (value: Json | undefined): number => quantityToNumber(value) ?? 0
const getDefaultAmount = (key: QuotaKey): number => toNumber(defaultQuota[key])

/** Rounds up to whole units or Gi. */
const formatAmount = (key: QuotaKey, total: number): Json =>
  typeof defaultQuota[key] === 'number' ? Math.ceil(total) : `${Math.ceil(total / bytesPerGi)}Gi`

/**
 * Returns the amounts that must grow when the user raises another one, because they would run out first. For
 * example, more pods need more Services, and each pod gets default limits and ephemeral storage. Undefined
 * means that the default is enough.
 */
function computeDependentAmounts(quota: JsonObject): ReadonlyMap<QuotaKey, Json | undefined> {
  const getGrowthFactor = (key: QuotaKey): number => toNumber(quota[key]) / getDefaultAmount(key)
  const podGrowth = getGrowthFactor('count/pods')
  const factors: readonly (readonly [QuotaKey, number])[] = [
    ['limits.cpu', Math.max(getGrowthFactor('requests.cpu'), podGrowth)],
    // The default memory limit of 512Mi fits into the quota 80 times, which is 4 times the default number of
    // pods.
    ['limits.memory', Math.max(getGrowthFactor('requests.memory'), podGrowth / 4)],
    ['requests.ephemeral-storage', podGrowth],
    ['limits.ephemeral-storage', podGrowth],
    ['count/services', podGrowth],
    ['count/endpoints', podGrowth],
  ]
  return new Map(
    factors.map(([key, factor]) => [
      key,
      factor > 1 ? formatAmount(key, factor * getDefaultAmount(key)) : undefined,
    ]),
  )
}

/**
 * Sets one amount, and updates those that depend on it. An amount that the user has set stays, unless it is a
 * limit below its new request.
 */
function withAmount(quota: JsonObject, key: QuotaKey, value: Json | undefined): JsonObject {
  const newQuota: Record<string, Json> = { ...quota }
  const setAmount = (name: string, newAmount: Json | undefined): void => {
    if (newAmount === undefined) delete newQuota[name]
    else newQuota[name] = newAmount
  }
  setAmount(key, value)
  const oldDependentAmounts = computeDependentAmounts(quota)
  for (const [name, newAmount] of computeDependentAmounts(newQuota)) {
    const currentAmount = quota[name]
    const isLimitBelowRequest =
      name === key.replace(/^requests\./, 'limits.') &&
      currentAmount !== null &&
      toNumber(currentAmount) < toNumber(value)
    const isCalculatedByWizard =
      currentAmount === undefined || isSameJson(currentAmount, oldDependentAmounts.get(name))
    if (isCalculatedByWizard || isLimitBelowRequest) setAmount(name, newAmount)
  }
  return newQuota
}

/**
 * Lets a field edit one amount of the quota. Its key contains dots or slashes, so it cannot be part of a
 * dotted path.
 */
export const buildQuotaAmountLens = (key: QuotaKey): Lens => ({
  partName: key,
  defaultValue: defaultQuota[key],
  type: 'string',
  read: (quota) => asMap(quota)[key] ?? undefined,
  write: (quota, newAmount) => {
    // A whole number is written as a number. With up to 15 digits, that is exact.
    const value =
      typeof newAmount === 'string' && /^\d{1,15}$/.test(newAmount) ? Number(newAmount) : newAmount
    const newQuota = withAmount(asMap(quota), key, value)
    return Object.keys(newQuota).length > 0 ? newQuota : undefined
  },
})

/** Returns how much of the quota the virtual cluster's own pods and volumes use. */
export const computeControlPlaneShare = ({ config, view }: ConfigWithView): ReadonlyMap<string, number> =>
  computeQuotaUsage(
    view.manifests.flatMap(({ object }) => (object ? [object] : [])),
    view.effective,
    config.release.namespace,
  )

/**
 * Returns how many Services the nodes use. If all nodes are visible, each gets a Service on the host, through
 * which the API server reaches its kubelet.
 */
export function computeNodeServiceShare(
  values: JsonObject,
  nodes: number | null,
): ReadonlyMap<QuotaKey, number> {
  const hasServices =
    getDottedValue(values, 'sync.fromHost.nodes.enabled') === true &&
    getDottedValue(values, 'sync.fromHost.nodes.selector.all') === true &&
    getDottedValue(values, 'networking.advanced.proxyKubelets.byIP') !== false
  const keys = hasServices && nodes !== null ? (['count/services', 'count/endpoints'] as const) : []
  return new Map(keys.map((key) => [key, nodes ?? 0]))
}

/**
 * Returns the number of node ports for the API and for the load balancers that the quota allows. The load
 * balancers of EKS and AKS send their traffic or their health probes to node ports, so they cannot do without
 * them.
 */
export function computeNodePortShare(values: JsonObject): ReadonlyMap<QuotaKey, number> {
  const key = 'services.loadbalancers'
  const loadBalancerCount =
    quantityToNumber(asMap(getDottedValue(values, quotaAmountsPath))[key]) ?? getDefaultAmount(key)
  return new Map([['services.nodeports', countNeededNodePorts(values, loadBalancerCount)]])
}

/** The quota for the requests of a resource, each with the quota for its limits. */
const limitKeyByRequestKey = [
  ['requests.cpu', 'limits.cpu'],
  ['requests.memory', 'limits.memory'],
  ['requests.ephemeral-storage', 'limits.ephemeral-storage'],
] as const

/**
 * Returns the values that raise the quota by the virtual cluster's own share, for each amount of which it
 * uses more than 70%. The quota for limits never stays below that for requests, because it would cap them.
 */
export function buildRaisedQuota(share: ReadonlyMap<string, number>): JsonObject {
  const maxShare = 0.7
  const raisedAmounts = new Map<QuotaKey, number>()
  for (const [key, usedAmount] of share) {
    if (isQuotaKey(key) && usedAmount > maxShare * getDefaultAmount(key))
      raisedAmounts.set(key, getDefaultAmount(key) + usedAmount)
  }
  for (const [requestKey, limitKey] of limitKeyByRequestKey) {
    const requestAmount = raisedAmounts.get(requestKey) ?? 0
    if (requestAmount > (raisedAmounts.get(limitKey) ?? getDefaultAmount(limitKey)))
      raisedAmounts.set(limitKey, requestAmount)
  }
  let values: JsonObject = {}
  for (const [key, amount] of raisedAmounts)
    values = setAtPath(values, [...quotaAmountsPath.split('.'), key], formatAmount(key, amount))
  return values
}

const etcd = 'controlPlane.backingStore.etcd.deploy'

/**
 * Returns CPU and memory limits for the control plane and etcd, which would otherwise get the default limits
 * that are meant for workloads. A limit that is already set is included only if it has the same value and the
 * wizard has set it.
 */
export function buildControlPlaneLimits(
  values: JsonObject,
  isSetByWizard: (path: Path) => boolean = () => false,
): JsonObject {
  const etcdMinimums = [
    [`${etcd}.statefulSet`, 'cpu', '1'],
    [`${etcd}.statefulSet`, 'memory', '2Gi'],
  ] as const
  const minimums = [
    ['controlPlane.statefulSet', 'cpu', '1'] as const,
    ...(getDottedValue(values, `${etcd}.enabled`) === true ? etcdMinimums : []),
  ]
  return minimums.reduce<JsonObject>((limits, [workloadPath, resource, minimum]) => {
    const path = `${workloadPath}.resources.limits.${resource}`
    const request = getDottedValue(values, `${workloadPath}.resources.requests.${resource}`) ?? minimum
    const limit = toNumber(request) > toNumber(minimum) ? request : minimum
    const currentLimit = getDottedValue(values, path)
    return currentLimit === undefined || (currentLimit === limit && isSetByWizard(path.split('.')))
      ? setAtPath(limits, path.split('.'), limit)
      : limits
  }, {})
}
