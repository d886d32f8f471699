import { applyPatch, type SavedAnswer, type Config } from '../../core/index.ts'
import { setUps } from '../set-ups/index.ts'
import { withoutOwnedValues } from '../set-ups/items.ts'
import { listSavedAnswers, hasSavedValues, rewriteSavedValues, withSavedAnswers } from './saved-answers.ts'
import { type ActionEnvironment, type Question, buildFormState } from './question-input.ts'
import { findValuesToSave, restoreSavedValues, type SavedValues } from './saved-values.ts'
import { updateSetUps } from './update-set-ups.ts'
import { sortNewHostManifests } from '../set-ups/item-order.ts'

// Changes the answer to a question, and saves the settings that the new answer removes, so that switching
// back restores them. What must be saved is the difference between two configs: `writtenConfig`, which an
// answer gives by itself, and `userConfig`, which also has the user's own settings.

/** A switch from one answer to another that is about to happen. */
interface AnswerChange {
  readonly question: Question
  readonly oldConfig: Config
  /** Null if the values match none of the answers. */
  readonly oldAnswer: string | null
  readonly newAnswer: string
  /** The saved answers to the question other than `oldAnswer`, the newest first. */
  readonly savedAnswers: readonly SavedAnswer[]
  readonly charts: ActionEnvironment
}

/**
 * Only this many of the newest saved answers are refreshed or inherited from, because each one costs several
 * simulated answers.
 */
const maxSimulatedSavedAnswers = 4

/**
 * Changes the answer to a question without losing the user's settings. This is the only way in which a
 * question rewrites settings.
 *
 * Example: the user has deployed etcd with `extraArgs: [--log-level=debug]`, and chooses SQLite, which
 * removes etcd. Simulating the way back shows that etcd would lack the flag, so the flag is saved. When
 * deployed etcd is chosen again, the flag is restored.
 */
export function changeAnswer(
  config: Config,
  question: Question,
  newAnswer: string,
  charts: ActionEnvironment,
): Config {
  const change = prepareAnswerChange(config, question, newAnswer, charts)
  if (change === null) return config
  const newConfig = writeAndRestore(change)
  return updateSavedAnswers(newConfig, change)
}

/** Collects what a change of the answer needs. Returns null if the question already has that answer. */
export function prepareAnswerChange(
  oldConfig: Config,
  question: Question,
  newAnswer: string,
  charts: ActionEnvironment,
): AnswerChange | null {
  const oldAnswer = question.read(buildFormState(oldConfig, charts))
  if (oldAnswer === newAnswer) return null
  const savedAnswers = listSavedAnswers(oldConfig, question.id).filter(({ answer }) => answer !== oldAnswer)
  return { question, oldConfig, oldAnswer, newAnswer, savedAnswers, charts }
}

/** Writes an answer and updates the set-ups, without restoring saved values. */
export function writeAnswer(
  config: Config,
  question: Question,
  answer: string,
  charts: ActionEnvironment,
): Config {
  const formState = buildFormState(config, charts)
  if (question.read(formState) === answer) return config
  const writtenConfig = question.applyAnswer(formState, answer, charts)
  const overrides = sortNewHostManifests(config.overrides, writtenConfig.overrides)
  return updateSetUps(config, applyPatch(writtenConfig, { overrides }), charts)
}

/**
 * Saves the old answer in `newConfig`, which already has the new one, and refreshes the other saved answers.
 */
export function updateSavedAnswers(newConfig: Config, change: AnswerChange): Config {
  const { question, oldConfig, oldAnswer, newAnswer } = change
  const answersToSave: SavedAnswer[] = []
  if (oldAnswer !== null) {
    answersToSave.push(buildSavedAnswer(oldAnswer, { newConfig, userConfig: oldConfig }, change))
  }

  for (const [index, savedAnswer] of change.savedAnswers.entries()) {
    if (savedAnswer.answer === newAnswer) continue
    // An older answer is kept as it is, or dropped if it has nothing to restore.
    const shouldRefresh = index < maxSimulatedSavedAnswers
    if (shouldRefresh) {
      answersToSave.push(refreshSavedAnswer(savedAnswer, newConfig, change))
    } else if (hasSavedValues(savedAnswer)) {
      answersToSave.push(savedAnswer)
    }
  }
  return withSavedAnswers(forgetSavedSetUpValues(newConfig, question), question.id, answersToSave)
}

/**
 * Writes the new answer and restores the values that were saved for it. If it was never saved, it inherits
 * values from other saved answers.
 */
function writeAndRestore(change: AnswerChange): Config {
  const { question, oldConfig, newAnswer, savedAnswers, charts } = change
  const writtenConfig = writeAnswer(oldConfig, question, newAnswer, charts)
  const savedAnswer = savedAnswers.find(({ answer }) => answer === newAnswer)
  const restoredConfig = savedAnswer
    ? restoreSavedValues(savedAnswer, { configBefore: oldConfig, configAfter: writtenConfig }, charts)
    : inheritSavedValues(writtenConfig, change)
  if (restoredConfig === writtenConfig) return writtenConfig

  // The restored values are discarded if they would make the question read as a different answer.
  const hasNewAnswer = (config: Config): boolean =>
    question.read(buildFormState(config, charts)) === newAnswer
  const isNewAnswerLost = !hasNewAnswer(restoredConfig) && hasNewAnswer(writtenConfig)
  return isNewAnswerLost ? writtenConfig : restoredConfig
}

/**
 * Gives an answer that is chosen for the first time the values that it would have kept from the saved
 * answers. For example, after "Ingress" with an address and then "Internal only", "Gateway" gets that
 * address, as it would have directly after "Ingress".
 */
function inheritSavedValues(writtenConfig: Config, change: AnswerChange): Config {
  const answersToInheritFrom = change.savedAnswers.filter(hasSavedValues).slice(0, maxSimulatedSavedAnswers)
  let config = writtenConfig
  for (const source of answersToInheritFrom) {
    const inheritedValues = findInheritedValues(source, change)
    // `restoreSavedValues` replaces only values that were written between the two configs. Here there are
    // none, so an inherited value replaces no existing one.
    const unchangedConfigs = { configBefore: config, configAfter: config }
    config = restoreSavedValues(inheritedValues, unchangedConfigs, change.charts)
  }
  return config
}

/**
 * Returns the saved values of `source` that would survive a switch from `source` to the new answer. It
 * simulates that switch twice, without and with the saved values, and compares the results.
 */
function findInheritedValues(source: SavedAnswer, change: AnswerChange): SavedValues {
  const { configWithoutValues, configWithValues } = simulateSavedAnswer(source, change)
  const writtenConfig = simulateAnswer(configWithoutValues, change.newAnswer, change)
  const userConfig = simulateAnswer(configWithValues, change.newAnswer, change)
  return findValuesToSave({ writtenConfig, userConfig }, change.charts)
}

/**
 * Adapts the values of a saved answer to `newConfig`. For example, while the user switches from A to B, the
 * saved answer C is rebuilt so that going on from B to C gives the same values as going from A directly to C.
 */
function refreshSavedAnswer(savedAnswer: SavedAnswer, newConfig: Config, change: AnswerChange): SavedAnswer {
  // `simulateAnswer` sets this flag, so that a simulation starts no further ones.
  const isInsideSimulation = change.charts.skipsSavedAnswerUpdate
  if (isInsideSimulation) return savedAnswer
  const { configWithValues } = simulateSavedAnswer(savedAnswer, change)
  return buildSavedAnswer(savedAnswer.answer, { newConfig, userConfig: configWithValues }, change)
}

/**
 * Builds the saved answer with which switching from `newConfig` to `answer` results in `userConfig`, the
 * config with the user's own settings.
 */
function buildSavedAnswer(
  answer: string,
  { newConfig, userConfig }: { readonly newConfig: Config; readonly userConfig: Config },
  change: AnswerChange,
): SavedAnswer {
  const writtenConfig = simulateAnswer(newConfig, answer, change)
  const savedValues = findValuesToSave({ writtenConfig, userConfig }, change.charts)
  return { choice: change.question.id, answer, ...savedValues }
}

/**
 * Returns what switching from the old config to a saved answer gives, before and after its values are
 * restored.
 */
function simulateSavedAnswer(savedAnswer: SavedAnswer, change: AnswerChange) {
  const configWithoutValues = simulateAnswer(change.oldConfig, savedAnswer.answer, change)
  const configsAroundWrite = { configBefore: change.oldConfig, configAfter: configWithoutValues }
  return {
    configWithoutValues,
    configWithValues: restoreSavedValues(savedAnswer, configsAroundWrite, change.charts),
  }
}

/**
 * Writes an answer only to see the result. If it answers other questions too, their saved answers are not
 * refreshed, which would multiply the cost.
 */
function simulateAnswer(config: Config, answer: string, { question, charts }: AnswerChange): Config {
  return writeAnswer(config, question, answer, { ...charts, skipsSavedAnswerUpdate: true })
}

/**
 * If the question controls a set-up, removes that set-up's settings from all saved values. Otherwise, going
 * back to a saved "Quota: on" could restore old default limits, and so undo a later "Default limits: on".
 */
function forgetSavedSetUpValues(config: Config, question: Question): Config {
  const controlledSetUp = setUps.find((setUp) => setUp.question?.questionId === question.id)
  const ownedPaths = controlledSetUp?.ownedPaths ?? []
  return rewriteSavedValues(config, (values) => withoutOwnedValues(values, { ownedPaths }))
}
