import { identifyTableRow, normalizeObjectKind } from '../../core/text/tables/kinds.ts'
import { detectCellSeparation, type TableHeading, readTableCells } from '../../core/text/tables/table.ts'
import { readRowHealth } from './row-health.ts'
import { createPastedObject, type PastedObject, type PrintedRow } from './seen-object.ts'

// Parses Kubernetes objects and events from the tables in pasted output, such as those of `kubectl get`,
// `helm list` and `vcluster list`.

/** A line of a table, with what the text above it says about the table. */
export interface TableLine {
  readonly line: string
  readonly lineIndex: number
  readonly heading: TableHeading
  /** The kind of object that the table should list; empty if unknown. */
  readonly expectedKind: string
}

/** Matches two or more words in capitals, such as `NAME  READY  PORT(S)`. */
const capitalWordsPattern = /^\s*[A-Z][A-Z0-9()/.-]*(?:\s+[A-Z][A-Z0-9()/.-]*)+\s*$/
const commonColumnPattern = /\b(?:NAME|NAMESPACE|LAST SEEN|STATUS|KIND|CONDITION|FILENAME)\b/

/** Matches the heading of `vcluster list`: `NAME | NAMESPACE | STATUS`. */
const headingWithBarsPattern = /^\s*NAME\s+\|\s+NAMESPACE\s+\|/
/** Matches the line below that heading: `-----+-----`. */
const horizontalRulePattern = /^[-+\s]+$/

/** The headings of `kubectl get namespaces`, without and with `--show-labels`. */
const namespaceHeadings = ['NAME STATUS AGE', 'NAME STATUS AGE LABELS']

/** Matches the name of a Kubernetes object, as a part of the patterns below. */
const objectNameRegexSource = '[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?'
const objectNamePattern = new RegExp(`^${objectNameRegexSource}$`)

/** Matches `shop web-0 0/1 Pending 3 (2m ago) …`, where the namespace and the parentheses are optional. */
const podRowPattern = new RegExp(
  String.raw`^(?:(?<namespace>${objectNameRegexSource})\s+)?(?<name>${objectNameRegexSource})\s+(?<ready>\d+/\d+)\s+(?<status>[A-Z]\S*)\s+(?:\d+(?: \([^)]*\))?)\s`,
)
/** Matches `node-1 NotReady <none> 5d v1.34.0`. */
const nodeRowPattern = new RegExp(
  String.raw`^(?<name>${objectNameRegexSource})\s+(?<status>(?:Not)?Ready\S*)\s+\S+\s+\d+\w*\s+v\d`,
)
/** Matches `data-web-0 Pending`. */
const claimRowPattern = new RegExp(
  String.raw`^(?<name>${objectNameRegexSource})\s+(?<status>Pending|Lost|Terminating)\s*$`,
)

/** Checks whether a line is the heading of a table, and not a message in capitals. */
export function isTableHeading(line: string): boolean {
  return capitalWordsPattern.test(line) && commonColumnPattern.test(line)
}

/**
 * In the tables of `vcluster list`, replaces the bars between the columns with tabs: `dev | Running` becomes
 * `dev\tRunning`. Bars in other lines stay.
 */
export function convertColumnBarsToTabs(lines: readonly string[]): readonly string[] {
  const convertedLines: string[] = []
  let isInTable = false
  for (const line of lines) {
    const hasBars = line.includes('|')
    if (headingWithBarsPattern.test(line)) isInTable = true
    const isEndOfTable = !hasBars && !horizontalRulePattern.test(line)
    if (isEndOfTable) isInTable = false
    convertedLines.push(isInTable && hasBars ? joinCellsWithTabs(line) : line)
  }
  return convertedLines
}

function joinCellsWithTabs(line: string): string {
  const cells = line.split('|').map((cell) => cell.trim())
  return cells.join('\t')
}

/**
 * Returns the object or event in a line of a table; null if the line is not a row.
 * @param fallbackName the object's name if the table has no column NAME, as in `helm history`
 */
export function parseTableRow(tableLine: TableLine, fallbackName = ''): PastedObject | null {
  const { line, lineIndex, heading, expectedKind } = tableLine
  const row = parseCells(line, heading)
  const isEventTable = 'LAST SEEN' in row
  if (isEventTable) return createEventObject(row, lineIndex)

  const isNamespaceTable = namespaceHeadings.includes(heading.titles.join(' '))
  const kindHint = expectedKind || (isNamespaceTable ? 'namespace' : '')
  const { kind, name } = identifyTableRow(row['NAME'] ?? fallbackName, heading.titles, kindHint)
  if (!objectNamePattern.test(name)) return null
  return {
    ...createPastedObject(kind, name, lineIndex),
    cellsByColumn: row,
    namespace: row['NAMESPACE'] || undefined,
    labelsText: row['LABELS'] ?? '',
    images: row['IMAGES']?.split(',') ?? [],
    node: row['NODE'] === '<none>' ? undefined : row['NODE'],
    ...readRowHealth(kind, row),
  }
}

export function parseCells(line: string, heading: TableHeading): PrintedRow {
  const cells = readTableCells(line, heading, detectCellSeparation([line], heading))
  return Object.fromEntries(
    heading.titles.map((title, columnIndex) => [title, (cells[columnIndex] ?? '').trim()]),
  )
}

/**
 * An event gets the name of the object that it is about. A warning is marked like an object that is not
 * ready, because both show a fault.
 */
function createEventObject(row: PrintedRow, lineIndex: number): PastedObject {
  const [involvedKind = '', involvedName = ''] = (row['OBJECT'] ?? '').split('/')
  return {
    ...createPastedObject('event', involvedName, lineIndex),
    involvedKind: normalizeObjectKind(involvedKind),
    cellsByColumn: row,
    namespace: row['NAMESPACE'] || undefined,
    isReady: row['TYPE'] !== 'Warning',
  }
}

/** Recognises the row of a pod, a node or a volume claim by its shape. */
export function parseRowWithoutHeading(line: string, lineIndex: number): PastedObject | null {
  return parsePodRow(line, lineIndex) ?? parseNodeRow(line, lineIndex) ?? parseClaimRow(line, lineIndex)
}

function parsePodRow(line: string, lineIndex: number): PastedObject | null {
  const { namespace, name, ready = '', status = '' } = podRowPattern.exec(line)?.groups ?? {}
  if (name === undefined) return null
  const health = readRowHealth('pod', { READY: ready, STATUS: status })
  return { ...createPastedObject('pod', name, lineIndex), namespace, ...health }
}

function parseNodeRow(line: string, lineIndex: number): PastedObject | null {
  const { name, status = '' } = nodeRowPattern.exec(line)?.groups ?? {}
  if (name === undefined) return null
  return { ...createPastedObject('node', name, lineIndex), ...readRowHealth('node', { STATUS: status }) }
}

function parseClaimRow(line: string, lineIndex: number): PastedObject | null {
  const { name, status = '' } = claimRowPattern.exec(line)?.groups ?? {}
  if (name === undefined) return null
  return { ...createPastedObject('persistentvolumeclaim', name, lineIndex), status, isReady: false }
}
