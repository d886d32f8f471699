import type { Manifest } from '../../../chart/render/chart.ts'
import type { Json, JsonObject } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import { matchesLabelSelector } from './selector.ts'
import type { Workload } from '../workloads.ts'

/** A disruption budget, and the number of pods that must stay healthy during evictions. */
export interface DisruptionBudgetSummary {
  readonly name: string
  readonly minHealthyPods: number
}

/**
 * Finds the PodDisruptionBudget that selects the pods of a workload, or returns null. It comes from the
 * chart, or from the user's own manifests in the values.
 */
export function findDisruptionBudget(
  workload: Workload,
  manifests: readonly Manifest[],
): DisruptionBudgetSummary | null {
  for (const { object } of manifests) {
    if (object?.['kind'] !== 'PodDisruptionBudget') continue
    const { selector } = read.object(object, ['spec'])
    if (!matchesLabelSelector(selector, workload.podLabels)) continue
    return {
      name: read.scalarAsString(object, ['metadata', 'name']),
      minHealthyPods: countRequiredHealthyPods(object, workload.replicas),
    }
  }
  return null
}

/**
 * Converts the `minAvailable` or `maxUnavailable` of a budget to the number of pods that must stay healthy.
 */
export function countRequiredHealthyPods(budgetManifest: JsonObject, replicaCount: number): number {
  const { minAvailable = null, maxUnavailable = null } = read.object(budgetManifest, ['spec'])
  if (minAvailable !== null) return toPodCount(minAvailable, replicaCount)
  if (maxUnavailable !== null) return replicaCount - toPodCount(maxUnavailable, replicaCount)
  // Without either field, no pod may be evicted.
  return replicaCount
}

/** Percentages are rounded up. Source: kubernetes pkg/controller/disruption. */
function toPodCount(countOrPercentage: Json, replicaCount: number): number {
  const isPercentage = typeof countOrPercentage === 'string' && countOrPercentage.endsWith('%')
  if (!isPercentage) return Number(countOrPercentage)
  return Math.ceil((replicaCount * Number.parseInt(countOrPercentage, 10)) / 100)
}
