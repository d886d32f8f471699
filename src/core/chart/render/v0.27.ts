import { isTruthyInGo } from '../../text/go/print.ts'
import { isObject } from '../../text/json.ts'
import {
  type NetworkParts,
  type PolicyRulesBuilder,
  type RbacParts,
  type WorkloadParts,
  type Template,
  deriveOlderChart,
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
import { whenTruthy, whenAny } from './templates/conditions.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.27, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature, and `after` inserts one.
// `clusterRoleTriggers` are the conditions under which the chart creates a ClusterRole.

// With a headless isolated control plane, the control plane's pods run in another cluster.
const networkParts = {
  deploysControlPlanePods: (context) =>
    !isTruthyInGo(context.getValue('experimental.isolatedControlPlane.headless')),
} satisfies Partial<NetworkParts>

// templates/_rbac.tpl, vcluster.generic.roleExtraRules and clusterRoleExtraRules

/** Returns the extra rules that the user has configured for generic sync. */
const createGenericSyncRules =
  (kind: 'role' | 'clusterRole'): PolicyRulesBuilder =>
  (context) => {
    const section = context.getValue(`experimental.genericSync.${kind}`)
    return isObject(section) ? renderUserRules(section['extraRules']) : []
  }

// The roles have rules for generic sync and for the isolated control plane.

const isIsolated = whenTruthy('experimental.isolatedControlPlane.enabled')
const genericClusterRules = createGenericSyncRules('clusterRole')

const rbacParts = {
  roleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.roleRules, {
    endpoints: grantRulesWhen(
      whenAny(
        whenTruthy('sync.toHost.endpoints.enabled'),
        whenTruthy('experimental.isolatedControlPlane.headless'),
      ),
      buildPolicyRule(coreApiGroup, ['endpoints'], ['create', 'delete', ...rbacVerbs.patchAndUpdate]),
    ),
    genericSync: { after: 'plugins', add: createGenericSyncRules('role') },
  }),
  clusterRoleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.clusterRoleRules, {
    isolatedNodes: {
      after: 'nodes',
      add: grantRulesWhen(isIsolated, buildPolicyRule(coreApiGroup, ['nodes'], rbacVerbs.getWatchList)),
    },
    genericSync: { after: 'plugins', add: genericClusterRules },
  }),
  conditionsNeedingClusterRole: replaceRemoveOrInsertEntries(
    newer.versionSpecific.conditionsNeedingClusterRole,
    {
      genericSync: { after: 'plugins', add: (context) => genericClusterRules(context).length > 0 },
      isolatedControlPlane: { after: 'storageClassesToHost', add: isIsolated },
    },
  ),
} satisfies Partial<RbacParts>

// templates/statefulset.yaml, etcd-statefulset.yaml
const workloadParts = {
  computeConfigHash: ({ values, encodings }) => encodings.sha256(encodings.base64(renderConfigYaml(values))),
  etcdProbePaths: { liveness: '/health', startup: '/health' },
} satisfies Partial<WorkloadParts>

/**
 * Wraps a template so that it renders nothing if the control plane runs elsewhere
 * (`experimental.isolatedControlPlane.headless`).
 */
const skipIfHeadless =
  (template: Template): Template =>
  (context) =>
    isTruthyInGo(context.getValue('experimental.isolatedControlPlane.headless')) ? [] : template(context)

// templates/statefulset.yaml validates the values even if the control plane runs elsewhere.

const controlPlaneUnlessHeadless = skipIfHeadless(controlPlaneTemplate)

const checkedStatefulSet: Template = (context) => {
  for (const check of context.versionSpecific.valueValidators) check(context)
  return controlPlaneUnlessHeadless(context)
}

/** Chart 0.27, as changes to 0.28. */
export const chart = deriveOlderChart(newer, {
  templates: {
    'etcd-headless-service.yaml': skipIfHeadless(etcdHeadlessServiceTemplate),
    'etcd-service.yaml': skipIfHeadless(etcdServiceTemplate),
    'etcd-statefulset.yaml': skipIfHeadless(etcdStatefulSetTemplate),
    'headless-service.yaml': skipIfHeadless(headlessServiceTemplate),
    'statefulset.yaml': checkedStatefulSet,
  },
  versionSpecific: { ...networkParts, ...rbacParts, ...workloadParts },
})
