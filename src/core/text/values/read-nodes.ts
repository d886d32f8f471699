import {
  SCALAR_STYLE,
  getScalarValue,
  type ScalarEvent,
  CHOMPING_MODE,
  COLLECTION_STYLE,
  EVENT_ALIAS,
  EVENT_DOCUMENT,
  EVENT_MAPPING,
  EVENT_POP,
  EVENT_SCALAR,
  EVENT_SEQUENCE,
  type Event,
  type MappingEvent,
  type SequenceEvent,
  YAMLException,
} from 'js-yaml'
import { trimBlankEnd } from '../go/line-breaks.ts'
import { resolveScalar } from '../go/resolve-scalar.ts'
import { memoizeRecent } from '../keep-last.ts'
import { type YamlChild, findSourceLine, type YamlNode, skipBlank } from './nodes.ts'
import { parseYamlEvents } from './yaml.ts'

// Builds our syntax tree (`YamlNode`) from the flat events of js-yaml's parser, and adds the offsets that the
// events lack, such as those of dashes, colons and closing brackets. A node's `start` includes its anchor and
// tag, and `body` does not. `unquotedStart` and `unquotedEnd` also leave out quotes. In events, an offset of
// -1 means that the part is missing. An "opaque" node has syntax that we cannot edit in place, such as
// `? key`.

interface Reader {
  readonly source: string
  readonly events: readonly Event[]
  readonly scalars: [start: number, end: number][]
  /** The index of the next event. */
  eventIndex: number
}

/** The contents of a text, and the positions of its scalars in text order. */
interface ReadNodes {
  /** One for each document that is not empty. */
  readonly roots: readonly YamlNode[]
  readonly scalars: readonly (readonly [start: number, end: number])[]
}

/**
 * Parses a YAML text into nodes with offsets.
 * @throws YAMLException
 */
export const readYamlNodes = memoizeRecent(parseNodes)

function parseNodes(source: string): ReadNodes {
  const reader: Reader = { source, events: parseYamlEvents(source), scalars: [], eventIndex: 0 }
  const roots: YamlNode[] = []
  while (reader.eventIndex < reader.events.length) {
    const event = reader.events[reader.eventIndex++]
    const root = event?.type === EVENT_DOCUMENT ? readNode(reader, 0) : null
    if (root && root.kind !== 'empty') roots.push(root)
  }
  return { roots, scalars: reader.scalars }
}

/**
 * Returns the root of each document of a text. For invalid YAML the list is empty; the code that reads its
 * values reports the error.
 */
export function parseYamlRoots(text: string): readonly YamlNode[] {
  try {
    return readYamlNodes(text).roots
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error
    return []
  }
}

/** A `YamlNode` whose fields can still be changed. */
type Draft = { -readonly [K in keyof YamlNode]: YamlNode[K] }
type WithProperties = ScalarEvent | MappingEvent | SequenceEvent

/**
 * Creates a node without children. All nodes are created with the same shape for speed: large texts have
 * thousands.
 */
function createNode(kind: YamlNode['kind'], start: number, body: number, end: number): Draft {
  return {
    kind,
    isFlow: false,
    start,
    startAfterAnchorAndTag: body,
    end,
    unquotedStart: body,
    unquotedEnd: end,
    anchor: null,
    isTagged: false,
    quote: '',
    blockScalarColumn: -1,
    children: [],
    hasUnsupportedSyntax: false,
  }
}

/** Creates a node with the anchor and tag of an event. */
function createTaggedNode(
  reader: Reader,
  event: WithProperties,
  kind: YamlNode['kind'],
  body: number,
  end: number,
): Draft {
  const node = createNode(kind, body, body, end)
  if (event.tagStart >= 0) {
    node.isTagged = true
    node.start = Math.min(node.start, event.tagStart)
  }
  if (event.anchorStart >= 0) {
    node.anchor = reader.source.slice(event.anchorStart, event.anchorEnd)
    // The anchor starts at the `&` before its name.
    node.start = Math.min(node.start, event.anchorStart - 1)
  }
  return node
}

/** Reads the next value, which starts at `from` or later. */
function readNode(reader: Reader, from: number): YamlNode {
  const event = reader.events[reader.eventIndex++]
  if (event?.type === EVENT_ALIAS) {
    const node = createNode('alias', event.anchorStart - 1, event.anchorStart - 1, event.anchorEnd)
    node.unquotedStart = event.anchorStart
    node.anchor = reader.source.slice(event.anchorStart, event.anchorEnd)
    return node
  }
  if (event?.type === EVENT_SCALAR) return readScalar(reader, event, from)
  if (event?.type === EVENT_MAPPING || event?.type === EVENT_SEQUENCE) return readCollection(reader, event)
  return createNode('empty', from, from, from)
}

function readScalar(reader: Reader, event: ScalarEvent, from: number): YamlNode {
  const { valueStart, valueEnd } = event
  const searchStart = Math.max(from, event.anchorEnd, event.tagEnd)
  const isEmpty = valueStart < 0
  const node = isEmpty
    ? createTaggedNode(reader, event, 'empty', searchStart, searchStart)
    : readNonEmptyScalar(reader, event, searchStart)
  if (!isEmpty) reader.scalars.push([valueStart, valueEnd])
  node.unquotedStart = valueStart
  node.unquotedEnd = valueEnd
  return node
}

function readNonEmptyScalar(reader: Reader, event: ScalarEvent, searchStart: number): Draft {
  const { source } = reader
  const { style, valueStart, valueEnd } = event
  if (style === SCALAR_STYLE.PLAIN) return createTaggedNode(reader, event, 'scalar', valueStart, valueEnd)
  if (style === SCALAR_STYLE.LITERAL_BLOCK || style === SCALAR_STYLE.FOLDED_BLOCK) {
    const body = skipBlank(source, searchStart)
    const block = createTaggedNode(
      reader,
      event,
      'block-scalar',
      body,
      findBlockScalarEnd(source, event, body),
    )
    block.blockScalarColumn = event.indent
    return block
  }
  const quoted = createTaggedNode(reader, event, 'scalar', valueStart - 1, valueEnd + 1)
  quoted.quote = source[quoted.startAfterAnchorAndTag] ?? ''
  return quoted
}

/** Blank lines after the content belong to a block scalar only if it keeps them. */
function findBlockScalarEnd(source: string, event: ScalarEvent, header: number): number {
  const content = source.slice(event.valueStart, event.valueEnd)
  const ownContent =
    event.chomping === CHOMPING_MODE.KEEP ? content.replace(/\r?\n$|\r$/, '') : trimBlankEnd(content)
  return Math.max(event.valueStart + ownContent.length, findSourceLine(source, header).end)
}

function readCollection(reader: Reader, event: MappingEvent | SequenceEvent): YamlNode {
  const kind = event.type === EVENT_MAPPING ? 'map' : 'list'
  const hasOpening = '{['.includes(reader.source[event.start] ?? ' ')
  const isFlow = event.style === COLLECTION_STYLE.FLOW
  const children: YamlChild[] = []
  // A pair in a flow list, `[a: b]`, is a flow map without braces.
  let isOpaque = isFlow && !hasOpening
  let end = isFlow && hasOpening ? event.start + 1 : event.start
  const readItem = isFlow ? readFlowItem : readBlockItem
  const readChild = kind === 'map' ? readEntry : readItem
  while (reader.events[reader.eventIndex] && reader.events[reader.eventIndex]?.type !== EVENT_POP) {
    const { child, isOpaque: isChildOpaque } = readChild(reader, end)
    isOpaque ||= isChildOpaque
    children.push(child)
    end = child.value.end
  }
  // Skip the event that closes the collection.
  reader.eventIndex++
  if (isFlow && hasOpening) end = findClosingBracketEnd(reader.source, end)
  const node = createTaggedNode(reader, event, kind, event.start, end)
  const lastChild = children.at(-1)
  node.unquotedEnd = lastChild ? Math.max(lastChild.start, lastChild.value.unquotedEnd) : event.start
  node.isFlow = isFlow
  node.children = children
  node.hasUnsupportedSyntax = isOpaque
  return node
}

interface ReadChild {
  readonly child: YamlChild
  readonly isOpaque: boolean
}

function readEntry(reader: Reader, from: number): ReadChild {
  const event = reader.events[reader.eventIndex]
  const keyNode = readNode(reader, from)
  const { start, startAfterAnchorAndTag, end, kind, quote } = keyNode
  const written = event?.type === EVENT_SCALAR ? getScalarValue(reader.source, event) : ''
  const key = event?.type === EVENT_SCALAR ? resolveKey(event, written) : ''
  const colon = skipBlank(reader.source, end)
  const hasColon = reader.source[colon] === ':'
  const after = hasColon ? colon + 1 : end
  const isMerge = key === '<<' && quote === ''
  const value = readNode(reader, after)
  return {
    child: {
      key,
      keyAsWritten: written,
      keyNode,
      isMerge,
      start,
      afterIndicatorOffset: after,
      hasColon,
      value,
    },
    isOpaque: kind !== 'scalar' || start !== startAfterAnchorAndTag || isExplicitKey(reader.source, start),
  }
}

/**
 * Checks whether the key at an offset follows a `?`. Lines may be as long as the text, so this does not look
 * at the whole line.
 */
function isExplicitKey(source: string, key: number): boolean {
  let position = key
  while (source[position - 1] === ' ' || source[position - 1] === '\t') position--
  return source[position - 1] === '?'
}

function readBlockItem(reader: Reader, from: number): ReadChild {
  const start = skipBlank(reader.source, from)
  const value = readNode(reader, start + 1)
  return { child: createItem(start, start + 1, value), isOpaque: reader.source[start] !== '-' }
}

function readFlowItem(reader: Reader, from: number): ReadChild {
  const value = readNode(reader, from)
  return { child: createItem(value.start, value.start, value), isOpaque: false }
}

const createItem = (start: number, after: number, value: YamlNode): YamlChild => ({
  key: '',
  keyAsWritten: '',
  keyNode: null,
  isMerge: false,
  start,
  afterIndicatorOffset: after,
  hasColon: true,
  value,
})

/**
 * Returns the offset after the bracket that closes a flow collection, searched from the end of its last
 * child.
 */
function findClosingBracketEnd(source: string, from: number): number {
  let position = skipBlank(source, from)
  if (source[position] === ',') position = skipBlank(source, position + 1)
  return position + 1
}

/** Returns a map key as in the values: `yes` is `true`, `0x10` is `16`. */
function resolveKey({ style, tagStart }: ScalarEvent, written: string): string {
  const resolved = style === SCALAR_STYLE.PLAIN && tagStart < 0 ? resolveScalar(written) : {}
  return 'value' in resolved ? String(resolved.value) : written
}
