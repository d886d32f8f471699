import { isPackageId, type LoadedChart } from '../../../core/index.ts'

/**
 * Loads the catalog and templates of a built-in chart version or of a chart package (.tgz). Returns null if
 * the chart is unknown. For an upgrade, the installed chart is loaded too, with the versions in between.
 */
export async function loadAnyChart(chartId: string, runningChartId = chartId): Promise<LoadedChart | null> {
  const { loadIntermediateVersions, loadVersion } = await import('../../../core/chart/load-version.ts')
  if (!isPackageId(chartId)) return loadVersion(chartId, runningChartId)

  const { loadPackageVersion } = await import('./packages.ts')
  const packagedChart = await loadPackageVersion(chartId)
  const isUpgrade = runningChartId !== chartId
  if (!packagedChart || !isUpgrade) return packagedChart
  return {
    ...packagedChart,
    runningChart: await loadAnyChart(runningChartId),
    intermediateCharts: await loadIntermediateVersions(runningChartId, chartId),
  }
}
