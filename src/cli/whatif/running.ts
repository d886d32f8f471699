import { listFailedNodes, type SchedulableNode } from '../../core/cluster/failures/index.ts'
import {
  type HostFacts,
  predictHealthAfterNodeFailure,
  type RunningClusterHealth,
} from '../../core/cluster/host/index.ts'
import { type NodeFailureOptions, readNodeFailure } from './node-failure.ts'

// `whatif --cluster` without values: what a failure does to the virtual clusters that really run on a host
// cluster.

/** The report is printed as JSON, so its field names cannot change. */
export interface RunningClustersReport {
  /** The nodes that the options fail or drain. */
  readonly off: readonly string[]
  readonly isDrain: boolean
  /** The other nodes that are not ready, according to the host facts. */
  readonly down: readonly string[]
  /** Whether each virtual cluster would still work, fully or in part. */
  readonly virtualClusters: readonly RunningClusterHealth[]
}

/**
 * Predicts the state of each running virtual cluster without the nodes that the options name.
 * @throws UsageError
 */
export function buildRunningClustersReport(
  facts: HostFacts,
  options: NodeFailureOptions,
): RunningClustersReport {
  const failure = readNodeFailure(listKnownNodes(facts), options)
  const failedNodeNames = failure ? listFailedNodes(failure) : []
  const failedNodeSet = new Set(failedNodeNames)
  const otherUnreadyNodes = (facts.nodes ?? []).filter(
    ({ ready, name }) => !ready && !failedNodeSet.has(name),
  )
  return {
    off: failedNodeNames,
    isDrain: failure?.kind === 'drain',
    down: otherUnreadyNodes.map(({ name }) => name),
    virtualClusters: predictHealthAfterNodeFailure(facts, failedNodeSet) ?? [],
  }
}

/** Lists all nodes. If the facts have no list of nodes, lists those on which pods run. */
function listKnownNodes({ nodes, virtualClusters }: HostFacts): readonly SchedulableNode[] {
  if (nodes) return nodes.map(({ name, zone = null }) => ({ name, zone }))
  const pods = (virtualClusters ?? []).flatMap((virtualCluster) => virtualCluster.pods ?? [])
  const nodeNames = pods.map(({ node }) => node).filter((name) => name !== null)
  return [...new Set(nodeNames)].map((name) => ({ name, zone: null }))
}
