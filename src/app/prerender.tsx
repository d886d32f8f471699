import { StrictMode } from 'react'
import { renderToString } from 'react-dom/server'
import {
  buildValuesFileText,
  type Config,
  loadCatalog,
  assessReadiness,
  getSupportStatus,
} from '../core/index.ts'
import {
  computeDefaultConfigFields,
  type VisitorDefaults,
  visitorDefaultsElementId,
  initialiseVisitorDefaults,
} from './base/loading/visitor-defaults.ts'
import { type PrecomputedResults, setPrecomputedResults } from './base/loading/precomputed-results.ts'
import { initialiseState } from './base/state/dispatch.ts'
import { getWizardState, loadRulesAndTemplates } from './base/state/store.ts'
import Diagram from './diagram/Diagram.tsx'
import { App } from './shell/App.tsx'
import { computeStepStatuses } from './shell/step-status.ts'
import { initialConfig } from './base/state/initial-config.ts'
import { getTodayIsoDate } from './base/text/dates.ts'

// Runs at build time. It renders the first step of the wizard to HTML, with the configuration that a new
// visitor starts with and the results of checking it.

/** The content that the build adds to `index.html`. */
export interface PrerenderedPage {
  /**
   * The first step, readable before any script loads. It is hidden from visitors with a link, saved work, or
   * their own theme or language.
   */
  readonly html: string
  /** The ID and the content of a script element that passes the configuration and the results to the page. */
  readonly embeddedData: { readonly id: string; readonly json: string }
  /** The first day on which the check results are no longer shown, such as `2027-01-01`. */
  readonly resultsExpiryDate: string
}

/** Puts the global store into the state that a new visitor gets, and renders the page from that store. */
export async function prerender(): Promise<PrerenderedPage> {
  const visitorDefaults = await computeVisitorDefaults()
  await fillStore(visitorDefaults)
  const precomputedResults = await runChecks()
  setPrecomputedResults(precomputedResults)
  // In the embedded JSON and in HTML attributes, the precomputed results are called the "verdict".
  const json = toScriptSafeJson({ ...visitorDefaults, verdict: precomputedResults })
  return {
    html: renderPageWithDiagram(),
    embeddedData: { id: visitorDefaultsElementId, json },
    resultsExpiryDate: computeResultsExpiryDate(visitorDefaults.values.chart),
  }
}

/**
 * Computes what a new visitor starts with. At first, `initialConfig` has little more than the recommended
 * chart version. It lacks other fields, such as the overrides of the default starting point.
 */
async function computeVisitorDefaults(): Promise<VisitorDefaults> {
  const configFields = await computeDefaultConfigFields(initialConfig)
  const valuesFileText = await buildDefaultValuesFile({ ...initialConfig, ...configFields })
  // These are keys of the embedded JSON. Despite its name, `values` has fields of the config, not Helm
  // values.
  return { values: configFields, file: valuesFileText }
}

async function buildDefaultValuesFile(config: Config): Promise<string> {
  const catalog = await loadCatalog(config.chart)
  if (!catalog) throw new Error(`Chart ${config.chart} is not offered`)
  return buildValuesFileText(config, catalog, config.overrides)
}

async function fillStore(visitorDefaults: VisitorDefaults): Promise<void> {
  // `initialConfig` is a variable of another module. This call reassigns it to a config with the visitor's
  // defaults.
  await initialiseVisitorDefaults(visitorDefaults)
  const completedConfig = initialConfig
  await initialiseState(completedConfig)
}

async function runChecks(): Promise<PrecomputedResults> {
  await loadRulesAndTemplates()
  const { view, config } = getWizardState()
  const { summaries } = computeStepStatuses(getWizardState())
  const manifestCount = view.manifests.length
  return { status: assessReadiness(view, config), summaries, manifests: manifestCount }
}

/** Escapes `<`, so that the JSON cannot close the script element that contains it. */
function toScriptSafeJson(data: VisitorDefaults): string {
  return JSON.stringify(data).replaceAll('<', String.raw`\u003c`)
}

function renderPageWithDiagram(): string {
  const pageHtml = renderToString(
    <StrictMode>
      <App />
    </StrictMode>,
  )
  // The diagram loads lazily, so the page has only an empty slot for it:
  //   <fieldset … data-first-verdict="picture"></fieldset>
  // We put the diagram into that slot.
  const endOfOpeningTag = 'data-first-verdict="picture">'
  return pageHtml.replace(endOfOpeningTag, () => endOfOpeningTag + renderToString(<Diagram />))
}

/** How far ahead the expiry date is set if nothing is known that would outdate the results. */
const distantExpiryYears = 2

/**
 * Returns the day on which the check results become outdated. Rules use the date only to check whether the
 * chart is still supported. Once support has ended, any later day will do.
 */
function computeResultsExpiryDate(chartMinor: string): string {
  const today = getTodayIsoDate()
  const supportEndDate = getSupportStatus(chartMinor, { today })?.until
  if (supportEndDate && supportEndDate > today) return supportEndDate
  return `${new Date().getUTCFullYear() + distantExpiryYears}-01-01`
}
