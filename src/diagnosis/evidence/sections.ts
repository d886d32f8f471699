import { toSingularKind } from '../../core/text/tables/kinds.ts'
import { type Heading, readTableHeading } from '../../core/text/tables/table.ts'
import { readDescription } from './description.ts'
import { readDescribedEvent, type SeenEvent } from './events.ts'
import { createPastedObject, type PastedObject } from './seen-object.ts'
import { blankSpecLines } from './specs.ts'
import {
  readRowHealth,
  isTableHeading,
  isRevision,
  parseRowObject,
  readBareRow,
  getTypedKind,
} from './table-rows.ts'
import { parsePastedCommand, type PastedCommand } from './pasted-command.ts'
import { measureIndent } from '../../core/text/basics.ts'

// Splits pasted terminal output into sections, and reads the Kubernetes objects and events in them. A
// "description" is the output of `kubectl describe`.

/** A part of the text with one command, and one table or description. */
export interface OutputSection {
  readonly start: number
  readonly command: PastedCommand | null
  readonly object: PastedObject | null
  readonly table: Heading | null
}

/** The parts of a text, and what they contain. */
export interface SectionedText {
  /** All lines of the text. A line that is not a message is replaced by an empty string. */
  readonly messages: string[]
  readonly sections: OutputSection[]
  readonly objects: PastedObject[]
  /** The object or event of each table row, by its line index. */
  readonly rows: Map<number, PastedObject>
  /** The events that are not in a table. */
  readonly events: SeenEvent[]
}

const maxContinuedLines = 50

/**
 * Returns the last line of the command that begins at `start`: a backslash at the end of a line continues it.
 */
function findLastLineOfCommand(lines: readonly string[], start: number): number {
  let last = start
  while (lines[last]?.endsWith('\\') && last + 1 < lines.length && last < start + maxContinuedLines) last++
  return last
}

const readMultilineCommand = (lines: readonly string[]): PastedCommand | null =>
  parsePastedCommand(
    lines.map((line, index) => (index === 0 ? line : line.trim()).replace(/\\$/, '')).join(' '),
  )

/** Most lines of long texts are of logs, which contain no tables: `2026-12-22 09:00:00 …`. */
const isLogLine = (line: string): boolean => {
  const firstCharacter = line.charAt(0)
  return firstCharacter >= '0' && firstCharacter <= '9' && line[4] === '-'
}

/**
 * Checks whether a description begins at a line. If it was copied with an indentation, its second line tells
 * it from a nested field.
 */
const isDescription = (lines: readonly string[], index: number): boolean =>
  /^\s*Name:\s+\S+\s*$/.test(lines[index] ?? '') &&
  (measureIndent(lines[index] ?? '') === 0 || /^\s+(?:Namespace|Roles):/.test(lines[index + 1] ?? ''))

/** Returns the line at which another output begins. Nested lines may contain anything, such as a script. */
function findEndOfDescription(lines: readonly string[], start: number): number {
  const indent = measureIndent(lines[start] ?? '')
  let end = start + 1
  for (; end < lines.length; end++) {
    const line = lines[end] ?? ''
    const isOther = isDescription(lines, end) || line.startsWith('NAME: ')
    if (measureIndent(line) <= indent && (isOther || parsePastedCommand(line) || isTableHeading(line))) break
  }
  return end
}

/**
 * Reads the release at the top of `helm status`, `helm install` and `helm upgrade`; returns null if none
 * begins here.
 */
function readRelease(lines: readonly string[], start: number): PastedObject | null {
  const [, name] = /^NAME: (\S+)\s*$/.exec(lines[start] ?? '') ?? []
  if (name === undefined) return null
  const head = lines.slice(start, start + 8).join('\n')
  const [, status] = /^STATUS: (\S+)/m.exec(head) ?? []
  if (status === undefined) return null
  return {
    ...createPastedObject('release', name, start),
    namespace: /^NAMESPACE: (\S+)/m.exec(head)?.[1],
    ...readRowHealth('release', { STATUS: status }),
  }
}

/** Reads the lines from top to bottom, and keeps track of the current section. */
class SectionReader {
  readonly #lines: readonly string[]
  readonly #text: SectionedText
  #section: OutputSection = { start: 0, command: null, object: null, table: null }
  /** The release whose resources `helm status` lists, and the kind in their last heading. */
  #release: PastedObject | null = null
  #listedKind = ''
  /** The line index of the last row of `helm history`. */
  #lastRevision = 0

  constructor(lines: readonly string[]) {
    this.#lines = lines
    this.#text = {
      messages: blankSpecLines(lines),
      sections: [this.#section],
      objects: [],
      rows: new Map(),
      events: [],
    }
  }

  read(): SectionedText {
    for (let index = 0; index < this.#lines.length;) {
      const line = this.#lines[index] ?? ''
      const isSpec = line !== '' && this.#text.messages[index] === ''
      index = isSpec || isLogLine(line) ? index + 1 : this.#readFrom(index, line)
    }
    return this.#text
  }

  /** Starts a new section, which keeps the command of the current one unless `fields` has another. */
  #open(start: number, fields: Partial<OutputSection> = {}): void {
    this.#section = { start, command: this.#section.command, object: null, table: null, ...fields }
    this.#text.sections.push(this.#section)
    if (fields.object) this.#text.objects.push(fields.object)
  }

  /**
   * Reads the command, description, heading or row that begins at a line, and returns the index of the line
   * after it.
   */
  #readFrom(index: number, line: string): number {
    const lines = this.#lines
    const last = findLastLineOfCommand(lines, index)
    const command =
      last === index ? parsePastedCommand(line) : readMultilineCommand(lines.slice(index, last + 1))
    if (command) {
      this.#open(index, { command })
      this.#release = null
      this.#listedKind = ''
      return last + 1
    }
    if (isDescription(lines, index)) return this.#readDescription(index)
    const release = readRelease(lines, index)
    // `helm status` puts headings such as `==> v1/Pod(related)` above its tables.
    const [, listedResource] = /^==> \S+\/(\w+)(?:\(related\))?$/.exec(line) ?? []
    if (isTableHeading(line)) this.#open(index, { table: readTableHeading(line) })
    else if (release) {
      this.#release = release
      this.#open(index, { object: release })
    } else if (listedResource !== undefined) this.#listedKind = toSingularKind(listedResource)
    else if (this.#section.table) this.#readRow(index, line, this.#section.table)
    else this.#readFragment(index, line)
    return index + 1
  }

  #readDescription(start: number): number {
    const end = findEndOfDescription(this.#lines, start)
    const lines = this.#lines.slice(start, end)
    const { object, silent } = readDescription(lines, start, getTypedKind(this.#section.command))
    this.#open(start, { object })
    for (const offset of silent) this.#text.messages[start + offset] = ''
    for (const [offset, line] of lines.entries()) {
      const event = readDescribedEvent(line, start + offset, object)
      if (event) this.#text.events.push(event)
    }
    return end
  }

  #readRow(index: number, line: string, table: Heading): void {
    // An empty line ends the table, and a separator line is skipped.
    if (line.trim() === '') this.#open(index)
    if (/^[-+|\s]*$/.test(line)) return
    const { command } = this.#section
    const kind = this.#listedKind || getTypedKind(command)
    // Of `helm history`, only the last revision is kept. It remembers whether an earlier one failed.
    const previousRevision = isRevision(line, table) ? this.#text.rows.get(this.#lastRevision) : undefined
    const release = isRevision(line, table) ? this.#startRevision(index, line) : undefined
    const object = parseRowObject(line, index, table, { kind, release })
    if (!object) return
    if (
      previousRevision &&
      previousRevision.lineIndex > this.#section.start &&
      (previousRevision.hasFailedRevision || previousRevision.status === 'failed')
    )
      object.hasFailedRevision = true
    if (this.#listedKind !== '') object.namespace ??= this.#release?.namespace
    this.#text.rows.set(index, object)
    if (object.kind !== 'event') this.#text.objects.push(object)
  }

  /**
   * Drops the revision above a row of `helm history`, with all lines of its error. Returns the name of the
   * release.
   */
  #startRevision(index: number, line: string): string | undefined {
    const { messages, objects, rows } = this.#text
    const { start, command } = this.#section
    messages.fill('', Math.max(start + 1, this.#lastRevision), index)
    const hasEarlierRow = this.#lastRevision > start && rows.has(this.#lastRevision)
    if (hasEarlierRow) rows.delete(this.#lastRevision)
    const droppedRevision = hasEarlierRow ? objects.pop() : undefined
    this.#lastRevision = index
    const typedName = command?.verb === 'history' ? command.namedObject.name : undefined
    return typedName ?? droppedRevision?.name ?? /(?:Upgrade|Release|Rollback) "([^"]+)"/.exec(line)?.[1]
  }

  /** Reads a row without its heading, or an event without its description. */
  #readFragment(index: number, line: string): void {
    const { events, rows, objects } = this.#text
    const object = readBareRow(line, index)
    if (object) {
      rows.set(index, object)
      objects.push(object)
      return
    }
    // Only events that follow each other are known to be about one object.
    const previousEvent = events.at(-1)
    const eventObject =
      previousEvent?.line === index - 1
        ? previousEvent.object
        : createPastedObject(`fragment ${index}`, '', index)
    const event = readDescribedEvent(line, index, eventObject)
    if (event) events.push(event)
  }
}

/** Splits a text at prompts, headings, descriptions and releases. */
export const readSections = (lines: readonly string[]): SectionedText => new SectionReader(lines).read()
