import type { Manifest, RenderInput, RenderResult } from '../render/chart.ts'
import { sortManifests, splitManifests } from '../render/manifests.ts'
import { parseKubeVersion } from '../render/render.ts'
import { fromYaml } from '../../text/go/read-yaml.ts'
import { HelmError } from '../../text/go/helm-error.ts'
import {
  buildCapabilitiesObject,
  buildFilesObject,
  buildHelmReleaseObject,
} from '../../text/go/template/built-in.ts'
import {
  parseTemplateFiles,
  TemplateRun,
  type RunContext,
  removeNoValueMarkers,
  type SourceFile,
  type TemplateSet,
} from '../../text/go/template/template-set.ts'
import { deepCopyGoValue, isGoMap, registerGoTypeName, type GoMap } from '../../text/go/template/value.ts'
import { ChartRejection } from './archive.ts'
import type { PackedChart } from './chart.ts'
import { satisfiesVersionConstraint } from './values.ts'
import { defaultRenderLimits, WorkBudget } from '../../text/go/template/work-budget.ts'

// Renders a chart package that the user supplied, by running its Go templates with our own interpreter.

/**
 * Renders a chart like `helm template`.
 * @param chart the chart with only its enabled subcharts; `input.values` must include all defaults
 * @param now the current time for templates, in milliseconds since 1970
 */
export function renderPackage(chart: PackedChart, input: RenderInput, now: number): RenderResult {
  try {
    if (chart.kubeVersion && !satisfiesVersionConstraint(chart.kubeVersion, input.kubeVersion))
      throw new ChartRejection(`chart requires kubeVersion: ${chart.kubeVersion}`)
    const budget = new WorkBudget(defaultRenderLimits)
    const data = {
      // Templates may change their values, but the originals belong to the caller.
      Values: deepCopyGoValue(input.values) as GoMap,
      Release: buildHelmReleaseObject(input.release),
    }
    const versionedChart = overrideVersion(chart, input.chartVersion)
    const outputs = runTemplates(versionedChart, data, input.kubeVersion, { budget, now })
    return { ok: true, manifests: sortManifests(parseManifests(outputs, budget)) }
  } catch (error) {
    return convertToRenderFailure(error)
  }
}

/**
 * Converts an error of the chart, Go, YAML or our limits into a failed result. Any other error is a bug and
 * is thrown again.
 */
export function convertToRenderFailure(error: unknown): RenderResult & { readonly ok: false } {
  if (error instanceof HelmError) return { ok: false, kind: error.kind, message: error.message }
  if (error instanceof ChartRejection) return { ok: false, kind: 'render', message: error.message }
  if (error instanceof RangeError)
    return { ok: false, kind: 'render', message: 'the templates nest too deeply' }
  throw error
}

/** The output of a template file. */
export interface TemplateOutput {
  readonly source: string
  readonly text: string
}

/** A template file and the data that it sees as `.`. */
interface TemplateFile extends SourceFile {
  readonly dot: GoMap
  readonly basePath: string
}

/** A partial, such as `_helpers.tpl`, only defines templates and has no output of its own. */
const isPartial = (fileName: string): boolean => /(^|\/)_[^/]*$/.test(fileName)

/** Runs all template files and returns their output. Templates may change the values. */
export function runTemplates(
  chart: PackedChart,
  { Values, Release }: { readonly Values: GoMap; readonly Release: GoMap },
  kubeVersion: string,
  { budget, ...context }: RunContext & { readonly budget: WorkBudget },
): TemplateOutput[] {
  const host = parseKubeVersion(kubeVersion)
  if (!host) throw new ChartRejection(`${kubeVersion} is not a valid Kubernetes version`)
  const files: TemplateFile[] = []
  const noParentPath = ''
  const sharedData = { Release, Capabilities: buildCapabilitiesObject(host.version) }
  collectTemplateFiles(chart, Values, noParentPath, sharedData, files)
  files.sort(compareDeepestFirst)
  const run = TemplateRun.start(parseTemplatesCached(chart, files), budget, context)
  return files
    .filter((file) => !isPartial(file.name))
    .map((file) => {
      file.dot['Template'] = { Name: file.name, BasePath: file.basePath }
      return { source: file.name, text: removeNoValueMarkers(run.include(file.name, file.dot)) }
    })
    .filter(({ source }) => !source.endsWith('NOTES.txt'))
}

/** Replaces the version of a chart. A source checkout has another version than the package built from it. */
const overrideVersion = (chart: PackedChart, version = chart.version): PackedChart =>
  version === chart.version
    ? chart
    : { ...chart, metadata: { ...chart.metadata, Version: version, AppVersion: version } }

/** Sorts files into Helm's order for parsing and execution. */
function compareDeepestFirst({ name: a }: SourceFile, { name: b }: SourceFile): number {
  return b.split('/').length - a.split('/').length || (a < b ? 1 : -1)
}

function buildChartObject({ metadata }: PackedChart, isRoot: boolean): GoMap {
  const annotations = registerGoTypeName('map[string]string', { ...(metadata['Annotations'] as GoMap) })
  return { ...(metadata as GoMap), Annotations: annotations, IsRoot: isRoot }
}

/**
 * Adds the templates of a chart and its subcharts to `files`, and returns the chart's data. Each chart sees
 * its own part of the values.
 */
function collectTemplateFiles(
  chart: PackedChart,
  values: GoMap,
  parentPath: string,
  sharedData: GoMap,
  files: TemplateFile[],
): GoMap {
  const path = parentPath ? `${parentPath}/charts/${chart.name}` : chart.name
  const subcharts: GoMap = {}
  const dot: GoMap = {
    ...sharedData,
    Chart: buildChartObject(chart, parentPath === ''),
    Files: buildFilesObject(chart.files),
    Values: registerGoTypeName('common.Values', values),
    Subcharts: subcharts,
  }
  for (const subchart of chart.subcharts) {
    const subchartValues = values[subchart.name]
    subcharts[subchart.name] = collectTemplateFiles(
      subchart,
      isGoMap(subchartValues) ? subchartValues : {},
      path,
      sharedData,
      files,
    )
  }
  // A library chart contributes only its partials.
  for (const { name, text } of chart.templates)
    if (!chart.isLibrary || /\/_[^/]*$/.test(name))
      files.push({ name: `${path}/${name}`, text, dot, basePath: `${path}/templates` })
  return dot
}

const templateCache = new WeakMap<
  PackedChart['templates'],
  { readonly names: string; readonly set: TemplateSet }
>()

/** Parses a chart's templates, once for each selection of subcharts. */
function parseTemplatesCached(chart: PackedChart, files: readonly SourceFile[]): TemplateSet {
  const names = files.map(({ name }) => name).join('\n')
  const cacheEntry = templateCache.get(chart.templates)
  if (cacheEntry?.names === names) return cacheEntry.set
  const set = parseTemplateFiles(files)
  templateCache.set(chart.templates, { names, set })
  return set
}

/** The objects of the last render, by the text of their document. */
let previousObjects = new Map<string, Manifest['object']>()

/**
 * Parses the documents of all outputs. Those that are unchanged since the last render, as most are while the
 * user types, are not parsed again.
 */
function parseManifests(outputs: readonly TemplateOutput[], budget: WorkBudget): Manifest[] {
  const currentObjects = new Map<string, Manifest['object']>()
  const manifests = outputs
    .toSorted((a, b) => (a.source < b.source ? -1 : 1))
    .flatMap(({ source, text }) => splitManifests(text).map((document) => ({ source, document })))
    .map(({ source, document }) => {
      const object = previousObjects.get(document) ?? (fromYaml(document) as Manifest['object'])
      // A few lines with aliases can expand beyond the available memory.
      budget.chargeForValue(object)
      currentObjects.set(document, object)
      return { source, object }
    })
  previousObjects = currentObjects
  return manifests
}
