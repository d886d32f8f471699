import {
  isSameJson,
  computeQuotaUsage,
  type Json,
  type JsonObject,
  asMap,
  suggestNodePortQuota,
  quantityToNumber,
  setAtPath,
  bytesPerGibibyte,
} from '../../../core/index.ts'
import { getDottedValue } from '../../form/conditions.ts'
import type { Lens, ConfigWithView } from '../../form/step.ts'

// Calculates the amounts of the resource quota, such as `requests.cpu: 10`. There are two calculations:
// - The quota covers the whole namespace, so the virtual cluster's own pods, volumes and Services use a part
//   of it. The `compute…Usage` functions measure such parts, and `buildRaisedQuota` makes room for them.
// - When the user raises one amount in the form, "dependent amounts" must grow with it. For example, more
//   pods need more Services. `setAmountAndDependents` does this.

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
  'count/secrets': 100,
  'count/persistentvolumeclaims': 20,
  'services.loadbalancers': 1,
  'services.nodeports': 0,
} as const

export type QuotaKey = keyof typeof defaultQuota

const limitKeyByRequestKey: ReadonlyMap<QuotaKey, QuotaKey> = new Map([
  ['requests.cpu', 'limits.cpu'],
  ['requests.memory', 'limits.memory'],
  ['requests.ephemeral-storage', 'limits.ephemeral-storage'],
])

/** Matches a whole number that is small enough to be exact in JavaScript, such as `50`. */
const exactIntegerPattern = /^\d{1,15}$/

/**
 * Lets a form field edit one amount of the quota. A dotted path cannot address an amount, because keys such
 * as `requests.cpu` contain dots themselves.
 */
export const buildQuotaAmountLens = (key: QuotaKey): Lens => ({
  partName: key,
  defaultValue: defaultQuota[key],
  type: 'string',
  read: (quota) => asMap(quota)[key] ?? undefined,
  write: (quota, enteredAmount) => {
    const isInteger = typeof enteredAmount === 'string' && exactIntegerPattern.test(enteredAmount)
    const newQuota = setAmountAndDependents(
      asMap(quota),
      key,
      isInteger ? Number(enteredAmount) : enteredAmount,
    )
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
 * Returns how many node ports the API and the tenants' load balancers need. On EKS and AKS, a load balancer
 * needs node ports, because it sends its traffic or its health probes to them.
 */
export function computeNodePortQuotaUsage(values: JsonObject): ReadonlyMap<QuotaKey, number> {
  const quota = asMap(getDottedValue(values, quotaAmountsPath))
  const loadBalancerCount =
    quantityToNumber(quota['services.loadbalancers']) ?? getDefaultAmount('services.loadbalancers')
  return new Map([['services.nodeports', suggestNodePortQuota(values, loadBalancerCount)]])
}

const maxOwnUsageFraction = 0.7

/**
 * Returns Helm values that raise the quota where too little would be left for tenants. If the virtual cluster
 * itself uses more than 70% of a default amount, that usage is added to the amount. For example, a usage of 8
 * CPUs raises `requests.cpu` from 10 to 18.
 */
export function buildRaisedQuota(ownUsage: ReadonlyMap<string, number>): JsonObject {
  const raisedAmounts = new Map<QuotaKey, number>()
  for (const [key, usedAmount] of ownUsage) {
    if (!isQuotaKey(key)) continue
    const defaultAmount = getDefaultAmount(key)
    if (usedAmount > maxOwnUsageFraction * defaultAmount) raisedAmounts.set(key, defaultAmount + usedAmount)
  }
  // A quota for limits that is below the quota for requests would cap the requests, so it is raised too.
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
 * Returns the quota with one amount changed, and with the dependent amounts recalculated. `changedKey` is
 * never the key of a dependent amount, because the form has no fields for those.
 */
function setAmountAndDependents(
  oldQuota: JsonObject,
  changedKey: QuotaKey,
  changedAmount: Json | undefined,
): JsonObject {
  let quota = withAmount(oldQuota, changedKey, changedAmount)
  for (const [dependentKey, calculatedAmount] of computeDependentAmounts(quota)) {
    // For example, the user raises `requests.cpu` to 50, but `limits.cpu` is only 30.
    const isLimitTooLow =
      dependentKey === limitKeyByRequestKey.get(changedKey) &&
      isLimitBelowRequest(oldQuota[dependentKey], changedAmount)
    // We keep an amount that the user has written by hand, unless it is a limit that is now too low.
    const shouldKeepAmount = isWrittenByHand(oldQuota, dependentKey) && !isLimitTooLow
    if (!shouldKeepAmount) quota = withAmount(quota, dependentKey, calculatedAmount)
  }
  return quota
}

/**
 * Sets one amount in a copy of the quota. Undefined removes the amount, so that the chart default applies.
 */
function withAmount(quota: JsonObject, key: QuotaKey, amount: Json | undefined): JsonObject {
  const newQuota: Record<string, Json> = { ...quota }
  if (amount === undefined) delete newQuota[key]
  else newQuota[key] = amount
  return newQuota
}

/**
 * Calculates the dependent amounts from the quota's pods, requested CPU and requested memory. An amount in
 * the result is undefined if its default is enough.
 */
function computeDependentAmounts(quota: JsonObject): ReadonlyMap<QuotaKey, Json | undefined> {
  // 60 pods instead of the default 20 give the factor 3. A key that is not set gives 0, and raises nothing.
  const getGrowthFactor = (key: QuotaKey): number => toNumberOrZero(quota[key]) / getDefaultAmount(key)
  const podGrowth = getGrowthFactor('count/pods')
  // Each pod gets a default memory limit of 512Mi. The default `limits.memory` of 40Gi is thus enough for 80
  // pods, and only has to grow beyond that.
  const podsInDefaultMemory = 80
  const memoryGrowthForPods = toNumberOrZero(quota['count/pods']) / podsInDefaultMemory
  const factorByKey = new Map<QuotaKey, number>([
    ['limits.cpu', Math.max(getGrowthFactor('requests.cpu'), podGrowth)],
    ['limits.memory', Math.max(getGrowthFactor('requests.memory'), memoryGrowthForPods)],
    ['requests.ephemeral-storage', podGrowth],
    ['limits.ephemeral-storage', podGrowth],
    ['count/services', podGrowth],
    ['count/endpoints', podGrowth],
    ['count/secrets', podGrowth],
  ])
  const amounts = new Map<QuotaKey, Json | undefined>()
  for (const [key, factor] of factorByKey) {
    amounts.set(key, factor > 1 ? formatAmount(key, factor * getDefaultAmount(key)) : undefined)
  }
  return amounts
}

/** A dependent amount counts as written by hand if it differs from what the wizard would calculate. */
function isWrittenByHand(quota: JsonObject, dependentKey: QuotaKey): boolean {
  const amount = quota[dependentKey]
  return amount !== undefined && !isSameJson(amount, computeDependentAmounts(quota).get(dependentKey))
}

function isLimitBelowRequest(limit: Json | undefined, request: Json | undefined): boolean {
  // In Helm values, null removes the chart's default, so that the quota has no such limit at all.
  const isUnlimited = limit === null
  return !isUnlimited && toNumberOrZero(limit) < toNumberOrZero(request)
}

/** Rounds up to a whole number, or to whole Gi for memory and storage. */
function formatAmount(key: QuotaKey, amount: number): Json {
  const isInBytes = typeof defaultQuota[key] === 'string'
  return isInBytes ? `${Math.ceil(amount / bytesPerGibibyte)}Gi` : Math.ceil(amount)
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
