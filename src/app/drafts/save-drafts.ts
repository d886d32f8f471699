import { t } from '../../i18n/index.ts'
import { isLinkFragment } from '../base/routing/link-fragment.ts'
import type { DraftResult, saveDraft as SaveDraft } from '../base/state/drafts.ts'
import { notify } from '../base/state/notices.ts'
import { findUneditedLink } from '../base/routing/received-link.ts'
import { subscribeToReplacedFragment } from '../base/routing/route.ts'
import {
  buildDraftUrlStorageKey,
  buildDraftStorageKey,
  readLocalStorage,
  writeLocalStorage,
} from '../base/state/storage.ts'
import { setIsNewConfig, setRestoredConfigInfo } from '../base/state/restored-config.ts'
import { getWizardState, waitForState } from '../base/state/store.ts'
import { trySaveTabState } from '../base/state/tab-state.ts'
import { saveAfterEdits } from './autosave.ts'
import type { Config } from '../../core/index.ts'
import { yieldToEventLoop } from '../base/loading/scheduling.ts'
import { renewTabId } from './tab-identity.ts'
import { discardFormInputs } from '../base/state/starting-point.ts'
import { hasInvalidInput } from '../base/state/invalid-inputs.ts'

// Saves the user's work automatically as a draft in local storage. Each browser tab has its own draft, whose
// ID is that of the tab.
//
// The page keeps the config in two more places, which must stay in step with the draft:
// - the "tab state" in session storage, which a reload prefers to the draft;
// - the fragment of the page's URL.
//
// A config that the user has received as a link is not the user's work. It is saved only after the first
// edit.

const saveErrorTexts: Readonly<Record<Exclude<DraftResult, 'saved'>, () => string>> = {
  blocked: () =>
    t`This work is not saved: your browser allows no drafts. Share or download it before you close the tab.`,
  unreadable: () =>
    t`This work is not saved: it exceeds the limits of a draft. Download it before you reload or close the tab.`,
  full: () =>
    t`This work is not saved: your browser has no space for a draft. Delete old drafts, or share or download it before you close the tab.`,
}

interface DraftSavingOptions {
  readonly tabId: string
  /** True if the page starts with work that may be missing from the draft. */
  readonly isNewerThanDraft: boolean
  readonly signal: AbortSignal
}

interface SavingState {
  readonly signal: AbortSignal
  draftId: string
  /** The config that is known to be in the draft. Null if that is unknown, until the first save. */
  savedConfig: Config | null
  /** The config of the last received link, as it was before any edit. It is never saved. */
  uneditedLinkConfig: Config | null
  /** The result of the last attempt to save. It keeps the same error from being shown after each edit. */
  lastResult: DraftResult
  /** Null until the code that writes drafts has loaded. */
  writeDraft: typeof SaveDraft | null
}

/** The state of this page, kept for the callers of `saveDraftAndStartNew`. Null until saving has started. */
let activeSaving: SavingState | null = null

/** Saves the draft of this tab after each edit, until the signal aborts. */
export function startSavingDrafts({ tabId, isNewerThanDraft, signal }: DraftSavingOptions): void {
  const saving: SavingState = {
    signal,
    draftId: tabId,
    savedConfig: isNewerThanDraft ? null : getWizardState().config,
    uneditedLinkConfig: null,
    lastResult: 'saved',
    writeDraft: null,
  }
  activeSaving = saving
  loadWriterAndSave(saving)
  saveAfterEdits(() => saveDraftIfChanged(saving), signal)
  // After an edit, the page replaces the fragment of its URL with one that contains the new config.
  const unsubscribe = subscribeToReplacedFragment((urlFragment) => {
    // The new fragment is only recorded for a draft that is up to date, so the draft is saved first.
    saveDraftIfChanged(saving)
    recordDraftUrlFragment(saving, urlFragment)
  })
  signal.addEventListener('abort', unsubscribe)
}

/** Saves the current draft for the last time. The next edit is saved as a new draft. */
export function saveDraftAndStartNew(): void {
  if (activeSaving) saveDraftIfChanged(activeSaving)
  // Invalid text belongs to the work that ends here.
  if (hasInvalidInput()) discardFormInputs()
  // The start page of the wizard should no longer say that earlier work was restored.
  setRestoredConfigInfo(null)
  setIsNewConfig(false)
  const newTabId = renewTabId()
  if (activeSaving) activeSaving.draftId = newTabId
}

const openedConfigs = new WeakSet<Config>()

/** Notes that the page shows what the user has just opened. Its draft will not displace edited ones. */
export function markConfigAsOpened(): void {
  openedConfigs.add(getWizardState().config)
}

function isInDraft(saving: SavingState, config: Config): boolean {
  return config === saving.savedConfig
}

/**
 * Loads the code that writes drafts, and then saves. To keep the start fast, the loading waits until the
 * outputs of the page are ready. Unsaved work ends the wait early, because the user may leave right after a
 * change.
 */
function loadWriterAndSave(saving: SavingState): void {
  void waitForState(({ areOutputsReady, config }) => areOutputsReady || !isInDraft(saving, config))
    .then(yieldToEventLoop)
    .then(() => import('../base/state/drafts.ts'))
    .then(({ saveDraft }) => {
      saving.writeDraft = saveDraft
      saveDraftIfChanged(saving)
    })
}

function saveDraftIfChanged(saving: SavingState): void {
  const { config } = getWizardState()
  // `findUneditedLink` knows only the latest received link. Suppose that the page shows link A, and the user
  // opens link B. While B loads, the page still has the config of A, which must not be saved. So we remember
  // that config ourselves.
  const isConfigOfLatestLink = findUneditedLink(config) !== null
  if (isConfigOfLatestLink) saving.uneditedLinkConfig = config
  if (config === saving.uneditedLinkConfig || isInDraft(saving, config)) return
  if (saving.signal.aborted || !saving.writeDraft) return

  // The tab state is saved first, so that a reload never restores something older than the draft.
  trySaveTabState()
  const result = saving.writeDraft(saving.draftId, config, { isOnlyOpened: openedConfigs.has(config) })
  const hasResultChanged = result !== saving.lastResult
  if (result === 'saved') saving.savedConfig = config
  else if (hasResultChanged) notify({ tone: 'error', text: saveErrorTexts[result]() })
  saving.lastResult = result
}

/**
 * Stores the URL fragment that describes the draft, so that another tab that opens this URL finds the draft.
 */
function recordDraftUrlFragment(saving: SavingState, urlFragment: string): void {
  const { config } = getWizardState()
  // A fragment either contains a config, in the same format as a link, or it only names a step of the wizard.
  const fragmentContainsConfig = isLinkFragment(urlFragment)
  if (!fragmentContainsConfig || !isInDraft(saving, config)) return
  // While a received link is unedited, the URL keeps the sender's fragment, which does not describe the
  // draft.
  const hasSenderFragment = findUneditedLink(config) !== null
  if (hasSenderFragment) return
  const doesDraftExist = readLocalStorage(buildDraftStorageKey(saving.draftId)) !== null
  if (doesDraftExist) writeLocalStorage(buildDraftUrlStorageKey(saving.draftId), urlFragment)
}
