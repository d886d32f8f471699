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
// plane, etcd or workload. In this file, "cluster" always means a virtual cluster.
//
// vCluster names its copy of a tenant's object NAME-x-NAMESPACE-x-VCLUSTER (a "synced name"). If a synced
// name is longer than 63 characters, vCluster shortens the name and appends a hash.

export interface ClusterMembership {
  /** `other` if the object does not belong to vCluster, and `unknown` if no role is evident. */
  readonly role: VclusterRole
  readonly cluster?: VirtualCluster | undefined
}

/** Matches the `data-` of a volume claim such as `data-web-0`. */
const claimPrefixPattern = /^data-(?=.*-\d+$)/

/**
 * Finds the cluster and the role of an object. It tries five kinds of evidence, and the first that fits
 * decides.
 */
export function findClusterMembership(
  objectName: string,
  namespace: string | undefined,
  output: Pick<ParsedOutput, 'findObjectsByName'>,
  knownClusters: VirtualClusters,
): ClusterMembership {
  // A volume claim (`data-web-0`) belongs to its pod (`web-0`).
  const name = objectName.replace(claimPrefixPattern, '')

  // 1. The object has a synced name.
  const membershipBySyncedName = matchSyncedName(name, namespace, knownClusters)
  if (membershipBySyncedName) return membershipBySyncedName

  // 2. The object has the labels of the vCluster chart. The output may show the object several times.
  const sameNameObjects = output
    .findObjectsByName(name)
    .filter((object) => mayBeInNamespace(object, namespace))
  const labelsText = sameNameObjects.map((object) => object.labelsText).join(' ')
  const membershipByLabels = matchChartLabels(labelsText, knownClusters)
  if (membershipByLabels) return membershipByLabels

  // 3. The object is named like a pod of the backup job. Such a pod has a cluster, but none of the roles.
  const backedUpCluster = findClusterOfBackupPod(name, namespace, knownClusters)
  if (backedUpCluster) return { role: 'unknown', cluster: backedUpCluster }

  // 4. The images or labels show that the object is neither a control plane nor its etcd.
  const images = sameNameObjects.flatMap((object) => object.images)
  if (images.length > 0 && !hasSignOfControlPlaneOrEtcd(images, labelsText)) {
    const hasCoreDnsImage = /\bcoredns\b/.test(images.join(' '))
    return { role: hasCoreDnsImage ? 'coredns' : 'other' }
  }
  if (hasLabelOfOtherChart(labelsText)) return { role: 'other' }

  // 5. Only the name is left as evidence, as in a row of `kubectl get pods`.
  const membershipByName = matchControlPlaneOrEtcdName(name, namespace, knownClusters)
  if (membershipByName) return membershipByName
  if (name.startsWith('coredns-')) return { role: 'coredns' }

  // Nothing fits. If we know no cluster at all, a pod such as `dev-0` may still be a control plane.
  if (knownClusters.size === 0) return { role: 'unknown' }
  // Otherwise, a pod that fits none of the known clusters is other software.
  const isPod = sameNameObjects.some(({ kind }) => kind === 'pod')
  return { role: isPod ? 'other' : 'unknown' }
}

/** Reads the cluster and the role from a synced name. Returns null for any other name. */
function matchSyncedName(
  name: string,
  namespace: string | undefined,
  knownClusters: VirtualClusters,
): ClusterMembership | null {
  // `isShortenedSyncedName` looks only at the length and the hash, so the separator is checked as well.
  const isShortened = isShortenedSyncedName(name) && name.includes('-x-')
  if (isShortened) return matchShortenedName(name, namespace, knownClusters)
  const { namespace: tenantNamespace, cluster: clusterName } = syncedNamePattern.exec(name)?.groups ?? {}
  if (clusterName === undefined) return null
  return {
    role: getSyncedObjectRole(name, tenantNamespace),
    cluster: knownClusters.get(clusterName) ?? { name: clusterName, namespace: undefined },
  }
}

function getSyncedObjectRole(name: string, tenantNamespace: string | undefined): VclusterRole {
  return tenantNamespace === 'kube-system' && name.startsWith('coredns') ? 'coredns' : 'workload'
}

/** Matches the hash with which a shortened name ends, such as `-1a2b3c4d5e`. */
const trailingHashPattern = /-[0-9a-f]{10}$/

/** Comparing a shortened name with more clusters than this would be slow. The name then gets no cluster. */
const maxComparedClusters = 200

/**
 * Reads the cluster and the role from a shortened synced name. At most the start of the cluster's name is
 * left in such a name. So the result has a cluster only if exactly one known cluster fits.
 */
function matchShortenedName(
  name: string,
  namespace: string | undefined,
  knownClusters: VirtualClusters,
): ClusterMembership {
  const nameWithoutHash = name.replace(trailingHashPattern, '')
  const [, tenantNamespace, clusterNameStart = ''] = nameWithoutHash.split('-x-')
  const role = getSyncedObjectRole(name, tenantNamespace)
  if (knownClusters.size > maxComparedClusters) return { role, cluster: undefined }
  const fittingClusters = [...knownClusters.values()].filter(
    (cluster) => cluster.name.startsWith(clusterNameStart) && mayBeInNamespace(cluster, namespace),
  )
  return { role, cluster: fittingClusters.length === 1 ? fittingClusters[0] : undefined }
}

/** Matches the label `app=vcluster` or `app=vcluster-etcd`. */
const chartAppLabelPattern = /(?<![\w./-])app=(?<appName>vcluster(?:-etcd)?)(?![\w-])/

/** Recognises a control plane or its etcd by the chart's labels, such as `app=vcluster,release=dev`. */
function matchChartLabels(labelsText: string, knownClusters: VirtualClusters): ClusterMembership | null {
  const appLabel = chartAppLabelPattern.exec(labelsText)?.groups?.['appName']
  if (appLabel === undefined) return null
  const cluster = knownClusters.get(readReleaseLabel(labelsText) ?? '')
  if (!cluster) return null
  return { role: appLabel === 'vcluster' ? 'control-plane' : 'etcd', cluster }
}

/** The suffixes that follow the name of a cluster, here `dev`, in the names of its control plane and etcd. */
const nameSuffixes = [
  { role: 'control-plane', suffix: /$/ }, // dev, without a suffix
  { role: 'etcd', suffix: /-etcd(?:-\d+|-headless)?$/ }, // dev-etcd-0
  { role: 'control-plane', suffix: /-(?:\d+|headless)$/ }, // dev-0
  { role: 'control-plane', suffix: /-[0-9a-f]{8,10}$/ }, // dev-5d9c7b6f4, a ReplicaSet
  { role: 'control-plane', suffix: /-[0-9a-f]{6,10}-[a-z0-9]{5}$/ }, // dev-5d9c7b6f4-x2k8p, its pod
] as const

/** Recognises the name of a pod, workload or Service of a known control plane, or of its etcd. */
function matchControlPlaneOrEtcdName(
  name: string,
  namespace: string | undefined,
  knownClusters: VirtualClusters,
): ClusterMembership | null {
  for (const { role, suffix } of nameSuffixes) {
    const cluster = suffix.test(name) ? knownClusters.get(name.replace(suffix, '')) : undefined
    if (cluster && mayBeInNamespace(cluster, namespace)) return { role, cluster }
  }
  return null
}

/** Matches the start of a name such as `dev-backup-123`. */
const backupNamePattern = /^(?<clusterName>.+)-backup(?:-|$)/

/** Returns the known cluster `dev` for a name such as `dev-backup-123`, and null for other names. */
function findClusterOfBackupPod(
  name: string,
  namespace: string | undefined,
  knownClusters: VirtualClusters,
): VirtualCluster | null {
  const clusterName = backupNamePattern.exec(name)?.groups?.['clusterName'] ?? ''
  const cluster = knownClusters.get(clusterName)
  if (!cluster || !mayBeInNamespace(cluster, namespace)) return null
  // If a second cluster is called `dev-backup`, then `dev-backup-0` is its control plane, and not a backup.
  const belongsToSecondCluster = matchControlPlaneOrEtcdName(name, namespace, knownClusters) !== null
  return belongsToSecondCluster ? null : cluster
}

function hasSignOfControlPlaneOrEtcd(images: readonly string[], labelsText: string): boolean {
  const hasVclusterOrEtcdImage = images.some(
    (image) => vclusterImagePattern.test(image) || /\/etcd:/.test(image),
  )
  return hasVclusterOrEtcdImage || /\bapp=vcluster/.test(labelsText)
}

/** Checks for the label of a chart other than vCluster, such as `helm.sh/chart=redis-1.0.0`. */
function hasLabelOfOtherChart(labelsText: string): boolean {
  return /helm\.sh\/chart=(?!vcluster)/.test(labelsText)
}

/**
 * Returns the clusters of the pasted output, with the requested cluster added where that is justified.
 * @param requestedCluster the cluster that the user's file or a command-line option names
 */
export function addRequestedCluster(
  clustersInOutput: VirtualClusters,
  requestedCluster: VirtualCluster,
  { objects }: ParsedOutput,
): VirtualClusters {
  const onlyRequestedCluster = new Map([[requestedCluster.name, requestedCluster]])
  if (clustersInOutput.size === 0) return onlyRequestedCluster

  const sameNameCluster = clustersInOutput.get(requestedCluster.name)
  if (!sameNameCluster) {
    // The output is about other clusters. The requested cluster `dev` is added only if the output also shows
    // a part of it, such as the pod `dev-0`.
    const showsRequestedCluster = objects.some(({ name, namespace }) =>
      matchControlPlaneOrEtcdName(name, namespace, onlyRequestedCluster),
    )
    return showsRequestedCluster ? new Map([...clustersInOutput, ...onlyRequestedCluster]) : clustersInOutput
  }

  // The output has a cluster with the requested name. Usually that is the requested cluster, and there is
  // nothing to add.
  if (mayBeInNamespace(sameNameCluster, requestedCluster.namespace)) return clustersInOutput

  // For example, the user asks about `dev` in `team-a`, but the output has `dev` in `team-b`. The map can
  // hold only one `dev`. The requested cluster replaces the other `dev` if the output also shows objects in
  // `team-a`.
  const showsRequestedNamespace = objects.some(({ namespace }) => namespace === requestedCluster.namespace)
  return showsRequestedNamespace ? new Map([...clustersInOutput, ...onlyRequestedCluster]) : clustersInOutput
}
