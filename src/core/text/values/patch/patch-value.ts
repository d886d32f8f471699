import { type JsonArray, isObject, type Json, type JsonObject } from '../../json.ts'
import { alignLists } from './align-lists.ts'
import {
  type PatchState,
  insertBlockLines,
  removeBlockChildren,
  getChildPlace,
  dropAnchors,
  insertFlowChildren,
  removeFlowChildren,
  type ValuePlace,
} from './edit-children.ts'
import { formatBlockValue, formatFlowValue, formatKey, detectFlowStyle } from './format-value.ts'
import { hasBrokenAlias, planMergeKey } from '../syntax/merge-keys.ts'
import { hasValueMovedBetweenSections } from './moved-values.ts'
import type { YamlNode, YamlChild } from '../syntax/nodes.ts'
import { replaceWholeValue } from './replace-value.ts'
import { isSameJson } from '../tree.ts'

// Walks the syntax tree of a YAML text, and collects in a `PatchState` the text replacements that change its
// values while keeping its formatting and comments. "Flow" style uses braces and brackets, and "block" style
// uses indentation.
//
// An anchor (`&base`) names a value, and an alias (`*base`) repeats that value. A map with a merge key
// (`<<: *base`) inherits the entries of the named map.
//
// An anchor always comes before its aliases. So the walk records what becomes of each anchor, and uses that
// record when it reaches an alias.

type FlowStyle = ReturnType<typeof detectFlowStyle>

/** What happens to the entries of a map. */
interface MapEdit {
  readonly oldValue: JsonObject
  readonly newValue: JsonObject
  readonly newKeysByOldKey: ReadonlyMap<string, string>
  readonly removedChildren: ReadonlySet<YamlChild>
}

/**
 * Changes the value at a place in the text from `oldValue` to `newValue`. Parts that are equal in both are
 * not touched.
 */
export function patchValue(state: PatchState, place: ValuePlace, oldValue: Json, newValue: Json): void {
  const isUnchanged = isSameJson(oldValue, newValue)
  if (isUnchanged && !state.document.hasAliases) return
  if (place.node.kind === 'alias') return patchAlias(state, place, oldValue, newValue)
  if (isUnchanged) return visitUnchangedValue(state, place, oldValue, newValue)
  patchChangedValue(state, place, oldValue, newValue)
}

/**
 * Walks through an unchanged value in a text with aliases. The value may define an anchor, or contain an
 * alias whose anchor changes.
 */
function visitUnchangedValue(state: PatchState, place: ValuePlace, oldValue: Json, newValue: Json): void {
  // This call only serves to reach the anchors and aliases among the children. A value without children needs
  // no edit, so the result does not matter.
  tryPatchChildren(state, place, oldValue, newValue)
  const { anchor } = place.node
  // Aliases further down in the text must know which value their anchor will have.
  if (anchor !== null) state.valuesByAnchor.set(anchor, newValue)
}

/** Edits a changed value child by child if that is possible, and otherwise writes it anew. */
function patchChangedValue(state: PatchState, place: ValuePlace, oldValue: Json, newValue: Json): void {
  const { node, depth } = place
  // If an earlier attempt to edit the text has failed, the caller asks to rewrite all changed values from a
  // certain depth on.
  const isRewriteRequested = depth >= state.wholeRewriteDepth
  if (isRewriteRequested || node.hasUnsupportedSyntax) return replaceWholeValue(state, place, newValue)
  const areChildrenPatched = tryPatchChildren(state, place, oldValue, newValue)
  if (!areChildrenPatched) return replaceWholeValue(state, place, newValue)
  if (node.anchor !== null) recordChangedAnchor(state, node.anchor, newValue)
}

function recordChangedAnchor(state: PatchState, anchorName: string, newValue: Json): void {
  state.valuesByAnchor.set(anchorName, newValue)
  // If `&base` changes, a map with `<<: *base` inherits other entries than before. This flag makes the rest
  // of the walk examine every merge key, even in an unchanged map.
  state.hasChangedAnchors = true
}

/** Keeps an alias if its anchor will have the new value, and otherwise writes the value in its place. */
function patchAlias(state: PatchState, place: ValuePlace, oldValue: Json, newValue: Json): void {
  if (!canKeepAlias(state, place.node, oldValue, newValue)) replaceWholeValue(state, place, newValue)
}

function canKeepAlias(
  { valuesByAnchor }: PatchState,
  alias: YamlNode,
  oldValue: Json,
  newValue: Json,
): boolean {
  // For the alias `*base`, this is `base`.
  const anchorName = alias.anchor ?? ''
  const isAnchorUntouched = !valuesByAnchor.has(anchorName)
  if (isAnchorUntouched) return isSameJson(oldValue, newValue)

  // A removed anchor is recorded with the value undefined.
  const newAnchorValue = valuesByAnchor.get(anchorName)
  const isAnchorRemoved = newAnchorValue === undefined
  return !isAnchorRemoved && isSameJson(newAnchorValue, newValue)
}

/**
 * Edits a map or list child by child. Returns false if that is not possible, because the type changes, or
 * because the old or the new value is empty.
 */
function tryPatchChildren(state: PatchState, place: ValuePlace, oldValue: Json, newValue: Json): boolean {
  const { node } = place
  if (node.children.length === 0) return false
  const staysMap = node.kind === 'map' && isObject(oldValue) && isObject(newValue)
  if (staysMap) {
    if (Object.keys(newValue).length === 0 && !canLoseAllEntries(place)) return false
    patchMap(state, place, oldValue, newValue)
    return true
  }
  const staysList = node.kind === 'list' && Array.isArray(oldValue) && Array.isArray(newValue)
  if (!staysList || newValue.length === 0) return false
  patchList(state, place, oldValue as JsonArray, newValue as JsonArray)
  return true
}

/** Only the top-level map in block style is still a map without any entry. Any other map needs `{}` then. */
function canLoseAllEntries({ node, depth }: ValuePlace): boolean {
  return depth === 0 && !node.isFlow
}

/** Changes a list item by item. */
function patchList(state: PatchState, place: ValuePlace, oldList: JsonArray, newList: JsonArray): void {
  const removedChildren = new Set<YamlChild>()
  // Added items go after the last child that stays. At the start of the list, that child is undefined.
  const addedItemsByPreviousChild = new Map<YamlChild | undefined, Json[]>()
  let previousChild: YamlChild | undefined
  // Each pair of indexes matches an old item with a new one.
  for (const { oldIndex, newIndex } of alignLists(oldList, newList)) {
    const child = oldIndex === null ? undefined : place.node.children[oldIndex]
    if (!child) {
      // The item is not in the text yet, so it is added.
      const addedItems = addedItemsByPreviousChild.get(previousChild) ?? []
      addedItemsByPreviousChild.set(previousChild, [...addedItems, getItem(newList, newIndex)])
    } else if (newIndex === null) {
      // The item is not in the new list, so it is removed.
      dropAnchors(state, child.value)
      removedChildren.add(child)
    } else {
      // The item stays, but its value may change.
      const childPlace = getChildPlace(state, place, child)
      patchValue(state, childPlace, getItem(oldList, oldIndex), getItem(newList, newIndex))
      previousChild = child
    }
  }
  removeChildren(state, place.node, removedChildren)
  for (const [child, items] of addedItemsByPreviousChild) insertItems(state, place.node, child, items)
}

/** Returns the item at an index, or null if there is none. */
function getItem(list: JsonArray, index: number | null): Json {
  if (index === null) return null
  return list[index] ?? null
}

/** Changes a map key by key: it renames, edits, removes and adds entries, in this order. */
function patchMap(state: PatchState, place: ValuePlace, oldValue: JsonObject, newValue: JsonObject): void {
  const { node: map } = place
  const { shouldRemoveMergeKey, inheritedValues } = planMergeKey(state, map, oldValue, newValue)
  const newKeysByOldKey = renameKeys(state, map, oldValue, newValue)
  const isKeyKept = (key: string): boolean => Object.hasOwn(newValue, key) || newKeysByOldKey.has(key)
  const removedChildren = new Set(
    map.children.filter((child) => (child.isMerge ? shouldRemoveMergeKey : !isKeyKept(child.key))),
  )
  // The new value may have only new keys. Removing all old entries would then leave no map to add them to.
  const areAllRemoved = removedChildren.size === map.children.length
  if (areAllRemoved && !canLoseAllEntries(place)) return replaceWholeValue(state, place, newValue)

  const edit: MapEdit = { oldValue, newValue, newKeysByOldKey, removedChildren }
  const brokenDuplicates = patchExistingEntries(state, place, edit)
  const allRemovedChildren = new Set([...removedChildren, ...brokenDuplicates])
  removeChildren(state, map, allRemovedChildren)
  const addedEntries = listAddedEntries(map, edit, inheritedValues)
  if (addedEntries.length > 0) insertEntries(state, map, allRemovedChildren, Object.fromEntries(addedEntries))
}

/**
 * Patches the values of the entries that stay, and drops the anchors of the removed entries.
 *
 * If a key is written twice, only its last entry counts, so the earlier duplicate is not patched. That
 * duplicate is "broken" if it has an alias that no longer works, such as `*base` after `&base` was removed.
 * Returns the broken duplicates, which must be removed too.
 */
function patchExistingEntries(state: PatchState, place: ValuePlace, edit: MapEdit): readonly YamlChild[] {
  const { oldValue, newValue, newKeysByOldKey, removedChildren } = edit
  const lastChildrenByKey = new Map(listOrdinaryEntries(place.node).map((child) => [child.key, child]))
  const brokenDuplicates: YamlChild[] = []
  for (const child of place.node.children) {
    if (removedChildren.has(child)) {
      dropAnchors(state, child.value)
      continue
    }
    if (child.isMerge) continue

    const isLastOfItsKey = lastChildrenByKey.get(child.key) === child
    if (isLastOfItsKey) {
      const newKey = newKeysByOldKey.get(child.key) ?? child.key
      patchValue(
        state,
        getChildPlace(state, place, child),
        oldValue[child.key] ?? null,
        newValue[newKey] ?? null,
      )
    } else if (hasBrokenAlias(state, child.value)) {
      dropAnchors(state, child.value)
      brokenDuplicates.push(child)
    }
  }
  return brokenDuplicates
}

/**
 * Lists the entries of the new value that are neither in the text, nor the result of a rename, nor inherited
 * through `<<`.
 */
function listAddedEntries(
  map: YamlNode,
  { newValue, newKeysByOldKey }: MapEdit,
  inheritedValues: JsonObject,
): readonly [string, Json][] {
  const writtenKeys = new Set([
    ...listOrdinaryEntries(map).map(({ key }) => key),
    ...newKeysByOldKey.values(),
  ])
  const isInherited = (key: string, value: Json): boolean =>
    Object.hasOwn(inheritedValues, key) && isSameJson(inheritedValues[key], value)
  return Object.entries(newValue).filter(([key, value]) => !writtenKeys.has(key) && !isInherited(key, value))
}

/** Lists the entries of a map without its merge keys (`<<`). */
function listOrdinaryEntries(map: YamlNode): readonly YamlChild[] {
  return map.children.filter(({ isMerge }) => !isMerge)
}

/**
 * Finds the removed keys that were really renamed to an added key, and renames them in the text. This keeps
 * the comments next to each key. Returns the new key for each renamed one.
 */
function renameKeys(
  state: PatchState,
  map: YamlNode,
  oldValue: JsonObject,
  newValue: JsonObject,
): ReadonlyMap<string, string> {
  const newKeysByOldKey = new Map<string, string>()
  // With `<<`, the old key could be inherited again after its rename.
  if (map.children.some(({ isMerge }) => isMerge)) return newKeysByOldKey
  let unusedNewKeys = Object.keys(newValue).filter((key) => !Object.hasOwn(oldValue, key))
  for (const { key: oldKey, start, afterIndicatorOffset: afterColon } of map.children) {
    if (Object.hasOwn(newValue, oldKey) || newKeysByOldKey.has(oldKey)) continue
    // A key such as `? name` or `name :` is not renamed.
    const keyText = state.document.source.slice(start, afterColon)
    const quote = ['', '"', "'"].find((mark) => keyText === `${mark}${oldKey}${mark}:`)
    if (quote === undefined) continue
    const newKey = findNewKey(oldValue[oldKey], unusedNewKeys, newValue)
    if (newKey === undefined) continue
    unusedNewKeys = unusedNewKeys.filter((key) => key !== newKey)
    newKeysByOldKey.set(oldKey, newKey)
    const text =
      map.isFlow && quote === ''
        ? formatFlowValue(newKey, detectFlowStyle(state.document, map))
        : formatKey(newKey, quote)
    state.replacements.push({ start, end: afterColon - 1, text })
  }
  return newKeysByOldKey
}

/**
 * Finds the added key that takes over the value of a removed key.
 *
 * The best match has exactly the same value. Otherwise, it is enough that one setting has moved from the
 * removed section to the added one. For example, `timeout` moves if `a: {timeout: 30}` becomes
 * `b: {timeout: 30, retries: 2}`.
 */
function findNewKey(
  removedValue: Json | undefined,
  addedKeys: readonly string[],
  newMap: JsonObject,
): string | undefined {
  return (
    addedKeys.find((key) => isSameJson(newMap[key], removedValue)) ??
    addedKeys.find((key) => hasValueMovedBetweenSections(removedValue, newMap[key]))
  )
}

function removeChildren(state: PatchState, node: YamlNode, removedChildren: ReadonlySet<YamlChild>): void {
  if (removedChildren.size === 0) return
  if (node.isFlow) removeFlowChildren(state, node, removedChildren)
  else removeBlockChildren(state, node, removedChildren)
}

/** Inserts items after a child of a list, or at its start if `previousChild` is undefined. */
function insertItems(
  state: PatchState,
  list: YamlNode,
  previousChild: YamlChild | undefined,
  items: readonly Json[],
): void {
  const { document } = state
  if (!list.isFlow) {
    const { linesBelow } = formatBlockValue(items, document.style, 'own-lines')
    return insertBlockLines(state, list, previousChild, linesBelow)
  }
  const itemStyle = indentFlowStyle(detectFlowStyle(document, list))
  const itemTexts = items.map((item) => formatFlowValue(item, itemStyle))
  insertFlowChildren(state, list, previousChild, itemTexts)
}

/** Inserts entries at the end of a map. */
function insertEntries(
  state: PatchState,
  map: YamlNode,
  removedChildren: ReadonlySet<YamlChild>,
  addedValues: JsonObject,
): void {
  const { document } = state
  if (!map.isFlow) {
    const { linesBelow } = formatBlockValue(addedValues, document.style, 'own-lines')
    return insertBlockLines(state, map, map.children.at(-1), linesBelow)
  }
  const keyStyle = detectFlowStyle(document, map)
  const valueStyle = indentFlowStyle(keyStyle)
  const entryTexts = Object.entries(addedValues).map(
    ([key, value]) => `${formatFlowValue(key, keyStyle)}: ${formatFlowValue(value, valueStyle)}`,
  )
  // Unlike lines in block style, flow entries are joined with commas, so they must follow a child that stays.
  const lastKeptChild = map.children.findLast((child) => !removedChildren.has(child))
  insertFlowChildren(state, map, lastKeptChild, entryTexts)
}

/**
 * Returns the style for the children of a flow map or list, which are indented one step further if they have
 * lines of their own.
 */
function indentFlowStyle(style: FlowStyle): FlowStyle {
  if (style.newlineWithIndent === null) return style
  return { ...style, newlineWithIndent: style.newlineWithIndent + style.indentStep }
}
