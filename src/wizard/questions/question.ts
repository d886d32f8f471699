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
import type { Config } from '../../core/config.ts'

// Helpers for declaring a question of the wizard, such as "Which backing store?". A complete question has two
// halves: `Question` reads the answer from the config and writes a new one, and `QuestionDisplay` says where
// and how it is shown.

/** Where and how a question is shown. The list of steps, the summary and the search use it. */
export interface QuestionDisplay extends Pick<
  QuestionEntry,
  'paths' | 'dependsOnPaths' | 'describeForStepList' | 'summary'
> {
  readonly help?: string
  /** The ID of the wizard step that asks the question. */
  readonly step: string
  /** The title in English. Pass it to `translate`. */
  readonly title: string
  /** Checks whether the question applies to the current config. */
  readonly isAsked: (input: FormState) => boolean
  /** Lists the answers to offer. */
  readonly answers: (input: FormState) => readonly AnswerOption[]
  /**
   * Returns the title of the current answer, followed by the values of `texts`: `Ingress, api.example.com`.
   */
  readonly describe: (input: FormState) => string
  /** The text inputs that belong to the question, such as the address for the answer "Ingress". */
  readonly texts?: readonly MultiSettingTextInput[]
}

type QuestionDeclaration = Question &
  Omit<QuestionDisplay, 'isAsked' | 'describe'> & {
    /** The question is asked only if all of these conditions hold. */
    readonly when?: readonly (ConfigCondition | undefined)[]
    readonly describe?: QuestionDisplay['describe']
  }

/** Checks a condition. A missing condition counts as met. */
const isMet = (condition: ConfigCondition | undefined, { config, view }: ConfigWithView): boolean =>
  condition?.(config, view) !== false

/**
 * Completes a declaration with `isAsked` and a default `describe`. A question is asked while its `when`
 * conditions hold and it has at least one answer to offer.
 */
export function defineQuestion({ when = [], ...question }: QuestionDeclaration): Question & QuestionDisplay {
  const { read, answers, texts = [] } = question
  return {
    isAsked: (input) => when.every((condition) => isMet(condition, input)) && answers(input).length > 0,
    describe: (input) => {
      const currentAnswer = read(input)
      const title = answers(input).find(({ value }) => value === currentAnswer)?.title ?? t`Custom`
      const enteredTexts = texts.filter((text) => isMet(text.when, input)).map((text) => text.read(input))
      return [title, ...enteredTexts].filter(Boolean).join(', ')
    },
    ...question,
  }
}

/**
 * Completes a question that is declared as an entry of a step's form. `when` has the conditions of the group
 * and the field set that contain the entry.
 */
export function defineEntryQuestion(
  step: string,
  entry: QuestionEntry,
  when: QuestionDeclaration['when'] = [],
): Question & QuestionDisplay {
  // If the question turns on a set-up (a feature that takes several settings), it gets the text inputs of
  // that set-up.
  const { textInputs } = setUps.find(({ question }) => question?.questionId === entry.questionId) ?? {}
  return defineQuestion({
    ...entry,
    ...buildQuestionFromEntry(entry),
    ...(textInputs && { texts: textInputs }),
    step,
    when: [...when, entry.when, (config, view) => !entry.explainUnavailable?.(config, view)],
    answers: (input) => listOfferedAnswers(entry, input),
  })
}

/**
 * Returns the `write` and `delegation` properties for a question that lets another question write its
 * answers. `answerFor` converts the answer: for example, the distribution `k3s` becomes the version
 * `k3s@0.32`.
 */
export const delegateToQuestion = (
  storingQuestion: Question,
  answerFor: (config: Config, answer: string) => string,
): Pick<Question, 'applyAnswer' | 'delegation'> => ({
  delegation: { targetQuestion: storingQuestion, toTargetAnswer: answerFor },
  applyAnswer: (input, answer, charts) =>
    storingQuestion.applyAnswer(input, answerFor(input.config, answer), charts),
})
