import { t } from '../../i18n/index.ts'
import { isLinkFragment } from '../base/routing/link-fragment.ts'
import type { DraftResult } from '../base/state/drafts.ts'
import { notify } from '../base/state/notices.ts'
import { findUneditedLink } from '../base/routing/received-link.ts'
import { subscribeToAddress } from '../base/routing/route.ts'
import {
  buildDraftAddressKey,
  buildDraftKey,
  readSessionStorage,
  readLocalStorage,
  writeLocalStorage,
  writeSessionStorage,
} from '../base/state/storage.ts'
import { setResumedWork } from '../base/state/resumed.ts'
import { getWizardState, waitForState } from '../base/state/store.ts'
import { saveTabState } from '../base/state/tab-state.ts'
import { createUniqueId } from '../base/components/unique-id.ts'
import { saveAfterEdits } from './keep-saving.ts'
import type { Config } from '../../core/config.ts'
import { yieldToEventLoop } from '../base/loading/scheduling.ts'

// Saves the user's work automatically as a draft in local storage. Each browser tab has its own draft, and
// uses a Web Lock to notice that it was duplicated.

const saveErrorTexts: Readonly<Record<Exclude<DraftResult, 'saved'>, () => string>> = {
  blocked: () =>
    t`This work is not saved: your browser allows no drafts. Share or download it before you close the tab.`,
  unreadable: () =>
    t`This work is not saved: it exceeds the limits of a draft. Download it before you reload or close the tab.`,
  full: () =>
    t`This work is not saved: your browser has no space for a draft. Delete old drafts, or share or download it before you close the tab.`,
}

let draftId = ''
let saveDraftNow = (): void => {}

/** Saves the current draft and leaves it as it is. The next edit begins a new one. */
export function beginDraft(): void {
  saveDraftNow()
  setResumedWork(null)
  draftId = createUniqueId()
  writeSessionStorage(tabIdKey, draftId)
  if ('locks' in navigator) void acquireTabLock(draftId)
}

/**
 * Saves drafts of this tab until the signal aborts, and reports once if the browser prevents it.
 * `isNewerThanDraft` means that the page starts with work that its draft may lack.
 */
export function startSavingDrafts(id: string, isNewerThanDraft: boolean, signal: AbortSignal): void {
  draftId = id
  // The config that the draft has; null forces a save.
  let savedConfig: Config | null = isNewerThanDraft ? null : getWizardState().config
  let viewedLinkConfig: Config | null = null
  let lastResult: DraftResult = 'saved'
  // Null until the code that writes drafts has loaded.
  let save: ((id: string, config: Config) => DraftResult) | null = null
  // Wait until the page is ready, but not after the first change: the user may leave right after it.
  void waitForState(({ areRulesLoaded, config }) => areRulesLoaded || config !== savedConfig)
    .then(yieldToEventLoop)
    .then(() => import('../base/state/drafts.ts'))
    .then(({ saveDraft }) => {
      save = saveDraft
      saveDraftNow()
    })
  saveDraftNow = () => {
    const { config } = getWizardState()
    // A link that the user has not edited is not their work. That also holds while the next link opens.
    if (findUneditedLink(config)) viewedLinkConfig = config
    if (signal.aborted || !save || config === savedConfig || config === viewedLinkConfig) return
    // A reload prefers the state of the tab, so that must never be older than the draft.
    saveTabState()
    const result = save(draftId, config)
    if (result === 'saved') savedConfig = config
    else if (result !== lastResult) notify({ tone: 'error', text: saveErrorTexts[result]() })
    lastResult = result
  }
  saveAfterEdits(() => saveDraftNow(), signal)
  // Record the draft's address, so that another tab that opens this address finds the draft.
  const unsubscribe = subscribeToAddress((fragment) => {
    saveDraftNow()
    const { config } = getWizardState()
    const isAddressOfDraft = isLinkFragment(fragment) && savedConfig === config && !findUneditedLink(config)
    if (isAddressOfDraft && readLocalStorage(buildDraftKey(draftId)) !== null)
      writeLocalStorage(buildDraftAddressKey(draftId), fragment)
  })
  signal.addEventListener('abort', unsubscribe)
}

const tabIdKey = 'vcluster-wizard.tab'

/** Holds a lock for the lifetime of the page; false if another tab has it. */
function acquireTabLock(id: string): Promise<boolean> {
  return new Promise((resolve) => {
    navigator.locks
      .request(`${tabIdKey}.${id}`, { ifAvailable: true }, (lock) => {
        resolve(lock !== null)
        // The lock is held until this promise settles, which it never does.
        return lock ? new Promise<never>(() => {}) : undefined
      })
      .catch(() => resolve(true))
  })
}

/**
 * Identifies this tab and its draft. A duplicated tab has a copy of the original id, so it gets a new one.
 */
interface TabIdentity {
  readonly id: string
  /** Tab whose draft to open: this one, or the one it was duplicated from. */
  readonly from: string
}

/** Determines the identity of this tab, which a reload preserves. */
export async function identifyTab(): Promise<TabIdentity> {
  const storedId = readSessionStorage(tabIdKey)
  const isOurs = storedId !== null && (!('locks' in navigator) || (await acquireTabLock(storedId)))
  const id = isOurs ? storedId : createUniqueId()
  if (!isOurs && 'locks' in navigator) await acquireTabLock(id)
  writeSessionStorage(tabIdKey, id)
  return { id, from: storedId ?? id }
}
