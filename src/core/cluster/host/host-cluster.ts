import type { StatedClusterFacts } from '../../config.ts'
import type { HostFacts, HostNode } from './host-facts.ts'

// Answers questions about the host cluster from its facts, which were parsed from the output of kubectl.

/**
 * Lists the nodes that can run the control plane of a virtual cluster, or returns null if nodes were not
 * read. If the taints of a node are not known, a control-plane node of the host is assumed to repel pods,
 * unless there are no other nodes.
 */
export function listUsableHostNodes({ nodes }: HostFacts): readonly HostNode[] | null {
  const hasWorkers = nodes?.some(({ isControlPlane }) => !isControlPlane)
  const isProbablyUsable = ({ ready, schedulable, isControlPlane }: HostNode): boolean =>
    ready && schedulable && !(isControlPlane && hasWorkers)
  return nodes?.filter((node) => node.runsControlPlane ?? isProbablyUsable(node)) ?? null
}

/**
 * Lists the real nodes that can run a control plane. Returns undefined if they were not read, or if the
 * counts that the user has stated in `cluster` differ from them.
 */
export function listRealHostNodes(
  cluster: Pick<StatedClusterFacts, 'nodes' | 'zones'>,
  facts: HostFacts | null | undefined,
): readonly { readonly name: string; readonly zone: string | null }[] | undefined {
  const nodes = facts && listUsableHostNodes(facts)
  if (!nodes) return undefined
  const summary = summariseHostCluster(facts)
  return summary.nodes === cluster.nodes && summary.zones === cluster.zones
    ? nodes.map(({ name, zone = null }) => ({ name, zone }))
    : undefined
}

/** Number of nodes whose taints repel ordinary pods; null if they are not known. */
export function countTaintedNodes({ nodes }: HostFacts): number | null {
  const taints = nodes?.map((node) => node.taints)
  if (!taints || taints.includes(null)) return null
  return taints.filter((nodeTaints) => nodeTaints?.some(({ effect }) => effect !== 'PreferNoSchedule')).length
}

/**
 * Derives the platform, version and counts that a config states about its host cluster. Unknown values are
 * null.
 */
export function summariseHostCluster(
  facts: HostFacts,
): Pick<StatedClusterFacts, 'platform' | 'kubeVersion' | 'nodes' | 'zones'> {
  const nodes = listUsableHostNodes(facts)
  return {
    platform: facts.platform,
    // The API server is never older than a kubelet.
    kubeVersion: facts.kubernetes?.newest ?? null,
    nodes: nodes?.length ?? null,
    zones: nodes && countZones(nodes, facts),
  }
}

function countZones(nodes: readonly HostNode[], { platform }: HostFacts): number | null {
  const zones = nodes.map(({ zone }) => zone)
  // A zone is undefined if the output did not show it, and null if the node has none.
  if (zones.includes(undefined)) return null
  const zoneCount = new Set(zones.filter((zone) => zone)).size
  // On AKS, nodes without a zone have a label, too, so scheduling rules see one zone.
  return platform === 'aks' ? Math.max(1, zoneCount) : zoneCount
}

/**
 * GKE Autopilot and EKS Auto Mode create the nodes that pending pods need. The first is recognised by its
 * node names, the second by its CSI driver.
 */
export const hasNodesOnDemand = (host: HostFacts | null | undefined): boolean =>
  host?.nodes?.some(({ name }) => name.startsWith('gk3-')) === true ||
  host?.csiDrivers?.includes('ebs.csi.eks.amazonaws.com') === true
