import { type BlockedEviction, findReplacementNodes, simulateNodeDrain } from './moves.ts'
import { noNodeNames, type Pod, type SchedulableNode } from './placement.ts'

// Simulates where the pods of a virtual cluster end up when all nodes of the host cluster are upgraded, one
// after the other. A pod whose `node` is null is Pending.

/** A node is either drained and upgraded in place, or replaced by a new node. */
export type NodeUpgradeStrategy = 'in-place' | NodeReplacementOrder

type NodeReplacementOrder = 'add-new-node-first' | 'delete-old-node-first'

/**
 * The node `a` is replaced by a node named `a'`. Local volumes are tied to a node name, so with the same
 * name, the new node would seem to have the volumes of the old node.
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
  const podsOfNode = listPodsOnNode(state, node)
  if (podsOfNode.length === 0) return state
  const stateAfterDrain = drainNode(state, node, state.nodes)
  // The node is schedulable again, so pods that found no other node can return to it.
  return { ...stateAfterDrain, pods: schedulePendingPods(stateAfterDrain.pods, podsOfNode, state.nodes) }
}

function replaceNode(
  state: NodeUpgradeState,
  oldNode: SchedulableNode,
  order: NodeReplacementOrder,
): NodeUpgradeState {
  const newNode = { ...oldNode, name: oldNode.name + replacementNameSuffix }
  const otherNodes = state.nodes.filter((node) => node !== oldNode)
  const podsOfOldNode = listPodsOnNode(state, oldNode)
  if (podsOfOldNode.length === 0) return { ...state, nodes: [...otherNodes, newNode] }

  const nodesDuringDrain = order === 'add-new-node-first' ? [...state.nodes, newNode] : state.nodes
  const stateAfterDrain = drainNode(state, oldNode, nodesDuringDrain)

  let { pods } = stateAfterDrain
  if (order === 'delete-old-node-first') {
    // The new node has not joined yet, so Pending pods first try the other nodes.
    pods = schedulePendingPods(pods, podsOfOldNode, otherNodes)
  }

  // The old node stays if a disruption budget has kept a pod on it.
  const isOldNodeEmpty = listPodsOnNode(stateAfterDrain, oldNode).length === 0
  const finalNodes = isOldNodeEmpty ? [...otherNodes, newNode] : [...otherNodes, newNode, oldNode]
  return { ...stateAfterDrain, nodes: finalNodes, pods: schedulePendingPods(pods, podsOfOldNode, finalNodes) }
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
 * Finds nodes for the pods that a drain has left Pending, and returns all pods.
 * @param podsOfDrainedNode the pods that ran on the drained node, with their `node` still set to that node
 */
function schedulePendingPods(
  allPods: readonly Pod[],
  podsOfDrainedNode: readonly Pod[],
  nodes: readonly SchedulableNode[],
): readonly Pod[] {
  const pendingPodNames = allPods.filter((pod) => !pod.node).map((pod) => pod.name)
  const movingPods = podsOfDrainedNode.filter((pod) => pendingPodNames.includes(pod.name))
  const movingPodNames = movingPods.map((pod) => pod.name)

  // The search must see each moving pod on its old node, because a volume may tie the pod to that node or
  // zone.
  const podsForSearch = allPods.map((pod) => movingPods.find(({ name }) => name === pod.name) ?? pod)
  const newNodesByPodName = findReplacementNodes(podsForSearch, movingPodNames, {
    nodes,
    unusableNodeNames: noNodeNames,
  })

  return allPods.map((pod) => {
    const newNode = newNodesByPodName.get(pod.name)
    return newNode === undefined ? pod : { ...pod, node: newNode }
  })
}
