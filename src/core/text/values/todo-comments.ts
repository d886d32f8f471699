import type { Path } from '../json.ts'
import { type YamlChild, findChildrenAlongPath, findSourceLine, type YamlNode } from './nodes.ts'
import { type ValuesDocument, parseValuesDocumentCached, type YamlComment } from './read-document.ts'
import { type YamlKeyLocation, walkYamlKeys } from './walk-yaml-keys.ts'
import { createLineRemoval, spliceDocument } from './splice-document.ts'
import { isSameJson } from './tree.ts'
import { commentWidth, unwrapComments, wrapComment } from './wrap-comment.ts'

// A to-do comment marks a setting that the user still has to fill in. This file finds, adds and removes such
// comments in a values text.
//
// Usually the key of the setting is missing, and the comment stands in its place. If parent keys are missing
// too, the comment names them with dots. A long description is wrapped onto continuation lines:
//
//   ingress:
//     # host: TO FILL IN, the address of the API
//     # spec.tls: TO FILL IN,
//     #   a long description
//
// The key can also exist with an incomplete value, such as a node selector without the name of the pool. The
// comment then stands above the key.

export interface TodoComment {
  /** The path of the setting, from the top of the values. */
  readonly path: Path
  /** What the value is: `the address of the API`. */
  readonly description: string
  /**
   * The key if the comment names only one, such as `host`. It is null for dotted keys, such as `spec.tls`.
   */
  readonly key: string | null
  /** The offsets of the comment in the first YAML document of the text. */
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

/** Each continuation line starts with this prefix. */
const continuationPrefix = '#   '
/** The regular expression for one continuation line. Unlike commented-out YAML, such a line has no colon. */
const continuationLineSource = String.raw` *${continuationPrefix}\w[^:\r\n]*`

/** Returns the to-do comments of a values text, or none if the text cannot be parsed. */
export function findTodoComments(text: string): readonly TodoComment[] {
  const document = text.includes(todoMarker) ? parseValuesDocumentCached(text) : null
  return document ? findDocumentTodos(document) : []
}

/** Returns the to-do comments of a document, each with the path of its setting. */
export function findDocumentTodos(document: ValuesDocument): readonly TodoComment[] {
  const findParentPath = createParentPathFinder(document)
  const todos: TodoComment[] = []
  for (const comment of document.comments) {
    const parsedTodo = parseTodo(document.source, comment)
    if (!parsedTodo) continue
    const { relativePath, start, end } = parsedTodo
    const key = relativePath.length === 1 ? (relativePath[0] ?? null) : null
    const path = [...findParentPath(parsedTodo), ...relativePath]
    todos.push({ description: parsedTodo.description, start, end, key, path })
  }
  return todos
}

/** Matches all continuation lines at the start of a text, each with the line break before it. */
const leadingContinuationLinesPattern = new RegExp(
  String.raw`^(?:\r?\n${continuationLineSource}(?=[\r\n]|$))+`,
)

/**
 * Parses a comment with its continuation lines. Returns null unless it is a to-do comment on its own line.
 */
function parseTodo(source: string, comment: YamlComment): ParsedTodo | null {
  if (!comment.isOnOwnLine) return null
  const { start, end, lineStart } = comment
  const { dottedKeys, description = '' } = todoPattern.exec(source.slice(start, end))?.groups ?? {}
  if (dottedKeys === undefined) return null
  // A wrapped description starts on the next line, so the first line ends with the marker and a comma.
  const isWrapped = source.endsWith(`${todoMarker},`, end)
  const continuationMatch = isWrapped ? leadingContinuationLinesPattern.exec(source.slice(end)) : null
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
 * Returns a function that finds the path of the map that a comment is in, by the comment's indentation. The
 * function walks through the keys only once, so it must get the comments in the order of the text.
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
 * Returns the keys that enclose the text after `key`, the outermost first. These are `key` itself, and the
 * earlier enclosing keys that are indented less than `key`.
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
 * Adds a to-do comment for the setting at `path`. Returns the same text if that is not possible, as in JSON.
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
 * Returns where the to-do comment for a path goes, and the keys that it names there. It goes into the deepest
 * existing parent that can take a comment line, or else to the end of the document.
 */
function planTodoInsertion(
  { root, source }: ValuesDocument,
  path: Path,
): InsertionPoint & { readonly relativePath: Path } {
  const nodesOnPath = root ? [root, ...findChildrenAlongPath(root, path).map(({ value }) => value)] : []
  // For the path `a.b`, the parents are the root and the value of `a`, as far as they exist.
  const parents = nodesOnPath.slice(0, path.length)
  const parent = parents.findLast(canTakeCommentLine)
  const firstChild = parent?.children[0]
  if (!parent || !firstChild) return { offset: source.length, column: 0, relativePath: path }

  const column = firstChild.start - findSourceLine(source, firstChild.start).start
  const relativePath = path.slice(parents.lastIndexOf(parent))
  // The key may exist with an incomplete value. For dotted keys such as `spec.tls`, `spec` may exist. The
  // comment then goes above that key.
  const existingChild = findChild(parent.children, relativePath[0])
  if (existingChild) return { offset: findOffsetAbove(source, existingChild, column), column, relativePath }
  // The key is missing. The comment goes below `enabled` if the parent has that key, or else to the top of
  // the parent.
  const enabledChild = parent.children.find((child) => child.key === 'enabled')
  const offset = enabledChild
    ? findOffsetBelow(source, enabledChild)
    : findOffsetAbove(source, firstChild, column)
  return { offset, column, relativePath }
}

function canTakeCommentLine(node: YamlNode): boolean {
  return node.children.length > 0 && !node.isFlow && !node.hasUnsupportedSyntax
}

/** Finds an entry of a map by its key, or an item of a list by its index. */
function findChild(children: readonly YamlChild[], keyOrIndex: string | undefined): YamlChild | undefined {
  return children.find((child, index) => (child.keyNode ? child.key : String(index)) === keyOrIndex)
}

function findOffsetBelow(source: string, child: YamlChild): number {
  return findSourceLine(source, child.value.end).nextLineStart
}

/**
 * Returns the offset above a child and its comments. A child that shares its line with a dash, as in
 * `- name: a`, has no room above it. The result is then the offset below the child.
 */
function findOffsetAbove(source: string, child: YamlChild, column: number): number {
  const lineStart = findSourceLine(source, child.start).start
  const startsLine = source.slice(lineStart, child.start).trim() === ''
  return startsLine ? skipCommentsAbove(source, lineStart, column) : findOffsetBelow(source, child)
}

/** Matches one whole continuation line of a wrapped description. */
const continuationLinePattern = new RegExp(`^${continuationLineSource}$`)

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

/**
 * Matches a description of only words and commas. Other descriptions are not wrapped, because their lines
 * might not be recognised as continuation lines.
 */
const wrappableDescriptionPattern = /^\w[\w ,]*$/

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
