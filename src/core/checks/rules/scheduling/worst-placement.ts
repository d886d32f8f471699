import { t } from '../../../../i18n/index.ts'
import {
  findAllowedNodes,
  capSimulatedReplicas,
  modelHostCluster,
} from '../../../cluster/failures/planned-host.ts'
import type { SchedulableNode } from '../../../cluster/failures/placement.ts'
import { type WorkloadPacking, packWorkloadTightly } from '../../../cluster/failures/worst-case.ts'
import { hasNodesOnDemand } from '../../../cluster/host/host-cluster.ts'
import { hasContradictoryNodeRules } from '../../../cluster/needs/node-fit.ts'
import { findPinnedNodeName, readPlacementRules } from '../../../cluster/topology/placement.ts'
import { type WorkloadWithPaths, listWorkloadsWithPaths } from '../../../cluster/topology/scheduling.ts'
import type { Severity } from '../../../cluster/topology/severity.ts'
import { matchHostNodes, listFittingZones } from '../host-cluster/host-nodes.ts'
import type { RuleContext } from '../../engine/rule.ts'
import { memoizePerObject } from '../../../text/once-for.ts'

// This file tells the rules how badly the scheduler may place the pods of a workload (the control plane, etcd
// or CoreDNS): how many may share a node, and how many stay Pending. It uses the same model of the host
// cluster as the diagram in the web page. In a placement, the `crowded` pods share a node whose failure would
// leave too few.

/**
 * Wraps a function so that it runs once for each workload of a context. Rules ask again for each of its
 * constraints.
 */
export function cachePerWorkload<Result>(
  compute: (context: RuleContext, workload: WorkloadWithPaths) => Result,
): typeof compute {
  const getContextCache = memoizePerObject((context: RuleContext) =>
    memoizePerObject((workload: WorkloadWithPaths) => compute(context, workload)),
  )
  return (context, workload) => getContextCache(context)(workload)
}

/** Lists the nodes of the modelled host cluster that can run a workload. */
const listModelledNodes = cachePerWorkload((context, workload): readonly SchedulableNode[] => {
  const clusterFacts = { cluster: context.cluster, host: context.host ?? null }
  const modelledHost = modelHostCluster(clusterFacts, [...listWorkloadsWithPaths(context), workload])
  const { allowedNodeNames } = findAllowedNodes(clusterFacts, modelledHost, workload)
  // Without a set of names, every node is allowed.
  return modelledHost.nodes.filter(({ name }) => allowedNodeNames?.has(name) ?? true)
})

/**
 * Counts the nodes that can run a workload. Returns null if their number is unknown, or nodes are created on
 * demand.
 */
export const countFittingNodes = cachePerWorkload((context, workload): number | null => {
  if (hasContradictoryNodeRules(workload)) return 0
  const count =
    matchHostNodes(context, workload)?.fitting.length ??
    (hasNodesOnDemand(context.host) ? null : context.cluster.nodes)
  // Pods that are pinned to a node can use at most that one.
  return findPinnedNodeName(workload) === null ? count : Math.min(count ?? 1, 1)
})

/**
 * Finds the most crowded placement of a workload's pods that its strict rules allow. To try out a fix, pass a
 * `workload` with other replicas, or other `rules`.
 */
export function findWorstPlacement(
  context: RuleContext,
  workload: WorkloadWithPaths,
  rules = readPlacementRules(workload),
): WorkloadPacking {
  const { name, replicas } = workload
  const holdsData =
    name === 'etcd' || (name === 'control plane' && context.topology.store === 'embedded-etcd')
  return packWorkloadTightly(
    { replicaCount: capSimulatedReplicas(replicas), placementRules: rules, storesClusterData: holdsData },
    listModelledNodes(context, workload),
  )
}

/**
 * Checks whether strict placement rules guarantee that enough pods survive the failure of any one node. A
 * single replica always passes, because there is nothing to spread.
 */
export const survivesNodeFailure = (context: RuleContext, workload: WorkloadWithPaths): boolean =>
  workload.replicas <= 1 || findWorstPlacement(context, workload).crowdedPodOrdinals.length === 0

/** Says how many of the workload's pods share a node in the worst placement. */
export function describeNodeSharing(context: RuleContext, workload: WorkloadWithPaths): string {
  const { replicas, podsDisplayName } = workload
  const { maxPodsOnOneNode: podsOnOneNode } = findWorstPlacement(context, workload)
  if (podsOnOneNode < capSimulatedReplicas(replicas))
    return t`${podsOnOneNode} of the ${replicas} ${podsDisplayName} may run on one node, and fail together.`
  if (listModelledNodes(context, workload).length === 1)
    return replicas === 2
      ? t`Both ${podsDisplayName} share the only node.`
      : t`All ${replicas} ${podsDisplayName} share the only node.`
  return replicas === 2
    ? t`Both ${podsDisplayName} may run on one node, and fail together.`
    : t`All ${replicas} ${podsDisplayName} may run on one node, and fail together.`
}

/**
 * Pending pods are an error only if the API does not start without them: it needs one control-plane pod, and
 * a quorum of etcd.
 */
export const ratePendingPods = memoizePerObject((context: RuleContext): Severity => {
  const isDown = listWorkloadsWithPaths(context).some(
    (workload) =>
      workload.name !== 'CoreDNS' &&
      workload.replicas > 0 &&
      findWorstPlacement(context, workload).hasTooFewPods,
  )
  return isDown ? 'error' : 'warning'
})

/**
 * Counts the zones that can run a workload, at most one per usable node. Returns 0 if there are no zones, or
 * their number is unknown.
 */
export function countFittingZones(context: RuleContext, workload: WorkloadWithPaths): number {
  const zones = listFittingZones(context, workload)?.length ?? context.cluster.zones ?? 0
  return Math.min(zones, countFittingNodes(context, workload) ?? zones)
}
