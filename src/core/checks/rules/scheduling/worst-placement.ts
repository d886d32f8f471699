import { t } from '../../../../i18n/index.ts'
import {
  findAllowedNodes,
  capSimulatedReplicas,
  modelHostCluster,
} from '../../../cluster/failures/planned-host.ts'
import type { SchedulableNode } from '../../../cluster/failures/placement.ts'
import { type WorkloadPacking, packWorkloadTightly } from '../../../cluster/failures/worst-case.ts'
import { hasAutomaticNodeProvisioning } from '../../../cluster/host/host-cluster.ts'
import { hasContradictoryNodeRules } from '../../../cluster/needs/node-fit.ts'
import { findPinnedNodeName, readPlacementRules } from '../../../cluster/topology/scheduling/placement.ts'
import {
  type WorkloadWithPaths,
  listWorkloadsWithPaths,
} from '../../../cluster/topology/scheduling/scheduling.ts'
import type { Severity } from '../../../cluster/topology/severity.ts'
import { computeHostNodeFit, listFittingZones } from '../host-cluster/host-nodes.ts'
import type { RuleContext } from '../../engine/rule.ts'
import { memoizePerObject } from '../../../text/memoize-per-object.ts'

// This file tells how badly the scheduler may place the pods of a workload (the control plane, etcd or
// CoreDNS): how many may share a node, and how many stay Pending. It simulates the host cluster in the same
// way as the diagram in the web page. A node is called fitting if it can run the workload.

/**
 * Wraps a function so that it runs only once for each pair of a context and a workload. A workload can have
 * many constraints, and the check of each one needs the same result.
 */
export function cachePerWorkload<Result>(
  compute: (context: RuleContext, workload: WorkloadWithPaths) => Result,
): typeof compute {
  const getContextCache = memoizePerObject((context: RuleContext) =>
    memoizePerObject((workload: WorkloadWithPaths) => compute(context, workload)),
  )
  return (context, workload) => getContextCache(context)(workload)
}

/**
 * Puts a workload's pods on as few nodes as its required anti-affinity and spread constraints allow. To try
 * out a fix, pass a copy of the workload with other replicas, or other `placementRules`.
 */
export function findWorstPlacement(
  context: RuleContext,
  workload: WorkloadWithPaths,
  placementRules = readPlacementRules(workload),
): WorkloadPacking {
  const runsEmbeddedEtcd = workload.name === 'control plane' && context.topology.store === 'embedded-etcd'
  const storesClusterData = workload.name === 'etcd' || runsEmbeddedEtcd
  // The simulation places only a limited number of pods.
  const replicaCount = capSimulatedReplicas(workload.replicas)
  const nodes = listSimulatedFittingNodes(context, workload)
  return packWorkloadTightly({ replicaCount, placementRules, storesClusterData }, nodes)
}

/**
 * Checks whether enough pods survive the failure of any one node, even in the worst placement. A single
 * replica always passes, because there is nothing to spread.
 */
export function survivesNodeFailure(context: RuleContext, workload: WorkloadWithPaths): boolean {
  if (workload.replicas <= 1) return true
  // Pods are "crowded" if they share a node, and too few pods would be left if that node failed.
  const { crowdedPodOrdinals } = findWorstPlacement(context, workload)
  return crowdedPodOrdinals.length === 0
}

/** Says how many of the workload's pods share a node in the worst placement. */
export function describeNodeSharing(context: RuleContext, workload: WorkloadWithPaths): string {
  const { replicas, podsDisplayName } = workload
  const { maxPodsOnOneNode } = findWorstPlacement(context, workload)
  const mayAllShareNode = maxPodsOnOneNode >= capSimulatedReplicas(replicas)
  if (!mayAllShareNode)
    return t`${maxPodsOnOneNode} of the ${replicas} ${podsDisplayName} may run on one node, and fail together.`
  const hasSingleNode = listSimulatedFittingNodes(context, workload).length === 1
  if (hasSingleNode)
    return replicas === 2
      ? t`Both ${podsDisplayName} share the only node.`
      : t`All ${replicas} ${podsDisplayName} share the only node.`
  return replicas === 2
    ? t`Both ${podsDisplayName} may run on one node, and fail together.`
    : t`All ${replicas} ${podsDisplayName} may run on one node, and fail together.`
}

/**
 * Returns the severity of a finding about Pending pods. They are an error only if the API does not start
 * without them: it needs one control-plane pod, and a quorum of etcd.
 */
export const getPendingPodsSeverity = memoizePerObject((context: RuleContext): Severity => {
  const isApiDown = listWorkloadsWithPaths(context)
    .filter((workload) => workload.name !== 'CoreDNS' && workload.replicas > 0)
    .some((workload) => findWorstPlacement(context, workload).hasTooFewPods)
  return isApiDown ? 'error' : 'warning'
})

/**
 * Counts the nodes that can run a workload. Returns null if their number is unknown, or nodes are created on
 * demand.
 */
export const countFittingNodes = cachePerWorkload((context, workload): number | null => {
  if (hasContradictoryNodeRules(workload)) return 0
  const statedNodeCount = hasAutomaticNodeProvisioning(context.host) ? null : context.cluster.nodes
  const fittingHostNodes = computeHostNodeFit(context, workload)?.fitting
  const nodeCount = fittingHostNodes ? fittingHostNodes.length : statedNodeCount

  const isPinnedToOneNode = findPinnedNodeName(workload) !== null
  if (!isPinnedToOneNode) return nodeCount
  return nodeCount === 0 ? 0 : 1
})

/**
 * Counts the zones that can run a workload, at most one for each fitting node. Returns 0 if there are no
 * zones, or their number is unknown.
 */
export function countFittingZones(context: RuleContext, workload: WorkloadWithPaths): number {
  const statedZoneCount = context.cluster.zones ?? 0
  const zoneCount = listFittingZones(context, workload)?.length ?? statedZoneCount
  const nodeCount = countFittingNodes(context, workload)
  return nodeCount === null ? zoneCount : Math.min(zoneCount, nodeCount)
}

/** Lists the nodes of the simulated host cluster that can run a workload. */
const listSimulatedFittingNodes = cachePerWorkload((context, workload): readonly SchedulableNode[] => {
  const clusterFacts = { cluster: context.cluster, host: context.host ?? null }
  // The size of the simulated cluster depends on the replicas. `workload` may be a copy with more replicas
  // than its original in the context, so the list includes both.
  const workloadsToHold = [...listWorkloadsWithPaths(context), workload]
  const simulatedHost = modelHostCluster(clusterFacts, workloadsToHold)
  const { allowedNodeNames } = findAllowedNodes(clusterFacts, simulatedHost, workload)
  // Without a set of names, every node fits.
  return simulatedHost.nodes.filter(({ name }) => allowedNodeNames?.has(name) ?? true)
})
