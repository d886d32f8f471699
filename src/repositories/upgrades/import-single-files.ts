import { t } from '../../i18n/index.ts'
import { mayConcernVcluster } from '../evaluate/about-vcluster.ts'
import type { RepositoryWithFiles } from './evaluate-files.ts'
import { createGapProblem, type ImportProblem, findSkippedFileProblem } from './import-problems.ts'
import { importIfAboutVcluster, type NamedFile } from './identify.ts'
import { type FileImport, importRemainingReleases, importWholeFile } from './import-file.ts'
import { isReadme } from './installer-files.ts'
import { extractUnusedReleases, indexUsedLines } from './other-releases.ts'
import { listValuesSources, listSourceFiles } from './values-sources.ts'

// The evaluation of a repository "covers" the files that it has handled. This module imports the rest one by
// one, such as a lone values file or saved output of Helm. A "gap" is a part that we report as not evaluated.

/** Matches the chart name in saved output of Helm or kubectl, such as `vcluster-0.36.1`. */
const releaseChartPattern = /\bvcluster(?:-k8s|-k0s|-eks|-pro)?-\d+\.\d+\.\d/

/** Checks whether we have read a file, and it is of a kind that could install vCluster or list releases. */
export function isCandidateFile({ name, text, unreadReason }: NamedFile): boolean {
  if (unreadReason) return false
  const isYamlOrTerraform = /\.(?:ya?ml(?:\.example|\.sample)?|tf|tfvars|gotmpl)$/i.test(name)
  const hasExtension = /\.\w+$/.test(name)
  return isYamlOrTerraform || !hasExtension || (!isReadme(name) && releaseChartPattern.test(text))
}

interface SingleFileImports extends FileImport {
  /** The other files from which these clusters take values, such as that of a ConfigMap. */
  readonly valuesSourceFiles: ReadonlySet<NamedFile>
}

/** Imports the virtual clusters that the evaluation of the repository has left out. */
export async function importSingleFiles(
  files: readonly NamedFile[],
  repository: RepositoryWithFiles,
): Promise<SingleFileImports> {
  const candidateFiles = files.filter(isCandidateFile)
  const usedLinesByPath = indexUsedLines([...repository.clusters, ...repository.unreferencedClusters])
  const leftovers = candidateFiles.flatMap((file) => findLeftover(file, repository, usedLinesByPath) ?? [])
  const valuesSources = leftovers.length > 0 ? listValuesSources(files) : []
  const context = { repository, sourceObjects: valuesSources.map(({ object }) => object) }

  const imports: FileImport[] = []
  for (const { file, remainingText } of leftovers) {
    if (remainingText === undefined) imports.push(await importWholeFile(file, context))
    else imports.push(await importRemainingReleases(file, remainingText, context))
  }

  const faults = imports.flatMap((fileImport) => fileImport.faults)
  const unusedFiles = candidateFiles.filter((file) => !usedLinesByPath.has(repository.getPath(file)))
  for (const file of unusedFiles) {
    const gap = await findTemplateOrChartGap(file, repository)
    if (gap) faults.push(gap)
  }

  const clusters = imports.flatMap((fileImport) => fileImport.clusters)
  const usedSourceObjects = clusters.flatMap(({ importedRelease }) => importedRelease.usedObjects)
  const valuesSourceFiles = listSourceFiles(usedSourceObjects, valuesSources)
  return {
    // A values file that another file refers to is not a virtual cluster of its own.
    clusters: clusters.filter(
      ({ file, importedRelease }) => importedRelease.installer !== null || !valuesSourceFiles.has(file),
    ),
    faults: [...faults, ...files.flatMap((file) => findSkippedFileProblem(file, repository) ?? [])],
    valuesSourceFiles,
  }
}

/** A file that is still to be imported. */
interface Leftover {
  readonly file: NamedFile
  /** If the evaluation has used some releases of the file, this text has only the others. */
  readonly remainingText?: string
}

function findLeftover(
  file: NamedFile,
  { isFileFullyEvaluated, getPath }: RepositoryWithFiles,
  usedLinesByPath: ReadonlyMap<string, ReadonlySet<number>>,
): Leftover | null {
  const filePath = getPath(file)
  if (!isFileFullyEvaluated(filePath))
    return mayConcernVcluster(`${file.name}\n${file.text}`) ? { file } : null
  const usedLineNumbers = usedLinesByPath.get(filePath)
  const remainingText = usedLineNumbers && extractUnusedReleases(file.text, usedLineNumbers)
  return remainingText ? { file, remainingText } : null
}

/** Returns a gap for a template, such as `{{team}}/vcluster.yaml`, or for a copy of the vCluster chart. */
async function findTemplateOrChartGap(
  file: NamedFile,
  repository: RepositoryWithFiles,
): Promise<ImportProblem | null> {
  const path = repository.getPath(file)
  const isTemplate = path.includes('{{') && repository.isFileFullyEvaluated(path)
  if (isTemplate && (await importIfAboutVcluster(file, { filePath: path })))
    return createGapProblem(file, t`The path has a placeholder, so this template is not checked.`, {
      hidesNoCluster: true,
    })

  if (!repository.isChartYamlOfVcluster(path)) return null
  const message = t`This is a copy of the vCluster chart. Changes to its defaults are not checked.`
  // Without any other virtual cluster, the copy is probably installed as it is.
  return createGapProblem(file, message, repository.clusters.length > 0 ? { hidesNoCluster: true } : {})
}
