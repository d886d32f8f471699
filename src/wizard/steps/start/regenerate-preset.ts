import {
  applyPatch,
  applyEditToValues,
  type Catalog,
  diffValues,
  isSameJson,
  getAtPath,
  isStartingPointHeading,
  type JsonObject,
  minimiseOverrides,
  updateTodosForNewStart,
  quantityToNumber,
  type PathChange,
  readFileHeader,
  toSetOrUnsetEdit,
  setFileHeader,
  removeFileHeader,
  type ConfigPatch,
  type Config,
} from '../../../core/index.ts'
import { getDottedValue } from '../../form/conditions.ts'
import { mergeValuesThreeWay } from '../../set-ups/merge.ts'
import { readStoreId } from '../backing-store/stores.ts'
import { dataClaimPaths, withBackingStore } from '../backing-store/with-store.ts'
import { parseValuesOrEmpty } from './starting-point-diff.ts'
import { normaliseOldPresetValues } from './preset-values.ts'
import {
  buildStartingPointInput,
  type StartingPointSelection,
  generateStartingPointValues,
  generateStartingPointFile,
} from './write.ts'

// Generates a starting point again when its inputs change, and keeps the user's edits. A starting point,
// called a preset in this file, is a ready-made configuration such as "Highly available". Its generated file
// is stored in `config.start.text`, so the user's edits are the difference between that file and
// `config.overrides`.

const bytesPerGi = 2 ** 30

/** Matches the comment lines at the top of a file, such as `# Highly available\n`. */
const leadingCommentsPattern = /^(?:#.*\n)*/

/**
 * Applies a patch, and generates the preset again for the new name, chart, platform, backing store or
 * `selection` of preset and options. Values and list items that the user has changed or added stay.
 */
export function patchAndRegeneratePreset(
  config: Config,
  patch: ConfigPatch = {},
  selection: StartingPointSelection = config.start,
): Config {
  const baseline = getPresetBaseline(config)
  const userValues = extractUserValues(config, baseline)
  const isSamePreset = selection.presetId === config.start.presetId
  // The same preset keeps the user's backing store, whereas another preset brings its own.
  const userChoices = isSamePreset ? { userValues, store: readStoreId(config.overrides) } : { userValues }
  const patchedConfig = applyPatch(config, patch)
  const newPreset = generateStartingPointFile(selection, patchedConfig, userChoices)
  // In the merge, whatever differs from the base counts as an edit by the user, and stays.
  const mergeBase = isSamePreset ? completeBaseline(config, baseline, userValues) : baseline
  return applyPatch(patchedConfig, {
    overrides: mergeValuesThreeWay({
      current: config.overrides,
      base: mergeBase,
      incoming: newPreset.values,
    }),
    text: updateGeneratedComments(config, newPreset.text),
    start: {
      ...config.start,
      presetId: selection.presetId,
      presetOptions: selection.presetOptions,
      text: newPreset.text,
    },
  })
}

/**
 * Returns the values against which the user's edits are measured: those in the preset's file, with the
 * backing store that is currently selected.
 */
export function getPresetBaseline(config: Config): JsonObject {
  const fileValues = parseValuesOrEmpty(config.start.text)
  const hasPreset = config.start.presetId !== null
  if (!hasPreset) return fileValues
  return withBackingStore(fileValues, readStoreId(config.overrides), buildStartingPointInput(config))
}

/** Returns the settings that the user has added or changed. Removed settings are not included. */
export function extractUserValues(config: Config, baseline = getPresetBaseline(config)): JsonObject {
  const userChanges = diffValues(baseline, config.overrides)
  const changesWithValue = userChanges.filter(({ after }) => after !== undefined)
  return applyValueChanges({}, changesWithValue)
}

export function applyValueChanges(values: JsonObject, changes: readonly PathChange[]): JsonObject {
  return changes.map(toSetOrUnsetEdit).reduce(applyEditToValues, values)
}

/** Checks whether the values differ from those that the preset writes. */
export function isStartingPointEdited(config: Config, { defaults }: Catalog): boolean {
  const presetValues = generateStartingPointValues(config.start, config)
  const currentValues = normaliseOldPresetValues(config.overrides, buildStartingPointInput(config))
  return !isSameJson(minimiseOverrides(defaults, presetValues), minimiseOverrides(defaults, currentValues))
}

/**
 * Returns the size that the user has given the data volume, which every preset keeps, or null if the user has
 * set none.
 */
export function getCustomVolumeSizeGi(config: Config): number | null {
  const sizePath = `${dataClaimPaths[readStoreId(config.overrides)]}.size`
  const size = getDottedValue(config.overrides, sizePath)
  const presetSize = getDottedValue(getPresetBaseline(config), sizePath)
  if (size === presetSize) return null
  const bytes = quantityToNumber(size)
  return bytes === null ? null : Math.round(bytes / bytesPerGi)
}

/**
 * Returns the text of the user's values file after the preset has changed. An unedited file is replaced. In
 * an edited file, only the generated first lines and the TODO comments change.
 */
export function updateGeneratedComments(config: Config, newPresetText: string): string {
  const { text, start, invalidText } = config
  // While the editor holds invalid YAML, `text` is the last valid version. It must not change, because the
  // user's changes are found by comparing with it once the YAML is valid again.
  const hasInvalidYaml = invalidText !== null
  if (hasInvalidYaml) return text
  const header = readFileHeader(text)
  const body = removeFileHeader(text)
  const isUnedited = body === start.text
  const newBody = isUnedited ? newPresetText : replacePresetComments(body, start.text, newPresetText)
  return header ? setFileHeader(newBody, header) : newBody
}

/**
 * Adds the settings of a switched backing store to the baseline, and updates values that earlier releases of
 * the wizard wrote. Otherwise both would count as the user's edits, and would never be generated again.
 */
function completeBaseline(config: Config, baseline: JsonObject, userValues: JsonObject): JsonObject {
  const storeAdditions = listStoreSettingsMissingFromBaseline(config, baseline, userValues)
  return normaliseOldPresetValues(
    applyValueChanges(baseline, storeAdditions),
    buildStartingPointInput(config),
  )
}

/**
 * If the user has switched the backing store on the page "All settings", the baseline lacks settings of that
 * store. This lists those that the user's file has with exactly the value that the preset would write.
 */
function listStoreSettingsMissingFromBaseline(
  config: Config,
  baseline: JsonObject,
  userValues: JsonObject,
): readonly PathChange[] {
  const store = readStoreId(config.overrides)
  const isStoreSwitched = store !== readStoreId(parseValuesOrEmpty(config.start.text))
  if (!isStoreSwitched) return []
  const presetValues = generateStartingPointValues(config.start, config, { userValues, store })
  return diffValues(baseline, presetValues).filter(({ path, before: baselineValue, after: presetValue }) => {
    const isMissingFromBaseline = baselineValue === undefined
    return isMissingFromBaseline && isSameJson(getAtPath(config.overrides, path), presetValue)
  })
}

function replacePresetComments(text: string, oldPresetText: string, newPresetText: string): string {
  const textWithNewHeading = replaceLeadingComments(text, oldPresetText, newPresetText)
  return updateTodosForNewStart(textWithNewHeading, oldPresetText, newPresetText)
}

/** Replaces the comments that the old preset put at the top of `text` by those of the new preset. */
function replaceLeadingComments(text: string, oldPresetText: string, newPresetText: string): string {
  const oldComments = getLeadingComments(oldPresetText)
  const startsWithOldComments = oldComments !== '' && text.startsWith(oldComments)
  if (startsWithOldComments) return getLeadingComments(newPresetText) + text.slice(oldComments.length)
  // A file from an old link may start with a title that the preset no longer has. Only that line is replaced.
  const [oldFirstLine = ''] = text.split('\n', 1)
  const [newFirstLine = ''] = newPresetText.split('\n', 1)
  const areBothHeadings = isStartingPointHeading(oldFirstLine) && isStartingPointHeading(newFirstLine)
  return areBothHeadings ? newFirstLine + text.slice(oldFirstLine.length) : text
}

function getLeadingComments(text: string): string {
  return leadingCommentsPattern.exec(text)?.[0] ?? ''
}
