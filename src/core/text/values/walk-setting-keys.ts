import type { Json, Path } from '../json.ts'
import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { findChildForSegment } from './pattern-tree.ts'

// Walks a user's values and the tree of all chart settings side by side.

/** In the tree of settings, this segment stands for any item of a list. */
const listItemSegment = '[]'

/** A key or list item of the values. */
export interface SettingKey {
  readonly path: Path
  /** Its node in the tree of settings, or null if no chart version has it. */
  readonly settingInAnyMinor: KnownSettingsTree | null
  /** The node of the map or list that contains it. */
  readonly parent: KnownSettingsTree
}

/**
 * Yields the keys and list items of the values, parents first. It does not look inside an unknown key, a
 * setting whose content the chart leaves open, or a key for which `shouldDescend` returns false.
 */
export function* walkSettingKeys(
  values: Json,
  tree: KnownSettingsTree,
  shouldDescend: (key: SettingKey) => boolean = () => true,
  parentPath: Path = [],
): Generator<SettingKey> {
  const isScalar = typeof values !== 'object' || values === null
  const isContentOpen = tree.children.size === 0
  if (isScalar || isContentOpen) return
  const isList = Array.isArray(values)
  const itemSetting = isList ? findChildForSegment(tree, listItemSegment) : undefined
  // A list where the chart expects a map is a type error, which the schema check reports.
  if (isList && !itemSetting) return
  for (const [key, value] of Object.entries(values)) {
    const setting = isList ? itemSetting : findChildForSegment(tree, key)
    const settingKey: SettingKey = {
      path: [...parentPath, key],
      settingInAnyMinor: setting ?? null,
      parent: tree,
    }
    yield settingKey
    if (setting && shouldDescend(settingKey))
      yield* walkSettingKeys(value, setting, shouldDescend, settingKey.path)
  }
}
