import { t } from '../../../i18n/index.ts'
import { fromYaml } from '../../text/go/read-yaml.ts'
import { HelmError } from '../../text/go/helm-error.ts'
import { isObject, type Json, type JsonObject, parseJson } from '../../text/json.ts'
import { read } from '../../text/values/tree.ts'
import { hasColumns, hostColumns, hostKindsArgument, virtualClusterColumns } from './columns.ts'
import { buildHostFacts } from './build-host-facts.ts'
import { type ParsedHostObject, ParsedObjectStore } from './parsed-objects.ts'
import type { HostFacts } from './host-facts.ts'
import { findHostKind, type HostKind, isNamespacedKind } from './kinds.ts'
import { readHostObject } from './read-object.ts'
import { createRowReader } from './read-row.ts'
import { type CellsByColumn, readTable, type PrintedTable, isKubectlTableHeading } from './read-table.ts'
import { readTableRow } from './read-table-row.ts'
import { splitOutputs, type OutputPart } from './split-outputs.ts'
import { findCutWidth } from './repair-wrapped-tables.ts'
import { getYamlErrorReason, readValues } from '../../text/values/yaml.ts'

// Parses the text that a user has pasted from a terminal into facts about the host cluster.
//
// The wizard suggests two kubectl commands, each of which prints a table with custom columns. The "host
// table" has nodes, classes, quotas and more. The "virtual cluster table" lists the virtual clusters. The
// user may also paste other output of kubectl or Helm.
//
// A kind is "complete" if the text is known to list all of its objects. Only then does finding no object mean
// that none exists.

type HostReadResult =
  | { readonly ok: true; readonly facts: HostFacts }
  | { readonly ok: false; readonly message: string }

/** What the parts of the pasted text have shown so far. */
interface ParsingState {
  readonly objects: ParsedObjectStore
  /**
   * The kinds that are complete so far. The made-up kind `VirtualCluster` stands for the rows of the virtual
   * cluster table.
   */
  readonly completeKinds: Set<HostKind | 'VirtualCluster'>
  /** The kinds that the user may not list. */
  readonly forbiddenKinds: Set<HostKind>
  hasHostTable: boolean
}

type LinePart = Extract<OutputPart, { kind: 'line' }>

/** Limits of the text, far above the output for 500 nodes. docs/limits.md lists them. */
const limits = { length: 16 * 1024 * 1024, lines: 500_000, objects: 20_000 } as const

const lineBreakPattern = /\r\n?|\n/

/**
 * Reads the host facts from tables, JSON and YAML. Several outputs can be in one text, with the commands
 * around them.
 */
export function parseKubectlOutput(text: string): HostReadResult {
  if (text.length > limits.length) {
    return {
      ok: false,
      message: t`The output has ${text.length} characters, and the limit is ${limits.length}.`,
    }
  }
  const hasTooManyLines = text.split(lineBreakPattern, limits.lines + 1).length > limits.lines
  if (hasTooManyLines) return { ok: false, message: t`The output has more than ${limits.lines} lines.` }

  const state = parseOutputParts(splitOutputs(text))
  if (!state) return { ok: false, message: t`The output has more than ${limits.objects} objects.` }
  return { ok: true, facts: buildHostFacts(state.objects, decideCompleteKinds(state)) }
}

/** Parses the tables, JSON, YAML and single lines of the text. Returns null if they have too many objects. */
function parseOutputParts(parts: readonly OutputPart[]): ParsingState | null {
  // A narrow window may have cut the lines of all tables after the same number of characters.
  const tableParts = parts.filter((part) => part.kind === 'table')
  const cutLineWidth = findCutWidth(tableParts.map(({ lines }) => lines))
  const state: ParsingState = {
    objects: new ParsedObjectStore(),
    completeKinds: new Set(),
    forbiddenKinds: new Set(),
    hasHostTable: false,
  }
  for (const part of parts) {
    if (part.kind === 'line') {
      recordKindCompleteness(state, part)
    } else if (part.kind === 'table') {
      if (hasTooManyRows(part)) return null
      addTable(state, readTable(part.lines, cutLineWidth))
    } else {
      const document = part.kind === 'json' ? (parseJson(part.text) ?? null) : parseYamlOrNull(part.text)
      addDocument(state, document)
    }
    if (state.objects.size > limits.objects) return null
  }
  return state
}

function hasTooManyRows({ lines, linesPerRow }: Extract<OutputPart, { kind: 'table' }>): boolean {
  const maxRowCountWithHeader = limits.objects + 1
  return lines.length > maxRowCountWithHeader * linesPerRow
}

/** Every cluster has objects of these kinds. If the output lacks one of them, the user lacks permissions. */
const alwaysPresentKinds = ['Node', 'PriorityClass', 'Namespace'] as const

/** Returns the kinds that are complete, once the whole text is parsed. */
function decideCompleteKinds(state: ParsingState): ReadonlySet<HostKind | 'VirtualCluster'> {
  const kinds = new Set(state.completeKinds)
  // The command of the host table asks for many kinds. All of them are complete, unless the user lacks
  // permissions.
  const hasEnoughPermissions = alwaysPresentKinds.every((kind) => state.objects.has(kind))
  if (state.hasHostTable && hasEnoughPermissions) {
    for (const kind of parseKindsArgument(hostKindsArgument)) kinds.add(kind)
  }
  for (const kind of state.forbiddenKinds) kinds.delete(kind)
  return kinds
}

/** Returns `Node` and `Pod` for `nodes,pods`. Kinds from which we read no host facts are left out. */
function parseKindsArgument(kindsArgument: string): readonly HostKind[] {
  return kindsArgument
    .split(',')
    .map((word) => findHostKind(word))
    .filter((kind) => kind !== null)
}

/** Matches `(Forbidden): nodes` in an error of kubectl. */
const forbiddenErrorPattern = /\(Forbidden\): (?<kind>\w+)/

/** Records what a command or an error message says about the completeness of the output. */
function recordKindCompleteness(state: ParsingState, line: LinePart): void {
  for (const kind of findCompletelyListedKinds(line)) state.completeKinds.add(kind)
  const forbiddenKind = findHostKind(forbiddenErrorPattern.exec(line.text)?.groups?.['kind'] ?? '')
  if (forbiddenKind) state.forbiddenKinds.add(forbiddenKind)
}

/** Splits `kubectl --context=a get nodes,pods -A` into the kinds `nodes,pods` and the options ` -A`. */
const kubectlGetPattern =
  /(?:^|\s)(?:kubectl|oc|k)(?: --?[\w-]+(?:=\S+)?)* get (?<kinds>[\w.,]+)(?<options>.*)$/
/**
 * Matches what may hide some objects: a name after the kinds, a selector such as ` -l`, a pipe or a
 * redirection.
 */
const filteringOptionPattern = /^\s+[a-z]|\s(?:-l|--selector|--field-selector)\b|[|>]/
const allNamespacesOptionPattern = /\s(?:-A|--all-namespaces)\b/

/**
 * Returns the kinds that a `kubectl get` line makes complete. That can happen in two ways:
 * - kubectl answers "No resources found".
 * - kubectl was asked for several kinds, as in `get nodes,storageclasses`. It then prints no table for a kind
 *   without objects.
 */
function findCompletelyListedKinds({ text, nextLine }: LinePart): readonly HostKind[] {
  const { kinds: kindsArgument = '', options = '' } = kubectlGetPattern.exec(text)?.groups ?? {}
  if (filteringOptionPattern.test(options)) return []
  const isResultEmpty = nextLine.startsWith('No resources found')
  const hasTablesOfSeveralKinds = kindsArgument.includes(',') && isKubectlTableHeading(nextLine)
  if (!isResultEmpty && !hasTablesOfSeveralKinds) return []
  const hasAllNamespaces = allNamespacesOptionPattern.test(options)
  return parseKindsArgument(kindsArgument).filter((kind) => hasAllNamespaces || !isNamespacedKind(kind))
}

/**
 * Adds the objects of the host table, of the virtual cluster table, or of a default table of kubectl or Helm.
 */
function addTable(state: ParsingState, { columns, rows }: PrintedTable): void {
  const isHostTable = hasColumns(columns, hostColumns)
  const isVirtualClusterTable = hasColumns(columns, virtualClusterColumns)
  if (isHostTable) state.hasHostTable = true
  if (isVirtualClusterTable) state.completeKinds.add('VirtualCluster')

  if (isVirtualClusterTable || isHostTable) {
    const convertRowToJson = createRowReader(isVirtualClusterTable ? virtualClusterColumns : hostColumns)
    addRows(state, rows, (row) => readHostObject(convertRowToJson(row)))
    return
  }
  // The wizard's two tables start with the column KIND. If some of their other columns are missing, the
  // window has cut the lines, and the table is ignored.
  const isCutWizardTable = columns.has('KIND')
  if (!isCutWizardTable) addRows(state, rows, (row) => readTableRow(row, columns))
}

function addRows(
  state: ParsingState,
  rows: Iterable<CellsByColumn>,
  readRow: (row: CellsByColumn) => ParsedHostObject | null,
): void {
  for (const row of rows) {
    const object = readRow(row)
    if (object) state.objects.add(object)
    // A text with too many objects is rejected, so the remaining rows need not be read.
    if (state.objects.size > limits.objects) return
  }
}

/** Adds the objects in the parsed JSON or YAML of kubectl or helm. */
function addDocument(state: ParsingState, document: Json): void {
  for (const item of listDocumentItems(document)) {
    const object = readHostObject(item)
    if (object) state.objects.add(object)
  }
}

/** Returns no items if the text was cut, because half of a list proves nothing. */
function listDocumentItems(document: Json): readonly JsonObject[] {
  if (Array.isArray(document)) return document.filter(isObject)
  if (!isObject(document)) return []
  if (!('items' in document)) return [document]
  // kubectl prints the kind of a list after its items, so a list without its kind was cut.
  return 'kind' in document ? read.objectList(document, ['items']) : []
}

function parseYamlOrNull(text: string): Json {
  try {
    return fromYaml(text)
  } catch (error) {
    if (error instanceof HelmError) return null
    throw error
  }
}

/** Matches the errors that kubectl or the shell prints instead of objects. */
const kubectlErrorPattern =
  /^error: |error from server|connection to the server|unable to connect|no route to host|i\/o timeout|must be logged in|unauthorized|forbidden|command not found|not recognized/i
const maxQuotedErrorLength = 200

/** Says why a text has no facts: an error of kubectl, or damaged YAML. Returns null if it shows no cause. */
export function explainMissingFacts(text: string): string | null {
  for (const part of splitOutputs(text)) {
    if (part.kind === 'line' && kubectlErrorPattern.test(part.text))
      return t`kubectl could not read the cluster: ${part.text.slice(0, maxQuotedErrorLength)}`
    const result = part.kind === 'yaml' ? readValues(part.text) : null
    if (result && !result.ok)
      return t`The YAML cannot be read at its line ${result.line}: ${getYamlErrorReason(result)}`
  }
  return null
}
