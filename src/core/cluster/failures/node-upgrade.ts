import { type BlockedEviction, findReplacementNodes, simulateNodeDrain } from './moves.ts'
import { noNodeNames, type Pod, type SchedulableNode } from './placement.ts'

// Simulates where the pods of a virtual cluster end up when all nodes of the host cluster are upgraded, one
// after the other. A pod whose `node` is null is Pending.

/** A node is upgraded in place, or replaced by a new one that joins before or after the old one leaves. */
export type NodeUpgradeStrategy = 'in place' | 'new first' | 'old first'

/** The state of the host cluster after some or all of its nodes were upgraded. */
export interface NodeUpgrade {
  readonly nodes: readonly SchedulableNode[]
  readonly pods: readonly Pod[]
  readonly blockedEvictions: readonly BlockedEviction[]
  /** The drains so far. Nodes without pods need none. */
  readonly drains: readonly { readonly nodeName: string; readonly podsBeforeDrain: readonly Pod[] }[]
}

/** Drains all nodes in their order, and waits each time until all pods run again. */
export function drainAllNodes(
  nodes: readonly SchedulableNode[],
  pods: readonly Pod[],
  strategy: NodeUpgradeStrategy = 'in place',
): NodeUpgrade {
  let upgrade: NodeUpgrade = { nodes, pods, blockedEvictions: [], drains: [] }
  for (const node of nodes)
    upgrade =
      strategy === 'in place' ? upgradeNodeInPlace(upgrade, node) : replaceNode(upgrade, node, strategy)
  return upgrade
}

function upgradeNodeInPlace(upgrade: NodeUpgrade, node: SchedulableNode): NodeUpgrade {
  if (!hasPods(node, upgrade)) return upgrade
  const afterDrain = drainNode(upgrade, node, upgrade.nodes)
  // The node is schedulable again, so pods that found no other node can return to it.
  return {
    ...afterDrain,
    pods: schedulePendingPods(afterDrain.pods, listNodePods(node, upgrade), upgrade.nodes),
  }
}

function replaceNode(
  upgrade: NodeUpgrade,
  oldNode: SchedulableNode,
  strategy: 'new first' | 'old first',
): NodeUpgrade {
  // The new node needs another name, or it would count as having the local volumes of the old one.
  const newNode = { ...oldNode, name: `${oldNode.name}'` }
  const otherNodes = upgrade.nodes.filter((node) => node !== oldNode)
  if (!hasPods(oldNode, upgrade)) return { ...upgrade, nodes: [...otherNodes, newNode] }

  const nodesDuringDrain = strategy === 'new first' ? [...upgrade.nodes, newNode] : upgrade.nodes
  const afterDrain = drainNode(upgrade, oldNode, nodesDuringDrain)
  // The old node is only deleted if the drain has emptied it.
  const nodes = hasPods(oldNode, afterDrain) ? [...otherNodes, newNode, oldNode] : [...otherNodes, newNode]

  const oldNodePods = listNodePods(oldNode, upgrade)
  // With `old first`, Pending pods try the other nodes while the old one is gone and the new one has not
  // joined.
  const pods =
    strategy === 'old first' ? schedulePendingPods(afterDrain.pods, oldNodePods, otherNodes) : afterDrain.pods
  return { ...afterDrain, nodes, pods: schedulePendingPods(pods, oldNodePods, nodes) }
}

const listNodePods = ({ name }: SchedulableNode, { pods }: NodeUpgrade): readonly Pod[] =>
  pods.filter(({ node }) => node?.name === name)

const hasPods = (node: SchedulableNode, upgrade: NodeUpgrade): boolean =>
  listNodePods(node, upgrade).length > 0

/** Moves the pods off a node, and records the drain. */
function drainNode(
  upgrade: NodeUpgrade,
  { name }: SchedulableNode,
  nodesDuringDrain: readonly SchedulableNode[],
): NodeUpgrade {
  const { pods, blockedEvictions } = simulateNodeDrain(upgrade.pods, name, nodesDuringDrain)
  return {
    nodes: upgrade.nodes,
    pods,
    blockedEvictions: [...upgrade.blockedEvictions, ...blockedEvictions],
    drains: [...upgrade.drains, { nodeName: name, podsBeforeDrain: upgrade.pods }],
  }
}

/**
 * Finds nodes for those of `drainedPods` that are Pending in `pods`. `drainedPods` still have their old node.
 */
function schedulePendingPods(
  pods: readonly Pod[],
  drainedPods: readonly Pod[],
  nodes: readonly SchedulableNode[],
): readonly Pod[] {
  const isPending = ({ name }: Pod): boolean => pods.some((pod) => pod.name === name && !pod.node)
  const podsToSchedule = drainedPods.filter(isPending)
  // The search needs the old node of a Pending pod, because its volume may tie it to that node or zone.
  const podsWithOldNodes = pods.map((pod) => podsToSchedule.find(({ name }) => name === pod.name) ?? pod)
  const newNodes = findReplacementNodes(
    podsWithOldNodes,
    podsToSchedule.map(({ name }) => name),
    { nodes, unusableNodeNames: noNodeNames },
  )
  return pods.map((pod) => (newNodes.has(pod.name) ? { ...pod, node: newNodes.get(pod.name) ?? null } : pod))
}
