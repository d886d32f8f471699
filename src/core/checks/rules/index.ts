import { admissionRules } from './host-cluster/admission.ts'
import { affinityShapeRule } from './scheduling/affinity-shape.ts'
import { antiAffinityNodeCountRules } from './scheduling/affinity.ts'
import { affinitySelectorRule } from './scheduling/affinity-selector.ts'
import { controlPlaneAntiAffinityRule, etcdAffinityRules } from './scheduling/antiaffinity.ts'
import { automaticPoolRules } from './scheduling/automatic-pools.ts'
import { budgetValueRules } from './high-availability/budget-values.ts'
import { budgetBelowQuorumRule } from './high-availability/budget-quorum.ts'
import { budgetEffectRules } from './high-availability/budget.ts'
import { certificateRules } from './access/certificate.ts'
import { claimSizeRules } from './persistence/claims.ts'
import { cloudDiskRules } from './persistence/cloud-disks.ts'
import { alertsOutdatedRule, alertsWithoutCertificatesRule } from './high-availability/alerts.ts'
import { backupJobBrokenRule, backupJobUntaggedRule, backupProviderRule } from './persistence/backup-job.ts'
import { backupLoginRule } from './persistence/backup-login.ts'
import { cloudEgressRules } from './isolation/cloud-egress.ts'
import { componentFlagRules } from './distro/component-flags.ts'
import { requestLimitRules } from './distro/request-limits.ts'
import { centralAdmissionRule } from './distro/central-admission.ts'
import { componentRules } from './distro/components.ts'
import { corednsOverwriteRules } from './dns/coredns-overwrites.ts'
import { corednsReplicaRules } from './high-availability/coredns-replicas.ts'
import { corednsRules } from './dns/coredns.ts'
import { dataVolumeRules } from './persistence/data-volume.ts'
import { databaseTlsRules } from './backing-store/database-tls.ts'
import { databaseOperationRules } from './backing-store/database.ts'
import { etcdImageRules } from './backing-store/etcd-image.ts'
import { etcdDeploymentRules, etcdDisruptionBudgetMissingRule } from './backing-store/etcd-deployment.ts'
import { embeddedEtcdReplicaRules, deployedEtcdReplicaRules } from './high-availability/etcd-replicas.ts'
import { certificatesNotRenewedRule, versionDefectRule } from './distro/defects.ts'
import { featureGatedFieldsRule } from './values/feature-gated-fields.ts'
import { dnsForwardingRules } from './dns/dns-forwarding.ts'
import { existingObjectRules } from './manifests/existing-objects.ts'
import { exportNamespaceSyncRule } from './isolation/export-namespace.ts'
import { exportSecretNameRule } from './access/export-names.ts'
import { exportedKubeconfigRules } from './access/exported-kubeconfig.ts'
import { ingressAndRouteRules } from './access/exposure.ts'
import { noReplicasRules } from './high-availability/no-replicas.ts'
import { customRoutingRules } from './access/custom-routing.ts'
import { externalDatabaseRules } from './backing-store/external-database.ts'
import { externalEtcdRules } from './backing-store/external-etcd.ts'
import { keepaliveRule } from './high-availability/keepalive.ts'
import { leaderElectionRules } from './high-availability/ha-lease.ts'
import { haReplicaRules, haRequirementRules } from './high-availability/ha.ts'
import { sqliteReplicasRule } from './high-availability/sqlite-replicas.ts'
import { dnsPortRules, ingressPassthroughRule, openshiftUserIdRule } from './values/outside-prerequisites.ts'
import { deprecatedSettingRule, k3sDatastoreRule } from './values/deprecated-settings.ts'
import { fleetRules } from './release/fleet.ts'
import { hostManifestsRule } from './manifests/host-manifests.ts'
import { hostClassRules } from './host-cluster/host-classes.ts'
import { hostNamespaceRules } from './host-cluster/host-namespace.ts'
import { noNodeFitsRules } from './host-cluster/no-node-fits.ts'
import { nodeRoomRules } from './host-cluster/node-room.ts'
import { hostStorageRules } from './host-cluster/host-storage.ts'
import { hostnameAndRegistryRules } from './access/hosts.ts'
import { identityLabelRule } from './workloads/identity-label.ts'
import { gitChartTagRule } from './pods/git-chart-tag.ts'
import { imageRules } from './pods/images.ts'
import { initChartRules } from './manifests/init-charts.ts'
import { initManifestRules } from './manifests/init-manifests.ts'
import { initManifestDependencyRules } from './manifests/init-needs.ts'
import { initObjectRejectedRule } from './manifests/init-objects.ts'
import { kubernetesValuesRule } from './manifests/kubernetes-values.ts'
import { kubernetesTagRules } from './distro/kubernetes-tag.ts'
import { kubernetesVersionRules } from './distro/kubernetes-version.ts'
import { legacyValuesFormatRule } from './values/legacy-format.ts'
import { licenceRules } from './values/licence.ts'
import { limitRangeRules, controlPlaneQuotaRules } from './isolation/limits.ts'
import { loadBalancerRules } from './access/load-balancer.ts'
import { clusterRoleNameRule, namespaceRules, releaseNameRules } from './release/names.ts'
import { networkEnforcementRule } from './isolation/network-enforcement.ts'
import { networkIsolationRules } from './isolation/network-isolation.ts'
import { networkPolicyRules } from './isolation/network-policy.ts'
import { unreachableRules } from './isolation/unreachable.ts'
import { permissionRules } from './isolation/permissions.ts'
import { persistenceRules } from './persistence/persistence.ts'
import { platformHintRules } from './host-cluster/platform-hints.ts'
import { kubeOvnSetupRule, privateNodeCidrRule } from './workloads/private-node-networks.ts'
import { autoNodesRule } from './workloads/private-node-pools.ts'
import { privateNodeIgnoredSettingRules, privateNodeRules } from './workloads/private-nodes.ts'
import { noProxyIncompleteRule } from './pods/proxy.ts'
import { fipsRules } from './distro/fips.ts'
import { environmentVariableRules } from './pods/variables.ts'
import { quotaKeyRules } from './isolation/quota-keys.ts'
import { quotaTooSmallRule, quotaWithoutRoomRule } from './isolation/quota-use.ts'
import { tenantQuotaRules } from './isolation/quota.ts'
import { rejectedObjectRules } from './manifests/rejected-objects.ts'
import { replicatedServiceRules } from './workloads/replicated-services.ts'
import { resourceUnitRules } from './high-availability/resource-units.ts'
import { burstablePodRule } from './high-availability/burstable-pod.ts'
import { resourceRules } from './high-availability/resources.ts'
import { retentionRules } from './persistence/retention.ts'
import type { Rule } from '../engine/rule.ts'
import { runningClusterRules } from './release/running-cluster.ts'
import { patchTooOldRule, versionSupportRules } from './distro/support.ts'
import { nodePoolRules } from './scheduling/node-pools.ts'
import { labelAndEnvValueRules } from './scheduling/labels-and-env.ts'
import { podManagementRules } from './scheduling/pod-management.ts'
import { workloadPriorityClassRules } from './scheduling/priority-classes.ts'
import { workloadTolerationRules } from './scheduling/tolerations.ts'
import { securityContextRules } from './pods/security-context.ts'
import { serviceRules } from './access/service.ts'
import { sharedHostRules } from './isolation/shared-host.ts'
import { slowStartRule } from './pods/slow-start.ts'
import { snapshotRules } from './persistence/snapshots.ts'
import { spreadDuplicateRule, invalidSpreadFieldsRule } from './scheduling/spread-shape.ts'
import { spreadZonalVolumesRule } from './scheduling/spread-volumes.ts'
import { spreadConstraintRules } from './scheduling/spread.ts'
import { startupRejectionRules } from './values/startup-rejected.ts'
import { storageClassRules } from './persistence/storage-class.ts'
import { distroRules } from './distro/distro-choice.ts'
import { storeChoiceRules } from './backing-store/store-choice.ts'
import { syncMappingRules } from './workloads/sync-mappings.ts'
import { syncOptionRules } from './workloads/sync-options.ts'
import { enforcedTolerationRules } from './workloads/enforced-tolerations.ts'
import { gatewayApiSyncRules } from './workloads/gateway-api-sync.ts'
import { customResourceKeyRule } from './workloads/custom-resource-keys.ts'
import { disabledSectionSettingsRule, otherDistroSettingsRule } from './values/unused-options.ts'
import { syncSideEffectRules } from './workloads/sync-side-effects.ts'
import { syncCustomResourcesRule, syncDirectionRules } from './workloads/sync.ts'
import {
  toolPlaceholderRule,
  secretPlaceholderRule,
  valueToFillInRule,
  unnamedPoolRule,
} from './values/unfilled-values.ts'
import { schemaRules } from './values/values-file.ts'
import { valueKeyRemovedRule } from './values/removed-settings.ts'
import { laterSettingRules } from './distro/later-settings.ts'
import { volumeMountRules } from './persistence/volume-mounts.ts'
import { withoutHostRules } from './host-cluster/without-host.ts'
import { accessModeRules } from './persistence/access-modes.ts'
import { templateErrorRule } from './manifests/chart-rejects.ts'
import { claimTemplateRules } from './persistence/claim-templates.ts'
import { volumeSnapshotRules } from './persistence/volume-snapshots.ts'
import { unusedMigrationFlagRule } from './release/migration-flag.ts'
import { airGapRules } from './pods/air-gap.ts'
import { corednsPodRules } from './dns/coredns-pods.ts'
import { auditPolicyRule } from './distro/audit-policy.ts'
import { fluxKeyTwiceRule } from './manifests/flux-key-twice.ts'
import { customCommandRule } from './distro/custom-command.ts'
import { exportedTokenRules } from './access/exported-token.ts'
import { nonRootRule } from './pods/non-root.ts'
import { hostLimitRules } from './host-cluster/host-limits.ts'
import { spreadLabelKeysRule } from './scheduling/spread-label-keys.ts'
import { ownCorednsDeletedRule } from './dns/own-coredns.ts'
import { corednsCapabilityRule } from './dns/coredns-capability.ts'
import { writablePathRules } from './pods/writable-paths.ts'

/**
 * Lists all built-in rules. A rule is one check of a vCluster configuration. The order does not matter,
 * because findings are sorted. `rules.contract.test.ts` fails if a file exports a rule that is missing here.
 */
export const rules: readonly Rule[] = [
  ...accessModeRules,
  ...admissionRules,
  affinityShapeRule,
  affinitySelectorRule,
  ...antiAffinityNodeCountRules,
  ...airGapRules,
  ...automaticPoolRules,
  autoNodesRule,
  kubeOvnSetupRule,
  ...budgetEffectRules,
  budgetBelowQuorumRule,
  ...budgetValueRules,
  centralAdmissionRule,
  ...certificateRules,
  templateErrorRule,
  ...claimSizeRules,
  ...claimTemplateRules,
  ...cloudDiskRules,
  clusterRoleNameRule,
  ...cloudEgressRules,
  ...componentFlagRules,
  ...requestLimitRules,
  ...componentRules,
  auditPolicyRule,
  customCommandRule,
  ...corednsRules,
  ...corednsReplicaRules,
  ...corednsOverwriteRules,
  ...corednsPodRules,
  corednsCapabilityRule,
  ownCorednsDeletedRule,
  controlPlaneAntiAffinityRule,
  ...dataVolumeRules,
  ...databaseOperationRules,
  ...databaseTlsRules,
  featureGatedFieldsRule,
  ...distroRules,
  ...dnsForwardingRules,
  ...embeddedEtcdReplicaRules,
  ...etcdAffinityRules,
  ...etcdDeploymentRules,
  ...etcdImageRules,
  etcdDisruptionBudgetMissingRule,
  ...deployedEtcdReplicaRules,
  ...existingObjectRules,
  exportNamespaceSyncRule,
  exportSecretNameRule,
  ...exportedKubeconfigRules,
  ...exportedTokenRules,
  ...ingressAndRouteRules,
  ...externalDatabaseRules,
  ...externalEtcdRules,
  ...leaderElectionRules,
  keepaliveRule,
  ...haReplicaRules,
  ...haRequirementRules,
  sqliteReplicasRule,
  toolPlaceholderRule,
  ...dnsPortRules,
  deprecatedSettingRule,
  ingressPassthroughRule,
  openshiftUserIdRule,
  k3sDatastoreRule,
  ...hostClassRules,
  hostManifestsRule,
  ...hostLimitRules,
  ...hostNamespaceRules,
  ...noNodeFitsRules,
  ...nodeRoomRules,
  ...hostStorageRules,
  ...hostnameAndRegistryRules,
  identityLabelRule,
  ...imageRules,
  gitChartTagRule,
  ...initChartRules,
  ...initManifestRules,
  ...initManifestDependencyRules,
  initObjectRejectedRule,
  kubernetesValuesRule,
  ...kubernetesTagRules,
  ...kubernetesVersionRules,
  legacyValuesFormatRule,
  ...licenceRules,
  ...limitRangeRules,
  ...loadBalancerRules,
  ...namespaceRules,
  unusedMigrationFlagRule,
  networkEnforcementRule,
  ...fleetRules,
  ...networkIsolationRules,
  ...networkPolicyRules,
  ...unreachableRules,
  backupJobBrokenRule,
  backupJobUntaggedRule,
  backupProviderRule,
  backupLoginRule,
  alertsOutdatedRule,
  alertsWithoutCertificatesRule,
  noProxyIncompleteRule,
  ...environmentVariableRules,
  ...fipsRules,
  ...noReplicasRules,
  disabledSectionSettingsRule,
  otherDistroSettingsRule,
  ...controlPlaneQuotaRules,
  ...customRoutingRules,
  ...permissionRules,
  ...persistenceRules,
  ...platformHintRules,
  ...podManagementRules,
  privateNodeCidrRule,
  ...privateNodeIgnoredSettingRules,
  ...privateNodeRules,
  ...withoutHostRules,
  ...quotaKeyRules,
  quotaTooSmallRule,
  quotaWithoutRoomRule,
  ...rejectedObjectRules,
  ...releaseNameRules,
  ...replicatedServiceRules,
  ...resourceUnitRules,
  burstablePodRule,
  ...resourceRules,
  ...retentionRules,
  ...labelAndEnvValueRules,
  ...workloadPriorityClassRules,
  unnamedPoolRule,
  fluxKeyTwiceRule,
  ...workloadTolerationRules,
  ...nodePoolRules,
  ...schemaRules,
  secretPlaceholderRule,
  ...runningClusterRules,
  ...securityContextRules,
  ...writablePathRules,
  nonRootRule,
  ...serviceRules,
  ...sharedHostRules,
  ...syncSideEffectRules,
  slowStartRule,
  ...snapshotRules,
  ...spreadConstraintRules,
  spreadLabelKeysRule,
  spreadDuplicateRule,
  invalidSpreadFieldsRule,
  spreadZonalVolumesRule,
  ...startupRejectionRules,
  ...storageClassRules,
  ...storeChoiceRules,
  syncCustomResourcesRule,
  ...syncDirectionRules,
  ...syncMappingRules,
  ...enforcedTolerationRules,
  ...syncOptionRules,
  ...gatewayApiSyncRules,
  customResourceKeyRule,
  ...tenantQuotaRules,
  ...laterSettingRules,
  valueKeyRemovedRule,
  valueToFillInRule,
  versionDefectRule,
  certificatesNotRenewedRule,
  ...versionSupportRules,
  patchTooOldRule,
  ...volumeMountRules,
  ...volumeSnapshotRules,
]
