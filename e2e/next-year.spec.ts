import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import type { BrowserContext } from '@playwright/test'
import { nextVersion } from '../scripts/generate/charts/next-minor.fixture.ts'
import { defaultConfig } from '../src/core/config.ts'
import { execFileSync } from '../src/testing/child-process.setup.ts'
import { testDate } from '../src/testing/clock.setup.ts'
import { linkOf } from './hostile.ts'
import { expect, test, Wizard } from './page.ts'

const today = testDate.replace(/^\d+/, (year) => String(Number(year) + 1))
test.use({ today, permissions: ['clipboard-read', 'clipboard-write'] })

const warnings = ['Even number of etcd members', 'No anti-affinity', 'HDD storage for etcd']
const versionField = { name: 'vCluster version' }

/** Goes from the first step to the three warnings, and returns the downloaded file. */
async function provokeWarnings(wizard: Wizard): Promise<string> {
  const { page } = wizard
  const main = page.getByRole('main')
  async function goNext(step: string): Promise<void> {
    await main.getByText(`Next: ${step}`).click()
    await expect(wizard.heading).toHaveText(step)
  }
  expect(new URL(page.url()).pathname).toBe('/vcluster-wizard/')
  expect(await page.evaluate(() => new Date().toISOString())).toContain(today)

  await goNext('Distro')
  await goNext('Backing store')
  await expect(page.getByRole('radio', { name: /^Deployed etcd/ })).toBeChecked()
  await goNext('High availability')
  await page.getByRole('button', { name: 'More etcd members' }).click()
  await expect(main.getByText(`Warning: ${warnings[0]}`)).toBeVisible()
  await goNext('Scheduling')
  await page.getByRole('combobox', { name: 'Control plane, Anti-affinity' }).selectOption({ label: 'None' })
  await expect(main.getByText(`Warning: ${warnings[1]}`)).toBeVisible()
  await goNext('Persistence')
  await page.getByRole('combobox', { name: 'Storage class' }).click()
  await page.getByRole('option', { name: /^sc1.*HDD/ }).click()
  await expect(main.getByText(`Warning: ${warnings[2]}`)).toBeVisible()

  await wizard.tab(/^Manifests/)
  await expect(wizard.output.locator('.view-lines').getByText(/storageClassName:\ssc1/)).toBeVisible()
  await wizard.tab('values.yaml')
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Download values.yaml' }).click()
  const values = readFileSync(await (await download).path(), 'utf8')
  expect(values).toContain('replicas: 4')
  expect(values).toContain('storageClass: sc1')
  return values
}

async function expectSameInLink(
  wizard: Wizard,
  readerContext: BrowserContext,
  values: string,
): Promise<void> {
  const { page } = wizard
  await wizard.share()
  // A setting that we do not know may be a secret, so the page asks first.
  if (values.includes('courage')) await page.getByRole('button', { name: 'Copy link' }).click()
  await expect(page.getByRole('dialog')).toContainText(/copied/i)
  await page.keyboard.press('Escape')
  const reader = new Wizard(await readerContext.newPage())
  await reader.page.goto(await page.evaluate(() => navigator.clipboard.readText()))
  await expect(reader.heading).toHaveText('Shared with you: my-vcluster')
  for (const warning of warnings) await expect(reader.page.getByRole('main')).toContainText(warning)
  expect(await reader.values()).toBe(values)
  reader.expectClean()
  await readerContext.close()
}

test('a year later, the five steps lead to the three warnings, the file and a link', async ({
  wizard,
  page,
  browser,
}) => {
  await wizard.open()
  await expectSameInLink(wizard, await browser.newContext(), await provokeWarnings(wizard))
  await wizard.step('Distro')
  await expect(page.getByText(/^This list is from .*helm pull/)).toBeVisible()
  await expect(page.getByRole('combobox', versionField)).not.toContainText('recommended')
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
    await expect(page.getByRole('rowgroup', { name: 'Restarts' })).toBeVisible()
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
