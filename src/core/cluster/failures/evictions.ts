import {
  evictionIntervalSeconds,
  getNodeDetectionSecondsRange,
  slowEvictionIntervalSeconds,
  type SecondsRange,
} from '../../chart/facts/failure-times.ts'
import type { SchedulableNode } from './placement.ts'

// Predicts whether and when Kubernetes evicts the pods from nodes of the host cluster that have stopped
// responding. Source: kubernetes pkg/controller/nodelifecycle.

export interface EvictionForecast {
  /**
   * The zones whose pods stay on their unreachable nodes, because Kubernetes suspects a network problem. It
   * does so if all nodes of the cluster are unreachable, or most nodes of a small zone.
   */
  readonly zonesWithoutEvictions: ReadonlySet<string | null>
  /** The seconds until the unreachable nodes are treated as failed. Kubernetes handles one node at a time. */
  readonly detectionSeconds: SecondsRange
}

interface ZoneHealth {
  /** Null for the nodes that have no zone. */
  readonly name: string | null
  readonly nodeCount: number
  readonly unreachableCount: number
}

/**
 * A zone is mostly unreachable if at least this number and this share of its nodes are unreachable, but not
 * all.
 */
const mostlyUnreachableThreshold = { count: 3, share: 0.55 }

/**
 * In a mostly unreachable zone with up to this many nodes, evictions stop. In a larger zone, they only slow
 * down.
 */
const maxNodesOfSmallZone = 50

/**
 * Predicts in which zones pods are not evicted at all, and how long it takes until the unreachable nodes
 * count as failed.
 */
export function predictEvictions(
  nodes: readonly SchedulableNode[],
  unreachableNodeNames: ReadonlySet<string>,
  kubeMinor: number,
): EvictionForecast {
  const zones = listZoneHealth(nodes, unreachableNodeNames)
  const mostlyUnreachableZones = zones.filter(isMostlyUnreachable)
  const areAllNodesUnreachable = zones.every(
    ({ nodeCount, unreachableCount }) => unreachableCount === nodeCount,
  )
  const zonesWithoutEvictions = areAllNodesUnreachable
    ? zones
    : mostlyUnreachableZones.filter(({ nodeCount }) => nodeCount <= maxNodesOfSmallZone)

  // Kubernetes handles one node at a time, so the last node waits for all earlier ones.
  const secondsBetweenNodes =
    mostlyUnreachableZones.length > 0 ? slowEvictionIntervalSeconds : evictionIntervalSeconds
  const earlierNodeCount = Math.max(0, unreachableNodeNames.size - 1)
  const lastNodeWaitSeconds = secondsBetweenNodes * earlierNodeCount
  const [minSeconds, maxSeconds] = getNodeDetectionSecondsRange(kubeMinor)
  return {
    zonesWithoutEvictions: new Set(zonesWithoutEvictions.map(({ name }) => name)),
    detectionSeconds: [minSeconds, maxSeconds + lastNodeWaitSeconds],
  }
}

function isMostlyUnreachable({ nodeCount, unreachableCount }: ZoneHealth): boolean {
  return (
    unreachableCount < nodeCount &&
    unreachableCount >= mostlyUnreachableThreshold.count &&
    unreachableCount / nodeCount >= mostlyUnreachableThreshold.share
  )
}

function listZoneHealth(
  nodes: readonly SchedulableNode[],
  unreachableNodeNames: ReadonlySet<string>,
): readonly ZoneHealth[] {
  const healthByZone = new Map<string | null, ZoneHealth>()
  for (const node of nodes) {
    const { nodeCount = 0, unreachableCount = 0 } = healthByZone.get(node.zone) ?? {}
    healthByZone.set(node.zone, {
      name: node.zone,
      nodeCount: nodeCount + 1,
      unreachableCount: unreachableNodeNames.has(node.name) ? unreachableCount + 1 : unreachableCount,
    })
  }
  return [...healthByZone.values()]
}
