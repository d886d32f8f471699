import type { OffsetRange } from '../../text/values/positions.ts'
import type { KeyedNode } from './walk.ts'

// Defines the tree into which a YAML or JSON text is read for redaction. Each scalar knows its offsets, so
// that a secret can be found by its key and then replaced in place.

/**
 * A map, list or scalar. The `start` and `end` of a scalar enclose its content, without quotes or the `|`
 * line of a block. Those of a map or list are 0.
 */
export interface PositionedNode extends KeyedNode<PositionedNode>, OffsetRange {
  /** The quote character around a scalar, or '' if it has none. */
  readonly quote: string
  /** The offset of the `|` or `>` of a block scalar. */
  readonly blockIndicatorOffset?: number
  /** Whether the node comes from an alias (`*name`). Its offsets are then those of the anchored value. */
  readonly isAlias?: boolean
  /** Whether the key is in double quotes, as in JSON. */
  readonly hasDoubleQuotedKey?: boolean
}

export function createCollectionNode(key: string, children: readonly PositionedNode[]): PositionedNode {
  return { key, text: null, children, start: 0, end: 0, quote: '' }
}

export function createScalarNode(
  source: string,
  key: string,
  { start, end }: OffsetRange,
  quote = '',
): PositionedNode {
  return { key, text: source.slice(start, end), children: [], start, end, quote }
}

/**
 * Copies an anchored node for an alias. Aliases within it are left out, so that nested ones cannot multiply.
 */
export function copyNodeAsAlias(node: PositionedNode): PositionedNode {
  const childrenWithoutAliases = node.children.filter((child) => !child.isAlias)
  return { ...node, isAlias: true, children: childrenWithoutAliases.map(copyNodeAsAlias) }
}
