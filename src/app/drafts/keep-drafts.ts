import type { Config } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { yieldToMain } from '../base/loading/first-paint.tsx'
import { isLink } from '../base/routing/link-fragment.ts'
import type { DraftResult } from '../base/state/drafts.ts'
import { notify } from '../base/state/notices.ts'
import { untouchedLink } from '../base/routing/received-link.ts'
import { onAddress } from '../base/routing/route.ts'
import { draftAddressKey, draftKey, readInTab, readStored, store, storeInTab } from '../base/state/storage.ts'
import { setResumed } from '../base/state/resumed.ts'
import { current, whenState } from '../base/state/store.ts'
import { saveTabState } from '../base/state/tab-state.ts'
import { uniqueId } from '../base/components/unique-id.ts'
import { keepSaving } from './keep-saving.ts'

const lost: Readonly<Record<Exclude<DraftResult, 'kept'>, () => string>> = {
  blocked: () =>
    t`This work is not saved: your browser allows no drafts. Share or download it before you close the tab.`,
  unreadable: () =>
    t`This work is not saved: it exceeds the limits of a draft. Download it before you reload or close the tab.`,
  full: () =>
    t`This work is not saved: your browser has no space for a draft. Delete old drafts, or share or download it before you close the tab.`,
}

/** The draft of this tab, and how to save it right away. */
let draft = ''
let keep = (): void => {}

/** Leaves the work in its draft. The next edit begins another one. */
export function beginDraft(): void {
  keep()
  setResumed(null)
  draft = uniqueId()
  storeInTab(tabIdKey, draft)
  if ('locks' in navigator) void hold(draft)
}

/**
 * Saves drafts of this tab until the signal, and reports once if the browser prevents it.
 * @param isAhead the page starts with work that may be newer than its draft
 */
export function keepDrafts(id: string, isAhead: boolean, signal: AbortSignal): void {
  draft = id
  let saved: Config | null = isAhead ? null : current().config
  let lookedAt: Config | null = null
  let last: DraftResult = 'kept'
  let save: ((id: string, config: Config) => DraftResult) | null = null
  // Wait until the page is ready, but not after the first change: the user may leave right after it.
  void whenState(({ ready, config }) => ready || config !== saved)
    .then(yieldToMain)
    .then(() => import('../base/state/drafts.ts'))
    .then(({ saveDraft }) => {
      save = saveDraft
      keep()
    })
  keep = () => {
    const { config } = current()
    // A link that is only looked at is not the user's work, also while the next link opens.
    if (untouchedLink(config)) lookedAt = config
    if (signal.aborted || !save || config === saved || config === lookedAt) return
    // A reload prefers the state of the tab, so that must never be older than the draft.
    saveTabState()
    const written = save(draft, config)
    if (written === 'kept') saved = config
    else if (written !== last) notify({ tone: 'error', text: lost[written]() })
    last = written
  }
  keepSaving(() => keep(), signal)
  const stop = onAddress((fragment) => {
    keep()
    const { config } = current()
    const isOwn = isLink(fragment) && saved === config && !untouchedLink(config)
    if (isOwn && readStored(draftKey(draft)) !== null) store(draftAddressKey(draft), fragment)
  })
  signal.addEventListener('abort', stop)
}

const tabIdKey = 'vcluster-wizard.tab'

/** Holds a lock for the lifetime of the page; false if another tab has it. */
function hold(id: string): Promise<boolean> {
  return new Promise((answer) => {
    navigator.locks
      .request(`${tabIdKey}.${id}`, { ifAvailable: true }, (lock) => {
        answer(lock !== null)
        return lock ? new Promise<never>(() => {}) : undefined
      })
      .catch(() => answer(true))
  })
}

/** Identifies this tab and its draft. A duplicated tab has a copy of the original id, so it gets a new one. */
interface Tab {
  readonly id: string
  /** Tab whose draft to open: this one, or the one it was duplicated from. */
  readonly from: string
}

/** Determines the identity of this tab, which a reload preserves. */
export async function identifyTab(): Promise<Tab> {
  const known = readInTab(tabIdKey)
  const isOurs = known !== null && (!('locks' in navigator) || (await hold(known)))
  const id = isOurs ? known : uniqueId()
  if (!isOurs && 'locks' in navigator) await hold(id)
  storeInTab(tabIdKey, id)
  return { id, from: known ?? id }
}
