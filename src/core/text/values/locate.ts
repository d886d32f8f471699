import type { Path } from '../json.ts'
import { memoizeRecent } from '../memoize-recent.ts'
import { findChildrenAlongPath, type YamlChild, type YamlNode } from './syntax/nodes.ts'
import { type OffsetRange, indexTextPositions, type TextSpan } from './positions.ts'
import { parseYamlRoots } from './syntax/read-nodes.ts'

/** The lines and columns of a path in a text, or of its nearest ancestor. */
export interface LocatedSpan extends TextSpan {
  /**
   * How many keys of the path the text has. It is less than the length of the path if only an ancestor
   * exists.
   */
  readonly foundKeyCount: number
}

/** Finds a path, or its nearest ancestor, in a YAML text. Returns null if not even its first key exists. */
export type Locator = (path: Path) => LocatedSpan | null

/**
 * Returns a function that finds the line and column of a path in a YAML text. For an unreadable text, that
 * function always returns null.
 */
export const createYamlLocator = memoizeRecent(createLocatorUncached)

function createLocatorUncached(text: string): Locator {
  const roots = parseYamlRoots(text)
  const positions = indexTextPositions(text)
  return (path) => {
    const childrenOnPath = findLongestMatch(roots, path)
    const deepestChild = childrenOnPath.at(-1)
    if (!deepestChild) return null
    const { start, end } = getChildRange(deepestChild)
    return { ...positions.toSpan(start, end), foundKeyCount: childrenOnPath.length }
  }
}

/**
 * Returns one map entry or list item for each key of the path, from the document that has the most of these
 * keys. Among equal documents, the last one wins, as in Helm.
 */
function findLongestMatch(roots: readonly YamlNode[], path: Path): readonly YamlChild[] {
  let longestMatch: readonly YamlChild[] = []
  for (const root of roots) {
    const match = findChildrenAlongPath(root, path)
    if (match.length >= longestMatch.length) longestMatch = match
  }
  return longestMatch
}

/**
 * Returns the range from the key to the end of the value. A list item has no key, so its range starts at its
 * value. If the value is empty, the range is empty and lies at the key or dash.
 */
function getChildRange(child: YamlChild): OffsetRange {
  const { keyNode, value } = child
  // The parser gives an empty value the offset -1, which both calls of `Math.max` discard.
  const start = keyNode ? keyNode.startAfterAnchorAndTag : Math.max(child.start, value.unquotedStart)
  return { start, end: Math.max(start, value.unquotedEnd) }
}
