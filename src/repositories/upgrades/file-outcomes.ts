import { listClusterFilePaths } from '../evaluate/traced-cluster.ts'
import type { ImportProblem } from './import-problems.ts'
import type { NamedFile } from './identify.ts'
import type { UnlabelledCluster } from './import-file.ts'

// Records what we did with every file about vCluster, so that a report can show that none was silently
// skipped.

/**
 * `cluster`: the file is checked as part of a virtual cluster. `alone`: it is checked by itself. `unchecked`:
 * it is not checked, for the given reason.
 */
export type FileOutcome = {
  readonly file: NamedFile
  /** We did not find what installs any of its virtual clusters. */
  readonly isInstalled?: false
} & ({ readonly state: 'cluster' | 'alone' } | { readonly state: 'unchecked'; readonly reason: string })

/**
 * Lists one outcome for each file. A file that is checked counts as checked, even if it also has a fault.
 * @param valuesSourceFiles the files from which the clusters of single files take values
 */
export function listFileOutcomes(
  clusters: readonly UnlabelledCluster[],
  valuesSourceFiles: ReadonlySet<NamedFile>,
  faults: readonly ImportProblem[],
): readonly FileOutcome[] {
  const tracedClusters = clusters.filter(({ tracedCluster }) => tracedCluster !== null)
  const singleFileClusters = clusters.filter(({ tracedCluster }) => tracedCluster === null)
  const installedClusters = clusters.filter(({ isInstallerFound }) => isInstallerFound !== false)
  const installedFiles = new Set([...installedClusters.flatMap(listCheckedFiles), ...valuesSourceFiles])

  // Later entries replace earlier ones. The faults are reversed, so that the first of each file wins.
  const outcomeByName = new Map<string, FileOutcome>()
  const recordChecked = (file: NamedFile, state: 'cluster' | 'alone'): void => {
    outcomeByName.set(file.name, { file, state, ...(!installedFiles.has(file) && { isInstalled: false }) })
  }
  for (const { file, message } of faults.toReversed())
    outcomeByName.set(file.name, { file, state: 'unchecked', reason: message })
  for (const { file } of singleFileClusters) recordChecked(file, 'alone')
  for (const file of tracedClusters.flatMap(listCheckedFiles)) recordChecked(file, 'cluster')
  for (const file of valuesSourceFiles) recordChecked(file, 'cluster')
  return [...outcomeByName.values()]
}

const listCheckedFiles = ({ file, tracedCluster }: UnlabelledCluster): readonly NamedFile[] =>
  tracedCluster ? [...new Set(listClusterFilePaths(tracedCluster))].map(tracedCluster.getFile) : [file]

/**
 * Counts the files in each state. Those for which we did not find what installs them are counted separately.
 */
export function countFileOutcomes(
  outcomes: readonly FileOutcome[],
): Readonly<Record<FileOutcome['state'] | 'uninstalled', number>> {
  const counts = { cluster: 0, alone: 0, unchecked: 0, uninstalled: 0 }
  for (const { state, isInstalled } of outcomes) counts[isInstalled === false ? 'uninstalled' : state]++
  return counts
}
