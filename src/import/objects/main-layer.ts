import { t } from '../../i18n/index.ts'
import { isObject, type JsonObject, type Path } from '../../core/text/json.ts'
import type { SourceDocument } from '../../core/text/values/documents.ts'
import { createYamlLocator } from '../../core/text/values/locate.ts'
import { getAtPath } from '../../core/text/values/tree.ts'
import { getYamlErrorReason } from '../../core/text/values/yaml.ts'
import { extractNestedText, splitLinesCached, type TextOrigin } from '../embedded-text.ts'
import { type FoundRelease, buildValuesElsewhereNote, readNonEmptyText } from '../found-release.ts'
import type { ObjectInDocument } from './read-documents.ts'
import { createImportFailure, type ImportFailure, type ImportNote } from '../result.ts'
import { readTemplatedValues } from '../templates.ts'

// Reads the "main layer" of a release's values: the values that are written in the installer's object itself,
// such as `spec.values` of a HelmRelease. The object is in one YAML document of an imported file.

export interface MainLayer {
  readonly ok: true
  readonly values: JsonObject
  /** The YAML of the values with its comments, or null if it is not available. */
  readonly valuesText: string | null
  /**
   * Lets a finding point to its line in the imported file. An origin has a piece of that file (`text`), the
   * position of the piece in the file, and the path of the values within the piece. Null if the values have
   * no place in the file.
   */
  readonly valuesOrigin: TextOrigin | null
  readonly notes?: readonly ImportNote[]
}

/** Matches a text that is only a placeholder, such as `{{ values }}` or `${VALUES}`. */
const solePlaceholderPattern = /^(?:\{\{[^\n]*\}\}|\$\{[^{}\n]*\})$/

/**
 * Reads the values at a path of an object. They can be a map, a string with YAML, a placeholder, or missing.
 */
export function readMainLayer(
  objectInDocument: ObjectInDocument,
  pathInObject: Path,
  releaseKind: FoundRelease['kind'],
): MainLayer | ImportFailure {
  const { document, documentValue } = objectInDocument
  const path = toPathInDocument(pathInObject, objectInDocument)
  const originInDocument: TextOrigin = {
    text: document.text,
    valuesPath: path,
    lineOffset: document.linesBefore,
    columnOffset: 0,
  }
  // We can add values to an object of Flux or Argo CD that has none yet. The origin then marks the place for
  // the new values.
  const canAddValues = releaseKind === 'flux' || releaseKind === 'argo-cd'
  const emptyLayer: MainLayer = {
    ok: true,
    values: {},
    valuesText: null,
    valuesOrigin: canAddValues ? originInDocument : null,
  }

  const trimmedString = readNonEmptyText(documentValue, path)?.trim() ?? ''
  const isPlaceholder = solePlaceholderPattern.test(trimmedString)
  if (isPlaceholder) return { ...emptyLayer, notes: [buildValuesElsewhereNote(trimmedString)] }

  const value = getAtPath(documentValue, path)
  if (isObject(value)) {
    const valuesText = extractNestedText(document.text, path)
    return { ok: true, values: value, valuesText, valuesOrigin: originInDocument }
  }
  if (Array.isArray(value) && value.length > 0) return createListFailure(path, document)
  if (typeof value === 'string') return readYamlString(value, path, document)
  return emptyLayer
}

/**
 * Converts a path that starts at the object to a path that starts at the top of the document. For example,
 * `spec.values` becomes:
 * - `items.0.spec.values` if the object is the first item of a list
 * - `values` if the user pasted only the content of `spec`, so that one outer level is omitted
 */
function toPathInDocument(
  pathInObject: Path,
  { path: pathToObject, omittedOuterLevels = 0 }: ObjectInDocument,
): Path {
  return [...pathToObject, ...pathInObject.slice(omittedOuterLevels)]
}

/** Names a field by its last two keys, such as `helm.values`. */
const formatFieldName = (path: Path): string => path.slice(-2).join('.')

function createListFailure(path: Path, document: SourceDocument): ImportFailure {
  const lineInDocument = createYamlLocator(document.text)(path)?.startLine ?? 1
  const message = t`${formatFieldName(path)} is a list, but must be a map of settings. Remove the "-".`
  return createImportFailure('unreadable', message, document.linesBefore + lineInDocument)
}

/** Reads values that are written as a string with YAML, such as `values: |` in an Argo CD Application. */
function readYamlString(yamlString: string, path: Path, document: SourceDocument): MainLayer | ImportFailure {
  const parsed = readTemplatedValues(yamlString)
  const { lineOffset, columnOffset } = locateYamlString(yamlString, path, document)
  if (!parsed.ok) {
    const message = t`The text in ${formatFieldName(path)}: ${getYamlErrorReason(parsed)}`
    return createImportFailure('unreadable', message, lineOffset + parsed.line, columnOffset + parsed.column)
  }
  // A path of the document cannot lead into a string. So the origin has the string as its text, and the
  // values are at the top of that text.
  const originInString: TextOrigin = { text: parsed.text, valuesPath: [], lineOffset, columnOffset }
  return { ok: true, values: parsed.values, valuesText: parsed.text, valuesOrigin: originInString }
}

/**
 * Returns the offsets that turn a position in a YAML string into a position in the imported file.
 *
 * It takes one line of the string as a sample, and searches the document for the sample. The offsets are the
 * distance between the two positions of the sample. All lines and columns count from 0.
 */
function locateYamlString(
  yamlString: string,
  path: Path,
  document: SourceDocument,
): Pick<TextOrigin, 'lineOffset' | 'columnOffset'> {
  const sample = findFirstNonBlankLine(yamlString)
  const { keyLine, lastLine } = findFieldLines(document, path)
  const documentLines = splitLinesCached(document.text)
  for (let line = keyLine + 1; line <= lastLine; line++) {
    const lineText = documentLines[line]
    if (lineText?.trim() !== sample.text) continue
    const lineInFile = document.linesBefore + line
    const columnInFile = lineText.indexOf(sample.text)
    return { lineOffset: lineInFile - sample.line, columnOffset: columnInFile - sample.column }
  }
  // The sample is not below the key if the string starts on the line of the key, as in `values: "a: 1"`.
  return { lineOffset: document.linesBefore + keyLine, columnOffset: 0 }
}

/** Returns the first line that is not blank, trimmed, and the position at which its text starts. */
function findFirstNonBlankLine(text: string): { text: string; line: number; column: number } {
  const lines = text.split('\n')
  const line = lines.findIndex((lineText) => lineText.trim() !== '')
  const untrimmedText = lines[line] ?? ''
  return { text: untrimmedText.trim(), line, column: untrimmedText.search(/\S/) }
}

/** Returns the line of a field's key and the last line of its value, both counted from 0. */
function findFieldLines(document: SourceDocument, path: Path): { keyLine: number; lastLine: number } {
  const range = createYamlLocator(document.text)(path)
  if (!range) return { keyLine: 0, lastLine: 0 }
  // The locator counts from 1.
  return { keyLine: range.startLine - 1, lastLine: range.endLine - 1 }
}
