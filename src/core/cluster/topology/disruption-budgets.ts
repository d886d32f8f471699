import type { Manifest } from '../../chart/render/chart.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { hostBudgets } from './host-manifests.ts'
import { selects } from './selector.ts'
import type { Workload } from './workloads.ts'

/** A disruption budget, and the number of pods that must stay healthy during evictions. */
export interface PodBudget {
  readonly name: string
  readonly healthy: number
}

type Limits = Readonly<Record<'minAvailable' | 'maxUnavailable', Json | undefined>>

/** The budget for the pods of a workload; null without one. It is part of the chart, or a host manifest of the values. */
export function budgetOf(
  workload: Workload,
  manifests: readonly Manifest[],
  effective: JsonObject,
): PodBudget | null {
  const { labels, name, replicas } = workload
  for (const { object } of manifests) {
    if (
      object?.['kind'] !== 'PodDisruptionBudget' ||
      !selects(read.map(object, ['spec'])['selector'], labels)
    )
      continue
    const { minAvailable, maxUnavailable } = read.map(object, ['spec'])
    return {
      name: read.scalar(object, ['metadata', 'name']),
      healthy: healthyOf({ minAvailable, maxUnavailable }, replicas),
    }
  }
  // Host manifests can be templates, so they are read as text.
  const text = hostBudgets(effective).find((one) => one.match(appLabel)?.[1] === labels['app'])
  if (text === undefined) return null
  const limit = (key: string): Json | undefined => {
    const found = new RegExp(`^\\s*${key}:\\s*["']?(\\d+%?)`, 'm').exec(text)?.[1]
    return found?.endsWith('%') ? found : found && Number(found)
  }
  const limits = { minAvailable: limit('minAvailable'), maxUnavailable: limit('maxUnavailable') }
  return { name, healthy: healthyOf(limits, replicas) }
}

const appLabel = /^\s*app:\s*["']?([\w-]+)["']?\s*$/m

/** Without a limit, no pod may be evicted. Percentages are rounded up (kubernetes pkg/controller/disruption). */
function healthyOf({ minAvailable, maxUnavailable }: Limits, replicas: number): number {
  const podsOf = (amount: Json): number =>
    typeof amount === 'string' && amount.endsWith('%')
      ? Math.ceil((replicas * Number.parseInt(amount, 10)) / 100)
      : Number(amount)
  if (minAvailable !== undefined) return podsOf(minAvailable)
  return replicas - (maxUnavailable === undefined ? 0 : podsOf(maxUnavailable))
}
