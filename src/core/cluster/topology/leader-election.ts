import { electsLeader } from '../../chart/facts/failure-times.ts'
import type { JsonObject } from '../../text/json.ts'
import { read, splitDottedPath } from '../../text/values/tree.ts'

// Tells whether the control plane takes a Lease on the host cluster, which depends on its permissions too.

const overwriteRulesPath = splitDottedPath('rbac.role.overwriteRules')

/** One replica that may not read the Lease runs without an election, whereas several keep waiting for it. */
export const takesLease = (replicas: number, chartVersion: string, values: JsonObject): boolean =>
  electsLeader(replicas, chartVersion) && (replicas > 1 || !ownRulesOmitLeases(values))

/** Whether the user's rules replace those of the chart's Role, and do not include Leases. */
export function ownRulesOmitLeases(values: JsonObject): boolean {
  const ownRules = read.list(values, overwriteRulesPath)
  const grantsLeases = ownRules.some((rbacRule) =>
    read.list(rbacRule, ['resources']).some((resource) => resource === 'leases' || resource === '*'),
  )
  return ownRules.length > 0 && !grantsLeases
}
