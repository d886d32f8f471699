import { controlPlanePattern, findKubeletMinorRange, judgeWhetherNodeTakesPods } from './build-host-facts.ts'
import { limitListIds, listReadNamespaces } from '../topology/resources/read-namespaces.ts'
import { compareNamespacedNames } from './parsed-objects.ts'
import { findPlatform } from './find-platform.ts'
import type { HostFacts, HostNode, LimitListId, RunningVirtualCluster, Taint } from './host-facts.ts'

// Merges the facts about a host cluster when the user pastes more output of kubectl.

/**
 * Replaces the old facts that the new output shows, and keeps the other old facts. If only one of the two
 * outputs came from inside a virtual cluster, all old facts are dropped.
 */
export function mergeHostFacts(oldFacts: HostFacts, newFacts: HostFacts): HostFacts {
  // Only the nodes show whether an output came from inside a virtual cluster.
  const doBothListNodes = Boolean(newFacts.nodes && oldFacts.nodes)
  const isOtherCluster = doBothListNodes && oldFacts.isVirtual !== newFacts.isVirtual
  if (isOtherCluster) return newFacts
  // A field is null if the new output did not show it.
  const knownNewFacts = Object.fromEntries(Object.entries(newFacts).filter(([, value]) => value !== null))
  const facts: HostFacts = {
    ...oldFacts,
    ...knownNewFacts,
    nodes: completeList(oldFacts.nodes, newFacts.nodes, completeNode),
    storageClasses: completeStorageClasses(oldFacts.storageClasses, newFacts.storageClasses),
    namespaces: completeList(oldFacts.namespaces, newFacts.namespaces, overlayShownFields),
    ...mergeLimits(oldFacts, newFacts),
    forbidden: mergeForbiddenLists(oldFacts, newFacts),
    unused: newFacts.unused,
  }
  const unreadyNodeNames = new Set(facts.nodes?.filter(({ ready }) => !ready).map(({ name }) => name))
  const virtualClusters = facts.virtualClusters?.map((cluster) =>
    correctPodReadiness(cluster, unreadyNodeNames),
  )
  return {
    ...facts,
    platform: findPlatform(facts),
    kubernetes: newFacts.nodes ? findKubeletMinorRange(facts.nodes ?? []) : oldFacts.kubernetes,
    virtualClusters: virtualClusters ?? null,
  }
}

/** Output for some namespaces replaces the quotas and LimitRanges of only those. */
function mergeLimits(
  oldFacts: HostFacts,
  newFacts: HostFacts,
): Pick<HostFacts, LimitListId | 'readNamespaces'> {
  const quotas = completeList(oldFacts.quotas, newFacts.quotas, (oldQuota, newQuota) =>
    newQuota.areScopesUnread ? { ...oldQuota, hard: newQuota.hard, used: newQuota.used } : newQuota,
  )
  const limitRanges = completeList(oldFacts.limitRanges, newFacts.limitRanges, (oldRange, newRange) =>
    newRange.limits ? newRange : oldRange,
  )
  const partialLists = limitListIds.flatMap((id) => {
    const [before, now] = [listReadNamespaces(oldFacts, id), listReadNamespaces(newFacts, id)]
    if (before === 'all' || now === 'all' || !(oldFacts[id] ?? newFacts[id])) return []
    return [[id, [...new Set([...before, ...now])].toSorted()] as const]
  })
  return {
    quotas: keepOtherNamespaces(oldFacts.quotas, quotas, newFacts.readNamespaces?.quotas),
    limitRanges: keepOtherNamespaces(oldFacts.limitRanges, limitRanges, newFacts.readNamespaces?.limitRanges),
    readNamespaces: partialLists.length > 0 ? Object.fromEntries(partialLists) : undefined,
  }
}

function keepOtherNamespaces<Item extends Required<NamedItem>>(
  oldItems: readonly Item[] | null,
  newItems: readonly Item[] | null,
  readNamespaces: readonly string[] | undefined,
): readonly Item[] | null {
  if (!oldItems || !newItems || !readNamespaces) return newItems
  // Drafts up to 1.9.0 can have items without a namespace.
  const replacedNamespaces = new Set(['', ...readNamespaces])
  const items = [...oldItems.filter(({ namespace }) => !replacedNamespaces.has(namespace)), ...newItems]
  return [...new Map(items.map((item) => [getId(item), item])).values()].toSorted(compareNamespacedNames)
}

function mergeForbiddenLists(oldFacts: HostFacts, newFacts: HostFacts): HostFacts['forbidden'] {
  const stillForbidden = (oldFacts.forbidden ?? []).filter((id) => newFacts[id] === null)
  const ids = new Set([...stillForbidden, ...(newFacts.forbidden ?? [])])
  return ids.size > 0 ? [...ids] : undefined
}

interface NamedItem {
  readonly name: string
  readonly namespace?: string
}

const getId = ({ namespace = '', name }: NamedItem): string => `${namespace}/${name}`

/** The new list says which objects exist. Each keeps the columns that the new output does not show. */
function completeList<Item extends NamedItem>(
  oldItems: readonly Item[] | null,
  newItems: readonly Item[] | null,
  complete: (oldItem: Item, newItem: Item) => Item,
): readonly Item[] | null {
  if (!newItems) return oldItems
  const oldItemsById = new Map(oldItems?.map((item) => [getId(item), item]))
  return newItems.map((item) => {
    const oldItem = oldItemsById.get(getId(item))
    return oldItem ? complete(oldItem, item) : item
  })
}

/** A field is undefined if the output does not show it, and null if the object has no such value. */
function overlayShownFields<Item extends object>(oldItem: Item, newItem: Item): Item {
  const shownFields = Object.entries(newItem).filter(([, value]) => value !== undefined)
  return { ...oldItem, ...Object.fromEntries(shownFields) }
}

function completeNode(oldNode: HostNode, newNode: HostNode): HostNode {
  const taints = newNode.taints ?? oldNode.taints?.filter((taint) => !isLifted(taint, newNode)) ?? null
  // Only kubectl's own table lacks the taints. It always shows the roles, so missing ones are gone.
  const roles = newNode.taints ? (newNode.roles ?? oldNode.roles) : newNode.roles
  const node = { ...overlayShownFields(oldNode, newNode), taints, roles }
  const rolesAndTaints = [...(roles ?? []), ...(taints ?? []).map(({ key }) => key)]
  return {
    ...node,
    runsControlPlane: judgeWhetherNodeTakesPods(node),
    isControlPlane: rolesAndTaints.some((name) => controlPlanePattern.test(name)),
  }
}

/** Kubernetes removes these taints itself when a node is uncordoned, or is ready again. */
function isLifted({ key }: Taint, { ready, schedulable }: HostNode): boolean {
  if (key === 'node.kubernetes.io/unschedulable') return schedulable
  return ready && (key === 'node.kubernetes.io/not-ready' || key === 'node.kubernetes.io/unreachable')
}

function completeStorageClasses(
  oldClasses: HostFacts['storageClasses'],
  newClasses: HostFacts['storageClasses'],
): HostFacts['storageClasses'] {
  // A table with columns of the user's choice has no mark "(default)".
  const showsDefault = newClasses?.some(({ isDefault, binding }) => isDefault || binding !== undefined)
  return completeList(oldClasses, newClasses, (oldClass, newClass) => {
    const provisioner = newClass.provisioner ?? oldClass.provisioner
    // The provisioner is immutable, so another one means another class of the same name.
    if (provisioner !== oldClass.provisioner) return newClass
    const { disk } = newClass.diskType === undefined ? oldClass : newClass
    const { isDefault } = showsDefault ? newClass : oldClass
    return { ...overlayShownFields(oldClass, newClass), provisioner, disk, isDefault }
  })
}

/** A pod on a node that no longer answers is not ready, whatever its own status says. */
function correctPodReadiness(
  cluster: RunningVirtualCluster,
  unreadyNodeNames: ReadonlySet<string>,
): RunningVirtualCluster {
  const pods = cluster.pods?.map((pod) => ({
    ...pod,
    ready: pod.ready && !unreadyNodeNames.has(pod.node ?? ''),
  }))
  return { ...cluster, pods: pods ?? null }
}
