import type { Manifest } from '../../chart/render/chart.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { matchesLabelSelector } from './selector.ts'
import type { Workload } from './workloads.ts'

/** A disruption budget, and the number of pods that must stay healthy during evictions. */
export interface PodBudget {
  readonly name: string
  readonly minHealthyPods: number
}

/**
 * Finds the PodDisruptionBudget that selects the pods of a workload, or returns null. It comes from the
 * chart, or from the user's own manifests in the values.
 */
export function findDisruptionBudget(workload: Workload, manifests: readonly Manifest[]): PodBudget | null {
  const { podLabels, replicas } = workload
  for (const { object } of manifests) {
    if (
      object?.['kind'] !== 'PodDisruptionBudget' ||
      !matchesLabelSelector(read.object(object, ['spec'])['selector'], podLabels)
    )
      continue
    return {
      name: read.scalarAsString(object, ['metadata', 'name']),
      minHealthyPods: countRequiredHealthyPods(object, replicas),
    }
  }
  return null
}

/**
 * Converts `minAvailable` or `maxUnavailable` to the number of pods that must stay healthy. Without either,
 * no pod may be evicted. Percentages are rounded up (kubernetes pkg/controller/disruption).
 */
export function countRequiredHealthyPods(budget: JsonObject, replicas: number): number {
  const { minAvailable = null, maxUnavailable = null } = read.object(budget, ['spec'])
  const toPodCount = (amount: Json): number =>
    typeof amount === 'string' && amount.endsWith('%')
      ? Math.ceil((replicas * Number.parseInt(amount, 10)) / 100)
      : Number(amount)
  if (minAvailable !== null) return toPodCount(minAvailable)
  return replicas - (maxUnavailable === null ? 0 : toPodCount(maxUnavailable))
}
