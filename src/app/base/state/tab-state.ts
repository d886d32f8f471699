import { isObject, type Json, type JsonObject, toStoredConfig } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { isSameConfig } from '../text/describe-config.ts'
import { findUneditedLink } from '../routing/received-link.ts'
import { parseStoredObject, readSessionStorage, writeSessionStorage } from './storage.ts'
import { getWizardState } from './store.ts'
import { useInvalidInputs } from './invalid-inputs.ts'
import type { Config } from '../../../core/config.ts'
import { initialConfig } from './initial-config.ts'

// Saves the work of this browser tab in session storage, so that a reload restores it.

/** index.html reads this key too. */
const tabStateKey = 'vcluster-wizard.work'

const maxSavedUndoSteps = 20

/** The state that a reload restores. Unlike a draft, it has the secrets, and no other tab can read it. */
interface TabState {
  /** The user's own configuration, not validated yet; undefined if there is none. */
  readonly config: Json | undefined
  /** The latest steps that Undo takes back, not validated yet. */
  readonly past: readonly Json[]
  /** The share link that is shown without edits, in front of that configuration. */
  readonly link: string | null
  /** Invalid input by the names of its fields. */
  readonly inputs: JsonObject
}

/**
 * The state that this tab saved, or the tab that it was duplicated from; null if it is missing or damaged.
 */
export function readTabState(): TabState | null {
  const stored = parseStoredObject(readSessionStorage(tabStateKey))
  if (!stored) return null
  const { config, past, link, inputs } = stored
  return {
    config,
    past: Array.isArray(past) ? (past as readonly Json[]) : [],
    link: typeof link === 'string' ? link : null,
    inputs: isObject(inputs) ? inputs : {},
  }
}

const excludedConfigs = new WeakSet<Config>()

/** Keeps the history so far, with its secrets, out of the storage. Undo still has it until a reload. */
export function forgetHistory(): void {
  for (const config of getWizardState().undoStack) excludedConfigs.add(config)
  saveTabState()
}

/** Saves the state of this tab. False if the user has work that could not be saved. */
export function saveTabState(): boolean {
  const { config: shownConfig, undoStack } = getWizardState()
  const link = findUneditedLink(shownConfig)?.fragment
  // While a share link is shown without edits, the user's own work is the last undo step.
  const userConfig = link === undefined ? shownConfig : undoStack.at(-1)
  const config =
    userConfig && !isSameConfig(userConfig, initialConfig) ? toStoredConfig(userConfig) : undefined
  const inputs = useInvalidInputs.getState().saved
  const undoSteps = undoStack
    .filter((pastConfig) => !excludedConfigs.has(pastConfig))
    .slice(-maxSavedUndoSteps)
  const storedUndoSteps =
    link === undefined && undoSteps.length > 0 ? undoSteps.map(toStoredConfig) : undefined
  const write = (steps: typeof storedUndoSteps): boolean =>
    writeSessionStorage(tabStateKey, JSON.stringify({ config, past: steps, link, inputs }))
  if (write(storedUndoSteps)) return true
  // If the state is too large, save it without the undo history, which matters less than the work.
  if (write(undefined)) return true
  // An outdated state would hide the newer draft.
  writeSessionStorage(tabStateKey, null)
  const hasNothingToSave = !config && !inputs
  return hasNothingToSave
}

export const describeUnsavedTab = (): string =>
  t`Your browser cannot save this tab, so a reload could lose your work. Share or download it first.`
