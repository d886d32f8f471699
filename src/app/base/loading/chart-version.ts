import { isPackageId, type LoadedChart } from '../../../core/index.ts'

/**
 * Loads the facts and templates of a built-in or user-supplied chart. Returns null if the chart is unknown.
 * For an upgrade, `running` is the installed chart, which is loaded too, with the versions in between.
 */
export async function loadAnyChart(chart: string, running = chart): Promise<LoadedChart | null> {
  const { loadIntermediateVersions, loadVersion } = await import('../../../core/chart/load-version.ts')
  if (!isPackageId(chart)) return loadVersion(chart, running)
  const version = await (await import('./packages.ts')).loadPackageVersion(chart)
  if (!version || running === chart) return version
  return {
    ...version,
    runningChart: await loadAnyChart(running),
    intermediateCharts: await loadIntermediateVersions(running, chart),
  }
}
