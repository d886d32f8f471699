import { normalizeObjectKind } from '../../core/text/tables/kinds.ts'
import { type TableHeading, readTableHeading } from '../../core/text/tables/table.ts'
import { readDescription } from './description.ts'
import { parseEventLine, type PastedEvent } from './events.ts'
import type { PastedCommand } from './pasted-command.ts'
import {
  findCommandAtLine,
  findEndOfDescription,
  findHelmReleaseAtLine,
  isStartOfDescription,
} from './section-starts.ts'
import { createPastedObject, type PastedObject } from './seen-object.ts'
import { clearConfigurationLines } from './configuration-lines.ts'
import { isTableHeading, parseRowWithoutHeading, parseTableRow, type TableLine } from './table-rows.ts'

// Splits pasted terminal output into sections, and reads the Kubernetes objects and events in them. A
// "description" is the output of `kubectl describe`.

/** A part of the text with at most one table, description or Helm release. */
export interface OutputSection {
  /** The index of its first line. */
  readonly start: number
  /** The last command at or above that line. */
  readonly command: PastedCommand | null
  /** The object of a description, or the release of `helm status`. */
  readonly describedObject: PastedObject | null
  readonly tableHeading: TableHeading | null
}

/** The sections of a text, and what they contain. */
export interface SectionedText {
  /** A copy of all lines, in which those that cannot report a fault, such as configuration, are blank. */
  readonly messageLines: string[]
  readonly sections: OutputSection[]
  readonly objects: PastedObject[]
  /** The object or event of each table row, by its line index. */
  readonly rowObjectsByLine: Map<number, PastedObject>
  /** The events that are not in a table. */
  readonly events: PastedEvent[]
}

/** Splits a text at its commands, table headings, descriptions and Helm releases. */
export function readSections(lines: readonly string[]): SectionedText {
  return new SectionReader(lines).readAll()
}

/** Matches a line between the rows of a table, such as `-----+-----`. */
const separatorLinePattern = /^[-+|\s]*$/

/** Matches a title such as `==> v1/Pod(related)`, which `helm status` puts above each of its tables. */
const helmTableTitlePattern = /^==> \S+\/(?<kind>\w+)(?:\(related\))?$/

/** Reads the lines from top to bottom, and keeps track of the current section. */
class SectionReader {
  readonly #lines: readonly string[]
  /** The same lines, but those that are configuration, such as the lines of a values file, are blank. */
  readonly #linesWithoutConfiguration: readonly string[]
  readonly #result: SectionedText
  #section: OutputSection = { start: 0, command: null, describedObject: null, tableHeading: null }
  /** The release whose objects `helm status` is listing. */
  #helmRelease: PastedObject | null = null
  /**
   * `helm status` names the kind of each table in a title. This is the last such kind; null in other output.
   */
  #kindInHelmTitle: string | null = null
  /**
   * The line of the last `helm history` row that was read in the current section; null before the first row.
   */
  #lastRevisionLineIndex: number | null = null

  constructor(lines: readonly string[]) {
    this.#lines = lines
    this.#linesWithoutConfiguration = clearConfigurationLines(lines)
    this.#result = {
      messageLines: [...this.#linesWithoutConfiguration],
      sections: [this.#section],
      objects: [],
      rowObjectsByLine: new Map(),
      events: [],
    }
  }

  readAll(): SectionedText {
    let lineIndex = 0
    while (lineIndex < this.#lines.length) lineIndex = this.#readNextPart(lineIndex)
    return this.#result
  }

  /** Reads a command, a description or a single line, and returns the index of the line after it. */
  #readNextPart(lineIndex: number): number {
    const line = this.#lines[lineIndex] ?? ''
    const isConfiguration = line !== '' && this.#linesWithoutConfiguration[lineIndex] === ''
    if (isConfiguration || isDatedLogLine(line)) return lineIndex + 1

    const commandMatch = findCommandAtLine(this.#lines, lineIndex)
    if (commandMatch) {
      this.#startSection(lineIndex, { command: commandMatch.command })
      this.#helmRelease = null
      this.#kindInHelmTitle = null
      return commandMatch.end
    }
    if (isStartOfDescription(this.#lines, lineIndex)) {
      const end = findEndOfDescription(this.#lines, lineIndex)
      this.#readDescription(lineIndex, end)
      return end
    }
    this.#readSingleLine(line, lineIndex)
    return lineIndex + 1
  }

  /** Starts a new section, which keeps the command of the current one unless `content` has another. */
  #startSection(start: number, content: Partial<OutputSection> = {}): void {
    this.#section = {
      start,
      command: this.#section.command,
      describedObject: null,
      tableHeading: null,
      ...content,
    }
    this.#lastRevisionLineIndex = null
    this.#result.sections.push(this.#section)
    if (this.#section.describedObject) this.#result.objects.push(this.#section.describedObject)
  }

  #readDescription(start: number, end: number): void {
    const lines = this.#lines.slice(start, end)
    const { object, ignoredBlocks } = readDescription(
      { start, lines },
      getRequestedKind(this.#section.command),
    )
    this.#startSection(start, { describedObject: object })
    // Blocks such as the spec cannot report a fault.
    for (const block of ignoredBlocks) this.#blankMessageLines(block.start, block.start + block.lines.length)
    for (const [offset, line] of lines.entries()) {
      const eventDetails = parseEventLine(line)
      if (eventDetails) this.#result.events.push({ lineIndex: start + offset, object, ...eventDetails })
    }
  }

  #readSingleLine(line: string, lineIndex: number): void {
    const helmRelease = findHelmReleaseAtLine(this.#lines, lineIndex)
    const kindInHelmTitle = helmTableTitlePattern.exec(line)?.groups?.['kind']
    if (isTableHeading(line)) {
      this.#startSection(lineIndex, { tableHeading: readTableHeading(line) })
    } else if (helmRelease) {
      this.#helmRelease = helmRelease
      this.#startSection(lineIndex, { describedObject: helmRelease })
    } else if (kindInHelmTitle !== undefined) {
      this.#kindInHelmTitle = normalizeObjectKind(kindInHelmTitle)
    } else if (this.#section.tableHeading) {
      this.#readTableLine(line, lineIndex, this.#section.tableHeading)
    } else {
      this.#readLoneLine(line, lineIndex)
    }
  }

  #readTableLine(line: string, lineIndex: number, heading: TableHeading): void {
    const isEndOfTable = line.trim() === ''
    if (isEndOfTable) {
      this.#startSection(lineIndex)
      return
    }
    if (separatorLinePattern.test(line)) return

    const expectedKind = this.#kindInHelmTitle ?? getRequestedKind(this.#section.command)
    const tableLine = { line, lineIndex, heading, expectedKind }
    const object = isHelmHistoryRow(tableLine) ? this.#readHelmRevision(tableLine) : parseTableRow(tableLine)
    if (!object) return
    const isTableOfHelmStatus = this.#kindInHelmTitle !== null
    if (isTableOfHelmStatus) object.namespace ??= this.#helmRelease?.namespace
    this.#addRow(object)
  }

  /**
   * Reads a row of `helm history`. Each row is a revision of the same release, and the newest comes last.
   * Only the newest revision counts, so this row replaces the previous revision.
   */
  #readHelmRevision(tableLine: TableLine): PastedObject | null {
    const previousRowIndex = this.#lastRevisionLineIndex
    this.#lastRevisionLineIndex = tableLine.lineIndex
    const { command, start: headingIndex } = this.#section

    const isFirstRevision = previousRowIndex === null
    if (isFirstRevision) {
      // No line between the heading and this row belongs to the newest revision.
      this.#blankMessageLines(headingIndex + 1, tableLine.lineIndex)
      return parseHelmRevision(tableLine, command, null)
    }
    // The error of the previous revision is outdated. That error may fill several lines, down to this row.
    this.#blankMessageLines(previousRowIndex, tableLine.lineIndex)
    const previousRevision = this.#undoAddRow(previousRowIndex)
    return parseHelmRevision(tableLine, command, previousRevision)
  }

  /** Reads a row that was pasted without its heading, or an event without its description. */
  #readLoneLine(line: string, lineIndex: number): void {
    const rowObject = parseRowWithoutHeading(line, lineIndex)
    if (rowObject) {
      this.#addRow(rowObject)
      return
    }
    const eventDetails = parseEventLine(line)
    if (!eventDetails) return
    // Only events that follow each other are known to be about one object.
    const previousEvent = this.#result.events.at(-1)
    const isBelowEvent = previousEvent?.lineIndex === lineIndex - 1
    const object = isBelowEvent ? previousEvent.object : createUnknownObject(lineIndex)
    this.#result.events.push({ lineIndex, object, ...eventDetails })
  }

  #addRow(object: PastedObject): void {
    this.#result.rowObjectsByLine.set(object.lineIndex, object)
    if (object.kind !== 'event') this.#result.objects.push(object)
  }

  /**
   * Reverses the last call of `#addRow`, which was for the given line, and returns the removed object.
   * Returns null if no object was added for that line.
   */
  #undoAddRow(lineIndex: number): PastedObject | null {
    const object = this.#result.rowObjectsByLine.get(lineIndex)
    if (!object) return null
    this.#result.rowObjectsByLine.delete(lineIndex)
    this.#result.objects.pop()
    return object
  }

  /** Blanks the lines from `start` to just before `end`, so that they are not searched for error messages. */
  #blankMessageLines(start: number, end: number): void {
    this.#result.messageLines.fill('', start, end)
  }
}

/**
 * Recognises `2026-12-22 09:00:00 …` without a regular expression. Most lines of long texts are such log
 * lines, which contain no objects.
 */
function isDatedLogLine(line: string): boolean {
  const yearLength = 4
  const firstCharacter = line.charAt(0)
  return firstCharacter >= '0' && firstCharacter <= '9' && line[yearLength] === '-'
}

/**
 * Returns `pod` for `kubectl get pods` or `kubectl describe pod`. Returns an empty string for other verbs,
 * and for a command that asks for several kinds.
 */
function getRequestedKind(command: PastedCommand | null): string {
  if (command?.verb !== 'get' && command?.verb !== 'describe') return ''
  const [kindArgument = ''] = command.args
  const hasSeveralKinds = kindArgument === 'all' || kindArgument.includes(',')
  return hasSeveralKinds ? '' : command.namedObject.kind
}

export function isHelmHistoryRow({ line, heading }: TableLine): boolean {
  const leadingNumberPattern = /^\s*\d+\s/
  return heading.titles[0] === 'REVISION' && leadingNumberPattern.test(line)
}

/** Matches `Upgrade "dev" failed` in a row of `helm history`. */
const releaseInHistoryPattern = /(?:Upgrade|Release|Rollback) "(?<name>[^"]+)"/

/** Parses a row of `helm history`. The result also tells whether any earlier revision has failed. */
function parseHelmRevision(
  tableLine: TableLine,
  command: PastedCommand | null,
  previousRevision: PastedObject | null,
): PastedObject | null {
  // The table has no column for the name of the release.
  const nameInCommand = command?.verb === 'history' ? command.namedObject.name : undefined
  const releaseName =
    nameInCommand ?? previousRevision?.name ?? releaseInHistoryPattern.exec(tableLine.line)?.groups?.['name']
  const revision = parseTableRow(tableLine, releaseName)
  const hasEarlierFailure = previousRevision?.hasFailedRevision || previousRevision?.status === 'failed'
  if (revision && hasEarlierFailure) revision.hasFailedRevision = true
  return revision
}

/**
 * Creates a stand-in for an object that was not pasted. It gets a unique made-up kind, so that two such
 * objects, which both lack a name, are not taken for the same one.
 */
function createUnknownObject(lineIndex: number): PastedObject {
  const uniqueKind = `fragment ${lineIndex}`
  const unknownName = ''
  return createPastedObject(uniqueKind, unknownName, lineIndex)
}
