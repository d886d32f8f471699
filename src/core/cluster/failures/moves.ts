import {
  hasNode,
  type HostNodeState,
  type SchedulableNode,
  type Pod,
  type ScheduledPod,
} from './placement.ts'
import { predictScheduledNode } from './choose-nodes.ts'

// Simulates where the pods of a virtual cluster move when a node of the host cluster fails or is drained. A
// pod whose `node` is null is Pending.

/**
 * Returns the new node of each moving pod, by pod name; null if it stays Pending. The pods are scheduled one
 * after the other, so each one sees where the earlier ones went.
 */
export function findReplacementNodes(
  pods: readonly Pod[],
  movingPodNames: readonly string[],
  hostNodes: HostNodeState,
  { areOldPodsTerminating = false } = {},
): ReadonlyMap<string, SchedulableNode | null> {
  const movingPods = pods.filter(({ name }) => movingPodNames.includes(name))
  const stayingPods = pods.filter(({ name }) => !movingPodNames.includes(name))
  // An old pod that is still terminating counts for anti-affinity, and can block its own replacement.
  const terminatingPods = areOldPodsTerminating ? movingPods.map(markAsTerminating) : []
  const existingPods: Pod[] = [...stayingPods, ...terminatingPods]
  const nodesByPodName = new Map<string, SchedulableNode | null>()
  for (const pod of movingPods) {
    const node = predictScheduledNode(pod, existingPods, hostNodes)
    nodesByPodName.set(pod.name, node)
    existingPods.push({ ...pod, node })
  }
  return nodesByPodName
}

function markAsTerminating(pod: Pod): Pod & Pick<ScheduledPod, 'isTerminating'> {
  return { ...pod, isTerminating: true }
}

/** A pod that its disruption budget keeps on a drained node. All three properties are names. */
export interface BlockedEviction {
  readonly pod: string
  readonly node: string
  readonly budget: string
}

export interface NodeDrainResult {
  /** The placement while the node is drained. Pods without another node stay Pending. */
  readonly pods: readonly Pod[]
  readonly blockedEvictions: readonly BlockedEviction[]
}

/** Evicts the pods of a node one after the other, as far as their disruption budgets allow it. */
export function simulateNodeDrain(
  podsBeforeDrain: readonly Pod[],
  drainedNodeName: string,
  nodes: readonly SchedulableNode[],
): NodeDrainResult {
  const hostNodes = { nodes, unusableNodeNames: new Set([drainedNodeName]) }
  const blockedEvictions: BlockedEviction[] = []
  let pods = podsBeforeDrain
  for (const pod of podsBeforeDrain) {
    if (pod.node?.name !== drainedNodeName) continue
    const { disruptionBudget } = pod.workload
    const isBlockedByBudget =
      disruptionBudget !== null && countRunningReplicas(pod, pods) <= disruptionBudget.minHealthyPods
    if (isBlockedByBudget) {
      blockedEvictions.push({ pod: pod.name, node: drainedNodeName, budget: disruptionBudget.name })
    } else {
      pods = reschedulePod(pod, pods, hostNodes)
    }
  }
  return { pods, blockedEvictions }
}

function countRunningReplicas({ workload }: Pod, pods: readonly Pod[]): number {
  return pods.filter((pod) => pod.workload === workload && hasNode(pod)).length
}

/** Returns all pods, with the evicted one on its new node. */
function reschedulePod(evictedPod: Pod, pods: readonly Pod[], hostNodes: HostNodeState): readonly Pod[] {
  const otherPods = pods.filter(({ name }) => name !== evictedPod.name)
  const node = predictScheduledNode(evictedPod, otherPods, hostNodes)
  return pods.map((pod) => (pod.name === evictedPod.name ? { ...pod, node } : pod))
}
