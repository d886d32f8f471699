import type { JsonObject } from '../json.ts'
import { keepLast } from '../keep-last.ts'
import { firstDocument } from './documents.ts'
import { lineAt, type YamlNode, type Child } from './nodes.ts'
import { readNodes } from './read-nodes.ts'
import { readValues } from './yaml.ts'

/** The formatting of a text; indentation in spaces. */
export interface Style {
  /** Indentation of a map below its key. */
  readonly map: number
  /** Indentation of a list's dashes below its key; 0 if they are in the key's column. */
  readonly list: number
  /** Whether multi-line strings are quoted: a block scalar would include a comment below it that is indented deeper. */
  readonly isQuoted?: boolean
}

/** The indentation of the first nested map and list; 2 spaces if there is none. */
function detectStyle(source: string, root: YamlNode | null): Style {
  const found: { map?: number; list?: number } = {}
  const column = (child: Child): number => child.start - lineAt(source, child.start).start
  const visit = (node: YamlNode): void => {
    for (const child of node.children) {
      const { kind, isFlow, isOpaque, children } = child.value
      const [first] = children
      if (node.kind === 'map' && !isFlow && !isOpaque && first && (kind === 'map' || kind === 'list'))
        found[kind] ??= column(first) - column(child)
      if (!isFlow) visit(child.value)
    }
  }
  if (root && !root.isFlow) visit(root)
  const map = Math.max(1, found.map ?? 2)
  return { map, list: Math.max(0, found.list ?? map) }
}

/** A comment, from its `#` to the end of the line. */
export interface Comment {
  readonly start: number
  readonly end: number
  /** Whether its line contains nothing else. */
  readonly isAlone: boolean
  /** Offset of its line. */
  readonly lineStart: number
}

/** The comments of a YAML text. `scalars`: positions of its scalars, in order, because a `#` inside them is not a comment. */
function findComments(source: string, scalars: readonly (readonly [number, number])[]): readonly Comment[] {
  const comments: Comment[] = []
  let from = 0
  for (const [start, end] of [...scalars, [source.length, source.length] as const]) {
    let at = source.indexOf('#', from)
    while (at >= 0 && at < start) {
      if (at > 0 && !/\s/.test(source[at - 1] ?? '')) at++
      else {
        const line = lineAt(source, at)
        const isAlone = source.slice(line.start, at).trim() === ''
        comments.push({ start: at, end: line.end, isAlone, lineStart: line.start })
        at = line.end
      }
      at = source.indexOf('#', at)
    }
    from = Math.max(from, end)
    // The text has no more `#`.
    if (at < 0) break
  }
  return comments
}

/** A readable values text with everything needed to edit it. Offsets refer to `source`. */
export interface Document {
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
  readonly comments: readonly Comment[]
  readonly style: Style
  readonly hasAliases: boolean
}

/** Parses a values text; null if it is unreadable. */
export function parseDocument(text: string): Document | null {
  const read = readValues(text)
  if (!read.ok) return null
  const bom = text.startsWith('\ufeff') ? '\ufeff' : ''
  const given = firstDocument(text.slice(bom.length))
  const eol = /\r\n|\r|\n/.exec(given)?.[0] ?? '\n'
  const isUnended = given !== '' && !/[\r\n]$/.test(given)
  const source = isUnended ? given + eol : given
  const { roots, scalars } = readNodes(source)
  const [root = null] = roots
  return {
    values: read.values,
    bom,
    source,
    isUnended,
    rest: text.slice(bom.length + given.length),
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

/** `parseDocument` with a cache of three texts: each edit reads the user's text, that text with updated comments, and the result. */
export const rememberedDocument = keepLast(parseDocument, 3)
