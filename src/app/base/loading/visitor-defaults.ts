import type { Config } from '../../../core/index.ts'
import {
  discardPrecomputedResults,
  type PrecomputedResults,
  setPrecomputedResults,
} from './precomputed-results.ts'
import { initialConfig, setInitialConfig } from '../state/initial-config.ts'

// Provides the configuration that a new visitor starts with. The build computes it and embeds it in the page
// as JSON, so that it can be shown before most code has loaded.

/** The fields of the config that a starting point sets, and the chart version that they are for. */
type DefaultConfigFields = Pick<Config, 'chart' | 'overrides' | 'text' | 'start'>

/** The JSON that the build embeds in the page. */
export interface VisitorDefaults {
  /** The fields of the config. Despite the name, these are more than the Helm values. */
  readonly values: DefaultConfigFields
  /** The text of the values file, with its header. */
  readonly file: string
  /** The results of checking this config, computed at build time. */
  readonly verdict?: PrecomputedResults
}

/** The ID of the script element that contains the JSON. */
export const visitorDefaultsElementId = 'first-start'

/**
 * A script in the page (see `scripts/build/verdict-guard.ts`) sets this attribute if the embedded check
 * results may not apply to this visit, for example because the site has rules of a team.
 */
const unreliableResultsSelector = '[data-in-doubt]'

/** The embedded values file; null if there is none for the default chart version. */
let embeddedValuesFile: string | null = null

/**
 * Sets the initial config and its check results. They are taken from the embedded JSON if that is for the
 * default chart version. Otherwise, the config is computed.
 */
export async function initialiseVisitorDefaults(defaults = readEmbeddedDefaults()): Promise<void> {
  const embeddedConfigFields = defaults?.values
  const isForDefaultChart = embeddedConfigFields?.chart === initialConfig.chart
  embeddedValuesFile = isForDefaultChart ? (defaults?.file ?? null) : null

  // The build has rendered the HTML with the check results. React's hydration must render the same HTML, so
  // the results are always set. Discarding them takes effect only after hydration.
  setPrecomputedResults(defaults?.verdict)
  const areResultsReliable =
    isForDefaultChart && !globalThis.document?.querySelector(unreliableResultsSelector)
  if (!areResultsReliable) discardPrecomputedResults()

  const configFields = isForDefaultChart
    ? embeddedConfigFields
    : await computeDefaultConfigFields(initialConfig)
  setInitialConfig({ ...initialConfig, ...configFields })
}

/**
 * Returns the config fields for the starting point "Highly available". New visitors get that starting point
 * for two reasons: its values file is a good example of what the page can do, and its cluster survives the
 * failure of a node.
 */
export async function computeDefaultConfigFields(config: Config): Promise<DefaultConfigFields> {
  const { generateStartingPointFile } = await import('../../../wizard/steps/start/write.ts')
  const highlyAvailable = { presetId: 'ha', presetOptions: [] }
  const { text, values: overrides } = generateStartingPointFile(highlyAvailable, config)
  // `isGiven` records that the page, and not the user, has chosen the starting point.
  const start = { ...highlyAvailable, text, isGiven: true }
  return { chart: config.chart, overrides, text, start }
}

/**
 * Returns the values file to show until the code that writes it has loaded. A new visitor gets the embedded
 * file, which already has its header, so that the lines do not shift later.
 */
export function getValuesFileWhileLoading(config: Config): string {
  const isUnedited = config === initialConfig
  if (isUnedited && embeddedValuesFile) return embeddedValuesFile
  return config.text
}

function readEmbeddedDefaults(): VisitorDefaults | null {
  const json = globalThis.document?.getElementById(visitorDefaultsElementId)?.textContent
  return json ? (JSON.parse(json) as VisitorDefaults) : null
}
