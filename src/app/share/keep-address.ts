import { defaultConfig, memoizeRecent, type Config } from '../../core/index.ts'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import { isSameConfig } from '../base/text/describe-config.ts'
import { isLinkFragment } from '../base/routing/link-fragment.ts'
import { subscribeToOutputSelection, getOutputTab } from '../base/state/output-view.ts'
import { findUneditedLink } from '../base/routing/received-link.ts'
import {
  readCurrentRoute,
  readSavedHistoryEntry,
  subscribeToNavigation,
  replaceUrlFragment,
} from '../base/routing/route.ts'
import { getWizardState, subscribe } from '../base/state/store.ts'
import { initialConfig } from '../base/state/initial-config.ts'

// Keeps the current configuration encoded in the URL fragment, so that a bookmark restores it. The fragment
// then cannot name the route (the current step or view, such as `install`). The route is stored in the
// browser's history entry instead, so that Back and Forward still move between steps.

/** The URL is written this long after the last change. */
const debounceMs = 300

/** Browsers limit how often the URL may change. */
const minWriteIntervalMs = 1000

/**
 * Matches the routes of the views that are not about the page's own configuration: troubleshooting (`broken`)
 * and `clusters`.
 */
const routeWithoutConfigPattern = /^(broken|clusters)/i

/**
 * The encoder has large dictionaries, so it is loaded only after an edit. The result is cached, so that a
 * failure is reported only once.
 */
const loadLinkEncoder = memoizeRecent(() =>
  import('../../core/exchange/share/index.ts').catch(reportLoadFailure),
)

/**
 * Updates the URL after each change, until the signal aborts. The fragment is built while the page is idle,
 * never during a keystroke.
 */
export function startUpdatingAddress(signal: AbortSignal): void {
  let timer: ReturnType<typeof setTimeout> | undefined
  let earliestWriteTime = 0
  let isPageUnloading = false
  const buildCachedFragment = memoizeRecent(buildConfigFragment)

  async function updateUrl(): Promise<void> {
    const { config } = getWizardState()
    const configFragment = await buildCachedFragment(config)
    // An edit during the wait has scheduled its own update, so this fragment is outdated.
    const hasConfigChanged = config !== getWizardState().config
    if (signal.aborted || isPageUnloading || hasConfigChanged) return
    const hasWritten = writeUrlIfNeeded(configFragment)
    if (hasWritten) earliestWriteTime = performance.now() + minWriteIntervalMs
  }

  function scheduleUpdate(): void {
    // A further change shows that the page was not unloaded after all.
    isPageUnloading = false
    clearTimeout(timer)
    const waitMs = Math.max(debounceMs, earliestWriteTime - performance.now())
    timer = setTimeout(() => runWhenIdle(() => void updateUrl()), waitMs)
  }

  // A reload opens the URL that was current when it began. If we wrote a newer one after that, the reloaded
  // page would not recognise its URL, and would take it for somebody else's link.
  function stopWritingDuringUnload(): void {
    isPageUnloading = true
  }

  document.addEventListener('click', ignoreLinkToCurrentRoute, { signal })
  window.addEventListener('beforeunload', stopWritingDuringUnload, { signal })
  const unsubscribers = [
    subscribe(scheduleUpdate),
    subscribeToOutputSelection(scheduleUpdate),
    subscribeToNavigation(scheduleUpdate),
  ]
  signal.addEventListener('abort', () => unsubscribers.forEach((unsubscribe) => unsubscribe()))
  scheduleUpdate()
}

function runWhenIdle(callback: () => void): void {
  // Some browsers have no idle callbacks.
  if (typeof window.requestIdleCallback === 'function')
    window.requestIdleCallback(callback, { timeout: minWriteIntervalMs })
  else setTimeout(callback)
}

/**
 * Encodes the configuration, without the values and comments that could contain a password. Returns null if
 * it is too large, or if it is the configuration with which the page starts anyway.
 */
async function buildConfigFragment(config: Config): Promise<string | null> {
  // A received link is not encoded again until the first edit. Any password in that link is already in the
  // browser's history, so removing it would protect nothing.
  const receivedLink = findUneditedLink(config)
  if (receivedLink) return receivedLink.fragment
  if (isSameConfig(config, initialConfig)) return null
  const encoder = await loadLinkEncoder()
  // The fragment stores only the differences from the constant `defaultConfig`.
  return encoder?.encodeAddressBarFragment(config, defaultConfig) ?? null
}

/** Puts the configuration into the URL or, without one, the route. Returns whether anything was written. */
function writeUrlIfNeeded(configFragment: string | null): boolean {
  const route = readCurrentRoute()
  const currentFragment = location.hash.slice(1)
  // The entry (the stored route and output tab) exists only if this page has written the URL itself.
  const currentEntry = readSavedHistoryEntry()
  // If the user has just pasted a link into the address bar, it must not be overwritten before it is opened.
  const isPastedLinkPending = !currentEntry && isLinkFragment(currentFragment)
  if (isPastedLinkPending || routeWithoutConfigPattern.test(route)) return false

  const newFragment = configFragment ?? route
  const newEntry = { view: route, tab: getOutputTab() }
  const isSameEntry = currentEntry?.view === newEntry.view && currentEntry.tab === newEntry.tab
  // If the user enters the same URL again, the browser clears `history.state`. `currentEntry` still exists
  // then, because session storage has a copy. In that case, we must write `history.state` again.
  const hasHistoryState = history.state !== null
  const isUpToDate = currentFragment === newFragment && isSameEntry && hasHistoryState
  if (isUpToDate) return false
  replaceUrlFragment(newFragment, newEntry)
  return true
}

/**
 * A link to the current route must not add a history entry. The browser would add one, because the URL
 * contains the configuration instead of the route.
 */
function ignoreLinkToCurrentRoute(event: MouseEvent): void {
  const link = event.target instanceof Element ? event.target.closest('a[href^="#"]') : null
  const isPlainClick = !event.ctrlKey && !event.metaKey && !event.shiftKey
  if (!link || !isPlainClick) return
  if (link.getAttribute('href') === `#${readCurrentRoute()}`) event.preventDefault()
}
