import { allKnownFileComments } from './file-comments.ts'
import { dropOutdatedHeadingName } from './file-heading.ts'
import type { JsonObject, Path } from '../../text/json.ts'
import { listCommentCandidatesAboveKeys } from '../../text/values/comments/comments.ts'
import type { ValuesDocument } from '../../text/values/read-document.ts'
import { formatPath } from '../../text/values/tree.ts'
import { unwrapComments, wrapComment } from '../../text/values/comments/wrap-comment.ts'
import type { TextReplacement } from '../../text/values/patch/edit-children.ts'
import { createLineRemoval } from '../../text/values/patch/splice-document.ts'

// The values file of a starting point comes with two kinds of comments. This file keeps them accurate when
// the user edits the form.
// - The "heading" is the first line. It names the starting point: `# Small, vCluster 0.38`.
// - A "key comment" stands above a key, and explains the value.

/** The effective values before and after an edit in the form. */
export interface ValuesEdit {
  readonly valuesBefore: JsonObject
  readonly valuesAfter: JsonObject
}

/** Lists the replacements for the heading and the key comments that an edit makes wrong. */
export function listStartingPointCommentReplacements(
  document: ValuesDocument,
  edit: ValuesEdit,
): readonly TextReplacement[] {
  return [
    ...listHeadingReplacements(document, edit.valuesAfter),
    ...listKeyCommentReplacements(document, edit),
  ]
}

/** Drops the name of the starting point from the heading, if that name no longer fits the values. */
function listHeadingReplacements(
  { source, comments }: ValuesDocument,
  values: JsonObject,
): readonly TextReplacement[] {
  const [firstComment] = comments
  if (firstComment?.start !== 0) return []
  const firstLine = source.slice(0, firstComment.end).trimEnd()
  const newLine = dropOutdatedHeadingName(firstLine, values)
  return newLine === null ? [] : [{ ...firstComment, text: newLine }]
}

/** Rewrites or removes the key comments that the edit makes wrong. */
function listKeyCommentReplacements(document: ValuesDocument, edit: ValuesEdit): readonly TextReplacement[] {
  const newTextsByCommentId = findChangedKeyCommentTexts(edit)
  if (newTextsByCommentId.size === 0) return []
  const replacements: TextReplacement[] = []
  for (const { comment, path } of listCommentCandidatesAboveKeys(document)) {
    const commentLine = unwrapComments(document.source.slice(comment.start, comment.end)).trimEnd()
    const commentId = getCommentId(path, commentLine)
    const newText = newTextsByCommentId.get(commentId)
    // A comment without an entry is the user's own, or is still correct.
    if (newText === undefined) continue
    const isObsolete = newText === null
    if (isObsolete) {
      replacements.push(createLineRemoval(document, comment))
    } else {
      const column = comment.start - comment.lineStart
      const lineBreak = document.eol + ' '.repeat(column)
      replacements.push({ ...comment, text: wrapComment(newText, column).join(lineBreak) })
    }
  }
  return replacements
}

/**
 * Returns the new text of each key comment that the edit changes, by the ID of the old comment. The text is
 * null if the new values need no such comment.
 */
function findChangedKeyCommentTexts({
  valuesBefore,
  valuesAfter,
}: ValuesEdit): ReadonlyMap<string, string | null> {
  const newTextsByCommentId = new Map<string, string | null>()
  for (const comment of allKnownFileComments) {
    const oldText = comment.getText(valuesBefore)
    const newText = comment.getText(valuesAfter)
    if (oldText === null || oldText === newText) continue
    newTextsByCommentId.set(getCommentId(comment.keyPath, `# ${oldText}`), newText)
  }
  return newTextsByCommentId
}

/** Identifies a comment by the key below it and its text: `rbac.role.extraRules # OpenShift requires …`. */
function getCommentId(keyPath: Path, commentLine: string): string {
  return `${formatPath(keyPath)} ${commentLine}`
}
