import type { Role } from '../symptoms/symptom.ts'
import {
  isInNamespace,
  isShortened,
  releaseIn,
  syncedName,
  type VirtualCluster,
  vclusterImage,
  type VirtualClusters,
} from './clusters.ts'
import type { Evidence } from './evidence.ts'

/** Whose object it is. */
export interface ObjectOwner {
  readonly role: Role
  readonly cluster?: VirtualCluster | undefined
}

/** A label, an image or a synced name proves the owner, also that it is somebody else. */
export function provenOwner(
  object: string,
  namespace: string | undefined,
  { named }: Pick<Evidence, 'named'>,
  clusters: VirtualClusters,
): ObjectOwner {
  // A volume claim belongs to its pod.
  const name = object.replace(/^data-(?=.*-\d+$)/, '')
  if (isShortened(name) && name.includes('-x-')) return ownerOfShortened(name, namespace, clusters)
  const { namespace: of, cluster: owner } = syncedName.exec(name)?.groups ?? {}
  if (owner !== undefined)
    return {
      role: of === 'kube-system' && name.startsWith('coredns') ? 'coredns' : 'workload',
      cluster: clusters.get(owner) ?? { name: owner, namespace: undefined },
    }
  const same = named(name).filter((other) => isInNamespace(other, namespace))
  const images = same.flatMap((one) => one.images)
  const labels = same.map((one) => one.labels).join(' ')
  const [, app] = /(?<![\w./-])app=(vcluster(?:-etcd)?)(?![\w-])/.exec(labels) ?? []
  const labeled = app === undefined ? undefined : clusters.get(releaseIn(labels) ?? '')
  if (labeled) return { role: app === 'vcluster' ? 'control-plane' : 'etcd', cluster: labeled }
  // A pod of the backup job belongs to its cluster, but is neither its control plane nor a workload.
  const backedUp = clusters.get(/^(.+)-backup-/.exec(name)?.[1] ?? '')
  if (backedUp && isInNamespace(backedUp, namespace) && !memberOf(name, namespace, clusters))
    return { role: 'unknown', cluster: backedUp }
  const isForeign =
    images.length > 0 &&
    !images.some((image) => vclusterImage.test(image) || /\/etcd:/.test(image)) &&
    !/\bapp=vcluster/.test(labels)
  if (isForeign) return { role: /\bcoredns\b/.test(images.join(' ')) ? 'coredns' : 'other' }
  if (/helm\.sh\/chart=(?!vcluster)/.test(labels)) return { role: 'other' }
  const member = memberOf(name, namespace, clusters)
  if (member) return member
  if (name.startsWith('coredns-')) return { role: 'coredns' }
  return { role: clusters.size > 0 && same.some((one) => one.kind === 'pod') ? 'other' : 'unknown' }
}

/** Every shortened name is compared with every cluster. */
const maxCompared = 200

/** Its cluster is the only one that fits its namespace and what remains of its name. */
function ownerOfShortened(
  name: string,
  namespace: string | undefined,
  clusters: VirtualClusters,
): ObjectOwner {
  const [, of, start = ''] = name.replace(/-[0-9a-f]{10}$/, '').split('-x-')
  const [cluster, ...others] = (clusters.size > maxCompared ? [] : [...clusters.values()]).filter(
    (one) => one.name.startsWith(start) && isInNamespace(one, namespace),
  )
  return {
    role: of === 'kube-system' && name.startsWith('coredns') ? 'coredns' : 'workload',
    cluster: others.length === 0 ? cluster : undefined,
  }
}

/** What follows the name of a cluster in the names of its parts. A ReplicaSet has a hash, and its pods have five more characters. */
const endings = [
  ['control-plane', /$/],
  ['etcd', /-etcd(?:-\d+|-headless)?$/],
  ['control-plane', /-(?:\d+|headless)$/],
  ['control-plane', /-[0-9a-f]{8,10}$/],
  ['control-plane', /-[0-9a-f]{6,10}-[a-z0-9]{5}$/],
] as const

/** A pod, workload or Service of a control plane, or of its etcd. */
function memberOf(
  name: string,
  namespace: string | undefined,
  clusters: VirtualClusters,
): ObjectOwner | null {
  for (const [role, ending] of endings) {
    const cluster = ending.test(name) ? clusters.get(name.replace(ending, '')) : undefined
    if (cluster && isInNamespace(cluster, namespace)) return { role, cluster }
  }
  return null
}

/** Adds the cluster of the file and the options if the text shows one of its objects, or names no other. */
export function withAskedCluster(
  stated: VirtualClusters,
  asked: VirtualCluster,
  { objects }: Evidence,
): VirtualClusters {
  const only = new Map([[asked.name, asked]])
  const isShown = objects.some(({ name, namespace }) => memberOf(name, namespace, only))
  const known = stated.get(asked.name)
  // Two namespaces can have clusters of the same name.
  const isOther = known?.namespace !== undefined && !isInNamespace(asked, known.namespace)
  const isElsewhereOnly = isOther && !objects.some(({ namespace }) => namespace === asked.namespace)
  if (known ? !isOther || isElsewhereOnly : stated.size > 0 && !isShown) return stated
  return new Map([...stated, ...only])
}
