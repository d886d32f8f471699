import { type Config, defaultConfig, keepLast } from '../../core/index.ts'
import { reportLoadFailure } from '../base/loading/load-failure.ts'
import { isSameConfig } from '../base/text/describe-config.ts'
import { isLink } from '../base/routing/link-fragment.ts'
import { onTab, shownTab } from '../base/state/output-view.ts'
import { untouchedLink } from '../base/routing/received-link.ts'
import { currentAddress, currentEntry, onMove, replaceAddress } from '../base/routing/route.ts'
import { current, subscribe } from '../base/state/store.ts'
import { newConfig } from '../base/state/support.ts'

/** Pause after the last change, and between two addresses, in milliseconds. Browsers limit how often an address may change. */
const debounceMs = 300
const pause = 1000

/** Views about another configuration than the page's own. */
const isElsewhere = (address: string): boolean => /^(broken|clusters)/i.test(address)

/** The dictionaries are large, and a visitor who only looks needs none. A failure is reported once. */
const loadCodec = keepLast(() => import('../../core/exchange/share/index.ts').catch(reportLoadFailure))

/**
 * The configuration without its free text; null if a plain address means the same, or if it is too large. A received link stays until the
 * first edit, because it is in the history already.
 */
async function linkTo(config: Config): Promise<string | null> {
  const received = untouchedLink(config)
  if (received) return received.fragment
  if (isSameConfig(config, newConfig)) return null
  return (await loadCodec())?.encodeAddress(config, defaultConfig) ?? null
}

/** Without the configuration in the address, a link to the current step would add no entry to the history either. */
function stay(event: MouseEvent): void {
  const link = event.target instanceof Element ? event.target.closest('a[href^="#"]') : null
  const isPlain = !event.ctrlKey && !event.metaKey && !event.shiftKey
  if (link && isPlain && link.getAttribute('href') === `#${currentAddress()}`) event.preventDefault()
}

/**
 * Keeps the configuration in the address bar. The step stays in the history entry, so that back and forward move between steps. The link is
 * created while the page is idle, never during a keystroke. Ends with the signal.
 */
export function keepAddress(signal: AbortSignal): void {
  let timer: ReturnType<typeof setTimeout> | undefined
  let changed = -pause
  let isLeaving = false
  const linkOf = keepLast(linkTo)
  const write = async (): Promise<void> => {
    const { config } = current()
    const link = await linkOf(config)
    const [view, known] = [currentAddress(), currentEntry()]
    // A link that somebody entered is about to open.
    const isForeign = !known && isLink(location.hash.slice(1))
    if (signal.aborted || isLeaving || isForeign || isElsewhere(view) || config !== current().config) return
    const [entry, fragment] = [{ view, tab: shownTab() }, link ?? view]
    const isSame = location.hash.slice(1) === fragment && known?.view === view && known.tab === entry.tab
    if (isSame && history.state !== null) return
    replaceAddress(fragment, entry)
    changed = performance.now()
  }
  const plan = (): void => {
    isLeaving = false
    clearTimeout(timer)
    const wait = Math.max(debounceMs, changed + pause - performance.now())
    timer = setTimeout(
      () => (window.requestIdleCallback ?? setTimeout)(() => void write(), { timeout: pause }),
      wait,
    )
  }
  document.addEventListener('click', stay, { signal })
  // A reload that has begun opens the earlier address, which would look like somebody else's link after another write.
  window.addEventListener('beforeunload', () => void (isLeaving = true), { signal })
  const stops = [subscribe(plan), onTab(plan), onMove(plan)]
  signal.addEventListener('abort', () => stops.forEach((stop) => stop()))
  plan()
}
