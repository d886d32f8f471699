import { t } from '../../i18n/index.ts'
import { isLinkFragment } from '../base/routing/link-fragment.ts'
import type { DraftResult } from '../base/state/drafts.ts'
import { notify } from '../base/state/notices.ts'
import { findUneditedLink } from '../base/routing/received-link.ts'
import { subscribeToReplacedFragment } from '../base/routing/route.ts'
import {
  buildDraftUrlStorageKey,
  buildDraftStorageKey,
  readLocalStorage,
  writeLocalStorage,
} from '../base/state/storage.ts'
import { setRestoredConfigInfo } from '../base/state/restored-config.ts'
import { getWizardState, waitForState } from '../base/state/store.ts'
import { trySaveTabState } from '../base/state/tab-state.ts'
import { saveAfterEdits } from './autosave.ts'
import type { Config } from '../../core/index.ts'
import { yieldToEventLoop } from '../base/loading/scheduling.ts'
import { renewTabId } from './tab-identity.ts'

// Saves the user's work automatically as a draft in local storage. Each browser tab has its own draft, whose
// ID is that of the tab.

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
  /** True if the page starts with work that its draft may lack. */
  readonly isNewerThanDraft: boolean
  readonly signal: AbortSignal
}

interface SavingState {
  readonly signal: AbortSignal
  /**
   * The config that the draft is known to have. It is null if the page has started with work that the draft
   * may lack, until that work is saved.
   */
  savedConfig: Config | null
  /**
   * The config of the last shared link that was shown without edits. It is not the user's work, so it is
   * never saved.
   */
  uneditedLinkConfig: Config | null
  lastResult: DraftResult
  /** Null until the code that writes drafts has loaded. */
  writeDraft: ((draftId: string, config: Config) => DraftResult) | null
}

/** The ID under which edits are saved. It is set by `startSavingDrafts`, and renewed for each new draft. */
let draftId = ''
/**
 * The state of the last call of `startSavingDrafts`, which `saveDraftAndStartNew` needs too. Null before the
 * first call.
 */
let activeSaving: SavingState | null = null

/** Saves the draft of this tab until the signal aborts, and reports once if the browser prevents it. */
export function startSavingDrafts({ tabId, isNewerThanDraft, signal }: DraftSavingOptions): void {
  const saving: SavingState = {
    signal,
    savedConfig: isNewerThanDraft ? null : getWizardState().config,
    uneditedLinkConfig: null,
    lastResult: 'saved',
    writeDraft: null,
  }
  draftId = tabId
  activeSaving = saving
  loadWriterAndSave(saving)
  saveAfterEdits(saveDraftIfChanged, signal)
  const unsubscribe = subscribeToReplacedFragment((urlFragment) => {
    // The new fragment is only recorded for a draft that is up to date, so the draft is saved first.
    saveDraftIfChanged()
    recordDraftUrlFragment(urlFragment, saving.savedConfig)
  })
  signal.addEventListener('abort', unsubscribe)
}

/** Saves the current draft for the last time. The next edit is saved as a new draft. */
export function saveDraftAndStartNew(): void {
  saveDraftIfChanged()
  // The first step should no longer say that earlier work was restored.
  setRestoredConfigInfo(null)
  draftId = renewTabId()
}

/**
 * Loads the code that writes drafts once the rules have loaded, so that it does not delay the start of the
 * page. Unsaved work loads the code earlier, because the user may leave right after a change.
 */
function loadWriterAndSave(saving: SavingState): void {
  void waitForState(({ areOutputsReady, config }) => areOutputsReady || config !== saving.savedConfig)
    .then(yieldToEventLoop)
    .then(() => import('../base/state/drafts.ts'))
    .then(({ saveDraft }) => {
      saving.writeDraft = saveDraft
      saveDraftIfChanged()
    })
}

function saveDraftIfChanged(): void {
  const saving = activeSaving
  if (!saving) return
  const { config } = getWizardState()
  // Remember the config of an unedited link, because `findUneditedLink` stops recognising it while the next
  // link is opening.
  if (findUneditedLink(config)) saving.uneditedLinkConfig = config
  const hasUnsavedWork = config !== saving.savedConfig && config !== saving.uneditedLinkConfig
  if (saving.signal.aborted || !saving.writeDraft || !hasUnsavedWork) return

  // After a reload, the page prefers the saved state of the tab to the draft, so that state must never be
  // older.
  trySaveTabState()
  const result = saving.writeDraft(draftId, config)
  const isNewResult = result !== saving.lastResult
  if (result === 'saved') saving.savedConfig = config
  else if (isNewResult) notify({ tone: 'error', text: saveErrorTexts[result]() })
  saving.lastResult = result
}

/**
 * Stores the URL fragment that describes the draft, so that another tab that opens this URL finds the draft.
 */
function recordDraftUrlFragment(urlFragment: string, savedConfig: Config | null): void {
  const { config } = getWizardState()
  const isFragmentOfDraft = isLinkFragment(urlFragment) && savedConfig === config && !findUneditedLink(config)
  if (!isFragmentOfDraft) return
  const doesDraftExist = readLocalStorage(buildDraftStorageKey(draftId)) !== null
  if (doesDraftExist) writeLocalStorage(buildDraftUrlStorageKey(draftId), urlFragment)
}
