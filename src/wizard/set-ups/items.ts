import {
  get,
  type Json,
  type JsonObject,
  listOf,
  namedArgs,
  manifestIn,
  manifestTexts,
} from '../../core/index.ts'
import { valueAt, withValue } from '../form/conditions.ts'
import type { Item, Ownership } from './set-up.ts'

const isManifests = (path: string): boolean => /\.manifests(?:Template)?$/.test(path)

function documentKey(text: string): string {
  const { kind, name } = manifestIn(text)
  return `${kind}/${name || text}`
}

function entryKey(entry: Json): string {
  const name = get({ entry }, ['entry', 'name'])
  return typeof name === 'string' ? name : JSON.stringify(entry)
}

/** The items in the value of a dotted path. */
export function itemsOf(path: string, value: Json | undefined): readonly Item[] {
  if (path.endsWith('.extraArgs'))
    return namedArgs(listOf(value)).map(({ name, items }) => ({ key: name, entries: items }))
  if (!isManifests(path)) return listOf(value).map((entry) => ({ key: entryKey(entry), entries: [entry] }))
  return manifestTexts(typeof value === 'string' ? value : '').map((text) => ({
    key: documentKey(text),
    entries: [text],
  }))
}

/** The opposite of `itemsOf`; undefined without items. */
export function joinItems(path: string, items: readonly Item[]): Json | undefined {
  const entries = items.flatMap((item) => item.entries)
  if (entries.length === 0) return undefined
  return isManifests(path) ? (entries as readonly string[]).join('---\n') : entries
}

/** Puts items in the place of the last one with a key, and removes the others. If there is none, they go before the first later item. */
export function replaceItems(
  items: readonly Item[],
  key: string,
  added: readonly Item[],
  isLater: (item: Item) => boolean = () => false,
): readonly Item[] {
  const places = [items.findLastIndex((item) => item.key === key), items.findIndex(isLater)]
  const at = places.find((index) => index >= 0) ?? items.length
  return items.toSpliced(at, 0, ...added).filter((item) => item.key !== key || added.includes(item))
}

/** The values with an item in a list; without entries, it is removed. Items with a key in `order` keep that order. */
export function withItem(
  values: JsonObject,
  path: string,
  item: Item,
  order: readonly string[] = [],
): JsonObject {
  const isLater = (other: Item): boolean => order.indexOf(other.key) > order.indexOf(item.key)
  const items = replaceItems(itemsOf(path, valueAt(values, path)), item.key, [item], isLater)
  return withValue(values, path, joinItems(path, items))
}

/** The values with the documents of a text among their manifests. */
export const withManifests = (values: JsonObject, path: string, text: string): JsonObject =>
  itemsOf(path, text).reduce((all, item) => withItem(all, path, item), values)

/** The values without a set-up. */
export function withoutOwned(values: JsonObject, { settings = [], items = {} }: Ownership): JsonObject {
  const rest = settings.reduce((all, path) => withValue(all, path, undefined), values)
  return Object.entries(items).reduce((all, [path, isOwned]) => {
    const list = itemsOf(path, valueAt(all, path))
    const others = list.filter((item) => !isOwned(item, values))
    return others.length < list.length ? withValue(all, path, joinItems(path, others)) : all
  }, rest)
}
