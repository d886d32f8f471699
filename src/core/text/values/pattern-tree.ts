import type { Path } from '../json.ts'

/**
 * A node of a tree that stores values by path pattern, such as `plugins.*.rbac` or `taints[].key`. It is
 * searched with real paths: `[]` matches any list index, and `*` any key that has no node of its own.
 */
export interface PathTreeNode<T> {
  /** Null if no pattern ends here. */
  readonly data: T | null
  /** The children by key. The key `[]` stands for list items, and `*` for keys that the user chooses. */
  readonly children: ReadonlyMap<string, PathTreeNode<T>>
}

interface MutableNode<T> extends PathTreeNode<T> {
  data: T | null
  readonly children: Map<string, MutableNode<T>>
}

/** Builds a tree from patterns and returns its root. */
export function buildPathTree<T>(entries: Iterable<readonly [pattern: string, value: T]>): PathTreeNode<T> {
  const root: MutableNode<T> = { data: null, children: new Map() }
  for (const [pattern, value] of entries) {
    let node = root
    // `taints[].key` has the segments `taints`, `[]` and `key`.
    const segments = pattern.replaceAll('[]', '.[]').split('.')
    for (const segment of segments) {
      const child = node.children.get(segment) ?? { data: null, children: new Map() }
      node.children.set(segment, child)
      node = child
    }
    node.data = value
  }
  return root
}

const listIndexPattern = /^\d+$/

/**
 * Returns the child that matches a path segment: the key itself, else `[]` for an index, else `*`. Returns
 * undefined if none matches.
 */
export function findChildForSegment<T>(
  { children }: PathTreeNode<T>,
  segment: string,
): PathTreeNode<T> | undefined {
  const exactChild = children.get(segment)
  if (exactChild) return exactChild
  // A caller may pass `[]` itself to ask for any list item. That must not match `*`, which stands for keys.
  if (segment === '[]') return undefined
  const itemChild = listIndexPattern.test(segment) ? children.get('[]') : undefined
  return itemChild ?? children.get('*')
}

/** Returns the value stored for a real path, or null if there is none. */
export function findDataAtPath<T>(root: PathTreeNode<T>, path: Path): T | null {
  let node = root
  for (const segment of path) {
    const child = findChildForSegment(node, segment)
    if (!child) return null
    node = child
  }
  return node.data ?? null
}
