import type { Json, JsonArray } from '../../text/json.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { read } from '../../text/values/tree.ts'

// Finds out which item of a list became which item after a setting was changed, so that an inserted item does
// not make all later ones look changed, and equal items are not mistaken for each other.

export interface ItemPairing {
  /** For each item of the old list, its index in the new list; undefined if it has no partner. */
  readonly partnerIndexes: readonly (number | undefined)[]
  /**
   * The indexes of equal old items of which some are gone, if it is unclear which. From `[a, a]` to `[a]`,
   * both indexes are ambiguous.
   */
  readonly ambiguousIndexes: ReadonlySet<number>
}

interface Item {
  readonly index: number
  readonly value: Json
  readonly jsonText: string
  /** The index of its partner in the other list. The steps of `pairItems` fill this in. */
  partnerIndex?: number
}

/** Some or all items of the old list, with the items of the new list that could be their partners. */
interface Candidates {
  readonly oldItems: readonly Item[]
  readonly newItems: readonly Item[]
}

/**
 * Pairs the items of two lists in five steps, from the most certain to the least. Each step pairs only what
 * is left.
 */
export function pairItems(oldList: JsonArray, newList: JsonArray): ItemPairing {
  const allItems: Candidates = { oldItems: toItems(oldList), newItems: toItems(newList) }
  const ambiguousIndexes = new Set<number>()
  pairUnchangedItems(allItems)
  pairWithinStretches(allItems, ambiguousIndexes)
  pairEqualItems(allItems, ambiguousIndexes)
  pairByKindAndName(allItems)
  pairLeftovers(allItems)
  return { partnerIndexes: allItems.oldItems.map(({ partnerIndex }) => partnerIndex), ambiguousIndexes }
}

function toItems(list: JsonArray): readonly Item[] {
  return list.map((value, index) => ({ index, value, jsonText: JSON.stringify(value) }))
}

/** Pairs the items whose value occurs equally often in both lists. */
function pairUnchangedItems(allItems: Candidates): void {
  for (const equalItems of groupUnpairedItems(allItems, ({ jsonText }) => jsonText)) {
    if (hasEqualCounts(equalItems)) pairInOrder(equalItems)
  }
}

/**
 * Pairs equal items within each "stretch", which is a run of unpaired items between paired neighbours. This
 * tells repeated items apart: from `[a, x, a]` to `[x, a]`, the first `a` is gone. In a stretch that kept its
 * length, the position tells them apart: from `[a, a]` to `[b, a]`, the first has changed.
 */
function pairWithinStretches(allItems: Candidates, ambiguousIndexes: Set<number>): void {
  for (const stretch of listUnpairedStretches(allItems)) {
    if (hasEqualCounts(stretch)) pairEqualItemsAtSamePosition(stretch)
    pairEqualItems(stretch, ambiguousIndexes)
  }
}

function pairEqualItemsAtSamePosition({ oldItems, newItems }: Candidates): void {
  for (const [position, oldItem] of oldItems.entries()) {
    const newItem = newItems[position]
    if (newItem?.jsonText === oldItem.jsonText) makePartners(oldItem, newItem)
  }
}

/** Pairs equal items in order. If the old list has more of them, all of these are recorded as ambiguous. */
function pairEqualItems(candidates: Candidates, ambiguousIndexes: Set<number>): void {
  for (const equalItems of groupUnpairedItems(candidates, ({ jsonText }) => jsonText)) {
    const areSomeGone = equalItems.oldItems.length > equalItems.newItems.length
    if (areSomeGone) {
      for (const { index } of equalItems.oldItems) ambiguousIndexes.add(index)
    }
    pairInOrder(equalItems)
  }
}

function pairByKindAndName(allItems: Candidates): void {
  for (const sameNamedItems of groupUnpairedItems(allItems, getKindAndName)) {
    pairInOrder(sameNamedItems)
  }
}

function getKindAndName({ value }: Item): string {
  const name = read.scalarAsString(value, ['name']) || read.scalarAsString(value, ['metadata', 'name'])
  return read.string(value, ['kind']) + name
}

/** Pairs the remaining items in order, but only if both lists have equally many. */
function pairLeftovers({ oldItems, newItems }: Candidates): void {
  const leftovers: Candidates = { oldItems: listUnpaired(oldItems), newItems: listUnpaired(newItems) }
  if (hasEqualCounts(leftovers)) pairInOrder(leftovers)
}

/** Returns one group for each key that unpaired items of both lists have. An empty key forms no group. */
function groupUnpairedItems(candidates: Candidates, getKey: (item: Item) => string): readonly Candidates[] {
  const oldItemsByKey = groupItems(listUnpaired(candidates.oldItems), getKey)
  const newItemsByKey = groupItems(listUnpaired(candidates.newItems), getKey)
  const groups: Candidates[] = []
  for (const [key, oldItems] of oldItemsByKey) {
    const newItems = newItemsByKey.get(key)
    if (key !== '' && newItems) groups.push({ oldItems, newItems })
  }
  return groups
}

/** Lists the stretches of unpaired items that begin both lists, or that follow the same pair in both. */
function listUnpairedStretches({ oldItems, newItems }: Candidates): readonly Candidates[] {
  const stretches: Candidates[] = [
    { oldItems: takeWhileUnpaired(oldItems, 0), newItems: takeWhileUnpaired(newItems, 0) },
  ]
  for (const { index, partnerIndex } of oldItems) {
    if (partnerIndex === undefined) continue
    stretches.push({
      oldItems: takeWhileUnpaired(oldItems, index + 1),
      newItems: takeWhileUnpaired(newItems, partnerIndex + 1),
    })
  }
  return stretches.filter((stretch) => stretch.oldItems.length > 0 && stretch.newItems.length > 0)
}

function takeWhileUnpaired(items: readonly Item[], startIndex: number): readonly Item[] {
  let endIndex = startIndex
  while (endIndex < items.length && items[endIndex]?.partnerIndex === undefined) endIndex++
  return items.slice(startIndex, endIndex)
}

function listUnpaired(items: readonly Item[]): readonly Item[] {
  return items.filter(({ partnerIndex }) => partnerIndex === undefined)
}

function hasEqualCounts({ oldItems, newItems }: Candidates): boolean {
  return oldItems.length === newItems.length
}

function pairInOrder({ oldItems, newItems }: Candidates): void {
  for (const [position, oldItem] of oldItems.entries()) {
    const newItem = newItems[position]
    if (!newItem) return
    makePartners(oldItem, newItem)
  }
}

function makePartners(oldItem: Item, newItem: Item): void {
  oldItem.partnerIndex = newItem.index
  newItem.partnerIndex = oldItem.index
}
