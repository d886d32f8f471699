// When the user changes the answer to a question, the old answer is saved in `config.aside`, with the values
// to restore if the user switches back. The latest entry comes first, and its `choice` is the ID of the
// question. The wizard reads and writes that list only through this module.
import { apply, isSameJson, type JsonObject } from '../../core/index.ts'
import type { SavedAnswer, Config } from '../../core/config.ts'

/** Lists the earlier answers to a question, the latest first. */
export const listEarlierAnswers = ({ aside }: Config, questionId: string): readonly SavedAnswer[] =>
  aside.filter(({ choice }) => choice === questionId)

/** Replaces the earlier answers to a question, and marks that question as the one that was answered last. */
export const withEarlierAnswers = (
  config: Config,
  questionId: string,
  answers: readonly SavedAnswer[],
): Config =>
  apply(config, { aside: [...answers, ...config.aside.filter(({ choice }) => choice !== questionId)] })

/** Lists the previous answer to each question that was answered after this one, the latest first. */
export function listAnswersReplacedLater({ aside }: Config, questionId: string): readonly SavedAnswer[] {
  const questionIndex = aside.findIndex(({ choice }) => choice === questionId)
  // The entries of one question are adjacent, and the first of them is its previous answer.
  return aside.filter(({ choice }, index) => {
    const isFirstOfItsQuestion = choice !== aside[index - 1]?.choice
    return index < questionIndex && isFirstOfItsQuestion
  })
}

/**
 * Checks whether an earlier answer has anything to restore. `plain` is what the answer writes by itself,
 * `wanted` is what the user had, and `facts` describe the host cluster.
 */
export const hasSavedValues = ({ plain, wanted, facts }: SavedAnswer): boolean =>
  facts !== undefined || !isSameJson(plain, wanted)

/**
 * Applies `rewrite` to the saved values of all earlier answers, so that they still fit when they are
 * restored. The answers to `exceptQuestionId` are left unchanged.
 */
export const rewriteSavedValues = (
  config: Config,
  rewrite: (values: JsonObject) => JsonObject,
  exceptQuestionId?: string,
): Config =>
  apply(config, {
    aside: config.aside.map((saved) =>
      saved.choice === exceptQuestionId || !hasSavedValues(saved)
        ? saved
        : { ...saved, plain: rewrite(saved.plain), wanted: rewrite(saved.wanted) },
    ),
  })
