import { isTruthyInGo } from '../../text/go/print.ts'
import { isObject } from '../../text/json.ts'
import {
  type NetworkParts,
  type RuleSource,
  type RbacParts,
  type WorkloadParts,
  type Template,
  overlay,
} from './context.ts'
import { etcdStatefulSetTemplate } from './templates/etcd.ts'
import {
  renderUserRules,
  buildPolicyRule,
  coreApiGroup,
  rbacVerbs,
  grantRulesWhen,
} from './templates/rbac.ts'
import {
  etcdHeadlessServiceTemplate,
  etcdServiceTemplate,
  headlessServiceTemplate,
} from './templates/services.ts'
import { renderConfigYaml, controlPlaneTemplate } from './templates/statefulset.ts'
import { chart as newer } from './v0.28.ts'
import { whenEnabled, whenAny } from './templates/conditions.ts'
import { reviseEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.27, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature, and `after` inserts one.
// `clusterRoleTriggers` are the conditions under which the chart creates a ClusterRole.

// With a headless isolated control plane, the control plane's pods run in another cluster.
const networkParts = {
  runsWorkload: (context) => !isTruthyInGo(context.value('experimental.isolatedControlPlane.headless')),
} satisfies Partial<NetworkParts>

// templates/_rbac.tpl, vcluster.generic.roleExtraRules and clusterRoleExtraRules

/** Returns the extra rules that the user has configured for generic sync. */
const createGenericSyncRules =
  (kind: 'role' | 'clusterRole'): RuleSource =>
  (context) => {
    const section = context.value(`experimental.genericSync.${kind}`)
    return isObject(section) ? renderUserRules(section['extraRules']) : []
  }

// The roles have rules for generic sync and for the isolated control plane.

const isIsolated = whenEnabled('experimental.isolatedControlPlane.enabled')
const genericClusterRules = createGenericSyncRules('clusterRole')

const rbacParts = {
  roleRules: reviseEntries(newer.parts.roleRules, {
    endpoints: grantRulesWhen(
      whenAny(
        whenEnabled('sync.toHost.endpoints.enabled'),
        whenEnabled('experimental.isolatedControlPlane.headless'),
      ),
      buildPolicyRule(coreApiGroup, ['endpoints'], ['create', 'delete', ...rbacVerbs.change]),
    ),
    genericSync: { after: 'plugins', add: createGenericSyncRules('role') },
  }),
  clusterRoleRules: reviseEntries(newer.parts.clusterRoleRules, {
    isolatedNodes: {
      after: 'nodes',
      add: grantRulesWhen(isIsolated, buildPolicyRule(coreApiGroup, ['nodes'], rbacVerbs.readCluster)),
    },
    genericSync: { after: 'plugins', add: genericClusterRules },
  }),
  clusterRoleTriggers: reviseEntries(newer.parts.clusterRoleTriggers, {
    genericSync: { after: 'plugins', add: (context) => genericClusterRules(context).length > 0 },
    isolatedControlPlane: { after: 'storageClassesToHost', add: isIsolated },
  }),
} satisfies Partial<RbacParts>

// templates/statefulset.yaml, etcd-statefulset.yaml
const workloadParts = {
  configHash: ({ values, codec }) => codec.sha256(codec.base64(renderConfigYaml(values))),
  etcdProbePaths: { liveness: '/health', startup: '/health' },
} satisfies Partial<WorkloadParts>

/**
 * Wraps a template so that it renders nothing if the control plane runs elsewhere
 * (`experimental.isolatedControlPlane.headless`).
 */
const skipIfHeadless =
  (template: Template): Template =>
  (context) =>
    isTruthyInGo(context.value('experimental.isolatedControlPlane.headless')) ? [] : template(context)

// templates/statefulset.yaml validates the values even if the control plane runs elsewhere.

const controlPlaneUnlessHeadless = skipIfHeadless(controlPlaneTemplate)

const checkedStatefulSet: Template = (context) => {
  for (const check of context.parts.checks) check(context)
  return controlPlaneUnlessHeadless(context)
}

/** Chart 0.27, as changes to 0.28. */
export const chart = overlay(newer, {
  templates: {
    'etcd-headless-service.yaml': skipIfHeadless(etcdHeadlessServiceTemplate),
    'etcd-service.yaml': skipIfHeadless(etcdServiceTemplate),
    'etcd-statefulset.yaml': skipIfHeadless(etcdStatefulSetTemplate),
    'headless-service.yaml': skipIfHeadless(headlessServiceTemplate),
    'statefulset.yaml': checkedStatefulSet,
  },
  parts: { ...networkParts, ...rbacParts, ...workloadParts },
})
