import { isPackageId, type Json, type JsonObject, chartMinorsNewestFirst } from '../core/index.ts'
import { t } from '../i18n/index.ts'
import { loadAnyChart } from './base/loading/chart-version.ts'
import { applyFirstStart } from './base/loading/first-start.ts'
import { isLinkFragment, parseReviewFragment } from './base/routing/link-fragment.ts'
import { readHistoryEntry, navigate, replaceAddress } from './base/routing/route.ts'
import { reportLoadFailure } from './base/loading/load-failure.ts'
import { initialiseState } from './base/state/dispatch.ts'
import { notify } from './base/state/notices.ts'
import { setResumedWork } from './base/state/resumed.ts'
import { openOutputTab } from './base/state/output-view.ts'
import {
  buildDraftAddressKey,
  buildDraftKey,
  draftPrefix,
  readLocalStorage,
  listLocalStorageKeys,
} from './base/state/storage.ts'
import { loadRulesAndTemplates, waitForState } from './base/state/store.ts'
import { readTabState } from './base/state/tab-state.ts'
import { identifyTab, startSavingDrafts } from './drafts/keep-drafts.ts'
import { startSavingTabState } from './drafts/keep-saving.ts'
import type { Config } from '../core/config.ts'
import { yieldToEventLoop } from './base/loading/scheduling.ts'
import { initialConfig } from './base/state/initial-config.ts'

// Decides which configuration the page starts with: the state of this browser tab, a draft in local storage,
// a share link in the address bar, or the defaults.

/** The code that reads drafts is loaded only if there is something to read. */
const loadDrafts = () => import('./base/state/drafts.ts')

/** Returns the configuration if its chart is available, and null otherwise. */
async function keepIfChartAvailable(config: Config | null | undefined): Promise<Config | null> {
  if (!config) return null
  const { chart } = config
  return chartMinorsNewestFirst.includes(chart) || (isPackageId(chart) && (await loadAnyChart(chart)))
    ? config
    : null
}

const openTabConfig = async (stored: Json): Promise<Config | null> =>
  keepIfChartAvailable((await loadDrafts()).readTabConfig(stored))

const openDraft = async (id: string): Promise<Config | null> =>
  readLocalStorage(buildDraftKey(id)) === null
    ? null
    : keepIfChartAvailable((await loadDrafts()).loadDraft(id)?.config)

/** Opens the latest draft for which this browser wrote the given URL fragment. */
async function openDraftByAddress(fragment: string): Promise<Config | null> {
  const hasAddress = (id: string): boolean => readLocalStorage(buildDraftAddressKey(id)) === fragment
  if (!listLocalStorageKeys(draftPrefix).some((key) => hasAddress(key.slice(draftPrefix.length)))) return null
  return keepIfChartAvailable(
    (await loadDrafts()).listRecentDrafts().find(({ id }) => hasAddress(id))?.config,
  )
}

/** Returns when the draft with the same release name was saved; null if there is none. */
const findLastSavedTime = async ({ release }: Config): Promise<number | null> =>
  (await loadDrafts()).listRecentDrafts().find(({ config }) => config.release.name === release.name)?.saved ??
  null

const showLink = (fragment: string): Promise<void> =>
  import('./open-link.ts').then(({ openLink }) => openLink(fragment))

/** Returns the share link in the address bar, unless this tab wrote it; null if there is none. */
function readForeignLink(): string | null {
  const reviewLink = parseReviewFragment(location.hash)
  if (reviewLink !== null) history.replaceState(null, '', `#${reviewLink}`)
  const fragment = location.hash.slice(1)
  return isLinkFragment(fragment) && !readHistoryEntry() ? fragment : null
}

interface InitialState {
  /** The user's own work; null if there is none. */
  readonly work: Config | null
  /** The undo history. */
  readonly past?: readonly Config[]
  readonly inputs?: JsonObject
  /** A share link to show instead of the user's work. */
  readonly link: string | null
  /** Set if the work is the state of the tab, or the draft of another tab that the address led to. */
  readonly source?: 'tab' | 'address'
}

/**
 * Chooses the work and the link to start with. A link that this tab wrote contains only a part of the work,
 * so it is used only if the tab state and the draft are gone.
 */
async function findInitialState(draftId: string): Promise<InitialState> {
  const state = readTabState()
  const foreignLink = readForeignLink()
  const fragment = location.hash.slice(1)
  // First choice: the state that this tab saved before a reload.
  const tabConfig = state?.config === undefined ? null : await openTabConfig(state.config)
  const isRestored = state !== null && (tabConfig !== null || state.config === undefined)
  if (isRestored && foreignLink === null) {
    const past = (await Promise.all(state.past.map(openTabConfig))).filter((config) => config !== null)
    return {
      work: tabConfig,
      past,
      inputs: state.inputs,
      link: fragment === '' ? null : state.link,
      source: 'tab',
    }
  }
  // Second choice: the tab's work behind a link from somebody else, or the tab's draft.
  const work = tabConfig ?? (foreignLink === null ? await openDraft(draftId) : null)
  if (work || !isLinkFragment(fragment)) return { work, link: foreignLink }
  // Last choice: the draft for which the address was written, or else the link itself.
  const draftConfig = await openDraftByAddress(fragment)
  return draftConfig ? { work: draftConfig, link: null, source: 'address' } : { work: null, link: fragment }
}

/**
 * Starts the page with the state of this tab, its draft or the defaults, and opens a link that somebody else
 * wrote. From then on, saves the work and keeps the configuration in the address. Returns a function to end
 * that.
 */
export async function startSession(): Promise<() => void> {
  const sessionEnd = new AbortController()
  // `tab.from` is the ID that this tab had before; it differs from `tab.id` in a duplicated tab.
  const tab = await identifyTab()
  const { work, past = [], inputs = {}, link, source } = await findInitialState(tab.from)
  await applyFirstStart()
  setResumedWork(work && { saved: await findLastSavedTime(work) })
  await initialiseState(work ?? initialConfig, { undoStack: past, redoStack: [] })
  const isReloaded = source === 'tab' && tab.id === tab.from
  startSavingDrafts(tab.id, isReloaded && work !== null && link === null, sessionEnd.signal)
  // Open the link, or tell the user about drafts.
  const fragment = location.hash.slice(1)
  if (link !== null) {
    await showLink(link)
    // The user had moved on from the link to a view with an address of its own.
    if (!isLinkFragment(fragment)) replaceAddress(fragment, { view: fragment, tab: 'values' })
  } else if (source === 'address') adoptAddress(fragment)
  else if (!work) offerDrafts()
  // Restore the invalid text of form fields, then start saving and following the address.
  if (Object.keys(inputs).length > 0)
    await import('./form/restore-inputs.ts').then((form) => form.restoreInputs(inputs), reportLoadFailure)
  startSavingTabState(sessionEnd.signal)
  openOutputTab(readHistoryEntry()?.tab ?? 'values')
  window.addEventListener('hashchange', onHashChange, { signal: sessionEnd.signal })
  void waitForState(({ areRulesLoaded }) => areRulesLoaded)
    .then(yieldToEventLoop)
    .then(() => import('./share/keep-address.ts'))
    .then(({ startUpdatingAddress }) => startUpdatingAddress(sessionEnd.signal))
    .catch(reportLoadFailure)
  return () => sessionEnd.abort()
}

/** Records the address of a draft as written by this tab, and tells the user that the draft was opened. */
function adoptAddress(fragment: string): void {
  replaceAddress(fragment, readHistoryEntry() ?? { view: '', tab: 'values' })
  notify({ tone: 'info', text: t`Opened your draft for this address. Drafts leave out detected secrets.` })
}

/** Offers drafts of other tabs and earlier visits in a new tab. */
function offerDrafts(): void {
  if (listLocalStorageKeys(draftPrefix).length === 0) return
  const action = { title: t`Show`, onClick: () => navigate('open') }
  notify({ tone: 'info', text: t`This browser has drafts of earlier work.`, action })
}

const onHashChange = (): void => void openPastedLink().catch(reportLoadFailure)

/** Opens a share link that was entered in the address bar of an open page. */
async function openPastedLink(): Promise<void> {
  const fragment = readForeignLink()
  if (fragment === null) return
  await showLink(fragment)
  window.dispatchEvent(new Event('hashchange'))
  await loadRulesAndTemplates()
}
