import type { JsonObject } from '../json.ts'
import { memoizeRecent } from '../keep-last.ts'
import { extractFirstDocument } from './documents.ts'
import { findSourceLine, type YamlNode, type YamlChild } from './nodes.ts'
import { readYamlNodes } from './read-nodes.ts'
import { readValues } from './yaml.ts'

// Parses a values file for editing: its values, its syntax tree, its comments and its formatting.

/** The formatting of a text; indentation in spaces. */
export interface YamlStyle {
  /** Indentation of a map below its key. */
  readonly map: number
  /** Indentation of a list's dashes below its key; 0 if they are in the key's column. */
  readonly list: number
  /**
   * Whether multi-line strings are quoted: a block scalar would include a comment below it that is indented
   * deeper.
   */
  readonly isQuoted?: boolean
}

/** Returns the indentation of the first nested map and list, or 2 spaces if there is none. */
function detectStyle(source: string, root: YamlNode | null): YamlStyle {
  const indents: { map?: number; list?: number } = {}
  const getColumn = (child: YamlChild): number => child.start - findSourceLine(source, child.start).start
  const visit = (node: YamlNode): void => {
    for (const child of node.children) {
      const { kind, isFlow, hasUnsupportedSyntax, children } = child.value
      const [first] = children
      if (
        node.kind === 'map' &&
        !isFlow &&
        !hasUnsupportedSyntax &&
        first &&
        (kind === 'map' || kind === 'list')
      )
        indents[kind] ??= getColumn(first) - getColumn(child)
      if (!isFlow) visit(child.value)
    }
  }
  if (root && !root.isFlow) visit(root)
  const map = Math.max(1, indents.map ?? 2)
  return { map, list: Math.max(0, indents.list ?? map) }
}

/** A comment, from its `#` to the end of the line. */
export interface YamlComment {
  readonly start: number
  readonly end: number
  /** Whether its line contains nothing else. */
  readonly isAlone: boolean
  /** Offset of its line. */
  readonly lineStart: number
}

/**
 * Returns the comments of a YAML text. `scalars`: positions of its scalars, in order, because a `#` inside
 * them is not a comment.
 */
function findComments(
  source: string,
  scalars: readonly (readonly [number, number])[],
): readonly YamlComment[] {
  const comments: YamlComment[] = []
  let from = 0
  // Search the text before each scalar. An empty range at the end covers the text after the last one.
  for (const [start, end] of [...scalars, [source.length, source.length] as const]) {
    let hashOffset = source.indexOf('#', from)
    while (hashOffset >= 0 && hashOffset < start) {
      // A `#` only starts a comment after white space.
      if (hashOffset > 0 && !/\s/.test(source[hashOffset - 1] ?? '')) hashOffset++
      else {
        const line = findSourceLine(source, hashOffset)
        const isAlone = source.slice(line.start, hashOffset).trim() === ''
        comments.push({ start: hashOffset, end: line.end, isAlone, lineStart: line.start })
        hashOffset = line.end
      }
      hashOffset = source.indexOf('#', hashOffset)
    }
    from = Math.max(from, end)
    // The text has no more `#`.
    if (hashOffset < 0) break
  }
  return comments
}

/** A readable values text with everything needed to edit it. Offsets refer to `source`. */
export interface ValuesDocument {
  readonly values: JsonObject
  /** The byte order mark, or empty. */
  readonly bom: string
  /** The first document; ends with a line break unless it is empty. */
  readonly source: string
  /** Whether the original lacks that final line break. */
  readonly isUnended: boolean
  /** The text after the first document. */
  readonly rest: string
  readonly eol: string
  readonly root: YamlNode | null
  readonly comments: readonly YamlComment[]
  readonly style: YamlStyle
  readonly hasAliases: boolean
}

/** Parses a values text; null if it is unreadable. */
export function parseValuesDocument(text: string): ValuesDocument | null {
  const result = readValues(text)
  if (!result.ok) return null
  const bom = text.startsWith('\ufeff') ? '\ufeff' : ''
  const firstText = extractFirstDocument(text.slice(bom.length))
  const eol = /\r\n|\r|\n/.exec(firstText)?.[0] ?? '\n'
  const isUnended = firstText !== '' && !/[\r\n]$/.test(firstText)
  const source = isUnended ? firstText + eol : firstText
  const { roots, scalars } = readYamlNodes(source)
  const [root = null] = roots
  return {
    values: result.values,
    bom,
    source,
    isUnended,
    rest: text.slice(bom.length + firstText.length),
    eol,
    root,
    comments: findComments(source, scalars),
    style: detectStyle(source, root),
    hasAliases: root !== null && hasAlias(root),
  }
}

function hasAlias(node: YamlNode): boolean {
  return node.kind === 'alias' || node.children.some((child) => hasAlias(child.value))
}

/**
 * Parses with a cache of three texts, because each edit reads the user's text, that text with updated
 * comments, and the result.
 */
export const parseValuesDocumentCached = memoizeRecent(parseValuesDocument, 3)
