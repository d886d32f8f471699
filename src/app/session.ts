import {
  isChartPackageId,
  type Json,
  type JsonObject,
  chartMinorsNewestFirst,
  type Config,
} from '../core/index.ts'
import { t } from '../i18n/index.ts'
import { loadBuiltInOrPackagedChart } from './base/loading/chart-version.ts'
import { initialiseVisitorDefaults } from './base/loading/visitor-defaults.ts'
import { isLinkFragment, parseLegacyViewHash } from './base/routing/link-fragment.ts'
import { readFragment, readSavedHistoryEntry, navigate, replaceUrlFragment } from './base/routing/route.ts'
import { reportLoadFailure } from './base/loading/load-failure.ts'
import { initialiseState } from './base/state/dispatch.ts'
import { notify } from './base/state/notices.ts'
import { setRestoredConfigInfo } from './base/state/restored-config.ts'
import { openOutputTab } from './base/state/output-view.ts'
import {
  buildDraftUrlStorageKey,
  buildDraftStorageKey,
  draftStorageKeyPrefix,
  readLocalStorage,
  listLocalStorageKeys,
} from './base/state/storage.ts'
import { loadRulesAndTemplates, waitForState } from './base/state/store.ts'
import { readTabState } from './base/state/tab-state.ts'
import { startSavingDrafts } from './drafts/save-drafts.ts'
import { identifyTab } from './drafts/tab-identity.ts'
import { startSavingTabState } from './drafts/autosave.ts'
import { yieldToEventLoop } from './base/loading/scheduling.ts'
import { initialConfig } from './base/state/initial-config.ts'

// Decides which configuration the page starts with. A configuration can come from three places:
// - The "tab state", which a browser tab saves to survive a reload. It also has the steps for Undo.
// - A "draft" in local storage, which is saved under the ID of a tab and outlives that tab.
// - A share link in the URL fragment.
//
// While the user works, the page itself writes a share link into the URL. With each URL that it writes, the
// page saves the current view and output tab in the browser's history entry. So a link without a saved
// history entry is an "external link": the user has opened or pasted it.

/** What the page starts with. */
interface SessionStart {
  /** The user's own configuration; null if there is none. */
  readonly userConfig: Config | null
  /**
   * Where `userConfig` was found: in the state that the tab saved, or in the draft that belongs to the link
   * in the URL. It is unset for any other origin.
   */
  readonly source?: 'tab-state' | 'draft-of-link'
  readonly undoStack?: readonly Config[]
  /** The invalid text that form fields had before the reload, by field name. */
  readonly invalidInputs?: JsonObject
  /** The fragment of a share link to show instead of `userConfig`. */
  readonly linkToShow: string | null
}

type TabState = NonNullable<ReturnType<typeof readTabState>>

/** The code that reads drafts is loaded only if there is something to read. */
const importDraftsModule = () => import('./base/state/drafts.ts')

/**
 * Fills the store with the configuration to start with. From then on, saves each change and mirrors it in the
 * URL. Returns a function that stops this.
 */
export async function startSession(): Promise<() => void> {
  const sessionEnd = new AbortController()
  // `previousTabId` is the ID that the tab had before this page load. A reloaded tab keeps that ID, but a
  // duplicated tab gets a new one.
  const { tabId, previousTabId } = await identifyTab()
  const start = await chooseSessionStart(previousTabId)
  await initialiseStore(start)

  const isReloaded = start.source === 'tab-state' && tabId === previousTabId
  const showsUserConfig = start.userConfig !== null && start.linkToShow === null
  // The last edits before a reload are in the tab state, but may not have reached the draft.
  startSavingDrafts({ tabId, isNewerThanDraft: isReloaded && showsUserConfig, signal: sessionEnd.signal })

  if (start.linkToShow !== null) {
    await openLinkAndKeepView(start.linkToShow)
  } else if (start.source === 'draft-of-link') {
    markLinkAsWrittenByThisTab()
    notify({ tone: 'info', text: t`Opened your draft for this address. Drafts leave out detected secrets.` })
  } else if (!start.userConfig) {
    offerDrafts()
  }

  await restoreInvalidInputs(start.invalidInputs)
  startSavingTabState(sessionEnd.signal)
  openOutputTab(readSavedHistoryEntry()?.tab ?? 'values')
  syncWithAddressBar(sessionEnd.signal)
  return () => sessionEnd.abort()
}

/** Chooses the configuration and the link to start with. */
async function chooseSessionStart(previousTabId: string): Promise<SessionStart> {
  const tabState = readTabState()
  rewriteLegacyLink()
  const externalLink = findExternalLink()
  const fragment = readFragment()
  // The tab state has no config if the user has changed nothing.
  const hasTabConfig = tabState?.config !== undefined
  const tabConfig = hasTabConfig ? await loadTabConfig(tabState.config) : null

  // 1. An external link comes first, because the user has just opened it. Any work in this tab is kept.
  if (externalLink !== null) {
    if (tabConfig) return { userConfig: tabConfig, linkToShow: externalLink }
    return startWithLinkOrItsDraft(externalLink)
  }

  // 2. The tab state, unless its config cannot be loaded.
  const hasLoadingFailed = hasTabConfig && tabConfig === null
  if (tabState !== null && !hasLoadingFailed) {
    // The tab state remembers a share link that the user was viewing and had not edited. That link is shown
    // again, unless the user has removed the fragment from the URL.
    const linkToShow = fragment === '' ? null : tabState.uneditedLinkFragment
    return restoreTabState(tabState, tabConfig, linkToShow)
  }

  // 3. The draft of this tab.
  const draftConfig = await loadDraftConfig(previousTabId)
  if (draftConfig) return { userConfig: draftConfig, linkToShow: null }

  // 4. A link that this tab wrote comes last, because it contains only a part of the configuration.
  if (isLinkFragment(fragment)) return startWithLinkOrItsDraft(fragment)
  return { userConfig: null, linkToShow: null }
}

/** Starts with the draft that belongs to a link. Without such a draft, starts with the link itself. */
async function startWithLinkOrItsDraft(link: string): Promise<SessionStart> {
  const draftConfig = await loadDraftOfLink(link)
  if (draftConfig) return { userConfig: draftConfig, linkToShow: null, source: 'draft-of-link' }
  return { userConfig: null, linkToShow: link }
}

async function restoreTabState(
  tabState: TabState,
  userConfig: Config | null,
  linkToShow: string | null,
): Promise<SessionStart> {
  const undoConfigs = await Promise.all(tabState.undoSteps.map(loadTabConfig))
  return {
    userConfig,
    undoStack: undoConfigs.filter((config) => config !== null),
    invalidInputs: tabState.invalidInputs,
    linkToShow,
    source: 'tab-state',
  }
}

async function loadTabConfig(storedConfig: Json): Promise<Config | null> {
  const { readTabConfig } = await importDraftsModule()
  return keepIfChartAvailable(readTabConfig(storedConfig))
}

async function loadDraftConfig(draftId: string): Promise<Config | null> {
  if (readLocalStorage(buildDraftStorageKey(draftId)) === null) return null
  const { loadDraft } = await importDraftsModule()
  return keepIfChartAvailable(loadDraft(draftId)?.config)
}

/** Loads the latest draft for which this browser wrote the given link into the URL. */
async function loadDraftOfLink(link: string): Promise<Config | null> {
  const isDraftOfLink = (id: string): boolean => readLocalStorage(buildDraftUrlStorageKey(id)) === link
  const draftIds = listLocalStorageKeys(draftStorageKeyPrefix).map((key) =>
    key.slice(draftStorageKeyPrefix.length),
  )
  if (!draftIds.some(isDraftOfLink)) return null
  const { listRecentDrafts } = await importDraftsModule()
  const draft = listRecentDrafts().find(({ id }) => isDraftOfLink(id))
  return keepIfChartAvailable(draft?.config)
}

/** Returns the configuration if its chart is built in, or is a package that can be loaded; otherwise null. */
async function keepIfChartAvailable(config: Config | null | undefined): Promise<Config | null> {
  if (!config) return null
  if (chartMinorsNewestFirst.includes(config.chart)) return config
  if (!isChartPackageId(config.chart)) return null
  const loadedChart = await loadBuiltInOrPackagedChart(config.chart)
  return loadedChart ? config : null
}

async function initialiseStore({ userConfig, undoStack = [] }: SessionStart): Promise<void> {
  await initialiseVisitorDefaults()
  const resumedWork = userConfig ? { savedAtMs: await findLastSavedTime(userConfig) } : null
  setRestoredConfigInfo(resumedWork)
  await initialiseState(userConfig ?? initialConfig, { undoStack, redoStack: [] })
}

/** Returns when the draft with the same release name was saved; null if there is none. */
async function findLastSavedTime({ release }: Config): Promise<number | null> {
  const { listRecentDrafts } = await importDraftsModule()
  const draft = listRecentDrafts().find(({ config }) => config.release.name === release.name)
  return draft?.savedAtMs ?? null
}

/**
 * Opens a link, and keeps the view that the URL names. For example, the user may have opened a link, gone on
 * to `#findings`, and then reloaded the page.
 */
async function openLinkAndKeepView(link: string): Promise<void> {
  // Opening the link changes the URL, so the fragment is read first.
  const oldFragment = readFragment()
  await importAndOpenLink(link)
  const didUrlNameView = !isLinkFragment(oldFragment)
  if (didUrlNameView) replaceUrlFragment(oldFragment, { view: oldFragment, tab: 'values' })
}

/** Saves a history entry for the current URL, so that its link no longer counts as external. */
function markLinkAsWrittenByThisTab(): void {
  // The empty view stands for the first step.
  const historyEntry = readSavedHistoryEntry() ?? { view: '', tab: 'values' }
  replaceUrlFragment(readFragment(), historyEntry)
}

/** Tells the user in a new tab that there are drafts of other tabs or earlier visits. */
function offerDrafts(): void {
  if (listLocalStorageKeys(draftStorageKeyPrefix).length === 0) return
  const action = { title: t`Show`, onClick: () => navigate('open') }
  notify({ tone: 'info', text: t`This browser has drafts of earlier work.`, action })
}

async function restoreInvalidInputs(inputs: JsonObject = {}): Promise<void> {
  if (Object.keys(inputs).length === 0) return
  await import('./form/restore-inputs.ts').then(
    (form) => form.restoreInvalidInputs(inputs),
    reportLoadFailure,
  )
}

/**
 * Opens links that are entered in the address bar. Once the page has computed its outputs, also writes a link
 * for each change into the address bar.
 */
function syncWithAddressBar(signal: AbortSignal): void {
  window.addEventListener('hashchange', () => void openPastedLink().catch(reportLoadFailure), { signal })
  void waitForState(({ areOutputsReady }) => areOutputsReady)
    .then(yieldToEventLoop)
    .then(() => import('./share/keep-address.ts'))
    .then(({ startUpdatingAddress }) => startUpdatingAddress(signal))
    .catch(reportLoadFailure)
}

async function openPastedLink(): Promise<void> {
  rewriteLegacyLink()
  const link = findExternalLink()
  if (link === null) return
  await importAndOpenLink(link)
  // Opening the link has set the view without an event, so the router must be told.
  window.dispatchEvent(new Event('hashchange'))
  await loadRulesAndTemplates()
}

async function importAndOpenLink(link: string): Promise<void> {
  const { openLink } = await import('./open-link.ts')
  await openLink(link)
}

/** Changes a link of an earlier version in the URL, such as `#view=2.abc`, to the current form `#2.abc`. */
function rewriteLegacyLink(): void {
  const link = parseLegacyViewHash(location.hash)
  if (link !== null) history.replaceState(null, '', `#${link}`)
}

/** Returns the share link in the URL; null if there is none, or if this tab wrote it. */
function findExternalLink(): string | null {
  const fragment = readFragment()
  if (!isLinkFragment(fragment)) return null
  const isWrittenByThisTab = readSavedHistoryEntry() !== null
  return isWrittenByThisTab ? null : fragment
}
