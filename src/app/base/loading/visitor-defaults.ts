import type { Config } from '../../../core/index.ts'
import {
  discardPrecomputedResults,
  type PrecomputedResults,
  setPrecomputedResults,
} from './precomputed-results.ts'
import { initialConfig, setInitialConfig } from '../state/initial-config.ts'
import type { DefaultConfigFields } from '../../../wizard/steps/start/write.ts'

// Provides the config that a new visitor starts with. The build computes that config, runs the checks on it,
// and embeds both in the page as JSON. The page can thus show them before most code has loaded.

export async function computeDefaultConfigFields(config: Config): Promise<DefaultConfigFields> {
  const { buildDefaultConfigFields } = await import('../../../wizard/steps/start/write.ts')
  return buildDefaultConfigFields(config)
}

/** The JSON that the build embeds in the page. */
export interface VisitorDefaults {
  readonly values: DefaultConfigFields
  /** The values file as the page shows it: the config's `text` with a header comment above it. */
  readonly file: string
  /** The results of the checks. */
  readonly verdict?: PrecomputedResults
}

/** The ID of the script element that contains the JSON. */
export const visitorDefaultsElementId = 'first-start'

function readEmbeddedDefaults(): VisitorDefaults | null {
  const json = globalThis.document?.getElementById(visitorDefaultsElementId)?.textContent
  return json ? (JSON.parse(json) as VisitorDefaults) : null
}

let embeddedDefaults: VisitorDefaults | null = null

/** Sets the initial config and its check results from the embedded JSON. Without it, computes the config. */
export async function initialiseVisitorDefaults(defaults = readEmbeddedDefaults()): Promise<void> {
  embeddedDefaults = defaults

  // The HTML from the build shows the check results, and React's first render must match that HTML. So the
  // results are always stored, even if they are wrong for this visit.
  const checkResults = defaults?.verdict
  setPrecomputedResults(checkResults)
  // Discarding does not delete the stored results. It sets a flag that hides them, and React reads that flag
  // only after the first render.
  if (!defaults || areResultsMarkedAsDoubtful()) discardPrecomputedResults()

  const configFields = defaults?.values ?? (await computeDefaultConfigFields(initialConfig))
  setInitialConfig({ ...initialConfig, ...configFields })
}

/**
 * Checks whether a script in the page (`scripts/build/verdict-guard.ts`) has found that the check results may
 * not apply to this visit. For example, the site may have rules of a team that the build did not know.
 */
function areResultsMarkedAsDoubtful(): boolean {
  return Boolean(globalThis.document?.querySelector('[data-in-doubt]'))
}

/**
 * Returns the values file to show until the code that writes it has loaded. A new visitor gets the embedded
 * file, which already has its header, so that the lines do not shift later.
 */
export function getValuesFileWhileLoading(config: Config): string {
  const isUnedited = config === initialConfig
  if (isUnedited && embeddedDefaults?.values.chart === config.chart) return embeddedDefaults.file
  return config.text
}
