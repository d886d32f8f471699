import type { Path } from '../../core/index.ts'
import type { SummaryOptions } from '../form/step.ts'

/**
 * One row of the summary that describes a config in the terms of the form, such as "Backing store: Deployed
 * etcd". Its texts are already translated.
 */
export interface SummaryRow {
  /** Stable across configs, so that two summaries can be compared row by row. */
  readonly id: string
  readonly title: string
  readonly valueText: string
  /** Secondary text, such as the path of a setting or the replica counts that result from an answer. */
  readonly secondaryText?: string
  /** The ID of the step that has the row's control; `settings` if only "All settings" has one. */
  readonly stepId: string
  readonly path?: Path
  /** The summary options of the row's question, or of the question to which its field belongs. */
  readonly summaryOptions?: SummaryOptions | undefined
  /** Whether `valueText` is YAML, to be shown as code. */
  readonly isCode?: boolean
  /**
   * Set if the row follows from the starting point or from other rows. It is then hidden, and used only to
   * compare two summaries.
   */
  readonly isImplied?: boolean
}
