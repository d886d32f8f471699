import type { Config } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { answersOf, type Charts, entryChoice, type FormChoice } from '../actions/choice.ts'
import type { ChoiceAnswer, ChoiceEntry, ChoiceInput, ConfigTest, Outcome, TextEntry } from '../form/step.ts'
import { setUps } from '../set-ups/index.ts'

/** A decision of the user, with all that actions, the step list and the summary need to know about it. */
export interface Question extends FormChoice, Pick<ChoiceEntry, 'paths' | 'dependsOn' | 'brief'> {
  readonly step: string
  /** In English: pass it to `translate`. */
  readonly title: string
  readonly isAsked: (input: ChoiceInput) => boolean
  readonly answers: (input: ChoiceInput) => readonly ChoiceAnswer[]
  /** The answer in words, with its typed texts: `Ingress, api.example.com`. */
  readonly describe: (input: ChoiceInput) => string
  readonly texts?: readonly TextEntry[]
  /** The choice that remembers its answers, if they have other names there: the distribution `k3s` is the version `k3s@0.32`. */
  readonly storedAs?: {
    readonly choice: FormChoice
    readonly answerFor: (config: Config, answer: string) => string
  }
  /** Replaces the usual click, if that answers several questions: a platform also ends Standalone. */
  readonly click?: (config: Config, answer: string, charts: Charts) => Config
}

type Declaration = Omit<Question, 'isAsked' | 'describe'> & {
  /** All of them must hold. */
  readonly when?: readonly (ConfigTest | undefined)[]
  readonly describe?: Question['describe']
}

const holds = (test: ConfigTest | undefined, { config, view }: Outcome): boolean =>
  test?.(config, view) !== false

/** Completes a question. It is asked while its conditions hold and it has answers, and the title of its answer describes it. */
export function defineQuestion({ when = [], ...question }: Declaration): Question {
  const { read, answers, texts = [] } = question
  return {
    isAsked: (input) => when.every((test) => holds(test, input)) && answers(input).length > 0,
    describe: (input) => {
      const chosen = read(input)
      const title = answers(input).find(({ value }) => value === chosen)?.title ?? t`Custom`
      const typed = texts.filter((text) => holds(text.when, input)).map((text) => text.read(input))
      return [title, ...typed].filter(Boolean).join(', ')
    },
    ...question,
  }
}

/** The question for an entry of a step. `when`: the conditions of everything around it. */
export function entryQuestion(step: string, entry: ChoiceEntry, when: Declaration['when'] = []): Question {
  const { texts } = setUps.find(({ question }) => question?.choice === entry.choice) ?? {}
  return defineQuestion({
    ...entry,
    ...entryChoice(entry),
    ...(texts && { texts }),
    step,
    when: [...when, entry.when],
    answers: (input) => answersOf(entry, input),
  })
}

/** The parts of a question that another choice writes and remembers. */
export const storedAs = (
  choice: FormChoice,
  answerFor: (config: Config, answer: string) => string,
): Pick<Question, 'write' | 'storedAs'> => ({
  storedAs: { choice, answerFor },
  write: (input, answer, charts) => choice.write(input, answerFor(input.config, answer), charts),
})
