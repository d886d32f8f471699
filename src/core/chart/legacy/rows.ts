import { t } from '../../../i18n/index.ts'
import { controlPlanePodRows } from './control-plane-pod-rows.ts'
import { etcdAndComponentRows } from './etcd-and-component-rows.ts'
import { networkRows } from './network-rows.ts'
import { policyAndGeneralRows } from './policy-and-general-rows.ts'
import { type LegacyRow, legacyConversions, getDottedNewKey } from './row.ts'

// The table that converts the values of the charts before 0.20. This file has the rows for `sync.*`, and
// joins them with the rows for the other sections.
//
// Each row moves the value of an old key (`from`) to the first key in `to` that the new chart has. `convert`
// changes the value on the way, and `hint` is shown to the user. `dropReason` says why the value is dropped
// if there is no `to`, or if the new chart cannot take the value. A value that equals `oldDefault` is dropped
// silently. An old key has several rows if it sets several new keys, or differs between `distros`.
//
// Source: config/legacyconfig in loft-sh/vcluster, v0.20 to v0.31.

const { keepIfTrue, parseLabels, parseYamlMap } = legacyConversions

/** The new name of each resource type that is synced to the host cluster, by its old name. */
const toHostResourceNames: Readonly<Record<string, string>> = {
  services: 'services',
  configmaps: 'configMaps',
  secrets: 'secrets',
  endpoints: 'endpoints',
  pods: 'pods',
  persistentvolumeclaims: 'persistentVolumeClaims',
  ingresses: 'ingresses',
  persistentvolumes: 'persistentVolumes',
  storageclasses: 'storageClasses',
  priorityclasses: 'priorityClasses',
  networkpolicies: 'networkPolicies',
  poddisruptionbudgets: 'podDisruptionBudgets',
  serviceaccounts: 'serviceAccounts',
}
/** The new name of each resource type that is synced from the host cluster, by its old name. */
const fromHostResourceNames: Readonly<Record<string, string>> = {
  events: 'events',
  ingressclasses: 'ingressClasses',
  hoststorageclasses: 'storageClasses',
  'legacy-storageclasses': 'storageClasses',
  nodes: 'nodes',
  csistoragecapacities: 'csiStorageCapacities',
  csinodes: 'csiNodes',
  csidrivers: 'csiDrivers',
}

const virtualSchedulerKey = 'controlPlane.advanced.virtualScheduler.enabled'

const syncRows: readonly LegacyRow[] = [
  // As in the old charts, syncing ingresses also syncs their classes. Later rows win, so the row for
  // `sync.ingressclasses.enabled` from `buildSyncEnabledRows` overrides this one.
  { from: 'sync.ingresses.enabled', to: ['sync.fromHost.ingressClasses.enabled'], convert: keepIfTrue },
  {
    from: 'sync.fake-nodes.enabled',
    dropReason: () => t`Nodes that are not synced are always fake.`,
    oldDefault: true,
  },
  {
    from: 'sync.fake-persistentvolumes.enabled',
    dropReason: () => t`Volumes that are not synced are always fake.`,
    oldDefault: true,
  },
  ...buildSyncEnabledRows(toHostResourceNames, 'toHost'),
  ...buildSyncEnabledRows(fromHostResourceNames, 'fromHost'),
  {
    from: 'sync.volumesnapshots.enabled',
    to: ['sync.toHost.volumeSnapshots.enabled'],
    dropReason: () => t`Charts since 0.36 reject this setting.`,
    oldDefault: false,
  },
  { from: 'sync.configmaps.all', to: ['sync.toHost.configMaps.all'] },
  { from: 'sync.secrets.all', to: ['sync.toHost.secrets.all'] },
  { from: 'sync.pods.ephemeralContainers', dropReason: explainObsoletePermission, oldDefault: false },
  { from: 'sync.pods.status', dropReason: explainObsoletePermission, oldDefault: false },
  { from: 'sync.nodes.fakeKubeletIPs', to: ['networking.advanced.proxyKubelets.byIP'] },
  { from: 'sync.nodes.syncAllNodes', to: ['sync.fromHost.nodes.selector.all'] },
  { from: 'sync.nodes.nodeSelector', to: ['sync.fromHost.nodes.selector.labels'], convert: parseLabels },
  {
    from: 'sync.nodes.enableScheduler',
    to: ['controlPlane.distro.k8s.scheduler.enabled', virtualSchedulerKey],
    distros: ['k8s', 'eks'],
  },
  { from: 'sync.nodes.enableScheduler', to: [virtualSchedulerKey], distros: ['k3s', 'k0s'] },
  { from: 'sync.nodes.syncNodeChanges', to: ['sync.fromHost.nodes.syncBackChanges'] },
  {
    from: 'sync.nodes.reservedResources',
    dropReason: () => t`Resources of the nodes in the virtual cluster can no longer be reserved.`,
    oldDefault: { cpu: '', memory: '', ephemeralStorage: '' },
  },
  {
    from: 'sync.generic.config',
    to: ['experimental.genericSync'],
    convert: parseYamlMap,
    hint: () =>
      t`Charts after 0.27 sync custom resources with sync.toHost.customResources and sync.fromHost.customResources.`,
  },
  { from: 'sync.generic.role.extraRules', to: ['experimental.genericSync.role.extraRules'] },
  { from: 'sync.generic.clusterRole.extraRules', to: ['experimental.genericSync.clusterRole.extraRules'] },
]

/**
 * The conversion of every key of the charts before 0.20, except the few in `convert-legacy.ts` and
 * `convert-flags.ts`.
 */
export const legacyKeyMappings: readonly LegacyRow[] = [
  ...syncRows,
  ...controlPlanePodRows,
  ...etcdAndComponentRows,
  ...networkRows,
  ...policyAndGeneralRows,
]

/** Builds rows such as the one from `sync.configmaps.enabled` to `sync.toHost.configMaps.enabled`. */
function buildSyncEnabledRows(
  newNamesByOldName: Readonly<Record<string, string>>,
  direction: 'toHost' | 'fromHost',
): readonly LegacyRow[] {
  return Object.entries(newNamesByOldName).map(([oldName, newName]) => ({
    from: `sync.${oldName}.enabled`,
    to: [`sync.${direction}.${newName}.enabled`],
  }))
}

function explainObsoletePermission(): string {
  return t`The Role of the control plane no longer needs a setting for this.`
}

/** Pairs of a setting's dotted key before 0.20 (`from`) and now (`to`). */
export const legacyKeyRenames = legacyKeyMappings.flatMap(({ from, to: newKeys = [] }) =>
  newKeys.map((newKey) => ({ from, to: getDottedNewKey(newKey) })),
)
