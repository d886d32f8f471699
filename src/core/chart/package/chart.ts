import { t } from '../../../i18n/index.ts'
import { decodeUtf8 } from '../../text/go/encodings.ts'
import { toGoString } from '../../text/go/print.ts'
import { fromYaml } from '../../text/go/read-yaml.ts'
import { HelmError } from '../../text/go/helm-error.ts'
import type { PackedFile } from '../../text/go/template/built-in.ts'
import { type JsonObject, isObject, type Json, asMap, asList, parseJson } from '../../text/json.ts'
import { ChartRejection, readTgz } from './archive.ts'
import { mergeValues } from '../../text/values/coalesce.ts'

// Parses the files of a Helm chart into its metadata, default values, schema, templates and subcharts.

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
const maxChartDepth = 10

/** Reads a chart from its files, including packed subcharts. */
export function readChart(files: readonly PackedFile[], depth = 0): PackedChart {
  if (depth > maxChartDepth) throw new ChartRejection(t`The charts are nested too deeply.`)
  const chartFile = files.find(({ name }) => name === 'Chart.yaml')
  if (!chartFile) throw new ChartRejection(t`There is no Chart.yaml, so this is not a Helm chart.`)
  const chartYaml = readYaml(chartFile.name, decodeUtf8(chartFile.data))
  const requirementsFile = files.find(({ name }) => name === 'requirements.yaml')
  const metadata = requirementsFile
    ? { ...chartYaml, ...readYaml(requirementsFile.name, decodeUtf8(requirementsFile.data)) }
    : chartYaml
  const readText = (key: string): string => scalarToString(metadata[key])
  const name = readText('name')
  if (name === '' || readText('version') === '')
    throw new ChartRejection(t`Chart.yaml has no name or no version.`)
  const requirements = Array.isArray(metadata['dependencies'])
    ? (metadata['dependencies'] as readonly Json[]).filter(isObject).map(parseDependency)
    : null
  return {
    name,
    version: readText('version'),
    isLibrary: readText('type').toLowerCase() === 'library',
    kubeVersion: readText('kubeVersion'),
    metadata: buildChartObject(metadata),
    values: readDefaultValues(files),
    schema: readSchema(files),
    templates: files
      .filter((file) => file.name.startsWith('templates/'))
      .map((file) => ({ name: file.name, text: decodeUtf8(file.data) })),
    files: files.filter(isPlainFile),
    requirements,
    subcharts: readSubcharts(files, depth),
  }
}

const scalarToString = (value: Json | undefined): string =>
  value === null || value === undefined || typeof value === 'object' ? '' : toGoString(value)

const specialFileNames = ['Chart.yaml', 'Chart.lock', 'values.yaml', 'values.schema.json']
const isPlainFile = ({ name }: PackedFile): boolean =>
  !specialFileNames.includes(name) && !name.startsWith('templates/') && !name.startsWith('charts/')

function readYaml(name: string, text: string): JsonObject {
  try {
    const value = fromYaml(text) ?? {}
    if (isObject(value)) return value
  } catch (error) {
    if (!(error instanceof HelmError)) throw error
    throw new ChartRejection(`${name}: ${error.message}`)
  }
  throw new ChartRejection(t`${name} is not a map.`)
}

function readDefaultValues(files: readonly PackedFile[]): JsonObject {
  const file = files.find(({ name }) => name === 'values.yaml')
  return file ? readValuesFile(file.name, decodeUtf8(file.data)) : {}
}

/** Reads a values file and merges all of its documents, as Helm 4 does. Helm 3.17 read only the first. */
const readValuesFile = (name: string, text: string): JsonObject =>
  text
    .split(/^---(?=\s|$)/m)
    .map((document) => readYaml(name, document))
    .reduce(mergeValues, {})

function readSchema(files: readonly PackedFile[]): JsonObject | null {
  const file = files.find(({ name }) => name === 'values.schema.json')
  if (!file) return null
  const schema = parseJson(decodeUtf8(file.data))
  if (schema === undefined) throw new ChartRejection(t`values.schema.json is not valid JSON.`)
  return isObject(schema) ? schema : null
}

/**
 * Reads each archive or folder in `charts/`. Like Helm, it skips signatures (`.prov`) and names that begin
 * with `_` or `.`.
 */
function readSubcharts(files: readonly PackedFile[], depth: number): PackedChart[] {
  const folders = new Map<string, PackedFile[]>()
  for (const { name, data } of files) {
    const [topFolder, subchartName = '', ...rest] = name.split('/')
    if (topFolder !== 'charts' || /^[_.]/.test(subchartName) || subchartName.endsWith('.prov')) continue
    const folder = folders.get(subchartName) ?? []
    folders.set(subchartName, folder)
    folder.push({ name: rest.join('/'), data })
  }
  const charts: PackedChart[] = []
  for (const [name, subchartFiles] of folders) {
    const [firstFile] = subchartFiles
    if (name.endsWith('.tgz') && firstFile) charts.push(readChart(readTgz(firstFile.data), depth + 1))
    else {
      // A loose file directly in `charts/` has an empty name here, and is no chart.
      const namedFiles = subchartFiles.filter((file) => file.name !== '')
      if (namedFiles.length > 0) charts.push(readChart(namedFiles, depth + 1))
    }
  }
  return charts
}

function parseDependency(entry: JsonObject): Dependency {
  const readText = (key: string): string => scalarToString(entry[key])
  return {
    name: readText('name'),
    version: readText('version'),
    alias: readText('alias'),
    condition: readText('condition'),
    tags: asList(entry['tags']).map(scalarToString),
    importValues: asList(entry['import-values']).map((item) =>
      isObject(item)
        ? { child: scalarToString(item['child']), parent: scalarToString(item['parent']) }
        : scalarToString(item),
    ),
  }
}

const textFieldNames = 'name home version description icon condition tags appVersion kubeVersion type'.split(
  ' ',
)

const toGoFieldName = (key: string): string => key.charAt(0).toUpperCase() + key.slice(1)

/**
 * Builds the `.Chart` object of templates: it has Go's field names, and an empty value for each missing
 * field.
 */
function buildChartObject(metadata: JsonObject): JsonObject {
  const annotations = Object.entries(asMap(metadata['annotations']))
  return {
    ...Object.fromEntries(textFieldNames.map((key) => [toGoFieldName(key), scalarToString(metadata[key])])),
    APIVersion: scalarToString(metadata['apiVersion']) || 'v1',
    Deprecated: metadata['deprecated'] === true,
    Annotations: Object.fromEntries(annotations.map(([key, value]) => [key, scalarToString(value)])),
    Sources: asList(metadata['sources']),
    Keywords: asList(metadata['keywords']),
    Maintainers: asList(metadata['maintainers'])
      .filter(isObject)
      .map((maintainer) => ({
        Name: scalarToString(maintainer['name']),
        Email: scalarToString(maintainer['email']),
        URL: scalarToString(maintainer['url']),
      })),
    Dependencies: [],
  }
}
