import type { JsonObject } from '../../../text/json.ts'

// Building blocks for the scheduling rules that keep the replicas of a virtual cluster on different nodes and
// zones.

/** The keys of the two lists of affinity terms. Pods that would violate a required term stay Pending. */
export const affinityListKeys = {
  required: 'requiredDuringSchedulingIgnoredDuringExecution',
  preferred: 'preferredDuringSchedulingIgnoredDuringExecution',
} as const

/**
 * Builds a pod anti-affinity term that puts pods with these labels on different nodes. With a weight, the
 * result is an item for the preferred list, and without one for the required list.
 */
export function buildOnePodPerNodeTerm(matchLabels: JsonObject, weight: number | null = null): JsonObject {
  const term = { labelSelector: { matchLabels }, topologyKey: 'kubernetes.io/hostname' }
  return weight === null ? term : { weight, podAffinityTerm: term }
}

/**
 * The `minDomains` of a zone spread constraint with `DoNotSchedule`. It is used if the host cluster has at
 * least three zones. Without `minDomains`, the scheduler ignores a zone while the zone has no nodes. Two of
 * three pods then land in the same zone, and stay there (measured with Kubernetes 1.36.2).
 */
export const requiredZoneCount = 3
