import type { Path } from '../../text/json.ts'
import { lineIndexAt } from '../../text/values/positions.ts'
import {
  closingQuote,
  type TolerantNode,
  type Line,
  type TolerantTree,
  parseTolerantly,
} from '../../text/values/tolerant-reader.ts'

/** An open flow map or list. */
interface Frame {
  readonly isMap: boolean
  key: string | null
  index: number
  /** Start of the word after the last bracket, comma or colon. */
  wordStart: number
  readonly keys: { readonly text: string; readonly start: number }[]
}

/** The place of an offset inside a flow value, to which its path is relative. */
type FlowPlace = Omit<CursorContext, 'column' | 'isFlow'>

/** The innermost frame as it was at the offset. */
interface Found extends Pick<Frame, 'key' | 'wordStart'> {
  readonly frame: Frame
  readonly path: Path
}

/** Finds an offset inside the flow value between two others; null if it is outside the brackets or in a comment. */
function flowContext(text: string, start: number, end: number, offset: number): FlowPlace | null {
  const frames: Frame[] = []
  let found: Found | null = null
  for (let at = start; at < end; at++) {
    if (at === offset && !found) {
      const frame = frames.at(-1)
      if (!frame) return null
      found = { frame, path: pathOf(frames), key: frame.key, wordStart: frame.wordStart }
    }
    const char = text[at] ?? ''
    if (char === '#' && /\s/.test(text[at - 1] ?? '')) {
      const newline = text.indexOf('\n', at)
      if (!found && offset > at && (newline < 0 || offset <= newline)) return null
      at = newline < 0 ? end : newline
    } else if (char === '"' || char === "'") {
      const closed = closingQuote(text, at + 1, end, char)
      if (!found && offset > at && (closed < 0 || offset < closed)) return null
      at = closed < 0 ? end : closed - 1
    } else if (found && frames.at(-1) === found.frame && /[\]}]/.test(char)) break
    else step(frames, text, at)
  }
  const last = frames.at(-1)
  if (!found && last && offset >= end)
    found = { frame: last, path: pathOf(frames), key: last.key, wordStart: last.wordStart }
  return found && placeOf(text, found, end, offset)
}

function step(frames: Frame[], text: string, at: number): void {
  const char = text[at] ?? ''
  const frame = frames.at(-1)
  if (char === '[' || char === '{')
    frames.push({ isMap: char === '{', key: null, index: 0, wordStart: at + 1, keys: [] })
  else if (char === ']' || char === '}') frames.pop()
  else if (char === ',' && frame) {
    frame.key = null
    frame.index++
    frame.wordStart = at + 1
  } else if (char === ':' && frame?.isMap && frame.key === null && /[\s,[\]{}]|^$/.test(text[at + 1] ?? '')) {
    const start = wordAt(text, frame.wordStart)
    frame.key = text
      .slice(start, at)
      .trim()
      .replaceAll(/^["']|["']$/g, '')
    frame.keys.push({ text: frame.key, start })
    frame.wordStart = at + 1
  }
}

const pathOf = (frames: readonly Frame[]): readonly string[] =>
  frames.flatMap(({ isMap, key, index }) => (isMap ? (key === null ? [] : [key]) : [String(index)]))

/** Start of the word after any spaces. */
function wordAt(text: string, from: number): number {
  let at = from
  while (/\s/.test(text[at] ?? '')) at++
  return at
}

function placeOf(
  text: string,
  { frame, path, key, wordStart }: Found,
  limit: number,
  offset: number,
): FlowPlace {
  const start = Math.min(wordAt(text, wordStart), offset)
  let end = offset
  while (end < limit && !/[,:[\]{}\s]/.test(text[end] ?? ',')) end++
  const isKey = frame.isMap && key === null
  return {
    kind: isKey ? 'key' : 'value',
    path,
    start,
    end,
    present: frame.keys.filter((one) => one.start !== start).map((one) => one.text),
    follows: isKey && text[end] === ':' ? 'colon' : 'nothing',
  }
}

/** The path of a node from the root. */
export function pathOfTolerantNode(node: TolerantNode): Path {
  const path: string[] = []
  for (let at: TolerantNode | null = node; at?.parent; at = at.parent) path.push(at.segment)
  return path.toReversed()
}

/**
 * What is, or could be, at an offset of a values text, even if the text is incomplete and not valid YAML. Null if no setting can be there:
 * in comments, block scalars, multi-line strings, after the first document, or at an indentation that matches nothing.
 */
export function contextAt(source: string, offset: number): CursorContext | null {
  const parsed = parseTolerantly(source)
  const { text, lines, lineStarts } = parsed
  if (offset < 0 || offset > text.length) return null
  const index = lineIndexAt(lineStarts, offset)
  const line = lines[index]
  if (!line || offset > line.end || (line.comment < line.end && offset > line.comment)) return null
  switch (line.kind) {
    case 'blank':
    case 'comment':
      return lineContext(parsed, index, offset - line.start, offset, offset)
    case 'loose':
      return looseContext(parsed, index, line, offset)
    case 'flow':
      return line.nodes[0] ? inFlow(parsed, line.nodes[0], offset) : null
    case 'entries':
      return entryContext(parsed, line, offset)
    case 'text':
    case 'marker':
      break
  }
  return null
}

function looseContext(parsed: TolerantTree, index: number, line: Line, offset: number): CursorContext | null {
  const { text } = parsed
  const start = line.start + line.indent
  if (offset < start || /["'&*!|>%@`[\]{}]/.test(text[start] ?? '')) return null
  const end = start + text.slice(start, line.comment).trimEnd().length
  if (offset > end) return null
  return lineContext(parsed, index, line.indent, start, end)
}

/** An empty line, or the start of a word. */
function lineContext(
  parsed: TolerantTree,
  index: number,
  column: number,
  start: number,
  end: number,
): CursorContext | null {
  const next = parsed.lines.slice(index + 1).find(({ kind }) => kind !== 'blank' && kind !== 'comment')
  const hasBody = next?.kind === 'entries' && next.indent > column
  // A new line would split a multi-line scalar, or take over what belongs to a key above.
  if (next?.kind === 'loose' || (hasBody && start === end)) return null
  const parent = parentAt(parsed, index, column)
  if (!parent) return null
  const siblings = parent.children.filter((child) => child.column === column)
  const follows = hasBody ? ('body' as const) : ('nothing' as const)
  const word = { start, end, column, follows, isFlow: false }
  const path = pathOfTolerantNode(parent)
  if (siblings.some((child) => !child.isItem) || (!parent.parent && siblings.length === 0))
    return { kind: 'key', path, present: keysOf(siblings), ...word }
  return { kind: 'content', path, present: [], ...word }
}

/** The node that would contain a key or dash at a column of a line; null if the column matches nothing. */
function parentAt({ root, lines }: TolerantTree, index: number, column: number): TolerantNode | null {
  const before = lines.slice(0, index).findLast(({ kind, nodes }) => kind === 'entries' && nodes.length > 0)
  let parent: TolerantNode = before?.nodes.at(-1) ?? root
  while (parent.parent && parent.column >= column) parent = parent.parent
  const { children } = parent
  if (children.some((child) => child.column === column)) return parent
  // Keys below that are indented deeper belong to the word being typed.
  const isFirst = children.every((child) => child.line > index && child.column > column)
  return isFirst && parent.value === 'none' ? parent : null
}

function entryContext(parsed: TolerantTree, line: Line, offset: number): CursorContext | null {
  for (const node of line.nodes.toReversed()) {
    if (offset < node.start) continue
    if (node.isItem) return offset > node.end ? itemContext(parsed, line, node, offset) : null
    if (offset <= node.end) return keyContext(node)
    if (offset <= parsed.text.indexOf(':', node.end)) return null
    return valueContext(parsed, line, node, offset)
  }
  return null
}

function keyContext(node: TolerantNode): CursorContext | null {
  const { parent, start, end, column } = node
  if (!parent) return null
  const siblings = parent.children.filter((child) => child !== node)
  return {
    kind: 'key',
    path: pathOfTolerantNode(parent),
    start,
    end,
    column,
    present: keysOf(siblings),
    follows: 'colon',
    isFlow: false,
  }
}

/** After a dash whose item has no key on this line. */
function itemContext(
  parsed: TolerantTree,
  line: Line,
  item: TolerantNode,
  offset: number,
): CursorContext | null {
  const found = valueContext(parsed, line, item, offset)
  if (found?.kind !== 'value' || found.isFlow || item.children.length > 0) return found?.isFlow ? found : null
  return { ...found, kind: 'content', column: found.start - line.start }
}

function valueContext(
  parsed: TolerantTree,
  line: Line,
  node: TolerantNode,
  offset: number,
): CursorContext | null {
  const { value, valueStart, valueEnd } = node
  if (value === 'flow' && offset > valueStart) return inFlow(parsed, node, offset)
  if (value === 'block' && offset >= valueStart) return null
  const isInside = value !== 'none' && offset >= valueStart
  if (isInside && (offset > valueEnd || valueEnd > line.end)) return null
  if (!isInside && value !== 'none') return null
  const start = isInside ? valueStart : offset
  return {
    kind: 'value',
    path: pathOfTolerantNode(node),
    start,
    end: isInside ? valueEnd : offset,
    column: node.column + 2,
    present: [],
    follows: 'nothing',
    isFlow: false,
  }
}

function inFlow({ text }: TolerantTree, node: TolerantNode, offset: number): CursorContext | null {
  const found = flowContext(text, node.valueStart, node.valueEnd, offset)
  return (
    found && {
      ...found,
      path: [...pathOfTolerantNode(node), ...found.path],
      column: 0,
      isFlow: true,
    }
  )
}

const keysOf = (nodes: readonly TolerantNode[]): readonly string[] =>
  nodes.filter((node) => !node.isItem).map((node) => node.segment)

/** What is, or could be, at an offset of a values text. */
export interface CursorContext {
  /**
   * `key`: a key of the map at `path`. `value`: the value at `path`. `content`: the first line of the value at `path`, which may become a
   * key, an item or a scalar.
   */
  readonly kind: 'key' | 'value' | 'content'
  readonly path: Path
  /** Offsets of the word that an answer replaces. */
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
