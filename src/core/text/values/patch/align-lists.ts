import type { JsonArray } from '../../json.ts'
import { isSameJson } from '../tree.ts'

// Matches the items of an old list with those of a new one, so that an edit can leave as many items untouched
// as possible.

/** An old item and the new item that it becomes. */
interface IndexPair {
  readonly oldIndex: number
  readonly newIndex: number
}

/** An item that is kept or changed, removed (`newIndex` is null), or added (`oldIndex` is null). */
export interface ListEditStep {
  readonly oldIndex: number | null
  readonly newIndex: number | null
}

/**
 * The search for equal items compares each old item with each new one. If the product of the two lengths is
 * above this limit, the items are matched by order alone.
 */
const maxComparisons = 250_000

/**
 * Returns the steps that convert one list to another, in order. For `[a, b, c]` and `[a, c, d]`, they keep
 * `a`, remove `b`, keep `c` and add `d`.
 */
export function alignLists(oldList: JsonArray, newList: JsonArray): readonly ListEditStep[] {
  const steps: ListEditStep[] = []
  let oldIndex = 0
  let newIndex = 0
  // Adds the steps for the items before the next equal pair, and advances both indexes to that pair. These
  // items are matched by order: changes in place first, then removals and additions.
  const addStepsUntil = (oldEnd: number, newEnd: number): void => {
    for (; oldIndex < oldEnd && newIndex < newEnd; oldIndex++, newIndex++) steps.push({ oldIndex, newIndex })
    for (; oldIndex < oldEnd; oldIndex++) steps.push({ oldIndex, newIndex: null })
    for (; newIndex < newEnd; newIndex++) steps.push({ oldIndex: null, newIndex })
  }
  for (const equalPair of findEqualPairs(oldList, newList)) {
    addStepsUntil(equalPair.oldIndex, equalPair.newIndex)
    steps.push(equalPair)
    oldIndex++
    newIndex++
  }
  addStepsUntil(oldList.length, newList.length)
  return steps
}

/**
 * Finds the items that stay the same, in order. The common start and end are taken first, so that only the
 * middle needs the expensive search.
 */
function findEqualPairs(oldList: JsonArray, newList: JsonArray): readonly IndexPair[] {
  const shorterLength = Math.min(oldList.length, newList.length)
  const pairs: IndexPair[] = []
  let middleStart = 0
  while (middleStart < shorterLength && isSameJson(oldList[middleStart], newList[middleStart])) {
    pairs.push({ oldIndex: middleStart, newIndex: middleStart })
    middleStart++
  }
  const oldRest = oldList.slice(middleStart)
  const newRest = newList.slice(middleStart)
  const commonEndLength = countEqualLastItems(oldRest, newRest)
  const oldMiddle = oldRest.slice(0, oldRest.length - commonEndLength)
  const newMiddle = newRest.slice(0, newRest.length - commonEndLength)
  for (const { oldIndex, newIndex } of findLongestCommonSubsequence(oldMiddle, newMiddle)) {
    pairs.push({ oldIndex: middleStart + oldIndex, newIndex: middleStart + newIndex })
  }
  for (let distanceFromEnd = commonEndLength; distanceFromEnd > 0; distanceFromEnd--) {
    pairs.push({ oldIndex: oldList.length - distanceFromEnd, newIndex: newList.length - distanceFromEnd })
  }
  return pairs
}

function countEqualLastItems(oldList: JsonArray, newList: JsonArray): number {
  const shorterLength = Math.min(oldList.length, newList.length)
  let count = 0
  while (count < shorterLength && isSameJson(oldList.at(-1 - count), newList.at(-1 - count))) count++
  return count
}

function findLongestCommonSubsequence(oldList: JsonArray, newList: JsonArray): readonly IndexPair[] {
  if (oldList.length * newList.length > maxComparisons) return []
  const getCommonLength = tabulateCommonLengths(oldList, newList)
  const pairs: IndexPair[] = []
  let oldIndex = 0
  let newIndex = 0
  while (oldIndex < oldList.length && newIndex < newList.length) {
    if (isSameJson(oldList[oldIndex], newList[newIndex])) {
      pairs.push({ oldIndex, newIndex })
      oldIndex++
      newIndex++
      continue
    }
    // Skip the item without which the longer common subsequence remains.
    const lengthWithoutOldItem = getCommonLength(oldIndex + 1, newIndex)
    const lengthWithoutNewItem = getCommonLength(oldIndex, newIndex + 1)
    if (lengthWithoutOldItem >= lengthWithoutNewItem) oldIndex++
    else newIndex++
  }
  return pairs
}

/**
 * Returns a function that gives the length of the longest common subsequence of `oldList.slice(oldIndex)` and
 * `newList.slice(newIndex)`.
 */
function tabulateCommonLengths(
  oldList: JsonArray,
  newList: JsonArray,
): (oldIndex: number, newIndex: number) => number {
  // The table has a row for each old index, and is stored row after row. Its last row and column stay 0.
  const rowLength = newList.length + 1
  const table = new Uint32Array((oldList.length + 1) * rowLength)
  const getCommonLength = (oldIndex: number, newIndex: number): number =>
    table[oldIndex * rowLength + newIndex] ?? 0
  for (let oldIndex = oldList.length - 1; oldIndex >= 0; oldIndex--) {
    for (let newIndex = newList.length - 1; newIndex >= 0; newIndex--) {
      table[oldIndex * rowLength + newIndex] = isSameJson(oldList[oldIndex], newList[newIndex])
        ? getCommonLength(oldIndex + 1, newIndex + 1) + 1
        : Math.max(getCommonLength(oldIndex + 1, newIndex), getCommonLength(oldIndex, newIndex + 1))
    }
  }
  return getCommonLength
}
