import { type NetworkParts, type RbacParts, overlay } from './context.ts'
import { buildPolicyRule, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as newer } from './v0.35.ts'
import { hasSeveralReplicas, whenEnabled, whenAny } from './templates/conditions.ts'
import { reviseEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.34, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature, and `after` inserts one.

// The ServiceMonitor has no metrics of Kine yet.

const { kine: _, ...metricsEndpoints } = newer.parts.metricsEndpoints

const networkParts = { metricsEndpoints } satisfies Partial<NetworkParts>

// The roles have no rules for the Gateway API yet.

const hasIstio = whenEnabled('integrations.istio.enabled')

/** Whether a feature needs CustomResourceDefinitions, except Istio. */
export const needsCustomResources = whenAny(
  whenEnabled('integrations.kubeVirt.enabled'),
  whenEnabled('integrations.externalSecrets.enabled'),
  whenEnabled('integrations.certManager.enabled'),
  whenEnabled('sync.toHost.customResources'),
  whenEnabled('sync.fromHost.customResources'),
)

const rbacParts = {
  roleRules: reviseEntries(newer.parts.roleRules, {
    leases: grantRulesWhen(
      whenAny(whenEnabled('privateNodes.enabled'), hasSeveralReplicas),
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
  clusterRoleRules: reviseEntries(newer.parts.clusterRoleRules, {
    gatewayClasses: null,
    gatewaysFromHost: null,
    customResourceDefinitions: grantRulesWhen(
      whenAny(needsCustomResources, hasIstio),
      buildPolicyRule('apiextensions.k8s.io', ['customresourcedefinitions'], rbacVerbs.read),
    ),
  }),
} satisfies Partial<RbacParts>

/** Chart 0.34, as changes to 0.35. */
export const chart = overlay(newer, {
  templates: {},
  parts: { ...networkParts, ...rbacParts },
})
