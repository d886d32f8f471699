import type { Json, Path } from '../json.ts'
import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { findChildForSegment } from './pattern-tree.ts'

// Walks a user's values and the tree of all chart settings (`Lifetimes`) side by side.

/** A key of the values. `node` is its setting in the tree, or null if no chart version has it. */
export interface SettingKey {
  readonly path: Path
  readonly node: KnownSettingsTree | null
  readonly parent: KnownSettingsTree
}

/**
 * Yields the keys of values, parents first, down to the maps whose keys the chart does not define. It visits
 * list items separately, and skips everything below a key for which `shouldDescend` returns false.
 */
export function* walkSettingKeys(
  values: Json,
  tree: KnownSettingsTree,
  shouldDescend: (key: SettingKey) => boolean = ({ node }) => node !== null,
  path: Path = [],
): Generator<SettingKey> {
  if (typeof values !== 'object' || values === null || tree.children.size === 0) return
  const isList = Array.isArray(values)
  const items = isList ? findChildForSegment(tree, '[]') : undefined
  for (const [key, value] of Object.entries(values)) {
    // A map instead of a list, or the reverse, is a type error, which the schema check reports.
    if (isList && !items) return
    const visitedKey: SettingKey = {
      path: [...path, key],
      node: (isList ? items : findChildForSegment(tree, key)) ?? null,
      parent: tree,
    }
    yield visitedKey
    if (visitedKey.node && shouldDescend(visitedKey))
      yield* walkSettingKeys(value, visitedKey.node, shouldDescend, visitedKey.path)
  }
}
