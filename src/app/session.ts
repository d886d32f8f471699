import { type Config, isPackageId, type Json, type JsonObject, minors } from '../core/index.ts'
import { t } from '../i18n/index.ts'
import { loadAnyChart } from './base/loading/chart-version.ts'
import { yieldToMain } from './base/loading/first-paint.tsx'
import { giveFirstStart } from './base/loading/first-start.ts'
import { isLink, reviewFragment } from './base/routing/link-fragment.ts'
import { currentEntry, go, replaceAddress } from './base/routing/route.ts'
import { reportLoadFailure } from './base/loading/load-failure.ts'
import { start } from './base/state/dispatch.ts'
import { notify } from './base/state/notices.ts'
import { setResumed } from './base/state/resumed.ts'
import { openTab } from './base/state/output-view.ts'
import { draftAddressKey, draftKey, draftPrefix, readStored, storedKeys } from './base/state/storage.ts'
import { startEngine, whenState } from './base/state/store.ts'
import { newConfig } from './base/state/support.ts'
import { readTabState } from './base/state/tab-state.ts'
import { identifyTab, keepDrafts } from './drafts/keep-drafts.ts'
import { keepTabState } from './drafts/keep-saving.ts'

/** The reader is loaded only if there is something to read. */
const loadDrafts = () => import('./base/state/drafts.ts')

/** The configuration if its chart is available; otherwise null. */
async function withChart(config: Config | null | undefined): Promise<Config | null> {
  if (!config) return null
  const { chart } = config
  return minors.includes(chart) || (isPackageId(chart) && (await loadAnyChart(chart))) ? config : null
}

const openTabConfig = async (stored: Json): Promise<Config | null> =>
  withChart((await loadDrafts()).readOwnConfig(stored))

const openDraft = async (id: string): Promise<Config | null> =>
  readStored(draftKey(id)) === null ? null : withChart((await loadDrafts()).draftOf(id)?.config)

/** The latest draft for which this browser wrote the address. */
async function openDraftAt(fragment: string): Promise<Config | null> {
  const isAt = (id: string): boolean => readStored(draftAddressKey(id)) === fragment
  if (!storedKeys(draftPrefix).some((key) => isAt(key.slice(draftPrefix.length)))) return null
  return withChart((await loadDrafts()).recentDrafts().find(({ id }) => isAt(id))?.config)
}

/** When the draft of some work was saved; null if it has none. */
const lastSaved = async ({ release }: Config): Promise<number | null> =>
  (await loadDrafts()).recentDrafts().find(({ config }) => config.release.name === release.name)?.saved ??
  null

const showLink = (fragment: string): Promise<void> =>
  import('./open-link.ts').then(({ openLink }) => openLink(fragment))

/** The share link in the address that somebody else wrote; null if there is none. */
function foreignLink(): string | null {
  const reviewed = reviewFragment(location.hash)
  if (reviewed !== null) history.replaceState(null, '', `#${reviewed}`)
  const fragment = location.hash.slice(1)
  return isLink(fragment) && !currentEntry() ? fragment : null
}

/** What the page starts with. */
interface Opening {
  /** The user's own work; null if there is none. */
  readonly work: Config | null
  /** What Undo takes back. */
  readonly past?: readonly Config[]
  readonly inputs?: JsonObject
  /** A share link to show in front of it. */
  readonly link: string | null
  /** Set if the work is the state of the tab, or the draft of another tab that the address led to. */
  readonly source?: 'tab' | 'address'
}

/** The address that this tab wrote has only a part of the work, so it counts only if nothing else is left. */
async function findOpening(draftId: string): Promise<Opening> {
  const [state, foreign, fragment] = [readTabState(), foreignLink(), location.hash.slice(1)]
  const own = state?.config === undefined ? null : await openTabConfig(state.config)
  const isRestored = state !== null && (own !== null || state.config === undefined)
  if (isRestored && foreign === null) {
    const past = (await Promise.all(state.past.map(openTabConfig))).filter((one) => one !== null)
    return { work: own, past, inputs: state.inputs, link: fragment === '' ? null : state.link, source: 'tab' }
  }
  const work = own ?? (foreign === null ? await openDraft(draftId) : null)
  if (work || !isLink(fragment)) return { work, link: foreign }
  const found = await openDraftAt(fragment)
  return found ? { work: found, link: null, source: 'address' } : { work: null, link: fragment }
}

/**
 * Starts the page with the state of this tab, its draft or the defaults, and opens a link that somebody else wrote. From then on, saves the
 * work and keeps the configuration in the address. Returns a function to end that.
 */
export async function startSession(): Promise<() => void> {
  const end = new AbortController()
  const tab = await identifyTab()
  const { work, past = [], inputs = {}, link, source } = await findOpening(tab.from)
  await giveFirstStart()
  setResumed(work && { saved: await lastSaved(work) })
  await start(work ?? newConfig, { past, future: [] })
  const isReloaded = source === 'tab' && tab.id === tab.from
  keepDrafts(tab.id, isReloaded && work !== null && link === null, end.signal)
  const fragment = location.hash.slice(1)
  if (link !== null) {
    await showLink(link)
    // The user had moved on from the link to a view with an address of its own.
    if (!isLink(fragment)) replaceAddress(fragment, { view: fragment, tab: 'values' })
  } else if (source === 'address') adoptAddress(fragment)
  else if (!work) offerDrafts()
  if (Object.keys(inputs).length > 0)
    await import('./form/restore-inputs.ts').then((form) => form.restoreInputs(inputs), reportLoadFailure)
  keepTabState(end.signal)
  openTab(currentEntry()?.tab ?? 'values')
  window.addEventListener('hashchange', onPaste, { signal: end.signal })
  void whenState(({ ready }) => ready)
    .then(yieldToMain)
    .then(() => import('./share/keep-address.ts'))
    .then(({ keepAddress }) => keepAddress(end.signal))
    .catch(reportLoadFailure)
  return () => end.abort()
}

/** Makes the address of a draft this tab's own. */
function adoptAddress(fragment: string): void {
  replaceAddress(fragment, currentEntry() ?? { view: '', tab: 'values' })
  notify({ tone: 'info', text: t`Opened your draft for this address. Drafts leave out detected secrets.` })
}

/** Offers drafts of other tabs and earlier visits in a new tab. */
function offerDrafts(): void {
  if (storedKeys(draftPrefix).length === 0) return
  const action = { title: t`Show`, onClick: () => go('open') }
  notify({ tone: 'info', text: t`This browser has drafts of earlier work.`, action })
}

const onPaste = (): void => void openPastedLink().catch(reportLoadFailure)

/** Opens a share link that was entered in the address bar of an open page. */
async function openPastedLink(): Promise<void> {
  const fragment = foreignLink()
  if (fragment === null) return
  await showLink(fragment)
  window.dispatchEvent(new Event('hashchange'))
  await startEngine()
}
