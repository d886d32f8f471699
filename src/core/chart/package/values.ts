import { parseVersion } from '../../text/go/semver.ts'
import { satisfiesVersionRange } from '../../text/go/semver-range.ts'
import { HelmError } from '../../text/go/helm-error.ts'
import { isObject, type Json, type JsonObject } from '../../text/json.ts'
import { ChartRejection } from './archive.ts'
import type { ParsedChart, ChartDependency } from './chart.ts'
import {
  addMissingValues,
  coalesceChartValues,
  copyNestedMaps,
  type MutableValues,
} from './coalesce-values.ts'

// Ports how Helm prepares the values of a chart with subcharts. It matches the subcharts with the
// dependencies in Chart.yaml, removes the disabled subcharts, imports values from the enabled ones, and adds
// all defaults.

/** A chart with only its enabled subcharts, and its effective values. */
export interface ResolvedChart {
  readonly chart: ParsedChart
  readonly values: JsonObject
}

/** In `import-values`, this path stands for the top level of the values. */
const topLevelPath = '.'

export function resolveChartValues(chart: ParsedChart, overrides: JsonObject): ResolvedChart {
  assertDependenciesExist(chart)
  const resolvedChart = addImportedValues(keepEnabledSubcharts(chart, overrides))
  return { chart: resolvedChart, values: coalesceChartValues(resolvedChart, overrides, 'remove-nulls') }
}

function assertDependenciesExist(chart: ParsedChart): void {
  const dependencyNames = (chart.dependencies ?? []).map(({ name }) => name)
  const missingNames = dependencyNames.filter(
    (name) => !chart.subcharts.some((subchart) => subchart.name === name),
  )
  if (missingNames.length === 0) return
  throw new ChartRejection(
    `found in Chart.yaml, but missing in charts/ directory: ${missingNames.join(', ')}`,
  )
}

/**
 * Renames the subcharts to their aliases and removes the disabled ones, at every depth.
 * @param outerValues the user's overrides, together with the defaults of any outer charts
 * @param pathPrefix leads to the values of this chart if it is a subchart: `outer.inner.`
 */
function keepEnabledSubcharts(chart: ParsedChart, outerValues: JsonObject, pathPrefix = ''): ParsedChart {
  const dependencies = chart.dependencies
  if (!dependencies) return chart
  const subcharts = applyAliases(chart.subcharts, dependencies)
  const values = coalesceChartValues({ ...chart, subcharts }, outerValues, 'remove-nulls')
  const disabledDependencies = dependencies.filter(
    (dependency) => !isSubchartEnabled(dependency, values, pathPrefix),
  )
  const disabledNames = new Set(disabledDependencies.map(getAliasOrName))
  const enabledSubcharts = subcharts.filter(({ name }) => !disabledNames.has(name))
  return {
    ...chart,
    dependencies: dependencies.filter((dependency) => !disabledNames.has(getAliasOrName(dependency))),
    subcharts: enabledSubcharts.map((subchart) =>
      keepEnabledSubcharts(subchart, values, `${pathPrefix}${subchart.name}.`),
    ),
  }
}

/** Returns the subcharts that no dependency matches, and then one renamed subchart for each dependency. */
function applyAliases(
  subcharts: readonly ParsedChart[],
  dependencies: readonly ChartDependency[],
): readonly ParsedChart[] {
  const listedSubcharts: ParsedChart[] = []
  for (const dependency of dependencies) {
    const subchart = subcharts.find((candidate) => matchesDependency(candidate, dependency))
    if (subchart) listedSubcharts.push(renameChart(subchart, getAliasOrName(dependency)))
  }
  const unlistedSubcharts = subcharts.filter(
    (subchart) => !dependencies.some((dependency) => matchesDependency(subchart, dependency)),
  )
  return [...unlistedSubcharts, ...listedSubcharts]
}

function renameChart(chart: ParsedChart, name: string): ParsedChart {
  return { ...chart, name, chartObject: { ...chart.chartObject, Name: name } }
}

function matchesDependency(subchart: ParsedChart, dependency: ChartDependency): boolean {
  return subchart.name === dependency.name && satisfiesVersionConstraint(dependency.version, subchart.version)
}

/**
 * Checks a version against a range from Chart.yaml, such as `>=1.2.0`. Returns false if either is invalid.
 */
export function satisfiesVersionConstraint(range: string, version: string): boolean {
  try {
    return satisfiesVersionRange(range, parseVersion(version))
  } catch (error) {
    const isInvalidText = error instanceof HelmError
    if (isInvalidText) return false
    throw error
  }
}

/**
 * Checks whether the values enable a subchart. The first path in its `condition` that has a boolean decides.
 * Without one, its tags decide.
 */
export function isSubchartEnabled(
  { condition, tags }: Pick<ChartDependency, 'condition' | 'tags'>,
  values: JsonObject,
  pathPrefix = '',
): boolean {
  const conditionPaths = condition.split(',').map((dottedPath) => dottedPath.trim())
  for (const dottedPath of conditionPaths) {
    if (dottedPath === '') continue
    const value = readDottedPath(values, pathPrefix + dottedPath)
    if (typeof value === 'boolean') return value
  }
  const switchesByTag = values['tags']
  if (!isObject(switchesByTag)) return true
  // A subchart is disabled only if one of its tags is off and none is on.
  const isAnyTagOn = tags.some((tag) => switchesByTag[tag] === true)
  const isAnyTagOff = tags.some((tag) => switchesByTag[tag] === false)
  return isAnyTagOn || !isAnyTagOff
}

/**
 * Adds to each chart's defaults what it takes from its subcharts with `import-values`. Its own values win.
 */
function addImportedValues(chart: ParsedChart): ParsedChart {
  // The subcharts come first, because a chart may import what they have imported.
  const subcharts = chart.subcharts.map(addImportedValues)
  if (!chart.dependencies) return { ...chart, subcharts }
  // A null removes a default. The nulls must stay until the final merge with the user's overrides.
  const defaults = coalesceChartValues({ ...chart, subcharts }, {}, 'keep-nulls')
  addMissingValues(defaults, collectImportedValues(chart.dependencies, defaults), 'keep-nulls')
  return { ...chart, subcharts, values: defaults }
}

/**
 * Copies each imported map from its subchart's section to its path in the parent. The first import of a key
 * wins.
 */
function collectImportedValues(dependencies: readonly ChartDependency[], defaults: JsonObject): JsonObject {
  const importedValues: MutableValues = {}
  for (const dependency of dependencies) {
    for (const entry of dependency.importValues) {
      // The short form `data` imports `exports.data` into the top level.
      const { child: sourcePath, parent: targetPath } =
        typeof entry === 'string' ? { child: `exports.${entry}`, parent: topLevelPath } : entry
      const sourceMap = readDottedPath(defaults, `${getAliasOrName(dependency)}.${sourcePath}`)
      if (!isObject(sourceMap)) continue
      addMissingValues(importedValues, nestValues(targetPath, copyNestedMaps(sourceMap)), 'keep-nulls')
    }
  }
  return importedValues
}

function getAliasOrName({ alias, name }: ChartDependency): string {
  return alias || name
}

function readDottedPath(values: JsonObject, dottedPath: string): Json | undefined {
  let node: Json | undefined = values
  for (const key of dottedPath.split('.')) {
    if (!isObject(node)) return undefined
    node = node[key]
  }
  return node
}

/** Nests a map below a dotted path: `a.b` gives `{a: {b: map}}`. */
function nestValues(dottedPath: string, map: JsonObject): JsonObject {
  if (dottedPath === topLevelPath) return map
  return dottedPath.split('.').reduceRight<JsonObject>((innerMap, key) => ({ [key]: innerMap }), map)
}
