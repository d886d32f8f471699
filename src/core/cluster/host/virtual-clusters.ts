import { groupItems } from '../../text/values/group-by.ts'
import { compareNamespacedNames, type ParsedHostObject, type ParsedObjectStore } from './parsed-objects.ts'
import type { RunningClaim, RunningPod, RunningVirtualCluster } from './host-facts.ts'

// Finds the virtual clusters that run in a host cluster, with their versions, pods and volume claims, among
// the objects that were parsed from the output of kubectl and helm.

type Workload = ParsedHostObject<'StatefulSet' | 'Deployment'>
type Pod = ParsedHostObject<'Pod'>
type Claim = ParsedHostObject<'PersistentVolumeClaim'>

interface NamespacedName {
  readonly namespace: string
  readonly name: string
}

/** The objects that can belong to virtual clusters. An ID has the form `namespace/name`. */
interface ObjectIndex {
  readonly controlPlanesById: ReadonlyMap<string, Workload>
  readonly etcdWorkloadsById: ReadonlyMap<string, Workload>
  readonly releasesById: ReadonlyMap<string, ParsedHostObject<'Release'>>
  /** This is null if the output does not list pods. */
  readonly podsByClusterId: ReadonlyMap<string, readonly Pod[]> | null
  /** This is null if the output does not list volume claims. */
  readonly claimsByClusterId: ReadonlyMap<string, readonly Claim[]> | null
  readonly unreadyNodeNames: ReadonlySet<string>
}

/** Pods and claims that belong to no virtual cluster are grouped under this ID, which is never looked up. */
const noClusterId = ''

/** Matches an image such as `ghcr.io/loft-sh/vcluster-pro:0.36.1`, with or without a tag. */
const vclusterImagePattern = /\/vcluster(?:-pro|-oss)?(?:[:@]|$)/
/** Matches the chart of a release, such as `vcluster-0.36.1`. */
const vclusterChartPattern = /^vcluster-\d/

// These patterns capture the version in the tag of an image, without its `v`.
const vclusterVersionPattern = /\/vcluster(?:-pro|-oss)?:v?(?<version>\d.+)/
const k3sVersionPattern = /\/k3s:v?(?<version>.+)/
const k8sVersionPattern = /\/(?:kubernetes|kube-apiserver):v?(?<version>.+)/

/** Matches `NAME-0` and `NAME-etcd-0`. */
const statefulSetPodPattern = /^(?<clusterName>.+?)(?:-etcd)?-\d+$/
/** Matches `NAME-7d9f8b6c5d-x2k4p`. */
const deploymentPodPattern = /^(?<clusterName>.+)-[\da-z]{6,10}-[\da-z]{5}$/

/**
 * Recognises virtual clusters by the labels and images of their workloads and by their Helm releases, never
 * by the name of a pod alone.
 * @param isCompleteListing whether the output would show all virtual clusters with their pods and claims. If
 *   not, finding none proves nothing, and the result is null instead of an empty list.
 */
export function findVirtualClusters(
  objects: ParsedObjectStore,
  isCompleteListing: boolean,
): readonly RunningVirtualCluster[] | null {
  const index = indexObjects(objects, isCompleteListing)
  // A virtual cluster may appear both as a release and as a workload. Indexing by ID counts it once.
  const clustersById = indexById([...index.releasesById.values(), ...index.controlPlanesById.values()])
  if (clustersById.size === 0 && !isCompleteListing) return null
  const clusters = [...clustersById.values()].toSorted(compareNamespacedNames)
  return clusters.map((cluster) => buildRunningCluster(cluster, index))
}

function indexObjects(objects: ParsedObjectStore, isCompleteListing: boolean): ObjectIndex {
  const workloads: readonly Workload[] = [...objects.list('StatefulSet'), ...objects.list('Deployment')]
  const controlPlanesById = indexById(workloads.filter(isControlPlane))
  const releases = objects.list('Release').filter(({ chart }) => vclusterChartPattern.test(chart))
  const unreadyNodes = objects.list('Node').filter(({ ready }) => !ready)
  const getClusterId = (object: Pod | Claim): string => findClusterId(object, controlPlanesById)
  const arePodsListed = isCompleteListing || objects.has('Pod')
  const areClaimsListed = isCompleteListing || objects.has('PersistentVolumeClaim')
  return {
    controlPlanesById,
    etcdWorkloadsById: indexById(workloads.filter(isEtcd)),
    releasesById: indexById(releases),
    podsByClusterId: arePodsListed ? groupItems(objects.list('Pod'), getClusterId) : null,
    claimsByClusterId: areClaimsListed
      ? groupItems(objects.list('PersistentVolumeClaim'), getClusterId)
      : null,
    unreadyNodeNames: new Set(unreadyNodes.map(({ name }) => name)),
  }
}

function buildRunningCluster({ namespace, name }: NamespacedName, index: ObjectIndex): RunningVirtualCluster {
  const id = toId(namespace, name)
  const controlPlane = index.controlPlanesById.get(id)
  const etcd = index.etcdWorkloadsById.get(toId(namespace, `${name}-etcd`))
  const pods = index.podsByClusterId?.get(id) ?? []
  const claims = index.claimsByClusterId?.get(id) ?? []
  return {
    name,
    namespace,
    ...readVersions(controlPlane, index.releasesById.get(id)?.chart),
    kind: controlPlane?.kind ?? null,
    replicas: controlPlane?.replicas ?? null,
    ready: controlPlane?.readyReplicas ?? null,
    etcd: etcd ? { replicas: etcd.replicas, ready: etcd.readyReplicas } : null,
    pods: index.podsByClusterId ? pods.map((pod) => toRunningPod(pod, etcd, index.unreadyNodeNames)) : null,
    claims: index.claimsByClusterId ? claims.map(toRunningClaim) : null,
    installer: controlPlane?.installer ?? null,
  }
}

function isControlPlane(workload: Workload): boolean {
  const hasVClusterChartLabel = workload.chart?.startsWith('vcluster-') === true
  return !isEtcd(workload) && (hasVClusterChartLabel || runsVCluster(workload))
}

/** The deployed etcd of a virtual cluster has the same labels as its control plane, but another image. */
function isEtcd(workload: Workload): boolean {
  return workload.kind === 'StatefulSet' && workload.name.endsWith('-etcd') && !runsVCluster(workload)
}

function runsVCluster({ images = [] }: Workload): boolean {
  return images.some((image) => vclusterImagePattern.test(image))
}

function readVersions(
  controlPlane: Workload | undefined,
  releaseChartLabel: string | undefined,
): Pick<RunningVirtualCluster, 'chart' | 'distro' | 'kubernetes'> {
  const images = controlPlane?.images ?? []
  const chartLabel = controlPlane?.chart ?? releaseChartLabel
  const chartVersion =
    chartLabel?.replace('vcluster-', '') ?? findImageVersion(images, vclusterVersionPattern)
  const k3sVersion = findImageVersion(images, k3sVersionPattern)
  if (k3sVersion !== null) return { chart: chartVersion, distro: 'k3s', kubernetes: k3sVersion }
  const k8sVersion = findImageVersion(images, k8sVersionPattern)
  return { chart: chartVersion, distro: k8sVersion === null ? null : 'k8s', kubernetes: k8sVersion }
}

function findImageVersion(images: readonly string[], versionPattern: RegExp): string | null {
  for (const image of images) {
    const version = versionPattern.exec(image)?.groups?.['version']
    if (version !== undefined) return version
  }
  return null
}

/**
 * Finds the virtual cluster that a pod or volume claim belongs to: by its release label, or else by the name
 * that Kubernetes gives to the pods and claims of a workload.
 */
function findClusterId(
  { kind, name, namespace, release }: Pod | Claim,
  controlPlanesById: ReadonlyMap<string, Workload>,
): string {
  if (release) return toId(namespace, release)
  // The claim of the pod `NAME-0` is called `data-NAME-0`.
  const podName = kind === 'Pod' ? name : name.replace(/^data-/, '')
  const guessClusterId = (podPattern: RegExp): string =>
    toId(namespace, podPattern.exec(podName)?.groups?.['clusterName'] ?? '')
  // A name such as `NAME-7d9f8b6c5d-24567` fits both patterns, so a guess counts only if that control plane
  // exists.
  const statefulSetId = guessClusterId(statefulSetPodPattern)
  if (controlPlanesById.has(statefulSetId)) return statefulSetId
  const deploymentId = guessClusterId(deploymentPodPattern)
  if (controlPlanesById.get(deploymentId)?.kind === 'Deployment') return deploymentId
  return noClusterId
}

function toRunningPod(
  { name, node = null, ready, state = null, restarts }: Pod,
  etcd: Workload | undefined,
  unreadyNodeNames: ReadonlySet<string>,
): RunningPod {
  const nameWithoutOrdinal = name.replace(/-\d+$/, '')
  return {
    name,
    role: nameWithoutOrdinal === etcd?.name ? 'etcd' : 'control-plane',
    node,
    // `kubectl get pods` still shows READY 1/1 for a pod on a node that no longer answers.
    ready: ready && !unreadyNodeNames.has(node ?? ''),
    state,
    restarts,
  }
}

function toRunningClaim({ name, phase = null, storageClass = null, size = null }: Claim): RunningClaim {
  return { name, phase, storageClass, size }
}

function indexById<Item extends NamespacedName>(items: readonly Item[]): ReadonlyMap<string, Item> {
  return new Map(items.map((item) => [toId(item.namespace, item.name), item]))
}

function toId(namespace: string, name: string): string {
  return `${namespace}/${name}`
}
