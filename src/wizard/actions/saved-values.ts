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

// Works out which of the user's values must be saved when they leave an answer to a question, and puts those
// values back when they return to it. For example, leaving deployed etcd removes the user's etcd flags, and
// choosing it again does not write them, so they are saved.

/**
 * What is saved for an answer. The field names are stored in links and drafts: `plain` has the values that
 * the answer writes, `wanted` the user's values for the same settings, and `isVerbatim` skips the update of
 * the set-ups when restoring.
 */
export type SavedValues = Omit<SavedAnswer, 'choice' | 'answer'>

/** The config just before and just after an answer has written its settings. */
interface ConfigsAroundWrite {
  readonly configBefore: Config
  readonly configAfter: Config
}

/**
 * Returns what must be saved to get from `writtenConfig`, which an answer gives by itself, to `userConfig`,
 * which the user had with that answer.
 */
export function findValuesToSave(
  { writtenConfig, userConfig }: { readonly writtenConfig: Config; readonly userConfig: Config },
  charts: ActionEnvironment,
): SavedValues {
  const changes = diffValues(writtenConfig.overrides, userConfig.overrides)
  const writtenValues = collectChangedValues(changes, 'before')
  const userValues = collectChangedValues(changes, 'after')
  let savedValues: SavedValues = { plain: writtenValues, wanted: userValues }

  const userFacts = pickClusterFacts(userConfig)
  if (!isSameJson(pickClusterFacts(writtenConfig), userFacts))
    savedValues = { ...savedValues, facts: userFacts }
  if (changes.length === 0) return savedValues

  // Restoring normally ends by updating the set-ups, such as the backup period in the alert rules. If that
  // update would alter the user's values, they are marked to be restored without it.
  const configWithUpdatedSetUps = updateSetUps(writtenConfig, userConfig, charts)
  const wouldSetUpsChangeValues = configWithUpdatedSetUps !== userConfig
  return wouldSetUpsChangeValues ? { ...savedValues, isVerbatim: true } : savedValues
}

/**
 * Merges saved values into the config that an answer has just written. Settings that the user has changed
 * since the values were saved are kept.
 */
export function restoreSavedValues(
  savedValues: SavedValues,
  configsAroundWrite: ConfigsAroundWrite,
  charts: ActionEnvironment,
): Config {
  const {
    plain: writtenValues,
    wanted: userValues,
    facts: userFacts,
    isVerbatim: shouldSkipSetUps,
  } = savedValues
  const { configBefore, configAfter } = configsAroundWrite

  // The values may have been saved with a newer chart, so settings that this chart lacks are dropped. That is
  // not needed if the answer itself has switched to the chart of the saved values.
  const hasSwitchedChart = configAfter.chart !== configBefore.chart
  const valuesToRestore = hasSwitchedChart
    ? userValues
    : dropUnsupportedSettings(userValues, configAfter.chart)

  // A conflict is a setting whose current value differs from `writtenValues`. Either the user has edited it,
  // and the edit must stay. Or an older version of the wizard saved `writtenValues`, and the answer now
  // writes another value, which may be overwritten. The config before the answer tells these two cases apart.
  const mayOverwrite = (conflict: PathChange, itemKey?: string): boolean =>
    itemKey === undefined
      ? mayOverwriteSetting(conflict, configsAroundWrite)
      : mayOverwriteListItem(conflict.path, itemKey, configsAroundWrite)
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
  return shouldSkipSetUps ? restoredConfig : updateSetUps(configAfter, restoredConfig, charts)
}

/**
 * A setting that did not exist before the answer was written by the answer, not by the user, so a saved value
 * may replace it. A saved removal never wins a conflict.
 */
function mayOverwriteSetting(
  { path, after: savedValue }: PathChange,
  { configBefore }: ConfigsAroundWrite,
): boolean {
  const isRemoval = savedValue === undefined
  return !isRemoval && !hasSetting(configBefore, path)
}

/**
 * A saved list item, such as a flag or a manifest, may replace an item that the answer has added, or a
 * manifest that the answer has generated anew.
 */
function mayOverwriteListItem(
  listPath: Path,
  itemKey: string,
  { configBefore, configAfter }: ConfigsAroundWrite,
): boolean {
  const itemBefore = findListItem(configBefore, listPath, itemKey)
  const itemAfter = findListItem(configAfter, listPath, itemKey)
  // A missing item may come back only if there was no list from which the user could have removed it.
  if (itemAfter === undefined) return !hasSetting(configBefore, listPath)
  if (itemBefore === undefined) return true
  return typeof itemAfter === 'string' && itemAfter !== itemBefore && isUneditedManifest(itemAfter)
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
  const removalsOfAllSettings = diffValues(values, {})
  const neededRemovals = removalsOfAllSettings.filter(({ path }) => isNewerThanChart(chartMinor, path))
  return neededRemovals.map(toSetOrUnsetEdit).reduce(applyEditToValues, values)
}

/** Builds values that contain only the changed settings, as they were before or after the changes. */
function collectChangedValues(changes: readonly PathChange[], side: 'before' | 'after'): JsonObject {
  const edits = changes.map((change) => toSetOrUnsetEdit({ path: change.path, after: change[side] }))
  return edits.reduce(applyEditToValues, {})
}

function pickClusterFacts({ cluster }: Config) {
  const { nodes, zones, tool: installer } = cluster
  return installer ? { nodes, zones, tool: installer } : { nodes, zones }
}
