import { type InstallerId, installerTraitsById, defaultInstallerId } from '../../tool-names.ts'
import { paths } from '../topology/paths.ts'
import { listHostOnlySettings, type DeploymentMode, detectDeploymentMode } from '../topology/without-host.ts'
import {
  type Config,
  defaultConfig,
  type AssumedFactId,
  type InstallerDetails,
  type ClusterPurpose,
  type Release,
} from '../../config.ts'
import { parseDnsLabel } from '../../text/formats/names.ts'
import { isObject, type Json, type JsonObject } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'

// Fills in the facts that the user has not stated: the purpose of the virtual cluster, its release name, its
// installer, and whether it runs without a host cluster. Each is guessed from the values until the user
// confirms it.

/** Whether the user has confirmed a fact. Otherwise, it follows from the values, or has its usual value. */
export const isConfirmed = ({ cluster }: Pick<Config, 'cluster'>, fact: AssumedFactId): boolean =>
  cluster.confirmed?.includes(fact) === true

/**
 * The purpose of a virtual cluster: the stated one, or else production if the control plane or etcd has
 * several replicas. Links and drafts from earlier releases store `development` as a silent default, so it
 * counts as stated only if it is confirmed.
 */
export function resolvePurpose({
  cluster,
  overrides,
}: Pick<Config, 'cluster' | 'overrides'>): ClusterPurpose {
  if (cluster.intent !== 'development' || isConfirmed({ cluster }, 'purpose')) return cluster.intent
  // The chart defaults have 1 replica, so the overrides are enough.
  const replicas = read.number(overrides, paths.controlPlaneReplicas) ?? 1
  const hasEtcd = read.isTrue(overrides, paths.deployedEtcdEnabled)
  const members = hasEtcd ? (read.number(overrides, paths.etcdReplicas) ?? 1) : 1
  return Math.max(replicas, members) > 1 ? 'production' : 'development'
}

const maxNamespaceLength = 63

/** Returns the usual namespace of a release, `vcluster-NAME`, cut to the maximum length. */
const buildDefaultNamespace = (name: string): string =>
  `vcluster-${name}`.slice(0, maxNamespaceLength).replace(/-+$/, '')

/** Renames a release, and its namespace unless the user chose it. */
export const renameRelease = (
  { name, namespace }: Pick<Release, 'name' | 'namespace'>,
  newName: string,
): Partial<Release> =>
  namespace === buildDefaultNamespace(name)
    ? { name: newName, namespace: buildDefaultNamespace(newName) }
    : { name: newName }

/**
 * Collects the `release` label values of all `matchLabels` selectors in `value` that select the control plane
 * or etcd.
 */
function collectSelectedReleaseNames(value: Json): readonly string[] {
  if (Array.isArray(value)) return value.flatMap(collectSelectedReleaseNames)
  if (!isObject(value)) return []
  return Object.entries(value).flatMap(([key, child]) => {
    if (key !== 'matchLabels' || !isObject(child)) return collectSelectedReleaseNames(child)
    const { app = 'vcluster', release } = child
    return (app === 'vcluster' || app === 'vcluster-etcd') && typeof release === 'string' ? [release] : []
  })
}

/**
 * Returns the release name that the selectors under `controlPlane` use, or null unless they agree on
 * one valid name.
 */
function findNameInSelectors({ controlPlane = null }: JsonObject): string | null {
  const [name, ...others] = new Set(collectSelectedReleaseNames(controlPlane))
  return name !== undefined && others.length === 0 && parseDnsLabel(name).ok ? name : null
}

/**
 * Whether the release name is a guess: it is not confirmed, and is the default or the name that the selectors
 * in the values use.
 */
export const isNameAssumed = (config: Pick<Config, 'cluster' | 'release' | 'overrides'>): boolean =>
  !isConfirmed(config, 'name') &&
  (config.release.name === defaultConfig.release.name ||
    config.release.name === findNameInSelectors(config.overrides))

/**
 * Returns the release name and namespace only if the user has stated them. A command with a guessed one could
 * hit another virtual cluster.
 */
export function pickStatedReleaseFields(
  config: Pick<Config, 'cluster' | 'release' | 'overrides'>,
): Partial<Pick<Release, 'name' | 'namespace'>> {
  const { name, namespace } = config.release
  return {
    ...(!isNameAssumed(config) && { name }),
    ...((isConfirmed(config, 'name') || namespace !== buildDefaultNamespace(name)) && { namespace }),
  }
}

/**
 * Renames a release to the name that the selectors in `overrides` use, if there is one. For releases that the
 * user has not named.
 */
export function renameToMatchSelectors<Named extends Pick<Release, 'name' | 'namespace'>>(
  overrides: JsonObject,
  release: Named,
): Named {
  const name = findNameInSelectors(overrides)
  return name === null || name === release.name ? release : { ...release, ...renameRelease(release, name) }
}

/**
 * An `Installer` with the usual name and namespace of the tool's own object, such as a HelmRelease or
 * Application.
 */
export const buildDefaultInstaller = (tool: InstallerId, { name, namespace }: Release): InstallerDetails => ({
  tool,
  name,
  namespace: installerTraitsById[tool].objectNamespace ?? namespace,
})

type InstallationConfig = Pick<Config, 'cluster' | 'release' | 'overrides'>

/** The tools that are assumed if the user names none. With these, the values decide the deployment mode. */
const defaultTools: readonly InstallerId[] = ['helm', 'vcluster']

/**
 * Standalone or Docker if the virtual cluster has no host cluster; null if it runs as pods. For a running
 * cluster, the running values decide, not the new ones. The exception is Docker: such a cluster is often
 * created without a file, so the new values can reveal it.
 */
export function resolveDeploymentMode({
  cluster: { previous, tool },
  overrides,
}: Omit<InstallationConfig, 'release'>): DeploymentMode | null {
  const statedTool = previous?.installer?.tool ?? tool ?? 'helm'
  if (statedTool === 'standalone' || statedTool === 'docker') return statedTool
  // vCluster Platform manages both pods and Standalone machines, so the values decide between these two.
  if (statedTool === 'platform')
    return detectDeploymentMode(previous?.values ?? overrides) === 'standalone' ? 'standalone' : null
  if (!defaultTools.includes(statedTool)) return null
  if (!previous) return detectDeploymentMode(overrides)
  const hasNoHostSettings = listHostOnlySettings(previous.values).length === 0
  return (
    detectDeploymentMode(previous.values) ??
    (hasNoHostSettings && detectDeploymentMode(overrides) === 'docker' ? 'docker' : null)
  )
}

/**
 * The tool that installed the release or will install it. If neither the user nor the values name one, it is
 * Helm, or for a new virtual cluster on the user's own computer the vCluster CLI, which needs no other
 * program.
 */
export function resolveInstaller(config: InstallationConfig): InstallerDetails {
  const { cluster, release } = config
  const isLocal = cluster.previous === null && cluster.platform === 'kind' && !release.isUpgrade
  const installer =
    cluster.previous?.installer ??
    buildDefaultInstaller(cluster.tool ?? (isLocal ? 'vcluster' : defaultInstallerId), release)
  const deploymentMode = resolveDeploymentMode(config)
  return deploymentMode && !installerTraitsById[installer.tool].managesMachines
    ? buildDefaultInstaller(deploymentMode, release)
    : installer
}
