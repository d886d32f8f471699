import type { Path } from '../json.ts'
import { memoizeRecent } from '../memoize-recent.ts'
import { walkYamlKeys } from './syntax/walk-yaml-keys.ts'
import { findLineIndex, indexTextPositions } from './positions.ts'
import { parseYamlRoots } from './syntax/read-nodes.ts'

/** Matches a line that is neither blank nor a comment. */
const contentLinePattern = /^ *[^\s#]/m

/**
 * Returns one path for each line of a YAML text: that of the key to which the line belongs. A line without a
 * key, such as one in a multi-line string, belongs to the key above it. Returns null if the text is
 * unreadable.
 */
export const listPathsByLineIndex = memoizeRecent(listPathsUncached, /* cacheSize */ 2)

function listPathsUncached(text: string): readonly Path[] | null {
  const roots = parseYamlRoots(text)
  const isUnreadable = roots.length === 0 && contentLinePattern.test(text)
  if (isUnreadable) return null
  const { lineStarts } = indexTextPositions(text)
  const keys = roots.flatMap((root) => [...walkYamlKeys(root)])
  const keyPathsByLineIndex = new Map<number, Path>()
  let bracketedValueEnd = 0
  for (const key of keys) {
    // Keys in braces or brackets are skipped: the line `labels: {app: a, team: b}` belongs to `labels`.
    if (key.offset < bracketedValueEnd) continue
    if (key.value.isFlow) bracketedValueEnd = key.value.end
    keyPathsByLineIndex.set(findLineIndex(lineStarts, key.offset), key.path)
  }
  const paths: Path[] = []
  for (const lineIndex of lineStarts.keys()) {
    const pathOfLineAbove = paths.at(-1) ?? []
    paths.push(keyPathsByLineIndex.get(lineIndex) ?? pathOfLineAbove)
  }
  return paths
}
