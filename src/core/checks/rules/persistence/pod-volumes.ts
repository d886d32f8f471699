import { resolveDistro } from '../../../cluster/topology/distro.ts'
import { valuePaths } from '../../../cluster/topology/paths.ts'
import type { Json, JsonObject, Path } from '../../../text/json.ts'
import { read } from '../../../text/values/tree.ts'
import type { RuleContext } from '../../engine/rule.ts'

// This file lists the volumes and mounts that the chart puts into the pods of the control plane and of etcd,
// and the settings in which the user can add more.

export interface PodVolumeLayout {
  readonly componentName: 'control plane' | 'etcd'

  // These are the paths of the user's lists in the values.
  readonly addVolumesPath: Path
  readonly addMountsPath: Path
  readonly claimTemplatesPath: Path

  // This is what the chart adds itself.
  readonly chartVolumeNames: readonly string[]
  readonly chartMountFolders: readonly string[]
  readonly isDataVolumeAClaim: boolean
}

/**
 * Up to chart 0.25, the pod has a volume with the manifests of CoreDNS, and its configuration is in another
 * folder.
 */
const lastMinorWithOldLayout = 25

export function listPodVolumeLayouts(context: RuleContext): readonly PodVolumeLayout[] {
  const layouts = [buildControlPlaneLayout(context)]
  if (context.topology.hasEtcdStatefulSet) layouts.push(buildEtcdLayout(context.values))
  return layouts
}

/** Lists the folders that the chart mounts in the control-plane container. */
export function listChartMountFolders({ values, chartMinor }: RuleContext): readonly string[] {
  const folders = ['/data', '/binaries', '/pki', '/.cache/helm', '/tmp']
  if (needsPluginVolume(values)) folders.push('/plugins')
  const configFolders =
    chartMinor <= lastMinorWithOldLayout ? ['/var/vcluster', '/manifests/coredns'] : ['/var/lib/vcluster']
  return [...folders, ...configFolders]
}

function buildControlPlaneLayout(context: RuleContext): PodVolumeLayout {
  return {
    componentName: 'control plane',
    addVolumesPath: valuePaths.addVolumes,
    addMountsPath: valuePaths.addVolumeMounts,
    claimTemplatesPath: valuePaths.volumeClaimTemplates,
    chartVolumeNames: listControlPlaneVolumeNames(context),
    chartMountFolders: listChartMountFolders(context),
    isDataVolumeAClaim: context.topology.dataVolumeKind === 'claim',
  }
}

function listControlPlaneVolumeNames({ values, chartMinor }: RuleContext): readonly string[] {
  const volumeNames = ['data', 'binaries', 'certs', 'tmp', 'helm-cache', 'vcluster-config']
  if (needsPluginVolume(values)) volumeNames.push('plugins')
  // The switch may be a boolean or a string. The chart compares it as a string.
  const isCorednsEnabled = read.switchAsString(values, [...valuePaths.coredns, 'enabled']) !== 'false'
  if (chartMinor <= lastMinorWithOldLayout && isCorednsEnabled) volumeNames.push('coredns')
  const distro = resolveDistro(values, chartMinor)
  if (distro === 'k3s') volumeNames.push('k3s-config')
  if (distro === 'k0s') volumeNames.push('run-k0s')
  return volumeNames
}

/**
 * The chart adds the volume for plugins only if one of them has an image. In the old section `plugin`, only
 * version v2 counts, because earlier plugins run in their own containers.
 */
function needsPluginVolume(values: JsonObject): boolean {
  const plugins = Object.values(read.object(values, ['plugins']))
  const oldPlugins = Object.values(read.object(values, ['plugin']))
  const oldV2Plugins = oldPlugins.filter((plugin) => read.string(plugin, ['version']) === 'v2')
  return plugins.some(hasImage) || oldV2Plugins.some(hasImage)
}

function hasImage(plugin: Json): boolean {
  return read.string(plugin, ['image']) !== ''
}

function buildEtcdLayout(values: JsonObject): PodVolumeLayout {
  const persistencePath = [...valuePaths.etcdStatefulSet, 'persistence']
  return {
    componentName: 'etcd',
    addVolumesPath: [...persistencePath, 'addVolumes'],
    addMountsPath: [...persistencePath, 'addVolumeMounts'],
    claimTemplatesPath: valuePaths.etcdVolumeClaimTemplates,
    chartVolumeNames: ['data', 'certs'],
    chartMountFolders: ['/var/lib/etcd', '/run/config/pki'],
    isDataVolumeAClaim:
      read.switchAsString(values, [...persistencePath, 'volumeClaim', 'enabled']) !== 'false',
  }
}
