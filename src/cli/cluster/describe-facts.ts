import {
  type HostFacts,
  type HostNode,
  type NeededFacts,
  describeUnreadFacts,
  type RunningVirtualCluster,
  listUsableHostNodes,
  hasAutomaticNodeProvisioning,
  objectListIds,
} from '../../core/cluster/host/index.ts'
import { formatColumns, toPrintableLine } from '../safe-text.ts'
import { pluralSuffix } from '../../i18n/index.ts'
import { findKindToShow, platformTitles } from '../../core/index.ts'

// The text that the command `cluster` prints: what we learned about the host cluster from the output of
// kubectl.

type Row = readonly string[]
type HostObject<Kind extends 'storageClasses' | 'namespaces' | 'quotas'> = NonNullable<
  HostFacts[Kind]
>[number]

/** The summary names the usable nodes if there are at most this many, because each one then matters. */
const maxNamedNodes = 3

/** These taints only repeat the state of a node, which is printed anyway. */
const stateTaints = ['unschedulable', 'unreachable', 'not-ready'].map((name) => `node.kubernetes.io/${name}`)

/** Matches a quantity such as `16374584Ki`. */
const kibibytesPattern = /^\d+Ki$/
const kibibytesPerGibibyte = 1024 ** 2

/** Reports show every object that was read, although rules use only complete lists. */
export function includeLookedUpObjects({
  lookedUp = {},
  hasOnlySomeVirtualClusters,
  ...facts
}: HostFacts): HostFacts & { readonly partial?: readonly string[] } {
  const ids = objectListIds.filter((id) => lookedUp[id])
  const partial = [...ids, ...(hasOnlySomeVirtualClusters ? ['virtualClusters'] : [])]
  return {
    ...facts,
    ...Object.fromEntries(ids.map((id) => [id, [lookedUp[id], facts[id] ?? []].flat()])),
    ...(partial.length > 0 && { partial }),
  }
}

/**
 * Formats all facts as tables and lists. A kind of object that was not read is null, and is only named at the
 * end.
 */
export function describeFacts(readFacts: HostFacts, needed: NeededFacts): string {
  const facts = includeLookedUpObjects(readFacts)
  const { nodes, storageClasses, namespaces, quotas, limitRanges, virtualClusters } = facts
  const summary = summarizeFacts(readFacts)
  const limitRangeNames = limitRanges?.map(({ namespace, name }) => `${namespace}/${name}`)
  const sections = [
    summary === '' ? '' : `${summary}\n`,
    formatTable('Nodes', nodes?.map(formatNodeRow)),
    formatTable('Storage classes', storageClasses?.map(formatStorageClassRow)),
    formatNames('CSI drivers', facts.csiDrivers),
    formatNames('Priority classes', facts.priorityClasses),
    formatNames('Ingress classes', facts.ingressClasses),
    formatNames('Runtime classes', facts.runtimeClasses),
    formatNames('Namespaces', namespaces?.map(formatNamespace)),
    formatTable(addNamespaces('Quotas', facts.readNamespaces?.quotas), quotas?.map(formatQuotaRow)),
    formatNames(addNamespaces('Limit ranges', facts.readNamespaces?.limitRanges), limitRangeNames),
    formatTable('Virtual clusters', virtualClusters?.map(formatVirtualClusterRow)),
    formatUnreadFacts(readFacts, needed),
  ]
  return sections.filter((section) => section !== '').join('\n')
}

/**
 * Summarises the nodes: "GKE, Kubernetes 1.34, 3 nodes in 3 zones. All can run the control plane …". Returns
 * an empty text if they were not read.
 */
export function summarizeFacts(facts: HostFacts): string {
  const { platform, kubernetes, nodes } = facts
  if (!nodes) return ''
  const parts: string[] = []
  if (platform) parts.push(platformTitles[platform])
  if (kubernetes) {
    const distinctVersions = [...new Set([kubernetes.oldest, kubernetes.newest])]
    parts.push(`Kubernetes ${distinctVersions.join(' to ')}`)
  }
  const zoneCount = new Set(nodes.flatMap(({ zone }) => zone ?? [])).size
  const zonesSuffix = zoneCount > 0 ? ` in ${formatCount(zoneCount, 'zone')}` : ''
  parts.push(formatCount(nodes.length, 'node') + zonesSuffix)
  const growthNote = hasAutomaticNodeProvisioning(facts) ? ' Nodes are added on demand.' : ''
  return `${parts.join(', ')}. ${describeUsableNodes(nodes, listUsableHostNodes(facts) ?? [])}${growthNote}`
}

/**
 * Checks whether we know if a node takes ordinary pods, such as those of vCluster. The host facts store the
 * answer as `runsControlPlane`, which is null if the output of kubectl lacks the taints of the node.
 */
const isNodeUsabilityKnown = (node: HostNode): boolean => node.runsControlPlane !== null

/** Says how many nodes can run the control plane of a virtual cluster, and why the others cannot. */
function describeUsableNodes(nodes: readonly HostNode[], usableNodes: readonly HostNode[]): string {
  const hedge = nodes.every(isNodeUsabilityKnown) ? '' : 'probably '
  const unusableNodes = nodes.filter((node) => !usableNodes.includes(node))
  if (unusableNodes.length === 0) return `All can ${hedge}run the control plane of a virtual cluster.`

  const shouldNameNodes = usableNodes.length > 0 && usableNodes.length <= maxNamedNodes
  const nodeNames = shouldNameNodes ? `: ${usableNodes.map(({ name }) => name).join(', ')}` : ''
  return `${usableNodes.length} can ${hedge}run the control plane of a virtual cluster${nodeNames}. Others: ${formatReasonCounts(unusableNodes)}.`
}

/** Returns a text such as "2 cordoned, 1 tainted". */
function formatReasonCounts(unusableNodes: readonly HostNode[]): string {
  const countsByReason = new Map<string, number>()
  for (const node of unusableNodes) {
    const reason = explainUnusableNode(node)
    countsByReason.set(reason, (countsByReason.get(reason) ?? 0) + 1)
  }
  return [...countsByReason].map(([reason, count]) => `${count} ${reason}`).join(', ')
}

function explainUnusableNode(node: HostNode): string {
  const isReservedForHostCluster = node.isControlPlane
  if (isReservedForHostCluster) return 'for the control plane of the host'
  if (!node.ready) return 'not ready'
  if (!node.schedulable) return 'cordoned'
  return node.os === 'windows' ? 'with Windows' : 'tainted'
}

function formatNodeRow(node: HostNode): Row {
  const { name, zone, arch, version, machine, cpu, memory } = node
  return [
    name,
    zone ?? '',
    version ?? '',
    arch ?? '',
    machine ?? '',
    cpu ?? '',
    memory?.replace(kibibytesPattern, toGibibytes) ?? '',
    describeNodeState(node),
  ]
}

/** Returns a text such as "ready, cordoned, gpu:NoSchedule". */
function describeNodeState(node: HostNode): string {
  const states = [node.ready ? 'ready' : 'not ready']
  if (!node.schedulable) states.push('cordoned')
  for (const { key, effect } of node.taints ?? []) {
    const isBlocking = effect !== 'PreferNoSchedule'
    if (isBlocking && !stateTaints.includes(key)) states.push(`${key}:${effect}`)
  }
  return states.join(', ')
}

function toGibibytes(quantityInKibibytes: string): string {
  const gibibytes = Number.parseInt(quantityInKibibytes, 10) / kibibytesPerGibibyte
  return `${gibibytes.toFixed(1)}Gi`
}

function formatStorageClassRow(storageClass: HostObject<'storageClasses'>): Row {
  return [
    storageClass.isDefault ? `${storageClass.name} (default)` : storageClass.name,
    storageClass.provisioner ?? '',
    findKindToShow(storageClass, null) ?? '',
    storageClass.binding ?? '',
    storageClass.expands === false ? 'cannot be expanded' : '',
  ]
}

function formatNamespace({ name, enforce: podSecurityLevel }: HostObject<'namespaces'>): string {
  return podSecurityLevel ? `${name} (${podSecurityLevel})` : name
}

function formatQuotaRow({ namespace, name, hard, used }: HostObject<'quotas'>): Row {
  const usages = Object.entries(hard).map(
    ([resource, limit]) => `${resource} ${used[resource] ?? '?'} of ${limit}`,
  )
  return [`${namespace}/${name}`, usages.join(', ')]
}

function formatVirtualClusterRow(cluster: RunningVirtualCluster): Row {
  const { name, namespace, chart, distro, kubernetes, replicas, ready: readyCount, etcd, installer } = cluster
  return [
    `${namespace}/${name}`,
    chart === null ? 'version unknown' : `chart ${chart}`,
    distro === null ? '' : `${distro} ${kubernetes}`,
    replicas === null ? '' : `${readyCount} of ${formatCount(replicas, 'replica')} ready`,
    etcd === null ? '' : `etcd: ${etcd.ready} of ${etcd.replicas} ready`,
    installer ?? '',
    describeUnreadyPods(cluster),
  ]
}

function describeUnreadyPods({ pods }: RunningVirtualCluster): string {
  const unreadyPods = (pods ?? []).filter((pod) => !pod.ready)
  const descriptions = unreadyPods.map(({ name, node }) => {
    const nodeSuffix = node === null ? '' : ` on ${node}`
    return `${name} is not ready${nodeSuffix}`
  })
  return descriptions.join(', ')
}

/** Returns an empty text if everything was read and used. */
export function formatUnreadFacts(facts: HostFacts, needed: NeededFacts): string {
  const { lines, offer } = describeUnreadFacts(facts, needed)
  const offerLines = offer ? [offer.text, offer.command.replaceAll(/^/gm, '  ')] : []
  return [...lines.map(toPrintableLine), ...offerLines].map((line) => `${line}\n`).join('')
}

/** "None" must not seem to hold for namespaces that were not read. */
function addNamespaces(title: string, namespaces: readonly string[] = []): string {
  return namespaces.length > 0 ? `${title} in ${toPrintableLine(namespaces.join(', '))}` : title
}

/** Formats a table without its empty columns. Returns an empty text if the objects were not read. */
function formatTable(title: string, rows: readonly Row[] | undefined): string {
  if (!rows) return ''
  const [firstRow] = rows
  if (!firstRow) return `${title}: none\n`
  const usedColumns = [...firstRow.keys()].filter((column) => rows.some((row) => row[column] !== ''))
  // An empty first cell indents the table below its title.
  const indentCell = ''
  const printedRows = rows.map((row) => [indentCell, ...usedColumns.map((column) => row[column] ?? '')])
  return `${title}\n${formatColumns(printedRows)}`
}

/** Formats names in one line. Returns an empty text if the objects were not read. */
function formatNames(title: string, names: readonly string[] | null | undefined): string {
  if (!names) return ''
  const list = names.length === 0 ? 'none' : names.map(toPrintableLine).join(', ')
  return `${title}: ${list}\n`
}

/** Returns a text such as `1 node` or `3 nodes`. */
function formatCount(count: number, noun: string): string {
  return `${count} ${noun}${pluralSuffix(count)}`
}
