import { listFailedNodes, type SchedulableNode } from '../../core/cluster/failures/index.ts'
import {
  type HostFacts,
  predictHealthAfterNodeFailure,
  type RunningClusterHealth,
} from '../../core/cluster/host/index.ts'
import type { Release } from '../../core/index.ts'
import type * as Api from '../api.d.ts'
import { type NodeFailureOptions, readNodeFailure } from './node-failure.ts'

// `whatif --cluster`: what a failure does to the virtual clusters that really run on a host cluster.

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

/**
 * Says what follows from where the pods of one release run, which may be worse than their likely placement.
 * Returns undefined if the facts do not show that.
 * @param failedNodeNames the nodes that the user fails, if the facts know them
 */
export function describeRunningPlacement(
  facts: HostFacts | null,
  { name, namespace }: Pick<Release, 'name'> & Partial<Release>,
  failedNodeNames: readonly string[],
): Api.Outlook['running'] {
  const [cluster, ...namesakes] = (facts?.virtualClusters ?? []).filter(
    (other) => other.name === name && other.namespace === (namespace ?? other.namespace),
  )
  const pods = (cluster?.pods ?? []).map(({ name: pod, node }) => ({ pod, node }))
  const podNodes = [...new Set(pods.flatMap(({ node }) => node ?? []))]
  if (!facts || !cluster || namesakes.length > 0 || podNodes.length === 0) return undefined
  const predict = (nodes: readonly string[]) =>
    (predictHealthAfterNodeFailure({ ...facts, virtualClusters: [cluster] }, new Set(nodes)) ?? []).map(
      ({ state, text }) => ({ nodes, state, text }),
    )
  const knownNames = new Set(listKnownNodes(facts).map((node) => node.name))
  const isFailureKnown = failedNodeNames.length > 0 && failedNodeNames.every((node) => knownNames.has(node))
  if (isFailureKnown) return { pods, outcomes: predict(failedNodeNames) }
  const present = predict([])
  const isAlreadyDown = present.some(({ state }) => state === 'down')
  return { pods, outcomes: isAlreadyDown ? present : podNodes.toSorted().flatMap((node) => predict([node])) }
}

/** Lists all nodes. If the facts have no list of nodes, lists those on which pods run. */
function listKnownNodes({ nodes, virtualClusters }: HostFacts): readonly SchedulableNode[] {
  if (nodes) return nodes.map(({ name, zone = null }) => ({ name, zone }))
  const pods = (virtualClusters ?? []).flatMap((virtualCluster) => virtualCluster.pods ?? [])
  const nodeNames = pods.map(({ node }) => node).filter((name) => name !== null)
  return [...new Set(nodeNames)].map((name) => ({ name, zone: null }))
}
