import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { faultsIn, looks } from './looks.ts'
import { expectFit } from './overflow.ts'
import { expect, test } from './page.ts'

const formatBackupValues = (namespace: string) =>
  `# Backup, vCluster 0.36.0\n# Name shop, namespace ${namespace}.\ntelemetry: {enabled: false}\n`

async function openValues(page: Page, text: string) {
  await page.getByRole('link', { name: 'Open your values file' }).click()
  await page.locator('textarea').fill(text)
  const open = page.locator('form').getByRole('button', { name: 'Open', exact: true })
  await expect(open).toBeVisible()
  await expect(page.getByRole('main')).not.toContainText('helm list')
  await open.click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('The namespace is gone')
}

test('a pasted error leads to the recovery of that namespace, with one branch at a time', async ({
  page,
}) => {
  const main = page.getByRole('main')
  const steps = main.getByRole('heading', { level: 3 })
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.goto('./#broken')
  await main.getByRole('textbox').fill('Error from server (NotFound): namespaces "payments" not found')
  await page.getByRole('button', { name: 'Find the cause' }).click()
  await page.getByRole('button', { name: 'Start the recovery' }).click()
  await expect(main).toContainText('claims= payments/')
  await expect(page.locator('body')).not.toContainText(/my-vcluster|helm install|Next: /)

  await openValues(page, formatBackupValues('staging'))
  await expect(main).toContainText('The open values are for shop in staging')
  await expect(main).not.toContainText('helm install')
  await openValues(page, formatBackupValues('payments'))
  await expect(steps).toHaveCount(2)
  await page.getByRole('radio', { name: 'No' }).check()
  await expect(steps).toHaveText([/Copy/, /Choose/, /Prepare/, /Install/, /Restore/])
  await expect(main.locator('pre:visible', { hasText: 'helm install' })).toContainText(/0\.36\.0.*payments/s)
  await expect(main.getByText('Reserve the chosen volumes')).toBeVisible()

  await page.emulateMedia({ media: 'print' })
  await expect(steps).toHaveCount(9)
  await page.emulateMedia({ media: 'screen' })
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Download Markdown' }).click()
  expect(readFileSync(await (await download).path(), 'utf8').match(/^### /gm)).toHaveLength(9)

  await page.getByRole('radio', { name: 'Yes' }).check()
  await page.reload()
  await expect(steps.last()).toHaveText('Check the surviving store')
  await page.getByRole('checkbox', { name: /still missing/ }).check()
  await expect(steps).toHaveCount(9)
  for (const [colorScheme, width] of looks) {
    await page.emulateMedia({ colorScheme })
    await page.setViewportSize({ width, height: 900 })
    expect(await faultsIn(page, { within: 'main' }), `${width}`).toEqual([])
    await expectFit(page)
  }
})

test('values that are entered again need a confirmation, and embedded etcd leads to Restore', async ({
  page,
}) => {
  const main = page.getByRole('main')
  const back = page.getByRole('link', { name: 'Back to the recovery' })
  const confirmation = page.getByRole('checkbox', { name: /had this version/ })
  await page.goto('./#broken')
  await page.getByRole('button', { name: 'Host namespace is gone' }).click()
  await expect(main).toContainText('Do not reinstall yet')
  await page.getByLabel('Name', { exact: true }).pressSequentially('shop')
  await expect(main).not.toContainText('kubectl')
  await page.getByLabel('Namespace', { exact: true }).pressSequentially('team-a')
  await page.getByRole('button', { name: 'Enter them again' }).click()
  await back.click()
  await expect(confirmation).toBeVisible()
  await expect(main).not.toContainText('helm install')
  await confirmation.check()
  await expect(main).toContainText('Recover shop in team-a')

  await page.getByRole('button', { name: 'Review and download them' }).click()
  await page
    .getByRole('navigation', { name: 'Steps' })
    .getByRole('link', { name: /Backing store/ })
    .click()
  await page.getByRole('radio', { name: /^Embedded etcd/ }).check()
  await back.click()
  await expect(confirmation).not.toBeChecked()
  await confirmation.check()
  await page.getByRole('button', { name: 'Go to Restore' }).click()
  await expect(page.getByRole('heading', { name: 'Restore', exact: true })).toBeFocused()
  await expect(back).toBeHidden()
})
