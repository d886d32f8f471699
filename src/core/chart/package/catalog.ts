import type { Catalog } from '../catalog/catalog.ts'
import {
  formatWildcardPath,
  getChildSchemaNode,
  getRootSchemaNode,
  type ChartSchemaNode,
} from '../catalog/schema.ts'
import { isObject, type Json, type JsonObject, asMap } from '../../text/json.ts'
import type { ParsedChart } from './chart.ts'
import { resolveChartValues } from './values.ts'
import { listChartSettings } from '../catalog/list-settings.ts'

// Builds a catalog for a chart package that the user supplied: its defaults, its schema, and the lists of
// settings that need a licence, are deprecated or are rejected. In those lists, a path may have the wildcards
// `[]` for any list item and `*` for any key.

interface ChildSchema {
  /** A key, or a wildcard. */
  readonly segment: string
  readonly schema: Json | undefined
}

/** The JSON pointer to the root of a schema. */
const rootPointer = '#'

/** The charts' schemas are about 10 levels deep; a recursive reference would never end. */
const maxSchemaDepth = 25

/** Charts mention deprecation only in descriptions, with phrases such as "Do not use this option". */
const deprecationPattern = /\bdeprecated\b|\bdo not use (?:this|that) option\b/i

/** Matches the start of a call such as `fail "a.b was removed in 0.30"` or `fail "a.b has moved"`. */
const removalMessagePattern =
  /fail\s+(?:\(\w+\s+)?["`]['`]?(?:\.Values\.)?(?<removedPath>[\w.]+)['`]? (?:(?:was|is|has|has been) )?(?:removed|moved|renamed|replaced|no longer (?:supported|exists)(?! (?:with|for|when|if)))\b/g

/**
 * Builds the catalog in the same form as those of built-in versions, so that search, types, defaults and
 * comparison work unchanged. Its schema keeps the descriptions, because they come from the user's own file.
 * @param versionFacts what we know about the chart version, but the package does not contain
 */
export function buildPackageCatalog(
  chart: ParsedChart,
  versionFacts: Pick<Catalog, 'minor' | 'kubernetesVersionSupport'>,
): Catalog {
  const schema = buildCombinedSchema(chart, rootPointer)
  const defaults = resolveChartValues(chart, {}).values
  // Walking the schema needs a catalog, so the three lists start empty.
  const baseCatalog: Catalog = {
    ...versionFacts,
    chartVersion: chart.version,
    defaults,
    schema,
    pro: [],
    deprecated: [],
    rejected: [],
  }
  return {
    ...baseCatalog,
    pro: findProPaths(baseCatalog),
    deprecated: findTopmostPaths(baseCatalog, isDeprecated),
    rejected: findRejectedPaths(baseCatalog, chart),
  }
}

/**
 * The charts mark this whole section as needing a licence, but only its central mapper does. Source:
 * vcluster-docs manage/logging.mdx.
 */
const hostPathMapperPath = 'controlPlane.hostPathMapper'

/** Finds the settings that need a licence, which the charts call "Pro". */
function findProPaths(catalog: Catalog): string[] {
  const markedPaths = findTopmostPaths(catalog, isMarkedAsPro)
  return markedPaths.map((path) => (path === hostPathMapperPath ? `${hostPathMapperPath}.central` : path))
}

/** Most settings that need a licence have `pro: true`. For one section, only the description says so. */
function isMarkedAsPro({ pro, description }: JsonObject): boolean {
  return pro === true || (typeof description === 'string' && description.includes('for Pro clusters'))
}

function isDeprecated({ deprecated, description }: JsonObject): boolean {
  return deprecated === true || (typeof description === 'string' && deprecationPattern.test(description))
}

/** Finds the settings at and below each path that a template reports as removed. */
function findRejectedPaths(catalog: Catalog, chart: ParsedChart): string[] {
  const removalMessages = chart.templates.flatMap(({ text }) => [...text.matchAll(removalMessagePattern)])
  const removedPaths = removalMessages.map(({ groups }) => groups?.['removedPath'] ?? '')
  const settingPaths = listChartSettings(catalog).map(({ path }) => formatWildcardPath(path))
  return settingPaths.filter((path) =>
    removedPaths.some((removedPath) => path === removedPath || path.startsWith(`${removedPath}.`)),
  )
}

/**
 * Finds the paths whose schema passes a test, in schema order. It does not search below a path that passes.
 */
function findTopmostPaths(
  catalog: Catalog,
  isMatch: (schema: JsonObject) => boolean,
  node = getRootSchemaNode(catalog),
): string[] {
  if (node.wildcardPath.length >= maxSchemaDepth) return []
  const paths: string[] = []
  for (const { segment, schema } of listChildSchemas(node)) {
    const childNode = getChildSchemaNode(catalog, node, segment)
    if (!childNode) continue
    if (isObject(schema) && isMatch(schema)) {
      paths.push(formatWildcardPath(childNode.wildcardPath))
    } else {
      for (const path of findTopmostPaths(catalog, isMatch, childNode)) paths.push(path)
    }
  }
  return paths
}

function listChildSchemas(node: ChartSchemaNode): readonly ChildSchema[] {
  const { type, properties, items, additionalProperties } = node.schema
  if (isObject(properties))
    return Object.entries(properties).map(([segment, schema]) => ({ segment, schema }))
  if (type === 'array') return [{ segment: '[]', schema: items }]
  return isObject(additionalProperties) ? [{ segment: '*', schema: additionalProperties }] : []
}

/**
 * Combines a chart's schema, or one inferred from its defaults, with the schemas of its subcharts.
 * `schemaPointer` is the JSON pointer at which this schema will be in the result, such as
 * `#/properties/vcluster` for a subchart.
 */
function buildCombinedSchema(chart: ParsedChart, schemaPointer: string): JsonObject {
  const chartSchema = relocateReferences(
    chart.schema ?? inferSchema(chart.values),
    schemaPointer,
  ) as JsonObject
  if (chart.subcharts.length === 0) return chartSchema
  const subchartEntries = chart.subcharts.map((subchart) => [
    subchart.name,
    buildCombinedSchema(subchart, `${schemaPointer}/properties/${subchart.name}`),
  ])
  return {
    ...chartSchema,
    properties: { ...asMap(chartSchema['properties']), ...Object.fromEntries(subchartEntries) },
  }
}

/**
 * Adjusts each `$ref` to the schema's new location: `#/$defs/Sync` becomes
 * `#/properties/vcluster/$defs/Sync`.
 */
function relocateReferences(node: Json, schemaPointer: string): Json {
  if (schemaPointer === rootPointer) return node
  if (Array.isArray(node))
    return (node as readonly Json[]).map((item) => relocateReferences(item, schemaPointer))
  if (!isObject(node)) return node
  const entries = Object.entries(node).map(([key, value]) => {
    const isReference = key === '$ref' && typeof value === 'string'
    return [key, isReference ? value.replace(/^#/, schemaPointer) : relocateReferences(value, schemaPointer)]
  })
  return Object.fromEntries(entries)
}

/**
 * Infers a schema from default values, for a chart that has no schema. Every map allows further keys, and a
 * null allows any type.
 */
function inferSchema(value: Json): JsonObject {
  if (value === null) return {}
  if (Array.isArray(value)) {
    const [firstItem] = value as readonly Json[]
    return firstItem === undefined ? { type: 'array' } : { type: 'array', items: inferSchema(firstItem) }
  }
  if (!isObject(value)) return { type: typeof value }
  const properties = Object.entries(value).map(([key, item]) => [key, inferSchema(item)])
  return { type: 'object', properties: Object.fromEntries(properties) }
}
