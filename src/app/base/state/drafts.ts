import {
  readConfig,
  restoreMarks,
  isObject,
  isPackageId,
  type Json,
  chartMinorsNewestFirst,
  toStoredConfig,
} from '../../../core/index.ts'
import { redactConfig } from '../../../core/exchange/share/index.ts'
import { isSameConfig } from '../text/describe-config.ts'
import '../loading/zod-config.ts'
import {
  buildDraftAddressKey,
  buildDraftKey,
  draftPrefix,
  readLocalStorage,
  removeFromLocalStorage,
  listLocalStorageKeys,
  writeLocalStorage,
  type WriteResult,
} from './storage.ts'
import type { Config } from '../../../core/config.ts'
import { initialConfig } from './initial-config.ts'

// Reads and writes drafts: copies of the user's work in local storage, one for each browser tab.

/** The saved work of one tab. Secrets are replaced by placeholders before it is saved. */
export interface Draft {
  readonly id: string
  /** Time of the last change, in milliseconds since 1970; null if it is damaged. */
  readonly saved: number | null
  readonly config: Config
}

const readTime = (value: Json | undefined): number | null =>
  typeof value === 'number' && !Number.isNaN(new Date(value).getTime()) ? value : null

/** Parses a stored draft. The text may come from anywhere, so this returns null if it is not valid. */
function readDraft(id: string, text: string): Draft | null {
  try {
    const stored = JSON.parse(text) as Json
    if (!isObject(stored)) return null
    const config = readConfig(stored['config'])
    return config && { id, saved: readTime(stored['saved']), config }
  } catch {
    // Damaged JSON is treated like a missing draft.
    return null
  }
}

/**
 * Validates the configuration that a tab saved for itself. Its values and texts may be larger than external
 * input.
 */
export function readTabConfig(stored: Json): Config | null {
  if (!isObject(stored)) return null
  // `unread` is the stored name of `invalidText`: the editor's text while it cannot be parsed.
  const { overrides, text, unread, ...rest } = stored
  const config = readConfig({ ...rest, overrides: {} })
  const hasTexts = typeof text === 'string' && (typeof unread === 'string' || unread === null)
  return config && hasTexts && isObject(overrides)
    ? restoreMarks({ ...config, overrides, text, invalidText: unread })
    : null
}

/** The draft of a tab; null if there is none that this version can read. */
export const loadDraft = (id: string): Draft | null =>
  readDraft(id, readLocalStorage(buildDraftKey(id)) ?? '')

/** Maximum number of drafts. The oldest are deleted first. */
export const maxDrafts = 20

/** All drafts in this browser that this version can open, latest first. */
export function listRecentDrafts(): readonly Draft[] {
  return listLocalStorageKeys(draftPrefix)
    .map((key) => loadDraft(key.slice(draftPrefix.length)))
    .filter((draft) => draft !== null)
    .filter(({ config }) => chartMinorsNewestFirst.includes(config.chart) || isPackageId(config.chart))
    .toSorted((a, b) => (b.saved ?? 0) - (a.saved ?? 0))
}

export function removeDraft(id: string): void {
  removeFromLocalStorage(buildDraftKey(id))
  removeFromLocalStorage(buildDraftAddressKey(id))
}

/**
 * `kept` if the draft was saved, `full` or `blocked` if storage failed, and `unreadable` if the work exceeds
 * the limits of a draft.
 */
export type DraftResult = WriteResult | 'unreadable'

/** Saves the work of a tab without its secrets. If that fails, all drafts stay as they are. */
export function saveDraft(id: string, config: Config): DraftResult {
  if (isSameConfig(config, initialConfig)) {
    removeDraft(id)
    return 'kept'
  }
  const text = JSON.stringify({ saved: Date.now(), config: toStoredConfig(redactConfig(config).config) })
  if (!readDraft(id, text)) return 'unreadable'
  const writeResult = writeLocalStorage(buildDraftKey(id), text)
  if (writeResult === 'kept' && listLocalStorageKeys(draftPrefix).length > maxDrafts) {
    const otherDrafts = listRecentDrafts().filter((draft) => draft.id !== id)
    for (const oldDraft of otherDrafts.slice(maxDrafts - 1)) removeDraft(oldDraft.id)
  }
  return writeResult
}
