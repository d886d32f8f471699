import { t } from '../../i18n/index.ts'
import { type ImportedRelease, type ImportResult, readInput } from '../../core/exchange/import/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { inputLimits } from '../../core/text/values/limits.ts'
import { toNormalizedPath } from '../evaluate/index.ts'
import type { RepositoryWithFiles } from './evaluate-files.ts'
import { createFailureProblem, createGapProblem, type ImportProblem } from './import-problems.ts'
import { importIfAboutVcluster, type NamedFile } from './identify.ts'
import type { ImportedCluster } from './imported-cluster.ts'
import { describeUnknownManifest } from './unevaluated-installers.ts'

// Imports the virtual clusters of one file that the evaluation of its repository has left out, wholly or in
// part. Whatever cannot be imported becomes a "fault": a failure, or a "gap" that we do not evaluate.

export type UnlabelledCluster = Omit<ImportedCluster, 'uniqueLabel'>

export interface FileImport {
  readonly clusters: readonly UnlabelledCluster[]
  readonly faults: readonly ImportProblem[]
}

interface ImportContext {
  readonly repository: RepositoryWithFiles
  /** The objects of all files, such as ConfigMaps, from which a release may take values. */
  readonly sourceObjects: readonly JsonObject[]
}

const nothingImported: FileImport = { clusters: [], faults: [] }
const onlyCluster = (cluster: UnlabelledCluster): FileImport => ({ clusters: [cluster], faults: [] })
const onlyFault = (fault: ImportProblem): FileImport => ({ clusters: [], faults: [fault] })

/** Imports a file of which the evaluation has used nothing. */
export async function importWholeFile(file: NamedFile, context: ImportContext): Promise<FileImport> {
  const { repository } = context
  const result = await importText(file, file.text, context)
  if (!result) {
    // A chart's own files, such as its defaults and tests, install nothing.
    const message = belongsToChart(file, repository) ? null : describeUnknownManifest(file)
    return message === null ? nothingImported : onlyFault(createGapProblem(file, message))
  }
  if (isForOtherChart(result, file, repository)) return nothingImported
  if (result.ok) return onlyCluster(createCluster(file, result, null, repository))
  if (result.reason === 'several') return importSeveralReleases(file, result.options, context)
  const isTooLong = file.text.length > inputLimits.textCharacters
  return onlyFault(isTooLong ? createGapProblem(file, result.message) : createFailureProblem(file, result))
}

/**
 * Imports the releases in `remainingText`, which is the text of a file without the releases that the
 * evaluation has used.
 */
export async function importRemainingReleases(
  file: NamedFile,
  remainingText: string,
  context: ImportContext,
): Promise<FileImport> {
  const result = await importText(file, remainingText, context)
  if (!result || isForOtherChart(result, file, context.repository)) return nothingImported
  if (result.ok) return reimportFromWholeFile(file, result, context)
  if (result.reason === 'several') return importSeveralReleases(file, result.options, context)
  return onlyFault({ ...createFailureProblem(file, result), isGap: true })
}

/** Imports the only remaining release again from the whole file, so that it can be edited there. */
async function reimportFromWholeFile(
  file: NamedFile,
  { title, release: { name, namespace } }: ImportedRelease,
  context: ImportContext,
): Promise<FileImport> {
  const releaseId = name === undefined || namespace === undefined ? title : `${namespace}/${name}`
  const result = await importRelease(file, releaseId, context)
  if (result.ok && result.title === title)
    return onlyCluster(createCluster(file, result, releaseId, context.repository))
  return onlyFault(createGapProblem(file, t`${title} is in a file with other releases, and is not checked.`))
}

async function importSeveralReleases(
  file: NamedFile,
  releaseIds: readonly string[],
  context: ImportContext,
): Promise<FileImport> {
  const clusters: UnlabelledCluster[] = []
  const faults: ImportProblem[] = []
  for (const releaseId of releaseIds.slice(0, inputLimits.releases)) {
    const result = await importRelease(file, releaseId, context)
    if (result.ok) clusters.push(createCluster(file, result, releaseId, context.repository))
    else faults.push(createFailureProblem(file, result))
  }
  const omittedCount = releaseIds.length - inputLimits.releases
  if (omittedCount > 0)
    faults.push({
      file,
      line: 1,
      column: 1,
      message: t`${omittedCount} more virtual clusters are not listed.`,
    })
  return { clusters, faults }
}

/** Imports `text` as the content of `file`. The result is null if it is not about vCluster. */
const importText = (file: NamedFile, text: string, { repository, sourceObjects }: ImportContext) =>
  importIfAboutVcluster(text === file.text ? file : { ...file, text }, {
    filePath: repository.getPath(file),
    neighbourObjects: sourceObjects,
    chartYamlText: findNeighbouringChartYaml(file, repository)?.text,
  })

const importRelease = (
  file: NamedFile,
  releaseId: string,
  { sourceObjects }: ImportContext,
): Promise<ImportResult> =>
  readInput(file.text, { release: releaseId, objectsFromOtherFiles: sourceObjects, path: file.name })

function findNeighbouringChartYaml(
  file: NamedFile,
  { getFile, getPath }: RepositoryWithFiles,
): NamedFile | null {
  const chartYaml = getFile(toNormalizedPath(getPath(file), '../Chart.yaml'))
  const isReadable = chartYaml.encoding !== null
  return isReadable ? chartYaml : null
}

/** Checks whether a file is at the top of any chart, or in a subfolder of a copy of the vCluster chart. */
const belongsToChart = (file: NamedFile, repository: RepositoryWithFiles): boolean =>
  findNeighbouringChartYaml(file, repository) !== null ||
  repository.isChartYamlOfVcluster(toNormalizedPath(repository.getPath(file), '../../Chart.yaml'))

const createCluster = (
  file: NamedFile,
  input: ImportedRelease,
  releaseId: string | null,
  repository: RepositoryWithFiles,
): UnlabelledCluster => ({
  file,
  importedRelease: input,
  releaseIdInFile: releaseId,
  tracedCluster: null,
  isInstallerFound: guessIsInstalled(input, repository.getPath(file), repository),
})

/** The kinds of import that the evaluation of a repository finds by itself. */
const evaluatedKinds = new Set<ImportedRelease['kind']>(['flux', 'argo-cd', 'config-text'])

/** Guesses whether anything installs a release. Returns null if a gap may do so. */
function guessIsInstalled(
  input: ImportedRelease,
  filePath: string,
  repository: RepositoryWithFiles,
): boolean | null {
  if (!repository.definesWhatIsInstalled) return true
  if (repository.isFileInRelevantGap(filePath)) return null
  if (!/\.ya?ml$/.test(filePath)) return true
  // The evaluation would have reached these two kinds of file if anything installed them.
  if (evaluatedKinds.has(input.kind)) return false
  const isSpareValuesFile = input.installer === null && repository.isLocatedLikeUsedFile(filePath)
  return !isSpareValuesFile
}

/**
 * Checks whether an Application that could not be evaluated only passes values to a local chart, and none of
 * them are for vCluster.
 */
function isForOtherChart(result: ImportResult, file: NamedFile, repository: RepositoryWithFiles): boolean {
  if (!result.ok || result.kind !== 'argo-cd' || !repository.isFileInRelevantGap(repository.getPath(file)))
    return false
  const hasVclusterValues = /^[ \t]+vcluster:|name: ["']?vcluster\./m.test(file.text)
  if (hasVclusterValues) return false
  const sourcePath = /\bpath: ["']?(?<sourcePath>[\w./-]+)/.exec(file.text)?.groups?.['sourcePath'] ?? ''
  const localChart = repository.getFile(toNormalizedPath(sourcePath, 'Chart.yaml'))
  const namesRegistryChart = /^[^#\n]*\bchart:/m.test(file.text)
  return localChart.text.includes('dependencies:') && !namesRegistryChart
}
