import { t } from '../../../i18n/index.ts'
import { isSubchartEnabled, satisfiesVersionConstraint } from '../../../core/chart/package/values.ts'
import { isVclusterChart } from '../../../import/vcluster-chart-name.ts'
import { reportExternalChartIfRelevant } from '../external-charts.ts'
import { toNormalizedPath, type Repository } from '../repository.ts'
import type { TracedCluster, WrapperInputs } from '../traced-cluster.ts'
import {
  createTracedMap,
  getPlainStringList,
  getStringOrEmpty,
  getTracedMap,
  getTracedString,
  mergeTraced,
  pickTracedEntries,
  setInTracedMap,
  toPlainJson,
  type TracedMap,
  type TracedString,
} from '../traced.ts'
import {
  findVclusterCopyVersion,
  findDependencyFolder,
  listAllDependencies,
  openRepositoryChart,
  readDependencyEntries,
  type RepositoryChart,
  requireAllowedChartDepth,
} from './repository-chart.ts'
import { type OwnChart, readWrapperInputs } from './wrapper-inputs.ts'
import type { Path } from '../../../core/text/json.ts'

// Finds vCluster among the dependencies of a Helm chart that is stored in the repository, with the version
// and the values that Helm would give it.

/** A vCluster chart that is a dependency of another chart. */
export interface VclusterDependency {
  readonly version: TracedString | null
  readonly values: TracedMap
  /** The outermost chart: its `valuesFile`, and as `key` the path of vCluster's values in that file. */
  readonly wrapperChart: NonNullable<TracedCluster['wrapperChart']>
}

/** One dependency of a chart, with what the repository tells us about it. */
interface ResolvedDependency {
  /** Its entry in the `dependencies` of the parent chart. */
  readonly declaration: TracedMap
  readonly name: string
  /** The key under which the parent chart has its values: its alias, or else its name. */
  readonly valuesKey: string
  readonly values: TracedMap
  /** Set if the dependency is a copy of vCluster's chart in this repository. */
  readonly vclusterCopyVersion: TracedString | null
  /** Set if the dependency is any other chart in this repository. */
  readonly localSubchart: RepositoryChart | null
}

/** Each chart counts as this many steps towards the limit on the work for a repository. */
const workStepsPerChart = 10

/**
 * Lists the enabled vCluster charts among the dependencies of a chart, including those of its subcharts in
 * the repository. Any other chart from outside may be reported as a gap, because we cannot see what it
 * installs.
 */
export function findVclusterDependencies(
  repository: Repository,
  chart: RepositoryChart,
  depth = 0,
): readonly VclusterDependency[] {
  requireAllowedChartDepth(chart.folder, depth)
  repository.chargeWorkBudget(workStepsPerChart)
  const valuesFile = toNormalizedPath(chart.folder, 'values.yaml')
  const readOwnInputs = (): WrapperInputs =>
    readWrapperInputs(repository, listOwnCharts(repository, chart, []))
  const describeWrapper = (key: Path): VclusterDependency['wrapperChart'] => ({
    key,
    valuesFile,
    readOwnInputs,
    usesOnlyOwnValues: chart.overrides !== undefined && !getTracedMap(chart.overrides, key)?.entries.size,
  })
  const vclusters: VclusterDependency[] = []
  const declarations = listAllDependencies(repository, chart.folder)
  for (const { declaration, occurrenceIndex } of numberOccurrences(declarations)) {
    const dependency = resolveDependency(repository, chart, declaration)
    if (!isDependencyEnabled(dependency, chart.values)) continue
    const { name, valuesKey, values, localSubchart } = dependency
    if (localSubchart && mayWrapVcluster(repository, name, localSubchart)) {
      for (const nestedVcluster of findVclusterDependencies(repository, localSubchart, depth + 1)) {
        const nestedValuesPath = nestedVcluster.wrapperChart.key
        const valuesPath = [valuesKey, ...nestedValuesPath]
        vclusters.push({ ...nestedVcluster, wrapperChart: describeWrapper(valuesPath) })
      }
    } else if (isVclusterChart(name)) {
      const lockedVersion = findLockedVersion(repository, chart.folder, declaration, occurrenceIndex)
      const version =
        lockedVersion ?? dependency.vclusterCopyVersion ?? getTracedString(declaration, ['version'])
      vclusters.push({ version, values, wrapperChart: describeWrapper([valuesKey]) })
    } else {
      const tracedName: TracedString = { kind: 'scalar', value: name, location: declaration.location }
      reportExternalChartIfRelevant(repository, tracedName, values)
    }
  }
  return vclusters
}

/** Lists a chart and its enabled subcharts in the repository, apart from vCluster. */
function listOwnCharts(repository: Repository, chart: RepositoryChart, key: Path): readonly OwnChart[] {
  const subcharts = listAllDependencies(repository, chart.folder).flatMap((declaration) => {
    const dependency = resolveDependency(repository, chart, declaration)
    const { name, localSubchart, valuesKey } = dependency
    if (!localSubchart || !mayWrapVcluster(repository, name, localSubchart)) return []
    if (!isDependencyEnabled(dependency, chart.values)) return []
    return listOwnCharts(repository, localSubchart, [...key, valuesKey])
  })
  return [{ ...chart, key }, ...subcharts]
}

/** A chart can depend on another one several times. This numbers the declarations of each name from 0. */
function numberOccurrences(declarations: readonly TracedMap[]) {
  const countsByName = new Map<string, number>()
  return declarations.map((declaration) => {
    const name = getStringOrEmpty(declaration, ['name'])
    const occurrenceIndex = countsByName.get(name) ?? 0
    countsByName.set(name, occurrenceIndex + 1)
    return { declaration, occurrenceIndex }
  })
}

function resolveDependency(
  repository: Repository,
  parentChart: RepositoryChart,
  declaration: TracedMap,
): ResolvedDependency {
  const name = getStringOrEmpty(declaration, ['name'])
  const valuesKey = getTracedString(declaration, ['alias'])?.value ?? name
  const valuesUnderKey =
    getTracedMap(parentChart.values, [valuesKey]) ?? createTracedMap(declaration.location)
  const values = inheritGlobals(valuesUnderKey, parentChart.values)
  const dependency = { declaration, name, valuesKey, values, vclusterCopyVersion: null, localSubchart: null }

  const folder = findDependencyFolder(repository, parentChart.folder, declaration)
  if (folder === null) return dependency
  const vclusterCopyVersion = findVclusterCopyVersion(repository, folder)
  if (vclusterCopyVersion) return { ...dependency, vclusterCopyVersion }
  return { ...dependency, localSubchart: openRepositoryChart(repository, folder, values) }
}

/** Helm passes the `global` values of a chart on to its dependencies, where they override their own. */
function inheritGlobals(values: TracedMap, parentValues: TracedMap): TracedMap {
  const parentGlobals = getTracedMap(parentValues, ['global'])
  if (!parentGlobals || parentGlobals.entries.size === 0) return values
  const dependencyGlobals = getTracedMap(values, ['global']) ?? createTracedMap(parentGlobals.location)
  return setInTracedMap(values, ['global'], mergeTraced(dependencyGlobals, parentGlobals))
}

/** Checks whether a dependency's `condition` and `tags` enable it. */
function isDependencyEnabled(
  { declaration, valuesKey, localSubchart }: ResolvedDependency,
  parentValues: TracedMap,
): boolean {
  // The value that decides may be a default in the subchart's own values.yaml.
  const allValues = localSubchart
    ? setInTracedMap(parentValues, [valuesKey], localSubchart.values)
    : parentValues
  const condition = getStringOrEmpty(declaration, ['condition'])
  const tags = getPlainStringList(declaration, ['tags'])
  // Only the values that can decide are converted to JSON, for speed: a chart may have a dependency and
  // values for each of many tenants.
  const decidingEntries = pickTracedEntries(allValues, ['tags', ...listTopLevelKeys(condition)])
  const decidingValues = toPlainJson(createTracedMap(allValues.location, decidingEntries))
  return isSubchartEnabled({ condition, tags }, decidingValues)
}

/** Lists `shop` and `global` for the condition `shop.enabled, global.shop`. */
function listTopLevelKeys(condition: string): readonly string[] {
  return condition.split(',').map((dottedPath) => dottedPath.trim().split('.')[0] ?? '')
}

/**
 * Any subchart may have vCluster as a dependency. The exception is one that is named like vCluster's chart
 * and has no dependencies: it counts as vCluster itself.
 */
function mayWrapVcluster(repository: Repository, name: string, subchart: RepositoryChart): boolean {
  if (!isVclusterChart(name)) return true
  return listAllDependencies(repository, subchart.folder).length > 0
}

/**
 * Returns the version of a dependency in the lock file. A version that the chart does not allow is reported
 * and left out, because the next lock file cannot have it.
 */
function findLockedVersion(
  repository: Repository,
  folder: string,
  declaration: TracedMap,
  occurrenceIndex: number,
): TracedString | null {
  const name = getStringOrEmpty(declaration, ['name'])
  const lockEntries = readDependencyEntries(repository, folder, ['Chart.lock', 'requirements.lock'])
  const entriesWithName = lockEntries.filter((lockEntry) => getStringOrEmpty(lockEntry, ['name']) === name)
  const lockedVersion = getTracedString(entriesWithName[occurrenceIndex], ['version'])
  const requiredVersion = getTracedString(declaration, ['version'])
  // If the lock file has the same text as Chart.yaml, return the entry of Chart.yaml, with its file and line.
  // That text can even be a range such as `0.30.x`, if the dependency has no Helm repository.
  const repeatsChartYaml = lockedVersion?.value === requiredVersion?.value
  if (repeatsChartYaml) return requiredVersion
  if (!lockedVersion || !requiredVersion) return lockedVersion
  if (satisfiesVersionConstraint(requiredVersion.value, lockedVersion.value)) return lockedVersion
  repository.reportGap({
    ...requiredVersion.location,
    isAboutVcluster: true,
    reason: t`This chart needs vCluster ${requiredVersion.value}, but ${lockedVersion.location.file} has ${lockedVersion.value}. Helm cannot build it until you run "helm dependency update".`,
  })
  return null
}
