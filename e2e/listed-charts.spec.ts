import type { Page } from '@playwright/test'
import { buildNextChart, nextVersion } from '../scripts/generate/charts/next-minor.fixture.ts'
import { packed } from '../src/core/chart/package/charts.fixture.ts'
import { defaultConfig } from '../src/core/config.ts'
import { execFileSync } from '../src/testing/child-process.setup.ts'
import { testDate } from '../src/testing/clock.setup.ts'
import { linkOf } from './hostile.ts'
import { expect, test } from './page.ts'

// Playwright cannot import the core's JSON files.
const printIdScript = `import('./src/core/chart/package/open-package.ts')
  .then(({ openChartPackage }) => openChartPackage(fs.readFileSync(0), 0))
  .then(({ catalog }) => process.stdout.write(catalog.minor))`

async function listPackage(page: Page, version: string, replacesBuiltIn = false) {
  const body = Buffer.from(packed(buildNextChart(version)))
  const id = String(execFileSync(process.execPath, ['--import', 'tsx', '-e', printIdScript], { input: body }))
  const listed = { id, downloads: 0 }
  const json = [{ version, id, file: 'chart.tgz', verified: testDate, replacesBuiltIn }]
  await page.route('**/charts/index.json', (route) => route.fulfill({ json }))
  await page.route('**/charts/chart.tgz', (route) => {
    listed.downloads++
    return route.fulfill({ body })
  })
  return listed
}

test('a listed package is downloaded only when Compare or Open existing needs it', async ({
  wizard,
  page,
}) => {
  const listed = await listPackage(page, nextVersion)
  await wizard.open('distro')
  await wizard.whole()
  await expect(page.getByRole('combobox', { name: 'vCluster version' })).toContainText(nextVersion)
  expect(listed.downloads).toBe(0)

  await wizard.outputMenu('Compare')
  await page.getByRole('combobox', { name: 'Compare with' }).selectOption(listed.id)
  await expect(wizard.output).toContainText(`${nextVersion} (other)`)

  await wizard.open('open')
  await page.getByRole('textbox', { name: 'Running configuration' }).fill(`kind: HelmRelease
apiVersion: helm.toolkit.fluxcd.io/v2
metadata: {name: team, namespace: tenants}
spec: {chart: {spec: {chart: vcluster, version: ${nextVersion}}}, values: {courage: {level: 7}}}
`)
  await expect(page.getByRole('combobox', { name: 'Target version' })).toHaveValue(listed.id)
  expect(listed.downloads).toBe(1)
})

test('a package replaces a built-in release that differs, in saved work, links and new work', async ({
  wizard,
  page,
}) => {
  await wizard.openSmall('distro')
  const select = page.getByRole('combobox', { name: 'vCluster version' })
  const [version = ''] = (await select.locator(':checked').innerText()).split(',')
  const { id } = await listPackage(page, version, true)
  await page.reload()
  await expect(select).toHaveValue(id)

  await wizard.open(linkOf(JSON.stringify({ c: defaultConfig.chart, v: {} })))
  await expect(wizard.heading).toContainText('Shared with you')
  await wizard.open('distro')
  await expect(select).toHaveValue(id)

  await wizard.more('Start over')
  await wizard.step('Distro')
  await expect(select).toHaveValue(id)
})
