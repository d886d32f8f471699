import type { Path } from '../json.ts'
import { memoizeRecent } from '../keep-last.ts'
import { findChildrenAlongPath } from './nodes.ts'
import { indexTextPositions, type TextSpan } from './positions.ts'
import { parseYamlRoots } from './read-nodes.ts'

/**
 * A place in a text, and how many segments of the path it covers: fewer than all if only an ancestor exists.
 */
export interface LocatedSpan extends TextSpan {
  readonly depth: number
}

/** Finds a path, or its nearest ancestor, in a YAML text; null if only the root exists. */
export type Locator = (path: Path) => LocatedSpan | null

/**
 * Returns a function that finds the line and column of a path in a YAML text. For an unreadable text, it
 * always returns null.
 */
export const createYamlLocator = memoizeRecent(buildLocator)

function buildLocator(text: string): Locator {
  const roots = parseYamlRoots(text)
  const { span } = indexTextPositions(text)
  return (path) => {
    // If several documents have the path, the last one wins, as in Helm.
    const entries = roots
      .map((root) => findChildrenAlongPath(root, path))
      .reduce((longest, candidate) => (candidate.length >= longest.length ? candidate : longest), [])
    const entry = entries.at(-1)
    if (!entry) return null
    const { keyNode, value } = entry
    // The span runs from the key, without its anchor or tag (`body`), to the end of the value's text. A list
    // item has no key, and an empty one consists of its dash.
    const start = keyNode?.startAfterAnchorAndTag ?? Math.max(entry.start, value.unquotedStart)
    return { ...span(start, Math.max(start, value.unquotedEnd)), depth: entries.length }
  }
}
