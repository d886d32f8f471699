import { isChartPackageId, type LoadedChart } from '../../../core/index.ts'

/**
 * Loads the catalog and templates of a built-in chart version or of a chart package (.tgz). Returns null if
 * the chart is unknown. For an upgrade, the installed chart is loaded too, with the versions in between.
 */
export async function loadBuiltInOrPackagedChart(
  chartId: string,
  runningChartId = chartId,
): Promise<LoadedChart | null> {
  const { loadIntermediateCharts, loadChartOfMinor } = await import('../../../core/chart/load-version.ts')
  if (!isChartPackageId(chartId)) return loadChartOfMinor(chartId, runningChartId)

  const { loadPackagedChart } = await import('./packages.ts')
  const packagedChart = await loadPackagedChart(chartId)
  const isUpgrade = runningChartId !== chartId
  if (!packagedChart || !isUpgrade) return packagedChart
  return {
    ...packagedChart,
    runningChart: await loadBuiltInOrPackagedChart(runningChartId),
    intermediateCharts: await loadIntermediateCharts(runningChartId, chartId),
  }
}
