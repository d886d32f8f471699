import { type RbacParts, type WorkloadParts, deriveOlderChart } from './context.ts'
import { buildPolicyRule, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as newer } from './v0.24.ts'
import { whenTruthy } from './templates/conditions.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.23, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions.

const rbacParts = {
  clusterRoleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.clusterRoleRules, {
    // This reproduces a bug in the chart: the group should be node.k8s.io, so the rule grants nothing.
    runtimeClasses: grantRulesWhen(
      whenTruthy('sync.fromHost.runtimeClasses.enabled'),
      buildPolicyRule('nodes.k8s.io', ['runtimeclasses'], rbacVerbs.getWatchList),
    ),
  }),
} satisfies Partial<RbacParts>

// templates/statefulset.yaml does not validate any values yet.
const workloadParts = { valueValidators: [] } satisfies Partial<WorkloadParts>

/** Chart 0.23, as changes to 0.24. */
export const chart = deriveOlderChart(newer, {
  templates: {},
  versionSpecific: { ...rbacParts, ...workloadParts },
})
