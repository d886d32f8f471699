import type { Json, JsonObject, Path } from '../../text/json.ts'
import { splitDottedPath } from '../../text/values/tree.ts'
import { convertImageReferenceToMap, groupNodePoolsByProvider } from './convert-old-values.ts'
import {
  listApiServerImageParts,
  listClusterStoreParts,
  listComponentImageParts,
  listComponentPullPolicyParts,
  listExternalPlatformParts,
  listSleepModeParts,
  listExperimentalSleepModeParts,
  listSnapshotRulesParts,
  type MovedSettingPart,
  type OldValueConverter,
} from './moved-setting-parts.ts'

// The table of the settings that newer chart versions moved, converted or removed. Each entry starts with the
// number of the first minor version without the old setting: 32 means 0.32.
//
// A migration always consults the target chart too. It skips an entry if that chart has the old setting. If a
// setting has several entries, it takes the first whose successor that chart has.

/**
 * Lists the parts of an old value that can be migrated without loss: each part either moves to a new path, or
 * is no longer needed. All other parts are lost.
 * @param originalOverrides the overrides before any setting was moved. For example, the image of the
 *   scheduler is compared with the old image of the API server.
 */
type PartLister = (oldValue: Json, originalOverrides: JsonObject) => readonly MovedSettingPart[]

/** A setting that newer charts have elsewhere, in another form or not at all. */
export interface MovedSetting {
  readonly oldPath: Path
  readonly removedInMinor: number
  /** The new paths of the setting, or the settings to use instead; empty if there are none. */
  readonly successorPaths: readonly Path[]
  /** Without this function, the whole value moves unchanged. */
  readonly listMigratableParts?: PartLister | undefined
  /** The old type of the setting, if only its type changed. */
  readonly oldType?: 'string' | 'object'
  /** Newer charts behave as if the setting were on, so only users who switched it off lose something. */
  readonly isAlwaysOn?: true
}

const k8sPath = 'controlPlane.distro.k8s'
const standalonePath = 'controlPlane.standalone'
const networkPolicyPath = 'policies.networkPolicy'
const secretSyncPath = 'integrations.externalSecrets.sync'

/**
 * The order matters in two cases. If a setting moved twice, the entry for the earlier move comes first. And a
 * setting comes before the section that contained it.
 * Sources: chart/values.schema.json, chart/templates, config/config.go and config/warnings.go of
 * loft-sh/vcluster at each minor version.
 */
export const movedSettings: readonly MovedSetting[] = [
  defineMove(25, `${k8sPath}.apiServer.image`, [`${k8sPath}.image`], listApiServerImageParts),
  defineMove(25, `${k8sPath}.apiServer.imagePullPolicy`, [`${k8sPath}.imagePullPolicy`]),
  ...defineMovesToSharedImage('controllerManager'),
  ...defineMovesToSharedImage('scheduler'),
  defineManualMove(26, 'controlPlane.distro.k0s', k8sPath),
  defineManualMove(33, 'controlPlane.distro.k3s', k8sPath),
  defineMove(30, `${standalonePath}.autoNodes.requirements`, [
    `${standalonePath}.autoNodes.nodeTypeSelector`,
  ]),
  defineMove(27, 'privateNodes.kubelet.cgroupDriver', ['privateNodes.kubelet.config.cgroupDriver']),
  defineTypeChange(27, 'sync.toHost.pods.rewriteHosts.initContainer.image', {
    oldType: 'string',
    convert: convertImageReferenceToMap,
  }),
  defineTypeChange(30, 'privateNodes.autoNodes', { oldType: 'object', convert: groupNodePoolsByProvider }),

  // The first of these two entries applies to charts 0.24 to 0.31, which have `sleepMode`. Later charts only
  // have `sleep.auto`, so the second entry applies to them.
  defineMove(24, 'experimental.sleepMode', ['sleepMode'], listExperimentalSleepModeParts),
  defineMove(24, 'experimental.sleepMode', ['sleep.auto'], listSleepModeParts),
  defineMove(32, 'sleepMode', ['sleep.auto'], listSleepModeParts),
  defineMove(
    32,
    'external.platform',
    ['platform.project', 'platform.apiKey', 'sleep.auto', 'deletion.auto', 'snapshots.auto'],
    listExternalPlatformParts,
  ),
  defineRemoval(32, 'external'),

  defineManualMove(26, 'experimental.multiNamespaceMode', 'sync.toHost.namespaces'),
  defineManualMove(28, 'experimental.genericSync', 'sync.toHost.customResources'),
  defineRemoval(21, 'experimental.syncSettings.syncLabels'),
  defineRemoval(25, 'experimental.reuseNamespace'),
  defineRemoval(26, 'experimental.syncSettings.disableSync'),
  defineRemoval(26, 'experimental.syncSettings.rewriteKubernetesService'),
  defineRemoval(27, `${standalonePath}.joinNode.name`),
  defineRemoval(27, `${standalonePath}.joinNode.containerd.importImages`),
  defineRemoval(27, 'privateNodes.joinNode.containerd.importImages'),
  defineRemoval(27, 'privateNodes.autoUpgrade.bundleRepository'),
  defineRemoval(27, 'privateNodes.importNodeBinaries'),
  defineRemoval(28, `${standalonePath}.bundle`),
  defineRemoval(28, `${standalonePath}.bundleRepository`),
  defineRemoval(28, `${standalonePath}.syncConfig`),
  defineRemoval(28, 'experimental.isolatedControlPlane'),
  defineRemoval(29, 'experimental.syncSettings.targetNamespace'),
  defineRemoval(36, 'snapshots.auto.volumes'),
  defineRemoval(36, 'deploy.volumeSnapshotController'),

  // Only 0.36.0 and 0.36.1 reject the four settings of this group, so a migration removes only those that
  // have no effect, and only for these charts.
  defineRemoval(36, 'sync.toHost.volumeSnapshots'),
  defineRemoval(36, 'sync.toHost.volumeSnapshotContents'),
  defineRemoval(36, 'sync.fromHost.volumeSnapshotClasses'),
  defineRemoval(36, 'rbac.enableVolumeSnapshotRules', listSnapshotRulesParts),

  defineMove(29, `${secretSyncPath}.stores`, [`${secretSyncPath}.toHost.stores`]),
  defineAlwaysOn(29, `${secretSyncPath}.externalSecrets`),
  defineMove(
    29,
    `${secretSyncPath}.clusterStores`,
    [`${secretSyncPath}.fromHost.clusterStores`],
    listClusterStoreParts,
  ),

  defineMove(31, `${networkPolicyPath}.outgoingConnections.ipBlock`, [
    `${networkPolicyPath}.workload.publicEgress`,
  ]),
  defineAlwaysOn(31, `${networkPolicyPath}.outgoingConnections.platform`),
  defineRemoval(31, `${networkPolicyPath}.outgoingConnections`),
  defineMove(31, `${networkPolicyPath}.extraControlPlaneRules`, [`${networkPolicyPath}.controlPlane.egress`]),
  defineMove(31, `${networkPolicyPath}.extraWorkloadRules`, [`${networkPolicyPath}.workload.egress`]),
]

function defineMove(
  removedInMinor: number,
  oldPath: string,
  successorPaths: readonly string[],
  listMigratableParts?: PartLister,
): MovedSetting {
  return {
    oldPath: splitDottedPath(oldPath),
    removedInMinor,
    successorPaths: successorPaths.map(splitDottedPath),
    listMigratableParts,
  }
}

/** Defines a setting that has a successor, but whose value cannot be carried over automatically. */
function defineManualMove(removedInMinor: number, oldPath: string, successorPath: string): MovedSetting {
  return defineMove(removedInMinor, oldPath, [successorPath], listNoParts)
}

/**
 * Defines a setting without a successor.
 * @param listUnneededParts lists the parts that can be dropped without loss, such as a default value
 */
function defineRemoval(
  removedInMinor: number,
  oldPath: string,
  listUnneededParts: PartLister = listNoParts,
): MovedSetting {
  return defineMove(removedInMinor, oldPath, [], listUnneededParts)
}

/** Defines a switch that was removed because its feature is now always on. */
function defineAlwaysOn(removedInMinor: number, oldPath: string): MovedSetting {
  return { ...defineRemoval(removedInMinor, oldPath), isAlwaysOn: true }
}

/** Defines a setting that kept its path, but has another type. */
function defineTypeChange(
  removedInMinor: number,
  path: string,
  { oldType, convert }: { readonly oldType: 'string' | 'object'; readonly convert: OldValueConverter },
): MovedSetting {
  const wholeSetting: MovedSettingPart = {
    action: 'move',
    subpath: [],
    newPath: splitDottedPath(path),
    convert,
  }
  return { ...defineMove(removedInMinor, path, [path], () => [wholeSetting]), oldType }
}

/** Since 0.25, a component of Kubernetes has no image of its own, and shares that of the API server. */
function defineMovesToSharedImage(component: string): readonly MovedSetting[] {
  return [
    defineMove(25, `${k8sPath}.${component}.image`, [`${k8sPath}.image`], listComponentImageParts),
    defineMove(
      25,
      `${k8sPath}.${component}.imagePullPolicy`,
      [`${k8sPath}.imagePullPolicy`],
      listComponentPullPolicyParts,
    ),
  ]
}

function listNoParts(): readonly MovedSettingPart[] {
  return []
}
