import type { Path } from '../json.ts'
import { keepLast } from '../keep-last.ts'
import { entriesTo } from './nodes.ts'
import { positions, type TextSpan } from './positions.ts'
import { rootsOf } from './read-nodes.ts'

/** A place in a text, and how many segments of the path it covers: fewer than all if only an ancestor exists. */
export interface Located extends TextSpan {
  readonly depth: number
}

/** Finds a path, or its nearest ancestor, in a YAML text; null if only the root exists. */
export type Locator = (path: Path) => Located | null

/** Finds paths in a YAML text. For an unreadable text, every path returns null. */
export const locator = keepLast(locatorOf)

function locatorOf(text: string): Locator {
  const roots = rootsOf(text)
  const { span } = positions(text)
  return (path) => {
    // Of several documents, the last one with the place counts, as for Helm.
    const entries = roots
      .map((root) => entriesTo(root, path))
      .reduce((best, one) => (one.length >= best.length ? one : best), [])
    const found = entries.at(-1)
    if (!found) return null
    const { keyNode, value } = found
    // An empty list item consists of its dash.
    const start = keyNode?.body ?? Math.max(found.start, value.innerStart)
    return { ...span(start, Math.max(start, value.innerEnd)), depth: entries.length }
  }
}
