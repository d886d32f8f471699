import { type BlockedEviction, findReplacementNodes, simulateNodeDrain } from './moves.ts'
import { noNodeNames, type Pod, type SchedulableNode } from './placement.ts'

// Simulates where the pods of a virtual cluster end up when all nodes of the host cluster are upgraded, one
// after the other. A pod whose `node` is null is Pending.

/** A node is either drained and upgraded in place, or replaced by a new node. */
export type NodeUpgradeStrategy = 'in-place' | NodeReplacementOrder

type NodeReplacementOrder = 'add-new-node-first' | 'delete-old-node-first'

/**
 * A replacement node needs another name than the old node, or it would count as having its local volumes. So
 * the node `a` is replaced by `a'`.
 */
const replacementNameSuffix = "'"

/** The state of the host cluster after some or all of its nodes were upgraded. */
export interface NodeUpgradeState {
  readonly nodes: readonly SchedulableNode[]
  readonly pods: readonly Pod[]
  readonly blockedEvictions: readonly BlockedEviction[]
  /** The drains so far. Nodes without pods need none. */
  readonly drains: readonly { readonly nodeName: string; readonly podsBeforeDrain: readonly Pod[] }[]
}

/** Drains and upgrades the nodes in their order, and waits each time until all pods run again. */
export function simulateUpgradeOfAllNodes(
  nodes: readonly SchedulableNode[],
  pods: readonly Pod[],
  strategy: NodeUpgradeStrategy = 'in-place',
): NodeUpgradeState {
  let state: NodeUpgradeState = { nodes, pods, blockedEvictions: [], drains: [] }
  for (const node of nodes) {
    state = strategy === 'in-place' ? upgradeNodeInPlace(state, node) : replaceNode(state, node, strategy)
  }
  return state
}

function upgradeNodeInPlace(state: NodeUpgradeState, node: SchedulableNode): NodeUpgradeState {
  const drainedPods = listPodsOnNode(state, node)
  if (drainedPods.length === 0) return state
  const stateAfterDrain = drainNode(state, node, state.nodes)
  // The node is schedulable again, so pods that found no other node can return to it.
  return { ...stateAfterDrain, pods: schedulePendingPods(stateAfterDrain.pods, drainedPods, state.nodes) }
}

function replaceNode(
  state: NodeUpgradeState,
  oldNode: SchedulableNode,
  order: NodeReplacementOrder,
): NodeUpgradeState {
  const newNode = { ...oldNode, name: oldNode.name + replacementNameSuffix }
  const otherNodes = state.nodes.filter((node) => node !== oldNode)
  const drainedPods = listPodsOnNode(state, oldNode)
  if (drainedPods.length === 0) return { ...state, nodes: [...otherNodes, newNode] }

  const nodesDuringDrain = order === 'add-new-node-first' ? [...state.nodes, newNode] : state.nodes
  const stateAfterDrain = drainNode(state, oldNode, nodesDuringDrain)
  const canDeleteOldNode = listPodsOnNode(stateAfterDrain, oldNode).length === 0
  const nodes = canDeleteOldNode ? [...otherNodes, newNode] : [...otherNodes, newNode, oldNode]

  let { pods } = stateAfterDrain
  if (order === 'delete-old-node-first') {
    // Pending pods try the other nodes while the old node is gone and the new node has not joined.
    pods = schedulePendingPods(pods, drainedPods, otherNodes)
  }
  return { ...stateAfterDrain, nodes, pods: schedulePendingPods(pods, drainedPods, nodes) }
}

function listPodsOnNode({ pods }: NodeUpgradeState, { name }: SchedulableNode): readonly Pod[] {
  return pods.filter(({ node }) => node?.name === name)
}

/** Moves the pods off a node, and records the drain. */
function drainNode(
  state: NodeUpgradeState,
  { name }: SchedulableNode,
  nodesDuringDrain: readonly SchedulableNode[],
): NodeUpgradeState {
  const { pods, blockedEvictions } = simulateNodeDrain(state.pods, name, nodesDuringDrain)
  return {
    nodes: state.nodes,
    pods,
    blockedEvictions: [...state.blockedEvictions, ...blockedEvictions],
    drains: [...state.drains, { nodeName: name, podsBeforeDrain: state.pods }],
  }
}

/**
 * Finds nodes for the drained pods that are still Pending, and returns all pods. `drainedPods` are as they
 * were before the drain, on their old node.
 */
function schedulePendingPods(
  pods: readonly Pod[],
  drainedPods: readonly Pod[],
  nodes: readonly SchedulableNode[],
): readonly Pod[] {
  const isPending = ({ name }: Pod): boolean => pods.some((pod) => pod.name === name && !pod.node)
  const podsToSchedule = drainedPods.filter(isPending)
  const podNamesToSchedule = podsToSchedule.map(({ name }) => name)
  // The search needs the old node of a Pending pod, because its volume may tie it to that node or zone.
  const podsWithOldNodes = pods.map((pod) => podsToSchedule.find(({ name }) => name === pod.name) ?? pod)
  const healthyHost = { nodes, unusableNodeNames: noNodeNames }
  const nodesByPodName = findReplacementNodes(podsWithOldNodes, podNamesToSchedule, healthyHost)
  return pods.map((pod) => {
    if (!nodesByPodName.has(pod.name)) return pod
    return { ...pod, node: nodesByPodName.get(pod.name) ?? null }
  })
}
