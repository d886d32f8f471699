import { distributionQuestion } from '../steps/distro/distribution.ts'
import { allFieldSets } from '../steps/field-index.ts'
import { mainQuestions, loadBalancerSchemeQuestion } from './main-questions.ts'
import { defineEntryQuestion, type CompleteQuestion } from './question.ts'

// The list of all questions that the wizard asks: the main ones, which have their own React component, and
// those that are entries of a step's form.

/** All questions, in an order in which they can be answered. */
export const questions: readonly CompleteQuestion[] = [
  ...mainQuestions,
  ...listQuestionsOfStepForms(),
  // No form has this as an entry. It depends on the access method, which is among the questions above.
  loadBalancerSchemeQuestion,
]

const dependencyPaths = questions.flatMap(({ dependsOnPaths = [] }) => dependsOnPaths)

/** Returns the question with an ID. Throws for an unknown ID, which is a mistake in the code. */
export function getQuestionById(id: string): CompleteQuestion {
  const matchingQuestion = questions.find((question) => question.id === id)
  if (!matchingQuestion) throw new Error(`No question ${id}`)
  return matchingQuestion
}

/** Checks whether any question depends on the setting at a dotted path, or on a section that contains it. */
export function affectsQuestions(path: string): boolean {
  return dependencyPaths.some(
    (dependencyPath) => path === dependencyPath || path.startsWith(`${dependencyPath}.`),
  )
}

function listQuestionsOfStepForms(): readonly CompleteQuestion[] {
  const formQuestions: CompleteQuestion[] = []
  for (const { step, entries, conditions } of allFieldSets) {
    for (const entry of entries) {
      const isQuestion = 'questionId' in entry
      // The distribution is already among the main questions.
      if (!isQuestion || entry === distributionQuestion) continue
      formQuestions.push(defineEntryQuestion({ step, entry, outerConditions: conditions }))
    }
  }
  return formQuestions
}
