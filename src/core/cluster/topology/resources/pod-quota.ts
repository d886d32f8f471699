import type { JsonObject } from '../../../text/json.ts'
import { getAtPath, read } from '../../../text/values/tree.ts'
import { isPolicyRendered, policyEnabledPaths } from './resources.ts'
import { quantityToNumber } from '../../../text/formats/quantity.ts'

export interface PodQuota {
  readonly key: string
  /** Includes the pods of the virtual cluster itself. */
  readonly pods: number
}

/** Returns null if the chart's quota does not limit the number of all pods. */
export function findPodQuota(values: JsonObject): PodQuota | null {
  if (!isPolicyRendered({ values }, policyEnabledPaths.resourceQuota)) return null
  const policy = read.object(values, ['policies', 'resourceQuota'])
  const scopes = [
    ...read.list(policy, ['scopes']),
    ...read.list(policy, ['scopeSelector', 'matchExpressions']),
  ]
  if (scopes.length > 0) return null
  const quotas = ['count/pods', 'pods'].flatMap((key) => {
    const pods = quantityToNumber(getAtPath(policy, ['quota', key]))
    return pods === null ? [] : [{ key, pods }]
  })
  return quotas.toSorted((a, b) => a.pods - b.pods)[0] ?? null
}
