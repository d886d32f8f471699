import {
  isObject,
  type Json,
  type JsonArray,
  type JsonObject,
  type Path,
  asMap,
  asList,
  setOwnProperty,
} from '../json.ts'

// Reads, changes and compares JSON trees by path. The trees that are passed in are never mutated.

/** Matches a list index without leading zeros, such as `0` or `12`. */
const listIndexPattern = /^(?:0|[1-9]\d{0,8})$/

/** Returns the list index in a path segment, or null if it is not one. */
function parseListIndex(segment: string): number | null {
  return listIndexPattern.test(segment) ? Number(segment) : null
}

/** Returns the child of a map or list at a path segment, or undefined if there is none. */
function getChild(node: Json | undefined, segment: string): Json | undefined {
  if (isObject(node)) return Object.hasOwn(node, segment) ? node[segment] : undefined
  if (!Array.isArray(node)) return undefined
  const index = parseListIndex(segment)
  return index === null ? undefined : (node as JsonArray)[index]
}

/**
 * Checks whether two values are the same JSON; the order of keys does not matter, that of list items does.
 */
export function isSameJson(a: Json | undefined, b: Json | undefined): boolean {
  if (Object.is(a, b)) return true
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false
  if (Array.isArray(a) || Array.isArray(b)) return Array.isArray(a) && Array.isArray(b) && hasSameItems(a, b)
  const keys = Object.keys(a)
  if (keys.length !== Object.keys(b).length) return false
  return keys.every(
    (key) => Object.hasOwn(b, key) && isSameJson((a as JsonObject)[key], (b as JsonObject)[key]),
  )
}

const hasSameItems = (a: JsonArray, b: JsonArray): boolean =>
  a.length === b.length && a.every((item, index) => isSameJson(item, b[index]))

const digitsPattern = /^\d+$/
/** Matches a key that a formatted path can show without quotes, such as `toHost`. */
const plainKeyPattern = /^[\w-]+$/
/** A key may be as long as the file, but messages must stay short. */
const maxKeyLength = 80

/**
 * Formats a path as in messages and documentation: `sync.toHost.pods`, `plugins["a.b"].image`,
 * `taints[0].key`. The result is empty for the root.
 */
export function formatPath(path: Path): string {
  let text = ''
  for (const segment of path) {
    const key = segment.length > maxKeyLength ? `${segment.slice(0, maxKeyLength)}…` : segment
    const isFirstKey = text === ''
    if (!isFirstKey && digitsPattern.test(key)) text += `[${key}]`
    else if (plainKeyPattern.test(key)) text += isFirstKey ? key : `.${key}`
    else text += `[${JSON.stringify(key)}]`
  }
  return text
}

/** Returns the value at a path, or undefined if there is none. */
export function getAtPath(values: Json | undefined, path: Path): Json | undefined {
  let node = values
  for (const segment of path) node = getChild(node, segment)
  return node
}

/** Checks whether a path is equal to the other one or an ancestor of it. */
export const isPathPrefix = (path: Path, other: Path): boolean =>
  path.length <= other.length && path.every((key, index) => other[index] === key)

/** Checks whether two paths are the same, or one lies below the other. */
export const doPathsOverlap = (a: Path, b: Path): boolean => isPathPrefix(a, b) || isPathPrefix(b, a)

/**
 * Returns the values with one path set. Everything else is shared, and the same object is returned if nothing
 * changes. Missing maps are created, and other values on the path are replaced by maps. An index after the
 * end of a list appends. The empty path replaces the whole tree, if the value is a map.
 */
export function setAtPath(values: JsonObject, path: Path, value: Json): JsonObject {
  const changedValues = replaceAtDepth(values, path, 0, value)
  return isObject(changedValues) ? changedValues : values
}

/**
 * Returns the node with the value set at the path. `depth` is the number of segments that lead to this node.
 */
function replaceAtDepth(node: Json | undefined, path: Path, depth: number, value: Json): Json {
  const segment = path[depth]
  const isEndOfPath = segment === undefined
  // An equal value keeps its identity, so that callers can see that nothing has changed.
  if (isEndOfPath) return node !== undefined && isSameJson(node, value) ? node : value
  const oldChild = getChild(node, segment)
  const newChild = replaceAtDepth(oldChild, path, depth + 1, value)
  if (oldChild === newChild && node !== undefined) return node
  const index = parseListIndex(segment)
  if (Array.isArray(node) && index !== null) {
    const list = node as JsonArray
    return index < list.length ? list.with(index, newChild) : [...list, newChild]
  }
  const map = isObject(node) ? { ...node } : {}
  setOwnProperty(map, segment, newChild)
  return map
}

/**
 * Returns the values without the key or list item at a path. Maps that become empty are removed, too, up to
 * the nearest list or the root. Returns the same object if there is nothing at the path.
 */
export function unsetAtPath(values: JsonObject, path: Path): JsonObject {
  const isRootPath = path.length === 0
  if (isRootPath) return {}
  if (getAtPath(values, path) === undefined) return values
  return asMap(removeAtDepth(values, path, 0))
}

/**
 * Returns a map or list without the value at the path, which must exist. `depth` is the number of segments
 * that lead to this node.
 */
function removeAtDepth(node: Json | undefined, path: Path, depth: number): Json {
  const segment = path[depth] ?? ''
  const isLastSegment = depth === path.length - 1
  if (Array.isArray(node)) {
    const list = node as JsonArray
    const index = Number(segment)
    if (isLastSegment) return list.toSpliced(index, 1)
    // An item that loses its last key stays as an empty map, so that the other items keep their index.
    return list.with(index, removeAtDepth(list[index], path, depth + 1))
  }

  const map = { ...asMap(node) }
  if (isLastSegment) {
    delete map[segment]
    return map
  }
  const newChild = removeAtDepth(getChild(node, segment), path, depth + 1)
  const hasBecomeEmptyMap = isObject(newChild) && Object.keys(newChild).length === 0
  if (hasBecomeEmptyMap) delete map[segment]
  else setOwnProperty(map, segment, newChild)
  return map
}

const pathCache = new Map<string, Path>()
/** Our own code names a few hundred settings, but a file can name any number. */
const maxCachedPaths = 5000

/**
 * Splits a dotted path such as `controlPlane.statefulSet`, whose keys must not contain dots. The result is
 * cached, because rules do this a thousand times for each keystroke.
 */
export function splitDottedPath(dottedPath: string): Path {
  const cachedPath = pathCache.get(dottedPath)
  if (cachedPath) return cachedPath
  const path = dottedPath.split('.')
  if (pathCache.size < maxCachedPaths) pathCache.set(dottedPath, path)
  return path
}

/** Reads a value as the wanted type, with an empty result if it has another type. */
export const read = {
  number(values: Json | undefined, path: Path): number | null {
    const value = getAtPath(values, path)
    return typeof value === 'number' ? value : null
  },
  /** Returns an empty string if the value is not a string. */
  string(values: Json | undefined, path: Path): string {
    const value = getAtPath(values, path)
    return typeof value === 'string' ? value : ''
  },
  /** Only a boolean `true` counts. */
  isTrue(values: Json | undefined, path: Path): boolean {
    return getAtPath(values, path) === true
  },
  /**
   * Returns a switch, which may be a boolean or a string, as templates compare it: `true`, `false` or `auto`.
   * The result is empty if there is none.
   */
  switchAsString(values: Json | undefined, path: Path): string {
    const value = getAtPath(values, path)
    return typeof value === 'string' || typeof value === 'boolean' ? String(value) : ''
  },
  /**
   * Returns a string, number or boolean as a string. The result is empty if there is none. Names in manifests
   * can be numbers if the chart omits their quotes.
   */
  scalarAsString(values: Json | undefined, path: Path): string {
    const value = getAtPath(values, path)
    return typeof value === 'object' || value === undefined ? '' : String(value)
  },
  list(values: Json | undefined, path: Path): JsonArray {
    return asList(getAtPath(values, path))
  },
  /** Returns the maps in a list, without other items. */
  objectList(values: Json | undefined, path: Path): readonly JsonObject[] {
    return this.list(values, path).filter(isObject)
  },
  object(values: Json | undefined, path: Path): JsonObject {
    return asMap(getAtPath(values, path))
  },
}

/** A path whose value differs; undefined on the side that lacks it. */
export interface PathChange {
  readonly path: Path
  readonly before: Json | undefined
  readonly after: Json | undefined
}

/**
 * Returns the leaves that differ between two trees. A list is one leaf. Within each map, the keys of `after`
 * come first, in their order, and then the removed keys.
 */
export function diffValues(before: JsonObject, after: JsonObject): readonly PathChange[] {
  const changes: PathChange[] = []
  collectChanges(before, after, [], changes)
  return changes
}

function collectChanges(
  before: Json | undefined,
  after: Json | undefined,
  path: Path,
  changes: PathChange[],
): void {
  if (before === after) return
  if (!shouldCompareKeyByKey(before, after)) {
    if (!isSameJson(before, after)) changes.push({ path, before, after })
    return
  }
  // A missing side becomes an empty map.
  const oldMap = asMap(before)
  const newMap = asMap(after)
  for (const key of new Set([...Object.keys(newMap), ...Object.keys(oldMap)]))
    collectChanges(getChild(oldMap, key), getChild(newMap, key), [...path, key], changes)
}

/**
 * Two maps are compared key by key. So is a map that is added or removed, unless it is empty: adding or
 * removing `{}` is a change, although no key differs.
 */
function shouldCompareKeyByKey(before: Json | undefined, after: Json | undefined): boolean {
  if (before === undefined) return isMapWithKeys(after)
  if (after === undefined) return isMapWithKeys(before)
  return isObject(before) && isObject(after)
}

function isMapWithKeys(value: Json | undefined): boolean {
  return isObject(value) && Object.keys(value).length > 0
}
