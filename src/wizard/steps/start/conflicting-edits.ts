import {
  applyPatch,
  diffValues,
  type JsonObject,
  toSetOrUnsetEdit,
  type Config,
} from '../../../core/index.ts'
import { isListSharedWithSetUps } from '../../set-ups/merge.ts'
import { findAccessMethod } from '../access/methods.ts'
import { readStoreId } from '../backing-store/stores.ts'
import { isDecidedByNewValues } from './decided-settings.ts'
import { isDataClaimSetting, withBackingStore } from '../backing-store/with-store.ts'
import { applyValueChanges, extractUserValues, getPresetBaseline } from './regenerate-preset.ts'
import { buildStartingPointInput } from './write.ts'
import { buildAccessMethodEdits } from '../access/access-question.ts'

// Prepares a config for "new values", which are the values of another preset or of a team. The user's edits
// that conflict with the new values are removed. The caller then adds the new values.
//
// - The "baseline" is the values that were generated for the current preset. Wherever the overrides differ
//   from the baseline, the user has made an edit.
// - An edit conflicts if the new values "decide" its setting: they write the setting, or they need its chart
//   default.
// - A "shared list" has items from set-ups beside the user's own items, such as the flags of the API server.
//   The caller merges such a list item by item, so it is never removed here.

/** No access method has this ID, so switching to it turns all access methods off. */
const noExternalAccessId = ''

/**
 * Switches to the backing store of the new values. Also turns off the config's access method, such as an
 * Ingress, if the new values expose the API server in another way.
 */
export function adoptStoreAndAccess(config: Config, newValues: JsonObject): Config {
  const overrides = withBackingStore(
    config.overrides,
    readStoreId(newValues),
    buildStartingPointInput(config),
  )
  const newMethod = findAccessMethod(newValues)
  const hasOtherMethod = newMethod && newMethod !== findAccessMethod(overrides)
  // The effective values are not computed here, so the overrides stand in for them.
  const view = { effectiveValues: overrides }
  const edits = hasOtherMethod ? buildAccessMethodEdits(view, noExternalAccessId) : []
  return applyPatch(config, { overrides, edits })
}

/**
 * Adopts the backing store and access method of the new values, and sets each conflicting edit back to the
 * baseline.
 *
 * The edits to the data claim stay. They are the size, class and retention policy of the data volume, which
 * fit any preset.
 */
export function revertConflictingEdits(config: Config, newValues: JsonObject): Config {
  const preparedConfig = adoptStoreAndAccess(config, newValues)
  const changesBackToBaseline = diffValues(preparedConfig.overrides, getPresetBaseline(preparedConfig))
  const edits = changesBackToBaseline
    .filter(({ path }) => !isDataClaimSetting(path) && !isListSharedWithSetUps(path))
    .filter(({ path }) => isDecidedByNewValues(path, newValues))
    .map(toSetOrUnsetEdit)
  return applyPatch(preparedConfig, { edits })
}

/**
 * Returns only the settings that the user has added or changed, and that do not conflict with a team's
 * values.
 *
 * The data claim is no exception here. For example, if the team sets the size of the data volume, the user's
 * size is left out.
 */
export function extractCompatibleUserValues(config: Config, teamValues: JsonObject): JsonObject {
  // The difference from `{}` has one entry for each setting.
  const userSettings = diffValues({}, extractUserValues(config))
  const keptSettings = userSettings.filter(
    ({ path }) => isListSharedWithSetUps(path) || !isDecidedByNewValues(path, teamValues),
  )
  return applyValueChanges({}, keptSettings)
}
