import type { PolicyRule, ClusterRole, Role, ClusterRoleBinding, RoleBinding } from 'kubernetes-types/rbac/v1'
import { printDoubleQuoted, sortGoKeys, isTruthyInGo, toInt } from '../../../text/go/print.ts'
import { isObject, type Json } from '../../../text/json.ts'
import type { RuleSource, TemplateContext, Template } from '../context.ts'
import { renderUnquoted } from './raw.ts'
import {
  buildPolicyRule,
  coreApiGroup,
  rbacVerbs,
  grantRulesWhen,
  renderUserRules,
  createExtraRuleSource,
  buildRbacMetadata,
  rbacNames,
  buildControlPlaneSubject,
} from './rbac.ts'
import { snapshotRoleRules } from './volume-snapshots.ts'
import { hasOldBehaviour } from '../../facts/old-behaviours.ts'
import {
  whenKubeOvnEnabled,
  unconditional,
  whenExactlyTrue,
  whenAny,
  whenAll,
  whenEnabled,
} from './conditions.ts'

// The control plane's Role and RoleBinding, ported from the chart's templates to TypeScript. The table
// `roleRules` maps each feature to the RBAC rules that it needs. The ClusterRole reuses the helpers for
// plugins and custom resources.

// templates/role.yaml, the first rules without private nodes

const podResources = ['pods', 'pods/attach', 'pods/portforward', 'pods/exec']

/** Core resources if pods run on nodes of the host. */
export const hostNodeRules = [
  buildPolicyRule(
    coreApiGroup,
    ['configmaps', 'secrets', 'services', ...podResources, 'persistentvolumeclaims'],
    rbacVerbs.all,
  ),
  buildPolicyRule(coreApiGroup, ['pods/status', 'pods/ephemeralcontainers'], rbacVerbs.change),
]

// templates/role.yaml, the first rules

const hasPrivateNodes = whenEnabled('privateNodes.enabled')
const privateNodeRules = [
  buildPolicyRule(coreApiGroup, ['secrets', 'configmaps'], rbacVerbs.all),
  buildPolicyRule(coreApiGroup, ['services', 'pods', 'persistentvolumeclaims'], rbacVerbs.read),
]

/** Core resources: with private nodes, no pods run on the host, so read access is enough for most. */
const chooseCoreRules: RuleSource = (context) => (hasPrivateNodes(context) ? privateNodeRules : hostNodeRules)

/**
 * Creates a rule for each synced custom resource. Its key is `<plural>.<group>`, split at the first dot;
 * without a dot, the group is empty. `getResourceName` returns the relevant part of the key, by default
 * everything before `/<version>`.
 */
export const createCustomResourceRules =
  (
    path: string,
    ruleVerbs: readonly string[],
    getResourceName: (key: string) => string = (key) => key.split('/', 1)[0] ?? '',
  ): RuleSource =>
  (context) => {
    const resources = context.value(path)
    if (!isObject(resources)) return []
    return sortGoKeys(resources)
      .filter((key) => {
        const resource = resources[key]
        return isObject(resource) && isTruthyInGo(resource['enabled'])
      })
      .map((key) => {
        const name = getResourceName(key)
        const dot = name.indexOf('.')
        return {
          resources: [printDoubleQuoted(dot < 0 ? name : name.slice(0, dot))],
          apiGroups: [printDoubleQuoted(dot < 0 ? '' : name.slice(dot + 1))],
          verbs: [...ruleVerbs],
        }
      })
  }

// templates/role.yaml, the Gateway API

const buildGatewayRule = (resource: string, ruleVerbs: readonly string[] = rbacVerbs.all) =>
  buildPolicyRule('gateway.networking.k8s.io', [resource], ruleVerbs)

const syncsGatewayApi = whenEnabled('sync.toHost.gatewayApi.enabled')
const syncsHttpRoutes = whenEnabled('sync.toHost.gatewayApi.httpRoutes.enabled')
const syncsTlsRoutes = whenEnabled('sync.toHost.gatewayApi.tlsRoutes.enabled')
const syncsBackendTlsPolicies = whenEnabled('sync.toHost.gatewayApi.backendTLSPolicies.enabled')

const needsReferenceGrants = whenAny(
  syncsGatewayApi,
  syncsHttpRoutes,
  syncsTlsRoutes,
  syncsBackendTlsPolicies,
)
const syncsReferenceGrants = whenAny(
  whenAll(needsReferenceGrants, whenEnabled('sync.toHost.namespaces.enabled')),
  whenEnabled('integrations.istio.enabled'),
  whenExactlyTrue('sync.toHost.gatewayApi.referenceGrants.enabled'),
)
const syncedGrantRules = [buildGatewayRule('referencegrants')]
const readOnlyGrantRules = grantRulesWhen(
  needsReferenceGrants,
  buildGatewayRule('referencegrants', rbacVerbs.read),
)

/** Gateways, routes and policies synced to the host; their status is only read, so no rule includes it. */
const gatewayApiRules = {
  gateways: grantRulesWhen(
    whenAny(syncsGatewayApi, whenEnabled('sync.toHost.gatewayApi.gateways.enabled')),
    buildGatewayRule('gateways'),
  ),
  httpRoutes: grantRulesWhen(whenAny(syncsGatewayApi, syncsHttpRoutes), buildGatewayRule('httproutes')),
  tlsRoutes: grantRulesWhen(syncsTlsRoutes, buildGatewayRule('tlsroutes')),
  backendTlsPolicies: grantRulesWhen(syncsBackendTlsPolicies, buildGatewayRule('backendtlspolicies')),
  /** In single-namespace mode, grants are only checked, never copied to the host. */
  referenceGrants: (context) =>
    syncsReferenceGrants(context) ? syncedGrantRules : readOnlyGrantRules(context),
} satisfies Readonly<Record<string, RuleSource>>

// templates/role.yaml, KubeVirt

const addStatusSubresources = (...resources: readonly string[]): string[] =>
  resources.flatMap((resource) => [resource, `${resource}/status`])

/** Virtual machines, their pools, clones and volumes. */
const kubeVirtRules = grantRulesWhen(
  whenEnabled('integrations.kubeVirt.enabled'),
  buildPolicyRule('subresources.kubevirt.io', ['*'], rbacVerbs.all),
  buildPolicyRule('pool.kubevirt.io', addStatusSubresources('virtualmachinepools'), rbacVerbs.all),
  buildPolicyRule('clone.kubevirt.io', addStatusSubresources('virtualmachineclones'), rbacVerbs.all),
  buildPolicyRule('cdi.kubevirt.io', addStatusSubresources('datavolumes'), rbacVerbs.all),
  buildPolicyRule(
    'kubevirt.io',
    addStatusSubresources('virtualmachines', 'virtualmachineinstances', 'virtualmachineinstancemigrations'),
    rbacVerbs.all,
  ),
)

// templates/role.yaml, integrations

const hasExternalSecrets = whenEnabled('integrations.externalSecrets.enabled')
const hasCertManager = whenEnabled('integrations.certManager.enabled')

/** Resources of other products on the host that the virtual cluster syncs or creates. */
const integrationRules = {
  kubeVirt: kubeVirtRules,
  externalSecrets: grantRulesWhen(
    hasExternalSecrets,
    buildPolicyRule('external-secrets.io', ['externalsecrets'], rbacVerbs.all),
  ),
  secretStores: grantRulesWhen(
    whenAll(hasExternalSecrets, whenEnabled('integrations.externalSecrets.sync.toHost.stores.enabled')),
    buildPolicyRule('external-secrets.io', ['secretstores'], rbacVerbs.all),
  ),
  certificates: grantRulesWhen(
    whenAll(hasCertManager, whenEnabled('integrations.certManager.sync.toHost.certificates.enabled')),
    buildPolicyRule('cert-manager.io', ['certificates'], rbacVerbs.all),
  ),
  issuers: grantRulesWhen(
    whenAll(hasCertManager, whenEnabled('integrations.certManager.sync.toHost.issuers.enabled')),
    buildPolicyRule('cert-manager.io', ['issuers'], rbacVerbs.all),
  ),
  istio: grantRulesWhen(
    whenEnabled('integrations.istio.enabled'),
    buildPolicyRule(
      'networking.istio.io',
      ['destinationrules', 'gateways', 'serviceentries', 'virtualservices'],
      rbacVerbs.all,
    ),
  ),
} satisfies Readonly<Record<string, RuleSource>>

const readKey = (node: Json | undefined, key: string): Json | undefined =>
  isObject(node) ? node[key] : undefined

/** Rules for plugins: first those of the legacy `plugin` map, then those of `plugins`, each by key. */
export const createPluginRules =
  (kind: 'role' | 'clusterRole'): RuleSource =>
  (context) =>
    ['plugin', 'plugins'].flatMap((section) => {
      const plugins = context.value(section)
      if (!isObject(plugins)) return []
      return sortGoKeys(plugins).flatMap((name) =>
        renderUserRules(readKey(readKey(readKey(plugins[name], 'rbac'), kind), 'extraRules')),
      )
    })

/**
 * Returns the user's `overwriteRules` at a dotted path if there are any, and otherwise the rules of every
 * feature in order.
 */
export function collectPolicyRules(
  context: TemplateContext,
  overwritePath: string,
  sources: Readonly<Record<string, RuleSource>>,
): PolicyRule[] {
  const overwriteRules = context.value(overwritePath)
  if (isTruthyInGo(overwriteRules)) return [...renderUserRules(overwriteRules)]
  return Object.values(sources).flatMap((source) => source(context))
}

// templates/role.yaml, the rules

const manageVerbs = [...rbacVerbs.read, 'create', 'update', 'patch', 'delete']
const eventVerbs = ['create', 'get', 'list', 'watch']
const grantIfSynced = (name: string, apiGroup: string): RuleSource =>
  grantRulesWhen(
    whenEnabled(`sync.toHost.${name}.enabled`),
    buildPolicyRule(apiGroup, [name.toLowerCase()], rbacVerbs.all),
  )

/** The control plane's rules in its own namespace, by feature. */
export const roleRules: Readonly<Record<string, RuleSource>> = {
  core: chooseCoreRules,
  // The chart grants this from Kubernetes 1.35 on.
  podsResize: grantRulesWhen(
    ({ kubeVersion }) => toInt(kubeVersion.minor) >= 35,
    buildPolicyRule(coreApiGroup, ['pods/resize'], rbacVerbs.change),
  ),
  workloads: (context) => [
    buildPolicyRule(
      'apps',
      ['statefulsets', 'replicasets', 'deployments'],
      [...rbacVerbs.read, ...(hasOldBehaviour(context, 'read-only-workloads') ? [] : rbacVerbs.change)],
    ),
  ],
  endpointsAndLogs: grantRulesWhen(
    unconditional,
    buildPolicyRule(coreApiGroup, ['endpoints', 'pods/log'], rbacVerbs.read),
  ),
  events: grantRulesWhen(
    unconditional,
    buildPolicyRule(coreApiGroup, ['events'], eventVerbs),
    buildPolicyRule('events.k8s.io', ['events'], eventVerbs),
  ),
  endpoints: grantRulesWhen(
    whenEnabled('sync.toHost.endpoints.enabled'),
    buildPolicyRule(coreApiGroup, ['endpoints'], ['create', 'delete', ...rbacVerbs.change]),
  ),
  endpointSlices: grantRulesWhen(
    whenEnabled('sync.toHost.endpointSlices.enabled'),
    buildPolicyRule(
      'discovery.k8s.io',
      ['endpointslices'],
      ['create', 'list', 'get', 'delete', ...rbacVerbs.change, 'watch'],
    ),
  ),
  leases: grantRulesWhen(unconditional, buildPolicyRule('coordination.k8s.io', ['leases'], rbacVerbs.all)),
  podMetrics: grantRulesWhen(
    whenAll(
      whenEnabled('integrations.metricsServer.enabled'),
      whenEnabled('integrations.metricsServer.pods'),
    ),
    buildPolicyRule('metrics.k8s.io', ['pods'], ['get', 'list']),
  ),
  ingresses: grantIfSynced('ingresses', 'networking.k8s.io'),
  ...gatewayApiRules,
  networkPolicies: grantIfSynced('networkPolicies', 'networking.k8s.io'),
  ...snapshotRoleRules,
  resourceClaims: grantRulesWhen(
    whenEnabled('sync.toHost.resourceClaims.enabled'),
    buildPolicyRule('resource.k8s.io', ['resourceclaims'], rbacVerbs.all),
    buildPolicyRule('resource.k8s.io', ['resourceclaims/status'], rbacVerbs.change),
  ),
  resourceClaimTemplates: grantIfSynced('resourceClaimTemplates', 'resource.k8s.io'),
  serviceAccounts: grantIfSynced('serviceAccounts', coreApiGroup),
  podDisruptionBudgets: grantIfSynced('podDisruptionBudgets', 'policy'),
  ...integrationRules,
  nodeMonitors: grantRulesWhen(
    whenEnabled('experimental.nodeMonitors'),
    buildPolicyRule('monitoring.coreos.com', ['servicemonitors'], rbacVerbs.all),
  ),
  kubeOvn: grantRulesWhen(
    whenKubeOvnEnabled(),
    buildPolicyRule(coreApiGroup, ['services'], manageVerbs),
    buildPolicyRule('discovery.k8s.io', ['endpointslices'], [...manageVerbs, 'deletecollection']),
  ),
  // _rbac.tpl, vcluster.rbac.kubeVirtCSIRoleRules
  kubeVirtStorage: grantRulesWhen(
    whenEnabled('deploy.csi.kubeVirt.enabled'),
    buildPolicyRule(coreApiGroup, ['persistentvolumeclaims'], ['create', 'delete', ...rbacVerbs.read]),
    buildPolicyRule('cdi.kubevirt.io', ['datavolumes'], ['create', 'delete', ...rbacVerbs.read]),
    buildPolicyRule('kubevirt.io', ['virtualmachines', 'virtualmachineinstances'], ['get', 'list']),
    buildPolicyRule(
      'subresources.kubevirt.io',
      ['virtualmachines/addvolume', 'virtualmachines/removevolume'],
      ['update'],
    ),
  ),
  customResources: createCustomResourceRules('sync.toHost.customResources', rbacVerbs.all),
  plugins: createPluginRules('role'),
  extra: createExtraRuleSource('rbac.role.extraRules'),
}

// templates/role.yaml

/** The control plane's Role; a ClusterRole if it syncs namespaces to the host. */
export const roleTemplate: Template = (context) => {
  if (!isTruthyInGo(context.value('rbac.role.enabled'))) return []
  const isClusterWide = context.parts.spansNamespaces(context)
  const object = {
    kind: isClusterWide ? 'ClusterRole' : 'Role',
    apiVersion: 'rbac.authorization.k8s.io/v1',
    metadata: isClusterWide
      ? buildRbacMetadata(context, rbacNames.multiNamespaceRole(context))
      : buildRbacMetadata(context, `vc-${context.release.name}`, context.release.namespace),
    rules: collectPolicyRules(context, 'rbac.role.overwriteRules', context.parts.roleRules),
  } satisfies Role | ClusterRole
  return [object]
}

// templates/rolebinding.yaml

/** Binds the Role, or the ClusterRole that replaces it, to the control plane. */
export const roleBindingTemplate: Template = (context) => {
  if (!isTruthyInGo(context.value('rbac.role.enabled'))) return []
  const isClusterWide = context.parts.spansNamespaces(context)
  const name = isClusterWide ? rbacNames.multiNamespaceRole(context) : `vc-${context.release.name}`
  const object = {
    kind: isClusterWide ? 'ClusterRoleBinding' : 'RoleBinding',
    apiVersion: 'rbac.authorization.k8s.io/v1',
    metadata: buildRbacMetadata(context, name, isClusterWide ? undefined : context.release.namespace),
    subjects: [buildControlPlaneSubject(context)],
    roleRef: {
      kind: isClusterWide ? 'ClusterRole' : 'Role',
      name: renderUnquoted(name),
      apiGroup: 'rbac.authorization.k8s.io',
    },
  } satisfies RoleBinding | ClusterRoleBinding
  return [object]
}
