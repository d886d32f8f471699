import type { StatedClusterFacts } from '../../config.ts'
import type { HostFacts, HostNode, Taint } from './host-facts.ts'

// Answers questions about the host cluster from its facts, which were parsed from the output of kubectl.

/** Lists the nodes that can run the pods of a virtual cluster. Returns null if no nodes were read. */
export function listUsableHostNodes({ nodes }: HostFacts): readonly HostNode[] | null {
  if (!nodes) return null
  const hasWorkerNodes = nodes.some(({ isControlPlane }) => !isControlPlane)
  return nodes.filter((node) => {
    // `runsControlPlane` says whether the node takes ordinary pods, such as those of vCluster. It is null if
    // the output did not show the taints.
    const takesOrdinaryPods = node.runsControlPlane
    return takesOrdinaryPods ?? probablyTakesOrdinaryPods(node, { hasWorkerNodes })
  })
}

/**
 * Judges a node whose taints are unknown. The host cluster's own control-plane nodes are usually tainted,
 * unless it has no worker nodes.
 */
function probablyTakesOrdinaryPods(
  node: HostNode,
  { hasWorkerNodes }: { readonly hasWorkerNodes: boolean },
): boolean {
  const isProbablyTainted = node.isControlPlane && hasWorkerNodes
  return node.ready && node.schedulable && !isProbablyTainted
}

/**
 * Lists the name and zone of each usable node. Returns null if no nodes were read, or if the user has stated
 * other numbers of nodes or zones, so that the facts no longer describe the host cluster.
 */
export function listUsableNodesIfCountsMatch(
  statedCounts: Pick<StatedClusterFacts, 'nodes' | 'zones'>,
  facts: HostFacts | null | undefined,
): readonly { readonly name: string; readonly zone: string | null }[] | null {
  if (!facts) return null
  const usableNodes = listUsableHostNodes(facts)
  if (!usableNodes) return null
  const doCountsMatch =
    usableNodes.length === statedCounts.nodes && countZones(usableNodes, facts) === statedCounts.zones
  return doCountsMatch ? usableNodes.map(({ name, zone = null }) => ({ name, zone })) : null
}

/**
 * Counts the nodes whose taints repel ordinary pods. Returns null unless the taints of all nodes are known.
 */
export function countTaintedNodes({ nodes }: HostFacts): number | null {
  if (!nodes || nodes.some(({ taints }) => taints === null)) return null
  return nodes.filter(({ taints }) => taints?.some(isRepellingTaint)).length
}

function isRepellingTaint({ effect }: Taint): boolean {
  return effect !== 'PreferNoSchedule'
}

/**
 * Derives the platform, the version, and the numbers of nodes and zones that a config states about its host
 * cluster. Unknown values are null.
 */
export function summariseHostCluster(
  facts: HostFacts,
): Pick<StatedClusterFacts, 'platform' | 'kubeVersion' | 'nodes' | 'zones'> {
  const usableNodes = listUsableHostNodes(facts)
  // The facts have only the versions of the kubelets. The API server is never older than a kubelet, so the
  // newest of them is the best estimate of its version.
  const newestKubeletVersion = facts.kubernetes?.newest ?? null
  return {
    platform: facts.platform,
    kubeVersion: newestKubeletVersion,
    nodes: usableNodes?.length ?? null,
    zones: usableNodes ? countZones(usableNodes, facts) : null,
  }
}

/** Returns null if the output did not show the zone of every node. */
function countZones(nodes: readonly HostNode[], { platform }: HostFacts): number | null {
  const zones = nodes.map(({ zone }) => zone)
  // A zone is undefined if the output did not show it, and null if the node has none.
  if (zones.includes(undefined)) return null
  const zoneCount = new Set(zones.filter((zone) => zone)).size
  // AKS gives a node without a zone the zone label `0`, which the facts store as null. The scheduler takes
  // that label for a zone, so there is always at least one.
  return platform === 'aks' ? Math.max(1, zoneCount) : zoneCount
}

/**
 * Checks whether the host cluster creates the nodes that Pending pods need, as GKE Autopilot and EKS Auto
 * Mode do.
 */
export function hasAutomaticNodeProvisioning(facts: HostFacts | null | undefined): boolean {
  // The names of Autopilot nodes start with `gk3-`, and Auto Mode has a storage driver of its own.
  const isGkeAutopilot = facts?.nodes?.some(({ name }) => name.startsWith('gk3-')) === true
  const isEksAutoMode = facts?.csiDrivers?.includes('ebs.csi.eks.amazonaws.com') === true
  return isGkeAutopilot || isEksAutoMode
}
