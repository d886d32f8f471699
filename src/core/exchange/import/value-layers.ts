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

// Reads the values of a release from an installer's object, such as a HelmRelease or an Argo CD Application.
//
// The values come in layers: the main layer is written in the object, and the installer may merge other
// values before and after it. Each installer has a `ReleaseReader`, which describes these layers.
// `buildRelease` then reads and merges them.

/**
 * Reads the release that an object describes. Returns null if the object does not belong to this reader's
 * installer.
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

/**
 * Values that the reader has decoded itself, because the object stores them in another form, such as base64.
 */
interface DecodedValues {
  readonly decodedValues: JsonObject
}

/** The values of a release, in the order in which its installer merges them: later ones win. */
export interface ValueLayers {
  readonly baseValues?: JsonObject
  /** The values that the object itself contains. `path` leads from the object to a map or a YAML string. */
  readonly mainValuesSource: { readonly path: Path } | DecodedValues
  readonly overridingValues?: JsonObject
  readonly setOptions?: readonly SetOption[]
}

/**
 * What a reader knows about a release, such as its title, chart and name. `buildRelease` adds the other
 * fields of `FoundRelease`.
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
  const { baseValues = {}, mainValuesSource, overridingValues = {}, setOptions = [] } = layers
  const mainLayer = readMainLayer(mainValuesSource, objectInDocument, release.kind)
  if (!mainLayer.ok) return mainLayer
  const mergedLayers = mergeValues(mergeValues(baseValues, mainLayer.values), overridingValues)
  const { values, notes: setOptionNotes } = applySetOptions(mergedLayers, setOptions)
  return {
    ...release,
    ok: true,
    values,
    valuesText: mainLayer.valuesText,
    valuesOrigin: mainLayer.valuesOrigin,
    document: objectInDocument.document,
    ...buildDefinitionField(objectInDocument),
    notes: [...(mainLayer.notes ?? []), ...release.notes, ...setOptionNotes],
  }
}

/**
 * Builds the field `definition`, which says where the installer's object is written. The field is left out if
 * the user pasted only an excerpt of the object, such as the content of `spec`.
 */
function buildDefinitionField({
  path,
  document,
  omittedOuterLevels = 0,
}: ObjectInDocument): Pick<FoundRelease, 'definition'> {
  const isExcerpt = omittedOuterLevels > 0
  return isExcerpt ? {} : { definition: { format: 'yaml', source: document, objectPath: path } }
}

/** The values that an object itself contains. `valuesOrigin` is their place in the imported text. */
interface MainLayer extends Pick<FoundRelease, 'ok' | 'values' | 'valuesText' | 'valuesOrigin'> {
  readonly notes?: readonly ImportNote[]
}

function readMainLayer(
  source: ValueLayers['mainValuesSource'],
  objectInDocument: ObjectInDocument,
  kind: FoundRelease['kind'],
): MainLayer | ImportFailure {
  if ('decodedValues' in source)
    return { ok: true, values: source.decodedValues, valuesText: null, valuesOrigin: null }
  const { document, documentValue } = objectInDocument
  const valuesPath = toPathInDocument(source.path, objectInDocument)
  // We can add values to an object of Flux or Argo CD that has none yet. `valuesOrigin` then marks the place
  // for the new values.
  const canAddValues = kind === 'flux' || kind === 'argo-cd'
  const emptyLayer: MainLayer = {
    ok: true,
    values: {},
    valuesText: null,
    valuesOrigin: canAddValues ? createOrigin(valuesPath, document) : null,
  }
  const placeholder = findValuesPlaceholder(documentValue, valuesPath)
  if (placeholder !== null) return { ...emptyLayer, notes: [buildValuesElsewhereNote(placeholder)] }
  return readInlineValues(valuesPath, document, documentValue) ?? emptyLayer
}

/**
 * Converts a path that starts at the object to a path that starts at the top of the YAML document. For
 * example, `spec.values` becomes:
 * - `items.0.spec.values` if the object is the first item of a list
 * - `values` if the user pasted only the content of `spec`, so that one outer level is omitted
 */
function toPathInDocument(
  pathInObject: Path,
  { path: pathToObject, omittedOuterLevels = 0 }: ObjectInDocument,
): Path {
  return [...pathToObject, ...pathInObject.slice(omittedOuterLevels)]
}

/** Matches a text that is only `{{ values }}` or `${VALUES}`. */
const solePlaceholderPattern = /^(?:\{\{[^\n]*\}\}|\$\{[^{}\n]*\})$/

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
 * Finds the line and column, both from 0, at which a string with YAML begins in the imported text. `path`
 * leads to the key of the string.
 */
function locateStringValue(
  yamlText: string,
  path: Path,
  document: SourceDocument,
): Pick<TextOrigin, 'lineOffset' | 'columnOffset'> {
  // Take the first line of the string that is not blank.
  const stringLines = yamlText.split('\n')
  const searchedLineIndex = stringLines.findIndex((line) => line.trim() !== '')
  const searchedLine = stringLines[searchedLineIndex] ?? ''
  const searchedText = searchedLine.trim()

  // Search for that line below the key. The locator counts from 1, and its range starts at the key.
  const { startLine, endLine } = createYamlLocator(document.text)(path) ?? { startLine: 1, endLine: 1 }
  const keyLineOffset = document.linesBefore + startLine - 1
  const linesBelowKey = splitLinesCached(document.text).slice(startLine, endLine)
  const matchIndex = linesBelowKey.findIndex((line) => line.trim() === searchedText)
  const matchingLine = linesBelowKey[matchIndex]
  // A string such as `values: "a: 1"` is not found below its key, because it begins on the line of the key.
  if (matchingLine === undefined) return { lineOffset: keyLineOffset, columnOffset: 0 }

  // Go back from the match to the start of the string, over the string's own blank lines and indentation.
  const matchLineOffset = keyLineOffset + 1 + matchIndex
  return {
    lineOffset: matchLineOffset - searchedLineIndex,
    columnOffset: matchingLine.indexOf(searchedText) - searchedLine.search(/\S/),
  }
}
