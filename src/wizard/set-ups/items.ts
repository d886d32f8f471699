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

// Edits settings that hold several "items": lists of flags, variables or volumes, and texts with several
// manifests. Each item has a key, such as the name of the flag. The keys let a set-up change its own items
// and leave the user's items alone.
//
// An item consists of "elements", which are entries of the list or texts of manifests. Most items have one
// element, but a flag may have two: `--v` and `4`.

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
  if (path.endsWith('.extraArgs')) {
    const flags = parseFlagList(asList(value))
    return flags.map((flag) => ({ key: flag.name, elements: flag.items }))
  }
  if (isManifestsPath(path)) {
    const manifestTexts = splitManifestTexts(typeof value === 'string' ? value : '')
    return manifestTexts.map((text) => ({ key: getManifestKey(text), elements: [text] }))
  }
  return asList(value).map((element) => ({ key: getElementKey(element), elements: [element] }))
}

/** Joins items into the value of a setting again. Returns undefined if there are no items. */
export function joinItems(path: string, items: readonly KeyedItem[]): Json | undefined {
  const elements = items.flatMap((item) => item.elements)
  if (elements.length === 0) return undefined
  return isManifestsPath(path) ? (elements as readonly string[]).join('---\n') : elements
}

/**
 * Removes all items that have `key`, and inserts `newItems` at the first of these positions that exists:
 * 1. where the last item with `key` was
 * 2. before the first item for which `belongsAfterNewItems` is true
 * 3. at the end
 */
export function replaceItems(
  items: readonly KeyedItem[],
  key: string,
  newItems: readonly KeyedItem[],
  belongsAfterNewItems: (item: KeyedItem) => boolean = () => false,
): readonly KeyedItem[] {
  let insertIndex = items.findLastIndex((item) => item.key === key)
  if (insertIndex === -1) insertIndex = items.findIndex(belongsAfterNewItems)
  if (insertIndex === -1) insertIndex = items.length
  const hasOtherKey = (item: KeyedItem): boolean => item.key !== key
  const itemsBefore = items.slice(0, insertIndex).filter(hasOtherKey)
  const itemsAfter = items.slice(insertIndex).filter(hasOtherKey)
  return [...itemsBefore, ...newItems, ...itemsAfter]
}

/**
 * Adds or replaces an item in the list at `path`. To remove an item, pass its key without elements.
 * @param keyOrder the order in which the items with these keys must stand
 */
export function withKeyedItem(
  values: JsonObject,
  path: string,
  item: KeyedItem,
  keyOrder: readonly string[] = [],
): JsonObject {
  // A key that is not in `keyOrder` has the index -1, so its item comes before all listed ones.
  const belongsAfterItem = (other: KeyedItem): boolean =>
    keyOrder.indexOf(other.key) > keyOrder.indexOf(item.key)
  const oldItems = splitSettingIntoItems(path, getDottedValue(values, path))
  const newItems = replaceItems(oldItems, item.key, [item], belongsAfterItem)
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
    // Whether an item is owned may depend on a setting that was just removed, so the original values decide.
    const remainingItems = allItems.filter((item) => !isOwned(item, originalValues))
    if (remainingItems.length < allItems.length)
      values = withDottedValue(values, path, joinItems(path, remainingItems))
  }
  return values
}
