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

/** Whether a value is a map (not null or a list). */
export const isObject = (value: Json | undefined): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** The items of a list; none for any other value. */
export const listOf = (value: Json | undefined): JsonArray =>
  Array.isArray(value) ? (value as JsonArray) : []

/** The same, but a single value stands for a list of one. */
export const oneOrMore = (value: Json | undefined): JsonArray =>
  value === undefined || Array.isArray(value) ? listOf(value) : [value]

/** A map; an empty one for any other value. */
export const asMap = (value: Json | undefined): JsonObject => (isObject(value) ? value : {})

/** Adds a key to a map under construction; `__proto__` becomes an ordinary key and never the prototype. */
export function put<Value>(map: Record<string, Value>, key: string, value: NoInfer<Value>): void {
  if (key === '__proto__')
    Object.defineProperty(map, key, { value, enumerable: true, configurable: true, writable: true })
  else map[key] = value
}

/** Undefined if the text is invalid, or nested too deeply for the engine. */
export function parseJson(text: string): Json | undefined {
  try {
    return JSON.parse(text) as Json
  } catch {
    return undefined
  }
}

/** Whether a value is missing, null, or a string, list or map with nothing in it. */
export const isEmptyValue = (value: Json = null): boolean =>
  value === null || value === '' || (typeof value === 'object' && Object.keys(value).length === 0)
