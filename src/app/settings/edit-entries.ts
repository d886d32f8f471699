import { asMap, findChartSetting, getAtPath, type JsonObject, asList, type Path } from '../../core/index.ts'
import type { FormState } from '../../wizard/form/step.ts'
import type { ConfigPatch } from '../../core/config.ts'

// Builds the config patches that add and remove entries of lists and maps in the view "All settings".

/** Keys of a map or indices of a list; empty for other values. */
export function listEntryKeys(values: JsonObject, path: Path): readonly string[] {
  const value = getAtPath(values, path)
  return Object.keys(Array.isArray(value) ? value : asMap(value))
}

/** Appends an item to a list. Sets the whole list, because Helm replaces lists. */
export function buildAddItemPatch(values: JsonObject, path: Path): ConfigPatch {
  return { edits: [{ op: 'set', path, value: [...asList(getAtPath(values, path)), {}] }] }
}

/** Adds an empty entry to a map. */
export const buildAddKeyPatch = (path: Path, key: string): ConfigPatch => ({
  edits: [{ op: 'set', path: [...path, key], value: {} }],
})

/** Removes an entry. One from the chart defaults is deleted with null, as in Helm. */
export function buildRemoveEntryPatch(defaults: JsonObject, path: Path): ConfigPatch {
  const hasDefault = getAtPath(defaults, path) !== undefined
  return { edits: [hasDefault ? { op: 'set', path, value: null } : { op: 'unset', path }] }
}

/**
 * Index of the first path segment that refers to an entry that does not exist: `[]`, `*`, or the index of an
 * item missing from the overrides. Null if the path can be set. (Items of default lists cannot be set
 * individually, because Helm replaces the whole list.)
 */
export function findMissingSegment(path: Path, { catalog, config, view }: FormState): number | null {
  for (const [index, key] of path.entries()) {
    const parentPath = path.slice(0, index)
    const segmentPath = path.slice(0, index + 1)
    if (key === '[]') return index
    if (key === '*' && getAtPath(view.effective, segmentPath) === undefined) return index
    const isItem = /^\d+$/.test(key) && findChartSetting(catalog, parentPath)?.type === 'array'
    if (isItem && getAtPath(config.overrides, segmentPath) === undefined) return index
  }
  return null
}
