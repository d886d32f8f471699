import { readFileSync } from 'node:fs'
import type { Browser } from '@playwright/test'
import { packed } from '../../src/core/chart/package/charts.fixture.ts'
import { openChartPackage } from '../../src/core/chart/package/open-package.ts'
import { defaultConfig } from '../../src/core/config.ts'
import { buildNextChart } from '../generate/charts/next-minor.fixture.ts'
import { percentile } from './core.ts'
import { fields, openFolds, typeAndMeasure } from './keystroke.ts'
import { compareInBrowser } from './sites.ts'

const runs = 3

/** Compares a key with a listed package and with a built-in chart: until it is painted, and all its work. */
export async function benchPackageKey(sites: readonly string[], packagePath?: string): Promise<void> {
  if (!packagePath) console.log('The small test chart is used. Name a real .tgz for figures that count.')
  const body = packagePath ? readFileSync(packagePath) : Buffer.from(packed(buildNextChart()))
  const { catalog, version } = await openChartPackage(body, Date.now())
  const entry = {
    version,
    id: catalog.minor,
    file: 'chart.tgz',
    verified: '2026-01-01',
    replacesBuiltIn: true,
  }

  async function measureKey(browser: Browser, url: string, chartId: string) {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' })
    await page.route('**/charts/index.json', (route) =>
      route.fulfill({ json: chartId === entry.id ? [entry] : [] }),
    )
    await page.route('**/charts/chart.tgz', (route) => route.fulfill({ body }))
    await page.goto(`${url}#distro`)
    await page.getByTestId('code-pane').waitFor()
    await page.getByRole('combobox', { name: 'vCluster version' }).selectOption(chartId)
    await page.locator('[data-path=chart] select[aria-busy=false]').waitFor()
    const devtools = await page.context().newCDPSession(page)
    await devtools.send('Performance.enable')
    async function readBusyMs(): Promise<number> {
      const { metrics } = await devtools.send('Performance.getMetrics')
      return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN)
    }
    const times: number[] = []
    let busyMs = 0
    for (const field of fields) {
      await page.goto(url + field.address)
      await openFolds(page, field.input)
      const busyBefore = await readBusyMs()
      times.push(...(await typeAndMeasure(page, field)))
      busyMs += (await readBusyMs()) - busyBefore
    }
    await page.close()
    return { painted: percentile(times, 0.5), busy: busyMs / times.length }
  }

  await compareInBrowser(sites, runs, async (browser, url) => {
    const builtIn = await measureKey(browser, url, defaultConfig.chart)
    const listed = await measureKey(browser, url, entry.id)
    return {
      'ms until a key is painted, built-in chart': builtIn.painted,
      'times as long with the package (goal 1.5)': listed.painted / builtIn.painted,
      'ms of all work for a key, built-in chart': builtIn.busy,
      'times as much with the package': listed.busy / builtIn.busy,
    }
  })
}
