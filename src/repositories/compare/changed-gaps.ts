import type { NamedFile } from '../trace/files/identify.ts'
import type { ImportProblem } from '../import/import-problems.ts'
import { createGapLossFinder, describeLostFoundation } from './lost-foundations.ts'
import type { RepositorySnapshot } from './repository-snapshot.ts'

// A "gap" is a part of a repository whose effect we do not know. When two snapshots of a repository are
// compared, a change in a gap must be reported.
//
// Here, each of a snapshot's `importProblems` counts as a gap. There are two kinds:
// - a part that we cannot evaluate, such as a remote Kustomize base
// - a whole file whose import has failed

/** A gap that a change touches. It exists before the change, after it, or both. */
export interface ChangedGap {
  /** Says which file has the gap, and why. */
  readonly gap: ImportProblem
  /** The list is empty if the change only causes or ends the gap, or only has `lossNotes`. */
  readonly changedFilePaths: readonly string[]
  /** Sentences that name the Namespaces and claims that leave. */
  readonly lossNotes: readonly string[]
  readonly existsBefore: boolean
  readonly existsAfter: boolean
}

/** What we have collected about one gap from both snapshots. */
interface GapRecord {
  readonly problem: ImportProblem
  readonly changedFilePaths: Set<string>
  readonly lossNotes: Set<string>
  readonly snapshotsWithGap: Set<RepositorySnapshot>
}

/** Lists the gaps that only one of two snapshots has, and those whose files or objects change. */
export function findChangedGaps(
  before: RepositorySnapshot,
  after: RepositorySnapshot,
): readonly ChangedGap[] {
  const changedGaps: ChangedGap[] = []
  for (const { problem, changedFilePaths, lossNotes, snapshotsWithGap } of collectGaps(before, after)) {
    const isInOneSnapshot = snapshotsWithGap.size === 1
    if (!isInOneSnapshot && changedFilePaths.size === 0 && lossNotes.size === 0) continue
    changedGaps.push({
      gap: problem,
      changedFilePaths: [...changedFilePaths],
      lossNotes: [...lossNotes],
      existsBefore: snapshotsWithGap.has(before),
      existsAfter: snapshotsWithGap.has(after),
    })
  }
  return changedGaps
}

function collectGaps(before: RepositorySnapshot, after: RepositorySnapshot): readonly GapRecord[] {
  const allChangedPaths = findChangedFilePaths(before, after)
  const findLosses = createGapLossFinder({ oldSnapshot: before, newSnapshot: after })
  const gapsByKey = new Map<string, GapRecord>()
  // The new snapshot goes first, so that a gap in both snapshots is described as it is after the change.
  for (const snapshot of [after, before]) {
    for (const problem of snapshot.importProblems) {
      const key = formatGapKey(problem, snapshot)
      const gap = gapsByKey.get(key) ?? {
        problem,
        changedFilePaths: new Set(),
        lossNotes: new Set(),
        snapshotsWithGap: new Set(),
      }
      gapsByKey.set(key, gap)
      gap.snapshotsWithGap.add(snapshot)
      const files = [problem.file, ...(problem.affectedFiles ?? [])]
      if (snapshot === before)
        for (const loss of findLosses(files)) gap.lossNotes.add(describeLostFoundation(loss))
      for (const file of files) {
        const filePath = snapshot.getRelativePath(file)
        if (allChangedPaths.has(filePath)) gap.changedFilePaths.add(filePath)
      }
    }
  }
  return [...gapsByKey.values()]
}

/** Returns a key that is the same for a gap in both snapshots. */
function formatGapKey(problem: ImportProblem, snapshot: RepositorySnapshot): string {
  const { file, message, isGap: isUnevaluatedPart } = problem
  const filePath = snapshot.getRelativePath(file)
  // A file can have several unevaluated parts, which their messages tell apart.
  if (isUnevaluatedPart) return `${filePath}\n${message}`
  // A file whose import fails in both snapshots is the same gap, even if the error message changes.
  return `${filePath}\n`
}

function findChangedFilePaths(before: RepositorySnapshot, after: RepositorySnapshot): ReadonlySet<string> {
  const allPaths = new Set([...before.filesByPath.keys(), ...after.filesByPath.keys()])
  return new Set(
    [...allPaths].filter(
      (filePath) => !isSameFile(before.filesByPath.get(filePath), after.filesByPath.get(filePath)),
    ),
  )
}

/**
 * Compares two versions of a file. If the old version could not be opened, its text is unknown, so the file
 * counts as changed.
 */
function isSameFile(oldFile: NamedFile | undefined, newFile: NamedFile | undefined): boolean {
  const cannotBeOpened = oldFile?.unreadReason === 'forbidden' || oldFile?.unreadReason === 'damaged'
  if (cannotBeOpened) return false
  return (['text', 'bytesHash', 'unreadReason'] as const).every((key) => oldFile?.[key] === newFile?.[key])
}
