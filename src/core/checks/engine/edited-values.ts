import type { Edit } from '../../config.ts'
import {
  type Json,
  type Path,
  type JsonArray,
  type JsonObject,
  isObject,
  setOwnProperty,
} from '../../text/json.ts'
import { isSameJson, getAtPath } from '../../text/values/tree.ts'

// Finds out what the edits of a fix do to the values. `pickEditedBranches` reduces the values to the edited
// parts, which keeps the work small for a long values file. `findUnmatchedValues` compares two versions of
// the values.

/** A value that one version of the values has, and another one lacks. */
export interface UnmatchedValue {
  readonly path: Path
  readonly value: Json
  /** What the other version has at this path. */
  readonly otherValue: Json | undefined
}

/**
 * Finds the parts of `value` that are missing or different in `otherValue`. A list item that only has another
 * position does not count. For `{ a: 1, b: 2 }` and `{ a: 1, c: 3 }`, it finds the 2 at `b`.
 */
export function findUnmatchedValues(
  value: Json,
  otherValue: Json | undefined,
  path: Path = [],
): readonly UnmatchedValue[] {
  if (Object.is(value, otherValue)) return []
  if (isObject(value) && (isObject(otherValue) || otherValue === undefined)) {
    return Object.entries(value).flatMap(([key, child]) => {
      const otherChild = otherValue === undefined ? undefined : getAtPath(otherValue, [key])
      return findUnmatchedValues(child, otherChild, [...path, key])
    })
  }
  if (Array.isArray(value) && Array.isArray(otherValue)) return findUnmatchedItems(value, otherValue, path)
  return isSameJson(value, otherValue) ? [] : [{ path, value, otherValue }]
}

function findUnmatchedItems(list: JsonArray, otherList: JsonArray, path: Path): readonly UnmatchedValue[] {
  // A list may have thousands of items, of which a fix changes few. So the items are first compared by
  // identity, which is fast, and only the changed ones by content.
  const changedIndexes: number[] = []
  for (let index = 0; index < list.length; index++) {
    if (list[index] !== otherList[index]) changedIndexes.push(index)
  }
  const compareItem = (index: number): readonly UnmatchedValue[] =>
    findUnmatchedValues(list[index] ?? null, otherList[index], [...path, String(index)])

  // A move changes at least two positions, so a single replaced item needs no search in the other list.
  const isOneItemReplaced = list.length === otherList.length && changedIndexes.length === 1
  if (isOneItemReplaced) return changedIndexes.flatMap(compareItem)

  const hasOnlyMoved = createMovedItemTest(list, otherList)
  return changedIndexes.filter((index) => !hasOnlyMoved(list[index] ?? null)).flatMap(compareItem)
}

/**
 * Returns a function that tells whether an item of `list` is anywhere in `otherList`, as the same object or
 * as an equal copy.
 */
function createMovedItemTest(list: JsonArray, otherList: JsonArray): (item: Json) => boolean {
  const items = new Set(list)
  const otherItems = new Set(otherList)
  // Converting to JSON is slow, so it is skipped for the objects that both lists share.
  const itemsOnlyInOtherList = otherList.filter((item) => !items.has(item))
  const possibleCopiesAsJson = new Set(itemsOnlyInOtherList.map(toCanonicalJson))
  return (item) => {
    if (otherItems.has(item)) return true
    return possibleCopiesAsJson.size > 0 && possibleCopiesAsJson.has(toCanonicalJson(item))
  }
}

/** Writes JSON with sorted keys, so that equal values give the same string. */
function toCanonicalJson(value: Json): string {
  return JSON.stringify(value, (_, child: Json) => {
    if (!isObject(child)) return child
    return Object.fromEntries(Object.entries(child).toSorted(([a], [b]) => (a < b ? -1 : 1)))
  })
}

/** Reduces `values` to the branches that `edits` touch. Sibling keys are dropped; lists are kept whole. */
export function pickEditedBranches(values: JsonObject, edits: readonly Edit[]): JsonObject {
  const editedPaths = edits.map(({ path }) => path)
  return pickBranches(values, editedPaths)
}

function pickBranches(values: JsonObject, branchPaths: readonly Path[]): JsonObject {
  const branches: Record<string, Json> = {}
  for (const key of new Set(branchPaths.map(([firstKey]) => firstKey))) {
    // An empty path selects everything.
    if (key === undefined) return values
    const value = Object.hasOwn(values, key) ? values[key] : undefined
    if (value === undefined) continue
    const childPaths = branchPaths.filter(([firstKey]) => firstKey === key).map((path) => path.slice(1))
    setOwnProperty(branches, key, isObject(value) ? pickBranches(value, childPaths) : value)
  }
  return branches
}
