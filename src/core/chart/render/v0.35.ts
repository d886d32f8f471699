import { deriveOlderChart } from './context.ts'
import { validateExportKubeConfig } from './templates/value-validators.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'
import {
  persistentVolumeReadOnlyRules,
  whenSnapshotClassesSynced,
  snapshotClusterRoleRules,
  whenSnapshotContentsSynced,
  snapshotRoleRules,
  grantsSnapshotRulesWithoutSync,
} from './templates/volume-snapshots.ts'
import { chart as newerChart } from './v0.36.ts'

// The Helm templates of vCluster chart 0.35, written as their differences from chart 0.36. The main one is
// that it supports volume snapshots, which chart 0.36 removed.

const newerParts = newerChart.versionSpecific

// The entries of the RBAC tables are in the order of the output. `after` names the entry that a new one
// follows.
const roleRules = replaceRemoveOrInsertEntries(newerParts.roleRules, {
  volumeSnapshots: { after: 'networkPolicies', add: snapshotRoleRules.volumeSnapshots },
  volumeSnapshotsWatch: { after: 'volumeSnapshots', add: snapshotRoleRules.volumeSnapshotsWatch },
})

const clusterRoleRules = replaceRemoveOrInsertEntries(newerParts.clusterRoleRules, {
  // Unlike the rule of chart 0.36 that this replaces, it is also granted for taking snapshots.
  persistentVolumesReadOnly: persistentVolumeReadOnlyRules,
  snapshotClasses: { after: 'deviceClasses', add: snapshotClusterRoleRules.snapshotClasses },
  snapshotClassesWatch: { after: 'snapshotClasses', add: snapshotClusterRoleRules.snapshotClassesWatch },
  snapshotContents: { after: 'snapshotClassesWatch', add: snapshotClusterRoleRules.snapshotContents },
  snapshotContentsWatch: { after: 'snapshotContents', add: snapshotClusterRoleRules.snapshotContentsWatch },
})

const conditionsNeedingClusterRole = replaceRemoveOrInsertEntries(newerParts.conditionsNeedingClusterRole, {
  snapshotContents: { after: 'priorityClassesFromHost', add: whenSnapshotContentsSynced },
  snapshotClasses: { after: 'snapshotContents', add: whenSnapshotClassesSynced },
  snapshotRulesWithoutSync: { after: 'namespaces', add: grantsSnapshotRulesWithoutSync },
  // In chart 0.35, syncing the Gateway API is no reason to create the ClusterRole, so `null` removes these
  // conditions.
  gatewayClasses: null,
  gatewaysFromHost: null,
  gatewayApi: null,
  gateways: null,
  httpRoutes: null,
  tlsRoutes: null,
  backendTlsPolicies: null,
})

export const chart = deriveOlderChart(newerChart, {
  versionSpecific: {
    roleRules,
    clusterRoleRules,
    conditionsNeedingClusterRole,
    // Chart 0.36 has a second validator, which rejects the settings of volume snapshots. It is left out here.
    valueValidators: [validateExportKubeConfig],
  },
})
