import type { Path } from '../../text/json.ts'
import { findLineIndex } from '../../text/values/positions.ts'
import { parseTolerantly } from '../../text/values/syntax/tolerant-reader.ts'
import type { TolerantTree, TolerantLine, TolerantNode } from '../../text/values/syntax/tolerant-tree.ts'
import { findFlowCursor } from './flow-cursor.ts'

// Finds out which key or value the cursor is in, so that an editor can complete it. It must work while the
// user types, so it uses a tolerant parser that accepts invalid YAML.

/** What is, or could be, at an offset of a values text. */
export interface CursorContext {
  readonly kind:
    | 'key' // A key of the map at `path`.
    | 'value' // The value at `path`.
    | 'undecided' // The first line of the value at `path`, which may become a key, a list item or a scalar.
  readonly path: Path
  /** The offsets of the word that a completion replaces. */
  readonly start: number
  readonly end: number
  /**
   * The column, from 0, at which the keys of this map or the items of this list start. In flow style, where
   * indentation means nothing, it is 0.
   */
  readonly column: number
  /** The other keys of the map. */
  readonly siblingKeys: readonly string[]
  /**
   * What comes after the word. `indented-lines` means that the word has no colon yet, but the next lines are
   * indented deeper.
   */
  readonly followedBy: 'nothing' | 'colon' | 'indented-lines'
  /** The cursor is in YAML's flow style, such as `{a: [1, 2]}`. */
  readonly isFlow: boolean
}

/** The cursor with the parsed text around it. */
interface Cursor {
  readonly tree: TolerantTree
  readonly line: TolerantLine
  readonly lineIndex: number
  readonly offset: number
}

const indentWidth = 2

/**
 * Matches a character that starts YAML syntax instead of a plain word, such as a quote or the `&` of an
 * anchor.
 */
const yamlSyntaxPattern = /["'&*!|>%@`[\]{}]/

/**
 * Describes what is, or could be, at an offset of a values text. Returns null if no setting can be there: in
 * comments, block scalars, multi-line strings, after the first document, or at an indentation that matches
 * nothing.
 */
export function findCursorContext(text: string, offset: number): CursorContext | null {
  const tree = parseTolerantly(text)
  if (offset < 0 || offset > tree.text.length) return null
  const lineIndex = findLineIndex(tree.lineStarts, offset)
  const line = tree.lines[lineIndex]
  if (!line || offset > line.end) return null
  // `commentStart` is the end of the line if the line has no comment.
  const isInComment = offset > line.commentStart
  if (isInComment) return null

  const cursor = { tree, line, lineIndex, offset }
  const isLineWithoutWords = line.kind === 'blank' || line.kind === 'comment'
  if (isLineWithoutWords)
    return findNewKeyOrItemContext(cursor, { start: offset, end: offset, column: offset - line.start })
  if (line.kind === 'without-colon') return findUnfinishedWordContext(cursor)
  if (line.kind === 'entries') return findContextOnKeyOrDashLine(cursor)
  // A line of the kind `flow` continues a `{…}` or `[…]` that was opened on an earlier line.
  const [continuedNode] = line.nodes
  if (line.kind === 'flow' && continuedNode) return findFlowContext(cursor, continuedNode)
  return null
}

/** Handles a line that has a word, but no colon or dash yet. */
function findUnfinishedWordContext(cursor: Cursor): CursorContext | null {
  const { tree, line, offset } = cursor
  const start = line.start + line.indent
  if (yamlSyntaxPattern.test(tree.text[start] ?? '')) return null
  const word = tree.text.slice(start, line.commentStart).trimEnd()
  const end = start + word.length
  const isOnWord = offset >= start && offset <= end
  return isOnWord ? findNewKeyOrItemContext(cursor, { start, end, column: line.indent }) : null
}

/**
 * Handles a line on which a new key or list item begins. `word` is what has been typed so far, and may be
 * empty.
 */
function findNewKeyOrItemContext(
  cursor: Cursor,
  word: Pick<CursorContext, 'start' | 'end' | 'column'>,
): CursorContext | null {
  const laterLines = cursor.tree.lines.slice(cursor.lineIndex + 1)
  const nextLine = laterLines.find(({ kind }) => kind !== 'blank' && kind !== 'comment')
  // A next line without a colon may be the value of the key above, such as `nginx` below `image:`. A new key
  // would separate that value from its key.
  const isAboveScalar = nextLine?.kind === 'without-colon'
  if (isAboveScalar) return null
  // The next line may have a key that is indented deeper. For example, the cursor is in column 0 between
  // `sync:` and an indented `toHost:`. A new key would become the parent of `toHost`. We allow that only if
  // the user has started to type the new key.
  const isAboveDeeperKeys = nextLine?.kind === 'entries' && nextLine.indent > word.column
  const isNothingTyped = word.start === word.end
  if (isAboveDeeperKeys && isNothingTyped) return null

  const parent = findParentNode(cursor, word.column)
  if (!parent) return null
  const siblings = parent.children.filter((child) => child.column === word.column)
  const siblingKeys = listKeys(siblings)
  const isEmptyRoot = isRoot(parent) && siblings.length === 0
  const isInMap = siblingKeys.length > 0 || isEmptyRoot
  return {
    kind: isInMap ? 'key' : 'undecided',
    path: getTolerantNodePath(parent),
    siblingKeys,
    ...word,
    followedBy: isAboveDeeperKeys ? 'indented-lines' : 'nothing',
    isFlow: false,
  }
}

function isRoot(node: TolerantNode): boolean {
  return node.parent === null
}

/**
 * Finds the node that would contain a key or dash at a column of the cursor's line. Returns null if the
 * column matches nothing.
 */
function findParentNode({ tree, lineIndex }: Cursor, column: number): TolerantNode | null {
  const earlierLines = tree.lines.slice(0, lineIndex)
  const previousLine = earlierLines.findLast(({ kind, nodes }) => kind === 'entries' && nodes.length > 0)
  let node: TolerantNode = previousLine?.nodes.at(-1) ?? tree.root
  // Go up until the node starts to the left of the column, or is the root.
  while (node.parent && node.column >= column) node = node.parent

  const hasChildInColumn = node.children.some((child) => child.column === column)
  if (hasChildInColumn) return node

  // The new key or dash would be the first child in this column. A node such as `replicas: 3` already has a
  // value, and cannot have children.
  const hasValueOnItsLine = node.valueKind !== 'none'
  if (hasValueOnItsLine) return null
  // All children of a node must be in the same column. So any existing children must become children of the
  // new key, which happens if they are below the cursor and indented deeper.
  const willAllChildrenMove = node.children.every(
    (child) => child.lineIndex > lineIndex && child.column > column,
  )
  return willAllChildrenMove ? node : null
}

/** Handles a line with dashes or a key, such as `- name: demo`. */
function findContextOnKeyOrDashLine(cursor: Cursor): CursorContext | null {
  const { tree, line, offset } = cursor
  // Each dash and the key is a node of its own, so `- name: demo` has two. `node.end` is the end of the dash
  // or key, without the value.
  const node = line.nodes.findLast(({ start }) => start <= offset)
  if (!node) return null
  const isOnKeyOrDash = offset <= node.end
  if (node.isItem) return isOnKeyOrDash ? null : findItemContext(cursor, node)
  if (isOnKeyOrDash) return buildKeyContext(node)
  const isBeforeColon = offset <= tree.text.indexOf(':', node.end)
  return isBeforeColon ? null : findValueContext(cursor, node)
}

function buildKeyContext(node: TolerantNode): CursorContext | null {
  const { parent, start, end, column } = node
  if (!parent) return null
  const siblings = parent.children.filter((child) => child !== node)
  return {
    kind: 'key',
    path: getTolerantNodePath(parent),
    start,
    end,
    column,
    siblingKeys: listKeys(siblings),
    followedBy: 'colon',
    isFlow: false,
  }
}

/**
 * Handles the place after a dash. What is typed there may become a key or a scalar. Returns null if the item
 * already has children.
 */
function findItemContext(cursor: Cursor, item: TolerantNode): CursorContext | null {
  const context = findValueContext(cursor, item)
  if (!context) return null
  if (context.isFlow) return context
  if (item.children.length > 0) return null
  return { ...context, kind: 'undecided', column: context.start - cursor.line.start }
}

/** Handles the place after a colon or dash. */
function findValueContext(cursor: Cursor, node: TolerantNode): CursorContext | null {
  const { offset, line } = cursor
  const { valueKind, valueStart, valueEnd } = node
  if (valueKind === 'none') return buildValueContext(node, { start: offset, end: offset })
  if (valueKind === 'flow' && offset > valueStart) return findFlowContext(cursor, node)
  // A value of several lines is never replaced.
  const isMultiLine = valueKind === 'block' || valueEnd > line.end
  const isOnValue = offset >= valueStart && offset <= valueEnd
  if (isMultiLine || !isOnValue) return null
  return buildValueContext(node, { start: valueStart, end: valueEnd })
}

function buildValueContext(node: TolerantNode, word: Pick<CursorContext, 'start' | 'end'>): CursorContext {
  return {
    kind: 'value',
    path: getTolerantNodePath(node),
    ...word,
    column: node.column + indentWidth,
    siblingKeys: [],
    followedBy: 'nothing',
    isFlow: false,
  }
}

function findFlowContext({ tree, offset }: Cursor, node: TolerantNode): CursorContext | null {
  const flowCursor = findFlowCursor(tree.text, { start: node.valueStart, end: node.valueEnd }, offset)
  if (!flowCursor) return null
  const { isOnKey, relativePath, start, end, siblingKeys } = flowCursor
  const hasColon = isOnKey && tree.text[end] === ':'
  return {
    kind: isOnKey ? 'key' : 'value',
    path: [...getTolerantNodePath(node), ...relativePath],
    start,
    end,
    siblingKeys,
    followedBy: hasColon ? 'colon' : 'nothing',
    column: 0,
    isFlow: true,
  }
}

export function getTolerantNodePath(node: TolerantNode): Path {
  const reversedPath: string[] = []
  for (let ancestor = node; ancestor.parent; ancestor = ancestor.parent) {
    reversedPath.push(ancestor.keyOrIndex)
  }
  return reversedPath.toReversed()
}

function listKeys(nodes: readonly TolerantNode[]): readonly string[] {
  return nodes.filter((node) => !node.isItem).map((node) => node.keyOrIndex)
}
