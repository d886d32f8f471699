import { t } from '../../i18n/index.ts'
import type { Path } from '../../core/text/json.ts'
import {
  describeRepeatedKey,
  locateRepeatedKeys,
  type RepeatedKeyLines,
} from '../../core/text/merge/repeated-keys.ts'
import { parseYamlRoots } from '../../core/text/values/syntax/read-nodes.ts'
import { findPlaceholderPaths } from '../../core/text/values/placeholders.ts'
import { isSameJson } from '../../core/text/values/tree.ts'
import { extractFirstDocument } from '../../core/text/values/documents.ts'
import type { FoundRelease } from '../found-release.ts'
import { type ImportNote, createCautionNote, createNotIncludedNote } from '../result.ts'
import type { SubchartValues } from '../subchart-values.ts'

// Builds the remarks (`ImportNote`) that tell the user about oddities in an imported text: placeholders,
// unused documents, the values of other charts, and duplicate keys.

/** These limits keep the notes short enough to be read. */
const maxNamesInNote = 5
const maxNameListLength = 200

/**
 * Returns the notes that a release already has, and those about its placeholders and the unused parts of its
 * text.
 * @param subchart is set if the values are those of a chart that has vCluster as a dependency
 */
export function listSourceNotes(
  release: FoundRelease,
  subchart: SubchartValues | null,
): readonly ImportNote[] {
  const notes = [...release.notes]
  const placeholderPaths = findPlaceholderPaths(release.values)
  if (placeholderPaths.length > 0) notes.push(createPlaceholdersNote(placeholderPaths))
  const { unusedDocuments = [] } = release
  if (unusedDocuments.length > 0) notes.push(createUnusedDocumentsNote(unusedDocuments))
  if (subchart) notes.push(createWrapperChartNote(subchart))
  else if (release.chart.gitChart === 'unknown') {
    const message = t`The chart comes from Git without a known release tag, so its version is unknown and may differ from the one assumed here.`
    notes.push(createCautionNote(message))
  }
  return notes
}

function createPlaceholdersNote(paths: readonly Path[]): ImportNote {
  if (paths.length === 1) {
    const message = t`One value is a placeholder that another tool fills in. It is kept and not checked.`
    return createCautionNote(message, paths[0])
  }
  return createCautionNote(
    t`${paths.length} values are placeholders that another tool fills in. They are kept and not checked.`,
  )
}

function createUnusedDocumentsNote(documentNames: readonly string[]): ImportNote {
  const shownNames = documentNames.slice(0, maxNamesInNote).join(', ')
  const remainingCount = documentNames.length - maxNamesInNote
  const message =
    remainingCount > 0
      ? t`Other documents in the text are not used: ${shownNames} and ${remainingCount} more.`
      : t`Other documents in the text are not used: ${shownNames}.`
  return createNotIncludedNote(message)
}

function createWrapperChartNote(subchart: SubchartValues): ImportNote {
  const { path } = subchart
  const otherChartNames = subchart.siblingKeys
  const message = t`These values are for a chart that has vCluster as a dependency; only those under "${path.join('.')}" are used.`
  if (otherChartNames.length === 0) return createCautionNote(message, path)
  const shownNames = otherChartNames.slice(0, maxNamesInNote).join(', ').slice(0, maxNameListLength)
  const otherChartsSentence = t`The other values are for other charts (${shownNames}).`
  return createCautionNote(`${message} ${otherChartsSentence}`, path)
}

/**
 * Returns a note for each duplicate key in the document of a release, and in a values text that is embedded
 * in it.
 */
export function listDuplicateKeyNotes({ document, valuesText }: FoundRelease): readonly ImportNote[] {
  const documentDuplicates = findDuplicateKeys(document.text)
  const notes = documentDuplicates.map(({ path, earlierLine, line: lineInDocument }): ImportNote => {
    const lineInText = document.linesBefore + lineInDocument
    const message = describeRepeatedKey({
      path,
      earlierLine: document.linesBefore + earlierLine,
      line: lineInText,
    })
    return { ...createCautionNote(message, path), line: lineInText }
  })
  if (valuesText === null) return notes
  // If the document contains the values text unchanged, it needs no second check. Embedded values usually
  // differ from the document's text, because they are indented or quoted there.
  if (document.text.includes(valuesText)) return notes

  for (const { path, earlierLine, line: lineInValues } of findDuplicateKeys(valuesText)) {
    // In the document, the same key has a longer path, such as `spec.values.a` for `a`.
    const isAlreadyReported = documentDuplicates.some((duplicate) => doesPathEndWith(duplicate.path, path))
    if (isAlreadyReported) continue
    const message = t`This key appears in lines ${earlierLine} and ${lineInValues} of the values; Helm ignores the first one.`
    notes.push(createCautionNote(message, path))
  }
  return notes
}

function doesPathEndWith(path: Path, suffix: Path): boolean {
  return isSameJson(path.slice(-suffix.length), suffix)
}

/**
 * Lists the duplicate keys in the first document of a YAML text, in order. A text that is not valid YAML by
 * itself, such as Terraform or the output of Helm, has none.
 */
export function findDuplicateKeys(text: string): readonly RepeatedKeyLines[] {
  const [root] = parseYamlRoots(extractFirstDocument(text))
  return locateRepeatedKeys(text, root ?? null)
}
