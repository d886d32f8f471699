import type { Catalog } from '../../../chart/catalog/catalog.ts'
import { describe } from '../../../chart/catalog/fields.ts'
import { isObject, type Json, type Path } from '../../../text/json.ts'

/** A value as a condition of the old templates read it: any text but the empty one is true, even "false". */
export const asSwitch = (value: Json): Json =>
  typeof value === 'string' || typeof value === 'number' ? Boolean(value) : value

/**
 * A value with the types that the chart wants at a path. The old charts had no schema, and printed `3` and `"3"` alike. Null if the value
 * is of another kind altogether.
 */
export function withTypes(value: Json, path: Path, catalog: Catalog): Json {
  const type = describe(catalog, path)?.type ?? 'any'
  if (type === 'any' || value === null) return value
  const inner = (item: Json, key: string): Json => withTypes(item, [...path, key], catalog) ?? item
  if (Array.isArray(value))
    return type === 'array' ? value.map((item: Json, index) => inner(item, String(index))) : null
  if (isObject(value))
    return type === 'object'
      ? Object.fromEntries(Object.entries(value).map(([key, item]) => [key, inner(item, key)]))
      : null
  if (type === 'array' || type === 'object' || typeof value === 'object') return null
  if (type === 'string') return String(value)
  if (type === 'integer' || type === 'number')
    return /^-?\d+(\.\d+)?$/.test(String(value)) ? Number(value) : null
  return type === 'string|boolean' && value === 'auto' ? value : asSwitch(value)
}
