import type { ImportedRelease } from '../../import/index.ts'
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

// Turns the files of a folder into the list of virtual clusters that `lint` checks. It also lists the
// "problems", which are the parts of the folder that `lint` cannot check. A problem is either a file whose
// import has failed, or a gap, such as a remote Kustomize base.

/** One virtual cluster to check. */
export interface LintTarget {
  /** The file that defines the virtual cluster. */
  readonly filePath: string
  /** Selects the virtual cluster, if the file installs several. */
  readonly releaseIdInFile?: string
  /** The content of the defining file, so that a file with many virtual clusters is read only once. */
  readonly alreadyReadFile?: NamedText | undefined

  // The remaining fields are only for a virtual cluster that was found in a folder.

  /** All files of the folder. */
  readonly folderFiles?: readonly NamedFile[] | undefined
  /** The label of the virtual cluster, and whether anything in the folder installs it. */
  readonly cluster?: Pick<ImportedCluster, 'uniqueLabel' | 'isInstallerFound'> | undefined
  /**
   * Set if all values are in the defining file. `lint` then reads the values from that file. From this field,
   * it only takes the identity of the release: the name, namespace, chart version and installer. For example,
   * the name may come from a script with `helm install` in the same folder.
   */
  readonly identityFromFolder?: ImportedRelease

  // Otherwise, the values were merged the way Flux, Argo CD or Kustomize would do it. The next three fields
  // are then set.

  /** The release with the merged values. */
  readonly finishedImport?: ImportedRelease
  /** The files that contribute to the merged values. */
  readonly repositoryValuesFiles?: readonly NamedFile[]
  /** What `lint --fix` needs to edit a value in the file that sets it. */
  readonly repository?: {
    /** The virtual cluster with traced values. */
    readonly traced: EvaluatedCluster
    /** All files of the folder. Virtual clusters with the same list are fixed together. */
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
    // The output presents a failed import in the same way as a gap, so `gaps` takes both kinds of problem.
    coverage: { fileOutcomes, gaps: allProblems, unrelatedGapCount },
  }
}

function toLintTarget(importedCluster: ImportedCluster, folderFiles: readonly NamedFile[]): LintTarget {
  const { tracedCluster, importedRelease } = importedCluster
  const target = buildCommonFields(importedCluster, folderFiles)
  const areValuesInOneFile = !tracedCluster
  if (areValuesInOneFile) return { ...target, identityFromFolder: importedRelease }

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
  const { name, text, encoding, damagedText } = file
  const target: LintTarget = {
    filePath: name,
    // A binary or unread file has no encoding, and its `text` is empty. `lint` must read such a file itself.
    alreadyReadFile: encoding ? { name, text, encoding, damagedText } : undefined,
    cluster: { uniqueLabel, isInstallerFound },
    folderFiles,
  }
  return releaseIdInFile === null ? target : { ...target, releaseIdInFile }
}

/** Checks whether the file of a problem also fails when it is imported without the rest of its folder. */
async function isBrokenByItself({ file, isGap }: ImportProblem): Promise<boolean> {
  // A gap is no fault of the file. And of a file that was not read, we cannot tell whether it is broken.
  if (isGap || file.unreadReason) return false
  // The import has failed, but the cause may lie in another file. So we import the file alone, as if the user
  // had named it on the command line. The result is null if the file is not about vCluster.
  const importResult = await importIfAboutVcluster(file, { isNamedByUser: true })
  if (importResult === null || importResult.ok) return false
  // This import expects exactly one release. A file with several releases fails here, but is not broken.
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
