// The JSON types that the whole project uses, with helpers to narrow and build them.

/** Any JSON value. Values files, effective values and rendered objects consist of them. */
export type Json = null | boolean | number | string | JsonArray | JsonObject
export type JsonArray = readonly Json[]
export interface JsonObject {
  readonly [key: string]: Json
}

/** A path in a values tree, as a list because keys may contain dots. List items have decimal indices. */
export type Path = readonly string[]

/** A value with its place in a tree. */
export interface PathValue {
  readonly path: Path
  readonly value: Json
}

/** Checks whether a value is a map (not null or a list). */
export const isObject = (value: Json | undefined): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Returns the value if it is a list, else an empty list. */
export const asList = (value: Json | undefined): JsonArray =>
  Array.isArray(value) ? (value as JsonArray) : []

/** Returns a list as it is, a single value as a list of one, and undefined as an empty list. */
export function toListOfOneOrMany(value: Json | undefined): JsonArray {
  if (value === undefined) return []
  return Array.isArray(value) ? (value as JsonArray) : [value]
}

/** Returns the value if it is a map, else an empty map. */
export const asMap = (value: Json | undefined): JsonObject => (isObject(value) ? value : {})

/** Like `map[key] = value`, but `__proto__` becomes an ordinary key and never the prototype. */
export function setOwnProperty<Value>(map: Record<string, Value>, key: string, value: NoInfer<Value>): void {
  if (key === '__proto__')
    Object.defineProperty(map, key, { value, enumerable: true, configurable: true, writable: true })
  else map[key] = value
}

/** Parses JSON. Returns undefined if the text is invalid, or nested too deeply for the engine. */
export function parseJson(text: string): Json | undefined {
  try {
    return JSON.parse(text) as Json
  } catch {
    return undefined
  }
}

/** Checks whether a value is missing, null, or a string, list or map with nothing in it. */
export const isEmptyValue = (value: Json = null): boolean =>
  value === null || value === '' || (typeof value === 'object' && Object.keys(value).length === 0)

/** A replacer for `JSON.stringify` with which equal values give equal texts. */
export const sortKeys = (_key: string, value: Json): Json =>
  isObject(value) ? Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1))) : value
