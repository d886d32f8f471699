import type { JsonArray, JsonObject, Platform, Prerequisites } from '../../core/index.ts'
import type { QuestionEntry, ChoiceInput, ConfigTest, TextEntry } from '../form/step.ts'

/** An item of a list, or a document in a text of manifests. */
export interface Item {
  /** Identifies the item in its list, like a merge key in Kubernetes: `--oidc-client-id`, `HTTPS_PROXY`, `CronJob/backup`. */
  readonly key: string
  /** The list elements of the item. Usually one, but a flag and its value can be two: `['--v', '2']`. */
  readonly entries: JsonArray
}

/** The parts of the values that belong to a set-up, by dotted path. */
export interface Ownership {
  /** Settings that the set-up owns entirely, including nested keys. */
  readonly settings?: readonly string[]
  /**
   * For each list that is shared with the user and other set-ups, a test for whether an item belongs to this set-up. Such lists contain
   * flags, environment variables, volumes or manifests.
   */
  readonly items?: Readonly<Record<string, (item: Item, values: JsonObject) => boolean>>
}

/**
 * A feature that takes several settings, such as a proxy or an audit log. Other code knows it only through its entry in `setUps`, which
 * lets starting points, fixes and other answers keep its settings together.
 */
export interface SetUp extends Ownership, Prerequisites {
  /** The question that turns the set-up on or off, or selects a variant such as backups to a volume or to S3. */
  readonly question?: QuestionEntry
  /** Text inputs whose values are written to several settings, such as the proxy URL. */
  readonly texts?: readonly TextEntry[]
  /**
   * A precondition: for example, the backup job requires etcd pods. When it stops holding, the set-up's settings move to `config.aside`.
   * They are restored when it holds again.
   */
  readonly requires?: ConfigTest
  /**
   * Updates the set-up after a change from `before` to `after`, and returns the complete new overrides. For example, the proxy adds etcd to
   * `NO_PROXY` when etcd is turned on. Runs on every keystroke in a field, so it must be fast.
   */
  readonly needs?: (before: ChoiceInput, after: ChoiceInput) => JsonObject
  /**
   * Applies the change from `base` to `present`, such as a new backup schedule, to `manifest`. All three are versions of a manifest that
   * the set-up owns. Without this function, a saved manifest is restored exactly as it was saved.
   */
  readonly carryOver?: (manifest: string, base: string, present: string) => string
  /** Adapts the set-up's values when the host platform changes, such as from EKS to GKE. Also called for the values in `config.aside`. */
  readonly move?: (values: JsonObject, from: Platform | null, to: Platform | null) => JsonObject
}
