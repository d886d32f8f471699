import { getBaseName, getFolderPath } from '../../core/text/basics.ts'
import { listPatchFiles } from './kustomization-includes.ts'
import { isChartYamlFilePath, isKustomizationFile, listMatchingFilesOrFolders } from './referenced-paths.ts'
import { isTemplateFile, toNormalizedPath, type Repository } from './repository.ts'

// After a repository has been evaluated as a whole, its remaining files are read one by one. This module
// decides which files the evaluation has already covered. Read on its own, a patch or the parameter file of
// an ApplicationSet would look like a separate virtual cluster.

/** The paths of the files, grouped by what the evaluation did with them. */
interface FileUse {
  /** Files from which a virtual cluster takes its name, version or values. */
  readonly contributingFiles: ReadonlySet<string>
  /** Files that define a release or an Argo CD Application which the evaluation has processed. */
  readonly appliedFiles: ReadonlySet<string>
  /** Files that belong to a part that could not be evaluated. */
  readonly unevaluatedFiles: ReadonlySet<string>
}

interface CoverageIndex extends FileUse {
  readonly repository: Repository
  /** Files that match the pattern of a git generator in an ApplicationSet. */
  readonly filesMatchingGenerators: ReadonlySet<string>
  readonly kustomizePatchFiles: ReadonlySet<string>
  readonly wordsInContributingFiles: ReadonlySet<string>
}

/**
 * Matches the objects with which vCluster Platform, Cluster API or k3s install a virtual cluster. The
 * evaluation of a whole repository does not understand them, so their files are read on their own.
 */
export const platformClusterApiOrK3sPattern =
  /^kind:[ \t]*["']?(?:VirtualCluster\w*|VCluster|Release|HelmChartProxy)\b|\bhelm\.cattle\.io\//m

/** Matches a top-level key that shows a file to be vCluster values or a Kubernetes object. */
const valuesOrObjectKeyPattern = /^(?:controlPlane|sync|kind):/m

/** Matches the key `kind` in YAML or JSON. */
const kindKeyPattern = /\bkind["']?\s*:/

/** Matches a word that could be a file name, such as `values-prod.yaml`. */
const fileNameWordPattern = /[\w.-]+/g

const templateExpressionPattern = /\{\{[^{}]*\}\}/g

/** Matches a field such as `path: clusters/team-?/config.yaml`. */
const filePathFieldPattern = /\bpath["']?:[ \t]*["']?(?<pathPattern>[\w*?./ -]*(?:\.ya?ml|\.json))/g

/** Returns a function that checks whether the evaluation has covered a file. */
export function createCoverageCheck(repository: Repository, fileUse: FileUse): (path: string) => boolean {
  const { files } = repository
  const kustomizationFiles = [...files.keys()].filter(isKustomizationFile)
  const listWords = (filePath: string): readonly string[] =>
    files.get(filePath)?.match(fileNameWordPattern) ?? []
  const coverageIndex: CoverageIndex = {
    ...fileUse,
    repository,
    filesMatchingGenerators: new Set(
      [...files.values()].flatMap((text) => listFilesMatchingGenerators(text, repository)),
    ),
    kustomizePatchFiles: new Set(
      kustomizationFiles.flatMap((filePath) => listPatchFiles(repository, filePath)),
    ),
    wordsInContributingFiles: new Set([...fileUse.contributingFiles].flatMap(listWords)),
  }
  return (filePath) => isFileCovered(filePath, coverageIndex)
}

/** Checks whether the evaluation has dealt with a file, so that it must not be read again on its own. */
function isFileCovered(filePath: string, coverageIndex: CoverageIndex): boolean {
  const { repository } = coverageIndex
  if (coverageIndex.contributingFiles.has(filePath)) return true
  // The templates and the Chart.yaml of a Helm chart mean nothing without the rest of the chart.
  if (isTemplateFile(repository, filePath)) return true
  // An invalid Chart.yaml is not covered, because the evaluation could not look into it.
  if (isChartYamlFilePath(filePath)) return repository.isValidYaml(filePath)

  const text = repository.files.get(filePath) ?? ''
  // A generator's pattern may also match values files and Kubernetes objects, which are not its parameter
  // files.
  const isParameterFile =
    coverageIndex.filesMatchingGenerators.has(filePath) && !valuesOrObjectKeyPattern.test(text)
  if (isParameterFile) return true
  const needsSeparateReading =
    coverageIndex.unevaluatedFiles.has(filePath) || platformClusterApiOrK3sPattern.test(text)
  if (needsSeparateReading) return false

  const isUsedByEvaluation =
    coverageIndex.appliedFiles.has(filePath) ||
    coverageIndex.kustomizePatchFiles.has(filePath) ||
    isKustomizationFile(filePath) ||
    isOverriddenValuesFile(filePath, coverageIndex)
  // The evaluation could not look into a file with invalid YAML.
  return isUsedByEvaluation && repository.isValidYaml(filePath)
}

/**
 * Detects a values file that the evaluation has read, but that contributes nothing because later files
 * replace all of its values.
 */
function isOverriddenValuesFile(
  filePath: string,
  { repository, contributingFiles, wordsInContributingFiles }: CoverageIndex,
): boolean {
  const isKubernetesObject = kindKeyPattern.test(repository.files.get(filePath) ?? '')
  if (!repository.wereDocumentsRead(filePath) || isKubernetesObject) return false
  const isNamedByContributingFile = wordsInContributingFiles.has(getBaseName(filePath))
  const isInContributingChart = contributingFiles.has(toNormalizedPath(getFolderPath(filePath), 'Chart.yaml'))
  return isNamedByContributingFile || isInContributingChart
}

/**
 * Lists the files that the git generators of ApplicationSets in a text match, including those that they
 * exclude. The text may be a template, whose `{{…}}` can stand for anything.
 */
function listFilesMatchingGenerators(text: string, repository: Repository): readonly string[] {
  if (!text.includes('ApplicationSet')) return []
  const textWithWildcards = text.replaceAll(templateExpressionPattern, '*')
  return [...textWithWildcards.matchAll(filePathFieldPattern)].flatMap(({ groups }) => {
    const pathPattern = toNormalizedPath(groups?.['pathPattern'] ?? '')
    return listMatchingFilesOrFolders(repository, pathPattern, 'files')
  })
}
