import type { Container, EnvVar, SecurityContext } from 'kubernetes-types/core/v1'
import { toGoStringOrEmpty, isTruthyInGo, sortGoKeys, printAndParseInQuotes } from '../../../text/go/print.ts'
import { isObject, type JsonObject } from '../../../text/json.ts'
import type { TemplateContext } from '../context.ts'
import {
  emulateToYaml,
  emulateToYamlItems,
  emulateLegacyPluginMergeBug,
  emulateToYamlIfSet,
  emulateUnquotedIfSet,
  emulateQuotedListIfSet,
  emulateUnquotedValue,
} from './helm-idioms.ts'

// The containers for vCluster's plugins, ported from the Helm chart; names in parentheses are the chart's own
// Helm helpers. The `emulate…` and `printAndParse…` functions return the value that YAML would read from the
// text that the chart prints.
//
// There are three kinds of plugins:
// - Current plugins are in the map `plugins`. An init container copies each to a volume of the control plane.
// - Legacy v2 plugins are in the older map `plugin`, with `version: v2`. They are copied in the same way.
// - All other entries of `plugin` run as sidecars.

interface Plugin {
  /** The key of the plugin in its map. */
  readonly key: string
  readonly settings: JsonObject
}

const firstSidecarPort = 14000

/**
 * Builds the init containers that copy plugins (`vcluster.oldPlugins.initContainers`,
 * `vcluster.plugins.initContainers`).
 */
export function buildPluginInitContainers(context: TemplateContext): Container[] {
  const legacyContainers = listLegacyV2Plugins(context).map((plugin) => ({
    ...buildImageAndName(context, plugin),
    ...buildCopyCommand(plugin),
    // For a legacy plugin, the chart prints this field even if it is empty.
    securityContext: emulateToYaml<SecurityContext>(plugin.settings['securityContext']),
    ...buildMountsAndResources(plugin),
  }))
  const currentContainers = listCurrentPlugins(context).map((plugin) => ({
    ...buildImageAndName(context, plugin),
    ...buildCopyCommand(plugin),
    ...emulateToYamlIfSet('securityContext', plugin.settings['securityContext']),
    ...buildMountsAndResources(plugin),
  }))
  // The chart omits the line break between legacy containers, so YAML reads them as a single one.
  return [...emulateLegacyPluginMergeBug(legacyContainers), ...currentContainers]
}

/**
 * Builds the plugins that run next to the control plane, each on its own port
 * (`vcluster.legacyPlugins.containers`).
 */
export function buildPluginSidecars(context: TemplateContext): Container[] {
  return listSidecarPlugins(context).map((plugin, index) =>
    buildSidecar(context, plugin, firstSidecarPort + index),
  )
}

/**
 * Checks whether any init container copies a plugin, which needs a volume (`vcluster.plugins.volumes`,
 * `vcluster.plugins.volumeMounts`).
 */
export function needsPluginVolume(context: TemplateContext): boolean {
  return listLegacyV2Plugins(context).length > 0 || listCurrentPlugins(context).length > 0
}

function listCurrentPlugins(context: TemplateContext): Plugin[] {
  return listPlugins(context, 'plugins').filter(hasImage)
}

function listLegacyV2Plugins(context: TemplateContext): Plugin[] {
  return listPlugins(context, 'plugin').filter((plugin) => isV2(plugin) && hasImage(plugin))
}

function listSidecarPlugins(context: TemplateContext): Plugin[] {
  return listPlugins(context, 'plugin').filter((plugin) => !isV2(plugin))
}

function hasImage({ settings }: Plugin): boolean {
  return isTruthyInGo(settings['image'])
}

function isV2({ settings }: Plugin): boolean {
  return settings['version'] === 'v2'
}

/** Lists the plugins of one map, sorted as Go's `range` does. */
function listPlugins(context: TemplateContext, mapName: 'plugin' | 'plugins'): Plugin[] {
  const settingsByKey = context.values[mapName]
  if (!isObject(settingsByKey)) return []
  const plugins: Plugin[] = []
  for (const key of sortGoKeys(settingsByKey)) {
    const settings = settingsByKey[key]
    if (isObject(settings)) plugins.push({ key, settings })
  }
  return plugins
}

/** Builds the fields that the containers of all kinds of plugins have. */
function buildImageAndName(context: TemplateContext, { key, settings }: Plugin): Container {
  const registry = context.getValue('controlPlane.advanced.defaultImageRegistry')
  const image = isTruthyInGo(registry)
    ? `${toGoStringOrEmpty(registry)}/${toGoStringOrEmpty(settings['image'])}`
    : settings['image']
  return {
    image: emulateUnquotedValue(image),
    name: isTruthyInGo(settings['name']) ? toGoStringOrEmpty(settings['name']) : key,
    ...emulateUnquotedIfSet('imagePullPolicy', settings['imagePullPolicy']),
  }
}

function buildCopyCommand({ key, settings }: Plugin): Pick<Container, 'command' | 'args'> {
  const hasCustomCommand = isTruthyInGo(settings['command']) || isTruthyInGo(settings['args'])
  if (hasCustomCommand) {
    return {
      ...emulateQuotedListIfSet('command', settings['command']),
      ...emulateQuotedListIfSet('args', settings['args']),
    }
  }
  return { command: ['sh'], args: ['-c', printAndParseInQuotes(`cp -r /plugin /plugins/${key}`)] }
}

function buildMountsAndResources({ settings }: Plugin): Pick<Container, 'volumeMounts' | 'resources'> {
  const userMounts = settings['volumeMounts']
  const defaultMounts = [{ mountPath: '/plugins', name: 'plugins' }]
  return {
    volumeMounts: isTruthyInGo(userMounts) ? emulateToYaml(userMounts) : defaultMounts,
    ...emulateToYamlIfSet('resources', settings['resources']),
  }
}

function buildSidecar(context: TemplateContext, plugin: Plugin, port: number): Container {
  const { key, settings } = plugin
  return {
    ...buildImageAndName(context, plugin),
    ...emulateUnquotedIfSet('workingDir', settings['workingDir']),
    ...emulateQuotedListIfSet('command', settings['command']),
    ...emulateQuotedListIfSet('args', settings['args']),
    env: [
      { name: 'VCLUSTER_PLUGIN_ADDRESS', value: `localhost:${port}` },
      { name: 'VCLUSTER_PLUGIN_NAME', value: printAndParseInQuotes(key) },
      ...emulateToYamlItems<EnvVar>(settings['env']),
    ],
    envFrom: emulateToYaml(settings['envFrom']),
    securityContext: emulateToYaml(settings['securityContext']),
    lifecycle: emulateToYaml(settings['lifecycle']),
    livenessProbe: emulateToYaml(settings['livenessProbe']),
    readinessProbe: emulateToYaml(settings['readinessProbe']),
    startupProbe: emulateToYaml(settings['startupProbe']),
    volumeDevices: emulateToYaml(settings['volumeDevices']),
    volumeMounts: emulateToYaml(settings['volumeMounts']),
    ...emulateToYamlIfSet('resources', settings['resources']),
  }
}
