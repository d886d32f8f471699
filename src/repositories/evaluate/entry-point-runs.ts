import { type EntryPoint, findEntryPoints } from './entry-points.ts'
import { type ApplyResult, simulateApply } from './simulate-apply.ts'
import { type Repository, TooMuchWorkError } from './repository.ts'
import type { RepositoryGap } from './traced-cluster.ts'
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
  readonly runCache: Map<EntryPoint, EntryPointRun>
}

/**
 * Runs the entry points that no other entry point installs. For example, if the folder `clusters/prod`
 * installs the folder `apps`, only `clusters/prod` counts. Only a run shows what an entry point installs, so
 * this takes several passes.
 */
export function runIndependentEntryPoints(repository: Repository): readonly EntryPointRun[] {
  const entryPoints = findEntryPoints(repository)
  const context: RunContext = { repository, runCache: new Map() }
  // Each pass skips the sources in this set, and adds the sources that its runs install.
  const installedSourceIds = new Set<string>()

  // Pass 1: the bootstrap of Flux always counts, so it comes first.
  const bootstrapEntryPoints = entryPoints.filter(({ kind }) => kind === 'flux-bootstrap')
  const bootstrapRuns = runAndMarkAsInstalled(bootstrapEntryPoints, installedSourceIds, context)

  // Pass 2 goes forward through the list. For [A, B], it drops B if A installs B. This only selects
  // candidates, so it works on a copy of the set.
  const trialRuns = runAndMarkAsInstalled(entryPoints, new Set(installedSourceIds), context)
  const candidates = trialRuns.map(({ entryPoint }) => entryPoint)

  // Pass 3 goes backward through the candidates. For [A, C], it drops A if C installs A.
  const independentRuns = runAndMarkAsInstalled(
    candidates.toReversed(),
    installedSourceIds,
    context,
  ).toReversed()

  // Pass 4 runs what is still not installed. For example, pass 2 dropped B because A installs it. But C
  // installs A with other settings, with which A no longer installs B.
  const leftoverRuns = runAndMarkAsInstalled(entryPoints, installedSourceIds, context)
  return [...bootstrapRuns, ...independentRuns, ...leftoverRuns]
}

/**
 * Runs the entry points in order, and adds what each run installs to `installedSourceIds`. A source that is
 * already in that set is left out. An entry point without remaining sources is skipped.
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

/** Matches the line number at the end of a source ID such as `clusters/prod/sync.yaml:12`. */
const lineNumberSuffixPattern = /:\d+$/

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
