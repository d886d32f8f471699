import { controlPlanePattern, findKubeletMinorRange, judgeWhetherNodeTakesPods } from './build-host-facts.ts'
import { limitListIds, listReadNamespaces } from '../topology/resources/read-namespaces.ts'
import { overlayShownFields } from './parsed-objects.ts'
import { findPlatform } from './find-platform.ts'
import type {
  HostFacts,
  HostNode,
  LimitListId,
  ObjectListId,
  RunningVirtualCluster,
  Taint,
} from './host-facts.ts'
import { listKnownObjects } from '../topology/resources/known-objects.ts'

// Merges the facts about a host cluster when the user pastes more output of kubectl.

/**
 * Replaces the old facts that the new output shows, and keeps the other old facts. If only one of the two
 * outputs came from inside a virtual cluster, all old facts are dropped.
 */
export function mergeHostFacts(oldFacts: HostFacts, newFacts: HostFacts): HostFacts {
  // Only the nodes show whether an output came from inside a virtual cluster.
  const doBothListNodes = oldFacts.isVirtual !== null && newFacts.isVirtual !== null
  const isOtherCluster = doBothListNodes && oldFacts.isVirtual !== newFacts.isVirtual
  if (isOtherCluster) return newFacts
  const facts: HostFacts = {
    ...oldFacts,
    ...omitNullFields(newFacts),
    ...mergeClusterScopedLists(oldFacts, newFacts),
    ...mergeLimits(oldFacts, newFacts),
    ...mergeVirtualClusters(oldFacts, newFacts),
    forbidden: mergeForbiddenLists(oldFacts, newFacts),
    unused: newFacts.unused,
  }
  const unreadyNodeNames = new Set(facts.nodes?.filter(({ ready }) => !ready).map(({ name }) => name))
  const virtualClusters = facts.virtualClusters?.map((cluster) =>
    correctPodReadiness(cluster, unreadyNodeNames),
  )
  const nodes = listKnownObjects(facts, 'nodes')
  return {
    ...facts,
    platform: findPlatform({ ...facts, nodes }),
    kubernetes: listKnownObjects(newFacts, 'nodes')
      ? findKubeletMinorRange(nodes ?? [])
      : oldFacts.kubernetes,
    virtualClusters: virtualClusters ?? null,
  }
}

type ClusterScopedListId = Exclude<ObjectListId, LimitListId>

/** A listing says which objects exist, whereas a look-up only adds and updates. */
function mergeClusterScopedLists(
  oldFacts: HostFacts,
  newFacts: HostFacts,
): Pick<HostFacts, ClusterScopedListId | 'lookedUp'> {
  // Limits without a namespace cannot be matched with any other, so only the latest are kept.
  const lookedUp: Record<string, unknown> = { ...oldFacts.lookedUp, ...newFacts.lookedUp }
  for (const id of limitListIds) if (newFacts[id] && !newFacts.lookedUp?.[id]) delete lookedUp[id]

  function merge<Id extends ClusterScopedListId>(
    id: Id,
    complete: (oldItems: HostFacts[Id], newItems: HostFacts[Id]) => HostFacts[Id],
  ): HostFacts[Id] | null {
    const oldItems = listKnownObjects(oldFacts, id)
    const completedItems = complete(oldItems, listKnownObjects(newFacts, id))
    const items = newFacts[id]
      ? completedItems
      : (addToList<NamedItem | string>(oldItems, completedItems) as HostFacts[Id])
    delete lookedUp[id]
    if (oldFacts[id] ?? newFacts[id]) return items
    if (items) lookedUp[id] = items
    return null
  }
  const lists = {
    nodes: merge('nodes', (oldNodes, newNodes) => completeList(oldNodes, newNodes, completeNode)),
    storageClasses: merge('storageClasses', completeStorageClasses),
    namespaces: merge('namespaces', (oldItems, newItems) =>
      completeList(oldItems, newItems, overlayShownFields),
    ),
    csiDrivers: merge('csiDrivers', pickNewNames),
    priorityClasses: merge('priorityClasses', pickNewNames),
    ingressClasses: merge('ingressClasses', pickNewNames),
    runtimeClasses: merge('runtimeClasses', pickNewNames),
  }
  return { ...lists, lookedUp: Object.keys(lookedUp).length > 0 ? lookedUp : undefined }
}

const pickNewNames = (oldNames: readonly string[] | null, newNames: readonly string[] | null) =>
  newNames ?? oldNames

function mergeVirtualClusters(
  oldFacts: HostFacts,
  newFacts: HostFacts,
): Pick<HostFacts, 'virtualClusters' | 'hasOnlySomeVirtualClusters'> {
  const [oldClusters, newClusters] = [oldFacts.virtualClusters, newFacts.virtualClusters]
  const isUpdate = oldClusters !== null && (newClusters === null || newFacts.hasOnlySomeVirtualClusters)
  const { hasOnlySomeVirtualClusters } = isUpdate ? oldFacts : newFacts
  if (!isUpdate) return { virtualClusters: newClusters, hasOnlySomeVirtualClusters }
  const updatedClusters = completeList(oldClusters, newClusters, (oldCluster, newCluster) => ({
    ...oldCluster,
    ...omitNullFields(newCluster),
    pods: addToList(oldCluster.pods, newCluster.pods),
    claims: addToList(oldCluster.claims, newCluster.claims),
  }))
  return { virtualClusters: addToList(oldClusters, updatedClusters), hasOnlySomeVirtualClusters }
}

/** A field is null if the output did not show it. */
const omitNullFields = (item: object) =>
  Object.fromEntries(Object.entries(item).filter(([, value]) => value !== null))

/** A new item replaces the old one with the same name. */
function addToList<Item extends NamedItem | string>(
  oldItems: readonly Item[] | null,
  newItems: readonly Item[] | null,
): readonly Item[] | null {
  if (!oldItems || !newItems || oldItems === newItems) return newItems ?? oldItems
  const itemsById = new Map(
    [...oldItems, ...newItems].map((item) => [typeof item === 'string' ? item : getId(item), item]),
  )
  return [...itemsById].toSorted(([id], [otherId]) => (id < otherId ? -1 : 1)).map(([, item]) => item)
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
  return addToList(
    oldItems.filter(({ namespace }) => !replacedNamespaces.has(namespace)),
    newItems,
  )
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
