import { admission } from './admission.ts'
import { affinityShape } from './affinity-shape.ts'
import { affinity } from './affinity.ts'
import { cpAntiaffinityMissing, etcdAffinity } from './antiaffinity.ts'
import { budgetValues } from './budget-values.ts'
import { budgetBelowQuorum } from './budget-quorum.ts'
import { budgetEffect } from './budget.ts'
import { certificate } from './certificate.ts'
import { accessModeRules, claimSize } from './claims.ts'
import { cloudDisks } from './cloud-disks.ts'
import { alertsOutdated, alertsWithoutCertificates } from './alerts.ts'
import { backupJobBroken } from './backup-job.ts'
import { cloudEgressRules } from './cloud-egress.ts'
import { componentFlags } from './component-flags.ts'
import { centralAdmissionRule, componentRules } from './components.ts'
import { corednsOverwriteRules } from './coredns-overwrites.ts'
import { corednsReplicas } from './coredns-replicas.ts'
import { corednsRules } from './coredns.ts'
import { dataVolume } from './data-volume.ts'
import { databaseSecurity, databaseTls } from './database.ts'
import { etcdDeployment, etcdImage, etcdNoPdb } from './etcd-deployment.ts'
import { embeddedEtcd, etcdReplicas } from './etcd-replicas.ts'
import { certificatesNotRenewed, versionDefect } from './defects.ts'
import { disabledFields } from './disabled-fields.ts'
import { dnsForwarding } from './dns-forwarding.ts'
import { existingObjects } from './existing-objects.ts'
import { exportNames } from './export-names.ts'
import { exposureRules } from './exposure.ts'
import { noReplicas } from './no-replicas.ts'
import { ownRouting } from './own-routing.ts'
import { externalDatabase } from './external-database.ts'
import { externalEtcd } from './external-etcd.ts'
import { haLease } from './ha-lease.ts'
import { haReplicas, haSafety, haSqliteReplicas } from './ha.ts'
import { hints } from './hints.ts'
import { fleetRules } from './fleet.ts'
import { chartRejects, hostManifests } from './host-manifests.ts'
import { hostClasses } from './host-classes.ts'
import { hostNamespace } from './host-namespace.ts'
import { hostNodes } from './host-nodes.ts'
import { hostStorage } from './host-storage.ts'
import { hosts } from './hosts.ts'
import { identityLabel } from './identity-label.ts'
import { airGapped, imageRules } from './images.ts'
import { initChartRules } from './init-charts.ts'
import { initManifestRules } from './init-manifests.ts'
import { initNeedRules } from './init-needs.ts'
import { initObjectRejected } from './init-objects.ts'
import { kubernetesValues } from './kubernetes-values.ts'
import { kubernetesTagRules } from './kubernetes-tag.ts'
import { kubernetesVersionRules } from './kubernetes-version.ts'
import { legacyValuesFormat } from './legacy-format.ts'
import { licence } from './licence.ts'
import { limitRangeRules, ownPods } from './limits.ts'
import { loadBalancerRules } from './load-balancer.ts'
import { clusterRoleName, namespace, releaseName } from './names.ts'
import { networkEnforcement } from './network-enforcement.ts'
import { networkIsolationRules } from './network-isolation.ts'
import { networkPolicyRules } from './network-policy.ts'
import { unreachableRules } from './unreachable.ts'
import { permissions } from './permissions.ts'
import { claimTemplates, persistenceRules, volumeSnapshotRules } from './persistence.ts'
import { platformHints } from './platform-hints.ts'
import {
  autoNodesRule,
  kubeOvnSetup,
  privateNetworks,
  privateNodesLimits,
  privateNodeRules,
} from './private-nodes.ts'
import { noProxyIncomplete } from './proxy.ts'
import { fipsRules } from './fips.ts'
import { variableRules } from './variables.ts'
import { quotaKeyRules } from './quota-keys.ts'
import { quotaTooSmall, quotaWithoutRoom } from './quota-use.ts'
import { tenantQuota } from './quota.ts'
import { rejectedObjects } from './rejected-objects.ts'
import { replicatedServiceRules } from './replicated-services.ts'
import { resourceUnits } from './resource-units.ts'
import { qosNote, resourceRules } from './resources.ts'
import { retention } from './retention.ts'
import type { Rule } from './rule.ts'
import { runningCluster, migrateFlagAlone } from './running-cluster.ts'
import { patchTooOld, support } from './support.ts'
import { nodePools } from './node-pools.ts'
import { podManagement, scheduling } from './scheduling.ts'
import { securityContext } from './security-context.ts'
import { serviceRules } from './service.ts'
import { sharedHostRules } from './shared-host.ts'
import { snapshotRules } from './snapshots.ts'
import { spreadDuplicate, spreadValues } from './spread-shape.ts'
import { spreadZonalVolumes } from './spread-volumes.ts'
import { spreadConstraints } from './spread.ts'
import { startChecks } from './startup-rejected.ts'
import { storageClass } from './storage-class.ts'
import { distroRules, storeChoice } from './store-choice.ts'
import { syncGatewaysRule, syncMappings } from './sync-mappings.ts'
import { syncOptionRules } from './sync-options.ts'
import { optionsWithoutSwitch, otherDistroOptions } from './unused-options.ts'
import { sideEffectRules } from './sync-side-effects.ts'
import { syncCustomResources, syncDirection } from './sync.ts'
import { filledLater, secretPlaceholderLeft, valueToFillIn } from './unfilled-values.ts'
import { schema, unknownInVersion, valueKeyRemoved } from './values-file.ts'
import { volumeMountRules } from './volume-mounts.ts'
import { hostlessRules } from './without-host.ts'

/** All rules. Their order does not matter: findings are sorted. */
export const rules: readonly Rule[] = [
  ...accessModeRules,
  ...admission,
  affinityShape,
  ...affinity,
  ...airGapped,
  autoNodesRule,
  kubeOvnSetup,
  ...budgetEffect,
  budgetBelowQuorum,
  ...budgetValues,
  centralAdmissionRule,
  ...certificate,
  chartRejects,
  ...claimSize,
  ...claimTemplates,
  ...cloudDisks,
  clusterRoleName,
  ...cloudEgressRules,
  ...componentFlags,
  ...componentRules,
  ...corednsRules,
  ...corednsReplicas,
  ...corednsOverwriteRules,
  cpAntiaffinityMissing,
  ...dataVolume,
  ...databaseSecurity,
  ...databaseTls,
  disabledFields,
  ...distroRules,
  ...dnsForwarding,
  ...embeddedEtcd,
  ...etcdAffinity,
  ...etcdDeployment,
  ...etcdImage,
  etcdNoPdb,
  ...etcdReplicas,
  ...existingObjects,
  exportNames,
  ...exposureRules,
  ...externalDatabase,
  ...externalEtcd,
  ...haLease,
  ...haReplicas,
  ...haSafety,
  haSqliteReplicas,
  filledLater,
  ...hints,
  ...hostClasses,
  hostManifests,
  ...hostNamespace,
  ...hostNodes,
  ...hostStorage,
  ...hosts,
  identityLabel,
  ...imageRules,
  ...initChartRules,
  ...initManifestRules,
  ...initNeedRules,
  initObjectRejected,
  kubernetesValues,
  ...kubernetesTagRules,
  ...kubernetesVersionRules,
  legacyValuesFormat,
  ...licence,
  ...limitRangeRules,
  ...loadBalancerRules,
  ...namespace,
  migrateFlagAlone,
  networkEnforcement,
  ...fleetRules,
  ...networkIsolationRules,
  ...networkPolicyRules,
  ...unreachableRules,
  backupJobBroken,
  alertsOutdated,
  alertsWithoutCertificates,
  noProxyIncomplete,
  ...variableRules,
  ...fipsRules,
  ...noReplicas,
  optionsWithoutSwitch,
  otherDistroOptions,
  ...ownPods,
  ...ownRouting,
  ...permissions,
  ...persistenceRules,
  ...platformHints,
  ...podManagement,
  privateNetworks,
  ...privateNodesLimits,
  ...privateNodeRules,
  ...hostlessRules,
  ...quotaKeyRules,
  quotaTooSmall,
  quotaWithoutRoom,
  ...rejectedObjects,
  ...releaseName,
  ...replicatedServiceRules,
  ...resourceUnits,
  qosNote,
  ...resourceRules,
  ...retention,
  ...scheduling,
  ...nodePools,
  ...schema,
  secretPlaceholderLeft,
  ...runningCluster,
  ...securityContext,
  ...serviceRules,
  ...sharedHostRules,
  ...sideEffectRules,
  ...snapshotRules,
  ...spreadConstraints,
  spreadDuplicate,
  spreadValues,
  spreadZonalVolumes,
  ...startChecks,
  ...storageClass,
  ...storeChoice,
  syncCustomResources,
  ...syncDirection,
  syncGatewaysRule,
  ...syncMappings,
  ...syncOptionRules,
  ...tenantQuota,
  ...unknownInVersion,
  valueKeyRemoved,
  valueToFillIn,
  versionDefect,
  certificatesNotRenewed,
  ...support,
  patchTooOld,
  ...volumeMountRules,
  ...volumeSnapshotRules,
]
