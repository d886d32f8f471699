import type { Path } from '../../core/index.ts'
import type { SummaryRules } from '../form/step.ts'

/** One statement of a summary, in the page's language. */
export interface SummaryRow {
  /** The same in the summaries of two versions. */
  readonly id: string
  readonly title: string
  readonly words: string
  /** Small print: the path of a setting, or what an answer amounts to. */
  readonly note?: string
  /** The step with its control; `settings` if only All settings has one. */
  readonly step: string
  readonly path?: Path
  /** Those of its question, or of the question to which its field belongs. */
  readonly rules?: SummaryRules | undefined
  /** The words are YAML. */
  readonly isCode?: boolean
  /** It follows from the rows before it, so only a comparison needs it. */
  readonly isImplied?: boolean
}
