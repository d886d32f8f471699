import { t } from '../../../i18n/index.ts'
import { memoizePerObject } from '../../../core/text/once-for.ts'
import { inputLimits } from '../../../core/text/values/limits.ts'
import { defaultKubeVersion } from '../../../core/config.ts'
import type { SourceFile } from '../../../core/text/go/template/template-set.ts'
import { buildHelmReleaseObject } from '../../../core/text/go/template/built-in.ts'
import { deepCopyGoValue, type GoMap } from '../../../core/text/go/template/value.ts'
import type { PackedChart } from '../../../core/chart/package/chart.ts'
import {
  convertToRenderFailure,
  runTemplates,
  type TemplateOutput,
} from '../../../core/chart/package/render.ts'
import { resolveChartValues } from '../../../core/chart/package/values.ts'
import type { Json } from '../../../core/text/json.ts'
import { findLineIndex, indexTextPositions } from '../../../core/text/values/positions.ts'
import type { TracedCluster } from '../traced-cluster.ts'
import { toNormalizedPath, type Repository, TooMuchWorkError } from '../repository.ts'
import { parseTracedYaml } from '../read-traced.ts'
import {
  getTracedValue,
  type FileLine,
  type LineLocator,
  toPlainJson,
  type TracedValue,
  traceJson,
} from '../traced.ts'
import { Markers, stripMarkers } from './markers.ts'
import { NotEvaluatedError, EvaluatorLimitationError } from './not-evaluated.ts'
import {
  canInstallClusters,
  isChartFolder,
  packRepositoryChart,
  type RepositoryChart,
} from './repository-chart.ts'
import { MarkedValues, TracingEvaluator } from './tracing-evaluator.ts'
import { defaultRenderLimits, WorkBudget } from '../../../core/text/go/template/work-budget.ts'

// Renders a Helm chart of the repository, to find the Applications and releases that it creates. The
// templates run twice: normally for the output, and with invisible markers on the values, to find the file
// and line behind each part of it.

type Release = Pick<TracedCluster, 'name' | 'namespace'>

/** Rendering a chart counts as much as this many objects towards the limit on the work for a repository. */
const workPerChart = 100

/**
 * Returns the documents that a chart renders, or none if it cannot install virtual clusters. Each value has
 * the line of the template or values file that determines it.
 * @throws NotEvaluatedError if Helm rejects the chart
 */
export function renderRepositoryChart(
  repository: Repository,
  { folder, values }: RepositoryChart,
  release: Release,
): readonly TracedValue[] {
  if (!isChartFolder(repository, folder))
    throw new NotEvaluatedError(t`${toNormalizedPath(folder, 'Chart.yaml')} is not in this repository.`)
  if (!canInstallClusters(repository, folder)) return []
  repository.chargeWorkBudget(workPerChart)
  try {
    const chart = packRepositoryChart(repository, folder)
    const resolved = resolveChartValues(chart, toPlainJson(values))
    const outputs = runPlain(resolved.chart, resolved.values, release)
    const locatorFactories = runTraced(
      resolved.chart,
      copyLines(resolved.values, values, release.name.location),
      release,
      folder,
    )
    return outputs.flatMap(({ source, text }) => {
      const start = { file: toRepositoryPath(source, chart, folder), line: 1 }
      const result = parseTracedYaml(text, locatorFactories.get(source)?.(text) ?? (() => start))
      // An output that is only too long for us may be valid.
      const ErrorClass =
        text.length > inputLimits.textCharacters ? EvaluatorLimitationError : NotEvaluatedError
      if (!result.ok)
        throw new ErrorClass(t`${start.file} renders invalid YAML: ${result.message}`, result.location)
      return result.documents
    })
  } catch (error) {
    if (error instanceof NotEvaluatedError || error instanceof TooMuchWorkError) throw error
    throw new NotEvaluatedError(
      t`Helm rejects the chart in ${folder || '.'}: ${convertToRenderFailure(error).message}`,
      {
        file: toNormalizedPath(folder, 'Chart.yaml'),
        line: 1,
      },
    )
  }
}

/**
 * Returns no output if the run with markers fails. The values are then still right, and only lack their exact
 * lines.
 */
function tryRendering(run: () => readonly TemplateOutput[]): readonly TemplateOutput[] {
  try {
    return run()
  } catch (error) {
    convertToRenderFailure(error) // Rethrows errors that are not Helm's.
    return []
  }
}

/** Returns the path of a template in the repository. `source` starts with the name of the chart. */
const toRepositoryPath = (source: string, { name }: PackedChart, folder: string): string =>
  toNormalizedPath(folder, source.slice(name.length + 1))

const getLineStarts = memoizePerObject(({ text }: SourceFile) => indexTextPositions(text).lineStarts)

const createReleaseObject = ({ name, namespace }: Release) =>
  buildHelmReleaseObject({ name: name.value, namespace: namespace?.value ?? 'default', isUpgrade: false })

function runPlain(chart: PackedChart, values: Json, release: Release): readonly TemplateOutput[] {
  const Release = createReleaseObject(release)
  const context = { budget: new WorkBudget(defaultRenderLimits) }
  return runTemplates(
    chart,
    { Values: deepCopyGoValue(values) as GoMap, Release },
    defaultKubeVersion,
    context,
  )
}

/**
 * Runs the templates with markers. For each template, returns a function that gives the locator for its
 * lines, provided that the markers have not changed its output.
 */
function runTraced(
  chart: PackedChart,
  values: TracedValue,
  { name, namespace }: Release,
  folder: string,
): ReadonlyMap<string, (expectedOutput: string) => LineLocator | undefined> {
  const markers = new Markers()
  const markedValues = new MarkedValues(markers)
  const createMarkerLookup = (file: SourceFile) => (offset: number) => {
    const line = findLineIndex(getLineStarts(file), offset) + 1
    return markers.getMarker({ file: toRepositoryPath(file.name, chart, folder), line }, 'template')
  }
  const Release = {
    ...createReleaseObject({ name, namespace }),
    Name: markedValues.mark(name),
    ...(namespace && { Namespace: markedValues.mark(namespace) }),
  }
  const run = (): readonly TemplateOutput[] =>
    runTemplates(chart, { Values: markedValues.mark(values) as GoMap, Release }, defaultKubeVersion, {
      budget: new WorkBudget(defaultRenderLimits),
      evaluator: (environment, data, file) =>
        new TracingEvaluator(environment, data, markedValues, file && createMarkerLookup(file)),
    })
  return new Map(
    tryRendering(run).map(({ source, text }) => [
      source,
      (expectedOutput) =>
        stripMarkers(text) === expectedOutput
          ? markers.createLocator(text, { file: toRepositoryPath(source, chart, folder), line: 1 })
          : undefined,
    ]),
  )
}

/**
 * Gives each part of a value the line that the same path has in `tracedValue`. A part that it lacks, such as
 * a default of a subchart, gets the line of its parent.
 */
function copyLines(value: Json, tracedValue: TracedValue | undefined, defaultLine: FileLine): TracedValue {
  const at = tracedValue?.location ?? defaultLine
  if (value === null || typeof value !== 'object') return traceJson(value, at)
  if (Array.isArray(value)) {
    const items = value.map((item: Json, index) =>
      copyLines(item, getTracedValue(tracedValue, [String(index)]), at),
    )
    return { kind: 'list', items, location: at }
  }
  const entries = Object.entries(value as Readonly<Record<string, Json>>).map(
    ([key, item]) => [key, copyLines(item, getTracedValue(tracedValue, [key]), at)] as const,
  )
  return { kind: 'map', entries: new Map(entries), location: at }
}
