import type { JsonArray, JsonObject, Platform, Prerequisites } from '../../core/index.ts'
import type { QuestionEntry, ChoiceInput, ConfigTest, TextEntry } from '../form/step.ts'

/** An item of a list, or a document in a text of manifests. */
export interface Item {
  /** What it is known by, like a merge key of Kubernetes: `--oidc-client-id`, `HTTPS_PROXY`, `CronJob/backup`. */
  readonly key: string
  /** A flag and its value can be two entries of their list. */
  readonly entries: JsonArray
}

/** The parts of the values that belong to a set-up, by dotted path. */
export interface Ownership {
  /** Settings, with everything below them. */
  readonly settings?: readonly string[]
  /** Its items in lists that it shares with the user and with other set-ups: flags, variables, volumes, manifests. */
  readonly items?: Readonly<Record<string, (item: Item, values: JsonObject) => boolean>>
}

/**
 * A feature that takes several settings, such as a proxy or an audit log. Its entry in `setUps` is all that other code knows of it:
 * starting points, fixes and other answers then leave it whole.
 */
export interface SetUp extends Ownership, Prerequisites {
  /** Reads and writes which form it has, if any. */
  readonly question?: QuestionEntry
  /** Read and write what only the user knows, if that goes into several settings. */
  readonly texts?: readonly TextEntry[]
  /** What it cannot work without. It is set aside when that goes, and returns with it. */
  readonly requires?: ConfigTest
  /** The values of `after`, with what it needs from other settings now instead of what it needed before. Runs for every key. */
  readonly needs?: (before: ChoiceInput, after: ChoiceInput) => JsonObject
  /**
   * Repeats in one of its manifests the change from `base` to `present`, such as another schedule. Without this, a saved manifest returns
   * exactly as it was saved.
   */
  readonly carryOver?: (manifest: string, base: string, present: string) => string
  /** The same values for another platform. It also gets the parts that are set aside. */
  readonly move?: (values: JsonObject, from: Platform | null, to: Platform | null) => JsonObject
}
