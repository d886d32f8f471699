import type { Json } from '../../core/text/json.ts'
import { type YamlChild, findChildrenAlongPath, type YamlNode } from '../../core/text/values/syntax/nodes.ts'
import { findLineIndex, indexTextPositions } from '../../core/text/values/positions.ts'
import { type LineLocator, type TracedValue, createTracedMap, type TracedScalar } from './traced.ts'

// Turns one parsed YAML document into "traced" values, which carry the file and line where they are written.
// The plain values know no positions, so they are walked side by side with the syntax tree of the document.

interface DocumentToTrace {
  /** The text of the document. */
  readonly source: string
  /**
   * Takes a line of the document, and optionally the columns of a value on that line. Returns where that is
   * in the user's files.
   */
  readonly locateInDocument: LineLocator
  /**
   * Our parser reads "boolean words" such as `yes` and `off` as booleans. If this is true, they are turned
   * back into text.
   */
  readonly restoresBooleanWords: boolean
}

interface TraceContext extends DocumentToTrace {
  /** The offset at which each line starts. */
  readonly lineStarts: readonly number[]
  readonly nodesByAnchor: ReadonlyMap<string, YamlNode>
}

/** Adds locations to the parsed value of a document. `root` is the root of its syntax tree. */
export function traceDocument(parsedValue: Json, root: YamlNode, document: DocumentToTrace): TracedValue {
  const { source } = document
  const context: TraceContext = {
    ...document,
    lineStarts: indexTextPositions(source).lineStarts,
    nodesByAnchor: source.includes('&') ? indexAnchors(root) : new Map(),
  }
  return traceValue(parsedValue, root, toLineNumber(root.start, context), context)
}

/**
 * Adds locations to a parsed value and to everything in it.
 * @param nodeOrAlias the node of the value in the syntax tree, if it was found
 * @param keyLine the line of the key or dash before the value. Maps, lists and empty values are located
 *   there.
 */
function traceValue(
  parsedValue: Json,
  nodeOrAlias: YamlNode | undefined,
  keyLine: number,
  context: TraceContext,
): TracedValue {
  const node = nodeOrAlias && resolveAlias(nodeOrAlias, context)
  if (parsedValue === null || typeof parsedValue !== 'object')
    return traceScalar(parsedValue, node, keyLine, context)

  const location = context.locateInDocument(keyLine)
  const traceChild = (childValue: Json, child: YamlChild | undefined): TracedValue => {
    const childKeyLine = child ? toLineNumber(child.start, context) : keyLine
    return traceValue(childValue, child?.value, childKeyLine, context)
  }
  if (Array.isArray(parsedValue)) {
    const items = (parsedValue as readonly Json[]).map((item, index) =>
      traceChild(item, node?.children[index]),
    )
    return { kind: 'list', items, location }
  }
  const entries = Object.entries(parsedValue).map(([parsedKey, childValue]) => {
    const child = node && findEntry(node, parsedKey, context)
    const key = context.restoresBooleanWords && child ? restoreBooleanWordInKey(parsedKey, child) : parsedKey
    return [key, traceChild(childValue, child)] as const
  })
  return createTracedMap(location, entries)
}

function traceScalar(
  parsedValue: TracedScalar['value'],
  node: YamlNode | undefined,
  keyLine: number,
  context: TraceContext,
): TracedValue {
  const { source, locateInDocument, lineStarts } = context
  if (!node) return { kind: 'scalar', value: parsedValue, location: locateInDocument(keyLine) }

  const valueOffset = node.startAfterAnchorAndTag
  const line = node.kind === 'empty' ? keyLine : toLineNumber(valueOffset, context)
  const lineOffset = lineStarts[line - 1] ?? 0
  const startColumn = valueOffset - lineOffset
  const endColumn = node.end - lineOffset
  const scalar: TracedScalar = {
    kind: 'scalar',
    value: context.restoresBooleanWords ? restoreBooleanWordInValue(parsedValue, node, source) : parsedValue,
    location: locateInDocument(line, startColumn, endColumn),
    ...(node.quote && { isQuoted: true }),
  }
  const isLiteralBlock = node.kind === 'block-scalar' && source[valueOffset] === '|'
  if (!isLiteralBlock) return scalar

  // A literal block may contain YAML that is parsed later, so the scalar gets a function that locates the
  // lines of the block. For example, if the `|` is in line 7 of the document, line 1 of the block is line 8.
  const indentation = node.blockScalarColumn
  const locateInBlock: LineLocator = (lineInBlock, startInBlock = 0, endInBlock = Infinity) =>
    locateInDocument(line + lineInBlock, startInBlock + indentation, endInBlock + indentation)
  return { ...scalar, locateLine: locateInBlock }
}

const isTrueOrFalse = (word: string): boolean => /^(?:true|false)$/i.test(word)

/** Returns `on` for a key that is written as `on`, but was parsed as `true`. Other keys stay as they are. */
function restoreBooleanWordInKey(parsedKey: string, entry: YamlChild): string {
  if (!isTrueOrFalse(parsedKey)) return parsedKey
  return isTrueOrFalse(entry.keyAsWritten) ? parsedKey : entry.keyAsWritten
}

/** Returns `yes` for a boolean that is written as `yes`. Other values stay as they are. */
function restoreBooleanWordInValue(
  parsedValue: TracedScalar['value'],
  node: YamlNode,
  source: string,
): TracedScalar['value'] {
  if (typeof parsedValue !== 'boolean') return parsedValue
  const spelling = source.slice(node.unquotedStart, node.unquotedEnd)
  return isTrueOrFalse(spelling) ? parsedValue : spelling
}

/** Finds the entry of a key in a map, including one that a merge key (`<<`) adds. The last merge key wins. */
function findEntry(map: YamlNode, key: string, context: TraceContext): YamlChild | undefined {
  const [directEntry] = findChildrenAlongPath(map, [key])
  if (directEntry) return directEntry
  const mergeEntriesLastFirst = map.children.filter(({ isMerge }) => isMerge).toReversed()
  for (const mergeEntry of mergeEntriesLastFirst) {
    // A merge key takes one map (`<<: *a`) or a list of maps (`<<: [*a, *b]`).
    const mergeValue = resolveAlias(mergeEntry.value, context)
    const mergedMaps =
      mergeValue.kind === 'list'
        ? mergeValue.children.map((item) => resolveAlias(item.value, context))
        : [mergeValue]
    for (const mergedMap of mergedMaps) {
      const entry = findEntry(mergedMap, key, context)
      if (entry) return entry
    }
  }
  return undefined
}

function resolveAlias(node: YamlNode, { nodesByAnchor }: TraceContext): YamlNode {
  if (node.kind !== 'alias') return node
  return nodesByAnchor.get(node.anchor ?? '') ?? node
}

function toLineNumber(offset: number, { lineStarts }: TraceContext): number {
  return findLineIndex(lineStarts, offset) + 1
}

/**
 * Maps the name of each anchor to its node. If a name is defined twice, which is rare, the last definition is
 * used.
 */
function indexAnchors(root: YamlNode): ReadonlyMap<string, YamlNode> {
  const anchors = new Map<string, YamlNode>()
  const visit = (node: YamlNode): void => {
    if (node.anchor !== null && node.kind !== 'alias') anchors.set(node.anchor, node)
    for (const { value } of node.children) visit(value)
  }
  visit(root)
  return anchors
}
