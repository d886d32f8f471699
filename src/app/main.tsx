import { StrictMode, startTransition } from 'react'
import { waitForRemainingTranslations } from '../i18n/languages.ts'
import '../ui/base.css'
import '../ui/tokens.css'
import { replayPrehydrationInput } from './start/replay-prehydration-input.ts'
import { LazyStepPage } from './form/lazy-step-page.ts'
import { reportLoadFailure } from './base/loading/load-failure.ts'
import { loadPreferredLanguage, initialiseTheme } from './base/state/preferences.ts'
import { startSession } from './session.ts'
import { preloadDiagram } from './diagram/LazyDiagram.tsx'
import { preloadStepStatus } from './shell/Steps.tsx'
import { App } from './shell/App.tsx'
import { waitForFormChunks, waitForRuleChunks } from './base/loading/first-paint.ts'
import { loadRulesAndTemplates } from './base/state/store.ts'
import { loadScrollAnchoring } from './base/components/hold-place.ts'
import { loadActionsModule } from './base/state/dispatch.ts'
import { yieldToEventLoop } from './base/loading/scheduling.ts'
import { holdExportsDuringLoad } from '../ui/pending-loads.ts'

// The entry point of the web page. It shows the first view as early as possible, and loads the form, the
// rules and the chart templates afterwards.

/** The element in index.html that appears after ten seconds and says that the page is slow to load. */
const slowLoadNoticeId = 'late'

const webFontNames = ['Inter', 'JetBrains Mono']

/** Starts the page. No top-level `await`: with one, the bundler would no longer merge small files. */
function startPage(): void {
  initialiseTheme()
  const root = document.getElementById('root')
  if (!root) throw new Error('index.html has no #root')
  void showFirstView(root)

  // The following phases begin in this order once the code of the form is downloaded, and then run
  // concurrently. Each calls `waitForFormChunks` itself, because each call resolves in a task of its own.
  // That lets the browser handle input between the phases.
  void waitForFormChunks().then(loadScrollAnchoring).catch(reportLoadFailure)
  void waitForFormChunks().then(loadActionsModule).catch(reportLoadFailure)
  const checksStartedPromise = waitForFormChunks().then(loadAndStartChecks).catch(reportLoadFailure)
  void waitForFormChunks().then(LazyStepPage.preload).catch(reportLoadFailure)
  if (import.meta.env.PROD) void waitForFormChunks().then(enableOffline)

  // The fonts come last, or they would compete with the rules for bandwidth and CPU.
  void checksStartedPromise.then(switchToWebFonts)
}

/** Loads the language and the session, then hydrates or renders the page. */
async function showFirstView(root: HTMLElement): Promise<void> {
  await loadPreferredLanguage()
  // Without a hash, the page opens at its first step. A deep link needs all translations and the form at
  // once.
  const hasDeepLink = location.hash !== ''
  if (hasDeepLink) await waitForRemainingTranslations().catch(reportLoadFailure)
  await Promise.all([startSession(), hasDeepLink ? LazyStepPage.preload() : null])
  await renderApp(root)
}

async function renderApp(root: HTMLElement): Promise<void> {
  // React DOM is evaluated in a task of its own, because a slow phone needs a while for it.
  await yieldToEventLoop()
  const { createRoot, hydrateRoot } = await import('react-dom/client')
  await yieldToEventLoop()
  // The build puts the first step into the page as HTML, which React then takes over.
  const isPrerendered = root.hasChildNodes()
  const onShown = (): void => {
    root.removeAttribute('data-prerendered')
    document.getElementById(slowLoadNoticeId)?.remove()
    if (isPrerendered) replayPrehydrationInput(root)
  }
  const page = (
    <StrictMode>
      <App onShown={onShown} />
    </StrictMode>
  )
  // A transition keeps a slow phone responsive. Hydration already works in slices.
  startTransition(() => {
    if (isPrerendered) hydrateRoot(root, page)
    else createRoot(root).render(page)
  })
}

/**
 * Loads everything that the checks need, and then starts them. The translations, the team's rules and the
 * components that show the results load before the first check, so that no result changes afterwards or is
 * missing for a moment. This occupies the main thread, so the form is shown first.
 */
async function loadAndStartChecks(): Promise<void> {
  const prerequisiteLoaders = [
    waitForRuleChunks,
    waitForRemainingTranslations,
    async () => (await import('./base/loading/load-team-rules.ts')).loadTeamRules(),
    async () => (await import('./base/loading/site-charts.ts')).loadChartList(),
    preloadDiagram,
    preloadStepStatus,
  ]
  await Promise.all(prerequisiteLoaders.map((load) => load().catch(reportLoadFailure)))
  const { applyChartList } = await import('./base/state/apply-chart-list.ts')
  await holdExportsDuringLoad(applyChartList()).catch(reportLoadFailure)
  // The code of the rules is now downloaded. This call evaluates that code and runs the first check.
  await loadRulesAndTemplates()
}

/**
 * Switches to the web fonts in one go, when both have arrived or failed, because each switch lays out all
 * text again.
 */
async function switchToWebFonts(): Promise<void> {
  await Promise.allSettled(webFontNames.map((name) => document.fonts.load(`1em "${name}"`)))
  // On a first visit, this attribute makes the style sheet use the fonts of the computer. Removing it
  // activates the web fonts.
  document.body.removeAttribute('data-installed-fonts')
}

async function enableOffline(): Promise<void> {
  const { startOffline } = await import('./offline/start-offline.ts')
  await startOffline()
}

// A script in the head of index.html imports this module, so it may run from the cache before the body is
// parsed.
if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', startPage)
else startPage()
