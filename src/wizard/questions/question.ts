import { t } from '../../i18n/index.ts'
import { listOfferedAnswers, buildQuestionFromEntry, type Question } from '../actions/question-input.ts'
import type {
  AnswerOption,
  QuestionEntry,
  FormState,
  ConfigCondition,
  ConfigWithView,
  MultiSettingTextInput,
} from '../form/step.ts'
import { setUps } from '../set-ups/index.ts'
import type { Config } from '../../core/index.ts'

// Helpers for declaring a question of the wizard, such as "Which backing store?". A complete question has two
// halves:
// - Its behaviour reads the answer from the config, and writes a new answer. This is the imported type
//   `Question`.
// - Its display says where and how the question is shown. This is the type `QuestionDisplay`.
//
// Many questions are already described in the form of a step, as a `QuestionEntry`. For these,
// `defineEntryQuestion` derives both halves from the entry. All other questions are declared with
// `defineQuestion`.

export interface QuestionDisplay {
  /** The dotted paths of the settings that the answers write. */
  readonly paths: readonly string[]
  /** The dotted paths of other settings that the answers depend on. */
  readonly dependsOnPaths?: readonly string[]
  /** Describes the current answer in a few words, for the list of steps. */
  readonly describeForStepList?: (state: ConfigWithView) => string
  /** Says how the answer appears in the summary of the config. */
  readonly summary?: NonNullable<QuestionEntry['summary']>
  /** The ID of the wizard step that asks the question. */
  readonly step: string
  /** The title in English. It is translated when it is shown. */
  readonly title: string
  readonly help?: string
  /** Lists the answers to offer. */
  readonly answers: (state: FormState) => readonly AnswerOption[]
  /** The text inputs that belong to the question, such as the address for the answer "Ingress". */
  readonly textInputs?: readonly MultiSettingTextInput[]
  /** Checks whether the question applies to the current config. */
  readonly isAsked: (state: FormState) => boolean
  /** Describes the current answer. */
  readonly describe: (state: FormState) => string
}

/** A complete question: its behaviour and its display. */
export type DisplayedQuestion = Question & QuestionDisplay

/** Conditions that must all hold. An undefined one counts as met. */
type Conditions = readonly (ConfigCondition | undefined)[]

/**
 * What the caller of `defineQuestion` provides: the display without its computed parts, and three more
 * fields.
 */
interface QuestionDeclaration extends Omit<QuestionDisplay, 'isAsked' | 'describe'> {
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
export function defineQuestion(declaration: QuestionDeclaration): DisplayedQuestion {
  const { behaviour, when: conditions = [], describe, ...display } = declaration
  const isAsked = (state: FormState): boolean =>
    conditions.every((condition) => isMet(condition, state)) && display.answers(state).length > 0
  return {
    ...display,
    ...behaviour,
    isAsked,
    describe: describe ?? ((state) => describeCurrentAnswer(declaration, state)),
  }
}

function isMet(condition: ConfigCondition | undefined, { config, view }: ConfigWithView): boolean {
  return condition === undefined || condition(config, view)
}

function describeCurrentAnswer(declaration: QuestionDeclaration, state: FormState): string {
  const currentAnswer = declaration.behaviour.read(state)
  const currentOption = declaration.answers(state).find(({ value }) => value === currentAnswer)
  const answerTitle = currentOption?.title ?? t`Custom`
  const shownInputs = (declaration.textInputs ?? []).filter((input) => isMet(input.when, state))
  const enteredTexts = shownInputs.map((input) => input.read(state))
  return [answerTitle, ...enteredTexts].filter(Boolean).join(', ')
}

/**
 * Builds a complete question from an entry of a step's form. The entry provides the title, help and paths.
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
}): DisplayedQuestion {
  const isAvailable: ConfigCondition = (config, view) => !entry.explainUnavailable?.(config, view)
  const declaration: QuestionDeclaration = {
    ...entry,
    behaviour: buildQuestionFromEntry(entry),
    step,
    when: [...outerConditions, entry.when, isAvailable],
    answers: (state) => listOfferedAnswers(entry, state),
  }
  // If the question turns on a set-up (a feature that takes several settings), it gets the text inputs of
  // that set-up.
  const setUp = setUps.find(({ question }) => question?.questionId === entry.questionId)
  if (!setUp?.textInputs) return defineQuestion(declaration)
  return defineQuestion({ ...declaration, textInputs: setUp.textInputs })
}

/**
 * Builds the behaviour of a question that lets a target question write its answers.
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
    // The wizard also saves answers for later. This field tells it to save them under the target question.
    delegation: { targetQuestion, toTargetAnswer },
    applyAnswer: (state, answer, charts) =>
      targetQuestion.applyAnswer(state, toTargetAnswer(state.config, answer), charts),
  }
}
