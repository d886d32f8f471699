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
  readonly values: DefaultConfigFields
  /** The values file as the page shows it: the config's `text` with a header comment above it. */
  readonly file: string
  /** The results of the checks, which the build has run on the config. */
  readonly verdict?: PrecomputedResults
}

/** The ID of the script element that contains the JSON. */
export const visitorDefaultsElementId = 'first-start'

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

  // React's first render must match the HTML from the build, which shows the check results. The first render
  // therefore needs the results even if they are wrong for this visit.
  setPrecomputedResults(defaults?.verdict)
  // Discarding the results affects only the renders after the first one.
  if (!isForDefaultChart || areResultsMarkedAsDoubtful()) discardPrecomputedResults()

  const configFields = isForDefaultChart
    ? embeddedConfigFields
    : await computeDefaultConfigFields(initialConfig)
  setInitialConfig({ ...initialConfig, ...configFields })
}

/**
 * A script in the page (see `scripts/build/verdict-guard.ts`) marks the check results as doubtful if they may
 * not apply to this visit. For example, the site may have rules of a team that the build did not know.
 */
function areResultsMarkedAsDoubtful(): boolean {
  return Boolean(globalThis.document?.querySelector('[data-in-doubt]'))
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
  // The stored field `isGiven` means that the page has chosen the starting point, and not the user.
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
