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
  removeMissingValuePlaceholders,
  type SourceFile,
  type TemplateSet,
} from '../../text/go/template/template-set.ts'
import { deepCopyGoValue, isGoMap, registerGoTypeName, type GoMap } from '../../text/go/template/value.ts'
import { ChartRejection } from './archive.ts'
import type { ParsedChart } from './chart.ts'
import { satisfiesVersionConstraint } from './values.ts'
import { defaultRenderLimits, WorkBudget } from '../../text/go/template/work-budget.ts'

// Renders a chart package that the user supplied, by running its Go templates with our own interpreter.

/**
 * Renders a chart like `helm template`.
 * @param chart the chart with only its enabled subcharts; `input.values` must include all defaults
 * @param now the current time for templates, in milliseconds since 1970
 */
export function renderPackage(chart: ParsedChart, input: RenderInput, now: number): RenderResult {
  try {
    if (chart.kubeVersion && !satisfiesVersionConstraint(chart.kubeVersion, input.kubeVersion))
      throw new ChartRejection(`chart requires kubeVersion: ${chart.kubeVersion}`)
    const budget = new WorkBudget(defaultRenderLimits)
    const templateData = {
      // Templates may change their values, but the originals belong to the caller.
      Values: deepCopyGoValue(input.values) as GoMap,
      Release: buildHelmReleaseObject(input.release),
    }
    const versionedChart = overrideVersion(chart, input.chartVersion)
    const outputs = runTemplates(versionedChart, templateData, input.kubeVersion, { budget, now })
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
  const isStackOverflow = error instanceof RangeError
  if (isStackOverflow) return { ok: false, kind: 'render', message: 'the templates nest too deeply' }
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

/** The place of a chart among its parents, and what it gets from them. */
interface ChartScope {
  /** This is null for the root chart. */
  readonly parentFolder: string | null
  /** The chart's own part of the values. */
  readonly values: GoMap
  /** `.Release` and `.Capabilities`, which are the same for all charts. */
  readonly sharedData: GoMap
}

/** Matches a partial, such as `templates/_helpers.tpl`, which only defines templates and has no output. */
const partialPattern = /(?:^|\/)_[^/]*$/

/** Runs all template files and returns their output. Templates may change the values. */
export function runTemplates(
  chart: ParsedChart,
  { Values, Release }: { readonly Values: GoMap; readonly Release: GoMap },
  kubeVersion: string,
  { budget, ...runContext }: RunContext & { readonly budget: WorkBudget },
): TemplateOutput[] {
  const parsedKubeVersion = parseKubeVersion(kubeVersion)
  if (!parsedKubeVersion) throw new ChartRejection(`${kubeVersion} is not a valid Kubernetes version`)
  const sharedData = { Release, Capabilities: buildCapabilitiesObject(parsedKubeVersion.version) }
  const { files } = prepareTemplateFiles(chart, { parentFolder: null, values: Values, sharedData })
  files.sort(compareDeepestFirst)
  const run = TemplateRun.start(parseTemplatesCached(chart, files), budget, runContext)
  const outputs: TemplateOutput[] = []
  for (const file of files) {
    if (partialPattern.test(file.name)) continue
    // All files of a chart share one `dot`, so `.Template` is set anew for each file.
    file.dot['Template'] = { Name: file.name, BasePath: file.basePath }
    const text = removeMissingValuePlaceholders(run.include(file.name, file.dot))
    // The notes are no manifest, but they must run too, because they can fail.
    if (!file.name.endsWith('NOTES.txt')) outputs.push({ source: file.name, text })
  }
  return outputs
}

/** Replaces the version of a chart. A source checkout has another version than the package built from it. */
function overrideVersion(chart: ParsedChart, version = chart.version): ParsedChart {
  if (version === chart.version) return chart
  return { ...chart, chartObject: { ...chart.chartObject, Version: version, AppVersion: version } }
}

/** Sorts files into Helm's order for parsing and execution: the deepest first, then reverse alphabetical. */
function compareDeepestFirst(a: SourceFile, b: SourceFile): number {
  const depthDifference = b.name.split('/').length - a.name.split('/').length
  if (depthDifference !== 0) return depthDifference
  return a.name < b.name ? 1 : -1
}

/** Returns the data that a chart's templates see as `.`, and the template files of it and its subcharts. */
function prepareTemplateFiles(
  chart: ParsedChart,
  { parentFolder, values, sharedData }: ChartScope,
): { dot: GoMap; files: TemplateFile[] } {
  const isRoot = parentFolder === null
  const folder = isRoot ? chart.name : `${parentFolder}/charts/${chart.name}`
  const dotsBySubchart: GoMap = {}
  const dot: GoMap = {
    ...sharedData,
    Chart: { ...copyChartObject(chart), IsRoot: isRoot },
    Files: buildFilesObject(chart.files),
    Values: registerGoTypeName('common.Values', values),
    Subcharts: dotsBySubchart,
  }
  const files: TemplateFile[] = []
  for (const subchart of chart.subcharts) {
    const section = values[subchart.name]
    const subchartValues = isGoMap(section) ? section : {}
    const preparedSubchart = prepareTemplateFiles(subchart, {
      parentFolder: folder,
      values: subchartValues,
      sharedData,
    })
    dotsBySubchart[subchart.name] = preparedSubchart.dot
    for (const file of preparedSubchart.files) files.push(file)
  }
  for (const { name, text } of chart.templates) {
    // A library chart contributes only its partials.
    if (chart.isLibrary && !partialPattern.test(name)) continue
    files.push({ name: `${folder}/${name}`, text, dot, basePath: `${folder}/templates` })
  }
  return { dot, files }
}

/** Copies `.Chart` for one render, with the Go type of its annotations. */
function copyChartObject(chart: ParsedChart): GoMap {
  const annotations = registerGoTypeName('map[string]string', {
    ...(chart.chartObject['Annotations'] as GoMap),
  })
  return { ...(chart.chartObject as GoMap), Annotations: annotations }
}

const templateCache = new WeakMap<
  ParsedChart['templates'],
  { readonly fileNamesKey: string; readonly templateSet: TemplateSet }
>()

/** Parses a chart's templates again only if the selection of subcharts has changed. */
function parseTemplatesCached(chart: ParsedChart, files: readonly SourceFile[]): TemplateSet {
  const fileNamesKey = files.map(({ name }) => name).join('\n')
  const cacheEntry = templateCache.get(chart.templates)
  if (cacheEntry?.fileNamesKey === fileNamesKey) return cacheEntry.templateSet
  const templateSet = parseTemplateFiles(files)
  templateCache.set(chart.templates, { fileNamesKey, templateSet })
  return templateSet
}

/** The objects of the last render, by the text of their document. */
let previousObjectsByDocument = new Map<string, Manifest['object']>()

/**
 * Parses the documents of all outputs. Those that are unchanged since the last render, as most are while the
 * user types, are not parsed again.
 */
function parseManifests(outputs: readonly TemplateOutput[], budget: WorkBudget): Manifest[] {
  const currentObjectsByDocument = new Map<string, Manifest['object']>()
  const manifests = outputs
    .toSorted((a, b) => (a.source < b.source ? -1 : 1))
    .flatMap(({ source, text }) => splitManifests(text).map((document) => ({ source, document })))
    .map(({ source, document }) => {
      const object = previousObjectsByDocument.get(document) ?? (fromYaml(document) as Manifest['object'])
      // A few lines with YAML aliases (`*name`) can expand beyond the available memory.
      budget.chargeForValue(object)
      currentObjectsByDocument.set(document, object)
      return { source, object }
    })
  previousObjectsByDocument = currentObjectsByDocument
  return manifests
}
