import { type EntryPoint, findEntryPoints } from './entry-points.ts'
import { type ApplyResult, simulateApply } from './simulate-apply.ts'
import { type Repository, TooMuchWorkError } from './repository.ts'
import type { RepositoryGap } from './traced-cluster.ts'
import type { TracedMap } from './traced.ts'

// An entry point is a folder or file at which an installation may start, such as the bootstrap folder of Flux
// or an Argo CD Application. This module simulates applying each one, and drops those that another one
// installs.

/** The simulation of one entry point, with everything that applying it installs. */
export interface EntryPointRun extends ApplyResult {
  readonly entryPoint: EntryPoint
  /** The objects of the entry point itself. */
  readonly initialObjects: readonly TracedMap[]
  /** These are not reported yet, because the run may be dropped. */
  readonly gaps: readonly RepositoryGap[]
}

interface RunContext {
  readonly repository: Repository
  readonly runCache: Map<EntryPoint, EntryPointRun>
}

/** Matches the end of a source ID such as `clusters/prod/sync.yaml:12`. */
const lineNumberSuffixPattern = /:\d+$/

/**
 * Runs the entry points that no other entry point installs. For example, if the folder `clusters/prod`
 * installs the folder `apps`, only `clusters/prod` counts. Only a run shows what an entry point installs, so
 * this takes several passes.
 */
export function runIndependentEntryPoints(repository: Repository): readonly EntryPointRun[] {
  const entryPoints = findEntryPoints(repository)
  const context: RunContext = { repository, runCache: new Map() }
  // A source is a file, a chart's folder or a single object. Each pass skips the sources in this set, and
  // adds those that it installs.
  const installedSourceIds = new Set<string>()

  // The bootstrap of Flux always counts, so it comes first.
  const bootstrapEntryPoints = entryPoints.filter(({ kind }) => kind === 'flux-bootstrap')
  const bootstrapRuns = runAndMarkAsInstalled(bootstrapEntryPoints, installedSourceIds, context)

  // A trial pass drops the entry points that an earlier one installs. Its runs are not final, so it works on
  // a copy of the set.
  const trialSourceIds = new Set(installedSourceIds)
  const trialRuns = runAndMarkAsInstalled(entryPoints, trialSourceIds, context)
  // A backward pass over the rest drops those that a later one installs.
  const candidatesLastFirst = trialRuns.map(({ entryPoint }) => entryPoint).toReversed()
  const independentRuns = runAndMarkAsInstalled(candidatesLastFirst, installedSourceIds, context).toReversed()

  // Suppose that A installs B in the trial. The backward pass may drop A, or find it installed with other
  // settings, so that nothing installs B any more. The last pass catches such a B.
  const leftoverRuns = runAndMarkAsInstalled(entryPoints, installedSourceIds, context)
  return [...bootstrapRuns, ...independentRuns, ...leftoverRuns]
}

/**
 * Runs the entry points in order, without their sources that are in `installedSourceIds`. It adds to that set
 * what each run installs.
 */
function runAndMarkAsInstalled(
  entryPoints: readonly EntryPoint[],
  installedSourceIds: Set<string>,
  context: RunContext,
): readonly EntryPointRun[] {
  const runs: EntryPointRun[] = []
  for (const entryPoint of entryPoints) {
    const sourceIds = entryPoint.sourceIds.filter((sourceId) => !installedSourceIds.has(sourceId))
    if (sourceIds.length === 0) continue
    const isPartlyInstalled = sourceIds.length < entryPoint.sourceIds.length
    const run = runEntryPointOnce(isPartlyInstalled ? { ...entryPoint, sourceIds } : entryPoint, context)
    for (const sourceId of [...sourceIds, ...run.installedSourceIds]) {
      installedSourceIds.add(sourceId)
    }
    runs.push(run)
  }
  return runs
}

function runEntryPointOnce(entryPoint: EntryPoint, { repository, runCache }: RunContext): EntryPointRun {
  const run = runCache.get(entryPoint) ?? runEntryPoint(entryPoint, repository)
  runCache.set(entryPoint, run)
  return run
}

function runEntryPoint(entryPoint: EntryPoint, repository: Repository): EntryPointRun {
  try {
    const [run, gaps] = repository.captureGaps(() => {
      const initialObjects = entryPoint.sourceIds.flatMap(entryPoint.readObjects)
      return {
        entryPoint,
        initialObjects,
        ...simulateApply(initialObjects, repository, entryPoint.findOutsideObject),
      }
    })
    return { ...run, gaps }
  } catch (error) {
    if (!(error instanceof TooMuchWorkError)) throw error
    return createAbortedRun(entryPoint, error.message)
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
    gaps,
  }
}
