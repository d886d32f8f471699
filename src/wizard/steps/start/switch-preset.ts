import {
  apply,
  diffValues,
  dumpYamlFragment,
  getAtPath,
  isPathPrefix,
  type JsonObject,
  emptyStartingPoint,
  type Path,
  toSetOrUnsetEdit,
} from '../../../core/index.ts'
import { isSharedList, mergeChanges } from '../../set-ups/merge.ts'
import { findAccessMethod } from '../access/methods.ts'
import { readStoreId } from '../backing-store/stores.ts'
import { availablePresetOptions } from './presets.ts'
import { isClaimSetting, withBackingStore } from '../backing-store/with-store.ts'
import {
  applyValueChanges,
  extractUserValues,
  getPresetBaseline,
  regenerateStartingPoint,
  updateGeneratedComments,
} from './follow.ts'
import { parseStartValues } from './origin.ts'
import { buildPresetInput, buildStartingValues } from './write.ts'
import type { Config } from '../../../core/config.ts'
import { buildAccessMethodEdits } from '../access/access-question.ts'

// Switches the config to another preset (a ready-made configuration such as "Highly available", stored in
// `config.start`), to a team's values, or to other options of the preset. It decides which of the user's
// edits survive the switch.

/**
 * The sections of the values that tell presets apart. If a preset does not write one of these sections, it
 * wants the chart default there.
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

/** Below `backingStore`, two keys name a store, as in `etcd.deploy`. */
const storeKeyCount = 2

const noExternalAccessId = ''

/**
 * Switches to a preset that the user has chosen, which wins over the user's settings. The options, features
 * such as a proxy, and the size and class of the volume stay.
 */
export function withPreset(config: Config, presetId: string): Config {
  const { isGiven: _wasDefaultPreset, ...start } = config.start
  const presetValues = buildStartingValues({ presetId, presetOptions: [] }, config)
  const preparedConfig = revertConflictingEdits({ ...config, start }, presetValues)
  const newConfig = regenerateStartingPoint(preparedConfig, {}, { ...start, presetId })
  // Add what is still missing from the preset. In lists that also hold the user's items, the preset's items
  // win.
  const overrides = mergeChanges({
    current: newConfig.overrides,
    base: {},
    incoming: presetValues,
    mayOverwrite: ({ path }) => isSharedList(path),
  })
  return apply(newConfig, { overrides })
}

/**
 * Replaces the default preset of a first visit, and keeps every setting of the user. Nothing changes if the
 * user has chosen the current preset, typed in the file, or changed a setting that tells presets apart.
 */
export function withDefaultPreset(config: Config, presetId: string): Config {
  const { start } = config
  const isDefaultPreset = start.isGiven
  const hasTypedInFile = config.text !== start.text
  if (!isDefaultPreset || start.presetId === presetId || hasTypedInFile) return config
  if (hasEditedDefiningSettings(config)) return config
  const newSelection = { presetId, presetOptions: start.presetOptions }
  const preparedConfig = adoptStoreAndAccess(config, buildStartingValues(newSelection, config))
  return regenerateStartingPoint(preparedConfig, {}, newSelection)
}

/** Starts from the values of a team. They then belong to the user, and are never generated again. */
export function withTeamValues(
  config: Config,
  { title, values: teamValues }: { readonly title: string; readonly values: JsonObject },
): Config {
  const teamFileText = `# ${title.replaceAll(/\s+/g, ' ')}\n${dumpYamlFragment(teamValues)}\n`
  const text = updateGeneratedComments(config, teamFileText)
  const preparedConfig = revertConflictingEdits(config, teamValues)
  const userSettings = diffValues({}, extractUserValues(preparedConfig))
  const keptSettings = userSettings.filter(
    ({ path }) => isSharedList(path) || !isDecidedByPreset(teamValues, path),
  )
  const overrides = mergeChanges({
    current: applyValueChanges({}, keptSettings),
    base: {},
    incoming: teamValues,
    mayOverwrite: () => true,
  })
  return apply(preparedConfig, { overrides, text, start: emptyStartingPoint })
}

/** Selects or clears an option of the preset. A selected option wins over the user's settings. */
export function withPresetOption(config: Config, optionId: string, isSelected: boolean): Config {
  const { presetId, presetOptions: oldOptionIds } = config.start
  const newOptionIds = availablePresetOptions
    .map(({ id }) => id)
    .filter((id) => (id === optionId ? isSelected : oldOptionIds.includes(id)))
  const newConfig = regenerateStartingPoint(config, {}, { presetId, presetOptions: newOptionIds })
  // Regenerating has kept the user's values in every conflict. This second merge lets the option overwrite
  // them.
  const overrides = mergeChanges({
    current: newConfig.overrides,
    base: getPresetBaseline(config),
    incoming: parseStartValues(newConfig.start.text),
    mayOverwrite: ({ after: optionValue }) => isSelected && optionValue !== undefined,
  })
  return apply(newConfig, { overrides })
}

/** Checks whether the user has changed the backing store, or another setting that tells presets apart. */
function hasEditedDefiningSettings(config: Config): boolean {
  const presetStore = readStoreId(buildStartingValues(config.start, config))
  if (presetStore !== readStoreId(config.overrides)) return true
  const userChanges = diffValues(getPresetBaseline(config), config.overrides)
  return userChanges.some(({ path }) => findDefiningSection(path) !== undefined && !isClaimSetting(path))
}

/**
 * Reverts the user's edits to the settings that the new preset decides. Edits to the volume claim stay, and
 * so do lists that are later merged item by item.
 */
function revertConflictingEdits(config: Config, presetValues: JsonObject): Config {
  const preparedConfig = adoptStoreAndAccess(config, presetValues)
  const revertingChanges = diffValues(preparedConfig.overrides, getPresetBaseline(preparedConfig))
  const edits = revertingChanges
    .filter(
      ({ path }) => !isClaimSetting(path) && !isSharedList(path) && isDecidedByPreset(presetValues, path),
    )
    .map(toSetOrUnsetEdit)
  return apply(preparedConfig, { edits })
}

/**
 * Switches to the preset's backing store. If the preset exposes the API in another way than the config does,
 * this also turns off the config's access method.
 */
function adoptStoreAndAccess(config: Config, presetValues: JsonObject): Config {
  const overrides = withBackingStore(config.overrides, readStoreId(presetValues), buildPresetInput(config))
  const presetMethod = findAccessMethod(presetValues)
  const hasOtherMethod = presetMethod && presetMethod !== findAccessMethod(overrides)
  const edits = hasOtherMethod ? buildAccessMethodEdits({ effective: overrides }, noExternalAccessId) : []
  return apply(config, { overrides, edits })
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
  // Each backing store counts as a section of its own.
  const isStoreSetting = section.at(-1) === 'backingStore'
  const sectionPath = path.slice(0, isStoreSetting ? section.length + storeKeyCount : section.length)
  const isSectionLeftOut = getAtPath(presetValues, sectionPath) === undefined
  return isSectionLeftOut
}

function findDefiningSection(path: Path): Path | undefined {
  return definingSections.find((section) => isPathPrefix(section, path))
}
