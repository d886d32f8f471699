import { t } from '../i18n/index.ts'
import type { KnownSettingsTree } from '../core/chart/catalog/lifetimes.ts'
import { trimLeadingBlankLines } from '../core/text/go/line-breaks.ts'
import type { JsonObject } from '../core/text/json.ts'
import { mergeValuesInOrder } from '../core/text/values/coalesce.ts'
import type { SourceDocument } from '../core/text/values/documents.ts'
import type { FoundRelease } from './found-release.ts'
import type { ObjectInDocument } from './objects/read-documents.ts'
import type { TextOrigin } from './embedded-text.ts'
import { findVclusterSubchartValues } from './subchart-values.ts'
import { type ImportNote, createCautionNote } from './result.ts'
import { detectValuesFormat } from './versions/values-format.ts'

// Builds the import's result for a plain values file, which has no name, namespace or chart version.

/** The YAML of some values, for two uses. A field is null if there is no such YAML. */
interface ValuesYaml {
  /** The text that becomes the user's values file, with its comments. */
  readonly valuesText: string | null
  /** The piece of the imported text in which we later look for the line of a setting. */
  readonly valuesOrigin: TextOrigin | null
}

const noValuesYaml: ValuesYaml = { valuesText: null, valuesOrigin: null }

/**
 * Builds a release from plain values, which are not inside an object such as a HelmRelease.
 * @param document the part of the imported text in which the values were found, such as a whole script
 */
export const wrapValuesAsRelease = (
  document: SourceDocument,
  values: JsonObject,
  { valuesText, valuesOrigin }: ValuesYaml = noValuesYaml,
): FoundRelease => ({
  ok: true,
  kind: 'values',
  title: t`Values file`,
  values,
  valuesText,
  valuesOrigin,
  chart: { name: null, version: null, versionSource: '' },
  release: {},
  notes: [],
  document,
})

/** Builds a release from a text that consists only of the given values. */
export const wrapWholeTextAsRelease = (text: string, values: JsonObject): FoundRelease =>
  wrapValuesAsRelease({ text, linesBefore: 0 }, values, {
    valuesText: text,
    valuesOrigin: createTopLevelOrigin(text),
  })

/**
 * Creates the origin of values that fill a whole YAML text. That YAML text starts `linesBefore` lines below
 * the top of the imported text.
 */
function createTopLevelOrigin(yamlText: string, linesBefore = 0): TextOrigin {
  return { text: yamlText, valuesPath: [], lineOffset: linesBefore, columnOffset: 0 }
}

/** An imported text, split into its YAML documents. */
interface ParsedText {
  /** All documents, as the user wrote them. */
  readonly documents: readonly SourceDocument[]
  /**
   * One entry for each document that is a map, except for Kubernetes objects. An entry has the parsed map in
   * `object`, and the text that was parsed in `document`.
   *
   * That text is usually the original. But a document may be invalid YAML because of another tool's
   * placeholders, such as `{{ name }}`. A "repaired" copy was then parsed instead, with the placeholders in
   * quotes.
   */
  readonly plainMaps: readonly ObjectInDocument[]
  /** Whether all documents could be parsed, if need be after a repair, and none is a Kubernetes object. */
  readonly canBeValuesFile: boolean
}

/**
 * Selects the maps that hold the values for vCluster, and merges them into one release. Returns null if no
 * map has vCluster settings.
 */
export function findReleaseInPlainMaps(
  text: string,
  parsedText: ParsedText,
  knownSettings: KnownSettingsTree,
): FoundRelease | null {
  const vclusterMaps = parsedText.plainMaps.filter(({ object }) => hasVclusterSettings(object, knownSettings))
  if (vclusterMaps.length === 0) return null
  // Helm merges all documents of a values file, so all its maps are selected. In any other text, the maps
  // without vCluster settings may be unrelated.
  const selectedMaps = parsedText.canBeValuesFile ? parsedText.plainMaps : vclusterMaps
  return mergeMapsIntoRelease(text, parsedText, selectedMaps)
}

/** The settings can be at the top level, or below the key of a subchart. */
function hasVclusterSettings(map: JsonObject, knownSettings: KnownSettingsTree): boolean {
  return (
    detectValuesFormat(map, knownSettings) !== 'unrelated' ||
    findVclusterSubchartValues(map, knownSettings) !== null
  )
}

/**
 * Merges the selected maps into one release, as Helm merges values files. Returns null if none is selected.
 */
export function mergeMapsIntoRelease(
  text: string,
  { documents: originalDocuments, canBeValuesFile }: ParsedText,
  selectedMaps: readonly ObjectInDocument[],
): FoundRelease | null {
  const selectedDocuments = selectedMaps.map(({ document }) => document)
  const [firstDocument] = selectedDocuments
  if (!firstDocument) return null
  const isWholeTextSelected = selectedDocuments.length === originalDocuments.length
  // A repaired copy is not marked as such. We recognise it because its text is not among the originals.
  const originalTexts = new Set(originalDocuments.map((document) => document.text))
  const hasRepairedDocument = selectedDocuments.some((document) => !originalTexts.has(document.text))

  // The user's values file must be valid YAML with only the selected maps. If the imported text is anything
  // else, we assemble a new text.
  const canKeepImportedText = isWholeTextSelected && !hasRepairedDocument
  const valuesText = canKeepImportedText ? text : joinDocuments(selectedDocuments)

  // The origin cannot be assembled, because its line numbers must be those of the imported text. So the
  // origin is the first selected document, unless several selected documents fill the whole text.
  const valuesOrigin =
    isWholeTextSelected && selectedDocuments.length > 1
      ? createTopLevelOrigin(text)
      : createTopLevelOrigin(firstDocument.text, firstDocument.linesBefore)

  const values = mergeValuesInOrder(selectedMaps.map(({ object }) => object))
  return {
    ...wrapValuesAsRelease(firstDocument, values, { valuesText, valuesOrigin }),
    notes: hasRepairedDocument ? [createRepairNote()] : [],
    // This field promises that Helm can read the imported text as it is. A text that needed a repair breaks
    // that promise.
    isValuesFile: canBeValuesFile && !hasRepairedDocument,
  }
}

function joinDocuments(documents: readonly SourceDocument[]): string {
  return documents.map(({ text }) => trimLeadingBlankLines(text)).join('---\n')
}

/** Tells the user that we keep the repaired text. We can apply edits only to valid YAML. */
function createRepairNote(): ImportNote {
  return createCautionNote(
    t`Placeholders of another tool were put in quotes and its other lines commented out, so that the file is valid YAML. Undo this before that tool reads the file.`,
  )
}
