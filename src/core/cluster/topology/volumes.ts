import type { JsonObject, Path } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { valuePaths } from './paths.ts'
import type { ValuesContext } from './topology.ts'

// Reads the volume settings of the control plane and etcd with their paths in the values, so that rules can
// report and fix them.

export type VolumeContext = Pick<ValuesContext, 'values' | 'topology'>

/** The volume claim settings of a workload. */
export interface VolumeClaimSettings {
  readonly componentName: 'control plane' | 'etcd'
  /** The path of its `persistence.volumeClaim` in the values. */
  readonly volumeClaimPath: Path
  readonly templatesPath: Path
  /** Whether the chart renders a claim from `volumeClaim`, and not from custom templates. */
  readonly usesVolumeClaimSetting: boolean
  readonly hasCustomTemplates: boolean
  /** Whether there is a claim from either source. */
  readonly hasAnyClaim: boolean
}

/** Lists the volume claim settings of the control plane, and of etcd if the chart renders its StatefulSet. */
export function listVolumeClaimSettings(context: VolumeContext): readonly VolumeClaimSettings[] {
  const claims = [readControlPlaneClaimSettings(context)]
  if (context.topology.hasEtcdStatefulSet) claims.push(readEtcdClaimSettings(context))
  return claims
}

function readControlPlaneClaimSettings({ values, topology }: VolumeContext): VolumeClaimSettings {
  const hasCustomTemplates = read.list(values, valuePaths.volumeClaimTemplates).length > 0
  const keepsDataInClaim = topology.dataVolumeKind === 'claim'
  return {
    componentName: 'control plane',
    volumeClaimPath: valuePaths.volumeClaim,
    templatesPath: valuePaths.volumeClaimTemplates,
    usesVolumeClaimSetting: keepsDataInClaim && !hasCustomTemplates,
    hasCustomTemplates,
    hasAnyClaim: keepsDataInClaim || hasCustomTemplates,
  }
}

function readEtcdClaimSettings({ values }: VolumeContext): VolumeClaimSettings {
  const hasCustomTemplates = read.list(values, valuePaths.etcdVolumeClaimTemplates).length > 0
  const usesVolumeClaimSetting =
    !hasCustomTemplates && read.switchAsString(values, valuePaths.etcdVolumeClaimEnabled) === 'true'
  return {
    componentName: 'etcd',
    volumeClaimPath: valuePaths.etcdVolumeClaim,
    templatesPath: valuePaths.etcdVolumeClaimTemplates,
    usesVolumeClaimSetting,
    hasCustomTemplates,
    hasAnyClaim: usesVolumeClaimSetting || hasCustomTemplates,
  }
}

/** The storage class of a volume claim. */
export interface StorageClassSetting {
  readonly claimSettings: VolumeClaimSettings
  readonly path: Path
  /** Empty for the default class of the host cluster. */
  readonly className: string
}

/** Lists the storage classes of all volume claims named `data` that the chart renders. */
export function listStorageClassSettings(context: VolumeContext): readonly StorageClassSetting[] {
  const settings: StorageClassSetting[] = []
  for (const claimSettings of listVolumeClaimSettings(context)) {
    const path = findStorageClassPath(context.values, claimSettings)
    if (path) settings.push({ claimSettings, path, className: read.string(context.values, path) })
  }
  return settings
}

/** Returns null if neither `volumeClaim` nor a custom template provides the claim `data`. */
function findStorageClassPath(values: JsonObject, claimSettings: VolumeClaimSettings): Path | null {
  const { usesVolumeClaimSetting, volumeClaimPath, templatesPath } = claimSettings
  if (usesVolumeClaimSetting) return [...volumeClaimPath, 'storageClass']
  const templates = read.list(values, templatesPath)
  const dataIndex = templates.findIndex((template) => read.string(template, ['metadata', 'name']) === 'data')
  if (dataIndex < 0) return null
  return [...templatesPath, String(dataIndex), 'spec', 'storageClassName']
}

/** Whether a volume mount of the control plane contains this file. A relative path never counts. */
export function isFileMounted(values: JsonObject, file: string): boolean {
  if (!file.startsWith('/')) return false
  return read.list(values, valuePaths.addVolumeMounts).some((mount) => {
    const folder = read.string(mount, ['mountPath']).replace(/\/+$/, '')
    return folder !== '' && (file === folder || file.startsWith(`${folder}/`))
  })
}
