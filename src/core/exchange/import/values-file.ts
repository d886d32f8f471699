import { t } from '../../../i18n/index.ts'
import type { KnownSettingsTree } from '../../chart/catalog/lifetimes.ts'
import { trimBlankStart } from '../../text/go/line-breaks.ts'
import type { JsonObject } from '../../text/json.ts'
import { mergeValuesFiles } from '../../text/values/coalesce.ts'
import type { SourceDocument } from '../../text/values/documents.ts'
import type { FoundRelease } from './found-release.ts'
import type { ObjectInDocument } from './read-documents.ts'
import { unwrapSubchart } from './releases.ts'
import { type ImportNote, createCautionNote } from './result.ts'
import { detectValuesFormat } from './values-format.ts'

// Builds the import's result for a plain values file, which has no name, namespace or chart version. The
// `origin` of a result says where the values are: in a text with this offset, at the path `at`.

/** Wraps values that have no surrounding object. */
export const createValuesRelease = (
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

/** Wraps a text that is a values file as a whole. */
export const createWholeFileRelease = (text: string, values: JsonObject): FoundRelease =>
  createValuesRelease({ text, linesBefore: 0 }, values, {
    valuesText: text,
    valuesOrigin: { text, valuesPath: [], lineOffset: 0, columnOffset: 0 },
  })

interface PlainDocuments {
  readonly documents: readonly SourceDocument[]
  readonly maps: readonly ObjectInDocument[]
  /** Whether the text contains nothing but maps, so that it can be a values file. */
  readonly isFile: boolean
}

/** Merges the documents that are values files, as Helm does. Returns null if there are none. */
export function findValuesDocuments(
  text: string,
  { documents, maps, isFile }: PlainDocuments,
  tree: KnownSettingsTree,
): FoundRelease | null {
  // Keep maps with vCluster settings, directly or below the key of a subchart. If there is one in a values
  // file, all its maps count.
  const vclusterMaps = maps.filter(
    ({ object }) => detectValuesFormat(object, tree) !== 'foreign' || unwrapSubchart(object, tree),
  )
  return mergeValuesDocuments(
    text,
    { documents, maps, isFile },
    isFile && vclusterMaps.length > 0 ? maps : vclusterMaps,
  )
}

/** Merges the selected maps into one values file. Returns null if none is selected. */
export function mergeValuesDocuments(
  text: string,
  { documents, isFile }: PlainDocuments,
  selectedMaps: readonly ObjectInDocument[],
): FoundRelease | null {
  const [first] = selectedMaps
  if (!first) return null
  const values = mergeValuesFiles(selectedMaps.map(({ object }) => object))
  const usesAllDocuments = selectedMaps.length === documents.length
  const originalTexts = new Set(documents.map((document) => document.text))
  // The text of a map differs from its document if placeholders had to be quoted.
  const isTemplate = selectedMaps.some(({ document }) => !originalTexts.has(document.text))
  const valuesText =
    usesAllDocuments && !isTemplate
      ? text
      : selectedMaps.map(({ document }) => trimBlankStart(document.text)).join('---\n')
  const origin =
    selectedMaps.length === 1 || !usesAllDocuments
      ? { text: first.document.text, valuesPath: [], lineOffset: first.document.linesBefore, columnOffset: 0 }
      : { text, valuesPath: [], lineOffset: 0, columnOffset: 0 }
  const notes = isTemplate ? [noteTemplate()] : []
  const release = createValuesRelease(first.document, values, { valuesText, valuesOrigin: origin })
  return { ...release, notes, isValuesFile: isFile && !isTemplate }
}

/** Tells the user that we changed a template to make it valid YAML, which is needed to apply edits to it. */
const noteTemplate = (): ImportNote =>
  createCautionNote(
    t`Placeholders of another tool were put in quotes and its other lines commented out, so that the file is valid YAML. Undo this before that tool reads the file.`,
  )
