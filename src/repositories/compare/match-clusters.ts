import { groupItems } from '../../core/text/values/group-by.ts'
import { compareIdentities } from '../import/identity.ts'
import type { ClusterSnapshot } from './repository-snapshot.ts'

// Pairs each virtual cluster before a change of a repository with its successor after the change.
//
// Several clusters can have the same name. Their `comparisonKey` tells them apart: it consists of the
// outermost file that leads to the installation, such as an overlay or a Flux Kustomization, and the host
// cluster.

type GetKey = (cluster: ClusterSnapshot) => string

/** The progress of the matching. */
interface Matching {
  readonly oldClusters: readonly ClusterSnapshot[]
  readonly unmatchedNewClusters: Set<ClusterSnapshot>
  readonly successorByCluster: Map<ClusterSnapshot, ClusterSnapshot>
}

const formatFullName: GetKey = ({ name, namespace }) => `${namespace ?? ''}/${name}`

/** Returns the namespace and name of the HelmRelease or Application that installs a cluster. */
const formatInstallerObjectName: GetKey = ({ identity, name }) =>
  `${identity.objectNamespace ?? ''}/${identity.objectName ?? name}`

/** Maps each old virtual cluster to its successor. A cluster that is gone has no entry. */
export function matchClusterSnapshots(
  oldClusters: readonly ClusterSnapshot[],
  newClusters: readonly ClusterSnapshot[],
): ReadonlyMap<ClusterSnapshot, ClusterSnapshot> {
  const matching: Matching = {
    oldClusters,
    unmatchedNewClusters: new Set(newClusters),
    successorByCluster: new Map(),
  }
  // Each pass pairs only the clusters that are still unmatched. The most exact pass comes first, so that a
  // removed cluster is not paired with a cluster of the same name on another host cluster.

  // 1. The name and the comparison key are the same.
  matchClustersWithSameKey(matching, (cluster) => `${formatFullName(cluster)} ${cluster.comparisonKey}`)
  // 2. The name is the same, and an installer is found for both clusters or for neither.
  matchClustersWithSameKey(matching, (cluster) => `${formatFullName(cluster)} ${cluster.isInstallerFound}`)
  // 3. Only the name is the same.
  matchClustersWithSameKey(matching, formatFullName)
  // 4. The cluster was renamed, but the same HelmRelease or Application installs it.
  matchRenamedClusters(
    matching,
    (cluster) => `${formatInstallerObjectName(cluster)} ${cluster.comparisonKey}`,
  )
  // 5. The cluster was renamed, but the same file defines it.
  matchRenamedClusters(matching, (cluster) => `${cluster.comparisonKey} ${cluster.filePath}`)
  return matching.successorByCluster
}

/** Checks whether the file that installs a cluster has a loop whose items we could not determine. */
export function hasUnknownLoop({ unevaluatedInputs }: ClusterSnapshot): boolean {
  return unevaluatedInputs.some(({ isInUnknownLoop }) => isInUnknownLoop)
}

/** Gives each unmatched old cluster the first unmatched new cluster with the same key. */
function matchClustersWithSameKey(matching: Matching, getKey: GetKey): void {
  const newClustersByKey = groupItems([...matching.unmatchedNewClusters], getKey)
  // Each group is reversed, so that `pop` takes its candidates in their original order.
  const candidatesByKey = new Map([...newClustersByKey].map(([key, group]) => [key, group.toReversed()]))
  for (const cluster of listUnmatchedOldClusters(matching)) {
    const successor = candidatesByKey.get(getKey(cluster))?.pop()
    if (successor) recordMatch(matching, cluster, successor)
  }
}

/** Pairs an old and a new cluster as renamed if they are the only unmatched clusters with their key. */
function matchRenamedClusters(matching: Matching, getKey: GetKey): void {
  const newClustersByKey = groupItems([...matching.unmatchedNewClusters], getKey)
  const oldClustersByKey = groupItems(listUnmatchedOldClusters(matching), getKey)
  for (const [key, oldGroup] of oldClustersByKey) {
    const cluster = findOnlyCluster(oldGroup)
    const successor = findOnlyCluster(newClustersByKey.get(key) ?? [])
    if (cluster && successor && isRenamed(cluster, successor)) recordMatch(matching, cluster, successor)
  }
}

function isRenamed(cluster: ClusterSnapshot, successor: ClusterSnapshot): boolean {
  // A loop with unknown items can stand for any number of clusters, so these two may be unrelated.
  if (hasUnknownLoop(cluster) || hasUnknownLoop(successor)) return false
  // Two clusters only count as renamed if we can name what differs, such as the release name or the
  // namespace.
  return compareIdentities(cluster.identity, successor.identity).length > 0
}

function findOnlyCluster(clusters: readonly ClusterSnapshot[]): ClusterSnapshot | undefined {
  return clusters.length === 1 ? clusters[0] : undefined
}

function listUnmatchedOldClusters({ oldClusters, successorByCluster }: Matching): readonly ClusterSnapshot[] {
  return oldClusters.filter((cluster) => !successorByCluster.has(cluster))
}

function recordMatch(matching: Matching, cluster: ClusterSnapshot, successor: ClusterSnapshot): void {
  matching.successorByCluster.set(cluster, successor)
  matching.unmatchedNewClusters.delete(successor)
}
