import type { BrowserContext } from '@playwright/test'
import { expect, Wizard } from './page.ts'

const warnings = ['Even number of etcd members', 'No anti-affinity', 'HDD storage for etcd'] as const

/** Goes from the first step to the three warnings, and returns the downloaded file. */
export async function provokeWarnings(wizard: Wizard): Promise<string> {
  const { page } = wizard
  const main = page.getByRole('main')
  async function goNext(step: string): Promise<void> {
    await main.getByText(`Next: ${step}`).click()
    await expect(wizard.heading).toHaveText(step)
  }
  async function expectWarning(warning: string, line: RegExp): Promise<void> {
    await expect(main.getByText(`Warning: ${warning}`)).toBeVisible()
    await expect(wizard.output.locator('.view-lines').getByText(line).first()).toBeInViewport()
  }
  expect(new URL(page.url()).pathname).toBe('/vcluster-wizard/')

  await goNext('Distro')
  await goNext('Backing store')
  await expect(page.getByRole('radio', { name: /^Deployed etcd/ })).toBeChecked()
  await goNext('High availability')
  await expect(page.getByRole('radio', { name: /^One / })).toBeChecked()
  await page.getByRole('button', { name: 'More etcd members' }).click()
  await expectWarning(warnings[0], /replicas:\s4/)
  await goNext('Scheduling')
  await page.getByRole('combobox', { name: 'Control plane, Anti-affinity' }).selectOption({ label: 'None' })
  await expectWarning(warnings[1], /scheduling:/)
  await goNext('Persistence')
  await page.getByRole('combobox', { name: 'Storage class' }).click()
  await page.getByRole('option', { name: /^sc1.*HDD/ }).click()
  await expectWarning(warnings[2], /storageClass:\ssc1/)

  await wizard.tab(/^Manifests/)
  await expect(wizard.output.locator('.view-lines').getByText(/storageClassName:\ssc1/)).toBeVisible()
  await wizard.tab('values.yaml')
  const values = await wizard.download('values.yaml')
  expect(values).toContain('replicas: 4')
  expect(values).toContain('storageClass: sc1')
  return values
}

export async function expectSameInLink(
  wizard: Wizard,
  readerContext: BrowserContext,
  values: string,
): Promise<void> {
  const { page } = wizard
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await wizard.share()
  // A setting that we do not know may be a secret, so the page asks first.
  if (values.includes('courage')) await page.getByRole('button', { name: 'Copy link' }).click()
  await expect(page.getByRole('dialog')).toContainText(/copied/i)
  await page.keyboard.press('Escape')
  const link = await page.evaluate(() => navigator.clipboard.readText())
  expect(new URL(link).pathname).toBe('/vcluster-wizard/')
  const reader = new Wizard(await readerContext.newPage())
  await reader.page.goto(link)
  await expect(reader.heading).toHaveText('Shared with you: my-vcluster')
  for (const warning of warnings) await expect(reader.page.getByRole('main')).toContainText(warning)
  expect(await reader.values()).toBe(values)
  reader.expectClean()
  await readerContext.close()
}
