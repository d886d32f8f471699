import type { VclusterRole } from '../symptoms/symptom.ts'
import {
  mayBeInNamespace,
  isShortenedSyncedName,
  readReleaseLabel,
  syncedNamePattern,
  type VirtualCluster,
  vclusterImagePattern,
  type VirtualClusters,
} from './clusters.ts'
import type { ParsedOutput } from './evidence.ts'

// Works out to which virtual cluster an object in pasted output belongs, and in which role, such as control
// plane, etcd or workload. vCluster names its copy of a tenant's object NAME-x-NAMESPACE-x-VCLUSTER (a
// "synced name"). If that is longer than 63 characters, vCluster shortens it and appends a hash.

export interface ClusterMembership {
  /** `other` if the object does not belong to vCluster, and `unknown` if no role is evident. */
  readonly role: VclusterRole
  readonly cluster?: VirtualCluster | undefined
}

/** Matches the `data-` of a volume claim such as `data-web-0`. */
const claimPrefixPattern = /^data-(?=.*-\d+$)/

/** Finds the virtual cluster and the role of an object, from its name, labels and images. */
export function findClusterMembership(
  objectName: string,
  namespace: string | undefined,
  output: Pick<ParsedOutput, 'findObjectsByName'>,
  clusters: VirtualClusters,
): ClusterMembership {
  // A volume claim (`data-web-0`) belongs to its pod (`web-0`).
  const name = objectName.replace(claimPrefixPattern, '')
  const syncedMembership = matchSyncedName(name, namespace, clusters)
  if (syncedMembership) return syncedMembership

  const sameNameObjects = output
    .findObjectsByName(name)
    .filter((object) => mayBeInNamespace(object, namespace))
  const images = sameNameObjects.flatMap((object) => object.images)
  const labelsText = sameNameObjects.map((object) => object.labelsText).join(' ')
  const membership =
    matchChartLabels(labelsText, clusters) ??
    matchBackupName(name, namespace, clusters) ??
    matchCoreDnsOrOtherSoftware(images, labelsText) ??
    matchControlPlaneName(name, namespace, clusters)
  if (membership) return membership
  if (name.startsWith('coredns-')) return { role: 'coredns' }

  // A pod that fits none of the known virtual clusters is other software. If no virtual cluster is known,
  // however, a pod such as `dev-0` may still be a control plane.
  const isPodOfNoKnownCluster = clusters.size > 0 && sameNameObjects.some(({ kind }) => kind === 'pod')
  return { role: isPodOfNoKnownCluster ? 'other' : 'unknown' }
}

function matchSyncedName(
  name: string,
  namespace: string | undefined,
  clusters: VirtualClusters,
): ClusterMembership | null {
  // `isShortenedSyncedName` looks only at the length and the hash, so the separator is checked as well.
  const isShortened = isShortenedSyncedName(name) && name.includes('-x-')
  if (isShortened) return matchShortenedName(name, namespace, clusters)
  const { namespace: tenantNamespace, cluster: clusterName } = syncedNamePattern.exec(name)?.groups ?? {}
  if (clusterName === undefined) return null
  return {
    role: getSyncedObjectRole(name, tenantNamespace),
    cluster: clusters.get(clusterName) ?? { name: clusterName, namespace: undefined },
  }
}

function getSyncedObjectRole(name: string, tenantNamespace: string | undefined): VclusterRole {
  return tenantNamespace === 'kube-system' && name.startsWith('coredns') ? 'coredns' : 'workload'
}

/** Matches the label `app=vcluster` or `app=vcluster-etcd`. */
const chartAppLabelPattern = /(?<![\w./-])app=(?<appName>vcluster(?:-etcd)?)(?![\w-])/

/** Recognises a control plane or its etcd by the chart's labels, such as `app=vcluster,release=dev`. */
function matchChartLabels(labelsText: string, clusters: VirtualClusters): ClusterMembership | null {
  const appLabel = chartAppLabelPattern.exec(labelsText)?.groups?.['appName']
  if (appLabel === undefined) return null
  const cluster = clusters.get(readReleaseLabel(labelsText) ?? '')
  if (!cluster) return null
  return { role: appLabel === 'vcluster' ? 'control-plane' : 'etcd', cluster }
}

/** Matches the start of a name such as `dev-backup-123`. */
const backupNamePattern = /^(?<clusterName>.+)-backup-/

/** A pod of the backup job, such as `dev-backup-123`, belongs to its cluster, but has none of the roles. */
function matchBackupName(
  name: string,
  namespace: string | undefined,
  clusters: VirtualClusters,
): ClusterMembership | null {
  const clusterName = backupNamePattern.exec(name)?.groups?.['clusterName'] ?? ''
  const cluster = clusters.get(clusterName)
  if (!cluster || !mayBeInNamespace(cluster, namespace)) return null
  // A virtual cluster can itself be called `dev-backup`.
  if (matchControlPlaneName(name, namespace, clusters)) return null
  return { role: 'unknown', cluster }
}

/** Matches the label of a chart other than vCluster, such as `helm.sh/chart=redis-1.0.0`. */
const otherChartLabelPattern = /helm\.sh\/chart=(?!vcluster)/

/** Recognises an object that has only images of CoreDNS or other software, or the label of another chart. */
function matchCoreDnsOrOtherSoftware(
  images: readonly string[],
  labelsText: string,
): ClusterMembership | null {
  const hasVclusterOrEtcdImage = images.some(
    (image) => vclusterImagePattern.test(image) || /\/etcd:/.test(image),
  )
  const hasSignOfVcluster = hasVclusterOrEtcdImage || /\bapp=vcluster/.test(labelsText)
  if (images.length > 0 && !hasSignOfVcluster) {
    const isCoreDns = /\bcoredns\b/.test(images.join(' '))
    return { role: isCoreDns ? 'coredns' : 'other' }
  }
  const isFromOtherChart = otherChartLabelPattern.test(labelsText)
  return isFromOtherChart ? { role: 'other' } : null
}

/** Matches the hash with which a shortened name ends, such as `-1a2b3c4d5e`. */
const trailingHashPattern = /-[0-9a-f]{10}$/

/** With more clusters, a shortened name is assigned to none, because comparing it with each would be slow. */
const maxComparedClusters = 200

/**
 * A synced name that vCluster has shortened belongs to the only cluster that fits the namespace and what
 * remains of the name.
 */
function matchShortenedName(
  name: string,
  namespace: string | undefined,
  clusters: VirtualClusters,
): ClusterMembership {
  const nameWithoutHash = name.replace(trailingHashPattern, '')
  const [, tenantNamespace, clusterPrefix = ''] = nameWithoutHash.split('-x-')
  const role = getSyncedObjectRole(name, tenantNamespace)
  if (clusters.size > maxComparedClusters) return { role, cluster: undefined }
  const fittingClusters = [...clusters.values()].filter(
    (candidate) => candidate.name.startsWith(clusterPrefix) && mayBeInNamespace(candidate, namespace),
  )
  return { role, cluster: fittingClusters.length === 1 ? fittingClusters[0] : undefined }
}

/** The suffixes that follow the name of a cluster, here `dev`, in the names of its parts. */
const nameSuffixes = [
  { role: 'control-plane', suffix: /$/ }, // dev, without a suffix
  { role: 'etcd', suffix: /-etcd(?:-\d+|-headless)?$/ }, // dev-etcd-0
  { role: 'control-plane', suffix: /-(?:\d+|headless)$/ }, // dev-0
  { role: 'control-plane', suffix: /-[0-9a-f]{8,10}$/ }, // dev-5d9c7b6f4, a ReplicaSet
  { role: 'control-plane', suffix: /-[0-9a-f]{6,10}-[a-z0-9]{5}$/ }, // dev-5d9c7b6f4-x2k8p, its pod
] as const

/** Recognises the name of a pod, workload or Service of a known control plane, or of its etcd. */
function matchControlPlaneName(
  name: string,
  namespace: string | undefined,
  clusters: VirtualClusters,
): ClusterMembership | null {
  for (const { role, suffix } of nameSuffixes) {
    const cluster = suffix.test(name) ? clusters.get(name.replace(suffix, '')) : undefined
    if (cluster && mayBeInNamespace(cluster, namespace)) return { role, cluster }
  }
  return null
}

/**
 * Adds the cluster that the user's file and options name to the clusters of the pasted text, unless the text
 * is only about other clusters. The added cluster replaces one of the same name.
 */
export function addRequestedCluster(
  clustersInText: VirtualClusters,
  requestedCluster: VirtualCluster,
  output: ParsedOutput,
): VirtualClusters {
  if (!shouldAddRequestedCluster(clustersInText, requestedCluster, output)) return clustersInText
  return new Map([...clustersInText, [requestedCluster.name, requestedCluster]])
}

function shouldAddRequestedCluster(
  clustersInText: VirtualClusters,
  requestedCluster: VirtualCluster,
  { objects }: ParsedOutput,
): boolean {
  if (clustersInText.size === 0) return true
  const sameNameCluster = clustersInText.get(requestedCluster.name)
  if (!sameNameCluster) {
    // The text may still show a part of the requested cluster `dev`, such as the pod `dev-0`.
    const onlyRequestedCluster = new Map([[requestedCluster.name, requestedCluster]])
    return objects.some(({ name, namespace }) => matchControlPlaneName(name, namespace, onlyRequestedCluster))
  }
  // The two clusters have the same name. They count as one, unless their namespaces are known to differ.
  const isAlreadyListed = mayBeInNamespace(requestedCluster, sameNameCluster.namespace)
  if (isAlreadyListed) return false
  // The user asks about `dev` in `team-a`, but the text has `dev` in `team-b`. The requested cluster wins
  // only if the text also shows objects in `team-a`.
  return objects.some(({ namespace }) => namespace === requestedCluster.namespace)
}
