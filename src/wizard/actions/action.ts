import type { JsonObject } from '../../core/index.ts'
import type { QuestionEntry, FormState } from '../form/step.ts'
import type { ConfigPatch, Edit, Config } from '../../core/config.ts'

/** The user answers a question of the wizard, for example by choosing a backing store. */
export interface AnswerAction {
  readonly type: 'answer'
  /**
   * The question: its entry in a step's table, or its ID. The first page uses IDs, because questions load
   * after the first paint.
   */
  readonly control: string | QuestionEntry
  readonly answer: string
}

/**
 * Something that the user does to the config; `perform` applies it. An action may be queued while a chart
 * loads, so the parts that depend on the config are functions, which are called when it runs.
 */
export type Action =
  | AnswerAction
  /** The user edits a form field. */
  | { readonly type: 'field'; readonly edits: (input: FormState) => readonly Edit[] }
  /** The user renames the virtual cluster. */
  | { readonly type: 'name'; readonly name: string }
  /** The user starts from the values that their team provides. */
  | { readonly type: 'team'; readonly title: string; readonly values: JsonObject }
  /** The user applies the fix of a finding. */
  | { readonly type: 'fix'; readonly patch: ConfigPatch }
  /**
   * Any other change, such as a fact about the host cluster. Set-ups (features that take several settings)
   * are updated afterwards.
   */
  | { readonly type: 'edit'; readonly patch: ConfigPatch | ((config: Config) => ConfigPatch) }
  /**
   * Applied exactly as given, without updating set-ups. Used for text typed in the editor and for opened
   * files.
   */
  | { readonly type: 'verbatim'; readonly patch: ConfigPatch | ((config: Config) => ConfigPatch) }

export const getQuestionId = (control: AnswerAction['control']): string =>
  typeof control === 'string' ? control : control.questionId
