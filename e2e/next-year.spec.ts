import { readFileSync } from 'node:fs'
import { testDate } from '../src/testing/clock.setup.ts'
import { expect, test, Wizard } from './page.ts'

const today = testDate.replace(/^\d+/, (year) => String(Number(year) + 1))
test.use({ today, permissions: ['clipboard-read', 'clipboard-write'] })

test('a year later, the five steps lead to the three warnings, the file and a link @journey', async ({
  wizard,
  page,
  browser,
}) => {
  const main = page.getByRole('main')
  const warnings = ['Even number of etcd members', 'No anti-affinity', 'HDD storage for etcd']
  async function goNext(step: string): Promise<void> {
    await main.getByText(`Next: ${step}`).click()
    await expect(wizard.heading).toHaveText(step)
  }
  await wizard.open()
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

  await wizard.share()
  await expect(page.getByRole('dialog')).toContainText('Link copied')
  const reader = new Wizard(await (await browser.newContext()).newPage())
  await reader.page.goto(await page.evaluate(() => navigator.clipboard.readText()))
  await expect(reader.heading).toHaveText('Shared with you: my-vcluster')
  for (const warning of warnings) await expect(reader.page.getByRole('main')).toContainText(warning)
  expect(await reader.values()).toBe(values)
  reader.expectClean()
  await reader.page.context().close()
})
