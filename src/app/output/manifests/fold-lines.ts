import { t } from '../../../i18n/index.ts'
import type { Explanation } from './explain-lines.ts'
import type { ListedObject } from './manifest-objects.ts'

/** A line of the editor: one line of the manifests, or a run of folded ones. */
export interface ShownRow {
  readonly text: string
  /** The number of its first line. */
  readonly first: number
  /** How many lines it stands for; 0 if it is not a fold. */
  readonly folded: number
}

export const allRows = (objects: readonly ListedObject[]): readonly ShownRow[] =>
  objects.flatMap(({ text, line }) =>
    text
      .split('\n')
      .slice(0, -1)
      .map((own, offset) => ({ text: own, first: line + offset, folded: 0 })),
  )

/**
 * Folds the lines that do not come from the user's values. The parent keys of the remaining lines stay visible, as do the kind and name of
 * their object.
 * @param opened the numbers of further lines to show
 */
export function foldedRows(
  { objects, lines }: Explanation,
  opened: ReadonlySet<number>,
): readonly ShownRow[] {
  const wanted = lines.filter(({ isYours, number }) => isYours || opened.has(number))
  const heads = [...new Set(wanted.map(({ path }) => path[0] ?? ''))].flatMap((index) => [
    [index, 'kind'],
    [index, 'metadata', 'name'],
  ])
  const blocks = new Set(
    [...heads, ...wanted.map(({ path }) => path)].flatMap((path) =>
      path.map((_, last) => JSON.stringify(path.slice(0, last + 1))),
    ),
  )
  const rows: ShownRow[] = []
  for (const row of allRows(objects)) {
    const path = lines[row.first - 1]?.path ?? []
    // `- name: etcd` is also the first line of its list item.
    const starts = /^ *- [\w.-]+:/.test(row.text) ? [path, path.slice(0, -1)] : [path]
    if (opened.has(row.first) || starts.some((start) => blocks.has(JSON.stringify(start)))) rows.push(row)
    else {
      const { first, folded } = (rows.at(-1)?.folded ? rows.pop() : undefined) ?? row
      rows.push({
        first,
        folded: folded + 1,
        text: folded === 0 ? row.text : `# › ${t`${folded + 1} lines`}`,
      })
    }
  }
  // A fold for one line would save nothing.
  return rows.map((row) => (row.folded === 1 ? { ...row, folded: 0 } : row))
}
