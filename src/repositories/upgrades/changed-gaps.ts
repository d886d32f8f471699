import type { NamedFile } from './identify.ts'
import type { ImportProblem } from './import-problems.ts'
import type { RepositorySnapshot } from './repository-state.ts'

// A "gap" is a part of a repository that we cannot read or evaluate. When two versions of a repository are
// compared, a change in a gap has an unknown effect, and must be reported. A snapshot lists its gaps as
// `faults`.

/** A gap that a change touches. */
export interface ChangedGap {
  readonly fault: ImportProblem
  /** The paths of its files that change. It is empty if the change only causes or ends the gap. */
  readonly changed: readonly string[]
  /** Whether the old version has this gap. */
  readonly isOld: boolean
  /** Whether the new version has it. */
  readonly isNew: boolean
}

/**
 * Identifies a gap in both versions. A file can have several unevaluated parts, but is unreadable only once,
 * whatever the message.
 */
const formatGapKey = (
  { file, message, isGap }: ImportProblem,
  { getRelativePath }: RepositorySnapshot,
): string => `${getRelativePath(file)}\n${isGap ? message : ''}`

/** A file that cannot be opened never counts as the same, because it may differ. */
const isSameFile = (oldFile: NamedFile | undefined, newFile: NamedFile | undefined): boolean =>
  oldFile?.text === newFile?.text &&
  oldFile?.unreadReason === newFile?.unreadReason &&
  oldFile?.unreadReason !== 'forbidden' &&
  oldFile?.unreadReason !== 'damaged'

/** Lists the gaps that only one of two versions has, and those with a file that changes. */
export function findChangedGaps(
  before: RepositorySnapshot,
  after: RepositorySnapshot,
): readonly ChangedGap[] {
  const paths = new Set([...before.files.keys(), ...after.files.keys()])
  const changedPaths = new Set(
    [...paths].filter((path) => !isSameFile(before.files.get(path), after.files.get(path))),
  )
  const gaps = new Map<
    string,
    { fault: ImportProblem; changed: Set<string>; sides: Set<RepositorySnapshot> }
  >()
  for (const version of [after, before])
    for (const fault of version.faults) {
      const key = formatGapKey(fault, version)
      const gap = gaps.get(key) ?? { fault, changed: new Set(), sides: new Set() }
      gaps.set(key, gap)
      gap.sides.add(version)
      for (const path of [fault.file, ...(fault.affectedFiles ?? [])].map(version.getRelativePath))
        if (changedPaths.has(path)) gap.changed.add(path)
    }
  return [...gaps.values()]
    .filter(({ changed, sides }) => changed.size > 0 || sides.size === 1)
    .map(({ fault, changed, sides }) => ({
      fault,
      changed: [...changed],
      isOld: sides.has(before),
      isNew: sides.has(after),
    }))
}
