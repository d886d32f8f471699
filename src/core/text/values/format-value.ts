import { type JsonObject, type Json, isObject, type JsonArray } from '../json.ts'
import { findSourceLine, type YamlNode } from './nodes.ts'
import type { ValuesDocument, YamlStyle } from './read-document.ts'
import { dumpYaml, dumpYamlFragment } from './write-yaml.ts'

// Formats a value that is inserted into an existing YAML text, in the style of that text. "Block" style uses
// indentation, and "flow" style uses braces and brackets.

/** A value in block style. */
export interface BlockValueLines {
  /** The text after the colon or dash. */
  readonly inlineText: string
  /** These lines are indented relative to the key or dash. */
  readonly linesBelow: readonly string[]
}

/**
 * Where a value is written. `own-lines` means that no key or dash comes before it, as for the root of a file,
 * or for entries that are added to an existing map or list.
 */
type ValuePosition = 'after-key' | 'after-dash' | 'own-lines'

/** The formatting of a flow map or list. */
interface FlowStyle {
  /** Whether all strings and keys have double quotes. */
  readonly isJson: boolean
  /** The line break and the indentation of the collection; null if it is on one line. */
  readonly newlineWithIndent: string | null
  /** The additional indentation per level. */
  readonly indentStep: string
}

/** The content of a list item is indented by the width of `- `. */
const itemIndent = 2
/** The YAML library indents the lines of a block scalar by this many spaces. */
const libraryIndent = 2

/** Matches the characters that YAML parsers reject or fold, beyond those that JSON escapes. */
// oxlint-disable-next-line no-control-regex
const unprintablePattern = /[\u007f-\u009f\u00a0\u2028\u2029\ufeff\ufffe\uffff]/g
/** Matches printable characters on one line, which is what single quotes can contain. */
const singleQuotablePattern = /^[ -~\u00a1-\ud7ff\ue000-\ufefe]*$/
/** Matches a string that could be read as syntax within brackets, such as `a,b`, `-a` or `a:`. */
const flowSyntaxPattern = /[,[\]{}]|^[-?:]|:$/

/**
 * Formats a value in block style. Scalars and empty collections are on one line. A string gets
 * `preferredQuote` (`'`, `"` or none) if possible.
 */
export function formatBlockValue(
  value: Json,
  style: YamlStyle,
  position: ValuePosition,
  preferredQuote = '',
): BlockValueLines {
  if (typeof value === 'string' && position !== 'own-lines' && !style.shouldQuoteMultilineStrings) {
    const blockScalar = formatBlockScalar(value)
    if (blockScalar) {
      const indent = position === 'after-key' ? style.mapIndent : itemIndent
      return { inlineText: blockScalar.inlineText, linesBelow: indentLines(blockScalar.linesBelow, indent) }
    }
  }
  const collectionLines = formatCollectionLines(value, style)
  if (position === 'own-lines') return { inlineText: '', linesBelow: collectionLines }
  const isScalarOrEmptyCollection = collectionLines.length === 0
  if (isScalarOrEmptyCollection) return { inlineText: formatScalar(value, preferredQuote), linesBelow: [] }
  if (position === 'after-dash') {
    // In a list item, a collection starts on the line of the dash: `- name: a`.
    const [firstLine = '', ...otherLines] = collectionLines
    return { inlineText: firstLine, linesBelow: indentLines(otherLines, itemIndent) }
  }
  const collectionIndent = isObject(value) ? style.mapIndent : style.listIndent
  return { inlineText: '', linesBelow: indentLines(collectionLines, collectionIndent) }
}

/** Formats a map or a list in block style. A scalar or an empty collection has no lines. */
function formatCollectionLines(value: Json, style: YamlStyle): readonly string[] {
  if (isObject(value)) return formatMapLines(value, style)
  return Array.isArray(value) ? formatListLines(value, style) : []
}

function formatMapLines(map: JsonObject, style: YamlStyle): readonly string[] {
  return Object.entries(map).flatMap(([key, value]) => {
    const { inlineText, linesBelow } = formatBlockValue(value, style, 'after-key')
    const keyLine = inlineText === '' ? `${formatKey(key)}:` : `${formatKey(key)}: ${inlineText}`
    return [keyLine, ...linesBelow]
  })
}

function formatListLines(list: JsonArray, style: YamlStyle): readonly string[] {
  return list.flatMap((value) => {
    const { inlineText, linesBelow } = formatBlockValue(value, style, 'after-dash')
    return [`- ${inlineText}`, ...linesBelow]
  })
}

/** Formats a key without its colon, with quotes if Helm needs them. */
function formatKey(key: string): string {
  // Let the library write an entry with a dummy value, and cut that off.
  const entry = dumpYaml({ [key]: 0 })
  // The library writes long and unusual keys with `? `.
  return entry.startsWith('? ') ? doubleQuote(key) : entry.slice(0, entry.lastIndexOf(':'))
}

/**
 * Formats a multi-line string with `|`. Returns null if it has one line or would need another header than `|`
 * or `|-`.
 */
function formatBlockScalar(text: string): BlockValueLines | null {
  if (!text.includes('\n')) return null
  const [header = '', ...lines] = dumpYamlFragment(text).split('\n')
  if (header !== '|' && header !== '|-') return null
  return { inlineText: header, linesBelow: lines.map((line) => line.slice(libraryIndent)) }
}

function indentLines(lines: readonly string[], width: number): readonly string[] {
  return lines.map((line) => (line === '' ? '' : ' '.repeat(width) + line))
}

/** Formats a value in flow style: on one line, or with one child per line. */
export function formatFlowValue(value: Json, style: FlowStyle): string {
  const { isJson, newlineWithIndent, indentStep } = style
  if (typeof value === 'string') return isJson ? doubleQuote(value) : formatFlowString(value)
  if (typeof value !== 'object' || value === null) return formatScalar(value)
  const childStyle =
    newlineWithIndent === null ? style : { ...style, newlineWithIndent: newlineWithIndent + indentStep }
  const isMap = isObject(value)
  const children = isMap
    ? Object.entries(value).map(
        ([key, item]) => `${formatFlowValue(key, style)}: ${formatFlowValue(item, childStyle)}`,
      )
    : value.map((item) => formatFlowValue(item, childStyle))
  const [opening, closing] = isMap ? ['{', '}'] : ['[', ']']
  if (children.length === 0 || newlineWithIndent === null) return opening + children.join(', ') + closing
  const childLines = children.map((child) => newlineWithIndent + indentStep + child)
  return opening + childLines.join(',') + newlineWithIndent + closing
}

/** Formats a string without quotes if that is safe within brackets. */
function formatFlowString(text: string): string {
  const scalarText = formatScalar(text)
  const isUnquoted = scalarText === text
  return isUnquoted && flowSyntaxPattern.test(text) ? doubleQuote(text) : scalarText
}

/**
 * Formats a scalar, or an empty map or list, on one line. Without a preferred quote, a string is quoted only
 * if Helm would misread it.
 */
function formatScalar(value: Json, preferredQuote = ''): string {
  if (typeof value !== 'string') return dumpYamlFragment(value)
  if (preferredQuote === '"') return doubleQuote(value)
  if (preferredQuote === "'" && singleQuotablePattern.test(value)) return `'${value.replaceAll("'", "''")}'`
  const text = dumpYamlFragment(value)
  return text.includes('\n') ? doubleQuote(value) : text
}

/** Formats a double-quoted string on one line, valid as YAML and JSON. */
function doubleQuote(text: string): string {
  return JSON.stringify(text).replaceAll(
    unprintablePattern,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

/**
 * Returns the formatting for new flow values in a node: JSON if the file or the node is JSON, and one child
 * per line if it already has that.
 */
export function detectFlowStyle(document: ValuesDocument, node: YamlNode): FlowStyle {
  const { source, root, eol } = document
  const isJson = (root !== null && isJsonMap(source, root)) || isJsonMap(source, node)
  const isMultilineJsonFile = isJson && root !== null && hasChildPerLine(source, root)
  const isMultiline = hasChildPerLine(source, node) || isMultilineJsonFile
  return {
    isJson,
    newlineWithIndent: isMultiline ? eol + getLineIndentation(source, node.start) : null,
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
 * Returns how much further the children of a flow collection are indented than the collection itself. The
 * result is empty if they are on its line.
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
