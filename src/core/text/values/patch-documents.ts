import { type JsonObject, isObject, type Path } from '../json.ts'
import { mergeValuesFiles } from './coalesce.ts'
import { findMovedValues } from './moved-values.ts'
import { diffValues, isSameJson, formatPath, getAtPath, setAtPath, unsetAtPath } from './tree.ts'
import { type SourceDocument, splitDocuments } from './documents.ts'
import { readValues } from './yaml.ts'

interface LocatedDocument {
  /** Offsets in the whole text. */
  readonly start: number
  readonly text: string
  readonly values: JsonObject
}

/**
 * Edits a values file with several documents, which Helm merges: each change goes to the document that has
 * the setting, and a moved value stays in its own. Markers, comments and other documents are kept. Null if
 * that is not possible.
 * @param patch edits a text with one document
 */
export function patchDocuments(
  text: string,
  newValues: JsonObject,
  patch: (text: string, documentValues: JsonObject) => string,
): string | null {
  const parts = locateDocuments(text)
  if (!parts) return null
  const oldValues = mergeValuesFiles(parts.map(({ values }) => values))
  const valuesByDocument = parts.map(({ values }) => values)
  const documentIndexByMovedPath = new Map(
    findMovedValues(oldValues, newValues).map(({ from, to }) => [
      formatPath(to),
      valuesByDocument.findLastIndex((values) => getAtPath(values, from) !== undefined),
    ]),
  )
  // `after` is the new value of a change. A removed key (undefined) is removed from all documents.
  for (const { path, after } of diffValues(oldValues, newValues)) {
    if (after !== undefined) {
      const index =
        documentIndexByMovedPath.get(formatPath(path)) ?? findOwningDocument(valuesByDocument, path)
      valuesByDocument[index] = setAtPath(valuesByDocument[index] ?? {}, path, after)
    } else
      for (const [index, values] of valuesByDocument.entries())
        valuesByDocument[index] = unsetAtPath(values, path)
  }
  // Edit from the end, so that the offsets of earlier documents stay valid.
  const changed = parts.reduceRight((result, part, index) => {
    const partValues = valuesByDocument[index] ?? {}
    if (isSameJson(partValues, part.values)) return result
    return (
      result.slice(0, part.start) + patch(part.text, partValues) + result.slice(part.start + part.text.length)
    )
  }, text)
  const parsed = readValues(changed)
  return parsed.ok && isSameJson(parsed.values, newValues) ? changed : null
}

/** Reads each document and finds its offset. Returns null if one cannot be read or found. */
function locateDocuments(text: string): readonly LocatedDocument[] | null {
  const lineStarts = [0]
  for (const { index, 0: end } of text.matchAll(/\r\n?|\n/g)) lineStarts.push(index + end.length)
  const parts = splitDocuments(text).map((document): LocatedDocument | null => {
    const start = findDocumentStart(text, document, lineStarts[document.linesBefore] ?? 0)
    const parsed = readValues(document.text)
    return start === null || !parsed.ok ? null : { start, text: document.text, values: parsed.values }
  })
  return parts.every((part) => part !== null) ? parts : null
}

/** A document begins at the start of its line, or after a marker there. */
const findDocumentStart = (text: string, document: SourceDocument, lineStart: number): number | null =>
  [lineStart, lineStart + '---'.length].find((start) => text.startsWith(document.text, start)) ?? null

/**
 * Returns the index of the last document that has the longest part of a path, because later documents
 * override earlier ones.
 */
function findOwningDocument(documents: readonly JsonObject[], path: Path): number {
  const depths = documents.map((values) => {
    const firstMissingIndex = path.findIndex(
      (_, index) => getAtPath(values, path.slice(0, index + 1)) === undefined,
    )
    const depth = firstMissingIndex < 0 ? path.length : firstMissingIndex
    // A document in which the path ends at a scalar or list ranks last.
    return isObject(getAtPath(values, path.slice(0, depth)) ?? null) || depth === path.length ? depth : -1
  })
  return depths.lastIndexOf(Math.max(...depths))
}
