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
  /** The finished runs, so that an entry point is not simulated again. */
  readonly runCache: Map<EntryPoint, EntryPointRun>
}

/**
 * Runs the entry points that no other entry point installs. For example, if the folder `clusters/prod`
 * installs the folder `apps`, only `clusters/prod` counts.
 */
export function runIndependentEntryPoints(repository: Repository): readonly EntryPointRun[] {
  const entryPoints = findEntryPoints(repository)
  const context: RunContext = { repository, runCache: new Map() }
  const installedSourceIds = new Set<string>()

  // The bootstrap of Flux always counts, so it comes first.
  const bootstrapEntryPoints = entryPoints.filter(({ kind }) => kind === 'flux-bootstrap')
  const bootstrapRuns = runAndMarkAsInstalled(bootstrapEntryPoints, installedSourceIds, context)

  // Only a run shows what an entry point installs. So going through a list can only drop the entry points
  // that an earlier one installs. We therefore go through the list forward, and then through the survivors
  // backward. The forward pass only selects, so it works on a copy of the set.
  const forwardRuns = runAndMarkAsInstalled(entryPoints, new Set(installedSourceIds), context)
  const survivors = forwardRuns.map(({ entryPoint }) => entryPoint)
  const backwardRuns = runAndMarkAsInstalled(survivors.toReversed(), installedSourceIds, context)

  // The forward pass may have dropped an entry point because of a run that the backward pass has dropped in
  // turn. If no remaining run installs that entry point, it counts after all.
  const recoveredRuns = runAndMarkAsInstalled(entryPoints, installedSourceIds, context)
  return [...bootstrapRuns, ...backwardRuns.toReversed(), ...recoveredRuns]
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
    // The rest of a partly installed entry point is a new object, so it does not get the cached run of the
    // whole.
    const isPartlyInstalled = sourceIds.length < entryPoint.sourceIds.length
    const remainingEntryPoint = isPartlyInstalled ? { ...entryPoint, sourceIds } : entryPoint
    const run = runEntryPointOnce(remainingEntryPoint, context)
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
