import type { Manifest, RenderInput, RenderResult } from '../render/chart.ts'
import { sortManifests, splitManifests } from '../render/manifests.ts'
import { parseKubeVersion } from '../render/render.ts'
import { fromYaml } from '../../text/go/read-yaml.ts'
import { TemplateError } from '../../text/go/template-error.ts'
import { capabilities, filesObject, releaseObject } from '../../text/go/template/built-in.ts'
import { WorkBudget, defaultLimits } from '../../text/go/template/function.ts'
import {
  parseFiles,
  Run,
  type RunContext,
  withoutNothing,
  type SourceFile,
  type TemplateSet,
} from '../../text/go/template/template-set.ts'
import { deepCopy, isMap, nameType, type GoMap } from '../../text/go/template/value.ts'
import { ChartRejection } from './archive.ts'
import type { PackedChart } from './chart.ts'
import { fits } from './values.ts'

/**
 * `helm template` for a packaged chart. `chart` contains only the enabled subcharts, and `input.values` are complete (see `resolve`);
 * `now`: the current time for templates, in milliseconds since 1970.
 */
export function renderPackage(chart: PackedChart, input: RenderInput, now: number): RenderResult {
  try {
    if (chart.kubeVersion && !fits(chart.kubeVersion, input.kubeVersion))
      throw new ChartRejection(`chart requires kubeVersion: ${chart.kubeVersion}`)
    const budget = new WorkBudget(defaultLimits)
    const data = {
      // Templates may change their values, but the originals belong to the caller.
      Values: deepCopy(input.values) as GoMap,
      Release: releaseObject(input.release),
    }
    const versioned = withVersion(chart, input.chartVersion)
    const outputs = runTemplates(versioned, data, input.kubeVersion, { budget, now })
    return { ok: true, manifests: sortManifests(readAll(outputs, budget)) }
  } catch (error) {
    return rejectionOf(error)
  }
}

/** Errors of the chart's author, Go, YAML or the built-in limits. Any other error is a bug and is thrown again. */
export function rejectionOf(error: unknown): RenderResult & { readonly ok: false } {
  if (error instanceof TemplateError) return { ok: false, kind: error.kind, message: error.message }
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

/** A template file and its data. */
interface Renderable extends SourceFile {
  readonly dot: GoMap
  readonly basePath: string
}

/** The output of all template files, by the given values and release. Templates may change the values. */
export function runTemplates(
  chart: PackedChart,
  { Values, Release }: { readonly Values: GoMap; readonly Release: GoMap },
  kubeVersion: string,
  { budget, ...context }: RunContext & { readonly budget: WorkBudget },
): TemplateOutput[] {
  const host = parseKubeVersion(kubeVersion)
  if (!host) throw new ChartRejection(`${kubeVersion} is not a valid Kubernetes version`)
  const files: Renderable[] = []
  collect(chart, Values, '', { Release, Capabilities: capabilities(host.version) }, files)
  files.sort(deepestFirst)
  const run = Run.start(templatesOf(chart, files), budget, context)
  return files
    .filter((file) => !/(^|\/)_[^/]*$/.test(file.name))
    .map((file) => {
      file.dot['Template'] = { Name: file.name, BasePath: file.basePath }
      return { source: file.name, text: withoutNothing(run.include(file.name, file.dot)) }
    })
    .filter(({ source }) => !source.endsWith('NOTES.txt'))
}

/** A source checkout has another version than the package built from it. */
const withVersion = (chart: PackedChart, version = chart.version): PackedChart =>
  version === chart.version
    ? chart
    : { ...chart, metadata: { ...chart.metadata, Version: version, AppVersion: version } }

/** Helm's order for parsing and execution. */
function deepestFirst({ name: a }: SourceFile, { name: b }: SourceFile): number {
  return b.split('/').length - a.split('/').length || (a < b ? 1 : -1)
}

function chartObject({ metadata }: PackedChart, isRoot: boolean): GoMap {
  const annotations = nameType('map[string]string', { ...(metadata['Annotations'] as GoMap) })
  return { ...(metadata as GoMap), Annotations: annotations, IsRoot: isRoot }
}

/** The files of a chart and its subcharts. Each chart sees its own part of the values. */
function collect(
  chart: PackedChart,
  values: GoMap,
  parent: string,
  common: GoMap,
  files: Renderable[],
): GoMap {
  const path = parent ? `${parent}/charts/${chart.name}` : chart.name
  const subcharts: GoMap = {}
  const dot: GoMap = {
    ...common,
    Chart: chartObject(chart, parent === ''),
    Files: filesObject(chart.files),
    Values: nameType('common.Values', values),
    Subcharts: subcharts,
  }
  for (const subchart of chart.subcharts) {
    const own = values[subchart.name]
    subcharts[subchart.name] = collect(subchart, isMap(own) ? own : {}, path, common, files)
  }
  for (const { name, text } of chart.templates)
    if (!chart.isLibrary || /\/_[^/]*$/.test(name))
      files.push({ name: `${path}/${name}`, text, dot, basePath: `${path}/templates` })
  return dot
}

const parsed = new WeakMap<PackedChart['templates'], { readonly names: string; readonly set: TemplateSet }>()

/** A chart's templates, parsed once per selection of subcharts. */
function templatesOf(chart: PackedChart, files: readonly SourceFile[]): TemplateSet {
  const names = files.map(({ name }) => name).join('\n')
  const known = parsed.get(chart.templates)
  if (known?.names === names) return known.set
  const set = parseFiles(files)
  parsed.set(chart.templates, { names, set })
  return set
}

let lastRead = new Map<string, Manifest['object']>()

/** The documents of all files. Those that are unchanged since the last render, as most are while the user types, are not parsed again. */
function readAll(outputs: readonly TemplateOutput[], budget: WorkBudget): Manifest[] {
  const read = new Map<string, Manifest['object']>()
  const manifests = outputs
    .toSorted((a, b) => (a.source < b.source ? -1 : 1))
    .flatMap(({ source, text }) => splitManifests(text).map((document) => ({ source, document })))
    .map(({ source, document }) => {
      const object = lastRead.get(document) ?? (fromYaml(document) as Manifest['object'])
      // A few lines with aliases can expand beyond the available memory.
      budget.visit(object)
      read.set(document, object)
      return { source, object }
    })
  lastRead = read
  return manifests
}
