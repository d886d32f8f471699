import type { Catalog } from '../catalog/catalog.ts'
import { listFields } from '../catalog/lifetimes.ts'
import { genericText, placeBelow, rootPlace, type SchemaPlace } from '../catalog/schema.ts'
import { isObject, type Json, type JsonObject, asMap } from '../../text/json.ts'
import type { PackedChart } from './chart.ts'
import { resolve } from './values.ts'

/**
 * The marks of a chart's settings: needs a licence, deprecated, rejected. `catalog.schema` contains the chart's own descriptions;
 * `templates` are the texts of its templates.
 */
const marksOf = (
  catalog: Catalog,
  templates: readonly string[],
): Pick<Catalog, 'pro' | 'deprecated' | 'rejected'> => ({
  pro: markedPaths(catalog, isPro).map((path) => (path === mapper ? `${mapper}.central` : path)),
  deprecated: markedPaths(catalog, isDeprecated),
  rejected: rejectedPaths(catalog, templates),
})

/** The charts mark all of it, but only the central mapper needs a licence. Source: vcluster-docs manage/logging.mdx. */
const mapper = 'controlPlane.hostPathMapper'

/** Most charts mark Pro settings; for one section, only the description says so. */
const isPro = ({ pro, description }: JsonObject): boolean =>
  pro === true || (typeof description === 'string' && description.includes('for Pro clusters'))

/** Charts say this only in descriptions. */
const advice = /\bdeprecated\b|\bdo not use (?:this|that) option\b/i

const isDeprecated = ({ deprecated, description }: JsonObject): boolean =>
  deprecated === true || (typeof description === 'string' && advice.test(description))

/** The settings at and below each path that a template reports as removed, in a `fail`. */
function rejectedPaths(catalog: Catalog, templates: readonly string[]): string[] {
  const removed = templates.flatMap((text) =>
    [...text.matchAll(/fail "([\w.]+) was removed in /g)].map((match) => match[1] ?? ''),
  )
  return listFields(catalog)
    .map(({ path }) => genericText(path))
    .filter((path) => removed.some((top) => path === top || path.startsWith(`${top}.`)))
}

/** The charts' schemas are about 10 levels deep; a recursive reference would never end. */
const maxSteps = 25

/** The topmost paths whose own schema entry has a mark, in schema order. It also applies to everything below them. */
function markedPaths(
  catalog: Catalog,
  has: (entry: JsonObject) => boolean,
  place = rootPlace(catalog),
): string[] {
  if (place.generic.length >= maxSteps) return []
  return entries(place).flatMap(([segment, entry]) => {
    const next = placeBelow(catalog, place, segment)
    if (!next) return []
    return isObject(entry) && has(entry) ? [genericText(next.generic)] : markedPaths(catalog, has, next)
  })
}

function entries({ schema }: SchemaPlace): readonly (readonly [segment: string, entry: Json | undefined])[] {
  const { properties, items, additionalProperties } = schema
  if (isObject(properties)) return Object.entries(properties)
  if (schema['type'] === 'array') return [['[]', items]]
  return isObject(additionalProperties) ? [['*', additionalProperties]] : []
}

/**
 * The facts of a chart from a package, in the same form as those of built-in versions, so that search, types, defaults and comparison work
 * unchanged. Its schema keeps the descriptions, because they come from the user's own file. `release`: facts that the package does not
 * contain.
 */
export function catalogOf(
  chart: PackedChart,
  release: Pick<Catalog, 'minor' | 'kubernetesVersionSupport'>,
): Catalog {
  const schema = schemaOf(chart, '#')
  const defaults = resolve(chart, {}).values
  const bare = { ...release, chartVersion: chart.version, defaults, schema, pro: [], deprecated: [] }
  const templates = chart.templates.map(({ text }) => text)
  return { ...bare, ...marksOf({ ...bare, rejected: [] }, templates) }
}

/** A chart's schema, or one inferred from its defaults, combined with those of its subcharts. `pointer`: its location in the result. */
function schemaOf(chart: PackedChart, pointer: string): JsonObject {
  const own = moved(chart.schema ?? inferSchema(chart.values), pointer) as JsonObject
  if (chart.subcharts.length === 0) return own
  const subcharts = chart.subcharts.map((subchart) => [
    subchart.name,
    schemaOf(subchart, `${pointer}/properties/${subchart.name}`),
  ])
  return { ...own, properties: { ...asMap(own['properties']), ...Object.fromEntries(subcharts) } }
}

/** Adjusts the references of a schema to its new location. */
function moved(node: Json, pointer: string): Json {
  if (pointer === '#') return node
  if (Array.isArray(node)) return (node as readonly Json[]).map((item) => moved(item, pointer))
  if (!isObject(node)) return node
  return Object.fromEntries(
    Object.entries(node).map(([key, value]) => [
      key,
      key === '$ref' && typeof value === 'string' ? value.replace(/^#/, pointer) : moved(value, pointer),
    ]),
  )
}

/** Infers the schema of a chart without one from its default values. Every map allows further keys, and a null allows any type. */
function inferSchema(value: Json): JsonObject {
  if (Array.isArray(value)) {
    const [first] = value as readonly Json[]
    return first === undefined ? { type: 'array' } : { type: 'array', items: inferSchema(first) }
  }
  if (!isObject(value)) return value === null ? {} : { type: typeof value }
  const properties = Object.entries(value).map(([key, item]) => [key, inferSchema(item)])
  return { type: 'object', properties: Object.fromEntries(properties) }
}
