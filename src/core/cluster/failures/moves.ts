import { hasNode, type Host, type SchedulableNode, nodeFor, noNodes, type Pod } from './placement.ts'

/** Finds new nodes for pods that leave theirs, one after the other. `isLeaving`: their old pods are still terminating. */
export function resettled(
  pods: readonly Pod[],
  leaving: readonly string[],
  host: Host,
  isLeaving = false,
): ReadonlyMap<string, SchedulableNode | null> {
  const gone = pods.filter(({ name }) => leaving.includes(name))
  const others: (Pod & { readonly isLeaving?: boolean })[] = pods.filter((pod) => !gone.includes(pod))
  if (isLeaving) others.push(...gone.map((pod) => ({ ...pod, isLeaving })))
  const found = new Map<string, SchedulableNode | null>()
  for (const pod of gone) {
    const node = nodeFor(pod, others, host)
    found.set(pod.name, node)
    others.push({ ...pod, node })
  }
  return found
}

/** A pod that its disruption budget keeps on a drained node. */
export interface BlockedEviction {
  readonly pod: string
  readonly node: string
  readonly budget: string
}

export interface Drain {
  /** The placement while the node is drained. Pods without another node stay Pending. */
  readonly pods: readonly Pod[]
  readonly refused: readonly BlockedEviction[]
}

/** Evicts the pods of a node one after the other, as far as their disruption budgets allow it. */
export function drain(pods: readonly Pod[], node: string, nodes: readonly SchedulableNode[]): Drain {
  const refused: BlockedEviction[] = []
  let now = pods
  for (const pod of pods) {
    if (pod.node?.name !== node) continue
    const { budget } = pod.workload
    const healthy = now.filter((one) => one.workload === pod.workload && hasNode(one)).length
    if (budget && healthy <= budget.healthy) {
      refused.push({ pod: pod.name, node, budget: budget.name })
      continue
    }
    const others = now.filter(({ name }) => name !== pod.name)
    const next = nodeFor(pod, others, { nodes, off: new Set([node]) })
    now = now.map((one) => (one.name === pod.name ? { ...one, node: next } : one))
  }
  return { pods: now, refused }
}

/** How the nodes of the host are upgraded: each in place, or replaced by a new one that joins before or after the old one leaves. */
export type NodeUpgradeStrategy = 'in place' | 'new first' | 'old first'

export interface NodeUpgrade {
  /** The nodes afterwards. */
  readonly nodes: readonly SchedulableNode[]
  /** The probable placement afterwards. */
  readonly pods: readonly Pod[]
  readonly refused: readonly BlockedEviction[]
  /** The placement before each drain that moves pods. */
  readonly drains: readonly { readonly node: string; readonly pods: readonly Pod[] }[]
}

/** Drains all nodes in their order, and waits each time until all pods run again. */
export function drainAllNodes(
  nodes: readonly SchedulableNode[],
  pods: readonly Pod[],
  strategy: NodeUpgradeStrategy = 'in place',
): NodeUpgrade {
  const refused: BlockedEviction[] = []
  const drains: NodeUpgrade['drains'][number][] = []
  let [host, now] = [nodes, pods]
  for (const old of nodes) {
    // A replaced node gets a new name, so that volumes of the old one stay lost.
    const fresh = strategy === 'in place' ? old : { ...old, name: `${old.name}'` }
    const others = host.filter((node) => node !== old)
    const during = strategy === 'new first' ? [...host, fresh] : host
    if (strategy !== 'in place') host = [...others, fresh]
    const used = now.filter(({ node }) => node?.name === old.name)
    if (used.length === 0) continue
    drains.push({ node: old.name, pods: now })
    const drained = drain(now, old.name, during)
    refused.push(...drained.refused)
    // A drain that hangs keeps the old node.
    if (drained.refused.length > 0 && strategy !== 'in place') host = [...host, old]
    now = drained.pods
    if (strategy === 'old first') now = restarted(now, used, others)
    now = restarted(now, used, host)
  }
  return { nodes: host, pods: now, refused, drains }
}

/** Finds nodes for the pods that a drain left Pending. Their volumes are still where the pods `before` the drain were. */
function restarted(
  pods: readonly Pod[],
  before: readonly Pod[],
  nodes: readonly SchedulableNode[],
): readonly Pod[] {
  const isWaiting = ({ name }: Pod): boolean => pods.some((pod) => pod.name === name && !pod.node)
  const waiting = before.filter(isWaiting)
  const atHome = pods.map((pod) => waiting.find(({ name }) => name === pod.name) ?? pod)
  const found = resettled(
    atHome,
    waiting.map(({ name }) => name),
    { nodes, off: noNodes },
  )
  return pods.map((pod) => (found.has(pod.name) ? { ...pod, node: found.get(pod.name) ?? null } : pod))
}
