import { parseJson } from '../json.ts'
import { firstDocument } from './documents.ts'

/** Offset after the closing quote; -1 if there is none. */
export function closingQuote(text: string, from: number, end: number, quote: '"' | "'"): number {
  for (let at = from; at < end; at++) {
    if (quote === '"' && text[at] === '\\') at++
    else if (text[at] === quote) {
      if (quote === "'" && text[at + 1] === "'") at++
      else return at + 1
    }
  }
  return -1
}

/** Start of the comment in a part of a line without quotes; the end of the part if there is none. */
function commentStart(text: string, from: number, end: number): number {
  // Not indexOf, which would search the rest of the text for each line without a comment.
  for (let at = from; at < end; at++)
    if (text[at] === '#' && (at === 0 || /\s/.test(text[at - 1] ?? ''))) return at
  return end
}

/** The number of open brackets after a part of a flow value, and where it ended if there are none. */
function flowDepth(text: string, from: number, end: number, depth: number): { depth: number; at: number } {
  let open = depth
  for (let at = from; at < end; at++) {
    const char = text[at] ?? ''
    if (char === '#' && /\s/.test(text[at - 1] ?? '')) break
    if (char === '"' || char === "'") {
      const closed = closingQuote(text, at + 1, end, char)
      if (closed < 0) break
      at = closed - 1
    } else if (char === '[' || char === '{') open++
    else if ((char === ']' || char === '}') && --open <= 0) return { depth: 0, at: at + 1 }
  }
  return { depth: open, at: end }
}

/** A key on a line. */
interface Key {
  readonly text: string
  /** After the key and its quotes. */
  readonly end: number
  readonly colon: number
}

/** Reads the key at an offset of a line; null if no colon follows. */
function readKey(text: string, from: number, end: number): Key | null {
  const first = text[from]
  return first === '"' || first === "'" ? quotedKey(text, from, end, first) : plainKey(text, from, end)
}

function quotedKey(text: string, from: number, end: number, quote: '"' | "'"): Key | null {
  const closed = closingQuote(text, from + 1, end, quote)
  if (closed < 0) return null
  let colon = closed
  while (colon < end && text[colon] === ' ') colon++
  if (text[colon] !== ':' || !endsToken(text, colon + 1, end)) return null
  const inner = text.slice(from + 1, closed - 1)
  return { text: quote === "'" ? inner.replaceAll("''", "'") : unescaped(inner), end: closed, colon }
}

/** The content of a double-quoted string; unchanged if it has escapes that only YAML supports. */
function unescaped(inner: string): string {
  if (!inner.includes('\\')) return inner
  const parsed = parseJson(`"${inner}"`)
  return typeof parsed === 'string' ? parsed : inner
}

function plainKey(text: string, from: number, end: number): Key | null {
  if (/[\s&*!|>%@`#[\]{},]/.test(text[from] ?? ' ')) return null
  for (let colon = from; colon < end; colon++) {
    if (text[colon] !== ':' || !endsToken(text, colon + 1, end)) continue
    const key = text.slice(from, colon).trimEnd()
    return /\s#/.test(key) ? null : { text: key, end: from + key.length, colon }
  }
  return null
}

const endsToken = (text: string, at: number, end: number): boolean =>
  at >= end || text[at] === ' ' || text[at] === '\t' || text[at] === '\r'

/** The first line of a value. */
interface FirstLine {
  readonly kind: ValueKind
  readonly start: number
  readonly end: number
  /** The quote or, for a flow value, the number of brackets still open at the end of the line. */
  readonly open: '"' | "'" | number | null
}

/** Anchors and tags before the value. */
const marks = /(?:[&!][^\s,[\]{}]*(?:[ \t]+|(?=[\r\n]|$)))*/y

/** Reads the value between two offsets of one line, after a key's colon or a dash. */
function readValue(text: string, from: number, end: number): FirstLine {
  let start = from
  while (start < end && (text[start] === ' ' || text[start] === '\t')) start++
  marks.lastIndex = start
  start += marks.exec(text)?.[0].length ?? 0
  const first = text[start] ?? ''
  if (start >= end || (first === '#' && start > from))
    return { kind: 'none', start: from, end: from, open: null }
  if (first === '"' || first === "'") {
    const closed = closingQuote(text, start + 1, end, first)
    return { kind: 'scalar', start, end: closed < 0 ? end : closed, open: closed < 0 ? first : null }
  }
  if (first === '[' || first === '{') {
    const { depth, at } = flowDepth(text, start, end, 0)
    return { kind: 'flow', start, end: at, open: depth > 0 ? depth : null }
  }
  const stop = start + text.slice(start, commentStart(text, start, end)).trimEnd().length
  const isBlock = /^[|>][-+\d]*$/.test(text.slice(start, stop))
  return { kind: isBlock ? 'block' : 'scalar', start, end: stop, open: null }
}

/** A value that continues on the following lines. */
interface Running {
  readonly node: TolerantNode
  readonly kind: 'block' | 'quote' | 'flow'
  open: FirstLine['open']
}

interface State {
  readonly text: string
  readonly root: TolerantNode
  readonly lines: Line[]
  /** From the root to the last node read. */
  readonly trail: TolerantNode[]
  readonly unclosed: TolerantNode[]
  running: Running | null
}

/**
 * Reads the structure of the first document of a values text from its indentation, even if it is incomplete and not valid YAML. Takes time
 * proportional to the text.
 */
export function parseTolerantly(source: string): TolerantTree {
  const text = firstDocument(source)
  const root = node(null, '', false, 0, -1, 0, 0)
  const state: State = { text, root, lines: [], trail: [root], unclosed: [], running: null }
  for (let start = 0; start <= text.length;) {
    const newline = text.indexOf('\n', start)
    const next = newline < 0 ? text.length : newline
    const end = next > start && text[next - 1] === '\r' ? next - 1 : next
    state.lines.push(readLine(state, start, end))
    start = newline < 0 ? text.length + 1 : newline + 1
  }
  stopRunning(state)
  const lineStarts = state.lines.map((line) => line.start)
  return { text, root, lines: state.lines, lineStarts, unclosed: state.unclosed }
}

function node(
  parent: TolerantNode | null,
  segment: string,
  isItem: boolean,
  line: number,
  column: number,
  start: number,
  end: number,
): TolerantNode {
  const made: TolerantNode = {
    parent,
    segment,
    isItem,
    line,
    column,
    start,
    end,
    valueStart: end,
    valueEnd: end,
    value: 'none',
    children: [],
  }
  parent?.children.push(made)
  return made
}

function readLine(state: State, start: number, end: number): Line {
  const { text } = state
  let first = start
  if (first === 0 && text.startsWith('\ufeff')) first++
  while (first < end && (text[first] === ' ' || text[first] === '\t')) first++
  const indent = first - start
  const line = (kind: LineKind, nodes: readonly TolerantNode[] = [], comment = end): Line => ({
    kind,
    start,
    end,
    indent,
    comment,
    nodes,
  })
  const running = continued(state, start, first, end)
  if (running) return line(running.kind === 'flow' ? 'flow' : 'text', [running.node])
  if (first >= end) return line('blank')
  if (text[first] === '#') return line('comment', [], first)
  if (indent === 0 && /^(?:---|\.\.\.|%)/.test(text.slice(start, start + 3))) return line('marker')
  const nodes = readEntries(state, start, first, end)
  const last = nodes.at(-1)
  const comment = commentStart(text, last ? Math.max(last.valueEnd, last.end) : first, end)
  return line(nodes.length > 0 ? 'entries' : 'loose', nodes, comment)
}

/** The value that continues on this line; null if the line starts a new one. */
function continued(state: State, start: number, first: number, end: number): Running | null {
  const { running, text } = state
  if (!running) return null
  const { node: owner } = running
  const isBlank = first >= end
  const isDeeper = first - start > owner.column
  const closes = running.kind === 'flow' && /[\]}]/.test(text[first] ?? '')
  if (!isBlank && !isDeeper && !closes) {
    stopRunning(state)
    return null
  }
  if (running.kind === 'quote') closeQuote(state, running, start, end)
  if (running.kind === 'flow') closeFlow(state, running, start, end)
  return running
}

function stopRunning(state: State): void {
  if (state.running && state.running.kind !== 'block') state.unclosed.push(state.running.node)
  state.running = null
}

function closeQuote(state: State, running: Running, start: number, end: number): void {
  const closed =
    running.open === '"' || running.open === "'" ? closingQuote(state.text, start, end, running.open) : end
  running.node.valueEnd = closed < 0 ? end : closed
  if (closed >= 0) state.running = null
}

function closeFlow(state: State, running: Running, start: number, end: number): void {
  const { depth, at } = flowDepth(state.text, start, end, Number(running.open))
  running.node.valueEnd = at
  running.open = depth
  if (depth === 0) state.running = null
}

/** The parser also rejects deeper nesting. */
const maxDashes = 100

/** Dashes and a key at the start of a line, and the value after them. */
function readEntries(state: State, start: number, first: number, end: number): readonly TolerantNode[] {
  const { text, lines } = state
  const nodes: TolerantNode[] = []
  let at = first
  while (nodes.length < maxDashes && text[at] === '-' && (at + 1 >= end || /\s/.test(text[at + 1] ?? ''))) {
    const parent = parentOfItem(state, at - start)
    const item = node(parent, String(parent.children.length), true, lines.length, at - start, at, at + 1)
    state.trail.push(item)
    nodes.push(item)
    at++
    while (at < end && /\s/.test(text[at] ?? '')) at++
  }
  const key = at < end ? readKey(text, at, end) : null
  if (key) {
    const parent = parentOfKey(state, at - start)
    const entry = node(parent, key.text, false, lines.length, at - start, at, key.end)
    state.trail.push(entry)
    nodes.push(entry)
    giveValue(state, entry, readValue(text, key.colon + 1, end))
  } else {
    const item = nodes.at(-1)
    if (item) giveValue(state, item, readValue(text, item.end, end))
  }
  return nodes
}

function giveValue(state: State, owner: TolerantNode, value: FirstLine): void {
  owner.value = value.kind
  owner.valueStart = value.start
  owner.valueEnd = value.end
  if (value.kind === 'block') state.running = { node: owner, kind: 'block', open: null }
  else if (value.open !== null)
    state.running = { node: owner, kind: value.kind === 'flow' ? 'flow' : 'quote', open: value.open }
}

function parentOfKey({ trail, root }: State, column: number): TolerantNode {
  while (trail.length > 1 && (trail.at(-1)?.column ?? -1) >= column) trail.pop()
  return trail.at(-1) ?? root
}

/** A list may have the same indentation as its key. */
function parentOfItem({ trail, root }: State, column: number): TolerantNode {
  while (trail.length > 1) {
    const last = trail.at(-1)
    if (!last || last.column < column || (last.column === column && !last.isItem)) break
    trail.pop()
  }
  return trail.at(-1) ?? root
}

/** What follows a key or dash on its line. A flow value may span several lines. */
type ValueKind = 'none' | 'scalar' | 'block' | 'flow'

/** A key with its value, or a list item, as far as visible in a text that may be incomplete. */
export interface TolerantNode {
  /** The key without quotes, or the index of an item. */
  readonly segment: string
  readonly isItem: boolean
  readonly parent: TolerantNode | null
  /** From 0. */
  readonly line: number
  /** Column of the key or dash, from 0; -1 for the root. */
  readonly column: number
  /** Offsets of the key with its quotes, or of an item's dash. */
  readonly start: number
  readonly end: number
  /** Offsets of the value on its lines, without comments; equal if there is none. */
  valueStart: number
  valueEnd: number
  value: ValueKind
  readonly children: TolerantNode[]
}

type LineKind =
  /** Keys or dashes. */
  | 'entries'
  /** Text without a colon: a key being typed, or a continued scalar. */
  | 'loose'
  | 'blank'
  | 'comment'
  /** Inside a block scalar or quoted string that began on an earlier line. */
  | 'text'
  /** Inside a flow list or map that began on an earlier line. */
  | 'flow'
  /** `---`, `...` or a directive. */
  | 'marker'

export interface Line {
  readonly kind: LineKind
  readonly start: number
  /** Without the line break. */
  readonly end: number
  readonly indent: number
  /** Offset of the `#`; the line's end if there is no comment. */
  readonly comment: number
  /** In line order. For `text` and `flow`, the node whose value continues here. */
  readonly nodes: readonly TolerantNode[]
}

/** The structure of a values text, derived from its indentation. */
export interface TolerantTree {
  readonly text: string
  readonly root: TolerantNode
  readonly lines: readonly Line[]
  /** Offsets, one per line. */
  readonly lineStarts: readonly number[]
  /** Nodes with an unclosed quote, bracket or brace. */
  readonly unclosed: readonly TolerantNode[]
}
