import { t } from '../../../i18n/index.ts'
import type { ManifestExplanation } from './explain-lines.ts'
import type { ListedObject } from './manifest-objects.ts'

// Builds the rows that the editor shows for the manifests. In the view "From your values", consecutive lines
// that come only from the chart are folded into one row.

/** A line of the editor: one line of the manifests, or a run of folded ones. */
export interface ShownRow {
  readonly text: string
  /** The number of its first line. */
  readonly first: number
  /** How many lines it replaces; 0 if it is not a fold. */
  readonly folded: number
}

export const listUnfoldedRows = (objects: readonly ListedObject[]): readonly ShownRow[] =>
  objects.flatMap(({ text, line }) =>
    text
      .split('\n')
      .slice(0, -1)
      .map((lineText, offset) => ({ text: lineText, first: line + offset, folded: 0 })),
  )

/**
 * Folds the lines that do not come from the user's values. The parent keys of the remaining lines stay
 * visible, as do the kind and name of their object.
 * @param opened the numbers of further lines to show
 */
export function listFoldedRows(
  { objects, lines }: ManifestExplanation,
  opened: ReadonlySet<number>,
): readonly ShownRow[] {
  const shownLines = lines.filter(({ isFromUserValues, number }) => isFromUserValues || opened.has(number))
  // A path starts with the index of its object. A line is visible if its path is one of these, or a prefix of
  // one.
  const kindAndNamePaths = [...new Set(shownLines.map(({ path }) => path[0] ?? ''))].flatMap((index) => [
    [index, 'kind'],
    [index, 'metadata', 'name'],
  ])
  const visiblePaths = new Set(
    [...kindAndNamePaths, ...shownLines.map(({ path }) => path)].flatMap((path) =>
      path.map((_, lastIndex) => JSON.stringify(path.slice(0, lastIndex + 1))),
    ),
  )
  const rows: ShownRow[] = []
  for (const row of listUnfoldedRows(objects)) {
    const path = lines[row.first - 1]?.path ?? []
    // `- name: etcd` is also the first line of its list item.
    const startedPaths = /^ *- [\w.-]+:/.test(row.text) ? [path, path.slice(0, -1)] : [path]
    if (opened.has(row.first) || startedPaths.some((start) => visiblePaths.has(JSON.stringify(start)))) {
      rows.push(row)
      continue
    }
    // Extend the previous fold, or start a new one.
    const previousRow = rows.at(-1)
    if (previousRow?.folded) {
      const folded = previousRow.folded + 1
      rows[rows.length - 1] = { first: previousRow.first, folded, text: `# › ${t`${folded} lines`}` }
    } else rows.push({ first: row.first, folded: 1, text: row.text })
  }
  // A fold for one line would save nothing.
  return rows.map((row) => (row.folded === 1 ? { ...row, folded: 0 } : row))
}
