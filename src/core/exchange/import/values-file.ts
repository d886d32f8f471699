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
//
// The user's file may be a "template": it has placeholders that another tool fills in, and is not valid YAML.
// The import has then rewritten each such document, so that it can be parsed.

/** The YAML documents of an imported text. */
interface PlainDocuments {
  /** All documents, as the user wrote them. */
  readonly documents: readonly SourceDocument[]
  /**
   * One entry for each document that is a map, but not a Kubernetes object. `object` is the parsed map, and
   * `document` is its text. For a template, that is the rewritten text.
   */
  readonly plainMaps: readonly ObjectInDocument[]
  /** Whether all documents are readable and none is a Kubernetes object. */
  readonly canBeValuesFile: boolean
}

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

/**
 * Selects the maps that hold the values for vCluster, and merges them into one release. Returns null if no
 * map has vCluster settings.
 */
export function mergeVclusterMapsIntoRelease(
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
  plainDocuments: PlainDocuments,
  selectedMaps: readonly ObjectInDocument[],
): FoundRelease | null {
  const selectedDocuments = selectedMaps.map(({ document }) => document)
  const [firstDocument] = selectedDocuments
  if (!firstDocument) return null
  const hasAllDocuments = selectedDocuments.length === plainDocuments.documents.length
  const isTemplate = hasRewrittenDocument(selectedDocuments, plainDocuments.documents)

  // The user's text can serve as the values file only if nothing in it was left out or rewritten.
  const valuesText = hasAllDocuments && !isTemplate ? text : joinDocuments(selectedDocuments)

  // The origin tells where the values are written, and can name only one continuous piece of text. That is
  // the first selected document, unless several documents together make up the whole text.
  const doSeveralDocumentsFillText = selectedDocuments.length > 1 && hasAllDocuments
  const valuesOrigin = doSeveralDocumentsFillText
    ? createTopLevelOrigin(text)
    : createTopLevelOrigin(firstDocument.text, firstDocument.linesBefore)

  const values = mergeValuesInOrder(selectedMaps.map(({ object }) => object))
  return {
    ...wrapValuesAsRelease(firstDocument, values, { valuesText, valuesOrigin }),
    notes: isTemplate ? [createConvertedTemplateNote()] : [],
    isValuesFile: plainDocuments.canBeValuesFile && !isTemplate,
  }
}

/** A rewritten document is recognised by its text, which none of the original documents has. */
function hasRewrittenDocument(
  selectedDocuments: readonly SourceDocument[],
  originalDocuments: readonly SourceDocument[],
): boolean {
  const originalTexts = new Set(originalDocuments.map(({ text }) => text))
  return selectedDocuments.some(({ text }) => !originalTexts.has(text))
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

/** Tells the user that we changed a template to make it valid YAML, which is needed to apply edits to it. */
function createConvertedTemplateNote(): ImportNote {
  return createCautionNote(
    t`Placeholders of another tool were put in quotes and its other lines commented out, so that the file is valid YAML. Undo this before that tool reads the file.`,
  )
}
