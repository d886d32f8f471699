import {
  DEFAULT_SCALAR_STYLE_RULES,
  SCALAR_STYLE_PLAIN,
  SCALAR_STYLE_SINGLE_QUOTED,
  dump,
  type ScalarLayout,
} from 'js-yaml'
import type { Catalog } from '../../chart/catalog/catalog.ts'
import type { Manifest } from '../../chart/render/chart.ts'
import { resolveScalarLikeGo } from '../go/resolve-scalar.ts'
import { type Json, isObject, type JsonObject } from '../json.ts'

// Writes values files and manifests as YAML that people can read, and that Helm reads back unchanged.

/**
 * Quotes the strings that Helm would read as another type, such as `+_0`, which is a number in Go. The
 * default rules of js-yaml miss some of them.
 */
function quoteMisreadStrings(layout: ScalarLayout): void {
  const { node, style } = layout
  const isUnquotedString = style === SCALAR_STYLE_PLAIN && node.tag.endsWith(':str')
  if (!isUnquotedString) return
  const staysStringInHelm = resolveScalarLikeGo(node.value).type === 'text'
  if (!staysStringInHelm) layout.style = SCALAR_STYLE_SINGLE_QUOTED
}

const scalarStyleRules = [...Object.values(DEFAULT_SCALAR_STYLE_RULES), quoteMisreadStrings]

/**
 * Human-readable YAML: keys in the given order, two spaces, no folding, no aliases. Helm reads back exactly
 * the same value.
 */
export const dumpYaml = (value: Json): string =>
  dump(value, { lineWidth: -1, noRefs: true, scalarStyleRules })

/**
 * Writes a value like `dumpYaml`, but without the final newline, for example for a text field of the form.
 * `parseYaml` reads it back.
 */
export const dumpYamlFragment = (value: Json): string => dumpYaml(value).replace(/\n$/, '')

/**
 * Returns the comment in which Helm names the template of a document. Paths of the vCluster chart lack the
 * chart's name, so `templates/service.yaml` gives `# Source: vcluster/templates/service.yaml`.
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
function resolveSchemaRef(catalog: Catalog, schemaNode: Json | undefined): JsonObject {
  if (!isObject(schemaNode)) return {}
  const ref = schemaNode['$ref']
  if (typeof ref !== 'string') return schemaNode
  const definitions = catalog.schema['$defs'] as JsonObject
  return (definitions[ref.slice('#/$defs/'.length)] ?? {}) as JsonObject
}

/**
 * Returns the same tree with keys in the order of the chart's JSON schema. Unknown keys keep their order, at
 * the end.
 */
function sortBySchema(catalog: Catalog, value: Json, schemaNode: JsonObject): Json {
  const properties = schemaNode['properties']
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
 * Returns the text of a values file: keys in the order of the chart's schema, two spaces, and quotes around
 * strings that YAML 1.1 would misread. Without overrides, the text is empty.
 */
export function dumpValuesYaml(catalog: Catalog, overrides: JsonObject): string {
  if (Object.keys(overrides).length === 0) return ''
  return dumpYaml(sortBySchema(catalog, overrides, catalog.schema))
}
