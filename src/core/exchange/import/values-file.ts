import { t } from '../../../i18n/index.ts'
import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { trimLeadingBlankLines } from '../../text/go/line-breaks.ts'
import type { JsonObject } from '../../text/json.ts'
import { mergeValuesInOrder } from '../../text/values/coalesce.ts'
import type { SourceDocument } from '../../text/values/documents.ts'
import type { FoundRelease } from './found-release.ts'
import type { ObjectInDocument } from './read-documents.ts'
import type { TextOrigin } from './embedded-text.ts'
import { findVclusterSubchartValues } from './subchart-values.ts'
import { type ImportNote, createCautionNote } from './result.ts'
import { detectValuesFormat } from './values-format.ts'

// Builds the import's result for a plain values file, which has no name, namespace or chart version.

/**
 * Builds a release from plain values, which are not inside an object such as a HelmRelease. `valuesText` and
 * `valuesOrigin` are their YAML text and its position, or null if unknown.
 */
export const wrapValuesAsRelease = (
  document: SourceDocument,
  values: JsonObject,
  { valuesText, valuesOrigin }: Pick<FoundRelease, 'valuesText' | 'valuesOrigin'> = {
    valuesText: null,
    valuesOrigin: null,
  },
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

/** The YAML documents of an imported text. */
interface PlainDocuments {
  /** All documents, as the user wrote them. */
  readonly documents: readonly SourceDocument[]
  /**
   * The documents that parse to a map which is not a Kubernetes object. In each entry, `object` is the map,
   * and `document` has the text that was parsed.
   *
   * That text is usually the original. But a document may be invalid YAML because of another tool's
   * placeholders, such as `{{ name }}`. A "repaired" copy was then parsed instead, with the placeholders in
   * quotes.
   */
  readonly plainMaps: readonly ObjectInDocument[]
  /** Whether all documents are readable and none is a Kubernetes object. */
  readonly canBeValuesFile: boolean
}

/**
 * Selects the maps that hold the values for vCluster, and merges them into one release. Returns null if no
 * map has vCluster settings.
 */
export function findReleaseInPlainMaps(
  text: string,
  plainDocuments: PlainDocuments,
  knownSettings: KnownSettingsTree,
): FoundRelease | null {
  const vclusterMaps = plainDocuments.plainMaps.filter(({ object }) =>
    hasVclusterSettings(object, knownSettings),
  )
  if (vclusterMaps.length === 0) return null
  // Helm merges all documents of a values file, so all its maps are selected. In any other text, the maps
  // without vCluster settings may be unrelated.
  const selectedMaps = plainDocuments.canBeValuesFile ? plainDocuments.plainMaps : vclusterMaps
  return mergeMapsIntoRelease(text, plainDocuments, selectedMaps)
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
  { documents: originalDocuments, canBeValuesFile }: PlainDocuments,
  selectedMaps: readonly ObjectInDocument[],
): FoundRelease | null {
  const selectedDocuments = selectedMaps.map(({ document }) => document)
  const [firstDocument] = selectedDocuments
  if (!firstDocument) return null
  const areAllDocumentsSelected = selectedDocuments.length === originalDocuments.length
  // A repaired copy is not marked as such. We recognise it because its text is not among the originals.
  const originalTexts = new Set(originalDocuments.map((document) => document.text))
  const hasRepairedDocument = selectedDocuments.some((document) => !originalTexts.has(document.text))

  const canKeepUserText = areAllDocumentsSelected && !hasRepairedDocument
  const valuesText = canKeepUserText ? text : joinDocuments(selectedDocuments)

  // The origin is the one piece of text in which we later look for the line of a setting.
  let valuesOrigin = createTopLevelOrigin(firstDocument.text, firstDocument.linesBefore)
  // With several documents, the first one lacks some settings. The whole text has them all, but we can search
  // it only if it has no unrelated document.
  if (selectedDocuments.length > 1 && areAllDocumentsSelected) valuesOrigin = createTopLevelOrigin(text)

  const values = mergeValuesInOrder(selectedMaps.map(({ object }) => object))
  return {
    ...wrapValuesAsRelease(firstDocument, values, { valuesText, valuesOrigin }),
    notes: hasRepairedDocument ? [createRepairNote()] : [],
    isValuesFile: canBeValuesFile && !hasRepairedDocument,
  }
}

function joinDocuments(documents: readonly SourceDocument[]): string {
  return documents.map(({ text }) => trimLeadingBlankLines(text)).join('---\n')
}

/**
 * Creates the origin of values that fill a whole YAML text. That YAML text starts `linesBefore` lines below
 * the top of the imported text.
 */
function createTopLevelOrigin(yamlText: string, linesBefore = 0): TextOrigin {
  return { text: yamlText, valuesPath: [], lineOffset: linesBefore, columnOffset: 0 }
}

/** Tells the user that we keep the repaired text. We can apply edits only to valid YAML. */
function createRepairNote(): ImportNote {
  return createCautionNote(
    t`Placeholders of another tool were put in quotes and its other lines commented out, so that the file is valid YAML. Undo this before that tool reads the file.`,
  )
}
