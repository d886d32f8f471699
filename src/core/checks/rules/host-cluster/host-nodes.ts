import { t } from '../../../../i18n/index.ts'
import type { WorkloadWithPaths } from '../../../cluster/topology/scheduling/scheduling.ts'
import { hasAutomaticNodeProvisioning } from '../../../cluster/host/host-cluster.ts'
import type { HostNode } from '../../../cluster/host/host-facts.ts'
import { isSpotNode } from '../../../cluster/host/node-pools.ts'
import { listNodeLabelAlternatives } from '../../../cluster/needs/label-requirements.ts'
import { findFittingNodes, type NodeFit } from '../../../cluster/needs/node-fit.ts'
import {
  checkNodeLabels,
  findSelectedPool,
  listCurrentNodes,
  type SelectedPool,
} from '../../../cluster/needs/node-labels.ts'
import { getDnsLocation } from '../../../cluster/topology/workloads.ts'
import type { RuleContext } from '../../engine/rule.ts'
import { addDefaultResources } from '../../../cluster/topology/resources/pod-resources.ts'
import { getNamespaceLimits } from '../manifests/rendered-objects.ts'

// This file finds out which nodes of the host cluster can run a workload (the control plane, etcd or
// CoreDNS), and says so in words that do not grow with the host. The nodes are read from kubectl's output.

/** A list and the name of a pool get this many characters together, so that a message stays within 300. */
const maxListLength = 120

/**
 * Checks whether the pods of a workload run on the host cluster. All do, except CoreDNS when it runs on
 * private nodes.
 */
export function runsOnHost({ values }: RuleContext, { name }: WorkloadWithPaths): boolean {
  if (name !== 'CoreDNS') return true
  // The location `pods` means that CoreDNS has pods of its own on the host cluster.
  return getDnsLocation(values) === 'pods'
}

/**
 * Divides the nodes of the host cluster into those that can run a workload and those that cannot. Returns
 * null if the nodes were not read or are created on demand, if the user stated a different node count, or if
 * the workload does not run on the host cluster.
 */
export function computeHostNodeFit(context: RuleContext, workload: WorkloadWithPaths): NodeFit | null {
  const { host } = context
  if (!host || !listCurrentNodes(context)) return null
  if (hasAutomaticNodeProvisioning(host) || !runsOnHost(context, workload)) return null
  return findFittingNodes(host, addDefaultResources(workload, getNamespaceLimits(context).limitRanges))
}

/** Lists the zones of the nodes that can run a workload. Returns null if the zones are not known. */
export function listFittingZones(
  context: RuleContext,
  workload: WorkloadWithPaths,
): readonly string[] | null {
  const fit = computeHostNodeFit(context, workload)
  if (!fit) return null
  const zones = new Set<string>()
  for (const { zone } of fit.fitting) {
    const wasZoneRead = zone !== undefined
    if (!wasZoneRead) return null
    const isInZone = zone !== null
    if (isInZone) {
      zones.add(zone)
    } else if (context.host?.platform === 'aks') {
      // AKS gives a node without a zone the zone label `0`. The host facts store that as null, but the
      // scheduler counts it as a zone.
      zones.add('0')
    }
  }
  return [...zones].toSorted()
}

/**
 * Says why nodes cannot run the pods, the most frequent reason first: `cordoned: 3 nodes; not ready: n-4`.
 * With a pool, the other nodes are left out. The text is empty if no node is left.
 */
export function describeUnfitNodes({ unfitNodesByReason }: NodeFit, pool: SelectedPool | null): string {
  const poolNodes = pool && new Set(pool.nodes)
  const reasons = [...unfitNodesByReason]
    .map(([reason, nodes]) => ({ reason, nodes: nodes.filter((node) => poolNodes?.has(node) ?? true) }))
    .filter(({ nodes }) => nodes.length > 0)
    .toSorted((a, b) => b.nodes.length - a.nodes.length)
  const texts = takeFirstItems(
    reasons.map(({ reason, nodes }) => `${reason}: ${nameOrCountNodes(nodes)}`),
    pool,
  )
  const otherCount = reasons.slice(texts.length).flatMap(({ nodes }) => nodes).length
  return [...texts, ...(otherCount > 0 ? [t`other reasons: ${otherCount} more`] : [])].join('; ')
}

function nameOrCountNodes(nodes: readonly HostNode[]): string {
  return nodes.length === 1 ? (nodes[0]?.name ?? '') : t`${nodes.length} nodes`
}

/** Takes the first item, and as many more as fit into a message. */
function takeFirstItems(items: readonly string[], pool: SelectedPool | null): readonly string[] {
  let length = pool?.names.join().length ?? 0
  return items.filter((item, index) => (length += item.length + 2) <= maxListLength || index === 0)
}

/** Returns a text such as `data, general and 3 more`. */
export function joinFirstItems(items: readonly string[], pool: SelectedPool | null = null): string {
  const firstItems = takeFirstItems(items, pool)
  const text = firstItems.join(', ')
  return firstItems.length < items.length ? t`${text} and ${items.length - firstItems.length} more` : text
}

export const formatPoolName = ({ names }: SelectedPool): string => joinFirstItems(names)

/** Says that the pods need more zones than their nodes are in, and which choice has narrowed the nodes. */
export function describeZoneShortage(
  context: RuleContext,
  workload: WorkloadWithPaths,
  { neededCount, zoneCount }: { readonly neededCount: number; readonly zoneCount: number },
): (pods: string) => string {
  // The zones have names only if the nodes were read from the host cluster.
  const zoneNames = listFittingZones(context, workload)
  const zones = zoneNames ? `${zoneCount} (${joinFirstItems(zoneNames)})` : zoneCount
  const nodes = describeNarrowedNodes(context, workload)
  return (pods) =>
    nodes === null
      ? t`The ${pods} need ${neededCount} zones, but the host cluster has ${zones}.`
      : t`The ${pods} need ${neededCount} zones, but ${nodes} are in only ${zones}.`
}

/** Returns null if the pods can use all nodes, or if the nodes are not known. */
function describeNarrowedNodes(context: RuleContext, workload: WorkloadWithPaths): string | null {
  const fit = computeHostNodeFit(context, workload)
  if (!fit || fit.unfitNodesByReason.size === 0) return null
  const pool = findSelectedPool(context, workload)
  if (pool) return t`the usable nodes of the pool ${formatPoolName(pool)}`
  const selectors = listNodeLabelAlternatives(workload.podSpec)
  const unselectedNodes = (context.host?.nodes ?? []).filter(
    (node) => node.os !== 'windows' && selectors.every((labels) => checkNodeLabels(node, labels) === false),
  )
  if (unselectedNodes.length === 0) return t`the nodes that can run them`
  return unselectedNodes.every(isSpotNode)
    ? t`the usable nodes that are not spot nodes`
    : t`the usable nodes that match their node selector and affinity`
}

/** Builds the two nodes of a GKE node pool, for the examples of rules. */
export function buildExamplePool(name: string, fields: Partial<HostNode> = {}): readonly HostNode[] {
  const labels = { 'cloud.google.com/gke-nodepool': name, ...fields.labels }
  return [1, 2].map((number) => buildExampleNode({ ...fields, name: `${name}-${number}`, labels }))
}

/** Builds one node in each zone, for the examples of rules. */
export function buildExampleNodePerZone(...zones: readonly string[]): readonly HostNode[] {
  return zones.map((zone, index) => buildExampleNode({ name: `worker-${index + 1}`, zone }))
}

/** Builds a worker node that takes ordinary pods, such as those of a virtual cluster. */
export function buildExampleNode(fields: Partial<HostNode> = {}): HostNode {
  return {
    name: 'worker-1',
    ready: true,
    schedulable: true,
    runsControlPlane: true, // The node can run the control plane of a virtual cluster.
    isControlPlane: false, // The node is not part of the host cluster's own control plane.
    taints: [],
    os: 'linux',
    arch: 'arm64',
    cpu: '4',
    memory: '8Gi',
    ...fields,
  }
}
