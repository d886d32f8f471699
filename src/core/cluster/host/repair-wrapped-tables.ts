import { isRowAligned, readTableHeading } from '../../text/tables/table.ts'
import { identifyWizardTable } from './columns.ts'
import { isHostKind } from './kinds.ts'

// Repairs kubectl tables that a narrow terminal has wrapped or cut. There are two sorts of tables:
// - A "wizard table" is the output of one of the `kubectl get -o custom-columns` commands that the wizard
//   asks the user to run. It is easy to repair, because each row begins with a kind, such as `Node`.
// - A "default table" is the usual output of a command such as `kubectl get nodes`.
//
// In both sorts, the header consists of titles in capitals, while a row also has lower-case letters.

/** The consecutive lines into which the terminal has wrapped the header or one row. */
type LineGroup = readonly string[]

/** The maximum size of a table whose lines are joined, including the padding. */
const maxJoinedChars = 16 * 1024 * 1024

/**
 * Joins the lines that a terminal or tmux has wrapped at its width, where it may have dropped spaces. A table
 * that is too large to repair is returned unchanged. The result has no lines if it is not clear which lines
 * belong together.
 */
export function joinWrappedLines(lines: readonly string[]): readonly string[] {
  const width = getMaxLineLength(lines)
  if (width * lines.length > maxJoinedChars) return lines
  const [header = ''] = lines
  return isWizardHeader(header) ? joinWizardTable(lines, width) : joinDefaultTable(lines, width)
}

function joinWizardTable(lines: readonly string[], width: number): readonly string[] {
  const secondLine = lines[1]
  // The second line continues the header unless it looks like a row.
  const isHeaderWrapped = secondLine !== undefined && !startsWithKind(secondLine) && !hasLowerCase(secondLine)
  if (!isHeaderWrapped) return lines
  const groups = groupLines(lines, (line) => !startsWithKind(line))
  // The terminal may have been wider than the longest line, because spaces at the end of a line get lost.
  // Titles are three spaces apart, so up to three spaces can be lost. We try each possible width, and take
  // the first at which the columns line up.
  const possibleLostSpaceCounts = [0, 1, 2, 3]
  const candidateTables = possibleLostSpaceCounts.map((spaceCount) => joinGroups(groups, width + spaceCount))
  return candidateTables.find(isCompleteWizardTable) ?? joinGroups(groups, width)
}

/**
 * Matches the end of a row that was wrapped within its last cell. That cell holds a version or a zone, so its
 * end is one word with a digit or hyphen. For example, `us-east-1a` can leave `st-1a` on the next line.
 */
const lastCellRestPattern = /^[\w.+-]*[\d-][\w.+-]*\s*$/

/**
 * Joins the lines of a table such as that of `kubectl get nodes`. Returns no lines if it is not clear which
 * lines belong together.
 */
function joinDefaultTable(lines: readonly string[], width: number): readonly string[] {
  const secondLine = lines[1] ?? ''
  const isHeaderWrapped = hasUpperCase(secondLine) && !hasLowerCase(secondLine)
  const groups = groupLines(lines, (line, previousLine) => {
    const isPreviousLineFull = previousLine.length === width
    // A full line proves nothing, because the longest row is always full, even if nothing was wrapped. So we
    // also require a sign of wrapping.
    const hasSignOfWrapping = isHeaderWrapped || lastCellRestPattern.test(line)
    return isPreviousLineFull && hasSignOfWrapping
  })
  // A row is about as long as the header. If it has fewer lines, a line break in it was probably not
  // recognised.
  const headerLineCount = groups[0]?.length ?? 0
  const hasIncompleteRow = groups.some((group) => group.length < headerLineCount)
  return hasIncompleteRow ? [] : joinGroups(groups, width)
}

function groupLines(
  lines: readonly string[],
  isContinuation: (line: string, previousLine: string) => boolean,
): readonly LineGroup[] {
  const groups: string[][] = []
  let previousLine = ''
  for (const line of lines) {
    const currentGroup = groups.at(-1)
    if (currentGroup && isContinuation(line, previousLine)) currentGroup.push(line)
    else groups.push([line])
    previousLine = line
  }
  return groups
}

/** Joins each group into one line, and restores the spaces that were dropped at the line breaks. */
function joinGroups(groups: readonly LineGroup[], terminalWidth: number): readonly string[] {
  return groups.map((group) => {
    const paddedLines = group.slice(0, -1).map((line) => line.padEnd(terminalWidth))
    const lastLine = group.at(-1) ?? ''
    return paddedLines.join('') + lastLine
  })
}

/**
 * Checks whether all columns of one of the wizard's tables are there, and each cell begins below its title.
 */
function isCompleteWizardTable([headerLine = '', ...rows]: readonly string[]): boolean {
  const header = readTableHeading(headerLine)
  const titles = new Set(header.titles)
  const hasAllColumns = identifyWizardTable(titles) !== null
  return hasAllColumns && rows.every((row) => isRowAligned(row, header))
}

/** Matches the last title of each wizard table. LIMITS is not the last in the one with ZONE. */
const lastWizardTitlePattern = /(?:PARAMETERS|IMAGES|^(?!.*ZONE).*LIMITS)\s*$/

/**
 * Counts the lines into which a terminal has wrapped the header of one of the wizard's tables. Returns 1 for
 * any other table.
 * @param lines the lines from the start of the header on
 */
export function countWrappedHeaderLines(lines: readonly string[]): number {
  const [firstLine = ''] = lines
  if (!isWizardHeader(firstLine)) return 1
  let header = ''
  for (const [index, line] of lines.entries()) {
    const startsNextTable = index > 0 && isWizardHeader(line)
    if (hasLowerCase(line) || startsNextTable) return 1
    header += line
    if (lastWizardTitlePattern.test(header)) return index + 1
  }
  return 1
}

/**
 * Finds the number of characters after which all lines were cut, as `less -S` and narrow terminals do.
 * Returns 0 if they were not cut.
 */
export function findCutWidth(tables: readonly (readonly string[])[]): number {
  const maxWidth = getMaxLineLength(tables.flat())
  const widestTables = tables.filter((lines) => lines.some((line) => line.length === maxWidth))
  // Tables with different headers are rarely equally wide by chance, unlike two copies of the same table.
  const distinctHeaders = new Set(widestTables.map(([header]) => header))
  return distinctHeaders.size > 1 ? maxWidth : 0
}

function getMaxLineLength(lines: readonly string[]): number {
  return lines.reduce((maxLength, line) => Math.max(maxLength, line.length), 0)
}

function isWizardHeader(line: string): boolean {
  return line.startsWith('KIND')
}

export function startsWithKind(line: string): boolean {
  const firstWord = /^\w*/.exec(line)?.[0] ?? ''
  return isHostKind(firstWord) || firstWord === 'ServiceAccount'
}

function hasUpperCase(line: string): boolean {
  return /[A-Z]/.test(line)
}

function hasLowerCase(line: string): boolean {
  return /[a-z]/.test(line)
}
