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
import { trimTrailingAsciiWhitespace } from '../../go/line-breaks.ts'
import { resolveScalarLikeGo } from '../../go/resolve-scalar.ts'
import { memoizeRecent } from '../../memoize-recent.ts'
import { type YamlChild, findSourceLine, type YamlNode, skipBlank } from './nodes.ts'
import { parseYamlEvents } from '../yaml.ts'

// Builds our syntax tree (`YamlNode`) from the flat events of js-yaml's parser, and adds the offsets that the
// events lack, such as those of dashes, colons and closing brackets. In an event, an offset of -1 means that
// the part is missing.
//
// Each node has two ranges:
// - `start` to `end` is the whole node, including its anchor, its tag and its punctuation.
// - `unquotedStart` to `unquotedEnd` is the bare text, such as `a` in `"a"` or in `*a`. For a map or list,
//   this range ends with the bare text of the last child. For an empty value, both offsets are -1.

export type ScalarRange = readonly [start: number, end: number]

interface SyntaxTree {
  /** One node for each document that is not empty. */
  readonly roots: readonly YamlNode[]
  /** The offsets of all scalars, in the order of the text. */
  readonly scalars: readonly ScalarRange[]
}

/** The state of one pass over the events. Each `read…` function consumes the events of what it reads. */
interface EventReader {
  readonly source: string
  readonly events: readonly Event[]
  readonly scalars: ScalarRange[]
  nextEventIndex: number
}

/** A map entry or list item that has been read. */
interface ChildResult {
  readonly child: YamlChild
  /** False for syntax that we cannot edit in place, such as `? key`. */
  readonly isSupported: boolean
}

type MutableNode = { -readonly [K in keyof YamlNode]: YamlNode[K] }
type CollectionEvent = MappingEvent | SequenceEvent

const finalLineBreakPattern = /\r?\n$|\r$/

/**
 * Parses a YAML text into nodes with offsets.
 * @throws YAMLException
 */
export const parseYamlSyntaxTree = memoizeRecent(parseSyntaxTreeUncached)

/**
 * Returns the root of each document of a text. For invalid YAML the list is empty; the code that reads its
 * values reports the error.
 */
export function parseYamlRoots(text: string): readonly YamlNode[] {
  try {
    return parseYamlSyntaxTree(text).roots
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error
    return []
  }
}

function parseSyntaxTreeUncached(source: string): SyntaxTree {
  const reader: EventReader = { source, events: parseYamlEvents(source), scalars: [], nextEventIndex: 0 }
  const roots: YamlNode[] = []
  while (peekEvent(reader)) {
    if (takeEvent(reader)?.type !== EVENT_DOCUMENT) continue
    const root = readNode(reader, 0)
    if (root.kind !== 'empty') roots.push(root)
  }
  return { roots, scalars: reader.scalars }
}

function peekEvent(reader: EventReader): Event | undefined {
  return reader.events[reader.nextEventIndex]
}

function takeEvent(reader: EventReader): Event | undefined {
  return reader.events[reader.nextEventIndex++]
}

/** Reads the next value, which starts at `minOffset` or later. */
function readNode(reader: EventReader, minOffset: number): YamlNode {
  const event = takeEvent(reader)
  if (event?.type === EVENT_ALIAS) {
    const starOffset = event.anchorStart - 1
    const alias = createNode('alias', starOffset, event.anchorEnd)
    alias.unquotedStart = event.anchorStart
    alias.anchor = reader.source.slice(event.anchorStart, event.anchorEnd)
    return alias
  }
  if (event?.type === EVENT_SCALAR) return readScalar(reader, event, minOffset)
  if (event?.type === EVENT_MAPPING || event?.type === EVENT_SEQUENCE) return readCollection(reader, event)
  return createNode('empty', minOffset, minOffset)
}

/**
 * Creates a node without children, anchor or tag. All nodes get the same shape for speed, because large texts
 * have thousands.
 */
function createNode(kind: YamlNode['kind'], start: number, end: number): MutableNode {
  return {
    kind,
    isFlow: false,
    start,
    startAfterAnchorAndTag: start,
    end,
    unquotedStart: start,
    unquotedEnd: end,
    anchor: null,
    isTagged: false,
    quote: '',
    blockScalarColumn: -1,
    children: [],
    hasUnsupportedSyntax: false,
  }
}

/**
 * Records the anchor and the tag of an event in its node, and moves the start of the node in front of them.
 */
function addAnchorAndTag(node: MutableNode, event: ScalarEvent | CollectionEvent, source: string): void {
  if (event.tagStart >= 0) {
    node.isTagged = true
    node.start = Math.min(node.start, event.tagStart)
  }
  if (event.anchorStart >= 0) {
    const ampersandOffset = event.anchorStart - 1
    node.anchor = source.slice(event.anchorStart, event.anchorEnd)
    node.start = Math.min(node.start, ampersandOffset)
  }
}

function readScalar(reader: EventReader, event: ScalarEvent, minOffset: number): YamlNode {
  const { valueStart, valueEnd } = event
  const offsetAfterAnchorAndTag = Math.max(minOffset, event.anchorEnd, event.tagEnd)
  const isEmpty = valueStart < 0
  const node = isEmpty
    ? createNode('empty', offsetAfterAnchorAndTag, offsetAfterAnchorAndTag)
    : createScalarNode(reader.source, event, offsetAfterAnchorAndTag)
  addAnchorAndTag(node, event, reader.source)
  node.unquotedStart = valueStart
  node.unquotedEnd = valueEnd
  if (!isEmpty) reader.scalars.push([valueStart, valueEnd])
  return node
}

/**
 * Creates the node of a scalar that is not empty. Unlike the event, it includes the quotes, or the `|` or
 * `>`.
 */
function createScalarNode(source: string, event: ScalarEvent, minOffset: number): MutableNode {
  const { style, valueStart, valueEnd } = event
  if (style === SCALAR_STYLE.PLAIN) return createNode('scalar', valueStart, valueEnd)
  if (style === SCALAR_STYLE.LITERAL_BLOCK || style === SCALAR_STYLE.FOLDED_BLOCK) {
    const headerOffset = skipBlank(source, minOffset)
    const blockScalar = createNode(
      'block-scalar',
      headerOffset,
      findBlockScalarEnd(source, event, headerOffset),
    )
    blockScalar.blockScalarColumn = event.indent
    return blockScalar
  }
  const openingQuoteOffset = valueStart - 1
  const quotedScalar = createNode('scalar', openingQuoteOffset, valueEnd + 1)
  quotedScalar.quote = source.charAt(openingQuoteOffset)
  return quotedScalar
}

/**
 * Returns the end of a block scalar whose `|` or `>` is at `headerOffset`. Blank lines after the content
 * belong to it only with `|+` or `>+`.
 */
function findBlockScalarEnd(source: string, event: ScalarEvent, headerOffset: number): number {
  const content = source.slice(event.valueStart, event.valueEnd)
  const keepsBlankLines = event.chomping === CHOMPING_MODE.KEEP
  const trimmedContent = keepsBlankLines
    ? content.replace(finalLineBreakPattern, '')
    : trimTrailingAsciiWhitespace(content)
  const headerLineEnd = findSourceLine(source, headerOffset).end
  return Math.max(event.valueStart + trimmedContent.length, headerLineEnd)
}

function readCollection(reader: EventReader, event: CollectionEvent): YamlNode {
  const { source } = reader
  const isFlow = event.style === COLLECTION_STYLE.FLOW
  const hasBrackets = isFlow && (source[event.start] === '{' || source[event.start] === '[')
  const contentStart = hasBrackets ? event.start + 1 : event.start
  const { children, areAllSupported } = readChildren(reader, event, contentStart)
  const lastChild = children.at(-1)
  const contentEnd = lastChild?.value.end ?? contentStart
  const end = hasBrackets ? findClosingBracketEnd(source, contentEnd) : contentEnd
  // A pair in a flow list, as in `[a: b]`, is a flow map without braces.
  const isBarePair = isFlow && !hasBrackets

  const node = createNode(event.type === EVENT_MAPPING ? 'map' : 'list', event.start, end)
  addAnchorAndTag(node, event, source)
  // If the last child has an empty value, as in `{a: }`, the start of that child counts instead of -1.
  node.unquotedEnd = lastChild ? Math.max(lastChild.start, lastChild.value.unquotedEnd) : event.start
  node.isFlow = isFlow
  node.children = children
  node.hasUnsupportedSyntax = isBarePair || !areAllSupported
  return node
}

/** Reads the children of a map or list, and the event that closes it. */
function readChildren(
  reader: EventReader,
  event: CollectionEvent,
  contentStart: number,
): { readonly children: readonly YamlChild[]; readonly areAllSupported: boolean } {
  const children: YamlChild[] = []
  let areAllSupported = true
  let minOffset = contentStart
  while (peekEvent(reader) && peekEvent(reader)?.type !== EVENT_POP) {
    const { child, isSupported } = readChild(reader, event, minOffset)
    children.push(child)
    if (!isSupported) areAllSupported = false
    minOffset = child.value.end
  }
  takeEvent(reader) // This skips the EVENT_POP that closes the collection.
  return { children, areAllSupported }
}

function readChild(reader: EventReader, parentEvent: CollectionEvent, minOffset: number): ChildResult {
  if (parentEvent.type === EVENT_MAPPING) return readMapEntry(reader, minOffset)
  if (parentEvent.style === COLLECTION_STYLE.FLOW) return readFlowItem(reader, minOffset)
  return readBlockItem(reader, minOffset)
}

function readMapEntry(reader: EventReader, minOffset: number): ChildResult {
  const { source } = reader
  const keyEvent = peekEvent(reader)
  const keyNode = readNode(reader, minOffset)
  const isScalarKey = keyEvent?.type === EVENT_SCALAR
  const keyAsWritten = isScalarKey ? getScalarValue(source, keyEvent) : ''
  const key = isScalarKey ? resolveKey(keyEvent, keyAsWritten) : ''
  const isMerge = key === '<<' && keyNode.quote === ''

  const colonOffset = skipBlank(source, keyNode.end)
  const hasColon = source[colonOffset] === ':'
  // "Indicator" is YAML's term for the colon after a key, and for the dash before a list item.
  const afterIndicatorOffset = hasColon ? colonOffset + 1 : keyNode.end
  const value = readNode(reader, afterIndicatorOffset)
  return {
    child: {
      key,
      keyAsWritten,
      keyNode,
      isMerge,
      start: keyNode.start,
      afterIndicatorOffset,
      hasColon,
      value,
    },
    isSupported: isSupportedKey(source, keyNode),
  }
}

/** Returns a map key as in the values: `yes` is `true`, and `0x10` is `16`. */
function resolveKey({ style, tagStart }: ScalarEvent, keyAsWritten: string): string {
  const isPlainWithoutTag = style === SCALAR_STYLE.PLAIN && tagStart < 0
  if (!isPlainWithoutTag) return keyAsWritten
  const scalar = resolveScalarLikeGo(keyAsWritten)
  const isNumberOrBoolean = 'value' in scalar
  return isNumberOrBoolean ? String(scalar.value) : keyAsWritten
}

function isSupportedKey(source: string, keyNode: YamlNode): boolean {
  const hasAnchorOrTag = keyNode.start !== keyNode.startAfterAnchorAndTag
  return keyNode.kind === 'scalar' && !hasAnchorOrTag && !followsQuestionMark(source, keyNode.start)
}

/**
 * Checks for the syntax `? key`. It steps back over white space only, because reading the whole line for each
 * key would be slow in a text with one long line.
 */
function followsQuestionMark(source: string, keyOffset: number): boolean {
  let offset = keyOffset - 1
  while (source[offset] === ' ' || source[offset] === '\t') offset--
  return source[offset] === '?'
}

function readBlockItem(reader: EventReader, minOffset: number): ChildResult {
  const dashOffset = skipBlank(reader.source, minOffset)
  const afterDashOffset = dashOffset + 1
  const value = readNode(reader, afterDashOffset)
  return {
    child: createItem(dashOffset, afterDashOffset, value),
    isSupported: reader.source[dashOffset] === '-',
  }
}

function readFlowItem(reader: EventReader, minOffset: number): ChildResult {
  const value = readNode(reader, minOffset)
  return { child: createItem(value.start, value.start, value), isSupported: true }
}

function createItem(start: number, afterIndicatorOffset: number, value: YamlNode): YamlChild {
  return {
    key: '',
    keyAsWritten: '',
    keyNode: null,
    isMerge: false,
    start,
    afterIndicatorOffset,
    // A list item has no colon. But false would make an edit insert one, as it does for the key in `{a}`.
    hasColon: true,
    value,
  }
}

/**
 * Returns the offset after the bracket that closes a flow collection, searched from the end of its last
 * child.
 */
function findClosingBracketEnd(source: string, contentEnd: number): number {
  let offset = skipBlank(source, contentEnd)
  if (source[offset] === ',') offset = skipBlank(source, offset + 1)
  return offset + 1
}
