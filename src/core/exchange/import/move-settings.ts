import { t } from '../../../i18n/index.ts'
import { type Catalog, loadCatalog } from '../../chart/catalog/catalog.ts'
import { type KnownSettingsTree, loadKnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { migrateValues, type SettingMove } from '../../chart/catalog/migrate.ts'
import { applyMove, findSettingMove } from '../../chart/catalog/moves.ts'
import { type SettingKey, walkSettingKeys } from '../../text/values/walk-keys.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { patchValuesText } from '../../text/values/patch-text.ts'
import { mergeValues } from '../../text/values/coalesce.ts'
import {
  diffValues,
  isSameJson,
  formatPath,
  getAtPath,
  setAtPath,
  unsetAtPath,
} from '../../text/values/tree.ts'
import { readValues } from '../../text/values/yaml.ts'
import { convertLegacySettings } from './legacy/convert-legacy.ts'
import { isLegacyKey } from './legacy/legacy-format.ts'
import { listFittingMinors, existsInMinor } from './minors.ts'
import { noteUnknownKeys } from './notes.ts'
import type { ImportedRelease, ImportNote } from './result.ts'

// Moves imported settings to the paths that the target chart version uses. `Lifetimes` is a tree of all
// settings with the chart versions that have each.

/** Lists the paths that a chart minor version does not have. Paths below them are not listed. */
function findUnknownPaths(values: JsonObject, tree: KnownSettingsTree, minor: string): readonly Path[] {
  const isKnown = ({ node }: SettingKey): boolean => existsInMinor(node, minor)
  return [...walkSettingKeys(values, tree, isKnown)].filter((key) => !isKnown(key)).map(({ path }) => path)
}

/**
 * Migrates the values and their text to the target chart, with a note for each moved or dropped setting.
 * Misplaced keys and those of old formats move, too. Typos and settings of later charts stay, with their
 * notes.
 */
export async function moveSettings(imported: ImportedRelease): Promise<ImportedRelease> {
  const { targetMinor, valuesFileText } = imported
  const [catalog, tree] = await Promise.all([loadCatalog(targetMinor), loadKnownSettingsTree()])
  if (!catalog) return imported
  const migration = migrateValues(imported.values, catalog)
  let { values } = migration
  const notes = [
    ...migration.moves.map(noteMove),
    ...migration.dropped.map((path) => noteDropped(path, targetMinor)),
  ]
  for (const path of findUnknownPaths(values, tree, targetMinor)) {
    const move = findSettingMove(values, path, catalog)
    // The first edit of a move removes the old setting, so a move with only one edit would just delete it.
    if (move?.edits.length === 1) continue
    const result = move
      ? { values: applyMove(values, move), notes: [noteMove(move)] }
      : convertLegacySetting(values, path, catalog, tree)
    notes.push(...(result?.notes ?? []))
    values = result?.values ?? values
  }
  if (notes.length === 0) return imported
  const patched = valuesFileText === null ? null : patchValuesText(valuesFileText, values)
  const reparsed = patched === null ? null : readValues(patched)
  return {
    ...imported,
    values,
    valuesFileText: reparsed?.ok && isSameJson(reparsed.values, values) ? patched : null,
    compatibleMinors: listFittingMinors(values, tree),
    notes: [
      ...imported.notes.filter(({ kind }) => kind !== 'unknown'),
      ...notes,
      ...noteUnknownKeys(values, tree, targetMinor),
    ],
  }
}

/**
 * Moves a setting from the format before 0.20 to its current path. Returns null if there is no such path, or
 * if it already has another value.
 */
function convertLegacySetting(
  values: JsonObject,
  path: Path,
  catalog: Catalog,
  tree: KnownSettingsTree,
): Pick<ImportedRelease, 'values' | 'notes'> | null {
  const legacyValues = setAtPath({}, path, getAtPath(values, path) ?? null)
  const converted = isLegacyKey(path) ? convertLegacySettings(legacyValues, catalog, tree) : null
  if (!converted || findUnknownPaths(converted.values, tree, catalog.minor).length > 0) return null
  const remainingValues = unsetAtPath(values, path)
  const merged = mergeValues(remainingValues, converted.values)
  // `before` is the old value of a change, and undefined for an added key.
  const overwritesValue = diffValues(remainingValues, merged).some(({ before }) => before !== undefined)
  return overwritesValue ? null : { values: merged, notes: converted.notes }
}

const noteMove = (move: SettingMove): ImportNote => ({
  kind: 'converted',
  path: move.from,
  message: describeMove(move),
})

function describeMove({ from, to }: SettingMove): string {
  const places = to.map(formatPath).join(', ')
  if (places === '') return t`The setting no longer exists. It was off or is not needed, so it was removed.`
  if (isSameJson(to, [from])) return t`The setting has a new format.`
  return t`The setting is now ${places}.`
}

const noteDropped = (path: Path, minor: string): ImportNote => ({
  kind: 'not-converted',
  path,
  message: t`Chart ${minor} no longer has this setting, so it was removed.`,
})
