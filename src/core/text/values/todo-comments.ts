import type { Path } from '../json.ts'
import { type YamlChild, findChildrenAlongPath, findSourceLine, type YamlNode } from './nodes.ts'
import { type ValuesDocument, parseValuesDocumentCached, type YamlComment } from './read-document.ts'
import { type YamlKeyLocation, walkYamlKeys } from './walk-yaml-keys.ts'
import { createLineRemoval, spliceDocument } from './splice-document.ts'
import { isSameJson } from './tree.ts'
import { commentWidth, unwrapComments, wrapComment } from './wrap-comment.ts'

// A to-do comment marks a setting that the user still has to fill in. This file finds, adds and removes such
// comments in a values text.

/** A comment in place of a key whose value is still missing: `# host: TO FILL IN, the address of the API`. */
export interface TodoComment {
  readonly path: Path
  /** What the value is: `the address of the API`. */
  readonly description: string
  /** The key that can replace the comment on the same line; null if its parent maps are missing, too. */
  readonly key: string | null
  /** The offsets of the comment in the first document. */
  readonly start: number
  readonly end: number
}

/** What a to-do comment says, before we know which map it is in. */
interface ParsedTodo {
  /** The path from that map to the missing value. */
  readonly relativePath: Path
  readonly description: string
  readonly start: number
  readonly end: number
  readonly column: number
}

interface EnclosingKey {
  readonly key: YamlKeyLocation
  readonly column: number
}

interface InsertionPoint {
  readonly offset: number
  readonly column: number
}

const todoMarker = 'TO FILL IN'
/** Matches `# tls.host: TO FILL IN, the address`. The description is optional. */
const todoPattern = /^# ?(?<dottedKeys>[\w-]+(?:\.[\w-]+)*): TO FILL IN(?:, *(?<description>.*?))?\s*$/

/**
 * A long description is wrapped onto continuation lines with this prefix. Unlike commented-out YAML, they
 * have no colon.
 */
const continuationPrefix = '#   '
const continuationLineSource = String.raw` *${continuationPrefix}\w[^:\r\n]*`
const continuationLinePattern = new RegExp(`^${continuationLineSource}$`)
/** Matches all continuation lines at the start of a text, each with the line break before it. */
const continuationLinesPattern = new RegExp(String.raw`^(?:\r?\n${continuationLineSource}(?=[\r\n]|$))+`)
/**
 * Matches a description of only words and commas. Other descriptions are not wrapped, because their lines
 * might not be recognised as continuation lines.
 */
const wrappableDescriptionPattern = /^\w[\w ,]*$/

/** Returns the to-do comments of a values text, or none if the text cannot be parsed. */
export function findTodoComments(text: string): readonly TodoComment[] {
  const document = text.includes(todoMarker) ? parseValuesDocumentCached(text) : null
  return document ? findDocumentTodos(document) : []
}

/** Returns the to-do comments of a document, each with the path of its missing key. */
export function findDocumentTodos(document: ValuesDocument): readonly TodoComment[] {
  const findParentPath = createParentPathFinder(document)
  const todos: TodoComment[] = []
  for (const comment of document.comments) {
    const parsedTodo = parseTodo(document.source, comment)
    if (!parsedTodo) continue
    const { relativePath, start, end } = parsedTodo
    const hasParentMap = relativePath.length === 1
    const key = hasParentMap ? (relativePath[0] ?? null) : null
    const path = [...findParentPath(parsedTodo), ...relativePath]
    todos.push({ description: parsedTodo.description, start, end, key, path })
  }
  return todos
}

/**
 * Parses a comment with its continuation lines. Returns null if it is no to-do comment on a line of its own.
 */
function parseTodo(source: string, comment: YamlComment): ParsedTodo | null {
  if (!comment.isOnOwnLine) return null
  const { start, end, lineStart } = comment
  const { dottedKeys, description = '' } = todoPattern.exec(source.slice(start, end))?.groups ?? {}
  if (dottedKeys === undefined) return null
  // A wrapped description starts on the next line, so the first line ends with the marker and a comma.
  const isWrapped = source.endsWith(`${todoMarker},`, end)
  const continuationMatch = isWrapped ? continuationLinesPattern.exec(source.slice(end)) : null
  const continuationText = continuationMatch?.[0] ?? ''
  return {
    relativePath: dottedKeys.split('.'),
    description: description || unwrapComments(continuationText).trim(),
    start,
    end: end + continuationText.length,
    column: start - lineStart,
  }
}

/**
 * Returns a function that finds the path of the map that a comment is in, by its indentation. Call it for the
 * comments in the order of the text, because it passes over the keys only once.
 */
function createParentPathFinder({ source, root }: ValuesDocument): (todo: ParsedTodo) => Path {
  const keys = walkYamlKeys(root)
  let nextKey = keys.next().value
  let enclosingKeys: readonly EnclosingKey[] = []
  return (todo) => {
    while (nextKey && nextKey.offset < todo.start) {
      enclosingKeys = enterKey(enclosingKeys, nextKey, source)
      nextKey = keys.next().value
    }
    const parent = enclosingKeys.findLast(
      ({ key, column }) => column < todo.column && canHaveIndentedChildren(key.value),
    )
    return parent?.key.path ?? []
  }
}

/**
 * Returns the keys that enclose the text after `key`, the outermost first: those that are indented less than
 * `key`, and `key` itself.
 */
function enterKey(
  enclosingKeys: readonly EnclosingKey[],
  key: YamlKeyLocation,
  source: string,
): readonly EnclosingKey[] {
  const lineStart = source.lastIndexOf('\n', key.offset - 1) + 1
  const column = key.offset - lineStart
  const parentIndex = enclosingKeys.findLastIndex((enclosing) => enclosing.column < column)
  return [...enclosingKeys.slice(0, parentIndex + 1), { key, column }]
}

function canHaveIndentedChildren({ kind, isFlow }: YamlNode): boolean {
  const isCollection = kind === 'map' || kind === 'list'
  return kind === 'empty' || (isCollection && !isFlow)
}

/**
 * Adds a to-do comment for a missing key, in its map or else in the nearest parent map without braces.
 * Returns the same text if that is not possible, as in JSON.
 */
export function addTodoComment(text: string, path: Path, description: string): string {
  const document = parseValuesDocumentCached(text)
  if (!document || document.root?.isFlow === true) return text
  const { offset, column, relativePath } = planTodoInsertion(document, path)
  const commentLines = formatTodoComment(relativePath.join('.'), description, column)
  const commentText = commentLines.map((line) => ' '.repeat(column) + line + document.eol).join('')
  const newText = spliceDocument(document, [{ start: offset, end: offset, text: commentText }])
  const hasSameValues = isSameJson(parseValuesDocumentCached(newText)?.values, document.values)
  return hasSameValues ? newText : text
}

/**
 * Finds the deepest parent of a path that can take a comment line, and the place within it. Without such a
 * parent, the comment goes to the end of the document.
 */
function planTodoInsertion(
  { root, source }: ValuesDocument,
  path: Path,
): InsertionPoint & { readonly relativePath: Path } {
  const nodesOnPath = root ? [root, ...findChildrenAlongPath(root, path).map(({ value }) => value)] : []
  // The value itself is no parent. It may exist and lack only a part, such as a node selector without the
  // name of the pool.
  const parents = nodesOnPath.slice(0, path.length)
  const parentDepth = parents.findLastIndex(canTakeCommentLine)
  const siblings = parents[parentDepth]?.children ?? []
  const [firstSibling] = siblings
  if (!firstSibling) return { offset: source.length, column: 0, relativePath: path }
  const column = firstSibling.start - findSourceLine(source, firstSibling.start).start
  const relativePath = path.slice(parentDepth)
  const offset =
    chooseOffsetAmongSiblings(source, siblings, relativePath[0], column) ??
    findOffsetAbove(source, firstSibling, column)
  return { offset, column, relativePath }
}

function canTakeCommentLine(node: YamlNode): boolean {
  return node.children.length > 0 && !node.isFlow && !node.hasUnsupportedSyntax
}

/**
 * A comment goes above its key or list item if that exists, and otherwise below `enabled`. Returns null if
 * neither exists.
 */
function chooseOffsetAmongSiblings(
  source: string,
  siblings: readonly YamlChild[],
  todoKey: string | undefined,
  column: number,
): number | null {
  const existingChild = siblings.find((child, index) => {
    const keyOrListIndex = child.keyNode ? child.key : String(index)
    return keyOrListIndex === todoKey
  })
  if (existingChild) return findOffsetAbove(source, existingChild, column)
  const enabledChild = siblings.find((child) => child.key === 'enabled')
  return enabledChild ? findOffsetBelow(source, enabledChild) : null
}

function findOffsetBelow(source: string, child: YamlChild): number {
  return findSourceLine(source, child.value.end).nextLineStart
}

/**
 * Returns the offset above a child and its comments. A child that shares its line with a dash has no room
 * above it, so the offset below it is used.
 */
function findOffsetAbove(source: string, child: YamlChild, column: number): number {
  const lineStart = findSourceLine(source, child.start).start
  const startsLine = source.slice(lineStart, child.start).trim() === ''
  return startsLine ? skipCommentsAbove(source, lineStart, column) : findOffsetBelow(source, child)
}

/**
 * Moves up from the start of a line past the comment lines that explain a nested key, so that a to-do comment
 * does not separate them from the key.
 */
function skipCommentsAbove(source: string, lineStart: number, column: number): number {
  // The comments above a top-level key may be the header of the file, which must stay at the top.
  const isTopLevelKey = column === 0
  const isFirstLine = lineStart === 0
  if (isTopLevelKey || isFirstLine) return lineStart
  const lineBreakLength = source.endsWith('\r\n', lineStart) ? 2 : 1
  const lineAbove = findSourceLine(source, lineStart - lineBreakLength)
  const lineText = source.slice(lineAbove.start, lineAbove.end)
  const isCommentInColumn = lineText.startsWith(`${' '.repeat(column)}#`)
  const isPartOfTodo = lineText.includes(todoMarker) || continuationLinePattern.test(lineText)
  return isCommentInColumn && !isPartOfTodo ? skipCommentsAbove(source, lineAbove.start, column) : lineStart
}

/** Formats the lines of a to-do comment that starts at a column, without their indentation. */
function formatTodoComment(dottedKeys: string, description: string, column: number): readonly string[] {
  const keyAndMarker = `# ${dottedKeys}: ${todoMarker}`
  if (description === '') return [keyAndMarker]
  const singleLine = `${keyAndMarker}, ${description}`
  const shouldWrap =
    column + singleLine.length > commentWidth && wrappableDescriptionPattern.test(description)
  return shouldWrap
    ? [`${keyAndMarker},`, ...wrapComment(description, column, continuationPrefix)]
    : [singleLine]
}

/**
 * Updates the to-do comments in the user's text when its starting point changes. It removes the comments that
 * only the old starting point has, and adds those that only the new one has.
 */
export function updateTodosForNewStart(userText: string, oldStartText: string, newStartText: string): string {
  const oldTodos = findTodoComments(oldStartText)
  const newTodos = findTodoComments(newStartText)
  const obsoleteTodos = oldTodos.filter(({ path }) => !hasTodoForPath(newTodos, path))
  const addedTodos = newTodos.filter(({ path }) => !hasTodoForPath(oldTodos, path))
  let newText = removeTodoComments(userText, obsoleteTodos)
  for (const todo of addedTodos) newText = addTodoComment(newText, todo.path, todo.description)
  return newText
}

/** Removes the to-do comments of a text that have the path of an obsolete one. */
function removeTodoComments(text: string, obsoleteTodos: readonly TodoComment[]): string {
  const document = obsoleteTodos.length > 0 ? parseValuesDocumentCached(text) : null
  if (!document) return text
  const removals = findDocumentTodos(document)
    .filter(({ path }) => hasTodoForPath(obsoleteTodos, path))
    .map((todo) => createLineRemoval(document, todo))
  return spliceDocument(document, removals)
}

function hasTodoForPath(todos: readonly TodoComment[], path: Path): boolean {
  return todos.some((todo) => isSameJson(todo.path, path))
}
