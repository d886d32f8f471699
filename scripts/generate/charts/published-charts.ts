import { addChart, computeDigest, maxChartBytes, parseList, readList } from './chart-list.ts'
import { download, send } from './download.ts'

/**
 * Adds the charts that only the published site has to the folder of a new build, and returns their number.
 * @throws if there may be charts that cannot be copied, after copying the others
 */
export async function copyPublishedCharts(site: string, folder: string): Promise<number> {
  const address = `${site.replace(/\/$/, '')}/charts`
  const response = await send(`${address}/index.json`)
  // Before the first deployment.
  if (response.status === 404) return 0
  if (!response.ok) throw new Error(`${response.url}: ${response.status} ${response.statusText}`)
  const storedIds = new Set(readList(folder).map(({ id }) => id))
  const missing = parseList(await response.text()).filter(({ id }) => !storedIds.has(id))
  const failures: string[] = []
  // Among the packages of one version, the one added last is listed first.
  for (const chart of missing.toReversed())
    try {
      const data = await download(`${address}/${chart.file}`, maxChartBytes)
      if (chart.digest && chart.digest !== computeDigest(data))
        throw new Error('its digest is not the listed one')
      addChart(folder, chart, data)
    } catch (error) {
      failures.push(`${chart.file} was not kept: ${String(error)}`)
    }
  if (failures.length > 0) throw new Error(failures.join('\n'))
  return missing.length
}
