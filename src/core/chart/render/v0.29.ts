import { type RbacParts, type PolicyRulesBuilder, type WorkloadParts, deriveOlderChart } from './context.ts'
import { emulateToYamlIfSet } from './templates/helm-idioms.ts'
import { buildPolicyRule, coreApiGroup, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as newer } from './v0.30.ts'
import { whenTruthy } from './templates/conditions.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.29, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature.
// `clusterRoleTriggers` are the conditions under which the chart creates a ClusterRole.

// The roles have rules for volume snapshots only if those are synced.

const grantIfSynced = (path: string, resource: string, ruleVerbs: readonly string[]): PolicyRulesBuilder =>
  grantRulesWhen(whenTruthy(path), buildPolicyRule('snapshot.storage.k8s.io', [resource], ruleVerbs))

const rbacParts = {
  roleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.roleRules, {
    endpointSlices: null,
    volumeSnapshots: grantIfSynced('sync.toHost.volumeSnapshots.enabled', 'volumesnapshots', rbacVerbs.all),
    volumeSnapshotsWatch: null,
  }),
  clusterRoleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.clusterRoleRules, {
    persistentVolumesRead: null,
    persistentVolumes: grantRulesWhen(
      whenTruthy('sync.toHost.persistentVolumes.enabled'),
      buildPolicyRule(
        coreApiGroup,
        ['persistentvolumes'],
        ['create', 'delete', ...rbacVerbs.patchAndUpdate, ...rbacVerbs.getWatchList],
      ),
    ),
    snapshotClasses: grantIfSynced(
      'sync.fromHost.volumeSnapshotClasses.enabled',
      'volumesnapshotclasses',
      rbacVerbs.getListWatch,
    ),
    snapshotClassesWatch: null,
    snapshotContents: grantIfSynced(
      'sync.toHost.volumeSnapshotContents.enabled',
      'volumesnapshotcontents',
      rbacVerbs.all,
    ),
    snapshotContentsWatch: null,
  }),
  conditionsNeedingClusterRole: replaceRemoveOrInsertEntries(
    newer.versionSpecific.conditionsNeedingClusterRole,
    { snapshotsVolumes: null },
  ),
} satisfies Partial<RbacParts>

// templates/statefulset.yaml adds no capabilities for kube-vip yet.
const workloadParts = {
  buildContainerSecurityContext: (context) =>
    emulateToYamlIfSet(
      'securityContext',
      context.getValue('controlPlane.statefulSet.security.containerSecurityContext'),
    ),
} satisfies Partial<WorkloadParts>

/** Chart 0.29, as changes to 0.30. */
export const chart = deriveOlderChart(newer, {
  templates: {},
  versionSpecific: { ...rbacParts, ...workloadParts },
})
