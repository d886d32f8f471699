import { isApplicationSet, isArgoObject } from './argo/index.ts'
import { findClustersOfAllWrapperCharts } from './argo/wrapper-charts.ts'
import { type EntryPointRun, runIndependentEntryPoints } from './entry-point-runs.ts'
import { type ClusterInstallation, isInstallerObject } from './simulate-apply.ts'
import type { Repository } from './repository.ts'
import type { TracedCluster } from './traced-cluster.ts'
import { toPlainJson, type TracedMap } from './traced.ts'

// Decides which virtual clusters a repository really installs. It looks at one simulated run for each entry
// point: a folder or file at which an installation may start, such as the bootstrap folder of Flux or an Argo
// CD Application.
//
// An "installer" is an object that installs other things, such as an Application. A run starts with its
// `initialObjects`, and its `nestedInstallers` are the installers that it installs in turn. A "source ID"
// says where objects come from: the path of a file, the folder of a chart, or the `FILE:LINE` of one object.

export interface RepositoryClusters {
  readonly clusters: readonly TracedCluster[]
  /**
   * If one entry point installs the rest of the repository, these are the clusters that it does not reach:
   * commented out, excluded or applied by hand.
   */
  readonly unreferencedClusters: readonly TracedCluster[]
  /** The files whose releases and Applications were followed. */
  readonly appliedFiles: ReadonlySet<string>
  /**
   * Whether Flux, Kustomize, Argo CD or a wrapper chart says what is installed. False if the repository is
   * only a set of unrelated files.
   */
  readonly definesWhatIsInstalled: boolean
}

/** Tells which kinds of objects in the repository install other parts of the same repository. */
interface RepositoryLayout {
  /** Whether any run passes `isGitOpsRoot`. */
  readonly hasGitOpsRoot: boolean
  /** Whether such a root exists, or Argo CD installs virtual clusters from a folder of the repository. */
  readonly installsOwnFolders: boolean
  /** Whether another object of the repository installs an ApplicationSet. */
  readonly installsApplicationSets: boolean
}

export function findRepositoryClusters(repository: Repository): RepositoryClusters {
  const runs = runIndependentEntryPoints(repository)
  for (const gap of runs.flatMap(({ gaps }) => gaps)) {
    repository.reportGap(gap)
  }
  // A wrapper chart has vCluster as a dependency. Only the wrapper charts that no run installs are added
  // here.
  const installedSourceIds = new Set(runs.flatMap((run) => [...run.installedSourceIds]))
  const wrapperChartClusters = findClustersOfAllWrapperCharts(repository, installedSourceIds)

  const { installedClusters, otherClusters } = splitInstalledClusters(runs, wrapperChartClusters)
  return {
    clusters: installedClusters,
    unreferencedClusters: omitInstalledApplications(otherClusters, installedClusters),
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
  // No run installs these wrapper charts. If the repository installs its own folders, it would install these
  // charts too if they were in use. Otherwise, we assume that they are installed by hand.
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

/**
 * Checks whether a run is meant to install the rest of the repository: it starts at a Flux Kustomization that
 * applies its own folder, is an app of apps, or installs the file in which it starts along with other
 * installers.
 */
function isGitOpsRoot({ entryPoint, installedSourceIds, nestedInstallers }: EntryPointRun): boolean {
  const isFluxRoot = entryPoint.kind === 'flux-bootstrap' || entryPoint.kind === 'flux-self-applying'
  if (isFluxRoot || nestedInstallers.some(isArgoObject)) return true
  const installsItself = entryPoint.sourceIds.some((sourceId) => installedSourceIds.has(sourceId))
  return installsItself && nestedInstallers.length > 0
}

/** Checks whether a run is an Argo CD object that installs virtual clusters from files of this repository. */
function isArgoInstallFromFolder({
  initialObjects,
  installedSourceIds,
  installations,
}: EntryPointRun): boolean {
  return initialObjects.some(isArgoObject) && installedSourceIds.size > 0 && installations.length > 0
}

function isProbablyInstalled(run: EntryPointRun, layout: RepositoryLayout): boolean {
  if (isGitOpsRoot(run)) return true
  // An ApplicationSet is usually applied by hand, unless the repository itself installs other
  // ApplicationSets.
  if (!layout.installsApplicationSets && run.initialObjects.some(isApplicationSet)) return true
  // Any other run only counts if the repository has nothing that should have installed it.
  if (run.initialObjects.some(isArgoObject)) return !layout.hasGitOpsRoot
  return !layout.installsOwnFolders
}

/**
 * Lists the virtual clusters of some runs. With Flux, each entry point stands for its own host cluster, so
 * the same release may be listed several times.
 */
function collectClusters(runs: readonly EntryPointRun[]): readonly TracedCluster[] {
  const clusters: TracedCluster[] = []
  const firstRunByApplication = new Map<TracedMap, EntryPointRun>()
  for (const run of runs) {
    for (const installation of run.installations) {
      // An Application that several runs install exists only once, so only its first run counts.
      if (isInstalledByArgoOnly(installation, run)) {
        const firstRun = firstRunByApplication.get(installation.directInstaller) ?? run
        if (firstRun !== run) continue
        firstRunByApplication.set(installation.directInstaller, run)
      }
      clusters.push({ ...installation.cluster, comparisonKey: formatComparisonKey(installation, run) })
    }
  }
  return clusters
}

/**
 * Checks whether an installation both starts and ends with an Argo CD object, and starts at no Flux or
 * Kustomize entry point.
 */
function isInstalledByArgoOnly(
  { rootInstaller, directInstaller }: ClusterInstallation,
  { entryPoint }: EntryPointRun,
): boolean {
  return entryPoint.kind === 'plain-objects' && isArgoObject(rootInstaller) && isArgoObject(directInstaller)
}

/**
 * Returns the key that tells apart virtual clusters of the same name when two versions of a repository are
 * compared. It consists of the file in which the installation starts, and the ID of the host cluster. That ID
 * is empty for the host cluster on which the run starts, and otherwise brings its own separator, a leading
 * space.
 */
function formatComparisonKey(
  { rootInstaller, hostClusterId }: ClusterInstallation,
  { entryPoint }: EntryPointRun,
): string {
  const [firstSourceId = ''] = entryPoint.sourceIds
  const startFile = entryPoint.kind === 'kustomize-folder' ? firstSourceId : rootInstaller.location.file
  return `${startFile}${hostClusterId}`
}

/**
 * An unused kustomization may list an Application that is installed in another way. Its cluster must not be
 * listed twice.
 */
function omitInstalledApplications(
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
