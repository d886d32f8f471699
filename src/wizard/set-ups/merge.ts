import {
  applyEditToValues,
  diffValues,
  isSameJson,
  getAtPath,
  isObject,
  type Json,
  type JsonObject,
  type Path,
  type PathChange,
  toSetOrUnsetEdit,
} from '../../core/index.ts'
import { setUps } from './index.ts'
import { findOwningSetUp, getListItemRank } from './item-order.ts'
import { splitSettingIntoItems, joinItems, replaceItems } from './items.ts'
import type { KeyedItem } from './set-up.ts'

// A three-way merge of Helm values that keeps the user's edits. It is used to restore saved settings and to
// adapt generated ones.
//
// A set-up is a feature that takes several settings, such as a proxy. Set-ups and the user share some lists,
// which are therefore merged item by item. An item is, for example, one flag in a list of arguments, or the
// YAML text of one host manifest. Its key identifies the item in all versions of the list.

/** The three versions of whatever is merged: all values, a list, or one item. */
interface Versions<Value> {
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
type ConflictResolver = (incomingChange: PathChange, itemKey?: string) => boolean

interface MergeRequest extends Versions<JsonObject> {
  /** By default, the current value wins every conflict. */
  readonly mayOverwrite?: ConflictResolver
}

/**
 * Applies the changes from `base` to `incoming` to the `current` values, and returns the result.
 *
 * Example: with base `{a: 1, b: 1}`, incoming `{a: 2, b: 2}` and current `{a: 1, b: 5}`, the result is
 * `{a: 2, b: 5}`.
 */
export function mergeValuesThreeWay({
  current,
  base,
  incoming,
  mayOverwrite = () => false,
}: MergeRequest): JsonObject {
  let mergedValues = current
  for (const change of diffValues(base, incoming)) {
    mergedValues = mergeSetting(change, { current: mergedValues, base, incoming, mayOverwrite })
  }
  return mergedValues
}

/** Checks whether set-ups own some items of the list at `path`, while the user may add others. */
export function isListSharedWithSetUps(path: Path): boolean {
  return setUps.some(({ ownsItemByListPath }) => ownsItemByListPath?.[path.join('.')])
}

/** Returns the current values with one incoming change, or without it if it loses a conflict. */
function mergeSetting(change: PathChange, merge: Required<MergeRequest>): JsonObject {
  const { path, before: baseValue, after: incomingValue } = change
  const { current } = merge
  const hasConflict = !isSameJson(getAtPath(current, path), baseValue)
  if (hasConflict && isListSharedWithSetUps(path))
    return withValue(current, path, mergeSharedList(change, merge))
  const shouldWrite = hasConflict ? merge.mayOverwrite(change) : canSetPath(current, path)
  return shouldWrite ? withValue(current, path, incomingValue) : current
}

/** Returns the values with a new value at a path. If the value is undefined, the setting is removed. */
function withValue(values: JsonObject, path: Path, value: Json | undefined): JsonObject {
  return applyEditToValues(values, toSetOrUnsetEdit({ path, after: value }))
}

/** Checks whether a path can be set without replacing one of the user's values by a map. */
function canSetPath(values: JsonObject, path: Path): boolean {
  return path.every((_, depth) => {
    const parentValue = getAtPath(values, path.slice(0, depth))
    return parentValue === undefined || isObject(parentValue)
  })
}

/** What is needed to merge the items of one shared list. */
interface ListMerge {
  /** The three versions of the whole values that contain the list. */
  readonly allValues: Versions<JsonObject>
  readonly mayOverwrite: ConflictResolver
  /** How the whole list changes from the base to the incoming values. */
  readonly listChange: PathChange
  readonly dottedPath: string
  readonly baseItems: readonly KeyedItem[]
  readonly incomingItems: readonly KeyedItem[]
}

/** Merges a shared list item by item, and returns the new value of its setting. */
function mergeSharedList(
  listChange: PathChange,
  { mayOverwrite, ...allValues }: Required<MergeRequest>,
): Json | undefined {
  const dottedPath = listChange.path.join('.')
  const currentList = getAtPath(allValues.current, listChange.path)
  const currentItems = splitSettingIntoItems(dottedPath, currentList)
  const baseItems = splitSettingIntoItems(dottedPath, listChange.before)
  const incomingItems = splitSettingIntoItems(dottedPath, listChange.after)
  const listMerge = { allValues, mayOverwrite, listChange, dottedPath, baseItems, incomingItems }

  const itemKeys = new Set([...incomingItems, ...baseItems].map(({ key }) => key))
  let mergedItems = currentItems
  for (const itemKey of itemKeys) {
    mergedItems = mergeItem(mergedItems, itemKey, listMerge)
  }
  return mergedItems === currentItems ? currentList : joinItems(dottedPath, mergedItems)
}

/**
 * Returns `currentItems` with the incoming change to the item that has `itemKey`, or the same list if nothing
 * changes.
 */
function mergeItem(
  currentItems: readonly KeyedItem[],
  itemKey: string,
  listMerge: ListMerge,
): readonly KeyedItem[] {
  const { mayOverwrite, listChange, dottedPath, baseItems, incomingItems } = listMerge
  // A key can occur several times, as with a repeated flag. All such items are compared as one value.
  const readItem = (items: readonly KeyedItem[]): Json | undefined => {
    const itemsWithKey = items.filter(({ key }) => key === itemKey)
    return joinItems(dottedPath, itemsWithKey)
  }
  const item = {
    current: readItem(currentItems),
    base: readItem(baseItems),
    incoming: readItem(incomingItems),
  }

  const hasIncomingChange = !isSameJson(item.base, item.incoming)
  if (!hasIncomingChange) return currentItems
  const hasConflict = !isSameJson(item.current, item.base)
  if (!hasConflict) return takeIncomingItem(currentItems, itemKey, listMerge)

  const incomingWins = mayOverwrite({ ...listChange, before: item.base, after: item.incoming }, itemKey)
  // If the item is a manifest, we may be able to keep the changes of both sides.
  const combinedManifest = combineManifestChanges(itemKey, item, listMerge, { incomingWins })
  if (combinedManifest) {
    return replaceItems(currentItems, itemKey, splitSettingIntoItems(dottedPath, combinedManifest))
  }
  return incomingWins ? takeIncomingItem(currentItems, itemKey, listMerge) : currentItems
}

/**
 * Makes the current list agree with the incoming list about one item. The item is removed, replaced or
 * inserted. An inserted item goes before the first item that must follow it.
 */
function takeIncomingItem(
  currentItems: readonly KeyedItem[],
  itemKey: string,
  { allValues, dottedPath, incomingItems }: ListMerge,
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
    getListItemRank(dottedPath, item, allValues.current) >
    getListItemRank(dottedPath, newItem, allValues.incoming)
  const mustFollowNewItem = (item: KeyedItem): boolean =>
    keysFromItemOnwards.includes(item.key) || belongsToLaterSetUp(item)
  return replaceItems(currentItems, itemKey, newItems, mustFollowNewItem)
}

/**
 * Returns the incoming manifest with the user's edits applied to it. The user's edits are the differences
 * between `base` and `current`. Returns undefined if the item is no manifest, or if the changes cannot be
 * combined.
 */
function combineManifestChanges(
  itemKey: string,
  { current, base, incoming }: Versions<Json | undefined>,
  { allValues, dottedPath, incomingItems }: ListMerge,
  { incomingWins }: { readonly incomingWins: boolean },
): string | undefined {
  const areManifests = typeof current === 'string' && typeof base === 'string' && typeof incoming === 'string'
  const incomingItem = incomingItems.find(({ key }) => key === itemKey)
  if (!areManifests || !incomingItem) return undefined
  // Only the set-up that owns a manifest can copy edits. It copies only those that it understands, such as a
  // new backup schedule.
  const mergeManifestChange = findOwningSetUp(
    dottedPath,
    incomingItem,
    allValues.incoming,
  )?.mergeManifestChange
  if (!mergeManifestChange) return undefined
  const copyUserEdits = (manifest: string): string =>
    mergeManifestChange(manifest, /* beforeChange */ base, /* afterChange */ current)

  // If the incoming manifest wins the conflict, the user is about to lose all edits. Every copied edit is a
  // gain.
  if (incomingWins) return copyUserEdits(incoming)
  // If the user's manifest wins, no edit may get lost. As a test, copying the edits to the base must give the
  // user's manifest.
  const areAllEditsCopied = copyUserEdits(base) === current
  return areAllEditsCopied ? copyUserEdits(incoming) : undefined
}
