import { type NamedFile, importClustersInBatches } from '../repositories/index.ts'

/**
 * Finds the version of vCluster that a wrapper chart depends on. Returns undefined unless there is exactly
 * one. This is a separate module because it loads the code for all GitOps tools.
 */
export async function findDependencyVersion(files: readonly NamedFile[]): Promise<string | undefined> {
  const versions = new Set<string | undefined>()
  for await (const { clusters } of importClustersInBatches(files)) {
    for (const { tracedCluster: evaluatedCluster, importedRelease } of clusters) {
      if (evaluatedCluster)
        versions.add(evaluatedCluster.version?.value ?? importedRelease.declaredChart?.minor)
    }
  }
  return versions.size === 1 ? [...versions][0] : undefined
}
