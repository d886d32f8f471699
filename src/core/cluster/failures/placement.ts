import type { DisruptionBudgetSummary } from '../topology/disruption-budgets.ts'
import type { FailureDomainKind, PlacementRule } from '../topology/placement.ts'
import type { SecondsRange } from '../../chart/facts/failure-times.ts'

// A small model of the Kubernetes scheduler. It predicts on which nodes of the host cluster the pods of a
// virtual cluster run. A "placement rule" is an anti-affinity or a spread constraint. A "domain" is a node or
// a zone.
//
// Pods are placed one after the other, each in two steps:
// 1. The required rules decide which nodes are candidates.
// 2. Each candidate gets penalties, and the one with the lowest penalties wins. The penalties either imitate
//    the scheduler, or pack the pods together to find the worst case.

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

/** The reasons against a node as numbers, the most important first. Each later number only breaks ties. */
type Penalties = readonly number[]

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
  return pickLeastPenalisedNode(
    candidates,
    createSchedulerPenalties(workload, workloadPods, otherScheduledPods),
  )
}

/**
 * Returns a function that rates a node as the scheduler probably does: first by the preferred rules, then by
 * an even spread.
 */
function createSchedulerPenalties(
  { placementRules, usesDefaultSpreading }: SimulatedWorkload,
  workloadPods: readonly ScheduledPod[],
  otherScheduledPods: readonly ScheduledPod[],
): (node: SchedulableNode) => Penalties {
  const workloadPodCounts = countPodsPerNodeAndZone(workloadPods)
  const allPodCounts = countPodsPerNodeAndZone(otherScheduledPods)
  const preferredRules = placementRules.filter((rule) => !rule.isRequired)
  // We have measured with CoreDNS that pods usually end up in different zones even if no rule asks for that.
  // We imitate this only for pods without preferred rules and without rules about zones.
  const hasPreferredOrZoneRule = placementRules.some((rule) => !rule.isRequired || rule.domainKind !== 'node')

  return (node) => {
    const workloadPodsOnNode = workloadPodCounts.node.get(node.name) ?? 0
    const workloadPodsInZone = workloadPodCounts.zone.get(node.zone) ?? 0
    let preferencePenalty = 0
    for (const rule of preferredRules) {
      preferencePenalty +=
        rule.weight * (rule.domainKind === 'node' ? workloadPodsOnNode : workloadPodsInZone)
    }
    const penalties = [
      preferencePenalty,
      workloadPodsOnNode,
      usesDefaultSpreading ? workloadPodsInZone : 0,
      allPodCounts.node.get(node.name) ?? 0,
    ]
    if (hasPreferredOrZoneRule) return penalties
    // Of nodes that are equal so far, the one in the emptier zone wins.
    return [...penalties, workloadPodsInZone, allPodCounts.zone.get(node.zone) ?? 0]
  }
}

/**
 * Returns the node of each pod when the pods are packed as closely as the required rules allow. Pods that
 * would stay Pending are left out.
 */
export function packPodsOntoNodes(
  constraints: PodConstraints,
  nodes: readonly SchedulableNode[],
): readonly SchedulableNode[] {
  // A spread constraint with `honorsTaints` does not count drained nodes. So it lets pods crowd onto the
  // remaining nodes during a drain, and the pods do not move back afterwards. The worst case therefore
  // ignores such a constraint.
  const lastingConstraints = {
    ...constraints,
    placementRules: constraints.placementRules.filter(({ honorsTaints }) => !honorsTaints),
  }
  const workloadPods: ScheduledPod[] = []
  while (workloadPods.length < constraints.replicaCount) {
    const candidates = listNodesForNextPod(lastingConstraints, workloadPods, {
      nodes,
      unusableNodeNames: noNodeNames,
    })
    const node = pickLeastPenalisedNode(
      candidates,
      createPackingPenalties(lastingConstraints, workloadPods, nodes),
    )
    if (!node) break
    workloadPods.push({ node })
  }
  return workloadPods.map(({ node }) => node)
}

/**
 * Returns a function that rates a node so that as many pods as possible come together:
 * 1. The first pod takes the first candidate.
 * 2. The following pods aim for the node of the first pod, until that node is full.
 * 3. The remaining pods take the fullest node that is allowed.
 */
function createPackingPenalties(
  constraints: PodConstraints,
  workloadPods: readonly ScheduledPod[],
  nodes: readonly SchedulableNode[],
): (node: SchedulableNode) => Penalties {
  const podCounts = countPodsPerNodeAndZone(workloadPods)
  const countNodePods = ({ name }: SchedulableNode): number => podCounts.node.get(name) ?? 0
  const countZonePods = ({ zone }: SchedulableNode): number => podCounts.zone.get(zone) ?? 0
  // The lowest penalty wins, so negated counts favour the node with the most pods.
  const preferFullestNode = (node: SchedulableNode): Penalties => [-countNodePods(node), -countZonePods(node)]

  const firstNode = workloadPods[0]?.node
  if (!firstNode) return preferFullestNode
  const isFirstNodeFull = countNodePods(firstNode) >= countMaxPodsPerDomain(constraints, 'node', nodes)
  if (isFirstNodeFull) return preferFullestNode

  // The first node wins whenever it is a candidate. But a spread constraint may forbid it for now: with a
  // skew of 1, the first node gets a second pod only once every other node has one. The pod then goes to the
  // emptiest zone and node, so that the first node is allowed again as soon as possible.
  const hasRequiredZoneRule = constraints.placementRules.some(
    (rule) => rule.isRequired && rule.domainKind === 'zone',
  )
  return (node) => {
    const otherNodePenalty = node.name === firstNode.name ? 0 : 1
    const fullZonePenalty = hasRequiredZoneRule ? countZonePods(node) : 0
    return [otherNodePenalty, fullZonePenalty, countNodePods(node)]
  }
}

/** Of several equally good nodes, the first one wins. Returns null if there are no candidates. */
function pickLeastPenalisedNode(
  candidates: readonly SchedulableNode[],
  getPenalties: (node: SchedulableNode) => Penalties,
): SchedulableNode | null {
  let best: { readonly node: SchedulableNode; readonly penalties: Penalties } | null = null
  for (const node of candidates) {
    const penalties = getPenalties(node)
    if (!best || arePenaltiesLower(penalties, best.penalties)) best = { node, penalties }
  }
  return best?.node ?? null
}

/** Compares by the first number that differs: `[0, 9]` is lower than `[1, 0]`. */
function arePenaltiesLower(penalties: Penalties, otherPenalties: Penalties): boolean {
  const index = penalties.findIndex((penalty, position) => penalty !== otherPenalties[position])
  return index >= 0 && (penalties[index] ?? 0) < (otherPenalties[index] ?? 0)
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
  const podsPerDomain = countPerDomain(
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
  const podsPerDomain = countPerDomain(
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

/** Returns the most pods of a workload that its required rules allow on one node or in one zone. */
export function countMaxPodsPerDomain(
  constraints: PodConstraints,
  domainKind: FailureDomainKind,
  allNodes: readonly SchedulableNode[],
): number {
  const nodes = filterAllowedNodes(constraints, allNodes)
  const limitPerNode = computePodLimit(constraints, 'node', nodes)
  const limitPerZone = computePodLimit(constraints, 'zone', nodes)
  if (domainKind === 'node') return Math.min(limitPerNode, limitPerZone)
  const largestZoneNodeCount = Math.max(0, ...countNodesPerZone(nodes))
  return Math.min(limitPerZone, largestZoneNodeCount * limitPerNode)
}

/** Returns the most pods in one domain, considering only the required rules for this kind of domain. */
function computePodLimit(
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
  return [...countPerDomain('zone', nodes).values()]
}

function countPodsPerNodeAndZone(pods: readonly ScheduledPod[]) {
  const podNodes = pods.map(({ node }) => node)
  return { node: countPerDomain('node', podNodes), zone: countPerDomain('zone', podNodes) }
}

/** Counts the entries of the list in each domain. A node that is listed twice counts twice. */
function countPerDomain(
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
