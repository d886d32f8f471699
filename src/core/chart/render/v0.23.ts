import { type RbacParts, type WorkloadParts, overlay } from './context.ts'
import { buildPolicyRule, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as newer } from './v0.24.ts'
import { whenEnabled } from './templates/conditions.ts'
import { reviseEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.23, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions.

const rbacParts = {
  clusterRoleRules: reviseEntries(newer.parts.clusterRoleRules, {
    // This reproduces a bug in the chart: the group should be node.k8s.io, so the rule grants nothing.
    runtimeClasses: grantRulesWhen(
      whenEnabled('sync.fromHost.runtimeClasses.enabled'),
      buildPolicyRule('nodes.k8s.io', ['runtimeclasses'], rbacVerbs.readCluster),
    ),
  }),
} satisfies Partial<RbacParts>

// templates/statefulset.yaml does not validate any values yet.
const workloadParts = { checks: [] } satisfies Partial<WorkloadParts>

/** Chart 0.23, as changes to 0.24. */
export const chart = overlay(newer, {
  templates: {},
  parts: { ...rbacParts, ...workloadParts },
})
