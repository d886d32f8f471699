import { type NetworkParts, deriveOlderChart, type RbacParts, type WorkloadParts } from './context.ts'
import { validateExportKubeConfig, createRemovedSettingsCheck } from './templates/checks.ts'
import { chart as newer } from './v0.37.ts'
import { buildPolicyRule, coreApiGroup, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { buildRollingUpdateStrategy } from './templates/statefulset.ts'
import { hasSeveralReplicas, whenTruthy, whenAny } from './templates/conditions.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.36, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature.
// `clusterRoleTriggers` are the conditions under which the chart creates a ClusterRole.

// The ServiceMonitor has no metrics of the syncer, and a fixed interval.

const { syncer: _, ...metricsEndpoints } = newer.versionSpecific.metricsEndpoints

const networkParts = { metricsEndpoints, getScrapeInterval: () => '30s' } satisfies Partial<NetworkParts>

// The roles have no rules for volume snapshots, storage from KubeVirt or load balancers of Kube-OVN.
const rbacParts = {
  roleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.roleRules, {
    leases: grantRulesWhen(
      whenAny(
        whenTruthy('privateNodes.enabled'),
        hasSeveralReplicas,
        whenTruthy('controlPlane.backingStore.etcd.embedded.enabled'),
      ),
      buildPolicyRule('coordination.k8s.io', ['leases'], rbacVerbs.all),
    ),
    volumeSnapshots: null,
    volumeSnapshotsWatch: null,
    kubeOvn: null,
    kubeVirtStorage: null,
  }),
  clusterRoleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.clusterRoleRules, {
    persistentVolumesRead: grantRulesWhen(
      whenTruthy('sync.toHost.persistentVolumes.enabled'),
      buildPolicyRule(coreApiGroup, ['persistentvolumes'], ['get', 'list']),
    ),
    snapshotClasses: null,
    snapshotClassesWatch: null,
    snapshotContents: null,
    snapshotContentsWatch: null,
    kubeOvn: null,
    kubeOvnRoutes: null,
  }),
  conditionsNeedingClusterRole: replaceRemoveOrInsertEntries(
    newer.versionSpecific.conditionsNeedingClusterRole,
    {
      snapshotContents: null,
      snapshotClasses: null,
      snapshotsVolumes: null,
      kubeOvn: null,
    },
  ),
} satisfies Partial<RbacParts>

const workloadParts = {
  valueValidators: [
    validateExportKubeConfig,
    createRemovedSettingsCheck(
      'sync.toHost.volumeSnapshots',
      'sync.toHost.volumeSnapshotContents',
      'sync.fromHost.volumeSnapshotClasses',
      'deploy.volumeSnapshotController',
      'rbac.enableVolumeSnapshotRules',
    ),
  ],
  buildDeploymentStrategy: buildRollingUpdateStrategy,
} satisfies Partial<WorkloadParts>

/** Chart 0.36, as changes to 0.37. */
export const chart = deriveOlderChart(newer, {
  versionSpecific: { ...networkParts, ...rbacParts, ...workloadParts },
})
