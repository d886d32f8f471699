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

// Turns the files of a folder into the list of virtual clusters that `lint` checks. A gap is a part of the
// folder that cannot be read or evaluated.

/** One virtual cluster to check. */
export interface LintTarget {
  /** The file that defines the virtual cluster. */
  readonly filePath: string
  /** The content of that file, so that a file with many virtual clusters is read only once. */
  readonly alreadyReadFile?: NamedText | undefined
  /** All files of the folder in which the virtual cluster was found. */
  readonly folderFiles?: readonly NamedFile[] | undefined
  /** Selects the virtual cluster, if the file installs several. */
  readonly releaseIdInFile?: string
  readonly cluster?: Pick<ImportedCluster, 'uniqueLabel' | 'isInstallerFound'> | undefined
  /**
   * Set if the virtual cluster was evaluated across files, as Flux, Argo CD or Kustomize would build it.
   * `traced` knows the file and line of each value. `files` is the same list as `folderFiles`.
   */
  readonly repository?: { readonly traced: EvaluatedCluster; readonly files: readonly NamedFile[] }
  /** The files that contribute values. It is set together with `repository`. */
  readonly repositoryValuesFiles?: readonly NamedFile[]
  /** The release with the merged values of those files. It is set together with `repository`. */
  readonly releaseFromRepository?: ImportedRelease
  /**
   * Set instead of `repository` if all values come from one file in the folder. The release name and chart
   * version may come from another file, such as a script that runs `helm install` with the values file.
   */
  readonly releaseFromSingleFile?: ImportedRelease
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
  const gaps: ImportProblem[] = []
  const fileOutcomes: FileOutcome[] = []
  // Gaps that have nothing to do with vCluster are only counted.
  let unrelatedGapCount = 0
  for await (const batch of importClustersInBatches(files)) {
    for (const cluster of batch.clusters) targets.push(toLintTarget(cluster, files))
    for (const outcome of batch.fileOutcomes) fileOutcomes.push(outcome)
    for (const problem of batch.importProblems) {
      // A broken file becomes a target instead of a gap, so that `lint` reports the error in it.
      if (await isBrokenByItself(problem)) targets.push({ filePath: problem.file.name })
      else gaps.push(problem)
    }
    unrelatedGapCount += batch.unrelatedGapCount
  }

  const allGaps = [...gaps, ...listUnreportedGaps(fileOutcomes, targets, gaps)]
  return {
    targets: sortInFileOrder(targets, files),
    valuesSources: listValuesSources(files),
    coverage: { fileOutcomes, gaps: allGaps, unrelatedGapCount },
  }
}

function toLintTarget(importedCluster: ImportedCluster, folderFiles: readonly NamedFile[]): LintTarget {
  const { tracedCluster, importedRelease } = importedCluster
  const target = buildCommonFields(importedCluster, folderFiles)
  if (!tracedCluster) return { ...target, releaseFromSingleFile: importedRelease }

  const placesWithValues = listPlacesWithValues(tracedCluster)
  return {
    ...target,
    // Merging the values has lost duplicate keys and the spelling of scalars, which some rules need.
    releaseFromRepository: addDuplicateKeysAndSpellings(importedRelease, tracedCluster, placesWithValues),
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
  // `isGap` marks a part that we do not evaluate, such as a remote Kustomize base. That is no fault of the
  // file. Any other problem is a failed import, whose cause may also lie in another file.
  if (isGap || file.unreadReason) return false
  // Import it as if the user had named it on the command line.
  const importResult = await importIfAboutVcluster(file, { isNamedByUser: true })
  if (importResult === null || importResult.ok) return false
  const hasSeveralReleases = importResult.reason === 'several'
  return !hasSeveralReleases
}

/** Returns a gap for each unchecked file that neither a target nor another gap mentions. */
function listUnreportedGaps(
  fileOutcomes: readonly FileOutcome[],
  targets: readonly LintTarget[],
  knownGaps: readonly ImportProblem[],
): readonly ImportProblem[] {
  const reportedFilePaths = new Set([
    ...targets.map((target) => target.filePath),
    ...knownGaps.map((gap) => gap.file.name),
  ])
  const gaps: ImportProblem[] = []
  for (const outcome of fileOutcomes) {
    if (outcome.state !== 'unchecked' || reportedFilePaths.has(outcome.file.name)) continue
    gaps.push({ file: outcome.file, line: 1, column: 1, message: outcome.reason })
  }
  return gaps
}

function sortInFileOrder(targets: readonly LintTarget[], files: readonly NamedFile[]): readonly LintTarget[] {
  const indexByFilePath = new Map(files.map(({ name }, index) => [name, index]))
  const getFileIndex = (target: LintTarget): number => indexByFilePath.get(target.filePath) ?? 0
  return targets.toSorted((a, b) => getFileIndex(a) - getFileIndex(b))
}
