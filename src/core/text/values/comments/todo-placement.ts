import type { Path } from '../../json.ts'
import { findChildrenAlongPath, findSourceLine, type YamlChild, type YamlNode } from '../syntax/nodes.ts'
import type { ValuesDocument } from '../read-document.ts'
import { isTodoLine } from './todo-syntax.ts'

// Decides where a new to-do comment goes in a values text. Such a comment marks a setting that the user still
// has to fill in: `# host: TO FILL IN, the address`. A "child" is an entry of a map or an item of a list.

interface TodoPlacement {
  /** The start of the line at which the comment is inserted. */
  readonly offset: number
  readonly column: number
  /** The keys that the comment must name there, such as `spec.tls` if it goes into the parent of `spec`. */
  readonly relativePath: Path
}

/**
 * Returns where the to-do comment for a setting goes. It goes into the deepest existing parent that can take
 * a comment line. Without such a parent, it goes to the end of the document.
 */
export function placeTodoComment({ root, source }: ValuesDocument, path: Path): TodoPlacement {
  const parent = listExistingParents(root, path).findLast(({ node }) => canTakeCommentLine(node))
  const firstChild = parent?.node.children[0]
  if (!parent || !firstChild) return { offset: source.length, column: 0, relativePath: path }

  const { node, relativePath } = parent
  const column = firstChild.start - findSourceLine(source, firstChild.start).start
  // The first key that the comment names may exist, with an incomplete value. The comment then goes with that
  // key.
  const namedChild = findChild(node.children, relativePath[0])
  if (namedChild) return { offset: findOffsetNextToChild(source, namedChild, column), column, relativePath }
  // Otherwise, the comment follows the switch of its section.
  const enabledChild = node.children.find((child) => child.key === 'enabled')
  if (enabledChild) return { offset: findOffsetBelow(source, enabledChild), column, relativePath }
  // A section without a switch gets the comment at its top.
  return { offset: findOffsetNextToChild(source, firstChild, column), column, relativePath }
}

/**
 * Lists the parents of a setting as far as they exist, each with the rest of the path. For `a.b`, these are
 * the root with `a.b`, and the value of `a` with `b`.
 */
function listExistingParents(
  root: ValuesDocument['root'],
  path: Path,
): readonly { readonly node: YamlNode; readonly relativePath: Path }[] {
  if (!root) return []
  const nodesOnPath = [root, ...findChildrenAlongPath(root, path).map(({ value }) => value)]
  const parentNodes = nodesOnPath.slice(0, path.length)
  return parentNodes.map((node, depth) => ({ node, relativePath: path.slice(depth) }))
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
 * Returns the offset above a child if there is room, and otherwise the offset below. There is no room above a
 * child that shares its line with a dash, as in `- name: a`.
 */
function findOffsetNextToChild(source: string, child: YamlChild, column: number): number {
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
  const explainsKey = isCommentInColumn && !isTodoLine(lineText)
  return explainsKey ? skipCommentsAbove(source, lineAbove.start, column) : lineStart
}
