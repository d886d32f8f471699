import { createJsonFieldReader, parseKubernetesObjects } from '../../import/index.ts'
import type { JsonObject } from '../../core/text/json.ts'
import { isSameJson, read } from '../../core/text/values/tree.ts'
import type { GitOpsOwner } from '../trace/traced-cluster.ts'
import type { ClusterSnapshot, RepositorySnapshot } from './repository-snapshot.ts'

// Finds out what a commit does to a Flux or Argo CD object that installs a virtual cluster. A snapshot lists
// the virtual clusters in one version of the repository. Each cluster has a "chain" (`gitOpsOwners`) of the
// objects that lead to it, such as a HelmRelease and the Kustomization that applies the HelmRelease.

/**
 * Returns the new version of an object, or null if the commit removes the object.
 * @param cluster the virtual cluster, from before the commit, whose chain contains `object`
 */
export function findObjectAfterChange(
  object: GitOpsOwner,
  cluster: ClusterSnapshot,
  oldSnapshot: RepositorySnapshot,
  newSnapshot: RepositorySnapshot,
): GitOpsOwner | null {
  const installingObject = findInInstalledSiblings(object, cluster, newSnapshot)
  if (installingObject) return installingObject

  // The object installs no virtual cluster any more. It may still exist, so we look into its file.
  const newContent = findObjectInSourceFile(object, newSnapshot)
  const hadKnownRoot = cluster.isInstallerFound !== false
  if (!newContent || (hadKnownRoot && isNoLongerApplied(object, newSnapshot))) return null

  // If the object is unchanged in its file, `object` is more exact, because it includes the patches of
  // overlays.
  const oldContent = findObjectInSourceFile(object, oldSnapshot) ?? null
  if (isSameJson(newContent, oldContent)) return object
  return { ...object, fields: createJsonFieldReader(newContent) }
}

/**
 * Finds the object in the chains of the installed siblings of `cluster`. Siblings are clusters whose
 * installation starts in the same file, such as `clusters/eu/sync.yaml`. Other clusters do not count, because
 * `clusters/us` may have another object of the same name.
 */
function findInInstalledSiblings(
  object: GitOpsOwner,
  cluster: ClusterSnapshot,
  snapshot: RepositorySnapshot,
): GitOpsOwner | undefined {
  const installedSiblings = snapshot.clusters.filter(({ isInstallerFound, comparisonKey }) => {
    const startsInSameFile = comparisonKey === cluster.comparisonKey
    return startsInSameFile && isInstallerFound === true
  })
  return findInChains(object, installedSiblings)
}

/**
 * Checks whether the object's file still exists, but nothing applies that file. For example, the file is
 * commented out in a kustomization.yaml. The snapshot then still finds a cluster in the files, but no
 * installer for it.
 */
function isNoLongerApplied(object: GitOpsOwner, snapshot: RepositorySnapshot): boolean {
  // `isInstallerFound` is null if we cannot tell. Such a cluster does not count.
  const clustersWithoutInstaller = snapshot.clusters.filter(
    ({ isInstallerFound }) => isInstallerFound === false,
  )
  return findInChains(object, clustersWithoutInstaller) !== undefined
}

function findInChains(object: GitOpsOwner, clusters: readonly ClusterSnapshot[]): GitOpsOwner | undefined {
  return clusters
    .flatMap((cluster) => cluster.gitOpsOwners)
    .find(
      ({ kind, name, namespace }) =>
        kind === object.kind && name === object.name && namespace === object.namespace,
    )
}

/** Finds an object as its file has it, before any overlay patches it. */
function findObjectInSourceFile(
  { file: filePath, kind, name }: GitOpsOwner,
  snapshot: RepositorySnapshot,
): JsonObject | undefined {
  const objects = parseKubernetesObjects(snapshot.filesByPath.get(filePath)?.text ?? '')
  return objects.find(
    (object) => object['kind'] === kind && read.string(object, ['metadata', 'name']) === name,
  )
}
