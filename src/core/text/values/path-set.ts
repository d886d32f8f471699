import type { Path } from '../json.ts'

interface PathNode {
  /** Whether a path of the set ends here. */
  isEnd: boolean
  readonly children: Map<string, PathNode>
}

const createNode = (): PathNode => ({ isEnd: false, children: new Map() })

/**
 * A set of paths, stored as a tree. The time of a lookup depends only on the length of its path, and not on
 * the size of the set.
 */
export class PathSet {
  readonly #root = createNode()

  constructor(paths: Iterable<Path> = []) {
    for (const path of paths) this.add(path)
  }

  add(path: Path): void {
    let node = this.#root
    for (const key of path) {
      const child = node.children.get(key) ?? createNode()
      node.children.set(key, child)
      node = child
    }
    node.isEnd = true
  }

  /** For a set with `a.b`, this is true for `a.b` and `a.b.c`, but not for `a`. */
  hasPathOrAncestor(path: Path): boolean {
    return this.#findNodeOrAncestor(path)?.isEnd === true
  }

  /** For a set with `a.b`, this is true for `a`, `a.b` and `a.b.c`, but not for `a.c`. */
  hasPathAncestorOrDescendant(path: Path): boolean {
    const node = this.#findNodeOrAncestor(path)
    return node !== null && (node.isEnd || node.children.size > 0)
  }

  /**
   * Returns the node of the path, or of its first ancestor that is in the set. Returns null if the tree has
   * neither.
   */
  #findNodeOrAncestor(path: Path): PathNode | null {
    let node = this.#root
    for (const key of path) {
      if (node.isEnd) return node
      const child = node.children.get(key)
      if (!child) return null
      node = child
    }
    return node
  }
}
