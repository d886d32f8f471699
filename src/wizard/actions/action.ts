import type { Config, Edit, JsonObject, Patch } from '../../core/index.ts'
import type { QuestionEntry, ChoiceInput } from '../form/step.ts'

export interface Answer {
  readonly type: 'answer'
  /** An entry of a step, or the ID of a question, whose code loads after the first paint. */
  readonly control: string | QuestionEntry
  readonly answer: string
}

/** Something that the user does. It may have to wait for a chart, so what depends on the config is a function. */
export type Action =
  | Answer
  | { readonly type: 'field'; readonly edits: (input: ChoiceInput) => readonly Edit[] }
  | { readonly type: 'name'; readonly name: string }
  | { readonly type: 'team'; readonly title: string; readonly values: JsonObject }
  | { readonly type: 'fix'; readonly patch: Patch }
  /** A fact, or the work of any other button. */
  | { readonly type: 'edit'; readonly patch: Patch | ((config: Config) => Patch) }
  /** Typed text, or other work that is opened. Nothing follows from it. */
  | { readonly type: 'verbatim'; readonly patch: Patch | ((config: Config) => Patch) }

export const controlId = (control: Answer['control']): string =>
  typeof control === 'string' ? control : control.choice
