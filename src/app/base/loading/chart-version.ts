import { isChartPackageId, type LoadedChart } from '../../../core/index.ts'

/**
 * Loads the catalog and templates of a built-in chart version or of a chart package (.tgz). Returns null if
 * the chart is unknown. For an upgrade, the installed chart is loaded too, with the versions in between.
 */
export async function loadBuiltInOrPackagedChart(
  chartId: string,
  runningChartId = chartId,
): Promise<LoadedChart | null> {
  if ([chartId, runningChartId].some(isChartPackageId))
    return (await import('./packages.ts')).loadChartWithPackages(chartId, runningChartId)
  return (await import('../../../core/chart/load-version.ts')).loadChartOfMinor(chartId, runningChartId)
}
