import { type NetworkParts, type RbacParts, type WorkloadParts, overlay } from './context.ts'
import { renderYamlItems } from './templates/raw.ts'
import { buildPolicyRule, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as newer } from './v0.22.ts'
import { createCoreDnsTemplate } from './v0.25.ts'
import { whenEnabled, whenAny } from './templates/conditions.ts'
import { reviseEntries } from './templates/older-entries.ts'
import { mergePlainSpec } from './templates/routes.ts'

// The templates of vCluster chart 0.21, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature.
// `clusterRoleTriggers` are the conditions under which the chart creates a ClusterRole.

// The Ingress spec is not a template.
const networkParts = { ingressSpec: mergePlainSpec } satisfies Partial<NetworkParts>

// The roles have no rules for cert-manager yet.
const rbacParts = {
  roleRules: reviseEntries(newer.parts.roleRules, { certificates: null, issuers: null }),
  clusterRoleRules: reviseEntries(newer.parts.clusterRoleRules, {
    customResourceDefinitions: grantRulesWhen(
      whenAny(
        whenEnabled('integrations.kubeVirt.enabled'),
        whenEnabled('integrations.externalSecrets.enabled'),
        whenEnabled('sync.toHost.customResources'),
        whenEnabled('sync.fromHost.customResources'),
      ),
      buildPolicyRule('apiextensions.k8s.io', ['customresourcedefinitions'], rbacVerbs.read),
    ),
    clusterIssuers: null,
  }),
  clusterRoleTriggers: reviseEntries(newer.parts.clusterRoleTriggers, { clusterIssuers: null }),
} satisfies Partial<RbacParts>

// In templates/statefulset.yaml, added volumes are not templates.
const workloadParts = {
  addedVolumes: (context) =>
    renderYamlItems(context.value('controlPlane.statefulSet.persistence.addVolumes')),
} satisfies Partial<WorkloadParts>

/** Chart 0.21, as changes to 0.22. */
export const chart = overlay(newer, {
  templates: {
    'coredns-configmap.yaml': createCoreDnsTemplate({
      label: 'kube-dns',
      scheduling: ['affinity', 'tolerations', 'topologySpreadConstraints'],
      zones: () => '',
    }),
  },
  parts: { ...networkParts, ...rbacParts, ...workloadParts },
})
