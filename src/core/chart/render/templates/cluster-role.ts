import type { ClusterRole, PolicyRule, ClusterRoleBinding } from 'kubernetes-types/rbac/v1'
import type { Template, PolicyRulesBuilder, TemplateCondition } from '../context.ts'
import { whenKubeOvnFeatureEnabled, whenExactlyTrue, whenTruthy, whenAll } from './conditions.ts'
import { emulateUnquotedValue } from './helm-idioms.ts'
import {
  createsClusterRole,
  buildRbacMetadata,
  rbacNames,
  buildControlPlaneSubject,
  createUserRulesBuilder,
} from './rbac.ts'
import { collectPolicyRules, grantPluginRules } from './shared-rules.ts'
import {
  whenSnapshotClassesSynced,
  whenSnapshotContentsSynced,
  grantsSnapshotRulesWithoutSync,
} from './volume-snapshots.ts'

// The ClusterRole and ClusterRoleBinding that give vCluster's control plane its cluster-wide permissions on
// the host cluster, ported from the Helm chart. Names pass through `emulateUnquotedValue` because the chart
// prints them without quotes.

/** Ports templates/clusterrole.yaml. */
export const clusterRoleTemplate: Template = (context) => {
  if (!createsClusterRole(context)) return []
  const rulesByFeature = context.versionSpecific.clusterRoleRules
  const rules = collectPolicyRules(context, 'rbac.clusterRole.overwriteRules', rulesByFeature)
  const clusterRole = {
    kind: 'ClusterRole',
    apiVersion: 'rbac.authorization.k8s.io/v1',
    metadata: buildRbacMetadata(context, rbacNames.clusterRole(context)),
    // YAML reads an empty `rules:` as null, not as an empty list.
    rules: rules.length > 0 ? rules : null,
  } satisfies Omit<ClusterRole, 'rules'> & { rules: PolicyRule[] | null }
  return [clusterRole]
}

/** Ports templates/clusterrolebinding.yaml. */
export const clusterRoleBindingTemplate: Template = (context) => {
  if (!createsClusterRole(context)) return []
  const name = rbacNames.clusterRole(context)
  const binding = {
    kind: 'ClusterRoleBinding',
    apiVersion: 'rbac.authorization.k8s.io/v1',
    metadata: buildRbacMetadata(context, name),
    subjects: [buildControlPlaneSubject(context)],
    roleRef: { kind: 'ClusterRole', name: emulateUnquotedValue(name), apiGroup: 'rbac.authorization.k8s.io' },
  } satisfies ClusterRoleBinding
  return [binding]
}

/**
 * With `rbac.clusterRole.enabled: auto`, the newest chart creates the ClusterRole if any of these conditions
 * holds. They are in the chart's order of evaluation. The keys serve only to let older chart versions replace
 * or remove an entry.
 *
 * Source: the Helm helper `vcluster.createClusterRole` in templates/_rbac.tpl.
 */
export const conditionsNeedingClusterRole: Readonly<Record<string, TemplateCondition>> = {
  overwriteRules: whenTruthy('rbac.clusterRole.overwriteRules'),
  extraRules: whenAnyRuleExists(createUserRulesBuilder('rbac.clusterRole.extraRules')),
  plugins: whenAnyRuleExists(grantPluginRules('clusterRole')),
  replicatedServices: whenTruthy('networking.replicateServices.fromHost'),
  vclusterPro: whenTruthy('pro'),
  storageClassesToHost: whenTruthy('sync.toHost.storageClasses.enabled'),
  persistentVolumes: whenTruthy('sync.toHost.persistentVolumes.enabled'),
  priorityClassesToHost: whenTruthy('sync.toHost.priorityClasses.enabled'),
  resourceClaims: whenTruthy('sync.toHost.resourceClaims.enabled'),
  resourceClaimTemplates: whenTruthy('sync.toHost.resourceClaimTemplates.enabled'),
  priorityClassesFromHost: whenTruthy('sync.fromHost.priorityClasses.enabled'),
  snapshotContents: whenSnapshotContentsSynced,
  snapshotClasses: whenSnapshotClassesSynced,
  deviceClasses: whenTruthy('sync.fromHost.deviceClasses.enabled'),
  k8sDistroScheduler: whenTruthy('controlPlane.distro.k8s.scheduler.enabled'),
  virtualScheduler: whenTruthy('controlPlane.advanced.virtualScheduler.enabled'),
  hybridScheduling: whenTruthy('sync.toHost.pods.hybridScheduling.enabled'),
  ingressClasses: whenTruthy('sync.fromHost.ingressClasses.enabled'),
  runtimeClasses: whenTruthy('sync.fromHost.runtimeClasses.enabled'),
  // These four switches can also be `auto`, which does not count here.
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
  snapshotRulesWithoutSync: grantsSnapshotRulesWithoutSync,
  gatewayClasses: whenTruthy('sync.fromHost.gatewayClasses.enabled'),
  gatewaysFromHost: whenTruthy('sync.fromHost.gateways.enabled'),
  gatewayApi: whenTruthy('sync.toHost.gatewayApi.enabled'),
  gateways: whenTruthy('sync.toHost.gatewayApi.gateways.enabled'),
  httpRoutes: whenTruthy('sync.toHost.gatewayApi.httpRoutes.enabled'),
  tlsRoutes: whenTruthy('sync.toHost.gatewayApi.tlsRoutes.enabled'),
  backendTlsPolicies: whenTruthy('sync.toHost.gatewayApi.backendTLSPolicies.enabled'),
  kubeOvn: whenKubeOvnFeatureEnabled(),
}

function whenAnyRuleExists(buildRules: PolicyRulesBuilder): TemplateCondition {
  return (context) => buildRules(context).length > 0
}
