import { groupBy } from '../../text/values/group-by.ts'
import { byPlace, type FoundObject, type FoundObjects } from './found-objects.ts'
import type { RunningClaim, RunningPod, RunningVirtualCluster } from './host-facts.ts'

type Workload = FoundObject<'StatefulSet' | 'Deployment'>

/** Namespace and name. */
type Id = string

const idOf = (namespace: string, name: string): Id => `${namespace}/${name}`

const byId = <One extends { readonly namespace: string; readonly name: string }>(
  all: readonly One[],
): ReadonlyMap<Id, One> => new Map(all.map((one) => [idOf(one.namespace, one.name), one]))

const runsVCluster = ({ images = [] }: Workload): boolean =>
  images.some((image) => /\/vcluster(?:-pro|-oss)?(?:[:@]|$)/.test(image))

/** Its own etcd has the same labels, but another image. */
const isEtcd = (one: Workload): boolean =>
  one.kind === 'StatefulSet' && one.name.endsWith('-etcd') && !runsVCluster(one)

/**
 * The virtual clusters, recognized by the labels and images of their workloads and by their releases, never by the name of a pod alone. Null
 * if there are none, and they were not listed.
 */
export function findVirtualClusters(
  found: FoundObjects,
  isListed: boolean,
): readonly RunningVirtualCluster[] | null {
  const workloads: readonly Workload[] = [...found.list('StatefulSet'), ...found.list('Deployment')]
  const etcds = byId(workloads.filter(isEtcd))
  const mains = byId(
    workloads.filter((one) => !isEtcd(one) && (one.chart?.startsWith('vcluster-') || runsVCluster(one))),
  )
  const releases = byId(found.list('Release').filter(({ chart }) => /^vcluster-\d/.test(chart)))
  const all = [...byId([...releases.values(), ...mains.values()]).values()]
  if (all.length === 0 && !isListed) return null
  // Tables still show 1/1 for pods of a node that no longer answers.
  const down = new Set(found.list('Node').flatMap(({ ready, name }) => (ready ? [] : [name])))
  const pods = groupBy(found.list('Pod'), (pod) => ownerOf(pod, mains))
  const claims = groupBy(found.list('PersistentVolumeClaim'), (claim) => ownerOf(claim, mains))
  return all.toSorted(byPlace).map(({ namespace, name }) => {
    const id = idOf(namespace, name)
    const main = mains.get(id)
    const etcd = etcds.get(`${id}-etcd`)
    return {
      name,
      namespace,
      ...versionsOf(main, releases.get(id)?.chart),
      kind: main?.kind ?? null,
      replicas: main?.replicas ?? null,
      ready: main?.ready ?? null,
      etcd: etcd ? { replicas: etcd.replicas, ready: etcd.ready } : null,
      pods: isListed || found.has('Pod') ? (pods.get(id) ?? []).map((pod) => podOf(pod, etcd, down)) : null,
      claims: isListed || found.has('PersistentVolumeClaim') ? (claims.get(id) ?? []).map(claimOf) : null,
      installer: main?.installer ?? null,
    }
  })
}

function versionsOf(
  main: Workload | undefined,
  released: string | undefined,
): Pick<RunningVirtualCluster, 'chart' | 'distro' | 'kubernetes'> {
  const tag = (pattern: RegExp): string | null =>
    main?.images?.map((image) => pattern.exec(image)?.[1]).find((one) => one !== undefined) ?? null
  const k3s = tag(/\/k3s:v?(.+)/)
  const k8s = tag(/\/(?:kubernetes|kube-apiserver):v?(.+)/)
  const chart = (main?.chart ?? released)?.replace('vcluster-', '')
  return {
    chart: chart ?? tag(/\/vcluster(?:-pro|-oss)?:v?(\d.+)/),
    distro: k3s !== null ? 'k3s' : k8s !== null ? 'k8s' : null,
    kubernetes: k3s ?? k8s,
  }
}

/**
 * The virtual cluster that a pod or volume claim belongs to: by its label, else by the name that Kubernetes gives to pods and claims of a
 * workload. Empty if there is none.
 */
function ownerOf(
  { kind, name, namespace, release }: FoundObject<'Pod' | 'PersistentVolumeClaim'>,
  mains: ReadonlyMap<Id, Workload>,
): Id {
  if (release) return idOf(namespace, release)
  const own = kind === 'Pod' ? name : name.replace(/^data-/, '')
  // The end of the pods of a Deployment can look like a number.
  const [, member = ''] = /^(.+?)(?:-etcd)?-\d+$/.exec(own) ?? []
  const [, deployed = ''] = /^(.+)-[\da-z]{6,10}-[\da-z]{5}$/.exec(own) ?? []
  if (mains.has(idOf(namespace, member))) return idOf(namespace, member)
  return mains.get(idOf(namespace, deployed))?.kind === 'Deployment' ? idOf(namespace, deployed) : ''
}

const podOf = (
  { name, node = null, ready, state = null, restarts }: FoundObject<'Pod'>,
  etcd: Workload | undefined,
  down: ReadonlySet<string>,
): RunningPod => ({
  name,
  role: etcd && name.replace(/-\d+$/, '') === etcd.name ? 'etcd' : 'control-plane',
  node,
  ready: ready && !down.has(node ?? ''),
  state,
  restarts,
})

const claimOf = ({
  name,
  phase = null,
  storageClass = null,
  size = null,
}: FoundObject<'PersistentVolumeClaim'>): RunningClaim => ({ name, phase, storageClass, size })
