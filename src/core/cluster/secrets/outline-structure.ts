import { inputLimits } from '../../text/values/limits.ts'
import { findLineEnd, readScalar } from './outline-scalar.ts'
import { copyNodeAsAlias, createCollectionNode, type PositionedNode } from './text-node.ts'

// Guesses a tree of keys and values from the indentation of a text that is not valid YAML, because it is half
// typed, cut off, or mixed with prose. Secrets can then still be found by their keys.

/** The tree while it is being built. */
interface Outline {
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
  /** The column of the first dash, or null if the line is no list item. */
  readonly dashColumn: number | null
  readonly valueStart: number
  /** The trimmed rest of the line. */
  readonly valueText: string
}

/** Returns one root for each document in the text. */
export function outlineStructure(source: string): readonly PositionedNode[] {
  const outline: Outline = { roots: [], scalarsByAnchor: new Map(), openCollections: [] }
  let lineStart = 0
  while (lineStart < source.length) {
    const line = parseLine(source, lineStart)
    const scalar = hasScalar(line) ? readScalar(source, line) : null
    addLine(outline, line, scalar)
    // A scalar can span several lines, so reading continues below the line of its last character.
    const lastReadOffset = scalar ? Math.max(line.valueStart, scalar.end - 1) : line.valueStart
    lineStart = findLineEnd(source, lastReadOffset) + 1
  }
  return outline.roots
}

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
    dashColumn: dashes === '' ? null : indent.length,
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

function hasScalar({ key, valueText }: Line): boolean {
  if (key !== '') return !collectionStartPattern.test(valueText)
  return !documentBoundaryPattern.test(valueText) && !noValuePattern.test(valueText)
}

/** Adds the nodes of a line to the outline. `scalar` is the value of the line, or null if it has none. */
function addLine(outline: Outline, line: Line, scalar: PositionedNode | null): void {
  const { key, keyColumn, dashColumn, valueText } = line
  // A child must start to the right of its parent. But in YAML, the dash of `- a` may be in the same column
  // as its parent `list:`. So a list item counts as starting half a column after its dash.
  const isListItem = dashColumn !== null
  const firstColumn = isListItem ? dashColumn + 0.5 : keyColumn

  if (key === '') {
    if (scalar) addScalar(outline, line, scalar, firstColumn)
    else if (documentBoundaryPattern.test(valueText)) outline.openCollections = []
    return
  }

  // In `- name: db`, the list item is a map without a key of its own, and `name` is its first child.
  if (isListItem) openCollection(outline, '', firstColumn)
  if (scalar) addScalar(outline, line, scalar, keyColumn)
  else openCollection(outline, key, keyColumn)
}

function addScalar(outline: Outline, line: Line, scalar: PositionedNode, column: number): void {
  addNode(outline, resolveAlias(outline, scalar), column)
  rememberAnchor(outline, line, scalar)
}

/**
 * For the alias `*db`, returns a copy of the value with the anchor `&db`. Returns any other scalar as it is.
 */
function resolveAlias({ scalarsByAnchor }: Outline, scalar: PositionedNode): PositionedNode {
  const anchoredScalar = scalarsByAnchor.get(scalar.text?.replace(/^\*/, '&') ?? '')
  return anchoredScalar ? { ...copyNodeAsAlias(anchoredScalar), key: scalar.key } : scalar
}

const anchorPattern = /&[\w-]+/
/** Longer values are not followed through aliases, because each alias repeats the work for its anchor. */
const maxAnchoredLength = 500

/** If the line has an anchor such as `&db`, remembers its value for later aliases. */
function rememberAnchor({ scalarsByAnchor }: Outline, line: Line, scalar: PositionedNode): void {
  const anchor = anchorPattern.exec(line.prefix)?.[0]
  if (anchor !== undefined && scalar.end - scalar.start < maxAnchoredLength)
    scalarsByAnchor.set(anchor, scalar)
}

function openCollection(outline: Outline, key: string, column: number): void {
  const children: PositionedNode[] = []
  addNode(outline, createCollectionNode(key, children), column)
  if (outline.openCollections.length < inputLimits.depth) outline.openCollections.push({ column, children })
}

/** Adds a node to the innermost collection that starts to the left of it, and closes the deeper ones. */
function addNode(outline: Outline, node: PositionedNode, column: number): void {
  const { openCollections } = outline
  const isFirstNodeOfDocument = openCollections.length === 0
  if (isFirstNodeOfDocument) openRoot(outline)
  const parentIndex = openCollections.findLastIndex((collection) => collection.column < column)
  openCollections.splice(parentIndex + 1)
  openCollections[parentIndex]?.children.push(node)
}

/** Starts a document. Its root is to the left of column 0, so that every line belongs to it. */
function openRoot({ roots, openCollections }: Outline): void {
  const children: PositionedNode[] = []
  openCollections.push({ column: -1, children })
  roots.push(createCollectionNode('', children))
}
