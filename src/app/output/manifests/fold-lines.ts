import { t } from '../../../i18n/index.ts'
import type { Path } from '../../../core/index.ts'
import type { ExplainedLine, ManifestExplanation } from './explain-lines.ts'
import { type DisplayedManifest, listDownloadLineNumbers, splitIntoLines } from './manifest-objects.ts'

// Builds the rows that the editor shows for the manifests. In the view "From your values", consecutive lines
// that come only from the chart are folded into one row.

/** A row of the editor. It shows one line of the manifests, or stands for several folded lines. */
export interface ManifestEditorRow {
  readonly text: string
  readonly firstLineNumber: number
  /** The number in the margin. Folds and decoded lines have none. */
  readonly downloadLineNumber: number | null
  /** This is 0 if the row is not a fold. */
  readonly foldedLineCount: number
}

/** Matches a line that starts a list item and also holds its first key, such as `- name: etcd`. */
const listItemWithKeyPattern = /^ *- [\w.-]+:/

/** Returns one row for each line of the objects. */
export function listRowsWithoutFolds(objects: readonly DisplayedManifest[]): readonly ManifestEditorRow[] {
  const downloadLineNumbers = listDownloadLineNumbers(objects)
  return objects.flatMap((object) =>
    splitIntoLines(object.text).map((text, offset) => ({
      text,
      firstLineNumber: object.firstLineNumber + offset,
      downloadLineNumber: downloadLineNumbers[object.firstLineNumber + offset - 1] ?? null,
      foldedLineCount: 0,
    })),
  )
}

/**
 * Returns the rows for all lines, of which only some are visible: those that come from the user's values,
 * those in `unfoldedLineNumbers`, their parent keys, and the kind and name of their objects.
 */
export function listRowsWithFolds(
  { objects, lines }: ManifestExplanation,
  unfoldedLineNumbers: ReadonlySet<number>,
): readonly ManifestEditorRow[] {
  const wantedLines = lines.filter((line) => line.isFromUserValues || unfoldedLineNumbers.has(line.number))
  const visiblePathIds = collectVisiblePathIds(wantedLines)
  const isVisible = (row: ManifestEditorRow): boolean => {
    if (unfoldedLineNumbers.has(row.firstLineNumber)) return true
    const path = lines[row.firstLineNumber - 1]?.path ?? []
    if (visiblePathIds.has(toPathId(path))) return true
    // If a list item is visible, its first line is too, because that line has the dash that starts the item.
    const parentPath = path.slice(0, -1)
    return listItemWithKeyPattern.test(row.text) && visiblePathIds.has(toPathId(parentPath))
  }
  return foldHiddenRows(listRowsWithoutFolds(objects), isVisible)
}

/**
 * Collects the paths that stay visible: the path of each line, the kind and name of its object, and all their
 * parents. A path starts with the index of its object, such as `['0', 'spec', 'replicas']`.
 */
function collectVisiblePathIds(lines: readonly ExplainedLine[]): ReadonlySet<string> {
  const pathIds = new Set<string>()
  const addWithParents = (path: Path): void => {
    for (let length = 1; length <= path.length; length++) pathIds.add(toPathId(path.slice(0, length)))
  }
  const objectIndexes = new Set<string>()
  for (const { path } of lines) {
    addWithParents(path)
    const [objectIndex = ''] = path
    objectIndexes.add(objectIndex)
  }
  for (const objectIndex of objectIndexes) {
    addWithParents([objectIndex, 'kind'])
    addWithParents([objectIndex, 'metadata', 'name'])
  }
  return pathIds
}

function toPathId(path: Path): string {
  return JSON.stringify(path)
}

/** Replaces each run of hidden rows by a fold. */
function foldHiddenRows(
  rows: readonly ManifestEditorRow[],
  isVisible: (row: ManifestEditorRow) => boolean,
): readonly ManifestEditorRow[] {
  const resultRows: ManifestEditorRow[] = []
  let hiddenRun: ManifestEditorRow[] = []
  for (const row of rows) {
    if (isVisible(row)) {
      resultRows.push(...foldRun(hiddenRun), row)
      hiddenRun = []
    } else {
      hiddenRun.push(row)
    }
  }
  return [...resultRows, ...foldRun(hiddenRun)]
}

/**
 * Turns consecutive rows into one, such as `# › 12 lines`. A single row stays, because a fold would save
 * nothing.
 */
function foldRun(rows: readonly ManifestEditorRow[]): readonly ManifestEditorRow[] {
  const [firstRow] = rows
  if (!firstRow || rows.length === 1) return rows
  return [
    {
      firstLineNumber: firstRow.firstLineNumber,
      downloadLineNumber: null,
      foldedLineCount: rows.length,
      text: `# › ${t`${rows.length} lines`}`,
    },
  ]
}
