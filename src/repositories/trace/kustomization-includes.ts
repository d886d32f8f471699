import { getFolderPath } from '../../core/text/basics.ts'
import { findKustomizationFile } from './kustomize/kustomize.ts'
import { findReachablePaths } from './referenced-paths.ts'
import { type Repository, toNormalizedPath } from './repository.ts'
import { getPlainStringList, getTracedItems, getTracedString } from './traced.ts'

// Finds out which files each kustomization.yaml of a repository includes, without building anything.

export interface KustomizationIncludes {
  /** For each kustomization.yaml, the files that it includes directly. */
  readonly includesByFile: ReadonlyMap<string, readonly string[]>
  /** The files that any kustomization.yaml includes. */
  readonly includedFiles: ReadonlySet<string>
}

/** The fields of a kustomization.yaml that list files and folders, apart from patches. */
const includingFields = ['resources', 'bases', 'components', 'transformers', 'generators']

/** Reads all kustomizations among `filePaths`. */
export function indexKustomizationIncludes(
  repository: Repository,
  filePaths: readonly string[],
): KustomizationIncludes {
  const kustomizationFiles = filePaths.filter(
    (file) => file === findKustomizationFile(repository, getFolderPath(file)),
  )
  const includesByFile = new Map(
    kustomizationFiles.map((file) => [file, listIncludedFiles(repository, file)]),
  )
  return { includesByFile, includedFiles: new Set([...includesByFile.values()].flat()) }
}

/**
 * Lists the kustomizations that no other one includes. Of each cycle, one member is listed too, so that the
 * cycle gets reported.
 */
export function listRootKustomizationFiles({
  includesByFile,
  includedFiles,
}: KustomizationIncludes): readonly string[] {
  const kustomizationFiles = [...includesByFile.keys()]
  const topLevelFiles = kustomizationFiles.filter((file) => !includedFiles.has(file))
  // An included file that no top-level file reaches is in a cycle, or is only included by a cycle. Such a
  // file becomes a root as well, so the included files are tried after the top-level files.
  const includedKustomizationFiles = kustomizationFiles.filter((file) => includedFiles.has(file))
  const candidateFiles = [...topLevelFiles, ...includedKustomizationFiles]

  const rootFiles: string[] = []
  const reachedFiles = new Set<string>()
  // What an earlier root has reached need not be followed again.
  const listFilesToFollow = (file: string): readonly string[] =>
    reachedFiles.has(file) ? [] : (includesByFile.get(file) ?? [])
  for (const file of candidateFiles) {
    if (reachedFiles.has(file)) continue
    rootFiles.push(file)
    for (const reachedFile of findReachablePaths([file], listFilesToFollow)) reachedFiles.add(reachedFile)
  }
  return rootFiles
}

/** Lists the files with the patches of a kustomization. */
export function listPatchFiles(repository: Repository, kustomizationFile: string): readonly string[] {
  const [kustomization] = repository.readDocuments(kustomizationFile)
  const relativePaths = [...getPlainStringList(kustomization, ['patchesStrategicMerge'])]
  const patches = ['patches', 'patchesJson6902'].flatMap((field) => getTracedItems(kustomization, [field]))
  for (const patch of patches) {
    const pathField = getTracedString(patch, ['path'])
    if (pathField) relativePaths.push(pathField.value)
  }
  const folder = getFolderPath(kustomizationFile)
  return relativePaths.map((relativePath) => repository.resolveLinks(toNormalizedPath(folder, relativePath)))
}

/** Lists the files that a kustomization includes. For a folder, that is its kustomization.yaml. */
function listIncludedFiles(repository: Repository, kustomizationFile: string): readonly string[] {
  const [kustomization] = repository.readDocuments(kustomizationFile)
  const relativePaths = includingFields.flatMap((field) => getPlainStringList(kustomization, [field]))
  const listedFiles = relativePaths.map((relativePath) => {
    const fileOrFolder = toNormalizedPath(getFolderPath(kustomizationFile), relativePath)
    return repository.resolveLinks(findKustomizationFile(repository, fileOrFolder) ?? fileOrFolder)
  })
  return [...listedFiles, ...listPatchFiles(repository, kustomizationFile)]
}
