import type { ClusterRole, PolicyRule, ClusterRoleBinding } from 'kubernetes-types/rbac/v1'
import { compareUtf8Bytes, isTruthyInGo } from '../../../text/go/print.ts'
import { isObject } from '../../../text/json.ts'
import type { Template, PolicyRulesBuilder, TemplateCondition } from '../context.ts'
import { emulateUnquotedValue } from './helm-idioms.ts'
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
  whenKubeOvnFeatureEnabled,
  whenExactlyTrue,
  whenTruthy,
  whenAny,
  whenAll,
} from './conditions.ts'

// The chart's templates for cluster-wide permissions, ported to TypeScript. Each table maps a feature to the
// RBAC rules that it needs. `context.parts` holds the tables of the chart version that is rendered.

// templates/clusterrole.yaml

/** The control plane's cluster-wide permissions on the host. */
export const clusterRoleTemplate: Template = (context) => {
  if (!createsClusterRole(context)) return []
  const rules = collectPolicyRules(
    context,
    'rbac.clusterRole.overwriteRules',
    context.versionSpecific.clusterRoleRules,
  )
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
    roleRef: { kind: 'ClusterRole', name: emulateUnquotedValue(name), apiGroup: 'rbac.authorization.k8s.io' },
  } satisfies ClusterRoleBinding
  return [object]
}

// templates/platform-rbac.yaml

const apiVersion = 'rbac.authorization.k8s.io/v1'

/** Lets the control plane read the platform key in another namespace. Has no labels and annotations. */
export const platformRbacTemplate: Template = (context) => {
  const { createsRbac, namespace, secretName } = context.versionSpecific.readPlatformKeyLocation(context)
  if (!createsRbac || namespace === context.release.namespace) return []
  const roleName = rbacNames.platformRole(context)
  return [
    {
      apiVersion,
      kind: 'Role',
      metadata: { name: emulateUnquotedValue(roleName), namespace: emulateUnquotedValue(namespace) },
      rules: [
        { apiGroups: [coreApiGroup], resources: ['secrets'], verbs: ['get'], resourceNames: [secretName] },
      ],
    },
    {
      apiVersion,
      kind: 'RoleBinding',
      metadata: {
        name: emulateUnquotedValue(rbacNames.platformRoleBinding(context)),
        namespace: emulateUnquotedValue(namespace),
      },
      subjects: [
        buildControlPlaneSubject(
          context,
          hasOldBehaviour(context, 'platform-key-binding') ? namespace : context.release.namespace,
        ),
      ],
      roleRef: { kind: 'Role', name: emulateUnquotedValue(roleName), apiGroup: 'rbac.authorization.k8s.io' },
    },
  ]
}

// templates/clusterrole.yaml, integrations

const hasExternalSecrets = whenTruthy('integrations.externalSecrets.enabled')
const hasKubeVirt = whenTruthy('integrations.kubeVirt.enabled')
const hasCertManager = whenTruthy('integrations.certManager.enabled')

/** Cluster-wide read access for integrations. */
const clusterIntegrationRules = {
  nodeMetrics: grantRulesWhen(
    whenAll(whenTruthy('integrations.metricsServer.enabled'), whenTruthy('integrations.metricsServer.nodes')),
    buildPolicyRule('metrics.k8s.io', ['nodes'], ['get', 'list']),
  ),
  webhooks: grantRulesWhen(
    whenAny(
      whenAll(hasKubeVirt, whenTruthy('integrations.kubeVirt.webhook.enabled')),
      whenAll(hasExternalSecrets, whenTruthy('integrations.externalSecrets.webhook.enabled')),
    ),
    buildPolicyRule(
      'admissionregistration.k8s.io',
      ['validatingwebhookconfigurations', 'mutatingwebhookconfigurations'],
      rbacVerbs.getListWatch,
    ),
  ),
  customResourceDefinitions: grantRulesWhen(
    whenAny(
      hasKubeVirt,
      hasExternalSecrets,
      hasCertManager,
      whenTruthy('sync.toHost.customResources'),
      whenTruthy('sync.fromHost.customResources'),
      whenTruthy('integrations.istio.enabled'),
      whenTruthy('sync.fromHost.gateways.enabled'),
      whenTruthy('sync.fromHost.gatewayClasses.enabled'),
      whenTruthy('sync.toHost.gatewayApi.enabled'),
      whenTruthy('sync.toHost.gatewayApi.gateways.enabled'),
      whenTruthy('sync.toHost.gatewayApi.httpRoutes.enabled'),
      whenTruthy('sync.toHost.gatewayApi.tlsRoutes.enabled'),
      whenTruthy('sync.toHost.gatewayApi.backendTLSPolicies.enabled'),
    ),
    buildPolicyRule('apiextensions.k8s.io', ['customresourcedefinitions'], rbacVerbs.getListWatch),
  ),
  clusterSecretStores: grantRulesWhen(
    whenAll(
      hasExternalSecrets,
      whenTruthy('integrations.externalSecrets.sync.fromHost.clusterStores.enabled'),
    ),
    buildPolicyRule('external-secrets.io', ['clustersecretstores'], rbacVerbs.getListWatch),
  ),
  clusterIssuers: grantRulesWhen(
    whenAll(hasCertManager, whenTruthy('integrations.certManager.sync.fromHost.clusterIssuers.enabled')),
    buildPolicyRule('cert-manager.io', ['clusterissuers'], rbacVerbs.getListWatch),
  ),
} satisfies Readonly<Record<string, PolicyRulesBuilder>>

/** The chart sorts names including their quotes, which affects the order of `a` and `a!`. */
const addQuotes = (text: string): string => `"${text.replace(/["\\]/g, '\\$&')}"`
const sortUnique = (texts: readonly string[]): string[] =>
  [...new Set(texts)].toSorted((a, b) => compareUtf8Bytes(addQuotes(a), addQuotes(b)))

/**
 * Grants read access to ConfigMaps or Secrets of the host
 * (`vcluster.rbac.rulesForFromHostSyncerForGivenCoreResource`). A mapping key is `namespace/name`; without a
 * slash, it counts as both. A single `namespace/*` removes the restriction to names everywhere.
 */
const grantHostObjects =
  (kind: 'configMaps' | 'secrets'): PolicyRulesBuilder =>
  (context) => {
    const mappings = context.getValue(`sync.fromHost.${kind}.mappings.byName`)
    if (!isTruthyInGo(context.getValue(`sync.fromHost.${kind}.enabled`)) || !isObject(mappings)) return []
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
        verbs: [...rbacVerbs.getListWatch],
      },
      buildPolicyRule(coreApiGroup, [resource], ['list', 'watch']),
      {
        ...buildPolicyRule(coreApiGroup, [resource], ['get']),
        ...(!names.includes('*') && { resourceNames: sortUnique(names) }),
      },
    ]
  }

// templates/clusterrole.yaml, the platform and nodes

const syncsNodes = whenTruthy('sync.fromHost.nodes.enabled')
const readsNodes = whenAny(whenTruthy('pro'), syncsNodes)
const kubeletResources = ['nodes/metrics', 'nodes/stats', 'nodes/proxy']
const hasBroadProxyRights: TemplateCondition = (context) =>
  hasOldBehaviour(context, 'broad-node-proxy-rights')

/** The syncer's access to host nodes, and the resources of vCluster Platform that vCluster Pro needs. */
const nodeRules = {
  pro: grantRulesWhen(
    whenTruthy('pro'),
    {
      apiGroups: ['cluster.loft.sh', 'storage.loft.sh'],
      resources: ['features', 'virtualclusters'],
      verbs: [...rbacVerbs.getListWatch],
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
    return [buildPolicyRule(coreApiGroup, resources, rbacVerbs.getWatchList)]
  },
  nodeProxy: grantRulesWhen(
    whenAll(
      (context) => !hasBroadProxyRights(context),
      syncsNodes,
      whenAny(
        whenTruthy('networking.advanced.proxyKubelets.byIP'),
        whenTruthy('networking.advanced.proxyKubelets.byHostname'),
      ),
    ),
    buildPolicyRule(coreApiGroup, kubeletResources, ['get']),
  ),
  nodeChanges: grantRulesWhen(
    whenAll(syncsNodes, whenTruthy('sync.fromHost.nodes.syncBackChanges')),
    buildPolicyRule(coreApiGroup, ['nodes', 'nodes/status'], ['update', 'patch']),
  ),
} satisfies Readonly<Record<string, PolicyRulesBuilder>>

// templates/clusterrole.yaml, the rules

const storageGroup = 'storage.k8s.io'
const gatewayGroup = 'gateway.networking.k8s.io'
const writeVerbs = ['create', 'delete', ...rbacVerbs.patchAndUpdate]
const grantStorageRead = (name: string): PolicyRulesBuilder =>
  grantRulesWhen(
    whenExactlyTrue(`sync.fromHost.${name}.enabled`),
    buildPolicyRule(storageGroup, [name.toLowerCase()], rbacVerbs.getWatchList),
  )

/** The control plane's cluster-wide rules, by feature. */
export const clusterRoleRules: Readonly<Record<string, PolicyRulesBuilder>> = {
  ...nodeRules,
  scheduler: grantRulesWhen(
    runsVirtualScheduler,
    buildPolicyRule(
      storageGroup,
      ['storageclasses', 'csinodes', 'csidrivers', 'csistoragecapacities'],
      rbacVerbs.getWatchList,
    ),
  ),
  storageClassesFromHost: grantStorageRead('storageClasses'),
  csiNodes: grantStorageRead('csiNodes'),
  csiDrivers: grantStorageRead('csiDrivers'),
  csiStorageCapacities: grantStorageRead('csiStorageCapacities'),
  persistentVolumesRead: readPersistentVolumesRules,
  persistentVolumes: grantRulesWhen(
    whenTruthy('sync.toHost.persistentVolumes.enabled'),
    buildPolicyRule(coreApiGroup, ['persistentvolumes'], [...writeVerbs, 'watch']),
  ),
  ingressClasses: grantRulesWhen(
    whenTruthy('sync.fromHost.ingressClasses.enabled'),
    buildPolicyRule('networking.k8s.io', ['ingressclasses'], rbacVerbs.getWatchList),
  ),
  gatewayClasses: grantRulesWhen(
    whenAny(
      whenTruthy('sync.fromHost.gatewayClasses.enabled'),
      whenTruthy('sync.fromHost.gateways.enabled'),
      whenTruthy('sync.toHost.gatewayApi.enabled'),
    ),
    buildPolicyRule(gatewayGroup, ['gatewayclasses'], rbacVerbs.getWatchList),
  ),
  gatewaysFromHost: grantRulesWhen(
    whenTruthy('sync.fromHost.gateways.enabled'),
    buildPolicyRule(gatewayGroup, ['gateways'], rbacVerbs.getWatchList),
  ),
  runtimeClasses: grantRulesWhen(
    whenTruthy('sync.fromHost.runtimeClasses.enabled'),
    buildPolicyRule('node.k8s.io', ['runtimeclasses'], rbacVerbs.getWatchList),
  ),
  storageClassesToHost: grantRulesWhen(
    whenTruthy('sync.toHost.storageClasses.enabled'),
    buildPolicyRule(storageGroup, ['storageclasses'], [...writeVerbs, ...rbacVerbs.getWatchList]),
  ),
  priorityClasses: grantRulesWhen(
    whenAny(
      whenTruthy('sync.toHost.priorityClasses.enabled'),
      whenTruthy('sync.fromHost.priorityClasses.enabled'),
    ),
    buildPolicyRule('scheduling.k8s.io', ['priorityclasses'], rbacVerbs.all),
  ),
  deviceClasses: grantRulesWhen(
    whenAny(
      whenTruthy('sync.toHost.resourceClaims.enabled'),
      whenTruthy('sync.toHost.resourceClaimTemplates.enabled'),
      whenTruthy('sync.fromHost.deviceClasses.enabled'),
    ),
    buildPolicyRule('resource.k8s.io', ['deviceclasses'], rbacVerbs.getWatchList),
  ),
  ...snapshotClusterRoleRules,
  replicatedServices: grantRulesWhen(
    whenTruthy('networking.replicateServices.fromHost'),
    buildPolicyRule(coreApiGroup, ['services', 'endpoints'], rbacVerbs.getWatchList),
  ),
  namespaces: grantRulesWhen(
    whenTruthy('sync.toHost.namespaces.enabled'),
    buildPolicyRule(
      coreApiGroup,
      ['namespaces', 'serviceaccounts'],
      [...writeVerbs, ...rbacVerbs.getWatchList],
    ),
  ),
  ...clusterIntegrationRules,
  kubeOvn: grantRulesWhen(
    whenKubeOvnFeatureEnabled(),
    buildPolicyRule(
      'kubeovn.io',
      ['ovn-eips', 'router-lb-rules'],
      [...rbacVerbs.getListWatch, 'create', 'update', 'patch', 'delete'],
    ),
  ),
  kubeOvnRoutes: grantRulesWhen(
    whenAll(whenKubeOvnFeatureEnabled(), whenKubeOvnFeatureEnabled('podRoutes')),
    buildPolicyRule('kubeovn.io', ['vpcs'], [...rbacVerbs.getListWatch, 'update', 'patch']),
  ),
  configMapsFromHost: grantHostObjects('configMaps'),
  secretsFromHost: grantHostObjects('secrets'),
  customResources: createCustomResourceRules('sync.fromHost.customResources', rbacVerbs.getListWatch),
  plugins: createPluginRules('clusterRole'),
  extra: createExtraRuleSource('rbac.clusterRole.extraRules'),
}

// templates/_rbac.tpl, vcluster.createClusterRole

const hasRules =
  (source: PolicyRulesBuilder): TemplateCondition =>
  (context) =>
    source(context).length > 0

/** Features that need cluster-wide permissions, in the chart's order of evaluation. */
export const clusterRoleTriggers: Readonly<Record<string, TemplateCondition>> = {
  overwriteRules: whenTruthy('rbac.clusterRole.overwriteRules'),
  extraRules: hasRules(createExtraRuleSource('rbac.clusterRole.extraRules')),
  plugins: hasRules(createPluginRules('clusterRole')),
  replicatedServices: whenTruthy('networking.replicateServices.fromHost'),
  pro: whenTruthy('pro'),
  storageClassesToHost: whenTruthy('sync.toHost.storageClasses.enabled'),
  persistentVolumes: whenTruthy('sync.toHost.persistentVolumes.enabled'),
  priorityClassesToHost: whenTruthy('sync.toHost.priorityClasses.enabled'),
  resourceClaims: whenTruthy('sync.toHost.resourceClaims.enabled'),
  resourceClaimTemplates: whenTruthy('sync.toHost.resourceClaimTemplates.enabled'),
  priorityClassesFromHost: whenTruthy('sync.fromHost.priorityClasses.enabled'),
  snapshotContents: syncsSnapshotContents,
  snapshotClasses: syncsSnapshotClasses,
  deviceClasses: whenTruthy('sync.fromHost.deviceClasses.enabled'),
  scheduler: whenTruthy('controlPlane.distro.k8s.scheduler.enabled'),
  virtualScheduler: whenTruthy('controlPlane.advanced.virtualScheduler.enabled'),
  hybridScheduling: whenTruthy('sync.toHost.pods.hybridScheduling.enabled'),
  ingressClasses: whenTruthy('sync.fromHost.ingressClasses.enabled'),
  runtimeClasses: whenTruthy('sync.fromHost.runtimeClasses.enabled'),
  storageClassesFromHost: whenExactlyTrue('sync.fromHost.storageClasses.enabled'),
  csiNodes: whenExactlyTrue('sync.fromHost.csiNodes.enabled'),
  csiDrivers: whenExactlyTrue('sync.fromHost.csiDrivers.enabled'),
  csiStorageCapacities: whenExactlyTrue('sync.fromHost.csiStorageCapacities.enabled'),
  nodes: whenTruthy('sync.fromHost.nodes.enabled'),
  customResourcesToHost: whenTruthy('sync.toHost.customResources'),
  customResourcesFromHost: whenTruthy('sync.fromHost.customResources'),
  kubeVirt: whenTruthy('integrations.kubeVirt.enabled'),
  externalSecrets: whenTruthy('integrations.externalSecrets.enabled'),
  clusterIssuers: whenAll(
    whenTruthy('integrations.certManager.enabled'),
    whenTruthy('integrations.certManager.sync.fromHost.clusterIssuers.enabled'),
  ),
  nodeMetrics: whenAll(
    whenTruthy('integrations.metricsServer.enabled'),
    whenTruthy('integrations.metricsServer.nodes'),
  ),
  configMapsFromHost: whenTruthy('sync.fromHost.configMaps.enabled'),
  secretsFromHost: whenTruthy('sync.fromHost.secrets.enabled'),
  istio: whenTruthy('integrations.istio.enabled'),
  namespaces: whenTruthy('sync.toHost.namespaces.enabled'),
  snapshotsVolumes: needsVolumeSnapshotRules,
  gatewayClasses: whenTruthy('sync.fromHost.gatewayClasses.enabled'),
  gatewaysFromHost: whenTruthy('sync.fromHost.gateways.enabled'),
  gatewayApi: whenTruthy('sync.toHost.gatewayApi.enabled'),
  gateways: whenTruthy('sync.toHost.gatewayApi.gateways.enabled'),
  httpRoutes: whenTruthy('sync.toHost.gatewayApi.httpRoutes.enabled'),
  tlsRoutes: whenTruthy('sync.toHost.gatewayApi.tlsRoutes.enabled'),
  backendTlsPolicies: whenTruthy('sync.toHost.gatewayApi.backendTLSPolicies.enabled'),
  kubeOvn: whenKubeOvnFeatureEnabled(),
}
