import type { FailureDomainKind, PlacementRule } from '../topology/placement.ts'
import { predictFailureOutcome } from './failure.ts'
import type { InstallationOnHost } from './losses.ts'
import {
  countMaxPodsPerDomain,
  type SchedulableNode,
  placePods,
  type Pod,
  type SimulatedWorkload,
  countNodesPerZone,
  getFailureDomainName,
} from './placement.ts'
import { countPodsNeededToServe } from '../topology/availability.ts'

// Judges whether the API of a virtual cluster survives the failure of a node or zone of the host cluster, and
// whether that is certain. A placement rule is a pod anti-affinity or a topology spread constraint.

/**
 * Whether the API survives the failure of any one node or zone. These values appear in the JSON output.
 * - `always`: Placement rules ensure it.
 * - `as placed`: It survives as the pods are placed now, but no placement rule keeps them there.
 * - `no`: The failure of some node or zone takes the API down, or can do so because the placement is left to
 *   chance.
 */
type ApiSurvival = 'always' | 'as placed' | 'no'

/**
 * Judges the failure of any one node or zone. Without `pods`, it assumes the placement right after the
 * installation.
 */
export function judgeApiSurvival(
  domainKind: FailureDomainKind,
  installation: InstallationOnHost,
  pods = placePods(installation.nodes, installation.workloads),
): ApiSurvival {
  const { nodes, workloads } = installation
  const apiWorkloads = workloads.filter(({ component }) => component !== 'coredns')
  const apiPods = pods.filter(({ workload }) => workload.component !== 'coredns')
  if (!isApiUpAfterEachFailure(domainKind, installation, apiPods)) return 'no'
  const canPodsCrowdInOneZone =
    domainKind === 'zone' && apiWorkloads.some((workload) => isZoneSpreadLeftToChance(workload, nodes))
  if (canPodsCrowdInOneZone) return 'no'

  const isEnsuredByPlacementRules = apiWorkloads.every((workload) =>
    areEnoughPodsCertainToSurvive(workload, domainKind, nodes),
  )
  const areAllPodsScheduled = apiPods.every(({ node }) => node !== null)
  return isEnsuredByPlacementRules && areAllPodsScheduled ? 'always' : 'as placed'
}

/**
 * Checks whether the API survives the failure of any one node or zone, at least as the pods are placed now.
 * Without `pods`, it assumes the placement right after the installation.
 */
export function canApiSurviveFailure(
  domainKind: FailureDomainKind,
  installation: InstallationOnHost,
  pods?: readonly Pod[],
): boolean {
  return judgeApiSurvival(domainKind, installation, pods) !== 'no'
}

/**
 * The API must be up without any failure, and after the failure of each node or zone that has one of its
 * pods.
 */
function isApiUpAfterEachFailure(
  domainKind: FailureDomainKind,
  installation: InstallationOnHost,
  apiPods: readonly Pod[],
): boolean {
  const isApiUp = (failedNodes: readonly SchedulableNode[]): boolean => {
    const failure = { nodes: failedNodes.map(({ name }) => name) }
    const { api } = predictFailureOutcome(installation, failure, apiPods)
    return api.state === 'works' || api.state === 'partly'
  }
  if (!isApiUp([])) return false

  const usedDomainNames = new Set<string | null>()
  for (const { node } of apiPods) {
    if (node) usedDomainNames.add(getFailureDomainName(domainKind, node))
  }
  return [...usedDomainNames].every((domainName) => {
    const domainNodes = installation.nodes.filter(
      (node) => getFailureDomainName(domainKind, node) === domainName,
    )
    return isApiUp(domainNodes)
  })
}

/**
 * Checks whether nothing spreads the pods over zones, so that the largest zone can get so many of them that
 * its failure takes the API down. A spread constraint of any kind replaces the default constraints of
 * Kubernetes, which include the zones (kubernetes pkg/scheduler/framework/plugins/podtopologyspread).
 */
export function isZoneSpreadLeftToChance(
  workload: SimulatedWorkload,
  nodes: readonly SchedulableNode[],
): boolean {
  const { placementRules, replicaCount, usesDefaultSpreading } = workload
  const isSpreadOverZones =
    usesDefaultSpreading || placementRules.some(({ domainKind }) => domainKind === 'zone')
  if (isSpreadOverZones) return false
  const nodeCountsOfZones = countNodesPerZone(nodes)
  if (nodeCountsOfZones.length <= 1) return false

  // This assumes that the pods are spread evenly over the nodes. With 3 pods on 6 nodes, each node gets at
  // most 1 pod, so a zone with 2 nodes gets at most 2.
  const maxPodsPerNode = Math.ceil(replicaCount / nodes.length)
  const capacityOfLargestZone = Math.max(...nodeCountsOfZones) * maxPodsPerNode
  const limitOfPlacementRules = countMaxPodsPerDomain(workload, 'zone', nodes)
  const maxPodsInOneZone = Math.min(replicaCount, capacityOfLargestZone, limitOfPlacementRules)
  return replicaCount - maxPodsInOneZone < countPodsNeededToServe(workload)
}

/**
 * Checks whether the required placement rules always leave enough pods of a workload when one node or zone
 * fails.
 */
export function areEnoughPodsCertainToSurvive(
  workload: SimulatedWorkload,
  domainKind: FailureDomainKind,
  nodes: readonly SchedulableNode[],
): boolean {
  const placementRules = listRulesHoldingDuringUpgrades(workload, domainKind, nodes)
  const maxLostPodCount = countMaxPodsPerDomain({ ...workload, placementRules }, domainKind, nodes)
  const areEnoughPodsLeft = workload.replicaCount - maxLostPodCount >= countPodsNeededToServe(workload)
  return areEnoughPodsLeft && !isBlockedByTaintedNodes(workload, nodes)
}

/**
 * Lists the placement rules that also hold while the nodes are upgraded. Only these give a guarantee, because
 * pods that crowd together during an upgrade stay there until a later failure hits them.
 */
function listRulesHoldingDuringUpgrades(
  { placementRules, persistentVolumeScope, replicaCount }: SimulatedWorkload,
  domainKind: FailureDomainKind,
  nodes: readonly SchedulableNode[],
): readonly PlacementRule[] {
  // A constraint that honours taints does not count a drained node, and lets its pod join the other pods.
  const rulesHoldingDuringDrain = placementRules.filter(({ honorsTaints }) => !honorsTaints)
  if (domainKind !== 'zone') return rulesHoldingDuringDrain

  // While the only node of a zone is replaced, the scheduler does not count that zone. The pod then moves to
  // another zone, unless its volume or a high enough minDomains makes it wait.
  const nodeCountsOfZones = countNodesPerZone(nodes)
  const hasZoneWithOneNode = nodeCountsOfZones.includes(1)
  const isTiedToZoneByVolume = persistentVolumeScope === 'zone' || persistentVolumeScope === 'node'
  if (!hasZoneWithOneNode || isTiedToZoneByVolume) return rulesHoldingDuringDrain
  const usedZoneCount = Math.min(nodeCountsOfZones.length, replicaCount)
  const isSatisfiedByFewerZones = (rule: PlacementRule): boolean =>
    rule.kind === 'spread' && rule.domainKind === 'zone' && rule.minDomains < usedZoneCount
  return rulesHoldingDuringDrain.filter((rule) => !isSatisfiedByFewerZones(rule))
}

/**
 * Checks whether some pods would stay Pending if the host cluster has a tainted node. A strict spread
 * constraint counts such a node as empty, although no pod can go there.
 */
export function isBlockedByTaintedNodes(
  { placementRules, replicaCount, mayBeAffectedByTaintedNodes }: SimulatedWorkload,
  nodes: readonly SchedulableNode[],
): boolean {
  if (!mayBeAffectedByTaintedNodes) return false
  return placementRules.some(({ kind, domainKind, isRequired, skew, honorsTaints }) => {
    const isStrictNodeSpread = kind === 'spread' && domainKind === 'node' && isRequired
    // Beside an empty node, each usable node can take only `skew` pods.
    const maxPodCount = skew * nodes.length
    return isStrictNodeSpread && !honorsTaints && replicaCount > maxPodCount
  })
}
