import { isApplicationSet, isArgoObject } from './argo/index.ts'
import { findClustersOfAllWrapperCharts } from './argo/wrapper-charts.ts'
import { type EntryPointRun, runIndependentEntryPoints } from './entry-point-runs.ts'
import { type ClusterInstallation, isInstallerObject } from './simulate-apply.ts'
import type { Repository } from './repository.ts'
import type { TracedCluster } from './traced-cluster.ts'
import { toPlainJson, type TracedMap } from './traced.ts'

// Decides which virtual clusters a repository really installs. The terms in this file:
// - An entry point is a folder or file at which applying may start, such as the bootstrap folder of Flux.
// - An installer is an object that installs other things, such as an Argo CD Application.
// - A run simulates applying one entry point. It starts with its `initialObjects`. Its `nestedInstallers` are
//   the installers that other installers create, and its `installations` are the virtual clusters that it
//   reaches.
// - A source ID says where objects come from: a file, the folder of a chart, or the `FILE:LINE` of one
//   object.
// - A GitOps root is a run that is meant to install the rest of the repository.

export interface RepositoryClusters {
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

/** Says how much of the repository is installed by the repository's own objects. */
interface RepositoryLayout {
  readonly hasGitOpsRoot: boolean
  /**
   * True if there is a GitOps root, or if Argo CD installs virtual clusters from a folder of the repository.
   */
  readonly installsOwnFolders: boolean
  /** True if an object of the repository installs an ApplicationSet. */
  readonly installsApplicationSets: boolean
}

export function findRepositoryClusters(repository: Repository): RepositoryClusters {
  const runs = runIndependentEntryPoints(repository)
  for (const gap of runs.flatMap(({ gaps }) => gaps)) {
    repository.reportGap(gap)
  }
  // A wrapper chart has vCluster as a dependency. This finds the clusters of the wrapper charts that no run
  // installs.
  const installedSourceIds = new Set(runs.flatMap((run) => [...run.installedSourceIds]))
  const wrapperChartClusters = findClustersOfAllWrapperCharts(repository, installedSourceIds)

  const { installedClusters, otherClusters } = splitInstalledClusters(runs, wrapperChartClusters)
  return {
    clusters: installedClusters,
    unreferencedClusters: omitClustersInstalledByArgo(otherClusters, installedClusters),
    appliedFiles: listAppliedFiles(runs),
    definesWhatIsInstalled: wrapperChartClusters.length > 0 || runs.some(doesRunDefineInstallation),
  }
}

function splitInstalledClusters(
  runs: readonly EntryPointRun[],
  wrapperChartClusters: readonly TracedCluster[],
) {
  const layout = detectLayout(runs)
  const installedClusters = collectClusters(runs.filter((run) => isProbablyInstalled(run, layout)))
  const otherClusters = collectClusters(runs.filter((run) => !isProbablyInstalled(run, layout)))
  // A repository that installs its own folders would also install these wrapper charts if they were in use.
  // In any other repository, we assume that they are installed by hand.
  if (layout.installsOwnFolders) {
    return { installedClusters, otherClusters: [...otherClusters, ...wrapperChartClusters] }
  }
  return { installedClusters: [...installedClusters, ...wrapperChartClusters], otherClusters }
}

function detectLayout(runs: readonly EntryPointRun[]): RepositoryLayout {
  const hasGitOpsRoot = runs.some(isGitOpsRoot)
  return {
    hasGitOpsRoot,
    installsOwnFolders: hasGitOpsRoot || runs.some(isArgoInstallFromFolder),
    installsApplicationSets: runs.some(({ nestedInstallers }) => nestedInstallers.some(isApplicationSet)),
  }
}

function isGitOpsRoot({ entryPoint, installedSourceIds, nestedInstallers }: EntryPointRun): boolean {
  // Both kinds are a Flux Kustomization that applies the folder which contains it.
  const isFluxRoot = entryPoint.kind === 'flux-bootstrap' || entryPoint.kind === 'flux-self-applying'
  const isAppOfApps = nestedInstallers.some(isArgoObject)
  if (isFluxRoot || isAppOfApps) return true
  const installsOwnSource = entryPoint.sourceIds.some((sourceId) => installedSourceIds.has(sourceId))
  const createsInstallers = nestedInstallers.length > 0
  return installsOwnSource && createsInstallers
}

/** Checks whether a run is an Argo CD object that installs virtual clusters from files of this repository. */
function isArgoInstallFromFolder({
  initialObjects,
  installedSourceIds,
  installations,
}: EntryPointRun): boolean {
  return initialObjects.some(isArgoObject) && installedSourceIds.size > 0 && installations.length > 0
}

/**
 * Guesses whether anyone applies the entry point of a run. No other run installs that entry point, so it is
 * either applied by hand or unused.
 */
function isProbablyInstalled(run: EntryPointRun, layout: RepositoryLayout): boolean {
  if (isGitOpsRoot(run)) return true
  // An ApplicationSet is usually applied by hand, unless the repository installs other ApplicationSets.
  if (!layout.installsApplicationSets && run.initialObjects.some(isApplicationSet)) return true
  // If there is a GitOps root, it would install an Argo CD object that is in use.
  if (run.initialObjects.some(isArgoObject)) return !layout.hasGitOpsRoot
  // Other files and folders would be installed by a GitOps root or by an Argo CD object, if they were in use.
  return !layout.installsOwnFolders
}

/**
 * Lists the virtual clusters of some runs. With Flux, each entry point stands for its own host cluster, so
 * the same release may be listed several times. An Argo CD Application exists only once, so it counts only in
 * the first run that installs it.
 */
function collectClusters(runs: readonly EntryPointRun[]): readonly TracedCluster[] {
  const clusters: TracedCluster[] = []
  const firstRunByApplication = new Map<TracedMap, EntryPointRun>()
  for (const run of runs) {
    for (const installation of run.installations) {
      if (isInstalledByArgoOnly(installation, run)) {
        const application = installation.directInstaller
        if (!firstRunByApplication.has(application)) firstRunByApplication.set(application, run)
        if (firstRunByApplication.get(application) !== run) continue
      }
      clusters.push({ ...installation.cluster, comparisonKey: formatComparisonKey(installation, run) })
    }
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
 * compared. It consists of the file in which the installation starts, and the ID of the host cluster.
 */
function formatComparisonKey(
  { rootInstaller, hostClusterId }: ClusterInstallation,
  { entryPoint }: EntryPointRun,
): string {
  const [firstSourceId = ''] = entryPoint.sourceIds
  const startFile = entryPoint.kind === 'kustomize-folder' ? firstSourceId : rootInstaller.location.file
  // No separator is needed: the ID is empty for the run's own host cluster, and otherwise starts with a
  // space.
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

function doesRunDefineInstallation(run: EntryPointRun): boolean {
  const startsAtFluxOrKustomize = run.entryPoint.kind !== 'plain-objects'
  const installsOtherFiles = run.installedSourceIds.size > 0
  const installsClusterWithArgo = run.installations.length > 0 && run.initialObjects.some(isArgoObject)
  return startsAtFluxOrKustomize || installsOtherFiles || installsClusterWithArgo
}
