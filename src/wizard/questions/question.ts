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

// Helpers for declaring a question of the wizard, such as "Which backing store?". A question has two halves.
// Its behaviour, the imported type `Question`, reads the answer from the config and writes a new one. Its
// display says where and how the question is shown.

/** Where and how a question is shown. The list of steps, the summary and the search use this. */
export interface QuestionDisplay extends Pick<
  QuestionEntry,
  'paths' | 'dependsOnPaths' | 'describeForStepList' | 'summary'
> {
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

/** The input of `defineQuestion`, which computes `isAsked` and a default for `describe`. */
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

interface EntryQuestionDeclaration {
  /** The ID of the wizard step whose form has the entry. */
  readonly step: string
  readonly entry: QuestionEntry
  /** Conditions besides the entry's own, such as those of the group and the row that contain it. */
  readonly outerConditions?: Conditions
}

/**
 * Builds a complete question from an entry of a step's form. The entry provides the title, help and paths.
 */
export function defineEntryQuestion({
  step,
  entry,
  outerConditions = [],
}: EntryQuestionDeclaration): DisplayedQuestion {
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

interface DelegatingQuestionDeclaration {
  readonly id: string
  readonly read: Question['read']
  /** The question that writes and saves the answers. */
  readonly targetQuestion: Question
  /** Converts an answer of the delegating question to one of `targetQuestion`. */
  readonly toTargetAnswer: (config: Config, answer: string) => string
}

/**
 * Builds a question that lets another question write its answers. For example, one question writes the
 * distribution and the chart version together. With chart 0.32, the question about the distribution passes
 * `k3s` on to that question as `k3s@0.32`.
 */
export function buildDelegatingQuestion({
  id,
  read,
  targetQuestion,
  toTargetAnswer,
}: DelegatingQuestionDeclaration): Question {
  return {
    id,
    read,
    delegation: { targetQuestion, toTargetAnswer },
    applyAnswer: (state, answer, charts) =>
      targetQuestion.applyAnswer(state, toTargetAnswer(state.config, answer), charts),
  }
}

function describeCurrentAnswer(declaration: QuestionDeclaration, state: FormState): string {
  const currentAnswer = declaration.behaviour.read(state)
  const currentOption = declaration.answers(state).find(({ value }) => value === currentAnswer)
  const answerTitle = currentOption?.title ?? t`Custom`
  const shownInputs = (declaration.textInputs ?? []).filter((input) => isMet(input.when, state))
  const enteredTexts = shownInputs.map((input) => input.read(state))
  return [answerTitle, ...enteredTexts].filter(Boolean).join(', ')
}

function isMet(condition: ConfigCondition | undefined, { config, view }: ConfigWithView): boolean {
  return condition === undefined || condition(config, view)
}
