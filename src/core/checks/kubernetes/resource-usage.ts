import type { StatefulSetSpec } from 'kubernetes-types/apps/v1'
import type * as Core from 'kubernetes-types/core/v1'
import { type BillionthsByResource, billionthsPerUnit } from '../../text/kubernetes/exact-quantities.ts'
import {
  type AdmittedPod,
  computePodUsage,
  multiplyResourceUsage,
  sumResourceUsages,
} from '../../text/kubernetes/pod-usage.ts'
import type { ApiServerDecoded } from './decode.ts'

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

const quotaNamesByKind = {
  Secret: 'secrets',
  ConfigMap: 'configmaps',
  PersistentVolumeClaim: 'persistentvolumeclaims',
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
  return multiplyResourceUsage(usagePerReplica, replicas)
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

function countToBillionths(count: number): bigint {
  return BigInt(count) * billionthsPerUnit
}
