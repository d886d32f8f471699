import { t } from '../../../i18n/index.ts'
import { isObject, type Json, type JsonObject, type Path } from '../../text/json.ts'
import { mergeValues } from '../../text/values/coalesce.ts'
import type { SourceDocument } from '../../text/values/documents.ts'
import { createYamlLocator } from '../../text/values/locate.ts'
import { getAtPath } from '../../text/values/tree.ts'
import { getYamlErrorReason } from '../../text/values/yaml.ts'
import { extractNestedText, splitLinesCached, type TextOrigin } from './embedded-text.ts'
import { type FoundRelease, buildValuesElsewhereNote, readNonEmptyText } from './found-release.ts'
import type { SetOption } from './helm-set.ts'
import type { ObjectInDocument } from './read-documents.ts'
import { createImportFailure, type ImportFailure, type ImportNote } from './result.ts'
import { applySetOptions } from './set-options.ts'
import { readTemplatedValues } from './templates.ts'

// Reads and merges the values of a release for the readers of all installers, such as Flux and Argo CD. A
// reader only describes the layers: where an object has its values, and what the installer merges before and
// after them.

/**
 * Reads the release that an object describes, with access to all other objects of the text. Null for other
 * kinds of objects.
 */
export type ReleaseReader = (
  objectInDocument: ObjectInDocument,
  allObjects: readonly JsonObject[],
) => FoundRelease | ImportFailure | null

/** Creates the failure for an object whose values cannot be read. */
export const createUnreadableObjectFailure = (
  { document }: ObjectInDocument,
  problem: string,
): ImportFailure => createImportFailure('unreadable', problem, document.linesBefore + 1)

/** Matches a text that is only `{{ values }}` or `${VALUES}`. */
const solePlaceholderPattern = /^(?:\{\{[^\n]*\}\}|\$\{[^{}\n]*\})$/

/** For these kinds, we can write a map of values into the object even if it has none yet. */
const kindsWithValuesMap: ReadonlySet<FoundRelease['kind']> = new Set(['flux', 'argo-cd'])

/**
 * Values that the reader has decoded itself, because the object stores them in another form, such as base64.
 */
interface DecodedValues {
  readonly decodedValues: JsonObject
}

/** The values of a release, in the order in which its tool merges them: later ones win. */
export interface ValueLayers {
  readonly baseValues?: JsonObject
  /** The values that the object itself contains. `path` leads from the object to a map or a YAML string. */
  readonly mainValuesSource: { readonly path: Path } | DecodedValues
  readonly overridingValues?: JsonObject
  readonly setOptions?: readonly SetOption[]
}

/**
 * What a reader knows about a release, such as its title, chart and name. `buildRelease` adds the omitted
 * fields.
 */
export type DescribedRelease = Omit<
  FoundRelease,
  'ok' | 'values' | 'valuesText' | 'valuesOrigin' | 'document'
> & {
  readonly layers: ValueLayers
}

/** Builds the release that an object describes, with its merged values. */
export function buildRelease(
  objectInDocument: ObjectInDocument,
  { layers, ...release }: DescribedRelease,
): FoundRelease | ImportFailure {
  const { path: objectPath, document, omittedOuterLevels = 0 } = objectInDocument
  const { baseValues = {}, mainValuesSource, overridingValues = {}, setOptions = [] } = layers
  const mainLayer = readMainLayer(mainValuesSource, objectInDocument, release.kind)
  if (!mainLayer.ok) return mainLayer
  const mergedLayers = mergeValues(mergeValues(baseValues, mainLayer.values), overridingValues)
  const { values, notes: setOptionNotes } = applySetOptions(mergedLayers, setOptions)
  // The user may have pasted an excerpt, such as only the `spec`. It lacks the outer levels of its object, so
  // it does not count as the definition of the release.
  const isWholeObject = omittedOuterLevels === 0
  const definitionField = isWholeObject
    ? { definition: { format: 'yaml' as const, source: document, objectPath } }
    : {}
  return {
    ...release,
    ok: true,
    values,
    valuesText: mainLayer.valuesText,
    valuesOrigin: mainLayer.valuesOrigin,
    document,
    ...definitionField,
    notes: [...(mainLayer.notes ?? []), ...release.notes, ...setOptionNotes],
  }
}

/** The values that an object itself contains, with their text and their place in the document. */
interface MainLayer extends Pick<FoundRelease, 'ok' | 'values' | 'valuesText' | 'valuesOrigin'> {
  readonly notes?: readonly ImportNote[]
}

function readMainLayer(
  mainValues: ValueLayers['mainValuesSource'],
  { path: objectPath, document, documentValue, omittedOuterLevels = 0 }: ObjectInDocument,
  kind: FoundRelease['kind'],
): MainLayer | ImportFailure {
  if ('decodedValues' in mainValues)
    return { ok: true, values: mainValues.decodedValues, valuesText: null, valuesOrigin: null }
  // An excerpt lacks the outer levels of the object, so the path within it is shorter.
  const valuesPath = [...objectPath, ...mainValues.path.slice(omittedOuterLevels)]
  // Even without values, a HelmRelease gets an origin: it marks the place where new values can be written.
  const emptyLayer: MainLayer = {
    ok: true,
    values: {},
    valuesText: null,
    valuesOrigin: kindsWithValuesMap.has(kind) ? createOrigin(valuesPath, document) : null,
  }
  const placeholder = findValuesPlaceholder(documentValue, valuesPath)
  if (placeholder !== null) return { ...emptyLayer, notes: [buildValuesElsewhereNote(placeholder)] }
  return readInlineValues(valuesPath, document, documentValue) ?? emptyLayer
}

/** Returns the placeholder if one stands for all values, as in `values: '{{values}}'`. */
function findValuesPlaceholder(documentValue: Json, valuesPath: Path): string | null {
  const text = readNonEmptyText(documentValue, valuesPath)?.trim() ?? ''
  return solePlaceholderPattern.test(text) ? text : null
}

const createOrigin = (path: Path, { text, linesBefore }: SourceDocument): TextOrigin => ({
  text,
  valuesPath: path,
  lineOffset: linesBefore,
  columnOffset: 0,
})

/**
 * Reads the values at a path of a document, which are a map or a string with YAML. Returns null if there are
 * none.
 */
function readInlineValues(
  path: Path,
  document: SourceDocument,
  documentValue: Json,
): MainLayer | ImportFailure | null {
  const value = getAtPath(documentValue, path)
  if (isObject(value))
    return {
      ok: true,
      values: value,
      valuesText: extractNestedText(document.text, path),
      valuesOrigin: createOrigin(path, document),
    }
  if (Array.isArray(value) && value.length > 0) {
    const lineInDocument = createYamlLocator(document.text)(path)?.startLine ?? 1
    const message = t`${formatFieldName(path)} is a list, but must be a map of settings. Remove the "-".`
    return createImportFailure('unreadable', message, document.linesBefore + lineInDocument)
  }
  return typeof value === 'string' ? readValuesFromYamlString(value, path, document) : null
}

/** Reads values that a document has as a string with YAML, such as `values: |` in an Argo CD Application. */
function readValuesFromYamlString(
  yamlText: string,
  path: Path,
  document: SourceDocument,
): MainLayer | ImportFailure {
  const parsed = readTemplatedValues(yamlText)
  const textStart = locateStringValue(yamlText, path, document)
  if (parsed.ok)
    return {
      ok: true,
      values: parsed.values,
      valuesText: parsed.text,
      valuesOrigin: { text: parsed.text, valuesPath: [], ...textStart },
    }
  const message = t`The text in ${formatFieldName(path)}: ${getYamlErrorReason(parsed)}`
  // The offsets count from 0 and the position of the error from 1, so the sums count from 1.
  const errorLine = textStart.lineOffset + parsed.line
  const errorColumn = textStart.columnOffset + parsed.column
  return createImportFailure('unreadable', message, errorLine, errorColumn)
}

/** Names a field by its last two keys, such as `helm.values`. */
const formatFieldName = (path: Path): string => path.slice(-2).join('.')

/**
 * Finds the line and column, both from 0, at which a string with YAML begins in the imported text. Usually
 * its lines follow the key's line and are indented.
 */
function locateStringValue(
  text: string,
  path: Path,
  document: SourceDocument,
): Pick<TextOrigin, 'lineOffset' | 'columnOffset'> {
  const { startLine, endLine } = createYamlLocator(document.text)(path) ?? { startLine: 1, endLine: 1 }
  const keyLineIndex = startLine - 1
  const stringLines = text.split('\n')
  const leadingBlankLineCount = stringLines.findIndex((line) => line.trim() !== '')
  const firstLine = stringLines[leadingBlankLineCount] ?? ''
  const firstContent = firstLine.trim()

  // Look for the first content of the string in the lines below the key.
  const documentLines = splitLinesCached(document.text)
  const lastLineIndex = endLine - 1
  let lineIndex = keyLineIndex + 1
  while (lineIndex <= lastLineIndex && documentLines[lineIndex]?.trim() !== firstContent) lineIndex++
  // A string such as `values: "a: 1"` has no content below its key, so it begins on the key's line.
  const isMissingBelowKey = lineIndex === lastLineIndex + 1
  if (isMissingBelowKey) return { lineOffset: document.linesBefore + keyLineIndex, columnOffset: 0 }

  const indentInDocument = (documentLines[lineIndex] ?? '').indexOf(firstContent)
  const indentInString = firstLine.search(/\S/)
  return {
    lineOffset: document.linesBefore + lineIndex - leadingBlankLineCount,
    columnOffset: indentInDocument - indentInString,
  }
}
