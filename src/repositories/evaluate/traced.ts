import type { Json, JsonObject, Path } from '../../core/text/json.ts'
import { put } from '../../core/text/json.ts'

// Defines "traced" values: YAML values in which each part carries the file and line that determine it. They
// let us tell the user where a setting comes from after patches and templates have been applied, and edit it
// there.

/** A line of a file. The first line is 1. */
export interface FileLine {
  readonly file: string
  readonly line: number
}

/**
 * Returns where a line of some text, such as YAML inside a string, is in the user's files. Lines start at 1.
 * The columns narrow the question to one value on that line; they start at 0, and the end is exclusive.
 */
export type LineLocator = (line: number, startColumn?: number, endColumn?: number) => FileLine

interface Located {
  readonly at: FileLine
}

export interface TracedScalar extends Located {
  readonly kind: 'scalar'
  readonly value: null | boolean | number | string
  /** Locates each line of a multi-line string, if those are lines of a file too. */
  readonly lines?: LineLocator | undefined
  /** The encrypted text, if `value` is only a placeholder for it. */
  readonly sealed?: string | undefined
  readonly isQuoted?: true
}

export interface TracedList extends Located {
  readonly kind: 'list'
  readonly items: readonly Traced[]
}

export interface TracedMap extends Located {
  readonly kind: 'map'
  readonly entries: ReadonlyMap<string, Traced>
}

/**
 * A YAML value in which each part knows the line that determines it. Trees are never changed; edits share
 * what stays the same.
 */
export type Traced = TracedScalar | TracedList | TracedMap

export const formatFileLine = ({ file, line }: FileLine): string => `${file}:${line}`

export const createTracedMap = (
  at: FileLine,
  entries: Iterable<readonly [string, Traced]> = [],
): TracedMap => ({
  kind: 'map',
  entries: new Map(entries),
  at,
})

/** Creates a map from an object. Keys without a value are left out. */
export const createTracedObject = (
  at: FileLine,
  fields: Record<string, Traced | null | undefined>,
): TracedMap =>
  createTracedMap(
    at,
    Object.entries(fields).flatMap(([key, value]) => (value ? [[key, value] as const] : [])),
  )

export const isTracedMap = (node: Traced): node is TracedMap => node.kind === 'map'

/** Converts a JSON value to a traced one in which every part has the same line. */
export function traceJson(value: JsonObject, at: FileLine): TracedMap
export function traceJson(value: Json, at: FileLine): Traced
export function traceJson(value: Json, at: FileLine): Traced {
  if (value === null || typeof value !== 'object') return { kind: 'scalar', value, at }
  if (Array.isArray(value))
    return { kind: 'list', items: (value as readonly Json[]).map((item) => traceJson(item, at)), at }
  return createTracedMap(
    at,
    Object.entries(value).map(([key, item]) => [key, traceJson(item, at)] as const),
  )
}

export function toPlainJson(traced: TracedMap): Record<string, Json>
export function toPlainJson(traced: Traced): Json
export function toPlainJson(traced: Traced): Json {
  if (traced.kind === 'scalar') return traced.value
  if (traced.kind === 'list') return traced.items.map((item) => toPlainJson(item))
  const map: Record<string, Json> = {}
  for (const [key, value] of traced.entries) put(map, key, toPlainJson(value))
  return map
}

/**
 * Merges two values files like Helm, the second with priority: maps are merged, anything else is replaced,
 * and a null is kept.
 */
export function mergeTraced(base: TracedMap, overrides: TracedMap): TracedMap {
  if (overrides.entries.size === 0) return base
  const entries = new Map(base.entries)
  for (const [key, value] of overrides.entries) {
    const baseValue = entries.get(key)
    entries.set(
      key,
      baseValue?.kind === 'map' && value.kind === 'map' ? mergeTraced(baseValue, value) : value,
    )
  }
  return { ...overrides, entries }
}

/** Returns the value at a path, or undefined if there is none. */
export function getTraced(root: Traced | undefined, path: Path): Traced | undefined {
  let node = root
  for (const key of path) {
    if (node?.kind === 'map') node = node.entries.get(key)
    else if (node?.kind === 'list' && /^\d+$/.test(key)) node = node.items[Number(key)]
    else return undefined
  }
  return node
}

/**
 * Returns the string at a path with its line, or null if it is missing or empty. Numbers become strings, as
 * in names and versions.
 */
export function getTracedText(root: Traced | undefined, path: Path): TracedText | null {
  const node = getTraced(root, path)
  if (node?.kind !== 'scalar' || node.value === null || node.value === '') return null
  return { ...node, value: String(node.value) }
}

/** Returns the string at a path without its line, or an empty string if there is none. */
export const getPlainString = (root: Traced | undefined, path: Path): string =>
  getTracedText(root, path)?.value ?? ''

/** A string with the line that determines it. */
export type TracedText = TracedScalar & { readonly value: string }

/** Checks whether the value at a path is `true`. */
export function isTracedTrue(root: Traced | undefined, path: Path): boolean {
  const node = getTraced(root, path)
  return node?.kind === 'scalar' && node.value === true
}

export const getTracedMap = (root: Traced | undefined, path: Path): TracedMap | null => {
  const node = getTraced(root, path)
  return node?.kind === 'map' ? node : null
}

/** Returns the items of the list at a path, or none if there is no list. */
export function getTracedItems(root: Traced | undefined, path: Path): readonly Traced[] {
  const node = getTraced(root, path)
  return node?.kind === 'list' ? node.items : []
}

export const getTracedMaps = (root: Traced | undefined, path: Path): readonly TracedMap[] =>
  getTracedItems(root, path).filter(isTracedMap)

/** Returns the strings of the list at a path. Numbers become strings. */
export const getTracedTexts = (root: Traced | undefined, path: Path): readonly TracedText[] =>
  getTracedItems(root, path).flatMap((item) => getTracedText(item, []) ?? [])

export const getPlainStrings = (root: Traced | undefined, path: Path): readonly string[] =>
  getTracedTexts(root, path).map(({ value }) => value)

type Entries = readonly (readonly [key: string, value: Traced])[]

/** Returns the entries of a map for those of `keys` that it has. */
export const pickTracedEntries = (map: TracedMap | null, keys: readonly string[]): Entries =>
  keys.flatMap((key) => {
    const value = map?.entries.get(key)
    return value ? [[key, value] as const] : []
  })

/** Lists the entries of a map, or the items of a list by their index. */
export const listTracedChildren = (node: Traced): Entries =>
  node.kind === 'map'
    ? [...node.entries]
    : getTracedItems(node, []).map((item, index) => [String(index), item])

/** A path whose steps are keys of maps, or indexes of lists. */
export type KeyPath = readonly (string | number)[]

/**
 * Returns a copy of the tree with one value set, or removed if `value` is undefined. As with Helm's `--set`,
 * missing parents are created, other values on the way are replaced, and lists are filled with nulls.
 */
export function setTraced(
  root: Traced | undefined,
  [step, ...rest]: KeyPath,
  value: Traced | undefined,
): Traced {
  // The line for the parents and nulls that are created. The empty file name stands for an unknown place.
  const at = value?.at ?? root?.at ?? { file: '', line: 1 }
  if (step === undefined) return value ?? { kind: 'scalar', value: null, at }
  const removesChild = rest.length === 0 && value === undefined
  if (typeof step === 'number') {
    const items = root?.kind === 'list' ? [...root.items] : []
    if (removesChild) {
      items.splice(step, 1)
    } else {
      while (items.length < step) items.push({ kind: 'scalar', value: null, at })
      items[step] = setTraced(items[step], rest, value)
    }
    return { kind: 'list', items, at: root?.at ?? at }
  }
  const entries = new Map(root?.kind === 'map' ? root.entries : [])
  if (removesChild) entries.delete(step)
  else entries.set(step, setTraced(entries.get(step), rest, value))
  return { kind: 'map', entries, at: root?.at ?? at }
}

/** Like `setTraced`, but ignores a change after which the root would no longer be a map. */
export const setInMap = (root: TracedMap, steps: KeyPath, value: Traced | undefined): TracedMap => {
  const newRoot = setTraced(root, steps, value)
  return newRoot.kind === 'map' ? newRoot : root
}

/**
 * Yields every scalar, empty list and empty map, with its path as in `controlPlane.proxy.extraSANs[0]`. A dot
 * in a key is written `\.`.
 */
export function* walkTracedLeaves(root: Traced, path = ''): Generator<readonly [path: string, leaf: Traced]> {
  if (root.kind === 'list' && root.items.length > 0) {
    for (const [index, item] of root.items.entries()) yield* walkTracedLeaves(item, `${path}[${index}]`)
  } else if (root.kind === 'map' && root.entries.size > 0) {
    const prefix = path === '' ? '' : `${path}.`
    for (const [key, value] of root.entries)
      yield* walkTracedLeaves(value, prefix + key.replaceAll('.', '\\.'))
  } else {
    yield [path, root]
  }
}

const sizeCache = new WeakMap<Traced, number>()

/** Counts the values and characters that a tree has when it is written. Shared parts count each time. */
export function measureTracedSize(node: Traced): number {
  if (node.kind === 'scalar') return 1 + String(node.value).length
  const children = node.kind === 'list' ? node.items : [...node.entries.values()]
  const size = sizeCache.get(node) ?? children.reduce((sum, child) => sum + measureTracedSize(child), 1)
  sizeCache.set(node, size)
  return size
}

type ScalarChange = (scalar: TracedScalar) => Traced
type KeyChange = (key: TracedText) => string

/**
 * Returns the tree with each scalar changed, and optionally each key. Parts that stay the same are shared.
 */
export function mapScalars(node: TracedMap, change: ScalarChange, changeKey?: KeyChange): TracedMap
export function mapScalars(node: Traced, change: ScalarChange, changeKey?: KeyChange): Traced
export function mapScalars(node: Traced, change: ScalarChange, changeKey?: KeyChange): Traced {
  if (node.kind === 'scalar') return change(node)
  if (node.kind === 'list') {
    const items = node.items.map((item) => mapScalars(item, change, changeKey))
    return items.every((item, index) => item === node.items[index]) ? node : { ...node, items }
  }
  let isChanged = false
  const entries = new Map<string, Traced>()
  for (const [key, value] of node.entries) {
    const newKey = changeKey?.({ kind: 'scalar', value: key, at: value.at }) ?? key
    const newValue = mapScalars(value, change, changeKey)
    isChanged ||= newValue !== value || newKey !== key
    entries.set(newKey, newValue)
  }
  return isChanged ? { ...node, entries } : node
}
