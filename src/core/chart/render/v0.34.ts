import { type NetworkParts, type RbacParts, deriveOlderChart } from './context.ts'
import { buildPolicyRule, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as newer } from './v0.35.ts'
import { hasSeveralReplicas, whenTruthy, whenAny } from './templates/conditions.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.34, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature, and `after` inserts one.

// The ServiceMonitor has no metrics of Kine yet.

const { kine: _, ...metricsEndpoints } = newer.versionSpecific.metricsEndpoints

const networkParts = { metricsEndpoints } satisfies Partial<NetworkParts>

// The roles have no rules for the Gateway API yet.

const hasIstio = whenTruthy('integrations.istio.enabled')

/** Whether a feature needs CustomResourceDefinitions, except Istio. */
export const needsCustomResources = whenAny(
  whenTruthy('integrations.kubeVirt.enabled'),
  whenTruthy('integrations.externalSecrets.enabled'),
  whenTruthy('integrations.certManager.enabled'),
  whenTruthy('sync.toHost.customResources'),
  whenTruthy('sync.fromHost.customResources'),
)

const rbacParts = {
  roleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.roleRules, {
    leases: grantRulesWhen(
      whenAny(whenTruthy('privateNodes.enabled'), hasSeveralReplicas),
      buildPolicyRule('coordination.k8s.io', ['leases'], rbacVerbs.all),
    ),
    gateways: null,
    httpRoutes: null,
    tlsRoutes: null,
    backendTlsPolicies: null,
    referenceGrants: null,
    istioGrants: {
      after: 'istio',
      add: grantRulesWhen(
        hasIstio,
        buildPolicyRule('gateway.networking.k8s.io', ['referencegrants'], rbacVerbs.all),
      ),
    },
  }),
  clusterRoleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.clusterRoleRules, {
    gatewayClasses: null,
    gatewaysFromHost: null,
    customResourceDefinitions: grantRulesWhen(
      whenAny(needsCustomResources, hasIstio),
      buildPolicyRule('apiextensions.k8s.io', ['customresourcedefinitions'], rbacVerbs.getListWatch),
    ),
  }),
} satisfies Partial<RbacParts>

/** Chart 0.34, as changes to 0.35. */
export const chart = deriveOlderChart(newer, {
  templates: {},
  versionSpecific: { ...networkParts, ...rbacParts },
})
