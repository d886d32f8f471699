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

/** Whether something is shown for a config. */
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
  /** The part is a map or list of such values, and is edited in these rows. */
  readonly rows?: RowShape
  readonly read: (whole: Json | undefined) => Json | undefined
  /** The whole value with a new part, or undefined if it would be empty. */
  readonly write: (whole: Json | undefined, part: Json | undefined) => Json | undefined
  /** Whether the part is written in a way that `write` cannot change. The field then says so. */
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
  /** What the setting means for the user, in at most 60 characters; empty if the title is enough. */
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
  /** The chart evaluates template actions in the value. The field then lists the functions that the preview supports. */
  readonly templated?: ConfigTest
  /** Adds buttons that change a number by one. */
  readonly hasStepper?: true
  readonly lens?: Lens
  /** Dotted paths that get the same value, such as the same setting of the other components. */
  readonly mirrors?: (config: Config, view: View) => readonly string[]
  /** What the host cluster must have, as a sentence. Shown below a switch that is on. */
  readonly needs?: string
  /** Shown only if it is set, because few people need it. */
  readonly rare?: true
}

export interface Suggestion {
  readonly value: string
  readonly note: string
  /** The note says why not to use it. */
  readonly isPoor?: boolean
  /** The note stays in sight, as the help of the field, once the value is chosen. */
  readonly isAdvice?: true
}

export type Suggest = (config: Config, catalog: Catalog) => readonly Suggestion[]

/** Input for the answers of a choice. */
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
  /** Stands for values that were typed into the fields of the question. It is listed only while it applies, or has them set aside. */
  readonly isOwn?: true
}

/** How the summary states a question, if its title and the title of its answer are not enough. */
export interface SummaryRules {
  /** A reviewer wants to know it even if it was left as it is. It is listed under "Operation". */
  readonly isAlwaysStated?: true
  /** Questions with the same word are stated together or not at all. */
  readonly statedWith?: string
  /** The line of its step already says it. */
  readonly isInStepLine?: true
  /** Replaces the title of the answer, unless it is null. */
  readonly words?: (input: ChoiceInput) => string | null
  /** The names of the lenses whose values are part of those words or of that line, so that they need no rows. */
  readonly covers?: readonly string[]
  /** Typed figures that its step states, as edits. */
  readonly figures?: (input: ChoiceInput) => readonly Edit[]
  /** Small print for the row of its step. */
  readonly stepNote?: (input: ChoiceInput) => string
  /** All other answers are given on top of this one. */
  readonly isStart?: true
}

/** A `Question` as the table of a step declares it, if its answers only edit values: "always", "if possible", "no rule". */
export interface QuestionEntry {
  /** Unique among all steps. */
  readonly choice: string
  /** Paths that it edits, most important first. Findings about them are shown here. */
  readonly paths: readonly string[]
  /** Dotted paths of sections that decide what it writes. Its answers, and those about these sections, are rebased on each other. */
  readonly dependsOn?: readonly string[]
  /** Its part of the line in the step list; empty if there is nothing to say. */
  readonly brief?: (outcome: Outcome) => string
  readonly title: string
  readonly help: string
  readonly answers: (input: ChoiceInput) => readonly ChoiceAnswer[]
  /** The current answer; null if the values match none. */
  readonly read: (input: ChoiceInput) => string | null
  readonly write: (input: ChoiceInput, value: string) => readonly Edit[]
  readonly when?: ConfigTest
  /** Why other settings rule it out at the moment; null if they do not. It then stays in its place, disabled. */
  readonly obstacle?: (config: Config, view: View) => string | null
  readonly summary?: SummaryRules
  /** The answers are `on` and `off`, and are shown as a switch. */
  readonly isSwitch?: true
  /** What the host cluster must have, as a sentence. Shown below a switch that is on. */
  readonly needs?: string
}

/** A text that only the user knows, and that goes into several settings, such as an address. */
export interface TextEntry {
  /** Dotted path of the main setting. */
  readonly path: (input: ChoiceInput) => string
  readonly example: string
  readonly when?: ConfigTest
  /** Null if it comes from elsewhere, such as a Secret. */
  readonly read: (input: ChoiceInput) => string | null
  readonly parse: (text: string, input: ChoiceInput) => Parsed<string>
  /** Takes the result of `parse`. */
  readonly write: (input: ChoiceInput, text: string) => readonly Edit[]
}

export type StepEntry = FieldEntry | QuestionEntry

/** Fields under one title: a row, a table cell, or a fold. */
export interface FieldSet {
  readonly title: string
  readonly entries: readonly StepEntry[]
  /** The summary of a fold. By default, it counts the fields that are set. */
  readonly summarise?: Summariser
  readonly when?: ConfigTest
  /** A consequence of the current answer, or null. */
  readonly note?: (config: Config, view: View) => string | null
  /** Fields for some answers only, shown below the question. */
  readonly more?: readonly StepEntry[]
  /** The fields of `more` stand side by side, with small labels. */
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

/** A component of the virtual cluster in a table. */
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

/** Fields that are hidden until it is opened. */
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

/** Parts of a step that have their own component in the app. */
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
  /** Whether only screen readers need the title. */
  readonly isPlain?: true
}

export interface Step {
  readonly id: string
  readonly groups: readonly FieldGroup[]
}
