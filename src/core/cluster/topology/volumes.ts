import type { JsonObject, Path } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { valuePaths } from './paths.ts'
import type { ValuesContext } from './topology.ts'

// Reads the volume settings of the control plane and etcd with their paths in the values, so that rules can
// report and fix them.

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

/** Volume claims of the control plane, and of etcd if the chart renders it. */
export function listVolumeClaimSettings(context: ValuesContext): readonly VolumeClaimSettings[] {
  const { values, topology } = context
  const hasCustomTemplates = read.list(values, valuePaths.volumeClaimTemplates).length > 0
  const claims: VolumeClaimSettings[] = [
    {
      componentName: 'control plane',
      volumeClaimPath: valuePaths.volumeClaim,
      templatesPath: valuePaths.volumeClaimTemplates,
      usesVolumeClaimSetting: topology.dataVolumeKind === 'claim' && !hasCustomTemplates,
      hasCustomTemplates,
      hasAnyClaim: topology.dataVolumeKind === 'claim' || hasCustomTemplates,
    },
  ]
  if (topology.hasEtcdStatefulSet) {
    const hasTemplates = read.list(values, valuePaths.etcdVolumeClaimTemplates).length > 0
    const isRendered =
      !hasTemplates && read.switchAsString(values, valuePaths.etcdVolumeClaimEnabled) === 'true'
    claims.push({
      componentName: 'etcd',
      volumeClaimPath: valuePaths.etcdVolumeClaim,
      templatesPath: valuePaths.etcdVolumeClaimTemplates,
      usesVolumeClaimSetting: isRendered,
      hasCustomTemplates: hasTemplates,
      hasAnyClaim: isRendered || hasTemplates,
    })
  }
  return claims
}

/** The storage class of a volume claim. */
export interface StorageClassSetting {
  readonly claimSettings: VolumeClaimSettings
  readonly path: Path
  /** Empty for the default class of the host cluster. */
  readonly className: string
}

/** Storage classes of all volume claims named `data` that the chart renders. */
export function listStorageClassSettings(context: ValuesContext): readonly StorageClassSetting[] {
  return listVolumeClaimSettings(context).flatMap((claim) => {
    if (claim.usesVolumeClaimSetting) {
      const path = [...claim.volumeClaimPath, 'storageClass']
      return [{ claimSettings: claim, path, className: read.string(context.values, path) }]
    }
    const templates = read.list(context.values, claim.templatesPath)
    const index = templates.findIndex((template) => read.string(template, ['metadata', 'name']) === 'data')
    if (index < 0) return []
    const path = [...claim.templatesPath, String(index), 'spec', 'storageClassName']
    return [{ claimSettings: claim, path, className: read.string(context.values, path) }]
  })
}

/** Whether a volume mount of the control plane contains this file. A relative path never counts. */
export function isFileMounted(values: JsonObject, file: string): boolean {
  if (!file.startsWith('/')) return false
  return read.list(values, valuePaths.addVolumeMounts).some((mount) => {
    const folder = read.string(mount, ['mountPath']).replace(/\/+$/, '')
    return folder !== '' && (file === folder || file.startsWith(`${folder}/`))
  })
}
