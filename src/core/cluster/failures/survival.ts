import type { FailureDomainKind, PlacementRule } from '../topology/scheduling/placement.ts'
import { predictFailureOutcome } from './failure.ts'
import type { InstallationOnHost } from './losses.ts'
import {
  computeMaxPodsInOneDomain,
  type SchedulableNode,
  type Pod,
  type SimulatedWorkload,
  countNodesPerZone,
  getFailureDomainName,
} from './placement.ts'
import { placePods } from './choose-nodes.ts'
import { countPodsNeededToServe } from '../topology/availability.ts'

// Judges whether the API of a virtual cluster survives the failure of a node or zone of the host cluster, and
// whether that is certain. A "domain" is a node or a zone. A placement rule is a pod anti-affinity or a
// topology spread constraint.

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
  // The API does not depend on CoreDNS.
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
 * Checks whether the API is up without any failure, and after the failure of each domain that has one of the
 * API's pods.
 */
function isApiUpAfterEachFailure(
  domainKind: FailureDomainKind,
  installation: InstallationOnHost,
  apiPods: readonly Pod[],
): boolean {
  const isApiUp = (failedNodes: readonly SchedulableNode[]): boolean => {
    const failure = { kind: 'nodes', nodeNames: failedNodes.map(({ name }) => name) } as const
    const { api } = predictFailureOutcome(installation, failure, apiPods)
    // `partly` means that some calls fail, while the API is still up.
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
 * Checks whether the API is at risk because nothing spreads the pods over zones. The largest zone may then
 * get so many pods that its failure takes the API down.
 *
 * Kubernetes spreads pods over zones by default, but only if they have no spread constraint of their own
 * (kubernetes pkg/scheduler/framework/plugins/podtopologyspread).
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

  // We assume that the pods are spread evenly over the nodes. With 3 pods on 6 nodes, each node gets at most
  // 1 pod, so a zone with 2 nodes gets at most 2.
  const maxPodsPerNode = Math.ceil(replicaCount / nodes.length)
  const maxPodsIfEven = Math.min(replicaCount, Math.max(...nodeCountsOfZones) * maxPodsPerNode)
  // There is no rule about zones, but a rule about nodes, such as "one pod on each node", also limits a zone.
  const maxPodsByNodeRules = computeMaxPodsInOneDomain(workload, 'zone', nodes)
  const maxLostPodCount = Math.min(maxPodsIfEven, maxPodsByNodeRules)
  return replicaCount - maxLostPodCount < countPodsNeededToServe(workload)
}

/**
 * Checks whether the placement rules always leave enough pods of a workload when one node or zone fails. The
 * result is also false if a tainted node can keep some pods Pending.
 */
export function areEnoughPodsCertainToSurvive(
  workload: SimulatedWorkload,
  domainKind: FailureDomainKind,
  nodes: readonly SchedulableNode[],
): boolean {
  const placementRules = listRulesHoldingDuringUpgrades(workload, domainKind, nodes)
  // `computeMaxPodsInOneDomain` ignores the rules that are only preferred, because the scheduler may break
  // them.
  const maxLostPodCount = computeMaxPodsInOneDomain({ ...workload, placementRules }, domainKind, nodes)
  const areEnoughPodsLeft = workload.replicaCount - maxLostPodCount >= countPodsNeededToServe(workload)
  return areEnoughPodsLeft && !isBlockedByTaintedNodes(workload, nodes)
}

/**
 * Checks whether a rule makes a pod wait for a tainted node, instead of letting the pod join other pods on
 * another node. Every rule does so, unless it has `nodeTaintsPolicy: Honor`.
 *
 * Waiting has one good and one bad effect:
 * - A node that is drained has a taint for a short time. Waiting for that node keeps the pods apart.
 * - Some nodes have a taint for good. A pod that waits for such a node stays Pending.
 */
function waitsForTaintedNodes({ honorsTaints }: PlacementRule): boolean {
  return !honorsTaints
}

/**
 * Lists the placement rules that also hold while the nodes are drained and replaced for an upgrade. Only
 * these rules give a guarantee, because pods that move together during an upgrade stay together afterwards.
 */
function listRulesHoldingDuringUpgrades(
  { placementRules, persistentVolumeScope, replicaCount }: SimulatedWorkload,
  domainKind: FailureDomainKind,
  nodes: readonly SchedulableNode[],
): readonly PlacementRule[] {
  const rulesHoldingDuringDrain = placementRules.filter(waitsForTaintedNodes)
  if (domainKind !== 'zone') return rulesHoldingDuringDrain

  // A zone with a single node disappears while that node is replaced. Its pod then moves to another zone,
  // unless a volume ties the pod to its zone. A volume on one node does that too.
  const nodeCountsOfZones = countNodesPerZone(nodes)
  const canZoneDisappear = nodeCountsOfZones.includes(1)
  const isTiedToZoneByVolume = persistentVolumeScope === 'zone' || persistentVolumeScope === 'node'
  if (!canZoneDisappear || isTiedToZoneByVolume) return rulesHoldingDuringDrain

  // A spread constraint prevents that move only with a high enough `minDomains`. For example, with 3 pods in
  // 3 zones, `minDomains: 3` makes the pod wait until the third zone is back.
  const usedZoneCount = Math.min(nodeCountsOfZones.length, replicaCount)
  return rulesHoldingDuringDrain.filter((rule) => {
    const isZoneSpread = rule.kind === 'spread' && rule.domainKind === 'zone'
    return isZoneSpread ? rule.minDomains >= usedZoneCount : true
  })
}

/**
 * Checks whether some pods would stay Pending if the host cluster has a node with a permanent taint besides
 * `nodes`. A required spread constraint that waits for the tainted node counts it as a node with 0 pods.
 * Every other node may then have at most `skew` pods.
 */
export function isBlockedByTaintedNodes(
  { placementRules, replicaCount, mayBeAffectedByTaintedNodes }: SimulatedWorkload,
  nodes: readonly SchedulableNode[],
): boolean {
  // This is false if the host cluster has no tainted node, or if the pods exclude such nodes.
  if (!mayBeAffectedByTaintedNodes) return false
  return placementRules.some((rule) => {
    const isRequiredNodeSpread = rule.kind === 'spread' && rule.domainKind === 'node' && rule.isRequired
    const maxPodCount = rule.skew * nodes.length
    return isRequiredNodeSpread && waitsForTaintedNodes(rule) && replicaCount > maxPodCount
  })
}
