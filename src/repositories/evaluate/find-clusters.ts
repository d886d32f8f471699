import { isApplicationSet, isArgoObject } from './argo/index.ts'
import { findClustersOfAllWrapperCharts } from './argo/wrapper-charts.ts'
import { type EntryPointRun, runIndependentEntryPoints } from './entry-point-runs.ts'
import { type ClusterInstallation, isInstallerObject } from './simulate-apply.ts'
import type { Repository } from './repository.ts'
import type { TracedCluster } from './traced-cluster.ts'
import { toPlainJson, type TracedMap } from './traced.ts'

// Decides which virtual clusters a repository really installs. There are two steps:
// 1. Simulate applying each "entry point": a folder or file that nothing else in the repository installs,
//    such as the bootstrap folder of Flux. One such simulation is a "run".
// 2. Guess for each run whether anyone really applies its entry point, or whether the entry point is unused.
//
// An "installer" is an object that installs other things, such as an Argo CD Application. A run starts with
// its `initialObjects`. The installers that these objects create in turn are its `nestedInstallers`. The
// virtual clusters that the run reaches are its `installations`.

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
  /**
   * Whether one of the runs is a "GitOps root": a run that is meant to install the rest of the repository.
   */
  readonly hasGitOpsRoot: boolean
  /** Whether a GitOps root or an Argo CD object installs folders of this repository. */
  readonly installsOwnFolders: boolean
  /** Whether an object of the repository installs an ApplicationSet. */
  readonly installsApplicationSets: boolean
}

export function findRepositoryClusters(repository: Repository): RepositoryClusters {
  const runs = runIndependentEntryPoints(repository)
  for (const gap of runs.flatMap(({ gaps }) => gaps)) {
    repository.reportGap(gap)
  }
  // A wrapper chart has vCluster as a dependency. A source ID identifies a file, a chart or a single object.
  // The wrapper charts that a run has installed are skipped here.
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
  if (entryPoint.kind === 'flux-bootstrap' || entryPoint.kind === 'flux-self-applying') return true
  const isAppOfApps = nestedInstallers.some(isArgoObject)
  if (isAppOfApps) return true
  // Any other run is a root if it creates installers and also installs the files from which it started.
  const installsOwnEntryPoint = entryPoint.sourceIds.some((sourceId) => installedSourceIds.has(sourceId))
  return nestedInstallers.length > 0 && installsOwnEntryPoint
}

function isArgoInstallFromFolder(run: EntryPointRun): boolean {
  return installsClusterWithArgo(run) && installsRepositoryFiles(run)
}

function installsClusterWithArgo({ initialObjects, installations }: EntryPointRun): boolean {
  return installations.length > 0 && initialObjects.some(isArgoObject)
}

function installsRepositoryFiles({ installedSourceIds }: EntryPointRun): boolean {
  return installedSourceIds.size > 0
}

/**
 * Guesses whether anyone applies the entry point of a run. Nothing in the repository installs that entry
 * point. So we look at how the repository treats other objects of the same kind. If the repository installs
 * them itself, this entry point was left out, and is unused. Otherwise, people apply such objects by hand.
 */
function isProbablyInstalled(run: EntryPointRun, layout: RepositoryLayout): boolean {
  if (isGitOpsRoot(run)) return true

  const areApplicationSetsAppliedByHand = !layout.installsApplicationSets
  if (areApplicationSetsAppliedByHand && run.initialObjects.some(isApplicationSet)) return true

  const areArgoObjectsAppliedByHand = !layout.hasGitOpsRoot
  if (run.initialObjects.some(isArgoObject)) return areArgoObjectsAppliedByHand

  const areFoldersAppliedByHand = !layout.installsOwnFolders
  return areFoldersAppliedByHand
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
      clusters.push({ ...installation.cluster, comparisonKey: formatComparisonKey(installation, run) })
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
  return startsAtFluxOrKustomize || installsRepositoryFiles(run) || installsClusterWithArgo(run)
}
