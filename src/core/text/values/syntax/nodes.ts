import type { Path } from '../../json.ts'
import { memoizePerObject } from '../../memoize-per-object.ts'

// The syntax tree of a YAML text, with the offsets that we need to edit it in place, and helpers to navigate
// it.

/** The syntax of a value. A `block-scalar` is a multi-line string that starts with `|` or `>`. */
type NodeKind = 'empty' | 'scalar' | 'block-scalar' | 'alias' | 'map' | 'list'

/** A value in a YAML text, by offsets; ends are exclusive. */
export interface YamlNode {
  readonly kind: NodeKind
  /** Whether a map or list uses braces or brackets. */
  readonly isFlow: boolean
  /** Start of the value, including its anchor and tag. */
  readonly start: number
  /** For a block scalar, this is the offset of its `|` or `>`. */
  readonly startAfterAnchorAndTag: number
  /** End of the value. Blank lines after a block scalar belong to it only if it keeps them (`|+`). */
  readonly end: number
  /**
   * The offsets of the bare value, without quotes, closing brackets, `*` and `|`. They are -1 if it is empty.
   */
  readonly unquotedStart: number
  readonly unquotedEnd: number
  /** The anchor that it defines (`&name`) or, for an alias, refers to. */
  readonly anchor: string | null
  readonly isTagged: boolean
  /** `'` or `"` for a quoted scalar, else empty. */
  readonly quote: string
  /** Column of a block scalar's content, from 0; -1 for others. */
  readonly blockScalarColumn: number
  readonly children: readonly YamlChild[]
  /**
   * Whether it contains syntax that this reader cannot locate, such as `? ` keys, so that it can only be
   * rewritten as a whole.
   */
  readonly hasUnsupportedSyntax: boolean
}

/** An entry of a map or an item of a list. */
export interface YamlChild {
  /** The key as Helm reads it, which turns `yes` into `true` (YAML 1.1). It is empty in a list. */
  readonly key: string
  /** The key as in the text, but without quotes: `yes`. */
  readonly keyAsWritten: string
  /** Null in a list. */
  readonly keyNode: YamlNode | null
  /** Whether the key is `<<`. */
  readonly isMerge: boolean
  /** Start of the key, the dash, or the item of a flow list. */
  readonly start: number
  /**
   * The offset after the indicator, which is the colon or dash. In a flow list, it is the start of the item;
   * for a key without value in a flow map, the end of the key.
   */
  readonly afterIndicatorOffset: number
  readonly hasColon: boolean
  readonly value: YamlNode
}

/**
 * Returns one child for each segment of a path, and stops where the text has none. Of duplicate keys, the
 * last one wins.
 */
export function findChildrenAlongPath(root: YamlNode, path: Path): readonly YamlChild[] {
  const children: YamlChild[] = []
  let node = root
  for (const key of path) {
    const child = node.kind === 'list' ? node.children[Number(key)] : indexEntries(node).get(key)
    if (!child) break
    children.push(child)
    node = child.value
  }
  return children
}

/** Returns the node at a path, or null if the text does not write a value there. */
export function findYamlNode(root: YamlNode, path: Path): YamlNode | null {
  const children = findChildrenAlongPath(root, path)
  return children.length < path.length ? null : (children.at(-1)?.value ?? root)
}

/**
 * Indexes the entries of a map by key. The entry `yes: 1` is found both under `true`, as Helm reads its key,
 * and under `yes`. In a conflict, the key as Helm reads it wins. The index is cached, because a map may have
 * thousands of entries.
 */
const indexEntries = memoizePerObject((node: YamlNode): ReadonlyMap<string, YamlChild> => {
  const entries = node.children.filter(({ isMerge }) => !isMerge)
  return new Map([
    ...entries.map((child) => [child.keyAsWritten, child] as const),
    ...entries.map((child) => [child.key, child] as const),
  ])
})

/** A key that appears again in the same map. */
interface RepeatedKey {
  readonly path: Path
  readonly earlierKeyNode: YamlNode
  readonly laterKeyNode: YamlNode
}

/**
 * Finds the keys that are repeated within a map, in the order of their repetitions. Helm uses the last
 * occurrence.
 */
export function findRepeatedKeys(root: YamlNode): readonly RepeatedKey[] {
  const repeatedKeys: RepeatedKey[] = []
  const visit = ({ children }: YamlNode, parentPath: Path): void => {
    const keyNodesByKey = new Map<string, YamlNode>()
    for (const [index, { key, keyNode, isMerge, value }] of children.entries()) {
      const path = [...parentPath, keyNode ? key : String(index)]
      if (keyNode?.kind === 'scalar' && !isMerge) {
        const earlierKeyNode = keyNodesByKey.get(key)
        if (earlierKeyNode) repeatedKeys.push({ path, earlierKeyNode, laterKeyNode: keyNode })
        keyNodesByKey.set(key, keyNode)
      }
      visit(value, path)
    }
  }
  visit(root, [])
  return repeatedKeys
}

const spaceAndCommentsPattern = /(?:[ \t\r\n]|#[^\r\n]*)*/y

/**
 * Returns the offset of the next character that is neither white space nor part of a comment. `startOffset`
 * must be outside of scalars.
 */
export function skipBlank(source: string, startOffset: number): number {
  // The sticky pattern always matches, and `test` moves `lastIndex` to the end of the match.
  spaceAndCommentsPattern.lastIndex = startOffset
  spaceAndCommentsPattern.test(source)
  return spaceAndCommentsPattern.lastIndex
}

/** Start and end of a line (without its line break), and the start of the next one. */
interface LineOffsets {
  readonly start: number
  readonly end: number
  readonly nextLineStart: number
}

/** Returns the line that contains an offset. Lines end with a line feed, a carriage return, or both. */
export function findSourceLine(source: string, offset: number): LineOffsets {
  let start = offset
  while (start > 0 && !isLineBreak(source, start - 1)) start--
  let end = offset
  while (end < source.length && !isLineBreak(source, end)) end++
  if (end >= source.length) return { start, end, nextLineStart: end }
  const lineBreakLength = source.startsWith('\r\n', end) ? 2 : 1
  return { start, end, nextLineStart: end + lineBreakLength }
}

const isLineBreak = (source: string, offset: number): boolean => {
  const code = source.charCodeAt(offset)
  return code === 10 /* LF */ || code === 13 /* CR */
}
