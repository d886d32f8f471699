import type { PodBudget } from '../topology/disruption-budgets.ts'
import type { Domain, PlacementRule } from '../topology/placement.ts'
import type { SecondsRange } from '../../chart/facts/failure-times.ts'

/** A host node that can run these pods. `zone` is null without a zone label. */
export interface SchedulableNode {
  readonly name: string
  readonly zone: string | null
}

export type PlacedComponent = 'controlPlane' | 'etcd' | 'coredns'

/** The properties of a workload that decide where its pods run, and how soon they recover from a failure. */
export interface PlacedWorkload {
  readonly part: PlacedComponent
  /** Prefix of its pod names. */
  readonly name: string
  readonly count: number
  /** A StatefulSet does not replace a pod that may still run. */
  readonly isStateful: boolean
  /** Its volumes contain the data of the virtual cluster. */
  readonly holdsData: boolean
  /**
   * Where a pod can run with its existing volume: on the same node, in the same zone, or anywhere. `shared`: several pods can mount it at
   * the same time. `none`: no volume outlives the pod.
   */
  readonly disk: 'none' | 'shared' | 'any' | Domain
  /** Seconds until its pods are evicted from an unreachable node; infinite if they tolerate that forever. */
  readonly toleration: number
  readonly start: SecondsRange
  readonly rules: readonly PlacementRule[]
  /** The names of the nodes that its selectors and requests allow; missing if all do. */
  readonly fitting?: ReadonlySet<string>
  /** Whether its selector names one node, so that no other can replace it. */
  readonly isPinned?: true
  /** Whether Kubernetes spreads the pods over nodes and zones. It does so only for pods without a spread constraint of their own. */
  readonly isSpreadByDefault: boolean
  /** Whether strict spread constraints would count a tainted node as an empty one, on which the pods cannot run. */
  readonly countsTainted: boolean
  /** Limits evictions during a drain. */
  readonly budget: PodBudget | null
  /** `place` puts its pods as close together as strict rules allow, not on their probable nodes. */
  readonly isPacked?: boolean
}

/** All that limits where the pods of a workload run. */
export type PodConstraints = Pick<PlacedWorkload, 'count' | 'rules' | 'fitting'>

export interface Pod {
  readonly name: string
  readonly workload: PlacedWorkload
  /** Null: the pod is Pending, because no node matches. */
  readonly node: SchedulableNode | null
}

/** A scheduled pod. `isLeaving`: it is terminating, and its node has not confirmed the deletion. */
export interface Placed {
  readonly node: SchedulableNode
  readonly isLeaving?: boolean
}

export const domainOf = (by: Domain, { name, zone }: SchedulableNode): string | null =>
  by === 'node' ? name : zone

function tally(by: Domain, placed: readonly Placed[]): ReadonlyMap<string | null, number> {
  const counts = new Map<string | null, number>()
  for (const { node } of placed) {
    const domain = domainOf(by, node)
    counts.set(domain, (counts.get(domain) ?? 0) + 1)
  }
  return counts
}

const labelled = (by: Domain, nodes: readonly SchedulableNode[]): ReadonlySet<string> =>
  new Set(nodes.map((node) => domainOf(by, node)).filter((domain) => domain !== null))

/**
 * Which nodes one strict rule allows for another pod. Anti-affinity counts terminating pods and ignores nodes without the label; a spread
 * constraint ignores terminating pods and excludes such nodes (kubernetes pkg/scheduler/framework/plugins: interpodaffinity,
 * podtopologyspread).
 */
function allows(rule: PlacementRule, placed: readonly Placed[], nodes: readonly SchedulableNode[]) {
  const { by, kind, skew, minDomains } = rule
  if (kind === 'apart') {
    const counts = tally(by, placed)
    return (node: SchedulableNode): boolean => domainOf(by, node) === null || !counts.has(domainOf(by, node))
  }
  const counts = tally(
    by,
    placed.filter(({ isLeaving }) => !isLeaving),
  )
  const domains = labelled(by, nodes)
  let fewest = domains.size < minDomains ? 0 : Infinity
  for (const domain of domains) fewest = Math.min(fewest, counts.get(domain) ?? 0)
  return (node: SchedulableNode): boolean => {
    const domain = domainOf(by, node)
    return domain !== null && (counts.get(domain) ?? 0) + 1 - fewest <= skew
  }
}

/** A host, and the names of its nodes that are drained or have failed. */
export interface Host {
  readonly nodes: readonly SchedulableNode[]
  readonly off: ReadonlySet<string>
}

export const noNodes: ReadonlySet<string> = new Set()

/** The nodes that the workload's selectors and requests allow. The scheduler does not count the others, not even as empty domains. */
const fittingOf = (
  { fitting }: PodConstraints,
  nodes: readonly SchedulableNode[],
): readonly SchedulableNode[] => (fitting ? nodes.filter(({ name }) => fitting.has(name)) : nodes)

/** Nodes that can run another pod of a workload, given those already placed. */
function roomFor(
  workload: PodConstraints,
  placed: readonly Placed[],
  host: Host,
): readonly SchedulableNode[] {
  const { off } = host
  const nodes = fittingOf(workload, host.nodes)
  const usable = off.size === 0 ? nodes : nodes.filter(({ name }) => !off.has(name))
  const tests = workload.rules
    .filter(({ isStrict }) => isStrict)
    .map((rule) => allows(rule, placed, rule.honorsTaints ? usable : nodes))
  return usable.filter((node) => tests.every((test) => test(node)))
}

/** The node that the scheduler probably chooses: by preferences, then an even spread, then the given order. Null if there is none. */
function choose(
  free: readonly SchedulableNode[],
  { rules, isSpreadByDefault }: PlacedWorkload,
  own: readonly Placed[],
  all: readonly Placed[],
): SchedulableNode | null {
  const counts = { node: tally('node', own), zone: tally('zone', own) }
  const load = { node: tally('node', all), zone: tally('zone', all) }
  const near = (by: Domain, node: SchedulableNode): number => counts[by].get(domainOf(by, node)) ?? 0
  const preferences = rules.filter(({ isStrict }) => !isStrict)
  // Measured with CoreDNS, which has only a strict per-node rule: its pods usually end up in different zones anyway.
  const isOnlyByNode = rules.every(({ isStrict, by }) => isStrict && by === 'node')
  const score = (node: SchedulableNode): readonly number[] => [
    preferences.reduce((total, { by, weight }) => total + weight * near(by, node), 0),
    near('node', node),
    isSpreadByDefault ? near('zone', node) : 0,
    load.node.get(node.name) ?? 0,
    ...(isOnlyByNode ? [near('zone', node), load.zone.get(node.zone) ?? 0] : []),
  ]
  let best: { readonly node: SchedulableNode; readonly score: readonly number[] } | null = null
  for (const node of free) {
    const its = score(node)
    if (!best || isLess(its, best.score)) best = { node, score: its }
  }
  return best?.node ?? null
}

function isLess(one: readonly number[], other: readonly number[]): boolean {
  const at = one.findIndex((value, index) => value !== other[index])
  return at >= 0 && (one[at] ?? 0) < (other[at] ?? 0)
}

export const hasNode = (pod: Pod): pod is Pod & Placed => pod.node !== null

/** The probable node of a pod that starts now; null if it stays Pending. An existing volume limits it to its previous node or zone. */
export function nodeFor(
  { workload, node: home }: Pod,
  others: readonly Pod[],
  host: Host,
): SchedulableNode | null {
  const all = others.filter(hasNode)
  const own = all.filter((pod) => pod.workload === workload)
  const { disk } = workload
  const canAttach = (node: SchedulableNode): boolean =>
    home === null || (disk === 'zone' ? node.zone === home.zone : disk !== 'node' || node.name === home.name)
  return choose(roomFor(workload, own, host).filter(canAttach), workload, own, all)
}

/**
 * Picks the next node for a worst-case placement: the allowed node with the most pods of the workload, or else one in the zone with the
 * most. Spread constraints that honour taints are ignored: they let pods crowd together during a drain, and those pods do not move back.
 */
function fullestNode(
  workload: PodConstraints,
  own: readonly Placed[],
  nodes: readonly SchedulableNode[],
): SchedulableNode | null {
  const [onNode, inZone] = [tally('node', own), tally('zone', own)]
  const lasting = { ...workload, rules: workload.rules.filter(({ honorsTaints }) => !honorsTaints) }
  const first = own[0]?.node.name
  // A spread constraint lets the first node take another pod only after the emptiest ones have caught up.
  const canGrow = first !== undefined && (onNode.get(first) ?? 0) < most(lasting, 'node', nodes)
  const isByZone = lasting.rules.some(({ by, isStrict }) => isStrict && by === 'zone')
  const score = ({ name, zone }: SchedulableNode): readonly number[] => {
    const [here, near] = [onNode.get(name) ?? 0, inZone.get(zone) ?? 0]
    return canGrow ? [Number(name === first), isByZone ? -near : 0, -here] : [here, near]
  }
  let best: SchedulableNode | null = null
  for (const node of roomFor(lasting, own, { nodes, off: noNodes }))
    if (!best || isLess(score(best), score(node))) best = node
  return best
}

/** The node of each pod when the pods are packed as closely as strict rules allow. Pods that would stay Pending are left out. */
export function packedNodes(
  workload: PodConstraints,
  nodes: readonly SchedulableNode[],
): readonly SchedulableNode[] {
  const own: Placed[] = []
  while (own.length < workload.count) {
    const node = fullestNode(workload, own, nodes)
    if (!node) break
    own.push({ node })
  }
  return own.map(({ node }) => node)
}

/**
 * Assigns each pod its probable node, or the worst-case node if its workload has `isPacked`. This is only an estimate: the real scheduler
 * also considers other pods.
 */
export function place(
  nodes: readonly SchedulableNode[],
  workloads: readonly PlacedWorkload[],
): readonly Pod[] {
  const pods: Pod[] = []
  for (const workload of workloads) {
    const packed = workload.isPacked ? packedNodes(workload, nodes) : null
    for (let index = 0; index < workload.count; index++) {
      const pod = { name: `${workload.name}-${index}`, workload, node: null }
      const node = packed ? (packed[index] ?? null) : nodeFor(pod, pods, { nodes, off: noNodes })
      pods.push({ ...pod, node })
    }
  }
  return pods
}

/** The most pods of a workload that strict rules allow on one node or in one zone. */
export function most(workload: PodConstraints, by: Domain, all: readonly SchedulableNode[]): number {
  const nodes = fittingOf(workload, all)
  const node = Math.min(limit(workload, 'node', nodes), limit(workload, 'zone', nodes))
  if (by === 'node') return node
  return Math.min(
    limit(workload, 'zone', nodes),
    Math.max(0, ...zoneSizes(nodes)) * limit(workload, 'node', nodes),
  )
}

/** The number of nodes in each zone. */
export const zoneSizes = (nodes: readonly SchedulableNode[]): readonly number[] => [
  ...tally(
    'zone',
    nodes.map((node) => ({ node })),
  ).values(),
]

function limit({ rules, count }: PodConstraints, by: Domain, nodes: readonly SchedulableNode[]): number {
  const domains = labelled(by, nodes).size
  const isBound = nodes.every((node) => domainOf(by, node) !== null)
  const limits = rules
    .filter((rule) => rule.isStrict && rule.by === by)
    .map(({ kind, skew, minDomains }) => {
      if (kind === 'apart') return isBound ? 1 : count
      return domains < minDomains ? skew : Math.floor((count + (domains - 1) * skew) / Math.max(1, domains))
    })
  return Math.min(count, ...limits)
}
