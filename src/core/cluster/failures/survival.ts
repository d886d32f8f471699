import type { FailureDomainKind, PlacementRule } from '../topology/placement.ts'
import { predictFailureOutcome } from './failure.ts'
import type { InstallationOnHost } from './losses.ts'
import {
  countMaxPodsPerDomain,
  type SchedulableNode,
  placePods,
  type SimulatedWorkload,
  countNodesPerZone,
  getFailureDomainName,
} from './placement.ts'
import { countPodsNeededForApi } from '../topology/availability.ts'

/**
 * Whether the API survives the failure of any one node or zone. `always`: rules ensure it. `as placed`:
 * probably, but no rule keeps the pods where they are. `no`: the failure of some node or zone takes it down,
 * or can do so because the placement is left to chance.
 */
export function judgeApiSurvival(
  domainKind: FailureDomainKind,
  installation: InstallationOnHost,
  pods = placePods(installation.nodes, installation.workloads),
): 'always' | 'as placed' | 'no' {
  const { nodes, workloads } = installation
  const apiWorkloads = workloads.filter(({ component }) => component !== 'coredns')
  const apiPods = pods.filter(({ workload }) => workload.component !== 'coredns')
  const usedDomains = new Set(
    apiPods.flatMap(({ node }) => (node ? [getFailureDomainName(domainKind, node)] : [])),
  )
  const isApiUp = (failedNodes: readonly SchedulableNode[]): boolean => {
    const { api } = predictFailureOutcome(
      installation,
      { nodes: failedNodes.map(({ name }) => name) },
      apiPods,
    )
    return api.state === 'works' || api.state === 'partly'
  }
  // The API must be up without any failure, and after the failure of each domain that has one of its pods.
  const survivesEachFailure =
    isApiUp([]) &&
    [...usedDomains].every((domain) =>
      isApiUp(nodes.filter((node) => getFailureDomainName(domainKind, node) === domain)),
    )
  if (!survivesEachFailure) return 'no'
  if (domainKind === 'zone' && apiWorkloads.some((workload) => isZoneSpreadLeftToChance(workload, nodes)))
    return 'no'
  const isEnsuredByRules = apiWorkloads.every((workload) => isKeptApart(workload, domainKind, nodes))
  return isEnsuredByRules && apiPods.every(({ node }) => node) ? 'always' : 'as placed'
}

/**
 * Whether nothing spreads the pods over zones, and one zone has enough nodes for too many of them. A spread
 * constraint of any kind replaces the default ones of Kubernetes, which include the zones (kubernetes
 * pkg/scheduler/framework/plugins/podtopologyspread).
 */
export function isZoneSpreadLeftToChance(
  workload: SimulatedWorkload,
  nodes: readonly SchedulableNode[],
): boolean {
  const { placementRules, replicaCount, usesDefaultSpreading } = workload
  if (usesDefaultSpreading || placementRules.some(({ domainKind }) => domainKind === 'zone')) return false
  const nodesPerZone = countNodesPerZone(nodes)
  const podsInLargestZone = Math.max(...nodesPerZone) * Math.ceil(replicaCount / nodes.length)
  const maxPodsInOneZone = Math.min(
    replicaCount,
    podsInLargestZone,
    countMaxPodsPerDomain(workload, 'zone', nodes),
  )
  return nodesPerZone.length > 1 && replicaCount - maxPodsInOneZone < countPodsNeededForApi(workload)
}

/** Whether strict rules always leave enough pods when one node or zone fails. */
export function isKeptApart(
  workload: SimulatedWorkload,
  domainKind: FailureDomainKind,
  nodes: readonly SchedulableNode[],
): boolean {
  const withLastingRules = dropSuspendedRules(workload, domainKind, nodes)
  const survivingPods = workload.replicaCount - countMaxPodsPerDomain(withLastingRules, domainKind, nodes)
  return survivingPods >= countPodsNeededForApi(workload) && !isBlockedByTaintedNodes(workload, nodes)
}

/**
 * Drops the constraints that do not hold while nodes are upgraded, because pods that move meanwhile do not
 * return. A constraint that honours taints ignores drained nodes. A zone constraint ignores a zone while its
 * only node is replaced, unless minDomains or the volumes prevent that.
 */
function dropSuspendedRules(
  workload: SimulatedWorkload,
  domainKind: FailureDomainKind,
  nodes: readonly SchedulableNode[],
): SimulatedWorkload {
  const { placementRules, persistentVolumeScope, replicaCount } = workload
  const nodesPerZone = countNodesPerZone(nodes)
  const isTiedByVolume = persistentVolumeScope === 'zone' || persistentVolumeScope === 'node'
  const canLoseZone = domainKind === 'zone' && nodesPerZone.includes(1) && !isTiedByVolume
  const isWeakZoneSpread = ({ kind, domainKind: domain, minDomains }: PlacementRule): boolean =>
    kind === 'spread' && domain === 'zone' && minDomains < Math.min(nodesPerZone.length, replicaCount)
  return {
    ...workload,
    placementRules: placementRules.filter(
      (rule) => !rule.honorsTaints && !(canLoseZone && isWeakZoneSpread(rule)),
    ),
  }
}

/**
 * Whether some pods would stay Pending if the host has a tainted node, which strict spread constraints count
 * as empty.
 */
export const isBlockedByTaintedNodes = (
  { placementRules, replicaCount, canSpreadCountTaintedNodes }: SimulatedWorkload,
  nodes: readonly SchedulableNode[],
): boolean =>
  canSpreadCountTaintedNodes &&
  placementRules.some(({ kind, domainKind, isRequired, skew, honorsTaints }) => {
    const isStrictNodeSpread = kind === 'spread' && domainKind === 'node' && isRequired
    // Beside an empty node, each usable node can take only `skew` pods.
    return isStrictNodeSpread && !honorsTaints && replicaCount > skew * nodes.length
  })
