import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { minorOf } from '../../text/formats/minor.ts'
import { equals, get, pathOf, read } from '../../text/values/tree.ts'
import type { Catalog } from './catalog.ts'
import { shippedTag } from './validate.ts'

/**
 * A key below a moved setting (empty for the setting itself), its new path (empty if it had no effect), and the conversion of its value,
 * which returns undefined if there is no equivalent.
 */
export type Part = readonly [
  key: string,
  to: string,
  convert?: (value: Json, catalog: Catalog) => Json | undefined,
]

/** A setting that newer charts have elsewhere, in another form or not at all. */
export interface MovedSetting {
  readonly from: Path
  /** The first minor version without it: 32 for `0.32`. */
  readonly gone: number
  /** Its new paths, or the settings to use instead; empty if there are none. */
  readonly to: readonly Path[]
  /** What can be kept of a value. Without this function, the value moves unchanged. */
  readonly parts?: (value: Json, overrides: JsonObject) => readonly Part[]
  /** Its old type, if only that changed. */
  readonly was?: 'string' | 'object'
  /** Newer charts behave as if it were on, so something is lost only if it is off. */
  readonly isAlwaysOn?: true
}

/** @param to the new paths, separated by spaces */
const move = (gone: number, from: string, to: string, parts?: MovedSetting['parts']): MovedSetting => ({
  from: pathOf(from),
  gone,
  to: to.split(' ').filter(Boolean).map(pathOf),
  ...(parts && { parts }),
})

const nothing = (): readonly Part[] => []

const removedIn = (gone: number, ...settings: readonly string[]): readonly MovedSetting[] =>
  settings.map((from) => move(gone, from, '', nothing))

const alwaysOn = (gone: number, from: string): MovedSetting => ({
  ...move(gone, from, '', nothing),
  isAlwaysOn: true,
})

const retyped = (gone: number, at: string, was: 'string' | 'object', convert: NonNullable<Part[2]>) => ({
  ...move(gone, at, at, () => [['', at, convert]]),
  was,
})

/** Keys that keep their names in another section. */
const into = (section: string, keys: string, above = ''): readonly Part[] =>
  keys.split(' ').map((key) => [`${above}${key}`, `${section}.${key}`])

/** In 0.24, the wake-up schedule moved out of `autoSleep`. */
const toSleepMode = (): readonly Part[] => [
  ...into('sleepMode', 'enabled timeZone autoSleep.afterInactivity autoSleep.schedule autoSleep.exclude'),
  ['autoSleep.wakeup', 'sleepMode.autoWakeup'],
]

/** `autoSleep` and `autoWakeup` became one section without a switch, so the switch alone has no equivalent. */
const toSleep = (value: Json): readonly Part[] =>
  read.flag(value, ['enabled']) && Object.keys(read.map(value, [])).length > 1
    ? [
        ['enabled', ''],
        ...into('sleep.auto', 'afterInactivity schedule', 'autoSleep.'),
        ['timeZone', 'sleep.auto.timezone'],
        ...into('sleep.auto', 'exclude wakeup', 'autoSleep.'),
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

const ofSnapshots: readonly Part[] = [
  ['autoSnapshot.enabled', ''],
  ...into('snapshots.auto', 'schedule timezone retention storage volumes', 'autoSnapshot.'),
]

/** `external.platform` was split into 4 sections in 0.32, and snapshots lost their switch. */
const fromPlatform = (value: Json): readonly Part[] => [
  ...into('platform', 'apiKey project'),
  ['autoSleep.afterInactivity', 'sleep.auto.afterInactivity', toDuration],
  ...into('sleep.auto', 'schedule timezone', 'autoSleep.'),
  ['autoSleep.autoWakeup', 'sleep.auto.wakeup'],
  ['autoDelete.afterInactivity', 'deletion.auto.afterInactivity', toDuration],
  ...(read.flag(value, ['autoSnapshot', 'enabled']) ? ofSnapshots : []),
]

const k8s = 'controlPlane.distro.k8s'

/** The tags of chart 0.25 by Kubernetes minor version. Later charts get the same, as they would after an upgrade through 0.25. */
const firstTags: Readonly<Record<number, string>> = { 30: 'v1.30.2', 31: 'v1.31.1', 32: 'v1.32.8' }

/** Since 0.25, one image contains all components. Only the Kubernetes minor version of the old tag is kept. */
const toKubernetesTag = (tag: Json, catalog: Catalog): Json | undefined =>
  typeof tag === 'string'
    ? (firstTags[minorOf(tag) ?? 0] ?? shippedTag(catalog, tag) ?? undefined)
    : undefined

/** The registry and repository of a component, if they are those of Kubernetes itself. */
const stockImage = (image: Json): readonly Part[] =>
  ['registry', 'repository']
    .filter((key) => /^(?:registry\.k8s\.io|kube-[a-z-]+)$/.test(read.text(image, [key])))
    .map((key) => [key, ''])

const isLikeApiServer = (value: Json | undefined, overrides: JsonObject, key: string): boolean =>
  equals(value, get(overrides, pathOf(`${k8s}.apiServer.${key}`)))

/** The other components now use the image of the API server. */
const sharedImage = (component: string): readonly MovedSetting[] => [
  move(25, `${k8s}.${component}.image`, `${k8s}.image`, (image, overrides) =>
    isLikeApiServer(get(image, ['tag']), overrides, 'image.tag') ? [...stockImage(image), ['tag', '']] : [],
  ),
  move(25, `${k8s}.${component}.imagePullPolicy`, `${k8s}.imagePullPolicy`, (policy, overrides) =>
    isLikeApiServer(policy, overrides, 'imagePullPolicy') ? [['', '']] : [],
  ),
]

/**
 * Splits an image reference. All parts are set, because their defaults belong to another image. `a.io/alpine` stays whole, because vCluster
 * inserts `library/` between a registry and a repository without a slash.
 */
function toImage(value: Json): Json | undefined {
  const reference =
    /^(?:([\w-]+[.:][\w.:-]+|localhost)\/(?=.*\/))?((?:[\w.:-]+\/)*[\w.@-]+)(?::([\w.@:-]+))?$/
  const [, registry = '', repository, tag = 'latest'] = reference.exec(read.text(value, [])) ?? []
  return repository === undefined ? undefined : { registry, repository, tag }
}

/** Since 0.30, node pools are grouped by their provider, and `requirements` is `nodeTypeSelector`. */
function toProviders(value: Json): Json | undefined {
  const groups = new Map<Json, JsonObject>()
  for (const [kind, pools] of Object.entries(read.map(value, []))) {
    if (!['static', 'dynamic'].includes(kind) || !Array.isArray(pools)) return undefined
    for (const one of read.list(pools, [])) {
      const { provider, requirements, ...pool }: JsonObject = isObject(one) ? one : {}
      if (provider === undefined) return undefined
      const group = groups.get(provider) ?? { provider }
      const moved = { ...pool, ...(requirements !== undefined && { nodeTypeSelector: requirements }) }
      groups.set(provider, { ...group, [kind]: [...read.list(group, [kind]), moved] })
    }
  }
  return groups.size > 0 ? [...groups.values()] : undefined
}

const policies = 'policies.networkPolicy'
const stores = 'integrations.externalSecrets.sync'
const standalone = 'controlPlane.standalone'

/**
 * Settings that were moved or removed, each with its nearest successor first, and before the section that contained it. Sources:
 * chart/values.schema.json, chart/templates, config/config.go and config/warnings.go of loft-sh/vcluster at each minor version.
 */
export const movedSettings: readonly MovedSetting[] = [
  move(25, `${k8s}.apiServer.image`, `${k8s}.image`, (image) => [
    ...stockImage(image),
    ['tag', `${k8s}.image.tag`, toKubernetesTag],
  ]),
  move(25, `${k8s}.apiServer.imagePullPolicy`, `${k8s}.imagePullPolicy`),
  ...['controllerManager', 'scheduler'].flatMap(sharedImage),
  move(26, 'controlPlane.distro.k0s', k8s, nothing),
  move(33, 'controlPlane.distro.k3s', k8s, nothing),
  move(30, `${standalone}.autoNodes.requirements`, `${standalone}.autoNodes.nodeTypeSelector`),
  move(27, 'privateNodes.kubelet.cgroupDriver', 'privateNodes.kubelet.config.cgroupDriver'),
  retyped(27, 'sync.toHost.pods.rewriteHosts.initContainer.image', 'string', toImage),
  retyped(30, 'privateNodes.autoNodes', 'object', toProviders),
  move(24, 'experimental.sleepMode', 'sleepMode', toSleepMode),
  move(24, 'experimental.sleepMode', 'sleep.auto', toSleep),
  move(32, 'sleepMode', 'sleep.auto', toSleep),
  move(
    32,
    'external.platform',
    'platform.project platform.apiKey sleep.auto deletion.auto snapshots.auto',
    fromPlatform,
  ),
  ...removedIn(32, 'external'),
  move(26, 'experimental.multiNamespaceMode', 'sync.toHost.namespaces', nothing),
  move(28, 'experimental.genericSync', 'sync.toHost.customResources', nothing),
  ...removedIn(21, 'experimental.syncSettings.syncLabels'),
  ...removedIn(25, 'experimental.reuseNamespace'),
  ...removedIn(
    26,
    'experimental.syncSettings.disableSync',
    'experimental.syncSettings.rewriteKubernetesService',
  ),
  ...removedIn(
    27,
    `${standalone}.joinNode.name`,
    `${standalone}.joinNode.containerd.importImages`,
    'privateNodes.joinNode.containerd.importImages',
    'privateNodes.autoUpgrade.bundleRepository',
    'privateNodes.importNodeBinaries',
  ),
  ...removedIn(28, `${standalone}.bundle`, `${standalone}.bundleRepository`, `${standalone}.syncConfig`),
  ...removedIn(28, 'experimental.isolatedControlPlane'),
  ...removedIn(29, 'experimental.syncSettings.targetNamespace'),
  ...removedIn(36, 'snapshots.auto.volumes', 'deploy.volumeSnapshotController'),
  // Only 0.36 rejects these 4.
  ...removedIn(36, 'sync.toHost.volumeSnapshots', 'sync.toHost.volumeSnapshotContents'),
  ...removedIn(36, 'sync.fromHost.volumeSnapshotClasses'),
  move(36, 'rbac.enableVolumeSnapshotRules', '', (value) =>
    get(value, ['enabled']) === 'auto' ? [['enabled', '']] : [],
  ),
  move(29, `${stores}.stores`, `${stores}.toHost.stores`),
  alwaysOn(29, `${stores}.externalSecrets`),
  move(29, `${stores}.clusterStores`, `${stores}.fromHost.clusterStores`, () => [
    ['enabled', `${stores}.fromHost.clusterStores.enabled`],
    ['selector.labels', `${stores}.fromHost.clusterStores.selector.matchLabels`],
  ]),
  move(31, `${policies}.outgoingConnections.ipBlock`, `${policies}.workload.publicEgress`),
  alwaysOn(31, `${policies}.outgoingConnections.platform`),
  ...removedIn(31, `${policies}.outgoingConnections`),
  move(31, `${policies}.extraControlPlaneRules`, `${policies}.controlPlane.egress`),
  move(31, `${policies}.extraWorkloadRules`, `${policies}.workload.egress`),
]
