import {
  detectCellSeparation,
  hasMultipleSpacesBetweenWords,
  readTableCells,
  readTableHeading,
} from '../../text/tables/table.ts'
import { joinWrappedLines, startsWithKind } from './repair-wrapped-tables.ts'

// Splits a table that kubectl or helm has printed into cells. The terminal may have wrapped or cut its lines.

/** The cells of a row by the title of their column. An empty cell is undefined. */
export type CellsByColumn = Readonly<Record<string, string | undefined>>

export interface PrintedTable {
  /** The titles of the columns that were read completely. */
  readonly columns: ReadonlySet<string>
  /** Each row object is only built when it is needed. */
  readonly rows: Iterable<CellsByColumn>
  /** The rows of a wizard table with too few or too many cells. Only their first cells can be trusted. */
  readonly brokenRows: Iterable<CellsByColumn>
}

/** A table whose lines are split into cells, but not checked yet. */
interface CellGrid {
  readonly titles: readonly string[]
  readonly rows: readonly (readonly string[])[]
  /** A row with fewer cells is only a part of a wrapped line. */
  readonly minCellCount: number
}

/** No output of kubectl has this many columns. */
const maxColumnCount = 60
const emptyTable: PrintedTable = { columns: new Set(), rows: [], brokenRows: [] }
const firstTitlePattern = /^\s*(?:KIND|NAMESPACE|NAME)(?:\s|$)/
/** Matches what kubectl prints in a cell without a value, such as `<none>`. */
const missingValuePattern = /^<(?:none|unset|unknown)>$/

/**
 * Reads a table from its heading and the lines below it. The table is empty if its lines do not fit together.
 * @param cutWidth the number of characters after which the terminal cut all lines, or 0 if it did not
 */
export function readTable(lines: readonly string[], cutWidth: number): PrintedTable {
  const grid = splitIntoCells(joinWrappedLines(lines), cutWidth)
  if (grid === null) return emptyTable
  // If the first column is KIND, each row starts with a kind such as `Node`. Wrapped lines are then always
  // joined correctly. In any other table, a part of a wrapped line may be left over.
  const { titles, rows } = grid
  const columns = new Set(titles)
  if (titles[0] !== 'KIND')
    return hasBrokenRow(grid) ? emptyTable : { columns, rows: iterateRows(grid), brokenRows: [] }
  const isWhole = (cells: readonly string[]): boolean =>
    cells.length === titles.length && cells.at(-1)?.trim() !== ''
  return {
    columns,
    rows: iterateRows({ ...grid, rows: rows.filter(isWhole) }),
    brokenRows: iterateRows({ ...grid, rows: rows.filter((cells) => !isWhole(cells)) }),
  }
}

/** Checks whether a line starts with KIND, NAMESPACE or NAME, and has no lower-case letters. */
export function isKubectlTableHeading(line: string): boolean {
  return firstTitlePattern.test(line) && !/[a-z]/.test(line)
}

/** Returns null if the heading has too few or too many titles for a table. */
function splitIntoCells(lines: readonly string[], cutWidth: number): CellGrid | null {
  const [headingLine = '', ...bodyLines] = lines
  const heading = readTableHeading(headingLine)
  const { titles } = heading
  if (titles.length < 2 || titles.length > maxColumnCount) return null
  const isWizardTable = titles[0] === 'KIND'
  const rowLines = bodyLines.filter(
    (line) => hasSeparatorsOfHeading(line, headingLine) || (isWizardTable && startsWithKind(line)),
  )
  const cellSeparation = detectCellSeparation(rowLines, heading)
  const rows = rowLines.map((line) =>
    isWizardTable && cellSeparation !== 'aligned'
      ? splitOutsideBrackets(line)
      : readTableCells(line, heading, cellSeparation),
  )
  const grid = { titles, rows, minCellCount: countRequiredCells(headingLine, titles.length) }

  // A line as long as `cutWidth` was probably cut, perhaps in the middle of a word. We then drop the last
  // column. The length says nothing if an editor or a chat has changed the spacing, so that the cells are no
  // longer aligned below their titles.
  const hasOriginalSpacing = cellSeparation === 'aligned'
  const hasCutLine = cutWidth > 0 && [headingLine, ...rowLines].some((line) => line.length === cutWidth)
  return hasOriginalSpacing && hasCutLine ? dropLastColumn(grid) : grid
}

/** A wizard table has no empty cells, and spaces only within cells such as `map[a:1 b:2]`. */
function splitOutsideBrackets(line: string): readonly string[] {
  const cells: string[] = []
  let depth = 0
  for (const word of line.trim().split(/\s+/)) {
    cells.push(depth > 0 ? `${cells.pop()} ${word}` : word)
    depth += word.split('[').length - word.split(']').length
  }
  return cells
}

/** Checks whether a line separates cells as the heading does: with tabs, or with several spaces. */
function hasSeparatorsOfHeading(line: string, headingLine: string): boolean {
  if (headingLine.includes('\t')) return line.includes('\t')
  if (hasMultipleSpacesBetweenWords(headingLine)) return hasMultipleSpacesBetweenWords(line)
  // The titles are separated by single spaces, so any line can be a row.
  return true
}

/** Returns how many cells a complete row has at least. That depends on what separates the cells. */
function countRequiredCells(headingLine: string, columnCount: number): number {
  // Tabs: if the last cell is empty, the tab before it may have been trimmed from the end of the line.
  if (headingLine.includes('\t')) return columnCount - 1
  // Several spaces, as kubectl prints them: every cell must be there.
  if (hasMultipleSpacesBetweenWords(headingLine)) return columnCount
  // Single spaces: an empty cell leaves no trace, so any number of cells may be missing.
  return 1
}

function dropLastColumn(grid: CellGrid): CellGrid {
  const titles = grid.titles.slice(0, -1)
  const rows = grid.rows.map((cells) => cells.slice(0, -1))
  return { titles, rows, minCellCount: titles.length }
}

/** Checks whether a row is really a part of a wrapped line, which `joinWrappedLines` did not repair. */
function hasBrokenRow({ titles, rows, minCellCount }: CellGrid): boolean {
  const nameIndex = titles.indexOf('NAME')
  const [firstRow = []] = rows
  return rows.some((cells) => {
    const hasValidCellCount = cells.length >= minCellCount && cells.length <= titles.length
    const startsWithText = /^\S/.test(cells[0] ?? '')
    // Either all names have a kind as their prefix, as in `pod/web-0`, or none has.
    const isNamedLikeFirstRow = cells[nameIndex]?.includes('/') === firstRow[nameIndex]?.includes('/')
    const hasSeparatorInCell = cells.some(hasMultipleSpacesBetweenWords)
    return !hasValidCellCount || !startsWithText || !isNamedLikeFirstRow || hasSeparatorInCell
  })
}

function* iterateRows({ titles, rows }: CellGrid): Generator<CellsByColumn> {
  for (const cells of rows) {
    yield Object.fromEntries(titles.map((title, index) => [title, parseCell(cells[index])]))
  }
}

function parseCell(cell = ''): string | undefined {
  const text = cell.trim()
  return text === '' || missingValuePattern.test(text) ? undefined : text
}
