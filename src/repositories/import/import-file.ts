import { t } from '../../i18n/index.ts'
import { type ImportedRelease, type ImportResult, importFileText } from '../../import/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { inputLimits } from '../../core/text/values/limits.ts'
import { toNormalizedPath } from '../trace/index.ts'
import type { RepositoryWithFiles } from './evaluate-files.ts'
import { createFailureProblem, createGapProblem, type ImportProblem } from './import-problems.ts'
import { importIfAboutVcluster, type NamedFile } from '../trace/files/identify.ts'
import type { ImportedCluster } from './imported-cluster.ts'
import { describeUnknownManifest } from './unevaluated-installers.ts'

// Imports the virtual clusters of a single file. Most releases are found by "evaluating" the repository,
// which means following its Flux objects, Argo CD Applications, scripts and modules. This module is the
// fallback for releases that the evaluation did not reach. What cannot be imported is reported as a problem:
// either a failure (the file is broken) or a gap (a part that we do not check).

/** An imported virtual cluster before it gets its unique label, which depends on all the others. */
export type ClusterWithoutLabel = Omit<ImportedCluster, 'uniqueLabel'>

export interface ClustersAndProblems {
  readonly clusters: readonly ClusterWithoutLabel[]
  readonly problems: readonly ImportProblem[]
}

interface ImportContext {
  readonly repository: RepositoryWithFiles
  /** The objects of all files, such as ConfigMaps, from which a release may take values. */
  readonly objectsFromOtherFiles: readonly JsonObject[]
}

const nothingImported: ClustersAndProblems = { clusters: [], problems: [] }
const toClusterResult = (cluster: ClusterWithoutLabel): ClustersAndProblems => ({
  clusters: [cluster],
  problems: [],
})
const toProblemResult = (problem: ImportProblem): ClustersAndProblems => ({
  clusters: [],
  problems: [problem],
})

/** Imports all releases of a file. */
export async function importWholeFile(file: NamedFile, context: ImportContext): Promise<ClustersAndProblems> {
  const { repository } = context
  const result = await detectAndImport(file, file.text, context)
  if (!result) return reportUnknownManifest(file, repository)
  if (isApplicationOfOtherChart(result, file, repository)) return nothingImported
  if (result.ok) {
    // The only release of a file needs no ID.
    const cluster = createCluster({ file, importedRelease: result, releaseIdInFile: null }, repository)
    return toClusterResult(cluster)
  }
  if (result.reason === 'several') {
    const releaseIds = result.options
    return importSeveralReleases(file, releaseIds, context)
  }
  // A file that exceeds our size limit may well be valid, so it is a gap and not a failure.
  const isTooLong = file.text.length > inputLimits.textCharacters
  return toProblemResult(
    isTooLong ? createGapProblem(file, result.message) : createFailureProblem(file, result),
  )
}

/**
 * Imports only some releases of a file. `remainingText` is the file without the releases that are already
 * known.
 */
export async function importRemainingReleases(
  file: NamedFile,
  remainingText: string,
  context: ImportContext,
): Promise<ClustersAndProblems> {
  const result = await detectAndImport(file, remainingText, context)
  if (!result || isApplicationOfOtherChart(result, file, context.repository)) return nothingImported
  if (result.ok) return reimportFromWholeFile(file, result, context)
  if (result.reason === 'several') {
    const releaseIds = result.options
    return importSeveralReleases(file, releaseIds, context)
  }
  // Only a part of the file was imported, so the failure does not prove that the file is broken. We keep the
  // message and position of the failure, but report it as a gap.
  const gap: ImportProblem = { ...createFailureProblem(file, result), isGap: true }
  return toProblemResult(gap)
}

/** Reports a gap if a file that no importer recognises installs vCluster all the same. */
function reportUnknownManifest(file: NamedFile, repository: RepositoryWithFiles): ClustersAndProblems {
  // A chart's own files, such as its defaults and tests, install nothing.
  if (belongsToChart(file, repository)) return nothingImported
  const message = describeUnknownManifest(file)
  return message === null ? nothingImported : toProblemResult(createGapProblem(file, message))
}

/**
 * Takes a release that was imported from a part of a file, and imports it again from the whole file. A later
 * edit of the release needs the positions in the whole file.
 */
async function reimportFromWholeFile(
  file: NamedFile,
  releaseFromPart: ImportedRelease,
  context: ImportContext,
): Promise<ClustersAndProblems> {
  const { title } = releaseFromPart
  const { name, namespace } = releaseFromPart.release
  // The import accepts either `namespace/name` or the title as the ID of a release.
  const releaseIdInFile = name === undefined || namespace === undefined ? title : `${namespace}/${name}`
  const result = await importReleaseById(file, releaseIdInFile, context)
  // In the whole file, the ID could select another release. The title tells whether it is still ours.
  const isSameRelease = result.ok && result.title === title
  if (isSameRelease)
    return toClusterResult(
      createCluster({ file, importedRelease: result, releaseIdInFile }, context.repository),
    )
  return toProblemResult(
    createGapProblem(file, t`${title} is in a file with other releases, and is not checked.`),
  )
}

async function importSeveralReleases(
  file: NamedFile,
  releaseIds: readonly string[],
  context: ImportContext,
): Promise<ClustersAndProblems> {
  const clusters: ClusterWithoutLabel[] = []
  const problems: ImportProblem[] = []
  for (const releaseIdInFile of releaseIds.slice(0, inputLimits.releases)) {
    const result = await importReleaseById(file, releaseIdInFile, context)
    if (result.ok) {
      clusters.push(createCluster({ file, importedRelease: result, releaseIdInFile }, context.repository))
    } else {
      problems.push(createFailureProblem(file, result))
    }
  }
  const omittedCount = releaseIds.length - inputLimits.releases
  if (omittedCount > 0) {
    const message = t`${omittedCount} more virtual clusters are not listed.`
    problems.push({ file, line: 1, column: 1, message })
  }
  return { clusters, problems }
}

/**
 * Detects whether `text`, as the content of `file`, is about vCluster. If so, imports it. If not, the result
 * is null.
 */
function detectAndImport(
  file: NamedFile,
  text: string,
  { repository, objectsFromOtherFiles }: ImportContext,
) {
  const fileWithText = text === file.text ? file : { ...file, text }
  return importIfAboutVcluster(fileWithText, {
    filePath: repository.getPath(file),
    neighbourObjects: objectsFromOtherFiles,
    chartYamlText: findNeighbouringChartYaml(file, repository)?.text,
  })
}

/**
 * Imports one release of a file with several. The file is already known to be about vCluster, so nothing is
 * detected.
 */
function importReleaseById(
  file: NamedFile,
  releaseId: string,
  { objectsFromOtherFiles }: ImportContext,
): Promise<ImportResult> {
  return importFileText(file.text, { release: releaseId, objectsFromOtherFiles, path: file.name })
}

function getNormalizedFolderPath(file: NamedFile, repository: RepositoryWithFiles): string {
  return toNormalizedPath(repository.getPath(file), '..')
}

function findNeighbouringChartYaml(file: NamedFile, repository: RepositoryWithFiles): NamedFile | null {
  const chartYaml = repository.getFile(
    toNormalizedPath(getNormalizedFolderPath(file, repository), 'Chart.yaml'),
  )
  // A file that is missing or unreadable is returned without an encoding.
  return chartYaml.encoding === null ? null : chartYaml
}

/** Checks whether a file is at the top of any chart, or in a subfolder of a copy of the vCluster chart. */
function belongsToChart(file: NamedFile, repository: RepositoryWithFiles): boolean {
  if (findNeighbouringChartYaml(file, repository)) return true
  const parentFolderPath = toNormalizedPath(getNormalizedFolderPath(file, repository), '..')
  return repository.isChartYamlOfVcluster(toNormalizedPath(parentFolderPath, 'Chart.yaml'))
}

function createCluster(
  knownFields: Pick<ImportedCluster, 'file' | 'importedRelease' | 'releaseIdInFile'>,
  repository: RepositoryWithFiles,
): ClusterWithoutLabel {
  const filePath = repository.getPath(knownFields.file)
  return {
    ...knownFields,
    // Only the evaluation of a repository traces values to the files that set them.
    tracedCluster: null,
    isInstallerFound: guessHasInstaller(knownFields.importedRelease, filePath, repository),
  }
}

const yamlFilePattern = /\.ya?ml$/

/**
 * Guesses whether anything installs a release that the evaluation has not reached. Returns null if that is
 * unknown.
 */
function guessHasInstaller(
  { kind, installer }: ImportedRelease,
  filePath: string,
  repository: RepositoryWithFiles,
): boolean | null {
  // A folder without Flux, Argo CD, Kustomize or a wrapper chart does not say which files are in use. Then
  // every release counts as installed.
  const isLooseCollectionOfFiles = !repository.definesWhatIsInstalled
  if (isLooseCollectionOfFiles) return true
  // The part on which the evaluation has failed may install this release.
  if (repository.isFileUsedByRelevantGap(filePath)) return null
  // A file that is not YAML, such as a script or Terraform, is taken to be an installer itself.
  if (!yamlFilePattern.test(filePath)) return true
  // The evaluation reaches every HelmRelease and Application that is installed. It has not reached this one.
  if (kind === 'flux' || kind === 'argo-cd') return false
  // A `config-text` is only an encoded copy of the configuration that the chart stores in a Secret. It
  // installs nothing.
  if (kind === 'config-text') return false
  // The file is an installer of another kind, such as a Helmfile.
  if (installer !== null) return true
  // This is a plain values file. Suppose that it is `teams/b/values.yaml`, and an installer uses
  // `teams/a/values.yaml`. Installers then evidently name the files in such places, and none names this file.
  // Without such a sibling, we assume that someone passes the file to Helm by hand.
  const isLeftOverAmongUsedFiles = repository.isLocatedLikeContributingFile(filePath)
  return !isLeftOverAmongUsedFiles
}

/**
 * Matches values for a vCluster dependency: an indented key `vcluster:`, or a parameter such as
 * `name: vcluster.sync`.
 */
const vclusterValuesPattern = /^[ \t]+vcluster:|name: ["']?vcluster\./m
/** Matches the folder that an Application installs, as in `path: charts/team`. */
const sourceFolderPattern = /\bpath: ["']?(?<sourceFolder>[\w./-]+)/
/** Matches `chart:` outside a comment, with which an Application names a chart of a Helm repository. */
const repositoryChartKeyPattern = /^[^#\n]*\bchart:/m

/**
 * Checks whether an Argo CD Application passes its values to another chart, although the import took them for
 * values of vCluster.
 *
 * For example, the Application installs the folder `charts/team`. That folder has the user's own chart, which
 * has dependencies. If vCluster is one of them, it only gets the values below the key `vcluster`. The other
 * values belong to the user's chart.
 */
function isApplicationOfOtherChart(
  result: ImportResult,
  file: NamedFile,
  repository: RepositoryWithFiles,
): boolean {
  const isApplication = result.ok && result.kind === 'argo-cd'
  if (!isApplication) return false
  // The question is open only if the evaluation could not follow the Application to its chart.
  if (!repository.isFileUsedByRelevantGap(repository.getPath(file))) return false
  const hasValuesBelowVclusterKey = vclusterValuesPattern.test(file.text)
  return !hasValuesBelowVclusterKey && installsOwnChartWithDependencies(file, repository)
}

function installsOwnChartWithDependencies(
  applicationFile: NamedFile,
  repository: RepositoryWithFiles,
): boolean {
  const sourceFolder = sourceFolderPattern.exec(applicationFile.text)?.groups?.['sourceFolder'] ?? ''
  const chartYaml = repository.getFile(toNormalizedPath(sourceFolder, 'Chart.yaml'))
  const installsChartOfHelmRepository = repositoryChartKeyPattern.test(applicationFile.text)
  return !installsChartOfHelmRepository && chartYaml.text.includes('dependencies:')
}
