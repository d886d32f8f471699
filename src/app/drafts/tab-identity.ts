import { createUniqueId } from '../base/components/unique-id.ts'
import { readSessionStorage, writeSessionStorage } from '../base/state/storage.ts'

// Gives each browser tab an ID, under which its draft is saved. The ID is kept in session storage, so it
// survives a reload. Duplicating a tab copies that storage, so each tab also holds a Web Lock on its ID, by
// which the duplicate notices that the ID is taken.

/** The key in session storage, which is also the prefix of the lock names. */
const tabIdKey = 'vcluster-wizard.tab'

interface TabIdentity {
  readonly tabId: string
  /** The tab whose draft to open. It differs from `tabId` only if this tab is a duplicate. */
  readonly previousTabId: string
}

/** Keeps the stored ID of this tab, or creates one if there is none or another tab has it. */
export async function identifyTab(): Promise<TabIdentity> {
  const storedId = readSessionStorage(tabIdKey)
  const tabId = await claimTabId(storedId)
  writeSessionStorage(tabIdKey, tabId)
  return { tabId, previousTabId: storedId ?? tabId }
}

/** Gives this tab a new ID, and returns it. */
export function renewTabId(): string {
  const tabId = createUniqueId()
  writeSessionStorage(tabIdKey, tabId)
  void lockTabId(tabId)
  return tabId
}

async function claimTabId(storedId: string | null): Promise<string> {
  if (storedId !== null) {
    const canKeepId = await lockTabId(storedId)
    if (canKeepId) return storedId
  }
  const newId = createUniqueId()
  await lockTabId(newId)
  return newId
}

/**
 * Locks the ID for the lifetime of the page. Resolves to false if another tab has it. If the browser lacks or
 * refuses locks, a duplicate cannot be detected, so the ID counts as free.
 */
function lockTabId(tabId: string): Promise<boolean> {
  if (!('locks' in navigator)) return Promise.resolve(true)
  return new Promise((resolve) => {
    navigator.locks
      .request(`${tabIdKey}.${tabId}`, { ifAvailable: true }, (lock) => {
        resolve(lock !== null)
        // The lock is held until this promise settles, which it never does.
        return lock ? new Promise<never>(() => {}) : undefined
      })
      .catch(() => resolve(true))
  })
}
