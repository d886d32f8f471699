import { escapeAsUnicode } from '../../basics.ts'
import { type JsonObject, type Json, isObject, type JsonArray } from '../../json.ts'
import { findSourceLine, type YamlNode } from '../syntax/nodes.ts'
import type { ValuesDocument, YamlStyle } from '../read-document.ts'
import { dumpYaml, dumpYamlFragment } from '../write-yaml.ts'

// Formats a value that is inserted into an existing YAML text, in the style of that text. "Block" style uses
// indentation, and "flow" style uses braces and brackets. A "collection" is a map or a list. A "leaf" is a
// scalar or an empty collection.

/** A value in block style. */
export interface BlockValueLines {
  /** The text after the colon or dash. */
  readonly inlineText: string
  /** These lines are indented relative to the key or dash. */
  readonly linesBelow: readonly string[]
}

/**
 * Formats a value in block style, for one of three positions:
 * - `after-key`: the value follows `key:`.
 * - `after-dash`: the value follows the dash of a list item.
 * - `own-lines`: no key or dash comes first, as for the root of a file, or for entries that are added to an
 *   existing map or list. The value must be a map or list here, and an empty one gives no lines.
 *
 * A string on one line gets `preferredQuote` (`'` or `"`) if possible. The default, '', means no preference.
 */
export function formatBlockValue(
  value: Json,
  style: YamlStyle,
  position: 'after-key' | 'after-dash' | 'own-lines',
  preferredQuote = '',
): BlockValueLines {
  if (position === 'own-lines') return { inlineText: '', linesBelow: formatCollectionLines(value, style) }
  if (position === 'after-key') return formatAfterKey(value, style, preferredQuote)
  return formatAfterDash(value, style, preferredQuote)
}

function formatAfterKey(value: Json, style: YamlStyle, preferredQuote = ''): BlockValueLines {
  const collectionLines = formatCollectionLines(value, style)
  if (collectionLines.length === 0) return formatLeaf(value, style, style.mapIndent, preferredQuote)
  const collectionIndent = isObject(value) ? style.mapIndent : style.listIndent
  return { inlineText: '', linesBelow: indentLines(collectionLines, collectionIndent) }
}

/** The content of a list item is indented by the width of `- `. */
const itemIndent = 2

function formatAfterDash(value: Json, style: YamlStyle, preferredQuote = ''): BlockValueLines {
  const collectionLines = formatCollectionLines(value, style)
  if (collectionLines.length === 0) return formatLeaf(value, style, itemIndent, preferredQuote)
  // In a list item, a collection starts on the line of the dash: `- name: a`.
  const [firstLine = '', ...otherLines] = collectionLines
  return { inlineText: firstLine, linesBelow: indentLines(otherLines, itemIndent) }
}

/** Formats a collection in block style. A leaf gives no lines. */
function formatCollectionLines(value: Json, style: YamlStyle): readonly string[] {
  if (isObject(value)) return formatMapLines(value, style)
  return Array.isArray(value) ? formatListLines(value, style) : []
}

function formatMapLines(map: JsonObject, style: YamlStyle): readonly string[] {
  return Object.entries(map).flatMap(([key, value]) => {
    const { inlineText, linesBelow } = formatAfterKey(value, style)
    const keyLine = inlineText === '' ? `${formatKey(key)}:` : `${formatKey(key)}: ${inlineText}`
    return [keyLine, ...linesBelow]
  })
}

function formatListLines(list: JsonArray, style: YamlStyle): readonly string[] {
  return list.flatMap((value) => {
    const { inlineText, linesBelow } = formatAfterDash(value, style)
    return [`- ${inlineText}`, ...linesBelow]
  })
}

/** Formats a key without its colon, with quotes if Helm needs them. */
export function formatKey(key: string, preferredQuote = ''): string {
  if (preferredQuote !== '') return formatInlineLeaf(key, preferredQuote)
  // Let the library write an entry with a dummy value, and cut that off.
  const entry = dumpYaml({ [key]: 0 })
  // The library writes long and unusual keys with `? `.
  return entry.startsWith('? ') ? doubleQuote(key) : entry.slice(0, entry.lastIndexOf(':'))
}

/** Formats a leaf in block style. `indent` applies to the lines of a multi-line string. */
function formatLeaf(value: Json, style: YamlStyle, indent: number, preferredQuote: string): BlockValueLines {
  const mayUseBlockScalar = typeof value === 'string' && !style.shouldQuoteMultilineStrings
  const blockScalar = mayUseBlockScalar ? formatBlockScalar(value, indent) : null
  return blockScalar ?? { inlineText: formatInlineLeaf(value, preferredQuote), linesBelow: [] }
}

/** The YAML library indents the lines of a block scalar by this many spaces. */
const libraryIndent = 2

/**
 * Formats a multi-line string as a "block scalar", whose lines follow the header `|` or `|-`. Returns null if
 * the string has one line, or would need another header.
 */
function formatBlockScalar(text: string, indent: number): BlockValueLines | null {
  if (!text.includes('\n')) return null
  const [header = '', ...libraryLines] = dumpYamlFragment(text).split('\n')
  if (header !== '|' && header !== '|-') return null
  const unindentedLines = libraryLines.map((line) => line.slice(libraryIndent))
  return { inlineText: header, linesBelow: indentLines(unindentedLines, indent) }
}

function indentLines(lines: readonly string[], width: number): readonly string[] {
  return lines.map((line) => (line === '' ? '' : ' '.repeat(width) + line))
}

/** Matches printable characters on one line, which is what single quotes can contain. */
const singleQuotablePattern = /^[ -~\u00a1-\ud7ff\ue000-\ufefe]*$/

/**
 * Formats a leaf on one line. Without a preferred quote, a string is quoted only if Helm would misread it.
 */
function formatInlineLeaf(value: Json, preferredQuote = ''): string {
  if (typeof value !== 'string') return dumpYamlFragment(value)
  if (preferredQuote === '"') return doubleQuote(value)
  if (preferredQuote === "'" && singleQuotablePattern.test(value)) return `'${value.replaceAll("'", "''")}'`
  const text = dumpYamlFragment(value)
  return text.includes('\n') ? doubleQuote(value) : text
}

/** Matches the characters that YAML parsers reject or fold, beyond those that JSON escapes. */
// oxlint-disable-next-line no-control-regex
const unprintablePattern = /[\u007f-\u009f\u00a0\u2028\u2029\ufeff\ufffe\uffff]/g

/** Formats a double-quoted string on one line, valid as YAML and JSON. */
function doubleQuote(text: string): string {
  return JSON.stringify(text).replaceAll(unprintablePattern, escapeAsUnicode)
}

/** The formatting of a collection in flow style. */
interface FlowStyle {
  /** Whether all strings and keys have double quotes. */
  readonly isJson: boolean
  /**
   * If each child has its own line, the line break and the indentation in front of the closing bracket. Null
   * if the whole collection is on one line.
   */
  readonly newlineWithIndent: string | null
  /** The additional indentation per level. */
  readonly indentStep: string
}

/** Formats a value in flow style: on one line, or with one child per line. */
export function formatFlowValue(value: Json, style: FlowStyle): string {
  if (typeof value === 'string') return formatFlowString(value, style)
  if (typeof value !== 'object' || value === null) return formatInlineLeaf(value)
  const [opening, closing] = isObject(value) ? ['{', '}'] : ['[', ']']
  const isOnOneLine = style.newlineWithIndent === null
  if (isOnOneLine) return opening + formatFlowChildren(value, style).join(', ') + closing

  const newlineBeforeChild = style.newlineWithIndent + style.indentStep
  const children = formatFlowChildren(value, { ...style, newlineWithIndent: newlineBeforeChild })
  if (children.length === 0) return opening + closing
  const childLines = children.map((child) => newlineBeforeChild + child)
  return opening + childLines.join(',') + style.newlineWithIndent + closing
}

/** Formats each item of a list, or each entry of a map. */
function formatFlowChildren(collection: JsonObject | JsonArray, style: FlowStyle): readonly string[] {
  if (!isObject(collection)) return collection.map((item) => formatFlowValue(item, style))
  return Object.entries(collection).map(
    ([key, value]) => `${formatFlowString(key, style)}: ${formatFlowValue(value, style)}`,
  )
}

/** Matches a string that could be read as syntax within brackets, such as `a,b`, `-a` or `a:`. */
const flowSyntaxPattern = /[,[\]{}]|^[-?:]|:$/

/**
 * Formats a string in flow style. Outside JSON, the string gets no quotes if that is safe within brackets.
 */
function formatFlowString(text: string, { isJson }: FlowStyle): string {
  if (isJson) return doubleQuote(text)
  const formattedText = formatInlineLeaf(text)
  const isUnquoted = formattedText === text
  return isUnquoted && flowSyntaxPattern.test(text) ? doubleQuote(text) : formattedText
}

/**
 * Returns the flow style for values that are written into a node, so that they look like the text around
 * them.
 */
export function detectFlowStyle(document: ValuesDocument, node: YamlNode): FlowStyle {
  const { source, root, eol: lineBreak } = document
  const isJson = (root !== null && isJsonMap(source, root)) || isJsonMap(source, node)
  const isMultilineJsonFile = isJson && root !== null && hasChildPerLine(source, root)
  const isMultiline = hasChildPerLine(source, node) || isMultilineJsonFile
  return {
    isJson,
    newlineWithIndent: isMultiline ? lineBreak + getLineIndentation(source, node.start) : null,
    indentStep: chooseIndentStep(document, node),
  }
}

/**
 * Takes the indentation per level from the node, or else from the root, or else from the file's block maps.
 */
function chooseIndentStep({ source, root, style }: ValuesDocument, node: YamlNode): string {
  for (const collection of root ? [node, root] : [node]) {
    const indentStep = detectIndentStep(source, collection)
    if (indentStep !== '') return indentStep
  }
  return ' '.repeat(style.mapIndent)
}

/**
 * Returns how much further the children of a flow collection are indented than the collection itself. Returns
 * '' if the children do not have their own lines.
 */
function detectIndentStep(source: string, node: YamlNode): string {
  const [firstChild] = node.children
  if (!firstChild || !hasChildPerLine(source, node)) return ''
  const parentIndentation = getLineIndentation(source, node.start)
  const childIndentation = getLineIndentation(source, firstChild.start)
  return childIndentation.slice(parentIndentation.length)
}

/** Returns the white space at the start of the line that contains an offset. */
function getLineIndentation(source: string, offset: number): string {
  const textBefore = source.slice(findSourceLine(source, offset).start, offset)
  return /^[ \t]*/.exec(textBefore)?.[0] ?? ''
}

/** Checks for a map in braces whose first key has double quotes. */
function isJsonMap(source: string, node: YamlNode): boolean {
  const [firstChild] = node.children
  return node.isFlow && node.kind === 'map' && firstChild !== undefined && source[firstChild.start] === '"'
}

/** Checks for a flow collection whose first child is below the opening bracket. */
function hasChildPerLine(source: string, node: YamlNode): boolean {
  const [firstChild] = node.children
  return node.isFlow && firstChild !== undefined && firstChild.start > findSourceLine(source, node.start).end
}
