import { type Config, isObject, type Json, type JsonObject, toStoredConfig } from '../../../core/index.ts'
import { t } from '../../../i18n/index.ts'
import { isSameConfig } from '../text/describe-config.ts'
import { untouchedLink } from '../routing/received-link.ts'
import { parseStored, readInTab, storeInTab } from './storage.ts'
import { current } from './store.ts'
import { newConfig } from './support.ts'
import { useInvalidInputs } from './invalid-inputs.ts'

/** index.html reads this key too. */
const tabStateKey = 'vcluster-wizard.work'

/** Steps of the history that outlast a reload. */
const savedSteps = 20

/** What a reload restores. Unlike a draft, it has the secrets, and no other tab can read it. */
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

/** The state that this tab saved, or the tab that it was duplicated from; null if it is missing or damaged. */
export function readTabState(): TabState | null {
  const stored = parseStored(readInTab(tabStateKey))
  if (!stored) return null
  const { config, past, link, inputs } = stored
  return {
    config,
    past: Array.isArray(past) ? (past as readonly Json[]) : [],
    link: typeof link === 'string' ? link : null,
    inputs: isObject(inputs) ? inputs : {},
  }
}

const forgotten = new WeakSet<Config>()

/** Keeps the history so far, with its secrets, out of the storage. Undo still has it until a reload. */
export function forgetHistory(): void {
  for (const config of current().past) forgotten.add(config)
  saveTabState()
}

/** Saves the state of this tab. False if the user has work that could not be saved. */
export function saveTabState(): boolean {
  const { config: shown, past } = current()
  const link = untouchedLink(shown)?.fragment
  const own = link === undefined ? shown : past.at(-1)
  const config = own && !isSameConfig(own, newConfig) ? toStoredConfig(own) : undefined
  const inputs = useInvalidInputs.getState().saved
  const kept = past.filter((one) => !forgotten.has(one)).slice(-savedSteps)
  const recent = link === undefined && kept.length > 0 ? kept.map(toStoredConfig) : undefined
  // The work matters more than its history.
  if (
    [recent, undefined].some((steps) =>
      storeInTab(tabStateKey, JSON.stringify({ config, past: steps, link, inputs })),
    )
  )
    return true
  // An outdated state would hide the newer draft.
  storeInTab(tabStateKey, null)
  return !config && !inputs
}

export const tabNotSaved = (): string =>
  t`Your browser cannot save this tab, so a reload could lose your work. Share or download it first.`
