import {
  explainErrors,
  rejectUnreadable,
  type HelmRejection,
  thoroughValidator,
} from '../catalog/validate.ts'
import { parseVersion, satisfies } from '../../text/go/semver.ts'
import { TemplateError } from '../../text/go/template-error.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { put } from '../../text/values/tree.ts'
import { ChartRejection } from './archive.ts'
import type { PackedChart, Dependency } from './chart.ts'

/** Values under construction; the function that starts them owns all of their maps. */
type Values = Record<string, Json>

const isMap = (value: Json | undefined): value is Values => isObject(value)

/** A copy whose maps may be changed. Lists are never changed, so they are shared. */
function copyMaps(map: JsonObject): Values {
  const copy: Values = {}
  for (const key of Object.keys(map)) {
    const value = map[key] ?? null
    put(copy, key, isObject(value) ? copyMaps(value) : value)
  }
  return copy
}

/**
 * Adds missing defaults to `values`. A `null` removes a default, unless nulls are kept (Helm then "merges" instead of "coalescing") or the
 * default is null, too.
 */
function fill(values: Values, defaults: JsonObject, keepNulls: boolean): Values {
  for (const key of Object.keys(defaults)) {
    const defaultValue = defaults[key] ?? null
    const value = values[key]
    if (!Object.hasOwn(values, key)) put(values, key, defaultValue)
    else if (value === null && !keepNulls && defaultValue !== null) delete values[key]
    else if (isMap(value) && isMap(defaultValue)) fill(value, defaultValue, keepNulls)
  }
  return values
}

/** The values of a chart and its subcharts with their defaults; values of an outer chart win. */
function coalesce(chart: PackedChart, overrides: JsonObject, keepNulls = false): Values {
  return coalesceInto(chart, copyMaps(overrides), keepNulls)
}

function coalesceInto(chart: PackedChart, values: Values, keepNulls: boolean): Values {
  const defaults = copyMaps(chart.values)
  for (const key of Object.keys(defaults)) {
    const defaultValue = defaults[key] ?? null
    const value = values[key]
    if (!Object.hasOwn(values, key)) put(values, key, defaultValue)
    else if (value === null && !keepNulls) delete values[key]
    else if (isMap(value) && isMap(defaultValue))
      fill(value, defaultValue, keepNulls || chart.subcharts.some(({ name }) => name === key))
  }
  for (const subchart of chart.subcharts) {
    const { name } = subchart
    if (!Object.hasOwn(values, name)) put(values, name, {})
    const own = values[name]
    if (!isMap(own)) throw new ChartRejection(`type mismatch on ${name}`)
    passGlobals(values, own)
    coalesceInto(subchart, own, keepNulls)
  }
  return values
}

/** Merges `global` of the outer chart into that of the subchart; the outer one wins. */
function passGlobals(outer: Values, inner: Values): void {
  const from = Object.hasOwn(outer, 'global') ? outer['global'] : {}
  const to = Object.hasOwn(inner, 'global') ? inner['global'] : {}
  if (!isMap(from) || !isMap(to)) return
  for (const key of Object.keys(from)) {
    const value = from[key] ?? null
    const below = to[key]
    if (!isMap(value)) {
      if (!isMap(below)) put(to, key, value)
    } else if (!Object.hasOwn(to, key)) put(to, key, { ...value })
    else if (isMap(below)) put(to, key, fill({ ...value }, below, true))
  }
  inner['global'] = to
}

/** Whether a version satisfies a constraint; false if either is invalid. */
export function fits(constraint: string, version: string): boolean {
  try {
    return satisfies(constraint, parseVersion(version))
  } catch (error) {
    if (error instanceof TemplateError) return false
    throw error
  }
}

/** A chart with the selected subcharts and its complete values. */
export interface Resolved {
  readonly chart: PackedChart
  readonly values: JsonObject
}

/** Selects the subcharts that the overrides enable, and adds all defaults. */
export function resolve(chart: PackedChart, overrides: JsonObject): Resolved {
  const chosen = resolveDependencies(chart, overrides)
  return { chart: chosen, values: coalesce(chosen, overrides) }
}

/** The chart with its enabled subcharts, under the names that the values use, and with the values that it imports from them. */
function resolveDependencies(chart: PackedChart, overrides: JsonObject): PackedChart {
  const missing = (chart.requirements ?? []).filter(
    (wanted) => !chart.subcharts.some(({ name }) => name === wanted.name),
  )
  if (missing.length > 0)
    throw new ChartRejection(
      `found in Chart.yaml, but missing in charts/ directory: ${missing.map(({ name }) => name).join(', ')}`,
    )
  return importValues(chooseSubcharts(chart, overrides, ''))
}

const nameOf = ({ alias, name }: Dependency): string => alias || name

const isFor = (subchart: PackedChart, wanted: Dependency): boolean =>
  subchart.name === wanted.name && fits(wanted.version, subchart.version)

function chooseSubcharts(chart: PackedChart, overrides: JsonObject, path: string): PackedChart {
  const { requirements, subcharts } = chart
  if (!requirements) return chart
  const named = requirements.flatMap((wanted) => {
    const found = subcharts.find((subchart) => isFor(subchart, wanted))
    return found
      ? [{ ...found, name: nameOf(wanted), metadata: { ...found.metadata, Name: nameOf(wanted) } }]
      : []
  })
  const unlisted = subcharts.filter((subchart) => !requirements.some((wanted) => isFor(subchart, wanted)))
  const all = { ...chart, subcharts: [...unlisted, ...named] }
  const values = coalesce(all, overrides)
  const off = new Set(requirements.filter((wanted) => !isEnabled(wanted, values, path)).map(nameOf))
  return {
    ...all,
    requirements: requirements.filter((wanted) => !off.has(nameOf(wanted))),
    subcharts: all.subcharts
      .filter(({ name }) => !off.has(name))
      .map((subchart) => chooseSubcharts(subchart, values, `${path}${subchart.name}.`)),
  }
}

/** The first condition with a boolean value decides; without one, the subchart is enabled if a tag is on or none is off. */
export function isEnabled(
  { condition, tags }: Pick<Dependency, 'condition' | 'tags'>,
  values: JsonObject,
  path: string,
): boolean {
  for (const wanted of condition.split(',').map((part) => part.trim())) {
    const value = wanted === '' ? undefined : at(values, `${path}${wanted}`)
    if (typeof value === 'boolean') return value
  }
  const known = values['tags']
  const states = isObject(known) ? tags.map((tag) => known[tag]) : []
  return states.includes(true) || !states.includes(false)
}

const at = (values: JsonObject, path: string): Json | undefined =>
  path.split('.').reduce<Json | undefined>((node, key) => (isObject(node) ? node[key] : undefined), values)

/** Adds the values that a chart imports from its subcharts; its own win. */
function importValues(chart: PackedChart): PackedChart {
  const { requirements } = chart
  const inner = { ...chart, subcharts: chart.subcharts.map(importValues) }
  if (!requirements) return inner
  const values = coalesce(inner, {}, true)
  const imported: Record<string, Json> = {}
  for (const wanted of requirements)
    for (const item of wanted.importValues) {
      const { child, parent } = typeof item === 'string' ? { child: `exports.${item}`, parent: '.' } : item
      const found = at(values, `${nameOf(wanted)}.${child}`)
      if (isObject(found)) fill(imported, nested(parent, copyMaps(found)), true)
    }
  return { ...inner, values: fill(values, imported, true) }
}

/** Nests a map below a dotted path; `.` is the top level. */
function nested(path: string, map: JsonObject): JsonObject {
  if (path === '.') return map
  return path.split('.').reduceRight<JsonObject>((inner, key) => ({ [key]: inner }), map)
}

/** The violations of one schema, with paths below `path`. */
function rejectionsBelow(schema: JsonObject, values: JsonObject, path: Path): HelmRejection[] {
  return explainErrors(schema, values, thoroughValidator(schema).validate(values)).map((rejection) => ({
    ...rejection,
    path: [...path, ...(rejection.path ?? [])],
  }))
}

/** The violations of the schemas of a chart and its subcharts; empty if the values are valid. */
export function validateWithSubcharts(chart: PackedChart, values: JsonObject): HelmRejection[] {
  const unreadable = rejectUnreadable(values)
  return unreadable ? [unreadable] : validateBelow(chart, values, [])
}

function validateBelow({ schema, subcharts }: PackedChart, values: JsonObject, path: Path): HelmRejection[] {
  const own = schema ? rejectionsBelow(schema, values, path) : []
  return subcharts.reduce((all, subchart) => {
    const below = values[subchart.name]
    return isObject(below) ? [...all, ...validateBelow(subchart, below, [...path, subchart.name])] : all
  }, own)
}
