import { groupItems } from '../../core/text/values/group-by.ts'
import { compareIdentities } from './identity.ts'
import type { ClusterSnapshot } from './repository-snapshot.ts'

// Finds out which virtual cluster after a change of a repository is the successor of which one before it. The
// `comparisonKey` of a cluster tells apart clusters of the same name. It is made of the file in which the
// installation starts, and the host cluster.

type GetKey = (cluster: ClusterSnapshot) => string

/** The progress of the matching. */
interface Matching {
  readonly oldClusters: readonly ClusterSnapshot[]
  readonly unmatchedNewClusters: Set<ClusterSnapshot>
  readonly successorByCluster: Map<ClusterSnapshot, ClusterSnapshot>
}

const getNameKey: GetKey = ({ name, namespace }) => `${namespace ?? ''}/${name}`
const getNameAndComparisonKey: GetKey = (cluster) => `${getNameKey(cluster)} ${cluster.comparisonKey}`
/** Tells a cluster that something installs from an unused file with the same name and namespace. */
const getNameAndInstallerStatusKey: GetKey = (cluster) => `${getNameKey(cluster)} ${cluster.isInstallerFound}`
/** `filePath` is the cluster's own file, which may differ from the file in which its installation starts. */
const getFileKey: GetKey = (cluster) => `${cluster.comparisonKey} ${cluster.filePath}`
/** Identifies the HelmRelease or Application that installs a cluster. */
const getInstallerObjectKey: GetKey = ({ identity, name, comparisonKey }) =>
  `${identity.objectNamespace ?? ''}/${identity.objectName ?? name} ${comparisonKey}`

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
  // The most exact key goes first, so that a removed cluster is not paired with one of the same name on
  // another host cluster.
  for (const getKey of [getNameAndComparisonKey, getNameAndInstallerStatusKey, getNameKey])
    matchInOrder(matching, getKey)
  for (const getKey of [getInstallerObjectKey, getFileKey]) matchRenamedClusters(matching, getKey)
  return matching.successorByCluster
}

/** Checks whether the file that installs a cluster has a loop whose items we could not determine. */
export function hasUnknownLoop({ unevaluatedInputs }: ClusterSnapshot): boolean {
  return unevaluatedInputs.some(({ isInUnknownLoop }) => isInUnknownLoop)
}

/** Gives each unmatched old cluster the first unmatched new cluster with the same key. */
function matchInOrder(matching: Matching, getKey: GetKey): void {
  const newClustersByKey = groupItems([...matching.unmatchedNewClusters], getKey)
  // Each group is reversed, so that `pop` takes its candidates in their original order.
  const candidatesByKey = new Map([...newClustersByKey].map(([key, group]) => [key, group.toReversed()]))
  for (const cluster of listUnmatchedOldClusters(matching)) {
    const successor = candidatesByKey.get(getKey(cluster))?.pop()
    if (successor) recordMatch(matching, cluster, successor)
  }
}

/**
 * If a key has exactly one unmatched cluster before the change and one after it, that cluster may have been
 * renamed.
 */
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
