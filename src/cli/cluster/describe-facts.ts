import type { HostFacts, HostNode, RunningVirtualCluster } from '../../core/cluster/host/index.ts'
import { listUsableHostNodes } from '../../core/cluster/host/index.ts'
import { formatColumns, toPrintableLine } from '../safe-text.ts'
import { pluralSuffix } from '../../i18n/index.ts'

// The text that the command `cluster` prints: what we learned about the host cluster from the output of
// kubectl.

const platformTitles: Readonly<Record<NonNullable<HostFacts['platform']>, string>> = {
  eks: 'EKS',
  gke: 'GKE',
  aks: 'AKS',
  openshift: 'OpenShift',
  'bare-metal': 'Bare metal',
  k3s: 'k3s',
  rke2: 'RKE2',
  talos: 'Talos',
  kind: 'kind',
  other: 'Another platform',
}

/** `1 node`, `3 nodes`. */
const formatCount = (size: number, word: string): string => `${size} ${word}${pluralSuffix(size)}`

/** Formats all facts as tables. The kinds of objects that were not read are listed at the end. */
export function describeFacts(facts: HostFacts): string {
  const { nodes, storageClasses, namespaces, quotas, limitRanges, virtualClusters } = facts
  // A kind of object that was not read is null, and so is its section.
  const sections = [
    nodes && formatTable('Nodes', nodes.map(formatNodeRow)),
    storageClasses &&
      formatTable(
        'Storage classes',
        storageClasses.map((storageClass) => [
          storageClass.isDefault ? `${storageClass.name} (default)` : storageClass.name,
          storageClass.provisioner ?? '',
          storageClass.disk ?? '',
          storageClass.binding ?? '',
          storageClass.expands === false ? 'cannot be expanded' : '',
        ]),
      ),
    formatNames('CSI drivers', facts.csiDrivers),
    formatNames('Priority classes', facts.priorityClasses),
    formatNames('Ingress classes', facts.ingressClasses),
    formatNames('Runtime classes', facts.runtimeClasses),
    formatNames(
      'Namespaces',
      // `enforce` is the Pod Security level of the namespace.
      namespaces?.map(({ name, enforce }) => (enforce ? `${name} (${enforce})` : name)) ?? null,
    ),
    quotas &&
      formatTable(
        'Quotas',
        quotas.map(({ namespace, name, hard, used }) => [
          `${namespace}/${name}`,
          Object.entries(hard)
            .map(([resource, limit]) => `${resource} ${used[resource] ?? '?'} of ${limit}`)
            .join(', '),
        ]),
      ),
    formatNames('Limit ranges', limitRanges?.map(({ namespace, name }) => `${namespace}/${name}`) ?? null),
    virtualClusters && formatTable('Virtual clusters', virtualClusters.map(formatVirtualClusterRow)),
  ].filter((text) => text !== null)
  const summary = summarizeFacts(facts)
  return [summary && `${summary}\n`, ...sections, describeUnreadKinds(facts)]
    .filter((text) => text !== '')
    .join('\n')
}

/**
 * Summarises the nodes: "GKE, Kubernetes 1.34, 3 nodes in 3 zones. All can run the control plane …". Returns
 * an empty text if they were not read.
 */
export function summarizeFacts(facts: HostFacts): string {
  const { platform, kubernetes, nodes } = facts
  if (!nodes) return ''
  const zones = new Set(nodes.flatMap(({ zone }) => zone ?? [])).size
  const versions = kubernetes ? [...new Set([kubernetes.oldest, kubernetes.newest])] : []
  const parts = [
    ...(platform ? [platformTitles[platform]] : []),
    ...(versions.length > 0 ? [`Kubernetes ${versions.join(' to ')}`] : []),
    formatCount(nodes.length, 'node') + (zones > 0 ? ` in ${formatCount(zones, 'zone')}` : ''),
  ]
  return `${parts.join(', ')}. ${describeUsableNodes(nodes, listUsableHostNodes(facts) ?? [])}`
}

/** Up to this many usable nodes are named, because with so few, findings depend on each of them. */
const maxNamedNodes = 3

function describeUsableNodes(nodes: readonly HostNode[], usable: readonly HostNode[]): string {
  const likely = nodes.some(({ runsControlPlane }) => runsControlPlane === null) ? 'probably ' : ''
  const unusable = nodes.filter((node) => !usable.includes(node))
  if (unusable.length === 0) return `All can ${likely}run the control plane of a virtual cluster.`
  const reasons = unusable.map(explainUnusableNode)
  const counted = [...new Set(reasons)].map(
    (reason) => `${reasons.filter((other) => other === reason).length} ${reason}`,
  )
  const areFew = usable.length > 0 && usable.length <= maxNamedNodes
  const nodeNames = areFew ? `: ${usable.map(({ name }) => name).join(', ')}` : ''
  return `${usable.length} can ${likely}run the control plane of a virtual cluster${nodeNames}. Others: ${counted.join(', ')}.`
}

/** Why a node cannot run the control plane of a virtual cluster. */
function explainUnusableNode({ isControlPlane, ready, schedulable, os }: HostNode): string {
  if (isControlPlane) return 'for the control plane of the host'
  if (!ready) return 'not ready'
  if (!schedulable) return 'cordoned'
  return os === 'windows' ? 'with Windows' : 'tainted'
}

const toGibibytes = (kibibytes: string): string =>
  `${(Number.parseInt(kibibytes, 10) / 1024 ** 2).toFixed(1)}Gi`

/** These taints only repeat the state of a node, which is printed anyway. */
const stateTaints = ['unschedulable', 'unreachable', 'not-ready'].map((name) => `node.kubernetes.io/${name}`)

function formatNodeRow(node: HostNode): readonly string[] {
  const { name, zone, ready, schedulable, taints, arch, version, machine, cpu, memory } = node
  const repelling = taints?.filter(({ effect }) => effect !== 'PreferNoSchedule') ?? []
  const states = [
    ready ? 'ready' : 'not ready',
    ...(schedulable ? [] : ['cordoned']),
    ...repelling.filter(({ key }) => !stateTaints.includes(key)).map(({ key, effect }) => `${key}:${effect}`),
  ]
  return [
    name,
    zone ?? '',
    version ?? '',
    arch ?? '',
    machine ?? '',
    cpu ?? '',
    memory?.replace(/^\d+Ki$/, toGibibytes) ?? '',
    states.join(', '),
  ]
}

function formatVirtualClusterRow(cluster: RunningVirtualCluster): readonly string[] {
  const { name, namespace, chart, distro, kubernetes, replicas, ready, etcd, pods, installer } = cluster
  return [
    `${namespace}/${name}`,
    chart === null ? 'version unknown' : `chart ${chart}`,
    distro === null ? '' : `${distro} ${kubernetes}`,
    replicas === null ? '' : `${ready} of ${formatCount(replicas, 'replica')} ready`,
    etcd === null ? '' : `etcd: ${etcd.ready} of ${etcd.replicas} ready`,
    installer ?? '',
    (pods ?? [])
      .filter((pod) => !pod.ready)
      .map((pod) => `${pod.name} is not ready${pod.node === null ? '' : ` on ${pod.node}`}`)
      .join(', '),
  ]
}

/** Formats a table with a title, and leaves out its empty columns. */
function formatTable(title: string, rows: readonly (readonly string[])[]): string {
  if (rows.length === 0) return `${title}: none\n`
  const isColumnUsed = (rows[0] ?? []).map((_, column) => rows.some((row) => row[column] !== ''))
  return `${title}\n${formatColumns(rows.map((row) => ['', ...row.filter((_, column) => isColumnUsed[column])]))}`
}

const formatNames = (title: string, items: readonly string[] | null): string | null =>
  items && `${title}: ${items.length === 0 ? 'none' : items.map(toPrintableLine).join(', ')}\n`

const kindTitles = {
  nodes: 'nodes',
  storageClasses: 'storage classes',
  csiDrivers: 'CSI drivers',
  priorityClasses: 'priority classes',
  ingressClasses: 'ingress classes',
  runtimeClasses: 'runtime classes',
  namespaces: 'namespaces',
  quotas: 'quotas',
  limitRanges: 'limit ranges',
  virtualClusters: 'virtual clusters',
} as const satisfies Partial<Record<keyof HostFacts, string>>

function describeUnreadKinds(facts: HostFacts): string {
  const unread = (Object.keys(kindTitles) as (keyof typeof kindTitles)[]).filter((key) => facts[key] === null)
  return unread.length === 0 ? '' : `Not read: ${unread.map((key) => kindTitles[key]).join(', ')}\n`
}
