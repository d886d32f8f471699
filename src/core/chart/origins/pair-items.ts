import type { Json, JsonArray } from '../../text/json.ts'
import { groupItems } from '../../text/values/group-by.ts'
import { read } from '../../text/values/tree.ts'

// Finds out which item of a list became which item after a setting was changed, so that an inserted item does
// not make all later ones look changed, and equal items are not mistaken for each other.

export interface ItemPairing {
  /** For each item of the old list, its index in the new list; undefined if it has no partner. */
  readonly partners: readonly (number | undefined)[]
  /** Equal items of the old list of which only some remain, with nothing to tell which: `[a, a]` to `[a]`. */
  readonly ambiguousIndexes: ReadonlySet<number>
}

interface Item {
  readonly index: number
  readonly value: Json
  /** The value as JSON text. */
  readonly content: string
  /** The index of its partner in the other list. */
  partner?: number
}

/** The unpaired items of the old and the new list that have the same key. */
type Match = readonly [oldItems: readonly Item[], newItems: readonly Item[]]

const toItems = (list: JsonArray): readonly Item[] =>
  list.map((value, index) => ({ index, value, content: JSON.stringify(value) }))

const listUnpaired = (items: readonly Item[]): readonly Item[] =>
  items.filter(({ partner }) => partner === undefined)

const getKindAndName = ({ value }: Item): string =>
  read.string(value, ['kind']) +
  (read.scalarAsString(value, ['name']) || read.scalarAsString(value, ['metadata', 'name']))

/** Items whose key is empty match nothing. */
function findMatches([oldItems, newItems]: Match, getKey: (item: Item) => string): readonly Match[] {
  const newItemsByKey = groupItems(listUnpaired(newItems), getKey)
  return [...groupItems(listUnpaired(oldItems), getKey)].flatMap(([key, items]): readonly Match[] => {
    const matchingItems = newItemsByKey.get(key)
    return key !== '' && matchingItems ? [[items, matchingItems]] : []
  })
}

const isBalanced = ([oldItems, newItems]: Match): boolean => oldItems.length === newItems.length

function pairInOrder([oldItems, newItems]: Match): void {
  for (const [position, oldItem] of oldItems.entries()) {
    const newItem = newItems[position]
    if (!newItem) return
    oldItem.partner = newItem.index
    newItem.partner = oldItem.index
  }
}

/** Lists the unpaired items between `index` and the next paired item. */
function listRunAfter(items: readonly Item[], index: number): readonly Item[] {
  let end = index + 1
  while (end < items.length && items[end]?.partner === undefined) end++
  return items.slice(index + 1, end)
}

/** Lists the runs of unpaired items that follow the same pair in both lists, or begin both lists. */
function findGaps([oldItems, newItems]: Match): readonly Match[] {
  const gapsAfterPairs = oldItems.flatMap(({ index, partner }): readonly Match[] =>
    partner === undefined ? [] : [[listRunAfter(oldItems, index), listRunAfter(newItems, partner)]],
  )
  const firstGap: Match = [listRunAfter(oldItems, -1), listRunAfter(newItems, -1)]
  return [firstGap, ...gapsAfterPairs].filter((gap) => gap.every((run) => run.length > 0))
}

/**
 * Pairs the items of two lists by content, then by kind and name. Leftover items are paired in order if both
 * lists have equally many.
 */
export function pairItems(before: JsonArray, after: JsonArray): ItemPairing {
  const lists: Match = [toItems(before), toItems(after)]
  const ambiguousIndexes = new Set<number>()
  const findEqualItems = (match: Match): readonly Match[] => findMatches(match, ({ content }) => content)
  const pairEqualItems = (match: Match): void => {
    for (const [oldItems, newItems] of findEqualItems(match)) {
      if (oldItems.length > newItems.length) for (const { index } of oldItems) ambiguousIndexes.add(index)
      pairInOrder([oldItems, newItems])
    }
  }

  findEqualItems(lists).filter(isBalanced).forEach(pairInOrder)
  // If the number of equal items has changed, their neighbours tell them apart: from `[a, x, a]` to `[x, a]`,
  // the first is gone. In a gap that kept its length, the position does: from `[a, a]` to `[b, a]`, the first
  // has changed.
  for (const gap of findGaps(lists)) {
    const [oldRun, newRun] = gap
    if (isBalanced(gap))
      for (const [position, oldItem] of oldRun.entries()) {
        const newItem = newRun[position]
        if (newItem?.content === oldItem.content) pairInOrder([[oldItem], [newItem]])
      }
    pairEqualItems(gap)
  }
  pairEqualItems(lists)
  findMatches(lists, getKindAndName).forEach(pairInOrder)
  const leftovers: Match = [listUnpaired(lists[0]), listUnpaired(lists[1])]
  if (isBalanced(leftovers)) pairInOrder(leftovers)
  return { partners: lists[0].map(({ partner }) => partner), ambiguousIndexes }
}
