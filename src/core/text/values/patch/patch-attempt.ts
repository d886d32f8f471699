import type { JsonObject } from '../../json.ts'
import { patchValue } from './patch-value.ts'
import { type ValuesDocument, parseValuesDocumentCached } from '../read-document.ts'
import { isSameJson } from '../tree.ts'
import { applyTextReplacements, type PatchState, type ValuePlace } from './edit-children.ts'
import { formatBlockValue } from './format-value.ts'
import type { YamlNode } from '../syntax/nodes.ts'
import { assembleFileText } from './splice-document.ts'

// Makes one attempt to edit the text of a YAML document so that it has new values. An edit can go wrong in
// unusual YAML, so the result is parsed again and compared with the new values.

interface AttemptOptions {
  /**
   * A changed value at this depth or deeper is written anew as a whole, and loses its formatting. A top-level
   * key has the depth 1. By default, each value is edited part by part.
   */
  readonly wholeRewriteDepth?: number
  /** Whether comments move left to the column of their keys. */
  readonly shouldAlignComments?: boolean
}

/** Returns the text of the file with the new values, or null if the attempt fails. */
export function editAndVerify(
  document: ValuesDocument,
  newValues: JsonObject,
  { wholeRewriteDepth = Infinity, shouldAlignComments = false }: AttemptOptions = {},
): string | null {
  const state: PatchState = {
    document,
    replacements: [],
    wholeRewriteDepth,
    shouldAlignComments,
    // The edits record here what happens to YAML anchors (`&name`), because aliases (`*name`) depend on them.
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
 * Describes where the root stands. A value usually follows `key:` or a dash, but the root follows nothing.
 */
function createRootPlace(root: YamlNode): ValuePlace {
  return {
    node: root,
    offsetAfterColonOrDash: root.start,
    column: 0,
    // The root has no colon. But false would make `patchValue` insert one, as it does for the key in `{a}`.
    hasColon: true,
    isItem: false,
    isInFlow: false,
    depth: 0,
  }
}
