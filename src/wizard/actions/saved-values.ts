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
 * What is saved for an answer. The names of the fields are stored in links and drafts, so they cannot change:
 * - `plain`: the "standard values", which the answer gives by itself, such as etcd without flags.
 * - `wanted`: the "user values" of the same settings, such as etcd with the user's flags.
 * - `facts`: what the user had stated about the nodes, the zones and the installer.
 * - `isVerbatim`: whether the set-ups must leave the restored values as they are.
 */
export type SavedValues = Omit<SavedAnswer, 'choice' | 'answer'>

/**
 * Returns what must be saved to turn the standard values into the user values again.
 *
 * `writtenConfig` is what the answer writes by itself, so it has the standard values. `userConfig` has the
 * user values.
 */
export function findValuesToSave(
  { writtenConfig, userConfig }: { readonly writtenConfig: Config; readonly userConfig: Config },
  environment: ActionEnvironment,
): SavedValues {
  const changes = diffValues(writtenConfig.overrides, userConfig.overrides)
  const standardValues = collectChangedValues(changes, 'before')
  const userValues = collectChangedValues(changes, 'after')
  let savedValues: SavedValues = { plain: standardValues, wanted: userValues }

  const userFacts = pickClusterFacts(userConfig)
  if (!isSameJson(pickClusterFacts(writtenConfig), userFacts))
    savedValues = { ...savedValues, facts: userFacts }
  if (changes.length === 0) return savedValues

  // After restoring, the set-ups normally add the settings that they need. That must not alter what the user
  // had. So we check now whether the set-ups would alter it. `updateSetUps` returns the same object if they
  // would not.
  const wouldSetUpsAlterValues = updateSetUps(writtenConfig, userConfig, environment) !== userConfig
  return wouldSetUpsAlterValues ? { ...savedValues, isVerbatim: true } : savedValues
}

/**
 * The config just before and just after the user has returned to an answer, and the answer has written its
 * settings.
 */
interface ConfigsAroundAnswer {
  readonly configBefore: Config
  readonly configAfter: Config
}

/**
 * Merges saved values into the config that an answer has just written.
 *
 * For example, the standard value was 3 replicas, and the user value was 5. If the setting is 3 again, it
 * simply becomes 5. If the setting is now 7, that is a "conflict":
 * - If the answer has just added the 7, the user value 5 replaces it.
 * - If the setting was there before the answer, the 7 may be a later edit by the user, and stays.
 */
export function restoreSavedValues(
  { plain: standardValues, wanted: userValues, facts: userFacts, isVerbatim }: SavedValues,
  configsAroundAnswer: ConfigsAroundAnswer,
  environment: ActionEnvironment,
): Config {
  const { configBefore, configAfter } = configsAroundAnswer

  // The user may have chosen an older chart since the values were saved, so settings that the chart lacks are
  // dropped. That is not needed if the answer itself selects the chart, because returning to the answer also
  // brings back its chart.
  const hasAnswerSelectedChart = configAfter.chart !== configBefore.chart
  const valuesToRestore = hasAnswerSelectedChart
    ? userValues
    : dropUnsupportedSettings(userValues, configAfter.chart)

  // The merge asks this for each conflict. `itemKey` is set if the conflict is about one item of a list.
  const mayOverwrite = ({ path, after: userValue }: PathChange, itemKey?: string): boolean =>
    itemKey === undefined
      ? mayOverwriteSetting(path, userValue, configBefore)
      : mayOverwriteListItem(path, itemKey, configsAroundAnswer)
  const overrides = mergeValuesThreeWay({
    current: configAfter.overrides,
    base: standardValues,
    incoming: valuesToRestore,
    mayOverwrite,
  })

  const restoredConfig = applyPatch(
    configAfter,
    userFacts ? { overrides, cluster: userFacts } : { overrides },
  )
  return isVerbatim ? restoredConfig : updateSetUps(configAfter, restoredConfig, environment)
}

/** Checks whether the user value wins a conflict about a setting. */
function mayOverwriteSetting(path: Path, userValue: Json | undefined, configBefore: Config): boolean {
  // For example, the user had deleted the standard value 3, and the setting is now 7. The user never rejected
  // the 7, so it stays.
  const wasDeletedByUser = userValue === undefined
  if (wasDeletedByUser) return false
  const wasAddedByAnswer = !hasSetting(configBefore, path)
  return wasAddedByAnswer
}

/** Checks whether the user value wins a conflict about a list item, such as a flag or a manifest. */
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
