import { inputLimits } from '../../text/values/limits.ts'
import { findEndOfQuotedText } from '../../text/values/scan-line.ts'
import { copyNodeAsAlias, createCollectionNode, createScalarNode, type PositionedNode } from './text-node.ts'

// Guesses a tree of keys and values from the indentation of a text that is not valid YAML, because it is half
// typed, cut off, or mixed with prose. Secrets can then still be found by their keys.

/** The tree while it is being built. */
interface Outline {
  readonly source: string
  readonly roots: PositionedNode[]
  /** The values that have an anchor, by the anchor with its `&`, such as `&db`. */
  readonly scalarsByAnchor: Map<string, PositionedNode>
  /** The maps and lists that can still get children, from the outermost to the innermost. */
  openCollections: OpenCollection[]
}

interface OpenCollection {
  /** Only lines that start to the right of this column belong to the collection. */
  readonly column: number
  readonly children: PositionedNode[]
}

/** The parts of a line such as `  - name: &db postgres`. */
interface Line {
  /** Everything before the value: `  - name: &db `. */
  readonly prefix: string
  /** The key, or '' if the line has none. */
  readonly key: string
  /** The column after the indentation and the dashes. */
  readonly keyColumn: number
  /**
   * The column that decides where a list item is nested (see `listItemIndent`), or null if the line is no
   * list item.
   */
  readonly itemColumn: number | null
  readonly valueStart: number
  /** The trimmed rest of the line. */
  readonly valueText: string
}

const rootColumn = -1

/**
 * In YAML, the dash of `- a` may be in the same column as its parent `list:`. But a child must start to the
 * right of its parent here, so an item counts as starting half a column after its dash.
 */
const listItemIndent = 0.5

/** Longer values are not followed through aliases, because each alias repeats the work for its anchor. */
const maxAnchoredLength = 500

/** Matches everything before the value of a line, such as `  - name: &db `. It starts at `lastIndex`. */
const linePrefixPattern = new RegExp(
  [
    String.raw`(?<indent>[ \t]*)`,
    '(?<dashes>(?:- +){0,20})',
    String.raw`(?:(?<quote>["']?)(?<key>[\w./-]+)\k<quote> *:(?=\s|$)[ \t]*)?`, // name: or "name":
    String.raw`(?:[&!][\w!-]* +(?=[^\s#])){0,2}`, // An anchor and a tag, such as `&db !!str `.
  ].join(''),
  'y',
)

/** Returns one root for each document in the text. */
export function outlineStructure(source: string): readonly PositionedNode[] {
  const outline: Outline = { source, roots: [], scalarsByAnchor: new Map(), openCollections: [] }
  let lineStart = 0
  while (lineStart < source.length) {
    const line = parseLine(source, lineStart)
    const scalar = addLine(outline, line)
    // A scalar can span several lines, so reading continues below the line of its last character.
    const lastReadOffset = scalar ? Math.max(line.valueStart, scalar.end - 1) : line.valueStart
    lineStart = findLineEnd(source, lastReadOffset) + 1
  }
  return outline.roots
}

function parseLine(source: string, lineStart: number): Line {
  linePrefixPattern.lastIndex = lineStart
  const match = linePrefixPattern.exec(source)
  const prefix = match?.[0] ?? ''
  const { indent = '', dashes = '', key = '' } = match?.groups ?? {}
  const valueStart = lineStart + prefix.length
  return {
    prefix,
    key,
    keyColumn: indent.length + dashes.length,
    itemColumn: dashes === '' ? null : indent.length + listItemIndent,
    valueStart,
    valueText: source.slice(valueStart, findLineEnd(source, valueStart)).trim(),
  }
}

/** Matches a document separator or a code fence. */
const documentBoundaryPattern = /^(?:---$|--- |```)/
/** Matches a comment, nothing, or a template action. */
const noValuePattern = /^(?:#|$|\{\{)/
/** Matches what can follow the key of a map or list: a comment, nothing, or only an opening bracket. */
const collectionStartPattern = /^(?:#|$|[[{]$)/

/** Adds a line to the outline, and returns its scalar if it has one. */
function addLine(outline: Outline, line: Line): PositionedNode | null {
  const { key, keyColumn, itemColumn, valueText } = line
  const hasKey = key !== ''
  if (!hasKey) {
    if (documentBoundaryPattern.test(valueText)) {
      outline.openCollections = []
      return null
    }
    if (noValuePattern.test(valueText)) return null
    return addScalar(outline, line, itemColumn ?? keyColumn)
  }

  // In `- name: db`, the list item is a map without a key of its own, and `name` is its first child.
  const isListItem = itemColumn !== null
  if (isListItem) openCollection(outline, '', itemColumn)
  if (collectionStartPattern.test(valueText)) {
    openCollection(outline, key, keyColumn)
    return null
  }
  return addScalar(outline, line, keyColumn)
}

const anchorPattern = /&[\w-]+/

/**
 * Adds the scalar of a line, or the anchored value if it is an alias. Returns the scalar as it is written.
 */
function addScalar(outline: Outline, line: Line, column: number): PositionedNode {
  const scalar = readScalar(outline.source, line)
  // The alias `*db` refers to the anchor `&db`.
  const referencedAnchor = scalar.text?.replace(/^\*/, '&') ?? ''
  const anchoredScalar = outline.scalarsByAnchor.get(referencedAnchor)

  const definedAnchor = anchorPattern.exec(line.prefix)?.[0]
  if (definedAnchor !== undefined && scalar.end - scalar.start < maxAnchoredLength) {
    outline.scalarsByAnchor.set(definedAnchor, scalar)
  }

  const node = anchoredScalar ? { ...copyNodeAsAlias(anchoredScalar), key: line.key } : scalar
  addNode(outline, node, column)
  return scalar
}

function openCollection(outline: Outline, key: string, column: number): void {
  const children: PositionedNode[] = []
  addNode(outline, createCollectionNode(key, children), column)
  if (outline.openCollections.length < inputLimits.depth) outline.openCollections.push({ column, children })
}

/** Adds a node to the innermost collection that starts to the left of it, and closes the deeper ones. */
function addNode({ roots, openCollections }: Outline, node: PositionedNode, column: number): void {
  while ((openCollections.at(-1)?.column ?? rootColumn) >= column) {
    openCollections.pop()
  }
  if (openCollections.length === 0) {
    const rootChildren: PositionedNode[] = []
    openCollections.push({ column: rootColumn, children: rootChildren })
    roots.push(createCollectionNode('', rootChildren))
  }
  openCollections.at(-1)?.children.push(node)
}

/** Matches the start of a block scalar, such as `|-` or `> # comment`. */
const blockIndicatorPattern = /^[|>][-+\d]*\s*(?:#.*\s*)?$/
const trailingCommentPattern = /\s#/
const wordCharacterPattern = /\w/

/**
 * Reads the value of a line as a block scalar, a quoted text or plain text. If the line has a key, the value
 * includes the following lines that are indented more than the key.
 */
function readScalar(source: string, { key, keyColumn, valueStart: start }: Line): PositionedNode {
  const lineEnd = findLineEnd(source, start)
  const firstLine = source.slice(start, lineEnd)
  const blockEnd = key === '' ? lineEnd : findIndentedBlockEnd(source, lineEnd, keyColumn)

  if (blockIndicatorPattern.test(firstLine)) {
    const contentStart = Math.min(lineEnd + 1, blockEnd)
    return {
      ...createScalarNode(source, key, { start: contentStart, end: blockEnd }),
      blockIndicatorOffset: start,
    }
  }

  const [firstCharacter] = firstLine
  if (firstCharacter === '"' || firstCharacter === "'") {
    const afterClosingQuote = findEndOfQuotedText(source, start + 1, blockEnd, firstCharacter)
    const hasClosingQuote = afterClosingQuote !== -1
    // In `'it's'`, the value continues after the second quote, so it is read as plain text below.
    const isProperlyClosed = hasClosingQuote && !wordCharacterPattern.test(source[afterClosingQuote] ?? '')
    const betweenQuotes = { start: start + 1, end: afterClosingQuote - 1 }
    if (isProperlyClosed) return createScalarNode(source, key, betweenQuotes, firstCharacter)
  }

  const commentIndex = firstLine.search(trailingCommentPattern)
  const untrimmedEnd = commentIndex < 0 ? blockEnd : start + commentIndex
  const plainText = source.slice(start, untrimmedEnd).trimEnd()
  return createScalarNode(source, key, { start, end: start + plainText.length })
}

/** Returns the end of the last non-blank line in the run of lines that are indented more than the key. */
function findIndentedBlockEnd(source: string, keyLineEnd: number, keyColumn: number): number {
  let blockEnd = keyLineEnd
  let lineStart = keyLineEnd + 1
  while (lineStart < source.length) {
    const lineEnd = findLineEnd(source, lineStart)
    const indent = source.slice(lineStart, lineEnd).search(/\S/)
    const isBlank = indent < 0
    if (!isBlank) {
      if (indent <= keyColumn) break
      blockEnd = lineEnd
    }
    lineStart = lineEnd + 1
  }
  return blockEnd
}

function findLineEnd(source: string, offset: number): number {
  const lineBreakIndex = source.indexOf('\n', offset)
  return lineBreakIndex < 0 ? source.length : lineBreakIndex
}
