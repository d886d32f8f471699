import { listClusterFilePaths } from '../trace/traced-cluster.ts'
import type { ImportProblem } from './import-problems.ts'
import type { NamedFile } from '../trace/files/identify.ts'
import type { ClusterWithoutLabel } from './import-file.ts'

// Records what we did with every file about vCluster, so that a report can show that none was silently
// skipped.

/** What we did with one file. The names of the fields and states appear in the JSON output. */
export type FileOutcome = CheckedFileOutcome | UncheckedFileOutcome

interface FileOutcomeBase {
  readonly file: NamedFile
  /**
   * False if we found no installer for any virtual cluster that uses the file. The JSON output has the field
   * only in that case.
   */
  readonly isInstalled?: false
}

interface CheckedFileOutcome extends FileOutcomeBase {
  /**
   * - `cluster`: the file is checked together with other files, as a part of a virtual cluster.
   * - `alone`: a virtual cluster is read from this file by itself.
   */
  readonly state: 'cluster' | 'alone'
}

interface UncheckedFileOutcome extends FileOutcomeBase {
  readonly state: 'unchecked'
  readonly reason: string
}

/**
 * The number of files in each state. A file without an installer is counted only under `withoutInstaller`.
 */
export interface FileOutcomeCounts {
  cluster: number
  alone: number
  unchecked: number
  withoutInstaller: number
}

/**
 * Lists one outcome for each file. A file that is checked counts as checked, even if it also has a problem.
 * @param valuesSourceFiles files that supply values to a cluster in another file, such as a ConfigMap for a
 *   HelmRelease
 */
export function listFileOutcomes(
  clusters: readonly ClusterWithoutLabel[],
  valuesSourceFiles: ReadonlySet<NamedFile>,
  importProblems: readonly ImportProblem[],
): readonly FileOutcome[] {
  const multiFileClusters = clusters.filter(({ tracedCluster }) => tracedCluster !== null)
  const singleFileClusters = clusters.filter(({ tracedCluster }) => tracedCluster === null)
  // `isInstallerFound` is null if the installer may be in a part of the repository that we cannot evaluate.
  const possiblyInstalledClusters = clusters.filter(({ isInstallerFound }) => isInstallerFound !== false)
  const possiblyInstalledFiles = new Set([
    ...possiblyInstalledClusters.flatMap(listCheckedFiles),
    ...valuesSourceFiles,
  ])

  // A file can have several outcomes. They are recorded from weakest to strongest, and the last one stays:
  // `unchecked`, then `alone`, then `cluster`.
  const outcomesByFileName = new Map<string, FileOutcome>()
  const recordChecked = (file: NamedFile, state: CheckedFileOutcome['state']): void => {
    const outcome: FileOutcome = possiblyInstalledFiles.has(file)
      ? { file, state }
      : { file, state, isInstalled: false }
    outcomesByFileName.set(file.name, outcome)
  }
  // The problems are reversed, so that the first problem of each file wins.
  for (const { file, message } of importProblems.toReversed()) {
    outcomesByFileName.set(file.name, { file, state: 'unchecked', reason: message })
  }
  for (const { file } of singleFileClusters) recordChecked(file, 'alone')
  for (const file of multiFileClusters.flatMap(listCheckedFiles)) recordChecked(file, 'cluster')
  for (const file of valuesSourceFiles) recordChecked(file, 'cluster')
  return [...outcomesByFileName.values()]
}

export function countFileOutcomes(outcomes: readonly FileOutcome[]): Readonly<FileOutcomeCounts> {
  const counts: FileOutcomeCounts = { cluster: 0, alone: 0, unchecked: 0, withoutInstaller: 0 }
  for (const { state, isInstalled } of outcomes) {
    if (isInstalled === false) counts.withoutInstaller++
    else counts[state]++
  }
  return counts
}

function listCheckedFiles({ file, tracedCluster }: ClusterWithoutLabel): readonly NamedFile[] {
  if (!tracedCluster) return [file]
  const filePaths = new Set(listClusterFilePaths(tracedCluster))
  return [...filePaths].map(tracedCluster.getFile)
}
