import { t } from '../../../i18n/index.ts'
import { decodeUtf8 } from '../../text/go/encodings.ts'
import { strval } from '../../text/go/print.ts'
import { fromYaml } from '../../text/go/read-yaml.ts'
import { TemplateError } from '../../text/go/template-error.ts'
import type { PackedFile } from '../../text/go/template/built-in.ts'
import { type JsonObject, isObject, type Json, asMap, listOf, parseJson } from '../../text/json.ts'
import { ChartRejection, readTgz } from './archive.ts'
import { mergeValues } from '../../text/values/coalesce.ts'

/** An entry of a chart's `dependencies`. */
export interface Dependency {
  readonly name: string
  readonly version: string
  readonly alias: string
  readonly condition: string
  readonly tags: readonly string[]
  readonly importValues: readonly (string | { readonly child: string; readonly parent: string })[]
}

/** A chart, as read from its package. */
export interface PackedChart {
  /** The name in Chart.yaml, or the alias used by the parent chart. */
  readonly name: string
  readonly version: string
  readonly isLibrary: boolean
  /** The supported Kubernetes versions; empty for all. */
  readonly kubeVersion: string
  /** `.Chart` in templates. */
  readonly metadata: JsonObject
  readonly values: JsonObject
  /** Null if there is none. */
  readonly schema: JsonObject | null
  readonly templates: readonly { readonly name: string; readonly text: string }[]
  /** `.Files` in templates. */
  readonly files: readonly PackedFile[]
  /** The subcharts listed in Chart.yaml; null if there is no list. */
  readonly requirements: readonly Dependency[] | null
  readonly subcharts: readonly PackedChart[]
}

/** Maximum nesting of charts, deeper than any real one. */
const deepest = 10

/** Reads a chart from its files, including packed subcharts. */
export function readChart(files: readonly PackedFile[], depth = 0): PackedChart {
  if (depth > deepest) throw new ChartRejection(t`The charts are nested too deeply.`)
  const head = files.find(({ name }) => name === 'Chart.yaml')
  if (!head) throw new ChartRejection(t`There is no Chart.yaml, so this is not a Helm chart.`)
  const described = readYaml(head.name, decodeUtf8(head.data))
  const old = files.find(({ name }) => name === 'requirements.yaml')
  const metadata = old ? { ...described, ...readYaml(old.name, decodeUtf8(old.data)) } : described
  const text = (key: string): string => textOf(metadata[key])
  const name = text('name')
  if (name === '' || text('version') === '')
    throw new ChartRejection(t`Chart.yaml has no name or no version.`)
  const requirements = Array.isArray(metadata['dependencies'])
    ? (metadata['dependencies'] as readonly Json[]).filter(isObject).map(dependency)
    : null
  return {
    name,
    version: text('version'),
    isLibrary: text('type').toLowerCase() === 'library',
    kubeVersion: text('kubeVersion'),
    metadata: shownMetadata(metadata),
    values: valuesOf(files),
    schema: schemaOf(files),
    templates: files
      .filter((file) => file.name.startsWith('templates/'))
      .map((file) => ({ name: file.name, text: decodeUtf8(file.data) })),
    files: files.filter(isPlainFile),
    requirements,
    subcharts: subchartsOf(files, depth),
  }
}

const textOf = (value: Json | undefined): string =>
  value === null || value === undefined || typeof value === 'object' ? '' : strval(value)

const special = ['Chart.yaml', 'Chart.lock', 'values.yaml', 'values.schema.json']
const isPlainFile = ({ name }: PackedFile): boolean =>
  !special.includes(name) && !name.startsWith('templates/') && !name.startsWith('charts/')

function readYaml(name: string, text: string): JsonObject {
  try {
    const value = fromYaml(text) ?? {}
    if (isObject(value)) return value
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error
    throw new ChartRejection(`${name}: ${error.message}`)
  }
  throw new ChartRejection(t`${name} is not a map.`)
}

function valuesOf(files: readonly PackedFile[]): JsonObject {
  const file = files.find(({ name }) => name === 'values.yaml')
  return file ? readValuesFile(file.name, decodeUtf8(file.data)) : {}
}

/** A values file of the chart or the user. Helm 4 merges all of its documents; Helm 3.17 read only the first. */
const readValuesFile = (name: string, text: string): JsonObject =>
  text
    .split(/^---(?=\s|$)/m)
    .map((document) => readYaml(name, document))
    .reduce(mergeValues, {})

function schemaOf(files: readonly PackedFile[]): JsonObject | null {
  const file = files.find(({ name }) => name === 'values.schema.json')
  if (!file) return null
  const schema = parseJson(decodeUtf8(file.data))
  if (schema === undefined) throw new ChartRejection(t`values.schema.json is not valid JSON.`)
  return isObject(schema) ? schema : null
}

function subchartsOf(files: readonly PackedFile[], depth: number): PackedChart[] {
  const folders = new Map<string, PackedFile[]>()
  for (const { name, data } of files) {
    const [top, first = '', ...rest] = name.split('/')
    if (top !== 'charts' || /^[_.]/.test(first) || first.endsWith('.prov')) continue
    const folder = folders.get(first) ?? []
    folders.set(first, folder)
    folder.push({ name: rest.join('/'), data })
  }
  const charts: PackedChart[] = []
  for (const [name, inside] of folders) {
    const [packed] = inside
    if (name.endsWith('.tgz') && packed) charts.push(readChart(readTgz(packed.data), depth + 1))
    else {
      const own = inside.filter((file) => file.name !== '')
      if (own.length > 0) charts.push(readChart(own, depth + 1))
    }
  }
  return charts
}

function dependency(entry: JsonObject): Dependency {
  const text = (key: string): string => textOf(entry[key])
  return {
    name: text('name'),
    version: text('version'),
    alias: text('alias'),
    condition: text('condition'),
    tags: listOf(entry['tags']).map(textOf),
    importValues: listOf(entry['import-values']).map((item) =>
      isObject(item) ? { child: textOf(item['child']), parent: textOf(item['parent']) } : textOf(item),
    ),
  }
}

const texts = 'name home version description icon condition tags appVersion kubeVersion type'.split(' ')

const field = (key: string): string => key.charAt(0).toUpperCase() + key.slice(1)

/** `.Chart`: Go's field names, with an empty value for missing fields. */
function shownMetadata(metadata: JsonObject): JsonObject {
  const annotations = Object.entries(asMap(metadata['annotations']))
  return {
    ...Object.fromEntries(texts.map((key) => [field(key), textOf(metadata[key])])),
    APIVersion: textOf(metadata['apiVersion']) || 'v1',
    Deprecated: metadata['deprecated'] === true,
    Annotations: Object.fromEntries(annotations.map(([key, value]) => [key, textOf(value)])),
    Sources: listOf(metadata['sources']),
    Keywords: listOf(metadata['keywords']),
    Maintainers: listOf(metadata['maintainers'])
      .filter(isObject)
      .map((one) => ({ Name: textOf(one['name']), Email: textOf(one['email']), URL: textOf(one['url']) })),
    Dependencies: [],
  }
}
