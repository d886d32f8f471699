import { isObject, isSameJson, type Json } from '../../core/index.ts'

type NewKeysByOldKey = ReadonlyMap<string, string>

/** Says where the entries of a section or list are now. Returns null unless it has only additions. */
export function findKeysAmongAdditions(
  before: Json | undefined,
  after: Json | undefined,
): NewKeysByOldKey | null {
  if (Array.isArray(before) && Array.isArray(after)) return findItemsAmongAdditions(before, after)
  if (!isObject(before) || !isObject(after)) return null
  const keys = Object.keys(before)
  return keys.every((key) => isSameJson(before[key], after[key]))
    ? new Map(keys.map((key) => [key, key]))
    : null
}

function findItemsAmongAdditions(before: readonly Json[], after: readonly Json[]): NewKeysByOldKey | null {
  const oldItems = new Set(before.map((item) => JSON.stringify(item)))
  const newIndexes = new Map<string, string>()
  for (const [index, item] of after.entries()) {
    if (isSameJson(item, before[newIndexes.size])) newIndexes.set(String(newIndexes.size), String(index))
    // Of two equal items, either may be the added one.
    else if (oldItems.has(JSON.stringify(item))) return null
  }
  return newIndexes.size === before.length ? newIndexes : null
}
