import { setOwnProperty, isObject, type JsonObject, type Json } from '../json.ts'
import { isSameJson } from './tree.ts'

// Merges values as Helm does, and computes the reverse: the smallest overrides for a result.

/**
 * Returns the values that templates see: the chart's defaults with the user's overrides, by the rules of Helm
 * 3.12 (pkg/chartutil/coalesce.go):
 *
 * - Two maps are merged deeply.
 * - A `null` deletes a default. Without a default, it stays null.
 * - Any other override replaces the default, even with another type. The schema check rejects that later.
 *
 * The inputs are never changed, and the result shares their unchanged parts.
 */
export function computeEffectiveValues(defaults: JsonObject, overrides: JsonObject): JsonObject {
  const keys = Object.keys(overrides)
  if (keys.length === 0) return defaults
  const effectiveValues = { ...defaults }
  for (const key of keys) {
    const override = overrides[key] ?? null
    const hasDefault = Object.hasOwn(defaults, key)
    const defaultValue = hasDefault ? defaults[key] : undefined
    if (hasDefault && override === null) {
      delete effectiveValues[key]
    } else if (isObject(defaultValue) && isObject(override)) {
      setOwnProperty(effectiveValues, key, computeEffectiveValues(defaultValue, override))
    } else {
      setOwnProperty(effectiveValues, key, override)
    }
  }
  return effectiveValues
}

/**
 * Removes the overrides that only repeat a default, so that the effective values stay the same. Keys have the
 * order of the defaults; other keys follow in the given order.
 */
export function minimiseOverrides(defaults: JsonObject, overrides: JsonObject): JsonObject {
  const minimalOverrides: Record<string, Json> = {}
  for (const [key, defaultValue] of Object.entries(defaults)) {
    if (!Object.hasOwn(overrides, key)) continue
    const override = findNeededOverride(defaultValue, overrides[key] ?? null)
    if (override !== undefined) setOwnProperty(minimalOverrides, key, override)
  }
  for (const [key, value] of Object.entries(overrides))
    if (!Object.hasOwn(defaults, key)) setOwnProperty(minimalOverrides, key, value)
  return minimalOverrides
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
 * Merges two sets of overrides, as Helm merges two values files: maps are merged, and otherwise the second
 * value wins. A null is kept, because it still has to remove a default.
 */
export function mergeValues(base: JsonObject, overlay: JsonObject): JsonObject {
  return mergeValuesInOrder([base, overlay])
}

/**
 * Merges any number of sets of overrides in the same way; later ones win. Each map is copied only once,
 * because the sets may be the thousands of YAML documents of one file.
 */
export function mergeValuesInOrder(overlays: readonly JsonObject[]): JsonObject {
  const merged: Record<string, Json> = {}
  const copiedMaps = new Set<Json>()
  for (const overlay of overlays) applyOverlay(merged, overlay, copiedMaps)
  return merged
}

/**
 * Merges `overlay` into `target`, in place. `copiedMaps` has the maps that this merge has created, which may
 * be changed in place too. Any other map belongs to an input, and is copied first.
 */
function applyOverlay(target: Record<string, Json>, overlay: JsonObject, copiedMaps: Set<Json>): void {
  for (const [key, value] of Object.entries(overlay)) {
    const existingValue = Object.hasOwn(target, key) ? target[key] : undefined
    if (!isObject(existingValue) || !isObject(value)) {
      setOwnProperty(target, key, value)
      continue
    }
    const copiedMap = copiedMaps.has(existingValue) ? existingValue : { ...existingValue }
    copiedMaps.add(copiedMap)
    applyOverlay(copiedMap, value, copiedMaps)
    setOwnProperty(target, key, copiedMap)
  }
}
