import { effectsOf, replacedEffect, type State } from '../../core/cluster/changes/index.ts'
import { defaultConfig, type JsonObject, type LoadedChart } from '../../core/index.ts'
import { newFindings, stateAt } from '../../core/operate/plan/plan.ts'
import {
  chartField,
  type FieldValue,
  fieldWithDefault,
  objectField,
  optionalField,
  readValuesField,
  stringField,
  valuesField,
} from '../../core/text/requests/fields.ts'
import { findVersion, nativeCodec, nodeEnvironment, plainVersion, unknownChart } from '../command.ts'
import { answerEach } from '../lines.ts'
import { effectJson } from './json.ts'

/** One side of a change. `created`: the chart version of the first installation. */
const end = objectField({
  chart: chartField,
  values: fieldWithDefault(valuesField, ''),
  created: optionalField(chartField),
  name: optionalField(stringField),
  namespace: optionalField(stringField),
  storageNamespace: optionalField(stringField),
})
const identityParts = ['name', 'namespace', 'storageNamespace'] as const
const change = objectField({ from: end, to: end })

/** Answers each line of `plan --batch` with the effects of its change. */
export const planLines = (lines: readonly string[]): Promise<string> =>
  answerEach(lines, { type: change, answer })

async function answer({ from, to }: FieldValue<typeof change>): Promise<object> {
  const [before, after] = [readValuesField(from.values), readValuesField(to.values)]
  if (!before.ok) return rejected(`from.values: ${before.message}`)
  if (!after.ok) return rejected(`to.values: ${after.message}`)
  const [running, version] = [await findVersion(from.chart), await findVersion(to.chart)]
  if (!version || !running) return rejected(unknownChart((version ? from : to).chart))
  if (identityParts.some((part) => from[part] !== null && to[part] !== null && from[part] !== to[part]))
    return { effects: [effectJson(replacedEffect)] }
  const old = {
    ...rendered(from.chart, before.values, running),
    created: from.created && plainVersion(from.created),
  }
  const next = rendered(to.chart, after.values, version)
  const chart = { ...version, running }
  const { errors } = newFindings(
    { config: defaultConfig, from: old, chart, environment: nodeEnvironment },
    next,
  )
  const effects = effectsOf(
    old,
    next,
    errors.flatMap(({ paths }) => paths.slice(0, 1)),
  )
  return { effects: effects.map(effectJson) }
}

const rejected = (message: string): object => ({ error: { kind: 'schema', message } })

/** Lines in a row are often about the same cluster. */
const lately = new Map<string, State>()
const kept = 64

function rendered(chart: string, values: JsonObject, version: LoadedChart): State {
  const key = `${chart} ${JSON.stringify(values)}`
  const known = lately.get(key)
  if (known) return known
  const side = stateAt(defaultConfig, version, values, nativeCodec)
  if (lately.size >= kept) lately.clear()
  lately.set(key, side)
  return side
}
