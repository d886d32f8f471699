import { extractFirstDocument } from '../documents.ts'
import {
  findEndOfQuotedText,
  findLineCommentStart,
  isWhiteSpaceAt,
  scanFlowBrackets,
  scanLineKey,
  scanLineValue,
  skipSpacesAndTabs,
  type ValueContinuation,
} from './scan-line.ts'
import type { TolerantLine, TolerantNode, TolerantTree } from './tolerant-tree.ts'
import { findLineSeparator } from '../positions.ts'

// A parser for YAML that is incomplete or invalid, as it is while the user types. It derives the structure
// from indentation alone, line by line, and never fails. A "flow" value uses braces or brackets, and a
// "block" value starts with `|` or `>`.

/** A value that continues on the following lines. */
interface ContinuingValue {
  readonly node: TolerantNode
  readonly continuation: ValueContinuation
}

interface ParserState {
  readonly text: string
  readonly root: TolerantNode
  /**
   * The last node that was read and its ancestors, the root first. Later lines can add children only to
   * these.
   */
  readonly openNodes: TolerantNode[]
  /** The nodes whose value lacks its closing quote or bracket. */
  readonly unclosedNodes: TolerantNode[]
  continuingValue: ContinuingValue | null
}

/** The index of a line, and its offsets in the text. */
interface LineRange {
  readonly index: number
  readonly start: number
  /** The offset after the indentation. */
  readonly contentStart: number
  /** The offset before the line break. */
  readonly end: number
}

/** Further dashes on a line are read as text. The strict YAML reader rejects such deep nesting anyway. */
const maxDashesPerLine = 100
const byteOrderMark = '\ufeff'
/** Matches the start of a document marker (`---` or `...`), or of a directive such as `%YAML`. */
const markerOrDirectivePattern = /^(?:---|\.\.\.|%)/
const markerLength = '---'.length

/** Reads the structure of the first document of a values text. It takes time proportional to the text. */
export function parseTolerantly(source: string): TolerantTree {
  const text = extractFirstDocument(source)
  const root = addNode({
    parent: null,
    keyOrIndex: '',
    isItem: false,
    lineIndex: 0,
    column: -1, // The root is left of every real column, so that it can be the parent of any node.
    start: 0,
    end: 0,
  })
  const state: ParserState = { text, root, openNodes: [root], unclosedNodes: [], continuingValue: null }
  const lines = listLineRanges(text).map((range) => readLine(state, range))
  abandonContinuingValue(state)
  const lineStarts = lines.map((line) => line.start)
  return { text, root, lines, lineStarts, unclosedNodes: state.unclosedNodes }
}

function listLineRanges(text: string): readonly LineRange[] {
  const separator = findLineSeparator(text)
  const ranges: LineRange[] = []
  let start = 0
  while (start <= text.length) {
    const newlineOffset = text.indexOf(separator, start)
    const endIncludingCarriageReturn = newlineOffset < 0 ? text.length : newlineOffset
    const hasCarriageReturn =
      endIncludingCarriageReturn > start && text[endIncludingCarriageReturn - 1] === '\r'
    const end = hasCarriageReturn ? endIncludingCarriageReturn - 1 : endIncludingCarriageReturn
    const indentStart = start === 0 && text.startsWith(byteOrderMark) ? byteOrderMark.length : start
    ranges.push({ index: ranges.length, start, contentStart: skipSpacesAndTabs(text, indentStart, end), end })
    start = endIncludingCarriageReturn + 1
  }
  return ranges
}

function readLine(state: ParserState, range: LineRange): TolerantLine {
  const { text } = state
  const { start, contentStart, end } = range
  const indent = contentStart - start
  const createLine = (
    kind: TolerantLine['kind'],
    nodes: readonly TolerantNode[] = [],
    commentStart = end,
  ): TolerantLine => ({
    kind,
    start,
    end,
    indent,
    commentStart,
    nodes,
  })
  const continuedValue = continueValue(state, range)
  if (continuedValue) {
    // A `text` line is inside a quoted string or a block value.
    const kind = continuedValue.continuation.kind === 'flow' ? 'flow' : 'text'
    return createLine(kind, [continuedValue.node])
  }
  if (contentStart >= end) return createLine('blank')
  if (text[contentStart] === '#') return createLine('comment', [], contentStart)
  const isMarker = indent === 0 && markerOrDirectivePattern.test(text.slice(start, start + markerLength))
  if (isMarker) return createLine('marker')
  const nodes = readDashesAndKey(state, range)
  const lastNode = nodes.at(-1)
  // The `end` of a node is the end of its key or dash. A comment can only start after the key and the value.
  const nodesEnd = lastNode ? Math.max(lastNode.valueEnd, lastNode.end) : contentStart
  return createLine(lastNode ? 'entries' : 'without-colon', nodes, findLineCommentStart(text, nodesEnd, end))
}

/** If the line continues a value from the lines above, extends that value and returns it. */
function continueValue(state: ParserState, range: LineRange): ContinuingValue | null {
  const { continuingValue, text } = state
  if (!continuingValue) return null
  const { start, contentStart, end } = range
  const isBlank = contentStart >= end
  const isIndentedDeeper = contentStart - start > continuingValue.node.column
  const startsWithClosingBracket =
    continuingValue.continuation.kind === 'flow' && /[\]}]/.test(text[contentStart] ?? '')
  if (!isBlank && !isIndentedDeeper && !startsWithClosingBracket) {
    abandonContinuingValue(state)
    return null
  }
  extendValue(state, continuingValue, range)
  return continuingValue
}

/** Moves the end of a quoted or flow value to this line, and notices if the value is closed there. */
function extendValue(
  state: ParserState,
  { node, continuation }: ContinuingValue,
  { start, end }: LineRange,
): void {
  if (continuation.kind === 'quote') {
    const quoteEnd = findEndOfQuotedText(state.text, start, end, continuation.quote)
    const isClosed = quoteEnd >= 0
    node.valueEnd = isClosed ? quoteEnd : end
    if (isClosed) state.continuingValue = null
  } else if (continuation.kind === 'flow') {
    const { openBracketCount, valueEnd } = scanFlowBrackets(
      state.text,
      start,
      end,
      continuation.openBracketCount,
    )
    node.valueEnd = valueEnd
    continuation.openBracketCount = openBracketCount
    if (openBracketCount === 0) state.continuingValue = null
  }
}

/**
 * Ends the continuing value although no closing quote or bracket was found, and records its node as unclosed.
 * A block value needs no closing character, so it is not recorded.
 */
function abandonContinuingValue(state: ParserState): void {
  const { continuingValue } = state
  if (continuingValue && continuingValue.continuation.kind !== 'block')
    state.unclosedNodes.push(continuingValue.node)
  state.continuingValue = null
}

/**
 * Adds a node for each dash and for the key of a line such as `- - name: a`. The last node gets the value.
 */
function readDashesAndKey(state: ParserState, range: LineRange): readonly TolerantNode[] {
  const { text } = state
  const { end } = range
  const nodes: TolerantNode[] = []
  let offset = range.contentStart
  while (nodes.length < maxDashesPerLine && isItemDash(text, offset, end)) {
    nodes.push(openItem(state, range, offset))
    offset++
    while (offset < end && isWhiteSpaceAt(text, offset)) offset++
  }
  const key = offset < end ? scanLineKey(text, offset, end) : null
  if (key) nodes.push(openKey(state, range, { keyOrIndex: key.text, start: offset, end: key.end }))
  const lastNode = nodes.at(-1)
  if (!lastNode) return nodes
  const valueOffset = key ? key.colonOffset + 1 : lastNode.end
  readValue(state, lastNode, valueOffset, end)
  return nodes
}

function isItemDash(text: string, offset: number, lineEnd: number): boolean {
  return text[offset] === '-' && (offset + 1 >= lineEnd || isWhiteSpaceAt(text, offset + 1))
}

function openItem(state: ParserState, range: LineRange, dashOffset: number): TolerantNode {
  const column = dashOffset - range.start
  // A list may have the same indentation as its key.
  const parent = closeNodesUntil(
    state,
    (node) => node.column < column || (node.column === column && !node.isItem),
  )
  const itemIndex = String(parent.children.length)
  const item = addNode({
    parent,
    keyOrIndex: itemIndex,
    isItem: true,
    lineIndex: range.index,
    column,
    start: dashOffset,
    end: dashOffset + 1,
  })
  state.openNodes.push(item)
  return item
}

function openKey(
  state: ParserState,
  range: LineRange,
  { keyOrIndex, start, end }: Pick<TolerantNode, 'keyOrIndex' | 'start' | 'end'>,
): TolerantNode {
  const column = start - range.start
  const parent = closeNodesUntil(state, (node) => node.column < column)
  const entry = addNode({ parent, keyOrIndex, isItem: false, lineIndex: range.index, column, start, end })
  state.openNodes.push(entry)
  return entry
}

/** Closes the innermost open nodes until one can be the parent, and returns that one. The root stays open. */
function closeNodesUntil(
  { openNodes, root }: ParserState,
  canBeParent: (node: TolerantNode) => boolean,
): TolerantNode {
  let node = openNodes.at(-1) ?? root
  while (node !== root && !canBeParent(node)) {
    openNodes.pop()
    node = openNodes.at(-1) ?? root
  }
  return node
}

/** Creates a node without a value, and appends it to the children of its parent. */
function addNode({
  parent,
  keyOrIndex,
  isItem,
  lineIndex,
  column,
  start,
  end,
}: Omit<TolerantNode, 'valueStart' | 'valueEnd' | 'valueKind' | 'children'>): TolerantNode {
  const node: TolerantNode = {
    parent,
    keyOrIndex,
    isItem,
    lineIndex,
    column,
    start,
    end,
    valueStart: end,
    valueEnd: end,
    valueKind: 'none',
    children: [],
  }
  parent?.children.push(node)
  return node
}

/** Reads the rest of a line as the value of a node. */
function readValue(state: ParserState, node: TolerantNode, startOffset: number, lineEnd: number): void {
  const { kind, start, end, continuation } = scanLineValue(state.text, startOffset, lineEnd)
  node.valueKind = kind
  node.valueStart = start
  node.valueEnd = end
  if (continuation) state.continuingValue = { node, continuation }
}
