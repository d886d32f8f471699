import type { Catalog } from '../../core/chart/catalog/catalog.ts'
import { findChartSetting } from '../../core/chart/catalog/fields.ts'
import { isObject, type Json, type Path } from '../../core/text/json.ts'

// The charts before 0.20 had no schema and accepted `3` and `"3"` alike. Current charts are strict, so
// converted values need the right types.

/** Matches `3`, `-3` or `0.5`. */
const decimalNumberPattern = /^-?\d+(\.\d+)?$/
/** Matches a text of only white space and dashes. The old values wrote `---` for "no manifests". */
const blankOrDashesPattern = /^[-\s]*$/

/**
 * Converts a value to the types that the chart expects at a path. Returns null if that is impossible, such as
 * for a list instead of a number; null itself also stays null. Inside a list or map, an item that cannot be
 * converted is kept as it is.
 */
export function coerceToChartTypes(value: Json, path: Path, catalog: Catalog): Json {
  const expectedType = findChartSetting(catalog, path)?.type ?? 'any'
  if (expectedType === 'any' || value === null) return value
  if (typeof value !== 'object') return coerceScalar(value, expectedType)

  const coerceOrKeep = (item: Json, key: string): Json =>
    coerceToChartTypes(item, [...path, key], catalog) ?? item
  if (isObject(value)) {
    if (expectedType !== 'object') return null
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, coerceOrKeep(item, key)]))
  }
  if (expectedType !== 'array') return null
  return value.map((item, index) => coerceOrKeep(item, String(index)))
}

function coerceScalar(value: string | number | boolean, expectedType: string): Json {
  if (expectedType === 'array' || expectedType === 'object') return null
  if (expectedType === 'string') return String(value)
  if (expectedType === 'integer' || expectedType === 'number') {
    return decimalNumberPattern.test(String(value)) ? Number(value) : null
  }
  if (expectedType === 'string|boolean' && value === 'auto') return value
  return readAsTemplateCondition(value)
}

/**
 * Turns a text or number into a boolean, as an `if` in the old chart's templates did: every text but the
 * empty one is true, even "false". Other values stay as they are.
 */
export function readAsTemplateCondition(value: Json): Json {
  return typeof value === 'string' || typeof value === 'number' ? Boolean(value) : value
}

/**
 * Checks whether a value is null, a blank text, or an empty list or map. It had no effect in the old charts.
 */
export function isEmptyLegacyValue(value: Json): boolean {
  if (value === null) return true
  if (typeof value === 'string') return blankOrDashesPattern.test(value)
  if (Array.isArray(value)) return value.length === 0
  return isObject(value) && Object.keys(value).length === 0
}
