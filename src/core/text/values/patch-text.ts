import { setOwnProperty, type JsonObject, isObject, type Json, type Path } from '../json.ts'
import { patchValue } from './patch-value.ts'
import { patchDocuments } from './patch-documents.ts'
import { patchAndMoveComments } from './move-comments.ts'
import { type ValuesDocument, parseValuesDocumentCached, type YamlStyle } from './read-document.ts'
import { getAtPath, isSameJson } from './tree.ts'
import {
  applyTextReplacements,
  type PatchState,
  rewriteWholeDocument,
  type ValuePlace,
} from './edit-children.ts'
import { splitDocuments } from './documents.ts'
import { formatBlockValue } from './format-value.ts'
import type { YamlNode } from './nodes.ts'
import { assembleFileText } from './splice-document.ts'

// Edits the text of a values file so that it has new values, and keeps the user's comments and formatting. An
// edit can go wrong in unusual YAML, so each attempt is verified by parsing its result. If an attempt fails,
// the next one keeps less of the formatting. The last resort is to rewrite the whole document.

type PatchOptions = Partial<Pick<PatchState, 'wholeRewriteDepth' | 'shouldAlignComments'>>

/**
 * Bisecting parses the text again for each half of the changes. With more changes than this, all changed
 * top-level keys are rewritten at once instead.
 */
const maxChangesToBisect = 100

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
  const changeValuesInText = (text: string): string => {
    const patchedText = tryPartialEdits(text, newValues)
    return patchedText ?? rewriteWholeDocument(parseValuesDocumentCached(text) ?? oldDocument, newValues)
  }
  // This cuts the comments that move out of `oldText`, passes the remaining text to `changeValuesInText`, and
  // inserts the comments at their new keys.
  return patchAndMoveComments({ oldText, oldDocument, newValues, patchText: changeValuesInText })
}

/** Gives a text the new values by editing only parts of it. Returns null if no attempt works. */
function tryPartialEdits(text: string, newValues: JsonObject): string | null {
  const document = parseValuesDocumentCached(text)
  if (!document) return null
  if (isSameJson(document.values, newValues)) return text
  const patchedText = tryAllChangesAtOnce(document, newValues)
  if (patchedText !== null) return patchedText

  // Some change has failed. Bisecting narrows that change down, so that only the text around it is rewritten.
  const changedPaths = findChangedPaths(document.values, newValues)
  const changeCount = changedPaths.length
  const shouldBisect = changeCount > 1 && changeCount <= maxChangesToBisect
  if (!shouldBisect) return tryRewriteAroundChanges(document, newValues, changedPaths)

  // Apply the first half of the changes, and then the rest.
  const halfChangedValues = applyFirstChanges(document.values, newValues, Math.floor(changeCount / 2))
  const halfPatchedText = tryPartialEdits(text, halfChangedValues)
  return halfPatchedText === null ? null : tryPartialEdits(halfPatchedText, newValues)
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
    const patchedText = editAndVerify(document, newValues, {
      wholeRewriteDepth: depth,
      shouldAlignComments: true,
    })
    if (patchedText !== null) return patchedText
  }
  return null
}

/**
 * Makes one attempt to give a document the new values, and reads the result to verify it. Returns null if
 * that fails.
 */
function editAndVerify(
  document: ValuesDocument,
  newValues: JsonObject,
  options: PatchOptions = {},
): string | null {
  const state: PatchState = {
    document,
    replacements: [],
    wholeRewriteDepth: options.wholeRewriteDepth ?? Infinity,
    shouldAlignComments: options.shouldAlignComments ?? false,
    valuesByAnchor: new Map(),
    hasChangedAnchors: false,
  }
  collectReplacements(state, newValues)
  const patchedSource = applyTextReplacements(document.source, state.replacements)
  if (patchedSource === null) return null
  const patchedText = assembleFileText(document, patchedSource)
  const patchedDocument = parseValuesDocumentCached(patchedText)
  return patchedDocument && isSameJson(patchedDocument.values, newValues) ? patchedText : null
}

/** Adds the text replacements that give the document the new values to `state.replacements`. */
function collectReplacements(state: PatchState, newValues: JsonObject): void {
  const { document, replacements } = state
  const { root, source, eol } = document
  const appendText = (text: string): void => {
    replacements.push({ start: source.length, end: source.length, text })
  }
  if (root) {
    patchValue(state, createRootPlace(root), document.values, newValues)
  } else {
    // The document is empty or has only comments, so all values are appended as new lines.
    const { linesBelow: newLines } = formatBlockValue(newValues, document.style, 'own-lines')
    appendText(newLines.map((line) => line + eol).join(''))
  }
  // An empty first document needs `{}` if other documents follow, or the second document would become the
  // first. A root in braces ("flow style") keeps its braces anyway.
  const hasNoValuesLeft = Object.keys(newValues).length === 0
  const hasTextAfterDocument = document.textAfterFirstDocument !== ''
  if (hasNoValuesLeft && hasTextAfterDocument && !root?.isFlow) appendText(`{}${eol}`)
}

/**
 * Describes where the root stands. It follows no key or dash, so its place begins with the root itself.
 * `hasColon` is true, so that no colon is inserted.
 */
function createRootPlace(root: YamlNode): ValuePlace {
  return {
    node: root,
    offsetAfterColonOrDash: root.start,
    column: 0,
    hasColon: true,
    isItem: false,
    isInFlow: false,
    depth: 0,
  }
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
