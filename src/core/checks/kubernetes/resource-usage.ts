import type { StatefulSetSpec } from 'kubernetes-types/apps/v1'
import type * as Core from 'kubernetes-types/core/v1'
import { type BillionthsByResource, billionthsPerUnit } from './exact-quantities.ts'
import type { DecodedPod } from './containers.ts'
import type { ApiServerDecoded } from './decode.ts'
import { resolveLimitRangeDefaults } from './limit-ranges.ts'

// Computes how much the objects of a release count against a ResourceQuota. All amounts, even counts of
// objects, are whole numbers of billionths, as the parsed quantities of the quota are.

/**
 * A Kubernetes object as the API server has read it. `spec` offers the fields of all kinds that admission
 * looks at, and `kind` tells which of them apply.
 */
export interface DecodedManifest {
  readonly kind?: string
  readonly metadata?: { readonly name?: string }
  readonly spec?: ApiServerDecoded<StatefulSetSpec> &
    ApiServerDecoded<Core.LimitRangeSpec> &
    ApiServerDecoded<Core.ResourceQuotaSpec> &
    ApiServerDecoded<Core.ServiceSpec>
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

type LimitRangeItems = readonly ApiServerDecoded<Core.LimitRangeItem>[]

const quotaNamesByKind = {
  Secret: 'secrets',
  ConfigMap: 'configmaps',
  PersistentVolumeClaim: 'persistentvolumeclaims',
}

export function applyLimitRangeDefaults(pod: DecodedPod, limitRangeItems: LimitRangeItems): AdmittedPod {
  const { containers = [], initContainers = [] } = pod
  return {
    containers: containers.map((container) => applyContainerDefaults(container, limitRangeItems)),
    initContainers: initContainers.map((container) => applyContainerDefaults(container, limitRangeItems)),
  }
}

function applyContainerDefaults(
  { name = '', restartPolicy, resources = {} }: ApiServerDecoded<Core.Container>,
  limitRangeItems: LimitRangeItems,
): AdmittedContainer {
  const limits: Record<string, bigint> = {}
  const requests: Record<string, bigint> = {}
  for (const item of limitRangeItems) {
    const { defaultLimits, defaultRequests } = resolveLimitRangeDefaults(item)
    Object.assign(limits, defaultLimits)
    Object.assign(requests, defaultRequests)
  }
  Object.assign(limits, resources.limits)
  // A limit without a request also serves as the request.
  Object.assign(requests, resources.limits, resources.requests)
  return { name, restartPolicy, limits, requests, quotaUsage: toQuotaUsage(requests, limits) }
}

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

/** Sums what all replicas of a StatefulSet or Deployment use, including their volume claims. */
export function sumWorkloadUsage(workload: DecodedManifest, pod: AdmittedPod): BillionthsByResource {
  const { replicas = 1, volumeClaimTemplates = [] } = workload.spec ?? {}
  const podCountUsage = { pods: countToBillionths(1), 'count/pods': countToBillionths(1) }
  const claimUsages = volumeClaimTemplates.map((claim) => ({
    persistentvolumeclaims: countToBillionths(1),
    'requests.storage': claim.spec?.resources?.requests?.['storage'] ?? 0n,
  }))
  const usagePerReplica = sumResourceUsages([computePodUsage(pod), podCountUsage, ...claimUsages])
  return Object.fromEntries(
    Object.entries(usagePerReplica).map(([resourceName, amount]) => [
      resourceName,
      amount * BigInt(replicas),
    ]),
  )
}

/**
 * A pod uses what its containers and sidecars use together, or the peak during initialisation if that is
 * more.
 */
function computePodUsage(pod: AdmittedPod): BillionthsByResource {
  let sidecarUsage: BillionthsByResource = {}
  let initPeakUsage: BillionthsByResource = {}
  for (const initContainer of pod.initContainers) {
    // Init containers start in order. Each runs together with the sidecars that have started before it.
    const usageWithSidecars = sumResourceUsages([sidecarUsage, initContainer.quotaUsage])
    initPeakUsage = takeLargerAmounts(initPeakUsage, usageWithSidecars)
    const isSidecar = initContainer.restartPolicy === 'Always'
    if (isSidecar) sidecarUsage = usageWithSidecars
  }
  const containerUsages = pod.containers.map((container) => container.quotaUsage)
  const runningUsage = sumResourceUsages([...containerUsages, sidecarUsage])
  return takeLargerAmounts(runningUsage, initPeakUsage)
}

/** Counts the Services, node ports, Secrets, ConfigMaps and volume claims among the objects. */
export function countObjectsForQuota(objects: readonly DecodedManifest[]): BillionthsByResource {
  const usages = objects.filter(({ kind }) => kind === 'Service').map(computeServiceUsage)
  for (const [kind, quotaName] of Object.entries(quotaNamesByKind)) {
    const objectCount = objects.filter((object) => object.kind === kind).length
    usages.push({ [quotaName]: countToBillionths(objectCount) })
  }
  return sumResourceUsages(usages)
}

function computeServiceUsage({ spec = {} }: DecodedManifest): BillionthsByResource {
  return {
    services: countToBillionths(1),
    'services.loadbalancers': countToBillionths(spec.type === 'LoadBalancer' ? 1 : 0),
    'services.nodeports': countToBillionths(countNodePorts(spec)),
  }
}

function countNodePorts({
  type,
  ports = [],
  allocateLoadBalancerNodePorts,
}: ApiServerDecoded<Core.ServiceSpec>): number {
  if (type === 'NodePort') return ports.length
  if (type !== 'LoadBalancer') return 0
  // Without automatic allocation, only the ports that name a node port get one.
  if (allocateLoadBalancerNodePorts === false) return ports.filter(({ nodePort }) => nodePort).length
  return ports.length
}

export function sumResourceUsages(usages: readonly BillionthsByResource[]): BillionthsByResource {
  const totals: Record<string, bigint> = {}
  for (const usage of usages) {
    for (const [resourceName, amount] of Object.entries(usage)) {
      totals[resourceName] = (totals[resourceName] ?? 0n) + amount
    }
  }
  return totals
}

function takeLargerAmounts(first: BillionthsByResource, second: BillionthsByResource): BillionthsByResource {
  const largerAmounts = { ...first }
  for (const [resourceName, amount] of Object.entries(second)) {
    if (amount >= (first[resourceName] ?? 0n)) largerAmounts[resourceName] = amount
  }
  return largerAmounts
}

function countToBillionths(count: number): bigint {
  return BigInt(count) * billionthsPerUnit
}
