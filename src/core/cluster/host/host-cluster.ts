import type { StatedClusterFacts } from '../../config.ts'
import type { HostFacts, HostNode, Taint } from './host-facts.ts'

// Answers questions about the host cluster from its facts, which were parsed from the output of kubectl.

/** Lists the nodes that can run the pods of a virtual cluster. Returns null if no nodes were read. */
export function listUsableHostNodes(facts: HostFacts): readonly HostNode[] | null {
  if (!facts.nodes) return null
  return facts.nodes.filter((node) => {
    // `runsControlPlane` says whether the node takes ordinary pods, such as those of vCluster. It is null if
    // the output did not show the taints.
    const takesOrdinaryPods = node.runsControlPlane
    return takesOrdinaryPods ?? (node.ready && node.schedulable && guessTaintedRole(node, facts) === null)
  })
}

/**
 * For a node whose taints were not read, names the role for which it is usually tainted. The servers of k3s
 * and RKE2 have no taint by default, and neither has a role without which no node would take pods.
 */
export function guessTaintedRole(
  node: HostNode,
  { nodes, platform }: HostFacts,
): 'control-plane' | 'infra' | null {
  if (platform === 'k3s' || platform === 'rke2') return null
  if (node.isControlPlane) {
    const isDedicated = !hasRole(node, 'worker') && nodes?.some((other) => !other.isControlPlane)
    return isDedicated ? 'control-plane' : null
  }
  const isDedicated =
    hasRole(node, 'infra') && nodes?.some((other) => !other.isControlPlane && !hasRole(other, 'infra'))
  return isDedicated ? 'infra' : null
}

/** Checks whether the number of usable nodes comes from `guessTaintedRole`, and not from the user. */
export function restsOnGuessedTaints(
  stated: Pick<StatedClusterFacts, 'nodes'>,
  facts: HostFacts | null,
): boolean {
  if (!facts?.nodes?.some((node) => node.runsControlPlane === null && guessTaintedRole(node, facts)))
    return false
  return stated.nodes === null || stated.nodes === listUsableHostNodes(facts)?.length
}

const hasRole = ({ roles }: HostNode, role: string): boolean => roles?.includes(role) === true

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
  const doZonesMatch = statedCounts.zones === null || countZones(usableNodes, facts) === statedCounts.zones
  const doCountsMatch = usableNodes.length === statedCounts.nodes && doZonesMatch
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
  const nodes = usableNodes?.length ?? null
  const zones = usableNodes ? countZones(usableNodes, facts) : null
  // The present nodes do not show in which zones further ones can be added.
  const addsNodes = hasAutomaticNodeProvisioning(facts)
  return {
    platform: facts.platform,
    kubeVersion: newestKubeletVersion,
    nodes: addsNodes && nodes === 0 ? null : nodes,
    zones: addsNodes && (zones ?? 0) < usualRegionZoneCount ? null : zones,
  }
}

const usualRegionZoneCount = 3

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

/** Checks whether the host cluster creates the nodes that Pending pods need. */
export function hasAutomaticNodeProvisioning(facts: HostFacts | null | undefined): boolean {
  return isInAutoMode(facts) || facts?.nodes?.some(showsKarpenter) === true
}

export const isKarpenterKey = (key: string): boolean => key.startsWith('karpenter.sh/')

const showsKarpenter = ({ hasKarpenterLabel, taints }: HostNode): boolean =>
  hasKarpenterLabel === true || taints?.some(({ key }) => isKarpenterKey(key)) === true

/** Recognises GKE Autopilot, EKS Auto Mode and AKS Automatic. */
export function isInAutoMode(facts: HostFacts | null | undefined): boolean {
  // The names of Autopilot nodes start with `gk3-`, and Auto Mode has a storage driver of its own.
  const isGkeAutopilot = facts?.nodes?.some(({ name }) => name.startsWith('gk3-')) === true
  const isEksAutoMode = facts?.csiDrivers?.includes('ebs.csi.eks.amazonaws.com') === true
  return isGkeAutopilot || isEksAutoMode || isAksAutomatic(facts)
}

export function isAksAutomatic(facts: HostFacts | null | undefined): boolean {
  return facts?.nodes?.some(({ name }) => name.startsWith('aks-hostedpool-')) === true
}
