import type { JsonObject } from '../../text/json.ts'
import { equals } from '../../text/values/tree.ts'
import type { RenderResult } from './chart.ts'
import type { ChartTemplates } from './context.ts'
import { renderTemplates, type TemplatesInput } from './render.ts'

interface KnownResult {
  readonly chart: ChartTemplates
  readonly values: JsonObject
  readonly result: RenderResult
}

/** Enough for the fixes of one file, or the steps of one plan. */
const maxResults = 64
/** Only the latest of longer values is kept, to limit memory. */
const maxKeyLength = 100_000

/** The least recently used comes first. */
const results = new Map<string, KnownResult>()

/** `renderTemplates` with a cache: an action, its set-ups, the rules and a plan each render the same values. */
export function renderOnce(input: TemplatesInput): RenderResult {
  const { chart, chartVersion, kubeVersion, release, values } = input
  const key = JSON.stringify([chartVersion, kubeVersion, release, values])
  const known = results.get(key)
  // JSON has the same text for null, NaN and infinity.
  const result =
    known?.chart === chart && equals(known.values, values) ? known.result : renderTemplates(input)
  if (key.length > maxKeyLength) results.clear()
  results.delete(key)
  results.set(key, { chart, values, result })
  const [oldest = ''] = results.keys()
  if (results.size > maxResults) results.delete(oldest)
  return result
}
