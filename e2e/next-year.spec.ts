import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import type { BrowserContext } from '@playwright/test'
import { nextVersion } from '../scripts/generate/charts/next-minor.fixture.ts'
import { defaultConfig } from '../src/core/config.ts'
import { execFileSync } from '../src/testing/child-process.setup.ts'
import { testDate } from '../src/testing/clock.setup.ts'
import { linkOf } from './hostile.ts'
import { expectSameInLink, provokeWarnings } from './main-job.ts'
import { expect, test } from './page.ts'

const today = testDate.replace(/^\d+/, (year) => String(Number(year) + 1))
test.use({ today })

const versionField = { name: 'vCluster version' }

test('a year later, the five steps lead to the three warnings, the file and a link', async ({
  wizard,
  page,
  browser,
}) => {
  await wizard.open()
  expect(await page.evaluate(() => new Date().toISOString())).toContain(today)
  await expectSameInLink(wizard, await browser.newContext(), await provokeWarnings(wizard))
  await wizard.step('Distro')
  await expect(page.getByText(/^This list is from .*helm pull/)).toBeVisible()
  await expect(page.getByRole('combobox', versionField)).not.toContainText('recommended')
  await wizard.step('Install')
  await expect(page.getByText('The list of vCluster versions is old')).toBeVisible()
})

const runScript = (...args: string[]): string =>
  execFileSync(process.execPath, ['--import', 'tsx', ...args], { encoding: 'utf8' })

test.describe('after the daily job has found a newer minor version', () => {
  const nextId = new RegExp(`^${nextVersion}@`)
  let folder = ''
  const publishCharts = (context: BrowserContext) =>
    context.route('**/charts/*', (route) =>
      route.fulfill({ path: join(folder, basename(route.request().url())) }),
    )

  test.beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'charts-'))
    runScript('scripts/generate/charts/daily-job.fixture.ts', folder, today)
  })
  test.afterAll(() => rmSync(folder, { recursive: true }))
  test.beforeEach(({ context }) => publishCharts(context))

  test('a visitor starts on it, uses a new setting, shares, lints and plans an upgrade', async ({
    wizard,
    page,
    browser,
  }) => {
    await wizard.open()
    await wizard.step('Distro')
    await expect(page.getByRole('combobox', versionField)).toHaveValue(nextId)
    await expect(page.getByRole('option', { name: /, recommended,/ })).toContainText(nextVersion)
    await expect(page.getByRole('link', { name: /^Release notes/ })).toBeVisible()
    await wizard.open('settings/courage.level')
    await wizard.fill('courage.level', '7')
    await wizard.step('Start')
    const values = await provokeWarnings(wizard)
    expect(values).toContain('level: 7')
    const readerContext = await browser.newContext()
    await publishCharts(readerContext)
    await expectSameInLink(wizard, readerContext, values)

    const file = join(folder, 'values.yaml')
    writeFileSync(file, values)
    const report = runScript('src/cli/terminal.ts', 'lint', file, '--all', '--charts', folder)
    expect(report).toContain('0 errors, 3 warnings')
    expect(report).not.toContain('courage')

    await wizard.open('open')
    await page.getByRole('textbox', { name: 'Running configuration' }).fill(`kind: HelmRelease
apiVersion: helm.toolkit.fluxcd.io/v2
metadata: {name: team, namespace: tenants}
spec: {chart: {spec: {chart: vcluster, version: ${defaultConfig.chart}.0}}}
`)
    const target = page.getByRole('combobox', { name: 'Target version' })
    await target.selectOption(await target.getByRole('option', { name: nextVersion }).getAttribute('value'))
    await expect(target).toHaveValue(nextId)
    await expect(page.getByRole('region', { name: 'What happens' })).toContainText('The API is unavailable')
    await expect(page.getByRole('main')).toContainText('Not checked')
  })

  test('links and saved work keep their version, and Start over takes the new one', async ({
    wizard,
    page,
    context,
  }) => {
    async function expectVersion(id: string | RegExp): Promise<void> {
      await wizard.open('distro')
      await wizard.whole()
      await expect(page.getByRole('combobox', versionField)).toHaveValue(id)
    }
    async function editAndReload(): Promise<void> {
      await wizard.step('High availability')
      await wizard.fill('controlPlane.coredns.deployment.replicas', '5')
      await page.reload()
    }
    await wizard.open(linkOf(JSON.stringify({ c: defaultConfig.chart, v: {} })))
    await expectVersion(defaultConfig.chart)
    await editAndReload()
    await expectVersion(defaultConfig.chart)
    await wizard.more('Start over')
    await expectVersion(nextId)

    // Offline, the service worker answers like this.
    await context.route('**/charts/*', (route) => route.fulfill({ body: '' }))
    await editAndReload()
    await expectVersion(nextId)
    expect(await wizard.values()).toContain('replicas: 5')
  })
})
