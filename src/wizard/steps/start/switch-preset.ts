import {
  applyPatch,
  diffValues,
  dumpYamlFragment,
  type JsonObject,
  emptyStartingPoint,
  toSetOrUnsetEdit,
  type Config,
} from '../../../core/index.ts'
import { isListSharedWithSetUps, mergeValuesThreeWay } from '../../set-ups/merge.ts'
import { findAccessMethod } from '../access/methods.ts'
import { readStoreId } from '../backing-store/stores.ts'
import { availablePresetOptions } from './presets.ts'
import { isDecidedByNewValues, isDefiningSetting } from './decided-settings.ts'
import { isDataClaimSetting, withBackingStore } from '../backing-store/with-store.ts'
import {
  applyValueChanges,
  extractUserValues,
  getPresetBaseline,
  patchAndRegeneratePreset,
  updateTextForNewPreset,
} from './regenerate-preset.ts'
import { parseValuesOrEmpty } from './starting-point-diff.ts'
import { buildStartingPointInput, generateStartingPointValues } from './write.ts'
import { buildAccessMethodEdits } from '../access/access-question.ts'

// Switches the config to another preset, to a team's values, or to other options of the preset, and decides
// which of the user's edits survive the switch. A preset is a ready-made configuration such as "Highly
// available". It is stored in `config.start`.
//
// - `config.start.text` is the file that was last generated for the preset. Its values are the "baseline".
//   Wherever the overrides differ from the baseline, the user has made an edit.
// - To "regenerate" is to generate the values of a preset again, and to keep the user's edits on top of them.
// - New values "decide" a setting if they write it, or if they need its chart default.
// - A "shared list" has items from set-ups beside the user's own items, such as the flags of the API server.
//   It is merged item by item, and never replaced as a whole.

/** The preset is regenerated without any other change to the config, such as a new name or platform. */
const emptyPatch = {}

/**
 * Switches to a preset that the user has chosen. The preset wins over the user's edits. The selected options,
 * set-ups such as a proxy, and the size and class of the volume stay.
 */
export function withPreset(config: Config, presetId: string): Config {
  // `isGiven` is stored for a default preset that the user has not chosen. That is no longer the case.
  const { isGiven: _isGiven, ...start } = config.start
  const presetValues = generateStartingPointValues({ presetId, presetOptions: [] }, config)
  // 1. Regenerating would keep all of the user's edits, so first revert those that conflict with the preset.
  const preparedConfig = revertConflictingEdits({ ...config, start }, presetValues)
  // 2. Generate the new preset, with the remaining edits on top.
  const newConfig = patchAndRegeneratePreset(preparedConfig, emptyPatch, { ...start, presetId })
  // 3. A remaining edit can still hide a value of the preset, such as an item of a shared list. Add such
  //    values.
  return applyPatch(newConfig, { overrides: addMissingValues(newConfig.overrides, presetValues) })
}

/**
 * Adds the values of the preset that the overrides lack. Existing overrides stay, except in a shared list.
 * There, an item of the preset replaces a conflicting item.
 */
function addMissingValues(overrides: JsonObject, presetValues: JsonObject): JsonObject {
  return mergeValuesThreeWay({
    current: overrides,
    base: {},
    incoming: presetValues,
    mayOverwrite: ({ path }) => isListSharedWithSetUps(path),
  })
}

/**
 * Replaces the default preset of a first visit, and keeps every setting of the user. Nothing changes if the
 * user has chosen the current preset, typed in the file, or changed a setting that tells presets apart.
 */
export function replaceUntouchedDefaultPreset(config: Config, presetId: string): Config {
  const { start } = config
  const isDefaultPreset = start.isGiven
  const generatedText = start.text
  const hasTypedInFile = config.text !== generatedText
  if (!isDefaultPreset || start.presetId === presetId || hasTypedInFile) return config
  if (hasEditedDefiningSettings(config)) return config
  const newSelection = { presetId, presetOptions: start.presetOptions }
  const preparedConfig = adoptStoreAndAccess(config, generateStartingPointValues(newSelection, config))
  return patchAndRegeneratePreset(preparedConfig, emptyPatch, newSelection)
}

/** Starts from the values of a team. They then belong to the user, and are never generated again. */
export function withTeamValues(
  config: Config,
  { title, values: teamValues }: { readonly title: string; readonly values: JsonObject },
): Config {
  const teamFileText = `# ${title.replaceAll(/\s+/g, ' ')}\n${dumpYamlFragment(teamValues)}\n`
  const text = updateTextForNewPreset(config, teamFileText)
  const preparedConfig = revertConflictingEdits(config, teamValues)
  const userValues = keepCompatibleUserValues(preparedConfig, teamValues)
  const overrides = addValuesAndOverwrite(userValues, teamValues)
  return applyPatch(preparedConfig, { overrides, text, start: emptyStartingPoint })
}

/**
 * Returns the user's own values, without the settings that the team's values decide. Unlike with a preset,
 * that includes the size and class of the volume. Shared lists stay.
 */
function keepCompatibleUserValues(config: Config, teamValues: JsonObject): JsonObject {
  // The difference from `{}` has one entry for each setting.
  const userSettings = diffValues({}, extractUserValues(config))
  const keptSettings = userSettings.filter(
    ({ path }) => isListSharedWithSetUps(path) || !isDecidedByNewValues(path, teamValues),
  )
  return applyValueChanges({}, keptSettings)
}

/** Adds the team's values to the user's. The team wins every conflict. */
function addValuesAndOverwrite(userValues: JsonObject, teamValues: JsonObject): JsonObject {
  return mergeValuesThreeWay({
    current: userValues,
    base: {},
    incoming: teamValues,
    mayOverwrite: () => true,
  })
}

/** Selects or clears an option of the preset. A selected option wins over the user's settings. */
export function withPresetOption(config: Config, optionId: string, isSelected: boolean): Config {
  const { presetId, presetOptions: oldOptionIds } = config.start
  const newOptionIds = availablePresetOptions
    .map(({ id }) => id)
    .filter((id) => (id === optionId ? isSelected : oldOptionIds.includes(id)))
  const newConfig = patchAndRegeneratePreset(config, emptyPatch, { presetId, presetOptions: newOptionIds })
  const oldBaseline = getPresetBaseline(config)
  const newBaseline = parseValuesOrEmpty(newConfig.start.text)
  // The difference between the two baselines is what the option sets. If the user has edited such a setting,
  // regenerating has kept the user's value. This merge replaces that value by the one of a selected option.
  const overrides = mergeValuesThreeWay({
    current: newConfig.overrides,
    base: oldBaseline,
    incoming: newBaseline,
    mayOverwrite: ({ after: optionValue }) => isSelected && optionValue !== undefined,
  })
  return applyPatch(newConfig, { overrides })
}

/** Checks whether the user has changed the backing store, or another setting that tells presets apart. */
function hasEditedDefiningSettings(config: Config): boolean {
  const presetStore = readStoreId(generateStartingPointValues(config.start, config))
  if (presetStore !== readStoreId(config.overrides)) return true
  const userChanges = diffValues(getPresetBaseline(config), config.overrides)
  // The size and class of the volume claim do not count, because they carry over to any backing store.
  return userChanges.some(({ path }) => isDefiningSetting(path) && !isDataClaimSetting(path))
}

/**
 * Reverts the user's edits to the settings that the new values decide. Edits to the volume claim and to
 * shared lists stay.
 */
function revertConflictingEdits(config: Config, newValues: JsonObject): Config {
  const preparedConfig = adoptStoreAndAccess(config, newValues)
  const revertingChanges = diffValues(preparedConfig.overrides, getPresetBaseline(preparedConfig))
  const edits = revertingChanges
    .filter(
      ({ path }) =>
        !isDataClaimSetting(path) && !isListSharedWithSetUps(path) && isDecidedByNewValues(path, newValues),
    )
    .map(toSetOrUnsetEdit)
  return applyPatch(preparedConfig, { edits })
}

/** No access method has this ID, so switching to it turns all of them off. */
const noExternalAccessId = ''

/**
 * Switches to the backing store of the new values. If the new values expose the API in another way than the
 * config does, this also turns off the config's access method.
 */
function adoptStoreAndAccess(config: Config, newValues: JsonObject): Config {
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
