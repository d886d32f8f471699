import { t } from '../../../i18n/index.ts'
import { onceFor } from '../../../core/text/once-for.ts'
import { limits } from '../../../core/text/values/limits.ts'
import { defaultKubeVersion } from '../../../core/config.ts'
import { WorkBudget, defaultLimits } from '../../../core/text/go/template/function.ts'
import type { SourceFile } from '../../../core/text/go/template/template-set.ts'
import { releaseObject } from '../../../core/text/go/template/built-in.ts'
import { deepCopy, type GoMap } from '../../../core/text/go/template/value.ts'
import type { PackedChart } from '../../../core/chart/package/chart.ts'
import { rejectionOf, runTemplates, type TemplateOutput } from '../../../core/chart/package/render.ts'
import { resolve } from '../../../core/chart/package/values.ts'
import type { Json } from '../../../core/text/json.ts'
import { lineIndexAt, positions } from '../../../core/text/values/positions.ts'
import type { FoundCluster } from '../found-cluster.ts'
import { joinPath, type Repository, TooMuchWork } from '../read-folder.ts'
import { readTracedText } from '../read-traced.ts'
import { getTraced, type FileLine, type PlaceOf, plainJson, type Traced, traceJson } from '../traced.ts'
import { Markers, withoutMarkers } from './markers.ts'
import { NotEvaluated, OutOfReach } from './not-evaluated.ts'
import { hasInstallers, isChartFolder, packedChart, type RepositoryChart } from './repository-chart.ts'
import { MarkedValues, TracingEvaluator } from './tracing-evaluator.ts'

type Release = Pick<FoundCluster, 'name' | 'namespace'>

/**
 * The documents that a chart renders, if it can install others. Each value has the line of the template or values file that determines it.
 * @throws NotEvaluated if Helm rejects the chart
 */
export function renderChart(
  repository: Repository,
  { folder, values }: RepositoryChart,
  release: Release,
): readonly Traced[] {
  if (!isChartFolder(repository, folder))
    throw new NotEvaluated(t`${joinPath(folder, 'Chart.yaml')} is not in this repository.`)
  if (!hasInstallers(repository, folder)) return []
  repository.spend(100)
  try {
    const chart = packedChart(repository, folder)
    const resolved = resolve(chart, plainJson(values))
    const plain = runPlain(resolved.chart, resolved.values, release)
    const places = runTraced(
      resolved.chart,
      traceLike(resolved.values, values, release.name.at),
      release,
      folder,
    )
    return plain.flatMap(({ source, text }) => {
      const start = { file: fileOf(source, chart, folder), line: 1 }
      const read = readTracedText(text, places.get(source)?.(text) ?? (() => start))
      const Failure = text.length > limits.length ? OutOfReach : NotEvaluated
      if (!read.ok) throw new Failure(t`${start.file} renders invalid YAML: ${read.message}`, read.at)
      return read.documents
    })
  } catch (error) {
    if (error instanceof NotEvaluated || error instanceof TooMuchWork) throw error
    throw new NotEvaluated(t`Helm rejects the chart in ${folder || '.'}: ${rejectionOf(error).message}`, {
      file: joinPath(folder, 'Chart.yaml'),
      line: 1,
    })
  }
}

/** Without places, values are still right. */
function withoutFailure(run: () => readonly TemplateOutput[]): readonly TemplateOutput[] {
  try {
    return run()
  } catch (error) {
    rejectionOf(error)
    return []
  }
}

/** The path of a template in the repository. Its source starts with the name of the chart. */
const fileOf = (source: string, { name }: PackedChart, folder: string): string =>
  joinPath(folder, source.slice(name.length + 1))

const lineStartsOf = onceFor(({ text }: SourceFile) => positions(text).lineStarts)

const builtInRelease = ({ name, namespace }: Release) =>
  releaseObject({ name: name.value, namespace: namespace?.value ?? 'default', isUpgrade: false })

function runPlain(chart: PackedChart, values: Json, release: Release): readonly TemplateOutput[] {
  const Release = builtInRelease(release)
  const context = { budget: new WorkBudget(defaultLimits) }
  return runTemplates(chart, { Values: deepCopy(values) as GoMap, Release }, defaultKubeVersion, context)
}

/** Runs the templates again to follow the values. The result has the lines of an output, if it is the expected one. */
function runTraced(
  chart: PackedChart,
  values: Traced,
  { name, namespace }: Release,
  folder: string,
): ReadonlyMap<string, (expected: string) => PlaceOf | undefined> {
  const markers = new Markers()
  const marked = new MarkedValues(markers)
  const markerIn = (file: SourceFile) => (offset: number) => {
    const line = lineIndexAt(lineStartsOf(file), offset) + 1
    return markers.of({ file: fileOf(file.name, chart, folder), line }, 'template')
  }
  const Release = {
    ...builtInRelease({ name, namespace }),
    Name: marked.of(name),
    ...(namespace && { Namespace: marked.of(namespace) }),
  }
  const run = (): readonly TemplateOutput[] =>
    runTemplates(chart, { Values: marked.of(values) as GoMap, Release }, defaultKubeVersion, {
      budget: new WorkBudget(defaultLimits),
      evaluator: (environment, data, file) =>
        new TracingEvaluator(environment, data, marked, file && markerIn(file)),
    })
  return new Map(
    withoutFailure(run).map(({ source, text }) => [
      source,
      (expected) =>
        withoutMarkers(text) === expected
          ? markers.placesIn(text, { file: fileOf(source, chart, folder), line: 1 })
          : undefined,
    ]),
  )
}

/** Values with the places that the same paths have in another tree. Defaults of subcharts have none. */
function traceLike(value: Json, known: Traced | undefined, otherwise: FileLine): Traced {
  const at = known?.at ?? otherwise
  if (value === null || typeof value !== 'object') return traceJson(value, at)
  if (Array.isArray(value)) {
    const items = value.map((item: Json, index) => traceLike(item, getTraced(known, [String(index)]), at))
    return { kind: 'list', items, at }
  }
  const entries = Object.entries(value as Readonly<Record<string, Json>>).map(
    ([key, item]) => [key, traceLike(item, getTraced(known, [key]), at)] as const,
  )
  return { kind: 'map', entries: new Map(entries), at }
}
