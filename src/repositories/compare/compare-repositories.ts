import { isChartYamlFilePath } from '../trace/referenced-paths.ts'
import type { InstallerObject } from '../fields/installer-object.ts'
import { type ChangedGap, findChangedGaps } from './changed-gaps.ts'
import {
  type ClusterChange,
  compareClusterSnapshots,
  type GapUncertainty,
  reportAddedCluster,
} from './compare-cluster.ts'
import { ignoreHeaderVersions, preventDowngradeByHeader } from './header-versions.ts'
import { createUniqueLabels } from '../trace/labels.ts'
import type { ImportProblem } from '../import/import-problems.ts'
import { hasUnknownLoop, matchClusterSnapshots } from './match-clusters.ts'
import type { RemovalOutcome } from '../fields/pruning.ts'
import { predictOutcomeOfMove, predictRemoval } from './removal.ts'
import {
  type ClusterSnapshot,
  createRepositorySnapshot,
  type RepositorySnapshot,
  type RepositoryVersion,
  type SnapshotPair,
} from './repository-snapshot.ts'

// Compares the virtual clusters in two versions of a repository, such as the base and the head of a pull
// request. Each version is first evaluated into a repository snapshot, which has a cluster snapshot for each
// virtual cluster.
//
// Two things can hide a virtual cluster from a snapshot, so that the cluster only seems to be added or
// removed:
// - A "gap" is a part of the repository that we cannot evaluate.
// - An "unknown loop" installs a cluster for each item of a list that we cannot determine.

/** The change of one virtual cluster, with what only the whole repository can tell about it. */
export interface ClusterDifference extends ClusterChange {
  /** Unique within one comparison. */
  readonly label: string
  /** For a removed cluster: what Flux or Argo CD does with it. */
  readonly removal?: RemovalOutcome | null
}

export interface RepositoryDifference {
  /** The virtual clusters that the change affects. */
  readonly clusters: readonly ClusterDifference[]
  /** The number of virtual clusters that stay as they are. */
  readonly unchangedCount: number
  /** The parts that could not be evaluated after the change. */
  readonly gaps: readonly ImportProblem[]
  readonly changedGaps: readonly ChangedGap[]
}

interface SnapshotsWithGaps extends SnapshotPair {
  /** Only changed gaps matter: an unchanged gap hides the same clusters in both snapshots. */
  readonly changedGaps: readonly ChangedGap[]
}

/**
 * Lists the virtual clusters that differ between two versions of a repository, whichever file causes it.
 * @param ignoresHeaders ignores a chart version that is stated only in the header comment of a values file
 */
export async function compareRepositories(
  oldVersion: RepositoryVersion,
  newVersion: RepositoryVersion,
  { ignoresHeaders = false } = {},
): Promise<RepositoryDifference> {
  let oldSnapshot = await createRepositorySnapshot(oldVersion)
  let newSnapshot = await createRepositorySnapshot(newVersion)
  if (ignoresHeaders) {
    oldSnapshot = ignoreHeaderVersions(oldSnapshot)
    newSnapshot = ignoreHeaderVersions(newSnapshot)
  }
  const changedGaps = findChangedGaps(oldSnapshot, newSnapshot)
  const { changes, unchangedClusters } = compareAllClusters({ oldSnapshot, newSnapshot, changedGaps })

  // `latestSnapshot` is the cluster after the change or, if it is removed, before the change.
  const changedClusters = changes.map((change) => change.latestSnapshot)
  // Unchanged clusters get labels too, so that one with the same name is not mistaken for a cluster that
  // changes.
  const allClusters = [...changedClusters, ...unchangedClusters]
  const labels = createUniqueLabels(
    allClusters.map((cluster) => ({ ...cluster, host: cluster.identity.destination })),
  )
  return {
    clusters: changes.map((change, index) => {
      const isRemoved = change.after === null
      return {
        ...change,
        label: labels[index] ?? change.latestSnapshot.name,
        removal: isRemoved ? predictRemoval(change.latestSnapshot, oldSnapshot, newSnapshot) : null,
      }
    }),
    unchangedCount: unchangedClusters.length,
    gaps: newSnapshot.importProblems,
    changedGaps,
  }
}

/**
 * Compares each old cluster with its successor, the same cluster in the new snapshot. Then adds the clusters
 * that are new.
 */
function compareAllClusters(snapshots: SnapshotsWithGaps): {
  readonly changes: readonly ClusterChange[]
  readonly unchangedClusters: readonly ClusterSnapshot[]
} {
  const { oldSnapshot, newSnapshot } = snapshots
  const successorByCluster = matchClusterSnapshots(oldSnapshot.clusters, newSnapshot.clusters)
  const changes: ClusterChange[] = []
  const unchangedClusters: ClusterSnapshot[] = []
  for (const cluster of oldSnapshot.clusters) {
    if (!successorByCluster.get(cluster) && isWrapperTakenIntoUse(cluster, snapshots)) continue
    const clusterChanges = compareWithSuccessor(cluster, successorByCluster.get(cluster) ?? null, snapshots)
    if (clusterChanges.length === 0) unchangedClusters.push(cluster)
    changes.push(...clusterChanges)
  }
  const successors = new Set(successorByCluster.values())
  for (const cluster of newSnapshot.clusters) {
    if (!successors.has(cluster))
      changes.push(reportAddedCluster(cluster, findGapUncertainty(cluster, snapshots)))
  }
  return { changes: changes.filter((change) => !addsOrRemovesEmptyLoop(change)), unchangedClusters }
}

/**
 * A wrapper chart is listed on its own only until something installs it. If its files stay the same, its
 * first release therefore removes nothing.
 */
function isWrapperTakenIntoUse(
  cluster: ClusterSnapshot,
  { oldSnapshot, newSnapshot }: SnapshotsWithGaps,
): boolean {
  if (!isChartYamlFilePath(cluster.filePath)) return false
  const filePaths = cluster.evaluatedFilePaths
  const isUnchanged = filePaths.every(
    (path) => oldSnapshot.filesByPath.get(path)?.text === newSnapshot.filesByPath.get(path)?.text,
  )
  const usesWrapper = (other: ClusterSnapshot): boolean =>
    !isChartYamlFilePath(other.filePath) && other.evaluatedFilePaths.some((path) => filePaths.includes(path))
  return isUnchanged && newSnapshot.clusters.some(usesWrapper) && !oldSnapshot.clusters.some(usesWrapper)
}

function compareWithSuccessor(
  cluster: ClusterSnapshot,
  successor: ClusterSnapshot | null,
  snapshots: SnapshotsWithGaps,
): readonly ClusterChange[] {
  // The header comment of a values file may state an outdated chart version, which is not a real downgrade.
  const correctedSuccessor = preventDowngradeByHeader(cluster, successor)
  // If the cluster moves to another Flux or Argo CD object, its former owner may still delete it.
  const predictMoveFromOwner = (owner: InstallerObject): RemovalOutcome | null =>
    predictOutcomeOfMove(cluster, owner, snapshots.oldSnapshot, snapshots.newSnapshot)
  return compareClusterSnapshots(
    cluster,
    correctedSuccessor,
    findGapUncertainty(cluster, snapshots),
    predictMoveFromOwner,
    snapshots,
  )
}

/** Works out whether a cluster that seems to be added or removed may only be hidden in a gap or a loop. */
function findGapUncertainty(
  cluster: ClusterSnapshot,
  { oldSnapshot, newSnapshot, changedGaps }: SnapshotsWithGaps,
): GapUncertainty {
  const isInFileOfCluster = (gap: ChangedGap): boolean => {
    const snapshotWithGap = gap.existsAfter ? newSnapshot : oldSnapshot
    return snapshotWithGap.getRelativePath(gap.gap.file) === cluster.filePath
  }
  return {
    mayBeHiddenBefore:
      changedGaps.some((gap) => gap.existsBefore) || mayBeInUnknownLoop(cluster, oldSnapshot),
    mayBeHiddenAfter: changedGaps.some((gap) => gap.existsAfter) || mayBeInUnknownLoop(cluster, newSnapshot),
    hasChangedGapInFile: changedGaps.some(isInFileOfCluster),
  }
}

/** Checks whether the file that installs a cluster has an unknown loop in the given snapshot. */
function mayBeInUnknownLoop(cluster: ClusterSnapshot, snapshot: RepositorySnapshot): boolean {
  // The comparison key consists of the file in which the installation starts, and the host cluster.
  const isInstalledBySameFile = (other: ClusterSnapshot): boolean =>
    other.comparisonKey === cluster.comparisonKey
  return snapshot.clusters.some((other) => isInstalledBySameFile(other) && hasUnknownLoop(other))
}

/**
 * Checks whether a change only adds or removes a Terraform loop without items. Such a loop installs nothing.
 * A snapshot still lists it, as a Terraform cluster without an installer, so that its values are checked.
 */
function addsOrRemovesEmptyLoop({ before, after, latestSnapshot }: ClusterChange): boolean {
  const isAddedOrRemoved = before === null || after === null
  const isEmptyTerraformLoop =
    latestSnapshot.identity.tool === 'terraform' && latestSnapshot.isInstallerFound === false
  return isAddedOrRemoved && isEmptyTerraformLoop
}
