import type { Path } from '../../text/json.ts'
import { findChildrenAlongPath, type YamlChild, type YamlNode } from '../../text/values/syntax/nodes.ts'
import type { OffsetRange } from '../../text/values/positions.ts'

// Locates a setting in the text of a values file, so that an editor can underline it.

/** The YAML nodes of a setting. If the text lacks the setting, they are those of its nearest ancestor. */
export interface TextPlace {
  /** Whether the text has the setting itself. */
  readonly isSettingInText: boolean
  /** Null for a list item and for the root, which have no key. */
  readonly key: YamlNode | null
  readonly value: YamlNode
  /** The entries of the map that contains it. */
  readonly siblings: readonly YamlChild[]
}

export function locateSettingInText(root: YamlNode, path: Path): TextPlace {
  const entries = findChildrenAlongPath(root, path)
  const entry = entries.at(-1)
  return {
    isSettingInText: entries.length === path.length,
    key: entry?.keyNode ?? null,
    value: entry?.value ?? root,
    siblings: (entries.at(-2)?.value ?? root).children,
  }
}

/**
 * Returns the range to underline for a setting. `part` says whether to underline the key or the value, with
 * two exceptions. For a map or a list, the key is always underlined. If there is no key, the value is
 * underlined. Of a value, only the first line is underlined.
 */
export function getUnderlineRange(
  text: string,
  { key, value }: TextPlace,
  part: 'key' | 'value',
): OffsetRange {
  const isScalar = value.kind === 'scalar' || value.kind === 'alias'
  if (key && (part === 'key' || !isScalar)) return getYamlNodeRange(key)
  const { start, end } = getYamlNodeRange(value)
  const newlineOffset = text.indexOf('\n', start)
  const continuesOnNextLine = newlineOffset >= 0 && newlineOffset < end
  return { start, end: continuesOnNextLine ? newlineOffset : end }
}

/** Returns the range of a key or value, with its quotes but without anchor and tag. */
export const getYamlNodeRange = ({ startAfterAnchorAndTag, end }: YamlNode): OffsetRange => ({
  start: startAfterAnchorAndTag,
  end,
})
