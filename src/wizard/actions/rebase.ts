import { getAtPath, type Path, toSetOrUnsetEdit } from '../../core/index.ts'
import { affectsQuestions, questions } from '../questions/index.ts'
import type { QuestionDisplay } from '../questions/question.ts'
import { listAnswersReplacedLater, listEarlierAnswers } from './aside.ts'
import { type LoadedCharts, type Question, buildFormState, applyEditsToConfig } from './question-input.ts'
import { changeAnswer } from './choose.ts'
import type { Config } from '../../core/config.ts'

// Lets the user take back an answer after having answered other questions that depend on it. As in a Git
// rebase, the later answers are undone, the answer is taken back, and the later answers are given again.
// `answerQuestion` is the entry point.

/** Wraps the boolean setting at `path` as a question with the answers `true` and `false`. */
export const buildSettingQuestion = (path: Path): Question => ({
  id: `setting/${path.join('.')}`,
  read: ({ view }) => String(getAtPath(view.effective, path) === true),
  applyAnswer: (input, answer) =>
    applyEditsToConfig(input, [toSetOrUnsetEdit({ path, after: answer === 'true' })]),
})

/** A question, with the check of whether it applies to a config (`isAsked`), if it has one. */
type RelatedQuestion = Question & Partial<Pick<QuestionDisplay, 'isAsked'>>

/** A question (`choice`) together with an answer to it. */
interface GivenAnswer {
  readonly choice: RelatedQuestion
  readonly answer: string
}

/**
 * The questions that depend on other settings, or write settings that others depend on. Only these are
 * rebased.
 */
const relatedQuestions: readonly RelatedQuestion[] = questions
  .filter(({ dependsOnPaths, paths }) => dependsOnPaths ?? paths.some(affectsQuestions))
  .map((question) => question.delegation?.targetQuestion ?? question)

const findRelatedQuestion = (id: string): RelatedQuestion | undefined =>
  id.startsWith('setting/')
    ? buildSettingQuestion(id.replace('setting/', '').split('.'))
    : relatedQuestions.find((question) => question.id === id)

function canAnswer(config: Config, { choice, answer }: GivenAnswer, charts: LoadedCharts): boolean {
  // After a page reload, the charts of earlier answers are not loaded. `catalogOf` then returns the current
  // chart.
  const isLoaded = (chart: string): boolean => charts.getCatalog(chart).minor === chart
  const requiredCharts = choice.listRequiredCharts?.(config, answer) ?? []
  return requiredCharts.every(isLoaded) && choice.isAsked?.(buildFormState(config, charts)) !== false
}

/**
 * How many later answers are rebased, so that a long history makes no click slower. Older ones are merged
 * like typed values.
 */
const maxRebasedAnswers = 8

/**
 * If `target` switches a question back to its previous answer, lists the related questions that were answered
 * in between, each with its own previous answer, latest first. Otherwise, the list is empty.
 */
function listAnswersToRebase(config: Config, target: GivenAnswer): readonly GivenAnswer[] {
  const { id } = target.choice
  const [previousAnswer] = listEarlierAnswers(config, id)
  if (previousAnswer?.answer !== target.answer || !findRelatedQuestion(id)) return []
  return listAnswersReplacedLater(config, id)
    .flatMap((saved) => {
      const choice = findRelatedQuestion(saved.choice)
      return choice ? { choice, answer: saved.answer } : []
    })
    .slice(0, maxRebasedAnswers)
}

/**
 * Undoes the later answers, gives the `target` answer, and gives the later ones again. Returns undefined if
 * there is nothing to undo or `target` has no effect.
 */
function rebase(
  config: Config,
  target: GivenAnswer,
  laterAnswers: readonly GivenAnswer[],
  charts: LoadedCharts,
): Config | undefined {
  const giveAnswer = (baseConfig: Config, { choice, answer }: GivenAnswer): Config =>
    changeAnswer(baseConfig, choice, answer, charts)
  const hasTarget = (result: Config): boolean =>
    target.choice.read(buildFormState(result, charts)) === target.answer

  // 1. Undo the later answers.
  const undoneAnswers: GivenAnswer[] = []
  let currentConfig = config
  for (const previousAnswer of laterAnswers) {
    // The current answer, or null if the question cannot be answered now.
    const answer = canAnswer(currentConfig, previousAnswer, charts)
      ? previousAnswer.choice.read(buildFormState(currentConfig, charts))
      : null
    if (answer === null || answer === previousAnswer.answer) continue
    undoneAnswers.unshift({ ...previousAnswer, answer })
    currentConfig = giveAnswer(currentConfig, previousAnswer)
  }
  if (undoneAnswers.length === 0) return undefined

  // 2. Give the target answer.
  currentConfig = giveAnswer(currentConfig, target)
  if (!hasTarget(currentConfig)) return undefined

  // 3. Give the later answers again. If one conflicts with the target, start over without it.
  for (const undoneAnswer of undoneAnswers) {
    const nextConfig = canAnswer(currentConfig, undoneAnswer, charts)
      ? giveAnswer(currentConfig, undoneAnswer)
      : null
    if (nextConfig === null || !hasTarget(nextConfig)) {
      const otherAnswers = laterAnswers.filter(({ choice }) => choice !== undoneAnswer.choice)
      return rebase(config, target, otherAnswers, charts)
    }
    currentConfig = nextConfig
  }
  return currentConfig
}

/**
 * Applies the user's answer to a question. Saved values do not reflect answers given since, so switching back
 * rebases those answers, like Git commits: answering A, answering B and reverting A gives the same result as
 * B alone.
 */
export function answerQuestion(
  config: Config,
  question: Question,
  answer: string,
  charts: LoadedCharts,
): Config {
  const target = { choice: question, answer }
  const rebasedConfig = rebase(config, target, listAnswersToRebase(config, target), {
    ...charts,
    skipsSavedAnswerUpdate: true,
  })
  return changeAnswer(config, question, answer, charts, rebasedConfig)
}
