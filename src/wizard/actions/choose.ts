import {
  apply,
  applyEditToValues,
  isNewerThanChart,
  diffValues,
  isSameJson,
  getAtPath,
  isUneditedManifest,
  type JsonObject,
  type PathChange,
  toSetOrUnsetEdit,
} from '../../core/index.ts'
import { setUps } from '../set-ups/index.ts'
import { splitSettingIntoItems, withoutOwnedValues } from '../set-ups/items.ts'
import { mergeChanges, withItemsInOrder } from '../set-ups/merge.ts'
import { listEarlierAnswers, hasSavedValues, rewriteSavedValues, withEarlierAnswers } from './aside.ts'
import { type LoadedCharts, type Question, buildFormState } from './question-input.ts'
import { updateSetUps } from './update-set-ups.ts'
import type { SavedAnswer, Config } from '../../core/config.ts'

// Changes the answer to a question, and saves the settings that the new answer removes, so that switching
// back restores them. A set-up is a feature that takes several settings, such as a proxy.
//
// A saved answer (`SavedAnswer`) has the ID of its question in `choice`, the values that the answer writes by
// itself in `plain`, and the values that the user had in `wanted`. A trial is an answer that is only
// simulated.

/** A saved answer without the IDs of its question and answer. */
type LostValues = Omit<SavedAnswer, 'choice' | 'answer'>

/**
 * How many earlier answers step 3 of `changeAnswer` recomputes, at the cost of two writes each. Older ones
 * keep their saved values.
 */
const maxRecentAnswers = 4

/**
 * Changes the answer to a question without losing the user's settings. This is the only way in which a
 * control rewrites settings.
 *
 * Example: the user has deployed etcd with `extraArgs: [--log-level=debug]`, and chooses SQLite. Step 1
 * writes SQLite, which removes etcd. Step 2 simulates switching back, finds that etcd would lack the flag,
 * and saves the flag. When deployed etcd is chosen again, step 1 writes it and restores the flag.
 * @param rebasedConfig the result of a rebase (see `rebase.ts`), which replaces step 1
 */
export function changeAnswer(
  oldConfig: Config,
  question: Question,
  newAnswer: string,
  charts: LoadedCharts,
  rebasedConfig?: Config,
): Config {
  const oldAnswer = question.read(buildFormState(oldConfig, charts))
  if (oldAnswer === newAnswer) return oldConfig
  const savedAnswers = listEarlierAnswers(oldConfig, question.id).filter(({ answer }) => answer !== oldAnswer)
  const trialCharts = { ...charts, skipsSavedAnswerUpdate: true }

  // 1. Write the new answer, with the values that were saved for it.
  const newConfig = rebasedConfig ?? writeAndRestore(oldConfig, question, newAnswer, savedAnswers, charts)

  // 2. Save the values that would be missing after switching back to the old answer.
  const saveAnswer = (answer: string, expectedConfig: Config): SavedAnswer => ({
    choice: question.id,
    answer,
    ...findLostValues(writeAnswer(newConfig, question, answer, trialCharts), expectedConfig, charts),
  })
  const savedOldAnswer = oldAnswer === null ? [] : [saveAnswer(oldAnswer, oldConfig)]

  // 3. Save the other recent answers again, so that each still gives what it would have given before this
  //    click.
  const otherSavedAnswers = savedAnswers.flatMap((saved, index) => {
    if (saved.answer === newAnswer) return []
    if (index >= maxRecentAnswers) return hasSavedValues(saved) ? saved : []
    if (charts.skipsSavedAnswerUpdate) return saved
    return saveAnswer(
      saved.answer,
      restoreValues(writeAnswer(oldConfig, question, saved.answer, trialCharts), saved, oldConfig, charts),
    )
  })

  // 4. Remove this set-up's settings from the values saved by other questions.
  // Example: restoring "Quota: on" must not undo a later "Default limits: on".
  const { ownedPaths = [] } = setUps.find((setUp) => setUp.question?.questionId === question.id) ?? {}
  const cleanedConfig = rewriteSavedValues(newConfig, (values) => withoutOwnedValues(values, { ownedPaths }))
  return withEarlierAnswers(cleanedConfig, question.id, [...savedOldAnswer, ...otherSavedAnswers])
}

/** Writes an answer and updates the set-ups, without restoring saved values. */
export function writeAnswer(
  config: Config,
  question: Question,
  answer: string,
  charts: LoadedCharts,
): Config {
  const input = buildFormState(config, charts)
  if (question.read(input) === answer) return config
  const writtenConfig = question.applyAnswer(input, answer, charts)
  const overrides = withItemsInOrder(config.overrides, writtenConfig.overrides)
  return updateSetUps(config, apply(writtenConfig, { overrides }), charts)
}

/**
 * Writes an answer, and restores the values that were saved for it. An answer without saved values inherits
 * those of recent answers.
 */
function writeAndRestore(
  config: Config,
  question: Question,
  answer: string,
  savedAnswers: readonly SavedAnswer[],
  charts: LoadedCharts,
): Config {
  const writtenConfig = writeAnswer(config, question, answer, charts)
  const saved = savedAnswers.find((entry) => entry.answer === answer)
  let restoredConfig = writtenConfig
  if (saved) {
    restoredConfig = restoreValues(writtenConfig, saved, config, charts)
  } else {
    const recentAnswers = savedAnswers.filter(hasSavedValues).slice(0, maxRecentAnswers)
    for (const source of recentAnswers) {
      const inheritedValues = findInheritedValues(source, config, question, answer, charts)
      restoredConfig = restoreValues(restoredConfig, inheritedValues, restoredConfig, charts)
    }
  }
  // Discard the restored values if they would make the question read as a different answer.
  const hasAnswer = (result: Config): boolean => question.read(buildFormState(result, charts)) === answer
  if (restoredConfig === writtenConfig) return writtenConfig
  const restoringChangesAnswer = !hasAnswer(restoredConfig) && hasAnswer(writtenConfig)
  return restoringChangesAnswer ? writtenConfig : restoredConfig
}

/**
 * Returns the values that `answer`, chosen for the first time, inherits from the earlier answer `source`. For
 * example, after "Ingress" with an address and then "Internal only", "Gateway" gets that address, as it would
 * have directly after "Ingress".
 */
function findInheritedValues(
  source: SavedAnswer,
  config: Config,
  question: Question,
  answer: string,
  charts: LoadedCharts,
): LostValues {
  const trialCharts = { ...charts, skipsSavedAnswerUpdate: true }
  const withoutSaved = writeAnswer(config, question, source.answer, trialCharts)
  const withSaved = restoreValues(withoutSaved, source, config, charts)
  return findLostValues(
    writeAnswer(withoutSaved, question, answer, trialCharts),
    writeAnswer(withSaved, question, answer, trialCharts),
    charts,
  )
}

const collectChangedValues = (changes: readonly PathChange[], side: 'before' | 'after'): JsonObject =>
  changes
    .map((change) => toSetOrUnsetEdit({ path: change.path, after: change[side] }))
    .reduce(applyEditToValues, {})

const pickClusterFacts = ({ cluster: { nodes, zones, tool } }: Config) => ({
  nodes,
  zones,
  ...(tool && { tool }),
})

/**
 * Returns the difference between what an answer writes (saved as `plain`) and what the user had (saved as
 * `wanted`). `isVerbatim` is set if updating the set-ups would change the user's values, so that restoring
 * them skips that update.
 */
function findLostValues(writtenConfig: Config, expectedConfig: Config, charts: LoadedCharts): LostValues {
  const changes = diffValues(writtenConfig.overrides, expectedConfig.overrides)
  return {
    plain: collectChangedValues(changes, 'before'),
    wanted: collectChangedValues(changes, 'after'),
    ...(!isSameJson(pickClusterFacts(writtenConfig), pickClusterFacts(expectedConfig)) && {
      facts: pickClusterFacts(expectedConfig),
    }),
    ...(changes.length > 0 &&
      updateSetUps(writtenConfig, expectedConfig, charts) !== expectedConfig && { isVerbatim: true }),
  }
}

/**
 * Merges saved values into the config after an answer was written. Settings that the user has changed since
 * are kept.
 */
function restoreValues(
  writtenConfig: Config,
  saved: LostValues,
  oldConfig: Config,
  charts: LoadedCharts,
): Config {
  // A saved value may replace a value that the answer has just written. Comparing with `saved.plain` would
  // not identify those values, because an earlier release of the wizard may have saved different ones.
  const isJustWritten = ({ path, after }: PathChange, key?: string): boolean => {
    // `key` is set if the conflict is about one item of a list, such as a flag or a manifest.
    if (key === undefined) return after !== undefined && getAtPath(oldConfig.overrides, path) === undefined
    const [oldItem, newItem] = [oldConfig, writtenConfig].map(
      ({ overrides }) =>
        splitSettingIntoItems(path.join('.'), getAtPath(overrides, path)).find((item) => item.key === key)
          ?.elements[0],
    )
    if (newItem === undefined) return getAtPath(oldConfig.overrides, path) === undefined
    return (
      oldItem === undefined ||
      (typeof newItem === 'string' && newItem !== oldItem && isUneditedManifest(newItem))
    )
  }
  // The values may have been saved with a newer chart, so drop the settings that this chart does not have
  // yet.
  const supportedValues = diffValues(saved.wanted, {})
    .filter(
      ({ path }) => writtenConfig.chart === oldConfig.chart && isNewerThanChart(writtenConfig.chart, path),
    )
    .map(toSetOrUnsetEdit)
    .reduce(applyEditToValues, saved.wanted)
  const restoredConfig = apply(writtenConfig, {
    overrides: mergeChanges(writtenConfig.overrides, saved.plain, supportedValues, isJustWritten),
    ...(saved.facts && { cluster: saved.facts }),
  })
  return saved.isVerbatim ? restoredConfig : updateSetUps(writtenConfig, restoredConfig, charts)
}
