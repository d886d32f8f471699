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
  if (listScopeTerms(values).length > 0) return null
  const quotas = ['count/pods', 'pods'].flatMap((key) => {
    const pods = quantityToNumber(getAtPath(policy, ['quota', key]))
    return pods === null ? [] : [{ key, pods }]
  })
  return quotas.toSorted((a, b) => a.pods - b.pods)[0] ?? null
}

function listScopeTerms(values: JsonObject): readonly JsonObject[] {
  const policy = read.object(values, ['policies', 'resourceQuota'])
  return [
    ...read.list(policy, ['scopes']).map((scopeName) => ({ scopeName, operator: 'Exists' })),
    ...read.objectList(policy, ['scopeSelector', 'matchExpressions']),
  ]
}

/** Checks whether the chart's quota counts a pod of the release, which has requests and no deadline. */
export function isInQuotaScope(values: JsonObject, podSpec: JsonObject = {}): boolean {
  const className = read.string(podSpec, ['priorityClassName'])
  return listScopeTerms(values).every((term) => {
    const { scopeName, operator } = term
    if (scopeName !== 'PriorityClass') return scopeName === 'NotTerminating' || scopeName === 'NotBestEffort'
    const names = read.list(term, ['values'])
    const isMatch = names.length > 0 ? names.includes(className) : className !== ''
    return isMatch === (operator === 'In' || operator === 'Exists')
  })
}
