import { hasVclusterWord, stripYamlComments } from './about-vcluster.ts'
import { assessGap, hasVclusterInSourceField } from './assess-gap.ts'
import { findReachablePaths } from './referenced-paths.ts'
import {
  indexRepositoryReferences,
  readTextUnlessMarkdown,
  type RepositoryReferenceIndex,
} from './reference-index.ts'
import { isTemplateFile, type Repository } from './repository.ts'
import type { RepositoryGap } from './traced-cluster.ts'

// A gap is a part of the repository that we could not evaluate, such as a broken file or a remote chart. Most
// gaps have nothing to do with vCluster. This module picks those that can hide or change a virtual cluster.
//
// The code that reports a gap can set two marks on it:
// - `isAboutVcluster`: the part seems to install vCluster.
// - `isOurLimitation`: nothing is known to be broken. The part only needs something that we do not have or do
//   not run.

/**
 * Lists the gaps that can hide or change a virtual cluster, each with the files that belong to it. Each gap
 * goes through three steps:
 * 1. It is dropped if it has the mark `isAboutVcluster`, but the files that it uses disprove that mark.
 * 2. It is kept if it has that mark, if it uses a file of vCluster, or if references link it to a virtual
 *    cluster.
 * 3. A gap that is kept gets the complete list of its files.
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
  const relevantGaps: RepositoryGap[] = []
  for (const gap of gaps) {
    if (isMarkDisproved(gap, index)) continue
    // The assessment follows the references to and from the gap's file.
    const assessment = assessGap(gap, index)
    const shouldKeep = assessment.isRelevant || gap.isAboutVcluster || usesVclusterFile(gap, index)
    if (shouldKeep) relevantGaps.push(completeGap(gap, assessment.affectedPaths, index))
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

function mentionsVcluster(
  file: string,
  { repository, filesWithVclusterChartOrValues }: RepositoryReferenceIndex,
): boolean {
  if (filesWithVclusterChartOrValues.has(file)) return true
  const text = stripYamlComments(readTextUnlessMarkdown(repository, file))
  // In a Helm template, the word "vcluster" counts only in a chart, path or URL field.
  if (isTemplateFile(repository, file)) return hasVclusterInSourceField(text)
  // In other files, it counts anywhere. For example, a values file may say `app: vcluster`, and a template
  // may use that value as the name of a chart.
  return hasVclusterWord(text)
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

  // We cannot see a folder of another repository, which is our limitation. But a folder that is missing from
  // this repository is a real mistake.
  if (isMissingFolderOfOwnRepository(gap, index)) return { ...gap, isOurLimitation: false, usedFiles }
  return { ...gap, usedFiles }
}

/** Checks whether a gap is about a folder that should be in this repository, but is not. */
function isMissingFolderOfOwnRepository(gap: RepositoryGap, index: RepositoryReferenceIndex): boolean {
  // A gap about a missing folder has the URL of the repository that should contain the folder. Any other gap
  // has no URL, and gets an invalid one here, so that the result is false.
  const invalidUrl = '?'
  const url = gap.expectedRepositoryUrl ?? invalidUrl
  // The index has learned the URL of this repository from YAML fields such as
  // `repoURL: https://example.com/fleet`, and compares whole fields.
  return index.isOwnRepoUrlField(`repoURL:${url}`)
}
