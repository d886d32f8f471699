import { t } from '../../i18n/index.ts'
import type { HostFacts, RunningVirtualCluster } from '../../core/cluster/host/host-facts.ts'
import { predictRunningOutcomes } from '../../core/cluster/host/running-outcomes.ts'
import { readInput } from '../../core/exchange/import/index.ts'
import { formatInlineCommand } from '../../core/text/shell/command.ts'
import { groupItems } from '../../core/text/values/group-by.ts'
import { isLiveClusterOutput } from './identity.ts'
import { createUniqueLabels } from './labels.ts'
import {
  type AssessedCluster,
  assessCluster,
  findRunningCluster,
  type AssessmentOptions,
} from './assess-clusters.ts'

// Compares the virtual clusters in the user's files with those that run in the host cluster, because an
// upgrade must start from the version that runs, and needs a healthy virtual cluster.
//
// We learn what runs in two ways. The host facts, which are read from the output of kubectl, have the version
// and health of each virtual cluster. A "live dump" is saved output of kubectl or Helm among the opened
// files, such as the Secret of a release.

/**
 * The command that prints a live dump: the Secrets with the version and the values of each virtual cluster.
 */
export const printReleaseSecretsCommand = formatInlineCommand(
  'kubectl get',
  'secrets',
  ['--all-namespaces'],
  ['--selector', 'app=vcluster'],
  ['--output', 'yaml'],
)

/**
 * Lists the virtual clusters of the files, followed by those that run but are in no file. Sets the `health`
 * and `difference` of each, and blocks its upgrade if it is down or runs another version than its file has.
 * @param clustersInFiles null if no files were read
 */
export async function compareWithRunningClusters(
  clustersInFiles: readonly AssessedCluster[] | null,
  facts: HostFacts | null,
  options: AssessmentOptions,
): Promise<readonly AssessedCluster[]> {
  let clusters = clustersInFiles ?? []
  if (clusters.some(isLiveDump)) clusters = assignUniqueLabels(await mergeLiveDumps(clusters, options))

  const running = facts?.virtualClusters
  if (!facts || !running)
    return clusters.map((cluster) => ({ ...cluster, runningHealth: null, driftDescription: null }))

  // The version that runs overrides the one in a header comment. The files may have been assessed before the
  // facts were known, so such clusters are assessed again.
  const reassessedClusters = await Promise.all(
    clusters.map(async (cluster) =>
      cluster.versionFromComment ? assessCluster(cluster, { ...options, runningClusters: running }) : cluster,
    ),
  )
  const clustersWithoutFiles = await assessClustersWithoutFiles(running, clusters, options)

  return assignUniqueLabels([...reassessedClusters, ...clustersWithoutFiles]).map((cluster) => {
    if (isSpareCopy(cluster, clusters)) return cluster
    const runningCluster = findRunningCluster(running, cluster)
    if (!runningCluster)
      return { ...cluster, runningHealth: null, driftDescription: t`in Git, but does not run` }
    const noFailedNodes = new Set<string>()
    const health =
      predictRunningOutcomes({ ...facts, virtualClusters: [runningCluster] }, noFailedNodes)?.[0] ?? null
    return {
      ...blockUnsafeUpgrade(markAsRunning(cluster), runningCluster.chart, health),
      runningHealth: health,
      driftDescription: describeDifference(cluster, runningCluster.chart, clustersInFiles !== null),
    }
  })
}

/**
 * Describes the health of a virtual cluster, and how it differs from its file. Returns null if neither is
 * known.
 */
export const describeRunningState = ({ runningHealth, driftDescription }: AssessedCluster): string | null =>
  [runningHealth?.text, driftDescription].filter(Boolean).join('; ') || null

const isLiveDump = ({ importedRelease, tracedCluster }: AssessedCluster): boolean =>
  tracedCluster === null && isLiveClusterOutput(importedRelease)

/**
 * Checks whether we did not find what installs a cluster, while the repository does install another of the
 * same name and namespace. What runs under that name says nothing about such a copy.
 */
const isSpareCopy = (cluster: AssessedCluster, clusters: readonly AssessedCluster[]): boolean =>
  cluster.isInstallerFound === false &&
  clusters.some(
    (other) =>
      other.isInstallerFound !== false &&
      !isLiveDump(other) &&
      other.name === cluster.name &&
      (cluster.namespace === null || other.namespace === null || other.namespace === cluster.namespace),
  )

/** A cluster that runs is no leftover, although it remains unknown whether these files install it. */
const markAsRunning = (cluster: AssessedCluster): AssessedCluster =>
  cluster.isInstallerFound === false ? { ...cluster, isInstallerFound: null } : cluster

/** Merges each cluster from Git with its live dump, so that it is listed only once. */
async function mergeLiveDumps(
  clusters: readonly AssessedCluster[],
  options: AssessmentOptions,
): Promise<readonly AssessedCluster[]> {
  const spareCopies = clusters.filter((cluster) => isSpareCopy(cluster, clusters))
  const candidates = clusters.filter((cluster) => !spareCopies.includes(cluster))
  const clustersByName = groupItems(candidates, ({ name }) => name)
  const mergedClusters: AssessedCluster[] = []
  for (const cluster of candidates) {
    const counterpart = findCounterpart(cluster, clustersByName.get(cluster.name) ?? [])
    // The cluster from Git is listed in place of its dump.
    if (counterpart && isLiveDump(cluster)) continue

    const runningVersion = counterpart?.version
    if (!runningVersion) {
      mergedClusters.push(cluster)
    } else if (cluster.version === null || cluster.versionFromComment) {
      // Git has no reliable version, so the upgrade is planned from that of the dump.
      mergedClusters.push(
        await assessCluster(markAsRunning(cluster), { ...options, fallbackChartVersion: runningVersion }),
      )
    } else {
      mergedClusters.push(blockUnsafeUpgrade(markAsRunning(cluster), runningVersion, null))
    }
  }
  return [...mergedClusters, ...spareCopies]
}

/**
 * Finds the live dump of a cluster from Git, or the cluster from Git for a live dump. If no third cluster has
 * the same name, their namespaces need not match.
 * @param namesakes all clusters with the name of `cluster`, including itself
 */
function findCounterpart(
  cluster: AssessedCluster,
  namesakes: readonly AssessedCluster[],
): AssessedCluster | undefined {
  const candidates = namesakes.filter((namesake) => isLiveDump(namesake) !== isLiveDump(cluster))
  if (namesakes.length === 2) return candidates[0]
  return candidates.find(({ namespace }) => namespace === cluster.namespace)
}

/** Makes the labels unique again after clusters were added to a list or removed from it. */
function assignUniqueLabels(clusters: readonly AssessedCluster[]): readonly AssessedCluster[] {
  const labels = createUniqueLabels(
    clusters.map(({ name, namespace, file, tracedCluster }) => ({
      name,
      namespace,
      host: tracedCluster?.hostCluster,
      path: tracedCluster?.file ?? file.name,
      origin: tracedCluster?.comparisonKey,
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

/** Describes how a running virtual cluster differs from Git, or returns null if it does not. */
function describeDifference(
  cluster: AssessedCluster,
  runningVersion: string | null,
  wereFilesRead: boolean,
): string | null {
  const isInGit = cluster.file.name !== ''
  if (!isInGit) return wereFilesRead ? t`runs, but is not in Git` : null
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
    return addBlocker(cluster, t`Not running`, t`${health.text}. Repair or start it before an upgrade.`)
  if (runsOtherVersion(cluster, runningVersion))
    return addBlocker(
      cluster,
      t`${runningVersion ?? ''} runs instead`,
      t`The file has ${cluster.version ?? ''}, but ${runningVersion ?? ''} runs. Plan the next step from the version that runs.`,
    )
  return cluster
}

/** Adds a blocker that the user has to resolve, and removes the next upgrade step. */
function addBlocker(cluster: AssessedCluster, title: string, text: string): AssessedCluster {
  const blockers = [...cluster.blockers, { title, text, needsDecision: true }]
  return { ...cluster, upgradeState: 'blocked', blockers, nextUpgrade: null, needsDecision: true }
}

/**
 * Finds the next safe upgrade of each running virtual cluster that no file installs. Such a cluster gets a
 * file with an empty name.
 */
async function assessClustersWithoutFiles(
  runningClusters: readonly RunningVirtualCluster[],
  clustersInFiles: readonly AssessedCluster[],
  options: AssessmentOptions,
): Promise<readonly AssessedCluster[]> {
  const runningWithFiles = new Set(
    clustersInFiles.map((cluster) => findRunningCluster(runningClusters, cluster)),
  )
  const clusters: AssessedCluster[] = []
  for (const runningCluster of runningClusters) {
    if (runningWithFiles.has(runningCluster)) continue
    // The host facts reveal only two of its values: the distribution and the backing store.
    const valuesText = JSON.stringify({
      controlPlane: {
        distro: { [runningCluster.distro ?? 'k8s']: { enabled: true } },
        ...(runningCluster.etcd && { backingStore: { etcd: { deploy: { enabled: true } } } }),
      },
    })
    const importedValues = await readInput(valuesText, {})
    if (!importedValues.ok) continue
    const { name, namespace } = runningCluster
    const installer = { tool: runningCluster.installer ?? ('helm' as const) }
    const file = { name: '', text: '', encoding: null }
    const input = { ...importedValues, exactChartVersion: null, release: { name, namespace }, installer }
    clusters.push(
      await assessCluster(
        {
          file,
          importedRelease: input,
          releaseIdInFile: null,
          tracedCluster: null,
          uniqueLabel: name,
          isInstallerFound: true,
        },
        { ...options, fallbackChartVersion: runningCluster.chart ?? undefined },
      ),
    )
  }
  return clusters
}
