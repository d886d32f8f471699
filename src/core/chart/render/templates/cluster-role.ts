import type { ClusterRole, PolicyRule, ClusterRoleBinding } from 'kubernetes-types/rbac/v1'
import { compareText, isTruthyInGo } from '../../../text/go/print.ts'
import { isObject } from '../../../text/json.ts'
import type { Template, RuleSource, TemplateCondition } from '../context.ts'
import { renderUnquoted } from './raw.ts'
import {
  createsClusterRole,
  buildRbacMetadata,
  rbacNames,
  buildControlPlaneSubject,
  buildPolicyRule,
  coreApiGroup,
  rbacVerbs,
  grantRulesWhen,
  createExtraRuleSource,
} from './rbac.ts'
import { collectPolicyRules, createCustomResourceRules, createPluginRules } from './shared-rules.ts'
import {
  readPersistentVolumesRules,
  syncsSnapshotClasses,
  snapshotClusterRoleRules,
  syncsSnapshotContents,
  needsVolumeSnapshotRules,
} from './volume-snapshots.ts'
import { hasOldBehaviour } from '../../facts/old-behaviours.ts'
import {
  runsVirtualScheduler,
  whenKubeOvnEnabled,
  whenExactlyTrue,
  whenEnabled,
  whenAny,
  whenAll,
} from './conditions.ts'

// The chart's templates for cluster-wide permissions, ported to TypeScript. Each table maps a feature to the
// RBAC rules that it needs. `context.parts` holds the tables of the chart version that is rendered.

// templates/clusterrole.yaml

/** The control plane's cluster-wide permissions on the host. */
export const clusterRoleTemplate: Template = (context) => {
  if (!createsClusterRole(context)) return []
  const rules = collectPolicyRules(context, 'rbac.clusterRole.overwriteRules', context.parts.clusterRoleRules)
  const object = {
    kind: 'ClusterRole',
    apiVersion: 'rbac.authorization.k8s.io/v1',
    metadata: buildRbacMetadata(context, rbacNames.clusterRole(context)),
    // YAML reads an empty `rules:` as null, not as an empty list.
    rules: rules.length > 0 ? rules : null,
  } satisfies Omit<ClusterRole, 'rules'> & { rules: PolicyRule[] | null }
  return [object]
}

// templates/clusterrolebinding.yaml

/** Binds the ClusterRole to the control plane. */
export const clusterRoleBindingTemplate: Template = (context) => {
  if (!createsClusterRole(context)) return []
  const name = rbacNames.clusterRole(context)
  const object = {
    kind: 'ClusterRoleBinding',
    apiVersion: 'rbac.authorization.k8s.io/v1',
    metadata: buildRbacMetadata(context, name),
    subjects: [buildControlPlaneSubject(context)],
    roleRef: { kind: 'ClusterRole', name: renderUnquoted(name), apiGroup: 'rbac.authorization.k8s.io' },
  } satisfies ClusterRoleBinding
  return [object]
}

// templates/platform-rbac.yaml

const apiVersion = 'rbac.authorization.k8s.io/v1'

/** Lets the control plane read the platform key in another namespace. Has no labels and annotations. */
export const platformRbacTemplate: Template = (context) => {
  const { createsRbac, namespace, secretName } = context.parts.platformKey(context)
  if (!createsRbac || namespace === context.release.namespace) return []
  const roleName = rbacNames.platformRole(context)
  return [
    {
      apiVersion,
      kind: 'Role',
      metadata: { name: renderUnquoted(roleName), namespace: renderUnquoted(namespace) },
      rules: [
        { apiGroups: [coreApiGroup], resources: ['secrets'], verbs: ['get'], resourceNames: [secretName] },
      ],
    },
    {
      apiVersion,
      kind: 'RoleBinding',
      metadata: {
        name: renderUnquoted(rbacNames.platformRoleBinding(context)),
        namespace: renderUnquoted(namespace),
      },
      subjects: [
        buildControlPlaneSubject(
          context,
          hasOldBehaviour(context, 'platform-key-binding') ? namespace : context.release.namespace,
        ),
      ],
      roleRef: { kind: 'Role', name: renderUnquoted(roleName), apiGroup: 'rbac.authorization.k8s.io' },
    },
  ]
}

// templates/clusterrole.yaml, integrations

const hasExternalSecrets = whenEnabled('integrations.externalSecrets.enabled')
const hasKubeVirt = whenEnabled('integrations.kubeVirt.enabled')
const hasCertManager = whenEnabled('integrations.certManager.enabled')

/** Cluster-wide read access for integrations. */
const clusterIntegrationRules = {
  nodeMetrics: grantRulesWhen(
    whenAll(
      whenEnabled('integrations.metricsServer.enabled'),
      whenEnabled('integrations.metricsServer.nodes'),
    ),
    buildPolicyRule('metrics.k8s.io', ['nodes'], ['get', 'list']),
  ),
  webhooks: grantRulesWhen(
    whenAny(
      whenAll(hasKubeVirt, whenEnabled('integrations.kubeVirt.webhook.enabled')),
      whenAll(hasExternalSecrets, whenEnabled('integrations.externalSecrets.webhook.enabled')),
    ),
    buildPolicyRule(
      'admissionregistration.k8s.io',
      ['validatingwebhookconfigurations', 'mutatingwebhookconfigurations'],
      rbacVerbs.read,
    ),
  ),
  customResourceDefinitions: grantRulesWhen(
    whenAny(
      hasKubeVirt,
      hasExternalSecrets,
      hasCertManager,
      whenEnabled('sync.toHost.customResources'),
      whenEnabled('sync.fromHost.customResources'),
      whenEnabled('integrations.istio.enabled'),
      whenEnabled('sync.fromHost.gateways.enabled'),
      whenEnabled('sync.fromHost.gatewayClasses.enabled'),
      whenEnabled('sync.toHost.gatewayApi.enabled'),
      whenEnabled('sync.toHost.gatewayApi.gateways.enabled'),
      whenEnabled('sync.toHost.gatewayApi.httpRoutes.enabled'),
      whenEnabled('sync.toHost.gatewayApi.tlsRoutes.enabled'),
      whenEnabled('sync.toHost.gatewayApi.backendTLSPolicies.enabled'),
    ),
    buildPolicyRule('apiextensions.k8s.io', ['customresourcedefinitions'], rbacVerbs.read),
  ),
  clusterSecretStores: grantRulesWhen(
    whenAll(
      hasExternalSecrets,
      whenEnabled('integrations.externalSecrets.sync.fromHost.clusterStores.enabled'),
    ),
    buildPolicyRule('external-secrets.io', ['clustersecretstores'], rbacVerbs.read),
  ),
  clusterIssuers: grantRulesWhen(
    whenAll(hasCertManager, whenEnabled('integrations.certManager.sync.fromHost.clusterIssuers.enabled')),
    buildPolicyRule('cert-manager.io', ['clusterissuers'], rbacVerbs.read),
  ),
} satisfies Readonly<Record<string, RuleSource>>

/** The chart sorts names including their quotes, which affects the order of `a` and `a!`. */
const addQuotes = (text: string): string => `"${text.replace(/["\\]/g, '\\$&')}"`
const sortUnique = (texts: readonly string[]): string[] =>
  [...new Set(texts)].toSorted((a, b) => compareText(addQuotes(a), addQuotes(b)))

/**
 * Grants read access to ConfigMaps or Secrets of the host
 * (`vcluster.rbac.rulesForFromHostSyncerForGivenCoreResource`). A mapping key is `namespace/name`; without a
 * slash, it counts as both. A single `namespace/*` removes the restriction to names everywhere.
 */
const grantHostObjects =
  (kind: 'configMaps' | 'secrets'): RuleSource =>
  (context) => {
    const mappings = context.value(`sync.fromHost.${kind}.mappings.byName`)
    if (!isTruthyInGo(context.value(`sync.fromHost.${kind}.enabled`)) || !isObject(mappings)) return []
    const splitKeys = Object.keys(mappings).map((key) => key.split('/'))
    if (splitKeys.length === 0) return []
    const namespaces = splitKeys.map(([namespace]) => namespace || context.release.namespace)
    const names = splitKeys.map((keyParts) => keyParts.at(-1) ?? '')
    const resource = kind.toLowerCase()
    return [
      {
        apiGroups: [coreApiGroup],
        resources: ['namespaces'],
        resourceNames: sortUnique(namespaces),
        verbs: [...rbacVerbs.read],
      },
      buildPolicyRule(coreApiGroup, [resource], ['list', 'watch']),
      {
        ...buildPolicyRule(coreApiGroup, [resource], ['get']),
        ...(!names.includes('*') && { resourceNames: sortUnique(names) }),
      },
    ]
  }

// templates/clusterrole.yaml, the platform and nodes

const syncsNodes = whenEnabled('sync.fromHost.nodes.enabled')
const readsNodes = whenAny(whenEnabled('pro'), syncsNodes)
const kubeletResources = ['nodes/metrics', 'nodes/stats', 'nodes/proxy']
const hasBroadProxyRights: TemplateCondition = (context) =>
  hasOldBehaviour(context, 'broad-node-proxy-rights')

/** The syncer's access to host nodes, and the resources of vCluster Platform that vCluster Pro needs. */
const nodeRules = {
  pro: grantRulesWhen(
    whenEnabled('pro'),
    {
      apiGroups: ['cluster.loft.sh', 'storage.loft.sh'],
      resources: ['features', 'virtualclusters'],
      verbs: [...rbacVerbs.read],
    },
    buildPolicyRule('management.loft.sh', ['virtualclusterinstances'], ['get']),
  ),
  nodes: (context) => {
    if (!readsNodes(context)) return []
    const resources = [
      'pods',
      'nodes',
      'nodes/status',
      ...(hasBroadProxyRights(context) ? kubeletResources : []),
    ]
    return [buildPolicyRule(coreApiGroup, resources, rbacVerbs.readCluster)]
  },
  nodeProxy: grantRulesWhen(
    whenAll(
      (context) => !hasBroadProxyRights(context),
      syncsNodes,
      whenAny(
        whenEnabled('networking.advanced.proxyKubelets.byIP'),
        whenEnabled('networking.advanced.proxyKubelets.byHostname'),
      ),
    ),
    buildPolicyRule(coreApiGroup, kubeletResources, ['get']),
  ),
  nodeChanges: grantRulesWhen(
    whenAll(syncsNodes, whenEnabled('sync.fromHost.nodes.syncBackChanges')),
    buildPolicyRule(coreApiGroup, ['nodes', 'nodes/status'], ['update', 'patch']),
  ),
} satisfies Readonly<Record<string, RuleSource>>

// templates/clusterrole.yaml, the rules

const storageGroup = 'storage.k8s.io'
const gatewayGroup = 'gateway.networking.k8s.io'
const writeVerbs = ['create', 'delete', ...rbacVerbs.change]
const grantStorageRead = (name: string): RuleSource =>
  grantRulesWhen(
    whenExactlyTrue(`sync.fromHost.${name}.enabled`),
    buildPolicyRule(storageGroup, [name.toLowerCase()], rbacVerbs.readCluster),
  )

/** The control plane's cluster-wide rules, by feature. */
export const clusterRoleRules: Readonly<Record<string, RuleSource>> = {
  ...nodeRules,
  scheduler: grantRulesWhen(
    runsVirtualScheduler,
    buildPolicyRule(
      storageGroup,
      ['storageclasses', 'csinodes', 'csidrivers', 'csistoragecapacities'],
      rbacVerbs.readCluster,
    ),
  ),
  storageClassesFromHost: grantStorageRead('storageClasses'),
  csiNodes: grantStorageRead('csiNodes'),
  csiDrivers: grantStorageRead('csiDrivers'),
  csiStorageCapacities: grantStorageRead('csiStorageCapacities'),
  persistentVolumesRead: readPersistentVolumesRules,
  persistentVolumes: grantRulesWhen(
    whenEnabled('sync.toHost.persistentVolumes.enabled'),
    buildPolicyRule(coreApiGroup, ['persistentvolumes'], [...writeVerbs, 'watch']),
  ),
  ingressClasses: grantRulesWhen(
    whenEnabled('sync.fromHost.ingressClasses.enabled'),
    buildPolicyRule('networking.k8s.io', ['ingressclasses'], rbacVerbs.readCluster),
  ),
  gatewayClasses: grantRulesWhen(
    whenAny(
      whenEnabled('sync.fromHost.gatewayClasses.enabled'),
      whenEnabled('sync.fromHost.gateways.enabled'),
      whenEnabled('sync.toHost.gatewayApi.enabled'),
    ),
    buildPolicyRule(gatewayGroup, ['gatewayclasses'], rbacVerbs.readCluster),
  ),
  gatewaysFromHost: grantRulesWhen(
    whenEnabled('sync.fromHost.gateways.enabled'),
    buildPolicyRule(gatewayGroup, ['gateways'], rbacVerbs.readCluster),
  ),
  runtimeClasses: grantRulesWhen(
    whenEnabled('sync.fromHost.runtimeClasses.enabled'),
    buildPolicyRule('node.k8s.io', ['runtimeclasses'], rbacVerbs.readCluster),
  ),
  storageClassesToHost: grantRulesWhen(
    whenEnabled('sync.toHost.storageClasses.enabled'),
    buildPolicyRule(storageGroup, ['storageclasses'], [...writeVerbs, ...rbacVerbs.readCluster]),
  ),
  priorityClasses: grantRulesWhen(
    whenAny(
      whenEnabled('sync.toHost.priorityClasses.enabled'),
      whenEnabled('sync.fromHost.priorityClasses.enabled'),
    ),
    buildPolicyRule('scheduling.k8s.io', ['priorityclasses'], rbacVerbs.all),
  ),
  deviceClasses: grantRulesWhen(
    whenAny(
      whenEnabled('sync.toHost.resourceClaims.enabled'),
      whenEnabled('sync.toHost.resourceClaimTemplates.enabled'),
      whenEnabled('sync.fromHost.deviceClasses.enabled'),
    ),
    buildPolicyRule('resource.k8s.io', ['deviceclasses'], rbacVerbs.readCluster),
  ),
  ...snapshotClusterRoleRules,
  replicatedServices: grantRulesWhen(
    whenEnabled('networking.replicateServices.fromHost'),
    buildPolicyRule(coreApiGroup, ['services', 'endpoints'], rbacVerbs.readCluster),
  ),
  namespaces: grantRulesWhen(
    whenEnabled('sync.toHost.namespaces.enabled'),
    buildPolicyRule(
      coreApiGroup,
      ['namespaces', 'serviceaccounts'],
      [...writeVerbs, ...rbacVerbs.readCluster],
    ),
  ),
  ...clusterIntegrationRules,
  kubeOvn: grantRulesWhen(
    whenKubeOvnEnabled(),
    buildPolicyRule(
      'kubeovn.io',
      ['ovn-eips', 'router-lb-rules'],
      [...rbacVerbs.read, 'create', 'update', 'patch', 'delete'],
    ),
  ),
  kubeOvnRoutes: grantRulesWhen(
    whenAll(whenKubeOvnEnabled(), whenKubeOvnEnabled('podRoutes')),
    buildPolicyRule('kubeovn.io', ['vpcs'], [...rbacVerbs.read, 'update', 'patch']),
  ),
  configMapsFromHost: grantHostObjects('configMaps'),
  secretsFromHost: grantHostObjects('secrets'),
  customResources: createCustomResourceRules('sync.fromHost.customResources', rbacVerbs.read),
  plugins: createPluginRules('clusterRole'),
  extra: createExtraRuleSource('rbac.clusterRole.extraRules'),
}

// templates/_rbac.tpl, vcluster.createClusterRole

const hasRules =
  (source: RuleSource): TemplateCondition =>
  (context) =>
    source(context).length > 0

/** Features that need cluster-wide permissions, in the chart's order of evaluation. */
export const clusterRoleTriggers: Readonly<Record<string, TemplateCondition>> = {
  overwriteRules: whenEnabled('rbac.clusterRole.overwriteRules'),
  extraRules: hasRules(createExtraRuleSource('rbac.clusterRole.extraRules')),
  plugins: hasRules(createPluginRules('clusterRole')),
  replicatedServices: whenEnabled('networking.replicateServices.fromHost'),
  pro: whenEnabled('pro'),
  storageClassesToHost: whenEnabled('sync.toHost.storageClasses.enabled'),
  persistentVolumes: whenEnabled('sync.toHost.persistentVolumes.enabled'),
  priorityClassesToHost: whenEnabled('sync.toHost.priorityClasses.enabled'),
  resourceClaims: whenEnabled('sync.toHost.resourceClaims.enabled'),
  resourceClaimTemplates: whenEnabled('sync.toHost.resourceClaimTemplates.enabled'),
  priorityClassesFromHost: whenEnabled('sync.fromHost.priorityClasses.enabled'),
  snapshotContents: syncsSnapshotContents,
  snapshotClasses: syncsSnapshotClasses,
  deviceClasses: whenEnabled('sync.fromHost.deviceClasses.enabled'),
  scheduler: whenEnabled('controlPlane.distro.k8s.scheduler.enabled'),
  virtualScheduler: whenEnabled('controlPlane.advanced.virtualScheduler.enabled'),
  hybridScheduling: whenEnabled('sync.toHost.pods.hybridScheduling.enabled'),
  ingressClasses: whenEnabled('sync.fromHost.ingressClasses.enabled'),
  runtimeClasses: whenEnabled('sync.fromHost.runtimeClasses.enabled'),
  storageClassesFromHost: whenExactlyTrue('sync.fromHost.storageClasses.enabled'),
  csiNodes: whenExactlyTrue('sync.fromHost.csiNodes.enabled'),
  csiDrivers: whenExactlyTrue('sync.fromHost.csiDrivers.enabled'),
  csiStorageCapacities: whenExactlyTrue('sync.fromHost.csiStorageCapacities.enabled'),
  nodes: whenEnabled('sync.fromHost.nodes.enabled'),
  customResourcesToHost: whenEnabled('sync.toHost.customResources'),
  customResourcesFromHost: whenEnabled('sync.fromHost.customResources'),
  kubeVirt: whenEnabled('integrations.kubeVirt.enabled'),
  externalSecrets: whenEnabled('integrations.externalSecrets.enabled'),
  clusterIssuers: whenAll(
    whenEnabled('integrations.certManager.enabled'),
    whenEnabled('integrations.certManager.sync.fromHost.clusterIssuers.enabled'),
  ),
  nodeMetrics: whenAll(
    whenEnabled('integrations.metricsServer.enabled'),
    whenEnabled('integrations.metricsServer.nodes'),
  ),
  configMapsFromHost: whenEnabled('sync.fromHost.configMaps.enabled'),
  secretsFromHost: whenEnabled('sync.fromHost.secrets.enabled'),
  istio: whenEnabled('integrations.istio.enabled'),
  namespaces: whenEnabled('sync.toHost.namespaces.enabled'),
  snapshotsVolumes: needsVolumeSnapshotRules,
  gatewayClasses: whenEnabled('sync.fromHost.gatewayClasses.enabled'),
  gatewaysFromHost: whenEnabled('sync.fromHost.gateways.enabled'),
  gatewayApi: whenEnabled('sync.toHost.gatewayApi.enabled'),
  gateways: whenEnabled('sync.toHost.gatewayApi.gateways.enabled'),
  httpRoutes: whenEnabled('sync.toHost.gatewayApi.httpRoutes.enabled'),
  tlsRoutes: whenEnabled('sync.toHost.gatewayApi.tlsRoutes.enabled'),
  backendTlsPolicies: whenEnabled('sync.toHost.gatewayApi.backendTLSPolicies.enabled'),
  kubeOvn: whenKubeOvnEnabled(),
}
