import {
  applyPatch,
  diffValues,
  type JsonObject,
  type Path,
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

// The user can switch to "new values", which are the values of another preset or of a team. This file removes
// the user's edits that conflict with the new values. The caller then adds the new values.
//
// An edit conflicts if the new values "decide" its setting: see `isDecidedByNewValues`.

/**
 * Switches to the backing store of the new values. Also turns off the config's access method, such as an
 * Ingress, if the new values expose the API server in another way.
 */
export function adoptStoreAndApiExposure(config: Config, newValues: JsonObject): Config {
  // The settings of the new store depend on facts such as the platform and the storage class.
  const clusterFacts = buildStartingPointInput(config)
  const overrides = withBackingStore(config.overrides, readStoreId(newValues), clusterFacts)
  const newMethod = findAccessMethod(newValues)
  const hasOtherMethod = newMethod && newMethod !== findAccessMethod(overrides)
  const edits = hasOtherMethod ? buildEditsToTurnOffAccess(overrides) : []
  return applyPatch(config, { overrides, edits })
}

function buildEditsToTurnOffAccess(overrides: JsonObject): ReturnType<typeof buildAccessMethodEdits> {
  // Switching to a method turns all other methods off. No method has the empty ID, so none is turned on.
  const noMethodId = ''
  // The overrides can stand in for the effective values, because the chart defaults turn no method on.
  return buildAccessMethodEdits({ effectiveValues: overrides }, noMethodId)
}

/**
 * Checks whether an edit at a path conflicts with the new values.
 *
 * Some lists never conflict, such as the flags of the API server, to which both set-ups and the user add
 * items. The caller merges such a list item by item.
 */
function conflictsWithNewValues(path: Path, newValues: JsonObject): boolean {
  return !isListSharedWithSetUps(path) && isDecidedByNewValues(path, newValues)
}

/**
 * Adopts the backing store and access method of the new values. Then it sets each conflicting edit back to
 * the value that the current preset has generated.
 */
export function revertConflictingEdits(config: Config, newValues: JsonObject): Config {
  const preparedConfig = adoptStoreAndApiExposure(config, newValues)
  const presetValues = getPresetBaseline(preparedConfig)
  const changesBackToPreset = diffValues(preparedConfig.overrides, presetValues)
  const edits = changesBackToPreset
    // The user's size, class and retention policy of the data volume fit any preset, so they stay.
    .filter(({ path }) => !isDataClaimSetting(path))
    .filter(({ path }) => conflictsWithNewValues(path, newValues))
    .map(toSetOrUnsetEdit)
  return applyPatch(preparedConfig, { edits })
}

/**
 * Returns the settings that the user has added or changed, without those that conflict with a team's values.
 *
 * Unlike a preset, a team overrules the user in every setting, even in the size of the data volume.
 */
export function extractCompatibleUserValues(config: Config, teamValues: JsonObject): JsonObject {
  // The difference from `{}` has one entry for each setting.
  const userSettings = diffValues({}, extractUserValues(config))
  const keptSettings = userSettings.filter(({ path }) => !conflictsWithNewValues(path, teamValues))
  return applyValueChanges({}, keptSettings)
}
