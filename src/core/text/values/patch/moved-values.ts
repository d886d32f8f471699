import { isObject, type Json, type JsonObject, type Path } from '../../json.ts'
import { diffValues, type PathChange } from '../tree.ts'

// Detects the values that an edit has moved to another path, for example in an upgrade, by comparing the old
// and the new values.

/** A value that is removed at one path and added at another, under the same key. */
export interface MovedValue {
  readonly from: Path
  readonly to: Path
  readonly value: Json
}

/** A duration without a unit is in seconds. */
const secondsByUnit: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3600 }
/** Matches `90`, `30s`, `5m` and `1h`. */
const durationPattern = /^(?<count>\d+)(?<unit>[smh]?)$/
/** Matches the `v1.31` in `v1.31.2`. */
const kubeMinorPattern = /^v1\.\d+(?=\.)/

/** Finds the values that moved between two trees. A value with several possible destinations is left out. */
export function findMovedValues(oldValues: JsonObject, newValues: JsonObject): readonly MovedValue[] {
  const changes = diffValues(oldValues, newValues)
  // A removal and an addition form a move if they have the same "move ID", which is their last key and their
  // value.
  const addedPathsByMoveId = indexAddedPaths(changes)
  const moves: MovedValue[] = []
  for (const change of changes) {
    const { path, before: oldValue, after: newValue } = change
    const isRemoval = oldValue !== undefined && newValue === undefined
    if (!isRemoval) continue
    const destinations = addedPathsByMoveId.get(getMoveId(change)) ?? []
    const [destination] = destinations
    if (destination && destinations.length === 1) moves.push({ from: path, to: destination, value: oldValue })
  }
  return moves
}

function indexAddedPaths(changes: readonly PathChange[]): ReadonlyMap<string, readonly Path[]> {
  const addedPathsByMoveId = new Map<string, Path[]>()
  for (const change of changes) {
    const isAddition = change.before === undefined
    if (!isAddition) continue
    const moveId = getMoveId(change)
    const addedPaths = addedPathsByMoveId.get(moveId) ?? []
    addedPaths.push(change.path)
    addedPathsByMoveId.set(moveId, addedPaths)
  }
  return addedPathsByMoveId
}

function getMoveId(change: PathChange): string {
  const key = change.path.at(-1)?.toLowerCase()
  const value = change.before ?? change.after
  return JSON.stringify([key, normalizeValue(value)])
}

/**
 * Normalises a value, so that we recognise it after a move has converted it: `3600` equals `1h`, and
 * `v1.31.2` equals any other patch release.
 */
function normalizeValue(value: Json | undefined): Json | undefined {
  if (typeof value !== 'string') return value
  const { count, unit = '' } = durationPattern.exec(value)?.groups ?? {}
  if (count !== undefined) return Number(count) * (secondsByUnit[unit] ?? 1)
  const kubeMinor = kubeMinorPattern.exec(value)?.[0]
  return kubeMinor ?? value
}

/**
 * Checks that a move is more than a coincidence. Most sections have `enabled: true`, so such a switch counts
 * only between sections with similar names, such as `virtualScheduler` and `scheduler`.
 */
export function isPlausibleMove({ from, to, value }: MovedValue): boolean {
  const isEnabledSwitch = typeof value === 'boolean' && from.at(-1) === 'enabled'
  if (!isEnabledSwitch) return true
  const oldSectionName = getParentKey(from).toLowerCase()
  const newSectionName = getParentKey(to).toLowerCase()
  return oldSectionName.includes(newSectionName) || newSectionName.includes(oldSectionName)
}

function getParentKey(path: Path): string {
  return path.at(-2) ?? ''
}

/** Checks whether a section that is added takes over a value of a section that is removed. */
export function hasValueMovedBetweenSections(
  removedSection: Json | undefined,
  addedSection: Json | undefined,
): boolean {
  if (!isObject(removedSection) || !isObject(addedSection)) return false
  // Below two different keys, every value of one section counts as removed, and every value of the other as
  // added. The keys are not similar, so a top-level `enabled` in both sections does not count as a move.
  const moves = findMovedValues({ removed: removedSection }, { added: addedSection })
  return moves.some(isPlausibleMove)
}
