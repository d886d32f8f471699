import { type NetworkParts, overlay, type RbacParts, type WorkloadParts } from './context.ts'
import { validateExportKubeConfig, createRemovedSettingsCheck } from './templates/checks.ts'
import { chart as newer } from './v0.37.ts'
import { buildPolicyRule, coreApiGroup, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { buildRollingUpdateStrategy } from './templates/statefulset.ts'
import { hasSeveralReplicas, whenEnabled, whenAny } from './templates/conditions.ts'
import { reviseEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.36, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature.
// `clusterRoleTriggers` are the conditions under which the chart creates a ClusterRole.

// The ServiceMonitor has no metrics of the syncer, and a fixed interval.

const { syncer: _, ...metricsEndpoints } = newer.parts.metricsEndpoints

const networkParts = { metricsEndpoints, scrapeInterval: () => '30s' } satisfies Partial<NetworkParts>

// The roles have no rules for volume snapshots, storage from KubeVirt or load balancers of Kube-OVN.
const rbacParts = {
  roleRules: reviseEntries(newer.parts.roleRules, {
    leases: grantRulesWhen(
      whenAny(
        whenEnabled('privateNodes.enabled'),
        hasSeveralReplicas,
        whenEnabled('controlPlane.backingStore.etcd.embedded.enabled'),
      ),
      buildPolicyRule('coordination.k8s.io', ['leases'], rbacVerbs.all),
    ),
    volumeSnapshots: null,
    volumeSnapshotsWatch: null,
    kubeOvn: null,
    kubeVirtStorage: null,
  }),
  clusterRoleRules: reviseEntries(newer.parts.clusterRoleRules, {
    persistentVolumesRead: grantRulesWhen(
      whenEnabled('sync.toHost.persistentVolumes.enabled'),
      buildPolicyRule(coreApiGroup, ['persistentvolumes'], ['get', 'list']),
    ),
    snapshotClasses: null,
    snapshotClassesWatch: null,
    snapshotContents: null,
    snapshotContentsWatch: null,
    kubeOvn: null,
    kubeOvnRoutes: null,
  }),
  clusterRoleTriggers: reviseEntries(newer.parts.clusterRoleTriggers, {
    snapshotContents: null,
    snapshotClasses: null,
    snapshotsVolumes: null,
    kubeOvn: null,
  }),
} satisfies Partial<RbacParts>

const workloadParts = {
  checks: [
    validateExportKubeConfig,
    createRemovedSettingsCheck(
      'sync.toHost.volumeSnapshots',
      'sync.toHost.volumeSnapshotContents',
      'sync.fromHost.volumeSnapshotClasses',
      'deploy.volumeSnapshotController',
      'rbac.enableVolumeSnapshotRules',
    ),
  ],
  strategy: buildRollingUpdateStrategy,
} satisfies Partial<WorkloadParts>

/** Chart 0.36, as changes to 0.37. */
export const chart = overlay(newer, { parts: { ...networkParts, ...rbacParts, ...workloadParts } })
