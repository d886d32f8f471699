import { plainLine } from '../../core/text/paste/clean-output.ts'
import { groupBy } from '../../core/text/values/group-by.ts'
import { lineIndexAt } from '../../core/text/values/positions.ts'
import { describeObjects } from './describe-objects.ts'
import { eventOfRow } from './events.ts'
import { findPastEvents } from './history.ts'
import { type OutputSection, readSections } from './sections.ts'
import type { SeenObject } from './seen-object.ts'
import { withoutBars } from './table-rows.ts'

export type { OutputSection, SeenObject }

/** What a pasted text contains, before anyone judges it. */
export interface Evidence {
  /** The messages. All other lines are empty: specs, notes, and what the present state has overtaken. */
  readonly lines: readonly string[]
  /** The same lines with nothing left out. */
  readonly raw: readonly string[]
  /** The number of each line in the original text, from 0. */
  readonly origins: readonly number[]
  readonly sections: readonly OutputSection[]
  readonly objects: readonly SeenObject[]
  /** The object or event of a table row, by its line. */
  readonly rows: ReadonlyMap<number, SeenObject>
  readonly sectionAt: (line: number) => OutputSection
  readonly named: (name: string) => readonly SeenObject[]
}

/** Patterns never see more of a line. */
const cut = (line: string): string =>
  line.length > 20_000 ? `${line.slice(0, 15_000)} … ${line.slice(-5000)}` : line

/** Reads the objects in a text, and leaves only the messages that are about the present. */
export function readEvidence(escaped: readonly string[]): Evidence {
  const plain = escaped.map((line) => (line === '' ? line : plainLine(line)))
  const { lines: described, origins } = describeObjects(withoutBars(plain), escaped)
  const raw = described.map(cut)
  const { messages: lines, sections, objects, rows, events } = readSections(raw)
  const sectionAt = finderOf(sections)
  const eventRows = [...rows.values()].filter(({ kind }) => kind === 'event')
  for (const one of [...objects, ...eventRows]) {
    const { command } = sectionAt(one.line)
    one.namespace ??= command?.namespace
    one.context = command?.context
  }
  const named = byName(objects)
  if (raw.length <= 20_000) addNamespaces(raw, named)
  const state = { named, listedNamespaces: listedNamespaces(sections) }
  for (const { line } of findPastEvents([...events, ...eventRows.map(eventOfRow)], state)) {
    lines[line] = ''
    const row = rows.get(line)
    if (row) row.isReady = undefined
  }
  return { lines, raw, origins, sections, objects, rows, sectionAt, named }
}

/** The namespaces of which a command lists every pod: one without a name, a selector or a pipe. */
const listedNamespaces = (sections: readonly OutputSection[]): ReadonlySet<string> =>
  new Set(
    sections.flatMap(({ command, table }) => {
      if (command?.verb !== 'get' || !table?.titles.includes('RESTARTS')) return []
      const isWhole = command.args.length === 1 && !/[|/]| -l|selector/.test(command.text)
      return isWhole ? (command.namespace ?? []) : []
    }),
  )

/** The kubelet writes pod=NAME_NAMESPACE(UID). */
export const podWithNamespace = /\bpod(?:[= ]|: ")([a-z0-9-]+)_([a-z0-9-]+)\(/

function addNamespaces(lines: readonly string[], named: Evidence['named']): void {
  for (const line of lines) {
    const [, pod, namespace] = podWithNamespace.exec(line) ?? []
    for (const one of pod === undefined ? [] : named(pod)) one.namespace ??= namespace
  }
}

function finderOf(sections: readonly OutputSection[]): Evidence['sectionAt'] {
  const starts = sections.map(({ start }) => start)
  return (line) =>
    sections[lineIndexAt(starts, line)] ?? { start: 0, command: null, object: null, table: null }
}

function byName(objects: readonly SeenObject[]): Evidence['named'] {
  const named = groupBy(objects, ({ name }) => name)
  // Outputs that are repeated thousands of times say nothing new.
  return (name) => named.get(name)?.slice(-20) ?? []
}
