import { isObject, type Json, type Path, listOf } from '../json.ts'
import { get } from './tree.ts'

/** A value with its path. */
export type ValueAtPath = readonly [path: Path, value: Json]

/** All values that a pattern leads to: `*` stands for every key of a map, `[]` for every item of a list. */
export function placesAt(value: Json | undefined, pattern: Path, at: Path = []): readonly ValueAtPath[] {
  const found: ValueAtPath[] = []
  const visit = (node: Json | undefined, path: Path, depth: number): void => {
    if (node === undefined || node === null) return
    const key = pattern[depth]
    if (key === undefined) found.push([path, node])
    else for (const [name, child] of childrenOf(node, key)) visit(child, [...path, name], depth + 1)
  }
  visit(value, at, 0)
  return found
}

function childrenOf(parent: Json, key: string): readonly (readonly [string, Json | undefined])[] {
  if (key === '[]') return Object.entries(listOf(parent))
  if (!isObject(parent)) return []
  return key === '*' ? Object.entries(parent) : [[key, get(parent, [key])]]
}
