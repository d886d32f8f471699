import { setOwnProperty, type JsonObject, isObject, type Json, type Path } from '../../json.ts'
import { patchDocuments } from './patch-documents.ts'
import { patchAndMoveComments } from './move-comments.ts'
import { type ValuesDocument, parseValuesDocumentCached, type YamlStyle } from '../read-document.ts'
import { getAtPath, isSameJson } from '../tree.ts'
import { rewriteWholeDocument } from './edit-children.ts'
import { splitDocuments } from '../documents.ts'
import { editAndVerify } from './patch-attempt.ts'

// Edits the text of a values file so that it has new values, and keeps the user's comments and formatting. An
// edit can go wrong in unusual YAML, so there are four stages. Each one runs only if the previous one fails:
// 1. Apply all changes at once.
// 2. Apply the changes in two halves, and halve again where that fails. This isolates the failing change.
// 3. Rewrite the text around the failing change, which loses the formatting there.
// 4. Rewrite the whole document.

/**
 * Edits a values text to have the new values with minimal changes: comments, order, quotes, blank lines and
 * line endings are kept. Returns the text unchanged if it is unreadable or already has these values.
 */
export function patchValuesText(text: string, newValues: JsonObject): string {
  const document = parseValuesDocumentCached(text)
  if (!document || isSameJson(document.values, newValues)) return text
  const hasLaterDocuments = splitDocuments(document.textAfterFirstDocument).length > 0
  if (!hasLaterDocuments) return patchSingleDocument(text, document, newValues)
  // `patchDocuments` calls this function again for single documents of the text.
  return patchDocuments(text, newValues, patchValuesText) ?? collapseIntoFirstDocument(document, newValues)
}

/**
 * Writes all new values into the first document, and drops the later documents, which would override them.
 */
function collapseIntoFirstDocument(document: ValuesDocument, newValues: JsonObject): string {
  const firstDocument: ValuesDocument = { ...document, textAfterFirstDocument: '' }
  // `source` is the text of the first document, without the byte order mark.
  const firstDocumentText = document.bom + document.source
  return patchSingleDocument(firstDocumentText, firstDocument, newValues)
}

/**
 * Gives a text with one document the new values. If a setting moves to another key, its comments move with
 * it.
 */
function patchSingleDocument(oldText: string, oldDocument: ValuesDocument, newValues: JsonObject): string {
  // `patchAndMoveComments` cuts the moving comments out of `oldText`, and calls `patchText` with the
  // remaining text. It then inserts the comments at their new keys.
  return patchAndMoveComments({
    oldText,
    oldDocument,
    newValues,
    patchText: (remainingText) => {
      const patchedText = tryPartialEdits(remainingText, newValues)
      if (patchedText !== null) return patchedText
      // Stage 4.
      return rewriteWholeDocument(parseValuesDocumentCached(remainingText) ?? oldDocument, newValues)
    },
  })
}

/** Stage 2 parses the text again for each half, so it is skipped if there are more changes than this. */
const maxChangesToHalve = 100

/** Runs the stages 1 to 3, which edit only parts of the text. Returns null if they all fail. */
function tryPartialEdits(text: string, newValues: JsonObject): string | null {
  const document = parseValuesDocumentCached(text)
  if (!document) return null
  if (isSameJson(document.values, newValues)) return text

  // Stage 1.
  const patchedText = tryAllChangesAtOnce(document, newValues)
  if (patchedText !== null) return patchedText

  // Stage 2. Each half starts again at stage 1.
  const changedPaths = findChangedPaths(document.values, newValues)
  const changeCount = changedPaths.length
  if (changeCount > 1 && changeCount <= maxChangesToHalve) {
    const halfChangedValues = applyFirstChanges(document.values, newValues, Math.floor(changeCount / 2))
    const halfPatchedText = tryPartialEdits(text, halfChangedValues)
    return halfPatchedText === null ? null : tryPartialEdits(halfPatchedText, newValues)
  }

  // Stage 3.
  return tryRewriteAroundChanges(document, newValues, changedPaths)
}

/**
 * Applies all changes at once. If that fails, it tries again with comments moved to the column of their keys,
 * and then also with multi-line strings in quotes.
 */
function tryAllChangesAtOnce(document: ValuesDocument, newValues: JsonObject): string | null {
  const quotingStyle: YamlStyle = { ...document.style, shouldQuoteMultilineStrings: true }
  return (
    editAndVerify(document, newValues) ??
    editAndVerify(document, newValues, { shouldAlignComments: true }) ??
    editAndVerify({ ...document, style: quotingStyle }, newValues, { shouldAlignComments: true })
  )
}

/**
 * For a single change, rewrites its value, then its parent, and so on up to the top-level key. For several
 * changes, it rewrites their top-level keys at once.
 */
function tryRewriteAroundChanges(
  document: ValuesDocument,
  newValues: JsonObject,
  changedPaths: readonly Path[],
): string | null {
  const topLevelDepth = 1
  const singlePath = changedPaths.length === 1 ? changedPaths[0] : undefined
  const startDepth = singlePath ? singlePath.length : topLevelDepth
  for (let depth = startDepth; depth >= topLevelDepth; depth--) {
    // This attempt writes each changed value at `depth` anew as a whole, instead of editing its parts.
    const patchedText = editAndVerify(document, newValues, {
      wholeRewriteDepth: depth,
      shouldAlignComments: true,
    })
    if (patchedText !== null) return patchedText
  }
  return null
}

/** Returns the paths at which two trees differ, as deep as both have maps. */
function findChangedPaths(oldValues: JsonObject, newValues: JsonObject): readonly Path[] {
  return listKeysOfBoth(oldValues, newValues).flatMap((key): readonly Path[] => {
    const oldValue = getAtPath(oldValues, [key])
    const newValue = getAtPath(newValues, [key])
    if (isSameJson(oldValue, newValue)) return []
    if (!isObject(oldValue) || !isObject(newValue)) return [[key]]
    return findChangedPaths(oldValue, newValue).map((path) => [key, ...path])
  })
}

/**
 * Returns the old values with only the first `changeCount` differences applied, in the order of
 * `findChangedPaths`.
 */
export function applyFirstChanges(
  oldValues: JsonObject,
  newValues: JsonObject,
  changeCount: number,
): JsonObject {
  // The two functions below share this counter, because it runs across all levels of the tree.
  let remainingChangeCount = changeCount

  function chooseValue(oldValue: Json | undefined, newValue: Json | undefined): Json | undefined {
    if (isSameJson(oldValue, newValue)) return oldValue
    if (isObject(oldValue) && isObject(newValue)) return chooseEntries(oldValue, newValue)
    if (remainingChangeCount <= 0) return oldValue
    remainingChangeCount--
    return newValue
  }

  function chooseEntries(oldMap: JsonObject, newMap: JsonObject): JsonObject {
    const chosenEntries: Record<string, Json> = {}
    for (const key of listKeysOfBoth(oldMap, newMap)) {
      const value = chooseValue(getAtPath(oldMap, [key]), getAtPath(newMap, [key]))
      if (value !== undefined) setOwnProperty(chosenEntries, key, value)
    }
    return chosenEntries
  }

  return chooseEntries(oldValues, newValues)
}

function listKeysOfBoth(oldMap: JsonObject, newMap: JsonObject): readonly string[] {
  return [...new Set([...Object.keys(oldMap), ...Object.keys(newMap)])]
}
