import type { Path } from '../json.ts'

/**
 * A node of a tree that stores values by path pattern, such as `plugins.*.rbac` or `taints[].key`. It is
 * searched with real paths: `[]` matches any list index, and `*` any key that has no node of its own.
 */
export interface PatternNode<T> {
  /** Null if no pattern ends here. */
  readonly value: T | null
  /** By key; list items are `[]`, free keys `*`. */
  readonly below: ReadonlyMap<string, PatternNode<T>>
}

interface MutableNode<T> extends PatternNode<T> {
  value: T | null
  readonly below: Map<string, MutableNode<T>>
}

/** Builds a tree from patterns and returns its root. */
export function buildPatternTree<T>(entries: Iterable<readonly [pattern: string, value: T]>): PatternNode<T> {
  const root: MutableNode<T> = { value: null, below: new Map() }
  for (const [pattern, value] of entries) {
    let node = root
    for (const segment of pattern.replaceAll('[]', '.[]').split('.')) {
      const child = node.below.get(segment) ?? { value: null, below: new Map() }
      node.below.set(segment, child)
      node = child
    }
    node.value = value
  }
  return root
}

const listIndexPattern = /^\d+$/

/**
 * Returns the child that matches a path segment: the key itself, else `[]` for an index, else `*`. Returns
 * undefined if none matches.
 */
export function findPatternChild<T>({ below }: PatternNode<T>, segment: string): PatternNode<T> | undefined {
  const exactChild = below.get(segment)
  if (exactChild) return exactChild
  // The segment `[]` stands for a list item, so it does not match `*`, which stands for keys.
  if (segment === '[]') return undefined
  const itemChild = listIndexPattern.test(segment) ? below.get('[]') : undefined
  return itemChild ?? below.get('*')
}

/** Returns the value stored for a real path, or null if there is none. */
export function findPatternValue<T>(root: PatternNode<T>, path: Path): T | null {
  let node: PatternNode<T> | undefined = root
  for (const segment of path) node = node && findPatternChild(node, segment)
  return node?.value ?? null
}
