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

// Imports, one by one, the files that the evaluation of a repository has not reached, such as a lone values
// file or saved output of Helm. (The evaluation only follows Flux objects, Applications, scripts and modules
// to their virtual clusters.) It also reports gaps, which are parts that we cannot check.

/** Matches the chart name in saved output of Helm or kubectl, such as `vcluster-0.36.1`. */
const releaseChartPattern = /\bvcluster(?:-k8s|-k0s|-eks|-pro)?-\d+\.\d+\.\d/
/** Matches `values.yaml`, `values.yaml.example`, `main.tf` and `helmfile.gotmpl`. */
const yamlOrTerraformPattern = /\.(?:ya?ml(?:\.example|\.sample)?|tf|tfvars|gotmpl)$/i
const fileExtensionPattern = /\.\w+$/

interface SingleFileImports extends ClustersAndProblems {
  /** The other files from which these clusters take values, such as that of a ConfigMap. */
  readonly valuesSourceFiles: ReadonlySet<NamedFile>
}

/** A file with releases that the evaluation has not reached. */
interface RemainingFile {
  readonly file: NamedFile
  /** If the evaluation has reached some releases of the file, this text has only the others. */
  readonly remainingText?: string
}

/** Imports the virtual clusters that the evaluation of the repository has not reached. */
export async function importSingleFiles(
  files: readonly NamedFile[],
  repository: RepositoryWithFiles,
): Promise<SingleFileImports> {
  const candidateFiles = files.filter(isCandidateFile)
  const evaluatedLinesByPath = indexEvaluatedLines([
    ...repository.clusters,
    ...repository.unreferencedClusters,
  ])
  const remainingFiles = candidateFiles
    .map((file) => findRemainingPart(file, repository, evaluatedLinesByPath))
    .filter((remainingFile) => remainingFile !== null)
  const imports = await importRemainingFiles(remainingFiles, files, repository)

  const problems = [...imports.problems]
  for (const file of candidateFiles) {
    if (evaluatedLinesByPath.has(repository.getPath(file))) continue
    const gap = (await findTemplateGap(file, repository)) ?? findChartCopyGap(file, repository)
    if (gap) problems.push(gap)
  }
  for (const file of files) {
    const problem = findSkippedFileProblem(file, repository)
    if (problem) problems.push(problem)
  }
  return { ...imports, problems }
}

/** Checks whether we have read a file, and it is of a kind that could install vCluster or list releases. */
export function isCandidateFile({ name, text, unreadReason }: NamedFile): boolean {
  if (unreadReason) return false
  // Scripts and Makefiles often have no extension.
  if (yamlOrTerraformPattern.test(name) || !fileExtensionPattern.test(name)) return true
  return !isReadme(name) && releaseChartPattern.test(text)
}

/** Returns what is still to be imported of a file: all of it, some releases, or nothing (null). */
function findRemainingPart(
  file: NamedFile,
  repository: RepositoryWithFiles,
  evaluatedLinesByPath: ReadonlyMap<string, ReadonlySet<number>>,
): RemainingFile | null {
  const filePath = repository.getPath(file)
  if (!repository.isFileCoveredByEvaluation(filePath)) {
    return mayConcernVcluster(`${file.name}\n${file.text}`) ? { file } : null
  }
  // `isFileCoveredByEvaluation` is already true if one virtual cluster comes from the file. The file may
  // define further releases on lines that the evaluation has not reached.
  const evaluatedLines = evaluatedLinesByPath.get(filePath)
  if (!evaluatedLines) return null
  const remainingText = extractRemainingReleases(file.text, evaluatedLines)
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

/** Returns a gap for a file about vCluster whose path is a template, such as `{{team}}/vcluster.yaml`. */
async function findTemplateGap(
  file: NamedFile,
  repository: RepositoryWithFiles,
): Promise<ImportProblem | null> {
  const filePath = repository.getPath(file)
  // The evaluation marks such a template as evaluated without checking it, so it is never imported. The gap
  // tells the user that it was skipped.
  const isTemplate = filePath.includes('{{') && repository.isFileCoveredByEvaluation(filePath)
  if (!isTemplate) return null
  const isAboutVcluster = (await importIfAboutVcluster(file, { filePath })) !== null
  if (!isAboutVcluster) return null
  const message = t`The path has a placeholder, so this template is not checked.`
  // A template is not installed itself, so no virtual cluster is missed because of this gap.
  return createGapProblem(file, message, { hidesNoCluster: true })
}

/** Returns a gap for the Chart.yaml of a copy of the vCluster chart. */
function findChartCopyGap(file: NamedFile, repository: RepositoryWithFiles): ImportProblem | null {
  if (!repository.isChartYamlOfVcluster(repository.getPath(file))) return null
  const message = t`This is a copy of the vCluster chart. Changes to its defaults are not checked.`
  // Without any other virtual cluster, the copy is probably installed as it is, and we miss that cluster.
  const mayHideCluster = repository.clusters.length === 0
  return mayHideCluster
    ? createGapProblem(file, message)
    : createGapProblem(file, message, { hidesNoCluster: true })
}
