import type { Config } from '../../config.ts'
import {
  hasAutomaticNodeProvisioning,
  summariseHostCluster,
  listUsableNodesIfCountsMatch,
  listUsableHostNodes,
} from '../host/host-cluster.ts'
import { areSelectedNodesKnown, findFittingNodes, hasContradictoryNodeRules } from '../needs/node-fit.ts'
import { findPinnedNodeName, readPlacementRules } from '../topology/scheduling/placement.ts'
import type { Workload } from '../topology/workloads.ts'
import type { PodConstraints, SchedulableNode } from './placement.ts'
import { readNodeSize } from '../needs/node-size.ts'

// Models the nodes and zones of the host cluster for the simulation of failures. There are two kinds of
// model:
// - "Real nodes" come from the output of kubectl that the user has pasted.
// - "Made-up nodes" are numbered nodes, created from the node and zone counts that the user has stated.

/** The nodes on which pods are placed. */
export interface HostModel {
  readonly nodes: readonly SchedulableNode[]
  /** The counts that the user has not stated. They are assumed to be as large as the pods need. */
  readonly unstatedCountNames: readonly ('nodes' | 'zones')[]
  /** The number of nodes in the host cluster. For a large cluster, `nodes` lists only some of them. */
  readonly totalNodeCount: number
  /** Zones with the number of their nodes; empty if there are no zone labels or none are known. */
  readonly zones: readonly { readonly name: string; readonly nodeCount: number }[]
}

/** `cluster` has the counts that the user has stated, and `host` what was read from kubectl. */
type HostKnowledge = Pick<Config, 'cluster' | 'host'>

// Larger numbers are usually typos and would only cost time.
const maxSimulatedReplicas = 100

export const capSimulatedReplicas = (replicas: number): number =>
  Math.min(maxSimulatedReplicas, Math.max(0, Math.floor(replicas)))

export interface HostModelOptions {
  /** A large cluster otherwise gets only as many made-up nodes as the pods can use. */
  readonly shouldIncludeEmptyNodes?: boolean
  /** Real nodes are otherwise numbered, unless the pods are known to select them. */
  readonly keepsRealNames?: boolean
}

/** Models the host cluster with its real nodes if possible, and otherwise with made-up nodes. */
export function modelHostCluster(
  hostKnowledge: HostKnowledge,
  workloads: readonly Workload[],
  { shouldIncludeEmptyNodes = false, keepsRealNames = false }: HostModelOptions = {},
): HostModel {
  const realNodes = listRealNodes(hostKnowledge, workloads)
  if (realNodes) {
    // A host that adds nodes on demand grows until each replica has its own node. The real nodes do not show
    // that final size.
    const maxReplicas = countMaxReplicas(workloads)
    const neededZoneCount = countNeededZones(workloads, maxReplicas)
    const model = modelRealNodes(realNodes)
    const willGrow =
      hasAutomaticNodeProvisioning(hostKnowledge.host) &&
      (realNodes.length < maxReplicas || model.zones.length < neededZoneCount)
    if (!willGrow) {
      const zonedModel = assumeUnreadZones(hostKnowledge, realNodes, neededZoneCount) ?? model
      const { host } = hostKnowledge
      const isSelectionKnown = workloads.every((workload) => host && areSelectedNodesKnown(host, workload))
      return isSelectionKnown ? zonedModel : toStandIns(zonedModel, keepsRealNames)
    }
  }
  return modelMadeUpNodes(hostKnowledge, workloads, shouldIncludeEmptyNodes)
}

/** If the pods may select other nodes, the real ones give only an upper bound and the zones. */
function toStandIns(model: HostModel, keepsRealNames: boolean): HostModel {
  const nodes = model.nodes.map(({ name, zone }, index) =>
    keepsRealNames ? { name, zone } : { name: String(index + 1), realName: name, zone },
  )
  return { ...model, nodes }
}

/**
 * Finds the nodes of the model that a workload's selectors, tolerations and requests allow. If all nodes are
 * allowed, the result has no `allowedNodeNames`.
 */
export function findAllowedNodes(
  hostKnowledge: HostKnowledge,
  { nodes }: HostModel,
  workload: Workload,
): Pick<PodConstraints, 'allowedNodeNames'> {
  if (hasContradictoryNodeRules(workload)) return { allowedNodeNames: new Set() }
  // If we cannot tell which nodes fit, we assume that all do.
  const realNames = listFittingNodeNames(hostKnowledge, workload)
  const fittingRealNames = new Set(realNames)
  const fittingNames = nodes
    .filter(({ name, realName = name }) => !realNames || fittingRealNames.has(realName))
    .map(({ name }) => name)
  // A workload that selects one node by name can use only one node. We take the first that fits, because the
  // model may have no node with the selected name.
  const isPinned = findPinnedNodeName(workload) !== null
  const allowedNames = isPinned ? fittingNames.slice(0, 1) : fittingNames
  return allowedNames.length < nodes.length ? { allowedNodeNames: new Set(allowedNames) } : {}
}

/** Returns the replica count of the largest workload. */
function countMaxReplicas(workloads: readonly Workload[]): number {
  return Math.floor(Math.max(0, ...workloads.map(({ replicas }) => replicas)))
}

/**
 * Lists the real nodes that accept pods without tolerations. Returns null if the real nodes are unknown. They
 * also count as unknown if the user has stated other node or zone counts than kubectl has shown.
 */
function listUntaintedNodes({ cluster, host }: HostKnowledge): readonly SchedulableNode[] | null {
  if (!host) return null
  const realCounts = summariseHostCluster(host)
  // A count that the user has not stated always matches.
  const statedCounts = { nodes: cluster.nodes ?? realCounts.nodes, zones: cluster.zones ?? realCounts.zones }
  return listUsableNodesIfCountsMatch(statedCounts, host)
}

/**
 * Lists the untainted real nodes, and the tainted ones that one of the workloads tolerates. Returns null if
 * the real nodes are unknown.
 */
function listRealNodes(
  hostKnowledge: HostKnowledge,
  workloads: readonly Workload[],
): readonly SchedulableNode[] | null {
  const untaintedNodes = listUntaintedNodes(hostKnowledge)
  const allNodes = hostKnowledge.host?.nodes
  if (!untaintedNodes || !allNodes) return null
  const usableNames = new Set([
    ...untaintedNodes.map(({ name }) => name),
    ...workloads.flatMap((workload) => listFittingNodeNames(hostKnowledge, workload) ?? []),
  ])
  const areSizesFixed = !hasAutomaticNodeProvisioning(hostKnowledge.host) && !hostKnowledge.host?.isVirtual
  return allNodes
    .filter(({ name }) => usableNames.has(name))
    .map((node) => {
      const { name, zone = null, cpu, memory } = node
      return areSizesFixed && (cpu || memory) ? { name, zone, size: readNodeSize(node) } : { name, zone }
    })
}

/** Names the real nodes that can run the pods of a workload. Returns null if we cannot tell. */
function listFittingNodeNames(hostKnowledge: HostKnowledge, workload: Workload): readonly string[] | null {
  const { host } = hostKnowledge
  const areRealNodesUnknown = listUntaintedNodes(hostKnowledge) === null
  if (!host || areRealNodesUnknown) return null
  // Such a host can add a node that fits, even if none of its present nodes does.
  if (hasAutomaticNodeProvisioning(host)) return null
  return findFittingNodes(host, workload)?.fitting.map(({ name }) => name) ?? null
}

/** Spreads nodes whose zones were not read over the zones that the pods need. Null if there are none. */
function assumeUnreadZones(
  { host }: HostKnowledge,
  nodes: readonly SchedulableNode[],
  zoneCount: number,
): HostModel | null {
  if (!host?.nodes || zoneCount === 0) return null
  const names = new Set(nodes.map(({ name }) => name))
  // The nodes that every workload can use come first, so that they cover all zones.
  const unreadNodes = [...new Set([...(listUsableHostNodes(host) ?? []), ...host.nodes])].filter(
    ({ name, zone }) => zone === undefined && names.has(name),
  )
  if (unreadNodes.length === 0) return null
  const zonesByName = new Map(
    unreadNodes.map(({ name }, index) => [name, `${assumedZonePrefix}${(index % zoneCount) + 1}`]),
  )
  const nodesInZones = nodes.map((node) => ({ ...node, zone: zonesByName.get(node.name) ?? node.zone }))
  return { ...modelRealNodes(nodesInZones), unstatedCountNames: ['zones'] }
}

export const assumedZonePrefix = 'assumed-'

const maxListedRealNodes = 1000

function modelRealNodes(nodes: readonly SchedulableNode[]): HostModel {
  const nodeCountsByZone = new Map<string, number>()
  for (const { zone } of nodes) {
    if (zone !== null) nodeCountsByZone.set(zone, (nodeCountsByZone.get(zone) ?? 0) + 1)
  }
  return {
    nodes: nodes.slice(0, maxListedRealNodes),
    totalNodeCount: nodes.length,
    zones: [...nodeCountsByZone].map(([name, nodeCount]) => ({ name, nodeCount })),
    unstatedCountNames: [],
  }
}

const zoneLetters = 'abcdefghijklmnopqrstuvwxyz'
/** Even with `shouldListAllNodes`, a huge node count must not freeze the page. */
const hardLimitOfNodesPerZone = 1000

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
    ? hardLimitOfNodesPerZone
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
 * Counts the zones that the workloads need so that no pod stays Pending. Only a rule that requires spreading
 * over zones needs any. Such a rule needs as many zones as its `minDomains` says, or else one for each
 * replica.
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
 * Counts the nodes of a zone that are worth modelling. Further nodes would stay empty and hardly change the
 * result, but cost time at each keystroke.
 */
function countUsefulNodesPerZone(workloads: readonly Workload[], zoneCount: number): number {
  const podCount = workloads.reduce((total, { replicas }) => total + capSimulatedReplicas(replicas), 0)
  const usefulNodeCount = Math.max(minUsefulNodeCount, 2 * podCount)
  return Math.ceil(usefulNodeCount / Math.max(1, zoneCount))
}

/**
 * Distributes the nodes `1`, `2`, … evenly over the zones `a`, `b`, …, and lists the first nodes of each
 * zone.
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
