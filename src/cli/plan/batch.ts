import {
  listChangeEffects,
  releaseReplacedEffect,
  type RenderedRelease,
} from '../../core/cluster/changes/index.ts'
import { defaultConfig, type JsonObject, type LoadedChart } from '../../core/index.ts'
import { findNewFindings, renderReleaseWithExactChart } from '../../core/operate/plan/plan.ts'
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
import { nodeJsEncodings, createCliEnvironment } from '../command.ts'
import { answerEach } from '../lines.ts'
import { toEffectJson } from './json.ts'
import { describeUnknownChart, stripVersionPrefix, loadBuiltInChart } from '../built-in-charts.ts'

// `plan --batch`: each line of JSON describes one change, and is answered with its effects.

/** One side of a change. `created`: the chart version of the first installation. */
const sideField = createObjectSchema({
  chart: chartVersionSchema,
  values: withDefaultValue(valuesInputSchema, ''),
  created: withDefaultNull(chartVersionSchema),
  name: withDefaultNull(stringSchema),
  namespace: withDefaultNull(stringSchema),
  storageNamespace: withDefaultNull(stringSchema),
})
const identityParts = ['name', 'namespace', 'storageNamespace'] as const
const changeRequest = createObjectSchema({ from: sideField, to: sideField })

/** Answers each line of `plan --batch` with the effects of its change. */
export const planLines = (lines: readonly string[]): Promise<string> =>
  answerEach(lines, { type: changeRequest, answer: answerChange })

async function answerChange({ from, to }: SchemaOutput<typeof changeRequest>): Promise<object> {
  const [oldValues, newValues] = [parseValuesInput(from.values), parseValuesInput(to.values)]
  if (!oldValues.ok) return toSchemaError(`from.values: ${oldValues.message}`)
  if (!newValues.ok) return toSchemaError(`to.values: ${newValues.message}`)
  const runningChart = await loadBuiltInChart(from.chart)
  const newChart = await loadBuiltInChart(to.chart)
  if (!newChart) return toSchemaError(describeUnknownChart(to.chart))
  if (!runningChart) return toSchemaError(describeUnknownChart(from.chart))
  // Another name or namespace makes it another release. A part that a side omits is null, and does not count.
  const isReplaced = identityParts.some(
    (part) => from[part] !== null && to[part] !== null && from[part] !== to[part],
  )
  if (isReplaced) return { effects: [toEffectJson(releaseReplacedEffect)] }
  const oldRelease = {
    ...renderState(from.chart, oldValues.values, runningChart),
    firstInstalledMinor: from.created && stripVersionPrefix(from.created),
  }
  const newRelease = renderState(to.chart, newValues.values, newChart)
  const chart = { ...newChart, runningChart }
  const { errors } = findNewFindings(
    { config: defaultConfig, runningRelease: oldRelease, chart, getLintEnvironment: createCliEnvironment },
    newRelease,
  )
  const invalidPaths = errors.flatMap(({ paths }) => paths.slice(0, 1))
  const effects = listChangeEffects(oldRelease, newRelease, invalidPaths)
  return { effects: effects.map(toEffectJson) }
}

const toSchemaError = (message: string): object => ({ error: { kind: 'schema', message } })

/** Rendered states by chart and values, because consecutive lines are often about the same cluster. */
const stateCache = new Map<string, RenderedRelease>()
const maxCacheSize = 64

function renderState(chart: string, values: JsonObject, version: LoadedChart): RenderedRelease {
  const key = `${chart} ${JSON.stringify(values)}`
  const cached = stateCache.get(key)
  if (cached) return cached
  const state = renderReleaseWithExactChart(defaultConfig, version, values, nodeJsEncodings)
  if (stateCache.size >= maxCacheSize) stateCache.clear()
  stateCache.set(key, state)
  return state
}
