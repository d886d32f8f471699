import { t } from '../../../i18n/index.ts'
import type { Release } from '../../config.ts'
import type { HostFacts, RunningPod, RunningVirtualCluster } from './host-facts.ts'

// Tells from the facts about the host cluster which pods of a virtual cluster are not ready, and where they
// run.

type ReleaseNames = Partial<Pick<Release, 'name' | 'namespace'>>

/** Matches the words that could be names of Kubernetes objects, such as `my-vcluster-0`. */
const objectNamePattern = /[a-z0-9][a-z0-9.-]*[a-z0-9]/g

/**
 * Returns a sentence for each unready pod of the virtual clusters that `pastedText`, such as an error
 * message, is about. If the text mentions no pod of a virtual cluster, `fallbackRelease` selects the virtual
 * cluster.
 */
export function describeUnreadyPods(
  { nodes, virtualClusters }: HostFacts,
  pastedText: string,
  fallbackRelease: ReleaseNames = {},
): readonly string[] {
  const clusters = selectClusters(virtualClusters ?? [], pastedText, fallbackRelease)
  const unreadyNodeNames = new Set(nodes?.filter(({ ready }) => !ready).map(({ name }) => name))
  return clusters.flatMap(({ pods, namespace }) => {
    const unreadyPods = (pods ?? []).filter(({ ready }) => !ready)
    return unreadyPods.map((pod) => describeUnreadyPod(pod, namespace, unreadyNodeNames))
  })
}

function selectClusters(
  clusters: readonly RunningVirtualCluster[],
  pastedText: string,
  fallbackRelease: ReleaseNames,
): readonly RunningVirtualCluster[] {
  const mentionedNames = new Set(pastedText.match(objectNamePattern))
  const mentionedClusters = clusters.filter(({ pods }) => pods?.some((pod) => mentionedNames.has(pod.name)))
  if (mentionedClusters.length === 0)
    return clusters.filter((cluster) => isClusterOfRelease(cluster, fallbackRelease))
  // Pods of several virtual clusters can have the same name, so a mentioned namespace narrows the choice.
  const clustersInMentionedNamespace = mentionedClusters.filter(({ namespace }) =>
    mentionedNames.has(namespace),
  )
  return clustersInMentionedNamespace.length > 0 ? clustersInMentionedNamespace : mentionedClusters
}

function isClusterOfRelease(cluster: RunningVirtualCluster, { name, namespace }: ReleaseNames): boolean {
  return cluster.name === name && (namespace === undefined || cluster.namespace === namespace)
}

function describeUnreadyPod(
  pod: RunningPod,
  namespace: string,
  unreadyNodeNames: ReadonlySet<string>,
): string {
  const podName = `${namespace}/${pod.name}`
  if (pod.node === null) return t`${podName} is not ready, and has no node.`
  return unreadyNodeNames.has(pod.node)
    ? t`${podName} is on the node ${pod.node}, which is not ready.`
    : t`${podName} on the node ${pod.node} is not ready.`
}
