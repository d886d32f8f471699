import type { NodeShortage } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'

// Texts for a host cluster that has fewer nodes than the replicas of the virtual cluster need.

/**
 * If exactly one node is missing, the number of needed nodes is also the ordinal of the missing one. The list
 * stops at five, because few languages spell out larger ordinals.
 */
const sentencesByNeededNodeCount: Readonly<Record<number, () => string>> = {
  2: () => t`A second node is missing.`,
  3: () => t`A third node is missing.`,
  4: () => t`A fourth node is missing.`,
  5: () => t`A fifth node is missing.`,
}

/** Returns a sentence such as `A third node is missing.` or `2 nodes are missing.` */
export function describeMissingNodes(shortage: NodeShortage): string {
  const missingNodeCount = countMissingNodes(shortage)
  if (missingNodeCount > 1) return t`${missingNodeCount} nodes are missing.`
  const { neededNodeCount } = shortage
  const getOrdinalSentence =
    neededNodeCount === null ? undefined : sentencesByNeededNodeCount[neededNodeCount]
  return getOrdinalSentence ? getOrdinalSentence() : t`1 node is missing.`
}

export function describeWaitingPods(podCount: number): string {
  return podCount === 1 ? t`1 pod waits for a node` : t`${podCount} pods wait for a node`
}

/**
 * Describes the risk that the user accepts by starting with fewer nodes. "They" in the texts are the waiting
 * pods.
 */
export function describeShortageRisk(shortage: NodeShortage): string {
  const missingNodeCount = countMissingNodes(shortage)
  if (shortage.canApiSurviveNodeFailure) {
    return missingNodeCount === 1
      ? t`They start when one more node joins.`
      : t`They start when ${missingNodeCount} more nodes join.`
  }
  return missingNodeCount === 1
    ? t`Until one more node joins, the failure of a node stops the API.`
    : t`Until ${missingNodeCount} more nodes join, the failure of a node stops the API.`
}

function countMissingNodes(shortage: NodeShortage): number {
  // `neededNodeCount` is null if more nodes alone would not let all pods run.
  if (shortage.neededNodeCount === null) return 0
  return shortage.neededNodeCount - shortage.existingNodeCount
}
