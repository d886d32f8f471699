import type { ImportedRelease } from '../../core/exchange/import/index.ts'
import {
  type ImportProblem,
  type FileOutcome,
  importIfAboutVcluster,
  type NamedFile,
  importClustersInBatches,
  type ImportedCluster,
  listValueBlocks,
  type ValuesSource,
  listValuesSources,
} from '../../repositories/index.ts'
import type { Coverage } from './coverage.ts'
import { type EvaluatedCluster, restoreSourceDetails } from './value-sources.ts'
import type { NamedText } from '../read-input.ts'

// Turns the files of a folder into the list of virtual clusters that `lint` checks. A gap is a part of the
// folder that cannot be read or evaluated.

/**
 * One virtual cluster to check. It was either evaluated as Flux, Argo CD or Kustomize would build it, or
 * imported from a single file.
 */
export interface LintTarget {
  readonly file: string
  /** Its content, so that a file with many virtual clusters is read once. */
  readonly source?: NamedText | undefined
  /** All files of the folder in which it was found. */
  readonly folder?: readonly NamedFile[] | undefined
  /** Selects the virtual cluster, if the file installs several. */
  readonly release?: string
  /** The release that evaluating the whole repository produces, if it was evaluated. */
  readonly evaluated?: ImportedRelease
  /** With `evaluated`: the files with its values. */
  readonly sources?: readonly NamedFile[]
  /** With `evaluated`: the virtual cluster and the repository files that it comes from. */
  readonly repository?: { readonly traced: EvaluatedCluster; readonly files: readonly NamedFile[] }
  /**
   * Without `evaluated`: the file as imported with the rest of its folder, where a script may give it a name
   * and version.
   */
  readonly inFolder?: ImportedRelease
  readonly cluster?: Pick<ImportedCluster, 'uniqueLabel' | 'isInstallerFound'> | undefined
}

/**
 * The virtual clusters to check, and the objects (`holders`), such as ConfigMaps, from which they may take
 * values.
 */
export interface LintTargets {
  readonly targets: readonly LintTarget[]
  readonly holders: readonly ValuesSource[]
  /** Null if no folder was given. */
  readonly coverage: Coverage | null
}

/**
 * Finds the virtual clusters in a folder's files by evaluating them as a repository. Import this module on
 * demand: it loads the evaluators of all GitOps tools.
 */
export async function findFolderTargets(
  files: readonly NamedFile[],
): Promise<LintTargets & { readonly coverage: Coverage }> {
  const targets: LintTarget[] = []
  const gaps: ImportProblem[] = []
  const fileOutcomes: FileOutcome[] = []
  let otherGaps = 0
  for await (const part of importClustersInBatches(files)) {
    for (const cluster of part.clusters) targets.push(toLintTarget(cluster, files))
    for (const outcome of part.fileOutcomes) fileOutcomes.push(outcome)
    for (const fault of part.importProblems)
      if (await failsAlone(fault)) targets.push({ file: fault.file.name })
      else gaps.push(fault)
    otherGaps += part.unrelatedGapCount
  }

  // An unchecked file that nothing reports yet becomes a gap, too.
  const reportedFiles = new Set([...targets.map(({ file }) => file), ...gaps.map(({ file }) => file.name)])
  for (const outcome of fileOutcomes)
    if (outcome.state === 'unchecked' && !reportedFiles.has(outcome.file.name))
      gaps.push({ file: outcome.file, line: 1, column: 1, message: outcome.reason })

  // Sort the targets in the order of their files.
  const order = new Map(files.map(({ name }, index) => [name, index]))
  const getFileIndex = ({ file }: LintTarget): number => order.get(file) ?? 0
  return {
    targets: targets.toSorted((a, b) => getFileIndex(a) - getFileIndex(b)),
    holders: listValuesSources(files),
    coverage: { fileOutcomes, gaps, otherGaps },
  }
}

function toLintTarget(
  { file, releaseIdInFile, tracedCluster, importedRelease, uniqueLabel, isInstallerFound }: ImportedCluster,
  files: readonly NamedFile[],
): LintTarget {
  const target = {
    file: file.name,
    source: file.encoding ? { name: file.name, text: file.text, encoding: file.encoding } : undefined,
    ...(releaseIdInFile !== null && { release: releaseIdInFile }),
    cluster: { uniqueLabel, isInstallerFound },
    folder: files,
  }
  if (!tracedCluster) return { ...target, inFolder: importedRelease }
  const sources = listValueBlocks(tracedCluster)
  return {
    ...target,
    evaluated: restoreSourceDetails(importedRelease, tracedCluster, sources),
    sources: [...new Set(sources.map((source) => source.file))],
    repository: { traced: tracedCluster, files },
  }
}

/**
 * Whether the file also fails when it is read on its own. Linting it then reports the fault, so it is not a
 * gap in the coverage.
 */
async function failsAlone({ file, isGap }: ImportProblem): Promise<boolean> {
  if (isGap || file.unreadReason) return false
  const input = await importIfAboutVcluster(file, { isNamedByUser: true })
  return input !== null && !input.ok && input.reason !== 'several'
}
