import { isObject, type Json, type JsonObject } from '../../json.ts'
import type { PatchState } from '../patch/edit-children.ts'
import type { YamlChild, YamlNode } from './nodes.ts'
import { isSameJson } from '../tree.ts'

// A YAML map can inherit entries from anchors through a merge key, as in `<<: *defaults`. This file decides
// whether merge keys and aliases still work after an edit has changed or removed anchors.
//
// `state.valuesByAnchor` has the value that each anchor will have after the edit, or undefined if the edit
// removes the anchor. Anchors that the edit has not visited are missing from that map.

/** What happens to the merge key of a map that is edited. */
export interface MergeKeyPlan {
  readonly shouldRemoveMergeKey: boolean
  /**
   * The entries that the edit need not write into the map, because the merge key provides them. An unchanged
   * map needs no writing at all, so all of its entries are listed.
   */
  readonly inheritedValues: JsonObject
}

/**
 * Keeps the merge key of a map if we know which keys it will provide, and if the new value has all of those
 * keys.
 */
export function planMergeKey(
  state: PatchState,
  map: YamlNode,
  oldValue: JsonObject,
  newValue: JsonObject,
): MergeKeyPlan {
  const mergeEntry = map.children.find((child) => child.isMerge)
  if (!mergeEntry) return { shouldRemoveMergeKey: false, inheritedValues: {} }
  // An unchanged map needs no new entries.
  const isUnchanged = !state.hasChangedAnchors && isSameJson(oldValue, newValue)
  if (isUnchanged) return { shouldRemoveMergeKey: false, inheritedValues: newValue }

  const inheritedValues = findInheritedValues(state, map, mergeEntry)
  const canKeepMergeKey =
    inheritedValues !== null && Object.keys(inheritedValues).every((key) => Object.hasOwn(newValue, key))
  if (canKeepMergeKey) return { shouldRemoveMergeKey: false, inheritedValues }
  return { shouldRemoveMergeKey: true, inheritedValues: {} }
}

/**
 * Returns the entries that a merge key provides after the edit. Returns null if we cannot rely on them: the
 * map has a second merge key, a source is not an anchor known to be a map, or an inherited key is also
 * written above the merge key.
 */
function findInheritedValues(state: PatchState, map: YamlNode, mergeEntry: YamlChild): JsonObject | null {
  const hasSecondMergeKey = map.children.some((child) => child.isMerge && child !== mergeEntry)
  if (hasSecondMergeKey) return null
  const { value } = mergeEntry
  const sources = value.kind === 'list' ? value.children.map((child) => child.value) : [value]
  const entries: [string, Json][] = []
  for (const source of sources) {
    const anchorValue = source.kind === 'alias' ? state.valuesByAnchor.get(source.anchor ?? '') : undefined
    if (!isObject(anchorValue)) return null
    // Of several sources, the first wins, so its entries have to come last.
    entries.unshift(...Object.entries(anchorValue))
  }
  const inheritedValues = Object.fromEntries(entries)
  // In a map with `a: 1` above `<<: *defaults`, YAML parsers disagree on whether the inherited `a` wins.
  const hasConflictAbove = map.children.some(
    (child) => child.start < mergeEntry.start && Object.hasOwn(inheritedValues, child.key),
  )
  return hasConflictAbove ? null : inheritedValues
}

/**
 * Checks whether a value refers to an anchor that the edit removes, or merges an anchor that is no longer a
 * map.
 */
export function hasBrokenAlias(state: PatchState, node: YamlNode, isBelowMergeKey = false): boolean {
  if (node.kind !== 'alias') {
    return node.children.some((child) => hasBrokenAlias(state, child.value, isBelowMergeKey || child.isMerge))
  }
  const anchorName = node.anchor ?? ''
  const isAnchorVisited = state.valuesByAnchor.has(anchorName)
  if (!isAnchorVisited) return false
  const valueAfterEdit = state.valuesByAnchor.get(anchorName)
  const isAnchorRemoved = valueAfterEdit === undefined
  return isBelowMergeKey ? !isObject(valueAfterEdit) : isAnchorRemoved
}
