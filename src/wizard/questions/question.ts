import type { Config } from '../../core/index.ts'
import { t } from '../../i18n/index.ts'
import { answersOf, entryChoice, type Question } from '../actions/choice.ts'
import type {
  ChoiceAnswer,
  QuestionEntry,
  ChoiceInput,
  ConfigTest,
  Outcome,
  TextEntry,
} from '../form/step.ts'
import { setUps } from '../set-ups/index.ts'

/** The place and the words of a question: all that the step list, the summary and the search need. */
export interface Listing extends Pick<QuestionEntry, 'paths' | 'dependsOn' | 'brief' | 'summary'> {
  readonly help?: string
  readonly step: string
  /** In English: pass it to `translate`. */
  readonly title: string
  readonly isAsked: (input: ChoiceInput) => boolean
  readonly answers: (input: ChoiceInput) => readonly ChoiceAnswer[]
  /** The answer in words, with its typed texts: `Ingress, api.example.com`. */
  readonly describe: (input: ChoiceInput) => string
  readonly texts?: readonly TextEntry[]
}

type Declaration = Question &
  Omit<Listing, 'isAsked' | 'describe'> & {
    /** All of them must hold. */
    readonly when?: readonly (ConfigTest | undefined)[]
    readonly describe?: Listing['describe']
  }

const holds = (test: ConfigTest | undefined, { config, view }: Outcome): boolean =>
  test?.(config, view) !== false

/** Completes a question. It is asked while its conditions hold and it has answers, and the title of its answer describes it. */
export function defineQuestion({ when = [], ...question }: Declaration): Question & Listing {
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
export function entryQuestion(
  step: string,
  entry: QuestionEntry,
  when: Declaration['when'] = [],
): Question & Listing {
  const { texts } = setUps.find(({ question }) => question?.choice === entry.choice) ?? {}
  return defineQuestion({
    ...entry,
    ...entryChoice(entry),
    ...(texts && { texts }),
    step,
    when: [...when, entry.when, (config, view) => !entry.obstacle?.(config, view)],
    answers: (input) => answersOf(entry, input),
  })
}

/** The parts of a question that another choice writes and remembers. */
export const storedAs = (
  choice: Question,
  answerFor: (config: Config, answer: string) => string,
): Pick<Question, 'write' | 'storedAs'> => ({
  storedAs: { choice, answerFor },
  write: (input, answer, charts) => choice.write(input, answerFor(input.config, answer), charts),
})
