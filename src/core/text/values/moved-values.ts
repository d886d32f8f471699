import { isObject, type Json, type JsonObject, type Path } from '../json.ts'
import { createLineRemoval, spliceDocument } from './todo-comments.ts'
import { findChildrenAlongPath, findSourceLine, findYamlNode } from './nodes.ts'
import { type YamlComment, type ValuesDocument, parseValuesDocumentCached } from './read-document.ts'
import { diffValues, isSameJson, formatPath, getAtPath, type PathChange } from './tree.ts'
import type { TextReplacement } from './edit-children.ts'

// When an edit moves a value to another path, for example in an upgrade, its comments should move with it.
// This file detects such moves by comparing the old and new values, and carries the comments over. A change
// has a value `before` and `after`, which is undefined if the key is added or removed. A comment `isAlone` if
// nothing else is on its line.

/** A value that is removed in one place and added in another, under the same key. */
interface MovedValue {
  readonly from: Path
  readonly to: Path
  readonly value: Json
}

const secondsPerUnit: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3600 }

/**
 * Normalises a value, so that we recognise it after a move has converted it: `3600` equals `1h`, and
 * `v1.31.2` equals any other patch release.
 */
function normalizeValue(value: Json | undefined): Json | undefined {
  if (typeof value !== 'string') return value
  const [, count, unit = ''] = /^(\d+)([smh]?)$/.exec(value) ?? []
  return count === undefined
    ? (/^v1\.\d+(?=\.)/.exec(value)?.[0] ?? value)
    : Number(count) * (secondsPerUnit[unit] ?? 1)
}

/** The removal and the addition of a move have the same ID: their last key and their value. */
const getMoveId = ({ path, before: old, after: value }: PathChange): string =>
  JSON.stringify([path.at(-1)?.toLowerCase(), normalizeValue(old ?? value)])

/** Finds the values that moved between two trees. A value with several possible destinations is left out. */
export function findMovedValues(before: JsonObject, after: JsonObject): readonly MovedValue[] {
  const changes = diffValues(before, after)
  // Null marks an ID that was added in several places.
  const addedPathById = new Map<string, Path | null>()
  for (const change of changes)
    if (change.before === undefined)
      addedPathById.set(getMoveId(change), addedPathById.has(getMoveId(change)) ? null : change.path)
  return changes.flatMap((change) => {
    const to = change.after === undefined ? addedPathById.get(getMoveId(change)) : null
    return to && change.before !== undefined ? [{ from: change.path, to, value: change.before }] : []
  })
}

/**
 * Most sections have `enabled: true`, so a switch counts only between sections with similar names:
 * `virtualScheduler`, `scheduler`.
 */
function isPlausible({ from, to, value }: MovedValue): boolean {
  const [oldSection = '', newSection = ''] = [from, to].map((path) => path.at(-2)?.toLowerCase())
  return (
    typeof value !== 'boolean' ||
    from.at(-1) !== 'enabled' ||
    oldSection.includes(newSection) ||
    newSection.includes(oldSection)
  )
}

/** Checks whether a section that is added takes over a value of one that is removed. */
export const isSuccessorSection = (removed: Json | undefined, added: Json | undefined): boolean =>
  isObject(removed) && isObject(added) && findMovedValues({ removed }, { added }).some(isPlausible)

/**
 * Finds the comment lines directly above a key. Those at the top of the file are left out, because they may
 * be about all of it.
 */
function findCommentsAbove(
  { source, root }: ValuesDocument,
  path: Path,
  commentsByNextLine: ReadonlyMap<number, YamlComment>,
): readonly YamlComment[] {
  const entry = root && findChildrenAlongPath(root, path)[path.length - 1]
  if (!entry) return []
  const comments: YamlComment[] = []
  let { start } = findSourceLine(source, entry.start)
  if (source.slice(start, entry.start).trim() !== '') return []
  for (let comment = commentsByNextLine.get(start); comment; comment = commentsByNextLine.get(start)) {
    comments.unshift(comment)
    start = comment.lineStart
  }
  return start === 0 ? [] : comments
}

/** Counts how many leading keys of a path exist in a tree. */
const countExistingKeys = (values: JsonObject, path: Path): number =>
  path.findIndex((_, index) => getAtPath(values, path.slice(0, index + 1)) === undefined)

interface CarriedComments {
  readonly to: Path
  readonly comments: readonly YamlComment[]
}

/**
 * Collects the comments above the keys that a move removes. Each goes to the new key at the same distance
 * from the value.
 */
function collectCarriedComments(
  moves: readonly MovedValue[],
  document: ValuesDocument,
  newValues: JsonObject,
): readonly CarriedComments[] {
  const { source, comments, values } = document
  const commentsByNextLine = new Map(
    comments
      .filter(({ isAlone }) => isAlone)
      .map((comment) => [findSourceLine(source, comment.start).nextLineStart, comment]),
  )
  const carried = new Map<string, CarriedComments>()
  for (const { from, to } of moves) {
    const firstRemovedDepth = countExistingKeys(newValues, from) + 1
    const firstAddedDepth = countExistingKeys(values, to) + 1
    for (let length = firstRemovedDepth; length <= from.length; length++) {
      const path = from.slice(0, length)
      // The comment of the outermost removed section goes to the outermost added one.
      const isTop = length === firstRemovedDepth && length < from.length
      const depth = isTop ? firstAddedDepth : Math.max(firstAddedDepth, to.length - (from.length - length))
      if (!carried.has(formatPath(path)))
        carried.set(formatPath(path), {
          to: to.slice(0, depth),
          comments: findCommentsAbove(document, path, commentsByNextLine),
        })
    }
  }
  return [...carried.values()].filter((entry) => entry.comments.length > 0)
}

/**
 * Builds the edit that inserts comments of the old document above a key. Returns null if the key does not
 * start a line.
 */
function buildCommentInsertion(
  { root, source, eol }: ValuesDocument,
  { to, comments }: CarriedComments,
  before: ValuesDocument,
): TextReplacement | null {
  const entry = root && findChildrenAlongPath(root, to)[to.length - 1]
  if (!entry) return null
  const { start } = findSourceLine(source, entry.start)
  const indentation = source.slice(start, entry.start)
  const lines = comments.map((comment) => indentation + before.source.slice(comment.start, comment.end) + eol)
  return indentation.trim() === '' ? { start, end: start, text: lines.join('') } : null
}

/** Returns the comment on the line of a value, or null if there is none or the line has other values. */
function findTrailingComment({ root, source, comments }: ValuesDocument, path: Path): string | null {
  const value = root && findYamlNode(root, path)
  if (value?.kind !== 'scalar') return null
  const { end } = findSourceLine(source, value.end)
  const trailingComment = comments.find(
    (comment) => !comment.isAlone && comment.end === end && comment.start >= value.end,
  )
  return trailingComment ? source.slice(trailingComment.start, trailingComment.end) : null
}

/** Restores the comment at the end of a moved value's line, which was removed with that line. */
function restoreTrailingComment(text: string, { from, to }: MovedValue, before: ValuesDocument): string {
  const trailingComment = findTrailingComment(before, from)
  const document = trailingComment === null ? null : parseValuesDocumentCached(text)
  const value = document?.root && findYamlNode(document.root, to)
  if (!document || !value || findTrailingComment(document, to) !== null) return text
  const { end } = findSourceLine(document.source, value.end)
  const result = spliceDocument(document, [{ start: end, end, text: ` ${trailingComment}` }])
  return isSameJson(parseValuesDocumentCached(result)?.values, document.values) ? result : text
}

/**
 * Applies `patch` to a text, and moves the comments above and behind a moved value with it. Where that is not
 * possible, they stay.
 */
export function patchAndMoveComments(
  text: string,
  before: ValuesDocument,
  newValues: JsonObject,
  patch: (text: string) => string,
): string {
  const moves = before.comments.length > 0 ? findMovedValues(before.values, newValues) : []
  const carried = collectCarriedComments(moves.filter(isPlausible), before, newValues)
  // 1. Remove the comments that move, and patch the rest.
  const removals = carried.flatMap(({ comments }) =>
    comments.map((comment) => createLineRemoval(before, comment)),
  )
  const strippedDocument =
    removals.length > 0 ? parseValuesDocumentCached(patch(spliceDocument(before, removals))) : null
  // 2. Insert them above their new keys.
  const insertions = carried.flatMap(
    (entry) => (strippedDocument && buildCommentInsertion(strippedDocument, entry, before)) ?? [],
  )
  const movedText =
    strippedDocument && insertions.length === carried.length
      ? spliceDocument(strippedDocument, insertions)
      : null
  // 3. Use that text only if it has all comments and the right values.
  const hasAllComments =
    movedText !== null &&
    parseValuesDocumentCached(movedText)?.comments.length ===
      (strippedDocument?.comments.length ?? 0) + removals.length
  const patched =
    hasAllComments && isSameJson(parseValuesDocumentCached(movedText)?.values, newValues)
      ? movedText
      : patch(text)
  return moves.reduce((result, move) => restoreTrailingComment(result, move, before), patched)
}
