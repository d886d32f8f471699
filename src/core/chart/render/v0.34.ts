import { deriveOlderChart } from './context.ts'
import { hasSeveralReplicas, whenTruthy, whenAny } from './templates/conditions.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'
import { buildPolicyRule, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as newerChart } from './v0.35.ts'

// The Helm templates of vCluster chart 0.34, written as their differences from chart 0.35.

const newerParts = newerChart.versionSpecific

const whenIstioEnabled = whenTruthy('integrations.istio.enabled')

/**
 * Holds if any feature other than Istio must read CustomResourceDefinitions. It is exported for chart 0.24,
 * which has no Istio integration.
 */
export const whenCrdsNeededIgnoringIstio = whenAny(
  whenTruthy('integrations.kubeVirt.enabled'),
  whenTruthy('integrations.externalSecrets.enabled'),
  whenTruthy('integrations.certManager.enabled'),
  whenTruthy('sync.toHost.customResources'),
  whenTruthy('sync.fromHost.customResources'),
)

// Chart 0.34 does not sync the Gateway API, so `null` removes its entries from both RBAC tables.
const roleRules = replaceRemoveOrInsertEntries(newerParts.roleRules, {
  // Chart 0.35 also grants this for embedded etcd.
  leases: grantRulesWhen(
    whenAny(whenTruthy('privateNodes.enabled'), hasSeveralReplicas),
    buildPolicyRule('coordination.k8s.io', ['leases'], rbacVerbs.all),
  ),
  gateways: null,
  httpRoutes: null,
  tlsRoutes: null,
  backendTlsPolicies: null,
  referenceGrants: null,
  // In chart 0.34, only Istio needs ReferenceGrants. This rule is inserted after the entry `istio`.
  istioReferenceGrants: {
    after: 'istio',
    add: grantRulesWhen(
      whenIstioEnabled,
      buildPolicyRule('gateway.networking.k8s.io', ['referencegrants'], rbacVerbs.all),
    ),
  },
})

const clusterRoleRules = replaceRemoveOrInsertEntries(newerParts.clusterRoleRules, {
  gatewayClasses: null,
  gatewaysFromHost: null,
  // This is the rule of chart 0.35, without the Gateway API among its conditions.
  customResourceDefinitions: grantRulesWhen(
    whenAny(whenCrdsNeededIgnoringIstio, whenIstioEnabled),
    buildPolicyRule('apiextensions.k8s.io', ['customresourcedefinitions'], rbacVerbs.getListWatch),
  ),
})

// The ServiceMonitor of chart 0.34 does not read the metrics of Kine.
const { kine: _, ...endpointsWithoutKine } = newerParts.metricsEndpoints

export const chart = deriveOlderChart(newerChart, {
  versionSpecific: { roleRules, clusterRoleRules, metricsEndpoints: endpointsWithoutKine },
})
