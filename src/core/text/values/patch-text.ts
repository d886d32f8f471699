import { setOwnProperty, type JsonObject, isObject, type Json, type Path } from '../json.ts'
import { patchValue } from './patch-document.ts'
import { patchDocuments } from './patch-documents.ts'
import { patchAndMoveComments } from './moved-values.ts'
import { type ValuesDocument, parseValuesDocumentCached } from './read-document.ts'
import { getAtPath, isSameJson } from './tree.ts'
import { applyTextReplacements, type PatchState, rewriteWholeDocument } from './edit-children.ts'
import { splitDocuments } from './documents.ts'
import { formatBlockValue } from './format-value.ts'

// Edits the text of a values file so that it has new values, and keeps the user's comments and formatting.
// Each edit is verified by reading the result; if it fails, we retry with fewer changes at a time, and then
// rewrite larger parts.

/**
 * Edits a document to have other values, and reads the result to verify it; null if that fails. Differences
 * at `maxDepth` or deeper are rewritten as a whole. With `alignsComments`, the comments of removed keys move
 * to the key's column.
 */
function attemptPatch(
  document: ValuesDocument,
  newValues: JsonObject,
  { maxDepth = Infinity, alignsComments = false } = {},
): string | null {
  // `source` is the first document, and `rest` the text after it. `isUnended` means that a final line break
  // was added to `source`.
  const { bom, source, root, eol, isUnended, rest, values } = document
  const patching: PatchState = {
    document,
    replacements: [],
    wholeRewriteDepth: maxDepth,
    shouldAlignComments: alignsComments,
    valuesByAnchor: new Map(),
    hasChangedAnchors: false,
  }
  const place = { column: 0, hasColon: true, isItem: false, isInFlow: false, depth: 0 }
  if (root)
    patchValue(patching, { ...place, node: root, afterIndicatorOffset: root.start }, values, newValues)
  else {
    const { linesBelow } = formatBlockValue(newValues, document.style, 'own-lines')
    patching.replacements.push({
      start: source.length,
      end: source.length,
      text: linesBelow.map((line) => line + eol).join(''),
    })
  }
  // Otherwise the next document would become the first one.
  if (rest !== '' && Object.keys(newValues).length === 0 && root?.isFlow !== true)
    patching.replacements.push({ start: source.length, end: source.length, text: `{}${eol}` })
  const patched = applyTextReplacements(source, patching.replacements)
  if (patched === null) return null
  const withOriginalEnding = isUnended && patched.endsWith(eol) ? patched.slice(0, -eol.length) : patched
  const text = bom + withOriginalEnding + rest
  const reparsed = parseValuesDocumentCached(text)
  return reparsed && isSameJson(reparsed.values, newValues) ? text : null
}

/** Returns the paths at which two trees differ, as deep as both have maps. */
function findChangedPaths(before: JsonObject, after: JsonObject): readonly Path[] {
  return [...new Set([...Object.keys(before), ...Object.keys(after)])].flatMap((key): readonly Path[] => {
    const oldValue = getAtPath(before, [key])
    const newValue = getAtPath(after, [key])
    if (isSameJson(oldValue, newValue)) return []
    if (!isObject(oldValue) || !isObject(newValue)) return [[key]]
    return findChangedPaths(oldValue, newValue).map((path) => [key, ...path])
  })
}

/**
 * Returns a tree with only the first `changes` of the differences applied, in the order of
 * `findChangedPaths`.
 */
export function applyFirstChanges(before: JsonObject, after: JsonObject, changes: number): JsonObject {
  let remainingChanges = changes
  const mix = (from: JsonObject, to: JsonObject): JsonObject => {
    const mixed: Record<string, Json> = {}
    for (const key of new Set([...Object.keys(from), ...Object.keys(to)])) {
      const oldValue = Object.hasOwn(from, key) ? from[key] : undefined
      const newValue = Object.hasOwn(to, key) ? to[key] : undefined
      let chosen = oldValue
      if (!isSameJson(oldValue, newValue)) {
        if (isObject(oldValue) && isObject(newValue)) chosen = mix(oldValue, newValue)
        else if (remainingChanges > 0) {
          remainingChanges--
          chosen = newValue
        }
      }
      if (chosen !== undefined) setOwnProperty(mixed, key, chosen)
    }
    return mixed
  }
  return mix(before, after)
}

/**
 * Edits a values text to have the new values with minimal changes: comments, order, quotes, blank lines and
 * line endings are kept. Returns the text unchanged if it is unreadable or already has these values.
 */
export function patchValuesText(text: string, newValues: JsonObject): string {
  const document = parseValuesDocumentCached(text)
  if (!document || isSameJson(document.values, newValues)) return text
  const hasSeveralDocuments = splitDocuments(document.rest).length > 0
  const patchedByDocument = hasSeveralDocuments ? patchDocuments(text, newValues, patchValuesText) : null
  if (patchedByDocument !== null) return patchedByDocument
  // Otherwise a later document would override changes in the first one, so the documents are merged.
  const firstDocumentOnly = hasSeveralDocuments ? { ...document, rest: '' } : document
  return patchAndMoveComments(
    hasSeveralDocuments ? document.bom + document.source : text,
    firstDocumentOnly,
    newValues,
    (from) =>
      patchStepwise(from, newValues) ??
      rewriteWholeDocument(parseValuesDocumentCached(from) ?? firstDocumentOnly, newValues),
  )
}

/**
 * Each step parses the text again; with more changes than this, all changed top-level keys are rewritten at
 * once.
 */
const maxSteps = 100

/**
 * Applies all changes at once; if that fails, applies them in halves, and rewrites more and more around a
 * single failing change.
 */
function patchStepwise(text: string, newValues: JsonObject): string | null {
  const document = parseValuesDocumentCached(text)
  if (!document) return null
  const { values } = document
  if (isSameJson(values, newValues)) return text
  // First try the plain edit, then one that aligns comments, then one that also quotes multi-line strings.
  const quotingDocument = { ...document, style: { ...document.style, isQuoted: true } }
  const fullyPatched =
    attemptPatch(document, newValues) ??
    attemptPatch(document, newValues, { alignsComments: true }) ??
    attemptPatch(quotingDocument, newValues, { alignsComments: true })
  if (fullyPatched !== null) return fullyPatched
  const changes = findChangedPaths(values, newValues)
  if (changes.length > 1 && changes.length <= maxSteps) {
    const halfPatched = patchStepwise(
      text,
      applyFirstChanges(values, newValues, Math.floor(changes.length / 2)),
    )
    return halfPatched === null ? null : patchStepwise(halfPatched, newValues)
  }
  const changeDepth = changes.length === 1 ? (changes[0]?.length ?? 1) : 1
  for (let depth = changeDepth; depth > 0; depth--) {
    const patched = attemptPatch(document, newValues, { maxDepth: depth, alignsComments: true })
    if (patched !== null) return patched
  }
  return null
}
