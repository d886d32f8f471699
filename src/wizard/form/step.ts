import type { Catalog, Json, Parsed, DerivedView, FormView, Edit, Config } from '../../core/index.ts'
import type { RowShape } from './row-shape.ts'

// The types with which the wizard's form is declared as data. From the outside in:
//
// - A `Step` is one page of the wizard, and consists of `FieldGroup`s.
// - A group contains rows, tables, tabs and collapsible sections.
// - Each of those contains entries. A `FieldEntry` edits one setting. A `QuestionEntry` offers answers that
//   edit several.
//
// Callbacks receive the user's `Config`, the `FormView` that is computed from it (such as the effective
// values), and the `Catalog` of the chart version's settings.

/** The title and help text of a setting, each on one line. */
export interface SettingHelp {
  /** Only needed if no step has a field for the setting. Otherwise, the title of that field is used. */
  readonly title?: string
  readonly help: string
}

/**
 * Help texts by dotted path, with `[]` for list items and `*` for free keys:
 * `networking.resolveDNS[].hostname`.
 */
export type HelpTable = Readonly<Record<string, SettingHelp>>

/** Formats that are stricter than the schema type. They also decide the input control. */
export type FieldFormat =
  | 'quantity' // Kubernetes resource quantity, 5Gi or 200m
  | 'go-duration' // 15s, 1m30s
  | 'dns-label'
  | 'dns-subdomain'
  | 'image-tag'
  | 'image-registry'
  | 'image-repository'
  | 'port'
  | 'natural' // integer, 0 or more
  | 'positive' // integer, 1 or more

/**
 * A condition on the config. As a `when` property, it decides whether a field, question or group is shown.
 */
export type ConfigCondition = (config: Config, view: FormView) => boolean

/** Describes the current value in a few translated words: `0.5 to 2`, `3 flags`, `none`. */
export type Summariser = (config: Config, view: FormView, catalog: Catalog) => string

/** Lets a field edit one part of a setting instead of the whole, such as one flag in a list of arguments. */
export interface Lens {
  /** The name of the part, unique within the setting: `--max-requests-inflight`. */
  readonly partName: string
  /** The value that applies if the part is not set. */
  readonly defaultValue?: Json
  readonly type: 'integer' | 'string'
  /** Set if the part is a map or list of values of `type`: the layout of the rows in which it is edited. */
  readonly rowShape?: RowShape
  /** `mirrors` are the values of the field's mirrored settings. */
  readonly read: (whole: Json | undefined, mirrors?: readonly (Json | undefined)[]) => Json | undefined
  /** Returns the whole value with a new part, or undefined if it would be empty. */
  readonly write: (whole: Json | undefined, part: Json | undefined, oldPart?: Json) => Json | undefined
  /**
   * Checks whether the user wrote the part in a form that `write` cannot change. The field then refers the
   * user to the editor.
   */
  readonly isLocked?: (whole: Json | undefined) => boolean
  /** Returns the reason why a text is not valid for the part, or null if it is valid. */
  readonly findValidationError?: (text: string) => string | null
}

/**
 * A form field for one setting. The chart's catalog supplies its type and default, and says whether it is
 * deprecated or needs a licence. It is hidden if the chart lacks the path.
 *
 * A path can end inside a free-form map of the schema (`controlPlane.statefulSet.resources.requests.cpu`);
 * its value is then text. Two entries can share a path if their conditions exclude each other, because some
 * paths have a different meaning in older charts.
 */
export interface FieldEntry {
  /** Dotted path: `controlPlane.statefulSet.image.tag`. */
  readonly path: string
  readonly title: string
  /** Help text of at most 60 characters; empty if the title is enough. */
  readonly help: string
  /** Shown after the input: `replicas`, `seconds`. */
  readonly unit?: string
  /** An example value, shown as placeholder if there is no default, and in the help of YAML fields. */
  readonly example?: string
  /** Replaces `example` in the form, for an example that contains the name or the namespace. */
  readonly buildExample?: (release: Config['release']) => string
  readonly format?: FieldFormat
  /**
   * The only valid values, or valid items of a list. The option `''` selects the default. The options
   * `'true'` and `'false'` also match the booleans, if the schema allows booleans.
   */
  readonly options?: readonly string[]
  /** Labels for options whose values are unclear. For example, `Retain` is shown as "kept". */
  readonly optionLabels?: Readonly<Record<string, string>>
  /** Suggests values. The user may enter others. */
  readonly suggestions?: SuggestionProvider
  /**
   * Returns the edits for a chosen suggestion that sets more than this field. `oldValue` is the field's value
   * before the user began to type.
   */
  readonly applySuggestion?: (
    state: FormState,
    choice: Suggestion,
    oldValue: Json | undefined,
  ) => readonly Edit[]
  /** Returns a line to show below the field. An error or a finding at the field replaces it. */
  readonly describeValue?: (state: DescribedState) => string | null
  readonly when?: ConfigCondition
  /**
   * The condition under which the chart renders the value as a Go template. The field then lists the
   * functions that the preview supports.
   */
  readonly isGoTemplateWhen?: ConfigCondition
  /** Adds buttons that change a number by one. */
  readonly hasStepper?: true
  readonly lens?: Lens
  /**
   * Returns further dotted paths to which the field writes its value, such as the same setting of the other
   * components.
   */
  readonly listMirroredPaths?: (config: Config, view: FormView) => readonly string[]
  /** The tab "All" does not write this field. Its field of the same title then has this help, to say why. */
  readonly exclusionFromAll?: Pick<FieldEntry, 'help'>
  /** A sentence that says what the host cluster must provide. It is shown below a switch that is on. */
  readonly hostRequirementText?: string
  /** The field is shown only if its setting has a value, because few people need it. */
  readonly isHiddenUnlessSet?: true
  /** The help of this field with a lens says what a new value does to a running virtual cluster. */
  readonly isHelpShownInChanges?: true
  /** The suggestions are image tags of Kubernetes, which a running virtual cluster cannot downgrade. */
  readonly selectsKubernetesVersion?: true
}

/** A value that a field suggests, with a short explanation. */
export interface Suggestion {
  readonly value: string
  /** Tells apart suggestions that have the same value. */
  readonly id?: string
  readonly note: string
  /** The value is not recommended, and `note` explains why. */
  readonly isDiscouraged?: boolean
}

export type SuggestionProvider = (config: Config, catalog: Catalog) => readonly Suggestion[]

/** The current state of the form: the user's config, what is computed from it, and the chart's settings. */
export interface FormState {
  readonly config: Config
  readonly view: FormView
  readonly catalog: Catalog
}

export type ConfigWithView = Pick<FormState, 'config' | 'view'>

/** The list of steps knows these results of `derive`. The summary has the same texts, but runs no rules. */
export type DescribedView = FormView &
  Partial<Pick<DerivedView, 'outage' | 'nodeShortage' | 'valuesToFill' | 'manualHostChecks'>>

export interface DescribedState extends ConfigWithView {
  readonly view: DescribedView
}

/** One of the answers that a question offers. */
export interface AnswerOption {
  readonly value: string
  /** The label, already translated. */
  readonly title: string
  /**
   * Marks an answer such as "Custom", which stands for values that the user entered by hand. Such an answer
   * is offered only while the user has such values. If the user picks another answer, the config keeps a copy
   * of the values, and "Custom" remains on offer to bring them back.
   */
  readonly isUserDefined?: true
}

/**
 * Says how a question appears in the summary, which is the overview of a config for a reviewer. The summary
 * is a table with three kinds of rows:
 * - A "step row" describes a whole step in a few words, such as "High availability: survives a node failure".
 * - An "answer row" has the title of a question and of its answer, such as "Anti-affinity: Required".
 * - A "setting row" shows a setting that the other rows do not explain.
 *
 * An answer that follows from the starting point or from other answers normally gets no row.
 */
export interface SummaryOptions {
  /** Marks the question that selects the starting point. */
  readonly isStartingPointQuestion?: true

  // The answer row:

  /** Replaces a title that is worded as a question. */
  readonly title?: string

  /**
   * The answer always gets a row, under the heading "Operation". Use it for answers that reviewers look for.
   */
  readonly isAlwaysListed?: true
  /**
   * Any name that several questions share, such as `anti-affinity`. If one of these questions gets a row, all
   * of them do.
   */
  readonly listedWithGroup?: string
  /** Returns a text to show instead of the answer's title, or null to keep the title. */
  readonly formatAnswer?: (input: FormState) => string | null

  // The step row:

  /** While the step row already includes the answer, there is no answer row. */
  readonly isShownInStepRow?: (input: FormState) => boolean
  /** Returns a note to show below the step row: `Control plane × 3, etcd × 3`. */
  readonly formatStepNote?: (input: FormState) => string

  // The setting rows:

  /**
   * Returns the settings that the step row already shows, such as replica counts. They get no setting row.
   * Each setting is given as an edit, which has its path and value.
   */
  readonly listEditsShownInStepRow?: (input: FormState) => readonly Edit[]
  /**
   * The `partName` of each lens whose value needs no row of its own. For example, the answer row of scheduled
   * backups already includes the schedule.
   */
  readonly lensPartsWithoutRow?: readonly string[]
}

/**
 * A question whose answers only edit values. Example: anti-affinity, with the answers "Required", "Preferred"
 * and "None".
 */
export interface QuestionEntry {
  /** The ID of the question, unique among all steps. */
  readonly questionId: string
  /**
   * Dotted paths that the answers edit, most important first. Findings about these paths are shown at the
   * question.
   */
  readonly paths: readonly string[]
  /**
   * Dotted paths of other settings that `applyAnswer` reads. For example, an answer that labels the etcd pods
   * depends on `controlPlane.backingStore`. If the user returns to their previous backing store, the wizard
   * applies that answer again.
   */
  readonly dependsOnPaths?: readonly string[]
  /** Describes the answer in a few words for the list of steps. An empty text adds nothing. */
  readonly describeForStepList?: (state: DescribedState) => string
  readonly title: string
  readonly help: string
  /** Returns a longer explanation, which is folded below the row. */
  readonly foldedHelp?: () => { readonly title: string; readonly text: string }
  readonly answers: (input: FormState) => readonly AnswerOption[]
  /** Returns the current answer, or null if the values match none. */
  readonly read: (input: FormState) => string | null
  /** Returns the edits that give the question the answer `value`. */
  readonly applyAnswer: (input: FormState, value: string) => readonly Edit[]
  /** While this holds, giving the current answer again writes its settings once more. */
  readonly areAnswerSettingsEdited?: (input: FormState) => boolean
  readonly when?: ConfigCondition
  /**
   * Explains why other settings make the question unavailable; null if they do not. Its control then stays
   * visible, but is disabled. Of several buttons, `off` stays enabled, so that the user can turn it off.
   */
  readonly explainUnavailable?: (config: Config, view: FormView) => string | null
  readonly summary?: SummaryOptions
  /** The answers are image tags of Kubernetes, which a running virtual cluster cannot downgrade. */
  readonly selectsKubernetesVersion?: true
  /** The answers are `on` and `off`, and are shown as a switch. */
  readonly isSwitch?: true
  /** A sentence that says what the host cluster must provide. It is shown below a switch that is on. */
  readonly hostRequirementText?: string
}

/**
 * A text input whose value is written to several settings, such as the address of the API. It is declared by
 * a set-up (a feature that takes several settings), and is not an entry of a row.
 */
export interface MultiSettingTextInput {
  /** Returns the dotted path of the main setting. */
  readonly path: (input: FormState) => string
  readonly example: string
  readonly when?: ConfigCondition
  /** Returns the current text, or null if the value comes from a reference, such as a Secret. */
  readonly read: (input: FormState) => string | null
  readonly parse: (text: string, input: FormState) => Parsed<string>
  /** Returns the edits for a new value. `text` is the value that `parse` returned. */
  readonly write: (input: FormState, text: string) => readonly Edit[]
}

export type StepEntry = FieldEntry | QuestionEntry

/**
 * A row of the form: entries under one title. Table cells and collapsible sections have the same properties.
 */
export interface FormRow {
  readonly title: string
  readonly entries: readonly StepEntry[]
  /**
   * Returns the text that a collapsible section shows next to its title. By default, it shows the number of
   * fields that are set.
   */
  readonly summarise?: Summariser
  readonly when?: ConfigCondition
  /**
   * Returns a sentence about the consequence of the current answer, which is shown after the help, or null
   * for none.
   */
  readonly note?: (config: Config, view: FormView) => string | null
  /** Fields that apply to some answers only. They are shown below the question. */
  readonly followUpEntries?: readonly StepEntry[]
  /** Shows the follow-up entries side by side, with small labels. */
  readonly hasInlineFollowUps?: true
}

/** A column of a `FormTable`. */
export interface FormTableColumn {
  readonly id: string
  readonly title: string
  /** A second line of the heading: `request, limit`. */
  readonly note?: string
}

/** The fields of a table cell. */
export type FormTableCell = Omit<FormRow, 'title'>

/** A table row for one component of the virtual cluster, such as etcd, or for one kind of synced object. */
export interface FormTableRow {
  readonly id: string
  readonly title: string
  readonly when?: ConfigCondition
  /** The cells by column ID. Missing cells stay empty. */
  readonly cells: Readonly<Record<string, FormTableCell>>
}

/** A table whose cells contain fields. */
export interface FormTable {
  /** Title of the first column: `Component`. */
  readonly rowTitle: string
  readonly columns: readonly FormTableColumn[]
  readonly rows: readonly FormTableRow[]
}

/** A collapsible section of fields. */
export interface CollapsibleSection extends FormRow {
  /** Shown above the other fields. */
  readonly table?: FormTable
  /** If other controls of the step show all that the section contains, it starts closed despite changes. */
  readonly isExplainedByAnswers?: (state: FormState) => boolean
}

/**
 * A tab with the fields of one component. Fields with the same title are the same setting in each component.
 */
export interface ComponentTab {
  readonly title: string
  readonly when?: ConfigCondition
  readonly entries: readonly FieldEntry[]
}

/**
 * Parts of a step that a dedicated React component renders. `app/form/StepPage.tsx` maps the names to
 * components.
 */
export type CustomComponentName =
  | 'chart-version' // the vCluster version, before the other rows
  | 'own-chart' // opens a chart package, after the collapsible sections
  | 'distro' // the distributions, in place of the rows
  | 'access' // the ways to reach the API, in place of the rows
  | 'stores' // table of the backing stores
  | 'failures' // how many nodes may fail
  | 'zones' // what the zone switch cannot guarantee, below its row
  | 'nodes' // what to do about missing nodes
  | 'backups' // the rows, followed by a link to the runbook
  | 'cloud-identity' // how to give a service account a cloud identity, below the rows
  | 'synced' // table of all kinds that can be synced, as the last collapsible section
  | 'hardening' // all limits at once, above the rows

/** A section of a step, under its own heading. */
export interface FieldGroup {
  readonly title: string
  readonly when?: ConfigCondition
  readonly customComponent?: CustomComponentName
  readonly rows?: readonly FormRow[]
  readonly table?: FormTable
  readonly tabs?: readonly ComponentTab[]
  readonly collapsibleSections?: readonly CollapsibleSection[]
  /** Returns a few words to show after the title: `3 volumes`. */
  readonly note?: (config: Config, view: FormView) => string
  /** While the condition holds, the rows are in a fold with this title, and the note is its summary. */
  readonly fold?: { readonly title: string; readonly when: ConfigCondition }
  /** Hides the title visually. Screen readers still read it. */
  readonly isTitleHidden?: true
}

/** One page of the wizard. */
export interface Step {
  readonly id: string
  readonly groups: readonly FieldGroup[]
}
