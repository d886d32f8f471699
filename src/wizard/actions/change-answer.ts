import { applyPatch, type SavedAnswer, type Config } from '../../core/index.ts'
import { setUps } from '../set-ups/index.ts'
import { withoutOwnedValues } from '../set-ups/items.ts'
import { listSavedAnswers, hasSavedValues, rewriteSavedValues, withSavedAnswers } from './saved-answers.ts'
import { type ActionEnvironment, type Question, buildFormState } from './question-input.ts'
import { findValuesToSave, restoreSavedValues, type SavedValues } from './saved-values.ts'
import { updateSetUps } from './update-set-ups.ts'
import { sortNewHostManifests } from '../set-ups/item-order.ts'

// Changes the answer to a question without losing the user's settings.
//
// For example, the user has deployed etcd with `extraArgs: [--log-level=debug]`, and chooses SQLite, which
// removes etcd. We simulate switching back, and see that etcd would lack the flag. So we store a "saved
// answer": the answer "deployed etcd" with the flag as its saved value. When the user chooses deployed etcd
// again, the flag is restored.
//
// So a change has two steps:
// 1. Write the new answer, and restore its saved values.
// 2. Save the values of the old answer.
//
// In the code, a `writtenConfig` is what an answer gives by itself: etcd without the flag. A `userConfig`
// also has the user's own settings: etcd with the flag. The saved values are the difference between the two.

/** A switch from one answer to another that is about to happen. */
interface AnswerChange {
  readonly question: Question
  readonly oldConfig: Config
  /** Null if the values match none of the answers. */
  readonly oldAnswer: string | null
  readonly newAnswer: string
  /** The saved answers to the question other than `oldAnswer`, the newest first. */
  readonly savedAnswers: readonly SavedAnswer[]
  readonly environment: ActionEnvironment
}

/** Simulating is slow, so only this many of the newest saved answers take part in it. */
const maxSimulatedSavedAnswers = 4

/** Changes the answer to a question. This is the only way in which a question rewrites settings. */
export function changeAnswer(
  config: Config,
  question: Question,
  newAnswer: string,
  environment: ActionEnvironment,
): Config {
  const change = prepareAnswerChange(config, question, newAnswer, environment)
  if (change === null) return config
  const newConfig = switchToNewAnswer(change)
  return updateSavedAnswers(newConfig, change)
}

/** Collects what a change of the answer needs. Returns null if the question already has that answer. */
export function prepareAnswerChange(
  oldConfig: Config,
  question: Question,
  newAnswer: string,
  environment: ActionEnvironment,
): AnswerChange | null {
  const oldAnswer = question.read(buildFormState(oldConfig, environment))
  if (oldAnswer === newAnswer) return null
  const savedAnswers = listSavedAnswers(oldConfig, question.id).filter(({ answer }) => answer !== oldAnswer)
  return { question, oldConfig, oldAnswer, newAnswer, savedAnswers, environment }
}

/**
 * Writes the new answer and restores the values that were saved for it. If it was never saved, it inherits
 * values from other saved answers.
 */
function switchToNewAnswer(change: AnswerChange): Config {
  const { question, oldConfig, newAnswer, savedAnswers, environment } = change
  const writtenConfig = writeAnswer(oldConfig, question, newAnswer, environment)
  const savedAnswer = savedAnswers.find(({ answer }) => answer === newAnswer)
  const restoredConfig = savedAnswer
    ? restoreAfterWriting(savedAnswer, writtenConfig, change)
    : inheritSavedValues(writtenConfig, change)
  if (restoredConfig === writtenConfig) return writtenConfig

  // The restored values are discarded if they would make the question read as a different answer.
  const hasNewAnswer = (config: Config): boolean =>
    question.read(buildFormState(config, environment)) === newAnswer
  const isNewAnswerLost = !hasNewAnswer(restoredConfig) && hasNewAnswer(writtenConfig)
  return isNewAnswerLost ? writtenConfig : restoredConfig
}

/** Writes an answer and updates the set-ups, without restoring saved values. */
export function writeAnswer(
  config: Config,
  question: Question,
  answer: string,
  environment: ActionEnvironment,
): Config {
  const formState = buildFormState(config, environment)
  if (question.read(formState) === answer) return config
  const writtenConfig = question.applyAnswer(formState, answer, environment)
  const overrides = sortNewHostManifests(config.overrides, writtenConfig.overrides)
  return updateSetUps(config, applyPatch(writtenConfig, { overrides }), environment)
}

/**
 * Returns `writtenConfig` with the saved values merged in. `writtenConfig` is the result of writing the saved
 * answer into the old config.
 *
 * A saved value may conflict with a setting. It replaces a setting that the answer has just written, but not
 * one that the user had before. Comparing the configs before and after writing tells the two cases apart.
 */
function restoreAfterWriting(savedAnswer: SavedAnswer, writtenConfig: Config, change: AnswerChange): Config {
  const { oldConfig, environment } = change
  return restoreSavedValues(savedAnswer, { configBefore: oldConfig, configAfter: writtenConfig }, environment)
}

/**
 * Writes an answer into `startConfig` only to see the result.
 *
 * Some answers call `changeAnswer` for other questions. Such a nested call would run simulations of its own
 * for each earlier saved answer, which would multiply the cost. `skipsSavedAnswerRefresh` turns those
 * simulations off.
 */
function simulateWriting(startConfig: Config, answer: string, change: AnswerChange): Config {
  const environment = { ...change.environment, skipsSavedAnswerRefresh: true }
  return writeAnswer(startConfig, change.question, answer, environment)
}

/**
 * Adds values from other saved answers to an answer that is chosen for the first time. For example, the user
 * chooses "Ingress" and enters an address, then chooses "Internal only", and then "Gateway". "Gateway"
 * inherits the address, because a direct switch from "Ingress" would have kept it.
 */
function inheritSavedValues(writtenConfig: Config, change: AnswerChange): Config {
  const answersToInheritFrom = change.savedAnswers.filter(hasSavedValues).slice(0, maxSimulatedSavedAnswers)
  let config = writtenConfig
  for (const savedAnswer of answersToInheritFrom) {
    config = restoreWithoutOverwriting(findInheritedValues(savedAnswer, change), config, change.environment)
  }
  return config
}

/**
 * Returns the values of a saved answer that would survive a direct switch from that answer to the new answer.
 * In the example above, the saved answer is "Ingress", the old answer is "Internal only", and the new answer
 * is "Gateway".
 */
function findInheritedValues(savedAnswer: SavedAnswer, change: AnswerChange): SavedValues {
  const { oldConfig, newAnswer, environment } = change
  // Go from "Internal only" back to "Ingress", once without and once with the saved address.
  const withoutSavedValues = simulateWriting(oldConfig, savedAnswer.answer, change)
  const withSavedValues = restoreAfterWriting(savedAnswer, withoutSavedValues, change)
  // Switch both configs to "Gateway". If the two results still differ in the address, the address has
  // survived.
  const writtenConfig = simulateWriting(withoutSavedValues, newAnswer, change)
  const userConfig = simulateWriting(withSavedValues, newAnswer, change)
  return findValuesToSave({ writtenConfig, userConfig }, environment)
}

/** Restores saved values, but keeps each setting of `config` that conflicts with them. */
function restoreWithoutOverwriting(
  savedValues: SavedValues,
  config: Config,
  environment: ActionEnvironment,
): Config {
  // With the same config before and after, no setting counts as just written, so none is replaced.
  return restoreSavedValues(savedValues, { configBefore: config, configAfter: config }, environment)
}

/**
 * Saves the old answer, and refreshes the answers that were saved earlier. `newConfig` already has the new
 * answer.
 */
export function updateSavedAnswers(newConfig: Config, change: AnswerChange): Config {
  const { question, oldConfig, oldAnswer, newAnswer, environment } = change
  const answersToSave: SavedAnswer[] = []
  if (oldAnswer !== null) {
    answersToSave.push(buildSavedAnswer(oldAnswer, { newConfig, userConfig: oldConfig }, change))
  }

  const shouldRefresh = !environment.skipsSavedAnswerRefresh
  for (const [index, savedAnswer] of change.savedAnswers.entries()) {
    // The values of the new answer have been restored, so they are no longer saved.
    if (savedAnswer.answer === newAnswer) continue
    const isAmongNewest = index < maxSimulatedSavedAnswers
    // An older answer without values has nothing to restore, so it is forgotten.
    if (!isAmongNewest && !hasSavedValues(savedAnswer)) continue
    const isRefreshed = isAmongNewest && shouldRefresh
    answersToSave.push(isRefreshed ? refreshSavedAnswer(savedAnswer, newConfig, change) : savedAnswer)
  }
  return withSavedAnswers(forgetSavedSetUpValues(newConfig, question), question.id, answersToSave)
}

/**
 * Builds the saved answer for a later return from `newConfig` to `answer`.
 * @param userConfig the config that the user should get back on that return
 */
function buildSavedAnswer(
  answer: string,
  { newConfig, userConfig }: { readonly newConfig: Config; readonly userConfig: Config },
  change: AnswerChange,
): SavedAnswer {
  const writtenConfig = simulateWriting(newConfig, answer, change)
  const savedValues = findValuesToSave({ writtenConfig, userConfig }, change.environment)
  // `choice` is the stored name for the ID of the question.
  return { choice: change.question.id, answer, ...savedValues }
}

/**
 * Updates an answer that was saved earlier. For example, the user has gone from deployed etcd to SQLite, and
 * now chooses an external database. The saved values of etcd were computed for a return from SQLite. They
 * must now work for a return from the external database.
 */
function refreshSavedAnswer(savedAnswer: SavedAnswer, newConfig: Config, change: AnswerChange): SavedAnswer {
  // Go from SQLite (`oldConfig`) back to etcd, to see what the user would have got back.
  const writtenConfig = simulateWriting(change.oldConfig, savedAnswer.answer, change)
  const userConfig = restoreAfterWriting(savedAnswer, writtenConfig, change)
  // A return from the external database (`newConfig`) must give the user that same config.
  return buildSavedAnswer(savedAnswer.answer, { newConfig, userConfig }, change)
}

/**
 * If the question controls a set-up, removes that set-up's settings from the saved answers of all questions.
 *
 * For example, the user has just answered "Default limits", which controls the set-up for those limits. A
 * saved answer of another question, "Quota", may still contain the old limits. Restoring it would undo the
 * new answer.
 */
function forgetSavedSetUpValues(config: Config, question: Question): Config {
  const controlledSetUp = setUps.find((setUp) => setUp.question?.questionId === question.id)
  const ownedPaths = controlledSetUp?.ownedPaths ?? []
  return rewriteSavedValues(config, (values) => withoutOwnedValues(values, { ownedPaths }))
}
