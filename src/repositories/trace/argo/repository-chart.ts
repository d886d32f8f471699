import { t } from '../../../i18n/index.ts'
import { encodeUtf8 } from '../../../core/text/go/encodings.ts'
import { isVclusterChart } from '../../../import/vcluster-chart-name.ts'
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
  /** The values of whatever installs it, if they are known separately. */
  readonly overrides?: TracedMap
}

export const isChartFolder = ({ files }: Repository, folder: string): boolean =>
  files.has(toNormalizedPath(folder, 'Chart.yaml'))

/** Returns the chart in `folder`, with `overrides` merged on top of its values.yaml. */
export function openRepositoryChart(
  repository: Repository,
  folder: string,
  overrides: TracedMap,
): RepositoryChart {
  const valuesFilePath = toNormalizedPath(folder, 'values.yaml')
  return { folder, values: mergeFilesThenOverrides(repository, [valuesFilePath], overrides), overrides }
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

/** Real charts are never nested this deeply, so reaching it means that charts contain each other. */
const maxChartDepth = 10

/**
 * Throws if subcharts are nested too deeply. That ends a recursion through charts that contain each other.
 */
export function requireAllowedChartDepth(folder: string, depth: number): void {
  if (depth > maxChartDepth) throw new NotEvaluatedError(t`The chart ${folder} contains itself.`)
}

/** The files in which a chart declares its dependencies. Charts for Helm 2 use requirements.yaml. */
const declarationFileNames = ['Chart.yaml', 'requirements.yaml']

/** Returns the entries under the key `dependencies` in the given files of a chart. */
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

/**
 * Lists the declared and the implicit dependencies of a chart, as entries like those in Chart.yaml. An
 * implicit dependency is a subchart in the folder `charts` that the chart does not declare. Helm installs
 * such a subchart too.
 */
export function listAllDependencies(repository: Repository, folder: string): readonly TracedMap[] {
  const declaredDependencies = readDependencyEntries(repository, folder, declarationFileNames)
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
 * Creates the entry that would declare a subchart. For the chart `db` in the folder `shop/charts/db/`, the
 * entry is `{ name: db, repository: file://charts/db }`.
 */
function createImplicitDependency(name: TracedString, folderWithSlash: string): TracedMap {
  const folderName = folderWithSlash.slice(0, -1).split('/').at(-1)
  const helmRepositoryUrl = traceJson(`file://charts/${folderName}`, name.location)
  return createTracedMapFromFields(name.location, { name, repository: helmRepositoryUrl })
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
  return listAllDependencies(repository, folder)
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
  // A chart with dependencies only wraps vCluster, even if it has the same name and similar values.
  const isWrapperChart = readDependencyEntries(repository, folder, declarationFileNames).length > 0
  return isWrapperChart ? null : getTracedString(chartYaml, ['version'])
}

/**
 * Parses the files of a chart and its subcharts, as Helm does. Dependencies that are not in the repository
 * are left out.
 */
export function parseRepositoryChart(repository: Repository, folder: string): ParsedChart {
  const chart = readChart(collectChartFiles(repository, folder))
  const isAvailable = ({ name }: ChartDependency): boolean =>
    chart.subcharts.some((subchart) => subchart.name === name)
  return { ...chart, dependencies: chart.dependencies?.filter(isAvailable) ?? null }
}

type ChartFiles = Parameters<typeof readChart>[0]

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
 * Matches the kind of an "installer object": an object that tells Argo CD or Flux to install something, such
 * as `kind: HelmRelease`.
 */
const installerKindPattern = /\bkind:\s*["']?(?:Application|ApplicationSet|HelmRelease|Kustomization)\b/

/**
 * Returns the cache of `canRenderInstallerObjects`. Each repository has its own cache, which starts empty.
 */
const getResultsByFolder = memoizePerObject((_repository: Repository) => new Map<string, boolean>())

/**
 * Checks whether the templates of a chart or its subcharts contain installer objects. Only such a chart needs
 * to be rendered in the search for virtual clusters.
 */
export function canRenderInstallerObjects(repository: Repository, folder: string): boolean {
  const resultsByFolder = getResultsByFolder(repository)
  const cachedResult = resultsByFolder.get(folder)
  if (cachedResult !== undefined) return cachedResult
  // Until installer objects are found, the cache says false. That stops the recursion if charts contain each
  // other.
  resultsByFolder.set(folder, false)

  // The vCluster chart renders the pods of a virtual cluster directly, and not an installer object.
  const isVclusterCopy = findVclusterCopyVersion(repository, folder) !== null
  if (isVclusterCopy) return false
  const hasInstallerObjects =
    hasInstallerTemplate(repository, folder) ||
    listLocalSubchartFolders(repository, folder).some((subchartFolder) =>
      canRenderInstallerObjects(repository, subchartFolder),
    )
  resultsByFolder.set(folder, hasInstallerObjects)
  return hasInstallerObjects
}

/** Checks for a chart that renders no installer objects, so that only its dependencies can be vCluster. */
export const isLeafChart = (repository: Repository, folder: string): boolean =>
  isChartFolder(repository, folder) && !canRenderInstallerObjects(repository, folder)

function hasInstallerTemplate(repository: Repository, folder: string): boolean {
  const templatePaths = listFilesRecursively(repository, toNormalizedPath(folder, 'templates'))
  return templatePaths.some((filePath) => installerKindPattern.test(repository.files.get(filePath) ?? ''))
}
