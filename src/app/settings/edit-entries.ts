import {
  asMap,
  findChartSetting,
  getAtPath,
  type JsonObject,
  asList,
  type Path,
  type ConfigPatch,
} from '../../core/index.ts'
import type { FormState } from '../../wizard/form/step.ts'

// Builds the config patches that add and remove entries in the view "All settings". An entry is an item of a
// list, or a key of a map with its value.

/** Keys of a map or indices of a list; empty for other values. */
export function listEntryKeys(values: JsonObject, path: Path): readonly string[] {
  const value = getAtPath(values, path)
  return Object.keys(Array.isArray(value) ? value : asMap(value))
}

/** Appends an item to a list. Sets the whole list, because Helm replaces lists. */
export function buildAddListItemPatch(values: JsonObject, path: Path): ConfigPatch {
  return { edits: [{ op: 'set', path, value: [...asList(getAtPath(values, path)), {}] }] }
}

/** Adds an empty entry to a map. */
export const buildAddMapEntryPatch = (path: Path, key: string): ConfigPatch => ({
  edits: [{ op: 'set', path: [...path, key], value: {} }],
})

/**
 * Removes an entry. If the chart defaults have it, it is set to null, which is how Helm deletes a default.
 */
export function buildRemoveEntryPatch(defaults: JsonObject, path: Path): ConfigPatch {
  const hasDefault = getAtPath(defaults, path) !== undefined
  return { edits: [hasDefault ? { op: 'set', path, value: null } : { op: 'unset', path }] }
}

/**
 * Finds the first list item or map entry along a path that does not exist yet, and returns its index in the
 * path. For `['env', '[]', 'name']`, that is 1. Returns null if the path can be set.
 *
 * A path from the schema has `[]` for any item of a list, and `*` for any key of a map.
 */
export function findMissingEntryIndex(path: Path, { catalog, config, view }: FormState): number | null {
  for (const [index, key] of path.entries()) {
    if (key === '[]') return index
    const entryPath = path.slice(0, index + 1)
    // The values may also have a key that is literally `*`.
    const isMapWildcard = key === '*' && getAtPath(view.effectiveValues, entryPath) === undefined
    if (isMapWildcard) return index
    // A list item exists only if the overrides have it. An item of a list in the chart defaults cannot be set
    // on its own, because Helm replaces the whole list.
    const parentPath = path.slice(0, index)
    const isListItem = /^\d+$/.test(key) && findChartSetting(catalog, parentPath)?.type === 'array'
    if (isListItem && getAtPath(config.overrides, entryPath) === undefined) return index
  }
  return null
}
