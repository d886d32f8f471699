import {
  listChangeEffects,
  releaseReplacedEffect,
  type RenderedRelease,
} from '../../core/cluster/changes/index.ts'
import { defaultConfig, type JsonObject, type LoadedChart } from '../../core/index.ts'
import { collectFindingsForReport, renderReleaseWithGivenPatchVersion } from '../../core/operate/plan/plan.ts'
import {
  chartVersionSchema,
  type SchemaOutput,
  withDefaultValue,
  createObjectSchema,
  withDefaultNull,
  parseValuesInput,
  stringSchema,
  valuesInputSchema,
} from '../../core/text/requests/fields.ts'
import { nodeJsEncodings, createCliDeriveOptions } from '../command.ts'
import { answerJsonLines } from '../batch-lines.ts'
import { toEffectJson } from './json.ts'
import { describeUnknownChart, stripVersionPrefix, loadBuiltInChart } from '../built-in-charts.ts'

// `plan --batch`: each line of JSON describes one change, and is answered with its effects.

/** One side of a change: the release that runs (`from`), or the desired one (`to`). */
const sideSchema = createObjectSchema({
  chart: chartVersionSchema,
  values: withDefaultValue(valuesInputSchema, ''),
  /** The chart version of the first installation. */
  created: withDefaultNull(chartVersionSchema),
  name: withDefaultNull(stringSchema),
  namespace: withDefaultNull(stringSchema),
  /** The namespace in which Helm keeps its record of the release, which Flux can set separately. */
  storageNamespace: withDefaultNull(stringSchema),
})
const requestSchema = createObjectSchema({ from: sideSchema, to: sideSchema })
type ChangeRequest = SchemaOutput<typeof requestSchema>

const identityFields = ['name', 'namespace', 'storageNamespace'] as const

/**
 * Rendered releases by chart version and values, because consecutive lines are often about the same cluster.
 */
const releaseCache = new Map<string, RenderedRelease>()
const maxCachedReleases = 64

/** Answers each line of `plan --batch` with the effects of its change. */
export function answerPlanBatch(lines: readonly string[]): Promise<string> {
  return answerJsonLines(lines, { requestSchema, answerRequest: answerChange })
}

async function answerChange(request: ChangeRequest): Promise<object> {
  const { from, to } = request
  const runningValues = parseValuesInput(from.values)
  const newValues = parseValuesInput(to.values)
  if (!runningValues.ok) return toErrorAnswer(`from.values: ${runningValues.message}`)
  if (!newValues.ok) return toErrorAnswer(`to.values: ${newValues.message}`)

  const runningChart = await loadBuiltInChart(from.chart)
  const newChart = await loadBuiltInChart(to.chart)
  if (!newChart) return toErrorAnswer(describeUnknownChart(to.chart))
  if (!runningChart) return toErrorAnswer(describeUnknownChart(from.chart))
  if (isReleaseReplaced(request)) return { effects: [toEffectJson(releaseReplacedEffect)] }

  const runningRelease = {
    ...renderWithCache(from.chart, runningChart, runningValues.values),
    firstInstalledMinor: from.created && stripVersionPrefix(from.created),
  }
  const newRelease = renderWithCache(to.chart, newChart, newValues.values)
  // The effects depend on which new settings are invalid, so the rules run first. They need the charts of
  // both releases.
  const { errors } = collectFindingsForReport(
    {
      config: defaultConfig,
      runningRelease,
      chart: { ...newChart, runningChart },
      getLintEnvironment: createCliDeriveOptions,
    },
    newRelease,
  )
  // The first path of a finding is its most relevant one.
  const invalidPaths = errors.flatMap(({ paths }) => paths.slice(0, 1))
  return { effects: listChangeEffects(runningRelease, newRelease, invalidPaths).map(toEffectJson) }
}

/**
 * Another name or namespace makes it another release. A field that a side omits is null, and does not count.
 */
function isReleaseReplaced({ from, to }: ChangeRequest): boolean {
  return identityFields.some(
    (field) => from[field] !== null && to[field] !== null && from[field] !== to[field],
  )
}

/** The output has the kind `schema` for all these errors, including unreadable YAML and an unknown chart. */
function toErrorAnswer(message: string): object {
  return { error: { kind: 'schema', message } }
}

function renderWithCache(chartVersion: string, chart: LoadedChart, values: JsonObject): RenderedRelease {
  const cacheKey = `${chartVersion} ${JSON.stringify(values)}`
  const cachedRelease = releaseCache.get(cacheKey)
  if (cachedRelease) return cachedRelease
  const release = renderReleaseWithGivenPatchVersion(defaultConfig, chart, values, nodeJsEncodings)
  if (releaseCache.size >= maxCachedReleases) releaseCache.clear()
  releaseCache.set(cacheKey, release)
  return release
}
