import { type RbacParts, type WorkloadParts, deriveOlderChart } from './context.ts'
import { validateExportKubeConfig } from './templates/checks.ts'
import {
  readPersistentVolumesRules,
  syncsSnapshotClasses,
  snapshotClusterRoleRules,
  syncsSnapshotContents,
  snapshotRoleRules,
  needsVolumeSnapshotRules,
} from './templates/volume-snapshots.ts'
import { chart as newer } from './v0.36.ts'
import { replaceRemoveOrInsertEntries } from './templates/older-entries.ts'

// The templates of vCluster chart 0.35, written as their differences from the next minor version (`newer`).
// `parts` are the pieces of templates that vary between versions. In the tables of RBAC rules, `null` removes
// the entry of a feature, and `after` inserts one.
// `clusterRoleTriggers` are the conditions under which the chart creates a ClusterRole.

// The roles have rules for volume snapshots, which 0.36 lacks.

const { volumeSnapshots, volumeSnapshotsWatch } = snapshotRoleRules
const clusterRules = snapshotClusterRoleRules

const rbacParts = {
  roleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.roleRules, {
    volumeSnapshots: { after: 'networkPolicies', add: volumeSnapshots },
    volumeSnapshotsWatch: { after: 'volumeSnapshots', add: volumeSnapshotsWatch },
  }),
  clusterRoleRules: replaceRemoveOrInsertEntries(newer.versionSpecific.clusterRoleRules, {
    persistentVolumesRead: readPersistentVolumesRules,
    snapshotClasses: { after: 'deviceClasses', add: clusterRules.snapshotClasses },
    snapshotClassesWatch: { after: 'snapshotClasses', add: clusterRules.snapshotClassesWatch },
    snapshotContents: { after: 'snapshotClassesWatch', add: clusterRules.snapshotContents },
    snapshotContentsWatch: { after: 'snapshotContents', add: clusterRules.snapshotContentsWatch },
  }),
  conditionsNeedingClusterRole: replaceRemoveOrInsertEntries(
    newer.versionSpecific.conditionsNeedingClusterRole,
    {
      snapshotContents: { after: 'priorityClassesFromHost', add: syncsSnapshotContents },
      snapshotClasses: { after: 'snapshotContents', add: syncsSnapshotClasses },
      gatewayClasses: null,
      gatewaysFromHost: null,
      gatewayApi: null,
      gateways: null,
      httpRoutes: null,
      tlsRoutes: null,
      backendTlsPolicies: null,
      snapshotsVolumes: { after: 'namespaces', add: needsVolumeSnapshotRules },
    },
  ),
} satisfies Partial<RbacParts>

// templates/statefulset.yaml accepts the settings of volume snapshots, which 0.36 rejects.
const workloadParts = {
  valueValidators: [validateExportKubeConfig],
} satisfies Partial<WorkloadParts>

/** Chart 0.35, as changes to 0.36. */
export const chart = deriveOlderChart(newer, {
  templates: {},
  versionSpecific: { ...rbacParts, ...workloadParts },
})
