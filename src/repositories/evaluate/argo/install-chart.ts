import { type FoundCluster, type InstalledContent, versionFields } from '../found-cluster.ts'
import type { Repository } from '../read-folder.ts'
import { isTracedMap } from '../traced.ts'
import { renderChart } from './render-chart.ts'
import {
  containedClusters,
  copiedVersion,
  openRepositoryChart,
  type RepositoryChart,
} from './repository-chart.ts'

/**
 * What a release of a chart in the repository installs.
 * @param release the release as if the chart were that of vCluster, with the values of its user
 * @param chart the chart with all values, if its `values.yaml` is replaced
 * @throws NotEvaluated
 */
export function installChart(
  repository: Repository,
  folder: string,
  release: FoundCluster,
  chart?: RepositoryChart,
): InstalledContent {
  const copied = copiedVersion(repository, folder)
  if (copied) return { clusters: [{ ...release, ...versionFields(copied) }], objects: [] }
  const opened = chart ?? openRepositoryChart(repository, folder, release.values)
  return {
    clusters: containedClusters(opened, repository).map(({ version, values }) => ({
      ...release,
      ...versionFields(version),
      values,
    })),
    objects: renderChart(repository, opened, release).filter(isTracedMap),
  }
}
