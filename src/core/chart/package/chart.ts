import { t } from '../../../i18n/index.ts'
import { decodeUtf8 } from '../../text/go/encodings.ts'
import { toGoString } from '../../text/go/print.ts'
import { fromYaml } from '../../text/go/read-yaml.ts'
import { HelmError } from '../../text/go/helm-error.ts'
import type { ChartPackageFile } from '../../text/go/template/built-in.ts'
import { type JsonObject, isObject, type Json, asMap, asList, parseJson } from '../../text/json.ts'
import { ChartRejection, readTgz } from './archive.ts'
import { mergeValues } from '../../text/values/coalesce.ts'

// Parses the files of a Helm chart into its metadata, default values, schema, templates and subcharts.

/** An entry of a chart's `dependencies`. */
export interface ChartDependency {
  readonly name: string
  readonly version: string
  readonly alias: string
  readonly condition: string
  readonly tags: readonly string[]
  readonly importValues: readonly (string | { readonly child: string; readonly parent: string })[]
}

/** A Helm chart, as read from its package or folder. */
export interface ParsedChart {
  /** The name in Chart.yaml, or the alias used by the parent chart. */
  readonly name: string
  readonly version: string
  readonly isLibrary: boolean
  /** The supported Kubernetes versions; empty for all. */
  readonly kubeVersion: string
  /** What templates see as `.Chart`. */
  readonly chartObject: JsonObject
  readonly values: JsonObject
  /** The content of values.schema.json; null if there is none. */
  readonly schema: JsonObject | null
  readonly templates: readonly { readonly name: string; readonly text: string }[]
  /** What templates see as `.Files`. */
  readonly files: readonly ChartPackageFile[]
  /** The subcharts that Chart.yaml lists; null if it has no such list. */
  readonly dependencies: readonly ChartDependency[] | null
  readonly subcharts: readonly ParsedChart[]
}

/** Maximum nesting of charts, deeper than any real one. */
const maxChartDepth = 10

const reservedFileNames = ['Chart.yaml', 'Chart.lock', 'values.yaml', 'values.schema.json']

/** Matches the `---` that begins a YAML document. */
const documentMarkerPattern = /^---(?=\s|$)/m

/** Reads a chart from its files, including packed subcharts. */
export function readChart(files: readonly ChartPackageFile[], depth = 0): ParsedChart {
  if (depth > maxChartDepth) throw new ChartRejection(t`The charts are nested too deeply.`)
  const chartYaml = readChartYaml(files)
  const name = scalarToString(chartYaml['name'])
  const version = scalarToString(chartYaml['version'])
  if (name === '' || version === '') throw new ChartRejection(t`Chart.yaml has no name or no version.`)
  const templateFiles = files.filter((file) => file.name.startsWith('templates/'))
  return {
    name,
    version,
    isLibrary: scalarToString(chartYaml['type']).toLowerCase() === 'library',
    kubeVersion: scalarToString(chartYaml['kubeVersion']),
    chartObject: buildChartObject(chartYaml),
    values: readDefaultValues(files),
    schema: readSchema(files),
    templates: templateFiles.map((file) => ({ name: file.name, text: decodeUtf8(file.data) })),
    files: files.filter(isVisibleToTemplates),
    dependencies: parseDependencies(chartYaml['dependencies']),
    subcharts: readSubcharts(files, depth),
  }
}

/** Reads Chart.yaml, together with requirements.yaml, where charts for Helm 2 list their dependencies. */
function readChartYaml(files: readonly ChartPackageFile[]): JsonObject {
  const chartFile = files.find(({ name }) => name === 'Chart.yaml')
  if (!chartFile) throw new ChartRejection(t`There is no Chart.yaml, so this is not a Helm chart.`)
  const chartYaml = parseYamlMap(chartFile.name, decodeUtf8(chartFile.data))
  const requirementsFile = files.find(({ name }) => name === 'requirements.yaml')
  if (!requirementsFile) return chartYaml
  return { ...chartYaml, ...parseYamlMap(requirementsFile.name, decodeUtf8(requirementsFile.data)) }
}

/** Reads values.yaml and merges all of its documents, as Helm 4 does. Helm 3.17 read only the first. */
function readDefaultValues(files: readonly ChartPackageFile[]): JsonObject {
  const file = files.find(({ name }) => name === 'values.yaml')
  if (!file) return {}
  const documents = decodeUtf8(file.data).split(documentMarkerPattern)
  return documents.map((document) => parseYamlMap(file.name, document)).reduce(mergeValues, {})
}

function parseYamlMap(fileName: string, text: string): JsonObject {
  try {
    const value = fromYaml(text) ?? {}
    if (isObject(value)) return value
  } catch (error) {
    if (!(error instanceof HelmError)) throw error
    throw new ChartRejection(`${fileName}: ${error.message}`)
  }
  throw new ChartRejection(t`${fileName} is not a map.`)
}

function readSchema(files: readonly ChartPackageFile[]): JsonObject | null {
  const file = files.find(({ name }) => name === 'values.schema.json')
  if (!file) return null
  const schema = parseJson(decodeUtf8(file.data))
  if (schema === undefined) throw new ChartRejection(t`values.schema.json is not valid JSON.`)
  return isObject(schema) ? schema : null
}

function isVisibleToTemplates({ name }: ChartPackageFile): boolean {
  return !reservedFileNames.includes(name) && !name.startsWith('templates/') && !name.startsWith('charts/')
}

/** Reads each archive and each folder in `charts/` as a chart. */
function readSubcharts(files: readonly ChartPackageFile[], depth: number): ParsedChart[] {
  const subcharts: ParsedChart[] = []
  for (const [entryName, entryFiles] of groupFilesOfChartsFolder(files)) {
    const [firstFile] = entryFiles
    if (entryName.endsWith('.tgz') && firstFile) {
      subcharts.push(readChart(readTgz(firstFile.data), depth + 1))
      continue
    }
    // An entry that is a file itself, such as `charts/README.md`, has an empty name, and is no chart.
    const filesInFolder = entryFiles.filter((file) => file.name !== '')
    if (filesInFolder.length > 0) subcharts.push(readChart(filesInFolder, depth + 1))
  }
  return subcharts
}

/**
 * Groups the files by their entry in `charts/`, and makes their names relative to it. `charts/db/values.yaml`
 * becomes `values.yaml` under `db`, and the file `charts/db.tgz` gets an empty name under `db.tgz`.
 */
function groupFilesOfChartsFolder(
  files: readonly ChartPackageFile[],
): ReadonlyMap<string, readonly ChartPackageFile[]> {
  const filesByEntryName = new Map<string, ChartPackageFile[]>()
  for (const { name, data } of files) {
    const [topFolder, entryName = '', ...innerNames] = name.split('/')
    const isSkippedByHelm =
      entryName.startsWith('_') || entryName.startsWith('.') || entryName.endsWith('.prov')
    if (topFolder !== 'charts' || isSkippedByHelm) continue
    const entryFiles = filesByEntryName.get(entryName) ?? []
    entryFiles.push({ name: innerNames.join('/'), data })
    filesByEntryName.set(entryName, entryFiles)
  }
  return filesByEntryName
}

function parseDependencies(entries: Json | undefined): readonly ChartDependency[] | null {
  if (!Array.isArray(entries)) return null
  return asList(entries).filter(isObject).map(parseDependency)
}

function parseDependency(entry: JsonObject): ChartDependency {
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

const chartYamlTextFields = [
  'name',
  'home',
  'version',
  'description',
  'icon',
  'condition',
  'tags',
  'appVersion',
  'kubeVersion',
  'type',
]

/**
 * Builds the `.Chart` object of templates: it has Go's field names, and an empty value for each missing
 * field. `.Chart.Dependencies` is not ported, so it is always empty.
 */
function buildChartObject(chartYaml: JsonObject): JsonObject {
  const annotations = Object.entries(asMap(chartYaml['annotations']))
  return {
    ...Object.fromEntries(
      chartYamlTextFields.map((key) => [toGoFieldName(key), scalarToString(chartYaml[key])]),
    ),
    APIVersion: scalarToString(chartYaml['apiVersion']) || 'v1',
    Deprecated: chartYaml['deprecated'] === true,
    Annotations: Object.fromEntries(annotations.map(([key, value]) => [key, scalarToString(value)])),
    Sources: asList(chartYaml['sources']),
    Keywords: asList(chartYaml['keywords']),
    Maintainers: asList(chartYaml['maintainers'])
      .filter(isObject)
      .map((maintainer) => ({
        Name: scalarToString(maintainer['name']),
        Email: scalarToString(maintainer['email']),
        URL: scalarToString(maintainer['url']),
      })),
    Dependencies: [],
  }
}

function toGoFieldName(key: string): string {
  return key.charAt(0).toUpperCase() + key.slice(1)
}

/** Returns '' for a missing value, a list or a map. */
function scalarToString(value: Json | undefined): string {
  return value === undefined || typeof value === 'object' ? '' : toGoString(value)
}
