import {
  isSameJson,
  computeQuotaUsage,
  type Json,
  type JsonObject,
  asMap,
  suggestNodePortQuota,
  quantityToNumber,
  setAtPath,
} from '../../../core/index.ts'
import { getDottedValue } from '../../form/conditions.ts'
import type { Lens, ConfigWithView } from '../../form/step.ts'

// Calculates the amounts of the resource quota. The quota covers the whole namespace, so the virtual
// cluster's own pods, volumes and Services use a part of it, and tenants get the rest.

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

const bytesPerGi = 2 ** 30

/** An amount is raised if the virtual cluster itself uses more than this fraction of its default. */
const maxOwnUsageFraction = 0.7

/**
 * The default memory limit of a container, 512Mi, fits 80 times into the default quota of 40Gi, but that
 * quota allows only 20 pods. So the number of pods can grow by this factor before the memory runs out.
 */
const memoryHeadroomFactor = 4

/** Matches a whole number that is small enough to be exact in JavaScript, such as `50`. */
const exactIntegerPattern = /^\d{1,15}$/

const limitKeyByRequestKey: ReadonlyMap<QuotaKey, QuotaKey> = new Map([
  ['requests.cpu', 'limits.cpu'],
  ['requests.memory', 'limits.memory'],
  ['requests.ephemeral-storage', 'limits.ephemeral-storage'],
])

/**
 * Lets a form field edit one amount of the quota. A dotted path cannot address an amount, because keys such
 * as `requests.cpu` contain dots or slashes.
 */
export const buildQuotaAmountLens = (key: QuotaKey): Lens => ({
  partName: key,
  defaultValue: defaultQuota[key],
  type: 'string',
  read: (quota) => asMap(quota)[key] ?? undefined,
  write: (quota, enteredAmount) => {
    const isInteger = typeof enteredAmount === 'string' && exactIntegerPattern.test(enteredAmount)
    const newQuota = withAmount(asMap(quota), key, isInteger ? Number(enteredAmount) : enteredAmount)
    return Object.keys(newQuota).length > 0 ? newQuota : undefined
  },
})

/** Returns the amounts of the quota that the virtual cluster's own pods and volumes use. */
export function computeOwnQuotaUsage({ config, view }: ConfigWithView): ReadonlyMap<string, number> {
  const renderedObjects = view.manifests.map(({ object }) => object).filter((object) => !!object)
  return computeQuotaUsage(renderedObjects, view.effectiveValues, config.release.namespace)
}

/**
 * Returns how many Services and Endpoints the nodes use. If all nodes are visible, each gets a Service on the
 * host, through which the API server reaches its kubelet.
 */
export function computeNodeServiceQuotaUsage(
  values: JsonObject,
  nodeCount: number | null,
): ReadonlyMap<QuotaKey, number> {
  const hasServicePerNode =
    getDottedValue(values, 'sync.fromHost.nodes.enabled') === true &&
    getDottedValue(values, 'sync.fromHost.nodes.selector.all') === true &&
    getDottedValue(values, 'networking.advanced.proxyKubelets.byIP') !== false
  if (!hasServicePerNode || nodeCount === null) return new Map()
  return new Map([
    ['count/services', nodeCount],
    ['count/endpoints', nodeCount],
  ])
}

/**
 * Returns the number of node ports for the API, and for the load balancers that the quota allows tenants. The
 * load balancers of EKS and AKS send their traffic or their health probes to node ports, so they cannot do
 * without them.
 */
export function computeNodePortQuotaUsage(values: JsonObject): ReadonlyMap<QuotaKey, number> {
  const quota = asMap(getDottedValue(values, quotaAmountsPath))
  const loadBalancerCount =
    quantityToNumber(quota['services.loadbalancers']) ?? getDefaultAmount('services.loadbalancers')
  return new Map([['services.nodeports', suggestNodePortQuota(values, loadBalancerCount)]])
}

/**
 * Returns the values that add the virtual cluster's own usage to each amount of which it uses more than 70%.
 * For example, a usage of 8 CPUs raises `requests.cpu` from 10 to 18.
 */
export function buildRaisedQuota(ownUsage: ReadonlyMap<string, number>): JsonObject {
  const raisedAmounts = new Map<QuotaKey, number>()
  for (const [key, usedAmount] of ownUsage) {
    if (!isQuotaKey(key)) continue
    const defaultAmount = getDefaultAmount(key)
    if (usedAmount > maxOwnUsageFraction * defaultAmount) raisedAmounts.set(key, defaultAmount + usedAmount)
  }
  // The quota for limits must not stay below that for requests, because it would cap them.
  for (const [requestKey, limitKey] of limitKeyByRequestKey) {
    const requestAmount = raisedAmounts.get(requestKey) ?? 0
    const limitAmount = raisedAmounts.get(limitKey) ?? getDefaultAmount(limitKey)
    if (requestAmount > limitAmount) raisedAmounts.set(limitKey, requestAmount)
  }
  let values: JsonObject = {}
  for (const [key, amount] of raisedAmounts) {
    values = setAtPath(values, [...quotaAmountsPath.split('.'), key], formatAmount(key, amount))
  }
  return values
}

/**
 * Sets one amount, or removes it if `changedAmount` is undefined, and updates the amounts that depend on it.
 * A dependent amount that the user has set stays, unless it is a limit below the changed request.
 */
function withAmount(oldQuota: JsonObject, changedKey: QuotaKey, changedAmount: Json | undefined): JsonObject {
  const newQuota: Record<string, Json> = { ...oldQuota }
  const setOrRemoveAmount = (key: QuotaKey, amount: Json | undefined): void => {
    if (amount === undefined) delete newQuota[key]
    else newQuota[key] = amount
  }
  setOrRemoveAmount(changedKey, changedAmount)

  const oldCalculatedAmounts = computeDependentAmounts(oldQuota)
  const newCalculatedAmounts = computeDependentAmounts(newQuota)
  for (const [key, calculatedAmount] of newCalculatedAmounts) {
    const storedAmount = oldQuota[key]
    const isSetByUser = storedAmount !== undefined && !isSameJson(storedAmount, oldCalculatedAmounts.get(key))
    const isLimitOfChangedRequest = key === limitKeyByRequestKey.get(changedKey)
    const wouldCapChangedRequest = isLimitOfChangedRequest && isLimitBelowRequest(storedAmount, changedAmount)
    if (!isSetByUser || wouldCapChangedRequest) setOrRemoveAmount(key, calculatedAmount)
  }
  return newQuota
}

function isLimitBelowRequest(limit: Json | undefined, request: Json | undefined): boolean {
  // In Helm values, null removes a key from the chart's quota.
  const isUnlimited = limit === null
  return !isUnlimited && toNumberOrZero(limit) < toNumberOrZero(request)
}

/**
 * Returns the amounts that must grow when the user raises another one, because they would run out first. For
 * example, more pods need more Services, and each pod gets default limits and ephemeral storage. Undefined
 * means that the default is enough.
 */
function computeDependentAmounts(quota: JsonObject): ReadonlyMap<QuotaKey, Json | undefined> {
  // 60 pods instead of the default 20 give the factor 3. A key that is not set gives 0, and raises nothing.
  const getGrowthFactor = (key: QuotaKey): number => toNumberOrZero(quota[key]) / getDefaultAmount(key)
  const podGrowth = getGrowthFactor('count/pods')
  const factorByKey = new Map<QuotaKey, number>([
    ['limits.cpu', Math.max(getGrowthFactor('requests.cpu'), podGrowth)],
    ['limits.memory', Math.max(getGrowthFactor('requests.memory'), podGrowth / memoryHeadroomFactor)],
    ['requests.ephemeral-storage', podGrowth],
    ['limits.ephemeral-storage', podGrowth],
    ['count/services', podGrowth],
    ['count/endpoints', podGrowth],
  ])
  const amounts = new Map<QuotaKey, Json | undefined>()
  for (const [key, factor] of factorByKey) {
    amounts.set(key, factor > 1 ? formatAmount(key, factor * getDefaultAmount(key)) : undefined)
  }
  return amounts
}

/** Rounds up to a whole number, or to whole Gi for memory and storage. */
function formatAmount(key: QuotaKey, amount: number): Json {
  const isInBytes = typeof defaultQuota[key] === 'string'
  return isInBytes ? `${Math.ceil(amount / bytesPerGi)}Gi` : Math.ceil(amount)
}

function isQuotaKey(key: string): key is QuotaKey {
  return Object.hasOwn(defaultQuota, key)
}

function getDefaultAmount(key: QuotaKey): number {
  return toNumberOrZero(defaultQuota[key])
}

function toNumberOrZero(quantity: Json | undefined): number {
  return quantityToNumber(quantity) ?? 0
}
