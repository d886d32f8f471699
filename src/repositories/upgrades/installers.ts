import { installerTraitsById } from '../../core/index.ts'
import { type EvaluatedRepository, type TracedCluster, toNormalizedPath } from '../evaluate/index.ts'
import { memoize } from '../evaluate/memoize.ts'
import { traceInstallation } from './installer-cluster.ts'
import {
  findReadmeInstallations,
  findRepositoryInstallations,
  type LocatedInstallation,
  isReadme,
} from './installer-files.ts'
import { listCandidatePaths } from './installer-paths.ts'
import { createWordFinder } from './installer-places.ts'
import {
  createValuesReader,
  type MergedValues,
  mergeValuesLayers,
  findValuesFilesPerRelease,
} from './installer-values.ts'
import { toNameWithWildcards } from './labels.ts'
import { createValuesFileGuesser } from './likely-files.ts'

// Finds the virtual clusters that scripts, workflows, Helmfiles and Terraform modules install. An
// installation is one command or block, such as `helm install` or a `helm_release` resource. It gives one
// release for each set of values files with which it runs, and each release is traced as a virtual cluster.

/** The texts of the repository's files, by their path from its root. */
type TextsByFilePath = ReadonlyMap<string, string>

interface ReleaseWithValues {
  readonly installation: LocatedInstallation
  readonly mergedValues: MergedValues
}

/**
 * Adds the virtual clusters of scripts and modules to a repository in which Flux and Argo CD are already
 * evaluated.
 */
export function addScriptAndModuleClusters(
  repository: EvaluatedRepository,
  textsByFilePath: TextsByFilePath,
): EvaluatedRepository {
  // Tracing uses these two functions to find the lines on which a release's name and version are written.
  const findWord = createWordFinder(textsByFilePath)
  const getLines = memoize((filePath) => (textsByFilePath.get(filePath) ?? '').split('\n'))
  const evaluatedFilePaths = new Set<string>()
  const isFileCoveredByEvaluation = (filePath: string): boolean =>
    evaluatedFilePaths.has(filePath) || repository.isFileCoveredByEvaluation(filePath)

  const clusters = [...repository.clusters]
  const seenReleaseKeys = new Set<string>()
  for (const release of iterateReleases(textsByFilePath)) {
    // READMEs come last, so `evaluatedFilePaths` already has the files of all real installations by then.
    if (isReadmeExample(release, isFileCoveredByEvaluation)) continue
    for (const filePath of listUsedFilePaths(release)) evaluatedFilePaths.add(filePath)

    const releaseKey = formatReleaseKey(release)
    if (seenReleaseKeys.has(releaseKey)) continue
    seenReleaseKeys.add(releaseKey)

    const cluster = traceInstallation(release.installation, release.mergedValues, { findWord, getLines })
    const chartFolder = findLocalChartFolder(release.installation, textsByFilePath)
    if (chartFolder === undefined) clusters.push(cluster)
    else clusters.push(...unwrapLocalChart(cluster, chartFolder, repository))
  }
  return { ...repository, clusters, isFileCoveredByEvaluation }
}

/** Yields each release of the repository's commands and blocks. Those in README files come last. */
function* iterateReleases(textsByFilePath: TextsByFilePath): Generator<ReleaseWithValues> {
  const readValuesFile = createValuesReader(textsByFilePath)
  const guessFiles = createValuesFileGuesser(textsByFilePath)
  const installations = [
    ...findRepositoryInstallations(textsByFilePath),
    ...findReadmeInstallations(textsByFilePath),
  ]
  for (const installation of installations) {
    for (const valuesFiles of findValuesFilesPerRelease(installation, textsByFilePath, guessFiles)) {
      yield { installation, mergedValues: mergeValuesLayers(installation, valuesFiles, readValuesFile) }
    }
  }
}

/** A command in a README is only an example, unless it names a values file that nothing else installs. */
function isReadmeExample(
  { installation, mergedValues }: ReleaseWithValues,
  isFileCoveredByEvaluation: (filePath: string) => boolean,
): boolean {
  if (!isReadme(installation.span.filePath)) return false
  const lastValuesFile = mergedValues.files.at(-1)
  return !lastValuesFile || isFileCoveredByEvaluation(lastValuesFile.filePath)
}

function listUsedFilePaths({ installation, mergedValues }: ReleaseWithValues): readonly string[] {
  const filePaths = [installation.span.filePath, ...mergedValues.files.map(({ filePath }) => filePath)]
  if (installation.moduleCallSpan) filePaths.push(installation.moduleCallSpan.filePath)
  return filePaths
}

/**
 * Returns a key that is equal for duplicates of a release. Duplicates arise when a Makefile or workflow
 * repeats the command of a script.
 */
function formatReleaseKey({ installation, mergedValues }: ReleaseWithValues): string {
  const { kind, release: nameAndNamespace, chart, unmergedInputs } = installation.parsedInstallation
  // A name with a variable is unknown, so its spelling is compared instead: `preview-${PR}` gives
  // `preview-*`.
  const nameOrWildcards = nameAndNamespace.name ?? toNameWithWildcards(unmergedInputs.rawReleaseName ?? '')
  const valuesFilePaths = mergedValues.files.map(({ filePath }) => filePath)
  // Only commands can be duplicates. Each block and each call of a module is a release of its own.
  const blockLocation = kind === 'command' ? null : (installation.moduleCallSpan ?? installation.span)
  return JSON.stringify([
    nameAndNamespace,
    nameOrWildcards,
    chart.version,
    valuesFilePaths,
    mergedValues.values,
    blockLocation,
  ])
}

/** Finds the folder of the chart, if it is in the repository and does not come from a Helm repository. */
function findLocalChartFolder(
  { parsedInstallation: { chart, kind }, span, moduleCallSpan }: LocatedInstallation,
  textsByFilePath: TextsByFilePath,
): string | undefined {
  const mayBeLocalFolder = !chart.repository && chart.name?.includes('/')
  if (!chart.name || !mayBeLocalFolder) return undefined
  const candidateFolders = listCandidatePaths(chart.name, {
    filePath: span.filePath,
    moduleCallerPath: moduleCallSpan?.filePath,
    isScript: kind === 'command',
  })
  return candidateFolders.find((folder) => textsByFilePath.has(toNormalizedPath(folder, 'Chart.yaml')))
}

/**
 * If a chart in the repository has vCluster as a dependency, returns a cluster for each such dependency
 * instead of `cluster`.
 */
function unwrapLocalChart(
  cluster: TracedCluster,
  chartFolder: string,
  repository: EvaluatedRepository,
): readonly TracedCluster[] {
  const dependencies = repository.listWrapperClusters(chartFolder, cluster.values)
  if (dependencies.length === 0) return [cluster]
  // The wrapper chart may contain more than vCluster. That content counts as an unknown input, because a Helm
  // command that we print would install the plain vCluster chart without it. For Terraform, we print no Helm
  // command.
  const hasUnknownInputs = installerTraitsById[cluster.tool].isCommand === true
  return dependencies.map(({ version, versionRange, values, wrapperChart }) => ({
    ...cluster,
    hasUnknownInputs,
    version,
    versionRange,
    values,
    wrapperChart,
  }))
}
