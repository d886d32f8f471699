/** Groups items by a key, and keeps their order. `Map.groupBy` needs Safari 17.4, and we support 17. */
export function groupItems<T>(
  items: readonly T[],
  getKey: (item: T) => string,
): ReadonlyMap<string, readonly T[]> {
  const groups = new Map<string, T[]>()
  for (const item of items) {
    const group = groups.get(getKey(item))
    if (group) group.push(item)
    else groups.set(getKey(item), [item])
  }
  return groups
}

/**
 * Returns the indexes of the items whose key an earlier item already has. Items whose key is null are
 * ignored.
 */
export function findDuplicateIndexes<T>(
  items: readonly T[],
  getKey: (item: T) => string | null,
): ReadonlySet<number> {
  const seenKeys = new Set<string | null>()
  const duplicates = new Set<number>()
  for (const [index, item] of items.entries()) {
    const key = getKey(item)
    if (key !== null && seenKeys.has(key)) duplicates.add(index)
    seenKeys.add(key)
  }
  return duplicates
}
