import { assessGap, mentionsVcluster } from './assess-gap.ts'
import { createReachFilter } from './out-of-reach.ts'
import { findReachablePaths } from './referenced-paths.ts'
import { indexRepositoryReferences, type RepositoryReferenceIndex } from './reference-index.ts'
import type { Repository } from './repository.ts'
import type { RepositoryGap } from './traced-cluster.ts'

// A gap is a part of the repository that we could not evaluate, such as a broken file or a remote chart. Most
// gaps have nothing to do with vCluster. This module picks those that can hide or change a virtual cluster.
//
// The code that reports a gap can set two marks on it:
// - `isAboutVcluster`: the part seems to install vCluster.
// - `isOurLimitation`: nothing is known to be broken. The part only needs something that we do not have or do
//   not run.

/**
 * Lists the gaps that can hide or change a virtual cluster, each with the files that belong to it.
 * @param filesOfEvaluatedClusters the files from which the successfully evaluated virtual clusters take their
 *   name, version or values
 */
export function findRelevantGaps(
  repository: Repository,
  filesOfEvaluatedClusters: ReadonlySet<string>,
): readonly RepositoryGap[] {
  const { gaps } = repository
  if (gaps.length === 0) return []
  const index = indexRepositoryReferences(repository, filesOfEvaluatedClusters)
  const keepFilesInReach = createReachFilter(index)
  const relevantGaps: RepositoryGap[] = []
  for (const gap of gaps) {
    if (isMarkDisproved(gap, index)) continue
    // `assessGap` follows the references to and from the gap's file, to see whether they reach a virtual
    // cluster.
    const { isRelevant: isLinkedToCluster, affectedPaths } = assessGap(gap, index)
    if (isLinkedToCluster || gap.isAboutVcluster || usesVclusterFile(gap, index)) {
      const completedGap = completeGap(gap, affectedPaths, index)
      relevantGaps.push({
        ...completedGap,
        usedFiles: keepFilesInReach(gap.file, completedGap.usedFiles ?? []),
      })
    }
  }
  return relevantGaps
}

/**
 * Checks whether a gap has the mark `isAboutVcluster`, although none of the files that it uses mentions
 * vCluster.
 */
function isMarkDisproved(
  { isAboutVcluster, usedFiles }: RepositoryGap,
  index: RepositoryReferenceIndex,
): boolean {
  if (!isAboutVcluster || !usedFiles) return false
  return !usedFiles.some((file) => mentionsVcluster(file, index))
}

/**
 * Checks whether a gap uses a file with the vCluster chart or its values. The gap's own file does not count.
 */
function usesVclusterFile(
  gap: RepositoryGap,
  { filesWithVclusterChartOrValues }: RepositoryReferenceIndex,
): boolean {
  return (gap.usedFiles ?? []).some((file) => file !== gap.file && filesWithVclusterChartOrValues.has(file))
}

/**
 * Returns the gap with all files that belong to it in `usedFiles`, and with a corrected `isOurLimitation`.
 * @param affectedPaths the files and folders that cannot be evaluated because of the gap, such as a broken
 *   file and the kustomization that includes it. All files that they refer to belong to the gap.
 */
function completeGap(
  gap: RepositoryGap,
  affectedPaths: readonly string[],
  index: RepositoryReferenceIndex,
): RepositoryGap {
  const reachedPaths = findReachablePaths(affectedPaths, index.listReferences)
  const reachedFiles = [...reachedPaths].filter((path) => index.repository.files.has(path))
  const usedFiles = [...new Set([gap.file, ...(gap.usedFiles ?? []), ...reachedFiles])]

  // A gap about a missing folder has the URL of the repository that should contain the folder. In any other
  // gap, the URL is unknown: `?`.
  const url = gap.expectedRepositoryUrl ?? '?'
  // A folder of another repository is merely out of our sight. But a folder that is missing from this
  // repository is a real mistake, and not our limitation.
  return isUrlOfThisRepository(url, index)
    ? { ...gap, isOurLimitation: false, usedFiles }
    : { ...gap, usedFiles }
}

function isUrlOfThisRepository(url: string, index: RepositoryReferenceIndex): boolean {
  // The index expects the URL as a line of an Argo CD Application: `repoURL: https://example.com/fleet`.
  return index.isOwnRepoUrlField(`repoURL: ${url}`)
}
