import type { StatefulSetSpec } from 'kubernetes-types/apps/v1'
import type * as Core from 'kubernetes-types/core/v1'
import type { BillionthsByResource } from '../../text/kubernetes/exact-quantities.ts'
import {
  type AdmittedPod,
  computePodUsage,
  multiplyResourceUsage,
  sumResourceUsages,
} from '../../text/kubernetes/pod-usage.ts'
import type { ApiServerDecoded } from './decode.ts'
import { countToBillionths } from '../../text/kubernetes/object-usage.ts'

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
