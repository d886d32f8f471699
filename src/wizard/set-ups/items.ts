import {
  getAtPath,
  type Json,
  type JsonObject,
  asList,
  parseFlagList,
  readEmbeddedManifest,
  splitManifestTexts,
} from '../../core/index.ts'
import { getDottedValue, withDottedValue } from '../form/conditions.ts'
import type { KeyedItem, OwnedValues } from './set-up.ts'

// Edits settings that hold several items: lists of flags, variables or volumes, and texts with several
// manifests. Each item has a key, such as the name of the flag, so that a set-up (a feature that takes
// several settings) can change its own items and leave the user's alone.
// An item consists of elements, which are entries of the list or texts of manifests. Most items have one, but
// a flag may have two: `--v` and `4`.

const isManifestsPath = (path: string): boolean => /\.manifests(?:Template)?$/.test(path)

function getManifestKey(text: string): string {
  const { kind, name } = readEmbeddedManifest(text)
  // Manifests without a name are told apart by their whole text.
  return `${kind}/${name || text}`
}

function getElementKey(element: Json): string {
  const name = getAtPath(element, ['name'])
  return typeof name === 'string' ? name : JSON.stringify(element)
}

/** Splits the value of the setting at a dotted path into its items. */
export function splitSettingIntoItems(path: string, value: Json | undefined): readonly KeyedItem[] {
  if (path.endsWith('.extraArgs'))
    return parseFlagList(asList(value)).map(({ name, items }) => ({ key: name, elements: items }))
  if (!isManifestsPath(path))
    return asList(value).map((element) => ({ key: getElementKey(element), elements: [element] }))
  return splitManifestTexts(typeof value === 'string' ? value : '').map((text) => ({
    key: getManifestKey(text),
    elements: [text],
  }))
}

/** Joins items into the value of a setting again. Returns undefined if there are no items. */
export function joinItems(path: string, items: readonly KeyedItem[]): Json | undefined {
  const elements = items.flatMap((item) => item.elements)
  if (elements.length === 0) return undefined
  return isManifestsPath(path) ? (elements as readonly string[]).join('---\n') : elements
}

/**
 * Replaces all items that have `key` by `newItems`, at the position of the last one. If no item has the key,
 * they go before the first item that must follow them, or else at the end.
 */
export function replaceItems(
  items: readonly KeyedItem[],
  key: string,
  newItems: readonly KeyedItem[],
  mustFollowNewItems: (item: KeyedItem) => boolean = () => false,
): readonly KeyedItem[] {
  let insertIndex = items.findLastIndex((item) => item.key === key)
  if (insertIndex === -1) insertIndex = items.findIndex(mustFollowNewItems)
  if (insertIndex === -1) insertIndex = items.length
  // An old item with this key is removed, unless it is itself one of the new items.
  const shouldKeep = (item: KeyedItem): boolean => item.key !== key || newItems.includes(item)
  const itemsBefore = items.slice(0, insertIndex).filter(shouldKeep)
  const itemsAfter = items.slice(insertIndex).filter(shouldKeep)
  return [...itemsBefore, ...newItems, ...itemsAfter]
}

/**
 * Adds or replaces an item in the list at `path`. To remove an item, pass its key without elements.
 * @param keyOrder keys in the order that their items must have. An item with an unlisted key is added before
 *   all of these.
 */
export function withKeyedItem(
  values: JsonObject,
  path: string,
  item: KeyedItem,
  keyOrder: readonly string[] = [],
): JsonObject {
  const mustFollowItem = (other: KeyedItem): boolean =>
    keyOrder.indexOf(other.key) > keyOrder.indexOf(item.key)
  const oldItems = splitSettingIntoItems(path, getDottedValue(values, path))
  const newItems = replaceItems(oldItems, item.key, [item], mustFollowItem)
  return withDottedValue(values, path, joinItems(path, newItems))
}

/** Adds the manifests in `text` to those at `path`. They replace manifests of the same kind and name. */
export const withManifests = (values: JsonObject, path: string, text: string): JsonObject =>
  splitSettingIntoItems(path, text).reduce((result, item) => withKeyedItem(result, path, item), values)

/** Removes the settings and list items that belong to a set-up. */
export function withoutOwnedValues(
  originalValues: JsonObject,
  { ownedPaths = [], ownsItemByListPath = {} }: OwnedValues,
): JsonObject {
  let values = originalValues
  for (const path of ownedPaths) values = withDottedValue(values, path, undefined)
  for (const [path, isOwned] of Object.entries(ownsItemByListPath)) {
    const allItems = splitSettingIntoItems(path, getDottedValue(values, path))
    // Ownership is judged by the original values, because it may depend on settings that are removed by now.
    const remainingItems = allItems.filter((item) => !isOwned(item, originalValues))
    if (remainingItems.length < allItems.length)
      values = withDottedValue(values, path, joinItems(path, remainingItems))
  }
  return values
}
