import type { Config, Edit, JsonObject, Patch } from '../../core/index.ts'
import type { QuestionEntry, ChoiceInput } from '../form/step.ts'

export interface Answer {
  readonly type: 'answer'
  /** The question: its entry in a step's table, or its ID. The first page uses IDs, because questions load after the first paint. */
  readonly control: string | QuestionEntry
  readonly answer: string
}

/** A user action. It may be queued while a chart loads, so parts that depend on the config are functions, called when it runs. */
export type Action =
  | Answer
  | { readonly type: 'field'; readonly edits: (input: ChoiceInput) => readonly Edit[] }
  | { readonly type: 'name'; readonly name: string }
  | { readonly type: 'team'; readonly title: string; readonly values: JsonObject }
  | { readonly type: 'fix'; readonly patch: Patch }
  /** Any other change, such as a fact about the host cluster. Set-ups update themselves afterwards. */
  | { readonly type: 'edit'; readonly patch: Patch | ((config: Config) => Patch) }
  /** Applied exactly as given, without updating set-ups. Used for text typed in the editor and for opened files. */
  | { readonly type: 'verbatim'; readonly patch: Patch | ((config: Config) => Patch) }

export const controlId = (control: Answer['control']): string =>
  typeof control === 'string' ? control : control.choice
