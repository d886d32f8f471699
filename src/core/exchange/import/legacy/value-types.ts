import type { Catalog } from '../../../chart/catalog/catalog.ts'
import { findChartSetting } from '../../../chart/catalog/fields.ts'
import { isObject, type Json, type Path } from '../../../text/json.ts'

// The charts before 0.20 had no schema and accepted `3` and `"3"` alike. Current charts are strict, so
// converted values need the right types.

/**
 * Reads a value as the conditions of the old templates did: every text but the empty one is true, even
 * "false".
 */
export const toLegacySwitch = (value: Json): Json =>
  typeof value === 'string' || typeof value === 'number' ? Boolean(value) : value

/**
 * Converts a value to the types that the chart expects at a path. Returns null if that is impossible, such as
 * for a list instead of a number.
 */
export function coerceToChartTypes(value: Json, path: Path, catalog: Catalog): Json {
  const type = findChartSetting(catalog, path)?.type ?? 'any'
  if (type === 'any' || value === null) return value
  const coerceChild = (item: Json, key: string): Json =>
    coerceToChartTypes(item, [...path, key], catalog) ?? item
  if (Array.isArray(value))
    return type === 'array' ? value.map((item: Json, index) => coerceChild(item, String(index))) : null
  if (isObject(value))
    return type === 'object'
      ? Object.fromEntries(Object.entries(value).map(([key, item]) => [key, coerceChild(item, key)]))
      : null
  if (type === 'array' || type === 'object' || typeof value === 'object') return null
  if (type === 'string') return String(value)
  if (type === 'integer' || type === 'number')
    return /^-?\d+(\.\d+)?$/.test(String(value)) ? Number(value) : null
  return type === 'string|boolean' && value === 'auto' ? value : toLegacySwitch(value)
}

/**
 * Checks whether a value had no effect in the old charts: null, an empty string, list or map, or the dashes
 * for "no manifests".
 */
export function hasNoLegacyEffect(value: Json): boolean {
  if (value === null) return true
  if (typeof value === 'string') return !/[^-\s]/.test(value)
  return Array.isArray(value) ? value.length === 0 : isObject(value) && Object.keys(value).length === 0
}
