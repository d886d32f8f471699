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
  const visit = (node: Json | undefined, path: Path, depth: number): void => {
    if (node === undefined || node === null) return
    const key = pattern[depth]
    if (key === undefined) matches.push([path, node])
    else for (const [name, child] of listMatchingChildren(node, key)) visit(child, [...path, name], depth + 1)
  }
  visit(value, basePath, 0)
  return matches
}

function listMatchingChildren(parent: Json, key: string): readonly (readonly [string, Json | undefined])[] {
  if (key === '[]') return Object.entries(asList(parent))
  if (!isObject(parent)) return []
  return key === '*' ? Object.entries(parent) : [[key, getAtPath(parent, [key])]]
}
