import {
  applyEditToValues,
  diffValues,
  isSameJson,
  getAtPath,
  isObject,
  type Json,
  type JsonObject,
  type Path,
  type PathChange,
  toSetOrUnsetEdit,
} from '../../core/index.ts'
import { setUps } from './index.ts'
import { type ConflictResolver, mergeSharedList, type Versions } from './merge-shared-list.ts'

// A three-way merge of Helm values that keeps the user's edits. It is used to restore saved settings and to
// adapt generated ones.
//
// There are three versions of the values. The changes from `base` to `incoming` are applied to `current`,
// which may contain edits of the user. A "conflict" is a setting that both sides have changed.
//
// A set-up is a feature that takes several settings, such as a proxy. Set-ups and the user share some lists,
// which are therefore merged item by item.

interface MergeRequest extends Versions<JsonObject> {
  /**
   * Returns true if an incoming change wins its conflict. By default, the current value wins every conflict.
   */
  readonly mayOverwrite?: ConflictResolver
}

/**
 * Applies the changes from `base` to `incoming` to the `current` values, and returns the result.
 *
 * Example: with base `{a: 1, b: 1}`, incoming `{a: 2, b: 2}` and current `{a: 1, b: 5}`, the result is
 * `{a: 2, b: 5}`.
 */
export function mergeValuesThreeWay({
  current,
  base,
  incoming,
  mayOverwrite = () => false,
}: MergeRequest): JsonObject {
  let mergedValues = current
  for (const change of diffValues(base, incoming)) {
    mergedValues = mergeSetting(change, { current: mergedValues, base, incoming }, mayOverwrite)
  }
  return mergedValues
}

/** Checks whether set-ups own some items of the list at `path`, while the user may add others. */
export function isListSharedWithSetUps(path: Path): boolean {
  return setUps.some(({ ownsItemByListPath }) => ownsItemByListPath?.[path.join('.')])
}

/** Returns the current values with one incoming change, or without it if it loses a conflict. */
function mergeSetting(
  change: PathChange,
  values: Versions<JsonObject>,
  mayOverwrite: ConflictResolver,
): JsonObject {
  const { path, before: baseValue, after: incomingValue } = change
  const { current } = values
  const hasConflict = !isSameJson(getAtPath(current, path), baseValue)
  if (!hasConflict) {
    // The user may still have changed a parent. For example, with `a: null`, setting `a.b` would undo the
    // null.
    return canSetPath(current, path) ? withValue(current, path, incomingValue) : current
  }
  if (isListSharedWithSetUps(path))
    return withValue(current, path, mergeSharedList(change, values, mayOverwrite))
  return mayOverwrite(change) ? withValue(current, path, incomingValue) : current
}

/** Returns the values with a new value at a path. If the value is undefined, the setting is removed. */
function withValue(values: JsonObject, path: Path, value: Json | undefined): JsonObject {
  return applyEditToValues(values, toSetOrUnsetEdit({ path, after: value }))
}

/** Checks whether a path can be set without replacing one of the user's values by a map. */
function canSetPath(values: JsonObject, path: Path): boolean {
  return path.every((_, depth) => {
    const parentValue = getAtPath(values, path.slice(0, depth))
    return parentValue === undefined || isObject(parentValue)
  })
}
