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

async function pasteError(page: Page) {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await page.goto('./#broken')
  await page
    .getByRole('main')
    .getByRole('textbox')
    .fill('Error from server (NotFound): namespaces "payments" not found')
  await page.getByRole('button', { name: 'Find the cause' }).click()
}

test('a pasted error leads to the recovery of that namespace, with one branch at a time', async ({
  page,
}) => {
  const main = page.getByRole('main')
  const steps = main.getByRole('heading', { level: 3 })
  await pasteError(page)
  await page.getByRole('button', { name: 'Start the recovery' }).click()
  await expect(main).toContainText('claims= payments/')
  await expect(page.locator('body')).not.toContainText(/my-vcluster|helm install|Next: /)

  await openValues(page, formatBackupValues('staging'))
  await expect(main).toContainText('The open values are for shop in staging')
  await expect(main).not.toContainText('helm install')
  await openValues(page, formatBackupValues('payments'))
  await page.getByRole('radio', { name: /files on this computer/ }).check()
  await expect(steps).toHaveCount(2)
  await page.getByRole('radio', { name: 'No', exact: true }).check()
  await expect(steps).toHaveText([/Copy/, /Choose/, /Prepare/, /Install/, /Restore/])
  await expect(main.locator('pre:visible')).toHaveText(["HOST_CONTEXT='CONTEXT'"])
  await steps.getByText('Install again').click()
  await main.getByText('Step 2, continued').press('Enter')
  await expect(main.locator('pre:visible', { hasText: 'helm install' })).toContainText(/0\.36\.0.*payments/s)
  await expect(main.getByText('Reserve the chosen volumes')).toBeVisible()

  await page.emulateMedia({ media: 'print' })
  await expect(steps).toHaveCount(9)
  await expect(main.getByText('All changes since that backup are lost')).toBeVisible()
  await page.emulateMedia({ media: 'screen' })
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Download Markdown' }).click()
  expect(readFileSync(await (await download).path(), 'utf8').match(/^### /gm)).toHaveLength(9)

  await page.getByRole('radio', { name: 'Yes' }).check()
  await page.reload()
  await expect(steps.last()).toHaveText('Check the surviving store')
  await page.getByRole('checkbox', { name: /still missing/ }).check()
  await expect(steps).toHaveCount(9)
  for (const step of (await steps.all()).slice(1)) await step.click()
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

test('without the values file, the URL of a bucket leads to the restore of one of its backups', async ({
  page,
}) => {
  const main = page.getByRole('main')
  const steps = main.getByRole('heading', { level: 3 })
  const confirmation = page.getByRole('checkbox', { name: /had this version/ })
  await pasteError(page)
  await page.getByRole('button', { name: 'Start the recovery' }).click()
  await page.getByLabel('Name', { exact: true }).fill('shop')
  await page.getByRole('button', { name: 'Enter them again' }).click()
  await page.getByRole('link', { name: 'Back to the recovery' }).click()
  await confirmation.check()

  await page.getByRole('radio', { name: /S3 bucket/ }).check()
  await page.getByLabel('Bucket URL').pressSequentially('s3://acme/$(id)')
  await expect(main.getByRole('alert')).toBeHidden()
  await page.keyboard.press('Tab')
  await expect(page.getByLabel('Bucket URL')).toHaveAccessibleDescription(/Enter a URL/)
  await expect(main).not.toContainText('rclone copy')
  await page.getByLabel('Bucket URL').fill('s3://acme/backups/payments/shop-20270101-030000.db')
  await expect(main).toContainText('enter s3://acme/backups.')
  await page.getByLabel('Bucket URL').fill('s3://acme/backups')
  await page.getByLabel('S3 server').pressSequentially('https://s3.corp.example')
  await page.getByRole('radio', { name: 'No', exact: true }).check()
  await page.reload()

  // A change of the values would have ended the confirmation.
  await expect(confirmation).toBeChecked()
  await expect(steps).toHaveText([/Copy/, /Choose/, /Prepare/, /Install/, /Restore/])
  await expect(main).toContainText(
    /rclone copy :s3:acme\/backups\/payments\/[\s\\]+"\$HOME\/vcluster-backups\/"payments-backups.*--s3-endpoint=https:\/\/s3\.corp\.example/s,
  )
  await steps.last().click()
  await expect(main.getByText(/the newest s3-acme-backups-\w+\/shop-DATE-TIME\.db/)).toBeVisible()
  await expect(main.getByText('Stop etcd, replace its data with the snapshot')).toBeVisible()
  await expect(main).toContainText('etcdutl snapshot restore "$BACKUP"')
  await expect(main).not.toContainText('the name that the backup printed')
  for (const width of [1440, 390]) {
    await page.setViewportSize({ width, height: 900 })
    await expectFit(page)
  }
})

test('the context of a virtual cluster turns the recovery into Restore', async ({ page }) => {
  await pasteError(page)
  await expect(page.getByRole('button', { name: 'Start the recovery' })).toBeVisible()
  await page.locator('main textarea').fill('vcluster_dev_team_kind')
  await page.getByRole('button', { name: 'Find the cause' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toContainText('inside the virtual cluster')
  await expect(page.getByRole('main')).toContainText(/Do not reinstall.*vcluster disconnect.*Restore/s)
  await expect(page.getByRole('button', { name: 'Start the recovery' })).toBeHidden()
})
