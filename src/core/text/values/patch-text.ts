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

// Edits the text of a values file so that it has new values, and keeps the user's comments and formatting.
// Each edit is verified by reading the result; if it fails, we retry with fewer changes at a time, and then
// rewrite larger parts.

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
  return patchDocuments(text, newValues, patchValuesText) ?? collapseIntoFirstDocument(document, newValues)
}

/**
 * Writes all new values into the first document, and drops the later documents, which would override them.
 */
function collapseIntoFirstDocument(document: ValuesDocument, newValues: JsonObject): string {
  const firstDocument: ValuesDocument = { ...document, textAfterFirstDocument: '' }
  return patchSingleDocument(document.bom + document.source, firstDocument, newValues)
}

function patchSingleDocument(oldText: string, oldDocument: ValuesDocument, newValues: JsonObject): string {
  // `patchAndMoveComments` takes care of the comments of settings that move, and calls this to change the
  // values.
  const patchText = (text: string): string =>
    patchStepwise(text, newValues) ??
    rewriteWholeDocument(parseValuesDocumentCached(text) ?? oldDocument, newValues)
  return patchAndMoveComments({ oldText, oldDocument, newValues, patchText })
}

/**
 * Applies all changes at once. If that fails, it applies them in halves, and rewrites more and more around a
 * single failing change. Returns null if nothing works.
 */
function patchStepwise(text: string, newValues: JsonObject): string | null {
  const document = parseValuesDocumentCached(text)
  if (!document) return null
  if (isSameJson(document.values, newValues)) return text
  const patchedText = tryPatchAtOnce(document, newValues)
  if (patchedText !== null) return patchedText

  const changedPaths = findChangedPaths(document.values, newValues)
  const changeCount = changedPaths.length
  const shouldBisect = changeCount > 1 && changeCount <= maxChangesToBisect
  if (!shouldBisect) return tryRewriteAroundChanges(document, newValues, changedPaths)
  const halfChangedValues = applyFirstChanges(document.values, newValues, Math.floor(changeCount / 2))
  const halfPatchedText = patchStepwise(text, halfChangedValues)
  return halfPatchedText === null ? null : patchStepwise(halfPatchedText, newValues)
}

/** Tries the plain edit, then one that aligns comments, then one that also quotes multi-line strings. */
function tryPatchAtOnce(document: ValuesDocument, newValues: JsonObject): string | null {
  const quotingStyle: YamlStyle = { ...document.style, shouldQuoteMultilineStrings: true }
  return (
    tryPatch(document, newValues) ??
    tryPatch(document, newValues, { shouldAlignComments: true }) ??
    tryPatch({ ...document, style: quotingStyle }, newValues, { shouldAlignComments: true })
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
    const patchedText = tryPatch(document, newValues, { wholeRewriteDepth: depth, shouldAlignComments: true })
    if (patchedText !== null) return patchedText
  }
  return null
}

/**
 * Makes one attempt to give a document the new values, and reads the result to verify it. Returns null if
 * that fails.
 */
function tryPatch(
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

function collectReplacements(state: PatchState, newValues: JsonObject): void {
  const { document, replacements } = state
  const { root, source, eol } = document
  const appendText = (text: string): void => {
    replacements.push({ start: source.length, end: source.length, text })
  }
  if (root) {
    patchValue(state, createRootPlace(root), document.values, newValues)
  } else {
    const { linesBelow } = formatBlockValue(newValues, document.style, 'own-lines')
    appendText(linesBelow.map((line) => line + eol).join(''))
  }
  // If all values are removed from the first of several documents, it needs `{}`, or the second document
  // would become the first. A root that is written in braces ("flow style") keeps its `{}` anyway.
  const becomesBlank = Object.keys(newValues).length === 0 && !root?.isFlow
  const hasTextAfterDocument = document.textAfterFirstDocument !== ''
  if (becomesBlank && hasTextAfterDocument) appendText(`{}${eol}`)
}

/**
 * Describes where the root stands. It follows no key or dash, so its place begins with the root itself.
 * `hasColon` is true, so that no colon is inserted.
 */
function createRootPlace(root: YamlNode): ValuePlace {
  return {
    node: root,
    afterIndicatorOffset: root.start,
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
