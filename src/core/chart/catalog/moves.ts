import { applyEdit } from '../../apply.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { equals, get, isPrefix } from '../../text/values/tree.ts'
import type { Catalog } from './catalog.ts'
import { keysAt, knows } from './fields.ts'
import { migrateValues, type SettingMove } from './migrate.ts'
import { movedSettings } from './moved-settings.ts'
import { otherVersionsOf, releasedMinor } from './other-versions.ts'

/**
 * Finds the fix for one setting that the chart rejects: migrate it if it comes from an older chart, or move it to the section that it
 * belongs in. Unlike the edits of `migrateValues`, these also remove the parts that have no successor (`isLossy`).
 * Returns null if there is nowhere to move it, for example a setting that is in effect and has no successor.
 * @param path the rejected setting, or a section of rejected settings
 */
export function moveOf(
  overrides: JsonObject,
  path: Path,
  catalog: Catalog,
): (SettingMove & { readonly isLossy?: boolean }) | null {
  const value = get(overrides, path)
  if (value === undefined) return null
  const remove = { op: 'unset', path } as const
  const migration = migrateValues(overrides, catalog)
  const moves = migration.moves.filter(({ from }) => isPrefix(path, from))
  const dropped = migration.dropped.filter((lost) => isPrefix(path, lost))
  if (moves.length > 0 || dropped.length > 0) {
    const edits = [remove, ...moves.flatMap((move) => move.edits.filter(({ op }) => op === 'set'))]
    const moved = moves.flatMap((move) => move.to)
    const to = moved.length > 0 ? moved : dropped.slice(0, 1).flatMap((lost) => successorsOf(catalog, lost))
    return to.length === 0 && dropped.length > 0
      ? null
      : { from: path, to, edits, isLossy: dropped.length > 0 }
  }
  // A key that another chart version has is not a misplaced key, so no other section is searched for it.
  const place = otherVersionsOf(releasedMinor(catalog), path) ? null : deeperPlace(catalog, path)
  if (!place || changesComponent(path, place)) return null
  const isFree = get(overrides, place) === undefined
  return { from: path, to: [place], edits: isFree ? [remove, { op: 'set', path: place, value }] : [remove] }
}

/** The values after the edits of a move. */
export const applyMove = (overrides: JsonObject, { edits }: SettingMove): JsonObject =>
  edits.reduce(applyEdit, overrides)

/** The paths that replace a removed setting, or the nearest removed section around it; empty if there are none. */
export function successorsOf(catalog: Catalog, removed: Path): readonly Path[] {
  for (let length = removed.length; length > 0; length--) {
    const above = removed.slice(0, length)
    const rows = movedSettings.filter(({ from }) => equals(from, above))
    const found = rows.find(({ to }) => to.some((place) => knows(catalog, place)))
    if (!found) continue
    const same = found.to.filter((place) => place.at(-1) === removed[length])
    return same.length > 0 ? same : found.to
  }
  return []
}

function componentAt(path: Path): 'store' | 'dns' | 'other' {
  if (path.some((key) => /etcd|backingstore|database/i.test(key))) return 'store'
  return path.some((key) => /coredns/i.test(key)) ? 'dns' : 'other'
}

/**
 * Whether moving a setting from `from` to `to` would configure another component, such as etcd instead of the control plane.
 * Correcting the spelling of a key within its section never counts.
 */
export const changesComponent = (from: Path, to: Path): boolean =>
  componentAt(from) !== componentAt(to) && !equals(from.slice(0, -1), to.slice(0, -1))

/** How many levels `deeperPlace` searches below the section in which the user wrote the key. */
const maxLevels = 3

/**
 * Looks for an unknown key further down in the schema: `sync.ingresses` gives `sync.toHost.ingresses`, and `persistence.size` gives
 * `persistence.volumeClaim.size`. Null if there is no match, or several. If a resource can be synced in both directions, `toHost` wins.
 */
function deeperPlace(catalog: Catalog, unknown: Path): Path | null {
  const above = unknown.slice(0, -1)
  const name = unknown.at(-1)?.toLowerCase()
  // `statefulset` is a typo of its sibling `statefulSet`.
  if (keysAt(catalog, above).some((key) => key.toLowerCase() === name)) return null
  let sections: readonly Path[] = above.length === 0 ? [] : [above]
  for (let level = 0; level < maxLevels && sections.length > 0; level++) {
    sections =
      level === 0 && above.join('.') === 'sync'
        ? ['toHost', 'fromHost'].map((key) => ['sync', key])
        : sections.flatMap((section) => keysAt(catalog, section).map((key) => [...section, key]))
    const found = sections.flatMap((section) =>
      keysAt(catalog, section)
        .filter((key) => key.toLowerCase() === name)
        .map((key) => [...section, key]),
    )
    if (found.length > 0) return found.length === 1 || above.join('.') === 'sync' ? (found[0] ?? null) : null
  }
  return null
}
