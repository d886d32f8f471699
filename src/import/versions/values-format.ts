import { findSimilarName } from '../../core/chart/catalog/fields.ts'
import type { KnownSettingsTree } from '../../core/chart/catalog/lifetimes.ts'
import { findChildForSegment } from '../../core/text/values/pattern-tree.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../core/text/json.ts'
import { isLegacySettingPath } from '../legacy/legacy-format.ts'

// vCluster 0.20 changed the format of its values completely. This file detects whether values have the legacy
// format from before 0.20 or the current one. `knownSettings` is always the tree of all settings since 0.20.

export type ValuesFormat =
  | 'empty'
  | 'current'
  | 'legacy'
  | 'either' // All known keys exist in both formats.
  | 'unrelated' // No key is a vCluster setting.

/** How many keys exist only in the current format, only in the legacy format, or in both. */
interface KeyCounts {
  current: number
  legacy: number
  shared: number
}

/** The keys of maps that are nested more deeply are not counted. */
const maxCountedDepth = 3
const maxKeysCheckedForTypos = 20

/**
 * Detects the format by the majority of the top-level keys, and of the keys below those that both formats
 * have (`sync`, `rbac`, `telemetry`).
 */
export function detectValuesFormat(values: JsonObject, knownSettings: KnownSettingsTree): ValuesFormat {
  const keys = Object.keys(values)
  if (keys.length === 0) return 'empty'
  const keyCounts: KeyCounts = { current: 0, legacy: 0, shared: 0 }
  addKeyCounts([], values, knownSettings, keyCounts)
  // A file with mostly current settings is for a current chart, even if it contains a legacy key.
  if (keyCounts.legacy > keyCounts.current) return 'legacy'
  if (keyCounts.current > 0) return 'current'
  if (keyCounts.shared > 0) return 'either'
  // No key is known, but one may be a current setting with a typo.
  const settingNames = [...knownSettings.children.keys()]
  const hasMisspelledSetting = keys
    .slice(0, maxKeysCheckedForTypos)
    .some((key) => findSimilarName(key, settingNames))
  return hasMisspelledSetting ? 'current' : 'unrelated'
}

/**
 * Adds the keys of the map at a path to `keyCounts`. For a key that both formats have, it also adds the keys
 * below it.
 */
function addKeyCounts(
  path: Path,
  value: Json,
  settingsAtPath: KnownSettingsTree,
  keyCounts: KeyCounts,
): void {
  if (!isObject(value) || path.length > maxCountedDepth) return
  for (const [key, childValue] of Object.entries(value)) {
    const childPath = [...path, key]
    const currentSetting = findChildForSegment(settingsAtPath, key)
    const isLegacy = isLegacySettingPath(childPath)
    if (currentSetting && isLegacy) {
      keyCounts.shared++
      addKeyCounts(childPath, childValue, currentSetting, keyCounts)
    } else if (currentSetting) {
      keyCounts.current++
    } else if (isLegacy) {
      keyCounts.legacy++
    }
  }
}

/** Checks whether at least half of the top-level keys are vCluster settings, in either format. */
export function hasMostlyKnownKeys(values: JsonObject, knownSettings: KnownSettingsTree): boolean {
  const entries = Object.entries(values)
  const knownEntries = entries.filter(([key, value]) => isKnownTopLevelEntry(key, value, knownSettings))
  return knownEntries.length >= entries.length / 2
}

/** The key must be known. If its value is a map with keys, at least one must be known too. */
function isKnownTopLevelEntry(key: string, value: Json, knownSettings: KnownSettingsTree): boolean {
  const currentSetting = findChildForSegment(knownSettings, key)
  if (!currentSetting && !isLegacySettingPath([key])) return false
  const childKeys = isObject(value) ? Object.keys(value) : []
  if (childKeys.length === 0) return true
  return childKeys.some((childKey) => {
    const currentChild = currentSetting ? findChildForSegment(currentSetting, childKey) : null
    return Boolean(currentChild) || isLegacySettingPath([key, childKey])
  })
}
