import type {
  Config,
  FormView,
  JsonArray,
  JsonObject,
  InstallContributions,
  Platform,
} from '../../core/index.ts'
import type { QuestionEntry, FormState, MultiSettingTextInput } from '../form/step.ts'

// A set-up is a feature that takes several settings. For example, the audit log takes API server flags, a
// volume and a manifest. Each set-up declares which parts of the values it owns, so that the wizard can add,
// update and remove them together without touching the user's own settings.

/** An item of a list, or one manifest in a text of several manifests. */
export interface KeyedItem {
  /**
   * Identifies the item in its list, like a merge key in Kubernetes: `--oidc-client-id`, `HTTPS_PROXY`,
   * `CronJob/backup`.
   */
  readonly key: string
  /** The list elements of the item. Usually one, but a flag and its value can be two: `['--v', '2']`. */
  readonly elements: JsonArray
}

/** The parts of the values that belong to a set-up, by dotted path. */
export interface OwnedValues {
  /** Settings that the set-up owns entirely, including nested keys. */
  readonly ownedPaths?: readonly string[]
  /**
   * For each list that is shared with the user and other set-ups, a function that checks whether an item
   * belongs to this set-up. Such lists contain flags, environment variables, volumes or manifests.
   */
  readonly ownsItemByListPath?: Readonly<Record<string, (item: KeyedItem, values: JsonObject) => boolean>>
}

/**
 * The declaration of a set-up. All set-ups are registered in the list `setUps`, and the wizard calls their
 * functions when the config changes. `InstallContributions` adds checks of the host cluster and install
 * steps.
 */
export interface SetUp extends OwnedValues, InstallContributions {
  /** Names a set-up with a `precondition` but no question. Drafts store it. */
  readonly id?: string
  /**
   * The question that turns the set-up on or off, or selects a variant such as backups to a volume or to S3.
   */
  readonly question?: QuestionEntry
  /** Text inputs whose values are written to several settings, such as the proxy URL. */
  readonly textInputs?: readonly MultiSettingTextInput[]
  /**
   * Returns what meets the set-up's precondition, such as the store that the backup job can save. When that
   * becomes null, the set-up's settings are removed from the values and saved in the config. They are
   * restored when it changes again.
   */
  readonly precondition?: (config: Config, view: FormView) => string | null
  /**
   * Updates the set-up after a change from `before` to `after`, and returns the complete new overrides. For
   * example, the proxy adds etcd to `NO_PROXY` when etcd is turned on. Runs on every keystroke in a field, so
   * it must be fast.
   */
  readonly updateAfterChange?: (before: FormState, after: FormState) => JsonObject
  /**
   * Brings a manifest up to date that was saved with an earlier answer. `beforeChange` and `afterChange` are
   * the set-up's current manifest before and after a change, such as a new backup schedule. The result is
   * `savedManifest` with the same change. Without this function, a manifest is restored exactly as it was
   * saved.
   */
  readonly mergeManifestChange?: (savedManifest: string, beforeChange: string, afterChange: string) => string
  /**
   * Adapts the set-up's values when the host platform changes, such as from EKS to GKE. It is also called for
   * the values that are saved for earlier answers.
   */
  readonly adaptToPlatform?: (
    values: JsonObject,
    from: Platform | null,
    to: Platform | null,
    isReadFromHost?: boolean,
  ) => JsonObject
}
