import { getAtPath, type Path, type Config } from '../../core/index.ts'
import { affectsQuestions, questions } from '../questions/index.ts'
import type { QuestionDisplay } from '../questions/question.ts'
import { listNewerSavedAnswers, listSavedAnswers } from './saved-answers.ts'
import {
  type ActionEnvironment,
  type Question,
  buildFormState,
  applyEditsToConfig,
} from './question-input.ts'
import { changeAnswer, prepareAnswerChange, updateSavedAnswers } from './change-answer.ts'

// Lets the user take back an answer after having answered other questions that depend on it. As in a Git
// rebase, the later answers are undone, the answer is taken back, and the later answers are given again. So
// answering A, answering B and taking back A gives the same result as B alone.
//
// The history comes from the "saved answers". Whenever the user changes an answer, the config saves the old
// one. Giving a saved answer again therefore undoes the change.

/** A question, with the check of whether it applies to a config (`isAsked`), if it has one. */
type RebasableQuestion = Question & Partial<Pick<QuestionDisplay, 'isAsked'>>

// Two kinds of question can be rebased: some of the wizard's own questions, and a boolean setting that is
// wrapped as a question.

/**
 * Checks whether the answers to a question depend on other settings, or write a setting that a question
 * depends on.
 */
function isLinkedToOtherQuestions({
  dependsOnPaths,
  paths: writtenPaths,
}: (typeof questions)[number]): boolean {
  return dependsOnPaths !== undefined || writtenPaths.some(affectsQuestions)
}

const rebasableQuestions: readonly RebasableQuestion[] = questions
  .filter(isLinkedToOtherQuestions)
  // Some questions delegate: they pass their answers on to a target question. The saved answers then belong
  // to the target question, so that is the one to rebase.
  .map((question) => question.delegation?.targetQuestion ?? question)

/** A wrapped setting has an ID such as `setting/sync.toHost.ingresses.enabled`. */
const settingIdPrefix = 'setting/'

/** Wraps the boolean setting at `path` as a question with the answers `true` and `false`. */
export function buildSettingQuestion(path: Path): Question {
  return {
    id: settingIdPrefix + path.join('.'),
    read: ({ view }) => String(getAtPath(view.effectiveValues, path) === true),
    applyAnswer: (formState, answer) =>
      applyEditsToConfig(formState, [{ op: 'set', path, value: answer === 'true' }]),
  }
}

function findRebasableQuestion(id: string): RebasableQuestion | undefined {
  if (!id.startsWith(settingIdPrefix)) return rebasableQuestions.find((question) => question.id === id)
  const dottedPath = id.slice(settingIdPrefix.length)
  return buildSettingQuestion(dottedPath.split('.'))
}

/** One step of a rebase: give this answer to this question. */
interface AnswerStep {
  readonly question: RebasableQuestion
  readonly answer: string
}

/**
 * Changes the answer to a question. If that switches it back to its previous answer, the questions that were
 * answered in between are rebased.
 */
export function changeAnswerWithRebase(
  config: Config,
  question: Question,
  answer: string,
  environment: ActionEnvironment,
): Config {
  // 1. Find the later answers. Without any, this is an ordinary change.
  const takeBackStep = { question, answer }
  const undoSteps = listUndoSteps(config, takeBackStep)
  if (undoSteps.length === 0) return changeAnswer(config, question, answer, environment)

  // 2. Note the change that the user asks for, from the old answer to the new one. It is null if they are the
  //    same.
  const requestedChange = prepareAnswerChange(config, question, answer, environment)
  if (requestedChange === null) return config

  // 3. Rebase. A change of an answer normally also refreshes the other saved answers, which is too slow for
  //    every step of a rebase.
  const fastEnvironment = { ...environment, skipsSavedAnswerRefresh: true } as const
  const rebasedConfig = rebase(config, takeBackStep, undoSteps, fastEnvironment)
  if (rebasedConfig === null) return changeAnswer(config, question, answer, environment)

  // 4. Update the saved answers once, as if the requested change had been the only step.
  return updateSavedAnswers(rebasedConfig, requestedChange)
}

/**
 * Only this many later answers are rebased, so that a long history does not slow down a click. The settings
 * of any further answers are treated as if the user had typed them.
 */
const maxRebasedAnswers = 8

/**
 * Lists the steps that undo the answers given since the question of `takeBackStep` was last changed, the
 * newest first. The list is empty unless `takeBackStep` switches a rebasable question back to its previous
 * answer.
 */
function listUndoSteps(config: Config, takeBackStep: AnswerStep): readonly AnswerStep[] {
  const takenBackQuestionId = takeBackStep.question.id
  const [newestSavedAnswer] = listSavedAnswers(config, takenBackQuestionId)
  const isSwitchingBack = newestSavedAnswer?.answer === takeBackStep.answer
  if (!isSwitchingBack || !findRebasableQuestion(takenBackQuestionId)) return []

  const undoSteps: AnswerStep[] = []
  for (const savedAnswer of listNewerSavedAnswers(config, takenBackQuestionId)) {
    // `choice` is the stored name for the ID of the question.
    const question = findRebasableQuestion(savedAnswer.choice)
    if (question) undoSteps.push({ question, answer: savedAnswer.answer })
  }
  return undoSteps.slice(0, maxRebasedAnswers)
}

/**
 * Undoes the later answers, runs `takeBackStep`, and gives the later answers again. Returns null if there is
 * nothing to undo, or if `takeBackStep` does not take effect.
 *
 * A later answer conflicts if it cannot be given again, or if it cancels `takeBackStep`. The rebase then
 * starts over, and leaves that answer alone.
 */
function rebase(
  config: Config,
  takeBackStep: AnswerStep,
  undoSteps: readonly AnswerStep[],
  environment: ActionEnvironment,
): Config | null {
  const isTakenBack = (candidate: Config): boolean =>
    takeBackStep.question.read(buildFormState(candidate, environment)) === takeBackStep.answer
  const startOverWithoutStep = (conflictingStep: AnswerStep): Config | null => {
    const otherUndoSteps = undoSteps.filter(({ question }) => question !== conflictingStep.question)
    return rebase(config, takeBackStep, otherUndoSteps, environment)
  }

  const { undoneConfig, redoSteps } = undoLaterAnswers(config, undoSteps, environment)
  if (redoSteps.length === 0) return null

  let rebasedConfig = runStep(undoneConfig, takeBackStep, environment)
  if (!isTakenBack(rebasedConfig)) return null

  for (const redoStep of redoSteps) {
    if (!canRunStep(rebasedConfig, redoStep, environment)) return startOverWithoutStep(redoStep)
    rebasedConfig = runStep(rebasedConfig, redoStep, environment)
    if (!isTakenBack(rebasedConfig)) return startOverWithoutStep(redoStep)
  }
  return rebasedConfig
}

/**
 * Runs the undo steps that are possible and needed. Also returns the steps that give the undone answers
 * again, the oldest first.
 */
function undoLaterAnswers(
  config: Config,
  undoSteps: readonly AnswerStep[],
  environment: ActionEnvironment,
): { readonly undoneConfig: Config; readonly redoSteps: readonly AnswerStep[] } {
  const redoSteps: AnswerStep[] = []
  let undoneConfig = config
  for (const undoStep of undoSteps) {
    if (!canRunStep(undoneConfig, undoStep, environment)) continue
    const currentAnswer = undoStep.question.read(buildFormState(undoneConfig, environment))
    if (currentAnswer === null || currentAnswer === undoStep.answer) continue
    redoSteps.unshift({ question: undoStep.question, answer: currentAnswer })
    undoneConfig = runStep(undoneConfig, undoStep, environment)
  }
  return { undoneConfig, redoSteps }
}

function runStep(config: Config, { question, answer }: AnswerStep, environment: ActionEnvironment): Config {
  return changeAnswer(config, question, answer, environment)
}

/**
 * Checks that the question applies to the config, and that the charts which the answer needs are loaded.
 * After a page reload, they may not be.
 */
function canRunStep(
  config: Config,
  { question, answer }: AnswerStep,
  environment: ActionEnvironment,
): boolean {
  // For a chart that is not loaded, `getCatalog` returns the catalog of the current chart.
  const isLoaded = (chartMinor: string): boolean => environment.getCatalog(chartMinor).minor === chartMinor
  const requiredCharts = question.listRequiredCharts?.(config, answer) ?? []
  if (!requiredCharts.every(isLoaded)) return false
  // A question without `isAsked` always applies.
  return question.isAsked?.(buildFormState(config, environment)) ?? true
}
