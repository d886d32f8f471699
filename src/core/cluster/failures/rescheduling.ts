import { findReplacementNodes } from './moves.ts'
import { type HostNodeState, noNodeNames, type Pod, type SchedulableNode } from './placement.ts'

// Tells whether the pods of failed nodes find new nodes. That depends on how much of the failure someone has
// cleaned up.

/** Each function tells whether a failed pod finds a new node. */
export interface ReschedulingChecks {
  /** Without anyone acting. */
  readonly byItself: (podName: string) => boolean
  /** After someone has added the taint `node.kubernetes.io/out-of-service` to the failed node. */
  readonly afterOutOfService: (podName: string) => boolean
  /** After the Node object of the failed node is deleted. */
  readonly afterDeletion: (podName: string) => boolean
}

interface PodsAndNodesInFailure {
  readonly pods: readonly Pod[]
  readonly failedPodNames: readonly string[]
  readonly nodes: readonly SchedulableNode[]
  readonly failedNodeNames: ReadonlySet<string>
  /** The pods on the nodes to which a simulated drain has moved them. Null if the failure is not a drain. */
  readonly podsAfterDrain: readonly Pod[] | null
}

export function createReschedulingChecks(situation: PodsAndNodesInFailure): ReschedulingChecks {
  const { nodes, failedNodeNames, podsAfterDrain } = situation
  const host = { nodes, unusableNodeNames: failedNodeNames }
  const remainingNodes = nodes.filter(({ name }) => !failedNodeNames.has(name))
  const hostAfterDeletion = { nodes: remainingNodes, unusableNodeNames: noNodeNames }

  // A drain has already moved its pods. After any other failure, the old pods stay Terminating until someone
  // acts. Their anti-affinity can then block their own replacements.
  const byItself = podsAfterDrain
    ? (podName: string) => podsAfterDrain.some((pod) => pod.name === podName && pod.node)
    : createLazyNodeSearch(situation, host, { areOldPodsTerminating: true })
  return {
    byItself,
    // The old pods are gone, but a spread constraint still counts the failed nodes.
    afterOutOfService: createLazyNodeSearch(situation, host),
    afterDeletion: createLazyNodeSearch(situation, hostAfterDeletion),
  }
}

/**
 * Returns a function that tells whether a failed pod finds a new node. The search runs once, at the first
 * call.
 */
function createLazyNodeSearch(
  { pods, failedPodNames }: PodsAndNodesInFailure,
  host: HostNodeState,
  { areOldPodsTerminating = false } = {},
) {
  let newNodes: ReadonlyMap<string, SchedulableNode | null> | undefined
  return (podName: string): boolean => {
    newNodes ??= findReplacementNodes(pods, failedPodNames, host, { areOldPodsTerminating })
    return Boolean(newNodes.get(podName))
  }
}
