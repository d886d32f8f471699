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
import { getDottedValue, withDottedValue } from '../form/conditions.ts'
import { setUps } from './index.ts'
import { splitSettingIntoItems, joinItems, replaceItems } from './items.ts'
import type { KeyedItem, SetUp } from './set-up.ts'

// A three-way merge of Helm values that keeps the user's edits. It is used to restore saved settings and to
// adapt generated ones. `mergeChanges` is the entry point.
// In all functions, `base` is the common ancestor, `next` the version whose changes are applied, and `values`
// or `current` the version that receives them.
//
// A set-up is a feature that takes several settings, such as a proxy. Set-ups and the user share some lists,
// such as flags and manifests, which are therefore merged item by item.

/**
 * Resolves a conflict: true lets `change` overwrite the current value. `key` identifies the item if the
 * conflict is in a shared list.
 */
type ConflictResolver = (change: PathChange, key?: string) => boolean

/** Checks whether a path can be set without replacing one of the user's values by a map. */
const canSetPath = (values: JsonObject, path: Path): boolean =>
  path.every((_, depth) => {
    const parentValue = getAtPath(values, path.slice(0, depth))
    return parentValue === undefined || isObject(parentValue)
  })

/**
 * Checks whether the list at `path` is shared: set-ups own some of its items, and the user may add others.
 */
export const isSharedList = (path: Path): boolean =>
  setUps.some(({ ownsItemByListPath }) => ownsItemByListPath?.[path.join('.')])

/** Returns the index in `setUps` of the set-up that owns an item, or -1 if the item is the user's. */
const findOwnerIndex = (path: string, item: KeyedItem, values: JsonObject): number =>
  setUps.findIndex(({ ownsItemByListPath }) => ownsItemByListPath?.[path]?.(item, values))

/**
 * Moves newly written host manifests into the order of `setUps`. For example, a new backup job goes before
 * existing alerts.
 */
export function withItemsInOrder(oldValues: JsonObject, values: JsonObject): JsonObject {
  const path = 'experimental.deploy.host.manifestsTemplate'
  if (getDottedValue(oldValues, path) === getDottedValue(values, path)) return values
  const oldManifests = new Set(
    splitSettingIntoItems(path, getDottedValue(oldValues, path)).flatMap(({ elements }) => elements),
  )
  const items = splitSettingIntoItems(path, getDottedValue(values, path))
  let orderedItems = items
  for (const [index, item] of items.entries()) {
    if (item.elements.some((text) => oldManifests.has(text))) continue
    const ownerIndex = findOwnerIndex(path, item, values)
    if (ownerIndex < 0) continue
    const newIndex = orderedItems
      .slice(0, index)
      .findIndex((other) => findOwnerIndex(path, other, values) > ownerIndex)
    if (newIndex >= 0) orderedItems = orderedItems.toSpliced(index, 1).toSpliced(newIndex, 0, item)
  }
  return orderedItems === items ? values : withDottedValue(values, path, joinItems(path, orderedItems))
}

/**
 * Merges one manifest: returns `next` with the changes that `current` has made to `base`. Returns undefined
 * if there are no such changes, or if the set-up's `mergeManifestChange` cannot reproduce all of them.
 * @param isGenerated the wizard has just written `current`, so changes that `mergeManifestChange` cannot
 *   reproduce come from a newer release of the wizard, not from the user, and do not prevent the merge
 */
function mergeManifest(
  { mergeManifestChange }: SetUp,
  isGenerated: boolean,
  current?: Json,
  base?: Json,
  next?: Json,
): string | undefined {
  if (
    !mergeManifestChange ||
    typeof current !== 'string' ||
    typeof base !== 'string' ||
    typeof next !== 'string'
  )
    return undefined
  if (current === base) return undefined
  const canCarryOver = isGenerated || mergeManifestChange(base, base, current) === current
  return canCarryOver ? mergeManifestChange(next, base, current) : undefined
}

/**
 * Applies `change` to a shared list in `values`, item by item, and returns the new list. New items go before
 * those of later set-ups.
 */
function mergeItems(
  values: JsonObject,
  next: JsonObject,
  change: PathChange,
  mayOverwrite: ConflictResolver,
) {
  const path = change.path.join('.')
  const currentItems = splitSettingIntoItems(path, getAtPath(values, change.path))
  const baseItems = splitSettingIntoItems(path, change.before)
  const nextItems = splitSettingIntoItems(path, change.after)

  const mergeKey = (items: readonly KeyedItem[], key: string): readonly KeyedItem[] => {
    const hasKey = (item: KeyedItem): boolean => item.key === key
    const newItems = nextItems.filter(hasKey)
    const currentValue = joinItems(path, items.filter(hasKey))
    const baseValue = joinItems(path, baseItems.filter(hasKey))
    const nextValue = joinItems(path, newItems)
    if (isSameJson(baseValue, nextValue)) return items

    // If both sides have changed a manifest, its set-up may be able to combine the changes.
    const [newItem] = newItems
    const owner = newItem && setUps[findOwnerIndex(path, newItem, next)]
    const isOverwritable = mayOverwrite({ ...change, before: baseValue, after: nextValue }, key)
    const mergedManifest = owner && mergeManifest(owner, isOverwritable, currentValue, baseValue, nextValue)
    if (mergedManifest) return replaceItems(items, key, splitSettingIntoItems(path, mergedManifest))

    // Otherwise, the current item wins a conflict.
    if (!isSameJson(currentValue, baseValue) && !isOverwritable) return items

    // A new item goes before those that follow it in `next`, and before those of later set-ups.
    const followingKeys = nextItems.slice(newItem ? nextItems.indexOf(newItem) : 0).map((item) => item.key)
    const isLater = (item: KeyedItem): boolean =>
      followingKeys.includes(item.key) ||
      (newItem !== undefined && findOwnerIndex(path, item, values) > findOwnerIndex(path, newItem, next))
    return replaceItems(items, key, newItems, isLater)
  }

  const keys = new Set([...nextItems, ...baseItems].map(({ key }) => key))
  let mergedItems = currentItems
  for (const key of keys) mergedItems = mergeKey(mergedItems, key)
  return mergedItems === currentItems ? getAtPath(values, change.path) : joinItems(path, mergedItems)
}

/**
 * Takes the changes from `base` to `next`, and applies them to `values`. Where `values` differ from `base`,
 * they win, unless `mayOverwrite` returns true. Shared lists are merged item by item.
 */
export const mergeChanges = (
  values: JsonObject,
  base: JsonObject,
  next: JsonObject,
  mayOverwrite: ConflictResolver = () => false,
): JsonObject =>
  diffValues(base, next).reduce((mergedValues, change) => {
    const { path, before: baseValue } = change
    const write = (after: Json | undefined): JsonObject =>
      applyEditToValues(mergedValues, toSetOrUnsetEdit({ path, after }))
    const isUnchanged = isSameJson(getAtPath(mergedValues, path), baseValue)
    if (isUnchanged) return canSetPath(mergedValues, path) ? write(change.after) : mergedValues
    if (isSharedList(path)) return write(mergeItems(mergedValues, next, change, mayOverwrite))
    return mayOverwrite(change) ? write(change.after) : mergedValues
  }, values)
