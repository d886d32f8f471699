import { getFolderPath } from '../../core/text/basics.ts'
import { isKustomizationFile, listReferencedPaths, findReachablePaths } from './referenced-paths.ts'
import type { Repository } from './repository.ts'

// A "contributing file" is a file from which a virtual cluster takes its name, version or values. This module
// recognises other files that lie in the same kind of place. A values file in such a place was probably meant
// to contribute too. If it does not, it is unused.

/**
 * Creates a function that accepts a file in two cases:
 * - A sibling folder has a contributing file of the same name. For example, `teams/b/values.yaml` is accepted
 *   if `teams/a/values.yaml` contributes.
 * - The file lies in the folder of a Kustomize base that a virtual cluster builds on.
 */
export function createContributingLocationCheck(
  repository: Repository,
  contributingFiles: ReadonlySet<string>,
): (path: string) => boolean {
  const siblingPatterns = collectSiblingPatterns(contributingFiles)
  const baseFolders = collectKustomizeBaseFolders(repository, contributingFiles)
  return (path) =>
    siblingPatterns.has(replaceFolderWithWildcard(path)) || baseFolders.has(getFolderPath(path))
}

/**
 * Replaces the folder that contains the file with `*`, so that `teams/a/values.yaml` and
 * `teams/b/values.yaml` give the same pattern.
 */
function replaceFolderWithWildcard(path: string): string {
  return path.split('/').toSpliced(-2, 1, '*').join('/')
}

/** Returns a pattern for each contributing file that also matches the same file in a sibling folder. */
function collectSiblingPatterns(contributingFiles: ReadonlySet<string>): ReadonlySet<string> {
  // The pattern for a short path such as `a/values.yaml` would match `values.yaml` in every top-level folder.
  const filesTwoFoldersDeep = [...contributingFiles].filter((path) => path.split('/').length > 2)
  return new Set(filesTwoFoldersDeep.map(replaceFolderWithWildcard))
}

/**
 * Returns the folders of the Kustomize bases. Here, a base is a kustomization.yaml that does not contribute,
 * but that a contributing kustomization.yaml includes, directly or indirectly.
 */
function collectKustomizeBaseFolders(
  repository: Repository,
  contributingFiles: ReadonlySet<string>,
): ReadonlySet<string> {
  const contributingKustomizations = [...contributingFiles].filter(isKustomizationFile)
  const reachablePaths = findReachablePaths(contributingKustomizations, (path) =>
    listReferencedPaths(repository, path),
  )
  const bases = [...reachablePaths].filter(
    (path) => isKustomizationFile(path) && !contributingFiles.has(path),
  )
  return new Set(bases.map(getFolderPath))
}
