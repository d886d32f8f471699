import {
  explainErrors,
  rejectUnreadable,
  type HelmRejection,
  getThoroughValidator,
} from '../catalog/validate.ts'
import { parseVersion, satisfiesVersionRange } from '../../text/go/semver.ts'
import { HelmError } from '../../text/go/helm-error.ts'
import { setOwnProperty, isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { ChartRejection } from './archive.ts'
import type { PackedChart, Dependency } from './chart.ts'

// Ports how Helm prepares the values of a chart with subcharts: it selects the enabled subcharts, merges
// ("coalesces") the user's overrides with all defaults, and validates the result against each schema.

/** Values under construction. All their maps are copies, so they may be changed. */
type MutableValues = Record<string, Json>

/** An argument for `keepNulls`. */
const alwaysKeepNulls = true

const isMap = (value: Json | undefined): value is MutableValues => isObject(value)

/** Copies all maps, so that they may be changed. Lists are never changed, so they are shared. */
function copyMaps(map: JsonObject): MutableValues {
  const copy: MutableValues = {}
  for (const key of Object.keys(map)) {
    const value = map[key] ?? null
    setOwnProperty(copy, key, isObject(value) ? copyMaps(value) : value)
  }
  return copy
}

/**
 * Adds missing defaults to `values`. A `null` removes a default, unless nulls are kept (Helm then "merges"
 * instead of "coalescing") or the default is null, too.
 */
function fillInDefaults(values: MutableValues, defaults: JsonObject, keepNulls: boolean): MutableValues {
  for (const key of Object.keys(defaults)) {
    const defaultValue = defaults[key] ?? null
    const value = values[key]
    if (!Object.hasOwn(values, key)) setOwnProperty(values, key, defaultValue)
    else if (value === null && !keepNulls && defaultValue !== null) delete values[key]
    else if (isMap(value) && isMap(defaultValue)) fillInDefaults(value, defaultValue, keepNulls)
  }
  return values
}

/** Merges the overrides with the defaults of a chart and its subcharts. The values of an outer chart win. */
function coalesce(chart: PackedChart, overrides: JsonObject, keepNulls = false): MutableValues {
  return coalesceInPlace(chart, copyMaps(overrides), keepNulls)
}

/**
 * Unlike in `fillInDefaults`, a null at the top level also removes a default that is null. Nulls in the
 * section of a subchart are kept until that subchart is merged.
 */
function coalesceInPlace(chart: PackedChart, values: MutableValues, keepNulls: boolean): MutableValues {
  const defaults = copyMaps(chart.values)
  for (const key of Object.keys(defaults)) {
    const defaultValue = defaults[key] ?? null
    const value = values[key]
    if (!Object.hasOwn(values, key)) setOwnProperty(values, key, defaultValue)
    else if (value === null && !keepNulls) delete values[key]
    else if (isMap(value) && isMap(defaultValue))
      fillInDefaults(value, defaultValue, keepNulls || chart.subcharts.some(({ name }) => name === key))
  }
  for (const subchart of chart.subcharts) {
    const { name } = subchart
    if (!Object.hasOwn(values, name)) setOwnProperty(values, name, {})
    const subchartValues = values[name]
    if (!isMap(subchartValues)) throw new ChartRejection(`type mismatch on ${name}`)
    passGlobals(values, subchartValues)
    coalesceInPlace(subchart, subchartValues, keepNulls)
  }
  return values
}

/** Merges `global` of the outer chart into that of the subchart; the outer one wins. */
function passGlobals(parentValues: MutableValues, subchartValues: MutableValues): void {
  const parentGlobals = Object.hasOwn(parentValues, 'global') ? parentValues['global'] : {}
  const subchartGlobals = Object.hasOwn(subchartValues, 'global') ? subchartValues['global'] : {}
  if (!isMap(parentGlobals) || !isMap(subchartGlobals)) return
  for (const key of Object.keys(parentGlobals)) {
    const value = parentGlobals[key] ?? null
    const subchartValue = subchartGlobals[key]
    // Two maps are merged. If only one of the two values is a map, the subchart keeps its value.
    if (!isMap(value)) {
      if (!isMap(subchartValue)) setOwnProperty(subchartGlobals, key, value)
    } else if (!Object.hasOwn(subchartGlobals, key)) setOwnProperty(subchartGlobals, key, { ...value })
    else if (isMap(subchartValue))
      setOwnProperty(subchartGlobals, key, fillInDefaults({ ...value }, subchartValue, alwaysKeepNulls))
  }
  subchartValues['global'] = subchartGlobals
}

/** Checks whether a version satisfies a constraint; false if either is invalid. */
export function satisfiesVersionConstraint(constraint: string, version: string): boolean {
  try {
    return satisfiesVersionRange(constraint, parseVersion(version))
  } catch (error) {
    if (error instanceof HelmError) return false
    throw error
  }
}

/** A chart with the selected subcharts and its complete values. */
export interface ResolvedChart {
  readonly chart: PackedChart
  readonly values: JsonObject
}

/** Selects the subcharts that the overrides enable, and adds all defaults. */
export function resolveChartValues(chart: PackedChart, overrides: JsonObject): ResolvedChart {
  const resolvedChart = resolveDependencies(chart, overrides)
  return { chart: resolvedChart, values: coalesce(resolvedChart, overrides) }
}

/**
 * Returns the chart with its enabled subcharts, under the names that the values use, and with the values that
 * it imports from them.
 */
function resolveDependencies(chart: PackedChart, overrides: JsonObject): PackedChart {
  const missingDependencies = (chart.requirements ?? []).filter(
    (dependency) => !chart.subcharts.some(({ name }) => name === dependency.name),
  )
  if (missingDependencies.length > 0)
    throw new ChartRejection(
      `found in Chart.yaml, but missing in charts/ directory: ${missingDependencies.map(({ name }) => name).join(', ')}`,
    )
  const noPathPrefix = ''
  return importValues(chooseSubcharts(chart, overrides, noPathPrefix))
}

const getEffectiveName = ({ alias, name }: Dependency): string => alias || name

const matchesDependency = (subchart: PackedChart, dependency: Dependency): boolean =>
  subchart.name === dependency.name && satisfiesVersionConstraint(dependency.version, subchart.version)

/**
 * Applies the aliases and removes the disabled subcharts, at every depth. `path` leads to this chart's
 * values: `outer.inner.`.
 */
function chooseSubcharts(chart: PackedChart, overrides: JsonObject, path: string): PackedChart {
  const { requirements, subcharts } = chart
  if (!requirements) return chart
  const listedSubcharts = requirements.flatMap((dependency) => {
    const match = subcharts.find((subchart) => matchesDependency(subchart, dependency))
    return match
      ? [
          {
            ...match,
            name: getEffectiveName(dependency),
            metadata: { ...match.metadata, Name: getEffectiveName(dependency) },
          },
        ]
      : []
  })
  const unlistedSubcharts = subcharts.filter(
    (subchart) => !requirements.some((dependency) => matchesDependency(subchart, dependency)),
  )
  const fullChart = { ...chart, subcharts: [...unlistedSubcharts, ...listedSubcharts] }
  const values = coalesce(fullChart, overrides)
  const disabledNames = new Set(
    requirements.filter((dependency) => !isSubchartEnabled(dependency, values, path)).map(getEffectiveName),
  )
  return {
    ...fullChart,
    requirements: requirements.filter((dependency) => !disabledNames.has(getEffectiveName(dependency))),
    subcharts: fullChart.subcharts
      .filter(({ name }) => !disabledNames.has(name))
      .map((subchart) => chooseSubcharts(subchart, values, `${path}${subchart.name}.`)),
  }
}

/**
 * Checks whether a subchart is enabled. The first condition with a boolean value decides; without one, the
 * subchart is enabled if a tag is on or none is off.
 */
export function isSubchartEnabled(
  { condition, tags }: Pick<Dependency, 'condition' | 'tags'>,
  values: JsonObject,
  path: string,
): boolean {
  for (const conditionPath of condition.split(',').map((part) => part.trim())) {
    const value = conditionPath === '' ? undefined : readDottedPath(values, `${path}${conditionPath}`)
    if (typeof value === 'boolean') return value
  }
  const tagValues = values['tags']
  const states = isObject(tagValues) ? tags.map((tag) => tagValues[tag]) : []
  return states.includes(true) || !states.includes(false)
}

const readDottedPath = (values: JsonObject, path: string): Json | undefined =>
  path.split('.').reduce<Json | undefined>((node, key) => (isObject(node) ? node[key] : undefined), values)

/** Adds the values that a chart imports from its subcharts; its own win. */
function importValues(chart: PackedChart): PackedChart {
  const { requirements } = chart
  const chartWithImports = { ...chart, subcharts: chart.subcharts.map(importValues) }
  if (!requirements) return chartWithImports
  const values = coalesce(chartWithImports, {}, alwaysKeepNulls)
  const importedValues: Record<string, Json> = {}
  for (const dependency of requirements)
    for (const item of dependency.importValues) {
      const { child, parent } = typeof item === 'string' ? { child: `exports.${item}`, parent: '.' } : item
      const childValues = readDottedPath(values, `${getEffectiveName(dependency)}.${child}`)
      if (isObject(childValues))
        fillInDefaults(importedValues, nestValues(parent, copyMaps(childValues)), alwaysKeepNulls)
    }
  return { ...chartWithImports, values: fillInDefaults(values, importedValues, alwaysKeepNulls) }
}

/** Nests a map below a dotted path; `.` is the top level. */
function nestValues(path: string, map: JsonObject): JsonObject {
  if (path === '.') return map
  return path.split('.').reduceRight<JsonObject>((inner, key) => ({ [key]: inner }), map)
}

/** Lists the violations of one schema, and prefixes their paths with `path`. */
function validateSchema(schema: JsonObject, values: JsonObject, path: Path): HelmRejection[] {
  return explainErrors(schema, values, getThoroughValidator(schema).validate(values)).map((rejection) => ({
    ...rejection,
    path: [...path, ...(rejection.path ?? [])],
  }))
}

/** Lists the violations of the schemas of a chart and its subcharts. */
export function validateWithSubcharts(chart: PackedChart, values: JsonObject): HelmRejection[] {
  const unreadable = rejectUnreadable(values)
  return unreadable ? [unreadable] : validateRecursively(chart, values, [])
}

function validateRecursively(
  { schema, subcharts }: PackedChart,
  values: JsonObject,
  path: Path,
): HelmRejection[] {
  const chartRejections = schema ? validateSchema(schema, values, path) : []
  return subcharts.reduce((rejections, subchart) => {
    const subchartValues = values[subchart.name]
    return isObject(subchartValues)
      ? [...rejections, ...validateRecursively(subchart, subchartValues, [...path, subchart.name])]
      : rejections
  }, chartRejections)
}
