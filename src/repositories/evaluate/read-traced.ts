import type { Json } from '../../core/text/json.ts'
import { extractFirstDocument, splitDocuments } from '../../core/text/values/documents.ts'
import { limitMessages, inputLimits } from '../../core/text/values/limits.ts'
import { type YamlChild, findChildrenAlongPath, type YamlNode } from '../../core/text/values/nodes.ts'
import { findLineIndex, indexTextPositions } from '../../core/text/values/positions.ts'
import { parseYamlRoots } from '../../core/text/values/read-nodes.ts'
import { parseYaml, getYamlErrorReason } from '../../core/text/values/yaml.ts'
import {
  mergeTraced,
  type FileLine,
  type LineLocator,
  type TracedValue,
  createTracedMap,
  type TracedMap,
  type TracedScalar,
} from './traced.ts'

// Parses YAML into "traced" values, which carry the file and line where they are written. Each document is
// parsed twice: into plain values, and into a syntax tree that knows the positions. Then both are walked side
// by side.

/** The reason why a text cannot be parsed. */
export interface TracedParseFailure {
  readonly ok: false
  readonly message: string
  readonly location: FileLine
}

export type TracedParseResult =
  | { readonly ok: true; readonly documents: readonly TracedValue[] }
  | TracedParseFailure

/**
 * The tool whose YAML rules apply. Helm reads "boolean words" such as `yes` and `off` as booleans, and
 * Kustomize keeps them as text. Our parser reads them like Helm, so for Kustomize they are turned back into
 * text.
 */
export type YamlDialect = 'helm' | 'kustomize'

/** Reads the YAML documents of a file, with the line of each value. Empty ones are left out. */
export function parseTracedFile(text: string, file: string, dialect?: YamlDialect): TracedParseResult {
  return parseTracedYaml(removeByteOrderMark(text), (line) => ({ file, line }), dialect)
}

function removeByteOrderMark(text: string): string {
  return text.startsWith('\ufeff') ? text.slice(1) : text
}

/** Reads the YAML documents in a string, such as a patch. */
export const parseEmbeddedYaml = (
  { value, location, locateLine }: TracedScalar,
  dialect?: YamlDialect,
): TracedParseResult =>
  // If the string's lines have no locations of their own, all of them get that of the string.
  parseTracedYaml(String(value ?? ''), locateLine ?? (() => location), dialect)

/** Reads the values in a string, such as those in a ConfigMap. An empty text is an empty map. */
export function parseEmbeddedValues(
  scalar: TracedScalar,
): { readonly ok: true; readonly values: TracedMap } | TracedParseFailure {
  const { location } = scalar
  const result = parseEmbeddedYaml({ ...scalar, value: removeByteOrderMark(String(scalar.value ?? '')) })
  if (!result.ok) return result
  let values = createTracedMap(location)
  for (const document of result.documents) {
    if (document.kind !== 'map')
      return { ok: false, message: 'the values are not a map of settings', location: document.location }
    values = mergeTraced(values, document)
  }
  return { ok: true, values }
}

/**
 * Reads the YAML documents of a text. `locateLine` maps each line of the text to its location in the user's
 * files.
 */
export function parseTracedYaml(
  text: string,
  locateLine: LineLocator,
  dialect: YamlDialect = 'helm',
): TracedParseResult {
  if (text.length > inputLimits.textCharacters)
    return { ok: false, message: limitMessages.textCharacters(text), location: locateLine(1) }
  const documentTexts = splitDocuments(text, inputLimits.documents)
  if (documentTexts.length > inputLimits.documents)
    return { ok: false, message: limitMessages.documents(documentTexts.length), location: locateLine(1) }
  const documents: TracedValue[] = []
  for (const { text: documentText, linesBefore } of documentTexts) {
    // This cuts the text at an end marker (`...`), after which nothing counts.
    const source = extractFirstDocument(documentText)
    const parsed = parseYaml(source)
    if (!parsed.ok)
      return {
        ok: false,
        message: getYamlErrorReason(parsed),
        location: locateLine(linesBefore + parsed.line),
      }
    const [root] = parseYamlRoots(source)
    if (!root) continue
    const context: TraceContext = {
      source,
      locateLine: (line, startColumn, endColumn) => locateLine(linesBefore + line, startColumn, endColumn),
      lineStarts: indexTextPositions(source).lineStarts,
      nodesByAnchor: source.includes('&') ? indexAnchors(root) : new Map(),
      restoresBooleanWords: dialect === 'kustomize' && hasBooleanWords(source),
    }
    documents.push(traceValue(parsed.value, root, toLineNumber(root.start, context), context))
  }
  return { ok: true, documents }
}

/** Checks whether a text may contain words such as `yes`, which Helm and Kustomize read differently. */
export const hasBooleanWords = (text: string): boolean =>
  /(?:^|[\s:,[{-])(?:y|n|yes|no|on|off)\b/im.test(text)

/** What tracing needs to know about one YAML document. */
interface TraceContext {
  /** The text of the document. */
  readonly source: string
  readonly locateLine: LineLocator
  /** The offset at which each line starts. */
  readonly lineStarts: readonly number[]
  readonly nodesByAnchor: ReadonlyMap<string, YamlNode>
  /** Whether boolean words are turned back into text. */
  readonly restoresBooleanWords: boolean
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

  const location = context.locateLine(keyLine)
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
  const { source, locateLine, lineStarts } = context
  if (!node) return { kind: 'scalar', value: parsedValue, location: locateLine(keyLine) }

  const valueOffset = node.startAfterAnchorAndTag
  const line = node.kind === 'empty' ? keyLine : toLineNumber(valueOffset, context)
  const lineOffset = lineStarts[line - 1] ?? 0
  const startColumn = valueOffset - lineOffset
  const endColumn = node.end - lineOffset
  const scalar: TracedScalar = {
    kind: 'scalar',
    value: context.restoresBooleanWords ? restoreBooleanWordInValue(parsedValue, node, source) : parsedValue,
    location: locateLine(line, startColumn, endColumn),
    ...(node.quote && { isQuoted: true }),
  }
  const isLiteralBlock = node.kind === 'block-scalar' && source[valueOffset] === '|'
  if (!isLiteralBlock) return scalar

  // A literal block may contain YAML that is parsed later, so its lines get locations too. `line` has only
  // the `|`, and line 1 of the block is the next line.
  const indentation = node.blockScalarColumn
  const locateInBlock: LineLocator = (lineInBlock, startInBlock = 0, endInBlock = Infinity) =>
    locateLine(line + lineInBlock, startInBlock + indentation, endInBlock + indentation)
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
