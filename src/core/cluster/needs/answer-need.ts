import type { HostFacts } from '../host/host-facts.ts'
import type { HostNeed } from './check.ts'
import { meetsLabels } from './node-labels.ts'

/** For each cluster-scoped kind, the names of its objects in the host cluster's facts. */
const namesOf: Readonly<Record<string, (host: HostFacts) => readonly string[] | undefined | null>> = {
  CSIDriver: ({ csiDrivers }) => csiDrivers,
  IngressClass: ({ ingressClasses }) => ingressClasses,
  Namespace: ({ namespaces }) => namespaces?.map(({ name }) => name),
  PriorityClass: ({ priorityClasses }) => priorityClasses,
  RuntimeClass: ({ runtimeClasses }) => runtimeClasses,
  StorageClass: ({ storageClasses }) => storageClasses?.map(({ name }) => name),
}

const namesIn = (host: HostFacts, kind: string): readonly string[] | undefined | null =>
  Object.hasOwn(namesOf, kind) ? namesOf[kind]?.(host) : null

/**
 * Whether the host cluster meets a requirement; null if its facts do not tell.
 * @param ownNamespace the namespace of the release, which the installation creates
 */
export function answerNeed(host: HostFacts | null, need: HostNeed, ownNamespace: string): boolean | null {
  const { kind, name, namespace } = need
  if (!host) return null
  // The facts do not list namespaced objects. We can only tell that one is missing because its whole namespace is.
  if (namespace !== null)
    return namespace !== ownNamespace && namesIn(host, 'Namespace')?.includes(namespace) === false
      ? false
      : null
  if (kind.endsWith('List')) return answerAny(host, need)
  if (kind === 'Node') return answerLabels(host, need)
  if (kind === 'StorageClass' && name === '')
    return host.storageClasses?.some(({ isDefault }) => isDefault) ?? null
  return namesIn(host, kind)?.includes(name) ?? null
}

/** Whether any object of a kind exists. The facts do not contain the labels of classes. */
function answerAny(host: HostFacts, { kind, labels }: HostNeed): boolean | null {
  const names = namesIn(host, kind.replace(/List$/, ''))?.filter(
    (name) => kind !== 'PriorityClassList' || !name.startsWith('system-'),
  )
  if (!names) return null
  if (names.length > 0) return labels ? null : true
  // The Ingress controller of GKE has no class.
  return kind === 'IngressClassList' && host.platform === 'gke' && !labels ? null : false
}

/** Topology keys must be on all nodes; for everything else, `count` matching nodes are enough. */
function answerLabels(
  { nodes }: HostFacts,
  { labels = [], isForAll = false, count = 1, isByZone }: HostNeed,
): boolean | null {
  if (!nodes) return null
  const answers = nodes.map((node) => {
    const matches = labels.map((all) => meetsLabels(node, all))
    return matches.includes(true) ? true : matches.includes(null) ? null : false
  })
  if (isForAll)
    return answers.every((one) => one === true) || (answers.every((one) => one === false) ? false : null)
  const countOf = (...counted: readonly (boolean | null)[]): number =>
    new Set(
      nodes
        .filter((_, index) => counted.includes(answers[index] ?? null))
        .map((node) => (isByZone && node.zone) || node),
    ).size
  if (countOf(true) >= count) return true
  return countOf(true, null) >= count ? null : false
}
