import { isArgoObject } from './argo/index.ts'
import { findClustersOfAllWrapperCharts } from './argo/wrapper-charts.ts'
import { type EntryPointRun, getInstallationRoute, runIndependentEntryPoints } from './entry-point-runs.ts'
import { doesRunSelectWhatIsInstalled, guessEntryPointUsage } from './entry-point-usage.ts'
import { type ClusterInstallation, isInstallerObject } from './simulate-apply.ts'
import type { Repository } from './repository.ts'
import type { TracedCluster } from './traced-cluster.ts'
import { toPlainJson, type TracedMap } from './traced.ts'

// Decides which virtual clusters a repository really installs. There are three steps:
// 1. Simulate applying each "entry point": a folder or file that nothing else in the repository installs,
//    such as the bootstrap folder of Flux. One such simulation is a "run".
// 2. Find the "wrapper charts" that no run has installed. A wrapper chart has vCluster as a dependency.
// 3. Guess which of these runs and wrapper charts are in use, and which are leftovers.
//
// An "installer" is an object that installs other things, such as an Argo CD Application.

export interface RepositoryClusters {
  readonly runs: readonly EntryPointRun[]
  readonly clusters: readonly TracedCluster[]
  /**
   * The clusters that nothing seems to install, although the repository installs others. They may be
   * commented out, excluded or applied by hand.
   */
  readonly unreferencedClusters: readonly TracedCluster[]
  /** The files that contain the installers of all runs. */
  readonly appliedFiles: ReadonlySet<string>
  /**
   * Whether Flux, Kustomize, Argo CD or a wrapper chart says what is installed. False if the repository is
   * only a set of unrelated files.
   */
  readonly definesWhatIsInstalled: boolean
}

export function findRepositoryClusters(repository: Repository): RepositoryClusters {
  const runs = runIndependentEntryPoints(repository)
  for (const gap of runs.flatMap(({ gaps }) => gaps)) {
    repository.reportGap(gap)
  }

  const sourcesToSkip = new Set(runs.flatMap((run) => [...run.installedSourceIds]))
  const wrapperChartClusters = findClustersOfAllWrapperCharts(repository, sourcesToSkip)

  const { usedRuns, leftoverRuns, areFoldersAppliedByHand } = guessEntryPointUsage(runs)
  let installedClusters = collectClusters(usedRuns)
  let leftoverClusters = collectClusters(leftoverRuns)
  // No run installs these wrapper charts, so they are in use only if people install them by hand.
  if (areFoldersAppliedByHand) installedClusters = [...installedClusters, ...wrapperChartClusters]
  else leftoverClusters = [...leftoverClusters, ...wrapperChartClusters]

  return {
    runs,
    clusters: installedClusters,
    unreferencedClusters: omitClustersInstalledByArgo(leftoverClusters, installedClusters),
    appliedFiles: listAppliedFiles(runs),
    definesWhatIsInstalled: wrapperChartClusters.length > 0 || runs.some(doesRunSelectWhatIsInstalled),
  }
}

/**
 * Lists the virtual clusters of some runs. With Flux, each entry point stands for its own host cluster, so
 * the same release may be listed several times. An Argo CD Application exists only once, so it counts only in
 * the first run that installs it.
 */
function collectClusters(runs: readonly EntryPointRun[]): readonly TracedCluster[] {
  const clusters: TracedCluster[] = []
  const applicationsOfEarlierRuns = new Set<TracedMap>()
  for (const run of runs) {
    const applicationsOfThisRun: TracedMap[] = []
    for (const installation of run.installations) {
      if (isInstalledByArgoOnly(installation, run)) {
        const application = installation.directInstaller
        if (applicationsOfEarlierRuns.has(application)) continue
        applicationsOfThisRun.push(application)
      }
      clusters.push({
        ...installation.cluster,
        comparisonKey: formatComparisonKey(installation, run),
        route: getInstallationRoute(run, installation.hostClusterId),
      })
    }
    for (const application of applicationsOfThisRun) applicationsOfEarlierRuns.add(application)
  }
  return clusters
}

/**
 * Checks whether Argo CD alone installs a virtual cluster, without a Flux or Kustomize entry point. A chain
 * of installers leads to the cluster: `rootInstaller` is the first, and `directInstaller` is the last.
 */
function isInstalledByArgoOnly(
  { rootInstaller, directInstaller }: ClusterInstallation,
  { entryPoint }: EntryPointRun,
): boolean {
  return entryPoint.kind === 'plain-objects' && isArgoObject(rootInstaller) && isArgoObject(directInstaller)
}

/**
 * Returns the key that tells apart virtual clusters of the same name when two versions of a repository are
 * compared. The key names the file in which the installation starts, and the host cluster if that is a remote
 * one. Examples are `apps/lab.yaml` and `apps/lab.yaml production`.
 */
function formatComparisonKey(
  { rootInstaller, hostClusterId }: ClusterInstallation,
  { entryPoint }: EntryPointRun,
): string {
  // The only source of a Kustomize entry point is the path of its kustomization.yaml.
  const startFile =
    entryPoint.kind === 'kustomize-folder' ? (entryPoint.sourceIds[0] ?? '') : rootInstaller.location.file
  // In the two examples, `hostClusterId` is '' and ' production'.
  return `${startFile}${hostClusterId}`
}

/**
 * Omits the clusters that Argo CD already installs, so that they are not listed twice. For example, an unused
 * kustomization may list an Application that is installed in another way.
 */
function omitClustersInstalledByArgo(
  clusters: readonly TracedCluster[],
  installedClusters: readonly TracedCluster[],
): readonly TracedCluster[] {
  const installedArgoClusters = installedClusters.filter(({ tool }) => tool === 'argo-cd')
  const installedClusterTexts = new Set(installedArgoClusters.map(serialiseCluster))
  return clusters.filter((cluster) => !installedClusterTexts.has(serialiseCluster(cluster)))
}

/** Returns a text that is equal for two results that describe the same virtual cluster. */
function serialiseCluster(cluster: TracedCluster): string {
  const { file, name, namespace, hostCluster, version, versionRange, values } = cluster
  return JSON.stringify([
    file,
    name,
    namespace?.value,
    hostCluster,
    version,
    versionRange,
    toPlainJson(values),
  ])
}

function listAppliedFiles(runs: readonly EntryPointRun[]): ReadonlySet<string> {
  const installers = runs.flatMap((run) => [
    ...run.initialObjects.filter(isInstallerObject),
    ...run.nestedInstallers,
  ])
  return new Set(installers.map(({ location }) => location.file))
}
