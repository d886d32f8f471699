import type { Config } from '../../config.ts'
import {
  hasAutomaticNodeProvisioning,
  summariseHostCluster,
  listUsableNodesIfCountsMatch,
} from '../host/host-cluster.ts'
import { findFittingNodes, hasContradictoryNodeRules } from '../needs/node-fit.ts'
import { findPinnedNodeName, readPlacementRules } from '../topology/placement.ts'
import type { Workload } from '../topology/workloads.ts'
import type { PodConstraints, SchedulableNode } from './placement.ts'

// Models the nodes and zones of the host cluster for the simulation of failures.
//
// The model uses the "real nodes" if the user has pasted the output of kubectl. The real nodes do not apply
// if the user has stated other node or zone counts. Without real nodes, the model makes up numbered nodes
// from the counts.

/** The nodes on which pods are placed. */
export interface HostModel {
  readonly nodes: readonly SchedulableNode[]
  /** The counts that the user has not stated. They are assumed to be as large as the pods need. */
  readonly unstatedCountNames: readonly ('nodes' | 'zones')[]
  /** Number of host nodes. `nodes` may omit some of the empty ones. */
  readonly totalNodeCount: number
  /** Zones with the number of their nodes; empty if there are no zone labels or none are known. */
  readonly zones: readonly { readonly name: string; readonly nodeCount: number }[]
}

/** `cluster` has the counts that the user has stated, and `host` what was read from kubectl. */
type HostKnowledge = Pick<Config, 'cluster' | 'host'>

// Larger numbers are usually typos and would only cost time.
const maxSimulatedReplicas = 100
/** Limits the real nodes in total, and the made-up nodes in each zone. */
const maxModelledNodes = 1000
const zoneLetters = 'abcdefghijklmnopqrstuvwxyz'

export const capSimulatedReplicas = (replicas: number): number =>
  Math.min(maxSimulatedReplicas, Math.max(0, Math.floor(replicas)))

/**
 * Models the host cluster from its real nodes if they apply, and otherwise with made-up nodes.
 * @param shouldListAllNodes if false, a large cluster gets fewer made-up nodes than it has, for speed
 */
export function modelHostCluster(
  hostKnowledge: HostKnowledge,
  workloads: readonly Workload[],
  shouldListAllNodes = false,
): HostModel {
  const realNodes = listRealNodesForWorkloads(hostKnowledge, workloads)
  if (realNodes) {
    // A host that adds nodes on demand grows until each replica has its own node.
    const willGrow =
      hasAutomaticNodeProvisioning(hostKnowledge.host) && realNodes.length < countMaxReplicas(workloads)
    if (!willGrow) return modelRealNodes(realNodes)
  }
  return modelMadeUpNodes(hostKnowledge, workloads, shouldListAllNodes)
}

/** Returns the replica count of the largest workload. `maxSimulatedReplicas` does not limit it. */
function countMaxReplicas(workloads: readonly Workload[]): number {
  return Math.floor(Math.max(0, ...workloads.map(({ replicas }) => replicas)))
}

function modelMadeUpNodes(
  hostKnowledge: HostKnowledge,
  workloads: readonly Workload[],
  shouldListAllNodes: boolean,
): HostModel {
  const { nodes: statedNodeCount, zones: statedZoneCount } = hostKnowledge.cluster
  const maxReplicas = countMaxReplicas(workloads)
  const nodeCount = chooseNodeCount(hostKnowledge, maxReplicas)
  // Each zone needs a node, and a letter as its name.
  const maxZoneCount = Math.min(nodeCount, zoneLetters.length)
  const zoneCount = Math.min(statedZoneCount ?? countNeededZones(workloads, maxReplicas), maxZoneCount)

  const unstatedCountNames: ('nodes' | 'zones')[] = []
  if (statedNodeCount === null) unstatedCountNames.push('nodes')
  if (statedZoneCount === null && zoneCount > 0) unstatedCountNames.push('zones')

  const maxNodesPerZone = shouldListAllNodes
    ? maxModelledNodes
    : countUsefulNodesPerZone(workloads, zoneCount)
  return {
    ...distributeNodes(nodeCount, zoneCount, maxNodesPerZone),
    totalNodeCount: nodeCount,
    unstatedCountNames,
  }
}

/** Single-node clusters are rare. */
const minAssumedNodeCount = 2

function chooseNodeCount({ cluster, host }: HostKnowledge, maxReplicas: number): number {
  // If the user has not stated the number of nodes, we assume enough for each replica and for each zone.
  const assumedNodeCount = Math.max(minAssumedNodeCount, maxReplicas, cluster.zones ?? 0)
  const nodeCount = Math.max(1, cluster.nodes ?? assumedNodeCount)
  return hasAutomaticNodeProvisioning(host) ? Math.max(nodeCount, maxReplicas) : nodeCount
}

/**
 * Finds the nodes that a workload's selectors, tolerations and requests allow. If all nodes are allowed, the
 * result has no `allowedNodeNames`.
 */
export function findAllowedNodes(
  hostKnowledge: HostKnowledge,
  { nodes }: HostModel,
  workload: Workload,
): Pick<PodConstraints, 'allowedNodeNames'> {
  if (hasContradictoryNodeRules(workload)) return { allowedNodeNames: new Set() }
  const fittingNames = listFittingNodeNames(hostKnowledge, workload) ?? nodes.map(({ name }) => name)
  // The pods of a workload may be pinned to one node by its name. A made-up node never has that name, so the
  // first node that fits stands in for the named node.
  const isPinned = findPinnedNodeName(workload) !== null
  const allowedNames = isPinned ? fittingNames.slice(0, 1) : fittingNames
  return allowedNames.length < nodes.length ? { allowedNodeNames: new Set(allowedNames) } : {}
}

/**
 * Lists the real nodes that take ordinary pods, which are pods without tolerations. It adds the tainted nodes
 * that one of the workloads tolerates. Returns null if the real nodes do not apply.
 */
function listRealNodesForWorkloads(
  hostKnowledge: HostKnowledge,
  workloads: readonly Workload[],
): readonly SchedulableNode[] | null {
  const ordinaryNodes = listNodesForOrdinaryPods(hostKnowledge)
  const allNodes = hostKnowledge.host?.nodes
  if (!ordinaryNodes || !allNodes) return null
  const usableNames = new Set([
    ...ordinaryNodes.map(({ name }) => name),
    ...workloads.flatMap((workload) => listFittingNodeNames(hostKnowledge, workload) ?? []),
  ])
  return allNodes.filter(({ name }) => usableNames.has(name)).map(({ name, zone = null }) => ({ name, zone }))
}

/** Lists the real nodes that take ordinary pods. Returns null if the real nodes do not apply. */
function listNodesForOrdinaryPods({ cluster, host }: HostKnowledge): readonly SchedulableNode[] | null {
  const realCounts = host && summariseHostCluster(host)
  if (!realCounts) return null
  const statedCounts = { nodes: cluster.nodes ?? realCounts.nodes, zones: cluster.zones ?? realCounts.zones }
  return listUsableNodesIfCountsMatch(statedCounts, host)
}

/**
 * Names the real nodes that can run the pods of a workload. Returns null if the real nodes do not apply, or
 * if the host creates nodes on demand.
 */
function listFittingNodeNames(
  { cluster, host }: HostKnowledge,
  workload: Workload,
): readonly string[] | null {
  const doRealNodesApply = listNodesForOrdinaryPods({ cluster, host }) !== null
  if (!host || !doRealNodesApply || hasAutomaticNodeProvisioning(host)) return null
  return findFittingNodes(host, workload)?.fitting.map(({ name }) => name) ?? null
}

function modelRealNodes(nodes: readonly SchedulableNode[]): HostModel {
  const nodeCountsByZone = new Map<string, number>()
  for (const { zone } of nodes) {
    if (zone !== null) nodeCountsByZone.set(zone, (nodeCountsByZone.get(zone) ?? 0) + 1)
  }
  return {
    nodes: nodes.slice(0, maxModelledNodes),
    totalNodeCount: nodes.length,
    zones: [...nodeCountsByZone].map(([name, nodeCount]) => ({ name, nodeCount })),
    unstatedCountNames: [],
  }
}

/**
 * Counts the zones that required zone rules need: as many as their `minDomains` asks for, or else one for
 * each replica. Without any zones, such pods would all stay Pending.
 */
function countNeededZones(workloads: readonly Workload[], maxReplicas: number): number {
  const zoneRules = workloads
    .flatMap(readPlacementRules)
    .filter((rule) => rule.isRequired && rule.domainKind === 'zone')
  // A rule that does not set `minDomains` has the value 1.
  return Math.max(0, ...zoneRules.map(({ minDomains }) => (minDomains > 1 ? minDomains : maxReplicas)))
}

/** Clusters up to this size are always modelled with all their nodes. */
const minUsefulNodeCount = 60

/**
 * Counts the nodes of a zone that are worth modelling. More empty ones hardly change the result, but cost
 * time at each keystroke.
 */
function countUsefulNodesPerZone(workloads: readonly Workload[], zoneCount: number): number {
  const podCount = workloads.reduce((total, { replicas }) => total + capSimulatedReplicas(replicas), 0)
  const usefulNodeCount = Math.max(minUsefulNodeCount, 2 * podCount)
  return Math.ceil(usefulNodeCount / Math.max(1, zoneCount))
}

/**
 * Distributes the nodes `1`, `2`, … evenly over the zones `a`, `b`, …, and lists the first ones of each zone.
 */
function distributeNodes(
  nodeCount: number,
  zoneCount: number,
  maxNodesPerZone: number,
): Pick<HostModel, 'nodes' | 'zones'> {
  if (zoneCount === 0) {
    return { nodes: createNumberedNodes(0, Math.min(nodeCount, maxNodesPerZone), null), zones: [] }
  }
  // With 5 nodes in 2 zones, zone `a` starts at index 0, and zone `b` at index 3.
  const getFirstNodeIndex = (zoneIndex: number): number => Math.ceil((zoneIndex * nodeCount) / zoneCount)
  const zones = Array.from({ length: zoneCount }, (_, zoneIndex) => ({
    name: zoneLetters[zoneIndex] ?? '',
    nodeCount: getFirstNodeIndex(zoneIndex + 1) - getFirstNodeIndex(zoneIndex),
  }))
  const nodes = zones.flatMap((zone, zoneIndex) =>
    createNumberedNodes(getFirstNodeIndex(zoneIndex), Math.min(zone.nodeCount, maxNodesPerZone), zone.name),
  )
  return { nodes, zones }
}

function createNumberedNodes(
  firstIndex: number,
  count: number,
  zone: string | null,
): readonly SchedulableNode[] {
  return Array.from({ length: count }, (_, index) => ({ name: String(firstIndex + index + 1), zone }))
}
