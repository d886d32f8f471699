import { countPodsNeededToServe } from '../topology/availability.ts'
import type { InstallationModel } from './installation.ts'
import type { PlacementRule } from '../topology/scheduling/placement.ts'
import type { SimulatedWorkload } from './placement.ts'

// Checks whether the scheduling rules guarantee that a virtual cluster survives the failure of an
// availability zone.

/**
 * Checks whether the quorum, the API and DNS survive a failed zone in every placement of all pods that their
 * rules allow.
 */
export function isZoneSurvivalGuaranteed(installation: InstallationModel): boolean {
  return listApiAndDnsWorkloads(installation).every((workload) => {
    const survivingPodCount = workload.replicaCount - countMaxPodsInOneZone(workload)
    return survivingPodCount >= countPodsNeededToServe(workload)
  })
}

/**
 * Lists the workloads on the host cluster that the API and DNS need. With private nodes, CoreDNS does not run
 * there.
 */
export function listApiAndDnsWorkloads({
  workloads,
  hasPrivateNodes,
}: InstallationModel): readonly SimulatedWorkload[] {
  return workloads.filter(({ component, storesClusterData }) => {
    if (component === 'coredns') return !hasPrivateNodes
    return component === 'controlPlane' || storesClusterData
  })
}

/** Returns the most pods that the required zone rules allow in one zone. */
function countMaxPodsInOneZone({ placementRules, replicaCount }: SimulatedWorkload): number {
  const requiredZoneRules = placementRules.filter(
    ({ domainKind, isRequired }) => isRequired && domainKind === 'zone',
  )
  const podLimits = requiredZoneRules.map((rule) => computePodLimitPerZone(rule, replicaCount))
  return Math.min(replicaCount, ...podLimits)
}

/**
 * A spread constraint counts only zones that have a node at that moment, so it is only as strong as its
 * minDomains. With maxSkew 1, one zone can get all of 3 pods without minDomains, 2 with minDomains 2, and 1
 * with minDomains 3.
 */
function computePodLimitPerZone({ kind, skew, minDomains }: PlacementRule, replicaCount: number): number {
  const isAntiAffinity = kind === 'apart'
  if (isAntiAffinity) return 1
  // In the worst case, the fullest zone has `limit` pods, and each other zone has `limit - skew`. So
  // `replicaCount = limit * minDomains - otherZoneCount * skew`, which is solved for `limit` here.
  const otherZoneCount = minDomains - 1
  const maxMissingPodCount = otherZoneCount * skew
  return Math.floor((replicaCount + maxMissingPodCount) / minDomains)
}
