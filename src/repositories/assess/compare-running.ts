import { t } from '../../i18n/index.ts'
import type { HostFacts, RunningVirtualCluster } from '../../core/cluster/host/host-facts.ts'
import { predictHealthAfterNodeFailure } from '../../core/cluster/host/running-outcomes.ts'
import { importFileText } from '../../import/index.ts'
import { formatInlineCommand } from '../../core/text/shell/command.ts'
import type { ImportedCluster } from '../import/imported-cluster.ts'
import { createUniqueLabels } from '../trace/labels.ts'
import {
  type AssessedCluster,
  assessCluster,
  findRunningCluster,
  type AssessmentOptions,
} from './assess-clusters.ts'
import { isLiveDump, isUnusedCopy, mergeLiveDumps } from './live-dumps.ts'
import { blockUnsafeUpgrade, clearMissingInstaller, runsOtherVersion } from './running-blockers.ts'

// Compares the virtual clusters in the user's files with those that run in the host cluster. Texts for users
// call the files "Git". To "assess" a cluster is to find its next safe upgrade, and whatever blocks it.
//
// We learn what runs from two independent sources:
// - A "live dump" is saved output of kubectl or Helm among the user's files, such as the Secret of a release.
// - The host facts have the health of each running virtual cluster, and its chart version (`chart`).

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
  const clustersWithDumps = await compareWithLiveDumps(clustersInFiles ?? [], options)
  return compareWithHostFacts(clustersWithDumps, facts, options, { wereFilesRead: clustersInFiles !== null })
}

/** Merges each live dump in the list into the cluster that it describes. */
async function compareWithLiveDumps(
  clusters: readonly AssessedCluster[],
  options: AssessmentOptions,
): Promise<readonly AssessedCluster[]> {
  if (!clusters.some(isLiveDump)) return clusters
  return assignUniqueLabels(await mergeLiveDumps(clusters, options))
}

async function compareWithHostFacts(
  clustersInFiles: readonly AssessedCluster[],
  facts: HostFacts | null,
  options: AssessmentOptions,
  { wereFilesRead }: { readonly wereFilesRead: boolean },
): Promise<readonly AssessedCluster[]> {
  const runningClusters = facts?.virtualClusters
  if (!facts || !runningClusters) {
    return clustersInFiles.map((cluster) => ({ ...cluster, runningHealth: null, driftDescription: null }))
  }

  const allClusters = assignUniqueLabels([
    ...(await reassessClustersWithVersionComment(clustersInFiles, { ...options, runningClusters })),
    ...(await assessClustersWithoutFiles(runningClusters, clustersInFiles, options)),
  ])
  return allClusters.map((cluster) => {
    // Two files can define a cluster of the same name, while an installer uses only one of these files. The
    // unused file says nothing about the cluster that runs under that name.
    if (isUnusedCopy(cluster, clustersInFiles)) return cluster
    const runningCluster = findRunningCluster(runningClusters, cluster)
    if (!runningCluster) {
      const driftDescription = facts.hasOnlySomeVirtualClusters ? null : t`in Git, but does not run`
      return { ...cluster, runningHealth: null, driftDescription }
    }

    const { chart: runningVersion } = runningCluster
    const runningHealth = getCurrentHealth(runningCluster, facts)
    // The cluster runs, so something has installed it. We must no longer claim that it has no installer.
    const correctedCluster = clearMissingInstaller(cluster)
    return {
      ...blockUnsafeUpgrade(correctedCluster, runningVersion, runningHealth),
      runningHealth,
      driftDescription: describeDrift(cluster, runningVersion, wereFilesRead),
    }
  })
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
 * Assesses each cluster again whose version comes from a comment in its values file. Such a comment may be
 * outdated, so the assessment prefers the version in `options.runningClusters`.
 */
function reassessClustersWithVersionComment(
  clusters: readonly AssessedCluster[],
  options: AssessmentOptions,
): Promise<readonly AssessedCluster[]> {
  return Promise.all(
    clusters.map(async (cluster) => (cluster.versionFromHeader ? assessCluster(cluster, options) : cluster)),
  )
}

/** Assesses each running virtual cluster that is in no file. */
async function assessClustersWithoutFiles(
  runningClusters: readonly RunningVirtualCluster[],
  clustersInFiles: readonly AssessedCluster[],
  options: AssessmentOptions,
): Promise<readonly AssessedCluster[]> {
  const runningClustersWithFiles = new Set(
    clustersInFiles.map((cluster) => findRunningCluster(runningClusters, cluster)),
  )
  const assessedClusters: AssessedCluster[] = []
  for (const runningCluster of runningClusters) {
    if (runningClustersWithFiles.has(runningCluster)) continue
    const importedCluster = await importFromMadeUpFile(runningCluster)
    if (!importedCluster) continue
    const fallbackChartVersion = runningCluster.chart ?? undefined
    assessedClusters.push(await assessCluster(importedCluster, { ...options, fallbackChartVersion }))
  }
  return assessedClusters
}

const madeUpFileName = ''

/**
 * Makes up a file that installs a running cluster, and imports that file. An assessment needs such an import.
 * The host facts reveal only two of the values: the distribution and the backing store.
 */
async function importFromMadeUpFile(runningCluster: RunningVirtualCluster): Promise<ImportedCluster | null> {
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
    file: { name: madeUpFileName, text: '', encoding: null },
    importedRelease: { ...importResult, exactChartVersion: null, release: { name, namespace }, installer },
    releaseIdInFile: null,
    tracedCluster: null,
    uniqueLabel: name,
    // The made-up file counts as the installer.
    isInstallerFound: true,
  }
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

/** Describes how a running virtual cluster differs from its file, or returns null if it does not. */
function describeDrift(
  cluster: AssessedCluster,
  runningVersion: string | null,
  wereFilesRead: boolean,
): string | null {
  if (cluster.file.name === madeUpFileName) return wereFilesRead ? t`runs, but is not in Git` : null
  if (!runsOtherVersion(cluster, runningVersion)) return null
  return t`runs ${runningVersion ?? ''}, Git says ${cluster.version ?? ''}`
}

/** Describes the health and the drift of a virtual cluster. Returns null if neither is known. */
export const describeRunningState = ({ runningHealth, driftDescription }: AssessedCluster): string | null =>
  [runningHealth?.text, driftDescription].filter(Boolean).join('; ') || null
