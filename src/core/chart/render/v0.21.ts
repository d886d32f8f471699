import { type NetworkParts, type RbacParts, type WorkloadParts, deriveOlderChart } from './context.ts'
import { emulateToYamlItems } from './templates/helm-idioms.ts'
import { buildPolicyRule, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as newer } from './v0.22.ts'
import { createCoreDnsTemplate } from './v0.25.ts'
import { whenTruthy, whenAny } from './templates/conditions.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'
import { mergeSpecWithoutTemplating } from './templates/routes.ts'

// The templates of vCluster chart 0.21, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature.
// `clusterRoleTriggers` are the conditions under which the chart creates a ClusterRole.

// The Ingress spec is not a template.
const networkParts = { buildIngressSpec: mergeSpecWithoutTemplating } satisfies Partial<NetworkParts>

// The roles have no rules for cert-manager yet.
const rbacParts = {
  roleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.roleRules, {
    certificates: null,
    issuers: null,
  }),
  clusterRoleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.clusterRoleRules, {
    customResourceDefinitions: grantRulesWhen(
      whenAny(
        whenTruthy('integrations.kubeVirt.enabled'),
        whenTruthy('integrations.externalSecrets.enabled'),
        whenTruthy('sync.toHost.customResources'),
        whenTruthy('sync.fromHost.customResources'),
      ),
      buildPolicyRule('apiextensions.k8s.io', ['customresourcedefinitions'], rbacVerbs.getListWatch),
    ),
    clusterIssuers: null,
  }),
  conditionsNeedingClusterRole: replaceRemoveOrInsertEntries(
    newer.versionSpecific.conditionsNeedingClusterRole,
    { clusterIssuers: null },
  ),
} satisfies Partial<RbacParts>

// In templates/statefulset.yaml, added volumes are not templates.
const workloadParts = {
  buildAddedVolumes: (context) =>
    emulateToYamlItems(context.getValue('controlPlane.statefulSet.persistence.addVolumes')),
} satisfies Partial<WorkloadParts>

/** Chart 0.21, as changes to 0.22. */
export const chart = deriveOlderChart(newer, {
  templates: {
    'coredns-configmap.yaml': createCoreDnsTemplate({
      label: 'kube-dns',
      scheduling: ['affinity', 'tolerations', 'topologySpreadConstraints'],
      zones: () => '',
    }),
  },
  versionSpecific: { ...networkParts, ...rbacParts, ...workloadParts },
})
