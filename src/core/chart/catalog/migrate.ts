import type { Edit } from '../../config.ts'
import { isAtLeast } from '../../text/formats/minor.ts'
import { isObject, type Json, type JsonObject, type Path, type PathValue } from '../../text/json.ts'
import {
  isSameJson,
  getAtPath,
  isPathPrefix,
  splitDottedPath,
  setAtPath,
  unsetAtPath,
} from '../../text/values/tree.ts'
import { groupItems } from '../../text/values/group-by.ts'
import type { Catalog } from './catalog.ts'
import { findChartSetting, supportsSetting } from './fields.ts'
import { type MovedSetting, movedSettings, type MovedSettingPart } from './moved-settings.ts'
import { getReleasedMinor } from './other-versions.ts'

// Migrates the user's overrides to a newer chart version, following the table `movedSettings`. A setting is
// "moved" if the newer chart has an equivalent, and "dropped" if it has none. A section can move in "parts",
// key by key: `timeZone` of `sleepMode` becomes `sleep.auto.timezone`.

/**
 * The edits that rewrite one setting of an older chart for a newer one. They do not remove the parts that
 * have no equivalent.
 */
export interface SettingMove {
  readonly from: Path
  /** The new paths. Empty if the setting was switched off or had no effect, so nothing is lost. */
  readonly to: readonly Path[]
  readonly edits: readonly Edit[]
}

/** The user's settings for a newer chart, and what happened to them. */
export interface Migration {
  /** The overrides with the moves applied and the dropped settings removed. */
  readonly values: JsonObject
  /** The moves in the order in which they apply. They lose nothing. */
  readonly moves: readonly SettingMove[]
  /** The old paths of settings that were in effect and have no place in this chart. */
  readonly dropped: readonly Path[]
}

/**
 * Migrates the user's settings from any older chart to this one. A value that is already at the new path
 * wins. Typos and settings of later charts stay, so that the chart rejects them.
 *
 * The result is the same through any intermediate version, except for settings that one version rejects and
 * the next accepts again (volume snapshots in 0.36).
 */
export function migrateValues(overrides: JsonObject, catalog: Catalog): Migration {
  let values = overrides
  const moves: SettingMove[] = []
  const dropped: Path[] = []
  for (const setting of movedSettings) {
    const { from } = setting
    const value = getAtPath(values, from)
    if (value === undefined || !isOutdated(setting, value, catalog)) continue

    // Find the new place of each part.
    const parts = value === null ? [] : (setting.parts?.(value, overrides) ?? listUnchangedParts(setting))
    const { handledPaths, newValues } = relocateParts(parts, from, values, catalog)

    // What has no new place is lost, unless it had no effect anyway.
    const earlierPaths = [...moves.map((move) => move.from), ...dropped]
    const unhandledPaths = findUnhandledPaths(value, from, [...handledPaths, ...earlierPaths])
    const lostPaths = unhandledPaths.filter((path) => isInEffect(setting, getAtPath(values, path) ?? null))
    const losesNothing = ![...lostPaths, ...dropped].some((path) => isPathPrefix(from, path))

    // Record the move. Its edits leave the lost parts alone.
    const pathsToRemove = losesNothing
      ? [from]
      : [...handledPaths, ...unhandledPaths.filter((path) => !lostPaths.includes(path))]
    const edits: readonly Edit[] = [
      ...pathsToRemove.map((path) => ({ op: 'unset' as const, path })),
      ...newValues
        .filter(({ path }) => isPathPrefix(from, path) || getAtPath(values, path) === undefined)
        .map((leaf) => ({ op: 'set' as const, ...leaf })),
    ]
    const to = setting.to.filter((section) => newValues.some(({ path }) => isPathPrefix(section, path)))
    if (pathsToRemove.length > 0) moves.push({ from, to, edits })
    dropped.push(...lostPaths)

    // Later entries of the table see the values without the old setting.
    values = edits.reduce(
      (result, edit) => (edit.op === 'set' ? setAtPath(result, edit.path, edit.value) : result),
      unsetAtPath(values, from),
    )
  }
  return { values, moves, dropped }
}

/**
 * Checks whether the value is written for an older chart, and this entry of the table leads to its successor
 * in the given chart.
 */
function isOutdated(setting: MovedSetting, value: Json, catalog: Catalog): boolean {
  const { from, removedInMinor, oldType } = setting
  const minor = getReleasedMinor(catalog)
  if (minor !== undefined && !isAtLeast(minor, `0.${removedInMinor}`)) return false
  if (oldType) {
    // The setting kept its path and changed only its type.
    const hasOldType = oldType === 'object' ? isObject(value) : typeof value === 'string'
    return hasOldType && (findChartSetting(catalog, from)?.type ?? oldType) !== oldType
  }
  // A setting that moved twice has an entry for each successor. The first that this chart has is used.
  const entries = movedSettings.filter((other) => isSameJson(other.from, from))
  const bestEntry = entries.find(({ to }) => to.some((path) => supportsSetting(catalog, path))) ?? entries[0]
  return bestEntry === setting && !supportsSetting(catalog, from)
}

/** Describes a setting that moves as a whole. The empty key stands for the setting itself. */
const listUnchangedParts = ({ to }: MovedSetting): readonly MovedSettingPart[] =>
  to.map((path) => ['', path.join('.')])

const listLeaves = (value: Json, path: Path = []): readonly PathValue[] =>
  isObject(value) && Object.keys(value).length > 0
    ? Object.entries(value).flatMap(([key, child]) => listLeaves(child, [...path, key]))
    : [{ path, value }]

/**
 * Converts the parts of a setting and finds their new paths. Skips a part if the chart lacks its new path, or
 * the user has set another value there.
 */
function relocateParts(parts: readonly MovedSettingPart[], from: Path, values: JsonObject, catalog: Catalog) {
  const handledPaths: Path[] = []
  const newValues: PathValue[] = []
  for (const [key, to, convert] of parts) {
    const oldPath = key === '' ? from : [...from, ...splitDottedPath(key)]
    const oldValue = getAtPath(values, oldPath)
    if (oldValue === undefined || oldValue === null) continue
    const isDiscarded = to === ''
    if (isDiscarded) handledPaths.push(oldPath)
    const newValue = convert ? convert(oldValue, catalog) : oldValue
    if (isDiscarded || newValue === undefined) continue
    // A converted value moves as a whole, any other one key by key.
    for (const leaf of convert ? [{ path: [], value: newValue }] : listLeaves(newValue)) {
      const path = [...splitDottedPath(to), ...leaf.path]
      const existingValue = isSameJson(path, from) ? undefined : getAtPath(values, path)
      const hasConflict = existingValue !== undefined && !isSameJson(existingValue, leaf.value)
      if (!supportsSetting(catalog, path) || hasConflict) continue
      handledPaths.push([...oldPath, ...leaf.path])
      newValues.push({ path, value: leaf.value })
    }
  }
  return { handledPaths, newValues }
}

/** Finds the largest sections of a value that contain none of the handled paths. */
function findUnhandledPaths(value: Json, valuePath: Path, handledPaths: readonly Path[]): readonly Path[] {
  const handledBelow = handledPaths.filter((path) => isPathPrefix(valuePath, path))
  if (handledBelow.length === 0) return [valuePath]
  if (!isObject(value) || handledBelow.some((path) => path.length === valuePath.length)) return []
  const byKey = groupItems(handledBelow, (path) => path[valuePath.length] ?? '')
  return Object.entries(value).flatMap(([key, child]) =>
    findUnhandledPaths(child, [...valuePath, key], byKey.get(key) ?? []),
  )
}

/**
 * Checks whether dropping a value would change anything. If newer charts always have the feature on, only
 * switching it off does.
 */
const isInEffect = ({ isAlwaysOn }: MovedSetting, value: Json): boolean =>
  isAlwaysOn ? (getAtPath(value, ['enabled']) ?? value) === false : !isOff(value)

/** Checks whether a section has no effect because its switch, or all of its switches, are off. */
function isOff(value: Json): boolean {
  if (!isObject(value)) return value === false || value === null || value === '' || isSameJson(value, [])
  return value['enabled'] === false || Object.values(value).every(isOff)
}
