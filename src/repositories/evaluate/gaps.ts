import { textDefinesVcluster, hasVclusterInName, stripYamlComments } from './about-vcluster.ts'
import {
  findReachablePaths,
  hasFluxOrArgoApiGroup,
  isFolderPath,
  isKustomizationFile,
  listReferencedPaths,
} from './referenced-paths.ts'
import {
  indexRepositoryReferences,
  readTextUnlessMarkdown,
  repoUrlFieldPattern,
  type RepositoryReferenceIndex,
} from './reference-index.ts'
import { isTemplateFile, type Repository } from './repository.ts'
import type { RepositoryGap } from './traced-cluster.ts'

// A gap is a part of the repository that we could not evaluate, such as a broken file or a remote chart. Most
// gaps have nothing to do with vCluster. This module picks those that can hide or change a virtual cluster,
// by following the references between files.

interface GapAssessment {
  /** Whether the gap can hide or change a virtual cluster. */
  readonly isRelevant: boolean
  /**
   * The files and folders that the gap affects directly. The files that they refer to belong to the gap as
   * well.
   */
  readonly affectedPaths: readonly string[]
}

/** Matches a field that says what an object installs, such as `chart: vcluster` or `path: apps/web`. */
const sourceFieldPattern = /\b(?:chart|path|url|repoURL)["']?:[^\n,]{0,200}/gi

/** Matches a resource outside of the repository, such as `https://…`, `git@…` or `…?ref=v1`. */
const remoteAddressPattern = /:\/\/|\bgit@|\bgithub\.com\/|\?ref=/

const configMapOrSecretPattern = /\bkind["']?:[ \t]*["']?(?:ConfigMap|Secret)\b/

/** Replaces the URL of a gap that has no `expectedRepositoryUrl`, so that it matches no repository. */
const urlMatchingNoRepository = '?'

/**
 * Lists the gaps that lie on the way to a virtual cluster or can hide one, each with the files that belong to
 * it.
 * @param contributingFiles the files from which the successfully evaluated virtual clusters take their name,
 *   version or values
 */
export function findRelevantGaps(
  repository: Repository,
  contributingFiles: ReadonlySet<string>,
): readonly RepositoryGap[] {
  const { gaps } = repository
  if (gaps.length === 0) return []
  const index = indexRepositoryReferences(repository, contributingFiles)
  const relevantGaps: RepositoryGap[] = []
  for (const gap of gaps) {
    if (isWronglyMarkedAsVcluster(gap, index)) continue
    const { isRelevant, affectedPaths } = assessGap(gap, index)
    if (isRelevant || isKnownToConcernVcluster(gap, index))
      relevantGaps.push(completeGap(gap, affectedPaths, index))
  }
  return relevantGaps
}

/**
 * The code that reported a gap may have marked it as being about vCluster. That mark is wrong if the gap
 * lists its files, and none of those files could select the vCluster chart.
 */
function isWronglyMarkedAsVcluster(
  { isAboutVcluster, usedFiles }: RepositoryGap,
  index: RepositoryReferenceIndex,
): boolean {
  if (!isAboutVcluster || !usedFiles) return false
  return !usedFiles.some((file) => maySelectVcluster(file, index))
}

/**
 * Any key in a values file may select the chart to install. In a template, the word "vcluster" alone is not
 * enough.
 */
function maySelectVcluster(
  file: string,
  { repository, filesWithVclusterChartOrValues }: RepositoryReferenceIndex,
): boolean {
  if (filesWithVclusterChartOrValues.has(file)) return true
  const text = stripYamlComments(readTextUnlessMarkdown(repository, file))
  return isTemplateFile(repository, file) ? hasVclusterInSourceField(text) : hasVclusterInName(text)
}

/** Checks whether the chart, path or URL of an object is named after vCluster. */
function hasVclusterInSourceField(text: string): boolean {
  const sourceFields = text.match(sourceFieldPattern) ?? []
  return sourceFields.some(hasVclusterInName)
}

/**
 * Checks whether a gap is marked as being about vCluster, or uses another file that has its chart or values.
 */
function isKnownToConcernVcluster(
  gap: RepositoryGap,
  { filesWithVclusterChartOrValues }: RepositoryReferenceIndex,
): boolean {
  if (gap.isAboutVcluster) return true
  return (gap.usedFiles ?? []).some((file) => file !== gap.file && filesWithVclusterChartOrValues.has(file))
}

/** Judges a gap by the file that it is in, and by the references to and from that file. */
function assessGap(gap: RepositoryGap, index: RepositoryReferenceIndex): GapAssessment {
  const { file } = gap
  const isFolderOrAbsentFile = !index.repository.files.has(file)
  if (isFolderOrAbsentFile) {
    const isRelevant = index.pathsLeadingToAnyVcluster.has(file) || hasVclusterInName(file)
    return { isRelevant, affectedPaths: [file] }
  }
  if (isInBrokenFile(gap, index.repository)) return assessBrokenFile(file, index)
  return isKustomizationFile(file) ? assessKustomizationGap(gap, index) : assessObjectGap(gap, index)
}

function isInBrokenFile({ file, isOurLimitation }: RepositoryGap, repository: Repository): boolean {
  if (repository.isValidYaml(file)) return false
  // A template is rarely valid YAML, so that alone does not show that it is broken.
  const isUnsupportedTemplate = isOurLimitation && isTemplateFile(repository, file)
  return !isUnsupportedTemplate
}

/** A broken file makes the kustomizations that include it fail too. */
function assessBrokenFile(file: string, index: RepositoryReferenceIndex): GapAssessment {
  const listIncludingKustomizations = (path: string): readonly string[] =>
    index.listReferrers(path).filter((referrer) => {
      // One kustomization includes another through its folder, so that folder is a step on the way.
      const isFolderOfKustomization = isFolderPath(referrer) && isKustomizationFile(path)
      return isKustomizationFile(referrer) || isFolderOfKustomization
    })
  const failingPaths = [...findReachablePaths([file], listIncludingKustomizations)]
  const blocksWayToVcluster = failingPaths.some((path) => index.pathsLeadingToAnyVcluster.has(path))
  const isUsedByVclusterFile = index
    .listReferrers(file)
    .some((referrer) => index.filesWithVclusterChartOrValues.has(referrer))
  return { isRelevant: blocksWayToVcluster || isUsedByVclusterFile, affectedPaths: failingPaths }
}

/** Judges a gap in a kustomization.yaml. */
function assessKustomizationGap(
  { file, line }: RepositoryGap,
  index: RepositoryReferenceIndex,
): GapAssessment {
  const { documentText, lineText } = index.findDocument(file, line ?? 1)
  const isRemoteResource = line !== undefined && remoteAddressPattern.test(lineText)
  // A kustomization may list a remote resource beside a virtual cluster that was evaluated successfully. That
  // resource changes nothing about the cluster, so it matters only if its own address names vCluster.
  const leadsToEvaluatedCluster = index.pathsLeadingToEvaluatedCluster.has(file)
  if (isRemoteResource && leadsToEvaluatedCluster) {
    return { isRelevant: hasVclusterInName(lineText), affectedPaths: [file] }
  }
  // Any other gap matters if the kustomization leads to a virtual cluster, whether or not that was evaluated.
  const isRelevant = index.pathsLeadingToAnyVcluster.has(file) || hasVclusterInName(documentText)
  return { isRelevant, affectedPaths: [file] }
}

/** Judges a gap in a Kubernetes object, such as an Application or a HelmRelease, by that object alone. */
function assessObjectGap(gap: RepositoryGap, index: RepositoryReferenceIndex): GapAssessment {
  const objectText = index.findDocument(gap.file, gap.line ?? 1).documentText
  const references = listObjectReferences(gap, objectText, index.repository)
  const isRelevant =
    textDefinesVcluster(objectText) ||
    isNamedAfterVcluster(objectText, references, index) ||
    references.some((path) => index.pathsLeadingToAnyVcluster.has(path)) ||
    mayHoldVclusterValues(gap.file, objectText, index)
  return { isRelevant, affectedPaths: references }
}

function listObjectReferences(
  gap: RepositoryGap,
  objectText: string,
  repository: Repository,
): readonly string[] {
  const references = listReferencedPaths(repository, gap.file, objectText)
  // A Helm template refers to the Chart.yaml of its chart, because a broken template makes the whole chart
  // fail. A template that we merely cannot run leaves the chart intact.
  const isChartIntact = gap.isOurLimitation
  return isChartIntact ? references.filter((path) => !path.endsWith('Chart.yaml')) : references
}

/** Checks whether an object has "vcluster" in a place that hints at what it installs. */
function isNamedAfterVcluster(
  objectText: string,
  references: readonly string[],
  index: RepositoryReferenceIndex,
): boolean {
  // In a repository named `vcluster-fleet`, each `repoURL` that points to the repository itself contains
  // "vcluster", whatever is installed. So such URLs are removed. If the object installs a folder that exists
  // here, its URL is taken to be that of this repository.
  const installsLocalFolder = references.some(isFolderPath)
  const textWithoutOwnUrl = objectText.replaceAll(repoUrlFieldPattern, (field) => {
    const isOwnUrl = installsLocalFolder || index.isOwnRepoUrlField(field)
    return isOwnUrl ? '' : field
  })
  // The name of an Argo CD Application itself does not count, because it may be that of its destination.
  const isArgoObject = objectText.includes('argoproj.io/')
  return isArgoObject ? hasVclusterInSourceField(textWithoutOwnUrl) : hasVclusterInName(textWithoutOwnUrl)
}

/**
 * Checks whether the object with the gap may hold values of a virtual cluster. The evaluation only looks into
 * a ConfigMap or Secret when a virtual cluster takes values from it, so a gap there always matters.
 */
function mayHoldVclusterValues(
  file: string,
  objectText: string,
  { filesOfEvaluatedClusters }: RepositoryReferenceIndex,
): boolean {
  // A Flux or Argo CD object may name a ConfigMap or Secret in `valuesFrom` without being one. Such an object
  // is judged by its own text and references instead.
  if (hasFluxOrArgoApiGroup(objectText)) return false
  return filesOfEvaluatedClusters.has(file) || configMapOrSecretPattern.test(objectText)
}

/**
 * Returns the gap with all files that belong to it. If the gap is a folder that should be in this very
 * repository, the folder is really missing, so the gap no longer counts as a limitation of ours.
 */
function completeGap(
  gap: RepositoryGap,
  affectedPaths: readonly string[],
  index: RepositoryReferenceIndex,
): RepositoryGap {
  const reachedPaths = findReachablePaths(affectedPaths, index.listReferences)
  const reachedFiles = [...reachedPaths].filter((path) => index.repository.files.has(path))
  const usedFiles = [...new Set([gap.file, ...(gap.usedFiles ?? []), ...reachedFiles])]

  if (isMissingFolderOfOwnRepository(gap, index)) return { ...gap, isOurLimitation: false, usedFiles }
  return { ...gap, usedFiles }
}

function isMissingFolderOfOwnRepository(gap: RepositoryGap, index: RepositoryReferenceIndex): boolean {
  const expectedUrl = gap.expectedRepositoryUrl ?? urlMatchingNoRepository
  // The index compares whole YAML fields, so the URL is written as one.
  return index.isOwnRepoUrlField(`repoURL:${expectedUrl}`)
}
