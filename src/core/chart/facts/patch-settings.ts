/**
 * Settings that a patch version of the chart added. Earlier patches of the same minor version reject them.
 * Source: the release notes of vCluster.
 */
export const settingsAddedInPatches: readonly { readonly path: string; readonly since: string }[] = [
  { path: 'controlPlane.serviceMonitor.interval', since: '0.37.3' },
  { path: 'integrations.argoCD.cluster', since: '0.37.4' },
  { path: 'controlPlane.backingStore.etcd.embedded.defragTimeout', since: '0.37.7' },
]

/**
 * The only setting that a patch version of the chart has removed. Earlier patches of the same minor version
 * accept it as a boolean. Source: chart/values.schema.json at each tag of loft-sh/vcluster.
 */
export const settingRemovedInPatch = {
  path: 'controlPlane.backingStore.etcd.deploy.headlessService.enabled',
  removedInVersions: ['0.20.6', '0.21.2'],
} as const

/**
 * Charts 0.36.0 and 0.36.1 reject these settings. 0.37 has them again, and so does a later patch version of
 * 0.36. Source: the reference for 0.36 in vcluster-docs 1e94c8a2.
 */
export const settingsRejectedOnlyBy036: readonly string[] = [
  'sync.toHost.volumeSnapshots',
  'sync.toHost.volumeSnapshotContents',
  'sync.fromHost.volumeSnapshotClasses',
  'rbac.enableVolumeSnapshotRules',
]
