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

/** The step and the texts of a question, as used by the step list, the summary and the search. */
export interface Listing extends Pick<QuestionEntry, 'paths' | 'dependsOn' | 'brief' | 'summary'> {
  readonly help?: string
  readonly step: string
  /** In English: pass it to `translate`. */
  readonly title: string
  readonly isAsked: (input: ChoiceInput) => boolean
  readonly answers: (input: ChoiceInput) => readonly ChoiceAnswer[]
  /** The current answer as text, followed by the values of `texts`: `Ingress, api.example.com`. */
  readonly describe: (input: ChoiceInput) => string
  readonly texts?: readonly TextEntry[]
}

type Declaration = Question &
  Omit<Listing, 'isAsked' | 'describe'> & {
    /** The question is asked only if all of these conditions hold. */
    readonly when?: readonly (ConfigTest | undefined)[]
    readonly describe?: Listing['describe']
  }

const holds = (test: ConfigTest | undefined, { config, view }: Outcome): boolean =>
  test?.(config, view) !== false

/**
 * Adds `isAsked` and a default `describe` to a declaration. A question is asked while its `when` conditions hold and it has at least one
 * answer to offer.
 */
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

/** Converts an entry of a step's table to a question. `when` has the conditions of the group and field set that contain the entry. */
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

/**
 * Returns the `write` and `storedAs` properties for a question that delegates to the question `choice`. `answerFor` converts the answer:
 * for example, the distribution `k3s` becomes the version `k3s@0.32`.
 */
export const storedAs = (
  choice: Question,
  answerFor: (config: Config, answer: string) => string,
): Pick<Question, 'write' | 'storedAs'> => ({
  storedAs: { choice, answerFor },
  write: (input, answer, charts) => choice.write(input, answerFor(input.config, answer), charts),
})
