import type { Question } from '../actions/question-input.ts'
import { distributionQuestion } from '../steps/distro/distribution.ts'
import { allFieldSets } from '../steps/field-index.ts'
import { blockQuestions, loadBalancerSchemeQuestion } from './blocks.ts'
import { defineEntryQuestion, type QuestionDisplay } from './question.ts'

// The list of all questions that the wizard asks: those with their own React component, and those that are
// entries of a step's form.

const entryQuestions = allFieldSets.flatMap(({ step, entries, conditions }) =>
  // An entry with an ID in `choice` is a question; the others are fields. `blockQuestions` already has a
  // question for the distribution.
  entries.flatMap((entry) =>
    'questionId' in entry && entry !== distributionQuestion
      ? defineEntryQuestion(step, entry, conditions)
      : [],
  ),
)

/** All questions, in an order in which they can be answered. */
export const questions: readonly (Question & QuestionDisplay)[] = [
  ...blockQuestions,
  ...entryQuestions,
  loadBalancerSchemeQuestion,
]

/** Returns the question with an ID. Throws for an unknown ID, which is a mistake in the code. */
export function getQuestionById(id: string): Question & QuestionDisplay {
  const matchingQuestion = questions.find((question) => question.id === id)
  if (!matchingQuestion) throw new Error(`No question ${id}`)
  return matchingQuestion
}

const dependencyPaths = questions.flatMap(({ dependsOnPaths = [] }) => dependsOnPaths)

/** Checks whether any question depends on the setting at a dotted path. */
export const affectsQuestions = (path: string): boolean =>
  dependencyPaths.some((section) => `${path}.`.startsWith(`${section}.`))
