import {
  DEFAULT_SCALAR_STYLE_RULES,
  SCALAR_STYLE_PLAIN,
  SCALAR_STYLE_SINGLE_QUOTED,
  dump,
  type ScalarLayout,
} from 'js-yaml'
import type { Catalog } from '../../chart/catalog/catalog.ts'
import type { Manifest } from '../../chart/render/chart.ts'
import { resolveScalar } from '../go/resolve-scalar.ts'
import { type Json, isObject, type JsonObject } from '../json.ts'

// Writes values files and manifests as YAML that people can read, and that Helm reads back unchanged.

/**
 * Quotes strings that Helm would misread, such as `+_0` (a number in Go), which the library does not fully
 * cover.
 */
function quoteLookAlikes(layout: ScalarLayout): void {
  const { node } = layout
  if (layout.style !== SCALAR_STYLE_PLAIN || !node.tag.endsWith(':str')) return
  if (resolveScalar(node.value).type !== 'text') layout.style = SCALAR_STYLE_SINGLE_QUOTED
}

const scalarStyleRules = [...Object.values(DEFAULT_SCALAR_STYLE_RULES), quoteLookAlikes]

/**
 * Human-readable YAML: keys in the given order, two spaces, no folding, no aliases. Helm reads back exactly
 * the same value.
 */
export const dumpYaml = (value: Json): string =>
  dump(value, { lineWidth: -1, noRefs: true, scalarStyleRules })

/**
 * Writes a single value for a field that takes YAML, in key order and without a final newline. `parseYaml`
 * reads it back.
 */
export const dumpYamlFragment = (value: Json): string => dumpYaml(value).replace(/\n$/, '')

/**
 * Returns the comment in which Helm names the template of a document; templates of the vCluster chart are
 * stored without the chart name.
 */
export const formatSourceComment = (source: string): string =>
  `# Source: ${source.startsWith('templates/') ? 'vcluster/' : ''}${source}\n`

/**
 * Returns the YAML of one object, with the chart's key order and without document marker. Strings that look
 * like YAML 1.1 words or numbers are quoted, so that Kubernetes reads strings. The result is empty for a
 * document with only comments.
 */
const dumpManifest = ({ object }: Manifest): string => (object === null ? '' : dumpYaml(object))

/**
 * Writes all objects as printed by `helm template`, each after a document marker and the name of its
 * template.
 */
export const dumpManifests = (manifests: readonly Manifest[]): string =>
  manifests
    .map((manifest) => `---\n${formatSourceComment(manifest.source)}${dumpManifest(manifest)}`)
    .join('')

/** Returns the definition of a schema node, with one `$ref` resolved. */
function resolveSchemaRef(catalog: Catalog, node: Json | undefined): JsonObject {
  if (!isObject(node)) return {}
  const ref = node['$ref']
  if (typeof ref !== 'string') return node
  const definitions = catalog.schema['$defs'] as JsonObject
  return (definitions[ref.slice('#/$defs/'.length)] ?? {}) as JsonObject
}

/**
 * Returns the same tree with keys in the order of the chart's documentation; unknown keys keep their order at
 * the end.
 */
function sortBySchema(catalog: Catalog, value: Json, node: JsonObject): Json {
  const properties = node['properties']
  if (!isObject(value) || !isObject(properties)) return value
  const schemaKeys = Object.keys(properties).filter((key) => Object.hasOwn(value, key))
  const otherKeys = Object.keys(value).filter((key) => !Object.hasOwn(properties, key))
  return Object.fromEntries(
    [...schemaKeys, ...otherKeys].map((key) => [
      key,
      sortBySchema(catalog, value[key] as Json, resolveSchemaRef(catalog, properties[key])),
    ]),
  )
}

/**
 * Returns the text of a values file: keys in the order of the chart's documentation, two spaces, and quotes
 * around strings that YAML 1.1 would misread. The result is empty if there are no differences from the
 * defaults.
 */
export function dumpValuesYaml(catalog: Catalog, values: JsonObject): string {
  if (Object.keys(values).length === 0) return ''
  return dumpYaml(sortBySchema(catalog, values, catalog.schema))
}
