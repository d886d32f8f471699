import {
  applyEdit,
  diff,
  equals,
  get,
  isObject,
  type Json,
  type JsonObject,
  type Path,
  type PathChange,
  toEdit,
} from '../../core/index.ts'
import { valueAt, withValue } from '../form/conditions.ts'
import { setUps } from './index.ts'
import { itemsOf, joinItems, replaceItems } from './items.ts'
import type { Item, SetUp } from './set-up.ts'

/** Resolves a conflict: true lets `change` overwrite the current value. `key` identifies the item if the conflict is in a shared list. */
type Yields = (change: PathChange, key?: string) => boolean

/** Whether a path can be set without replacing a value of the user by a map. */
const hasRoom = (values: JsonObject, path: Path): boolean =>
  path.every((_, depth) => {
    const above = get(values, path.slice(0, depth))
    return above === undefined || isObject(above)
  })

/** Whether the list at `path` is shared: set-ups own some of its items, and the user may add others. */
export const isSharedList = (path: Path): boolean => setUps.some(({ items }) => items?.[path.join('.')])

/** The index in `setUps` of the set-up that owns an item; -1 if the item is the user's. */
const rankOf = (path: string, item: Item, values: JsonObject): number =>
  setUps.findIndex(({ items }) => items?.[path]?.(item, values))

/** Moves newly written host manifests into the order of `setUps`. For example, a new backup job goes before existing alerts. */
export function withItemsInOrder(oldValues: JsonObject, values: JsonObject): JsonObject {
  const path = 'experimental.deploy.host.manifestsTemplate'
  if (valueAt(oldValues, path) === valueAt(values, path)) return values
  const known = new Set(itemsOf(path, valueAt(oldValues, path)).flatMap(({ entries }) => entries))
  const items = itemsOf(path, valueAt(values, path))
  const ordered = items.reduce((list, item, index) => {
    const rank = item.entries.some((text) => known.has(text)) ? -1 : rankOf(path, item, values)
    const place =
      rank < 0 ? -1 : list.slice(0, index).findIndex((other) => rankOf(path, other, values) > rank)
    return place < 0 ? list : list.toSpliced(index, 1).toSpliced(place, 0, item)
  }, items)
  return ordered === items ? values : withValue(values, path, joinItems(path, ordered))
}

/**
 * Three-way merge of one manifest: returns `next` with the changes that `own`, the current manifest, has made to `base`. Undefined if there
 * are no such changes, or if the set-up's `carryOver` cannot reproduce all of them.
 * @param isGenerated the wizard has just written `own`, so changes that `carryOver` cannot reproduce come from a newer release of the
 * wizard, not from the user, and do not prevent the merge
 */
function mergeManifest(
  { carryOver }: SetUp,
  isGenerated: boolean,
  own?: Json,
  base?: Json,
  next?: Json,
): string | undefined {
  if (!carryOver || typeof own !== 'string' || typeof base !== 'string' || typeof next !== 'string')
    return undefined
  return own !== base && (isGenerated || carryOver(base, base, own) === own)
    ? carryOver(next, base, own)
    : undefined
}

/** Applies `change` to a shared list in `values`, item by item. New items go before those of later set-ups. */
function mergeItems(values: JsonObject, next: JsonObject, change: PathChange, yields: Yields) {
  const path = change.path.join('.')
  const [own = [], before = [], after = []] = [get(values, change.path), change.before, change.after].map(
    (value) => itemsOf(path, value),
  )
  const merged = [...new Set([...after, ...before].map(({ key }) => key))].reduce((items, key) => {
    const [mine, was, added] = [items, before, after].map((list) => list.filter((one) => one.key === key))
    const [has, from, to] = [mine, was, added].map((list = []) => joinItems(path, list))
    if (equals(from, to)) return items
    const [first] = added ?? []
    const owner = first && setUps[rankOf(path, first, next)]
    const givesWay = yields({ ...change, before: from, after: to }, key)
    const manifest = owner && mergeManifest(owner, givesWay, has, from, to)
    if (manifest) return replaceItems(items, key, itemsOf(path, manifest))
    if (!equals(has, from) && !givesWay) return items
    const following = after.slice(first ? after.indexOf(first) : 0).map((one) => one.key)
    const isLater = (one: Item): boolean =>
      following.includes(one.key) ||
      (first !== undefined && rankOf(path, one, values) > rankOf(path, first, next))
    return replaceItems(items, key, added ?? [], isLater)
  }, own)
  return merged === own ? get(values, change.path) : joinItems(path, merged)
}

/**
 * A three-way merge: takes the changes from `base` to `next`, and applies them to `values`. Where `values` differ from `base`, they win,
 * unless `yields` returns true. Shared lists are merged item by item.
 */
export const mergeChanges = (
  values: JsonObject,
  base: JsonObject,
  next: JsonObject,
  yields: Yields = () => false,
): JsonObject =>
  diff(base, next).reduce((all, change) => {
    const { path, before } = change
    const own = get(all, path)
    const write = (after: Json | undefined): JsonObject => applyEdit(all, toEdit({ path, after }))
    if (equals(own, before)) return hasRoom(all, path) ? write(change.after) : all
    if (isSharedList(path)) return write(mergeItems(all, next, change, yields))
    return yields(change) ? write(change.after) : all
  }, values)
