import type { Catalog } from '../catalog/catalog.ts'
import {
  formatWildcardPath,
  getChildSchemaNode,
  getRootSchemaNode,
  type ChartSchemaNode,
} from '../catalog/schema.ts'
import { isObject, type Json, type JsonObject, asMap } from '../../text/json.ts'
import type { PackedChart } from './chart.ts'
import { resolveChartValues } from './values.ts'
import { listChartSettings } from '../catalog/list-settings.ts'

// Builds a catalog (defaults, schema and flags of the settings) for a chart package that the user supplied.

/**
 * Finds the settings that need a licence, are deprecated, or are rejected.
 * @param templates the texts of the chart's templates
 */
const findFlaggedSettings = (
  catalog: Catalog,
  templates: readonly string[],
): Pick<Catalog, 'pro' | 'deprecated' | 'rejected'> => ({
  pro: findFlaggedPaths(catalog, isPro).map((path) =>
    path === hostPathMapperPath ? `${hostPathMapperPath}.central` : path,
  ),
  deprecated: findFlaggedPaths(catalog, isDeprecated),
  rejected: findRejectedPaths(catalog, templates),
})

/**
 * The charts flag this whole section, but only its central mapper needs a licence. Source: vcluster-docs
 * manage/logging.mdx.
 */
const hostPathMapperPath = 'controlPlane.hostPathMapper'

/** Most charts mark Pro settings; for one section, only the description says so. */
const isPro = ({ pro, description }: JsonObject): boolean =>
  pro === true || (typeof description === 'string' && description.includes('for Pro clusters'))

/** Charts mention deprecation only in descriptions. */
const deprecationPhrase = /\bdeprecated\b|\bdo not use (?:this|that) option\b/i

const isDeprecated = ({ deprecated, description }: JsonObject): boolean =>
  deprecated === true || (typeof description === 'string' && deprecationPhrase.test(description))

/** Finds the settings at and below each path that a template reports as removed with `fail`. */
function findRejectedPaths(catalog: Catalog, templates: readonly string[]): string[] {
  const removedPaths = templates.flatMap((text) =>
    [...text.matchAll(/fail "([\w.]+) was removed in /g)].map((match) => match[1] ?? ''),
  )
  return listChartSettings(catalog)
    .map(({ path }) => formatWildcardPath(path))
    .filter((path) =>
      removedPaths.some((removedPath) => path === removedPath || path.startsWith(`${removedPath}.`)),
    )
}

/** The charts' schemas are about 10 levels deep; a recursive reference would never end. */
const maxSchemaDepth = 25

/**
 * Finds the topmost paths whose schema entry has a flag, in schema order. The flag also applies to everything
 * below them.
 */
function findFlaggedPaths(
  catalog: Catalog,
  hasFlag: (entry: JsonObject) => boolean,
  node = getRootSchemaNode(catalog),
): string[] {
  if (node.wildcardPath.length >= maxSchemaDepth) return []
  return listChildSchemas(node).flatMap(([segment, entry]) => {
    const child = getChildSchemaNode(catalog, node, segment)
    if (!child) return []
    return isObject(entry) && hasFlag(entry)
      ? [formatWildcardPath(child.wildcardPath)]
      : findFlaggedPaths(catalog, hasFlag, child)
  })
}

function listChildSchemas({
  schema,
}: ChartSchemaNode): readonly (readonly [segment: string, entry: Json | undefined])[] {
  const { properties, items, additionalProperties } = schema
  if (isObject(properties)) return Object.entries(properties)
  if (schema['type'] === 'array') return [['[]', items]]
  return isObject(additionalProperties) ? [['*', additionalProperties]] : []
}

/**
 * Builds the catalog in the same form as those of built-in versions, so that search, types, defaults and
 * comparison work unchanged. Its schema keeps the descriptions, because they come from the user's own file.
 * @param release the facts that the package does not contain
 */
export function buildPackageCatalog(
  chart: PackedChart,
  release: Pick<Catalog, 'minor' | 'kubernetesVersionSupport'>,
): Catalog {
  const rootPointer = '#'
  const schema = buildCombinedSchema(chart, rootPointer)
  const defaults = resolveChartValues(chart, {}).values
  const baseCatalog = { ...release, chartVersion: chart.version, defaults, schema, pro: [], deprecated: [] }
  const templates = chart.templates.map(({ text }) => text)
  return { ...baseCatalog, ...findFlaggedSettings({ ...baseCatalog, rejected: [] }, templates) }
}

/**
 * Combines a chart's schema, or one inferred from its defaults, with those of its subcharts. `pointer` is its
 * location in the result: `#` for the root, `#/properties/vcluster` for a subchart.
 */
function buildCombinedSchema(chart: PackedChart, pointer: string): JsonObject {
  const chartSchema = relocateReferences(chart.schema ?? inferSchema(chart.values), pointer) as JsonObject
  if (chart.subcharts.length === 0) return chartSchema
  const subcharts = chart.subcharts.map((subchart) => [
    subchart.name,
    buildCombinedSchema(subchart, `${pointer}/properties/${subchart.name}`),
  ])
  return {
    ...chartSchema,
    properties: { ...asMap(chartSchema['properties']), ...Object.fromEntries(subcharts) },
  }
}

/** Adjusts the references of a schema to its new location. */
function relocateReferences(node: Json, pointer: string): Json {
  if (pointer === '#') return node
  if (Array.isArray(node)) return (node as readonly Json[]).map((item) => relocateReferences(item, pointer))
  if (!isObject(node)) return node
  return Object.fromEntries(
    Object.entries(node).map(([key, value]) => [
      key,
      key === '$ref' && typeof value === 'string'
        ? value.replace(/^#/, pointer)
        : relocateReferences(value, pointer),
    ]),
  )
}

/**
 * Infers the schema of a chart without one from its default values. Every map allows further keys, and a null
 * allows any type.
 */
function inferSchema(value: Json): JsonObject {
  if (Array.isArray(value)) {
    const [first] = value as readonly Json[]
    return first === undefined ? { type: 'array' } : { type: 'array', items: inferSchema(first) }
  }
  if (!isObject(value)) return value === null ? {} : { type: typeof value }
  const properties = Object.entries(value).map(([key, item]) => [key, inferSchema(item)])
  return { type: 'object', properties: Object.fromEntries(properties) }
}
