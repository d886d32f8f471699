import { applyEditToValues } from '../../apply.ts'
import type { JsonObject, Path, PathValue } from '../../text/json.ts'
import { isSameJson, getAtPath, isPathPrefix } from '../../text/values/tree.ts'
import type { Catalog } from './catalog.ts'
import { listSchemaKeys, supportsSetting } from './fields.ts'
import { migrateValues, type SettingMove } from './migrate.ts'
import { movedSettings } from './moved-settings.ts'
import { findSettingInOtherVersions, getBuiltInChartMinor } from './other-versions.ts'

// Finds the right place for a setting that the chart rejects. Either the setting comes from an older chart,
// or the user has written it too high up in the tree.

interface SuggestedMove extends SettingMove {
  /** Whether the move loses a value, because the new chart has no place for it. */
  readonly isLossy?: boolean
  /**
   * Set if the chart has not renamed the key, and only has one of the same name. That is `certain` to be
   * meant if a single level is missing.
   */
  readonly sameName?: 'certain' | 'possible'
}

/** What the migration from an older chart does within one rejected setting. */
interface SettingMigration {
  readonly moves: readonly SettingMove[]
  /** The first value that cannot be carried over, if there is one. */
  readonly firstDroppedPath: Path | undefined
}

/**
 * Finds the move that fixes one rejected setting. Returns null if there is nowhere to move it.
 * @param path the rejected setting, or a section of rejected settings
 */
export function findSettingMove(overrides: JsonObject, path: Path, catalog: Catalog): SuggestedMove | null {
  const value = getAtPath(overrides, path)
  if (value === undefined) return null
  const migrationOfAllValues = migrateValues(overrides, catalog)
  const moves = migrationOfAllValues.moves.filter((move) => isPathPrefix(path, move.oldPath))
  const firstDroppedPath = migrationOfAllValues.droppedPaths.find((droppedPath) =>
    isPathPrefix(path, droppedPath),
  )
  const isFromOlderChart = moves.length > 0 || firstDroppedPath !== undefined
  if (isFromOlderChart) return suggestMigration(path, { moves, firstDroppedPath }, catalog)
  return suggestMoveToSubsection(overrides, { path, value }, catalog)
}

/** Applies the edits of a move to the overrides. */
export function applyMove(overrides: JsonObject, { edits }: SettingMove): JsonObject {
  return edits.reduce(applyEditToValues, overrides)
}

/**
 * Combines the moves within an old setting into one. It removes the whole setting, including the parts that
 * the migration drops because they cannot be carried over.
 */
function suggestMigration(
  oldPath: Path,
  { moves, firstDroppedPath }: SettingMigration,
  catalog: Catalog,
): SuggestedMove | null {
  const setEdits = moves.flatMap((move) => move.edits.filter(({ op }) => op === 'set'))
  const edits: SettingMove['edits'] = [{ op: 'unset', path: oldPath }, ...setEdits]
  const newPaths = moves.flatMap((move) => move.newPaths)
  const isLossy = firstDroppedPath !== undefined
  const dropsEverything = isLossy && newPaths.length === 0
  if (!dropsEverything) return { oldPath, newPaths, edits, isLossy }

  // No value carries over, but there may be a setting to use instead, such as the distro k8s for k3s.
  const successorPaths = findSuccessors(catalog, firstDroppedPath)
  if (successorPaths.length === 0) return null
  return { oldPath, newPaths: successorPaths, edits, isLossy }
}

/**
 * Moves a misplaced key down to its section. If the user has set it there too, the misplaced one is removed.
 */
function suggestMoveToSubsection(
  overrides: JsonObject,
  { path, value }: PathValue,
  catalog: Catalog,
): SuggestedMove | null {
  // A key that another chart version has at this path is not misplaced. The minor version is undefined for a
  // chart that the user has uploaded.
  const chartMinor = getBuiltInChartMinor(catalog)
  const existsInOtherVersion = findSettingInOtherVersions(chartMinor, path) !== null
  if (existsInOtherVersion) return null
  const correctPath = findKeyInSubsections(catalog, path)
  if (!correctPath || changesComponent(path, correctPath)) return null

  const isOneLevelDown = correctPath.length === path.length + 1
  // Before 0.20, the synced resources were directly below `sync`, in lower case.
  const isRenamed =
    isOneLevelDown &&
    /^sync\.[a-z]+$/.test(path.join('.')) &&
    !findSettingInOtherVersions('0.20', correctPath)
  const removal = { op: 'unset', path } as const
  const isCorrectPathUnset = getAtPath(overrides, correctPath) === undefined
  return {
    oldPath: path,
    newPaths: [correctPath],
    ...(!isRenamed && { sameName: isOneLevelDown ? 'certain' : 'possible' }),
    isLossy: !isCorrectPathUnset && !isSameJson(getAtPath(overrides, correctPath), value),
    edits: isCorrectPathUnset ? [removal, { op: 'set', path: correctPath, value }] : [removal],
  }
}

/**
 * Finds the settings to use instead of a removed one. If the table of moved settings names none for the
 * setting itself, those of the nearest section around it count.
 */
export function findSuccessors(catalog: Catalog, removedPath: Path): readonly Path[] {
  for (let depth = removedPath.length; depth > 0; depth--) {
    const sectionPath = removedPath.slice(0, depth)
    const entry = movedSettings.find(
      ({ oldPath, successorPaths }) =>
        isSameJson(oldPath, sectionPath) && successorPaths.some((path) => supportsSetting(catalog, path)),
    )
    if (!entry) continue
    const isEntryForSettingItself = depth === removedPath.length
    if (isEntryForSettingItself) return entry.successorPaths

    // A section may have a successor for each of its keys. For example, the section `external.platform` has
    // the key `apiKey`, whose successor is `platform.apiKey`.
    const keyInSection = removedPath[depth]
    const successorsOfKey = entry.successorPaths.filter((path) => path.at(-1) === keyInSection)
    return successorsOfKey.length > 0 ? successorsOfKey : entry.successorPaths
  }
  return []
}

/**
 * Checks whether moving a setting would configure another component, such as etcd instead of the control
 * plane. Correcting the spelling of a key within its section never counts.
 */
export function changesComponent(oldPath: Path, newPath: Path): boolean {
  const staysInSection = isSameJson(oldPath.slice(0, -1), newPath.slice(0, -1))
  return !staysInSection && classifyComponent(oldPath) !== classifyComponent(newPath)
}

const backingStoreKeyPattern = /etcd|backingstore|database/i
const dnsKeyPattern = /coredns/i

function classifyComponent(path: Path): 'store' | 'dns' | 'other' {
  if (path.some((key) => backingStoreKeyPattern.test(key))) return 'store'
  return path.some((key) => dnsKeyPattern.test(key)) ? 'dns' : 'other'
}

/** If a resource can be synced in both directions, the first of these sections wins. */
const syncDirectionPaths: readonly Path[] = [
  ['sync', 'toHost'],
  ['sync', 'fromHost'],
]

/**
 * Looks for an unknown key further down in the schema: `sync.ingresses` gives `sync.toHost.ingresses`, and
 * `persistence.size` gives `persistence.volumeClaim.size`. Returns null if there is no match, or if the match
 * is ambiguous.
 */
function findKeyInSubsections(catalog: Catalog, unknownPath: Path): Path | null {
  const parentPath = unknownPath.slice(0, -1)
  if (parentPath.length === 0) return null
  const unknownKey = unknownPath.at(-1) ?? ''

  // `statefulset` is a typo of its sibling `statefulSet`, not a misplaced key.
  const siblingPaths = listChildPaths(catalog, parentPath)
  if (siblingPaths.some((path) => endsWithKey(path, unknownKey))) return null

  // A key such as `sync.secrets` exists in both directions of the sync. The preferred direction is searched
  // first.
  if (parentPath.join('.') === 'sync') {
    const [preferredMatch] = findNearestMatches(catalog, syncDirectionPaths, unknownKey)
    return preferredMatch ?? null
  }
  const [match, ...otherMatches] = findNearestMatches(catalog, siblingPaths, unknownKey)
  return match && otherMatches.length === 0 ? match : null
}

const maxSearchedLevels = 3

/**
 * Searches for a key below some sections, level by level. Returns all matches of the first level that has
 * any.
 */
function findNearestMatches(catalog: Catalog, sectionPaths: readonly Path[], key: string): readonly Path[] {
  let pathsOfLevel = sectionPaths
  for (let level = 0; level < maxSearchedLevels; level++) {
    pathsOfLevel = pathsOfLevel.flatMap((path) => listChildPaths(catalog, path))
    const matches = pathsOfLevel.filter((path) => endsWithKey(path, key))
    if (matches.length > 0) return matches
  }
  return []
}

function listChildPaths(catalog: Catalog, path: Path): readonly Path[] {
  return listSchemaKeys(catalog, path).map((key) => [...path, key])
}

/** Ignores the letter case. */
function endsWithKey(path: Path, key: string): boolean {
  return path.at(-1)?.toLowerCase() === key.toLowerCase()
}
