import { type Json, type JsonObject, type Path, setOwnProperty } from '../../core/text/json.ts'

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
  readonly location: FileLine
}

export interface TracedScalar extends Located {
  readonly kind: 'scalar'
  readonly value: null | boolean | number | string
  /** For a multi-line string that is written over several lines of a file, returns where each line is. */
  readonly locateLine?: LineLocator | undefined
  /** The encrypted text, if `value` is only a placeholder for it. */
  readonly encryptedText?: string | undefined
  readonly isQuoted?: true
}

/** A string with the line that determines it. */
export type TracedString = TracedScalar & { readonly value: string }

export interface TracedList extends Located {
  readonly kind: 'list'
  readonly items: readonly TracedValue[]
}

export interface TracedMap extends Located {
  readonly kind: 'map'
  readonly entries: ReadonlyMap<string, TracedValue>
}

/**
 * A YAML value in which each part knows the line that determines it. Trees are never changed; edits share
 * what stays the same.
 */
export type TracedValue = TracedScalar | TracedList | TracedMap

export const formatFileLine = ({ file, line }: FileLine): string => `${file}:${line}`

export const createTracedMap = (
  location: FileLine,
  entries: Iterable<readonly [string, TracedValue]> = [],
): TracedMap => ({
  kind: 'map',
  entries: new Map(entries),
  location,
})

/** Creates a map from an object. Keys without a value are left out. */
export const createTracedMapFromFields = (
  location: FileLine,
  fields: Record<string, TracedValue | null | undefined>,
): TracedMap => {
  const entries: [string, TracedValue][] = []
  for (const [key, value] of Object.entries(fields)) {
    if (value) entries.push([key, value])
  }
  return createTracedMap(location, entries)
}

export const isTracedMap = (node: TracedValue): node is TracedMap => node.kind === 'map'

/** Converts a JSON value to a traced one in which every part has the same line. */
export function traceJson(value: JsonObject, location: FileLine): TracedMap
export function traceJson(value: Json, location: FileLine): TracedValue
export function traceJson(value: Json, location: FileLine): TracedValue {
  if (value === null || typeof value !== 'object') return { kind: 'scalar', value, location }
  if (Array.isArray(value))
    return {
      kind: 'list',
      items: (value as readonly Json[]).map((item) => traceJson(item, location)),
      location,
    }
  return createTracedMap(
    location,
    Object.entries(value).map(([key, item]) => [key, traceJson(item, location)] as const),
  )
}

export function toPlainJson(traced: TracedMap): Record<string, Json>
export function toPlainJson(traced: TracedValue): Json
export function toPlainJson(traced: TracedValue): Json {
  if (traced.kind === 'scalar') return traced.value
  if (traced.kind === 'list') return traced.items.map((item) => toPlainJson(item))
  const map: Record<string, Json> = {}
  for (const [key, value] of traced.entries) setOwnProperty(map, key, toPlainJson(value))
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
export function getTracedValue(root: TracedValue | undefined, path: Path): TracedValue | undefined {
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
export function getTracedString(root: TracedValue | undefined, path: Path): TracedString | null {
  const node = getTracedValue(root, path)
  if (node?.kind !== 'scalar' || node.value === null || node.value === '') return null
  return { ...node, value: String(node.value) }
}

/** Returns the string at a path without its line, or an empty string if there is none. */
export const getStringOrEmpty = (root: TracedValue | undefined, path: Path): string =>
  getTracedString(root, path)?.value ?? ''

/** Checks whether the value at a path is `true`. */
export function isTracedTrue(root: TracedValue | undefined, path: Path): boolean {
  const node = getTracedValue(root, path)
  return node?.kind === 'scalar' && node.value === true
}

export const getTracedMap = (root: TracedValue | undefined, path: Path): TracedMap | null => {
  const node = getTracedValue(root, path)
  return node?.kind === 'map' ? node : null
}

/** Returns the items of the list at a path, or none if there is no list. */
export function getTracedItems(root: TracedValue | undefined, path: Path): readonly TracedValue[] {
  const node = getTracedValue(root, path)
  return node?.kind === 'list' ? node.items : []
}

/** Returns the items of the list at a path that are maps. */
export const getTracedMapItems = (root: TracedValue | undefined, path: Path): readonly TracedMap[] =>
  getTracedItems(root, path).filter(isTracedMap)

/** Returns the strings of the list at a path. Numbers become strings. */
export const getTracedStringList = (root: TracedValue | undefined, path: Path): readonly TracedString[] =>
  getTracedItems(root, path).flatMap((item) => getTracedString(item, []) ?? [])

/** Like `getTracedStringList`, but without the lines. */
export const getPlainStringList = (root: TracedValue | undefined, path: Path): readonly string[] =>
  getTracedStringList(root, path).map(({ value }) => value)

type Entries = readonly (readonly [key: string, value: TracedValue])[]

/** Returns the entries of a map for those of `keys` that it has. */
export function pickTracedEntries(map: TracedMap | null, keys: readonly string[]): Entries {
  const entries: [string, TracedValue][] = []
  for (const key of keys) {
    const value = map?.entries.get(key)
    if (value) entries.push([key, value])
  }
  return entries
}

/** Lists the entries of a map, or the items of a list by their index. */
export const listTracedChildren = (node: TracedValue): Entries =>
  node.kind === 'map'
    ? [...node.entries]
    : getTracedItems(node, []).map((item, index) => [String(index), item])

/** A path whose steps are keys of maps, or indexes of lists. */
export type PathWithIndexes = readonly (string | number)[]

const unknownLocation: FileLine = { file: '', line: 1 }

/**
 * Returns a copy of the tree with one value set, or removed if `value` is undefined. As with Helm's `--set`,
 * missing parents are created, other values on the way are replaced, and lists are filled with nulls.
 */
export function setTraced(
  root: TracedValue | undefined,
  steps: PathWithIndexes,
  value: TracedValue | undefined,
): TracedValue {
  // This is the line for the parents and nulls that are created.
  const location = value?.location ?? root?.location ?? unknownLocation
  const [step, ...remainingSteps] = steps
  const isEndOfPath = step === undefined
  if (isEndOfPath) return value ?? { kind: 'scalar', value: null, location }

  const isRemoval = value === undefined
  const shouldRemoveChild = isRemoval && remainingSteps.length === 0
  if (typeof step === 'number') {
    const items = root?.kind === 'list' ? [...root.items] : []
    if (shouldRemoveChild) {
      items.splice(step, 1)
    } else {
      while (items.length < step) items.push({ kind: 'scalar', value: null, location })
      items[step] = setTraced(items[step], remainingSteps, value)
    }
    return { kind: 'list', items, location: root?.location ?? location }
  }
  const entries = new Map(root?.kind === 'map' ? root.entries : [])
  if (shouldRemoveChild) entries.delete(step)
  else entries.set(step, setTraced(entries.get(step), remainingSteps, value))
  return { kind: 'map', entries, location: root?.location ?? location }
}

/** Like `setTraced`, but ignores a change after which the root would no longer be a map. */
export const setInTracedMap = (
  root: TracedMap,
  steps: PathWithIndexes,
  value: TracedValue | undefined,
): TracedMap => {
  const newRoot = setTraced(root, steps, value)
  return newRoot.kind === 'map' ? newRoot : root
}

/**
 * Yields every scalar, empty list and empty map, with its path as in `controlPlane.proxy.extraSANs[0]`. A dot
 * in a key is written `\.`.
 */
export function* walkTracedLeaves(
  root: TracedValue,
  path = '',
): Generator<readonly [path: string, leaf: TracedValue]> {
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

const sizesByNode = new WeakMap<TracedValue, number>()

/**
 * Estimates the written size of a tree: 1 for each value, plus 1 for each character of a scalar. A part that
 * occurs several times counts each time.
 */
export function measureTracedSize(node: TracedValue): number {
  if (node.kind === 'scalar') return 1 + String(node.value).length
  const children = node.kind === 'list' ? node.items : [...node.entries.values()]
  const size = sizesByNode.get(node) ?? children.reduce((sum, child) => sum + measureTracedSize(child), 1)
  sizesByNode.set(node, size)
  return size
}

type ScalarChange = (scalar: TracedScalar) => TracedValue
type KeyChange = (key: TracedString) => string

/**
 * Returns the tree with each scalar changed, and optionally each key. Parts that stay the same are shared.
 */
export function mapScalarsAndKeys(
  node: TracedMap,
  changeScalar: ScalarChange,
  changeKey?: KeyChange,
): TracedMap
export function mapScalarsAndKeys(
  node: TracedValue,
  changeScalar: ScalarChange,
  changeKey?: KeyChange,
): TracedValue
export function mapScalarsAndKeys(
  node: TracedValue,
  changeScalar: ScalarChange,
  changeKey?: KeyChange,
): TracedValue {
  if (node.kind === 'scalar') return changeScalar(node)
  if (node.kind === 'list') {
    const items = node.items.map((item) => mapScalarsAndKeys(item, changeScalar, changeKey))
    return items.every((item, index) => item === node.items[index]) ? node : { ...node, items }
  }
  let isChanged = false
  const entries = new Map<string, TracedValue>()
  for (const [key, value] of node.entries) {
    const newKey = changeKey?.({ kind: 'scalar', value: key, location: value.location }) ?? key
    const newValue = mapScalarsAndKeys(value, changeScalar, changeKey)
    isChanged ||= newValue !== value || newKey !== key
    entries.set(newKey, newValue)
  }
  return isChanged ? { ...node, entries } : node
}
