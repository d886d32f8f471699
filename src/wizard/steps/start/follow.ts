import {
  apply,
  applyEditToValues,
  type Catalog,
  diffValues,
  isSameJson,
  dumpYamlFragment,
  getAtPath,
  isHeading,
  isPathPrefix,
  type JsonObject,
  minimiseOverrides,
  moveTodoComments,
  emptyStartingPoint,
  quantityToNumber,
  type Path,
  type PathChange,
  readFileHeader,
  toSetOrUnsetEdit,
  setFileHeader,
  removeFileHeader,
} from '../../../core/index.ts'
import { getDottedValue } from '../../form/conditions.ts'
import { isSharedList, mergeChanges } from '../../set-ups/merge.ts'
import { findAccessMethod } from '../access/methods.ts'
import { readStoreId } from '../backing-store/stores.ts'
import { availablePresetOptions } from './presets.ts'
import { dataClaimPaths, isClaimSetting, withBackingStore } from '../backing-store/with-store.ts'
import { parseStartValues } from './origin.ts'
import { normaliseOldPresetValues } from './preset-values.ts'
import { buildPresetInput, type StartChoice, buildStartingValues, writeStartingPoint } from './write.ts'
import type { ConfigPatch, Config } from '../../../core/config.ts'
import { buildAccessMethodEdits } from '../access/access-question.ts'

// Keeps the values in step with their starting point. A starting point, or preset, is a ready-made
// configuration such as "Highly available". Its generated file is stored in `config.start.text`, so the
// user's edits are the difference between that file and `config.overrides`. When the starting point is
// generated again, those edits are merged into the result.

/** Returns the values of the starting point, with the backing store that is currently selected. */
function getBaseValues(config: Config): JsonObject {
  const values = parseStartValues(config.start.text)
  return config.start.presetId === null
    ? values
    : withBackingStore(values, readStoreId(config.overrides), buildPresetInput(config))
}

/** Returns the settings that the user has added or changed. Removed ones are not included. */
const extractUserValues = (config: Config, baseValues = getBaseValues(config)): JsonObject =>
  diffValues(baseValues, config.overrides)
    .filter(({ after }) => after !== undefined)
    .map(toSetOrUnsetEdit)
    .reduce(applyEditToValues, {})

/** Checks whether the values differ from those that the starting point writes. */
export function isStartingPointEdited(config: Config, { defaults }: Catalog): boolean {
  const values = buildStartingValues(config.start, config)
  const currentValues = normaliseOldPresetValues(config.overrides, buildPresetInput(config))
  return !isSameJson(minimiseOverrides(defaults, values), minimiseOverrides(defaults, currentValues))
}

/**
 * Returns the size that the user has given the data volume, which every starting point keeps, or null if they
 * have set none.
 */
export function getCustomVolumeSizeGi(config: Config): number | null {
  const path = `${dataClaimPaths[readStoreId(config.overrides)]}.size`
  const size = getDottedValue(config.overrides, path)
  const bytes = size === getDottedValue(getBaseValues(config), path) ? null : quantityToNumber(size)
  const bytesPerGi = 2 ** 30
  return bytes === null ? null : Math.round(bytes / bytesPerGi)
}

/** Returns the comment lines at the top of a file. */
const getLeadingComments = (text: string): string => /^(?:#.*\n)*/.exec(text)?.[0] ?? ''

/**
 * Returns the text of the values file for a new starting point. If the user has edited the file, only its
 * generated first lines and its TODO comments change.
 */
function updateFileText({ text, start, invalidText }: Config, newStartText: string): string {
  // The user is typing, and their text will later be merged as a change of this one, so it must stay as it
  // is.
  if (invalidText !== null) return text
  const header = readFileHeader(text)
  const file = withNewStart(removeFileHeader(text), start, newStartText)
  return header ? setFileHeader(file, header) : file
}

/** Replaces the generated comments of the old starting point in `text` by those of the new one. */
function withNewStart(text: string, start: Config['start'], newStartText: string): string {
  if (text === start.text) return newStartText
  const oldComments = getLeadingComments(start.text)
  if (oldComments !== '' && text.startsWith(oldComments))
    return moveTodoComments(
      getLeadingComments(newStartText) + text.slice(oldComments.length),
      start.text,
      newStartText,
    )
  // The file of an old link has an earlier name of its starting point.
  const [firstLine = ''] = text.split('\n', 1)
  const [newHeading = ''] = newStartText.split('\n', 1)
  const isRenamed = isHeading(firstLine) && isHeading(newHeading)
  return moveTodoComments(
    isRenamed ? newHeading + text.slice(firstLine.length) : text,
    start.text,
    newStartText,
  )
}

/**
 * Applies a patch, and adapts the values to the new starting point, name, chart, platform or store. Values
 * and list items that the user has changed or added stay.
 */
export function regenerateStartingPoint(
  config: Config,
  patch: ConfigPatch = {},
  choice: StartChoice = config.start,
): Config {
  const baseValues = getBaseValues(config)
  // Generate the new starting point.
  const patchedConfig = apply(config, patch)
  // Another preset brings its own store.
  const store = choice.presetId === config.start.presetId ? readStoreId(config.overrides) : undefined
  const userChoices = { own: extractUserValues(config, baseValues), ...(store && { store }) }
  const { text, values } = writeStartingPoint(choice, patchedConfig, userChoices)
  const start = { ...config.start, presetId: choice.presetId, presetOptions: choice.presetOptions, text }

  // If the store was switched in "All settings", its settings are missing from the base values. Those that
  // equal what the starting point would write still count as generated, not as the user's.
  const isStoreSwitched = store && store !== readStoreId(parseStartValues(config.start.text))
  const currentPresetValues = isStoreSwitched
    ? buildStartingValues(config.start, config, userChoices)
    : baseValues
  const generatedValues = diffValues(baseValues, currentPresetValues)
    .filter(
      ({ path, before, after }) =>
        before === undefined && isSameJson(getAtPath(config.overrides, path), after),
    )
    .map(toSetOrUnsetEdit)
    .reduce(applyEditToValues, baseValues)
  const mergeBase = store ? normaliseOldPresetValues(generatedValues, buildPresetInput(config)) : baseValues

  // Apply the difference between the old and the new generated values to the user's values.
  return apply(patchedConfig, {
    overrides: mergeChanges({ current: config.overrides, base: mergeBase, incoming: values }),
    text: updateFileText(config, text),
    start,
  })
}

/**
 * The settings that tell the starting points apart. If a starting point does not write one of them, it wants
 * the chart default there.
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

/**
 * Checks whether a starting point with these values decides a setting. Extra settings for the store or the
 * nodes that it uses are left to the user.
 */
function isDecidedByPreset(values: JsonObject, path: Path): boolean {
  if (getAtPath(values, path) !== undefined) return true
  const section = definingSections.find((sectionPath) => isPathPrefix(sectionPath, path))
  if (!section) return false
  // A store is two levels down: `etcd.deploy`.
  const depth = section.length + (section.at(-1) === 'backingStore' ? 2 : 0)
  return getAtPath(values, path.slice(0, depth)) === undefined
}

/**
 * Switches to the backing store of a preset's values. If they have another access method, it also turns off
 * the current one.
 */
function withPresetStoreAndAccess(config: Config, values: JsonObject): Config {
  const overrides = withBackingStore(config.overrides, readStoreId(values), buildPresetInput(config))
  const currentMethod = findAccessMethod(overrides)
  const presetMethod = findAccessMethod(values)
  // An ID that no method has turns external access off.
  const edits =
    presetMethod && currentMethod !== presetMethod ? buildAccessMethodEdits({ effective: overrides }, '') : []
  return apply(config, { overrides, edits })
}

/**
 * Prepares a config for a preset's values, and reverts the user's edits to the settings that the preset
 * decides. Shared lists are left to `mergeChanges`.
 */
function withoutConflictingEdits(config: Config, values: JsonObject): Config {
  const preparedConfig = withPresetStoreAndAccess(config, values)
  const edits = diffValues(preparedConfig.overrides, getBaseValues(preparedConfig))
    .filter(({ path }) => !isClaimSetting(path) && !isSharedList(path) && isDecidedByPreset(values, path))
    .map(toSetOrUnsetEdit)
  return apply(preparedConfig, { edits })
}

/**
 * Starts from another preset, which wins over the user's settings. The options, the set-ups and the size and
 * class of the volume stay.
 */
export function withPreset(config: Config, presetId: string): Config {
  // The user has chosen this preset, so it loses `isGiven`, the mark of the default.
  const { isGiven: _, ...start } = config.start
  const values = buildStartingValues({ presetId, presetOptions: [] }, config)
  const newConfig = regenerateStartingPoint(
    withoutConflictingEdits({ ...config, start }, values),
    {},
    { ...start, presetId },
  )
  return apply(newConfig, {
    overrides: mergeChanges({
      current: newConfig.overrides,
      base: {},
      incoming: values,
      mayOverwrite: ({ path }) => isSharedList(path),
    }),
  })
}

/**
 * Replaces the default preset of a first visit (`start.isGiven`), and keeps every setting of the user.
 * Nothing changes if the user has chosen that preset, typed in the file, or changed a setting that tells
 * presets apart.
 */
export function withDefaultPreset(config: Config, presetId: string): Config {
  const { start, overrides, text } = config
  if (!start.isGiven || start.presetId === presetId || text !== start.text) return config
  const store = readStoreId(buildStartingValues(start, config))
  const hasDefiningEdits = diffValues(getBaseValues(config), overrides).some(
    ({ path }) => isDecidedByPreset({}, path) && !isClaimSetting(path),
  )
  if (hasDefiningEdits || store !== readStoreId(overrides)) return config
  const choice = { presetId, presetOptions: start.presetOptions }
  return regenerateStartingPoint(
    withPresetStoreAndAccess(config, buildStartingValues(choice, config)),
    {},
    choice,
  )
}

/** Starts from the values of a team, which then belong to the user: no later choice changes them. */
export function withTeamValues(
  config: Config,
  { title, values }: { readonly title: string; readonly values: JsonObject },
): Config {
  const text = updateFileText(config, `# ${title.replaceAll(/\s+/g, ' ')}\n${dumpYamlFragment(values)}\n`)
  const preparedConfig = withoutConflictingEdits(config, values)
  const remainingUserValues = diffValues({}, extractUserValues(preparedConfig))
    .filter(({ path }) => isSharedList(path) || !isDecidedByPreset(values, path))
    .map(toSetOrUnsetEdit)
    .reduce(applyEditToValues, {})
  return apply(preparedConfig, {
    overrides: mergeChanges({
      current: remainingUserValues,
      base: {},
      incoming: values,
      mayOverwrite: () => true,
    }),
    text,
    start: emptyStartingPoint,
  })
}

/** Selects or clears an option, which wins over the user's settings. */
export function withPresetOption(config: Config, option: string, isTicked: boolean): Config {
  const optionIds = availablePresetOptions
    .map(({ id }) => id)
    .filter((id) => (id === option ? isTicked : config.start.presetOptions.includes(id)))
  const newConfig = regenerateStartingPoint(
    config,
    {},
    { presetId: config.start.presetId, presetOptions: optionIds },
  )
  const mayOverwrite = ({ after }: PathChange): boolean => isTicked && after !== undefined
  return apply(newConfig, {
    overrides: mergeChanges({
      current: newConfig.overrides,
      base: getBaseValues(config),
      incoming: parseStartValues(newConfig.start.text),
      mayOverwrite,
    }),
  })
}
