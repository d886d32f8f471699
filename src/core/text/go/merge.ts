import { isObject, type Json, type JsonObject } from '../json.ts'
import { isTruthyInGo } from './print.ts'
import { HelmError } from './helm-error.ts'

// Ports the template function `merge` of sprig, the library behind most of Helm's template functions.

/**
 * Merges maps. Earlier maps win, but an empty value (null, false, 0, empty string, list or map) counts as not
 * set. A null in a later map is ignored. Nested maps are merged, lists are not. The arguments are not
 * changed.
 * @throws HelmError if an argument is not a map
 */
export function mergeLikeSprig(...maps: readonly (Json | undefined)[]): JsonObject {
  const [first, ...rest] = maps.map(requireMap)
  let merged: JsonObject = first ?? {}
  for (const map of rest) merged = mergeInto(merged, map)
  return merged
}

function requireMap(value: Json | undefined): JsonObject {
  if (isObject(value)) return value
  throw new HelmError('render', 'wrong type for value; expected map[string]interface {}')
}

function mergeInto(target: JsonObject, source: JsonObject): JsonObject {
  const entries = new Map(Object.entries(target))
  for (const [key, value] of Object.entries(source)) {
    const targetValue = entries.get(key)
    if (value === null) continue
    if (isObject(targetValue) && isObject(value)) entries.set(key, mergeInto(targetValue, value))
    else if (!isTruthyInGo(targetValue)) entries.set(key, value)
  }
  return Object.fromEntries(entries)
}
