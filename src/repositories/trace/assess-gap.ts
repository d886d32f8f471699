import { textDefinesVcluster, hasVclusterWord, stripYamlComments } from './about-vcluster.ts'
import {
  findReachablePaths,
  hasFluxOrArgoApiGroup,
  isFolderPath,
  isKustomizationFile,
  listReferencedPaths,
} from './referenced-paths.ts'
import {
  readTextUnlessMarkdown,
  repoUrlFieldPattern,
  type RepositoryReferenceIndex,
} from './reference-index.ts'
import { isTemplateFile, type Repository } from './repository.ts'
import type { RepositoryGap } from './traced-cluster.ts'

// A gap is a part of the repository that we could not evaluate, such as a broken file or a remote chart. This
// file judges whether a gap can hide or change a virtual cluster, by following the references between files.
//
// A path "leads to" a virtual cluster if it refers to a file of that cluster, directly or through other
// files.
//
// A gap has the mark `isOurLimitation` if nothing is known to be broken. The part then only needs something
// that we do not have or do not run.

interface GapAssessment {
  /** Whether the gap can hide or change a virtual cluster. */
  readonly isRelevant: boolean
  /**
   * The files and folders that the gap affects directly. The files that they refer to belong to the gap as
   * well.
   */
  readonly affectedPaths: readonly string[]
}

/** Judges a gap by the file that it is in, and by the references to and from that file. */
export function assessGap(gap: RepositoryGap, index: RepositoryReferenceIndex): GapAssessment {
  const { file } = gap
  const isFolderOrAbsentFile = !index.repository.files.has(file)
  if (isFolderOrAbsentFile) {
    const isRelevant = index.pathsLeadingToAnyVcluster.has(file) || hasVclusterWord(file)
    return { isRelevant, affectedPaths: [file] }
  }
  if (isInBrokenFile(gap, index.repository)) return assessBrokenFile(file, index)
  return isKustomizationFile(file) ? assessKustomizationGap(gap, index) : assessObjectGap(gap, index)
}

function isInBrokenFile({ file, isOurLimitation }: RepositoryGap, repository: Repository): boolean {
  // A template is rarely valid YAML. If we merely cannot run it, it does not count as broken.
  const isUnsupportedTemplate = isOurLimitation && isTemplateFile(repository, file)
  if (isUnsupportedTemplate) return false
  return !repository.isValidYaml(file)
}

/** Judges a gap in a file that is not valid YAML. */
function assessBrokenFile(file: string, index: RepositoryReferenceIndex): GapAssessment {
  const failingPaths = listFailingPaths(file, index)
  const blocksWayToVcluster = failingPaths.some((path) => index.pathsLeadingToAnyVcluster.has(path))
  const isUsedByVclusterFile = index
    .listReferrers(file)
    .some((referrer) => index.filesWithVclusterChartOrValues.has(referrer))
  return { isRelevant: blocksWayToVcluster || isUsedByVclusterFile, affectedPaths: failingPaths }
}

/**
 * Lists a broken file and all that fails with it. For example, a broken `base/app.yaml` breaks
 * `base/kustomization.yaml`, then the folder `base`, and then each kustomization that includes that folder.
 */
function listFailingPaths(brokenFile: string, index: RepositoryReferenceIndex): readonly string[] {
  const listDirectlyFailingPaths = (failingPath: string): readonly string[] =>
    index.listReferrers(failingPath).filter((referrer) => {
      if (isKustomizationFile(referrer)) return true
      // In the index, a folder refers to its files. The folder fails only if its kustomization fails.
      return isFolderPath(referrer) && isKustomizationFile(failingPath)
    })
  return [...findReachablePaths([brokenFile], listDirectlyFailingPaths)]
}

/** Matches a resource outside of the repository, such as `https://…`, `git@…` or `…?ref=v1`. */
const remoteAddressPattern = /:\/\/|\bgit@|\bgithub\.com\/|\?ref=/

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
    return { isRelevant: hasVclusterWord(lineText), affectedPaths: [file] }
  }
  // Any other gap matters if the kustomization leads to a virtual cluster, whether or not that was evaluated.
  const isRelevant = index.pathsLeadingToAnyVcluster.has(file) || hasVclusterWord(documentText)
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

/** Lists the files and folders to which the object with the gap refers. */
function listObjectReferences(
  gap: RepositoryGap,
  objectText: string,
  repository: Repository,
): readonly string[] {
  const references = listReferencedPaths(repository, gap.file, objectText)
  // The references of a Helm template include the Chart.yaml of its chart, because a broken template makes
  // the whole chart fail. A template that we merely cannot run does not make the chart fail.
  if (gap.isOurLimitation) return references.filter((path) => !path.endsWith('Chart.yaml'))
  return references
}

/** Matches a field that says what an object installs, such as `chart: vcluster` or `path: apps/web`. */
const sourceFieldPattern = /\b(?:chart|path|url|repoURL)["']?:[^\n,]{0,200}/gi

/** Checks whether the chart, path or URL of an object is named after vCluster. */
function hasVclusterInSourceField(text: string): boolean {
  const sourceFields = text.match(sourceFieldPattern) ?? []
  return sourceFields.some(hasVclusterWord)
}

export function mentionsVcluster(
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
  // An Argo CD Application may be named after the virtual cluster into which it installs something else. So
  // only its chart, path and URL count.
  const isArgoObject = objectText.includes('argoproj.io/')
  return isArgoObject ? hasVclusterInSourceField(textWithoutOwnUrl) : hasVclusterWord(textWithoutOwnUrl)
}

const configMapOrSecretPattern = /\bkind["']?:[ \t]*["']?(?:ConfigMap|Secret)\b/

/**
 * Checks whether the object with the gap may hold values of a virtual cluster. That is so in two cases:
 * - An evaluated virtual cluster takes something from the same file.
 * - The object is a ConfigMap or Secret. Such an object gets a gap only when we try to read the values of a
 *   virtual cluster from it.
 */
function mayHoldVclusterValues(
  file: string,
  objectText: string,
  { filesOfEvaluatedClusters }: RepositoryReferenceIndex,
): boolean {
  // In a Flux or Argo CD object, `kind: Secret` is only a reference, as in `valuesFrom`.
  if (hasFluxOrArgoApiGroup(objectText)) return false
  return filesOfEvaluatedClusters.has(file) || configMapOrSecretPattern.test(objectText)
}
