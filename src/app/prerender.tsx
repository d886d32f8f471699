import { StrictMode } from 'react'
import { renderToString } from 'react-dom/server'
import { buildValuesFileText, loadCatalog, assessReadiness, getSupportStatus } from '../core/index.ts'
import { computeFirstValues, firstStartId, applyFirstStart } from './base/loading/first-start.ts'
import { type PrecomputedResults, setPrecomputedResults } from './base/loading/precomputed-results.ts'
import { initialiseState } from './base/state/dispatch.ts'
import { getWizardState, loadRulesAndTemplates } from './base/state/store.ts'
import { getTodayIsoDate } from './base/state/version-advice.ts'
import Diagram from './diagram/Diagram.tsx'
import { App } from './shell/App.tsx'
import { computeStepStatuses } from './shell/step-status.ts'
import { initialConfig } from './base/state/initial-config.ts'

// Runs at build time. It renders the first step to HTML, together with the "verdict": the results of checking
// the values that a new visitor starts with.

/** The content that the build adds to `index.html`. */
export interface PrerenderedPage {
  /**
   * The first step, readable before any script loads. Hidden from visitors with a link, saved work, or their
   * own theme or language.
   */
  readonly html: string
  /** The values that it shows, as data for the script that takes over. */
  readonly data: { readonly id: string; readonly json: string }
  /** The first day on which its verdict is not shown. */
  readonly until: string
}

async function deriveVerdict(): Promise<PrecomputedResults> {
  await loadRulesAndTemplates()
  const { view, config } = getWizardState()
  const { summaries } = computeStepStatuses(getWizardState())
  return { status: assessReadiness(view, config), summaries, manifests: view.manifests.length }
}

/**
 * Returns the day on which the verdict becomes outdated. Rules use the date only to check whether the chart
 * is still supported. Once support has ended, any later day will do.
 */
function computeVerdictExpiry(chart: string): string {
  const { until = '' } = getSupportStatus(chart, { today: getTodayIsoDate() }) ?? {}
  const laterDay = `${new Date().getUTCFullYear() + 2}-01-01`
  return until > getTodayIsoDate() ? until : laterDay
}

export async function prerender(): Promise<PrerenderedPage> {
  const values = await computeFirstValues(initialConfig)
  const catalog = await loadCatalog(values.chart)
  if (!catalog) throw new Error(`Chart ${values.chart} is not offered`)
  const firstStart = {
    values,
    file: buildValuesFileText({ ...initialConfig, ...values }, catalog, values.overrides),
  }
  await applyFirstStart(firstStart)
  await initialiseState(initialConfig)
  const verdict = await deriveVerdict()
  setPrecomputedResults(verdict)
  // With `<` escaped, the JSON cannot close the script element that contains it.
  const json = JSON.stringify({ ...firstStart, verdict }).replaceAll('<', String.raw`\u003c`)
  const page = renderToString(
    <StrictMode>
      <App />
    </StrictMode>,
  )
  return {
    // The diagram loads lazily, so it is rendered separately and inserted into its empty slot.
    html: page.replace('data-first-verdict="picture">', (slot) => slot + renderToString(<Diagram />)),
    data: { id: firstStartId, json },
    until: computeVerdictExpiry(values.chart),
  }
}
