// Splits the tables that kubectl, Helm, Flux and the vCluster CLI print into cells, even if pasting has
// changed their spacing.

/** The first line of a table, which has the title of each column. */
export interface TableHeading {
  readonly line: string
  readonly titles: readonly string[]
  /** Where each title begins in the line. */
  readonly titleOffsets: readonly number[]
}

/**
 * What separates the cells of a table. `gaps` and `words` arise when an editor or a chat changes the spacing.
 */
export type CellSeparation =
  | 'tabs'
  /** Each cell begins below the title of its column. */
  | 'aligned'
  /** Two or more spaces separate the cells. */
  | 'gaps'
  /** Single spaces separate the cells. */
  | 'words'

/** Matches the title of a column: one of the known titles with several words, or else a single word. */
const titlePattern =
  /(?:LAST|FIRST) SEEN|NODE SELECTOR|CREATED AT|NOMINATED NODE|READINESS GATES|ACCESS MODES|RECLAIM POLICY|(?:SYNC|HEALTH) STATUS|APP VERSION|EXPIRES ON|VOLUME ATTRIBUTES CLASS|\S+/g
/**
 * Matches the ` (default)` after the name of the default class, such as a storage class. The limit of 99
 * keeps the search fast in a long run of spaces.
 */
const defaultClassMarkPattern = /\s{1,99}\(default\)/
/** Matches the ` (5m ago)` after a number of restarts. */
const restartTimePattern = / \(\S+ ago\)/g

/** Reads the titles of the columns in the first line of a table. */
export function readTableHeading(line: string): TableHeading {
  const matches = [...line.matchAll(titlePattern)]
  return { line, titles: matches.map(([title]) => title), titleOffsets: matches.map(({ index }) => index) }
}

/** Finds out what separates the cells of these rows. */
export function detectCellSeparation(rows: readonly string[], heading: TableHeading): CellSeparation {
  if (heading.line.includes('\t')) return 'tabs'
  const isAligned =
    hasMultipleSpacesBetweenWords(heading.line) && rows.every((row) => isRowAligned(row, heading))
  if (isAligned) return 'aligned'
  // One cell may be missing, because an empty cell disappears in the spaces around it.
  const minCellCount = heading.titles.length - 1
  const splitsAtMultipleSpaces = (row: string): boolean =>
    hasMultipleSpacesBetweenWords(row) && readTableCells(row, heading, 'gaps').length >= minCellCount
  return rows.some(splitsAtMultipleSpaces) ? 'gaps' : 'words'
}

export function hasMultipleSpacesBetweenWords(line: string): boolean {
  return /\S\s{2,}\S/.test(line)
}

/** Checks whether no word of a row reaches into the next column. */
export function isRowAligned(row: string, heading: TableHeading): boolean {
  return heading.titleOffsets.every((titleOffset, columnIndex) => {
    const characterBeforeColumn = row[titleOffset - 1] ?? ' '
    return columnIndex === 0 || characterBeforeColumn === ' '
  })
}

/**
 * Returns the cells of a row. With `tabs` and `aligned`, the cells are not trimmed, and empty cells are
 * included.
 */
export function readTableCells(
  row: string,
  heading: TableHeading,
  separation: CellSeparation,
): readonly string[] {
  if (separation === 'tabs') return row.split('\t')
  if (separation === 'aligned') {
    return heading.titleOffsets.map((titleOffset, columnIndex) =>
      row.slice(titleOffset, heading.titleOffsets[columnIndex + 1]),
    )
  }
  // `(default)` is attached to the name before it, so that it does not become a cell of its own.
  const compactRow = row.trim().replace(defaultClassMarkPattern, '(default)')
  if (separation === 'gaps') return compactRow.split(/\s{2,}/)
  // The time of a restart is dropped, because its words would become cells too.
  return compactRow.replaceAll(restartTimePattern, '').split(/\s+/)
}
