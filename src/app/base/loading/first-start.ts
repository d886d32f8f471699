import type { Config } from '../../../core/config.ts'
import {
  discardPrecomputedResults,
  type PrecomputedResults,
  setPrecomputedResults,
} from './precomputed-results.ts'
import { initialConfig, setInitialConfig } from '../state/initial-config.ts'

// Provides the configuration that a new visitor starts with. The build computes it and embeds it in the page,
// so that it can be shown before most code has loaded.

/** The values that a new visitor sees, and the chart version that they are for. */
type FirstValues = Pick<Config, 'chart' | 'overrides' | 'text' | 'start'>

export interface FirstStart {
  readonly values: FirstValues
  /** Their values file, with its header. */
  readonly file: string
  /** The results of checking these values, computed at build time. */
  readonly verdict?: PrecomputedResults
}

/**
 * Element of the page into which the build writes these values, because the code that computes them loads
 * later.
 */
export const firstStartId = 'first-start'

/** Computes the values of the starting point "Highly available" (`ha`). */
export async function computeFirstValues(config: Config): Promise<FirstValues> {
  const { writeStartingPoint } = await import('../../../wizard/steps/start/write.ts')
  const choice = { presetId: 'ha', presetOptions: [] }
  const { text, values } = writeStartingPoint(choice, config)
  return { chart: config.chart, overrides: values, text, start: { ...choice, text, isGiven: true } }
}

function readFirstStart(): FirstStart | null {
  const json = globalThis.document?.getElementById(firstStartId)?.textContent
  return json ? (JSON.parse(json) as FirstStart) : null
}

let firstFile: string | null = null

/**
 * Returns the values file to show until the code that writes it has loaded. The file of a new visitor is
 * complete, so no line moves later.
 */
export const getEarlyValuesFile = (config: Config): string =>
  (config === initialConfig && firstFile) || config.text

/**
 * Lets new visitors start with "Highly available": its file shows what the page is for, and its nodes can
 * fail.
 */
export async function applyFirstStart(firstStart = readFirstStart()): Promise<void> {
  const isCurrent = firstStart?.values.chart === initialConfig.chart
  firstFile = isCurrent ? firstStart.file : null
  setPrecomputedResults(firstStart?.verdict)
  // `data-in-doubt` is set by the build's guard script if the embedded check results may not apply to this
  // visit.
  if (!isCurrent || globalThis.document?.querySelector('[data-in-doubt]')) discardPrecomputedResults()
  setInitialConfig({
    ...initialConfig,
    ...(isCurrent ? firstStart.values : await computeFirstValues(initialConfig)),
  })
}

/**
 * Switches a first visit to the web fonts once, when both have arrived or failed, because each switch lays
 * out all text again. Call it after the rules have loaded, or the fonts compete with them for bandwidth and
 * CPU.
 */
export async function loadFonts(): Promise<void> {
  await Promise.allSettled(['Inter', 'JetBrains Mono'].map((name) => document.fonts.load(`1em "${name}"`)))
  document.body.removeAttribute('data-installed-fonts')
}
