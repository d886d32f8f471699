import { t } from '../../../i18n/index.ts'
import { fromYaml } from '../../text/go/read-yaml.ts'
import { HelmError } from '../../text/go/helm-error.ts'
import { isObject, type Json, type JsonObject, parseJson } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { hasColumns, hostColumns, hostKinds, runningColumns } from './columns.ts'
import { concludeFacts } from './conclude-facts.ts'
import { FoundObjects } from './found-objects.ts'
import type { HostFacts } from './host-facts.ts'
import { findHostKind, type HostKind, isNamespacedKind } from './kinds.ts'
import { readHostObject } from './read-object.ts'
import { createRowReader } from './read-row.ts'
import { readTable, type PrintedTable, isTableHeader } from './read-table.ts'
import { readTableRow } from './read-table-row.ts'
import { splitOutputs, type OutputPart } from './split-outputs.ts'
import { findCutColumn } from './window-width.ts'

// Parses the text that a user has pasted from a terminal into facts about the host cluster.

/** Limits of the text, far above the output for 500 nodes. docs/limits.md lists them. */
const limits = { length: 16 * 1024 * 1024, lines: 500_000, objects: 20_000 } as const

type HostReadResult =
  | { readonly ok: true; readonly facts: HostFacts }
  | { readonly ok: false; readonly message: string }

/**
 * Reads what kubectl and `helm list` print about a cluster: the output of our own commands, the usual tables,
 * JSON and YAML. Several outputs can be in one text, with the commands around them.
 */
export function readHost(text: string): HostReadResult {
  if (text.length > limits.length)
    return {
      ok: false,
      message: t`The output has ${text.length} characters, and the limit is ${limits.length}.`,
    }
  if (text.split(/\r\n?|\n/, limits.lines + 1).length > limits.lines)
    return { ok: false, message: t`The output has more than ${limits.lines} lines.` }

  // Split the text into tables, JSON, YAML and single lines. A narrow window may have cut all tables at one
  // column.
  const parts = splitOutputs(text)
  const cutColumn = findCutColumn(parts.flatMap((part) => (part.kind === 'table' ? [part.lines] : [])))
  const objects = new FoundObjects()
  // For a kind that was listed completely, finding no object means that none exists.
  const completeKinds = new Set<HostKind | 'VirtualCluster'>()
  const forbiddenKinds = new Set<HostKind | null>()
  let isHostListed = false
  for (const part of parts) {
    if (part.kind === 'line') {
      for (const kind of findCompletelyListedKinds(part)) completeKinds.add(kind)
      forbiddenKinds.add(findForbiddenKind(part.text))
    } else if (part.kind === 'table') {
      // A wrapped row takes `height` lines, and the header is one more row.
      if (part.lines.length > (limits.objects + 1) * part.height) return rejectTooManyObjects()
      const table = readTable(part.lines, cutColumn)
      isHostListed ||= hasColumns(table.columns, hostColumns)
      if (hasColumns(table.columns, runningColumns)) completeKinds.add('VirtualCluster')
      addTable(table, objects)
    } else
      for (const object of readHostObjects(part.kind, part.text)) {
        const hostObject = readHostObject(object)
        if (hostObject) objects.add(hostObject)
      }
    if (objects.size > limits.objects) return rejectTooManyObjects()
  }

  // Our command for the host lists its kinds completely, if the user may list them. Every cluster has nodes,
  // priority classes and namespaces, so if one of these is missing, permissions are lacking.
  const hasBasicKinds = (['Node', 'PriorityClass', 'Namespace'] as const).every((kind) => objects.has(kind))
  if (isHostListed && hasBasicKinds)
    for (const word of hostKinds.split(',')) completeKinds.add(findHostKind(word) ?? 'Node')
  for (const kind of forbiddenKinds) if (kind) completeKinds.delete(kind)
  return { ok: true, facts: concludeFacts(objects, completeKinds) }
}

const rejectTooManyObjects = (): HostReadResult => ({
  ok: false,
  message: t`The output has more than ${limits.objects} objects.`,
})

/**
 * Adds the objects of a table: from one of our two commands (`hostColumns`, `runningColumns`), or a default
 * table of kubectl or helm.
 */
function addTable({ columns, rows }: PrintedTable, objects: FoundObjects): void {
  const ourColumns = [runningColumns, hostColumns].find((commandColumns) =>
    hasColumns(columns, commandColumns),
  )
  const readRow = ourColumns && createRowReader(ourColumns)
  // Without all columns, the lines of our commands were cut.
  if (!readRow && columns.has('KIND')) return
  for (const row of rows) {
    const object = readRow ? readHostObject(readRow(row)) : readTableRow(row, columns)
    if (object) objects.add(object)
    if (objects.size > limits.objects) return
  }
}

/** Splits `kubectl --context=a get nodes,pods -A` into the kinds `nodes,pods` and the options ` -A`. */
const getCommandPattern = /(?:^|\s)(?:kubectl|oc|k)(?: --?[\w-]+(?:=\S+)?)* get ([\w.,]+)(.*)$/

/**
 * Returns the kinds that a `kubectl get` line has listed completely, so that no other objects of them exist.
 * That needs its result in the next line: "No resources found", or a table for several kinds. For a single
 * kind, the objects of its table are enough.
 */
function findCompletelyListedKinds({
  text,
  next,
}: Extract<OutputPart, { kind: 'line' }>): readonly HostKind[] {
  const [, words = '', options = ''] = getCommandPattern.exec(text) ?? []
  // The list may be incomplete if the command has names, selectors, a pipe or a redirection.
  if (/^\s+[a-z]|\s(?:-l|--selector|--field-selector)\b|[|>]/.test(options)) return []
  const isEmpty = next.startsWith('No resources found')
  if (!isEmpty && !(words.includes(',') && isTableHeader(next))) return []
  const hasAllNamespaces = /\s(?:-A|--all-namespaces)\b/.test(options)
  return words
    .split(',')
    .flatMap((word) => findHostKind(word) ?? [])
    .filter((kind) => hasAllNamespaces || !isNamespacedKind(kind))
}

/** The kind that the user may not list, as kubectl reports it. */
const findForbiddenKind = (text: string): HostKind | null =>
  findHostKind(/\(Forbidden\): (\w+)/.exec(text)?.[1] ?? '')

/**
 * The objects in the JSON or YAML of kubectl and helm. None if the text was cut, because half of it proves
 * nothing.
 */
function readHostObjects(kind: 'json' | 'yaml', text: string): readonly JsonObject[] {
  const document = kind === 'json' ? (parseJson(text) ?? null) : readYaml(text)
  if (Array.isArray(document)) return document.filter(isObject)
  if (!isObject(document)) return []
  if (!('items' in document)) return [document]
  // kubectl prints the kind of a list after its items, so a list without it was cut.
  return 'kind' in document ? read.objectList(document, ['items']) : []
}

function readYaml(text: string): Json {
  try {
    return fromYaml(text)
  } catch (error) {
    if (error instanceof HelmError) return null
    throw error
  }
}
