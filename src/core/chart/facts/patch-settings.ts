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
