import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { parseMinorNumber } from '../../text/formats/minor.ts'
import { isSameJson, getAtPath, splitDottedPath, read } from '../../text/values/tree.ts'
import type { Catalog } from './catalog.ts'
import { findShippedImageTag } from './validate.ts'

// The table `movedSettings`, at the end of this file, lists the settings that newer chart versions moved,
// converted or removed. The functions before it build its entries and convert values. A minor version is
// written as a number: 32 means 0.32.

/**
 * Describes how one key of a moved setting migrates. `key` is empty for the setting itself, and `to` is empty
 * if the key can be discarded without loss. `convert` returns undefined if the value has no equivalent.
 */
export type MovedSettingPart = readonly [
  key: string,
  to: string,
  convert?: (value: Json, catalog: Catalog) => Json | undefined,
]

/** A setting that newer charts have elsewhere, in another form or not at all. */
export interface MovedSetting {
  readonly from: Path
  /** The first minor version without it: 32 for `0.32`. */
  readonly removedInMinor: number
  /** Its new paths, or the settings to use instead; empty if there are none. */
  readonly to: readonly Path[]
  /** Lists the parts of a value that can be migrated. Without this function, the value moves unchanged. */
  readonly parts?: (value: Json, overrides: JsonObject) => readonly MovedSettingPart[]
  /** Its old type, if only that changed. */
  readonly oldType?: 'string' | 'object'
  /** Newer charts behave as if it were on, so something is lost only if it is off. */
  readonly isAlwaysOn?: true
}

/** Builds an entry of the table. `to` has the new paths, separated by spaces. */
const move = (
  removedInMinor: number,
  from: string,
  to: string,
  parts?: MovedSetting['parts'],
): MovedSetting => ({
  from: splitDottedPath(from),
  removedInMinor,
  to: to.split(' ').filter(Boolean).map(splitDottedPath),
  ...(parts && { parts }),
})

/** The key of a part that is the setting itself. */
const wholeSetting = ''

/** Builds the part for a key that can be discarded without loss. */
const discardKey = (key: string): MovedSettingPart => [key, '']

const keepNothing = (): readonly MovedSettingPart[] => []

const removeSettings = (removedInMinor: number, ...settings: readonly string[]): readonly MovedSetting[] =>
  settings.map((from) => move(removedInMinor, from, '', keepNothing))

const markAlwaysOn = (removedInMinor: number, from: string): MovedSetting => ({
  ...move(removedInMinor, from, '', keepNothing),
  isAlwaysOn: true,
})

const changeType = (
  removedInMinor: number,
  path: string,
  oldType: 'string' | 'object',
  convert: (value: Json, catalog: Catalog) => Json | undefined,
): MovedSetting => ({
  ...move(removedInMinor, path, path, () => [[wholeSetting, path, convert]]),
  oldType,
})

/** Moves keys, separated by spaces, into another section under the same names. */
const moveKeys = (section: string, keys: string, oldPrefix = ''): readonly MovedSettingPart[] =>
  keys.split(' ').map((key) => [`${oldPrefix}${key}`, `${section}.${key}`])

/** In 0.24, the wake-up schedule moved out of `autoSleep`. */
const toSleepMode = (): readonly MovedSettingPart[] => [
  ...moveKeys('sleepMode', 'enabled timeZone autoSleep.afterInactivity autoSleep.schedule autoSleep.exclude'),
  ['autoSleep.wakeup', 'sleepMode.autoWakeup'],
]

/**
 * `autoSleep` and `autoWakeup` became one section without a switch, so the switch alone has no equivalent.
 */
const toSleep = (value: Json): readonly MovedSettingPart[] =>
  read.isTrue(value, ['enabled']) && Object.keys(read.object(value, [])).length > 1
    ? [
        discardKey('enabled'),
        ...moveKeys('sleep.auto', 'afterInactivity schedule', 'autoSleep.'),
        ['timeZone', 'sleep.auto.timezone'],
        ...moveKeys('sleep.auto', 'exclude wakeup', 'autoSleep.'),
        ['autoWakeup', 'sleep.auto.wakeup'],
      ]
    : []

/** Converts whole seconds to a duration: `3600` becomes `1h`. */
function toDuration(value: Json): Json {
  const seconds = typeof value === 'string' && /^\d+$/.test(value) ? Number(value) : value
  if (typeof seconds !== 'number' || !Number.isInteger(seconds)) return value
  if (seconds > 0 && seconds % 3600 === 0) return `${seconds / 3600}h`
  return seconds > 0 && seconds % 60 === 0 ? `${seconds / 60}m` : `${seconds}s`
}

const snapshotParts: readonly MovedSettingPart[] = [
  discardKey('autoSnapshot.enabled'),
  ...moveKeys('snapshots.auto', 'schedule timezone retention storage volumes', 'autoSnapshot.'),
]

/** `external.platform` was split into 4 sections in 0.32, and snapshots lost their switch. */
const splitPlatformSettings = (value: Json): readonly MovedSettingPart[] => [
  ...moveKeys('platform', 'apiKey project'),
  ['autoSleep.afterInactivity', 'sleep.auto.afterInactivity', toDuration],
  ...moveKeys('sleep.auto', 'schedule timezone', 'autoSleep.'),
  ['autoSleep.autoWakeup', 'sleep.auto.wakeup'],
  ['autoDelete.afterInactivity', 'deletion.auto.afterInactivity', toDuration],
  ...(read.isTrue(value, ['autoSnapshot', 'enabled']) ? snapshotParts : []),
]

const k8s = 'controlPlane.distro.k8s'

/**
 * The tags of chart 0.25 by Kubernetes minor version. Later charts get the same, as they would after an
 * upgrade through 0.25.
 */
const tagsOfChart25: Readonly<Record<number, string>> = { 30: 'v1.30.2', 31: 'v1.31.1', 32: 'v1.32.8' }

/**
 * Since 0.25, one image contains all components. Only the Kubernetes minor version of the old tag is kept.
 */
const toKubernetesTag = (tag: Json, catalog: Catalog): Json | undefined =>
  typeof tag === 'string'
    ? (tagsOfChart25[parseMinorNumber(tag) ?? 0] ?? findShippedImageTag(catalog, tag) ?? undefined)
    : undefined

/** Discards the registry and repository of a component if they are those of Kubernetes itself. */
const discardDefaultImageKeys = (image: Json): readonly MovedSettingPart[] =>
  ['registry', 'repository']
    .filter((key) => /^(?:registry\.k8s\.io|kube-[a-z-]+)$/.test(read.string(image, [key])))
    .map(discardKey)

const matchesApiServer = (value: Json | undefined, overrides: JsonObject, key: string): boolean =>
  isSameJson(value, getAtPath(overrides, splitDottedPath(`${k8s}.apiServer.${key}`)))

/** The other components now use the image of the API server. */
const mergeComponentImage = (component: string): readonly MovedSetting[] => [
  move(25, `${k8s}.${component}.image`, `${k8s}.image`, (image, overrides) =>
    matchesApiServer(getAtPath(image, ['tag']), overrides, 'image.tag')
      ? [...discardDefaultImageKeys(image), discardKey('tag')]
      : [],
  ),
  move(25, `${k8s}.${component}.imagePullPolicy`, `${k8s}.imagePullPolicy`, (policy, overrides) =>
    matchesApiServer(policy, overrides, 'imagePullPolicy') ? [discardKey(wholeSetting)] : [],
  ),
]

/**
 * Splits an image reference. All parts are set, because their defaults belong to another image. `a.io/alpine`
 * stays whole, because vCluster inserts `library/` between a registry and a repository without a slash.
 */
function toImage(value: Json): Json | undefined {
  // Matches `ghcr.io/org/app:1.2`, where the registry and the tag are optional.
  const reference =
    /^(?:([\w-]+[.:][\w.:-]+|localhost)\/(?=.*\/))?((?:[\w.:-]+\/)*[\w.@-]+)(?::([\w.@:-]+))?$/
  const [, registry = '', repository, tag = 'latest'] = reference.exec(read.string(value, [])) ?? []
  return repository === undefined ? undefined : { registry, repository, tag }
}

/** Since 0.30, node pools are grouped by their provider, and `requirements` is called `nodeTypeSelector`. */
function toProviders(value: Json): Json | undefined {
  const groups = new Map<Json, JsonObject>()
  for (const [kind, pools] of Object.entries(read.object(value, []))) {
    if (!['static', 'dynamic'].includes(kind) || !Array.isArray(pools)) return undefined
    for (const entry of read.list(pools, [])) {
      const { provider, requirements, ...pool }: JsonObject = isObject(entry) ? entry : {}
      if (provider === undefined) return undefined
      const group = groups.get(provider) ?? { provider }
      const renamedPool = { ...pool, ...(requirements !== undefined && { nodeTypeSelector: requirements }) }
      groups.set(provider, { ...group, [kind]: [...read.list(group, [kind]), renamedPool] })
    }
  }
  return groups.size > 0 ? [...groups.values()] : undefined
}

const policies = 'policies.networkPolicy'
const stores = 'integrations.externalSecrets.sync'
const standalone = 'controlPlane.standalone'

/**
 * Settings that were moved or removed. The order matters: if a setting has several entries, the one with its
 * nearest successor comes first, and a setting comes before the section that contained it.
 * Sources: chart/values.schema.json, chart/templates, config/config.go and config/warnings.go of
 * loft-sh/vcluster at each minor version.
 */
export const movedSettings: readonly MovedSetting[] = [
  move(25, `${k8s}.apiServer.image`, `${k8s}.image`, (image) => [
    ...discardDefaultImageKeys(image),
    ['tag', `${k8s}.image.tag`, toKubernetesTag],
  ]),
  move(25, `${k8s}.apiServer.imagePullPolicy`, `${k8s}.imagePullPolicy`),
  ...['controllerManager', 'scheduler'].flatMap(mergeComponentImage),
  move(26, 'controlPlane.distro.k0s', k8s, keepNothing),
  move(33, 'controlPlane.distro.k3s', k8s, keepNothing),
  move(30, `${standalone}.autoNodes.requirements`, `${standalone}.autoNodes.nodeTypeSelector`),
  move(27, 'privateNodes.kubelet.cgroupDriver', 'privateNodes.kubelet.config.cgroupDriver'),
  changeType(27, 'sync.toHost.pods.rewriteHosts.initContainer.image', 'string', toImage),
  changeType(30, 'privateNodes.autoNodes', 'object', toProviders),
  move(24, 'experimental.sleepMode', 'sleepMode', toSleepMode),
  move(24, 'experimental.sleepMode', 'sleep.auto', toSleep),
  move(32, 'sleepMode', 'sleep.auto', toSleep),
  move(
    32,
    'external.platform',
    'platform.project platform.apiKey sleep.auto deletion.auto snapshots.auto',
    splitPlatformSettings,
  ),
  ...removeSettings(32, 'external'),
  move(26, 'experimental.multiNamespaceMode', 'sync.toHost.namespaces', keepNothing),
  move(28, 'experimental.genericSync', 'sync.toHost.customResources', keepNothing),
  ...removeSettings(21, 'experimental.syncSettings.syncLabels'),
  ...removeSettings(25, 'experimental.reuseNamespace'),
  ...removeSettings(
    26,
    'experimental.syncSettings.disableSync',
    'experimental.syncSettings.rewriteKubernetesService',
  ),
  ...removeSettings(
    27,
    `${standalone}.joinNode.name`,
    `${standalone}.joinNode.containerd.importImages`,
    'privateNodes.joinNode.containerd.importImages',
    'privateNodes.autoUpgrade.bundleRepository',
    'privateNodes.importNodeBinaries',
  ),
  ...removeSettings(28, `${standalone}.bundle`, `${standalone}.bundleRepository`, `${standalone}.syncConfig`),
  ...removeSettings(28, 'experimental.isolatedControlPlane'),
  ...removeSettings(29, 'experimental.syncSettings.targetNamespace'),
  ...removeSettings(36, 'snapshots.auto.volumes', 'deploy.volumeSnapshotController'),
  // Only 0.36 rejects these 4.
  ...removeSettings(36, 'sync.toHost.volumeSnapshots', 'sync.toHost.volumeSnapshotContents'),
  ...removeSettings(36, 'sync.fromHost.volumeSnapshotClasses'),
  move(36, 'rbac.enableVolumeSnapshotRules', '', (value) =>
    getAtPath(value, ['enabled']) === 'auto' ? [discardKey('enabled')] : [],
  ),
  move(29, `${stores}.stores`, `${stores}.toHost.stores`),
  markAlwaysOn(29, `${stores}.externalSecrets`),
  move(29, `${stores}.clusterStores`, `${stores}.fromHost.clusterStores`, () => [
    ['enabled', `${stores}.fromHost.clusterStores.enabled`],
    ['selector.labels', `${stores}.fromHost.clusterStores.selector.matchLabels`],
  ]),
  move(31, `${policies}.outgoingConnections.ipBlock`, `${policies}.workload.publicEgress`),
  markAlwaysOn(31, `${policies}.outgoingConnections.platform`),
  ...removeSettings(31, `${policies}.outgoingConnections`),
  move(31, `${policies}.extraControlPlaneRules`, `${policies}.controlPlane.egress`),
  move(31, `${policies}.extraWorkloadRules`, `${policies}.workload.egress`),
]
