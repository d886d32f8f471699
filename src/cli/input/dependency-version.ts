import { formatChartVersion } from '../../core/index.ts'
import { type NamedFile, importClustersInBatches } from '../../repositories/index.ts'

/**
 * Finds the version of vCluster that some files install. The caller passes the files of a wrapper chart,
 * which has vCluster as a dependency. Returns undefined unless there is exactly one version.
 *
 * This is a separate module because it loads the code for all GitOps tools.
 */
export async function findDependencyVersion(files: readonly NamedFile[]): Promise<string | undefined> {
  const versions = new Set<string | undefined>()
  for await (const { clusters } of importClustersInBatches(files)) {
    for (const { tracedCluster, importedRelease } of clusters) {
      if (!tracedCluster) continue
      const chartId = importedRelease.declaredChart?.minor
      versions.add(tracedCluster.version?.value ?? (chartId && formatChartVersion(chartId)))
    }
  }
  const [onlyVersion] = versions
  return versions.size === 1 ? onlyVersion : undefined
}
