import { type RbacParts, type RuleSource, type WorkloadParts, overlay } from './context.ts'
import { renderYamlIfSet } from './templates/raw.ts'
import { buildPolicyRule, coreApiGroup, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as newer } from './v0.30.ts'
import { whenEnabled } from './templates/conditions.ts'
import { reviseEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.29, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature.
// `clusterRoleTriggers` are the conditions under which the chart creates a ClusterRole.

// The roles have rules for volume snapshots only if those are synced.

const grantIfSynced = (path: string, resource: string, ruleVerbs: readonly string[]): RuleSource =>
  grantRulesWhen(whenEnabled(path), buildPolicyRule('snapshot.storage.k8s.io', [resource], ruleVerbs))

const rbacParts = {
  roleRules: reviseEntries(newer.parts.roleRules, {
    endpointSlices: null,
    volumeSnapshots: grantIfSynced('sync.toHost.volumeSnapshots.enabled', 'volumesnapshots', rbacVerbs.all),
    volumeSnapshotsWatch: null,
  }),
  clusterRoleRules: reviseEntries(newer.parts.clusterRoleRules, {
    persistentVolumesRead: null,
    persistentVolumes: grantRulesWhen(
      whenEnabled('sync.toHost.persistentVolumes.enabled'),
      buildPolicyRule(
        coreApiGroup,
        ['persistentvolumes'],
        ['create', 'delete', ...rbacVerbs.change, ...rbacVerbs.readCluster],
      ),
    ),
    snapshotClasses: grantIfSynced(
      'sync.fromHost.volumeSnapshotClasses.enabled',
      'volumesnapshotclasses',
      rbacVerbs.read,
    ),
    snapshotClassesWatch: null,
    snapshotContents: grantIfSynced(
      'sync.toHost.volumeSnapshotContents.enabled',
      'volumesnapshotcontents',
      rbacVerbs.all,
    ),
    snapshotContentsWatch: null,
  }),
  clusterRoleTriggers: reviseEntries(newer.parts.clusterRoleTriggers, { snapshotsVolumes: null }),
} satisfies Partial<RbacParts>

// templates/statefulset.yaml adds no capabilities for kube-vip yet.
const workloadParts = {
  containerSecurityContext: (context) =>
    renderYamlIfSet(
      'securityContext',
      context.value('controlPlane.statefulSet.security.containerSecurityContext'),
    ),
} satisfies Partial<WorkloadParts>

/** Chart 0.29, as changes to 0.30. */
export const chart = overlay(newer, {
  templates: {},
  parts: { ...rbacParts, ...workloadParts },
})
