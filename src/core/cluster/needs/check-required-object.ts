import type { HostFacts, HostNode, SomeHostLists } from '../host/host-facts.ts'
import type { LabelRequirement, RequiredHostObject } from './check.ts'
import { checkNodeLabels, isLabelInHostFacts } from './node-labels.ts'
import { hasAutomaticNodeProvisioning } from '../host/host-cluster.ts'

// Checks an object that the values require, such as the storage class gp3, against the facts that were read
// from the host cluster. Every result is true, false, or null if the facts do not tell.

/** The names are null or undefined if the objects of that kind were not read. */
type ObjectNames = readonly string[] | undefined | null

/** For each cluster-scoped kind, this lists the names of its objects in the host cluster's facts. */
const nameListersByKind: Readonly<Record<string, (host: SomeHostLists) => ObjectNames>> = {
  CSIDriver: ({ csiDrivers }) => csiDrivers,
  IngressClass: ({ ingressClasses }) => ingressClasses,
  Namespace: ({ namespaces }) => namespaces?.map(({ name }) => name),
  PriorityClass: ({ priorityClasses }) => priorityClasses,
  RuntimeClass: ({ runtimeClasses }) => runtimeClasses,
  StorageClass: ({ storageClasses }) => storageClasses?.map(({ name }) => name),
}

/** Checks whether the output of the wizard's command can show that the object exists. */
export function canHostFactsProve({ kind, labels }: RequiredHostObject): boolean {
  if (kind === 'Node') return (labels ?? []).flat().every(({ key }) => isLabelInHostFacts(key))
  return kind === 'WorkerNodes' || (!labels && Object.hasOwn(nameListersByKind, kind.replace(/List$/, '')))
}

/** Checks whether the host cluster has the required object. */
export function checkRequiredHostObject(
  host: HostFacts | null,
  requiredObject: RequiredHostObject,
  releaseNamespace: string,
): boolean | null {
  const { kind, name, namespace } = requiredObject
  if (!host) return null
  if (namespace !== null) return checkNamespacedObject(host, namespace, releaseNamespace)
  // As in Kubernetes, `StorageClassList` is the kind of a list of storage classes. Requiring it means that
  // this list must not be empty.
  const requiresNonEmptyList = kind.endsWith('List')
  if (requiresNonEmptyList) return checkAnyObjectExists(host, requiredObject)
  if (kind === 'Node') {
    const isMet = checkNodes(host, requiredObject)
    return isMet === false && hasAutomaticNodeProvisioning(host) ? null : isMet
  }
  // A required storage class without a name is the one that claims get by default.
  const isDefaultStorageClass = kind === 'StorageClass' && name === ''
  const isFoundIn = (facts: SomeHostLists): boolean | undefined =>
    isDefaultStorageClass
      ? facts.storageClasses?.some(({ isDefault }) => isDefault)
      : listObjectNames(facts, kind)?.includes(name)
  return isFoundIn(host) ?? (isFoundIn(host.lookedUp ?? {}) || null)
}

/**
 * The facts do not list namespaced objects, so an object is only known to be missing if its whole namespace
 * is.
 */
function checkNamespacedObject(host: HostFacts, namespace: string, releaseNamespace: string): false | null {
  // The namespace of the release need not exist yet, because the installation creates it.
  if (namespace === releaseNamespace) return null
  const isNamespaceMissing = listObjectNames(host, 'Namespace')?.includes(namespace) === false
  return isNamespaceMissing ? false : null
}

/**
 * Checks whether the host cluster has any object of a kind, such as any storage class for `StorageClassList`.
 */
function checkAnyObjectExists(
  host: HostFacts,
  { kind: listKind, labels: labelSelectors }: RequiredHostObject,
): boolean | null {
  const kind = listKind.replace(/List$/, '')
  const names = listObjectNames(host, kind)
  if (!names) return null
  // Every cluster has priority classes such as `system-node-critical`, so these do not count.
  const isBuiltIn = (name: string): boolean => kind === 'PriorityClass' && name.startsWith('system-')
  const hasObject = names.some((name) => !isBuiltIn(name))
  const mustMatchLabels = labelSelectors !== undefined
  if (mustMatchLabels) {
    // The facts do not contain the labels of classes, so it is unknown whether an existing class matches.
    return hasObject ? null : false
  }
  if (hasObject) return true
  // GKE has an ingress controller that works without an IngressClass.
  const hasIngressControllerWithoutClass = kind === 'IngressClass' && host.platform === 'gke'
  return hasIngressControllerWithoutClass ? null : false
}

/** Checks whether enough nodes match. A node matches if it fits at least one of the label selectors. */
function checkNodes({ nodes }: HostFacts, requiredNodes: RequiredHostObject): boolean | null {
  if (!nodes) return null
  const { labels: labelSelectors = [], isForAll, count: minCount = 1, isByZone } = requiredNodes
  const matchingNodes: HostNode[] = []
  const possiblyMatchingNodes: HostNode[] = []
  for (const node of nodes) {
    const isMatch = checkAnySelectorMatches(node, labelSelectors)
    const isZoneUnread = isByZone && node.zone === undefined
    if (isMatch === true && !isZoneUnread) matchingNodes.push(node)
    if (isMatch !== false) possiblyMatchingNodes.push(node)
  }

  // `isForAll` asks for a label that belongs on every node, such as the label by which pods are spread.
  if (isForAll) {
    if (matchingNodes.length === nodes.length) return true
    if (possiblyMatchingNodes.length === 0) return false
    // Only some nodes may have the label. The pods can still run on those nodes, so we cannot tell whether
    // that is a problem.
    return null
  }

  // With `isByZone`, `minCount` is a number of zones, and otherwise a number of nodes.
  const countNodesOrZones = (countedNodes: readonly HostNode[]): number =>
    isByZone ? countZones(countedNodes) : countedNodes.length
  if (countNodesOrZones(matchingNodes) >= minCount) return true
  return countNodesOrZones(possiblyMatchingNodes) >= minCount ? null : false
}

function checkAnySelectorMatches(
  node: HostNode,
  labelSelectors: readonly (readonly LabelRequirement[])[],
): boolean | null {
  const results = labelSelectors.map((selector) => checkNodeLabels(node, selector))
  if (results.includes(true)) return true
  return results.includes(null) ? null : false
}

/** Counts the zones of the nodes. A node without a zone counts as a zone of its own. */
function countZones(nodes: readonly HostNode[]): number {
  const zones = new Set<string>()
  let zonelessNodeCount = 0
  for (const { zone } of nodes) {
    if (zone) zones.add(zone)
    else zonelessNodeCount++
  }
  return zones.size + zonelessNodeCount
}

function listObjectNames(host: SomeHostLists, kind: string): ObjectNames {
  return Object.hasOwn(nameListersByKind, kind) ? nameListersByKind[kind]?.(host) : null
}
