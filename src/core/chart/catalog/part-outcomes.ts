import { isObject, type Json, type JsonObject, type Path, type PathValue } from '../../text/json.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { isSameJson, getAtPath, isPathPrefix } from '../../text/values/tree.ts'
import type { Catalog } from './catalog.ts'
import { supportsSetting } from './fields.ts'
import type { MovedSettingPart } from './moved-setting-parts.ts'
import type { MovedSetting } from './moved-settings.ts'

// Decides what becomes of one setting that a newer chart no longer accepts. The setting may be a section,
// whose parts fare differently. For example, the part `timeZone` of `sleepMode` moves to
// `sleep.auto.timezone`, while another part may have no equivalent.

/** A setting in the overrides that must be migrated. */
export interface OutdatedSetting {
  /** The entry for this setting in the table of moved settings. */
  readonly entry: MovedSetting
  readonly oldValue: Json
  /** For each known part of the setting, the table says whether to move it to a new path or to discard it. */
  readonly partInstructions: readonly MovedSettingPart[]
}

interface MigratedParts {
  /** The old paths of the parts that have a new place, or that the newer chart does not need. */
  readonly migratedPaths: Path[]
  /** The values of the parts that have a new place, each with its new path. */
  readonly newSettings: PathValue[]
}

interface PartOutcomes extends MigratedParts {
  /** The old paths of the parts that cannot be migrated, and that the user therefore loses. */
  readonly droppedPaths: readonly Path[]
  /** The old paths of the parts that cannot be migrated, but have no effect anyway. */
  readonly ineffectivePaths: readonly Path[]
}

/**
 * Sorts the parts of a setting into migrated, dropped and ineffective ones.
 * @param pathsMigratedEarlier the old paths that the migration has already moved or dropped
 */
export function decidePartOutcomes(
  setting: OutdatedSetting,
  overrides: JsonObject,
  catalog: Catalog,
  pathsMigratedEarlier: readonly Path[],
): PartOutcomes {
  const { entry, oldValue } = setting
  const { migratedPaths, newSettings } = migrateParts(setting, overrides, catalog)

  // The earlier paths are no longer in the overrides, but they decide how we name what is left. Suppose that
  // `a.x` has moved earlier, and that `a` now has only `y`. To call `a` dropped would suggest that `a.x` is
  // lost too, so we name `a.y`.
  const handledPaths = [...migratedPaths, ...pathsMigratedEarlier]
  const droppedPaths: Path[] = []
  const ineffectivePaths: Path[] = []
  for (const path of listUnhandledPaths(oldValue, entry.oldPath, handledPaths)) {
    const value = getAtPath(overrides, path) ?? null
    if (wouldRemovalMatter(entry, value)) droppedPaths.push(path)
    else ineffectivePaths.push(path)
  }
  return { migratedPaths, newSettings, droppedPaths, ineffectivePaths }
}

/** Finds the new path and value of each part that the user has set. */
function migrateParts(
  { entry, partInstructions }: OutdatedSetting,
  overrides: JsonObject,
  catalog: Catalog,
): MigratedParts {
  const migratedPaths: Path[] = []
  const newSettings: PathValue[] = []
  for (const instruction of partInstructions) {
    const partPath = [...entry.oldPath, ...instruction.subpath]
    const partValue = getAtPath(overrides, partPath)
    if (partValue === undefined || partValue === null) continue
    const isUnneededInNewerChart = instruction.action === 'discard'
    if (isUnneededInNewerChart) {
      migratedPaths.push(partPath)
      continue
    }
    // A value that must be converted moves in one piece. Any other value moves key by key, so that a key
    // which the chart rejects does not hold back the other keys.
    const pieces = instruction.convert
      ? keepInOnePiece(instruction.convert(partValue, catalog))
      : splitKeyByKey(partValue)
    for (const { path: pathInPart, value } of pieces) {
      const newSetting = { path: [...instruction.newPath, ...pathInPart], value }
      if (!supportsSetting(catalog, newSetting.path)) continue
      if (isPathTakenByOtherValue(overrides, newSetting, entry.oldPath)) continue
      migratedPaths.push([...partPath, ...pathInPart])
      newSettings.push(newSetting)
    }
  }
  return { migratedPaths, newSettings }
}

function keepInOnePiece(convertedValue: Json | undefined): readonly PathValue[] {
  const hasConversionFailed = convertedValue === undefined
  return hasConversionFailed ? [] : [{ path: [], value: convertedValue }]
}

/** Splits a value into pieces: `{a: {b: 1}, c: 2}` gives 1 with the path `a.b`, and 2 with the path `c`. */
function splitKeyByKey(value: Json, path: Path = []): readonly PathValue[] {
  const hasChildren = isObject(value) && Object.keys(value).length > 0
  if (!hasChildren) return [{ path, value }]
  return Object.entries(value).flatMap(([key, child]) => splitKeyByKey(child, [...path, key]))
}

/** Checks whether the user has already set a different value at the path of a new setting. */
function isPathTakenByOtherValue(overrides: JsonObject, newSetting: PathValue, oldPath: Path): boolean {
  // A setting that only changes its type replaces itself.
  if (isSameJson(newSetting.path, oldPath)) return false
  const existingValue = getAtPath(overrides, newSetting.path)
  return existingValue !== undefined && !isSameJson(existingValue, newSetting.value)
}

/**
 * Lists the largest sections of a value that contain none of the handled paths. For
 * `{a: {x: 1, y: 2}, b: {z: 3}}` with `a.x` handled, these are `a.y` and `b`.
 */
function listUnhandledPaths(value: Json, valuePath: Path, handledPaths: readonly Path[]): readonly Path[] {
  const handledPathsInValue = handledPaths.filter((path) => isPathPrefix(valuePath, path))
  if (handledPathsInValue.length === 0) return [valuePath]
  const isWholeValueHandled = handledPathsInValue.some((path) => path.length === valuePath.length)
  if (isWholeValueHandled || !isObject(value)) return []
  const handledPathsByChildKey = groupItems(handledPathsInValue, (path) => path[valuePath.length] ?? '')
  return Object.entries(value).flatMap(([key, child]) =>
    listUnhandledPaths(child, [...valuePath, key], handledPathsByChildKey.get(key) ?? []),
  )
}

function wouldRemovalMatter({ isAlwaysOn }: MovedSetting, value: Json): boolean {
  if (!isAlwaysOn) return !isSwitchedOff(value)
  // Newer charts always have this feature on, so only a user who switched it off loses something.
  const switchValue = getAtPath(value, ['enabled']) ?? value
  return switchValue === false
}

/** Checks whether a value is false or empty, or is a section in which `enabled` or everything else is off. */
function isSwitchedOff(value: Json): boolean {
  if (!isObject(value)) return value === false || value === null || value === '' || isSameJson(value, [])
  return value['enabled'] === false || Object.values(value).every(isSwitchedOff)
}
