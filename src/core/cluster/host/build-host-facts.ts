import { findPlatform } from './find-platform.ts'
import type { ParsedHostObject, ParsedObjectStore } from './parsed-objects.ts'
import type { HostFacts, HostNode, HostStorageClass } from './host-facts.ts'
import type { HostKind } from './kinds.ts'
import { findVirtualClusters } from './virtual-clusters.ts'

// Turns the objects that were parsed from the output of kubectl into facts about the host cluster. Links and
// drafts store the facts, so their field names cannot change.

/** Matches a role or taint of the host's control-plane nodes: `node-role.kubernetes.io/control-plane`. */
export const controlPlanePattern = /control-plane|master/

/** Matches the start of a kubelet version such as `v1.35.2-eks-abc`. */
const kubeletVersionPattern = /^v?1\.(?<minor>\d+)/

/**
 * Builds the facts. A list in them is null if its kind was not read.
 * @param completeKinds the kinds that were listed completely, so that finding no object means that none
 *   exists
 */
export function buildHostFacts(
  objects: ParsedObjectStore,
  completeKinds: ReadonlySet<HostKind | 'VirtualCluster'>,
): HostFacts {
  const listFacts = <Kind extends HostKind, Fact>(
    kind: Kind,
    toFact: (object: ParsedHostObject<Kind>) => Fact,
  ): readonly Fact[] | null => {
    const wasKindRead = objects.has(kind) || completeKinds.has(kind)
    return wasKindRead ? objects.list(kind).map((object) => toFact(object)) : null
  }
  const nodes = listFacts('Node', toHostNode)
  const storageClasses = listFacts('StorageClass', toHostStorageClass)
  const ingressClasses = listFacts('IngressClass', getName)
  // `enforce` is the Pod Security level of the namespace.
  const namespaces = listFacts('Namespace', ({ name, enforce }) => ({ name, enforce }))
  const wereVirtualClustersListed = completeKinds.has('VirtualCluster')
  return {
    platform: findPlatform({ nodes, storageClasses, ingressClasses, namespaces }),
    // Fake nodes show that kubectl was connected to a virtual cluster. Without nodes, that is unknown.
    isVirtual: nodes === null ? null : objects.list('Node').some(isFakeNode),
    kubernetes: findKubeletMinorRange(nodes ?? []),
    nodes,
    storageClasses,
    csiDrivers: listFacts('CSIDriver', getName),
    priorityClasses: listFacts('PriorityClass', getName),
    ingressClasses,
    runtimeClasses: listFacts('RuntimeClass', getName),
    namespaces,
    quotas: listFacts('ResourceQuota', ({ namespace, name, hard, used, scopes, showsScopes }) => ({
      namespace,
      name,
      hard,
      used,
      ...(scopes && { scopes }),
      ...(!showsScopes && { areScopesUnread: true as const }),
    })),
    limitRanges: listFacts('LimitRange', ({ namespace, name, limits = null }) => ({
      namespace,
      name,
      limits,
    })),
    virtualClusters: findVirtualClusters(objects, wereVirtualClustersListed),
  }
}

function getName({ name }: ParsedHostObject): string {
  return name
}

/**
 * Copies the fields that are stored. The provisioner and the kind of disk become null if the output does not
 * show them.
 */
function toHostStorageClass(storageClass: ParsedHostObject<'StorageClass'>): HostStorageClass {
  const { name, isDefault, provisioner = null, disk = null, diskType, binding, expands } = storageClass
  return { name, isDefault, provisioner, disk, diskType, binding, expands }
}

function toHostNode(node: ParsedHostObject<'Node'>): HostNode {
  const { name, zone, ready, roles, osImage, os, arch, version, machine, cpu, memory } = node
  const schedulable = !isCordoned(node)
  const taints = node.taints ?? null
  return {
    name,
    // AKS sets 0 on nodes without a zone.
    zone: zone === '0' ? null : zone,
    ready,
    schedulable,
    // Whether the node can run the control plane of a virtual cluster.
    runsControlPlane: judgeWhetherNodeTakesPods({ ready, schedulable, os, taints }),
    // Whether the node belongs to the control plane of the host cluster.
    isControlPlane: isHostControlPlaneNode(node),
    taints,
    ...(node.hasKarpenterLabel && { hasKarpenterLabel: true }),
    labels: node.labels,
    roles,
    osImage,
    os,
    arch,
    version,
    machine,
    cpu,
    memory,
  }
}

/** Some outputs state this directly. Otherwise the taints tell, if the output shows them. */
function isCordoned(node: ParsedHostObject<'Node'>): boolean {
  if (node.isCordoned !== undefined) return node.isCordoned
  return (node.taints ?? []).some(({ key }) => key === 'node.kubernetes.io/unschedulable')
}

/** Some outputs state this directly. Otherwise the taints tell, if the output shows them. */
function isHostControlPlaneNode(node: ParsedHostObject<'Node'>): boolean {
  if (node.isControlPlane !== undefined) return node.isControlPlane
  return (node.taints ?? []).some(({ key }) => controlPlanePattern.test(key))
}

/**
 * Judges whether a node takes ordinary Linux pods, and so can run the control plane of a virtual cluster.
 * Returns null if that depends on taints that the output does not show.
 */
export function judgeWhetherNodeTakesPods(
  node: Pick<HostNode, 'ready' | 'schedulable' | 'os' | 'taints'>,
): boolean | null {
  if (!node.ready || !node.schedulable || node.os === 'windows') return false
  if (!node.taints) return null
  return node.taints.every(({ effect }) => effect === 'PreferNoSchedule')
}

/** The control plane of a virtual cluster makes up nodes with 16 CPUs, exactly 32 GiB and no zone. */
function isFakeNode({ isFake, memory, cpu, zone }: ParsedHostObject<'Node'>): boolean {
  const looksLikeFakeNode = memory === '32Gi' && cpu === '16' && !zone
  return isFake === true || looksLikeFakeNode
}

/** Returns the oldest and newest minor version of the nodes, such as `1.35` for `v1.35.2-eks-abc`. */
export function findKubeletMinorRange(nodes: readonly HostNode[]): HostFacts['kubernetes'] {
  const kubeMinors: number[] = []
  for (const { version } of nodes) {
    const kubeMinor = Number(kubeletVersionPattern.exec(version ?? '')?.groups?.['minor'])
    if (kubeMinor > 0) kubeMinors.push(kubeMinor)
  }
  if (kubeMinors.length === 0) return null
  const sortedMinors = kubeMinors.toSorted((a, b) => a - b)
  return { oldest: `1.${sortedMinors[0]}`, newest: `1.${sortedMinors.at(-1)}` }
}
