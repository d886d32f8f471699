import {
  dropHeaderVersion,
  getVersionKnownOnlyFromHeader,
  canHeaderVersionCauseDowngrade,
} from '../../import/index.ts'
import type { ClusterSnapshot, RepositorySnapshot } from './repository-snapshot.ts'

// A values file from the wizard states its chart version in a header comment. Nothing updates that comment on
// an upgrade, so it is less reliable than a version that a tool reads.

/** Returns the repository without the chart versions that come from header comments. */
export function ignoreHeaderVersions(repository: RepositorySnapshot): RepositorySnapshot {
  const clusters = repository.clusters.map((cluster) => {
    const isVersionFromHeader = getVersionKnownOnlyFromHeader(cluster.importedRelease) !== undefined
    if (!isVersionFromHeader) return cluster
    return { ...cluster, version: null, importedRelease: dropHeaderVersion(cluster.importedRelease) }
  })
  return { ...repository, clusters }
}

/**
 * Returns `after`, the snapshot of a virtual cluster after a change. If its header comment states an older
 * chart version than the cluster had before, it keeps the version that it had.
 */
export function preventDowngradeByHeader(
  before: ClusterSnapshot,
  after: ClusterSnapshot | null,
): ClusterSnapshot | null {
  if (!after || before.version === null) return after
  const wouldHeaderDowngrade = canHeaderVersionCauseDowngrade(after.importedRelease, before.version)
  if (!wouldHeaderDowngrade) return after
  return { ...after, version: before.version, importedRelease: dropHeaderVersion(after.importedRelease) }
}
