import { deriveOlderChart } from './context.ts'
import { whenTruthy } from './templates/conditions.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'
import { buildPolicyRule, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as newerChart } from './v0.24.ts'

// The Helm templates of vCluster chart 0.23, written as their differences from chart 0.24.

const clusterRoleRules = replaceRemoveOrInsertEntries(newerChart.versionSpecific.clusterRoleRules, {
  // This replaces the rule of chart 0.24 to reproduce a bug: the group should be node.k8s.io, so the rule
  // grants nothing.
  runtimeClasses: grantRulesWhen(
    whenTruthy('sync.fromHost.runtimeClasses.enabled'),
    buildPolicyRule('nodes.k8s.io', ['runtimeclasses'], rbacVerbs.getWatchList),
  ),
})

export const chart = deriveOlderChart(newerChart, {
  versionSpecific: {
    clusterRoleRules,
    // In chart 0.23, templates/statefulset.yaml validates no values.
    valueValidators: [],
  },
})
