import { readFileSync } from 'node:fs'
import { expect, type Locator, type Page } from '@playwright/test'

/**
 * Called whenever the reader would look at the page. `picture` names the screenshot that the walkthrough
 * shows there.
 */
type Look = (picture?: string) => Promise<void>

/**
 * Follows docs/walkthrough.md, for its test and for its pictures. Returns the two files that the reader
 * downloads.
 */
export async function followWalkthrough(
  page: Page,
  look: Look,
): Promise<{ values: string; changedValues: string }> {
  const main = page.getByRole('main')
  const button = (name: string): Locator =>
    page.getByRole('button', { name: new RegExp(`^${name}\\b`) }).first()

  async function see(text: string, picture?: string): Promise<void> {
    await expect(main.getByText(text).first()).toBeVisible()
    await look(picture)
  }

  async function next(step: string): Promise<void> {
    await main.getByText(`Next: ${step}`).click()
    await expect(main.getByRole('heading', { level: 1 })).toHaveText(step)
    await expect(main.locator('[aria-busy="true"]')).toHaveCount(0)
  }

  async function download(name: string): Promise<string> {
    const [file] = await Promise.all([page.waitForEvent('download'), button(name).click()])
    return readFileSync(await file.path(), 'utf8')
  }

  await page.getByTestId('code-pane').waitFor()
  await page.getByRole('radio', { name: /^EKS/ }).click()
  await main.getByRole('textbox', { name: 'Name', exact: true }).fill('shop')
  await expect(page.getByText('# Name shop, namespace vcluster-shop.')).toBeVisible()
  await look('start')
  await next('Distro')
  await next('Backing store')
  await expect(page.getByRole('radio', { name: /^Deployed etcd/ })).toBeChecked()
  await look()

  await next('High availability')
  await button('More etcd members').click()
  await see('Warning: Even number of etcd members')
  await button('Use 3').click()
  await next('Scheduling')
  await page.getByRole('combobox', { name: 'Control plane, Anti-affinity' }).selectOption({ label: 'None' })
  await see('Warning: No anti-affinity', 'warning')
  await button('Require different nodes').click()
  await next('Persistence')
  await page.getByRole('combobox', { name: 'Storage class' }).click()
  await page.getByRole('option', { name: /^sc1/ }).click()
  await see('Warning: HDD storage for etcd')
  await button('Use gp3').click()
  await see('No warnings')

  await next('Install')
  await see('8 pods, all Running', 'install')
  const values = await download('Download values.yaml')

  await page.getByRole('link', { name: 'Open existing' }).click()
  await see('Choose files')
  await page
    .getByLabel('Choose files')
    .setInputFiles({ name: 'values.yaml', mimeType: '', buffer: Buffer.from(values) })
  await see('Filled in from the comments of the file')
  await button('Open').click()
  await see('Target version')
  const steps = page.getByRole('navigation', { name: 'Steps' })
  await steps.getByRole('link', { name: /^Persistence/ }).click()
  await main.getByLabel('Size', { exact: true }).first().fill('20Gi')
  await see('Warning: Helm cannot change existing volumes')
  await next('Apply')
  await see('Download a Git patch instead')
  await see('use it in place of yours', 'apply')
  return { values, changedValues: await download('Download values.yaml') }
}
