import { HelmError } from '../../text/go/helm-error.ts'
import { fromYaml } from '../../text/go/read-yaml.ts'
import { isObject, type Json, type JsonObject, parseJson } from '../../text/json.ts'
import { identifyTableRow } from '../../text/tables/kinds.ts'
import { read } from '../../text/values/tree.ts'
import { columnsByWizardTable, identifyWizardTable, type WizardTableId } from './columns.ts'
import type { UnusedReason } from './host-facts.ts'
import { findHostKind, type HostKind, isHostKind, isNamespacedKind } from './kinds.ts'
import type { ParsedHostObject } from './parsed-objects.ts'
import { readGoValue } from './read-go-value.ts'
import { readHostObject } from './read-object.ts'
import { createRowReader } from './read-row.ts'
import { readNodeLabelCells, readTableRow } from './read-table-row.ts'
import type { CellsByColumn, PrintedTable } from './read-table.ts'

// Reads the objects of one table, or of one JSON or YAML document, and notes what is wrong with it.

export interface Listing {
  readonly objects: readonly ParsedHostObject[]
  readonly wizardTable?: WizardTableId
  /** Whether the output itself shows that it is not limited to one namespace. */
  readonly isClusterWide?: boolean
  /** The namespace of the service accounts that end the wizard's table for one namespace. */
  readonly provenNamespace?: string | undefined
  /** The output itself shows that one object was asked for by its name. */
  readonly isOfOneObject?: boolean
  readonly damagedRows?: readonly DamagedRow[]
  /** Why nothing of it can be used. */
  readonly unusedReason?: UnusedReason
}

export interface DamagedRow {
  readonly kind: HostKind
  readonly namespace: string | null
}

const damagedListing: Listing = { objects: [], unusedReason: 'damaged' }
const unknownListing: Listing = { objects: [], unusedReason: 'unknown' }

export function readTableListing(table: PrintedTable): Listing {
  const { columns, rows } = table
  const wizardTable = identifyWizardTable(columns)
  if (wizardTable) return readWizardTable(table, wizardTable)
  // The wizard's tables start with the column KIND. If others are missing, the window has cut the lines.
  if (columns.size === 0 || columns.has('KIND')) return damagedListing

  const objects: ParsedHostObject[] = []
  const damagedRows: DamagedRow[] = []
  for (const row of rows) {
    const object = readTableRow(row, columns)
    if (object) objects.push(object)
    else if (findHostKind(identifyTableRow(row['NAME'] ?? '', [...columns]).kind) === 'ResourceQuota')
      damagedRows.push({ kind: 'ResourceQuota', namespace: row['NAMESPACE'] ?? null })
  }
  if (objects.length + damagedRows.length === 0) return unknownListing
  // kubectl adds this column only for `--all-namespaces`.
  const isClusterWide = columns.has('NAMESPACE')
  return { objects, damagedRows, isClusterWide, isOfOneObject: isOneNamespace(objects) }
}

function readWizardTable({ columns, rows, brokenRows }: PrintedTable, wizardTable: WizardTableId): Listing {
  const convertRowToJson = createRowReader(columnsByWizardTable[wizardTable])
  const objects: ParsedHostObject[] = []
  const unreadRows = [...brokenRows]
  let provenNamespace: string | undefined
  for (const row of rows) {
    if (row['KIND'] === 'ServiceAccount') provenNamespace = row['NAMESPACE']
    const object = hasReadableAmounts(row) ? readHostObject(convertRowToJson(row)) : null
    if (object?.kind === 'Node') objects.push(omitUnreadFields(object, row, columns))
    else if (object) objects.push(object)
    else unreadRows.push(row)
  }
  const damagedRows = unreadRows.flatMap(({ KIND: kind = '', NAMESPACE: namespace = null }) =>
    isHostKind(kind) ? { kind, namespace } : [],
  )
  const isEmpty = objects.length + unreadRows.length === 0
  // Every cluster has nodes, and every namespace a service account.
  if (isEmpty && wizardTable !== 'virtualClusters') return { objects, wizardTable, unusedReason: 'no-rows' }
  return {
    objects,
    wizardTable,
    damagedRows,
    provenNamespace,
    isClusterWide: spansNamespaces(objects),
    isOfOneObject: isOneNamespace(objects),
  }
}

/** The tables of earlier releases lack some columns, whose fields are then unread and not absent. */
function omitUnreadFields(
  node: ParsedHostObject<'Node'>,
  row: CellsByColumn,
  columns: ReadonlySet<string>,
): ParsedHostObject<'Node'> {
  // kubectl skips the taints without a value, so the others can be assigned only if all or none have one.
  const valueCount = row['TAINT-VALUES']?.split(',').length ?? 0
  const areValuesRead = columns.has('TAINT-VALUES') && [0, node.taints?.length].includes(valueCount)
  return {
    ...node,
    labels: readNodeLabelCells(row, columns),
    taints: areValuesRead ? node.taints : node.taints?.map(({ key, effect }) => ({ key, effect })),
  }
}

/** Every cluster has several. */
const isOneNamespace = (objects: readonly ParsedHostObject[]): boolean =>
  objects.length === 1 && objects[0]?.kind === 'Namespace'

function hasReadableAmounts({ QUOTA, USED, LIMITS }: CellsByColumn): boolean {
  return [QUOTA, USED, LIMITS].every((cell) => {
    const value = cell === undefined ? {} : readGoValue(cell)
    return value !== null && typeof value === 'object'
  })
}

function spansNamespaces(objects: readonly ParsedHostObject[]): boolean {
  return objects.some(({ kind, namespace }) => {
    // The administrator of a namespace may read that Namespace too.
    if (kind === 'Release' || kind === 'Namespace') return false
    return !isNamespacedKind(kind) || namespace !== objects.at(-1)?.namespace
  })
}

/** Reads the JSON or YAML of kubectl or Helm. */
export function readDocumentListing(format: 'json' | 'yaml', text: string): Listing {
  // A line of hyphens between two outputs looks like the start of YAML.
  if (!/\w/.test(text)) return { objects: [] }
  const document = format === 'json' ? (parseJson(text) ?? null) : parseYamlOrNull(text)
  const items = listDocumentItems(document)
  if (!items) return damagedListing
  const objects = items.flatMap((item) => readHostObject(item) ?? [])
  if (items.length > 0 && objects.length === 0) return unknownListing
  // kubectl wraps a listing in a list, even if it has one item.
  return { objects, isClusterWide: spansNamespaces(objects), isOfOneObject: items[0] === document }
}

/** Returns null if the text was cut, because half of a list proves nothing. */
function listDocumentItems(document: Json): readonly JsonObject[] | null {
  if (Array.isArray(document)) return document.filter(isObject)
  if (!isObject(document)) return null
  if (!('items' in document)) return [document]
  // kubectl prints the kind of a list after its items, so a list without its kind was cut.
  return 'kind' in document ? read.objectList(document, ['items']) : null
}

function parseYamlOrNull(text: string): Json {
  try {
    return fromYaml(text)
  } catch (error) {
    if (error instanceof HelmError) return null
    throw error
  }
}
