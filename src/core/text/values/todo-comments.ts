import type { Path } from '../json.ts'
import { type YamlChild, findChildrenAlongPath, findSourceLine, type YamlNode } from './nodes.ts'
import { type ValuesDocument, parseValuesDocumentCached } from './read-document.ts'
import { type WrittenKey, walkYamlKeys } from './keys-in.ts'
import { isSameJson } from './tree.ts'
import { commentWidth, unwrapComments, wrapComment } from './wrap-comment.ts'
import { applyTextReplacements, type TextReplacement } from './edit-children.ts'

// A to-do comment marks a setting that the user still has to fill in. This file finds, adds and removes such
// comments in a values text. A splice is the replacement of a range of text.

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

const todoMarker = 'TO FILL IN'
/** Captures the dotted keys and the description of a to-do comment. */
const todoPattern = /^# ?([\w-]+(?:\.[\w-]+)*): TO FILL IN(?:, *(.*?))?\s*$/

/**
 * The continuation lines of a wrapped to-do comment, below `TO FILL IN,`. Unlike commented-out YAML, they
 * have no colon.
 */
const wrappedWords = /^(?:\r?\n *# {3}\w[^:\r\n]*(?![^\r\n]))+/

/**
 * Formats the comment lines for a missing value. `key` is its key, or several keys with dots if their maps
 * are missing too.
 */
function formatTodoComment(key: string, words: string, column: number): readonly string[] {
  const head = `# ${key}: ${todoMarker}`
  if (words === '') return [head]
  const line = `${head}, ${words}`
  return column + line.length <= commentWidth || !/^\w[\w ,]*$/.test(words)
    ? [line]
    : [`${head},`, ...wrapComment(words, column, '#   ')]
}

/**
 * Checks whether a value is empty or in block style, so that an indented key on a later line can be its
 * child.
 */
const isBlock = ({ kind, isFlow }: YamlNode): boolean =>
  kind === 'empty' || (!isFlow && (kind === 'map' || kind === 'list'))

/** Returns the to-do comments of a document, each with the path of its missing key. */
export function findDocumentTodos({ source, root, comments }: ValuesDocument): readonly TodoComment[] {
  // 1. Parse the comments that are on lines of their own.
  const todos = comments.flatMap(({ isAlone, start, end, lineStart }) => {
    const [, keys, words = ''] = (isAlone ? todoPattern.exec(source.slice(start, end)) : null) ?? []
    if (keys === undefined) return []
    const isWrapped = source.endsWith(`${todoMarker},`, end)
    const [continuation = ''] = (isWrapped ? wrappedWords.exec(source.slice(end)) : null) ?? []
    const description = words || unwrapComments(continuation).trim()
    return [
      {
        keys: keys.split('.'),
        words: description,
        start,
        end: end + continuation.length,
        column: start - lineStart,
      },
    ]
  })
  if (todos.length === 0) return []
  // 2. Find the map that each comment is in, by its indentation. `at` is the offset of a key.
  const writtenKeys = walkYamlKeys(root)
  /** The stack of keys that enclose the current position, with their columns. */
  const enclosingKeys: (WrittenKey & { readonly column: number })[] = []
  let next = writtenKeys.next()
  return todos.map(({ keys, column, ...todo }) => {
    for (; next.done !== true && next.value.at < todo.start; next = writtenKeys.next()) {
      const place = next.value
      const placeColumn = place.at - (source.lastIndexOf('\n', place.at - 1) + 1)
      while ((enclosingKeys.at(-1)?.column ?? -1) >= placeColumn) enclosingKeys.pop()
      enclosingKeys.push({ ...place, column: placeColumn })
    }
    const parent = enclosingKeys.findLast((place) => place.column < column && isBlock(place.value))
    const [key = null, ...others] = keys
    return { ...todo, key: others.length > 0 ? null : key, path: [...(parent?.path ?? []), ...keys] }
  })
}

/** Returns the to-do comments of a values text. The result is empty if it is unreadable. */
export function findTodoComments(text: string): readonly TodoComment[] {
  const document = text.includes(todoMarker) ? parseValuesDocumentCached(text) : null
  return document ? findDocumentTodos(document) : []
}

/** Replaces parts of the first document of a text. */
export function spliceDocument(
  { bom, source, eol, isUnended, rest }: ValuesDocument,
  splices: readonly TextReplacement[],
): string {
  const edited = applyTextReplacements(source, splices) ?? source
  return bom + (isUnended && edited.endsWith(eol) ? edited.slice(0, -eol.length) : edited) + rest
}

/** Returns the splice that deletes the whole lines of a comment, which must have no YAML beside it. */
export const createLineRemoval = (
  { source }: ValuesDocument,
  { start, end }: Pick<TextReplacement, 'start' | 'end'>,
): TextReplacement => ({
  start: findSourceLine(source, start).start,
  end: findSourceLine(source, end - 1).nextLineStart,
  text: '',
})

/**
 * Adds a to-do comment for a missing key, in its map or else in the nearest parent map in block style.
 * Returns the same text if that is not possible, as in JSON.
 */
export function addTodoComment(text: string, path: Path, words: string): string {
  const document = parseValuesDocumentCached(text)
  if (!document || document.root?.isFlow === true) return text
  const { root, eol } = document
  const parents = root ? [root, ...findChildrenAlongPath(root, path).map(({ value }) => value)] : []
  // The value may be a map that lacks only a part, such as a node selector without the name of the pool.
  const depth = parents
    .slice(0, path.length)
    .findLastIndex(
      ({ isFlow, hasUnsupportedSyntax, children }) => children.length > 0 && !isFlow && !hasUnsupportedSyntax,
    )
  const place = findInsertionPoint(document, parents[depth], path[depth] ?? '')
  const comment = formatTodoComment(path.slice(Math.max(0, depth)).join('.'), words, place.column)
  const lines = comment.map((line) => ' '.repeat(place.column) + line + eol).join('')
  const marked = spliceDocument(document, [{ start: place.offset, end: place.offset, text: lines }])
  return isSameJson(parseValuesDocumentCached(marked)?.values, document.values) ? marked : text
}

/**
 * Returns where to insert the to-do comment for `key` in a map: above that key if it exists, else below
 * `enabled`, else above the first entry.
 */
function findInsertionPoint(
  { source }: ValuesDocument,
  map: YamlNode | undefined,
  key: string,
): { offset: number; column: number } {
  const [first] = map?.children ?? []
  if (!map || !first) return { offset: source.length, column: 0 }
  const existingChild = map.children.find(
    (child, index) => (child.keyNode ? child.key : String(index)) === key,
  )
  const enabled = map.children.find((child) => child.key === 'enabled')
  const getLine = (child: YamlChild) => findSourceLine(source, child.start)
  const column = first.start - getLine(first).start
  const startsLine = (child: YamlChild): boolean =>
    source.slice(getLine(child).start, child.start).trim() === ''
  const insertBefore = existingChild ?? (enabled ? undefined : first)
  if (insertBefore && startsLine(insertBefore))
    return { offset: skipCommentsAbove(source, getLine(insertBefore).start, column), column }
  return {
    offset: findSourceLine(source, (insertBefore ?? enabled ?? first).value.end).nextLineStart,
    column,
  }
}

/**
 * Moves an offset up past the comment lines that explain a nested key, so that a to-do comment does not
 * separate them from the key.
 */
function skipCommentsAbove(source: string, offset: number, column: number): number {
  if (column === 0 || offset === 0) return offset
  const { start, end } = findSourceLine(source, offset - (source.startsWith('\r\n', offset - 2) ? 2 : 1))
  const line = source.slice(start, end)
  const isExplanation =
    line.startsWith(`${' '.repeat(column)}#`) && !line.includes(todoMarker) && !wrappedWords.test(`\n${line}`)
  return isExplanation ? skipCommentsAbove(source, start, column) : offset
}

const lacksTodo = (todos: readonly TodoComment[], { path }: TodoComment): boolean =>
  !todos.some((todo) => isSameJson([...todo.path], [...path]))

/**
 * Updates the to-do comments in the user's `text` when its starting point changes from the text `before` to
 * `after`: adds the new ones, and removes those that no longer apply.
 */
export function moveTodoComments(text: string, before: string, after: string): string {
  const oldTodos = findTodoComments(before)
  const newTodos = findTodoComments(after)
  const obsoleteTodos = oldTodos.filter((todo) => lacksTodo(newTodos, todo))
  const document = obsoleteTodos.length > 0 ? parseValuesDocumentCached(text) : null
  const withoutObsolete = document
    ? spliceDocument(
        document,
        findDocumentTodos(document).flatMap((todo) =>
          lacksTodo(obsoleteTodos, todo) ? [] : [createLineRemoval(document, todo)],
        ),
      )
    : text
  return newTodos
    .filter((todo) => lacksTodo(oldTodos, todo))
    .reduce((marked, { path, words }) => addTodoComment(marked, path, words), withoutObsolete)
}
