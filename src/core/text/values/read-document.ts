import type { JsonObject } from '../json.ts'
import { memoizeRecent } from '../memoize-recent.ts'
import { extractFirstDocument } from './documents.ts'
import { findSourceLine, type YamlNode, type YamlChild } from './syntax/nodes.ts'
import { parseYamlSyntaxTree, type ScalarRange } from './syntax/read-nodes.ts'
import { readValues } from './yaml.ts'

// Parses a values file for editing: its values, its syntax tree, its comments and its formatting.

/** A readable values text with everything needed to edit it. Offsets refer to `source`. */
export interface ValuesDocument {
  /** The merged values of all YAML documents in the text. */
  readonly values: JsonObject
  /** The byte order mark, or an empty string. */
  readonly bom: string
  /** The text of the first document. It ends with a line break unless it is empty. */
  readonly source: string
  /** Whether the original lacks that final line break. */
  readonly lacksFinalNewline: boolean
  readonly textAfterFirstDocument: string
  /** The line break that the text uses. */
  readonly eol: string
  /** The syntax tree of the first document; null if it has no content. */
  readonly root: YamlNode | null
  readonly comments: readonly YamlComment[]
  readonly style: YamlStyle
  readonly hasAliases: boolean
}

/** A comment, from its `#` to the end of the line. */
export interface YamlComment {
  readonly start: number
  readonly end: number
  readonly isOnOwnLine: boolean
  /** The offset at which its line starts. */
  readonly lineStart: number
}

/** How new values are formatted in a text. */
export interface YamlStyle {
  /** The spaces by which a map is indented below its key. */
  readonly mapIndent: number
  /**
   * The spaces by which the dashes of a list are indented below its key; 0 if they are in the key's column.
   */
  readonly listIndent: number
  /**
   * Whether a string of several lines is written in quotes instead of as a `|` block. Parsing never sets
   * this. An edit sets it if a `|` block would swallow a deeply indented comment below the block.
   */
  readonly shouldQuoteMultilineStrings?: boolean
}

const byteOrderMark = '\ufeff'
const defaultIndent = 2
const lineBreakPattern = /\r\n|\r|\n/
const finalLineBreakPattern = /[\r\n]$/

/**
 * Parses like `parseValuesDocument`, but caches the results. One edit parses up to three versions of the
 * text, so the cache holds three.
 */
export const parseValuesDocumentCached = memoizeRecent(parseValuesDocument, /* cacheSize */ 3)

/** Parses a values text. Returns null if it is unreadable. */
export function parseValuesDocument(text: string): ValuesDocument | null {
  const parsed = readValues(text)
  if (!parsed.ok) return null
  const bom = text.startsWith(byteOrderMark) ? byteOrderMark : ''
  const firstDocumentText = extractFirstDocument(text.slice(bom.length))
  const eol = lineBreakPattern.exec(firstDocumentText)?.[0] ?? '\n'
  const needsFinalNewline = firstDocumentText !== '' && !finalLineBreakPattern.test(firstDocumentText)
  const source = needsFinalNewline ? firstDocumentText + eol : firstDocumentText
  const { roots, scalars } = parseYamlSyntaxTree(source)
  const root = roots[0] ?? null
  return {
    values: parsed.values,
    bom,
    source,
    lacksFinalNewline: needsFinalNewline,
    textAfterFirstDocument: text.slice(bom.length + firstDocumentText.length),
    eol,
    root,
    comments: findComments(source, scalars),
    style: detectStyle(source, root),
    hasAliases: root !== null && hasAlias(root),
  }
}

/**
 * Returns the comments of a YAML text. It searches only between the scalars, because a `#` inside a scalar is
 * not a comment.
 */
function findComments(source: string, scalars: readonly ScalarRange[]): readonly YamlComment[] {
  const comments: YamlComment[] = []
  const addCommentsInRange = (start: number, end: number): void => {
    let hashOffset = source.indexOf('#', start)
    while (hashOffset >= 0 && hashOffset < end) {
      const comment = readComment(source, hashOffset)
      if (comment) comments.push(comment)
      hashOffset = source.indexOf('#', comment ? comment.end : hashOffset + 1)
    }
  }
  // After the last `#`, the remaining scalars can be skipped. This only saves time.
  const lastHashOffset = source.lastIndexOf('#')
  let searchStart = 0
  for (const [scalarStart, scalarEnd] of scalars) {
    if (searchStart > lastHashOffset) break
    addCommentsInRange(searchStart, scalarStart)
    searchStart = Math.max(searchStart, scalarEnd)
  }
  addCommentsInRange(searchStart, source.length)
  return comments
}

/**
 * Reads the comment at a `#`. Returns null if the `#` is attached to other text, because it then starts no
 * comment.
 */
function readComment(source: string, hashOffset: number): YamlComment | null {
  if (/\S/.test(source.charAt(hashOffset - 1))) return null
  const line = findSourceLine(source, hashOffset)
  const textBefore = source.slice(line.start, hashOffset)
  return { start: hashOffset, end: line.end, isOnOwnLine: textBefore.trim() === '', lineStart: line.start }
}

/**
 * Measures the indentation of the first nested map and the first nested list. If the text has no nested map,
 * maps get 2 spaces. If it has no nested list, lists get the same indentation as maps.
 */
function detectStyle(source: string, root: YamlNode | null): YamlStyle {
  const firstIndentsByKind: { map?: number; list?: number } = {}
  const getColumn = (child: YamlChild): number => child.start - findSourceLine(source, child.start).start
  const measureEntry = (entry: YamlChild): void => {
    const { kind, hasUnsupportedSyntax, children } = entry.value
    const [firstChild] = children
    const isCollection = kind === 'map' || kind === 'list'
    if (!isCollection || hasUnsupportedSyntax || !firstChild) return
    firstIndentsByKind[kind] ??= getColumn(firstChild) - getColumn(entry)
  }
  const visit = (node: YamlNode): void => {
    for (const child of node.children) {
      // Values in braces or brackets say nothing about indentation.
      if (child.value.isFlow) continue
      if (node.kind === 'map') measureEntry(child)
      visit(child.value)
    }
  }
  if (root && !root.isFlow) visit(root)
  const spacesForMaps = Math.max(1, firstIndentsByKind.map ?? defaultIndent)
  const spacesForLists = Math.max(0, firstIndentsByKind.list ?? spacesForMaps)
  return { mapIndent: spacesForMaps, listIndent: spacesForLists }
}

function hasAlias(node: YamlNode): boolean {
  return node.kind === 'alias' || node.children.some((child) => hasAlias(child.value))
}
