import { t } from '../../i18n/index.ts'
import type { HostFacts, RunningVirtualCluster } from '../../core/cluster/host/host-facts.ts'
import { predictHealthAfterNodeFailure } from '../../core/cluster/host/running-outcomes.ts'
import { importFileText } from '../../core/exchange/import/index.ts'
import { formatInlineCommand } from '../../core/text/shell/command.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import { isLiveClusterOutput } from './identity.ts'
import type { ImportedCluster } from './imported-cluster.ts'
import { createUniqueLabels } from './labels.ts'
import {
  type AssessedCluster,
  assessCluster,
  findRunningCluster,
  type AssessmentOptions,
} from './assess-clusters.ts'

// Compares the virtual clusters in the user's files with those that run in the host cluster. An upgrade must
// start from the version that runs, and needs a healthy virtual cluster. Texts for users call the files
// "Git". To "assess" a cluster is to find its next safe upgrade, and whatever blocks it.
//
// We learn what runs from two sources:
// - A "live dump" is saved output of kubectl or Helm among the user's files, such as the Secret of a release.
//   It is imported like any other file, so it appears as a second cluster with the same name.
// - The host facts have the version and the health of each running virtual cluster.
//
// An "unused copy" is a cluster in the files that nothing installs, and that has the name of a cluster that
// is installed. It is never compared with what runs.

/**
 * The command that prints a live dump: the Secrets with the version and the values of each virtual cluster.
 */
export const releaseSecretsCommand = formatInlineCommand(
  'kubectl get',
  'secrets',
  ['--all-namespaces'],
  ['--selector', 'app=vcluster'],
  ['--output', 'yaml'],
)

/** A cluster that runs, but that no file installs, gets a stand-in file with this name. */
const standInFileName = ''

/**
 * Lists the virtual clusters of the files, followed by those that run but are in no file. Sets the health of
 * each, and its drift: how it differs from its file. Blocks the upgrade of a cluster that is down, or that
 * runs another version than its file has.
 * @param clustersInFiles null if no files were read
 */
export async function compareWithRunningClusters(
  clustersInFiles: readonly AssessedCluster[] | null,
  facts: HostFacts | null,
  options: AssessmentOptions,
): Promise<readonly AssessedCluster[]> {
  // 1. Compare the files with the live dumps.
  const mergedClusters = await mergeLiveDumps(clustersInFiles ?? [], options)
  const runningClusters = facts?.virtualClusters
  if (!facts || !runningClusters) {
    return mergedClusters.map((cluster) => ({ ...cluster, runningHealth: null, driftDescription: null }))
  }

  // 2. Replace versions that only a comment states with the versions in the host facts.
  const reassessedClusters = await reassessClustersWithVersionComment(mergedClusters, {
    ...options,
    runningClusters,
  })

  // 3. Add the clusters that only the host facts have.
  const clustersWithoutFiles = await assessClustersWithoutFiles(runningClusters, mergedClusters, options)
  const allClusters = assignUniqueLabels([...reassessedClusters, ...clustersWithoutFiles])

  // 4. Compare each cluster with the host facts.
  const wereFilesRead = clustersInFiles !== null
  return allClusters.map((cluster) => {
    if (isUnusedCopy(cluster, mergedClusters)) return cluster
    const runningCluster = findRunningCluster(runningClusters, cluster)
    if (!runningCluster)
      return { ...cluster, runningHealth: null, driftDescription: t`in Git, but does not run` }
    const runningVersion = runningCluster.chart
    const runningHealth = getCurrentHealth(runningCluster, facts)
    return {
      ...blockUnsafeUpgrade(clearMissingInstaller(cluster), runningVersion, runningHealth),
      runningHealth,
      driftDescription: describeDrift(cluster, runningVersion, wereFilesRead),
    }
  })
}

/**
 * Describes the health of a virtual cluster, and how it differs from its file. Returns null if neither is
 * known.
 */
export const describeRunningState = ({ runningHealth, driftDescription }: AssessedCluster): string | null =>
  [runningHealth?.text, driftDescription].filter(Boolean).join('; ') || null

/**
 * Assesses each cluster again whose version comes from a comment in its values file. Such a comment may be
 * outdated, so the assessment prefers the version in `options.runningClusters`.
 */
function reassessClustersWithVersionComment(
  clusters: readonly AssessedCluster[],
  options: AssessmentOptions,
): Promise<readonly AssessedCluster[]> {
  return Promise.all(
    clusters.map(async (cluster) => (cluster.versionFromComment ? assessCluster(cluster, options) : cluster)),
  )
}

/** The current health is what the simulation of node failures predicts if no further node fails. */
function getCurrentHealth(
  runningCluster: RunningVirtualCluster,
  facts: HostFacts,
): NonNullable<AssessedCluster['runningHealth']> | null {
  const noFailedNodes = new Set<string>()
  const outcomes = predictHealthAfterNodeFailure(
    { ...facts, virtualClusters: [runningCluster] },
    noFailedNodes,
  )
  return outcomes?.[0] ?? null
}

function isLiveDump({ importedRelease, tracedCluster }: AssessedCluster): boolean {
  // Only a cluster from an evaluated repository has a `tracedCluster`. A live dump is imported as a single
  // file.
  const isFromSingleFile = tracedCluster === null
  return isFromSingleFile && isLiveClusterOutput(importedRelease)
}

/**
 * Checks whether we know that nothing in the files installs the cluster. `isInstallerFound` is null if we
 * cannot tell.
 */
function hasNoInstaller({ isInstallerFound }: AssessedCluster): boolean {
  return isInstallerFound === false
}

/**
 * Checks whether a cluster has no installer, while the files do install another cluster of the same name and
 * namespace.
 */
function isUnusedCopy(cluster: AssessedCluster, clusters: readonly AssessedCluster[]): boolean {
  if (!hasNoInstaller(cluster)) return false
  const mayHaveSameNamespace = ({ namespace }: AssessedCluster): boolean =>
    cluster.namespace === null || namespace === null || namespace === cluster.namespace
  return clusters.some(
    (other) =>
      !hasNoInstaller(other) &&
      !isLiveDump(other) &&
      other.name === cluster.name &&
      mayHaveSameNamespace(other),
  )
}

/**
 * Withdraws the claim that a cluster has no installer, and leaves that unknown. A cluster that runs must have
 * been installed by something, even if we did not find it.
 */
function clearMissingInstaller(cluster: AssessedCluster): AssessedCluster {
  return hasNoInstaller(cluster) ? { ...cluster, isInstallerFound: null } : cluster
}

/**
 * Merges each cluster of the files with its live dump, so that it is listed only once. Unused copies take no
 * part in that, and move to the end of the list.
 */
async function mergeLiveDumps(
  clusters: readonly AssessedCluster[],
  options: AssessmentOptions,
): Promise<readonly AssessedCluster[]> {
  if (!clusters.some(isLiveDump)) return clusters
  const unusedCopies = clusters.filter((cluster) => isUnusedCopy(cluster, clusters))
  const mergeableClusters = clusters.filter((cluster) => !unusedCopies.includes(cluster))
  const clustersByName = groupItems(mergeableClusters, ({ name }) => name)
  const mergedClusters: AssessedCluster[] = []
  for (const cluster of mergeableClusters) {
    const sameNamedClusters = clustersByName.get(cluster.name) ?? []
    if (isLiveDump(cluster)) {
      const clusterInFiles = findCounterpart(cluster, sameNamedClusters)
      // A dump is listed only if no cluster of the files takes its place.
      if (!clusterInFiles) mergedClusters.push(cluster)
    } else {
      const liveDump = findCounterpart(cluster, sameNamedClusters)
      mergedClusters.push(await applyVersionOfDump(cluster, liveDump, options))
    }
  }
  return assignUniqueLabels([...mergedClusters, ...unusedCopies])
}

/**
 * Applies the running version from a live dump to a cluster of the files.
 * - If the files state no version, or only in a comment, the upgrade is planned from the running version.
 * - If the files state another version than the one that runs, the upgrade is blocked.
 */
async function applyVersionOfDump(
  cluster: AssessedCluster,
  liveDump: AssessedCluster | undefined,
  options: AssessmentOptions,
): Promise<AssessedCluster> {
  const runningVersion = liveDump?.version
  if (!runningVersion) return cluster
  const installedCluster = clearMissingInstaller(cluster)
  const hasReliableVersion = cluster.version !== null && !cluster.versionFromComment
  if (!hasReliableVersion)
    return assessCluster(installedCluster, { ...options, fallbackChartVersion: runningVersion })
  const unknownHealth = null
  return blockUnsafeUpgrade(installedCluster, runningVersion, unknownHealth)
}

/**
 * Finds the live dump for a cluster of the files, or the other way round. If no third cluster has the same
 * name, their namespaces need not match.
 * @param sameNamedClusters all clusters with the name of `cluster`, including itself
 */
function findCounterpart(
  cluster: AssessedCluster,
  sameNamedClusters: readonly AssessedCluster[],
): AssessedCluster | undefined {
  const candidates = sameNamedClusters.filter((other) => isLiveDump(other) !== isLiveDump(cluster))
  if (sameNamedClusters.length === 2) return candidates[0]
  return candidates.find(({ namespace }) => namespace === cluster.namespace)
}

/** Makes the labels unique again after clusters were added to a list or removed from it. */
function assignUniqueLabels(clusters: readonly AssessedCluster[]): readonly AssessedCluster[] {
  const labels = createUniqueLabels(
    clusters.map(({ name, namespace, file, tracedCluster }) => ({
      name,
      namespace,
      host: tracedCluster?.hostCluster,
      filePath: tracedCluster?.file ?? file.name,
      comparisonKey: tracedCluster?.comparisonKey,
    })),
  )
  return clusters.map((cluster, index) => ({ ...cluster, uniqueLabel: labels[index] ?? cluster.uniqueLabel }))
}

/**
 * Checks whether the running version differs from the one in the file. `0.35.3` matches a file with `0.35`.
 */
function runsOtherVersion({ version }: AssessedCluster, runningVersion: string | null): boolean {
  if (version === null || runningVersion === null) return false
  return runningVersion !== version && !runningVersion.startsWith(`${version}.`)
}

/** Describes how a running virtual cluster differs from its file, or returns null if it does not. */
function describeDrift(
  cluster: AssessedCluster,
  runningVersion: string | null,
  wereFilesRead: boolean,
): string | null {
  const hasFile = cluster.file.name !== standInFileName
  if (!hasFile) return wereFilesRead ? t`runs, but is not in Git` : null
  if (!runsOtherVersion(cluster, runningVersion)) return null
  return t`runs ${runningVersion ?? ''}, Git says ${cluster.version ?? ''}`
}

/**
 * Returns the cluster with its upgrade blocked if it is down or runs another version, and otherwise
 * unchanged.
 */
function blockUnsafeUpgrade(
  cluster: AssessedCluster,
  runningVersion: string | null,
  health: AssessedCluster['runningHealth'],
): AssessedCluster {
  if (health?.state === 'down')
    return blockUpgrade(cluster, t`Not running`, t`${health.text}. Repair or start it before an upgrade.`)
  if (runsOtherVersion(cluster, runningVersion))
    return blockUpgrade(
      cluster,
      t`${runningVersion ?? ''} runs instead`,
      t`The file has ${cluster.version ?? ''}, but ${runningVersion ?? ''} runs. Plan the next step from the version that runs.`,
    )
  return cluster
}

/** Adds a blocker that the user has to resolve, and removes the next upgrade step. */
function blockUpgrade(cluster: AssessedCluster, title: string, text: string): AssessedCluster {
  const blockers = [...cluster.blockers, { title, text, needsDecision: true }]
  return { ...cluster, upgradeState: 'blocked', blockers, nextUpgrade: null, needsDecision: true }
}

/** Finds the next safe upgrade of each running virtual cluster that no file installs. */
async function assessClustersWithoutFiles(
  runningClusters: readonly RunningVirtualCluster[],
  mergedClusters: readonly AssessedCluster[],
  options: AssessmentOptions,
): Promise<readonly AssessedCluster[]> {
  const matchedRunningClusters = new Set(
    mergedClusters.map((cluster) => findRunningCluster(runningClusters, cluster)),
  )
  const assessedClusters: AssessedCluster[] = []
  for (const runningCluster of runningClusters) {
    if (matchedRunningClusters.has(runningCluster)) continue
    const importedCluster = await importRunningCluster(runningCluster)
    if (!importedCluster) continue
    const fallbackChartVersion = runningCluster.chart ?? undefined
    assessedClusters.push(await assessCluster(importedCluster, { ...options, fallbackChartVersion }))
  }
  return assessedClusters
}

/**
 * Describes a running cluster as if a file installed it. The host facts reveal only two of its values: the
 * distribution and the backing store.
 */
async function importRunningCluster(runningCluster: RunningVirtualCluster): Promise<ImportedCluster | null> {
  const distro = { [runningCluster.distro ?? 'k8s']: { enabled: true } }
  const hasDeployedEtcd = Boolean(runningCluster.etcd)
  const controlPlane = hasDeployedEtcd
    ? { distro, backingStore: { etcd: { deploy: { enabled: true } } } }
    : { distro }
  const importResult = await importFileText(JSON.stringify({ controlPlane }), {})
  if (!importResult.ok) return null
  const { name, namespace } = runningCluster
  const installer = { tool: runningCluster.installer ?? ('helm' as const) }
  return {
    file: { name: standInFileName, text: '', encoding: null },
    importedRelease: { ...importResult, exactChartVersion: null, release: { name, namespace }, installer },
    releaseIdInFile: null,
    tracedCluster: null,
    uniqueLabel: name,
    isInstallerFound: true,
  }
}
