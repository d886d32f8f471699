import { deriveOlderChart } from './context.ts'
import { whenTruthy, whenAny } from './templates/conditions.ts'
import { createCoreDnsTemplate } from './templates/coredns-configmap.ts'
import { emulateToYamlItems } from './templates/helm-idioms.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'
import { buildPolicyRule, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { mergeSpecWithoutTemplating } from './templates/routes.ts'
import { chart as newerChart } from './v0.22.ts'

// The Helm templates of vCluster chart 0.21, written as their differences from chart 0.22.

const newerParts = newerChart.versionSpecific

// Chart 0.21 has no cert-manager integration, so `null` removes its entries from the three RBAC tables.
const roleRules = replaceRemoveOrInsertEntries(newerParts.roleRules, { certificates: null, issuers: null })

const clusterRoleRules = replaceRemoveOrInsertEntries(newerParts.clusterRoleRules, {
  // This is the rule of chart 0.22, without cert-manager among its conditions.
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
})

const conditionsNeedingClusterRole = replaceRemoveOrInsertEntries(newerParts.conditionsNeedingClusterRole, {
  clusterIssuers: null,
})

export const chart = deriveOlderChart(newerChart, {
  templates: {
    'coredns-configmap.yaml': createCoreDnsTemplate({
      // Only this label differs from chart 0.22, where it is `vcluster-kube-dns`.
      k8sAppLabel: 'kube-dns',
      schedulingKeys: ['affinity', 'tolerations', 'topologySpreadConstraints'],
      // CoreDNS serves no DNS zone besides `cluster.local`.
      formatExtraDnsZones: () => '',
    }),
  },
  versionSpecific: {
    roleRules,
    clusterRoleRules,
    conditionsNeedingClusterRole,
    // Chart 0.21 passes neither the user's Ingress spec nor the user's volumes through Helm's `tpl`.
    buildIngressSpec: mergeSpecWithoutTemplating,
    buildAddedVolumes: (context) =>
      emulateToYamlItems(context.getValue('controlPlane.statefulSet.persistence.addVolumes')),
  },
})
