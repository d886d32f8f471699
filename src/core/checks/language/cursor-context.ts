import type { Path } from '../../text/json.ts'
import { findLineIndex } from '../../text/values/positions.ts'
import { parseTolerantly } from '../../text/values/tolerant-reader.ts'
import { findClosingQuote } from '../../text/values/scan-line.ts'
import type { TolerantTree, TolerantLine, TolerantNode } from '../../text/values/tolerant-tree.ts'

// Finds out which key or value the cursor is in, so that an editor can complete it. It must work while the
// user types, so it uses a tolerant parser that accepts invalid YAML. Start with `findCursorContext`. "Flow"
// is YAML's inline style, such as `{a: [1, 2]}`.

/** What is, or could be, at an offset of a values text. */
export interface CursorContext {
  /**
   * `key`: a key of the map at `path`. `value`: the value at `path`. `content`: the first line of the value
   * at `path`, which may become a key, an item or a scalar.
   */
  readonly kind: 'key' | 'value' | 'content'
  readonly path: Path
  /** The offsets of the word that a completion replaces. */
  readonly start: number
  readonly end: number
  /** Column, from 0, at which the keys of this map or the items of this list start. */
  readonly column: number
  /** The other keys of the map. */
  readonly present: readonly string[]
  /** What follows the word: a colon, or without one, lines that are indented deeper. */
  readonly follows: 'nothing' | 'colon' | 'body'
  /** Inside a flow map or list, so that everything stays on the line. */
  readonly isFlow: boolean
}

/** A flow map or list whose closing bracket has not been reached yet. */
interface Frame {
  readonly isMap: boolean
  /** In a map, the key whose value is being read; null until its colon. */
  key: string | null
  index: number
  /** Start of the word after the last bracket, comma or colon. */
  wordStart: number
  readonly keys: { readonly text: string; readonly start: number }[]
}

/** The place of an offset inside a flow value, to which its path is relative. */
type FlowPlace = Omit<CursorContext, 'column' | 'isFlow'>

/** The innermost frame as it was at the offset. */
interface CursorFrame extends Pick<Frame, 'key' | 'wordStart'> {
  readonly frame: Frame
  readonly path: Path
}

/**
 * Scans the flow value from `start` to `end` to locate an offset in it. Returns null if the offset is outside
 * the brackets, in a comment or in quotes.
 */
function findFlowPlace(text: string, start: number, end: number, offset: number): FlowPlace | null {
  const frames: Frame[] = []
  let cursorFrame: CursorFrame | null = null
  // The scan goes on after the cursor, to the end of its map, to collect the other keys.
  for (let index = start; index < end; index++) {
    if (index === offset && !cursorFrame) {
      const frame = frames.at(-1)
      if (!frame) return null
      cursorFrame = { frame, path: buildFlowPath(frames), key: frame.key, wordStart: frame.wordStart }
    }
    const char = text[index] ?? ''
    if (char === '#' && /\s/.test(text[index - 1] ?? '')) {
      const newline = text.indexOf('\n', index)
      if (!cursorFrame && offset > index && (newline < 0 || offset <= newline)) return null
      index = newline < 0 ? end : newline
    } else if (char === '"' || char === "'") {
      const quoteEnd = findClosingQuote(text, index + 1, end, char)
      if (!cursorFrame && offset > index && (quoteEnd < 0 || offset < quoteEnd)) return null
      index = quoteEnd < 0 ? end : quoteEnd - 1
    } else if (cursorFrame && frames.at(-1) === cursorFrame.frame && /[\]}]/.test(char)) break
    else consumeCharacter(frames, text, index)
  }
  const lastFrame = frames.at(-1)
  if (!cursorFrame && lastFrame && offset >= end)
    cursorFrame = {
      frame: lastFrame,
      path: buildFlowPath(frames),
      key: lastFrame.key,
      wordStart: lastFrame.wordStart,
    }
  return cursorFrame && describeFlowPlace(text, cursorFrame, end, offset)
}

/** A colon ends a key only before white space, a comma, a bracket or the end of the text. */
const afterKeyColon = /[\s,[\]{}]|^$/

function consumeCharacter(frames: Frame[], text: string, index: number): void {
  const char = text[index] ?? ''
  const frame = frames.at(-1)
  if (char === '[' || char === '{')
    frames.push({ isMap: char === '{', key: null, index: 0, wordStart: index + 1, keys: [] })
  else if (char === ']' || char === '}') frames.pop()
  else if (char === ',' && frame) {
    frame.key = null
    frame.index++
    frame.wordStart = index + 1
  } else if (
    char === ':' &&
    frame?.isMap &&
    frame.key === null &&
    afterKeyColon.test(text[index + 1] ?? '')
  ) {
    const start = skipWhitespace(text, frame.wordStart)
    frame.key = text
      .slice(start, index)
      .trim()
      .replaceAll(/^["']|["']$/g, '')
    frame.keys.push({ text: frame.key, start })
    frame.wordStart = index + 1
  }
}

const buildFlowPath = (frames: readonly Frame[]): readonly string[] =>
  frames.flatMap(({ isMap, key, index }) => {
    if (!isMap) return [String(index)]
    return key === null ? [] : [key]
  })

function skipWhitespace(text: string, from: number): number {
  let index = from
  while (/\s/.test(text[index] ?? '')) index++
  return index
}

function describeFlowPlace(
  text: string,
  { frame, path, key, wordStart }: CursorFrame,
  limit: number,
  offset: number,
): FlowPlace {
  const start = Math.min(skipWhitespace(text, wordStart), offset)
  let end = offset
  while (end < limit && !/[,:[\]{}\s]/.test(text[end] ?? ',')) end++
  const isKey = frame.isMap && key === null
  return {
    kind: isKey ? 'key' : 'value',
    path,
    start,
    end,
    present: frame.keys.filter((entry) => entry.start !== start).map((entry) => entry.text),
    follows: isKey && text[end] === ':' ? 'colon' : 'nothing',
  }
}

export function getTolerantNodePath(node: TolerantNode): Path {
  const path: string[] = []
  for (let ancestor: TolerantNode | null = node; ancestor?.parent; ancestor = ancestor.parent)
    path.push(ancestor.keyOrIndex)
  return path.toReversed()
}

/**
 * Describes what is, or could be, at an offset of a values text. Returns null if no setting can be there: in
 * comments, block scalars, multi-line strings, after the first document, or at an indentation that matches
 * nothing.
 */
export function findCursorContext(source: string, offset: number): CursorContext | null {
  const tree = parseTolerantly(source)
  const { text, lines, lineStarts } = tree
  if (offset < 0 || offset > text.length) return null
  const index = findLineIndex(lineStarts, offset)
  const line = lines[index]
  if (!line || offset > line.end || (line.commentStart < line.end && offset > line.commentStart)) return null
  switch (line.kind) {
    case 'blank':
    case 'comment':
      return findLineContext(tree, index, offset - line.start, offset, offset)
    case 'without-colon':
      return findLooseWordContext(tree, index, line, offset)
    case 'flow':
      return line.nodes[0] ? findFlowContext(tree, line.nodes[0], offset) : null
    case 'entries':
      return findEntryContext(tree, line, offset)
    case 'text':
    case 'marker':
      break
  }
  return null
}

/**
 * Returns the context on a "loose" line, which has a word but no colon or dash yet. A word that begins with
 * YAML syntax is not completed.
 */
function findLooseWordContext(
  tree: TolerantTree,
  index: number,
  line: TolerantLine,
  offset: number,
): CursorContext | null {
  const { text } = tree
  const start = line.start + line.indent
  if (offset < start || /["'&*!|>%@`[\]{}]/.test(text[start] ?? '')) return null
  const end = start + text.slice(start, line.commentStart).trimEnd().length
  if (offset > end) return null
  return findLineContext(tree, index, line.indent, start, end)
}

/** Returns the context on an empty line, or on a line with only the start of a word. */
function findLineContext(
  tree: TolerantTree,
  index: number,
  column: number,
  start: number,
  end: number,
): CursorContext | null {
  const nextLine = tree.lines.slice(index + 1).find(({ kind }) => kind !== 'blank' && kind !== 'comment')
  const hasBody = nextLine?.kind === 'entries' && nextLine.indent > column
  // A new line would split a multi-line scalar, or take over what belongs to a key above.
  if (nextLine?.kind === 'without-colon' || (hasBody && start === end)) return null
  const parent = findParentNode(tree, index, column)
  if (!parent) return null
  const siblings = parent.children.filter((child) => child.column === column)
  const follows = hasBody ? ('body' as const) : ('nothing' as const)
  const word = { start, end, column, follows, isFlow: false }
  const path = getTolerantNodePath(parent)
  if (siblings.some((child) => !child.isItem) || (!parent.parent && siblings.length === 0))
    return { kind: 'key', path, present: listKeys(siblings), ...word }
  return { kind: 'content', path, present: [], ...word }
}

/**
 * Finds the node that would contain a key or dash at a column of a line. Returns null if the column matches
 * nothing.
 */
function findParentNode({ root, lines }: TolerantTree, index: number, column: number): TolerantNode | null {
  const previousLine = lines
    .slice(0, index)
    .findLast(({ kind, nodes }) => kind === 'entries' && nodes.length > 0)
  let parent: TolerantNode = previousLine?.nodes.at(-1) ?? root
  while (parent.parent && parent.column >= column) parent = parent.parent
  const { children } = parent
  if (children.some((child) => child.column === column)) return parent
  // Keys below that are indented deeper belong to the word being typed.
  const isFirst = children.every((child) => child.lineIndex > index && child.column > column)
  return isFirst && parent.valueKind === 'none' ? parent : null
}

function findEntryContext(tree: TolerantTree, line: TolerantLine, offset: number): CursorContext | null {
  for (const node of line.nodes.toReversed()) {
    if (offset < node.start) continue
    if (node.isItem) return offset > node.end ? findItemContext(tree, line, node, offset) : null
    if (offset <= node.end) return buildKeyContext(node)
    if (offset <= tree.text.indexOf(':', node.end)) return null
    return findValueContext(tree, line, node, offset)
  }
  return null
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
    present: listKeys(siblings),
    follows: 'colon',
    isFlow: false,
  }
}

/** Returns the context after a dash whose item has no key on this line. */
function findItemContext(
  tree: TolerantTree,
  line: TolerantLine,
  item: TolerantNode,
  offset: number,
): CursorContext | null {
  const context = findValueContext(tree, line, item, offset)
  if (context?.kind !== 'value' || context.isFlow || item.children.length > 0)
    return context?.isFlow ? context : null
  return { ...context, kind: 'content', column: context.start - line.start }
}

function findValueContext(
  tree: TolerantTree,
  line: TolerantLine,
  node: TolerantNode,
  offset: number,
): CursorContext | null {
  const { valueKind, valueStart, valueEnd } = node
  if (valueKind === 'flow' && offset > valueStart) return findFlowContext(tree, node, offset)
  if (valueKind === 'block' && offset >= valueStart) return null
  const isInside = valueKind !== 'none' && offset >= valueStart
  if (isInside && (offset > valueEnd || valueEnd > line.end)) return null
  if (!isInside && valueKind !== 'none') return null
  const start = isInside ? valueStart : offset
  return {
    kind: 'value',
    path: getTolerantNodePath(node),
    start,
    end: isInside ? valueEnd : offset,
    column: node.column + 2,
    present: [],
    follows: 'nothing',
    isFlow: false,
  }
}

function findFlowContext({ text }: TolerantTree, node: TolerantNode, offset: number): CursorContext | null {
  const flowPlace = findFlowPlace(text, node.valueStart, node.valueEnd, offset)
  return (
    flowPlace && {
      ...flowPlace,
      path: [...getTolerantNodePath(node), ...flowPlace.path],
      column: 0,
      isFlow: true,
    }
  )
}

const listKeys = (nodes: readonly TolerantNode[]): readonly string[] =>
  nodes.filter((node) => !node.isItem).map((node) => node.keyOrIndex)
