import type { PolicyRule, ClusterRole, Role, ClusterRoleBinding, RoleBinding } from 'kubernetes-types/rbac/v1'
import { printAndParseInQuotes, sortGoKeys, isTruthyInGo, coerceToInt } from '../../../text/go/print.ts'
import { isObject, type Json } from '../../../text/json.ts'
import type { PolicyRulesBuilder, TemplateContext, Template } from '../context.ts'
import { emulateUnquotedValue } from './helm-idioms.ts'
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
  whenKubeOvnFeatureEnabled,
  alwaysTrue,
  whenExactlyTrue,
  whenAny,
  whenAll,
  whenTruthy,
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
  buildPolicyRule(coreApiGroup, ['pods/status', 'pods/ephemeralcontainers'], rbacVerbs.patchAndUpdate),
]

// templates/role.yaml, the first rules

const hasPrivateNodes = whenTruthy('privateNodes.enabled')
const privateNodeRules = [
  buildPolicyRule(coreApiGroup, ['secrets', 'configmaps'], rbacVerbs.all),
  buildPolicyRule(coreApiGroup, ['services', 'pods', 'persistentvolumeclaims'], rbacVerbs.getListWatch),
]

/** Core resources: with private nodes, no pods run on the host, so read access is enough for most. */
const chooseCoreRules: PolicyRulesBuilder = (context) =>
  hasPrivateNodes(context) ? privateNodeRules : hostNodeRules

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
  ): PolicyRulesBuilder =>
  (context) => {
    const resources = context.getValue(path)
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
          resources: [printAndParseInQuotes(dot < 0 ? name : name.slice(0, dot))],
          apiGroups: [printAndParseInQuotes(dot < 0 ? '' : name.slice(dot + 1))],
          verbs: [...ruleVerbs],
        }
      })
  }

// templates/role.yaml, the Gateway API

const buildGatewayRule = (resource: string, ruleVerbs: readonly string[] = rbacVerbs.all) =>
  buildPolicyRule('gateway.networking.k8s.io', [resource], ruleVerbs)

const syncsGatewayApi = whenTruthy('sync.toHost.gatewayApi.enabled')
const syncsHttpRoutes = whenTruthy('sync.toHost.gatewayApi.httpRoutes.enabled')
const syncsTlsRoutes = whenTruthy('sync.toHost.gatewayApi.tlsRoutes.enabled')
const syncsBackendTlsPolicies = whenTruthy('sync.toHost.gatewayApi.backendTLSPolicies.enabled')

const needsReferenceGrants = whenAny(
  syncsGatewayApi,
  syncsHttpRoutes,
  syncsTlsRoutes,
  syncsBackendTlsPolicies,
)
const syncsReferenceGrants = whenAny(
  whenAll(needsReferenceGrants, whenTruthy('sync.toHost.namespaces.enabled')),
  whenTruthy('integrations.istio.enabled'),
  whenExactlyTrue('sync.toHost.gatewayApi.referenceGrants.enabled'),
)
const syncedGrantRules = [buildGatewayRule('referencegrants')]
const readOnlyGrantRules = grantRulesWhen(
  needsReferenceGrants,
  buildGatewayRule('referencegrants', rbacVerbs.getListWatch),
)

/** Gateways, routes and policies synced to the host; their status is only read, so no rule includes it. */
const gatewayApiRules = {
  gateways: grantRulesWhen(
    whenAny(syncsGatewayApi, whenTruthy('sync.toHost.gatewayApi.gateways.enabled')),
    buildGatewayRule('gateways'),
  ),
  httpRoutes: grantRulesWhen(whenAny(syncsGatewayApi, syncsHttpRoutes), buildGatewayRule('httproutes')),
  tlsRoutes: grantRulesWhen(syncsTlsRoutes, buildGatewayRule('tlsroutes')),
  backendTlsPolicies: grantRulesWhen(syncsBackendTlsPolicies, buildGatewayRule('backendtlspolicies')),
  /** In single-namespace mode, grants are only checked, never copied to the host. */
  referenceGrants: (context) =>
    syncsReferenceGrants(context) ? syncedGrantRules : readOnlyGrantRules(context),
} satisfies Readonly<Record<string, PolicyRulesBuilder>>

// templates/role.yaml, KubeVirt

const addStatusSubresources = (...resources: readonly string[]): string[] =>
  resources.flatMap((resource) => [resource, `${resource}/status`])

/** Virtual machines, their pools, clones and volumes. */
const kubeVirtRules = grantRulesWhen(
  whenTruthy('integrations.kubeVirt.enabled'),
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

const hasExternalSecrets = whenTruthy('integrations.externalSecrets.enabled')
const hasCertManager = whenTruthy('integrations.certManager.enabled')

/** Resources of other products on the host that the virtual cluster syncs or creates. */
const integrationRules = {
  kubeVirt: kubeVirtRules,
  externalSecrets: grantRulesWhen(
    hasExternalSecrets,
    buildPolicyRule('external-secrets.io', ['externalsecrets'], rbacVerbs.all),
  ),
  secretStores: grantRulesWhen(
    whenAll(hasExternalSecrets, whenTruthy('integrations.externalSecrets.sync.toHost.stores.enabled')),
    buildPolicyRule('external-secrets.io', ['secretstores'], rbacVerbs.all),
  ),
  certificates: grantRulesWhen(
    whenAll(hasCertManager, whenTruthy('integrations.certManager.sync.toHost.certificates.enabled')),
    buildPolicyRule('cert-manager.io', ['certificates'], rbacVerbs.all),
  ),
  issuers: grantRulesWhen(
    whenAll(hasCertManager, whenTruthy('integrations.certManager.sync.toHost.issuers.enabled')),
    buildPolicyRule('cert-manager.io', ['issuers'], rbacVerbs.all),
  ),
  istio: grantRulesWhen(
    whenTruthy('integrations.istio.enabled'),
    buildPolicyRule(
      'networking.istio.io',
      ['destinationrules', 'gateways', 'serviceentries', 'virtualservices'],
      rbacVerbs.all,
    ),
  ),
} satisfies Readonly<Record<string, PolicyRulesBuilder>>

const readKey = (node: Json | undefined, key: string): Json | undefined =>
  isObject(node) ? node[key] : undefined

/** Rules for plugins: first those of the legacy `plugin` map, then those of `plugins`, each by key. */
export const createPluginRules =
  (kind: 'role' | 'clusterRole'): PolicyRulesBuilder =>
  (context) =>
    ['plugin', 'plugins'].flatMap((section) => {
      const plugins = context.getValue(section)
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
  sources: Readonly<Record<string, PolicyRulesBuilder>>,
): PolicyRule[] {
  const overwriteRules = context.getValue(overwritePath)
  if (isTruthyInGo(overwriteRules)) return [...renderUserRules(overwriteRules)]
  return Object.values(sources).flatMap((source) => source(context))
}

// templates/role.yaml, the rules

const manageVerbs = [...rbacVerbs.getListWatch, 'create', 'update', 'patch', 'delete']
const eventVerbs = ['create', 'get', 'list', 'watch']
const grantIfSynced = (name: string, apiGroup: string): PolicyRulesBuilder =>
  grantRulesWhen(
    whenTruthy(`sync.toHost.${name}.enabled`),
    buildPolicyRule(apiGroup, [name.toLowerCase()], rbacVerbs.all),
  )

/** The control plane's rules in its own namespace, by feature. */
export const roleRules: Readonly<Record<string, PolicyRulesBuilder>> = {
  core: chooseCoreRules,
  // The chart grants this from Kubernetes 1.35 on.
  podsResize: grantRulesWhen(
    ({ kubeVersion }) => coerceToInt(kubeVersion.minor) >= 35,
    buildPolicyRule(coreApiGroup, ['pods/resize'], rbacVerbs.patchAndUpdate),
  ),
  workloads: (context) => [
    buildPolicyRule(
      'apps',
      ['statefulsets', 'replicasets', 'deployments'],
      [
        ...rbacVerbs.getListWatch,
        ...(hasOldBehaviour(context, 'read-only-workloads') ? [] : rbacVerbs.patchAndUpdate),
      ],
    ),
  ],
  endpointsAndLogs: grantRulesWhen(
    alwaysTrue,
    buildPolicyRule(coreApiGroup, ['endpoints', 'pods/log'], rbacVerbs.getListWatch),
  ),
  events: grantRulesWhen(
    alwaysTrue,
    buildPolicyRule(coreApiGroup, ['events'], eventVerbs),
    buildPolicyRule('events.k8s.io', ['events'], eventVerbs),
  ),
  endpoints: grantRulesWhen(
    whenTruthy('sync.toHost.endpoints.enabled'),
    buildPolicyRule(coreApiGroup, ['endpoints'], ['create', 'delete', ...rbacVerbs.patchAndUpdate]),
  ),
  endpointSlices: grantRulesWhen(
    whenTruthy('sync.toHost.endpointSlices.enabled'),
    buildPolicyRule(
      'discovery.k8s.io',
      ['endpointslices'],
      ['create', 'list', 'get', 'delete', ...rbacVerbs.patchAndUpdate, 'watch'],
    ),
  ),
  leases: grantRulesWhen(alwaysTrue, buildPolicyRule('coordination.k8s.io', ['leases'], rbacVerbs.all)),
  podMetrics: grantRulesWhen(
    whenAll(whenTruthy('integrations.metricsServer.enabled'), whenTruthy('integrations.metricsServer.pods')),
    buildPolicyRule('metrics.k8s.io', ['pods'], ['get', 'list']),
  ),
  ingresses: grantIfSynced('ingresses', 'networking.k8s.io'),
  ...gatewayApiRules,
  networkPolicies: grantIfSynced('networkPolicies', 'networking.k8s.io'),
  ...snapshotRoleRules,
  resourceClaims: grantRulesWhen(
    whenTruthy('sync.toHost.resourceClaims.enabled'),
    buildPolicyRule('resource.k8s.io', ['resourceclaims'], rbacVerbs.all),
    buildPolicyRule('resource.k8s.io', ['resourceclaims/status'], rbacVerbs.patchAndUpdate),
  ),
  resourceClaimTemplates: grantIfSynced('resourceClaimTemplates', 'resource.k8s.io'),
  serviceAccounts: grantIfSynced('serviceAccounts', coreApiGroup),
  podDisruptionBudgets: grantIfSynced('podDisruptionBudgets', 'policy'),
  ...integrationRules,
  nodeMonitors: grantRulesWhen(
    whenTruthy('experimental.nodeMonitors'),
    buildPolicyRule('monitoring.coreos.com', ['servicemonitors'], rbacVerbs.all),
  ),
  kubeOvn: grantRulesWhen(
    whenKubeOvnFeatureEnabled(),
    buildPolicyRule(coreApiGroup, ['services'], manageVerbs),
    buildPolicyRule('discovery.k8s.io', ['endpointslices'], [...manageVerbs, 'deletecollection']),
  ),
  // _rbac.tpl, vcluster.rbac.kubeVirtCSIRoleRules
  kubeVirtStorage: grantRulesWhen(
    whenTruthy('deploy.csi.kubeVirt.enabled'),
    buildPolicyRule(
      coreApiGroup,
      ['persistentvolumeclaims'],
      ['create', 'delete', ...rbacVerbs.getListWatch],
    ),
    buildPolicyRule('cdi.kubevirt.io', ['datavolumes'], ['create', 'delete', ...rbacVerbs.getListWatch]),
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
  if (!isTruthyInGo(context.getValue('rbac.role.enabled'))) return []
  const isClusterWide = context.versionSpecific.spansNamespaces(context)
  const object = {
    kind: isClusterWide ? 'ClusterRole' : 'Role',
    apiVersion: 'rbac.authorization.k8s.io/v1',
    metadata: isClusterWide
      ? buildRbacMetadata(context, rbacNames.multiNamespaceRole(context))
      : buildRbacMetadata(context, `vc-${context.release.name}`, context.release.namespace),
    rules: collectPolicyRules(context, 'rbac.role.overwriteRules', context.versionSpecific.roleRules),
  } satisfies Role | ClusterRole
  return [object]
}

// templates/rolebinding.yaml

/** Binds the Role, or the ClusterRole that replaces it, to the control plane. */
export const roleBindingTemplate: Template = (context) => {
  if (!isTruthyInGo(context.getValue('rbac.role.enabled'))) return []
  const isClusterWide = context.versionSpecific.spansNamespaces(context)
  const name = isClusterWide ? rbacNames.multiNamespaceRole(context) : `vc-${context.release.name}`
  const object = {
    kind: isClusterWide ? 'ClusterRoleBinding' : 'RoleBinding',
    apiVersion: 'rbac.authorization.k8s.io/v1',
    metadata: buildRbacMetadata(context, name, isClusterWide ? undefined : context.release.namespace),
    subjects: [buildControlPlaneSubject(context)],
    roleRef: {
      kind: isClusterWide ? 'ClusterRole' : 'Role',
      name: emulateUnquotedValue(name),
      apiGroup: 'rbac.authorization.k8s.io',
    },
  } satisfies RoleBinding | ClusterRoleBinding
  return [object]
}
