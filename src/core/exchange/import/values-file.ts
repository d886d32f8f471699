import { t } from '../../../i18n/index.ts'
import type { Lifetimes } from '../../chart/catalog/lifetimes.ts'
import { trimBlankStart } from '../../text/go/line-breaks.ts'
import type { JsonObject } from '../../text/json.ts'
import { mergeAll } from '../../text/values/coalesce.ts'
import type { SourceDocument } from '../../text/values/documents.ts'
import type { FoundRelease } from './found-release.ts'
import type { PlacedObject } from './read-documents.ts'
import { unwrapSubchart } from './releases.ts'
import { type ImportNote, noteChanged } from './result.ts'
import { valuesFormat } from './values-format.ts'

/** Values without a surrounding object, which say nothing about their release. */
export const plainRelease = (
  source: SourceDocument,
  values: JsonObject,
  { text, origin }: Pick<FoundRelease, 'text' | 'origin'> = { text: null, origin: null },
): FoundRelease => ({
  ok: true,
  kind: 'values',
  title: t`Values file`,
  values,
  text,
  origin,
  chart: { name: null, version: null, why: '' },
  release: {},
  notes: [],
  source,
})

/** A text that is a values file as a whole. */
export const wholeFile = (text: string, values: JsonObject): FoundRelease =>
  plainRelease({ text, line: 0 }, values, { text, origin: { text, at: [], line: 0, column: 0 } })

interface PlainText {
  readonly documents: readonly SourceDocument[]
  readonly maps: readonly PlacedObject[]
  /** Whether the text contains nothing but maps, so that it can be a values file. */
  readonly isFile: boolean
}

/** The documents that are values files, merged like Helm does; null if there are none. */
export function plainValues(
  text: string,
  { documents, maps, isFile }: PlainText,
  tree: Lifetimes,
): FoundRelease | null {
  const known = maps.filter(
    ({ object }) => valuesFormat(object, tree) !== 'foreign' || unwrapSubchart(object, tree),
  )
  return mergedValuesFile(text, { documents, maps, isFile }, isFile && known.length > 0 ? maps : known)
}

/** Some of the maps as one values file; null if there are none. */
export function mergedValuesFile(
  text: string,
  { documents, isFile }: PlainText,
  ours: readonly PlacedObject[],
): FoundRelease | null {
  const [first] = ours
  if (!first) return null
  const values = mergeAll(ours.map(({ object }) => object))
  const isAll = ours.length === documents.length
  const given = new Set(documents.map((document) => document.text))
  const isTemplate = ours.some(({ source }) => !given.has(source.text))
  const written =
    isAll && !isTemplate ? text : ours.map(({ source }) => trimBlankStart(source.text)).join('---\n')
  const origin =
    ours.length === 1 || !isAll
      ? { text: first.source.text, at: [], line: first.source.line, column: 0 }
      : { text, at: [], line: 0, column: 0 }
  const notes = isTemplate ? [noteTemplate()] : []
  const found = plainRelease(first.source, values, { text: written, origin })
  return { ...found, notes, isFile: isFile && !isTemplate }
}

/** Edits cannot be applied to unreadable text, so the readable version replaces it. */
const noteTemplate = (): ImportNote =>
  noteChanged(
    t`Placeholders of another tool were put in quotes and its other lines commented out, so that the file is valid YAML. Undo this before that tool reads the file.`,
  )
