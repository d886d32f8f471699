import {
  applyPatch,
  diffValues,
  dumpYamlFragment,
  type JsonObject,
  type Path,
  emptyStartingPoint,
  type Config,
} from '../../../core/index.ts'
import { isListSharedWithSetUps, mergeValuesThreeWay } from '../../set-ups/merge.ts'
import { readStoreId } from '../backing-store/stores.ts'
import { withoutDeadMemberValues } from '../high-availability/dead-member-values.ts'
import { allPresetOptions } from './presets.ts'
import {
  adoptStoreAndApiExposure,
  extractCompatibleUserValues,
  revertConflictingEdits,
} from './conflicting-edits.ts'
import { isDefiningSetting, isPodPolicySetting } from './decided-settings.ts'
import { isDataClaimSetting } from '../backing-store/with-store.ts'
import {
  getPresetBaseline,
  mergePresetChange,
  patchAndRegeneratePreset,
  updateTextForNewPreset,
} from './regenerate-preset.ts'
import { parseValuesOrEmpty } from './starting-point-diff.ts'
import { generateStartingPointValues } from './write.ts'

// Switches the config to another preset, to a team's values, or to other options of the preset. A preset is a
// ready-made configuration such as "Highly available". It is stored in `config.start`.
//
// - `config.start.text` is the file that was last generated for the preset. Its values are the "baseline".
//   Wherever the overrides differ from the baseline, the user has made an edit.
// - `config.start.isGiven` is true if the wizard gave the user this preset as the default of a first visit.
// - To "regenerate" is to generate the values of a preset again, and to keep the user's edits on top of them.
// - A "shared list" has items from set-ups beside the user's own items, such as the flags of the API server.
//   It is merged item by item, and never replaced as a whole.

/** The preset is regenerated without any other change to the config, such as a new name or platform. */
const emptyPatch = {}

/**
 * Adds new values to the overrides. If both have a value for a setting, the new value wins only if
 * `mayOverwritePath` returns true for that setting.
 */
function addValues(
  overrides: JsonObject,
  newValues: JsonObject,
  mayOverwritePath: (path: Path) => boolean,
): JsonObject {
  // The merge applies the difference between `base` and `incoming`. With an empty base, that is every new
  // value.
  return mergeValuesThreeWay({
    current: overrides,
    base: {},
    incoming: newValues,
    mayOverwrite: ({ path }) => mayOverwritePath(path),
  })
}

/**
 * Switches to a preset that the user has chosen. The preset wins over the user's edits. The selected options,
 * set-ups such as a proxy, and the size and class of the volume stay.
 */
export function withPreset(config: Config, presetId: string): Config {
  // The user has now chosen a preset, so `isGiven` is removed.
  const { isGiven: _isGiven, ...start } = config.start
  const presetValues = generateStartingPointValues({ presetId, presetOptions: [] }, config)
  // 1. Regenerating would keep all of the user's edits, so first revert those that conflict with the preset.
  //    This step leaves the shared lists alone.
  const preparedConfig = revertConflictingEdits({ ...config, start }, presetValues)
  // 2. Generate the new preset, with the remaining edits on top.
  const regeneratedConfig = patchAndRegeneratePreset(preparedConfig, emptyPatch, { ...start, presetId })
  // 3. Make the preset win in the shared lists too. For example, if the user has changed a flag of the API
  //    server that the preset sets, the flag gets the preset's value. Outside these lists, this step only
  //    adds values that are missing.
  const overrides = addValues(
    regeneratedConfig.overrides,
    withoutDeadMemberValues(presetValues),
    isListSharedWithSetUps,
  )
  return applyPatch(regeneratedConfig, { overrides })
}

/**
 * Replaces the default preset of a first visit by another preset. The user's settings stay, with two
 * exceptions in which the new preset may differ: the backing store, and the way to expose the API server,
 * such as an Ingress.
 */
export function replaceUntouchedDefaultPreset(config: Config, presetId: string): Config {
  const { start } = config
  const isDefaultPreset = start.isGiven
  if (!isDefaultPreset || start.presetId === presetId) return config
  // Typing in the editor changes `config.text`.
  const hasTypedInFile = config.text !== start.text
  if (hasTypedInFile) return config
  // Edits in the form change only the overrides, so they are checked separately.
  if (hasEditedDefiningSettings(config)) return config

  const newSelection = { presetId, presetOptions: start.presetOptions }
  const presetValues = generateStartingPointValues(newSelection, config)
  const preparedConfig = adoptStoreAndApiExposure(config, presetValues)
  return patchAndRegeneratePreset(preparedConfig, emptyPatch, newSelection)
}

/**
 * Checks whether the user has changed a setting that tells presets apart, such as the backing store or the
 * number of replicas.
 */
function hasEditedDefiningSettings(config: Config): boolean {
  const presetStore = readStoreId(generateStartingPointValues(config.start, config))
  if (presetStore !== readStoreId(config.overrides)) return true
  const userChanges = diffValues(getPresetBaseline(config), config.overrides)
  // The size and class of the volume claim and the policies of the host carry over to any backing store.
  return userChanges.some(
    ({ path }) => isDefiningSetting(path) && !isDataClaimSetting(path) && !isPodPolicySetting(path),
  )
}

/** Starts from the values of a team. They then belong to the user, and are never generated again. */
export function withTeamValues(
  config: Config,
  { title, values: teamValues }: { readonly title: string; readonly values: JsonObject },
): Config {
  const teamFileText = `# ${title.replaceAll(/\s+/g, ' ')}\n${dumpYamlFragment(teamValues)}\n`
  const text = updateTextForNewPreset(config, teamFileText)
  // 1. Revert the edits that conflict with the team's values, such as another backing store.
  const preparedConfig = revertConflictingEdits(config, teamValues)
  // 2. Drop the values of the old preset, and keep only the user's own values.
  const userValues = extractCompatibleUserValues(preparedConfig, teamValues)
  // 3. Add the team's values, which overwrite any setting.
  const overrides = addValues(userValues, teamValues, () => true)
  return applyPatch(preparedConfig, { overrides, text, start: emptyStartingPoint })
}

/** Selects or clears an option of the preset. A selected option wins over the user's settings. */
export function withPresetOption(config: Config, optionId: string, isSelected: boolean): Config {
  const { presetId, presetOptions: oldOptionIds } = config.start
  const newOptionIds = allPresetOptions
    .map(({ id }) => id)
    .filter((id) => (id === optionId ? isSelected : oldOptionIds.includes(id)))
  const regeneratedConfig = patchAndRegeneratePreset(config, emptyPatch, {
    presetId,
    presetOptions: newOptionIds,
  })

  // Regenerating has kept the user's edits, even to the settings of the option. So we apply the option's
  // changes once more. They are the difference between the old and the new baseline.
  const oldBaseline = getPresetBaseline(config)
  const newBaseline = parseValuesOrEmpty(regeneratedConfig.start.text)
  const overrides = mergePresetChange({
    current: regeneratedConfig.overrides,
    base: oldBaseline,
    incoming: newBaseline,
    // A selected option may replace a value of the user, but may not remove one.
    mayOverwrite: ({ after: optionValue }) => isSelected && optionValue !== undefined,
  })
  return applyPatch(regeneratedConfig, { overrides })
}
