import { setOwnProperty, isObject, type JsonObject, type Json } from '../json.ts'
import { isSameJson } from './tree.ts'

// Merges values as Helm does, and computes the reverse: the smallest overrides for a result.

/**
 * Returns the values that templates see: the chart's defaults with the user's overrides, by the rules of Helm
 * 3.12 (pkg/chartutil/coalesce.go). Maps are merged deeply; anything else replaces the default, even if one
 * of both is a map, which the schema rejects later. A `null` deletes a default; without a default it stays
 * null. Inputs are never changed, and the result shares their unchanged parts.
 */
export function coalesceValues(defaults: JsonObject, overrides: JsonObject): JsonObject {
  const keys = Object.keys(overrides)
  if (keys.length === 0) return defaults
  const merged = { ...defaults }
  for (const key of keys) {
    const value = overrides[key] ?? null
    if (!Object.hasOwn(defaults, key)) {
      setOwnProperty(merged, key, value)
      continue
    }
    const defaultValue = defaults[key]
    if (value === null) delete merged[key]
    else
      setOwnProperty(
        merged,
        key,
        isObject(value) && isObject(defaultValue) ? coalesceValues(defaultValue, value) : value,
      )
  }
  return merged
}

/**
 * Removes the overrides that only repeat a default, so that the effective values stay the same. Keys have the
 * order of the defaults; other keys follow in the given order.
 */
export function minimiseOverrides(defaults: JsonObject, overrides: JsonObject): JsonObject {
  const minimal: Record<string, Json> = {}
  for (const [key, defaultValue] of Object.entries(defaults)) {
    if (!Object.hasOwn(overrides, key)) continue
    const override = findNeededOverride(defaultValue, overrides[key] ?? null)
    if (override !== undefined) setOwnProperty(minimal, key, override)
  }
  for (const [key, value] of Object.entries(overrides))
    if (!Object.hasOwn(defaults, key)) setOwnProperty(minimal, key, value)
  return minimal
}

/** Returns the override needed to get the value, or undefined if the default already has it. */
function findNeededOverride(defaultValue: Json, value: Json): Json | undefined {
  // A null removes the default, so it always needs an override.
  if (value === null) return null
  if (!isObject(defaultValue) || !isObject(value)) return isSameJson(defaultValue, value) ? undefined : value
  const childOverrides = minimiseOverrides(defaultValue, value)
  return Object.keys(childOverrides).length === 0 ? undefined : childOverrides
}

/**
 * Merges two values files, the second with priority: maps are merged, anything else is replaced. A null is
 * kept, because it removes a default.
 */
export const mergeValues = (before: JsonObject, after: JsonObject): JsonObject =>
  mergeValuesFiles([before, after])

/**
 * Merges any number of values files in the same way. Copies each map only once, because a text may have
 * thousands of documents.
 */
export function mergeValuesFiles(files: readonly JsonObject[]): JsonObject {
  const merged: Record<string, Json> = {}
  const copies = new Set<Json>()
  for (const file of files) mergeInto(merged, file, copies)
  return merged
}

/** `copies` has the maps that we created ourselves, and so may change. All others belong to the input. */
function mergeInto(merged: Record<string, Json>, file: JsonObject, copies: Set<Json>): void {
  for (const [key, value] of Object.entries(file)) {
    const existing = Object.hasOwn(merged, key) ? merged[key] : undefined
    if (!isObject(existing) || !isObject(value)) {
      setOwnProperty(merged, key, value)
      continue
    }
    const copy = copies.has(existing) ? existing : { ...existing }
    copies.add(copy)
    mergeInto(copy, value, copies)
    setOwnProperty(merged, key, copy)
  }
}
