import { isObject, type Json, type Path, asList } from '../json.ts'
import { getAtPath } from './tree.ts'

/** A value with its path. */
export type ValueAtPath = readonly [path: Path, value: Json]

/**
 * Finds all values that match a path pattern, in which `*` stands for every key of a map and `[]` for every
 * item of a list. Nulls are skipped. `basePath` is put before each path in the result.
 */
export function findValuesByPattern(
  value: Json | undefined,
  pattern: Path,
  basePath: Path = [],
): readonly ValueAtPath[] {
  const matches: ValueAtPath[] = []
  const visit = (currentValue: Json | undefined, path: Path, segmentIndex: number): void => {
    if (currentValue === undefined || currentValue === null) return
    const segment = pattern[segmentIndex]
    const isPatternComplete = segment === undefined
    if (isPatternComplete) {
      matches.push([path, currentValue])
      return
    }
    for (const [key, child] of listMatchingChildren(currentValue, segment)) {
      visit(child, [...path, key], segmentIndex + 1)
    }
  }
  visit(value, basePath, 0)
  return matches
}

/** Lists the children that match one segment of a pattern. The key of a list item is its index. */
function listMatchingChildren(
  parent: Json,
  segment: string,
): readonly (readonly [key: string, child: Json | undefined])[] {
  if (segment === '[]') return Object.entries(asList(parent))
  if (!isObject(parent)) return []
  if (segment === '*') return Object.entries(parent)
  return [[segment, getAtPath(parent, [segment])]]
}
