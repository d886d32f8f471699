import { countPodsNeededForApi } from '../topology/availability.ts'
import type { PlannedInstallation } from './installation.ts'
import type { SimulatedWorkload } from './placement.ts'

// Checks whether the scheduling rules guarantee that a virtual cluster survives the failure of an
// availability zone.

/**
 * Lists the workloads on the host cluster that the API and DNS need. With private nodes, CoreDNS does not run
 * there.
 */
export const listVitalWorkloads = ({
  workloads,
  hasPrivateNodes,
}: PlannedInstallation): readonly SimulatedWorkload[] =>
  workloads.filter(({ component, storesClusterData }) =>
    component === 'coredns' ? !hasPrivateNodes : component === 'controlPlane' || storesClusterData,
  )

/**
 * Returns the most pods that the required zone rules allow in one zone. Anti-affinity (`apart`) allows one. A
 * spread constraint counts only zones that have a node at that moment, so it is as strong as its minDomains.
 * With maxSkew 1, one zone can get all of 3 pods without minDomains, 2 with minDomains 2, and 1 with
 * minDomains 3.
 */
function countMaxPodsInOneZone({ placementRules, replicaCount }: SimulatedWorkload): number {
  const limits = placementRules
    .filter(({ domainKind, isRequired }) => isRequired && domainKind === 'zone')
    .map(({ kind, skew, minDomains }) =>
      kind === 'apart' ? 1 : Math.floor((replicaCount + (minDomains - 1) * skew) / minDomains),
    )
  return Math.min(replicaCount, ...limits)
}

/**
 * Whether the quorum, the API and DNS survive a failed zone in every placement of all pods that their rules
 * allow.
 */
export const survivesZone = (installation: PlannedInstallation): boolean =>
  listVitalWorkloads(installation).every(
    (workload) => workload.replicaCount - countMaxPodsInOneZone(workload) >= countPodsNeededForApi(workload),
  )
