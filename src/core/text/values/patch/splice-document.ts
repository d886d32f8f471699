import { applyTextReplacements, type TextReplacement } from './edit-children.ts'
import { findSourceLine } from '../syntax/nodes.ts'
import type { ValuesDocument } from '../read-document.ts'

// Replaces ranges in the first YAML document of a parsed values file, and puts the whole text together again.

/** Returns the whole text with the replacements applied. If two of their ranges overlap, none is applied. */
export function spliceDocument(document: ValuesDocument, replacements: readonly TextReplacement[]): string {
  const editedSource = applyTextReplacements(document.source, replacements)
  // There is no edited source if two ranges overlap.
  return assembleFileText(document, editedSource ?? document.source)
}

/**
 * Returns the text of the whole file, with `editedSource` as its first document. It keeps the byte order mark
 * and the later documents, and ends the first document without a line break if the original did.
 */
export function assembleFileText(document: ValuesDocument, editedSource: string): string {
  const { bom: byteOrderMark, eol } = document
  const shouldDropFinalNewline = document.lacksFinalNewline && editedSource.endsWith(eol)
  const firstDocumentText = shouldDropFinalNewline ? editedSource.slice(0, -eol.length) : editedSource
  return byteOrderMark + firstDocumentText + document.textAfterFirstDocument
}

/** Returns the replacement that deletes the whole lines of a comment, which must have no YAML beside it. */
export function createLineRemoval(
  { source }: ValuesDocument,
  comment: Pick<TextReplacement, 'start' | 'end'>,
): TextReplacement {
  const firstLine = findSourceLine(source, comment.start)
  const lastLine = findSourceLine(source, comment.end - 1)
  return { start: firstLine.start, end: lastLine.nextLineStart, text: '' }
}
