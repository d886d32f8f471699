import type { Catalog, Config, Edit, Json, Parsed, View } from '../../core/index.ts'
import type { RowShape } from './row-shape.ts'

/** Title and help of a setting, both on one line. */
export interface HelpEntry {
  /** Only needed if no step has a field for the setting: `titleAt` takes the title of the field. */
  readonly title?: string
  readonly help: string
}

/** Help by dotted path, with `[]` for list items and `*` for free keys: `networking.resolveDNS[].hostname`. */
export type Help = Readonly<Record<string, HelpEntry>>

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

/** A condition on the config. As a `when` property, it decides whether a field, question or group is shown. */
export type ConfigTest = (config: Config, view: View) => boolean

/** The current value in a few translated words: `0.5 to 2`, `3 flags`, `none`. */
export type Summariser = (config: Config, view: View, catalog: Catalog) => string

/** Reads and writes a part of a value, such as one flag in a list of arguments. */
export interface Lens {
  /** Unique name of the part within the value: `--max-requests-inflight`. */
  readonly name: string
  /** The default if the part is not set. */
  readonly usual?: Json
  readonly type: 'integer' | 'string'
  /** Set if the part is a map or list of values of `type`: the layout of the rows in which it is edited. */
  readonly rows?: RowShape
  readonly read: (whole: Json | undefined) => Json | undefined
  /** The whole value with a new part, or undefined if it would be empty. */
  readonly write: (whole: Json | undefined, part: Json | undefined) => Json | undefined
  /** Whether the user wrote the part in a form that `write` cannot change. The field then refers the user to the editor. */
  readonly isLocked?: (whole: Json | undefined) => boolean
  /** Why a text is not valid for the part; null if it is. */
  readonly rejection?: (text: string) => string | null
}

/**
 * One field. Its type, default, marks and availability come from the chart's catalog, and paths that the chart lacks are hidden. A path
 * can end inside a free-form map of the schema (`controlPlane.statefulSet.resources.requests.cpu`); its value is then text. Two entries can
 * share a path if their conditions exclude each other, because some paths have a different meaning in older charts.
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
  readonly format?: FieldFormat
  /**
   * The only valid values, or valid items of a list. An empty text stands for the default, and `true` and `false` also stand for booleans
   * if the schema allows them.
   */
  readonly options?: readonly string[]
  /** Labels of options whose values are unclear: `Retain` is "kept". */
  readonly names?: Readonly<Record<string, string>>
  /** Suggested values. Others are possible. */
  readonly suggestions?: Suggest
  readonly when?: ConfigTest
  /** Holds if the chart renders the value as a Go template. The field then lists the functions that the preview supports. */
  readonly templated?: ConfigTest
  /** Adds buttons that change a number by one. */
  readonly hasStepper?: true
  readonly lens?: Lens
  /** Dotted paths to which the field also writes its value, such as the same setting of the other components. */
  readonly mirrors?: (config: Config, view: View) => readonly string[]
  /** What the host cluster must have, as a sentence. Shown below a switch that is on. */
  readonly needs?: string
  /** Shown only if it is set, because few people need it. */
  readonly rare?: true
}

export interface Suggestion {
  readonly value: string
  readonly note: string
  /** The value is not recommended, and `note` explains why. */
  readonly isPoor?: boolean
  /** Once the value is chosen, `note` replaces the help text of the field. */
  readonly isAdvice?: true
}

export type Suggest = (config: Config, catalog: Catalog) => readonly Suggestion[]

/** The state from which a question reads its answer and computes its edits. */
export interface ChoiceInput {
  readonly config: Config
  readonly view: View
  readonly catalog: Catalog
}

export type Outcome = Pick<ChoiceInput, 'config' | 'view'>

export interface ChoiceAnswer {
  readonly value: string
  /** In the page's language. */
  readonly title: string
  /** Represents values that the user entered, like "Custom". Offered only while it is selected or has saved values to restore. */
  readonly isOwn?: true
}

/** Options for a question's row in the summary. By default, the row shows the titles of the question and of its answer. */
export interface SummaryRules {
  /** Lists the answer, under "Operation", even if it is unchanged from the starting point. For answers that reviewers look for. */
  readonly isAlwaysStated?: true
  /** A group name. If the summary lists one question of the group, it lists all of them. */
  readonly statedWith?: string
  /** The step's own summary row already includes the answer, so the question gets no row. */
  readonly isInStepLine?: true
  /** Text to show instead of the answer's title. Returning null keeps the default text. */
  readonly words?: (input: ChoiceInput) => string | null
  /** The names of lenses that get no row, because `words` or the step's row already shows their values: `['SCHEDULE', 'BUCKET']`. */
  readonly covers?: readonly string[]
  /** Edits that set the figures shown in the step's row, such as replica counts, so that "Also set" does not repeat them. */
  readonly figures?: (input: ChoiceInput) => readonly Edit[]
  /** A note below the step's row: `Control plane × 3, etcd × 3`. */
  readonly stepNote?: (input: ChoiceInput) => string
  /** Marks the question for the starting point. The summary replays all other answers on top of it. */
  readonly isStart?: true
}

/**
 * A question as declared in a step's table, for answers that only edit values. Example: anti-affinity with "Required", "Preferred" and
 * "None". `entryQuestion` converts it to a `Question`.
 */
export interface QuestionEntry {
  /** The ID of the question, unique among all steps. */
  readonly choice: string
  /** Dotted paths that the answers edit, most important first. Findings about these paths are shown at the question. */
  readonly paths: readonly string[]
  /** Dotted paths of other settings that `write` reads. Switching back then also replays later related answers: see `rebase.ts`. */
  readonly dependsOn?: readonly string[]
  /** A few words about the answer for the step's line in the step list; empty to add nothing. */
  readonly brief?: (outcome: Outcome) => string
  readonly title: string
  readonly help: string
  readonly answers: (input: ChoiceInput) => readonly ChoiceAnswer[]
  /** The current answer; null if the values match none. */
  readonly read: (input: ChoiceInput) => string | null
  readonly write: (input: ChoiceInput, value: string) => readonly Edit[]
  readonly when?: ConfigTest
  /** Explains why other settings make the question unavailable; null if they do not. An unavailable switch stays visible, but is disabled. */
  readonly obstacle?: (config: Config, view: View) => string | null
  readonly summary?: SummaryRules
  /** The answers are `on` and `off`, and are shown as a switch. */
  readonly isSwitch?: true
  /** What the host cluster must have, as a sentence. Shown below a switch that is on. */
  readonly needs?: string
}

/** A text input whose value is written to several settings, such as the address of the API. */
export interface TextEntry {
  /** Dotted path of the main setting. */
  readonly path: (input: ChoiceInput) => string
  readonly example: string
  readonly when?: ConfigTest
  /** The current text; null if the value comes from a reference, such as a Secret. */
  readonly read: (input: ChoiceInput) => string | null
  readonly parse: (text: string, input: ChoiceInput) => Parsed<string>
  /** The edits for a new value. `text` is the value that `parse` returned. */
  readonly write: (input: ChoiceInput, text: string) => readonly Edit[]
}

export type StepEntry = FieldEntry | QuestionEntry

/** Fields under one title: a row, a table cell, or a fold (a collapsible section). */
export interface FieldSet {
  readonly title: string
  readonly entries: readonly StepEntry[]
  /** The text that a fold shows next to its title. By default, the number of fields that are set. */
  readonly summarise?: Summariser
  readonly when?: ConfigTest
  /** A sentence about the consequence of the current answer, shown after the help; null for none. */
  readonly note?: (config: Config, view: View) => string | null
  /** Fields for some answers only, shown below the question. */
  readonly more?: readonly StepEntry[]
  /** Shows the fields of `more` side by side, with small labels. */
  readonly isInline?: true
}

export interface Column {
  readonly id: string
  readonly title: string
  /** A second line: `request, limit`. */
  readonly note?: string
}

/** The fields of a table cell. */
export type CellEntry = Omit<FieldSet, 'title'>

/** A table row for one component of the virtual cluster, such as etcd. */
export interface ComponentRow {
  readonly id: string
  readonly title: string
  readonly when?: ConfigTest
  /** By column ID. Missing cells stay empty. */
  readonly cells: Readonly<Record<string, CellEntry>>
}

export interface ComponentTable {
  /** Title of the first column: `Component`. */
  readonly rowTitle: string
  readonly columns: readonly Column[]
  readonly rows: readonly ComponentRow[]
}

/** A collapsible section of fields. */
export interface FoldSet extends FieldSet {
  /** Shown above the other fields. */
  readonly table?: ComponentTable
}

/** The fields of one component. Fields with the same title are the same setting in each component. */
export interface ComponentTab {
  readonly title: string
  readonly when?: ConfigTest
  readonly entries: readonly FieldEntry[]
}

/** Parts of a step that a dedicated React component renders. `app/form/StepPage.tsx` maps the names to components. */
export type BlockName =
  | 'chart-version' // the vCluster version, before the other rows
  | 'own-chart' // opens a chart package, after the folds
  | 'distro' // the distributions, in place of the rows
  | 'access' // the ways to reach the API, in place of the rows
  | 'stores' // table of the backing stores
  | 'failures' // how many nodes may fail
  | 'nodes' // what to do about missing nodes
  | 'backups' // the rows, followed by a link to the runbook
  | 'cloud-identity' // the host's name of a service account and what the cloud must trust, below the rows
  | 'synced' // table of all kinds that can be synced, in a fold after the others
  | 'hardening' // all limits at once, above the rows

export interface FieldGroup {
  readonly title: string
  readonly when?: ConfigTest
  readonly block?: BlockName
  readonly rows?: readonly FieldSet[]
  readonly table?: ComponentTable
  readonly tabs?: readonly ComponentTab[]
  readonly folds?: readonly FoldSet[]
  /** A few words after the title: `3 volumes`. */
  readonly note?: (config: Config, view: View) => string
  /** Hides the title visually. Screen readers still read it. */
  readonly isPlain?: true
}

export interface Step {
  readonly id: string
  readonly groups: readonly FieldGroup[]
}
