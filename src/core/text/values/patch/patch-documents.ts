import { type JsonObject, isObject, type Path } from '../../json.ts'
import { mergeValuesInOrder } from '../coalesce.ts'
import { findMovedValues } from './moved-values.ts'
import { diffValues, isSameJson, formatPath, getAtPath, setAtPath, unsetAtPath } from '../tree.ts'
import { type SourceDocument, splitDocuments } from '../documents.ts'
import { readValues } from '../yaml.ts'

// Edits a values file with several YAML documents, which Helm merges. Each change goes to the document that
// has the setting. If a value moves to another path, as when a setting is renamed, it stays in its document.

interface LocatedDocument {
  /** The offset of the document in the whole text. */
  readonly start: number
  readonly text: string
  readonly values: JsonObject
}

const lineBreakPattern = /\r\n?|\n/g

/**
 * Returns the text with the new values. Markers, comments and unchanged documents are kept. Returns null if
 * that is not possible.
 * @param patchOneDocument edits a text with one document
 */
export function patchDocuments(
  text: string,
  newValues: JsonObject,
  patchOneDocument: (text: string, documentValues: JsonObject) => string,
): string | null {
  const documents = locateDocuments(text)
  if (!documents) return null
  const newValuesByDocument = distributeChanges(
    documents.map(({ values }) => values),
    newValues,
  )
  // Edit from the end, so that the offsets of earlier documents stay valid.
  let newText = text
  for (const [index, document] of [...documents.entries()].toReversed()) {
    const newDocumentValues = newValuesByDocument[index] ?? {}
    if (isSameJson(newDocumentValues, document.values)) continue
    const textBefore = newText.slice(0, document.start)
    const textAfter = newText.slice(document.start + document.text.length)
    newText = textBefore + patchOneDocument(document.text, newDocumentValues) + textAfter
  }
  const parsed = readValues(newText)
  return parsed.ok && isSameJson(parsed.values, newValues) ? newText : null
}

/** Returns the values that each document needs, so that together they give `newValues`. */
function distributeChanges(
  oldValuesByDocument: readonly JsonObject[],
  newValues: JsonObject,
): readonly JsonObject[] {
  const oldValues = mergeValuesInOrder(oldValuesByDocument)
  const documentIndexesByMovedPath = new Map<string, number>()
  for (const { from, to } of findMovedValues(oldValues, newValues)) {
    const documentIndex = oldValuesByDocument.findLastIndex((values) => getAtPath(values, from) !== undefined)
    documentIndexesByMovedPath.set(formatPath(to), documentIndex)
  }
  let valuesByDocument = [...oldValuesByDocument]
  for (const { path, after: newValue } of diffValues(oldValues, newValues)) {
    const isRemoval = newValue === undefined
    if (isRemoval) {
      valuesByDocument = valuesByDocument.map((values) => unsetAtPath(values, path))
    } else {
      const documentIndex =
        documentIndexesByMovedPath.get(formatPath(path)) ?? chooseDocumentIndex(valuesByDocument, path)
      valuesByDocument[documentIndex] = setAtPath(valuesByDocument[documentIndex] ?? {}, path, newValue)
    }
  }
  return valuesByDocument
}

/**
 * Chooses the document that has the longest part of a path. Among equals it takes the last, because later
 * documents override earlier ones.
 */
function chooseDocumentIndex(valuesByDocument: readonly JsonObject[], path: Path): number {
  const ranks = valuesByDocument.map((values) => rankDocument(values, path))
  return ranks.lastIndexOf(Math.max(...ranks))
}

/** The rank of a document that cannot take a path; any other document is better. */
const lowestRank = -1

/**
 * Counts how many leading keys of a path a document has: for the path `a.b.c`, the document `a: {b: {}}` has
 * 2. Returns `lowestRank` if the path runs into a scalar or a list.
 */
function rankDocument(values: JsonObject, path: Path): number {
  let existingPath: Path = []
  for (const key of path) {
    const longerPath = [...existingPath, key]
    if (getAtPath(values, longerPath) === undefined) {
      return isObject(getAtPath(values, existingPath)) ? existingPath.length : lowestRank
    }
    existingPath = longerPath
  }
  return path.length
}

/** Reads each document and finds its offset. Returns null if one cannot be read or found. */
function locateDocuments(text: string): readonly LocatedDocument[] | null {
  const lineStarts = [0]
  for (const lineBreak of text.matchAll(lineBreakPattern))
    lineStarts.push(lineBreak.index + lineBreak[0].length)
  const documents: LocatedDocument[] = []
  for (const document of splitDocuments(text)) {
    const start = findDocumentStart(text, document, lineStarts[document.linesBefore] ?? 0)
    const parsed = readValues(document.text)
    if (start === null || !parsed.ok) return null
    documents.push({ start, text: document.text, values: parsed.values })
  }
  return documents
}

/** A document begins at the start of its line, or after the marker `---` there. */
function findDocumentStart(text: string, document: SourceDocument, lineStart: number): number | null {
  const possibleStarts = [lineStart, lineStart + '---'.length]
  return possibleStarts.find((start) => text.startsWith(document.text, start)) ?? null
}
