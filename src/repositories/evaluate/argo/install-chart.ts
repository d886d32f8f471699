import { type TracedCluster, type InstalledContent, toVersionOrRangeFields } from '../traced-cluster.ts'
import type { Repository } from '../repository.ts'
import { isTracedMap } from '../traced.ts'
import { renderRepositoryChart } from './render-chart.ts'
import {
  findVclusterDependencies,
  findChartCopyVersion,
  openRepositoryChart,
  type RepositoryChart,
} from './repository-chart.ts'

/**
 * Returns what Helm installs for a chart that is stored in the repository. That chart may be a copy of
 * vCluster's chart, have vCluster as a dependency, or render objects that install virtual clusters.
 * @param release the release with the values of its user, as if the chart were that of vCluster
 * @param chart the chart with all values, if other files replace its `values.yaml`
 * @throws NotEvaluatedError
 */
export function installRepositoryChart(
  repository: Repository,
  folder: string,
  release: TracedCluster,
  chart?: RepositoryChart,
): InstalledContent {
  const versionOfCopy = findChartCopyVersion(repository, folder)
  if (versionOfCopy)
    return { clusters: [{ ...release, ...toVersionOrRangeFields(versionOfCopy) }], objects: [] }
  const openedChart = chart ?? openRepositoryChart(repository, folder, release.values)
  return {
    clusters: findVclusterDependencies(openedChart, repository).map(({ version, values, wrapperChart }) => ({
      ...release,
      ...toVersionOrRangeFields(version),
      values,
      wrapperChart,
    })),
    objects: renderRepositoryChart(repository, openedChart, release).filter(isTracedMap),
  }
}
