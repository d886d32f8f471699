import { defaultConfig, memoizeRecent } from '../../core/index.ts'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import { isSameConfig } from '../base/text/describe-config.ts'
import { isLinkFragment } from '../base/routing/link-fragment.ts'
import { subscribeToOutputSelection, getOutputTab } from '../base/state/output-view.ts'
import { findUneditedLink } from '../base/routing/received-link.ts'
import {
  readCurrentAddress,
  readHistoryEntry,
  subscribeToNavigation,
  replaceAddress,
} from '../base/routing/route.ts'
import { getWizardState, subscribe } from '../base/state/store.ts'
import type { Config } from '../../core/config.ts'
import { initialConfig } from '../base/state/initial-config.ts'

// Keeps the current configuration encoded in the URL of the address bar, so that a bookmark restores it.

/**
 * The delay after the last change, and the minimum time between two writes. Browsers limit how often the URL
 * may change.
 */
const debounceMs = 300
const minIntervalMs = 1000

/** Views about another configuration than the page's own. */
const isAboutOtherClusters = (address: string): boolean => /^(broken|clusters)/i.test(address)

/** The link codec has large dictionaries, so it is loaded only after an edit. A failure is reported once. */
const loadCodec = memoizeRecent(() => import('../../core/exchange/share/index.ts').catch(reportLoadFailure))

/**
 * The configuration without its free text; null if a plain address means the same, or if it is too large. A
 * received link stays until the first edit, because it is in the history already.
 */
async function buildAddressLink(config: Config): Promise<string | null> {
  const receivedLink = findUneditedLink(config)
  if (receivedLink) return receivedLink.fragment
  if (isSameConfig(config, initialConfig)) return null
  return (await loadCodec())?.encodeAddressBarFragment(config, defaultConfig) ?? null
}

/**
 * A link to the current step must not add a history entry. The browser would add one, because the URL
 * contains the configuration instead of the step.
 */
function ignoreLinkToCurrentView(event: MouseEvent): void {
  const link = event.target instanceof Element ? event.target.closest('a[href^="#"]') : null
  const isPlainClick = !event.ctrlKey && !event.metaKey && !event.shiftKey
  if (link && isPlainClick && link.getAttribute('href') === `#${readCurrentAddress()}`) event.preventDefault()
}

/**
 * Runs until the signal aborts. The step is stored in the history entry, so that back and forward move
 * between steps. The link is created while the page is idle, never during a keystroke.
 */
export function startUpdatingAddress(signal: AbortSignal): void {
  let timer: ReturnType<typeof setTimeout> | undefined
  let lastWriteTime = -minIntervalMs
  let isLeaving = false
  const buildCachedLink = memoizeRecent(buildAddressLink)
  const writeAddress = async (): Promise<void> => {
    const { config } = getWizardState()
    const link = await buildCachedLink(config)
    const view = readCurrentAddress()
    const historyEntry = readHistoryEntry()
    // A link that somebody entered is about to open.
    const isForeign = !historyEntry && isLinkFragment(location.hash.slice(1))
    const isOutdated = config !== getWizardState().config
    const hasEnded = signal.aborted || isLeaving
    if (hasEnded || isForeign || isOutdated || isAboutOtherClusters(view)) return
    const entry = { view, tab: getOutputTab() }
    const fragment = link ?? view
    const isSame =
      location.hash.slice(1) === fragment && historyEntry?.view === view && historyEntry.tab === entry.tab
    // Entering the same URL again clears the history state, which must then be written again.
    if (isSame && history.state !== null) return
    replaceAddress(fragment, entry)
    lastWriteTime = performance.now()
  }
  const scheduleWrite = (): void => {
    isLeaving = false
    clearTimeout(timer)
    const waitMs = Math.max(debounceMs, lastWriteTime + minIntervalMs - performance.now())
    // Some browsers have no idle callbacks.
    const writeWhenIdle = (): void =>
      void (window.requestIdleCallback ?? setTimeout)(() => void writeAddress(), { timeout: minIntervalMs })
    timer = setTimeout(writeWhenIdle, waitMs)
  }
  document.addEventListener('click', ignoreLinkToCurrentView, { signal })
  // A reload that has begun opens the earlier address, which would look like somebody else's link after
  // another write.
  const markAsLeaving = (): void => {
    isLeaving = true
  }
  window.addEventListener('beforeunload', markAsLeaving, { signal })
  const unsubscribers = [
    subscribe(scheduleWrite),
    subscribeToOutputSelection(scheduleWrite),
    subscribeToNavigation(scheduleWrite),
  ]
  signal.addEventListener('abort', () => unsubscribers.forEach((stop) => stop()))
  scheduleWrite()
}
