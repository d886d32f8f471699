import type { Path } from '../../json.ts'
import type { YamlNode } from './nodes.ts'

/** A key or list item in a YAML text. */
export interface YamlKeyLocation {
  /** Where the key or the item starts in the text. */
  readonly offset: number
  readonly path: Path
  readonly value: YamlNode
}

/** Yields every key and list item below a node of the syntax tree, in the order of the text. */
export function* walkYamlKeys(
  node: YamlNode | null,
  parentPath: Path = [],
): Generator<YamlKeyLocation, undefined> {
  const children = node?.children ?? []
  for (const [index, { keyNode, key, start, value }] of children.entries()) {
    // A list item has no key node, so its index goes into the path.
    const path = [...parentPath, keyNode ? key : String(index)]
    yield { offset: start, path, value }
    yield* walkYamlKeys(value, path)
  }
}
