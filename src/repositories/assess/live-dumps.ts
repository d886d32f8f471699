import { groupItems } from '../../core/text/values/group-by.ts'
import { type AssessedCluster, assessCluster, type AssessmentOptions } from './assess-clusters.ts'
import { isLiveClusterOutput } from '../import/identity.ts'
import { blockUnsafeUpgrade, clearMissingInstaller, hasNoInstaller } from './running-blockers.ts'

// A "live dump" is saved output of kubectl or Helm among the user's files, such as the Secret of a release.
// A live dump is imported like any other file. So a virtual cluster can be listed twice: once from the file
// that defines it, and once from its live dump. This file merges the two entries.

export function isLiveDump({ importedRelease, tracedCluster }: AssessedCluster): boolean {
  // Only a cluster from an evaluated repository has a `tracedCluster`. A live dump is imported as a single
  // file.
  const isFromSingleFile = tracedCluster === null
  return isFromSingleFile && isLiveClusterOutput(importedRelease)
}

/**
 * Checks whether nothing installs a cluster, while the files do install another cluster of the same name and
 * namespace. What runs under that name is then the installed cluster, and not this unused copy.
 */
export function isUnusedCopy(cluster: AssessedCluster, clusters: readonly AssessedCluster[]): boolean {
  if (!hasNoInstaller(cluster)) return false
  const mayHaveSameNamespace = ({ namespace }: AssessedCluster): boolean =>
    cluster.namespace === null || namespace === null || namespace === cluster.namespace
  return clusters.some(
    (other) =>
      !hasNoInstaller(other) &&
      !isLiveDump(other) &&
      other.name === cluster.name &&
      mayHaveSameNamespace(other),
  )
}

/**
 * Merges each defined cluster with its live dump, so that it is listed only once. Unused copies are not
 * merged, and move to the end of the list.
 */
export async function mergeLiveDumps(
  clusters: readonly AssessedCluster[],
  options: AssessmentOptions,
): Promise<readonly AssessedCluster[]> {
  const unusedCopies = clusters.filter((cluster) => isUnusedCopy(cluster, clusters))
  const mergeableClusters = clusters.filter((cluster) => !unusedCopies.includes(cluster))
  const clustersByName = groupItems(mergeableClusters, ({ name }) => name)
  const mergedClusters: AssessedCluster[] = []
  for (const cluster of mergeableClusters) {
    const sameNamedClusters = clustersByName.get(cluster.name) ?? []
    if (isLiveDump(cluster)) {
      const definedCluster = findCounterpart(cluster, sameNamedClusters)
      // A live dump stays in the list only if no file defines its cluster.
      if (!definedCluster) mergedClusters.push(cluster)
    } else {
      const liveDump = findCounterpart(cluster, sameNamedClusters)
      mergedClusters.push(await applyVersionOfDump(cluster, liveDump, options))
    }
  }
  return [...mergedClusters, ...unusedCopies]
}

/**
 * Finds the live dump for a defined cluster, or the defined cluster for a live dump. If no third cluster has
 * the same name, their namespaces need not match.
 * @param sameNamedClusters all clusters with the name of `cluster`, including itself
 */
function findCounterpart(
  cluster: AssessedCluster,
  sameNamedClusters: readonly AssessedCluster[],
): AssessedCluster | undefined {
  const candidates = sameNamedClusters.filter((other) => isLiveDump(other) !== isLiveDump(cluster))
  if (sameNamedClusters.length === 2) return candidates[0]
  return candidates.find(({ namespace }) => namespace === cluster.namespace)
}

/**
 * Applies the running version from a live dump to a defined cluster.
 * - If the files state no version, or only in a comment, the upgrade is planned from the running version.
 * - If the files state another version than the one that runs, the upgrade is blocked.
 */
async function applyVersionOfDump(
  cluster: AssessedCluster,
  liveDump: AssessedCluster | undefined,
  options: AssessmentOptions,
): Promise<AssessedCluster> {
  const runningVersion = liveDump?.version
  if (!runningVersion) return cluster
  // The live dump shows that something has installed the cluster, even if we found no installer.
  const installedCluster = clearMissingInstaller(cluster)
  const hasReliableVersion = cluster.version !== null && !cluster.versionFromHeader
  if (!hasReliableVersion)
    return assessCluster(installedCluster, { ...options, fallbackChartVersion: runningVersion })
  const unknownHealth = null
  return blockUnsafeUpgrade(installedCluster, runningVersion, unknownHealth)
}
