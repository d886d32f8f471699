import { isObject, type Json, type JsonObject } from '../../../core/index.ts'

// Wrappers around local storage and session storage that never throw, and the keys under which drafts and
// page URLs are stored. While the page is prerendered, `window` is missing, but Node has a `localStorage`
// that prints a warning.

/** All draft keys start like this. Drafts that are already stored would be lost if it changed. */
export const draftStorageKeyPrefix = 'vcluster-wizard.draft.2.'

/** The key in session storage for the page URL that this tab last wrote, as JSON. */
export const historyEntryStorageKey = 'vcluster-wizard.address'

/** Returns the storage key for the draft of a tab. */
export const buildDraftStorageKey = (draftId: string): string => draftStorageKeyPrefix + draftId

/** Returns the storage key for the last page URL of a draft. Another tab recognises the draft by that URL. */
export const buildDraftUrlStorageKey = (draftId: string): string => `vcluster-wizard.address.${draftId}`

/** Result of a write: `full` if the storage quota is used up, `blocked` if the browser allows no storage. */
export type WriteResult = 'saved' | 'full' | 'blocked'

/** Reads from local storage; null if the key is missing or storage is blocked. */
export function readLocalStorage(key: string): string | null {
  try {
    return window.localStorage.getItem(key)
  } catch {
    // Blocked storage is treated like empty storage.
    return null
  }
}

/** Writes to local storage, which all tabs and later visits share. */
export function writeLocalStorage(key: string, text: string): WriteResult {
  try {
    window.localStorage.setItem(key, text)
    return 'saved'
  } catch (error) {
    const isQuotaExceeded = error instanceof DOMException && error.name === 'QuotaExceededError'
    return isQuotaExceeded ? 'full' : 'blocked'
  }
}

export function removeFromLocalStorage(key: string): void {
  try {
    window.localStorage.removeItem(key)
  } catch {
    // Blocked storage has nothing to remove.
  }
}

/**
 * Reads from session storage, which lasts as long as the tab and survives a reload. Null if the key is
 * missing or storage is blocked.
 */
export function readSessionStorage(key: string): string | null {
  try {
    return sessionStorage.getItem(key)
  } catch {
    // Blocked storage is treated like empty storage.
    return null
  }
}

/** Writes to session storage; a null text removes the key. Returns false if storage is full or blocked. */
export function writeSessionStorage(key: string, text: string | null): boolean {
  try {
    if (text === null) sessionStorage.removeItem(key)
    else sessionStorage.setItem(key, text)
    return true
  } catch {
    return false
  }
}

/** Lists the keys in local storage that start with a prefix. */
export function listLocalStorageKeys(prefix: string): readonly string[] {
  try {
    return Object.keys(window.localStorage).filter((key) => key.startsWith(prefix))
  } catch {
    return []
  }
}

/** Parses a stored text as a JSON object. Returns null if the text is missing or damaged. */
export function parseStoredObject(text: string | null): JsonObject | null {
  try {
    const value = JSON.parse(text ?? 'null') as Json
    return isObject(value) ? value : null
  } catch {
    return null
  }
}
