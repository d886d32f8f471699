import { type Config, isPackageId, minors } from '../core/index.ts'
import { t } from '../i18n/index.ts'
import { loadAnyChart } from './base/chart-version.ts'
import { nextTurn } from './base/first-paint.tsx'
import { giveFirstStart } from './base/first-start.ts'
import { isLink } from './base/link-fragment.ts'
import { currentEntry, go } from './base/route.ts'
import { tellFailure } from './base/load-failure.ts'
import { notify } from './base/notices.ts'
import { openTab } from './base/output-view.ts'
import { draftKey, draftPrefix, readStored, storedKeys } from './base/storage.ts'
import { start, startEngine, whenReady } from './base/store.ts'
import { newConfig } from './base/support.ts'
import { identifyTab, keepDrafts } from './drafts/keep-drafts.ts'

async function openDraft(id: string): Promise<Config | null> {
  // The reader is loaded only if there is a draft.
  if (readStored(draftKey(id)) === null) return null
  const { draftOf } = await import('./base/drafts.ts')
  const draft = draftOf(id)
  if (!draft) return null
  const { chart } = draft.config
  return minors.includes(chart) || (isPackageId(chart) && (await loadAnyChart(chart))) ? draft.config : null
}

/** The share link in the address that somebody else wrote; null if there is none. */
function foreignLink(): string | null {
  const fragment = location.hash.slice(1)
  return isLink(fragment) && !currentEntry() ? fragment : null
}

/**
 * Starts the page with the link in the address, otherwise with the draft of this tab or the defaults. From then on, saves drafts and keeps
 * the configuration in the address. Returns a function to end that.
 */
export async function startSession(): Promise<() => void> {
  const end = new AbortController()
  const tab = await identifyTab()
  const draft = foreignLink() === null ? await openDraft(tab.from) : null
  await giveFirstStart()
  await start(draft ?? newConfig)
  keepDrafts(tab.id, end.signal)
  const fragment = location.hash.slice(1)
  // Without a draft, our own address still has the work.
  if (!draft && isLink(fragment)) await import('./open-link.ts').then(({ openLink }) => openLink(fragment))
  else if (!draft) offerDrafts()
  openTab(currentEntry()?.tab ?? 'values')
  window.addEventListener('hashchange', onPaste, { signal: end.signal })
  void whenReady()
    .then(nextTurn)
    .then(() => import('./share/keep-address.ts'))
    .then(({ keepAddress }) => keepAddress(end.signal))
    .catch(tellFailure)
  return () => end.abort()
}

/** Offers drafts of other tabs and earlier visits in a new tab. */
function offerDrafts(): void {
  if (storedKeys(draftPrefix).length === 0) return
  const action = { title: t`Show`, onClick: () => go('open') }
  notify({ tone: 'info', text: t`This browser has drafts of earlier work.`, action })
}

const onPaste = (): void => void openPastedLink().catch(tellFailure)

/** Opens a share link that was entered in the address bar of an open page. */
async function openPastedLink(): Promise<void> {
  const fragment = foreignLink()
  if (fragment === null) return
  const { openLink } = await import('./open-link.ts')
  await openLink(fragment)
  window.dispatchEvent(new Event('hashchange'))
  await startEngine()
}
