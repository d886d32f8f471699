import type { StatefulSetSpec } from 'kubernetes-types/apps/v1'
import type { Volume, VolumeMount, PersistentVolumeClaim } from 'kubernetes-types/core/v1'
import { isTruthyInGo, toGoString } from '../../../text/go/print.ts'
import { toYaml } from '../../../text/go/to-yaml.ts'
import { tpl } from '../../../text/go/tpl.ts'
import type { Json, JsonArray } from '../../../text/json.ts'
import { type TemplateContext, HelmError } from '../context.ts'
import { isFileLoggingEnabled } from './value-validators.ts'
import {
  renderAccessModes,
  parseYamlBlock,
  emulateToYaml,
  emulateToYamlItems,
  emulateUnquotedIfSet,
  emulateUnquotedValue,
} from './helm-idioms.ts'
import { needsPluginVolume } from './plugins.ts'

// The volumes, mounts and volume claims of vCluster's control plane, ported from the Helm chart; names in
// parentheses are the chart's own Helm helpers. The `emulate…` functions return the value that YAML would
// read from the text that the chart prints.
//
// Whatever can differ between chart versions is called through `context.versionSpecific`. For the newest
// chart, `context.versionSpecific.buildBaseVolumes` is the function `buildBaseVolumes` of this file, and so
// on.

const persistencePath = 'controlPlane.statefulSet.persistence'
const logVolumeName = 'vcluster-logs'

export function buildControlPlaneVolumes(context: TemplateContext): Volume[] {
  const pluginVolumes = needsPluginVolume(context) ? [{ name: 'plugins', emptyDir: {} }] : []
  return [
    ...pluginVolumes,
    { name: 'helm-cache', emptyDir: {} },
    ...buildBinariesVolumes(context),
    ...context.versionSpecific.buildBaseVolumes(context),
    ...buildDataVolumes(context),
    ...context.versionSpecific.buildAddedVolumes(context),
  ]
}

export function buildControlPlaneMounts(context: TemplateContext): VolumeMount[] {
  const pluginMounts = needsPluginVolume(context) ? [{ mountPath: '/plugins', name: 'plugins' }] : []
  return [
    ...pluginMounts,
    ...context.versionSpecific.buildBaseVolumeMounts(context),
    ...emulateToYamlItems<VolumeMount>(context.getValue(`${persistencePath}.addVolumeMounts`)),
  ]
}

/** Builds the volumes that the chart itself defines for the control plane and its Kubernetes distribution. */
export function buildBaseVolumes(context: TemplateContext): Volume[] {
  const logVolumes = isFileLoggingEnabled(context)
    ? [{ name: logVolumeName, emptyDir: { sizeLimit: '1Gi' } }]
    : []
  const distro = context.versionSpecific.chooseDistro(context)
  const distroVolumes = distro.emptyDirMounts.map(({ name }) => ({ name, emptyDir: {} }))
  return [
    { name: 'tmp', emptyDir: {} },
    ...logVolumes,
    { name: 'certs', emptyDir: {} },
    ...distroVolumes,
    { name: 'vcluster-config', secret: { secretName: `vc-config-${context.release.name}` } },
  ]
}

/** Builds the mounts that the chart itself defines for the control plane and its Kubernetes distribution. */
export function buildBaseVolumeMounts(context: TemplateContext): VolumeMount[] {
  const distro = context.versionSpecific.chooseDistro(context)
  const mounts = [
    { name: 'data', mountPath: '/data' },
    { name: 'binaries', mountPath: '/binaries' },
    { name: 'certs', mountPath: '/pki' },
    { name: 'helm-cache', mountPath: '/.cache/helm' },
    ...distro.emptyDirMounts,
    { name: 'vcluster-config', mountPath: context.versionSpecific.configFolder },
    { name: 'tmp', mountPath: '/tmp' },
  ]
  if (isFileLoggingEnabled(context)) mounts.push({ name: logVolumeName, mountPath: '/var/log/vcluster' })
  return mounts
}

function buildBinariesVolumes(context: TemplateContext): readonly Volume[] {
  const path = `${persistencePath}.binariesVolume`
  const volumes = context.getValue(path)
  if (isTruthyInGo(volumes)) return emulateToYamlItems(volumes)
  // The chart prints this list even if it is empty, which breaks the YAML of the surrounding list.
  throw new HelmError(
    'manifest',
    'the list of volumes is incomplete: there is no volume for binaries',
    path.split('.'),
  )
}

function buildDataVolumes(context: TemplateContext): readonly Volume[] {
  const userVolumes = context.getValue(`${persistencePath}.dataVolume`)
  if (isTruthyInGo(userVolumes)) return emulateToYamlItems(userVolumes)
  // With a volume claim, the StatefulSet provides the data volume.
  if (context.versionSpecific.isVolumeClaimEnabled(context)) return []
  return [{ name: 'data', emptyDir: {} }]
}

/**
 * Builds the volumes that the user has added. The chart writes them as YAML and passes that through Helm's
 * `tpl`, which may change types and the number of items.
 */
export function buildAddedVolumes(context: TemplateContext): readonly Volume[] {
  const userVolumes = context.getValue(`${persistencePath}.addVolumes`)
  if (!isTruthyInGo(userVolumes)) return []
  const volumesYaml = toYaml(userVolumes)
  const hasTemplateSyntax = volumesYaml.includes('{{')
  if (!hasTemplateSyntax) return emulateToYamlItems(userVolumes)
  return emulateToYamlItems(parseAppendedItems(tpl(volumesYaml, context)))
}

/**
 * Parses YAML that the chart appends to a list that already has items. To parse it in the same position, a
 * dummy item is put in front, and removed from the result.
 */
function parseAppendedItems(itemsYaml: string): Json {
  const items = parseYamlBlock(`- first\n${itemsYaml}`)
  return Array.isArray(items) ? (items as JsonArray).slice(1) : []
}

/** Builds the control plane's volume claims (`vcluster.persistence`). */
export function buildVolumeClaimTemplates(
  context: TemplateContext,
): Pick<StatefulSetSpec, 'volumeClaimTemplates'> {
  const userClaimTemplates = context.getValue(`${persistencePath}.volumeClaimTemplates`)
  if (isTruthyInGo(userClaimTemplates)) return { volumeClaimTemplates: emulateToYaml(userClaimTemplates) }
  if (!context.versionSpecific.isVolumeClaimEnabled(context)) return {}
  return { volumeClaimTemplates: [buildDataClaim(context, `${persistencePath}.volumeClaim`)] }
}

/**
 * Builds the claim for the data of the control plane or of etcd, from the settings at a path in the values.
 */
export function buildDataClaim(context: TemplateContext, volumeClaimPath: string): PersistentVolumeClaim {
  return {
    metadata: { name: 'data' },
    spec: {
      accessModes: renderAccessModes(context.getValue(`${volumeClaimPath}.accessModes`)),
      ...emulateUnquotedIfSet('storageClassName', context.getValue(`${volumeClaimPath}.storageClass`)),
      resources: { requests: { storage: emulateUnquotedValue(context.getValue(`${volumeClaimPath}.size`)) } },
    },
  }
}

/**
 * Checks whether the control plane has its own volume claim. With `auto`, it has one if the backing store is
 * inside its pods (`vcluster.persistence.volumeClaim.enabled`).
 */
export function isVolumeClaimEnabled(context: TemplateContext): boolean {
  if (isTruthyInGo(context.getValue(`${persistencePath}.volumeClaimTemplates`))) return true
  const switchValue = toGoString(context.getValue(`${persistencePath}.volumeClaim.enabled`))
  if (switchValue !== 'auto') return switchValue === 'true'
  return (
    usesEmbeddedDatabase(context) ||
    isTruthyInGo(context.getValue('controlPlane.backingStore.etcd.embedded.enabled'))
  )
}

/**
 * Checks whether the backing store is SQLite: because it is enabled, or because no other store is
 * (`vcluster.database.embedded.enabled`).
 * @throws HelmError if several stores are enabled
 */
export function usesEmbeddedDatabase(context: TemplateContext): boolean {
  const enabledStores = context.versionSpecific.backingStores.filter((store) =>
    isTruthyInGo(context.getValue(`controlPlane.backingStore.${store}.enabled`)),
  )
  if (enabledStores.length > 1) {
    const message = `only one backing store can be enabled, not ${enabledStores.join(' and ')}`
    throw new HelmError('fail', message, ['controlPlane', 'backingStore'])
  }
  return enabledStores.length === 0 || enabledStores[0] === 'database.embedded'
}
