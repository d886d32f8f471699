import { t } from '../../../i18n/index.ts'
import { encodeUtf8 } from '../../../core/text/go/encodings.ts'
import { isVclusterChart } from '../../../core/exchange/import/releases.ts'
import { type Dependency, type PackedChart, readChart } from '../../../core/chart/package/chart.ts'
import { isEnabled, fits } from '../../../core/chart/package/values.ts'
import { onceFor } from '../../../core/text/once-for.ts'
import { reportOtherChart } from '../other-charts.ts'
import { filesBelowFolder, joinPath, type Repository } from '../read-folder.ts'
import {
  entriesIn,
  getTraced,
  isTracedMap,
  itemsIn,
  mapIn,
  mergeTraced,
  plainJson,
  setInMap,
  stringIn,
  textIn,
  textsIn,
  tracedMap,
  type TracedMap,
  tracedObject,
  type TracedText,
  traceJson,
} from '../traced.ts'
import { NotEvaluated } from './not-evaluated.ts'

/** A chart in the repository, with the values that it is installed with. */
export interface RepositoryChart {
  readonly folder: string
  /** The chart's values.yaml, merged with the values of whatever installs it. */
  readonly values: TracedMap
}

/** A vCluster chart that is a dependency of another chart. */
export interface ContainedCluster {
  readonly version: TracedText | null
  readonly values: TracedMap
}

/** The limit for nested charts. Real charts are never this deep, so reaching it means that charts contain each other. */
const deepest = 10

export const isChartFolder = ({ files }: Repository, folder: string): boolean =>
  files.has(joinPath(folder, 'Chart.yaml'))

/** Opens the chart in `folder`. The given `values` override its values.yaml. */
export function openRepositoryChart(
  repository: Repository,
  folder: string,
  values: TracedMap,
): RepositoryChart {
  return { folder, values: withFilesBelow(values, [joinPath(folder, 'values.yaml')], repository) }
}

/** Merges `values` over the values in `files`. Later files override earlier ones. */
export function withFilesBelow(
  values: TracedMap,
  files: readonly string[],
  repository: Repository,
): TracedMap {
  const below = files.flatMap((file) => repository.documents(file)).filter(isTracedMap)
  return [...below, values].reduce(mergeTraced, tracedMap(values.at))
}

/** The vCluster charts among the dependencies of a chart, also of those in other folders. */
export function containedClusters(
  { folder, values }: RepositoryChart,
  repository: Repository,
  depth = 0,
): readonly ContainedCluster[] {
  if (depth > deepest) throw new NotEvaluated(t`The chart ${folder} contains itself.`)
  repository.spend(10)
  const seen = new Map<string, number>()
  return dependenciesIn(repository, folder).flatMap((dependency) => {
    const name = stringIn(dependency, ['name'])
    const count = seen.get(name) ?? 0
    seen.set(name, count + 1)
    const key = textIn(dependency, ['alias'])?.value ?? name
    const below = withGlobals(mapIn(values, [key]) ?? tracedMap(dependency.at), mapIn(values, ['global']))
    const local = localFolder(repository, folder, dependency)
    const copied = local === null ? null : copiedVersion(repository, local)
    const inner = local === null || copied ? null : openRepositoryChart(repository, local, below)
    if (!isOn(dependency, inner ? setInMap(values, [key], inner.values) : values)) return []
    if (inner && (!isVclusterChart(name) || dependenciesIn(repository, inner.folder).length > 0))
      return containedClusters(inner, repository, depth + 1)
    if (isVclusterChart(name)) {
      const locked = lockedVersion(repository, folder, dependency, count)
      return [{ version: locked ?? copied ?? textIn(dependency, ['version']), values: below }]
    }
    reportOtherChart(repository, { kind: 'scalar', value: name, at: dependency.at }, below)
    return []
  })
}

/**
 * Whether a dependency's `condition` and `tags` enable it. Only the values that they name are converted to JSON, for speed: a chart may
 * have a dependency and values for each of many tenants.
 */
function isOn(dependency: TracedMap, values: TracedMap): boolean {
  const conditions = conditionsOf(dependency)
  const keys = ['tags', ...conditions.condition.split(',').map((path) => path.trim().split('.')[0] ?? '')]
  return isEnabled(conditions, plainJson(tracedMap(values.at, entriesIn(values, keys))), '')
}

/** The declared dependencies, and the charts in `charts`, which Helm installs even if they are not declared. */
function dependenciesIn(repository: Repository, folder: string): readonly TracedMap[] {
  const declared = declaredIn(repository, folder)
  const names = new Set(declared.map((entry) => textIn(entry, ['name'])?.value))
  const others = repository.entries(joinPath(folder, 'charts')).flatMap((entry) => {
    const name = entry.endsWith('/') ? textIn(repository.documents(`${entry}Chart.yaml`)[0], ['name']) : null
    if (!name || names.has(name.value)) return []
    const address = traceJson(`file://charts/${entry.split('/').at(-2)}`, name.at)
    return [tracedObject(name.at, { name, repository: address })]
  })
  return [...declared, ...others]
}

/** Charts of Helm 2 have their dependencies in a separate file. */
const declaredIn = (repository: Repository, folder: string): readonly TracedMap[] =>
  ['Chart.yaml', 'requirements.yaml']
    .flatMap((file) => itemsIn(repository.documents(joinPath(folder, file))[0], ['dependencies']))
    .filter(isTracedMap)

const conditionsOf = (dependency: TracedMap): Pick<Dependency, 'condition' | 'tags'> => ({
  condition: stringIn(dependency, ['condition']),
  tags: textsIn(dependency, ['tags']),
})

const withGlobals = (values: TracedMap, globals: TracedMap | null): TracedMap =>
  globals && globals.entries.size > 0
    ? setInMap(values, ['global'], mergeTraced(mapIn(values, ['global']) ?? tracedMap(globals.at), globals))
    : values

/** The folder of a dependency in the same repository; null if it is elsewhere. */
function localFolder(repository: Repository, folder: string, dependency: TracedMap): string | null {
  const name = stringIn(dependency, ['name'])
  const address = stringIn(dependency, ['repository'])
  const path = address.startsWith('file://')
    ? joinPath(folder, address.slice(7))
    : joinPath(folder, 'charts', name)
  return isChartFolder(repository, path) ? path : null
}

/** The folders of charts in the same repository that a chart contains. */
export const localCharts = (repository: Repository, folder: string): readonly string[] =>
  dependenciesIn(repository, folder).flatMap((entry) => localFolder(repository, folder, entry) ?? [])

/** The version of the chart in `folder` if it is a copy of the published vCluster chart; otherwise null. */
export function copiedVersion(repository: Repository, folder: string): TracedText | null {
  const [head] = repository.documents(joinPath(folder, 'Chart.yaml'))
  if (!isVclusterChart(stringIn(head, ['name']))) return null
  const [values] = repository.documents(joinPath(folder, 'values.yaml'))
  const has = (key: string): boolean => getTraced(values, [key]) !== undefined
  const isCopy =
    (has('controlPlane') || (has('syncer') && has('rbac'))) && declaredIn(repository, folder).length === 0
  return isCopy ? textIn(head, ['version']) : null
}

/** The chart as Helm reads it, with the subcharts that are in the repository. */
export function packedChart(repository: Repository, folder: string): PackedChart {
  const chart = readChart(filesOfChart(repository, folder, 0))
  const isThere = ({ name }: Dependency): boolean =>
    chart.subcharts.some((subchart) => subchart.name === name)
  return { ...chart, requirements: chart.requirements?.filter(isThere) ?? null }
}

/** The files of a chart after `helm dependency build`, which copies charts from other folders into it. */
function filesOfChart(
  repository: Repository,
  folder: string,
  depth: number,
): Parameters<typeof readChart>[0] {
  if (depth > deepest) throw new NotEvaluated(t`The chart ${folder} contains itself.`)
  const start = folder === '' ? 0 : folder.length + 1
  const own = filesBelowFolder(repository, folder).map((path) => ({
    name: path.slice(start),
    data: encodeUtf8(repository.files.get(path) ?? ''),
  }))
  repository.spend(own.length)
  const copied = [...new Set(localCharts(repository, folder))]
    .filter((local) => !local.startsWith(`${joinPath(folder, 'charts')}/`))
    .flatMap((local, index) =>
      filesOfChart(repository, local, depth + 1).map(({ name, data }) => ({
        name: `charts/${index}/${name}`,
        data,
      })),
    )
  return [...own, ...copied]
}

/** Kinds that can install a virtual cluster. */
const installers = /\bkind:\s*["']?(?:Application|ApplicationSet|HelmRelease|Kustomization)\b/

const installersByChart = onceFor(() => new Map<string, boolean>())

/** Whether the templates of a chart or its subcharts can install virtual clusters. Other charts need not be rendered. */
export function hasInstallers(repository: Repository, folder: string): boolean {
  const charts = installersByChart(repository)
  if (!charts.has(folder)) {
    // A provisional answer, which stops the recursion if charts contain each other.
    charts.set(folder, false)
    const templates = filesBelowFolder(repository, joinPath(folder, 'templates'))
    charts.set(
      folder,
      copiedVersion(repository, folder) === null &&
        (templates.some((path) => installers.test(repository.files.get(path) ?? '')) ||
          localCharts(repository, folder).some((local) => hasInstallers(repository, local))),
    )
  }
  return charts.get(folder) === true
}

/**
 * The exact version of a dependency in the lock file. A version that the chart does not allow is reported and left out, because the next
 * lock file cannot have it.
 * @param index which occurrence of this dependency, from 0: a chart can depend on another one several times
 */
function lockedVersion(
  repository: Repository,
  folder: string,
  dependency: TracedMap,
  index: number,
): TracedText | null {
  const name = textIn(dependency, ['name'])?.value
  const entries = ['Chart.lock', 'requirements.lock']
    .flatMap((file) => itemsIn(repository.documents(joinPath(folder, file))[0], ['dependencies']))
    .filter((entry) => textIn(entry, ['name'])?.value === name)
  const locked = textIn(entries[index], ['version'])
  const wanted = textIn(dependency, ['version'])
  // An exact version is decided in Chart.yaml. The lock file only repeats it.
  if (locked?.value === wanted?.value) return wanted
  if (!locked || !wanted || isAllowed(locked.value, wanted.value)) return locked
  repository.report({
    ...wanted.at,
    isAboutVcluster: true,
    reason: t`This chart needs vCluster ${wanted.value}, but ${locked.at.file} has ${locked.value}. Helm cannot build it until you run "helm dependency update".`,
  })
  return null
}

/** For a chart without a repository, Helm copies the range into the lock file. */
const isAllowed = (version: string, range: string): boolean =>
  version === range || range === '' || fits(range, version)
