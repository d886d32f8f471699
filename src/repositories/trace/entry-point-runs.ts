import { type EntryPoint, findEntryPoints } from './entry-points.ts'
import { type ApplyResult, simulateApply } from './simulate-apply.ts'
import { type Repository, TooMuchWorkError } from './repository.ts'
import type { InstallationRoute, RepositoryGap } from './traced-cluster.ts'
import type { TracedMap } from './traced.ts'

// An entry point is a folder or file at which an installation may start, such as the bootstrap folder of Flux
// or an Argo CD Application. This module simulates applying each entry point, which is called a "run". It
// drops the entry points that are installed by another entry point.
//
// An entry point consists of "sources". A source is a file, a chart's folder or a single object.

/** The simulation of one entry point, with everything that applying it installs. */
export interface EntryPointRun extends ApplyResult {
  readonly entryPoint: EntryPoint
  /** The objects of the entry point itself. */
  readonly initialObjects: readonly TracedMap[]
  /**
   * The gaps that the run has met. They are kept here instead of being reported, because the run may still be
   * dropped.
   */
  readonly gaps: readonly RepositoryGap[]
}

interface RunContext {
  readonly repository: Repository
  /** The finished runs, so that an entry point is not simulated again. */
  readonly runCache: Map<EntryPoint, EntryPointRun>
}

/**
 * Runs the entry points that no other entry point installs. For example, if the folder `clusters/prod`
 * installs the folder `apps`, only `clusters/prod` counts.
 *
 * Only a run shows what an entry point installs. So each of the three steps below runs a list of entry points
 * in order, and skips those that an earlier run has installed.
 */
export function runIndependentEntryPoints(repository: Repository): readonly EntryPointRun[] {
  const entryPoints = findEntryPoints(repository)
  const context: RunContext = { repository, runCache: new Map() }

  // 1. Run the bootstrap of Flux, which always counts.
  const bootstrapEntryPoints = entryPoints.filter(({ kind }) => kind === 'flux-bootstrap')
  const bootstrapRuns = runUnlessInstalled(bootstrapEntryPoints, { earlierRuns: [] }, context)

  // 2. Run the list in both directions. If `apps` is listed before `clusters/prod`, going forward runs both.
  //    Going backward runs `clusters/prod` first, and therefore skips `apps`. Only the backward runs are
  //    kept.
  const forwardRuns = runUnlessInstalled(entryPoints, { earlierRuns: bootstrapRuns }, context)
  const reversedEntryPoints = forwardRuns.map(({ entryPoint }) => entryPoint).toReversed()
  const backwardRuns = runUnlessInstalled(reversedEntryPoints, { earlierRuns: bootstrapRuns }, context)
  const keptRuns = [...bootstrapRuns, ...backwardRuns.toReversed()]

  // 3. Run whatever is still not installed. For example, going forward has skipped `monitoring`, because
  //    `apps` installs it. But `clusters/prod` applies `apps` with a patch that removes `monitoring`. So none
  //    of the kept runs installs `monitoring`.
  const leftoverRuns = runUnlessInstalled(entryPoints, { earlierRuns: keptRuns }, context)
  return [...keptRuns, ...leftoverRuns]
}

/**
 * Runs entry points in order, and returns the new runs. A source is left out if one of the `earlierRuns` or
 * one of the new runs has installed it.
 */
function runUnlessInstalled(
  entryPoints: readonly EntryPoint[],
  { earlierRuns }: { readonly earlierRuns: readonly EntryPointRun[] },
  { repository, runCache }: RunContext,
): readonly EntryPointRun[] {
  const installedSourceIds = new Set(earlierRuns.flatMap(listInstalledSourceIds))
  const newRuns: EntryPointRun[] = []
  for (const entryPoint of entryPoints) {
    const remainingEntryPoint = omitSources(entryPoint, installedSourceIds)
    if (remainingEntryPoint.sourceIds.length === 0) continue
    const run = runCache.get(remainingEntryPoint) ?? runEntryPoint(remainingEntryPoint, repository)
    runCache.set(remainingEntryPoint, run)
    newRuns.push(run)
    for (const sourceId of listInstalledSourceIds(run)) installedSourceIds.add(sourceId)
  }
  return newRuns
}

/** A run installs the sources of its own entry point, and all sources to which they lead. */
function listInstalledSourceIds(run: EntryPointRun): readonly string[] {
  return [...run.entryPoint.sourceIds, ...run.installedSourceIds]
}

function omitSources(entryPoint: EntryPoint, sourceIdsToOmit: ReadonlySet<string>): EntryPoint {
  const sourceIds = entryPoint.sourceIds.filter((sourceId) => !sourceIdsToOmit.has(sourceId))
  // An unchanged entry point is not copied, because `runCache` would not find the copy.
  const isUnchanged = sourceIds.length === entryPoint.sourceIds.length
  return isUnchanged ? entryPoint : { ...entryPoint, sourceIds }
}

function runEntryPoint(entryPoint: EntryPoint, repository: Repository): EntryPointRun {
  try {
    const [run, gaps] = repository.captureGaps(() => {
      const initialObjects = entryPoint.sourceIds.flatMap(entryPoint.readObjects)
      // The objects may refer to an object in another part of the repository, such as a Flux HelmRepository.
      // `findOutsideObject` looks such an object up.
      const applyResult = simulateApply(initialObjects, repository, entryPoint.findOutsideObject)
      return { entryPoint, initialObjects, ...applyResult }
    })
    return { ...run, gaps }
  } catch (error) {
    if (!(error instanceof TooMuchWorkError)) throw error
    return createAbortedRun(entryPoint, error.message)
  }
}

/** Matches the line number at the end of a source ID such as `clusters/prod/sync.yaml:12`. */
const lineNumberSuffixPattern = /:\d+$/

export function getInstallationRoute(
  { entryPoint }: EntryPointRun,
  hostClusterId: string,
): InstallationRoute {
  return {
    entryFile: (entryPoint.sourceIds[0] ?? '').replace(lineNumberSuffixPattern, ''),
    isFluxRoot: entryPoint.kind === 'flux-bootstrap' || entryPoint.kind === 'flux-self-applying',
    hostClusterId,
  }
}

/** Creates a run that installs nothing, and has a gap for each source of the entry point. */
function createAbortedRun(entryPoint: EntryPoint, reason: string): EntryPointRun {
  const gaps = entryPoint.sourceIds.map((sourceId): RepositoryGap => ({
    file: sourceId.replace(lineNumberSuffixPattern, ''),
    reason,
    isOurLimitation: true,
  }))
  return {
    entryPoint,
    initialObjects: [],
    installations: [],
    installedSourceIds: new Set(),
    nestedInstallers: [],
    appliedGroups: [],
    gaps,
  }
}
