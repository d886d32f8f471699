import type { JsonObject, Path } from '../../json.ts'
import type { TextReplacement } from './edit-children.ts'
import { findMovedValues, isPlausibleMove, type MovedValue } from './moved-values.ts'
import { findChildrenAlongPath, findSourceLine, findYamlNode } from '../syntax/nodes.ts'
import { type YamlComment, type ValuesDocument, parseValuesDocumentCached } from '../read-document.ts'
import { createLineRemoval, spliceDocument } from './splice-document.ts'
import { isSameJson, formatPath, getAtPath } from '../tree.ts'

// When an edit moves a value to another path, for example in an upgrade, this file moves its comments with
// it: the comments above its keys, and the comment at the end of its line.

interface PatchRequest {
  readonly oldText: string
  /** The parsed form of `oldText`. */
  readonly oldDocument: ValuesDocument
  readonly newValues: JsonObject
  /** Changes a text so that it has `newValues`, without moving any comments. */
  readonly patchText: (text: string) => string
}

/** Comments of the old document, and the path of the new key above which they belong. */
interface CommentMove {
  readonly newPath: Path
  readonly comments: readonly YamlComment[]
}

/** The depth of the document itself. Its top-level keys have the depth 1. */
const rootDepth = 0

/**
 * Patches a text, and moves the comments of each moved value with it. Where that is not possible, it returns
 * the text as `patchText` leaves it.
 */
export function patchAndMoveComments(request: PatchRequest): string {
  const { oldText, oldDocument, newValues, patchText } = request
  const hasComments = oldDocument.comments.length > 0
  const valueMoves = hasComments ? findMovedValues(oldDocument.values, newValues) : []
  // Two unrelated `enabled: true` can look like a move. The comments above keys follow only the moves that
  // are more than such a coincidence.
  const commentMoves = planCommentMoves(valueMoves.filter(isPlausibleMove), request)
  let newText = patchWithCommentMoves(commentMoves, request) ?? patchText(oldText)
  // The comment at the end of a line follows every move, plausible or not.
  for (const valueMove of valueMoves) newText = restoreTrailingComment(newText, valueMove, oldDocument)
  return newText
}

/** Finds the comments above each key that the moves remove, and the new key for them. */
function planCommentMoves(valueMoves: readonly MovedValue[], request: PatchRequest): readonly CommentMove[] {
  const { oldDocument } = request
  const commentsByNextLineStart = indexCommentsByNextLine(oldDocument)
  const commentMovesByOldPath = new Map<string, CommentMove>()
  for (const valueMove of valueMoves) {
    for (const { oldPath, newPath } of pairRemovedWithAddedKeys(valueMove, request)) {
      const oldPathText = formatPath(oldPath)
      if (commentMovesByOldPath.has(oldPathText)) continue
      const comments = findCommentsAbove(oldDocument, oldPath, commentsByNextLineStart)
      commentMovesByOldPath.set(oldPathText, { newPath, comments })
    }
  }
  return [...commentMovesByOldPath.values()].filter(({ comments }) => comments.length > 0)
}

/**
 * Pairs each key that a move removes with the added key that gets its comments:
 * - The outermost removed section goes with the outermost added key.
 * - Every other key goes with the added key that is equally many levels above the value. If there is no such
 *   key, it also goes with the outermost added key.
 *
 * If `a.b.size` moves to `w.x.y.size`, and all these keys are removed or added, the pairs are `a` with `w`,
 * `a.b` with `w.x.y`, and `a.b.size` with `w.x.y.size`.
 */
function pairRemovedWithAddedKeys(
  { from: oldValuePath, to: newValuePath }: MovedValue,
  { oldDocument, newValues }: PatchRequest,
): readonly { readonly oldPath: Path; readonly newPath: Path }[] {
  // Both depths exist: the new values lack the old path of a moved value, and the old values lack its new
  // path.
  const firstRemovedDepth = findFirstMissingDepth(newValues, oldValuePath)
  const firstAddedDepth = findFirstMissingDepth(oldDocument.values, newValuePath)
  const pairs = []
  for (let oldDepth = firstRemovedDepth; oldDepth <= oldValuePath.length; oldDepth++) {
    const levelsAboveValue = oldValuePath.length - oldDepth
    const isOutermostSection = oldDepth === firstRemovedDepth && levelsAboveValue > 0
    const matchingNewDepth = newValuePath.length - levelsAboveValue
    const newDepth = isOutermostSection ? firstAddedDepth : Math.max(firstAddedDepth, matchingNewDepth)
    pairs.push({ oldPath: oldValuePath.slice(0, oldDepth), newPath: newValuePath.slice(0, newDepth) })
  }
  return pairs
}

/**
 * Returns the depth of the first key of a path that the values lack: 2 for `a.b.c` if they have `a`, but not
 * `a.b`. If they have the whole path, it returns the depth of the root.
 */
function findFirstMissingDepth(values: JsonObject, path: Path): number {
  for (let depth = 1; depth <= path.length; depth++) {
    if (getAtPath(values, path.slice(0, depth)) === undefined) return depth
  }
  return rootDepth
}

/** Indexes the comments that have a line of their own by the offset of the line below them. */
function indexCommentsByNextLine({ source, comments }: ValuesDocument): ReadonlyMap<number, YamlComment> {
  const ownLineComments = comments.filter((comment) => comment.isOnOwnLine)
  return new Map(
    ownLineComments.map((comment) => [findSourceLine(source, comment.start).nextLineStart, comment]),
  )
}

/**
 * Finds the comment lines directly above a key. Comments at the top of the file are left out, because they
 * may be about the whole file.
 */
function findCommentsAbove(
  document: ValuesDocument,
  path: Path,
  commentsByNextLineStart: ReadonlyMap<number, YamlComment>,
): readonly YamlComment[] {
  const keyLine = findKeyLine(document, path)
  if (!keyLine) return []
  const comments: YamlComment[] = []
  let comment = commentsByNextLineStart.get(keyLine.start)
  while (comment) {
    comments.unshift(comment)
    comment = commentsByNextLineStart.get(comment.lineStart)
  }
  const startsFile = comments[0]?.lineStart === 0
  return startsFile ? [] : comments
}

/**
 * Returns the line of the key at a path. Returns null if the key is missing, or is not the first thing on its
 * line.
 */
function findKeyLine(
  { root, source }: ValuesDocument,
  path: Path,
): { readonly start: number; readonly indentation: string } | null {
  if (!root) return null
  const childrenOnPath = findChildrenAlongPath(root, path)
  const child = childrenOnPath.at(-1)
  if (!child || childrenOnPath.length < path.length) return null
  const { start } = findSourceLine(source, child.start)
  const indentation = source.slice(start, child.start)
  return indentation.trim() === '' ? { start, indentation } : null
}

/**
 * Removes the comments that move, patches the text, and inserts the comments above their new keys. Returns
 * null if no comment moves, or if the result lacks a comment or has the wrong values.
 */
function patchWithCommentMoves(
  commentMoves: readonly CommentMove[],
  { oldDocument, newValues, patchText }: PatchRequest,
): string | null {
  const movingComments = commentMoves.flatMap(({ comments }) => comments)
  if (movingComments.length === 0) return null
  const removals = movingComments.map((comment) => createLineRemoval(oldDocument, comment))
  const textWithoutMovingComments = spliceDocument(oldDocument, removals)
  const patchedDocument = parseValuesDocumentCached(patchText(textWithoutMovingComments))
  if (!patchedDocument) return null

  const insertions = commentMoves.map((move) =>
    buildCommentInsertion(move, oldDocument.source, patchedDocument),
  )
  if (!insertions.every((insertion) => insertion !== null)) return null
  const newText = spliceDocument(patchedDocument, insertions)

  const newDocument = parseValuesDocumentCached(newText)
  const hasAllComments =
    newDocument?.comments.length === patchedDocument.comments.length + movingComments.length
  return hasAllComments && isSameJson(newDocument.values, newValues) ? newText : null
}

/**
 * Builds the insertion of comments from `oldSource` above their new key. Returns null if that key does not
 * start a line.
 */
function buildCommentInsertion(
  { newPath, comments }: CommentMove,
  oldSource: string,
  patchedDocument: ValuesDocument,
): TextReplacement | null {
  const keyLine = findKeyLine(patchedDocument, newPath)
  if (!keyLine) return null
  const lines = comments.map(
    ({ start, end }) => keyLine.indentation + oldSource.slice(start, end) + patchedDocument.eol,
  )
  return { start: keyLine.start, end: keyLine.start, text: lines.join('') }
}

/** Restores the comment at the end of a moved value's line, which was removed with that line. */
function restoreTrailingComment(text: string, { from, to }: MovedValue, oldDocument: ValuesDocument): string {
  const trailingComment = findTrailingComment(oldDocument, from)
  if (trailingComment === null) return text
  const document = parseValuesDocumentCached(text)
  if (!document?.root) return text
  const valueNode = findYamlNode(document.root, to)
  if (!valueNode || findTrailingComment(document, to) !== null) return text
  const lineEnd = findSourceLine(document.source, valueNode.end).end
  const textWithComment = spliceDocument(document, [
    { start: lineEnd, end: lineEnd, text: ` ${trailingComment}` },
  ])
  const hasSameValues = isSameJson(parseValuesDocumentCached(textWithComment)?.values, document.values)
  return hasSameValues ? textWithComment : text
}

/**
 * Returns the comment at the end of a scalar's line. Returns null if there is none, or if the value is not a
 * scalar.
 */
function findTrailingComment({ root, source, comments }: ValuesDocument, path: Path): string | null {
  const valueNode = root && findYamlNode(root, path)
  if (valueNode?.kind !== 'scalar') return null
  const lineEnd = findSourceLine(source, valueNode.end).end
  const trailingComment = comments.find(
    (comment) => !comment.isOnOwnLine && comment.end === lineEnd && comment.start >= valueNode.end,
  )
  return trailingComment ? source.slice(trailingComment.start, trailingComment.end) : null
}
