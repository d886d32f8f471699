import { isApplicationSet, isArgoObject } from './argo/index.ts'
import { findWrapperCharts } from './argo/wrapper-charts.ts'
import type { TracedCluster, RepositoryGap } from './traced-cluster.ts'
import { simulateApply, type AppliedObjects, isInstallerObject } from './install.ts'
import { type Repository, TooMuchWorkError } from './repository.ts'
import { findEntryPoints, type EntryPoint } from './entry-points.ts'
import { toPlainJson, type TracedMap } from './traced.ts'

// Decides which virtual clusters a repository really installs. An "entry point" is a folder or file at which
// an installation may start, such as the bootstrap folder of Flux or an Argo CD Application. We simulate
// applying each one, which is called a "run", and drop those that another entry point installs.
//
// A run has the `objects` that it starts with, the installers that those create (`children`), and the `paths`
// of all files and charts that get installed. A "wrapper chart" has vCluster as a dependency.

/** An entry point, with everything that applying it installs. */
interface EntryPointRun extends AppliedObjects {
  /**
   * The entry point. Its kind is `bootstrap` or `entry` for a Flux Kustomization that applies its own folder,
   * `kustomization` for a Kustomize folder, and otherwise `files`.
   */
  readonly start: EntryPoint
  readonly objects: readonly TracedMap[]
  readonly problems: readonly RepositoryGap[]
}

/**
 * Lists the virtual clusters of a repository. If the repository has an entry point that installs others, the
 * clusters that it does not reach are `spare`: commented out, excluded or applied by hand.
 */
export function findRepositoryClusters(repository: Repository): {
  readonly clusters: readonly TracedCluster[]
  readonly spare: readonly TracedCluster[]
  /** The files whose releases and Applications were followed. */
  readonly applied: ReadonlySet<string>
  /** Whether the repository defines what is installed, as opposed to being a set of unrelated files. */
  readonly hasStructure: boolean
} {
  const runs = runTopEntryPoints(findEntryPoints(repository), repository)
  for (const problem of runs.flatMap(({ problems }) => problems)) repository.reportGap(problem)
  const wrapperClusters = findWrapperCharts(repository, new Set(runs.flatMap(({ paths }) => [...paths])))
  const hasRoot = runs.some(isRoot)
  const hasEntry = hasRoot || runs.some(installsFromFolder)
  // An ApplicationSet is usually applied by hand, unless others are installed from the repository.
  const areSetsInstalled = runs.some(({ children }) => children.some(isApplicationSet))
  const isDeployed = (run: EntryPointRun): boolean => {
    if (isRoot(run)) return true
    if (!areSetsInstalled && run.objects.some(isApplicationSet)) return true
    // Any other run only counts if the repository has nothing that should have installed it.
    return run.objects.some(isArgoObject) ? !hasRoot : !hasEntry
  }
  const clusters = [...collectClusters(runs.filter(isDeployed)), ...(hasEntry ? [] : wrapperClusters)]
  // An unused kustomization may list an Application that is installed in another way.
  const installedArgoKeys = new Set(clusters.filter(({ tool }) => tool === 'argo-cd').map(formatClusterKey))
  const spare = [
    ...collectClusters(runs.filter((run) => !isDeployed(run))),
    ...(hasEntry ? wrapperClusters : []),
  ].filter((cluster) => !installedArgoKeys.has(formatClusterKey(cluster)))
  const applied = new Set(
    runs
      .flatMap(({ objects, children }) => [...objects.filter(isInstallerObject), ...children])
      .map(({ location }) => location.file),
  )
  const hasStructure =
    wrapperClusters.length > 0 ||
    runs.some(
      (run) =>
        run.start.kind !== 'files' ||
        run.paths.size > 0 ||
        (run.clusters.length > 0 && run.objects.some(isArgoObject)),
    )
  return { clusters, spare, applied, hasStructure }
}

/** Returns a text that is equal for two results that describe the same virtual cluster. */
const formatClusterKey = ({
  file,
  name,
  namespace,
  hostCluster,
  version,
  versionRange,
  values,
}: TracedCluster): string =>
  JSON.stringify([file, name, namespace?.value, hostCluster, version, versionRange, toPlainJson(values)])

/**
 * Checks whether a run starts at an entry point of Flux, or at an Application that installs other installers.
 */
const isRoot = ({ start, paths, children }: EntryPointRun): boolean =>
  start.kind === 'bootstrap' ||
  start.kind === 'entry' ||
  children.some(isArgoObject) ||
  (children.length > 0 && start.paths.some((path) => paths.has(path)))

/** Checks whether a run is an Argo CD object that installs virtual clusters from files of this repository. */
const installsFromFolder = ({ objects, paths, clusters }: EntryPointRun): boolean =>
  objects.some(isArgoObject) && paths.size > 0 && clusters.length > 0

/** Runs the entry points that no other entry point installs. */
function runTopEntryPoints(
  entryPoints: readonly EntryPoint[],
  repository: Repository,
): readonly EntryPointRun[] {
  const runCache = new Map<EntryPoint, EntryPointRun>()
  /**
   * Runs the entry points in order, skips the paths that are already covered, and marks what each run
   * installs as covered.
   */
  const runUncovered = (
    orderedEntryPoints: readonly EntryPoint[],
    coveredPaths: Set<string>,
  ): readonly EntryPointRun[] =>
    orderedEntryPoints.flatMap((start) => {
      const paths = start.paths.filter((path) => !coveredPaths.has(path))
      if (paths.length === 0) return []
      const isWhole = paths.length === start.paths.length
      const run = isWhole
        ? (runCache.get(start) ?? runEntryPoint(start, repository))
        : runEntryPoint({ ...start, paths }, repository)
      runCache.set(run.start, run)
      for (const path of [...paths, ...run.paths]) coveredPaths.add(path)
      return [run]
    })
  const coveredPaths = new Set<string>()
  const bootstrapRuns = runUncovered(
    entryPoints.filter(({ kind }) => kind === 'bootstrap'),
    coveredPaths,
  )
  // An entry point may be installed by a later one, which only shows once that has run. So we try them in
  // both directions.
  const candidates = runUncovered(entryPoints, new Set(coveredPaths)).map(({ start }) => start)
  const topRuns = runUncovered(candidates.toReversed(), coveredPaths).toReversed()
  // An entry point may have seemed covered by a trial run that was dropped, or that ran with other settings
  // in the end.
  return [...bootstrapRuns, ...topRuns, ...runUncovered(entryPoints, coveredPaths)]
}

function runEntryPoint(start: EntryPoint, repository: Repository): EntryPointRun {
  try {
    const [run, problems] = repository.captureGaps(() => {
      const objects = start.paths.flatMap(start.readObjects)
      const { clusters, paths, children } = simulateApply(objects, repository, start.fallback)
      return { start, objects, clusters, paths, children }
    })
    return { ...run, problems }
  } catch (error) {
    if (!(error instanceof TooMuchWorkError)) throw error
    const problems = start.paths.map((path) => ({
      file: path.replace(/:\d+$/, ''), // A path may end with a line number.
      reason: error.message,
      isOurLimitation: true,
    }))
    return { start, objects: [], clusters: [], paths: new Set(), children: [], problems }
  }
}

/**
 * Lists the virtual clusters of some runs. An Application that several runs install exists only once. With
 * Flux, each entry point stands for its own host cluster.
 */
function collectClusters(runs: readonly EntryPointRun[]): readonly TracedCluster[] {
  const firstRunByApplication = new Map<TracedMap, EntryPointRun>()
  return runs.flatMap((run) =>
    run.clusters.flatMap(({ cluster, installedBy, host, origin }) => {
      const isShared = run.start.kind === 'files' && isArgoObject(origin) && isArgoObject(installedBy)
      if (isShared && (firstRunByApplication.get(installedBy) ?? run) !== run) return []
      if (isShared) firstRunByApplication.set(installedBy, run)
      return [{ ...cluster, comparisonKey: `${findStartFile(run.start, origin)}${host}` }]
    }),
  )
}

/**
 * Returns the file in which an installation starts. `origin` is the object of the entry point that leads to
 * it.
 */
const findStartFile = ({ kind, paths: [path = ''] }: EntryPoint, origin: TracedMap): string =>
  kind === 'kustomization' ? path : origin.location.file
