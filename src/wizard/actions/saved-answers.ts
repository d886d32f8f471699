import { applyPatch, isSameJson, type JsonObject, type SavedAnswer, type Config } from '../../core/index.ts'

// When the user changes the answer to a question, the old answer is saved in the config, with the values to
// restore if the user switches back. The wizard reads and writes that list (`config.aside`) only through this
// module. The newest entry comes first, and the entries of one question are adjacent.

/** In the stored form of an answer, the field `choice` has the ID of the question. */
const getQuestionId = (savedAnswer: SavedAnswer): string => savedAnswer.choice

const belongsToQuestion = (savedAnswer: SavedAnswer, questionId: string): boolean =>
  getQuestionId(savedAnswer) === questionId

/** Lists the saved answers to a question, the newest first. */
export function listSavedAnswers(
  { aside: savedAnswers }: Config,
  questionId: string,
): readonly SavedAnswer[] {
  return savedAnswers.filter((savedAnswer) => belongsToQuestion(savedAnswer, questionId))
}

/** Replaces the saved answers to a question, and marks that question as the one that was answered last. */
export function withSavedAnswers(
  config: Config,
  questionId: string,
  newAnswers: readonly SavedAnswer[],
): Config {
  const otherAnswers = config.aside.filter((savedAnswer) => !belongsToQuestion(savedAnswer, questionId))
  return applyPatch(config, { aside: [...newAnswers, ...otherAnswers] })
}

/**
 * Lists the newest saved answer of each question that was changed after the given one. For example, if the
 * user changed question A, then B from "off" to "on", then C from "1" to "3", the result for A is C's "1" and
 * B's "off".
 */
export function listNewerSavedAnswers(
  { aside: savedAnswers }: Config,
  questionId: string,
): readonly SavedAnswer[] {
  const newerAnswers: SavedAnswer[] = []
  for (const savedAnswer of savedAnswers) {
    if (belongsToQuestion(savedAnswer, questionId)) return newerAnswers
    // The entries of one question are adjacent, and its newest one comes first.
    const lastListedAnswer = newerAnswers.at(-1)
    const isNewestOfItsQuestion =
      !lastListedAnswer || getQuestionId(lastListedAnswer) !== getQuestionId(savedAnswer)
    if (isNewestOfItsQuestion) newerAnswers.push(savedAnswer)
  }
  // The given question has never been changed.
  return []
}

/**
 * Checks whether a saved answer has anything to restore: facts about the host cluster, or values that the
 * user had customised. `plain` has the values that the answer itself writes, such as 3 replicas. `wanted` has
 * those that the user really had, such as 5 replicas.
 */
export function hasSavedValues({
  plain: writtenValues,
  wanted: userValues,
  facts: hostFacts,
}: SavedAnswer): boolean {
  return hostFacts !== undefined || !isSameJson(writtenValues, userValues)
}

/** Applies `rewrite` to the values of all saved answers, so that they still fit when they are restored. */
export function rewriteSavedValues(
  config: Config,
  rewrite: (values: JsonObject) => JsonObject,
  { exceptQuestionId }: { readonly exceptQuestionId?: string } = {},
): Config {
  const rewrittenAnswers = config.aside.map((savedAnswer) => {
    const isExcepted = getQuestionId(savedAnswer) === exceptQuestionId
    if (isExcepted || !hasSavedValues(savedAnswer)) return savedAnswer
    const { plain: writtenValues, wanted: userValues } = savedAnswer
    return { ...savedAnswer, plain: rewrite(writtenValues), wanted: rewrite(userValues) }
  })
  return applyPatch(config, { aside: rewrittenAnswers })
}
