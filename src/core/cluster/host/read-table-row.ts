import { identifyTableRow } from '../../text/tables/kinds.ts'
import type { ParsedHostObject } from './parsed-objects.ts'
import { labelsByColumnTitle } from './columns.ts'
import { podSecurityLabel } from './read-object.ts'
import type { NodeLabels, ResourceAmounts } from './host-facts.ts'
import { findHostKind } from './kinds.ts'
import type { CellsByColumn } from './read-table.ts'
import { isKarpenterKey } from './host-cluster.ts'

// Extracts facts about the host cluster from the tables of kubectl and helm, such as that of
// `kubectl get nodes`. Columns such as ZONE or RELEASE exist only if the user added them, for example with
// `--label-columns`. Taints, parameters and labels that a table does not show stay unknown.

type ObjectIdentity = Pick<ParsedHostObject, 'name' | 'namespace' | 'release'>

/** Matches a NAME cell. kubectl marks the default storage class there: `gp3 (default)`. */
const nameCellPattern = /^(?<unmarkedName>.*?)(?<defaultMark> ?\(default\))?$/
/** Matches the Helm release in a selector such as `app=vcluster,release=team-a`. */
const releaseLabelPattern = /release=(?<release>[^,]+)/
/** Matches the used amount and the quota of a resource: `requests.cpu: 1/4`. */
const quotaEntryPattern = /^(?<resource>[^:]+): (?<used>[\w.+-]+)\/(?<hard>[\w.+-]+)$/
/** Matches the word in a node's STATUS cell that says whether the node is ready. */
const nodeReadinessPattern = /^(?:NotReady|Ready|Unknown)$/
/** Matches the ROLES cell of a control plane node, such as `control-plane,etcd`. */
const controlPlaneRolePattern = /control-plane|master/
/** Matches a version with all three numbers, such as `v1.33.2`. */
const completeVersionPattern = /^v\d+\.\d+\.\d/

/**
 * Converts a row to the object that it describes. Returns null for a kind that the host facts do not cover.
 */
export function readTableRow(row: CellsByColumn, columns: ReadonlySet<string>): ParsedHostObject | null {
  const { unmarkedName = '', defaultMark } = nameCellPattern.exec(row['NAME'] ?? '')?.groups ?? {}
  // The kind comes from a name such as `pod/web`, or else from the columns that the table has.
  const { kind: lowerCaseKind, name } = identifyTableRow(
    unmarkedName,
    [...columns],
    isLabelledNamespaceRow(row, columns) ? 'namespace' : '',
  )
  const isHelmRelease = lowerCaseKind === 'release'
  const kind = isHelmRelease ? 'Release' : findHostKind(lowerCaseKind)
  if (kind === null || name === '') return null
  const identity = { name, namespace: row['NAMESPACE'] ?? '', release: row['RELEASE'] }
  switch (kind) {
    case 'Node':
      return readNode(row, columns, identity)
    case 'StorageClass':
      return {
        ...identity,
        kind,
        isDefault: defaultMark !== undefined,
        ...readStorageClassFields(row, columns),
      }
    case 'ResourceQuota': {
      const amounts = columns.has('LIMIT') ? readQuotaFields(row) : null
      return amounts && { ...identity, kind, ...amounts }
    }
    case 'StatefulSet':
    case 'Deployment':
      return { ...identity, kind, ...readWorkloadFields(row) }
    case 'Pod':
      return { ...identity, kind, ...readPodFields(row) }
    case 'PersistentVolumeClaim':
      return {
        ...identity,
        kind,
        phase: row['STATUS'],
        storageClass: row['STORAGECLASS'],
        size: row['CAPACITY'],
      }
    case 'Namespace':
      return { ...identity, kind, enforce: readLabelCell(row, columns, 'ENFORCE', podSecurityLabel) }
    case 'Release':
      return { ...identity, kind, chart: row['CHART'] ?? '' }
    // For the remaining kinds, only the name and the namespace are read.
    case 'CSIDriver':
    case 'PriorityClass':
    case 'IngressClass':
    case 'RuntimeClass':
    case 'LimitRange':
    default:
      return { ...identity, kind }
  }
}

/** Only the status tells namespaces from other kinds with these columns. */
const isLabelledNamespaceRow = ({ STATUS }: CellsByColumn, columns: ReadonlySet<string>): boolean =>
  columns.size === 4 &&
  (columns.has('LABELS') || columns.has('ENFORCE')) &&
  (STATUS === 'Active' || STATUS === 'Terminating')

/** Reads a label from its own column, or from that of `--show-labels`. Undefined if neither is there. */
function readLabelCell(
  row: CellsByColumn,
  columns: ReadonlySet<string>,
  title: string,
  key: string,
): string | null | undefined {
  if (columns.has('LABELS')) {
    const label = row['LABELS']?.split(',').find((text) => text.startsWith(`${key}=`))
    return label?.slice(key.length + 1) ?? null
  }
  return columns.has(title) ? (row[title] ?? null) : undefined
}

export function readNodeLabelCells(row: CellsByColumn, columns: ReadonlySet<string>): NodeLabels | undefined {
  const labels = [...labelsByColumnTitle].flatMap(([title, key]) => {
    const value = readLabelCell(row, columns, title, key)
    return value === undefined ? [] : [[key, value] as const]
  })
  return labels.length > 0 ? Object.fromEntries(labels) : undefined
}

function readStorageClassFields(row: CellsByColumn, columns: ReadonlySet<string>) {
  const canExpandVolumes = row['ALLOWVOLUMEEXPANSION'] === 'true'
  return {
    provisioner: row['PROVISIONER'],
    binding: row['VOLUMEBINDINGMODE'],
    expands: columns.has('ALLOWVOLUMEEXPANSION') ? canExpandVolumes : undefined,
  }
}

function readWorkloadFields(row: CellsByColumn) {
  const replicaCounts = parseReadyCell(row)
  return {
    release: row['RELEASE'] ?? releaseLabelPattern.exec(row['SELECTOR'] ?? '')?.groups?.['release'],
    chart: row['CHART'],
    replicas: replicaCounts.total,
    readyReplicas: replicaCounts.ready,
    images: row['IMAGES']?.split(','),
  }
}

function readPodFields(row: CellsByColumn) {
  const containerCounts = parseReadyCell(row)
  return {
    node: row['NODE'],
    ready: containerCounts.ready === containerCounts.total,
    restarts: Number.parseInt(row['RESTARTS'] ?? '0', 10),
    state: row['STATUS'],
  }
}

/** Parses a READY cell such as `2/3`. */
function parseReadyCell(row: CellsByColumn): { readonly ready: number; readonly total: number } {
  const [ready = 0, total = 0] = (row['READY'] ?? '').split('/').map(Number)
  return { ready, total }
}

/** Returns null if the row lacks the roles or the status that a table of nodes has. */
function readNode(
  row: CellsByColumn,
  columns: ReadonlySet<string>,
  identity: ObjectIdentity,
): ParsedHostObject | null {
  if (!columns.has('ROLES')) return null
  const states = (row['STATUS'] ?? '').split(',')
  const hasNodeStatus = states.some((state) => nodeReadinessPattern.test(state))
  if (!hasNodeStatus) return null
  const osImage = row['OS-IMAGE']
  const version = row['VERSION']
  const isZoneKnown = columns.has('ZONE') && !isZoneTruncated(row)
  return {
    ...identity,
    kind: 'Node',
    // The zone is null if the node has none, and undefined if it is not known.
    zone: isZoneKnown ? (row['ZONE'] ?? null) : undefined,
    ready: states.includes('Ready'),
    isCordoned: states.includes('SchedulingDisabled'),
    isControlPlane: controlPlaneRolePattern.test(row['ROLES'] ?? ''),
    roles: row['ROLES']?.split(','),
    hasKarpenterLabel:
      row['NODEPOOL'] !== undefined || row['LABELS']?.split(',').some(isKarpenterKey) || undefined,
    labels: readNodeLabelCells(row, columns),
    osImage,
    os: osImage && detectOperatingSystem(osImage),
    arch: row['ARCH'],
    // The end of a line may be cut off, so only a complete version counts.
    version: version && completeVersionPattern.test(version) ? version : undefined,
    // A virtual cluster shows fake nodes in place of the real ones.
    isFake: osImage === 'Fake Kubernetes Image' ? true : undefined,
  }
}

function detectOperatingSystem(osImage: string): 'windows' | 'linux' {
  return osImage.startsWith('Windows') ? 'windows' : 'linux'
}

/**
 * Checks whether a narrow terminal has cut the zone, which is the last column. Complete zones of AWS and
 * Google Cloud end with a letter: `eu-west-1a`, `europe-west4-c`.
 */
function isZoneTruncated({ ZONE: zone = '', VERSION: version = '' }: CellsByColumn): boolean {
  const endsWithSeparator = /[-_.]$/.test(zone)
  const isEksOrGke = /-eks-|-gke\./.test(version)
  const endsWithZoneLetter = /\d-?[a-z]$/.test(zone)
  const lacksZoneLetter = zone !== '' && isEksOrGke && !endsWithZoneLetter
  return endsWithSeparator || lacksZoneLetter
}

/** Parses the used amounts and quotas in `requests.cpu: 1/4, pods: 9/40`. Null for a damaged cell. */
function readQuotaFields(row: CellsByColumn): {
  readonly hard: ResourceAmounts
  readonly used: ResourceAmounts
} | null {
  const entries = [row['REQUEST'], row['LIMIT']].flatMap((cell) => cell?.split(', ') ?? [])
  const hardAmounts = new Map<string, string>()
  const usedAmounts = new Map<string, string>()
  for (const entry of entries) {
    const { resource, used = '', hard = '' } = quotaEntryPattern.exec(entry)?.groups ?? {}
    if (resource === undefined) return null
    hardAmounts.set(resource, hard)
    usedAmounts.set(resource, used)
  }
  return { hard: Object.fromEntries(hardAmounts), used: Object.fromEntries(usedAmounts) }
}
