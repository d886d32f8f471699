import type { HostFacts } from '../host/host-facts.ts'
import type { RequiredHostObject } from './check.ts'
import { meetsLabels } from './node-labels.ts'

// Checks a requirement of the values, such as "the storage class gp3 exists", against the facts that were
// read from the host cluster. Every answer is true, false, or null if the facts do not tell.

/** For each cluster-scoped kind, the names of its objects in the host cluster's facts. */
const nameReaders: Readonly<Record<string, (host: HostFacts) => readonly string[] | undefined | null>> = {
  CSIDriver: ({ csiDrivers }) => csiDrivers,
  IngressClass: ({ ingressClasses }) => ingressClasses,
  Namespace: ({ namespaces }) => namespaces?.map(({ name }) => name),
  PriorityClass: ({ priorityClasses }) => priorityClasses,
  RuntimeClass: ({ runtimeClasses }) => runtimeClasses,
  StorageClass: ({ storageClasses }) => storageClasses?.map(({ name }) => name),
}

const listObjectNames = (host: HostFacts, kind: string): readonly string[] | undefined | null =>
  Object.hasOwn(nameReaders, kind) ? nameReaders[kind]?.(host) : null

/**
 * Checks whether the host cluster meets a requirement.
 * @param releaseNamespace need not exist yet, because the installation creates it
 */
export function isHostNeedMet(
  host: HostFacts | null,
  need: RequiredHostObject,
  releaseNamespace: string,
): boolean | null {
  const { kind, name, namespace } = need
  if (!host) return null
  // The facts do not list namespaced objects. We can only tell that one is missing because its whole
  // namespace is.
  if (namespace !== null) {
    const isNamespaceMissing =
      namespace !== releaseNamespace && listObjectNames(host, 'Namespace')?.includes(namespace) === false
    return isNamespaceMissing ? false : null
  }
  // A kind such as `StorageClassList` asks for any object, and a StorageClass without a name for the default
  // class.
  if (kind.endsWith('List')) return hasAnyObject(host, need)
  if (kind === 'Node') return hasMatchingNodes(host, need)
  if (kind === 'StorageClass' && name === '')
    return host.storageClasses?.some(({ isDefault }) => isDefault) ?? null
  return listObjectNames(host, kind)?.includes(name) ?? null
}

/** Whether any object of a kind exists. The facts do not contain the labels of classes. */
function hasAnyObject(host: HostFacts, { kind, labels }: RequiredHostObject): boolean | null {
  // The built-in `system-` priority classes do not count.
  const names = listObjectNames(host, kind.replace(/List$/, ''))?.filter(
    (name) => kind !== 'PriorityClassList' || !name.startsWith('system-'),
  )
  if (!names) return null
  if (names.length > 0) return labels ? null : true
  // The Ingress controller of GKE has no class.
  return kind === 'IngressClassList' && host.platform === 'gke' && !labels ? null : false
}

/**
 * Checks the labels of the nodes. `labels` lists alternatives. With `isForAll`, every node must match one;
 * otherwise `count` nodes, or with `countsEachZoneOnce` nodes in `count` zones.
 */
function hasMatchingNodes(
  { nodes }: HostFacts,
  { labels = [], appliesToEveryNode = false, minNodeCount = 1, countsEachZoneOnce }: RequiredHostObject,
): boolean | null {
  if (!nodes) return null
  const answers = nodes.map((node) => {
    const matches = labels.map((requirements) => meetsLabels(node, requirements))
    if (matches.includes(true)) return true
    return matches.includes(null) ? null : false
  })
  if (appliesToEveryNode) {
    if (answers.every((answer) => answer === true)) return true
    return answers.every((answer) => answer === false) ? false : null
  }
  const countMatches = (countedAnswers: readonly (boolean | null)[]): number => {
    const matchingNodes = nodes.filter((_, index) => countedAnswers.includes(answers[index] ?? null))
    // Nodes in the same zone count once. A node without a zone counts by itself.
    return new Set(matchingNodes.map((node) => (countsEachZoneOnce && node.zone ? node.zone : node))).size
  }
  if (countMatches([true]) >= minNodeCount) return true
  // There may still be enough among the nodes whose labels are unknown.
  return countMatches([true, null]) >= minNodeCount ? null : false
}
