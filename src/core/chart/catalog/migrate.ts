import type { Edit } from '../../config.ts'
import { isMinorAtLeast } from '../../text/formats/minor.ts'
import { isObject, type Json, type JsonObject, type Path, type PathValue } from '../../text/json.ts'
import { isSameJson, getAtPath, isPathPrefix, setAtPath, unsetAtPath } from '../../text/values/tree.ts'
import { groupItems } from '../../text/values/group-by.ts'
import type { Catalog } from './catalog.ts'
import { findChartSetting, supportsSetting } from './fields.ts'
import type { MovedSettingPart } from './moved-setting-parts.ts'
import { type MovedSetting, movedSettings } from './moved-settings.ts'
import { getBuiltInChartMinor } from './other-versions.ts'

// Migrates the user's overrides to a newer chart version, following the entries of the table `movedSettings`.
// An entry has the old path of a setting, and its "successors": the paths that replace the old path. A
// section can move in parts: `timeZone` of `sleepMode` becomes `sleep.auto.timezone`.
//
// Each part of an outdated setting ends in one of three ways:
// - "migrated": it gets a new place, or the table says that the newer chart does not need it.
// - "ineffective": it cannot be migrated, but removing it changes nothing.
// - "dropped": it cannot be migrated, and the user loses it.
//
// A migration has two results, for two purposes:
// - `values` are overrides that the newer chart accepts. The dropped parts are removed from them.
// - `moves` are edits for the user's own file. They must not lose anything, so they leave the dropped parts
//   in the file.

/**
 * The edits that rewrite one setting of an older chart for a newer one. They leave its dropped parts alone.
 */
export interface SettingMove {
  readonly oldPath: Path
  /** This is empty if the setting is only removed, because it was switched off or had no effect. */
  readonly newPaths: readonly Path[]
  readonly edits: readonly Edit[]
}

/** The user's settings for a newer chart, and what happened to them. */
export interface Migration {
  /** The overrides with the moves applied and the dropped parts removed. */
  readonly values: JsonObject
  /** The moves in the order in which they apply. They lose nothing. */
  readonly moves: readonly SettingMove[]
  /** The old paths of the dropped parts. */
  readonly droppedPaths: readonly Path[]
}

/** A setting in the overrides that must be migrated. */
interface OutdatedSetting {
  readonly entry: MovedSetting
  readonly oldValue: Json
  /** For each known part of the setting, the table says whether to move it to a new path or to discard it. */
  readonly partInstructions: readonly MovedSettingPart[]
}

/** What can be carried over from an outdated setting. */
interface MigratedParts {
  /** The old paths of the parts that have a new place, or that the newer chart does not need. */
  readonly oldPaths: Path[]
  /** The "leaves" to set: single values, each with its new path. */
  readonly newLeaves: PathValue[]
}

/** The old paths of the parts that cannot be carried over. */
interface UnmigratedParts {
  readonly droppedPaths: Path[]
  /** These parts have no effect anyway, so removing them loses nothing. */
  readonly ineffectivePaths: Path[]
}

/**
 * Migrates the user's settings from any older chart to this one. A value that is already at the new path
 * wins. Typos and settings of later charts stay, so that the chart rejects them.
 *
 * Migrating in several steps gives the same result as migrating at once. The exceptions are settings that one
 * version rejects and the next accepts again (volume snapshots in 0.36).
 */
export function migrateValues(originalOverrides: JsonObject, catalog: Catalog): Migration {
  let migration: Migration = { values: originalOverrides, moves: [], droppedPaths: [] }
  for (const entry of movedSettings) {
    const oldValue = getAtPath(migration.values, entry.oldPath)
    if (oldValue === undefined || !shouldApplyEntry(entry, oldValue, catalog)) continue
    const partInstructions = listPartInstructions(entry, oldValue, originalOverrides)
    migration = migrateSetting({ entry, oldValue, partInstructions }, migration, catalog)
  }
  return migration
}

/**
 * Checks whether the value is written for an older chart, and whether this entry is the one to migrate it.
 */
function shouldApplyEntry(entry: MovedSetting, value: Json, catalog: Catalog): boolean {
  // The minor version is undefined for a chart package from the user. Only its settings decide then.
  const chartMinor = getBuiltInChartMinor(catalog)
  const minorOfMove = `0.${entry.removedInMinor}`
  const isChartBeforeMove = chartMinor !== undefined && !isMinorAtLeast(chartMinor, minorOfMove)
  if (isChartBeforeMove) return false
  const changesOnlyType = entry.oldType !== undefined
  if (changesOnlyType) return hasOutdatedType(entry, value, catalog)
  // The table may have several entries for one old path. Only one of them may be applied.
  const isEntryForChart = chooseEntryForChart(entry.oldPath, catalog) === entry
  return isEntryForChart && !supportsSetting(catalog, entry.oldPath)
}

/** Checks whether the value still has the old type of its setting, while the chart expects another. */
function hasOutdatedType({ oldPath, oldType }: MovedSetting, value: Json, catalog: Catalog): boolean {
  const hasOldType = oldType === 'object' ? isObject(value) : typeof value === 'string'
  if (!hasOldType) return false
  const typeInChart = findChartSetting(catalog, oldPath)?.type ?? null
  return typeInChart !== null && typeInChart !== oldType
}

/**
 * Returns the entry to use for an old path. A setting that moved twice, from `a` to `b` and later to `c`, has
 * the entries `a` to `b` and `a` to `c`. The first entry whose successor exists in the chart wins. If no
 * successor exists, the first entry wins.
 */
function chooseEntryForChart(oldPath: Path, catalog: Catalog): MovedSetting | undefined {
  const entries = movedSettings.filter((entry) => isSameJson(entry.oldPath, oldPath))
  const entryWithSuccessor = entries.find(({ successorPaths }) =>
    successorPaths.some((path) => supportsSetting(catalog, path)),
  )
  return entryWithSuccessor ?? entries[0]
}

function listPartInstructions(
  entry: MovedSetting,
  oldValue: Json,
  originalOverrides: JsonObject,
): readonly MovedSettingPart[] {
  if (oldValue === null) return []
  if (entry.listMigratableParts) return entry.listMigratableParts(oldValue, originalOverrides)
  // The setting moves as a whole.
  return entry.successorPaths.map((newPath) => ({ action: 'move', subpath: [], newPath }))
}

/** Adds one outdated setting to the migration. */
function migrateSetting(setting: OutdatedSetting, migration: Migration, catalog: Catalog): Migration {
  const { oldPath } = setting.entry

  // 1. Decide what happens to each part.
  const migratedParts = migrateParts(setting, migration.values, catalog)
  const { droppedPaths, ineffectivePaths } = findUnmigratedParts(setting, migratedParts, migration)
  const allDroppedPaths = [...migration.droppedPaths, ...droppedPaths]

  // 2. Build the new values: remove the whole old setting, and then set the new leaves.
  const leavesToSet = migratedParts.newLeaves.filter(({ path }) => {
    // A setting that only changes its type keeps its path, so its leaves must be set again after the removal.
    const staysAtOldPath = isPathPrefix(oldPath, path)
    const isSetAlready = getAtPath(migration.values, path) !== undefined
    return staysAtOldPath || !isSetAlready
  })
  let values = unsetAtPath(migration.values, oldPath)
  for (const { path, value } of leavesToSet) values = setAtPath(values, path, value)

  // 3. Build the move. It normally unsets the whole old setting too. But that would remove any dropped part
  //    inside the setting. In that case, the move unsets the migrated and the ineffective parts one by one.
  const containsDroppedPart = allDroppedPaths.some((path) => isPathPrefix(oldPath, path))
  const pathsToUnset = containsDroppedPart ? [...migratedParts.oldPaths, ...ineffectivePaths] : [oldPath]
  const areAllPartsDropped = pathsToUnset.length === 0
  if (areAllPartsDropped) return { values, moves: migration.moves, droppedPaths: allDroppedPaths }
  const move: SettingMove = {
    oldPath,
    newPaths: listUsedSuccessors(setting.entry, migratedParts.newLeaves),
    edits: [
      ...pathsToUnset.map((path): Edit => ({ op: 'unset', path })),
      ...leavesToSet.map(({ path, value }): Edit => ({ op: 'set', path, value })),
    ],
  }
  return { values, moves: [...migration.moves, move], droppedPaths: allDroppedPaths }
}

/** Lists the successors that receive at least one of the new leaves. */
function listUsedSuccessors(
  { successorPaths }: MovedSetting,
  newLeaves: readonly PathValue[],
): readonly Path[] {
  return successorPaths.filter((successor) => newLeaves.some(({ path }) => isPathPrefix(successor, path)))
}

/** Finds the new path and value of each part that the user has set. */
function migrateParts(
  { entry, partInstructions }: OutdatedSetting,
  overrides: JsonObject,
  catalog: Catalog,
): MigratedParts {
  const migratedParts: MigratedParts = { oldPaths: [], newLeaves: [] }
  for (const part of partInstructions) {
    const partPath = [...entry.oldPath, ...part.subpath]
    const partValue = getAtPath(overrides, partPath)
    if (partValue === undefined || partValue === null) continue
    const isUnneededInNewerChart = part.action === 'discard'
    if (isUnneededInNewerChart) {
      migratedParts.oldPaths.push(partPath)
      continue
    }
    // A converted value moves as a whole. Any other value moves key by key, so that a key which the chart
    // rejects does not hold back the other keys.
    const leaves = part.convert ? toSingleLeaf(part.convert(partValue, catalog)) : listLeaves(partValue)
    for (const { path: pathInPart, value } of leaves) {
      const newLeaf = { path: [...part.newPath, ...pathInPart], value }
      if (!supportsSetting(catalog, newLeaf.path)) continue
      if (isPathTakenByOtherValue(overrides, newLeaf, entry.oldPath)) continue
      migratedParts.oldPaths.push([...partPath, ...pathInPart])
      migratedParts.newLeaves.push(newLeaf)
    }
  }
  return migratedParts
}

/** Returns no leaf for undefined, which means that the conversion has failed. */
function toSingleLeaf(convertedValue: Json | undefined): readonly PathValue[] {
  return convertedValue === undefined ? [] : [{ path: [], value: convertedValue }]
}

/** Splits a value key by key: `{a: {b: 1}}` has one leaf, with the path `a.b`. */
function listLeaves(value: Json, path: Path = []): readonly PathValue[] {
  const hasChildren = isObject(value) && Object.keys(value).length > 0
  if (!hasChildren) return [{ path, value }]
  return Object.entries(value).flatMap(([key, child]) => listLeaves(child, [...path, key]))
}

/** Checks whether the user has already set a different value at the path of a new leaf. */
function isPathTakenByOtherValue(overrides: JsonObject, newLeaf: PathValue, oldPath: Path): boolean {
  // A setting that only changes its type replaces itself.
  if (isSameJson(newLeaf.path, oldPath)) return false
  const existingValue = getAtPath(overrides, newLeaf.path)
  return existingValue !== undefined && !isSameJson(existingValue, newLeaf.value)
}

/** Sorts what is left of a setting into dropped and ineffective parts. */
function findUnmigratedParts(
  { entry, oldValue }: OutdatedSetting,
  migratedParts: MigratedParts,
  migration: Migration,
): UnmigratedParts {
  // A key of this section may have its own entry, earlier in the table. For example, that entry has moved
  // `a.x`, and this entry is about `a`. We then judge the remaining keys of `a` one by one, instead of
  // reporting all of `a` as dropped.
  const pathsOfEarlierEntries = [...migration.moves.map((move) => move.oldPath), ...migration.droppedPaths]
  const handledPaths = [...migratedParts.oldPaths, ...pathsOfEarlierEntries]
  const unmigratedParts: UnmigratedParts = { droppedPaths: [], ineffectivePaths: [] }
  for (const path of listUnhandledPaths(oldValue, entry.oldPath, handledPaths)) {
    const value = getAtPath(migration.values, path) ?? null
    if (wouldRemovalMatter(entry, value)) unmigratedParts.droppedPaths.push(path)
    else unmigratedParts.ineffectivePaths.push(path)
  }
  return unmigratedParts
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
