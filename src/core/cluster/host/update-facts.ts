import { findPlatform } from './find-platform.ts'
import type { HostFacts, RunningVirtualCluster } from './host-facts.ts'

// Merges the facts about a host cluster when the user pastes more output of kubectl.

/**
 * Replaces the old facts that the new output shows, and keeps the other old facts. If only one of the two
 * outputs came from inside a virtual cluster, all old facts are dropped.
 */
export function mergeHostFacts(oldFacts: HostFacts, newFacts: HostFacts): HostFacts {
  // Only the nodes show whether an output came from inside a virtual cluster.
  const doBothListNodes = Boolean(newFacts.nodes && oldFacts.nodes)
  const isOtherCluster = doBothListNodes && oldFacts.isVirtual !== newFacts.isVirtual
  if (isOtherCluster) return newFacts
  // A field is null if the new output did not show it.
  const knownNewFacts = Object.fromEntries(Object.entries(newFacts).filter(([, value]) => value !== null))
  const facts: HostFacts = { ...oldFacts, ...knownNewFacts }
  // The range of Kubernetes versions is that of the kubelets, so it must come from the same output as the
  // nodes.
  const kubeletVersionRange = newFacts.nodes ? newFacts.kubernetes : oldFacts.kubernetes
  const unreadyNodeNames = new Set(facts.nodes?.filter(({ ready }) => !ready).map(({ name }) => name))
  const virtualClusters = facts.virtualClusters?.map((cluster) =>
    correctPodReadiness(cluster, unreadyNodeNames),
  )
  return {
    ...facts,
    platform: findPlatform(facts),
    kubernetes: kubeletVersionRange,
    virtualClusters: virtualClusters ?? null,
  }
}

/** A pod on a node that no longer answers is not ready, whatever its own status says. */
function correctPodReadiness(
  cluster: RunningVirtualCluster,
  unreadyNodeNames: ReadonlySet<string>,
): RunningVirtualCluster {
  const pods = cluster.pods?.map((pod) => ({
    ...pod,
    ready: pod.ready && !unreadyNodeNames.has(pod.node ?? ''),
  }))
  return { ...cluster, pods: pods ?? null }
}
