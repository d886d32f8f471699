import type { Page, Route } from '@playwright/test'
import { buildNextChart, nextVersion, renameKey } from '../scripts/generate/charts/next-minor.fixture.ts'
import { packed } from '../src/core/chart/package/charts.fixture.ts'
import type { ListedChart } from '../src/core/chart/releases/listed-chart.ts'
import { defaultConfig } from '../src/core/config.ts'
import { execFileSync } from '../src/testing/child-process.setup.ts'
import { testDate } from '../src/testing/clock.setup.ts'
import { linkOf } from './hostile.ts'
import { expect, test } from './page.ts'

// Playwright cannot import the core's JSON files.
const printIdScript = `import('./src/core/chart/package/open-package.ts')
  .then(({ openChartPackage }) => openChartPackage(fs.readFileSync(0), 0))
  .then(({ catalog }) => process.stdout.write(catalog.minor))`

async function listPackage(
  page: Page,
  version: string,
  fields: Partial<ListedChart> = {},
  chart = buildNextChart(version),
) {
  const body = Buffer.from(packed(chart))
  const id = String(execFileSync(process.execPath, ['--import', 'tsx', '-e', printIdScript], { input: body }))
  const listed = { id, downloads: 0 }
  const json = [{ version, id, file: 'chart.tgz', verified: testDate, ...fields }]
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
  const { id } = await listPackage(page, version, { replacesBuiltIn: true })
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

test('a new visitor gets the newest patch release, even if its package cannot be loaded', async ({
  wizard,
  page,
}) => {
  const { id } = await listPackage(page, `${defaultConfig.chart}.99`, { replacesBuiltIn: true })
  const download = new Promise<Route>((resolve) => void page.route('**/charts/chart.tgz', resolve))
  await page.goto('./')
  const route = await download
  await expect(page.getByText('No warnings').first()).toBeVisible()
  await route.fulfill({ body: 'not a package' })
  await wizard.step('Distro')
  await expect(page.getByRole('combobox', { name: 'vCluster version' })).toHaveValue(id)
  await expect(page.getByRole('main')).toContainText('so the built-in chart is used')
})

test('a link from before a patch release opens with that release', async ({ wizard, page }) => {
  await wizard.openSmall('distro')
  await page.getByRole('button', { name: 'Share' }).click()
  const field = page.getByRole('dialog').getByRole('textbox', { name: /link/i }).first()
  await expect(field).toHaveValue(/^http/)
  const link = await field.inputValue()
  const version = `${defaultConfig.chart}.99`
  await listPackage(page, version)
  await page.goto('about:blank')
  await page.goto(link)
  await expect(page.locator('[data-values-editor]')).toContainText(`Small, vCluster ${version}`)
})

test('a release that is held back disables the controls whose settings it lacks', async ({
  wizard,
  page,
}) => {
  const chart = renameKey(buildNextChart(), 'highAvailability')
  const { id } = await listPackage(page, nextVersion, { heldBack: true }, chart)
  await wizard.openSmall('distro')
  await page.getByRole('combobox', { name: 'vCluster version' }).selectOption(id)
  await expect(page.getByRole('main')).toContainText(`do not work with ${nextVersion} yet`)
  await wizard.step('High availability')
  await expect(page.getByRole('radio', { name: /^Two/ })).toBeDisabled()
  await expect(page.getByRole('textbox', { name: 'Control-plane replicas' })).toHaveAccessibleDescription(
    /no longer has/,
  )
  await wizard.step('Start')
  await expect(page.getByRole('radio', { name: /^Highly available.*no longer has/ })).toBeDisabled()
  await expect(page.getByRole('radio', { name: /^Small/ })).toBeEnabled()
})
