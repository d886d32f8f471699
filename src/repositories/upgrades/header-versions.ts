import { dropHeaderVersion, getHeaderVersion, isHeaderBehind } from '../../core/exchange/import/index.ts'
import type { ReleaseSnapshot, RepositorySnapshot } from './repository-state.ts'

// A values file from the wizard states its chart version in a header comment. Nothing updates that comment on
// an upgrade, so it is less reliable than a version that a tool reads.

/** Removes the versions that only header comments give from the clusters of a repository. */
export const dropHeaderVersions = (repository: RepositorySnapshot): RepositorySnapshot => ({
  ...repository,
  clusters: repository.clusters.map((cluster) =>
    getHeaderVersion(cluster.importedRelease) === undefined
      ? cluster
      : { ...cluster, version: null, importedRelease: dropHeaderVersion(cluster.importedRelease) },
  ),
})

/**
 * Returns the new state of a virtual cluster, but with the old version if its header comment would downgrade
 * it.
 */
export function preventHeaderDowngrade(
  before: ReleaseSnapshot,
  after: ReleaseSnapshot | null,
): ReleaseSnapshot | null {
  if (!after || before.version === null || !isHeaderBehind(after.importedRelease, before.version))
    return after
  return { ...after, version: before.version, importedRelease: dropHeaderVersion(after.importedRelease) }
}
