import type { Path } from '../json.ts'
import { type Child, entriesTo, lineAt, type YamlNode } from './nodes.ts'
import { type Document, rememberedDocument } from './read-document.ts'
import { type WrittenKey, keysIn } from './keys-in.ts'
import { equals } from './tree.ts'
import { commentWidth, unwrapComments, wrapComment } from './wrap-comment.ts'
import { applySplices, type Splice } from './write-document.ts'

/** A comment in place of a key whose value is still missing: `# host: TO FILL IN, the address of the API`. */
export interface TodoComment {
  readonly path: Path
  /** What the value is: `the address of the API`. */
  readonly words: string
  /** The key that can replace the comment on the same line; null if its parent maps are missing, too. */
  readonly key: string | null
  /** Start and end of the comment in the first document. */
  readonly start: number
  readonly end: number
}

const sign = 'TO FILL IN'
const pattern = /^# ?([\w-]+(?:\.[\w-]+)*): TO FILL IN(?:, *(.*?))?\s*$/

/** The continuation lines of a wrapped to-do comment, below `TO FILL IN,`. Unlike commented-out YAML, they have no colon. */
const wrappedWords = /^(?:\r?\n *# {3}\w[^:\r\n]*(?![^\r\n]))+/

/** The comment lines for a missing value. `key`: its key, or several with dots if their maps are missing, too. */
function todoCommentFor(key: string, words: string, column: number): readonly string[] {
  const head = `# ${key}: ${sign}`
  if (words === '') return [head]
  const line = `${head}, ${words}`
  return column + line.length <= commentWidth || !/^\w[\w ,]*$/.test(words)
    ? [line]
    : [`${head},`, ...wrapComment(words, column, '#   ')]
}

/** Whether a value is empty or in block style, so that an indented key on a later line can be its child. */
const isBlock = ({ kind, isFlow }: YamlNode): boolean =>
  kind === 'empty' || (!isFlow && (kind === 'map' || kind === 'list'))

/** The to-do comments of a document, each with the path of its missing key. */
export function todoCommentsOf({ source, root, comments }: Document): readonly TodoComment[] {
  const found = comments.flatMap(({ isAlone, start, end, lineStart }) => {
    const [, keys, words = ''] = (isAlone && pattern.exec(source.slice(start, end))) || []
    if (keys === undefined) return []
    const [below = ''] = (source.endsWith(`${sign},`, end) && wrappedWords.exec(source.slice(end))) || []
    const all = words || unwrapComments(below).trim()
    return [{ keys: keys.split('.'), words: all, start, end: end + below.length, column: start - lineStart }]
  })
  if (found.length === 0) return []
  const places = keysIn(root)
  /** The stack of keys that enclose the current position, with their columns. */
  const open: (WrittenKey & { readonly column: number })[] = []
  let next = places.next()
  return found.map(({ keys, column, ...todo }) => {
    for (; next.done !== true && next.value.at < todo.start; next = places.next()) {
      const place = next.value
      const placeColumn = place.at - (source.lastIndexOf('\n', place.at - 1) + 1)
      while ((open.at(-1)?.column ?? -1) >= placeColumn) open.pop()
      open.push({ ...place, column: placeColumn })
    }
    const parent = open.findLast((place) => place.column < column && isBlock(place.value))
    const [key = null, ...others] = keys
    return { ...todo, key: others.length > 0 ? null : key, path: [...(parent?.path ?? []), ...keys] }
  })
}

/** The to-do comments of a values text; none if it is unreadable. */
export function todoCommentsIn(text: string): readonly TodoComment[] {
  const document = text.includes(sign) ? rememberedDocument(text) : null
  return document ? todoCommentsOf(document) : []
}

/** Replaces parts of the first document of a text. */
export function splice({ bom, source, eol, isUnended, rest }: Document, splices: readonly Splice[]): string {
  const edited = applySplices(source, splices) ?? source
  return bom + (isUnended && edited.endsWith(eol) ? edited.slice(0, -eol.length) : edited) + rest
}

/** The splice that deletes the whole lines of a comment which has no YAML beside it. */
export const lineOf = ({ source }: Document, { start, end }: Pick<Splice, 'start' | 'end'>): Splice => ({
  start: lineAt(source, start).start,
  end: lineAt(source, end - 1).next,
  text: '',
})

/**
 * Adds a to-do comment for a missing key, in its map or else in the nearest parent map in block style. Returns the same text if that
 * is not possible, as in JSON.
 */
export function addTodoComment(text: string, path: Path, words: string): string {
  const document = rememberedDocument(text)
  if (!document || document.root?.isFlow === true) return text
  const { root, eol } = document
  const parents = root ? [root, ...entriesTo(root, path).map(({ value }) => value)] : []
  // The value may be a map that lacks only a part, such as a node selector without the name of the pool.
  const depth = parents
    .slice(0, path.length)
    .findLastIndex(({ isFlow, isOpaque, children }) => children.length > 0 && !isFlow && !isOpaque)
  const place = placeIn(document, parents[depth], path[depth] ?? '')
  const comment = todoCommentFor(path.slice(Math.max(0, depth)).join('.'), words, place.column)
  const lines = comment.map((line) => ' '.repeat(place.column) + line + eol).join('')
  const marked = splice(document, [{ start: place.at, end: place.at, text: lines }])
  return equals(rememberedDocument(marked)?.values, document.values) ? marked : text
}

/** Where to insert the to-do comment for `key` in a map: above that key if it exists, else below `enabled`, else above the first entry. */
function placeIn(
  { source }: Document,
  map: YamlNode | undefined,
  key: string,
): { at: number; column: number } {
  const [first] = map?.children ?? []
  if (!map || !first) return { at: source.length, column: 0 }
  const own = map.children.find((child, index) => (child.keyNode ? child.key : String(index)) === key)
  const enabled = map.children.find((child) => child.key === 'enabled')
  const line = (child: Child) => lineAt(source, child.start)
  const column = first.start - line(first).start
  const isFirst = (child: Child): boolean => source.slice(line(child).start, child.start).trim() === ''
  const above = own ?? (enabled ? undefined : first)
  if (above && isFirst(above)) return { at: startOfEntry(source, line(above).start, column), column }
  return { at: lineAt(source, (above ?? enabled ?? first).value.end).next, column }
}

/** Moves the offset `at` up past the comment lines that explain a nested key, so that a to-do comment does not separate them from the key. */
function startOfEntry(source: string, at: number, column: number): number {
  if (column === 0 || at === 0) return at
  const { start, end } = lineAt(source, at - (source.startsWith('\r\n', at - 2) ? 2 : 1))
  const line = source.slice(start, end)
  const explains =
    line.startsWith(`${' '.repeat(column)}#`) && !line.includes(sign) && !wrappedWords.test(`\n${line}`)
  return explains ? startOfEntry(source, start, column) : at
}

const lacks = (todos: readonly TodoComment[], { path }: TodoComment): boolean =>
  !todos.some((todo) => equals([...todo.path], [...path]))

/**
 * Updates the to-do comments in the user's `text` when its starting point changes from the text `before` to `after`: adds the new ones, and
 * removes those that no longer apply.
 */
export function moveTodoComments(text: string, before: string, after: string): string {
  const old = todoCommentsIn(before)
  const next = todoCommentsIn(after)
  const gone = old.filter((todo) => lacks(next, todo))
  const document = gone.length > 0 ? rememberedDocument(text) : null
  const left = document
    ? splice(
        document,
        todoCommentsOf(document).flatMap((todo) => (lacks(gone, todo) ? [] : [lineOf(document, todo)])),
      )
    : text
  return next
    .filter((todo) => lacks(old, todo))
    .reduce((marked, { path, words }) => addTodoComment(marked, path, words), left)
}
