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

// Models the nodes and zones of the host cluster for the simulation of failures: from the output of kubectl
// if the user has pasted it, otherwise from the counts that they have stated.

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
const maxModelledNodes = 1000
/** Single-node clusters are rare. */
const minAssumedNodeCount = 2
/** Clusters up to this size are always modelled with all their nodes. */
const minUsefulNodeCount = 60
const zoneLetters = 'abcdefghijklmnopqrstuvwxyz'

export const capSimulatedReplicas = (replicas: number): number =>
  Math.min(maxSimulatedReplicas, Math.max(0, Math.floor(replicas)))

/**
 * Models the host cluster: the real nodes if they were read, or else the stated number of nodes, distributed
 * evenly over the zones. Large clusters are cut short for speed, unless `shouldListAllNodes` is set.
 */
export function modelHostCluster(
  hostKnowledge: HostKnowledge,
  workloads: readonly Workload[],
  shouldListAllNodes = false,
): HostModel {
  // This is the real replica count, not limited by `maxSimulatedReplicas`.
  const maxReplicas = Math.floor(Math.max(0, ...workloads.map(({ replicas }) => replicas)))
  // A host that adds nodes on demand grows until each replica has its own.
  const growsOnDemand = hasAutomaticNodeProvisioning(hostKnowledge.host)
  const realNodes = listRealNodesForWorkloads(hostKnowledge, workloads)
  if (realNodes) {
    const willGrow = growsOnDemand && realNodes.length < maxReplicas
    if (!willGrow) return modelRealNodes(realNodes)
  }

  const { nodes: statedNodeCount, zones: statedZoneCount } = hostKnowledge.cluster
  const currentNodeCount = Math.max(1, statedNodeCount ?? assumeNodeCount(maxReplicas, statedZoneCount))
  const nodeCount = growsOnDemand ? Math.max(currentNodeCount, maxReplicas) : currentNodeCount

  // Each zone needs a node and a name.
  const wantedZoneCount = statedZoneCount ?? countNeededZones(workloads, maxReplicas)
  const zoneCount = Math.min(wantedZoneCount, nodeCount, zoneLetters.length)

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

/** If the user has not stated the number of nodes, we assume one for each replica and for each zone. */
function assumeNodeCount(maxReplicas: number, statedZoneCount: number | null): number {
  return Math.max(minAssumedNodeCount, maxReplicas, statedZoneCount ?? 0)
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
  // The pods of a workload may be pinned to one node by its name. Modelled nodes can have made-up names such
  // as `1`, so the first node that fits stands in for that node.
  const isPinned = findPinnedNodeName(workload) !== null
  const allowedNames = isPinned ? fittingNames.slice(0, 1) : fittingNames
  return allowedNames.length < nodes.length ? { allowedNodeNames: new Set(allowedNames) } : {}
}

/**
 * Lists the real nodes that take ordinary pods, and the tainted ones that one of the workloads tolerates.
 * Returns null if the real nodes are not known.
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

/**
 * Lists the real nodes that take ordinary pods. Returns null if the real nodes do not apply: none were read,
 * or the user has stated other node or zone counts, which then take precedence.
 */
function listNodesForOrdinaryPods({ cluster, host }: HostKnowledge): readonly SchedulableNode[] | null {
  const realCounts = host && summariseHostCluster(host)
  if (!realCounts) return null
  const statedCounts = { nodes: cluster.nodes ?? realCounts.nodes, zones: cluster.zones ?? realCounts.zones }
  return listUsableNodesIfCountsMatch(statedCounts, host)
}

/**
 * Names the real nodes that can run the pods of a workload. Returns null if the nodes are not known, or are
 * created on demand.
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
  return Math.max(0, ...zoneRules.map(({ minDomains }) => (minDomains > 1 ? minDomains : maxReplicas)))
}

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
