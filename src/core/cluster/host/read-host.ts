import { t } from '../../../i18n/index.ts'
import { fromYaml } from '../../text/go/read-yaml.ts'
import { TemplateError } from '../../text/go/template-error.ts'
import { isObject, type Json, type JsonObject, parseJson } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { hasColumns, hostColumns, hostKinds, runningColumns } from './columns.ts'
import { concludeFacts } from './conclude-facts.ts'
import { FoundObjects } from './found-objects.ts'
import type { HostFacts } from './host-facts.ts'
import { findKind, type HostKind, isNamespacedKind } from './kinds.ts'
import { readObject } from './read-object.ts'
import { createRowReader } from './read-row.ts'
import { readTable, type PrintedTable, isTableHeader } from './read-table.ts'
import { readTableRow } from './read-table-row.ts'
import { splitOutputs, type OutputPart } from './split-outputs.ts'
import { findEdge } from './window-width.ts'

/** Limits of the text, far above the output for 500 nodes. docs/limits.md lists them. */
const limits = { length: 16 * 1024 * 1024, lines: 500_000, objects: 20_000 } as const

type ReadHost =
  | { readonly ok: true; readonly facts: HostFacts }
  | { readonly ok: false; readonly message: string }

/**
 * Reads what kubectl and `helm list` print about a cluster: the output of our own commands, the usual tables, JSON and YAML. Several outputs
 * can be in one text, with the commands around them.
 */
export function readHost(text: string): ReadHost {
  if (text.length > limits.length)
    return {
      ok: false,
      message: t`The output has ${text.length} characters, and the limit is ${limits.length}.`,
    }
  if (text.split(/\r\n?|\n/, limits.lines + 1).length > limits.lines)
    return { ok: false, message: t`The output has more than ${limits.lines} lines.` }
  const parts = splitOutputs(text)
  const edge = findEdge(parts.flatMap((part) => (part.kind === 'table' ? [part.lines] : [])))
  const found = new FoundObjects()
  const listed = new Set<HostKind | 'VirtualCluster'>()
  const rejectedKinds = new Set<HostKind | null>()
  let isHostListed = false
  for (const part of parts) {
    if (part.kind === 'line') {
      for (const kind of kindsListedIn(part)) listed.add(kind)
      rejectedKinds.add(rejectedKindIn(part.text))
    } else if (part.kind === 'table') {
      if (part.lines.length > (limits.objects + 1) * part.height) return tooManyObjects()
      const table = readTable(part.lines, edge)
      isHostListed ||= hasColumns(table.columns, hostColumns)
      if (hasColumns(table.columns, runningColumns)) listed.add('VirtualCluster')
      addTable(table, found)
    } else
      for (const object of readHostObjects(part.kind, part.text)) {
        const one = readObject(object)
        if (one) found.add(one)
      }
    if (found.size > limits.objects) return tooManyObjects()
  }
  // Every cluster has these three. Where one is missing, the user may not list it, and perhaps not the others.
  if (isHostListed && (['Node', 'PriorityClass', 'Namespace'] as const).every((kind) => found.has(kind)))
    for (const word of hostKinds.split(',')) listed.add(findKind(word) ?? 'Node')
  for (const kind of rejectedKinds) if (kind) listed.delete(kind)
  return { ok: true, facts: concludeFacts(found, listed) }
}

const tooManyObjects = (): ReadHost => ({
  ok: false,
  message: t`The output has more than ${limits.objects} objects.`,
})

function addTable({ columns, rows }: PrintedTable, found: FoundObjects): void {
  const ours = [runningColumns, hostColumns].find((one) => hasColumns(columns, one))
  const readRow = ours && createRowReader(ours)
  // Without all columns, the lines of our commands were cut.
  if (!readRow && columns.has('KIND')) return
  for (const row of rows) {
    const one = readRow ? readObject(readRow(row)) : readTableRow(row, columns)
    if (one) found.add(one)
    if (found.size > limits.objects) return
  }
}

/**
 * The kinds that a command listed completely, if its result follows: there are no objects but those in the result. A table of a single kind
 * has its objects, and says nothing about other kinds.
 */
function kindsListedIn({ text, next }: Extract<OutputPart, { kind: 'line' }>): readonly HostKind[] {
  const [, words = '', options = ''] =
    /(?:^|\s)(?:kubectl|oc|k)(?: --?[\w-]+(?:=\S+)?)* get ([\w.,]+)(.*)$/.exec(text) ?? []
  // Names, selectors, filters and redirected messages.
  if (/^\s+[a-z]|\s(?:-l|--selector|--field-selector)\b|[|>]/.test(options)) return []
  const isEmpty = next.startsWith('No resources found')
  if (!isEmpty && !(words.includes(',') && isTableHeader(next))) return []
  const hasAll = /\s(?:-A|--all-namespaces)\b/.test(options)
  return words
    .split(',')
    .flatMap((word) => findKind(word) ?? [])
    .filter((kind) => hasAll || !isNamespacedKind(kind))
}

/** The kind that the user may not list, as kubectl reports it. */
const rejectedKindIn = (text: string): HostKind | null =>
  findKind(/\(Forbidden\): (\w+)/.exec(text)?.[1] ?? '')

/** The objects in the JSON or YAML of kubectl and helm. None if the text was cut, because half of it proves nothing. */
function readHostObjects(kind: 'json' | 'yaml', text: string): readonly JsonObject[] {
  const document = kind === 'json' ? (parseJson(text) ?? null) : readYaml(text)
  if (Array.isArray(document)) return document.filter(isObject)
  if (!isObject(document)) return []
  const isList = 'items' in document
  // kubectl prints the kind of a list after its items.
  return isList ? ('kind' in document ? read.maps(document, ['items']) : []) : [document]
}

function readYaml(text: string): Json {
  try {
    return fromYaml(text)
  } catch (error) {
    if (error instanceof TemplateError) return null
    throw error
  }
}
