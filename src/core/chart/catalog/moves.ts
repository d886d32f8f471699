import { applyEditToValues } from '../../apply.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { isSameJson, getAtPath, isPathPrefix } from '../../text/values/tree.ts'
import type { Catalog } from './catalog.ts'
import { listSchemaKeys, supportsSetting } from './fields.ts'
import { migrateValues, type SettingMove } from './migrate.ts'
import { movedSettings } from './moved-settings.ts'
import { findOtherVersions, getReleasedMinor } from './other-versions.ts'

/**
 * Finds the fix for one setting that the chart rejects: migrate it if it comes from an older chart, or move
 * it to the section that it belongs in. Unlike the edits of `migrateValues`, these also remove the parts that
 * have no successor (`isLossy`). Returns null if there is nowhere to move it, for example a setting that is
 * in effect and has no successor.
 * @param path the rejected setting, or a section of rejected settings
 */
export function findSettingMove(
  overrides: JsonObject,
  path: Path,
  catalog: Catalog,
): (SettingMove & { readonly isLossy?: boolean }) | null {
  const value = getAtPath(overrides, path)
  if (value === undefined) return null
  const removal = { op: 'unset', path } as const

  // The setting comes from an older chart.
  const migration = migrateValues(overrides, catalog)
  const moves = migration.moves.filter(({ from }) => isPathPrefix(path, from))
  const dropped = migration.dropped.filter((droppedPath) => isPathPrefix(path, droppedPath))
  if (moves.length > 0 || dropped.length > 0) {
    const edits = [removal, ...moves.flatMap((move) => move.edits.filter(({ op }) => op === 'set'))]
    const newPaths = moves.flatMap((move) => move.to)
    const [firstDroppedPath] = dropped
    const isLossy = firstDroppedPath !== undefined
    const to = isLossy && newPaths.length === 0 ? findSuccessors(catalog, firstDroppedPath) : newPaths
    if (isLossy && to.length === 0) return null
    return { from: path, to, edits, isLossy }
  }
  // A key that another chart version has is not a misplaced key, so no other section is searched for it.
  const rightPath = findOtherVersions(getReleasedMinor(catalog), path)
    ? null
    : findKeyInSubsections(catalog, path)
  if (!rightPath || changesComponent(path, rightPath)) return null
  const isFree = getAtPath(overrides, rightPath) === undefined
  return {
    from: path,
    to: [rightPath],
    edits: isFree ? [removal, { op: 'set', path: rightPath, value }] : [removal],
  }
}

/** Applies the edits of a move to the overrides. */
export const applyMove = (overrides: JsonObject, { edits }: SettingMove): JsonObject =>
  edits.reduce(applyEditToValues, overrides)

/** Finds the paths that replace a removed setting, or the nearest removed section around it. */
export function findSuccessors(catalog: Catalog, removedPath: Path): readonly Path[] {
  for (let length = removedPath.length; length > 0; length--) {
    const ancestor = removedPath.slice(0, length)
    const entries = movedSettings.filter(({ from }) => isSameJson(from, ancestor))
    const entry = entries.find(({ to }) => to.some((successor) => supportsSetting(catalog, successor)))
    if (!entry) continue
    // Of several successors, prefer the one with the same key: `platform.apiKey` for
    // `external.platform.apiKey`.
    const sameKeySuccessors = entry.to.filter((successor) => successor.at(-1) === removedPath[length])
    return sameKeySuccessors.length > 0 ? sameKeySuccessors : entry.to
  }
  return []
}

function classifyComponent(path: Path): 'store' | 'dns' | 'other' {
  if (path.some((key) => /etcd|backingstore|database/i.test(key))) return 'store'
  return path.some((key) => /coredns/i.test(key)) ? 'dns' : 'other'
}

/**
 * Checks whether moving a setting from `from` to `to` would configure another component, such as etcd instead
 * of the control plane. Correcting the spelling of a key within its section never counts.
 */
export const changesComponent = (from: Path, to: Path): boolean =>
  classifyComponent(from) !== classifyComponent(to) && !isSameJson(from.slice(0, -1), to.slice(0, -1))

/** How many levels `findKeyInSubsections` searches below the section in which the user wrote the key. */
const maxLevels = 3

/**
 * Looks for an unknown key further down in the schema: `sync.ingresses` gives `sync.toHost.ingresses`, and
 * `persistence.size` gives `persistence.volumeClaim.size`. Null if there is no match, or several. If a
 * resource can be synced in both directions, `toHost` wins.
 */
function findKeyInSubsections(catalog: Catalog, unknownPath: Path): Path | null {
  const parent = unknownPath.slice(0, -1)
  const name = unknownPath.at(-1)?.toLowerCase()
  // `statefulset` is a typo of its sibling `statefulSet`, not a misplaced key.
  if (listSchemaKeys(catalog, parent).some((key) => key.toLowerCase() === name)) return null
  const isInSync = parent.join('.') === 'sync'
  let sections: readonly Path[] = parent.length === 0 ? [] : [parent]
  for (let level = 0; level < maxLevels && sections.length > 0; level++) {
    sections =
      level === 0 && isInSync
        ? ['toHost', 'fromHost'].map((key) => ['sync', key])
        : sections.flatMap((section) => listSchemaKeys(catalog, section).map((key) => [...section, key]))
    const matches = sections.flatMap((section) =>
      listSchemaKeys(catalog, section)
        .filter((key) => key.toLowerCase() === name)
        .map((key) => [...section, key]),
    )
    if (matches.length > 0) return matches.length === 1 || isInSync ? (matches[0] ?? null) : null
  }
  return null
}
