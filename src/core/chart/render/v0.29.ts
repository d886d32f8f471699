import { deriveOlderChart } from './context.ts'
import { whenTruthy } from './templates/conditions.ts'
import { emulateToYamlIfSet } from './templates/helm-idioms.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'
import { buildPolicyRule, coreApiGroup, rbacVerbs, grantRulesWhen } from './templates/rbac.ts'
import { chart as newerChart } from './v0.30.ts'

// The Helm templates of vCluster chart 0.29, written as their differences from chart 0.30.
//
// The main difference is in RBAC. Chart 0.30 has two rules for persistent volumes, and two for each snapshot
// resource. It grants one rule of each pair even if nothing is synced. Chart 0.29 has a single rule for each
// resource, and grants it only if the resource is synced.

const newerParts = newerChart.versionSpecific

const snapshotApiGroup = 'snapshot.storage.k8s.io'

// In these tables, `null` removes the entry of chart 0.30, and any other value replaces it.
const roleRules = replaceRemoveOrInsertEntries(newerParts.roleRules, {
  // Chart 0.29 does not sync EndpointSlices.
  endpointSlices: null,
  volumeSnapshots: grantRulesWhen(
    whenTruthy('sync.toHost.volumeSnapshots.enabled'),
    buildPolicyRule(snapshotApiGroup, ['volumesnapshots'], rbacVerbs.all),
  ),
  volumeSnapshotsWatch: null,
})

// The verbs are in the order of the real chart, which differs from rule to rule.
const clusterRoleRules = replaceRemoveOrInsertEntries(newerParts.clusterRoleRules, {
  persistentVolumesReadOnly: null,
  persistentVolumes: grantRulesWhen(
    whenTruthy('sync.toHost.persistentVolumes.enabled'),
    buildPolicyRule(
      coreApiGroup,
      ['persistentvolumes'],
      ['create', 'delete', ...rbacVerbs.patchAndUpdate, ...rbacVerbs.getWatchList],
    ),
  ),
  snapshotClasses: grantRulesWhen(
    whenTruthy('sync.fromHost.volumeSnapshotClasses.enabled'),
    buildPolicyRule(snapshotApiGroup, ['volumesnapshotclasses'], rbacVerbs.getListWatch),
  ),
  snapshotClassesWatch: null,
  snapshotContents: grantRulesWhen(
    whenTruthy('sync.toHost.volumeSnapshotContents.enabled'),
    buildPolicyRule(snapshotApiGroup, ['volumesnapshotcontents'], rbacVerbs.all),
  ),
  snapshotContentsWatch: null,
})

const conditionsNeedingClusterRole = replaceRemoveOrInsertEntries(newerParts.conditionsNeedingClusterRole, {
  snapshotRulesWithoutSync: null,
})

export const chart = deriveOlderChart(newerChart, {
  versionSpecific: {
    roleRules,
    clusterRoleRules,
    conditionsNeedingClusterRole,
    // Unlike chart 0.30, this one adds no capabilities for kube-vip to the user's security context.
    buildContainerSecurityContext: (context) =>
      emulateToYamlIfSet(
        'securityContext',
        context.getValue('controlPlane.statefulSet.security.containerSecurityContext'),
      ),
  },
})
