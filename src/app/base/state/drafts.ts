import {
  readConfig,
  completeNotSecretMarks,
  isObject,
  isChartPackageId,
  type Json,
  chartMinorsNewestFirst,
  toStoredConfig,
  type Config,
} from '../../../core/index.ts'
import { redactConfig } from '../../../core/exchange/share/index.ts'
import { isSameConfig } from '../text/describe-config.ts'
// This import configures zod for the content security policy of the page.
import '../loading/zod-config.ts'
import {
  buildDraftUrlStorageKey,
  buildDraftStorageKey,
  draftStorageKeyPrefix,
  readLocalStorage,
  removeFromLocalStorage,
  listLocalStorageKeys,
  writeLocalStorage,
  type WriteResult,
} from './storage.ts'
import { initialConfig } from './initial-config.ts'

// Reads and writes drafts: copies of the user's work in local storage, one for each browser tab.

/** The saved work of one tab. Secrets are replaced by placeholders before it is saved. */
export interface Draft {
  readonly id: string
  /** The time of the last change, in milliseconds since 1970; null if the stored time is not valid. */
  readonly savedAtMs: number | null
  readonly config: Config
}

/** Returns null unless the value is a number of milliseconds that `Date` can represent. */
function parseTimestamp(value: Json | undefined): number | null {
  const isValidTime = typeof value === 'number' && !Number.isNaN(new Date(value).getTime())
  return isValidTime ? value : null
}

/** Parses a stored draft. The text may come from anywhere, so this returns null if it is not valid. */
function parseDraft(id: string, text: string): Draft | null {
  try {
    const stored = JSON.parse(text) as Json
    if (!isObject(stored)) return null
    const config = readConfig(stored['config'])
    return config && { id, savedAtMs: parseTimestamp(stored['saved']), config }
  } catch {
    // Damaged JSON is treated like a missing draft.
    return null
  }
}

/**
 * Validates the configuration that a tab saved in session storage for a reload. Unlike a draft, it is not
 * subject to the size limits for external input.
 */
export function readTabConfig(stored: Json): Config | null {
  if (!isObject(stored)) return null
  // `unread` is the stored name of `invalidText`.
  const { overrides, text, unread: invalidText, ...otherFields } = stored
  // The values and texts are kept out of this validation, which would limit their size.
  const config = readConfig({ ...otherFields, overrides: {} })
  const hasValidTextFields =
    typeof text === 'string' && (typeof invalidText === 'string' || invalidText === null)
  if (!config || !hasValidTextFields || !isObject(overrides)) return null
  // A stored "Not a secret" mark may lack the text that it applies to, which is looked up in the overrides.
  return completeNotSecretMarks({ ...config, overrides, text, invalidText })
}

/** The draft of a tab; null if there is none that this version can read. */
export const loadDraft = (id: string): Draft | null =>
  parseDraft(id, readLocalStorage(buildDraftStorageKey(id)) ?? '')

/** Maximum number of drafts. The oldest are deleted first. */
export const maxDrafts = 20

/** All drafts in this browser that this version can open, latest first. */
export function listRecentDrafts(): readonly Draft[] {
  return listLocalStorageKeys(draftStorageKeyPrefix)
    .map((key) => loadDraft(key.slice(draftStorageKeyPrefix.length)))
    .filter((draft) => draft !== null)
    .filter(({ config }) => chartMinorsNewestFirst.includes(config.chart) || isChartPackageId(config.chart))
    .toSorted((a, b) => (b.savedAtMs ?? 0) - (a.savedAtMs ?? 0))
}

/** Removes a draft, and the page URL that is stored with it. */
export function removeDraft(id: string): void {
  removeFromLocalStorage(buildDraftStorageKey(id))
  removeFromLocalStorage(buildDraftUrlStorageKey(id))
}

/**
 * `saved` if the draft was saved, `full` or `blocked` if storage failed, and `unreadable` if the work exceeds
 * the limits of a draft.
 */
export type DraftResult = WriteResult | 'unreadable'

/**
 * Saves the work of a tab without its secrets. If that fails, all drafts stay as they are. The initial config
 * needs no draft, so saving it removes the draft and counts as a success.
 */
export function saveDraft(id: string, config: Config): DraftResult {
  if (isSameConfig(config, initialConfig)) {
    removeDraft(id)
    return 'saved'
  }
  const text = JSON.stringify({ saved: Date.now(), config: toStoredConfig(redactConfig(config).config) })
  const canBeReadBack = parseDraft(id, text) !== null
  if (!canBeReadBack) return 'unreadable'
  const writeResult = writeLocalStorage(buildDraftStorageKey(id), text)
  const isSaved = writeResult === 'saved'
  if (isSaved) removeOldestDrafts(id)
  return writeResult
}

/** Removes the drafts beyond `maxDrafts`, but never the one that was just saved. */
function removeOldestDrafts(savedDraftId: string): void {
  if (listLocalStorageKeys(draftStorageKeyPrefix).length <= maxDrafts) return
  const otherDrafts = listRecentDrafts().filter((draft) => draft.id !== savedDraftId)
  const maxOtherDrafts = maxDrafts - 1
  for (const oldDraft of otherDrafts.slice(maxOtherDrafts)) removeDraft(oldDraft.id)
}
