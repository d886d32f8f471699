import type { Question } from '../actions/choice.ts'
import { distribution } from '../steps/distro/distribution.ts'
import { allFieldSets } from '../steps/pages.ts'
import { blockQuestions, schemeQuestion } from './blocks.ts'
import { entryQuestion, type Listing } from './question.ts'

const entryQuestions = allFieldSets.flatMap(({ step, entries, when }) =>
  // `blockQuestions` already has a question for the distribution.
  entries.flatMap((entry) =>
    'choice' in entry && entry !== distribution ? entryQuestion(step, entry, when) : [],
  ),
)

/** All questions, in an order in which they can be answered. */
export const questions: readonly (Question & Listing)[] = [
  ...blockQuestions,
  ...entryQuestions,
  schemeQuestion,
]

/** Throws for an unknown ID, which is a mistake in the code. */
export function questionById(id: string): Question & Listing {
  const found = questions.find((question) => question.id === id)
  if (!found) throw new Error(`No question ${id}`)
  return found
}

const dependencies = questions.flatMap(({ dependsOn = [] }) => dependsOn)

/** Whether a question depends on the setting at a dotted path. */
export const isDependedOn = (path: string): boolean =>
  dependencies.some((section) => `${path}.`.startsWith(`${section}.`))
