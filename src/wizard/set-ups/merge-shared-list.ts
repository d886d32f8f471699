import { isSameJson, getAtPath, type Json, type JsonObject, type PathChange } from '../../core/index.ts'
import { findOwningSetUp, getListItemRank } from './item-order.ts'
import { splitSettingIntoItems, joinItems, replaceItems } from './items.ts'
import type { KeyedItem } from './set-up.ts'

// A three-way merge of one list that the user shares with set-ups. A set-up is a feature that takes several
// settings, such as a proxy.
//
// The list is merged item by item. An item is, for example, one flag in a list of arguments, or the YAML text
// of one host manifest. Its key identifies the item in all versions of the list.

/** The three versions of whatever is merged. */
export interface Versions<Value> {
  /** The version that receives the changes. It may contain edits of the user. */
  readonly current: Value
  /** The common ancestor of the other two. */
  readonly base: Value
  /** The version whose differences from `base` are applied. */
  readonly incoming: Value
}

/**
 * Decides a conflict: true lets the incoming change overwrite the current value. `itemKey` identifies the
 * item if the conflict is in a shared list.
 */
export type ConflictResolver = (incomingChange: PathChange, itemKey?: string) => boolean

/**
 * What one version of the list says about one key. It is the value that the setting would have if it held
 * only the items with that key:
 * - For host manifests, this is a string with YAML.
 * - For any other list, this is an array, such as `['--v', '4']` for the key of that flag.
 * - It is undefined if no item has the key.
 */
type ItemContent = Json | undefined

interface SharedList {
  readonly dottedPath: string
  readonly baseItems: readonly KeyedItem[]
  readonly incomingItems: readonly KeyedItem[]
  /** The Helm values that contain the list. They tell which set-up owns an item. */
  readonly helmValues: Versions<JsonObject>
  /** Decides a conflict about the item with this key. */
  readonly doesIncomingSideWin: (itemKey: string, content: Versions<ItemContent>) => boolean
}

/**
 * Returns the merged value of the setting that holds the list.
 * @param change how that setting changes from the base to the incoming values
 */
export function mergeSharedList(
  change: PathChange,
  helmValues: Versions<JsonObject>,
  mayOverwrite: ConflictResolver,
): Json | undefined {
  const dottedPath = change.path.join('.')
  const currentValue = getAtPath(helmValues.current, change.path)
  const currentItems = splitSettingIntoItems(dottedPath, currentValue)
  const list: SharedList = {
    dottedPath,
    baseItems: splitSettingIntoItems(dottedPath, change.before),
    incomingItems: splitSettingIntoItems(dottedPath, change.after),
    helmValues,
    doesIncomingSideWin: (itemKey, content) =>
      mayOverwrite({ ...change, before: content.base, after: content.incoming }, itemKey),
  }

  const itemKeys = new Set([...list.incomingItems, ...list.baseItems].map(({ key }) => key))
  let mergedItems = currentItems
  for (const itemKey of itemKeys) {
    mergedItems = mergeItem(mergedItems, itemKey, list)
  }
  return mergedItems === currentItems ? currentValue : joinItems(dottedPath, mergedItems)
}

/**
 * Returns `currentItems` with the incoming change to the item that has `itemKey`, or the same array if
 * nothing changes.
 */
function mergeItem(
  currentItems: readonly KeyedItem[],
  itemKey: string,
  list: SharedList,
): readonly KeyedItem[] {
  const readContent = (items: readonly KeyedItem[]): ItemContent => {
    // A key can occur several times, as with a repeated flag.
    const itemsWithKey = items.filter(({ key }) => key === itemKey)
    return joinItems(list.dottedPath, itemsWithKey)
  }
  const content = {
    current: readContent(currentItems),
    base: readContent(list.baseItems),
    incoming: readContent(list.incomingItems),
  }

  const hasIncomingChange = !isSameJson(content.base, content.incoming)
  if (!hasIncomingChange) return currentItems
  const hasUserEdits = !isSameJson(content.current, content.base)
  if (!hasUserEdits) return takeIncomingItem(currentItems, itemKey, list)

  // Both sides have changed the item. If it is a manifest, we try to carry the user's edits over to the
  // incoming manifest. Some edits may be lost on the way, which is acceptable only if the incoming side wins.
  const incomingWins = list.doesIncomingSideWin(itemKey, content)
  const mergedManifest = mergeManifest(itemKey, content, list, { mustKeepAllUserEdits: !incomingWins })
  if (mergedManifest) {
    const manifestItems = splitSettingIntoItems(list.dottedPath, mergedManifest)
    return replaceItems(currentItems, itemKey, manifestItems)
  }
  return incomingWins ? takeIncomingItem(currentItems, itemKey, list) : currentItems
}

/**
 * Makes the current list agree with the incoming list about one item. The item is removed, replaced or
 * inserted. An inserted item goes before the first item that must follow it.
 */
function takeIncomingItem(
  currentItems: readonly KeyedItem[],
  itemKey: string,
  { helmValues, dottedPath, incomingItems }: SharedList,
): readonly KeyedItem[] {
  // A repeated flag has several items with the same key, which are written together.
  const newItems = incomingItems.filter(({ key }) => key === itemKey)
  const [newItem] = newItems
  if (!newItem) return currentItems.filter(({ key }) => key !== itemKey)

  // An item must follow the new one if it does so in the incoming list.
  const keysFromItemOnwards = incomingItems.slice(incomingItems.indexOf(newItem)).map(({ key }) => key)
  // Set-ups have a fixed order, so an item must also follow if it belongs to a later set-up. The rank of an
  // item is its place in that order.
  const belongsToLaterSetUp = (item: KeyedItem): boolean =>
    getListItemRank(dottedPath, item, helmValues.current) >
    getListItemRank(dottedPath, newItem, helmValues.incoming)
  const mustFollowNewItem = (item: KeyedItem): boolean =>
    keysFromItemOnwards.includes(item.key) || belongsToLaterSetUp(item)
  return replaceItems(currentItems, itemKey, newItems, mustFollowNewItem)
}

/**
 * Returns the incoming manifest with the user's edits applied to it. The user's edits are the differences
 * between `base` and `current`. Returns undefined if the item is no manifest, or if the edits cannot be
 * applied.
 */
function mergeManifest(
  itemKey: string,
  { current, base, incoming }: Versions<ItemContent>,
  { helmValues, dottedPath, incomingItems }: SharedList,
  { mustKeepAllUserEdits }: { readonly mustKeepAllUserEdits: boolean },
): string | undefined {
  // Only the content of a manifest is a string. The content of a flag is an array.
  const areManifests = typeof current === 'string' && typeof base === 'string' && typeof incoming === 'string'
  const incomingItem = incomingItems.find(({ key }) => key === itemKey)
  if (!areManifests || !incomingItem) return undefined

  // The set-up that owns the manifest may offer a function `(manifest, before, after)`. The function makes
  // the same change to `manifest` that leads from `before` to `after`.
  const applyChange = findOwningSetUp(dottedPath, incomingItem, helmValues.incoming)?.mergeManifestChange
  if (!applyChange) return undefined
  const applyUserEdits = (manifest: string): string => applyChange(manifest, base, current)

  if (mustKeepAllUserEdits) {
    // The set-up understands only some edits, such as a new backup schedule, and drops the others. It has
    // understood all edits if it can rebuild the user's manifest from the base.
    const areAllEditsUnderstood = applyUserEdits(base) === current
    if (!areAllEditsUnderstood) return undefined
  }
  return applyUserEdits(incoming)
}
