import { t } from '../../i18n/index.ts'
import { listOfferedAnswers, buildQuestionFromEntry, type Question } from '../actions/question-input.ts'
import type {
  AnswerOption,
  QuestionEntry,
  FormState,
  ConfigCondition,
  ConfigWithView,
  DescribedState,
  MultiSettingTextInput,
} from '../form/step.ts'
import { setUps } from '../set-ups/index.ts'
import type { Config } from '../../core/index.ts'

// Helpers for declaring a question of the wizard, such as "Which backing store?". A complete question has two
// halves:
// - Its "behaviour" reads the answer from the config, and writes a new answer.
// - Its "display" says where and how the question is shown.

export interface QuestionDisplay {
  /** The ID of the wizard step that asks the question. */
  readonly step: string
  /** The title in English. It is translated when it is shown. */
  readonly title: string
  readonly help?: string
  /** The dotted paths of the settings that the answers write. */
  readonly paths: readonly string[]
  /** The dotted paths of other settings that the answers depend on. */
  readonly dependsOnPaths?: readonly string[]
  /** Checks whether the question applies to the current config. */
  readonly isAsked: (state: FormState) => boolean
  /** Lists the answers to offer. */
  readonly answers: (state: FormState) => readonly AnswerOption[]
  /** The text inputs that belong to the question, such as the address for the answer "Ingress". */
  readonly textInputs?: readonly MultiSettingTextInput[]

  // The current answer is also shown in two other places. One is the summary of the config, which is a table
  // with rows such as "Backing store: SQLite".

  /** Returns the text of the answer for the question's row in the summary. */
  readonly describe: (state: FormState) => string
  /** Options for that row, such as whether it is always listed. */
  readonly summary?: NonNullable<QuestionEntry['summary']>

  // The other place is the list of the wizard's steps, which has a few words about each step.

  /** Returns the words that the answer adds to its step, such as "no spot nodes". */
  readonly describeForStepList?: (state: DescribedState) => string
}

export type CompleteQuestion = Question & QuestionDisplay

/** Conditions that must all hold. An undefined one counts as met. */
type Conditions = readonly (ConfigCondition | undefined)[]

/** The argument of `defineQuestion`, which computes `isAsked` and has a default for `describe`. */
interface DefineQuestionOptions extends Omit<QuestionDisplay, 'isAsked' | 'describe'> {
  readonly behaviour: Question
  /** The conditions under which the question is asked. */
  readonly when?: Conditions
  /** By default, an answer is described by its title and the text inputs: `Ingress, api.example.com`. */
  readonly describe?: QuestionDisplay['describe']
}

/**
 * Builds a complete question. It is asked while its `when` conditions hold and it has at least one answer to
 * offer.
 */
export function defineQuestion(options: DefineQuestionOptions): CompleteQuestion {
  const { behaviour, when: conditions = [], describe, ...display } = options
  const isAsked = (state: FormState): boolean =>
    conditions.every((condition) => isMet(condition, state)) && display.answers(state).length > 0
  return {
    ...display,
    ...behaviour,
    isAsked,
    describe: describe ?? ((state) => describeCurrentAnswer(options, state)),
  }
}

/** Checks whether a condition holds. A missing condition always holds. */
export function isMet(condition: ConfigCondition | undefined, { config, view }: ConfigWithView): boolean {
  return condition === undefined || condition(config, view)
}

function describeCurrentAnswer(
  { behaviour, answers, textInputs = [] }: DefineQuestionOptions,
  state: FormState,
): string {
  const currentAnswer = behaviour.read(state)
  const answerTitle = answers(state).find(({ value }) => value === currentAnswer)?.title ?? t`Custom`
  const shownInputs = textInputs.filter((input) => isMet(input.when, state))
  const enteredTexts = shownInputs.map((input) => input.read(state))
  return [answerTitle, ...enteredTexts].filter(Boolean).join(', ')
}

/**
 * Builds a complete question from a form entry. Each step of the wizard has a form, which lists its fields
 * and questions as "entries". The entry of a question has all that both halves need, such as the title, the
 * answers, and the edits for each answer.
 */
export function defineEntryQuestion({
  step,
  entry,
  outerConditions = [],
}: {
  /** The ID of the wizard step whose form has the entry. */
  readonly step: string
  readonly entry: QuestionEntry
  /** Conditions besides the entry's own, such as those of the group and the row that contain it. */
  readonly outerConditions?: Conditions
}): CompleteQuestion {
  const isAvailable: ConfigCondition = (config, view) => !entry.explainUnavailable?.(config, view)
  const options: DefineQuestionOptions = {
    ...entry,
    behaviour: buildQuestionFromEntry(entry),
    step,
    when: [...outerConditions, entry.when, isAvailable],
    answers: (state) => listOfferedAnswers(entry, state),
  }
  // If the question turns on a set-up (a feature that takes several settings), it gets the text inputs of
  // that set-up.
  const setUp = setUps.find(({ question }) => question?.questionId === entry.questionId)
  if (!setUp?.textInputs) return defineQuestion(options)
  return defineQuestion({ ...options, textInputs: setUp.textInputs })
}

/**
 * Builds a behaviour that does not write answers itself, but passes them on to a "target question".
 *
 * For example, the form asks for the distribution alone, but the distribution and the chart version must be
 * written together. So the target question takes answers such as `k3s@0.32`. If the user answers `k3s` while
 * the chart is 0.32, `toTargetAnswer` turns `k3s` into `k3s@0.32`.
 */
export function buildDelegatingQuestion({
  id,
  read,
  targetQuestion,
  toTargetAnswer,
}: {
  readonly id: string
  readonly read: Question['read']
  readonly targetQuestion: Question
  readonly toTargetAnswer: (config: Config, answer: string) => string
}): Question {
  return {
    id,
    read,
    applyAnswer: (state, answer, environment) =>
      targetQuestion.applyAnswer(state, toTargetAnswer(state.config, answer), environment),
    // When the user leaves an answer, the wizard saves the user's settings, to restore them if the user comes
    // back. Those settings belong to `k3s@0.32` rather than to `k3s`. So the wizard must know the target
    // question too.
    delegation: { targetQuestion, toTargetAnswer },
  }
}
