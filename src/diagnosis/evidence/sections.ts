import { singularKind } from '../../core/text/tables/kinds.ts'
import { type Heading, readHeading } from '../../core/text/tables/table.ts'
import { readDescription } from './description.ts'
import { readDescribedEvent, type SeenEvent } from './events.ts'
import { emptyObject, type SeenObject } from './seen-object.ts'
import { withoutSpecs } from './specs.ts'
import { healthOf, isTableHeading, isRevision, objectInRow, readBareRow, typedKindOf } from './table-rows.ts'
import { readCommand, type TypedCommand } from './typed-command.ts'
import { indentOf } from '../../core/text/basics.ts'

/** A part of the text with one command, and one table or description. */
export interface OutputSection {
  readonly start: number
  readonly command: TypedCommand | null
  readonly object: SeenObject | null
  readonly table: Heading | null
}

/** The parts of a text, and what they contain. */
export interface SectionedText {
  /** The lines, of which all that are no messages are empty. */
  readonly messages: string[]
  readonly sections: OutputSection[]
  readonly objects: SeenObject[]
  readonly rows: Map<number, SeenObject>
  /** Those that are not in a table. */
  readonly events: SeenEvent[]
}

/** The last line of a command that begins here: a backslash at the end continues it. */
function lastOfCommand(lines: readonly string[], start: number): number {
  let last = start
  while (lines[last]?.endsWith('\\') && last + 1 < lines.length && last < start + 50) last++
  return last
}

const readContinued = (lines: readonly string[]): TypedCommand | null =>
  readCommand(lines.map((line, index) => (index === 0 ? line : line.trim()).replace(/\\$/, '')).join(' '))

/** Most lines of long texts are of logs, which contain no tables: `2026-12-22 09:00:00 …`. */
const isLogLine = (line: string): boolean => {
  const first = line.charCodeAt(0)
  return first >= 48 && first <= 57 && line[4] === '-'
}

/** A description that was copied with an indentation is distinguished from a nested field by its second line. */
const isDescription = (lines: readonly string[], at: number): boolean =>
  /^\s*Name:\s+\S+\s*$/.test(lines[at] ?? '') &&
  (indentOf(lines[at] ?? '') === 0 || /^\s+(?:Namespace|Roles):/.test(lines[at + 1] ?? ''))

/** The line at which another output begins. Nested lines may contain anything, such as a script. */
function endOfDescription(lines: readonly string[], start: number): number {
  const indent = indentOf(lines[start] ?? '')
  let end = start + 1
  for (; end < lines.length; end++) {
    const line = lines[end] ?? ''
    const isOther = isDescription(lines, end) || line.startsWith('NAME: ')
    if (indentOf(line) <= indent && (isOther || readCommand(line) || isTableHeading(line))) break
  }
  return end
}

/** The release at the top of `helm status`, `helm install` and `helm upgrade`; null if none begins here. */
function readRelease(lines: readonly string[], start: number): SeenObject | null {
  const [, name] = /^NAME: (\S+)\s*$/.exec(lines[start] ?? '') ?? []
  if (name === undefined) return null
  const head = lines.slice(start, start + 8).join('\n')
  const [, status] = /^STATUS: (\S+)/m.exec(head) ?? []
  if (status === undefined) return null
  return {
    ...emptyObject('release', name, start),
    namespace: /^NAMESPACE: (\S+)/m.exec(head)?.[1],
    ...healthOf('release', { STATUS: status }),
  }
}

class SectionReader {
  readonly #lines: readonly string[]
  readonly #text: SectionedText
  #section: OutputSection = { start: 0, command: null, object: null, table: null }
  /** The release whose resources `helm status` lists, and the kind in their last heading. */
  #release: SeenObject | null = null
  #listedKind = ''
  #lastRevision = 0

  constructor(lines: readonly string[]) {
    this.#lines = lines
    this.#text = {
      messages: withoutSpecs(lines),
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

  #open(start: number, rest: Partial<OutputSection> = {}): void {
    this.#section = { start, command: this.#section.command, object: null, table: null, ...rest }
    this.#text.sections.push(this.#section)
    if (rest.object) this.#text.objects.push(rest.object)
  }

  /** Reads what begins in a line, and returns the line after it. */
  #readFrom(index: number, line: string): number {
    const lines = this.#lines
    const last = lastOfCommand(lines, index)
    const command = last === index ? readCommand(line) : readContinued(lines.slice(index, last + 1))
    if (command) {
      this.#open(index, { command })
      this.#release = null
      this.#listedKind = ''
      return last + 1
    }
    if (isDescription(lines, index)) return this.#readDescription(index)
    const release = readRelease(lines, index)
    const [, listed] = /^==> \S+\/(\w+)(?:\(related\))?$/.exec(line) ?? []
    if (isTableHeading(line)) this.#open(index, { table: readHeading(line) })
    else if (release) {
      this.#release = release
      this.#open(index, { object: release })
    } else if (listed !== undefined) this.#listedKind = singularKind(listed)
    else if (this.#section.table) this.#readRow(index, line, this.#section.table)
    else this.#readFragment(index, line)
    return index + 1
  }

  #readDescription(start: number): number {
    const end = endOfDescription(this.#lines, start)
    const lines = this.#lines.slice(start, end)
    const { object, silent } = readDescription(lines, start, typedKindOf(this.#section.command))
    this.#open(start, { object })
    for (const at of silent) this.#text.messages[start + at] = ''
    for (const [at, line] of lines.entries()) {
      const event = readDescribedEvent(line, start + at, object)
      if (event) this.#text.events.push(event)
    }
    return end
  }

  #readRow(index: number, line: string, table: Heading): void {
    if (line.trim() === '') this.#open(index)
    if (/^[-+|\s]*$/.test(line)) return
    const { command } = this.#section
    const kind = this.#listedKind || typedKindOf(command)
    const above = isRevision(line, table) ? this.#text.rows.get(this.#lastRevision) : undefined
    const release = isRevision(line, table) ? this.#startRevision(index, line) : undefined
    const object = objectInRow(line, index, table, { kind, release })
    if (!object) return
    if (above && above.line > this.#section.start && (above.hadFailed || above.status === 'failed'))
      object.hadFailed = true
    if (this.#listedKind !== '') object.namespace ??= this.#release?.namespace
    this.#text.rows.set(index, object)
    if (object.kind !== 'event') this.#text.objects.push(object)
  }

  /** Drops the revision above a row of `helm history`, with all lines of its error. Returns the name of the release. */
  #startRevision(index: number, line: string): string | undefined {
    const { messages, objects, rows } = this.#text
    const { start, command } = this.#section
    messages.fill('', Math.max(start + 1, this.#lastRevision), index)
    const earlier = this.#lastRevision > start && rows.delete(this.#lastRevision) ? objects.pop() : undefined
    this.#lastRevision = index
    const typed = command?.verb === 'history' ? command.object.name : undefined
    return typed ?? earlier?.name ?? /(?:Upgrade|Release|Rollback) "([^"]+)"/.exec(line)?.[1]
  }

  /** A row without its heading, or an event without its description. */
  #readFragment(index: number, line: string): void {
    const { events, rows, objects } = this.#text
    const object = readBareRow(line, index)
    if (object) {
      rows.set(index, object)
      objects.push(object)
      return
    }
    // Only events that follow each other are known to be about one object.
    const before = events.at(-1)
    const unnamed = before?.line === index - 1 ? before.object : emptyObject(`fragment ${index}`, '', index)
    const event = readDescribedEvent(line, index, unnamed)
    if (event) events.push(event)
  }
}

/** Splits a text at prompts, headings, descriptions and releases. */
export const readSections = (lines: readonly string[]): SectionedText => new SectionReader(lines).read()
