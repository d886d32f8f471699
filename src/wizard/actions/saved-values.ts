import {
  applyPatch,
  applyEditToValues,
  isNewerThanChart,
  diffValues,
  isSameJson,
  getAtPath,
  isUneditedManifest,
  type Json,
  type JsonObject,
  type Path,
  type PathChange,
  toSetOrUnsetEdit,
  type SavedAnswer,
  type Config,
} from '../../core/index.ts'
import { splitSettingIntoItems } from '../set-ups/items.ts'
import { mergeValuesThreeWay } from '../set-ups/merge.ts'
import type { ActionEnvironment } from './question-input.ts'
import { updateSetUps } from './update-set-ups.ts'

// Saves the user's values when the user leaves an answer to a question, and restores them when the user
// returns to that answer. For example, switching from deployed etcd to SQLite removes the user's etcd flags.
// Choosing deployed etcd again writes only the standard settings, so the flags must come from the saved
// values.

/**
 * What is saved for an answer. The field names are stored in links and drafts:
 * - `plain` has the "written values": those that the answer writes by itself.
 * - `wanted` has the user's values for the same settings.
 * - `facts` has what the user had stated about the nodes, the zones and the installer.
 * - `isVerbatim` is true if `updateSetUps` must be skipped after restoring.
 */
export type SavedValues = Omit<SavedAnswer, 'choice' | 'answer'>

/** The config just before and just after an answer has written its settings. */
interface ConfigsAroundAnswer {
  readonly configBefore: Config
  readonly configAfter: Config
}

/**
 * Returns what must be saved to get from `writtenConfig` to `userConfig`. `writtenConfig` is what an answer
 * gives by itself, such as deployed etcd without flags. `userConfig` is what the user had with that answer,
 * such as deployed etcd with flags.
 */
export function findValuesToSave(
  { writtenConfig, userConfig }: { readonly writtenConfig: Config; readonly userConfig: Config },
  environment: ActionEnvironment,
): SavedValues {
  const changes = diffValues(writtenConfig.overrides, userConfig.overrides)
  const writtenValues = collectChangedValues(changes, 'before')
  const userValues = collectChangedValues(changes, 'after')
  let savedValues: SavedValues = { plain: writtenValues, wanted: userValues }

  const userFacts = pickClusterFacts(userConfig)
  if (!isSameJson(pickClusterFacts(writtenConfig), userFacts))
    savedValues = { ...savedValues, facts: userFacts }
  if (changes.length === 0) return savedValues

  // Restoring normally ends with `updateSetUps`, which may add settings that a set-up needs. But the user
  // must get back exactly the saved values. So the update is tried here, and is skipped later if it changes
  // anything. If it changes nothing, it returns `userConfig` itself.
  const wouldUpdateChangeValues = updateSetUps(writtenConfig, userConfig, environment) !== userConfig
  return wouldUpdateChangeValues ? { ...savedValues, isVerbatim: true } : savedValues
}

/**
 * Merges saved values into the config that an answer has just written. Settings that the user has changed
 * since the values were saved are kept.
 */
export function restoreSavedValues(
  savedValues: SavedValues,
  configsAroundAnswer: ConfigsAroundAnswer,
  environment: ActionEnvironment,
): Config {
  const {
    plain: writtenValues,
    wanted: userValues,
    facts: userFacts,
    isVerbatim: shouldSkipSetUps,
  } = savedValues
  const { configBefore, configAfter } = configsAroundAnswer

  // The values may have been saved with a newer chart, so settings that this chart lacks are dropped. If the
  // answer has switched the chart, the values were saved with that same chart, and nothing is dropped.
  const hasSwitchedChart = configAfter.chart !== configBefore.chart
  const valuesToRestore = hasSwitchedChart
    ? userValues
    : dropUnsupportedSettings(userValues, configAfter.chart)

  // The merge calls `mayOverwrite` for each conflict. A conflict is a setting that has a saved value, but
  // whose current value is no longer the written value that was saved with it. There are two possible causes:
  // - The user has edited the setting. That edit must stay.
  // - The answer writes another value today. That value may be overwritten.
  // `itemKey` is set if the conflict is about one item of a list.
  const mayOverwrite = (conflict: PathChange, itemKey?: string): boolean =>
    itemKey === undefined
      ? mayOverwriteSetting(conflict, configsAroundAnswer)
      : mayOverwriteListItem(conflict.path, itemKey, configsAroundAnswer)
  const overrides = mergeValuesThreeWay({
    current: configAfter.overrides,
    base: writtenValues,
    incoming: valuesToRestore,
    mayOverwrite,
  })

  const restoredConfig = applyPatch(
    configAfter,
    userFacts ? { overrides, cluster: userFacts } : { overrides },
  )
  return shouldSkipSetUps ? restoredConfig : updateSetUps(configAfter, restoredConfig, environment)
}

/** Checks whether the user's saved value may replace a setting that is in conflict. */
function mayOverwriteSetting(conflict: PathChange, { configBefore }: ConfigsAroundAnswer): boolean {
  // `conflict` is the change from the written value to the user's saved value. If the user had removed the
  // setting, the current value stays.
  const hadUserRemovedSetting = conflict.after === undefined
  if (hadUserRemovedSetting) return false
  const wasAddedByAnswer = !hasSetting(configBefore, conflict.path)
  return wasAddedByAnswer
}

/**
 * Checks whether a saved list item, such as a flag or a manifest, may replace the item that is in conflict.
 */
function mayOverwriteListItem(
  listPath: Path,
  itemKey: string,
  { configBefore, configAfter }: ConfigsAroundAnswer,
): boolean {
  const itemBefore = findListItem(configBefore, listPath, itemKey)
  const itemAfter = findListItem(configAfter, listPath, itemKey)
  if (itemAfter === undefined) {
    // If the list existed, the user may have removed the item on purpose.
    const didListExist = hasSetting(configBefore, listPath)
    return !didListExist
  }
  const wasAddedByAnswer = itemBefore === undefined
  if (wasAddedByAnswer) return true
  // If the answer has just rewritten a generated manifest, the manifest has no edit of the user that could be
  // lost.
  const isRegeneratedManifest =
    typeof itemAfter === 'string' && itemAfter !== itemBefore && isUneditedManifest(itemAfter)
  return isRegeneratedManifest
}

function hasSetting({ overrides }: Config, path: Path): boolean {
  return getAtPath(overrides, path) !== undefined
}

function findListItem({ overrides }: Config, listPath: Path, itemKey: string): Json | undefined {
  const items = splitSettingIntoItems(listPath.join('.'), getAtPath(overrides, listPath))
  return items.find(({ key }) => key === itemKey)?.elements[0]
}

/** Removes the settings that only newer charts have. */
function dropUnsupportedSettings(values: JsonObject, chartMinor: string): JsonObject {
  // Comparing with empty values gives one removal for each setting.
  const allRemovals = diffValues(values, {})
  const neededRemovals = allRemovals.filter(({ path }) => isNewerThanChart(chartMinor, path))
  return neededRemovals.map(toSetOrUnsetEdit).reduce(applyEditToValues, values)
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
