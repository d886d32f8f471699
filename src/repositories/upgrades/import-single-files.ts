import { t } from '../../i18n/index.ts'
import { mayConcernVcluster } from '../evaluate/about-vcluster.ts'
import type { RepositoryWithFiles } from './evaluate-files.ts'
import { createGapProblem, type ImportProblem, findSkippedFileProblem } from './import-problems.ts'
import { importIfAboutVcluster, type NamedFile } from './identify.ts'
import {
  type ClustersAndProblems,
  importRemainingReleases,
  importWholeFile,
  type ClusterWithoutLabel,
} from './import-file.ts'
import { isReadme } from './installer-files.ts'
import { extractRemainingReleases, indexEvaluatedLines } from './remaining-releases.ts'
import { listValuesSources, listSourceFiles } from './values-sources.ts'

// A repository is first evaluated: we follow its Flux objects, Applications, scripts and modules to their
// virtual clusters. This file then imports what the evaluation has left over, such as a lone values file or
// saved output of Helm. It also reports gaps, which are parts that we cannot check.

/** Matches the chart name in saved output of Helm or kubectl, such as `vcluster-0.36.1`. */
const releaseChartPattern = /\bvcluster(?:-k8s|-k0s|-eks|-pro)?-\d+\.\d+\.\d/
/** Matches `values.yaml`, `values.yaml.example`, `main.tf` and `helmfile.gotmpl`. */
const yamlOrTerraformPattern = /\.(?:ya?ml(?:\.example|\.sample)?|tf|tfvars|gotmpl)$/i
const fileExtensionPattern = /\.\w+$/

interface SingleFileImports extends ClustersAndProblems {
  /** The other files from which these clusters take values, such as that of a ConfigMap. */
  readonly valuesSourceFiles: ReadonlySet<NamedFile>
}

interface RemainingFile {
  readonly file: NamedFile
  /** Set if only some releases of the file remain to be imported. The text then has only those releases. */
  readonly remainingText?: string
}

/** Imports the virtual clusters that the evaluation of the repository has left over. */
export async function importSingleFiles(
  files: readonly NamedFile[],
  repository: RepositoryWithFiles,
): Promise<SingleFileImports> {
  const candidateFiles = files.filter(isCandidateFile)
  const evaluatedClusters = [...repository.clusters, ...repository.unreferencedClusters]
  // For each file, these are the line numbers from which those clusters take a name, a version or values.
  const clusterLinesByPath = indexEvaluatedLines(evaluatedClusters)
  const remainingFiles = candidateFiles
    .map((file) => findRemainingPart(file, repository, clusterLinesByPath))
    .filter((remainingFile) => remainingFile !== null)
  const imports = await importRemainingFiles(remainingFiles, files, repository)

  const filesWithoutCluster = candidateFiles.filter(
    (file) => !clusterLinesByPath.has(repository.getPath(file)),
  )
  const gaps = await listTemplateAndChartCopyGaps(filesWithoutCluster, repository)
  const skippedFileProblems = files.flatMap((file) => findSkippedFileProblem(file, repository) ?? [])
  return { ...imports, problems: [...imports.problems, ...gaps, ...skippedFileProblems] }
}

/** Checks whether we have read a file, and it is of a kind that could install vCluster or list releases. */
export function isCandidateFile({ name, text, unreadReason }: NamedFile): boolean {
  if (unreadReason) return false
  // Scripts and Makefiles often have no extension.
  if (yamlOrTerraformPattern.test(name) || !fileExtensionPattern.test(name)) return true
  return !isReadme(name) && releaseChartPattern.test(text)
}

/**
 * Checks whether a file may be imported as a whole. The evaluation rules this out for files that it has dealt
 * with, for example because it took a virtual cluster from the file, or because the file is only a template.
 */
function canImportWholeFile(filePath: string, repository: RepositoryWithFiles): boolean {
  return !repository.isFileCoveredByEvaluation(filePath)
}

/** Returns what is still to be imported of a file: all of it, some releases, or nothing (null). */
function findRemainingPart(
  file: NamedFile,
  repository: RepositoryWithFiles,
  clusterLinesByPath: ReadonlyMap<string, ReadonlySet<number>>,
): RemainingFile | null {
  const filePath = repository.getPath(file)
  if (canImportWholeFile(filePath, repository)) {
    return mayConcernVcluster(`${file.name}\n${file.text}`) ? { file } : null
  }
  // If the evaluation took a virtual cluster from the file, the other lines may define further releases.
  const clusterLines = clusterLinesByPath.get(filePath)
  if (!clusterLines) return null
  const remainingText = extractRemainingReleases(file.text, clusterLines)
  return remainingText ? { file, remainingText } : null
}

/** Imports each remaining file. Its releases may take values from any of `allFiles`. */
async function importRemainingFiles(
  remainingFiles: readonly RemainingFile[],
  allFiles: readonly NamedFile[],
  repository: RepositoryWithFiles,
): Promise<SingleFileImports> {
  const valuesSources = remainingFiles.length > 0 ? listValuesSources(allFiles) : []
  const context = { repository, objectsFromOtherFiles: valuesSources.map(({ object }) => object) }
  const imports: ClustersAndProblems[] = []
  for (const { file, remainingText } of remainingFiles) {
    if (remainingText === undefined) imports.push(await importWholeFile(file, context))
    else imports.push(await importRemainingReleases(file, remainingText, context))
  }

  const clusters = imports.flatMap((fileImport) => fileImport.clusters)
  const usedObjects = clusters.flatMap(({ importedRelease }) => importedRelease.usedObjects)
  const valuesSourceFiles = listSourceFiles(usedObjects, valuesSources)
  // A plain values file names no installer. If another file refers to it, it is not a virtual cluster of its
  // own.
  const isReferencedValuesFile = ({ file, importedRelease }: ClusterWithoutLabel): boolean =>
    importedRelease.installer === null && valuesSourceFiles.has(file)
  return {
    clusters: clusters.filter((cluster) => !isReferencedValuesFile(cluster)),
    problems: imports.flatMap((fileImport) => fileImport.problems),
    valuesSourceFiles,
  }
}

async function listTemplateAndChartCopyGaps(
  files: readonly NamedFile[],
  repository: RepositoryWithFiles,
): Promise<readonly ImportProblem[]> {
  const gaps: ImportProblem[] = []
  for (const file of files) {
    const gap = (await findTemplateGap(file, repository)) ?? findChartCopyGap(file, repository)
    if (gap) gaps.push(gap)
  }
  return gaps
}

/** Creates a gap for something that is not installed itself, so that we miss no virtual cluster. */
function createHarmlessGap(file: NamedFile, message: string): ImportProblem {
  return createGapProblem(file, message, { hidesNoCluster: true })
}

/**
 * Returns a gap for a skipped file about vCluster whose path is a template, such as `{{team}}/vcluster.yaml`.
 */
async function findTemplateGap(
  file: NamedFile,
  repository: RepositoryWithFiles,
): Promise<ImportProblem | null> {
  const filePath = repository.getPath(file)
  const isSkippedTemplate = filePath.includes('{{') && !canImportWholeFile(filePath, repository)
  if (!isSkippedTemplate) return null
  const isAboutVcluster = (await importIfAboutVcluster(file, { filePath })) !== null
  if (!isAboutVcluster) return null
  return createHarmlessGap(file, t`The path has a placeholder, so this template is not checked.`)
}

/** Returns a gap for the Chart.yaml of a copy of the vCluster chart. */
function findChartCopyGap(file: NamedFile, repository: RepositoryWithFiles): ImportProblem | null {
  if (!repository.isChartYamlOfVcluster(repository.getPath(file))) return null
  const message = t`This is a copy of the vCluster chart. Changes to its defaults are not checked.`
  // If the repository has no other virtual cluster, the copy itself is probably what gets installed.
  const isCopyProbablyInstalled = repository.clusters.length === 0
  return isCopyProbablyInstalled ? createGapProblem(file, message) : createHarmlessGap(file, message)
}
