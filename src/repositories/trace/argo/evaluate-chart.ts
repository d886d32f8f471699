import { type TracedCluster, type InstalledContent, toVersionOrRangeFields } from '../traced-cluster.ts'
import type { Repository } from '../repository.ts'
import { isTracedMap } from '../traced.ts'
import { renderChartFoundations, renderRepositoryChart } from './render-chart.ts'
import { findVclusterCopyVersion, openRepositoryChart, type RepositoryChart } from './repository-chart.ts'
import { findVclusterDependencies } from './vcluster-dependencies.ts'

// Works out what Helm installs for a chart that is stored in the repository. That chart may be a copy of
// vCluster's chart, have vCluster as a dependency, or render objects that install virtual clusters.

/**
 * Returns the virtual clusters and the other objects that the chart in `folder` installs.
 * @param baseCluster the release name, namespace and values that the installer passes to Helm. Each virtual
 *   cluster in the result is a copy of it, with its own version and values.
 * @param chartWithCustomValues the chart with values that the caller has already merged. By default, the
 *   values of `baseCluster` are merged over the chart's `values.yaml`.
 * @throws NotEvaluatedError if Helm rejects the chart
 */
export function evaluateRepositoryChart(
  repository: Repository,
  folder: string,
  baseCluster: TracedCluster,
  chartWithCustomValues?: RepositoryChart,
): InstalledContent {
  const vclusterCopyVersion = findVclusterCopyVersion(repository, folder)
  // Only a copy of vCluster's chart has such a version.
  if (vclusterCopyVersion) {
    const cluster = { ...baseCluster, ...toVersionOrRangeFields(vclusterCopyVersion) }
    return { clusters: [cluster], objects: [] }
  }
  const chart = chartWithCustomValues ?? openRepositoryChart(repository, folder, baseCluster.values)
  const clusters = findVclusterDependencies(repository, chart).map(({ version, values, wrapperChart }) => ({
    ...baseCluster,
    ...toVersionOrRangeFields(version),
    values,
    wrapperChart,
  }))
  const objects = renderRepositoryChart(repository, chart, baseCluster).filter(isTracedMap)
  return {
    clusters,
    objects,
    renderFoundations: () => renderChartFoundations(repository, chart, baseCluster),
  }
}
