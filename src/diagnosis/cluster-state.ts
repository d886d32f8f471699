import { t } from '../i18n/index.ts'
import { type OwnedObject, listObjectsWithOwners } from './evidence/owned-objects.ts'
import type { OutputWithClusters } from './causes/problems.ts'

// Summarises which pods, nodes and releases in the pasted output are ready, in lines such as "Control plane
// of lab: 1 of 1 ready".

/** The objects that one line of the summary counts. */
interface Group {
  readonly kind: GroupKind
  /** The name of a virtual cluster or of a single pod; empty for other kinds. */
  readonly name: string
  readonly context: string | undefined
  readonly ready: Set<string>
  readonly down: Set<string>
}

type GroupKind = 'control-plane' | 'etcd' | 'coredns' | 'workload' | 'pod' | 'node' | 'release' | 'vcluster'

const titles: Readonly<Record<GroupKind, (name: string) => string>> = {
  'control-plane': (name) => t`Control plane of ${name}`,
  etcd: (name) => t`etcd of ${name}`,
  coredns: (name) => t`CoreDNS of ${name}`,
  workload: (name) => t`Workloads of ${name}`,
  pod: (name) => t`Pod ${name}`,
  node: () => t`Nodes`,
  release: () => t`Helm releases`,
  vcluster: () => t`Virtual clusters`,
}

const summarisedKinds = /^(?:pod|node|release|vcluster)$/

function chooseGroup({ object, role, cluster }: OwnedObject): Pick<Group, 'kind' | 'name'> {
  if (object.kind !== 'pod') return { kind: object.kind as GroupKind, name: '' }
  return cluster && role !== 'other' && role !== 'unknown'
    ? { kind: role, name: cluster.name }
    : { kind: 'pod', name: object.name }
}

/**
 * Returns one line for each group. Single pods, releases and lists of virtual clusters appear only if
 * something is wrong with them, or with `includesHealthy`.
 */
export function summariseClusterState(
  context: OutputWithClusters,
  includesHealthy = false,
): readonly string[] {
  const objects = listObjectsWithOwners(context.evidence, context.knownClusters).filter(
    ({ object }) => summarisedKinds.test(object.kind) && object.isReady !== undefined,
  )
  const downNodes = new Set(
    objects.flatMap(({ object }) => (object.kind === 'node' && !object.isReady ? object.name : [])),
  )
  const groups = new Map<string, Group>()
  for (const ownedObject of objects) {
    const { object } = ownedObject
    const { kind, name } = chooseGroup(ownedObject)
    const key = JSON.stringify([kind, name, object.kubeContext])
    const group = groups.get(key) ?? {
      kind,
      name,
      context: object.kubeContext,
      ready: new Set(),
      down: new Set(),
    }
    groups.set(key, group)
    // A pod on a node that is down may still look ready.
    const isReady = object.isReady === true && !downNodes.has(object.node ?? '')
    // A pod that several outputs show counts once.
    if (!isReady) group.down.add(object.name)
    if (group.down.has(object.name)) group.ready.delete(object.name)
    else group.ready.add(object.name)
  }
  const hasSeveralContexts =
    new Set([...groups.values()].map(({ context: kubeContext }) => kubeContext)).size > 1
  const kindsShownOnlyIfDown: readonly GroupKind[] = ['pod', 'release', 'vcluster']
  return [...groups.values()]
    .filter(({ kind, down }) => includesHealthy || down.size > 0 || !kindsShownOnlyIfDown.includes(kind))
    .map((group) => describeGroup(group, hasSeveralContexts))
}

function describeGroup(group: Group, hasSeveralContexts: boolean): string {
  const { kind, name, context: kubeContext, ready, down } = group
  const title = titles[kind](name)
  const place = hasSeveralContexts && kubeContext !== undefined ? t`${title} (context ${kubeContext})` : title
  const total = ready.size + down.size
  const quorumRemark = kind === 'etcd' && ready.size * 2 <= total ? t`, which is not a majority` : ''
  return `${place}: ${formatCounts(kind, ready.size, total)}${quorumRemark}${formatNames(group)}`
}

function formatCounts(kind: GroupKind, readyCount: number, total: number): string {
  if (kind === 'release') return t`${readyCount} of ${total} deployed`
  if (kind === 'vcluster') return t`${readyCount} of ${total} running`
  return t`${readyCount} of ${total} ready`
}

/** Names up to 3 objects that are not ready. If all are ready, it names them only if they are few. */
function formatNames({ kind, ready, down }: Group): string {
  if (down.size > 0) return ` ${t`(not: ${[...down].slice(0, 3).join(', ')})`}`
  const maxNames = kind === 'release' || kind === 'vcluster' ? 5 : 1
  return ready.size <= maxNames && kind !== 'pod' ? ` (${[...ready].join(', ')})` : ''
}
