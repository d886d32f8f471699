import { identifyTableRow, toSingularKind } from '../../core/text/tables/kinds.ts'
import { detectTableLayout, type Heading, readTableCells } from '../../core/text/tables/table.ts'
import {
  createPastedObject,
  type Health,
  type PrintedRow,
  assessReplicaHealth,
  type PastedObject,
} from './seen-object.ts'
import type { PastedCommand } from './pasted-command.ts'

// Reads Kubernetes objects and their health from the tables in pasted output, such as those of `kubectl get`,
// `helm list` and `vcluster list`.

/** Matches two or more words in capitals, such as `NAME  READY  PORT(S)`. */
const headingPattern = /^\s*[A-Z][A-Z0-9()/.-]*(?:\s+[A-Z][A-Z0-9()/.-]*)+\s*$/

/** Checks whether a line is the heading of a table, and not a message in capitals. */
export const isTableHeading = (line: string): boolean =>
  headingPattern.test(line) && /\b(?:NAME|NAMESPACE|LAST SEEN|STATUS|KIND|CONDITION|FILENAME)\b/.test(line)

function readRow(line: string, table: Heading): PrintedRow {
  const cells = readTableCells(line, table, detectTableLayout([line], table))
  return Object.fromEntries(table.titles.map((title, index) => [title, (cells[index] ?? '').trim()]))
}

/** `vcluster list` puts lines between its columns: "dev | vcluster-dev | Running". They become tabs. */
export function replaceColumnBars(lines: readonly string[]): readonly string[] {
  let isTable = false
  return lines.map((line) => {
    if (/^\s*NAME\s+\|\s+NAMESPACE\s+\|/.test(line)) isTable = true
    else if (!line.includes('|') && !/^[-+\s]+$/.test(line)) isTable = false
    if (!isTable || !line.includes('|')) return line
    return line
      .split('|')
      .map((cell) => cell.trim())
      .join('\t')
  })
}

/** Returns the kind that a command asks for; empty if it asks for several. */
export function getTypedKind(command: PastedCommand | null): string {
  const isOneKind = /^(?:get|describe)$/.test(command?.verb ?? '') && !/,|^all$/.test(command?.args[0] ?? '')
  return command && isOneKind ? command.namedObject.kind : ''
}

/**
 * Returns the object or event in a row; null if the line is not a row. A row of `helm history` gets the name
 * `hints.release`.
 */
export function parseRowObject(
  line: string,
  index: number,
  table: Heading,
  hints: { readonly kind: string; readonly release: string | undefined },
): PastedObject | null {
  const row = readRow(line, table)
  const namespace = row['NAMESPACE'] || undefined
  // Only a table of events has this column.
  if ('LAST SEEN' in row) {
    const [kind = '', name = ''] = (row['OBJECT'] ?? '').split('/')
    const isReady = row['TYPE'] !== 'Warning'
    return {
      ...createPastedObject('event', name, index),
      involvedKind: toSingularKind(kind),
      cellsByColumn: row,
      namespace,
      isReady,
    }
  }
  const kindByColumns = /^NAME STATUS AGE(?: LABELS)?$/.test(table.titles.join(' ')) ? 'namespace' : ''
  const { kind, name } = identifyTableRow(
    row['NAME'] ?? hints.release ?? '',
    table.titles,
    hints.kind || kindByColumns,
  )
  if (!isName(name)) return null
  return {
    ...createPastedObject(kind, name, index),
    cellsByColumn: row,
    namespace,
    labelsText: row['LABELS'] ?? '',
    images: row['IMAGES']?.split(',') ?? [],
    node: row['NODE'] === '<none>' ? undefined : row['NODE'],
    ...readRowHealth(kind, row),
  }
}

/** Checks whether a line is a row of `helm history`. */
export const isRevision = (line: string, { titles }: Heading): boolean =>
  titles[0] === 'REVISION' && /^\s*\d+\s/.test(line)

/** Reads the health of kinds that have no rules of their own. */
function readGenericHealth(kind: string, row: PrintedRow): Health {
  const { READY: count = '', DESIRED: desiredColumn, STATUS: status = '' } = row
  // The count is either `1/3` in READY, or in the two columns READY and DESIRED.
  const [, ready, desired] =
    /^(\d+)\/(\d+)$/.exec(desiredColumn === undefined ? count : `${count}/${desiredColumn}`) ?? []
  if (ready !== undefined)
    return /^(?:statefulset|deployment|replicaset)$/.test(kind)
      ? assessReplicaHealth(Number(desired), Number(ready))
      : { isReady: ready === desired, status: count }
  const state = /^(?:True|False)$/.test(count) ? count : status
  if (/Pending|Lost|Terminating|Failed|False|Error|EXPIRED/.test(state)) return { isReady: false, status }
  return { isReady: state === '' ? undefined : true, status }
}

export function readRowHealth(kind: string, row: PrintedRow): Health {
  const [, ready, total] = /^(\d+)\/(\d+)$/.exec(row['READY'] ?? '') ?? []
  const status = row['STATUS'] ?? row['HEALTH STATUS'] ?? ''
  switch (kind) {
    case 'pod':
      return {
        isReady: /^(?:Completed|Succeeded)$/.test(status) || (ready === total && status === 'Running'),
        status,
      }
    case 'node':
      return { isReady: /^Ready\b/.test(status), status }
    case 'vcluster':
      return { isReady: /^(?:Running|Paused|Sleeping)/.test(status), status }
    case 'release':
      // A Release of Crossplane has the status of Helm in another column.
      return { isReady: /^(?:deployed|superseded)$/.test(row['STATE'] ?? status), status }
    case 'helmrelease':
      return { isReady: row['READY'] === 'True', status: row['MESSAGE'] ?? status }
    case 'application':
      return {
        isReady: row['SYNC STATUS'] === 'Synced' && status === 'Healthy',
        status: `${row['SYNC STATUS']} ${status}`,
      }
    case 'service':
      return readServiceHealth(row)
    default:
      return readGenericHealth(kind, row)
  }
}

/** Only a load balancer has something to wait for. */
function readServiceHealth({ TYPE: type, 'EXTERNAL-IP': status = '' }: PrintedRow): Health {
  if (status === '<pending>') return { isReady: false, status }
  return { isReady: type === 'LoadBalancer' ? true : undefined, status }
}

const nameSource = '[a-z0-9](?:[a-z0-9.-]*[a-z0-9])?'
const wholeName = new RegExp(`^${nameSource}$`)
const isName = (text: string): boolean => wholeName.test(text)

/** Matches `[NAMESPACE] web-0 0/1 Pending 3 (2m ago) …`. */
const barePod = new RegExp(
  `^(?:(${nameSource})\\s+)?(${nameSource})\\s+(\\d+/\\d+)\\s+([A-Z]\\S*)\\s+(?:\\d+(?: \\([^)]*\\))?)\\s`,
)
/** Matches `node-1 NotReady <none> 5d v1.34.0`. */
const bareNode = new RegExp(`^(${nameSource})\\s+((?:Not)?Ready\\S*)\\s+\\S+\\s+\\d+\\w*\\s+v\\d`)
/** Matches `data-web-0 Pending`. */
const bareClaim = new RegExp(`^(${nameSource})\\s+(Pending|Lost|Terminating)\\s*$`)

/** Reads a row of a pod, a node or a volume claim that was pasted without its heading. */
export function readBareRow(line: string, index: number): PastedObject | null {
  const [, namespace, pod, ready = '', status = ''] = barePod.exec(line) ?? []
  if (pod !== undefined)
    return {
      ...createPastedObject('pod', pod, index),
      namespace,
      ...readRowHealth('pod', { READY: ready, STATUS: status }),
    }
  const [, node, condition = ''] = bareNode.exec(line) ?? []
  if (node !== undefined)
    return { ...createPastedObject('node', node, index), ...readRowHealth('node', { STATUS: condition }) }
  const [, claim, claimStatus = ''] = bareClaim.exec(line) ?? []
  return claim === undefined
    ? null
    : { ...createPastedObject('persistentvolumeclaim', claim, index), status: claimStatus, isReady: false }
}
