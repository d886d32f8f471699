import { installerTraitsById } from '../../../core/index.ts'
import { getBaseName } from '../../../core/text/basics.ts'
import { type EvaluatedRepository, type TracedCluster } from '../index.ts'
import { hasVclusterWord } from '../about-vcluster.ts'
import { memoize } from '../memoize.ts'
import { isChartYamlFilePath } from '../referenced-paths.ts'
import { traceInstallation } from './installer-cluster.ts'
import {
  findLocalChartFolder,
  findReadmeInstallations,
  findRepositoryInstallations,
  type LocatedInstallation,
  isReadme,
} from './installer-files.ts'
import { createWordFinder } from './installer-places.ts'
import {
  createValuesReader,
  type MergedValues,
  mergeValuesLayers,
  findValuesFilesPerRelease,
} from './installer-values.ts'
import { toNameWithWildcards } from '../labels.ts'
import { createValuesFileGuesser } from './likely-files.ts'
import { splitNumberedLines } from '../../../core/text/values/positions.ts'

// Finds the virtual clusters that scripts, workflows, Helmfiles and Terraform modules install. An
// installation is one command or block, such as `helm install` or a `helm_release` resource. It gives one
// release for each set of values files with which it runs, and each release is traced as a virtual cluster.
//
// An installation has what the command or block says (`parsedInstallation`), and the file and lines where it
// stands (`span`). If the block is in a Terraform module, `moduleCallSpan` says where that module is called.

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
  const { releases, usedFilePaths } = findRealReleases(repository, textsByFilePath)

  // Tracing uses these two functions to find the lines on which a release's name and version are written.
  const findWord = createWordFinder(textsByFilePath)
  const getLines = memoize((filePath) => splitNumberedLines(textsByFilePath.get(filePath) ?? ''))
  const newClusters = removeDuplicates(releases).flatMap(({ installation, mergedValues }) => {
    const cluster = traceInstallation(installation, mergedValues, { findWord, getLines })
    const chartFolder = findLocalChartFolder(installation, textsByFilePath)
    if (chartFolder === undefined) return [cluster]
    const wrappedClusters = unwrapLocalChart(cluster, chartFolder, repository)
    // A wrapper chart gives no cluster if its values turn the dependency off.
    const mayBeChartCopy = hasVclusterWord(getBaseName(chartFolder))
    return wrappedClusters.length === 0 && mayBeChartCopy ? [cluster] : wrappedClusters
  })

  // The evaluation lists a wrapper chart on its own as long as it knows of nothing that installs it.
  const installedWrappers = new Set(newClusters.flatMap(({ wrapperChart }) => wrapperChart?.valuesFile ?? []))
  const isSeparate = ({ file, wrapperChart }: TracedCluster): boolean =>
    !isChartYamlFilePath(file) || !installedWrappers.has(wrapperChart?.valuesFile ?? '')

  return {
    ...repository,
    clusters: [...repository.clusters.filter(isSeparate), ...newClusters],
    unreferencedClusters: repository.unreferencedClusters.filter(isSeparate),
    // A covered file need not be read again on its own.
    isFileCoveredByEvaluation: (filePath) =>
      usedFilePaths.has(filePath) || repository.isFileCoveredByEvaluation(filePath),
  }
}

/** Finds the releases that are more than an example in a README, and the files that these releases use. */
function findRealReleases(
  repository: EvaluatedRepository,
  textsByFilePath: TextsByFilePath,
): { readonly releases: readonly ReleaseWithValues[]; readonly usedFilePaths: ReadonlySet<string> } {
  const releases: ReleaseWithValues[] = []
  const usedFilePaths = new Set<string>()
  for (const release of iterateReleases(textsByFilePath)) {
    // READMEs come last, so `usedFilePaths` already has the files of all scripts and modules by then.
    if (isReadmeExample(release, usedFilePaths, repository)) continue
    releases.push(release)
    for (const filePath of listUsedFilePaths(release)) usedFilePaths.add(filePath)
  }
  return { releases, usedFilePaths }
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

/**
 * Checks whether a release is only an example in a README. A README can also be the only place that says how
 * a values file is installed, and its command then counts as real.
 */
function isReadmeExample(
  { installation, mergedValues }: ReleaseWithValues,
  usedFilePaths: ReadonlySet<string>,
  repository: EvaluatedRepository,
): boolean {
  if (!isReadme(installation.span.filePath)) return false
  // Earlier files may be shared by several releases, as in `-f common.yaml -f prod.yaml`. So only the last
  // file counts.
  const lastValuesFile = mergedValues.files.at(-1)
  if (!lastValuesFile) return true
  const { filePath } = lastValuesFile
  const isInstalledElsewhere = usedFilePaths.has(filePath) || repository.isFileCoveredByEvaluation(filePath)
  return isInstalledElsewhere
}

function listUsedFilePaths({ installation, mergedValues }: ReleaseWithValues): readonly string[] {
  const filePaths = [installation.span.filePath, ...mergedValues.files.map(({ filePath }) => filePath)]
  if (installation.moduleCallSpan) filePaths.push(installation.moduleCallSpan.filePath)
  return filePaths
}

/**
 * Keeps the first of equal releases. They arise when a Makefile or workflow repeats the command of a script.
 */
function removeDuplicates(releases: readonly ReleaseWithValues[]): readonly ReleaseWithValues[] {
  const releasesByKey = new Map<string, ReleaseWithValues>()
  for (const release of releases) {
    const key = formatReleaseKey(release)
    if (!releasesByKey.has(key)) releasesByKey.set(key, release)
  }
  return [...releasesByKey.values()]
}

/** Returns a key that is equal for duplicates of a release. */
function formatReleaseKey({ installation, mergedValues }: ReleaseWithValues): string {
  const { kind, release: nameAndNamespace, chart } = installation.parsedInstallation
  const valuesFilePaths = mergedValues.files.map(({ filePath }) => filePath)
  // Only commands can be duplicates. Each block and each call of a module is a release of its own.
  const blockLocation = kind === 'command' ? null : (installation.moduleCallSpan ?? installation.span)
  return JSON.stringify([
    nameAndNamespace,
    findPatternOfUnknownName(installation),
    chart.version,
    valuesFilePaths,
    mergedValues.values,
    blockLocation,
  ])
}

/**
 * Returns a pattern such as `preview-*` if the release name has an unknown variable, as in `preview-${PR}`.
 * Returns null if the name is known.
 */
function findPatternOfUnknownName({ parsedInstallation }: LocatedInstallation): string | null {
  if (parsedInstallation.release.name !== undefined) return null
  const nameAsWritten = parsedInstallation.unmergedInputs.rawReleaseName ?? ''
  return toNameWithWildcards(nameAsWritten)
}

/**
 * Returns the virtual clusters that a chart in the repository installs. A "wrapper chart" has vCluster as a
 * dependency, and gives one cluster for each such dependency.
 */
function unwrapLocalChart(
  cluster: TracedCluster,
  chartFolder: string,
  repository: EvaluatedRepository,
): readonly TracedCluster[] {
  const wrappedClusters = repository.listWrapperClusters(chartFolder, cluster.values)
  // The wizard can print its own Helm command, but only for a cluster without "unknown inputs". For the
  // user's command, the rest of the wrapper chart is such an input: our command would install only vCluster.
  const isInstalledByCommand = installerTraitsById[cluster.tool].isCommand === true
  return wrappedClusters.map(({ version, versionRange, values, wrapperChart }) => ({
    ...cluster,
    hasUnknownInputs: isInstalledByCommand,
    version,
    versionRange,
    values,
    wrapperChart,
  }))
}
