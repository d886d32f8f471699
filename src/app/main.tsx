import { StrictMode, startTransition } from 'react'
import { waitForLocale } from '../i18n/languages.ts'
import '../ui/base.css'
import '../ui/tokens.css'
import { replayPrehydrationInput } from './start/replay-prehydration-input.ts'
import { FormStep } from './form/form-engine.ts'
import { reportLoadFailure } from './base/loading/load-failure.ts'
import { startLanguage, startTheme } from './base/state/preferences.ts'
import { startSession } from './session.ts'
import { preloadDiagram } from './diagram/LazyDiagram.tsx'
import { preloadStepStatus } from './shell/Steps.tsx'
import { App } from './shell/App.tsx'
import { waitForFormChunks, waitForRulesAndTemplates } from './base/loading/first-paint.ts'
import { loadFonts } from './base/loading/first-start.ts'
import { loadRulesAndTemplates } from './base/state/store.ts'
import { startTeam } from './base/loading/start-team.ts'
import { loadActionsModule } from './base/state/dispatch.ts'
import { yieldToEventLoop } from './base/loading/scheduling.ts'

// The entry point of the web page. It shows the first view as early as possible, and loads the form, the
// rules and the chart templates afterwards.

/** Starts the page. No top-level `await`: with one, the bundler would no longer merge small files. */
function startPage(): void {
  startTheme()
  const root = document.getElementById('root')
  if (!root) throw new Error('index.html has no #root')
  void showFirstView(root)

  // After the first paint, these phases begin in this order, each in its own task, and run concurrently.
  void waitForFormChunks().then(loadActionsModule).catch(reportLoadFailure)
  void waitForFormChunks().then(startRules).catch(reportLoadFailure).then(loadFonts)
  void waitForFormChunks().then(FormStep.preload).catch(reportLoadFailure)
  if (import.meta.env.PROD) void waitForFormChunks().then(enableOffline)
}

/** Loads the language and the session, then hydrates or renders the page. */
async function showFirstView(root: HTMLElement): Promise<void> {
  await startLanguage()
  // Any other view needs more than the first step: load its data and form right away.
  const opensOtherView = location.hash !== ''
  if (opensOtherView) await waitForLocale().catch(reportLoadFailure)
  await Promise.all([startSession(), opensOtherView ? FormStep.preload() : null])
  // React DOM is evaluated in a task of its own, because a slow phone needs a while for it.
  await yieldToEventLoop()
  const { createRoot, hydrateRoot } = await import('react-dom/client')
  await yieldToEventLoop()
  // The build puts the first step into the page as HTML, which React then takes over.
  const isPrerendered = root.hasChildNodes()
  const onShown = (): void => {
    root.removeAttribute('data-prerendered')
    document.getElementById('late')?.remove()
    if (isPrerendered) replayPrehydrationInput(root)
  }
  const page = (
    <StrictMode>
      <App onShown={onShown} />
    </StrictMode>
  )
  // As a transition, so that a slow phone stays responsive. Hydration already works in slices.
  startTransition(() => {
    if (isPrerendered) hydrateRoot(root, page)
    else createRoot(root).render(page)
  })
}

/**
 * Loads the translations, rules and templates. They occupy the main thread, so the form is shown first. The
 * team's rules and the components that show the check results load before the first `derive`, so that no
 * result changes afterwards or is missing for a moment.
 */
async function startRules(): Promise<void> {
  const loaders = [waitForRulesAndTemplates, waitForLocale, startTeam, preloadDiagram, preloadStepStatus]
  await Promise.all(loaders.map((load) => load().catch(reportLoadFailure)))
  await loadRulesAndTemplates()
}

async function enableOffline(): Promise<void> {
  const { startOffline } = await import('./offline/start-offline.ts')
  await startOffline()
}

// The loader in the head imports this module, which may run from the cache before the body is parsed.
if (document.readyState === 'loading') document.addEventListener('DOMContentLoaded', startPage)
else startPage()
