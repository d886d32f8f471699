import type { DisruptionBudgetSummary } from '../topology/scheduling/disruption-budgets.ts'
import type { FailureDomainKind, PlacementRule } from '../topology/scheduling/placement.ts'
import type { SecondsRange } from '../../chart/facts/failure-times.ts'
import type { CpuAndMemory } from '../needs/node-size.ts'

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
//    the worst case. This step is in choose-nodes.ts.

/** A host node that can run these pods. `zone` is null without a zone label. */
export interface SchedulableNode {
  readonly name: string
  /** The real node for which this one stands, if it is not known whether the pods select it. */
  readonly realName?: string
  readonly zone: string | null
  /** What it can allocate. Missing if that is unknown, or if the host cluster creates nodes on demand. */
  readonly size?: CpuAndMemory
}

export type SimulatedComponent = 'controlPlane' | 'etcd' | 'coredns'

/** The properties of a workload that decide where its pods run, and how soon they recover from a failure. */
export interface SimulatedWorkload {
  readonly component: SimulatedComponent
  /** The prefix of its pod names. */
  readonly name: string
  readonly replicaCount: number
  /** The requests of one pod. Missing in a scenario, which has no sizes. */
  readonly requests?: CpuAndMemory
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
 * Lists the nodes on which the required rules allow another pod of a workload, given those already placed.
 */
export function listNodesForNextPod(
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
export function tallyNodesByDomain(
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

/** Helps to tell a lack of zones from a lack of nodes. */
export const dropZoneRules = (workload: SimulatedWorkload): SimulatedWorkload => ({
  ...workload,
  placementRules: workload.placementRules.filter(({ domainKind }) => domainKind !== 'zone'),
})
