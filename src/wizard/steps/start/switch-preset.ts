import {
  applyPatch,
  diffValues,
  dumpYamlFragment,
  getAtPath,
  isPathPrefix,
  type JsonObject,
  emptyStartingPoint,
  type Path,
  toSetOrUnsetEdit,
  type Config,
} from '../../../core/index.ts'
import { isListSharedWithSetUps, mergeValuesThreeWay } from '../../set-ups/merge.ts'
import { findAccessMethod } from '../access/methods.ts'
import { readStoreId } from '../backing-store/stores.ts'
import { availablePresetOptions } from './presets.ts'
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
// The "baseline" is the values that were last generated for the preset. Wherever the overrides differ from
// the baseline, the user has made an edit. To "regenerate" is to generate the values of a preset again, and
// to keep the user's edits on top of them.

/**
 * The sections of the values that tell presets apart. If a preset does not write one of these sections, it
 * wants the chart default there. A setting belongs to the first section that contains it.
 */
const definingSections = [
  'controlPlane.statefulSet.highAvailability.replicas',
  'controlPlane.statefulSet.persistence.volumeClaim.enabled',
  'controlPlane.statefulSet.persistence.dataVolume',
  'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.enabled',
  'controlPlane.backingStore',
  'controlPlane.standalone',
  'experimental.docker',
  'privateNodes',
].map((dottedPath) => dottedPath.split('.'))

/** The preset is regenerated without any other change to the config, such as a new name or platform. */
const emptyPatch = {}

/**
 * Switches to a preset that the user has chosen. The preset wins over the user's edits. The selected options,
 * set-ups such as a proxy, and the size and class of the volume stay.
 */
export function withPreset(config: Config, presetId: string): Config {
  // `isGiven` marks the default preset of a first visit. The user has now chosen a preset, so the mark is
  // dropped.
  const { isGiven: _wasDefaultPreset, ...start } = config.start
  const presetValues = generateStartingPointValues({ presetId, presetOptions: [] }, config)
  const preparedConfig = revertConflictingEdits({ ...config, start }, presetValues)
  const newConfig = patchAndRegeneratePreset(preparedConfig, emptyPatch, { ...start, presetId })
  // Regenerating keeps the user's edits, so values of the preset can still be missing.
  return applyPatch(newConfig, { overrides: addMissingValues(newConfig.overrides, presetValues) })
}

/**
 * Adds the values of the preset that the overrides lack. Existing overrides stay, except in a list that is
 * shared with set-ups, such as a list of flags. There, an item of the preset replaces a conflicting item.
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
  const hasTypedInFile = config.text !== start.text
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
 * that includes the size and class of the volume. Lists that are shared with set-ups stay, because they are
 * later merged item by item.
 */
function keepCompatibleUserValues(config: Config, teamValues: JsonObject): JsonObject {
  // The difference from `{}` has one entry for each setting.
  const userSettings = diffValues({}, extractUserValues(config))
  const keptSettings = userSettings.filter(
    ({ path }) => isListSharedWithSetUps(path) || !isDecidedByPreset(teamValues, path),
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
  return userChanges.some(({ path }) => findDefiningSection(path) !== undefined && !isDataClaimSetting(path))
}

/**
 * Reverts the user's edits to the settings that the new preset decides. Edits to the volume claim stay. Lists
 * that are shared with set-ups stay too, because they are later merged item by item.
 */
function revertConflictingEdits(config: Config, presetValues: JsonObject): Config {
  const preparedConfig = adoptStoreAndAccess(config, presetValues)
  const revertingChanges = diffValues(preparedConfig.overrides, getPresetBaseline(preparedConfig))
  const edits = revertingChanges
    .filter(
      ({ path }) =>
        !isDataClaimSetting(path) && !isListSharedWithSetUps(path) && isDecidedByPreset(presetValues, path),
    )
    .map(toSetOrUnsetEdit)
  return applyPatch(preparedConfig, { edits })
}

/** No access method has this ID, so switching to it turns all of them off. */
const noExternalAccessId = ''

/**
 * Switches to the preset's backing store. If the preset exposes the API in another way than the config does,
 * this also turns off the config's access method.
 */
function adoptStoreAndAccess(config: Config, presetValues: JsonObject): Config {
  const overrides = withBackingStore(
    config.overrides,
    readStoreId(presetValues),
    buildStartingPointInput(config),
  )
  const presetMethod = findAccessMethod(presetValues)
  const hasOtherMethod = presetMethod && presetMethod !== findAccessMethod(overrides)
  // The effective values are not computed here, so the overrides stand in for them.
  const view = { effectiveValues: overrides }
  const edits = hasOtherMethod ? buildAccessMethodEdits(view, noExternalAccessId) : []
  return applyPatch(config, { overrides, edits })
}

/**
 * Checks whether a preset decides a setting, either by writing it or by leaving out its whole defining
 * section. For example, a preset without `privateNodes` decides every setting below that key, while a preset
 * with `privateNodes` leaves further settings there to the user.
 */
function isDecidedByPreset(presetValues: JsonObject, path: Path): boolean {
  const isWrittenByPreset = getAtPath(presetValues, path) !== undefined
  if (isWrittenByPreset) return true
  const section = findDefiningSection(path)
  if (!section) return false
  // Each backing store counts as a section of its own, such as `backingStore.etcd.deploy` or
  // `backingStore.database.external`. These sections lie two levels below `backingStore`.
  const isStoreSetting = section.at(-1) === 'backingStore'
  const sectionDepth = isStoreSetting ? section.length + 2 : section.length
  const sectionPath = path.slice(0, sectionDepth)
  const isSectionLeftOut = getAtPath(presetValues, sectionPath) === undefined
  return isSectionLeftOut
}

function findDefiningSection(path: Path): Path | undefined {
  return definingSections.find((section) => isPathPrefix(section, path))
}
