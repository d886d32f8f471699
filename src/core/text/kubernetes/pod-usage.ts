import type { BillionthsByResource } from './exact-quantities.ts'

// Computes how much CPU, memory and storage Kubernetes counts for a pod, in a quota and on a node. Source:
// kubernetes.io/docs/concepts/workloads/pods/init-containers, "Resource sharing within containers".

export interface ContainerResources {
  readonly name?: string
  readonly restartPolicy?: string
  readonly resources?: { readonly requests?: BillionthsByResource; readonly limits?: BillionthsByResource }
}

export interface PodResources {
  readonly containers?: readonly ContainerResources[]
  readonly initContainers?: readonly ContainerResources[]
}

export interface LimitRangeAmounts {
  readonly type?: string
  readonly min?: BillionthsByResource
  readonly max?: BillionthsByResource
  readonly default?: BillionthsByResource
  readonly defaultRequest?: BillionthsByResource
  readonly maxLimitRequestRatio?: BillionthsByResource
}

interface LimitRangeDefaults {
  readonly defaultLimits: BillionthsByResource
  readonly defaultRequests: BillionthsByResource
}

/** The resources of a container after the defaults of all LimitRanges have been applied. */
export interface AdmittedContainer {
  readonly name: string
  readonly restartPolicy: string | undefined
  readonly limits: BillionthsByResource
  readonly requests: BillionthsByResource
  /** The same amounts under the names that quotas use, such as `cpu`, `requests.cpu` and `limits.cpu`. */
  readonly quotaUsage: BillionthsByResource
}

export interface AdmittedPod {
  readonly containers: readonly AdmittedContainer[]
  readonly initContainers: readonly AdmittedContainer[]
}

/**
 * Returns the default limits and requests of an item. For containers, the API server derives missing ones
 * from `max` and `min`.
 */
export function resolveLimitRangeDefaults(item: LimitRangeAmounts): LimitRangeDefaults {
  if (item.type !== 'Container') {
    return { defaultLimits: item.default ?? {}, defaultRequests: item.defaultRequest ?? {} }
  }
  const defaultLimits = { ...item.max, ...item.default }
  return { defaultLimits, defaultRequests: { ...item.min, ...defaultLimits, ...item.defaultRequest } }
}

export function applyLimitRangeDefaults(
  pod: PodResources,
  limitRangeItems: readonly LimitRangeAmounts[],
): AdmittedPod {
  const { containers = [], initContainers = [] } = pod
  return {
    containers: containers.map((container) => applyContainerDefaults(container, limitRangeItems)),
    initContainers: initContainers.map((container) => applyContainerDefaults(container, limitRangeItems)),
  }
}

function applyContainerDefaults(
  { name = '', restartPolicy, resources = {} }: ContainerResources,
  limitRangeItems: readonly LimitRangeAmounts[],
): AdmittedContainer {
  const defaults = { limits: {}, requests: {} }
  for (const { defaultLimits, defaultRequests } of limitRangeItems.map(resolveLimitRangeDefaults)) {
    Object.assign(defaults.limits, defaultLimits)
    Object.assign(defaults.requests, defaultRequests)
  }
  const { limits, requests } = fillInResources<bigint>(resources, defaults)
  return { name, restartPolicy, limits, requests, quotaUsage: toQuotaUsage(requests, limits) }
}

type Resources<Amount> = Readonly<Record<'limits' | 'requests', Readonly<Record<string, Amount>>>>

/** A limit without a request also serves as the request, before any default does. */
export const fillInResources = <Amount>(
  own: Partial<Resources<Amount>>,
  defaults: Resources<Amount>,
): Resources<Amount> => ({
  limits: { ...defaults.limits, ...own.limits },
  requests: { ...defaults.requests, ...own.limits, ...own.requests },
})

function toQuotaUsage(requests: BillionthsByResource, limits: BillionthsByResource): BillionthsByResource {
  const usage: Record<string, bigint> = {}
  for (const [resourceName, amount] of Object.entries(requests)) {
    usage[resourceName] = amount
    usage[`requests.${resourceName}`] = amount
  }
  for (const [resourceName, amount] of Object.entries(limits)) {
    usage[`limits.${resourceName}`] = amount
  }
  return usage
}

/**
 * A pod uses what its containers and sidecars use together, or the peak during initialisation if that is
 * more.
 */
export function computePodUsage(pod: AdmittedPod): BillionthsByResource {
  let sidecarUsage: BillionthsByResource = {}
  let initPeakUsage: BillionthsByResource = {}
  for (const initContainer of pod.initContainers) {
    // Init containers start in order. Each runs together with the sidecars that have started before it.
    const usageWithSidecars = sumResourceUsages([sidecarUsage, initContainer.quotaUsage])
    initPeakUsage = takeLargerAmounts(initPeakUsage, usageWithSidecars)
    if (isSidecar(initContainer)) sidecarUsage = usageWithSidecars
  }
  const containerUsages = pod.containers.map((container) => container.quotaUsage)
  const runningUsage = sumResourceUsages([...containerUsages, sidecarUsage])
  return takeLargerAmounts(runningUsage, initPeakUsage)
}

export const isSidecar = (initContainer: AdmittedContainer): boolean =>
  initContainer.restartPolicy === 'Always'

export function sumResourceUsages(usages: readonly BillionthsByResource[]): BillionthsByResource {
  const totals: Record<string, bigint> = {}
  for (const usage of usages) {
    for (const [resourceName, amount] of Object.entries(usage)) {
      totals[resourceName] = (totals[resourceName] ?? 0n) + amount
    }
  }
  return totals
}

export function multiplyResourceUsage(usage: BillionthsByResource, count: number): BillionthsByResource {
  return Object.fromEntries(Object.entries(usage).map(([name, amount]) => [name, amount * BigInt(count)]))
}

function takeLargerAmounts(first: BillionthsByResource, second: BillionthsByResource): BillionthsByResource {
  const largerAmounts = { ...first }
  for (const [resourceName, amount] of Object.entries(second)) {
    if (amount >= (first[resourceName] ?? 0n)) largerAmounts[resourceName] = amount
  }
  return largerAmounts
}
