import type { JsonObject, ConfigPatch, Edit, Config } from '../../core/index.ts'
import type { QuestionEntry, FormState } from '../form/step.ts'

/** The user answers a question of the wizard, for example by choosing a backing store. */
export interface AnswerAction {
  readonly type: 'answer'
  /**
   * The question's entry in a wizard step, or its ID. An ID lets the page answer a question whose code is not
   * loaded yet.
   */
  readonly question: string | QuestionEntry
  readonly answer: string
}

/**
 * Something that the user does to the config; `performAction` applies it. An action may be queued while a
 * chart loads, so the parts that depend on the config are functions, which are called when it runs.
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
   * Any other change, such as a fact about the host cluster. As a follow-up, set-ups (features that take
   * several settings) are adapted to it.
   */
  | { readonly type: 'edit'; readonly patch: ConfigPatch | ((config: Config) => ConfigPatch) }
  /** A change that is applied exactly as given, such as text typed in the editor or an opened file. */
  | {
      readonly type: 'edit-without-follow-ups'
      readonly patch: ConfigPatch | ((config: Config) => ConfigPatch)
    }

export const getQuestionId = (idOrEntry: string | QuestionEntry): string =>
  typeof idOrEntry === 'string' ? idOrEntry : idOrEntry.questionId
