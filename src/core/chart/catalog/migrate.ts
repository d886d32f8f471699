import type { Edit } from '../../config.ts'
import { isMinorAtLeast } from '../../text/formats/minor.ts'
import { isObject, type Json, type JsonObject, type Path, type PathValue } from '../../text/json.ts'
import { isSameJson, getAtPath, isPathPrefix, setAtPath, unsetAtPath } from '../../text/values/tree.ts'
import { minimiseOverrides } from '../../text/values/coalesce.ts'
import type { Catalog } from './catalog.ts'
import { findChartSetting, supportsSetting } from './fields.ts'
import { findLaterPatchWithSetting } from './later-patch.ts'
import type { MovedSettingPart } from './moved-setting-parts.ts'
import { type MovedSetting, movedSettings } from './moved-settings.ts'
import { getBuiltInChartMinor } from './other-versions.ts'
import { decidePartOutcomes, type OutdatedSetting } from './part-outcomes.ts'

// Migrates the user's overrides to a newer chart version, following the entries of the table `movedSettings`.
// An entry has the old path of a setting, and its "successors": the paths that replace the old path.
//
// A setting may be a section, of which only some parts can be migrated. A part is "dropped" if it cannot be
// migrated although it has an effect, so that the user loses something.

/** The edits that rewrite one setting of an older chart for a newer one. */
export interface SettingMove {
  readonly oldPath: Path
  /** This is empty if the setting is only removed, because it was switched off or had no effect. */
  readonly newPaths: readonly Path[]
  readonly edits: readonly Edit[]
}

/** The user's settings for a newer chart, and what happened to them. */
export interface Migration {
  /** Overrides that the newer chart accepts. The dropped parts are removed from them. */
  readonly values: JsonObject
  /**
   * The edits for the user's own file, in order. Nothing may be lost there, so they leave the dropped parts
   * in the file.
   */
  readonly moves: readonly SettingMove[]
  /** The old paths of the dropped parts. */
  readonly droppedPaths: readonly Path[]
}

/**
 * Migrates the user's settings from any older chart to this one. A value that is already at the new path
 * wins. Typos and settings of later charts stay, so that the chart rejects them.
 *
 * Migrating in several steps gives the same result as migrating at once.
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
  return (
    isEntryForChart && !supportsSetting(catalog, entry.oldPath) && !mattersInLaterPatch(entry, value, catalog)
  )
}

/** Checks whether a later patch release accepts the setting again, and has another default for it. */
function mattersInLaterPatch({ oldPath }: MovedSetting, value: Json, catalog: Catalog): boolean {
  const laterCatalog = findLaterPatchWithSetting(catalog, oldPath)
  if (!laterCatalog || value === null) return false
  return (
    getAtPath(minimiseOverrides(laterCatalog.defaults, setAtPath({}, oldPath, value)), oldPath) !== undefined
  )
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

  // 1. Decide what happens to each part of the setting.
  const pathsMigratedEarlier = [...migration.moves.map((move) => move.oldPath), ...migration.droppedPaths]
  const outcomes = decidePartOutcomes(setting, migration.values, catalog, pathsMigratedEarlier)
  const droppedPaths = [...migration.droppedPaths, ...outcomes.droppedPaths]

  // 2. Update the values: remove the whole old setting, and then write the new settings.
  const settingsToWrite = outcomes.newSettings.filter(({ path }) =>
    isUnsetAfterRemoval(path, migration.values, oldPath),
  )
  let values = unsetAtPath(migration.values, oldPath)
  for (const { path, value } of settingsToWrite) values = setAtPath(values, path, value)

  // 3. Describe the same change as a move for the user's file. If the old setting contains a dropped part,
  //    the move must spare that part, and removes only the other parts. An earlier entry may have dropped the
  //    part, as the entry for `external.platform` does before the entry for `external`.
  const containsDroppedPart = droppedPaths.some((path) => isPathPrefix(oldPath, path))
  const removableParts = [...outcomes.migratedPaths, ...outcomes.ineffectivePaths]
  const hasOnlyDroppedParts = containsDroppedPart && removableParts.length === 0
  if (hasOnlyDroppedParts) return { values, moves: migration.moves, droppedPaths }
  const pathsToUnset = containsDroppedPart ? removableParts : [oldPath]
  const move: SettingMove = {
    oldPath,
    newPaths: listUsedSuccessors(setting.entry, outcomes.newSettings),
    edits: [
      ...pathsToUnset.map((path): Edit => ({ op: 'unset', path })),
      ...settingsToWrite.map(({ path, value }): Edit => ({ op: 'set', path, value })),
    ],
  }
  return { values, moves: [...migration.moves, move], droppedPaths }
}

/**
 * Checks whether `path` has no value once `removedPath` is removed from the overrides. The user may have set
 * a new path already. That path then needs no edit.
 */
function isUnsetAfterRemoval(path: Path, overrides: JsonObject, removedPath: Path): boolean {
  // This is the case for a setting that only changes its type, because its new path is its old path.
  const isRemoved = isPathPrefix(removedPath, path)
  return isRemoved || getAtPath(overrides, path) === undefined
}

/** Lists the successors that receive at least one of the new settings. */
function listUsedSuccessors(
  { successorPaths }: MovedSetting,
  newSettings: readonly PathValue[],
): readonly Path[] {
  return successorPaths.filter((successor) => newSettings.some(({ path }) => isPathPrefix(successor, path)))
}
