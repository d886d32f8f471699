import type { StatefulSetSpec } from 'kubernetes-types/apps/v1'
import type { Container, Volume, VolumeMount, PersistentVolumeClaim } from 'kubernetes-types/core/v1'
import {
  toGoStringOrEmpty,
  isTruthyInGo,
  sortGoKeys,
  printAndParseInQuotes,
  toGoString,
} from '../../../text/go/print.ts'
import { toYaml } from '../../../text/go/to-yaml.ts'
import { tpl } from '../../../text/go/tpl.ts'
import { isObject, type JsonObject, type Json, type JsonArray } from '../../../text/json.ts'
import { type TemplateContext, HelmError } from '../context.ts'
import { logsToFile } from './checks.ts'
import {
  renderAccessModes,
  parseYamlBlock,
  emulateToYaml,
  emulateToYamlItems,
  emulateLegacyPluginMergeBug,
  emulateToYamlIfSet,
  emulateUnquotedIfSet,
  emulateQuotedListIfSet,
  emulateUnquotedValue,
} from './helm-idioms.ts'

// The plugins, volumes and mounts of the control-plane pod, ported from the chart's templates to TypeScript.
// Names in parentheses, such as `vcluster.persistence`, are the chart's own template helpers. `context.parts`
// holds the pieces that differ between chart versions.
//
// Helm prints text and parses it as YAML. `emulateUnquotedValue` returns what that gives for `{{ value }}`,
// and the `renderYaml…` helpers for `{{ toYaml value }}`. Those that end in `IfSet` leave out the key if the
// value is empty.

interface PluginEntry {
  readonly key: string
  readonly plugin: JsonObject
}

/** Builds the fields shared by all containers of a plugin: image, name, pull policy. */
function buildPluginContainer(context: TemplateContext, { key, plugin }: PluginEntry): Container {
  const registry = context.getValue('controlPlane.advanced.defaultImageRegistry')
  const name = plugin['name']
  return {
    image: emulateUnquotedValue(
      isTruthyInGo(registry)
        ? `${toGoStringOrEmpty(registry)}/${toGoStringOrEmpty(plugin['image'])}`
        : plugin['image'],
    ),
    name: isTruthyInGo(name) ? toGoStringOrEmpty(name) : key,
    ...emulateUnquotedIfSet('imagePullPolicy', plugin['imagePullPolicy']),
  }
}

/** Lists the entries of the legacy `plugin` map or of `plugins`, sorted as Go's `range` does. */
function listPluginEntries(context: TemplateContext, section: 'plugin' | 'plugins'): PluginEntry[] {
  const plugins = context.values[section]
  if (!isObject(plugins)) return []
  return sortGoKeys(plugins).flatMap((key) => {
    const plugin = plugins[key]
    return isObject(plugin) ? [{ key, plugin }] : []
  })
}

/** Plugins by type. */
const pluginEntries = {
  /** `plugins` with an image. */
  current: (context: TemplateContext) =>
    listPluginEntries(context, 'plugins').filter(({ plugin }) => isTruthyInGo(plugin['image'])),
  /** Entries of the legacy map that use the format of `plugins`. */
  legacyV2: (context: TemplateContext) =>
    listPluginEntries(context, 'plugin').filter(
      ({ plugin }) => plugin['version'] === 'v2' && isTruthyInGo(plugin['image']),
    ),
  /** Entries of the legacy map that run as sidecars. */
  sidecars: (context: TemplateContext) =>
    listPluginEntries(context, 'plugin').filter(({ plugin }) => plugin['version'] !== 'v2'),
}

/**
 * Builds the init containers that provide plugins (`vcluster.oldPlugins.initContainers`,
 * `vcluster.plugins.initContainers`).
 */
export function buildPluginInitContainers(context: TemplateContext): Container[] {
  const legacyContainers = pluginEntries.legacyV2(context).map((entry) => ({
    ...buildPluginContainer(context, entry),
    ...buildPluginCommand(entry),
    securityContext: emulateToYaml<Container['securityContext'] & object>(entry.plugin['securityContext']),
    ...buildPluginMounts(entry),
  }))
  const currentContainers = pluginEntries.current(context).map((entry) => ({
    ...buildPluginContainer(context, entry),
    ...buildPluginCommand(entry),
    ...emulateToYamlIfSet('securityContext', entry.plugin['securityContext']),
    ...buildPluginMounts(entry),
  }))
  return [...emulateLegacyPluginMergeBug(legacyContainers), ...currentContainers]
}

function buildPluginCommand({ key, plugin }: PluginEntry): Pick<Container, 'command' | 'args'> {
  if (isTruthyInGo(plugin['command']) || isTruthyInGo(plugin['args']))
    return {
      ...emulateQuotedListIfSet('command', plugin['command']),
      ...emulateQuotedListIfSet('args', plugin['args']),
    }
  return { command: ['sh'], args: ['-c', printAndParseInQuotes(`cp -r /plugin /plugins/${key}`)] }
}

const buildPluginMounts = ({ plugin }: PluginEntry): Pick<Container, 'volumeMounts' | 'resources'> => ({
  volumeMounts: [{ mountPath: '/plugins', name: 'plugins' }],
  // The plugin's own mounts, if it has any, replace the default above.
  ...emulateToYamlIfSet('volumeMounts', plugin['volumeMounts']),
  ...emulateToYamlIfSet('resources', plugin['resources']),
})

/**
 * Legacy plugins run next to the control plane, each on its own port (`vcluster.legacyPlugins.containers`).
 */
export const buildPluginSidecars = (context: TemplateContext): Container[] =>
  pluginEntries.sidecars(context).map((entry, index) => {
    const { key, plugin } = entry
    return {
      ...buildPluginContainer(context, entry),
      ...emulateUnquotedIfSet('workingDir', plugin['workingDir']),
      ...emulateQuotedListIfSet('command', plugin['command']),
      ...emulateQuotedListIfSet('args', plugin['args']),
      env: [
        { name: 'VCLUSTER_PLUGIN_ADDRESS', value: `localhost:${14000 + index}` },
        { name: 'VCLUSTER_PLUGIN_NAME', value: printAndParseInQuotes(key) },
        ...emulateToYamlItems<never>(plugin['env']),
      ],
      envFrom: emulateToYaml(plugin['envFrom']),
      securityContext: emulateToYaml(plugin['securityContext']),
      lifecycle: emulateToYaml(plugin['lifecycle']),
      livenessProbe: emulateToYaml(plugin['livenessProbe']),
      readinessProbe: emulateToYaml(plugin['readinessProbe']),
      startupProbe: emulateToYaml(plugin['startupProbe']),
      volumeDevices: emulateToYaml(plugin['volumeDevices']),
      volumeMounts: emulateToYaml(plugin['volumeMounts']),
      ...emulateToYamlIfSet('resources', plugin['resources']),
    }
  })

const needsPluginVolume = (context: TemplateContext): boolean =>
  pluginEntries.legacyV2(context).length > 0 || pluginEntries.current(context).length > 0

/**
 * The volume to which init containers copy plugins (`vcluster.plugins.volumes`,
 * `vcluster.plugins.volumeMounts`).
 */
const pluginVolume = {
  volumes: (context: TemplateContext): Volume[] =>
    needsPluginVolume(context) ? [{ name: 'plugins', emptyDir: {} }] : [],
  mounts: (context: TemplateContext): VolumeMount[] =>
    needsPluginVolume(context) ? [{ mountPath: '/plugins', name: 'plugins' }] : [],
}

/**
 * Renders `persistence.addVolumes`. The chart writes it as YAML and then runs it as a template, which may
 * change types and the number of items.
 */
export function renderAddedVolumes(context: TemplateContext): readonly Volume[] {
  const list = context.getValue('controlPlane.statefulSet.persistence.addVolumes')
  if (!isTruthyInGo(list)) return []
  const text = toYaml(list)
  return emulateToYamlItems(text.includes('{{') ? parseAppendedItems(tpl(text, context)) : list)
}

/**
 * Parses YAML that the chart inserts into a list after an existing item, and returns the items that it adds.
 */
function parseAppendedItems(text: string): Json {
  const items = parseYamlBlock(`- first\n${text}`)
  return Array.isArray(items) ? (items as JsonArray).slice(1) : []
}

/**
 * Builds the data volume claim of the control plane or etcd from the `volumeClaim` section at a values path.
 */
export function buildDataClaim(context: TemplateContext, path: string): PersistentVolumeClaim {
  return {
    metadata: { name: 'data' },
    spec: {
      accessModes: renderAccessModes(context.getValue(`${path}.accessModes`)),
      ...emulateUnquotedIfSet('storageClassName', context.getValue(`${path}.storageClass`)),
      resources: { requests: { storage: emulateUnquotedValue(context.getValue(`${path}.size`)) } },
    },
  }
}

/**
 * Checks whether the virtual cluster uses SQLite: because it is enabled, or because no other store is
 * (`vcluster.database.embedded.enabled`).
 * @throws TemplateError if several stores are enabled
 */
export function usesEmbeddedDatabase(context: TemplateContext): boolean {
  const enabledStores = context.versionSpecific.backingStores.filter((store) =>
    isTruthyInGo(context.getValue(`controlPlane.backingStore.${store}.enabled`)),
  )
  if (enabledStores.length > 1)
    throw new HelmError('fail', `only one backing store can be enabled, not ${enabledStores.join(' and ')}`, [
      'controlPlane',
      'backingStore',
    ])
  return enabledStores.length === 0 || enabledStores[0] === 'database.embedded'
}

const logVolume = 'vcluster-logs'

/** Builds the control plane's own volume mounts. */
export const buildBaseVolumeMounts = (context: TemplateContext): VolumeMount[] => [
  { name: 'data', mountPath: '/data' },
  { name: 'binaries', mountPath: '/binaries' },
  { name: 'certs', mountPath: '/pki' },
  { name: 'helm-cache', mountPath: '/.cache/helm' },
  ...context.versionSpecific.chooseDistro(context).emptyDirMounts,
  { name: 'vcluster-config', mountPath: context.versionSpecific.configFolder },
  { name: 'tmp', mountPath: '/tmp' },
  ...(logsToFile(context) ? [{ name: logVolume, mountPath: '/var/log/vcluster' }] : []),
]

/** Builds the volumes that the control plane always needs, and those of its distribution. */
export const buildBaseVolumes = (context: TemplateContext): Volume[] => [
  { name: 'tmp', emptyDir: {} },
  ...(logsToFile(context) ? [{ name: logVolume, emptyDir: { sizeLimit: '1Gi' } }] : []),
  { name: 'certs', emptyDir: {} },
  ...context.versionSpecific.chooseDistro(context).emptyDirMounts.map(({ name }) => ({ name, emptyDir: {} })),
  { name: 'vcluster-config', secret: { secretName: `vc-config-${context.release.name}` } },
]

const persistenceSection = 'controlPlane.statefulSet.persistence'

/** Builds the control plane's volume claims (`vcluster.persistence`). */
export function buildVolumeClaimTemplates(
  context: TemplateContext,
): Pick<StatefulSetSpec, 'volumeClaimTemplates'> {
  const templates = context.getValue(`${persistenceSection}.volumeClaimTemplates`)
  if (isTruthyInGo(templates)) return { volumeClaimTemplates: emulateToYaml(templates) }
  if (!context.versionSpecific.isVolumeClaimEnabled(context)) return {}
  return { volumeClaimTemplates: [buildDataClaim(context, `${persistenceSection}.volumeClaim`)] }
}

/** Checks whether the control plane has its own volume claim (`vcluster.persistence.volumeClaim.enabled`). */
export function isVolumeClaimEnabled(context: TemplateContext): boolean {
  if (isTruthyInGo(context.getValue('controlPlane.statefulSet.persistence.volumeClaimTemplates'))) return true
  const enabled = toGoString(context.getValue('controlPlane.statefulSet.persistence.volumeClaim.enabled'))
  if (enabled !== 'auto') return enabled === 'true'
  return (
    usesEmbeddedDatabase(context) ||
    isTruthyInGo(context.getValue('controlPlane.backingStore.etcd.embedded.enabled'))
  )
}

export const buildControlPlaneMounts = (context: TemplateContext): VolumeMount[] => [
  ...pluginVolume.mounts(context),
  ...context.versionSpecific.buildBaseVolumeMounts(context),
  ...emulateToYamlItems<VolumeMount>(
    context.getValue('controlPlane.statefulSet.persistence.addVolumeMounts'),
  ),
]

export const buildControlPlaneVolumes = (context: TemplateContext): Volume[] => [
  ...pluginVolume.volumes(context),
  { name: 'helm-cache', emptyDir: {} },
  ...buildBinariesVolumes(context.getValue(`${persistenceSection}.binariesVolume`)),
  ...context.versionSpecific.buildBaseVolumes(context),
  ...buildDataVolumes(context),
  ...context.versionSpecific.buildAddedVolumes(context),
]

/** The chart prints this list even if it is empty, which breaks the YAML of the surrounding list. */
function buildBinariesVolumes(list: Json | undefined): readonly Volume[] {
  if (isTruthyInGo(list)) return emulateToYamlItems(list)
  throw new HelmError('manifest', 'the list of volumes is incomplete: there is no volume for binaries', [
    'controlPlane',
    'statefulSet',
    'persistence',
    'binariesVolume',
  ])
}

function buildDataVolumes(context: TemplateContext): readonly Volume[] {
  const list = context.getValue(`${persistenceSection}.dataVolume`)
  if (isTruthyInGo(list)) return emulateToYamlItems(list)
  return context.versionSpecific.isVolumeClaimEnabled(context) ? [] : [{ name: 'data', emptyDir: {} }]
}
