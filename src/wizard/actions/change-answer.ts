import { applyPatch, type SavedAnswer, type Config } from '../../core/index.ts'
import { setUps } from '../set-ups/index.ts'
import { withoutOwnedValues } from '../set-ups/items.ts'
import { listSavedAnswers, hasSavedValues, rewriteSavedValues, withSavedAnswers } from './saved-answers.ts'
import { type ActionEnvironment, type Question, buildFormState } from './question-input.ts'
import { findValuesToSave, restoreSavedValues, type SavedValues } from './saved-values.ts'
import { updateSetUps } from './update-set-ups.ts'
import { sortNewHostManifests } from '../set-ups/item-order.ts'
import { listLostClassPaths } from './decisions.ts'

// Changes the answer to a question without losing the user's settings.
//
// For example, the user has deployed etcd with `extraArgs: [--log-level=debug]`, and chooses SQLite, which
// removes etcd. We simulate switching back, and see that etcd would lack the flag. So we store a "saved
// answer": the answer "deployed etcd" with the flag as its saved value. When the user chooses deployed etcd
// again, the flag is restored.
//
// A change has three steps:
// 1. Write the new answer, and restore its saved values.
// 2. Save the old answer.
// 3. "Refresh" the answers that were saved earlier, so that they can be restored from the new config too.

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

/** Changes the answer to a question. This is the only way in which a question rewrites settings. */
export function changeAnswer(
  config: Config,
  question: Question,
  newAnswer: string,
  environment: ActionEnvironment,
): Config {
  const change = prepareAnswerChange(config, question, newAnswer, environment)
  if (change === null) return config
  const newConfig = switchToNewAnswer(change) // Step 1.
  return updateSavedAnswers(newConfig, change) // Steps 2 and 3.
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

/** Writes an answer and updates the set-ups, without restoring saved values. */
export function writeAnswer(
  config: Config,
  question: Question,
  answer: string,
  environment: ActionEnvironment,
): Config {
  const formState = buildFormState(config, environment)
  if (question.read(formState) === answer) return config
  const answeredConfig = question.applyAnswer(formState, answer, environment)
  const overrides = sortNewHostManifests(config.overrides, answeredConfig.overrides)
  return updateSetUps(config, applyPatch(answeredConfig, { overrides }), environment)
}

/** Simulating is slow, so only this many of the newest saved answers take part in it. */
const maxSimulatedSavedAnswers = 4

/** Writes an answer only to see the result. */
function simulateAnswer(config: Config, answer: string, change: AnswerChange): Config {
  // Some answers also change the answers to other questions. Those nested changes skip step 3, because its
  // simulations would multiply the cost.
  const environment = { ...change.environment, skipsSavedAnswerRefresh: true }
  return writeAnswer(config, change.question, answer, environment)
}

/** Two configs with the same answer. Their difference is what has to be saved for that answer. */
interface ConfigPair {
  /** What the answer gives by itself, such as etcd without the flag. */
  readonly writtenConfig: Config
  /** The same with the user's own settings, such as etcd with the flag. */
  readonly userConfig: Config
}

/** Simulates that the user returns from the old answer to a saved answer. */
function simulateReturn(savedAnswer: SavedAnswer, change: AnswerChange): ConfigPair {
  const writtenConfig = simulateAnswer(change.oldConfig, savedAnswer.answer, change)
  return { writtenConfig, userConfig: restoreSavedAnswer(savedAnswer, writtenConfig, change) }
}

/** Adds the values of a saved answer to `writtenConfig`, which is the old config with that answer written. */
function restoreSavedAnswer(savedAnswer: SavedAnswer, writtenConfig: Config, change: AnswerChange): Config {
  // A saved value replaces a setting that the answer has just written, but not a setting that the user had
  // before. The configs before and after writing tell the two cases apart.
  const configs = { configBefore: change.oldConfig, configAfter: writtenConfig }
  return restoreSavedValues(savedAnswer, configs, change.environment)
}

/**
 * Step 1: writes the new answer, and restores the values that were saved for it. An answer that was never
 * saved inherits values from other saved answers.
 */
function switchToNewAnswer(change: AnswerChange): Config {
  const { question, oldConfig, newAnswer, savedAnswers, environment } = change
  const writtenConfig = writeAnswer(oldConfig, question, newAnswer, environment)
  const savedAnswer = savedAnswers.find(({ answer }) => answer === newAnswer)
  const userConfig = savedAnswer
    ? restoreSavedAnswer(savedAnswer, writtenConfig, change)
    : inheritSavedValues(writtenConfig, change)
  if (userConfig === writtenConfig) return writtenConfig

  // The restored values are discarded if they would make the question read as a different answer.
  const hasNewAnswer = (config: Config): boolean =>
    question.read(buildFormState(config, environment)) === newAnswer
  const isNewAnswerLost = !hasNewAnswer(userConfig) && hasNewAnswer(writtenConfig)
  return isNewAnswerLost ? writtenConfig : userConfig
}

/**
 * Adds values from other saved answers to an answer that is chosen for the first time. For example, the user
 * chooses "Ingress" and enters an address, then chooses "Internal only", and finally "Gateway". "Gateway"
 * inherits the address, because a direct switch between the first and the last answer would have kept it.
 */
function inheritSavedValues(writtenConfig: Config, change: AnswerChange): Config {
  const answersToInheritFrom = change.savedAnswers.filter(hasSavedValues).slice(0, maxSimulatedSavedAnswers)
  let config = writtenConfig
  for (const savedAnswer of answersToInheritFrom) {
    const inheritedValues = findValuesKeptByDirectSwitch(savedAnswer, change)
    // An inherited value must not replace any setting. Passing the same config as before and after achieves
    // that, because no setting then counts as just written.
    config = restoreSavedValues(
      inheritedValues,
      { configBefore: config, configAfter: config },
      change.environment,
    )
  }
  return config
}

/** Returns the user's settings that a direct switch from a saved answer to the new answer would keep. */
function findValuesKeptByDirectSwitch(savedAnswer: SavedAnswer, change: AnswerChange): SavedValues {
  // Return to "Ingress". One config of the pair has the user's address, and the other does not.
  const pairAtSavedAnswer = simulateReturn(savedAnswer, change)
  // Switch both configs to "Gateway".
  const pairAtNewAnswer: ConfigPair = {
    writtenConfig: simulateAnswer(pairAtSavedAnswer.writtenConfig, change.newAnswer, change),
    userConfig: simulateAnswer(pairAtSavedAnswer.userConfig, change.newAnswer, change),
  }
  // Return the difference of the pair. If the switch keeps the address, the two configs still differ in it.
  return findValuesToSave(pairAtNewAnswer, change.environment)
}

/**
 * Steps 2 and 3: saves the old answer, and refreshes the answers that were saved earlier. `newConfig` already
 * has the new answer.
 */
export function updateSavedAnswers(newConfig: Config, change: AnswerChange): Config {
  const { question, oldConfig, oldAnswer } = change
  const answersToSave: SavedAnswer[] = []
  if (oldAnswer !== null) {
    answersToSave.push(buildSavedAnswer({ answer: oldAnswer, userConfig: oldConfig }, newConfig, change))
  }
  answersToSave.push(...refreshEarlierAnswers(newConfig, change))
  return withSavedAnswers(forgetSavedSetUpValues(newConfig, question), question.id, answersToSave)
}

/** Builds a saved answer, so that a later return from `newConfig` to `answer` gives the user `userConfig`. */
function buildSavedAnswer(
  { answer, userConfig }: { readonly answer: string; readonly userConfig: Config },
  newConfig: Config,
  change: AnswerChange,
): SavedAnswer {
  // A decided class is saved even if the answer would write it now, because the facts may change until then.
  const edits = listLostClassPaths(userConfig, newConfig).map((path) => ({ op: 'unset' as const, path }))
  const writtenConfig = applyPatch(simulateAnswer(newConfig, answer, change), { edits })
  const savedValues = findValuesToSave({ writtenConfig, userConfig }, change.environment)
  // `choice` is the stored name for the ID of the question.
  return { choice: change.question.id, answer, ...savedValues }
}

/**
 * Returns the earlier saved answers that stay saved. The newest of them are refreshed.
 *
 * For example, the user has gone from deployed etcd to SQLite, and now chooses an external database. The
 * saved values of etcd were computed for a return from SQLite. A return from the external database must give
 * the user the same config.
 */
function refreshEarlierAnswers(newConfig: Config, change: AnswerChange): readonly SavedAnswer[] {
  const { savedAnswers, newAnswer, environment } = change
  // Step 1 has restored the values of the new answer, so that answer is no longer saved.
  const isOtherAnswer = ({ answer }: SavedAnswer): boolean => answer !== newAnswer
  const newestAnswers = savedAnswers.slice(0, maxSimulatedSavedAnswers).filter(isOtherAnswer)
  // An older answer is never refreshed, so it is only worth keeping if it has values to restore.
  const olderAnswers = savedAnswers
    .slice(maxSimulatedSavedAnswers)
    .filter(isOtherAnswer)
    .filter(hasSavedValues)
  if (environment.skipsSavedAnswerRefresh) return [...newestAnswers, ...olderAnswers]

  const refreshedAnswers = newestAnswers.map((savedAnswer) => {
    const { userConfig } = simulateReturn(savedAnswer, change)
    return buildSavedAnswer({ answer: savedAnswer.answer, userConfig }, newConfig, change)
  })
  return [...refreshedAnswers, ...olderAnswers]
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
  const ownedPaths = controlledSetUp?.ownedPaths
  if (!ownedPaths) return config
  return rewriteSavedValues(config, (values) => withoutOwnedValues(values, { ownedPaths }))
}
