import type { Json, JsonArray } from '../../text/json.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { read } from '../../text/values/tree.ts'

// Finds out which item of a list became which item after a setting was changed. Without this, one inserted
// item would make all later items look changed.

export interface ItemPairing {
  /** For each item of the old list, its index in the new list; undefined if it has no partner. */
  readonly partnerIndexes: readonly (number | undefined)[]
  /**
   * The indexes of the old items that may be the ones that were removed. For example, from `[a, a]` to `[a]`,
   * either `a` may be gone, so both indexes are ambiguous.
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

/** Items of the old list, with the items of the new list that could be their partners. */
interface Candidates {
  readonly oldItems: readonly Item[]
  readonly newItems: readonly Item[]
}

/**
 * Pairs the items of two lists in five steps, from the most certain to the least. Each step pairs only the
 * items that have no partner yet.
 */
export function pairItems(oldList: JsonArray, newList: JsonArray): ItemPairing {
  const allItems: Candidates = { oldItems: toItems(oldList), newItems: toItems(newList) }
  const ambiguousIndexes = new Set<number>()

  // 1. Pair the items whose value occurs equally often in both lists.
  for (const equalItems of groupUnpairedItems(allItems, getJsonText)) {
    if (hasEqualCounts(equalItems)) pairInOrder(equalItems)
  }

  // 2. Pair equal items within each "stretch", which is a run of items without a partner. For example, from
  //    `[a, x, a]` to `[x, a]`, step 1 has paired `x`. In both lists, the stretch after `x` is `[a]`. So that
  //    `a` has stayed, and the first `a` is gone.
  for (const stretch of listUnpairedStretches(allItems)) {
    // If a stretch has kept its length, the position decides. From `[a, a]` to `[b, a]`, the second `a` has
    // stayed.
    if (hasEqualCounts(stretch)) pairUnchangedPositions(stretch)
    pairEqualItems(stretch, ambiguousIndexes)
  }

  // 3. Pair equal items anywhere in the lists.
  pairEqualItems(allItems, ambiguousIndexes)

  // 4. Pair changed items that have the same kind and name.
  for (const sameNamedItems of groupUnpairedItems(allItems, getKindAndName)) pairInOrder(sameNamedItems)

  // 5. Pair the rest in order, but only if both lists have equally many items left.
  const leftovers = { oldItems: listUnpaired(allItems.oldItems), newItems: listUnpaired(allItems.newItems) }
  if (hasEqualCounts(leftovers)) pairInOrder(leftovers)

  return { partnerIndexes: allItems.oldItems.map(({ partnerIndex }) => partnerIndex), ambiguousIndexes }
}

function toItems(list: JsonArray): readonly Item[] {
  return list.map((value, index) => ({ index, value, jsonText: JSON.stringify(value) }))
}

function getJsonText({ jsonText }: Item): string {
  return jsonText
}

/** Returns an empty text for an item that has neither a kind nor a name. */
function getKindAndName({ value }: Item): string {
  const name = read.scalarAsString(value, ['name']) || read.scalarAsString(value, ['metadata', 'name'])
  return read.string(value, ['kind']) + name
}

function pairUnchangedPositions({ oldItems, newItems }: Candidates): void {
  for (const [position, oldItem] of oldItems.entries()) {
    const newItem = newItems[position]
    if (newItem?.jsonText === oldItem.jsonText) makePartners(oldItem, newItem)
  }
}

/**
 * Pairs equal items in order. If a value has lost some copies, all its old copies are recorded as ambiguous.
 */
function pairEqualItems(candidates: Candidates, ambiguousIndexes: Set<number>): void {
  for (const equalItems of groupUnpairedItems(candidates, getJsonText)) {
    const areSomeGone = equalItems.oldItems.length > equalItems.newItems.length
    if (areSomeGone) {
      for (const { index } of equalItems.oldItems) ambiguousIndexes.add(index)
    }
    pairInOrder(equalItems)
  }
}

/**
 * Groups the unpaired items by a key. A group is left out if its key is empty, or occurs in only one list.
 */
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

/**
 * Lists each stretch of the old list together with the stretch at the same place in the new list. That place
 * is the start of the lists, or right after two partners.
 */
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
