import type { Path } from '../../json.ts'
import type { YamlNode } from '../syntax/nodes.ts'
import { type ValuesDocument, parseValuesDocumentCached } from '../read-document.ts'
import { type YamlKeyLocation, walkYamlKeys } from '../syntax/walk-yaml-keys.ts'
import { createLineRemoval, spliceDocument } from '../patch/splice-document.ts'
import { placeTodoComment } from './todo-placement.ts'
import { formatTodoComment, parseTodo, todoMarker } from './todo-syntax.ts'
import { isSameJson } from '../tree.ts'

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

/** Returns the to-do comments of a values text, or none if the text cannot be parsed. */
export function findTodoComments(text: string): readonly TodoComment[] {
  const document = text.includes(todoMarker) ? parseValuesDocumentCached(text) : null
  return document ? findDocumentTodos(document) : []
}

/** A key, with the column at which it starts. */
interface IndentedKey extends YamlKeyLocation {
  readonly column: number
}

/**
 * Returns the to-do comments of a document, each with the path of its setting. The indentation of a comment
 * tells which map it is in. So we read the keys and the comments together, from top to bottom.
 */
export function findDocumentTodos({ source, root, comments }: ValuesDocument): readonly TodoComment[] {
  const keys = walkYamlKeys(root)
  let nextKey = keys.next().value
  // The last key that was read, and its parent keys; the outermost first.
  let openKeys: readonly IndentedKey[] = []
  const todos: TodoComment[] = []
  for (const comment of comments) {
    const todo = parseTodo(source, comment)
    if (!todo) continue
    const { description, start, end, relativePath } = todo

    // Read all keys above the comment.
    while (nextKey && nextKey.offset < start) {
      const column = findColumn(source, nextKey.offset)
      const parentKeys = openKeys.filter((openKey) => openKey.column < column)
      openKeys = [...parentKeys, { ...nextKey, column }]
      nextKey = keys.next().value
    }

    const parentKey = openKeys.findLast(
      ({ column, value }) => column < todo.column && canHaveIndentedChildren(value),
    )
    const path = [...(parentKey?.path ?? []), ...relativePath]
    const key = relativePath.length === 1 ? (relativePath[0] ?? null) : null
    todos.push({ description, start, end, key, path })
  }
  return todos
}

function findColumn(source: string, offset: number): number {
  const lineStart = source.lastIndexOf('\n', offset - 1) + 1
  return offset - lineStart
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
  const { offset, column, relativePath } = placeTodoComment(document, path)
  const commentLines = formatTodoComment(relativePath.join('.'), description, column)
  const commentText = commentLines.map((line) => ' '.repeat(column) + line + document.eol).join('')
  const newText = spliceDocument(document, [{ start: offset, end: offset, text: commentText }])
  const hasSameValues = isSameJson(parseValuesDocumentCached(newText)?.values, document.values)
  return hasSameValues ? newText : text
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
