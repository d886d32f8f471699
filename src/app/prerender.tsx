import { StrictMode } from 'react'
import { renderToString } from 'react-dom/server'
import { buildValuesFileText, loadCatalog, assessReadiness, getSupportStatus } from '../core/index.ts'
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

/**
 * `App` renders an empty element with this attribute in place of the lazily loaded diagram. The text is the
 * end of its opening tag, after which the diagram is inserted.
 */
const diagramSlotTagEnd = 'data-first-verdict="picture">'

/** How far ahead the expiry date is set if nothing is known that would outdate the results. */
const distantExpiryYears = 2

/** Puts the global store into the state that a new visitor gets, and renders the page from that store. */
export async function prerender(): Promise<PrerenderedPage> {
  const visitorDefaults = await computeVisitorDefaults()
  const { values: configFields } = visitorDefaults
  // This sets `initialConfig`, so it must run before the store is filled.
  await initialiseVisitorDefaults(visitorDefaults)
  await initialiseState(initialConfig)
  const checkResults = await runChecks()
  setPrecomputedResults(checkResults)

  // In the embedded JSON, the check results have the key `verdict`.
  const json = toScriptSafeJson({ ...visitorDefaults, verdict: checkResults })
  return {
    html: renderPageWithDiagram(),
    embeddedData: { id: visitorDefaultsElementId, json },
    resultsExpiryDate: computeResultsExpiryDate(configFields.chart),
  }
}

/** Computes the configuration of a new visitor, and the text of its values file. */
async function computeVisitorDefaults(): Promise<VisitorDefaults> {
  const configFields = await computeDefaultConfigFields(initialConfig)
  const catalog = await loadCatalog(configFields.chart)
  if (!catalog) throw new Error(`Chart ${configFields.chart} is not offered`)
  const valuesFileText = buildValuesFileText(
    { ...initialConfig, ...configFields },
    catalog,
    configFields.overrides,
  )
  // The embedded JSON has the fields of the config under `values`, and the text of the values file under
  // `file`.
  return { values: configFields, file: valuesFileText }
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
  // The diagram loads lazily, so it is rendered separately and inserted into its empty slot.
  return pageHtml.replace(diagramSlotTagEnd, (tagEnd) => tagEnd + renderToString(<Diagram />))
}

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
