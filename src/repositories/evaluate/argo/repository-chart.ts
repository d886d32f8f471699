import { t } from '../../../i18n/index.ts'
import { encodeUtf8 } from '../../../core/text/go/encodings.ts'
import { isVclusterChart } from '../../../core/exchange/import/releases.ts'
import { type Dependency, type PackedChart, readChart } from '../../../core/chart/package/chart.ts'
import { isSubchartEnabled, satisfiesVersionConstraint } from '../../../core/chart/package/values.ts'
import { memoizePerObject } from '../../../core/text/once-for.ts'
import { reportOtherChart } from '../other-charts.ts'
import { listFilesRecursively, toNormalizedPath, type Repository } from '../repository.ts'
import {
  pickTracedEntries,
  getTracedValue,
  isTracedMap,
  getTracedItems,
  getTracedMap,
  mergeTraced,
  toPlainJson,
  setInTracedMap,
  getStringOrEmpty,
  getTracedString,
  getStringList,
  createTracedMap,
  type TracedMap,
  createTracedMapFromFields,
  type TracedString,
  traceJson,
} from '../traced.ts'
import type { TracedCluster } from '../traced-cluster.ts'
import { NotEvaluatedError } from './not-evaluated.ts'

// Reads Helm charts that are stored in the repository, and finds vCluster among their dependencies. Values
// are "traced": the `at` of each is its file and line. `repository.spend` counts work, and throws once a
// repository has caused too much.

/** A chart in the repository, with the values that it is installed with. */
export interface RepositoryChart {
  readonly folder: string
  /** The chart's values.yaml, merged with the values of whatever installs it. */
  readonly values: TracedMap
}

/** A vCluster chart that is a dependency of another chart. */
export interface VclusterDependency {
  readonly version: TracedString | null
  readonly values: TracedMap
  readonly wrapperChart: NonNullable<TracedCluster['wrapperChart']>
}

/**
 * The limit for nested charts. Real charts are never this deep, so reaching it means that charts contain each
 * other.
 */
const maxChartDepth = 10

const workPerChart = 10

export const isChartFolder = ({ files }: Repository, folder: string): boolean =>
  files.has(toNormalizedPath(folder, 'Chart.yaml'))

/** Opens the chart in `folder`. The given `values` override its values.yaml. */
export function openRepositoryChart(
  repository: Repository,
  folder: string,
  values: TracedMap,
): RepositoryChart {
  return {
    folder,
    values: mergeOverValuesFiles(values, [toNormalizedPath(folder, 'values.yaml')], repository),
  }
}

/** Merges `values` over the values in `files`. Later files override earlier ones. */
export function mergeOverValuesFiles(
  values: TracedMap,
  files: readonly string[],
  repository: Repository,
): TracedMap {
  const fileValues = files.flatMap((file) => repository.readDocuments(file)).filter(isTracedMap)
  return [...fileValues, values].reduce(mergeTraced, createTracedMap(values.location))
}

/**
 * Lists the enabled vCluster charts among the dependencies of a chart, including those of its subcharts in
 * the repository.
 */
export function findVclusterDependencies(
  { folder, values }: RepositoryChart,
  repository: Repository,
  depth = 0,
): readonly VclusterDependency[] {
  if (depth > maxChartDepth) throw new NotEvaluatedError(t`The chart ${folder} contains itself.`)
  repository.chargeWorkBudget(workPerChart)
  const valuesFile = toNormalizedPath(folder, 'values.yaml')
  const countByName = new Map<string, number>()
  return listDependencies(repository, folder).flatMap((dependency) => {
    const name = getStringOrEmpty(dependency, ['name'])
    const occurrenceIndex = countByName.get(name) ?? 0
    countByName.set(name, occurrenceIndex + 1)
    const key = getTracedString(dependency, ['alias'])?.value ?? name
    const dependencyValues = mergeGlobals(
      getTracedMap(values, [key]) ?? createTracedMap(dependency.location),
      getTracedMap(values, ['global']),
    )
    // A dependency in this repository is either a copy of vCluster's chart, or a subchart of the user's own.
    const dependencyFolder = findDependencyFolder(repository, folder, dependency)
    const versionOfCopy =
      dependencyFolder === null ? null : findChartCopyVersion(repository, dependencyFolder)
    const subchart =
      dependencyFolder === null || versionOfCopy
        ? null
        : openRepositoryChart(repository, dependencyFolder, dependencyValues)
    if (!isDependencyEnabled(dependency, subchart ? setInTracedMap(values, [key], subchart.values) : values))
      return []
    // A subchart may be named `vcluster` and still only wrap the real chart.
    if (subchart && (!isVclusterChart(name) || listDependencies(repository, subchart.folder).length > 0))
      return findVclusterDependencies(subchart, repository, depth + 1).map((nested) => ({
        ...nested,
        wrapperChart: { key: [key, ...nested.wrapperChart.key], valuesFile },
      }))
    if (isVclusterChart(name)) {
      const lockVersion = findLockedVersion(repository, folder, dependency, occurrenceIndex)
      return [
        {
          version: lockVersion ?? versionOfCopy ?? getTracedString(dependency, ['version']),
          values: dependencyValues,
          wrapperChart: { key: [key], valuesFile },
        },
      ]
    }
    reportOtherChart(
      repository,
      { kind: 'scalar', value: name, location: dependency.location },
      dependencyValues,
    )
    return []
  })
}

/**
 * Checks whether a dependency's `condition` and `tags` enable it. Only the values that they name are
 * converted to JSON, for speed: a chart may have a dependency and values for each of many tenants.
 */
function isDependencyEnabled(dependency: TracedMap, values: TracedMap): boolean {
  const conditions = readConditions(dependency)
  const keys = ['tags', ...conditions.condition.split(',').map((path) => path.trim().split('.')[0] ?? '')]
  return isSubchartEnabled(
    conditions,
    toPlainJson(createTracedMap(values.location, pickTracedEntries(values, keys))),
    '',
  )
}

/**
 * Lists the declared dependencies, and the charts in `charts`, which Helm installs even if they are not
 * declared.
 */
function listDependencies(repository: Repository, folder: string): readonly TracedMap[] {
  const declaredDependencies = listDeclaredDependencies(repository, folder)
  const names = new Set(declaredDependencies.map((entry) => getTracedString(entry, ['name'])?.value))
  const undeclaredDependencies = repository
    .listFolder(toNormalizedPath(folder, 'charts'))
    .flatMap((entry) => {
      const name = entry.endsWith('/')
        ? getTracedString(repository.readDocuments(`${entry}Chart.yaml`)[0], ['name'])
        : null
      if (!name || names.has(name.value)) return []
      const address = traceJson(`file://charts/${entry.split('/').at(-2)}`, name.location)
      return [createTracedMapFromFields(name.location, { name, repository: address })]
    })
  return [...declaredDependencies, ...undeclaredDependencies]
}

/** Also reads requirements.yaml, where charts for Helm 2 have their dependencies. */
const listDeclaredDependencies = (repository: Repository, folder: string): readonly TracedMap[] =>
  ['Chart.yaml', 'requirements.yaml']
    .flatMap((file) =>
      getTracedItems(repository.readDocuments(toNormalizedPath(folder, file))[0], ['dependencies']),
    )
    .filter(isTracedMap)

const readConditions = (dependency: TracedMap): Pick<Dependency, 'condition' | 'tags'> => ({
  condition: getStringOrEmpty(dependency, ['condition']),
  tags: getStringList(dependency, ['tags']),
})

const mergeGlobals = (values: TracedMap, globals: TracedMap | null): TracedMap =>
  globals && globals.entries.size > 0
    ? setInTracedMap(
        values,
        ['global'],
        mergeTraced(getTracedMap(values, ['global']) ?? createTracedMap(globals.location), globals),
      )
    : values

/** Returns the folder of a dependency, or null if it is not in this repository. */
function findDependencyFolder(repository: Repository, folder: string, dependency: TracedMap): string | null {
  const name = getStringOrEmpty(dependency, ['name'])
  const address = getStringOrEmpty(dependency, ['repository'])
  const path = address.startsWith('file://')
    ? toNormalizedPath(folder, address.slice('file://'.length))
    : toNormalizedPath(folder, 'charts', name)
  return isChartFolder(repository, path) ? path : null
}

/** Lists the folders of a chart's dependencies that are in this repository. */
export const listLocalSubcharts = (repository: Repository, folder: string): readonly string[] =>
  listDependencies(repository, folder).flatMap(
    (entry) => findDependencyFolder(repository, folder, entry) ?? [],
  )

/**
 * Returns the version of the chart in `folder` if it is a copy of the published vCluster chart, and otherwise
 * null.
 */
export function findChartCopyVersion(repository: Repository, folder: string): TracedString | null {
  const [metadata] = repository.readDocuments(toNormalizedPath(folder, 'Chart.yaml'))
  if (!isVclusterChart(getStringOrEmpty(metadata, ['name']))) return null
  const [values] = repository.readDocuments(toNormalizedPath(folder, 'values.yaml'))
  const hasValue = (key: string): boolean => getTracedValue(values, [key]) !== undefined
  // The chart has `controlPlane` since 0.20, and had `syncer` and `rbac` before. A wrapper would have
  // dependencies.
  const isCopy =
    (hasValue('controlPlane') || (hasValue('syncer') && hasValue('rbac'))) &&
    listDeclaredDependencies(repository, folder).length === 0
  return isCopy ? getTracedString(metadata, ['version']) : null
}

/** Returns the chart as Helm reads it, with the subcharts that are in the repository. */
export function packRepositoryChart(repository: Repository, folder: string): PackedChart {
  const chart = readChart(collectChartFiles(repository, folder, 0))
  const isAvailable = ({ name }: Dependency): boolean =>
    chart.subcharts.some((subchart) => subchart.name === name)
  return { ...chart, requirements: chart.requirements?.filter(isAvailable) ?? null }
}

/**
 * Lists the files of a chart after `helm dependency build`, which copies charts from other folders into it.
 */
function collectChartFiles(
  repository: Repository,
  folder: string,
  depth: number,
): Parameters<typeof readChart>[0] {
  if (depth > maxChartDepth) throw new NotEvaluatedError(t`The chart ${folder} contains itself.`)
  const prefixLength = folder === '' ? 0 : folder.length + 1
  const ownFiles = listFilesRecursively(repository, folder).map((path) => ({
    name: path.slice(prefixLength),
    data: encodeUtf8(repository.files.get(path) ?? ''),
  }))
  repository.chargeWorkBudget(ownFiles.length)
  const subchartFiles = [...new Set(listLocalSubcharts(repository, folder))]
    .filter((subfolder) => !subfolder.startsWith(`${toNormalizedPath(folder, 'charts')}/`))
    .flatMap((subfolder, index) =>
      collectChartFiles(repository, subfolder, depth + 1).map(({ name, data }) => ({
        name: `charts/${index}/${name}`,
        data,
      })),
    )
  return [...ownFiles, ...subchartFiles]
}

/** Kinds that can install a virtual cluster. */
const installerKindPattern = /\bkind:\s*["']?(?:Application|ApplicationSet|HelmRelease|Kustomization)\b/

const getInstallerCache = memoizePerObject(() => new Map<string, boolean>())

/**
 * Checks whether the templates of a chart or its subcharts can install virtual clusters. Other charts need
 * not be rendered.
 */
export function canInstallClusters(repository: Repository, folder: string): boolean {
  const cache = getInstallerCache(repository)
  if (!cache.has(folder)) {
    // A provisional answer, which stops the recursion if charts contain each other.
    cache.set(folder, false)
    const templates = listFilesRecursively(repository, toNormalizedPath(folder, 'templates'))
    cache.set(
      folder,
      findChartCopyVersion(repository, folder) === null &&
        (templates.some((path) => installerKindPattern.test(repository.files.get(path) ?? '')) ||
          listLocalSubcharts(repository, folder).some((subfolder) =>
            canInstallClusters(repository, subfolder),
          )),
    )
  }
  return cache.get(folder) === true
}

/**
 * Returns the exact version of a dependency in the lock file. A version that the chart does not allow is
 * reported and left out, because the next lock file cannot have it.
 * @param index which occurrence of this dependency, from 0: a chart can depend on another one several times
 */
function findLockedVersion(
  repository: Repository,
  folder: string,
  dependency: TracedMap,
  index: number,
): TracedString | null {
  const name = getTracedString(dependency, ['name'])?.value
  const entries = ['Chart.lock', 'requirements.lock']
    .flatMap((file) =>
      getTracedItems(repository.readDocuments(toNormalizedPath(folder, file))[0], ['dependencies']),
    )
    .filter((entry) => getTracedString(entry, ['name'])?.value === name)
  const lockVersion = getTracedString(entries[index], ['version'])
  const requiredVersion = getTracedString(dependency, ['version'])
  // An exact version is decided in Chart.yaml. The lock file only repeats it.
  if (lockVersion?.value === requiredVersion?.value) return requiredVersion
  if (!lockVersion || !requiredVersion || isAllowed(lockVersion.value, requiredVersion.value))
    return lockVersion
  repository.reportGap({
    ...requiredVersion.location,
    isAboutVcluster: true,
    reason: t`This chart needs vCluster ${requiredVersion.value}, but ${lockVersion.location.file} has ${lockVersion.value}. Helm cannot build it until you run "helm dependency update".`,
  })
  return null
}

/** For a chart without a repository, Helm copies the range into the lock file. */
const isAllowed = (version: string, range: string): boolean =>
  version === range || range === '' || satisfiesVersionConstraint(range, version)
