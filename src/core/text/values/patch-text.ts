import { type JsonObject, isObject, type Json, type Path } from '../json.ts'
import { patchValue } from './patch-document.ts'
import { patchDocuments } from './patch-documents.ts'
import { withMovedComments } from './moved-values.ts'
import { type Document, rememberedDocument } from './read-document.ts'
import { get, equals, put } from './tree.ts'
import { applySplices, type Patching, writeValue, dumpDocument } from './write-document.ts'
import { splitDocuments } from './documents.ts'

/**
 * Edits a document to have other values, and reads the result to verify it; null if that fails. Differences at `maxDepth` or deeper are
 * rewritten as a whole. `alignsComments` as in `Patching`.
 */
function attempt(
  document: Document,
  want: JsonObject,
  maxDepth: number,
  alignsComments: boolean,
): string | null {
  const { bom, source, root, eol, isUnended, rest, values } = document
  const patching: Patching = {
    document,
    splices: [],
    maxDepth,
    alignsComments,
    anchors: new Map(),
    anchorsChanged: false,
  }
  const place = { column: 0, hasColon: true, isItem: false, isInFlow: false, depth: 0 }
  if (root) patchValue(patching, { ...place, node: root, after: root.start }, values, want)
  else {
    const { tail } = writeValue(want, document.style, 'line')
    patching.splices.push({
      start: source.length,
      end: source.length,
      text: tail.map((line) => line + eol).join(''),
    })
  }
  // Otherwise the next document would become the first one.
  if (rest !== '' && Object.keys(want).length === 0 && root?.isFlow !== true)
    patching.splices.push({ start: source.length, end: source.length, text: `{}${eol}` })
  const patched = applySplices(source, patching.splices)
  if (patched === null) return null
  const ended = isUnended && patched.endsWith(eol) ? patched.slice(0, -eol.length) : patched
  const text = bom + ended + rest
  const read = rememberedDocument(text)
  return read && equals(read.values, want) ? text : null
}

/** The paths at which two trees differ, as deep as both have maps. */
function changedPaths(before: JsonObject, after: JsonObject): readonly Path[] {
  return [...new Set([...Object.keys(before), ...Object.keys(after)])].flatMap((key): readonly Path[] => {
    const old = get(before, [key])
    const current = get(after, [key])
    if (equals(old, current)) return []
    if (!isObject(old) || !isObject(current)) return [[key]]
    return changedPaths(old, current).map((path) => [key, ...path])
  })
}

/** An intermediate tree with the first `changes` of the differences applied, in the order of `changedPaths`. */
export function partlyChanged(before: JsonObject, after: JsonObject, changes: number): JsonObject {
  let left = changes
  const mix = (from: JsonObject, to: JsonObject): JsonObject => {
    const mixed: Record<string, Json> = {}
    for (const key of new Set([...Object.keys(from), ...Object.keys(to)])) {
      const old = Object.hasOwn(from, key) ? from[key] : undefined
      const current = Object.hasOwn(to, key) ? to[key] : undefined
      const chosen = equals(old, current)
        ? old
        : isObject(old) && isObject(current)
          ? mix(old, current)
          : left-- > 0
            ? current
            : old
      if (chosen !== undefined) put(mixed, key, chosen)
    }
    return mixed
  }
  return mix(before, after)
}

/**
 * Edits a values text to have the values `want` with minimal changes: comments, order, quotes, blank lines and line endings are kept.
 * Returns the text unchanged if it is unreadable or already has these values.
 */
export function patchText(text: string, want: JsonObject): string {
  const document = rememberedDocument(text)
  if (!document || equals(document.values, want)) return text
  const isSeveral = splitDocuments(document.rest).length > 0
  const each = isSeveral ? patchDocuments(text, want, patchText) : null
  if (each !== null) return each
  // Otherwise a later document would override changes in the first one, so the documents are merged.
  const first = isSeveral ? { ...document, rest: '' } : document
  return withMovedComments(
    isSeveral ? document.bom + document.source : text,
    first,
    want,
    (from) => patchStepwise(from, want) ?? dumpDocument(rememberedDocument(from) ?? first, want),
  )
}

/** Each step parses the text again; with more changes than this, all changed top-level keys are rewritten at once. */
const maxSteps = 100

/** Applies all changes at once; if that fails, applies them in halves, and rewrites more and more around a single failing change. */
function patchStepwise(text: string, want: JsonObject): string | null {
  const document = rememberedDocument(text)
  if (!document) return null
  const { values } = document
  if (equals(values, want)) return text
  const quoted = { ...document, style: { ...document.style, isQuoted: true } }
  const atOnce =
    attempt(document, want, Infinity, false) ??
    attempt(document, want, Infinity, true) ??
    attempt(quoted, want, Infinity, true)
  if (atOnce !== null) return atOnce
  const changes = changedPaths(values, want)
  if (changes.length > 1 && changes.length <= maxSteps) {
    const half = patchStepwise(text, partlyChanged(values, want, changes.length >> 1))
    return half === null ? null : patchStepwise(half, want)
  }
  const deepest = changes.length === 1 ? (changes[0]?.length ?? 1) : 1
  for (let depth = deepest; depth > 0; depth--) {
    const patched = attempt(document, want, depth, true)
    if (patched !== null) return patched
  }
  return null
}
