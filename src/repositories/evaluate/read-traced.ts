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

// Parses YAML into "traced" values, which carry the file and line where they are written.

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
 * The tool whose YAML rules apply. Helm reads words such as `yes` and `off` as booleans, and Kustomize keeps
 * them as text.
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

/** Checks whether a text may contain words such as `yes`, which Helm and Kustomize read differently. */
export const hasBooleanWords = (text: string): boolean =>
  /(?:^|[\s:,[{-])(?:y|n|yes|no|on|off)\b/im.test(text)

const isTrueOrFalse = (word: string): boolean => /^(?:true|false)$/i.test(word)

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
  const parts = splitDocuments(text, inputLimits.documents)
  if (parts.length > inputLimits.documents)
    return { ok: false, message: limitMessages.documents(parts.length), location: locateLine(1) }
  const documents: TracedValue[] = []
  for (const part of parts) {
    // A part can still contain an end marker (`...`), after which nothing counts.
    const source = extractFirstDocument(part.text)
    const parsed = parseYaml(source)
    if (!parsed.ok)
      return {
        ok: false,
        message: getYamlErrorReason(parsed),
        location: locateLine(part.linesBefore + parsed.line),
      }
    const [root] = parseYamlRoots(source)
    if (!root) continue
    const locateInPart: LineLocator = (line, ...columns) => locateLine(part.linesBefore + line, ...columns)
    documents.push(traceDocument(parsed.value, root, { source, locateLine: locateInPart, dialect }))
  }
  return { ok: true, documents }
}

interface DocumentSource {
  readonly source: string
  readonly locateLine: LineLocator
  readonly dialect: YamlDialect
}

/** A document's text, with the indexes that tracing needs. */
interface IndexedSource extends DocumentSource {
  /** The offset at which each line starts. */
  readonly lineStarts: readonly number[]
  readonly nodesByAnchor: ReadonlyMap<string, YamlNode>
  /** Whether words such as `yes`, which the parser has made booleans, become text again. */
  readonly restoresBooleanWords: boolean
}

/** Walks a parsed value together with its syntax tree, to give each part of it a location. */
function traceDocument(
  value: Json,
  root: YamlNode,
  { source, locateLine, dialect }: DocumentSource,
): TracedValue {
  const document: IndexedSource = {
    source,
    locateLine,
    dialect,
    lineStarts: indexTextPositions(source).lineStarts,
    nodesByAnchor: source.includes('&') ? indexAnchors(root) : new Map(),
    restoresBooleanWords: dialect === 'kustomize' && hasBooleanWords(source),
  }
  return traceValue(value, root, toLineNumber(root.start, document), document)
}

/**
 * Adds locations to a parsed value and to everything in it. `nodeOrAlias` is its node in the syntax tree.
 * @param keyLine the line of the key or dash, for values that have no text of their own
 */
function traceValue(
  parsedValue: Json,
  nodeOrAlias: YamlNode | undefined,
  keyLine: number,
  document: IndexedSource,
): TracedValue {
  const node = nodeOrAlias && resolveAlias(nodeOrAlias, document)
  if (parsedValue === null || typeof parsedValue !== 'object')
    return traceScalar(parsedValue, node, keyLine, document)

  const location = document.locateLine(keyLine)
  const traceChild = (childJson: Json, child: YamlChild | undefined): TracedValue =>
    traceValue(childJson, child?.value, child ? toLineNumber(child.start, document) : keyLine, document)
  if (Array.isArray(parsedValue)) {
    const items = (parsedValue as readonly Json[]).map((item, index) =>
      traceChild(item, node?.children[index]),
    )
    return { kind: 'list', items, location }
  }
  const entries = Object.entries(parsedValue).map(([parsedKey, childJson]) => {
    const child = node && findEntry(node, parsedKey, document)
    // For example, the key `on` was parsed as `true`.
    const needsOriginalSpelling =
      document.restoresBooleanWords && child && isTrueOrFalse(parsedKey) && !isTrueOrFalse(child.keyAsWritten)
    return [needsOriginalSpelling ? child.keyAsWritten : parsedKey, traceChild(childJson, child)] as const
  })
  return createTracedMap(location, entries)
}

function traceScalar(
  parsedValue: TracedScalar['value'],
  node: YamlNode | undefined,
  keyLine: number,
  document: IndexedSource,
): TracedValue {
  const { source, locateLine, lineStarts } = document
  if (!node) return { kind: 'scalar', value: parsedValue, location: locateLine(keyLine) }

  const valueOffset = node.startAfterAnchorAndTag
  const line = node.kind === 'empty' ? keyLine : toLineNumber(valueOffset, document)
  const lineOffset = lineStarts[line - 1] ?? 0
  const startColumn = valueOffset - lineOffset
  const endColumn = node.end - lineOffset
  const scalar: TracedScalar = {
    kind: 'scalar',
    value: document.restoresBooleanWords ? restoreBooleanWord(parsedValue, node, source) : parsedValue,
    location: locateLine(line, startColumn, endColumn),
    ...(node.quote && { isQuoted: true }),
  }
  const isLiteralBlock = node.kind === 'block-scalar' && source[valueOffset] === '|'
  if (!isLiteralBlock) return scalar

  // A literal block may contain YAML that is parsed later, so its lines get locations too.
  const indentation = node.blockScalarColumn
  const locateInBlock: LineLocator = (lineInBlock, startInBlock = 0, endInBlock = Infinity) =>
    locateLine(line + lineInBlock, startInBlock + indentation, endInBlock + indentation)
  return { ...scalar, locateLine: locateInBlock }
}

/** Returns `yes` for a boolean that is written as `yes`. Other values stay as they are. */
function restoreBooleanWord(
  parsedValue: TracedScalar['value'],
  node: YamlNode,
  source: string,
): TracedScalar['value'] {
  if (typeof parsedValue !== 'boolean') return parsedValue
  const spelling = source.slice(node.unquotedStart, node.unquotedEnd)
  return isTrueOrFalse(spelling) ? parsedValue : spelling
}

/** Finds the entry of a key in a map, including one that a merge key (`<<`) adds. The last merge key wins. */
function findEntry(map: YamlNode, key: string, document: IndexedSource): YamlChild | undefined {
  const [directEntry] = findChildrenAlongPath(map, [key])
  if (directEntry) return directEntry
  const mergeEntriesLastFirst = map.children.filter(({ isMerge }) => isMerge).toReversed()
  for (const mergeEntry of mergeEntriesLastFirst) {
    // A merge key takes one map (`<<: *a`) or a list of maps (`<<: [*a, *b]`).
    const mergeValue = resolveAlias(mergeEntry.value, document)
    const mergedMaps =
      mergeValue.kind === 'list'
        ? mergeValue.children.map((item) => resolveAlias(item.value, document))
        : [mergeValue]
    for (const mergedMap of mergedMaps) {
      const entry = findEntry(mergedMap, key, document)
      if (entry) return entry
    }
  }
  return undefined
}

function resolveAlias(node: YamlNode, { nodesByAnchor }: IndexedSource): YamlNode {
  if (node.kind !== 'alias') return node
  return nodesByAnchor.get(node.anchor ?? '') ?? node
}

function toLineNumber(offset: number, { lineStarts }: IndexedSource): number {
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
