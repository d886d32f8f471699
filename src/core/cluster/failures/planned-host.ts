import type { Config } from '../../config.ts'
import { hasNodesOnDemand, realNodesOf } from '../host/host-cluster.ts'
import type { PlacementRule } from '../topology/placement.ts'
import type { SchedulableNode } from './placement.ts'

/** The nodes on which pods are placed. */
export interface PlannedHost {
  readonly nodes: readonly SchedulableNode[]
  /** What the user has not described, so that it is as large as the pods need. */
  readonly assumed: readonly ('nodes' | 'zones')[]
  /** Number of host nodes. `nodes` may omit some of the empty ones. */
  readonly size: number
  /** Zones with the number of their nodes; empty if there are no zone labels or none are known. */
  readonly zones: readonly { readonly name: string; readonly size: number }[]
}

/** Larger numbers are usually typos and would only cost time. */
const maxPods = 100
const maxNodes = 1000

/** The number of pods that are placed for a number of replicas. */
export const modelledPods = (replicas: number): number => Math.min(maxPods, Math.max(0, Math.floor(replicas)))

/** The replicas and the placement rules of all components. */
interface Demand {
  readonly replicas: readonly number[]
  readonly rules: readonly PlacementRule[]
}

/**
 * The real nodes, or else the stated number, distributed evenly over the zones. Unknown numbers are as large as the pods need. `allNodes`
 * includes the empty ones.
 */
export function plannedHost(
  { cluster, host }: Pick<Config, 'cluster' | 'host'>,
  { replicas, rules }: Demand,
  allNodes = false,
): PlannedHost {
  // The real number, even if there are more pods than the model has.
  const needed = Math.floor(Math.max(...replicas))
  const isGrowing = hasNodesOnDemand(host)
  const real = realNodesOf(cluster, host)
  if (real && (!isGrowing || real.length >= needed)) return knownHost(real)
  // Single-node clusters are rare, so assume at least 2 nodes.
  const stated = cluster.nodes ?? Math.max(2, needed, cluster.zones ?? 0)
  const size = Math.max(1, stated, isGrowing ? needed : 0)
  // With a strict zone rule, all pods would stay Pending without zones, so assume zones unless the user has set 0.
  const wanted = rules
    .filter(({ isStrict, by }) => isStrict && by === 'zone')
    .map(({ minDomains }) => (minDomains > 1 ? minDomains : needed))
  const count = Math.min(size, cluster.zones ?? Math.max(0, ...wanted), letters.length)
  const pods = replicas.reduce((total, one) => total + modelledPods(one), 0)
  // More empty nodes hardly change the result, but cost time at each keystroke.
  const most = allNodes ? maxNodes : Math.ceil(Math.max(60, 2 * pods) / Math.max(1, count))
  const start = (zone: number): number => Math.ceil((zone * size) / count)
  const zones = Array.from({ length: count }, (_, zone) => ({
    name: letters[zone] ?? '',
    size: start(zone + 1) - start(zone),
  }))
  return {
    nodes:
      count === 0
        ? nodesFrom(0, Math.min(size, most), null)
        : zones.flatMap((zone, index) => nodesFrom(start(index), Math.min(zone.size, most), zone.name)),
    size,
    zones,
    assumed: [
      ...(cluster.nodes === null ? (['nodes'] as const) : []),
      ...(cluster.zones === null && count > 0 ? (['zones'] as const) : []),
    ],
  }
}

function knownHost(nodes: readonly SchedulableNode[]): PlannedHost {
  const zones = new Map<string, number>()
  for (const { zone } of nodes) if (zone !== null) zones.set(zone, (zones.get(zone) ?? 0) + 1)
  return {
    nodes: nodes.slice(0, maxNodes),
    size: nodes.length,
    zones: [...zones].map(([name, size]) => ({ name, size })),
    assumed: [],
  }
}

const letters = 'abcdefghijklmnopqrstuvwxyz'

const nodesFrom = (start: number, count: number, zone: string | null): readonly SchedulableNode[] =>
  Array.from({ length: count }, (_, index) => ({ name: String(start + index + 1), zone }))
