import { t } from '../../../i18n/index.ts'
import { encodeUtf8 } from '../../../core/text/go/encodings.ts'
import { isVclusterChart } from '../../../core/exchange/import/vcluster-chart-name.ts'
import { type ChartDependency, type ParsedChart, readChart } from '../../../core/chart/package/chart.ts'
import { memoizePerObject } from '../../../core/text/memoize-per-object.ts'
import { listFilesRecursively, toNormalizedPath, type Repository } from '../repository.ts'
import {
  getTracedMapItems,
  getTracedValue,
  isTracedMap,
  mergeTraced,
  getStringOrEmpty,
  getTracedString,
  createTracedMap,
  type TracedMap,
  createTracedMapFromFields,
  type TracedString,
  traceJson,
} from '../traced.ts'
import { NotEvaluatedError } from './not-evaluated.ts'

// Reads Helm charts that are stored in the repository: their values, their dependencies and their files.

/** A chart in the repository, with the values that it is installed with. */
export interface RepositoryChart {
  readonly folder: string
  /** The chart's values.yaml, merged with the values of whatever installs it. */
  readonly values: TracedMap
}

type ChartFiles = Parameters<typeof readChart>[0]

/** Real charts are never nested this deeply, so reaching it means that charts contain each other. */
const maxChartDepth = 10

/** Matches the kinds of objects that can install a virtual cluster, such as `kind: HelmRelease`. */
const installerKindPattern = /\bkind:\s*["']?(?:Application|ApplicationSet|HelmRelease|Kustomization)\b/

/** Returns a repository's cache of the results of `canRenderInstallerObjects`, by chart folder. */
const getInstallerSearchCache: (repository: Repository) => Map<string, boolean> = memoizePerObject(
  () => new Map<string, boolean>(),
)

export const isChartFolder = ({ files }: Repository, folder: string): boolean =>
  files.has(toNormalizedPath(folder, 'Chart.yaml'))

/** Returns the chart in `folder`, with `overrides` merged on top of its values.yaml. */
export function openRepositoryChart(
  repository: Repository,
  folder: string,
  overrides: TracedMap,
): RepositoryChart {
  const valuesFilePath = toNormalizedPath(folder, 'values.yaml')
  return { folder, values: mergeFilesThenOverrides(repository, [valuesFilePath], overrides) }
}

/** Merges values files in their order, and `overrides` on top of them. */
export function mergeFilesThenOverrides(
  repository: Repository,
  filePaths: readonly string[],
  overrides: TracedMap,
): TracedMap {
  const fileValues = filePaths.flatMap((filePath) => repository.readDocuments(filePath)).filter(isTracedMap)
  return [...fileValues, overrides].reduce(mergeTraced, createTracedMap(overrides.location))
}

/** Ends a recursion through subcharts that contain each other. */
export function requireAllowedChartDepth(folder: string, depth: number): void {
  if (depth > maxChartDepth) throw new NotEvaluatedError(t`The chart ${folder} contains itself.`)
}

/**
 * Lists the dependencies of a chart, in the form of Chart.yaml. This includes the charts in the folder
 * `charts`, which Helm installs even if they are not declared.
 */
export function listChartDependencies(repository: Repository, folder: string): readonly TracedMap[] {
  const declaredDependencies = listDeclaredDependencies(repository, folder)
  const declaredNames = new Set(
    declaredDependencies.map((dependency) => getStringOrEmpty(dependency, ['name'])),
  )
  const dependencies = [...declaredDependencies]
  for (const childPath of repository.listFolder(toNormalizedPath(folder, 'charts'))) {
    const isFolder = childPath.endsWith('/')
    if (!isFolder) continue
    const [chartYaml] = repository.readDocuments(`${childPath}Chart.yaml`)
    const name = getTracedString(chartYaml, ['name'])
    if (name && !declaredNames.has(name.value)) dependencies.push(createImplicitDependency(name, childPath))
  }
  return dependencies
}

/**
 * Creates the entry of `dependencies` that would declare a subchart. For the folder `shop/charts/db/`, its
 * Helm repository is `file://charts/db`.
 */
function createImplicitDependency(name: TracedString, folderWithSlash: string): TracedMap {
  const folderName = folderWithSlash.slice(0, -1).split('/').at(-1)
  const helmRepositoryUrl = traceJson(`file://charts/${folderName}`, name.location)
  return createTracedMapFromFields(name.location, { name, repository: helmRepositoryUrl })
}

/** Also reads requirements.yaml, where charts for Helm 2 have their dependencies. */
function listDeclaredDependencies(repository: Repository, folder: string): readonly TracedMap[] {
  return readDependencyEntries(repository, folder, ['Chart.yaml', 'requirements.yaml'])
}

/** Returns the entries under `dependencies` in some files of a chart. */
export function readDependencyEntries(
  repository: Repository,
  folder: string,
  fileNames: readonly string[],
): readonly TracedMap[] {
  return fileNames.flatMap((fileName) => {
    const [document] = repository.readDocuments(toNormalizedPath(folder, fileName))
    return getTracedMapItems(document, ['dependencies'])
  })
}

/** Returns the folder of a dependency, or null if it is not in this repository. */
export function findDependencyFolder(
  repository: Repository,
  parentFolder: string,
  dependency: TracedMap,
): string | null {
  const name = getStringOrEmpty(dependency, ['name'])
  const helmRepositoryUrl = getStringOrEmpty(dependency, ['repository'])
  const folder = helmRepositoryUrl.startsWith('file://')
    ? toNormalizedPath(parentFolder, helmRepositoryUrl.slice('file://'.length))
    : toNormalizedPath(parentFolder, 'charts', name)
  return isChartFolder(repository, folder) ? folder : null
}

/** Lists the folders of a chart's dependencies that are in this repository. */
export function listLocalSubchartFolders(repository: Repository, folder: string): readonly string[] {
  return listChartDependencies(repository, folder)
    .map((dependency) => findDependencyFolder(repository, folder, dependency))
    .filter((subchartFolder) => subchartFolder !== null)
}

/**
 * Returns the version of the chart in `folder` if it is a copy of the published vCluster chart, and otherwise
 * null.
 */
export function findVclusterCopyVersion(repository: Repository, folder: string): TracedString | null {
  const [chartYaml] = repository.readDocuments(toNormalizedPath(folder, 'Chart.yaml'))
  if (!isVclusterChart(getStringOrEmpty(chartYaml, ['name']))) return null
  const [chartDefaults] = repository.readDocuments(toNormalizedPath(folder, 'values.yaml'))
  const hasKey = (key: string): boolean => getTracedValue(chartDefaults, [key]) !== undefined
  // The chart has `controlPlane` since 0.20, and had `syncer` and `rbac` before.
  const hasVclusterDefaults = hasKey('controlPlane') || (hasKey('syncer') && hasKey('rbac'))
  if (!hasVclusterDefaults) return null
  const isWrapperChart = listDeclaredDependencies(repository, folder).length > 0
  return isWrapperChart ? null : getTracedString(chartYaml, ['version'])
}

/** Returns the chart as Helm reads it. Dependencies that are not in the repository are left out. */
export function packRepositoryChart(repository: Repository, folder: string): ParsedChart {
  const chart = readChart(collectChartFiles(repository, folder))
  const isAvailable = ({ name }: ChartDependency): boolean =>
    chart.subcharts.some((subchart) => subchart.name === name)
  return { ...chart, dependencies: chart.dependencies?.filter(isAvailable) ?? null }
}

/**
 * Lists the files of a chart after `helm dependency build`, which copies charts from other folders into its
 * folder `charts`.
 */
function collectChartFiles(repository: Repository, folder: string, depth = 0): ChartFiles {
  requireAllowedChartDepth(folder, depth)
  const folderPrefix = folder === '' ? '' : `${folder}/`
  const filesInFolder = listFilesRecursively(repository, folder).map((filePath) => ({
    name: filePath.slice(folderPrefix.length),
    data: encodeUtf8(repository.files.get(filePath) ?? ''),
  }))
  // Charts that include each other multiply the work. This call throws if the total work exceeds a limit.
  repository.chargeWorkBudget(filesInFolder.length)

  const chartsFolderPrefix = `${toNormalizedPath(folder, 'charts')}/`
  const subchartFolders = [...new Set(listLocalSubchartFolders(repository, folder))]
  const foldersToCopy = subchartFolders.filter(
    (subchartFolder) => !subchartFolder.startsWith(chartsFolderPrefix),
  )
  // A subchart takes its name from its Chart.yaml, so a number is enough to give each copy its own folder.
  const copiedFiles = foldersToCopy.flatMap((subchartFolder, copyNumber) => {
    const subchartFiles = collectChartFiles(repository, subchartFolder, depth + 1)
    return subchartFiles.map(({ name, data }) => ({ name: `charts/${copyNumber}/${name}`, data }))
  })
  return [...filesInFolder, ...copiedFiles]
}

/**
 * Checks whether the templates of a chart or its subcharts contain objects that can install virtual clusters.
 * Other charts need not be rendered.
 */
export function canRenderInstallerObjects(repository: Repository, folder: string): boolean {
  const resultsByFolder = getInstallerSearchCache(repository)
  const cachedResult = resultsByFolder.get(folder)
  if (cachedResult !== undefined) return cachedResult
  // A provisional result stops the recursion if charts contain each other.
  resultsByFolder.set(folder, false)
  const hasInstallerObjects = searchForInstallerTemplates(repository, folder)
  resultsByFolder.set(folder, hasInstallerObjects)
  return hasInstallerObjects
}

function searchForInstallerTemplates(repository: Repository, folder: string): boolean {
  const isVclusterCopy = findVclusterCopyVersion(repository, folder) !== null
  if (isVclusterCopy) return false
  const templatePaths = listFilesRecursively(repository, toNormalizedPath(folder, 'templates'))
  const hasInstallerTemplate = templatePaths.some((filePath) =>
    installerKindPattern.test(repository.files.get(filePath) ?? ''),
  )
  if (hasInstallerTemplate) return true
  return listLocalSubchartFolders(repository, folder).some((subchartFolder) =>
    canRenderInstallerObjects(repository, subchartFolder),
  )
}
