import { type ToolId, toolNames } from '../../tool-names.ts'
import { paths } from '../topology/paths.ts'
import { hostSettingsIn, type DeploymentMode, deploymentModeIn } from '../topology/without-host.ts'
import {
  type Config,
  defaultConfig,
  type FactId,
  type Installer,
  type Intent,
  type Release,
} from '../../config.ts'
import { parseDnsLabel } from '../../text/formats/names.ts'
import { isObject, type Json, type JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'

/** Whether the user has confirmed a fact. Otherwise, it follows from the values, or has its usual value. */
export const isConfirmed = ({ cluster }: Pick<Config, 'cluster'>, fact: FactId): boolean =>
  cluster.confirmed?.includes(fact) === true

/**
 * The purpose of a virtual cluster: as stated, else production if anything runs more than once. `development` was the silent default of
 * earlier versions, so it counts only if it is confirmed.
 */
export function purposeOf({ cluster, overrides }: Pick<Config, 'cluster' | 'overrides'>): Intent {
  if (cluster.intent !== 'development' || isConfirmed({ cluster }, 'purpose')) return cluster.intent
  // The chart defaults suggest nothing, so the overrides are enough.
  const replicas = read.number(overrides, paths.replicas) ?? 1
  const hasEtcd = read.flag(overrides, paths.deployedEtcdEnabled)
  const members = hasEtcd ? (read.number(overrides, paths.etcdReplicas) ?? 1) : 1
  return Math.max(replicas, members) > 1 ? 'production' : 'development'
}

const maxLength = 63

/** The usual namespace of a release, cut to the maximum length. */
const ownNamespace = (name: string): string => `vcluster-${name}`.slice(0, maxLength).replace(/-+$/, '')

/** Renames a release, and its namespace unless the user chose it. */
export const renameRelease = (
  { name, namespace }: Pick<Release, 'name' | 'namespace'>,
  next: string,
): Partial<Release> =>
  namespace === ownNamespace(name) ? { name: next, namespace: ownNamespace(next) } : { name: next }

/** The `release` labels by which selectors find the pods of vCluster. */
function selected(value: Json): readonly string[] {
  if (Array.isArray(value)) return value.flatMap(selected)
  if (!isObject(value)) return []
  return Object.entries(value).flatMap(([key, inner]) => {
    if (key !== 'matchLabels' || !isObject(inner)) return selected(inner)
    const { app = 'vcluster', release } = inner
    return (app === 'vcluster' || app === 'vcluster-etcd') && typeof release === 'string' ? [release] : []
  })
}

/** The release name that all selectors of a values file use; null if there is none. */
function nameIn({ controlPlane = null }: JsonObject): string | null {
  const [name, ...others] = new Set(selected(controlPlane))
  return name !== undefined && others.length === 0 && parseDnsLabel(name).ok ? name : null
}

/** Whether the release has the prefilled name, or the one that its selectors suggest. */
export const isNameAssumed = (config: Pick<Config, 'cluster' | 'release' | 'overrides'>): boolean =>
  !isConfirmed(config, 'name') &&
  (config.release.name === defaultConfig.release.name || config.release.name === nameIn(config.overrides))

/** The parts of the release that the user has stated. A command with an assumed one could reach another virtual cluster. */
export function statedRelease(
  config: Parameters<typeof isNameAssumed>[0],
): Partial<Pick<Release, 'name' | 'namespace'>> {
  const { name, namespace } = config.release
  return {
    ...(!isNameAssumed(config) && { name }),
    ...((isConfirmed(config, 'name') || namespace !== ownNamespace(name)) && { namespace }),
  }
}

/** A release that nobody named, with the name that the selectors of its values use. */
export function nameBy<Named extends Pick<Release, 'name' | 'namespace'>>(
  overrides: JsonObject,
  release: Named,
): Named {
  const name = nameIn(overrides)
  return name === null || name === release.name ? release : { ...release, ...renameRelease(release, name) }
}

/** The object from which a tool usually installs a release. */
export const usualInstaller = (tool: ToolId, { name, namespace }: Release): Installer => ({
  tool,
  name,
  namespace: toolNames[tool].objectNamespace ?? namespace,
})

type Installed = Pick<Config, 'cluster' | 'release' | 'overrides'>

/** Tools that are assumed if nobody names one, so that they are no evidence against the values. */
const assumable: readonly ToolId[] = ['helm', 'vcluster']

/**
 * How the cluster runs if it has no host cluster; null if it runs as pods. What runs decides, not what it is changed to. But a Docker cluster
 * is often created without a file, and gets its first settings later.
 */
export function deploymentModeOf({
  cluster: { previous, tool },
  overrides,
}: Omit<Installed, 'release'>): DeploymentMode | null {
  const stated = previous?.installer?.tool ?? tool ?? 'helm'
  if (stated === 'standalone' || stated === 'docker') return stated
  if (stated === 'platform')
    return deploymentModeIn(previous?.values ?? overrides) === 'standalone' ? 'standalone' : null
  if (!assumable.includes(stated)) return null
  if (!previous) return deploymentModeIn(overrides)
  const isBare = hostSettingsIn(previous.values).length === 0
  return (
    deploymentModeIn(previous.values) ??
    (isBare && deploymentModeIn(overrides) === 'docker' ? 'docker' : null)
  )
}

/**
 * The tool that installed the release or will install it. If neither the user nor the values name one, it is Helm, or for a new virtual
 * cluster on the user's own computer the vCluster CLI, which needs no other program.
 */
export function installerOf(config: Installed): Installer {
  const { cluster, release } = config
  const isLocal = cluster.previous === null && cluster.platform === 'kind' && !release.isUpgrade
  const stated =
    cluster.previous?.installer ?? usualInstaller(cluster.tool ?? (isLocal ? 'vcluster' : 'helm'), release)
  const deploymentMode = deploymentModeOf(config)
  // vCluster Platform also manages Standalone.
  return deploymentMode && stated.tool !== 'platform' ? usualInstaller(deploymentMode, release) : stated
}
