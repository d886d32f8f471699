import type { ImportedRelease } from '../../core/exchange/import/index.ts'
import {
  type ImportProblem,
  type FileOutcome,
  importIfAboutVcluster,
  type NamedFile,
  importClustersInBatches,
  type ImportedCluster,
  listPlacesWithValues,
  type ValuesSource,
  listValuesSources,
} from '../../repositories/index.ts'
import type { Coverage } from './coverage.ts'
import { type EvaluatedCluster, addDuplicateKeysAndSpellings } from './value-sources.ts'
import type { NamedText } from '../command.ts'

// Turns the files of a folder into the list of virtual clusters that `lint` checks, and reports the parts of
// the folder that `lint` cannot check.

/**
 * One virtual cluster to check. A file that the user has named, or a broken file, needs none of the three
 * groups of fields below. A virtual cluster that was found in a folder has group 1, and either group 2 or
 * group 3.
 */
export interface LintTarget {
  /** The file that defines the virtual cluster. */
  readonly filePath: string
  /** Selects the virtual cluster, if the file installs several. */
  readonly releaseIdInFile?: string

  // Group 1: for every virtual cluster in a folder.
  /** All files of the folder. */
  readonly folderFiles?: readonly NamedFile[] | undefined
  /** The content of the defining file, so that a file with many virtual clusters is read only once. */
  readonly alreadyReadFile?: NamedText | undefined
  /** The label of the virtual cluster, and whether anything in the folder installs it. */
  readonly cluster?: Pick<ImportedCluster, 'uniqueLabel' | 'isInstallerFound'> | undefined

  // Group 2: if all values come from one file.
  /** The release name and chart version may come from another file, such as a script with `helm install`. */
  readonly identityFromFolder?: ImportedRelease

  // Group 3: if the folder was evaluated as a repository, the way Flux, Argo CD or Kustomize would do it.
  /** Those files of the folder that contribute values. */
  readonly repositoryValuesFiles?: readonly NamedFile[]
  /** The release with the merged values of those files. */
  readonly finishedImport?: ImportedRelease
  /** Everything that is needed to find the place where a value is set. */
  readonly repository?: {
    /** The result of the evaluation, in which each value knows its file and line. */
    readonly traced: EvaluatedCluster
    /** The same list as `folderFiles`. */
    readonly files: readonly NamedFile[]
  }
}

export interface LintTargets {
  readonly targets: readonly LintTarget[]
  /** The objects, such as ConfigMaps, from which the virtual clusters may take values. */
  readonly valuesSources: readonly ValuesSource[]
  /** Null if no folder was given. */
  readonly coverage: Coverage | null
}

interface FolderTargets extends LintTargets {
  readonly coverage: Coverage
}

/**
 * Finds the virtual clusters in a folder's files by evaluating them as a repository. Import this module on
 * demand: it loads the evaluators of all GitOps tools.
 */
export async function findFolderTargets(files: readonly NamedFile[]): Promise<FolderTargets> {
  const targets: LintTarget[] = []
  const problems: ImportProblem[] = []
  const fileOutcomes: FileOutcome[] = []
  // Gaps that have nothing to do with vCluster are only counted.
  let unrelatedGapCount = 0
  for await (const batch of importClustersInBatches(files)) {
    for (const cluster of batch.clusters) targets.push(toLintTarget(cluster, files))
    for (const outcome of batch.fileOutcomes) fileOutcomes.push(outcome)
    for (const problem of batch.importProblems) {
      // A broken file becomes a target, so that `lint` reports the error in it.
      if (await isBrokenByItself(problem)) targets.push({ filePath: problem.file.name })
      else problems.push(problem)
    }
    unrelatedGapCount += batch.unrelatedGapCount
  }

  const allProblems = [...problems, ...listUnreportedFileProblems(fileOutcomes, targets, problems)]
  return {
    targets: sortInFileOrder(targets, files),
    valuesSources: listValuesSources(files),
    // The coverage lists every problem as a gap, whatever its cause.
    coverage: { fileOutcomes, gaps: allProblems, unrelatedGapCount },
  }
}

function toLintTarget(importedCluster: ImportedCluster, folderFiles: readonly NamedFile[]): LintTarget {
  const { tracedCluster, importedRelease } = importedCluster
  const target = buildCommonFields(importedCluster, folderFiles)
  if (!tracedCluster) return { ...target, identityFromFolder: importedRelease }

  const placesWithValues = listPlacesWithValues(tracedCluster)
  return {
    ...target,
    // Merging the values has lost duplicate keys and the spelling of scalars, which some rules need.
    finishedImport: addDuplicateKeysAndSpellings(importedRelease, tracedCluster, placesWithValues),
    repositoryValuesFiles: [...new Set(placesWithValues.map((place) => place.file))],
    repository: { traced: tracedCluster, files: folderFiles },
  }
}

function buildCommonFields(importedCluster: ImportedCluster, folderFiles: readonly NamedFile[]): LintTarget {
  const { file, releaseIdInFile, uniqueLabel, isInstallerFound } = importedCluster
  const { name, text, encoding } = file
  const target: LintTarget = {
    filePath: name,
    // A file without an encoding was not decoded as text. `lint` reads such a file again later.
    alreadyReadFile: encoding ? { name, text, encoding } : undefined,
    cluster: { uniqueLabel, isInstallerFound },
    folderFiles,
  }
  return releaseIdInFile === null ? target : { ...target, releaseIdInFile }
}

/** Whether the file of a problem also fails when it is imported without the rest of its folder. */
async function isBrokenByItself({ file, isGap }: ImportProblem): Promise<boolean> {
  // A gap, such as a remote Kustomize base, is no fault of the file. Any other problem is a failed import,
  // whose cause may also lie in another file.
  if (isGap || file.unreadReason) return false
  // Import it as if the user had named it on the command line.
  const importResult = await importIfAboutVcluster(file, { isNamedByUser: true })
  if (importResult === null || importResult.ok) return false
  // That import also fails if the file installs several releases, because it expects one. Such a file is
  // fine.
  const hasSeveralReleases = importResult.reason === 'several'
  return !hasSeveralReleases
}

/** Returns a problem for each unchecked file that neither a target nor a known problem mentions. */
function listUnreportedFileProblems(
  fileOutcomes: readonly FileOutcome[],
  targets: readonly LintTarget[],
  knownProblems: readonly ImportProblem[],
): readonly ImportProblem[] {
  const reportedFilePaths = new Set([
    ...targets.map((target) => target.filePath),
    ...knownProblems.map((problem) => problem.file.name),
  ])
  const problems: ImportProblem[] = []
  for (const outcome of fileOutcomes) {
    if (outcome.state !== 'unchecked' || reportedFilePaths.has(outcome.file.name)) continue
    problems.push({ file: outcome.file, line: 1, column: 1, message: outcome.reason })
  }
  return problems
}

function sortInFileOrder(targets: readonly LintTarget[], files: readonly NamedFile[]): readonly LintTarget[] {
  const indexByFilePath = new Map(files.map(({ name }, index) => [name, index]))
  const getFileIndex = (target: LintTarget): number => indexByFilePath.get(target.filePath) ?? 0
  return targets.toSorted((a, b) => getFileIndex(a) - getFileIndex(b))
}
