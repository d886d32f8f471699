import type { DisruptionBudgetSummary } from '../topology/disruption-budgets.ts'
import type { FailureDomainKind, PlacementRule } from '../topology/placement.ts'
import type { SecondsRange } from '../../chart/facts/failure-times.ts'

// A small model of the Kubernetes scheduler. It predicts on which nodes of the host cluster the pods of a
// virtual cluster run.
//
// A "domain" is a node or a zone. A "placement rule" is either required or preferred, and is one of these:
// - An anti-affinity keeps the pods of a workload in different domains.
// - A spread constraint limits the "skew": how many more pods a domain has than the emptiest domain. Drained
//   and failed nodes count as domains too, unless the constraint has `honorsTaints`. The flag has this name
//   because Kubernetes marks such nodes with a taint.
//
// Pods are placed one after the other, each in two steps:
// 1. The required rules decide which nodes are candidates.
// 2. One candidate is picked. The choice either imitates the scheduler, or packs the pods together to find
//    the worst case.

/** A host node that can run these pods. `zone` is null without a zone label. */
export interface SchedulableNode {
  readonly name: string
  readonly zone: string | null
}

export type SimulatedComponent = 'controlPlane' | 'etcd' | 'coredns'

/** The properties of a workload that decide where its pods run, and how soon they recover from a failure. */
export interface SimulatedWorkload {
  readonly component: SimulatedComponent
  /** The prefix of its pod names. */
  readonly name: string
  readonly replicaCount: number
  /** A StatefulSet does not replace a pod that may still run. */
  readonly isStateful: boolean
  /** Its volumes contain the data of the virtual cluster. */
  readonly storesClusterData: boolean
  /**
   * Where a pod can run again with its existing persistent volume:
   * - `node`, `zone`: only on the same node, or in the same zone.
   * - `any`: on any node.
   * - `shared`: on any node, even while another pod still mounts the volume.
   * - `none`: the pods have no persistent volume.
   */
  readonly persistentVolumeScope: 'none' | 'shared' | 'any' | FailureDomainKind
  /** Seconds until its pods are evicted from an unreachable node; infinite if they tolerate that forever. */
  readonly tolerationSeconds: number
  readonly startSeconds: SecondsRange
  readonly placementRules: readonly PlacementRule[]
  /** The names of the nodes that its selectors and requests allow; missing if all do. */
  readonly allowedNodeNames?: ReadonlySet<string>
  /** Whether its selector names one node, so that no other can replace it. */
  readonly isPinnedToNode?: true
  /**
   * Whether Kubernetes spreads the pods over nodes and zones. It does so only for pods without a spread
   * constraint of their own.
   */
  readonly usesDefaultSpreading: boolean
  /**
   * Whether the host may have tainted nodes that the pods do not exclude. The pods cannot run there, but a
   * spread constraint still counts such a node as an empty one.
   */
  readonly mayBeAffectedByTaintedNodes: boolean
  /** Limits evictions during a drain. */
  readonly disruptionBudget: DisruptionBudgetSummary | null
  /** Makes `placePods` put its pods as close together as the required rules allow. */
  readonly usesWorstPlacement?: boolean
}

/** The properties of a workload that limit where its pods run. */
export type PodConstraints = Pick<SimulatedWorkload, 'replicaCount' | 'placementRules' | 'allowedNodeNames'>

export interface Pod {
  readonly name: string
  readonly workload: SimulatedWorkload
  /** Null if the pod has no node: it is not placed yet, or it is Pending because no node matches. */
  readonly node: SchedulableNode | null
}

/** What the placement rules need to know of a pod that has a node. */
export interface ScheduledPod {
  readonly node: SchedulableNode
  /** The pod was deleted, but its node has not confirmed that. */
  readonly isTerminating?: boolean
}

export interface HostNodeState {
  readonly nodes: readonly SchedulableNode[]
  /** The nodes that are drained or have failed. */
  readonly unusableNodeNames: ReadonlySet<string>
}

/** The value of `unusableNodeNames` if all nodes work. */
export const noNodeNames: ReadonlySet<string> = new Set()

export const hasNode = (pod: Pod): pod is Pod & ScheduledPod => pod.node !== null

export const getFailureDomainName = (
  domainKind: FailureDomainKind,
  { name, zone }: SchedulableNode,
): string | null => (domainKind === 'node' ? name : zone)

/**
 * Assigns each pod its probable node, or the worst-case node if its workload has `usesWorstPlacement`. This
 * is only an estimate: the real scheduler also considers other pods.
 */
export function placePods(
  nodes: readonly SchedulableNode[],
  workloads: readonly SimulatedWorkload[],
): readonly Pod[] {
  const pods: Pod[] = []
  for (const workload of workloads) {
    const worstCaseNodes = workload.usesWorstPlacement ? packPodsOntoNodes(workload, nodes) : null
    for (let index = 0; index < workload.replicaCount; index++) {
      const unplacedPod = { name: `${workload.name}-${index}`, workload, node: null }
      const node = worstCaseNodes
        ? (worstCaseNodes[index] ?? null)
        : predictScheduledNode(unplacedPod, pods, { nodes, unusableNodeNames: noNodeNames })
      pods.push({ ...unplacedPod, node })
    }
  }
  return pods
}

/**
 * Returns the probable node of a pod that starts now, or null if it stays Pending. If the pod had a node
 * before, its volume may tie it to that node or to the zone of that node.
 */
export function predictScheduledNode(
  { workload, node: previousNode }: Pod,
  otherPods: readonly Pod[],
  host: HostNodeState,
): SchedulableNode | null {
  const otherScheduledPods = otherPods.filter(hasNode)
  const workloadPods = otherScheduledPods.filter((pod) => pod.workload === workload)
  const canAttachVolume = (node: SchedulableNode): boolean => {
    if (previousNode === null) return true
    if (workload.persistentVolumeScope === 'zone') return node.zone === previousNode.zone
    if (workload.persistentVolumeScope === 'node') return node.name === previousNode.name
    return true
  }
  const candidates = listNodesForNextPod(workload, workloadPods, host).filter(canAttachVolume)
  return pickNodeLikeScheduler(candidates, workload, workloadPods, otherScheduledPods)
}

/**
 * Picks the candidate that the scheduler probably picks, or null if there are no candidates. Each criterion
 * narrows down the best nodes, so a later criterion only breaks ties.
 */
function pickNodeLikeScheduler(
  candidates: readonly SchedulableNode[],
  { placementRules, usesDefaultSpreading }: SimulatedWorkload,
  workloadPods: readonly ScheduledPod[],
  allPods: readonly ScheduledPod[],
): SchedulableNode | null {
  const workloadPodCounter = createPodCounter(workloadPods)
  const allPodCounter = createPodCounter(allPods)
  const preferredRules = placementRules.filter((rule) => !rule.isRequired)
  // A preferred rule gives a node a penalty for each pod of the workload that is already in the same domain.
  const sumPenalties = (node: SchedulableNode): number => {
    let sum = 0
    for (const { domainKind, weight } of preferredRules) {
      const countPods =
        domainKind === 'node' ? workloadPodCounter.countOnNode : workloadPodCounter.countInZone
      sum += weight * countPods(node)
    }
    return sum
  }

  let bestNodes = keepNodesWithLowest(candidates, sumPenalties)
  bestNodes = keepNodesWithLowest(bestNodes, workloadPodCounter.countOnNode)
  if (usesDefaultSpreading) bestNodes = keepNodesWithLowest(bestNodes, workloadPodCounter.countInZone)
  bestNodes = keepNodesWithLowest(bestNodes, allPodCounter.countOnNode)

  // Ties may remain. In a real cluster, pods usually end up in different zones even if nothing asks for that,
  // as we have measured with CoreDNS. So we break the remaining ties by zone, unless the workload states its
  // own wishes with a preferred rule or a rule about zones.
  const hasZoneRule = placementRules.some((rule) => rule.domainKind === 'zone')
  if (preferredRules.length === 0 && !hasZoneRule) {
    // With default spreading, this criterion was applied above already, and changes nothing here.
    bestNodes = keepNodesWithLowest(bestNodes, workloadPodCounter.countInZone)
    // The last criterion counts the pods of all workloads.
    bestNodes = keepNodesWithLowest(bestNodes, allPodCounter.countInZone)
  }
  return bestNodes[0] ?? null
}

/**
 * Returns two functions that count how many of the pods are on a given node, and in the zone of that node.
 */
function createPodCounter(pods: readonly ScheduledPod[]) {
  const podNodes = pods.map(({ node }) => node)
  const podsPerNode = tallyNodesByDomain('node', podNodes)
  const podsPerZone = tallyNodesByDomain('zone', podNodes)
  return {
    countOnNode: ({ name }: SchedulableNode): number => podsPerNode.get(name) ?? 0,
    countInZone: ({ zone }: SchedulableNode): number => podsPerZone.get(zone) ?? 0,
  }
}

/** Returns all nodes that share the lowest score, in their original order. */
function keepNodesWithLowest(
  nodes: readonly SchedulableNode[],
  getScore: (node: SchedulableNode) => number,
): readonly SchedulableNode[] {
  let keptNodes: SchedulableNode[] = []
  let lowestScore: number | null = null
  for (const node of nodes) {
    const score = getScore(node)
    if (lowestScore === null || score < lowestScore) {
      lowestScore = score
      keptNodes = [node]
    } else if (score === lowestScore) {
      keptNodes.push(node)
    }
  }
  return keptNodes
}

function keepNodesWithHighest(
  nodes: readonly SchedulableNode[],
  getScore: (node: SchedulableNode) => number,
): readonly SchedulableNode[] {
  return keepNodesWithLowest(nodes, (node) => -getScore(node))
}

/**
 * Returns the node of each pod when the pods are packed as closely as the required rules allow. Pods that
 * would stay Pending are left out.
 */
export function packPodsOntoNodes(
  constraints: PodConstraints,
  nodes: readonly SchedulableNode[],
): readonly SchedulableNode[] {
  // The worst case ignores spread constraints with `honorsTaints`, because a drain can defeat them. For
  // example, take 2 nodes, and drain one. The constraint now counts only the other node, so it allows all
  // pods there. When the drained node returns, the pods stay where they are.
  const constraintsThatSurviveDrains = {
    ...constraints,
    placementRules: constraints.placementRules.filter(({ honorsTaints }) => !honorsTaints),
  }
  const workloadPods: ScheduledPod[] = []
  while (workloadPods.length < constraints.replicaCount) {
    const candidates = listNodesForNextPod(constraintsThatSurviveDrains, workloadPods, {
      nodes,
      unusableNodeNames: noNodeNames,
    })
    const node = pickNodeForPacking(candidates, constraintsThatSurviveDrains, workloadPods, nodes)
    if (!node) break
    workloadPods.push({ node })
  }
  return workloadPods.map(({ node }) => node)
}

/**
 * Picks a candidate so that, in the end, as many pods as possible share one node: the target node. Returns
 * null if there are no candidates.
 */
function pickNodeForPacking(
  candidates: readonly SchedulableNode[],
  constraints: PodConstraints,
  workloadPods: readonly ScheduledPod[],
  allNodes: readonly SchedulableNode[],
): SchedulableNode | null {
  // The first pod takes any candidate, and that node becomes the target.
  const [firstPod] = workloadPods
  if (!firstPod) return candidates[0] ?? null
  const targetNode = firstPod.node
  const { countOnNode, countInZone } = createPodCounter(workloadPods)

  // Once the target can never take another pod, the remaining pods gather on the fullest candidate.
  const isTargetFull = countOnNode(targetNode) >= computeMaxPodsInOneDomain(constraints, 'node', allNodes)
  if (isTargetFull) {
    const fullestNodes = keepNodesWithHighest(candidates, countOnNode)
    return keepNodesWithHighest(fullestNodes, countInZone)[0] ?? null
  }

  const allowedTarget = candidates.find(({ name }) => name === targetNode.name)
  if (allowedTarget) return allowedTarget

  // The target has room, but a spread constraint forbids it for now. For example, with a skew of 1, the
  // target gets a second pod only after every other node has one. Filling the emptiest domain lowers the
  // skew, so that the target is allowed again as soon as possible.
  const hasRequiredZoneRule = constraints.placementRules.some(
    (rule) => rule.isRequired && rule.domainKind === 'zone',
  )
  const nodesToFill = hasRequiredZoneRule ? keepNodesWithLowest(candidates, countInZone) : candidates
  return keepNodesWithLowest(nodesToFill, countOnNode)[0] ?? null
}

/**
 * Lists the nodes on which the required rules allow another pod of a workload, given those already placed.
 */
function listNodesForNextPod(
  constraints: PodConstraints,
  scheduledPods: readonly ScheduledPod[],
  host: HostNodeState,
): readonly SchedulableNode[] {
  const { unusableNodeNames } = host
  const nodes = filterAllowedNodes(constraints, host.nodes)
  const usableNodes =
    unusableNodeNames.size === 0 ? nodes : nodes.filter(({ name }) => !unusableNodeNames.has(name))
  const requiredRules = constraints.placementRules.filter((rule) => rule.isRequired)
  const ruleFilters = requiredRules.map((rule) => {
    const isAntiAffinity = rule.kind === 'apart'
    if (isAntiAffinity) return createAntiAffinityFilter(rule.domainKind, scheduledPods)
    // Without `honorsTaints`, a spread constraint counts drained and failed nodes too.
    const countedNodes = rule.honorsTaints ? usableNodes : nodes
    return createSpreadFilter(rule, scheduledPods, countedNodes)
  })
  return usableNodes.filter((node) => ruleFilters.every((allowsNode) => allowsNode(node)))
}

/**
 * Returns a test for whether an anti-affinity allows a node. Terminating pods count, and a rule about zones
 * allows a node without a zone label. Source: kubernetes pkg/scheduler/framework/plugins/interpodaffinity.
 */
function createAntiAffinityFilter(domainKind: FailureDomainKind, scheduledPods: readonly ScheduledPod[]) {
  const podsPerDomain = tallyNodesByDomain(
    domainKind,
    scheduledPods.map(({ node }) => node),
  )
  return (node: SchedulableNode): boolean => {
    const domain = getFailureDomainName(domainKind, node)
    return domain === null || !podsPerDomain.has(domain)
  }
}

/**
 * Returns a test for whether a spread constraint allows a node. Terminating pods do not count, and a rule
 * about zones forbids a node without a zone label. Source: kubernetes
 * pkg/scheduler/framework/plugins/podtopologyspread.
 */
function createSpreadFilter(
  rule: PlacementRule,
  scheduledPods: readonly ScheduledPod[],
  nodes: readonly SchedulableNode[],
) {
  const activePods = scheduledPods.filter(({ isTerminating }) => !isTerminating)
  const podsPerDomain = tallyNodesByDomain(
    rule.domainKind,
    activePods.map(({ node }) => node),
  )
  const countPods = (domain: string): number => podsPerDomain.get(domain) ?? 0
  const domains = [...listDomains(rule.domainKind, nodes)]
  // With fewer domains than `minDomains`, Kubernetes takes 0 as the minimum.
  const fewestPods = domains.length < rule.minDomains ? 0 : Math.min(...domains.map(countPods))
  return (node: SchedulableNode): boolean => {
    const domain = getFailureDomainName(rule.domainKind, node)
    if (domain === null) return false
    const skewWithNewPod = countPods(domain) + 1 - fewestPods
    return skewWithNewPod <= rule.skew
  }
}

/**
 * Returns the most pods of a workload that its required rules allow on one node or in one zone. It combines
 * the rules about nodes with the rules about zones, because each kind also limits the other.
 */
export function computeMaxPodsInOneDomain(
  constraints: PodConstraints,
  domainKind: FailureDomainKind,
  allNodes: readonly SchedulableNode[],
): number {
  const nodes = filterAllowedNodes(constraints, allNodes)
  const limitPerNode = computeLimitFromRulesOfKind(constraints, 'node', nodes)
  const limitPerZone = computeLimitFromRulesOfKind(constraints, 'zone', nodes)
  if (domainKind === 'node') return Math.min(limitPerNode, limitPerZone)
  const largestZoneNodeCount = Math.max(0, ...countNodesPerZone(nodes))
  return Math.min(limitPerZone, largestZoneNodeCount * limitPerNode)
}

/**
 * Returns the most pods in one domain if only one kind of required rule counts: those about nodes, or those
 * about zones.
 */
function computeLimitFromRulesOfKind(
  constraints: PodConstraints,
  domainKind: FailureDomainKind,
  nodes: readonly SchedulableNode[],
): number {
  const domainCount = listDomains(domainKind, nodes).size
  const areAllNodesLabelled = nodes.every((node) => getFailureDomainName(domainKind, node) !== null)
  const requiredRules = constraints.placementRules.filter(
    (rule) => rule.isRequired && rule.domainKind === domainKind,
  )
  const limits = requiredRules.map((rule) => {
    const isAntiAffinity = rule.kind === 'apart'
    // Anti-affinity allows one pod in each domain, but any number on nodes without a zone label.
    if (isAntiAffinity) return areAllNodesLabelled ? 1 : constraints.replicaCount
    // With too few domains, Kubernetes assumes a further, empty one. No domain may exceed it by more than the
    // skew.
    if (domainCount < rule.minDomains) return rule.skew
    // Each other domain may have up to `skew` fewer pods than the fullest. If we add these missing pods, all
    // domains are as full as the fullest, so we can divide evenly. For example, 5 replicas in 3 zones with a
    // skew of 2 give (5 + 4) / 3 = 3, and are placed as 3, 1 and 1.
    const missingPodCount = (domainCount - 1) * rule.skew
    return Math.floor((constraints.replicaCount + missingPodCount) / Math.max(1, domainCount))
  })
  return Math.min(constraints.replicaCount, ...limits)
}

/**
 * Keeps the nodes that the workload's selectors and requests allow. The scheduler does not count the others,
 * not even as empty domains.
 */
function filterAllowedNodes(
  { allowedNodeNames }: PodConstraints,
  nodes: readonly SchedulableNode[],
): readonly SchedulableNode[] {
  return allowedNodeNames ? nodes.filter(({ name }) => allowedNodeNames.has(name)) : nodes
}

export function countNodesPerZone(nodes: readonly SchedulableNode[]): readonly number[] {
  return [...tallyNodesByDomain('zone', nodes).values()]
}

/** Counts the entries of the list in each domain. A node that is listed twice counts twice. */
function tallyNodesByDomain(
  domainKind: FailureDomainKind,
  nodes: readonly SchedulableNode[],
): ReadonlyMap<string | null, number> {
  const countsByDomain = new Map<string | null, number>()
  for (const node of nodes) {
    const domain = getFailureDomainName(domainKind, node)
    countsByDomain.set(domain, (countsByDomain.get(domain) ?? 0) + 1)
  }
  return countsByDomain
}

function listDomains(domainKind: FailureDomainKind, nodes: readonly SchedulableNode[]): ReadonlySet<string> {
  return new Set(
    nodes.map((node) => getFailureDomainName(domainKind, node)).filter((domain) => domain !== null),
  )
}
