import { t } from '../../../i18n/index.ts'
import { type Catalog, loadCatalog } from '../../chart/catalog/catalog.ts'
import { type Lifetimes, lifetimeTree } from '../../chart/catalog/lifetimes.ts'
import { migrateValues, type SettingMove } from '../../chart/catalog/migrate.ts'
import { applyMove, moveOf } from '../../chart/catalog/moves.ts'
import { type KnownKey, walkKeys } from '../../text/values/walk-keys.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { patchText } from '../../text/values/patch-text.ts'
import { mergeValues } from '../../text/values/coalesce.ts'
import { diff, equals, formatPath, get, set, unset } from '../../text/values/tree.ts'
import { readValues } from '../../text/values/yaml.ts'
import { convertSettings } from './legacy/convert-legacy.ts'
import { isOldKey } from './legacy/legacy-format.ts'
import { fittingMinors, isAlive } from './minors.ts'
import { noteUnknownKeys } from './notes.ts'
import type { ImportedRelease, ImportNote } from './result.ts'

/** The settings that a chart minor version does not have, without those below them. */
function unknownIn(values: JsonObject, tree: Lifetimes, minor: string): readonly Path[] {
  const isKnown = ({ node }: KnownKey): boolean => isAlive(node, minor)
  return [...walkKeys(values, tree, isKnown)].filter((key) => !isKnown(key)).map(({ path }) => path)
}

/**
 * Migrates the values and their text to the target chart, with a note for each moved or dropped setting. Misplaced keys and those of old
 * formats move, too. Typos and settings of later charts stay, with their notes.
 */
export async function moveSettings(imported: ImportedRelease): Promise<ImportedRelease> {
  const { target, text } = imported
  const [catalog, tree] = await Promise.all([loadCatalog(target), lifetimeTree()])
  if (!catalog) return imported
  const migration = migrateValues(imported.values, catalog)
  let { values } = migration
  const notes = [
    ...migration.moves.map(noteMove),
    ...migration.dropped.map((path) => noteDropped(path, target)),
  ]
  for (const path of unknownIn(values, tree, target)) {
    const move = moveOf(values, path, catalog)
    // A move without new values would only delete the setting.
    if (move?.edits.length === 1) continue
    const next = move
      ? { values: applyMove(values, move), notes: [noteMove(move)] }
      : convertOld(values, path, catalog, tree)
    notes.push(...(next?.notes ?? []))
    values = next?.values ?? values
  }
  if (notes.length === 0) return imported
  const patched = text === null ? null : patchText(text, values)
  const read = patched === null ? null : readValues(patched)
  return {
    ...imported,
    values,
    text: read?.ok && equals(read.values, values) ? patched : null,
    fits: fittingMinors(values, tree),
    notes: [
      ...imported.notes.filter(({ kind }) => kind !== 'unknown'),
      ...notes,
      ...noteUnknownKeys(values, tree, target),
    ],
  }
}

/** The values with a setting of an old format at its current place; null if it has none, or if that has another value. */
function convertOld(
  values: JsonObject,
  path: Path,
  catalog: Catalog,
  tree: Lifetimes,
): Pick<ImportedRelease, 'values' | 'notes'> | null {
  const old = set({}, path, get(values, path) ?? null)
  const converted = isOldKey(path) ? convertSettings(old, catalog, tree) : null
  if (!converted || unknownIn(converted.values, tree, catalog.minor).length > 0) return null
  const rest = unset(values, path)
  const merged = mergeValues(rest, converted.values)
  const overrides = diff(rest, merged).some(({ before }) => before !== undefined)
  return overrides ? null : { values: merged, notes: converted.notes }
}

function noteMove({ from, to }: SettingMove): ImportNote {
  const places = to.map(formatPath).join(', ')
  const message =
    places === ''
      ? t`The setting no longer exists. It was off or is not needed, so it was removed.`
      : equals(to, [from])
        ? t`The setting has a new format.`
        : t`The setting is now ${places}.`
  return { kind: 'converted', path: from, message }
}

const noteDropped = (path: Path, minor: string): ImportNote => ({
  kind: 'not-converted',
  path,
  message: t`Chart ${minor} no longer has this setting, so it was removed.`,
})
