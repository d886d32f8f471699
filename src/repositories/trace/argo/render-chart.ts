import { t } from '../../../i18n/index.ts'
import { memoizePerObject } from '../../../core/text/memoize-per-object.ts'
import { inputLimits } from '../../../core/text/values/limits.ts'
import { defaultKubeVersion } from '../../../core/config.ts'
import type { SourceFile } from '../../../core/text/go/template/template-set.ts'
import { buildHelmReleaseObject } from '../../../core/text/go/template/built-in.ts'
import { deepCopyGoValue, type GoMap } from '../../../core/text/go/template/value.ts'
import type { ParsedChart } from '../../../core/chart/package/chart.ts'
import {
  convertToRenderFailure,
  runTemplates,
  type TemplateOutput,
} from '../../../core/chart/package/render.ts'
import { resolveChartValues } from '../../../core/chart/package/values.ts'
import type { Json } from '../../../core/text/json.ts'
import { findLineIndex, indexTextPositions } from '../../../core/text/values/positions.ts'
import type { TracedCluster } from '../traced-cluster.ts'
import { findReachablePaths } from '../referenced-paths.ts'
import { listFilesRecursively, toNormalizedPath, type Repository, TooMuchWorkError } from '../repository.ts'
import { parseTracedYaml } from '../read-traced.ts'
import {
  createTracedMap,
  getTracedValue,
  isTracedMap,
  type TracedMap,
  type FileLine,
  type LineLocator,
  toPlainJson,
  type TracedValue,
  traceJson,
} from '../traced.ts'
import { MarkerRegistry, removeMarkerCharacters } from './markers.ts'
import { NotEvaluatedError, EvaluatorLimitationError } from './not-evaluated.ts'
import {
  canRenderInstallerObjects,
  isChartFolder,
  listLocalSubchartFolders,
  parseRepositoryChart,
  type RepositoryChart,
} from './repository-chart.ts'
import { MarkedValueFactory } from './marked-values.ts'
import { TracingEvaluator } from './tracing-evaluator.ts'
import { defaultRenderLimits, WorkBudget } from '../../../core/text/go/template/work-budget.ts'
import { describeEngineLimit } from '../../../core/text/go/helm-error.ts'

// Renders a Helm chart of the repository, to find the Applications and releases that it creates. The
// templates run twice: normally for the output, and then with an invisible marker character on each value, to
// find the file and line behind each part of that output.

type ReleaseIdentity = Pick<TracedCluster, 'name' | 'namespace'>

interface RenderInput {
  readonly chart: ParsedChart
  readonly folder: string
  readonly release: ReleaseIdentity
}

/** The result of the run with markers. */
interface MarkedRendering {
  readonly markerRegistry: MarkerRegistry
  readonly outputsByTemplateName: ReadonlyMap<string, string>
}

/** Rendering a chart counts as this many steps towards the limit on the work for a repository. */
const workStepsPerChart = 100

const getLineStarts = memoizePerObject(({ text }: SourceFile) => indexTextPositions(text).lineStarts)

/**
 * Returns the documents that a chart renders, or none if it cannot install virtual clusters. Each value has
 * the line of the template or values file that determines it.
 * @throws NotEvaluatedError if Helm rejects the chart
 */
export function renderRepositoryChart(
  repository: Repository,
  chart: RepositoryChart,
  release: ReleaseIdentity,
): readonly TracedValue[] {
  const { folder } = chart
  const chartYamlPath = toNormalizedPath(folder, 'Chart.yaml')
  if (!isChartFolder(repository, folder))
    throw new NotEvaluatedError(t`${chartYamlPath} is not in this repository.`)
  if (!canRenderInstallerObjects(repository, folder)) return []
  repository.chargeWorkBudget(workStepsPerChart)
  try {
    return renderDocuments(repository, chart, release)
  } catch (error) {
    if (error instanceof NotEvaluatedError || error instanceof TooMuchWorkError) throw error
    const { message } = convertToRenderFailure(error)
    throw new NotEvaluatedError(
      describeEngineLimit({ message }) ?? t`Helm rejects the chart in ${folder || '.'}: ${message}`,
      {
        file: chartYamlPath,
        line: 1,
      },
    )
  }
}

/** A "foundation" is an object whose deletion takes the data of a virtual cluster with it. */
export const foundationKindPattern = /\bkind["']?:\s*["']?(?:Namespace|PersistentVolumeClaim)\b/

/**
 * Renders the Namespaces and claims of a chart that `renderRepositoryChart` skips. If its templates
 * fail, for example without a remote library chart, they are read as text: that still finds a fixed name.
 */
export function renderChartFoundations(
  repository: Repository,
  { folder, values }: RepositoryChart,
  release: ReleaseIdentity,
): readonly TracedMap[] {
  if (canRenderInstallerObjects(repository, folder)) return []
  const readText = (file: string): string => repository.files.get(file) ?? ''
  const files = [...findReachablePaths([folder], (parent) => listLocalSubchartFolders(repository, parent))]
    .flatMap((chartFolder) => listFilesRecursively(repository, toNormalizedPath(chartFolder, 'templates')))
    .filter((file) => foundationKindPattern.test(readText(file)))
  if (files.length === 0) return []
  try {
    const resolved = resolveChartValues(parseRepositoryChart(repository, folder), toPlainJson(values))
    const input = { chart: resolved.chart, folder, release }
    return renderWithoutMarkers(input, resolved.values).flatMap(({ source, text }) =>
      parseFoundations(text, toRepositoryPath(source, input)),
    )
  } catch (error) {
    // `convertToRenderFailure` rethrows a bug of ours.
    if (!(error instanceof NotEvaluatedError || error instanceof TooMuchWorkError))
      convertToRenderFailure(error)
    return files.flatMap((file) => parseFoundations(readText(file).replaceAll(/\{\{[^{}]*\}\}/g, ''), file))
  }
}

function parseFoundations(text: string, file: string): readonly TracedMap[] {
  const result = foundationKindPattern.test(text) ? parseTracedYaml(text, () => ({ file, line: 1 })) : null
  return result?.ok ? result.documents.filter(isTracedMap) : []
}

function renderDocuments(
  repository: Repository,
  { folder, values: tracedValues }: RepositoryChart,
  release: ReleaseIdentity,
): readonly TracedValue[] {
  const { chart, values: effectiveValues } = resolveChartValues(
    parseRepositoryChart(repository, folder),
    toPlainJson(tracedValues),
  )
  const input: RenderInput = { chart, folder, release }
  const outputs = renderWithoutMarkers(input, effectiveValues)
  // A value without any known location is attributed to the line with the release name.
  const locatedValues = addLocations(effectiveValues, tracedValues, release.name.location)
  const markedRendering = renderWithMarkers(input, locatedValues)
  return outputs.flatMap((output) => {
    const templateFilePath = toRepositoryPath(output.source, input)
    const locate = createOutputLocator(output, templateFilePath, markedRendering)
    return parseOutput(output.text, templateFilePath, locate)
  })
}

function renderWithoutMarkers({ chart, release }: RenderInput, values: Json): readonly TemplateOutput[] {
  const templateData = { Values: deepCopyGoValue(values) as GoMap, Release: createReleaseObject(release) }
  return runTemplates(chart, templateData, defaultKubeVersion, {
    budget: new WorkBudget(defaultRenderLimits),
  })
}

/**
 * Runs the templates with markers. If they fail, the result has no outputs. The rendered documents are then
 * still right, and only lack their exact lines.
 */
function renderWithMarkers(input: RenderInput, values: TracedValue): MarkedRendering {
  const markerRegistry = new MarkerRegistry()
  try {
    const outputs = runMarkedTemplates(input, values, markerRegistry)
    return {
      markerRegistry,
      outputsByTemplateName: new Map(outputs.map(({ source, text }) => [source, text])),
    }
  } catch (error) {
    // The error is ignored, unless it is a bug of ours: `convertToRenderFailure` rethrows such an error.
    convertToRenderFailure(error)
    return { markerRegistry, outputsByTemplateName: new Map() }
  }
}

function runMarkedTemplates(
  input: RenderInput,
  values: TracedValue,
  markerRegistry: MarkerRegistry,
): readonly TemplateOutput[] {
  const valueFactory = new MarkedValueFactory(markerRegistry)
  const releaseObject = createMarkedReleaseObject(input.release, valueFactory)
  const templateData = { Values: valueFactory.toMarkedData(values) as GoMap, Release: releaseObject }
  const getTemplateMarker = (template: SourceFile, offset: number): string => {
    const line = findLineIndex(getLineStarts(template), offset) + 1
    return markerRegistry.getTemplateLineMarker({ file: toRepositoryPath(template.name, input), line })
  }
  return runTemplates(input.chart, templateData, defaultKubeVersion, {
    budget: new WorkBudget(defaultRenderLimits),
    createEvaluator: (environment, data, template) => {
      // `template` is null for a template inside the values, which has no file of its own.
      const getMarkerAtOffset = template ? (offset: number) => getTemplateMarker(template, offset) : null
      return new TracingEvaluator(environment, data, valueFactory, getMarkerAtOffset)
    },
  })
}

/** Creates what templates see as `.Release`. */
function createReleaseObject({ name, namespace }: ReleaseIdentity): GoMap {
  return buildHelmReleaseObject({
    name: name.value,
    namespace: namespace?.value ?? 'default',
    isUpgrade: false,
  })
}

function createMarkedReleaseObject(release: ReleaseIdentity, valueFactory: MarkedValueFactory): GoMap {
  const releaseObject = { ...createReleaseObject(release), Name: valueFactory.toMarkedData(release.name) }
  if (!release.namespace) return releaseObject
  return { ...releaseObject, Namespace: valueFactory.toMarkedData(release.namespace) }
}

/**
 * Returns a function that finds the origin of each position in an output. If the markers have changed that
 * output, everything is located on the first line of the template.
 */
function createOutputLocator(
  output: TemplateOutput,
  templateFilePath: string,
  { markerRegistry, outputsByTemplateName }: MarkedRendering,
): LineLocator {
  const templateStart = { file: templateFilePath, line: 1 }
  const markedText = outputsByTemplateName.get(output.source)
  const areMarkersUsable = markedText !== undefined && removeMarkerCharacters(markedText) === output.text
  return areMarkersUsable ? markerRegistry.createLocator(markedText, templateStart) : () => templateStart
}

function parseOutput(text: string, templateFilePath: string, locate: LineLocator): readonly TracedValue[] {
  const result = parseTracedYaml(text, locate)
  if (result.ok) return result.documents
  const reason = t`${templateFilePath} renders invalid YAML: ${result.message}`
  // We do not parse very long texts, although Helm may accept them.
  if (text.length > inputLimits.textCharacters) throw new EvaluatorLimitationError(reason, result.location)
  throw new NotEvaluatedError(reason, result.location)
}

/** Turns Helm's name for a template, `CHART/templates/app.yaml`, into `FOLDER/templates/app.yaml`. */
function toRepositoryPath(templateName: string, { chart, folder }: RenderInput): string {
  return toNormalizedPath(folder, templateName.slice(`${chart.name}/`.length))
}

/**
 * Gives each part of a value the location that the same path has in `tracedValue`. A part that is not in
 * there, such as a default of a subchart, gets the location of its parent.
 */
function addLocations(
  value: Json,
  tracedValue: TracedValue | undefined,
  parentLocation: FileLine,
): TracedValue {
  const location = tracedValue?.location ?? parentLocation
  if (value === null || typeof value !== 'object') return traceJson(value, location)
  const locateChild = (child: Json, key: string): TracedValue =>
    addLocations(child, getTracedValue(tracedValue, [key]), location)
  if (Array.isArray(value)) {
    const items = value.map((item: Json, index) => locateChild(item, String(index)))
    return { kind: 'list', items, location }
  }
  const entries = Object.entries(value as Readonly<Record<string, Json>>).map(
    ([key, child]) => [key, locateChild(child, key)] as const,
  )
  return createTracedMap(location, entries)
}
