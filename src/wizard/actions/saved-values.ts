import {
  applyPatch,
  applyEditToValues,
  isNewerThanChart,
  diffValues,
  isSameJson,
  type JsonObject,
  type PathChange,
  toSetOrUnsetEdit,
  type SavedAnswer,
  type Config,
} from '../../core/index.ts'
import { mergeValuesThreeWay } from '../set-ups/merge.ts'
import type { ActionEnvironment } from './question-input.ts'
import { type ConfigsAroundAnswer, doesSavedChangeWin } from './restore-conflicts.ts'
import { updateSetUps } from './update-set-ups.ts'

// Saves the user's values when the user leaves an answer to a question, and restores them when the user
// returns to that answer.
//
// For example, the answer "deployed etcd" writes 3 replicas, and the user changes them to 5. Switching to
// SQLite removes the settings of etcd. Choosing deployed etcd again would give only the plain 3 replicas, but
// the user wants 5. So we save both numbers: 3 is the "plain" value, and 5 is the "wanted" value.

/**
 * What is saved for an answer. Links and drafts store these fields:
 * - `plain`: the plain values of the settings that the user has changed.
 * - `wanted`: the wanted values of the same settings.
 * - `facts`: what the user had stated about the nodes, the zones and the installer.
 * - `isVerbatim`: whether the set-ups must leave the restored values as they are.
 */
export type SavedValues = Omit<SavedAnswer, 'choice' | 'answer'>

interface ConfigsToCompare {
  /** The config as the answer writes it, with the plain 3 replicas. */
  readonly writtenConfig: Config
  /** The config that the user should get back, with the wanted 5 replicas. */
  readonly userConfig: Config
}

/** Returns what must be saved to turn `writtenConfig` into `userConfig` later. */
export function findValuesToSave(
  { writtenConfig, userConfig }: ConfigsToCompare,
  environment: ActionEnvironment,
): SavedValues {
  const changes = diffValues(writtenConfig.overrides, userConfig.overrides)
  let savedValues: SavedValues = {
    plain: collectChangedValues(changes, 'before'),
    wanted: collectChangedValues(changes, 'after'),
  }

  const facts = pickClusterFacts(userConfig)
  if (!isSameJson(pickClusterFacts(writtenConfig), facts)) savedValues = { ...savedValues, facts }
  if (changes.length === 0) return savedValues

  // Restoring will change `writtenConfig` into `userConfig`. Set-ups react to each change, and may add
  // settings. If they would do so here, the user would not get back exactly `userConfig`.
  const configAfterSetUps = updateSetUps(writtenConfig, userConfig, environment)
  const wouldSetUpsAlterValues = configAfterSetUps !== userConfig
  return wouldSetUpsAlterValues ? { ...savedValues, isVerbatim: true } : savedValues
}

/** Builds values that contain only the changed settings, as they were before or after the changes. */
function collectChangedValues(changes: readonly PathChange[], side: 'before' | 'after'): JsonObject {
  const edits = changes.map((change) => toSetOrUnsetEdit({ path: change.path, after: change[side] }))
  return edits.reduce(applyEditToValues, {})
}

function pickClusterFacts({ cluster }: Config) {
  const { nodes, zones, tool } = cluster
  return tool ? { nodes, zones, tool } : { nodes, zones }
}

/**
 * Restores saved values after the user has returned to an answer. The answer has already written its
 * settings, which has changed `configBefore` into `configAfter`. Returns `configAfter` with the saved values.
 */
export function restoreSavedValues(
  { plain, wanted, facts, isVerbatim }: SavedValues,
  configs: ConfigsAroundAnswer,
  environment: ActionEnvironment,
): Config {
  const { configBefore, configAfter } = configs

  // The user may have chosen an older chart since the values were saved. Settings that this chart lacks are
  // dropped. An answer such as "k3s with chart 0.32" brings back its own chart, so all of its settings fit.
  const hasAnswerSelectedChart = configAfter.chart !== configBefore.chart
  const supportedWanted = hasAnswerSelectedChart ? wanted : dropUnsupportedSettings(wanted, configAfter.chart)

  // The merge changes each plain value into the wanted value: 3 replicas become 5. If a setting has a third
  // value by now, such as 7, `mayOverwrite` decides.
  const overrides = mergeValuesThreeWay({
    current: configAfter.overrides,
    base: plain,
    incoming: supportedWanted,
    mayOverwrite: (savedChange, listItemKey) => doesSavedChangeWin(savedChange, listItemKey, configs),
  })
  const restoredConfig = applyPatch(configAfter, facts ? { overrides, cluster: facts } : { overrides })
  if (isVerbatim) return restoredConfig

  // The set-ups react to the change from `configAfter` to `restoredConfig`.
  return updateSetUps(configAfter, restoredConfig, environment)
}

/** Removes the settings that only newer charts have. */
function dropUnsupportedSettings(values: JsonObject, chartMinor: string): JsonObject {
  // Comparing with empty values gives one removal for each setting.
  const allRemovals = diffValues(values, {})
  const neededRemovals = allRemovals.filter(({ path }) => isNewerThanChart(chartMinor, path))
  return neededRemovals.map(toSetOrUnsetEdit).reduce(applyEditToValues, values)
}
