import type { Locator, Page } from '@playwright/test'
import { expect, test, Wizard } from './page.ts'

const replicas = ({ page }: Wizard): Locator =>
  page.getByRole('spinbutton', { name: 'Control-plane replicas' })

/** Waits until the browser stores this number of drafts. */
const isKept = (page: Page, count: number): Promise<void> =>
  expect
    .poll(() => page.evaluate(() => JSON.stringify(Object.entries(localStorage))))
    .toContain(`\\"replicas\\":${count}`)

test('each tab has its own draft, a new tab can open others, and a duplicated tab starts with a copy', async ({
  wizard,
  page,
  context,
}) => {
  await wizard.open('high-availability')
  await replicas(wizard).fill('2')
  await isKept(page, 2)

  const other = new Wizard(await context.newPage())
  await other.open('high-availability')
  await expect(replicas(other)).toHaveValue('3')
  await other.page.getByRole('link', { name: 'Open existing' }).click()
  await other.page.getByRole('button', { name: /^Open the draft/ }).click()
  await other.step('High availability')
  await expect(replicas(other)).toHaveValue('2')
  await replicas(other).fill('4')
  await isKept(page, 4)

  // Like "Duplicate tab", window.open copies the session storage.
  const [copy] = await Promise.all([
    context.waitForEvent('page'),
    page.evaluate(() => void window.open(location.href)),
  ])
  const duplicate = new Wizard(copy)
  await expect(replicas(duplicate)).toHaveValue('2')
  await replicas(duplicate).fill('5')
  await isKept(page, 5)

  await page.reload()
  await expect(wizard.heading).toHaveText('High availability')
  await expect(replicas(wizard)).toHaveValue('2')
  await wizard.step('Persistence')
  await page.goBack()
  await expect(wizard.heading).toHaveText('High availability')
  await page.goForward()
  await expect(wizard.heading).toHaveText('Persistence')
})

test('a secret and invalid input survive a reload, another site, a duplicate and another language', async ({
  wizard,
  page,
  context,
}) => {
  const dataSource = 'controlPlane.backingStore.database.external.dataSource'
  const secret = 'postgres://vc:hunter2@db.example:5432/vc'
  await wizard.open('backing-store')
  await page.getByRole('radio', { name: /^External database/ }).check()
  await wizard.fill(dataSource, secret)
  // The address follows edits with a delay. Only the last one lacks a setting, which makes it one of codec 4.
  await expect(page).toHaveURL(/#4\./)
  await page.reload()
  await expect(wizard.input(dataSource)).toHaveValue(secret)
  await page.goto('about:blank')
  await page.goBack()
  await expect(wizard.input(dataSource)).toHaveValue(secret)
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('hunter2')

  const [copy] = await Promise.all([
    context.waitForEvent('page'),
    page.evaluate(() => void window.open(location.href)),
  ])
  await expect(new Wizard(copy).input(dataSource)).toHaveValue(secret)
  await copy.close()

  const fresh = await context.newPage()
  await fresh.goto(page.url())
  await expect(fresh.getByText('Opened your draft')).toBeVisible()
  await fresh.close()

  await wizard.step('Start')
  await page.locator('#release-name').fill('My Shop')
  await page.evaluate(() => localStorage.setItem('vcluster-wizard.language', 'de'))
  await page.reload()
  await expect(page.locator('html')).toHaveAttribute('lang', 'de')
  await expect(page.locator('#release-name')).toHaveValue('My Shop')
  await expect(page.locator('#release-name')).toHaveAttribute('aria-invalid', 'true')
})

test('an opened file keeps its name, and opened work inherits nothing and is not stored again', async ({
  wizard,
  page,
}) => {
  const openExisting = () => page.getByRole('link', { name: 'Open existing' }).click()
  const draftButtons = page.getByRole('button', { name: /^Open.*(shop|my-vcluster)/ })
  await wizard.open('install')
  await wizard.whole()
  await page.getByRole('button', { name: /^How many/ }).click()
  const buffer = Buffer.from((await wizard.values()).replaceAll('my-vcluster', 'shop'))
  await page.getByRole('radio', { name: 'Several' }).click()
  await page.getByRole('textbox', { name: 'Names' }).fill('payments, search')
  await openExisting()
  await page.getByLabel('Choose files').setInputFiles({ name: 'pru\u0308fung.yml', mimeType: '', buffer })
  await page.getByRole('button', { name: 'Open', exact: true }).click()
  await expect(wizard.heading).toContainText('shop')

  await openExisting()
  await page.getByRole('button', { name: /^Open.*my-vcluster/ }).click()
  await expect(wizard.heading).toHaveText('Set up a virtual cluster')
  await wizard.step('Persistence')
  await wizard.fill('controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.size', 'large')
  await page.keyboard.press('Tab')
  await expect(page.getByText('1 value to correct').first()).toBeVisible()
  await openExisting()
  await page.getByRole('button', { name: /^Open.*shop/ }).click()
  await expect(wizard.heading).toContainText('shop')
  await expect(page.getByText('1 value to correct')).toHaveCount(0)

  await page.reload()
  const download = page.waitForEvent('download')
  await wizard.output.getByRole('button', { name: /^Download/ }).click()
  expect((await download).suggestedFilename()).toBe('pr\u00fcfung.yml')
  await openExisting()
  await expect(draftButtons).toHaveCount(2)
})

test('opened files never displace edited drafts, and a name that cannot be kept is announced', async ({
  wizard,
  page,
}) => {
  const listDrafts = () =>
    page.evaluate(() =>
      Object.entries<string>(localStorage)
        .filter(([key]) => key.includes('.draft.'))
        .map(([, text]) => JSON.parse(text).config.release.name as string),
    )
  await wizard.open('high-availability')
  await replicas(wizard).fill('5')
  await isKept(page, 5)
  const values = await wizard.values()
  await page.evaluate(() => {
    const [key = '', text = ''] =
      Object.entries<string>(localStorage).find(([name]) => name.includes('.draft.')) ?? []
    for (let n = 1; n < 20; n++) localStorage.setItem(key + n, text.replaceAll('my-vcluster', `edited-${n}`))
  })
  const edited = await listDrafts()
  for (const name of ['first', 'second']) {
    await page.getByRole('link', { name: 'Open existing' }).click()
    const buffer = Buffer.from(values.replaceAll('my-vcluster', name))
    await page.getByLabel('Choose files').setInputFiles({ name: `${name}'s.yaml`, mimeType: '', buffer })
    await page.getByRole('button', { name: 'Open', exact: true }).click()
    await expect(page.getByText(`use the name values.yaml, because “${name}'s.yaml”`)).toBeVisible()
    await expect.poll(async () => (await listDrafts()).toSorted()).toEqual([...edited, name].toSorted())
  }
  await page.reload()
  await wizard.step('High availability')
  await wizard.whole()
  expect(await listDrafts()).toHaveLength(21)
  await replicas(wizard).fill('7')
  await expect(page.getByText('so the oldest was deleted')).toBeVisible()
  expect(await listDrafts()).toHaveLength(20)
})
