import type { Locator, Page } from '@playwright/test'
import { expect, test, type Wizard } from './page.ts'

// One gesture acts once, and in sight.

const etcdClaim = 'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim'

async function findCentre(element: Locator): Promise<readonly [x: number, y: number]> {
  await element.scrollIntoViewIfNeeded()
  const { x, y, width, height } = await element.evaluate((target) => target.getBoundingClientRect())
  return [x + width / 2, y + height / 2]
}

/** The second click of a double click, on a control that has slid under the pointer. */
async function clickAgain(page: Page, element: Locator): Promise<void> {
  await page.mouse.move(...(await findCentre(element)))
  await page.mouse.down({ clickCount: 2 })
  await page.mouse.up({ clickCount: 2 })
}

async function openWithFourMembers(wizard: Wizard): Promise<void> {
  await wizard.open('high-availability')
  await wizard.page.getByRole('button', { name: 'More etcd members' }).click()
  await wizard.step('Findings')
}

test('after a fix, the second click of a double click does nothing', async ({ wizard, page }) => {
  await wizard.open('persistence')
  await wizard.fill(`${etcdClaim}.storageClass`, 'sc1')
  const fix = page.getByRole('button', { name: 'Use gp3' })
  const deleteOption = page.getByRole('radio', { name: 'Delete' }).first()
  const size = wizard.input(`${etcdClaim}.size`)
  await fix.click()
  await clickAgain(page, deleteOption)
  await clickAgain(page, size)
  await expect(deleteOption).not.toBeChecked()
  await expect(size).not.toBeFocused()
  await deleteOption.click()
  await expect(deleteOption).toBeChecked()
})

test('steppers and Next count every click, also after a fix', async ({ wizard, page }) => {
  await wizard.open('high-availability')
  const more = page.getByRole('button', { name: 'More etcd members' })
  await more.click()
  await page.getByRole('button', { name: 'Use 3' }).click()
  await more.dblclick({ delay: 50 })
  await expect(page.getByRole('spinbutton', { name: 'etcd members' })).toHaveValue('5')
  await page.getByRole('link', { name: 'Next: Scheduling' }).click()
  await clickAgain(page, page.getByRole('link', { name: 'Next: Persistence' }))
  await expect(wizard.heading).toHaveText('Persistence')
})

test('a double click confirms no preview, and a drag does not close it', async ({ wizard, page }) => {
  await openWithFourMembers(wizard)
  await wizard.step('Persistence')
  await wizard.fill(`${etcdClaim}.storageClass`, 'sc1')
  await wizard.step('Scheduling')
  for (const select of await page.getByRole('main').getByRole('table').getByRole('combobox').all())
    if ((await select.getByRole('option', { name: 'None' }).count()) > 0) await select.selectOption('None')
  await wizard.step('Findings')
  await page.getByRole('button', { name: /^Fix .*…$/ }).click()
  const dialog = page.getByRole('dialog')
  await clickAgain(page, dialog.getByRole('button', { name: 'Apply' }))
  const [inside, outside] = [await findCentre(dialog.getByRole('heading')), [5, 5] as const]
  for (const [from, to] of [
    [inside, outside],
    [outside, inside],
  ] as const) {
    await page.mouse.move(from[0], from[1])
    await page.mouse.down()
    await page.mouse.move(to[0], to[1])
    await page.mouse.up()
  }
  await expect(dialog).toBeVisible()
  const start = wizard.steps.getByRole('link', { name: /^Start/ })
  await page.mouse.dblclick(...(await findCentre(start)))
  await expect(dialog).toBeHidden()
  await expect(wizard.heading).toHaveText('Findings')
})

test('"Accept…" has the cursor in Reason, also after a double click', async ({ wizard, page }) => {
  await openWithFourMembers(wizard)
  await page.getByRole('button', { name: 'Accept…' }).first().click()
  const reason = page.getByRole('textbox', { name: 'Reason' })
  await expect(reason).toBeFocused()
  await clickAgain(page, wizard.heading)
  await page.keyboard.type('we know')
  await expect(reason).toHaveValue('we know')
})

test('Back closes dialogs, but their own changes of the address do not', async ({ wizard, page }) => {
  const dialog = page.getByRole('dialog')
  await wizard.open('distro')
  await wizard.whole()
  for (const open of [
    () => wizard.more('About'),
    () => wizard.share(),
    () => wizard.output.locator('[aria-haspopup="dialog"]').first().click(),
  ]) {
    await wizard.step('Backing store')
    await open()
    await expect(dialog).toBeVisible()
    await page.goBack()
    await expect(dialog).toBeHidden()
    await expect(wizard.heading).toHaveText('Distro')
    await expect(wizard.heading).toBeFocused()
  }
  await page.getByRole('button', { name: /^Host cluster/ }).click()
  await dialog.getByRole('textbox', { name: /^Nodes/ }).fill('7')
  await expect(page).toHaveURL(/#\d\./)
  await dialog.getByRole('button', { name: 'Done' }).click()
  await page.getByRole('link', { name: 'Open existing' }).click()
  await page.getByRole('main').locator('[aria-haspopup="dialog"]').click()
  await expect(page).toHaveURL(/#clusters$/)
  await expect(dialog).toBeVisible()
})

test('a search adds one entry to the history, and the next replaces its query', async ({ wizard, page }) => {
  const search = page.getByRole('banner').getByRole('combobox')
  await wizard.open(`settings/${etcdClaim}.size`)
  await wizard.fill(`${etcdClaim}.size`, '80Gi')
  await page.keyboard.press('/')
  for (const word of ['storage', ' class']) {
    await page.keyboard.type(word)
    // The address gets the configuration back, and no longer names the view.
    await expect(page).toHaveURL(/#\d\./)
  }
  await page.goBack()
  await expect(wizard.input(`${etcdClaim}.size`)).toBeVisible()
  await expect(search).toHaveValue('')
  await search.fill('storage')
  await wizard.step('Distro')
  await page.keyboard.type('/replicas')
  await expect(search).toHaveValue('replicas')
  await page.keyboard.press('Escape')
  await expect(wizard.heading).toHaveText('Distro')
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('a tap beside a dialog only closes it, and Back closes the list of steps', async ({
    wizard,
    page,
  }) => {
    await wizard.open('start')
    await wizard.whole()
    const next = await findCentre(page.getByRole('link', { name: 'Next: Distro' }))
    await wizard.more('About')
    await expect(page.getByRole('dialog')).toBeVisible()
    await page.touchscreen.tap(...next)
    await expect(page.getByRole('dialog')).toBeHidden()
    await page.getByRole('link', { name: 'Next: Distro' }).click()
    const toggle = wizard.steps.getByRole('button', { name: /step \d of/ })
    await toggle.tap()
    await expect(toggle).toHaveAttribute('aria-expanded', 'true')
    await page.goBack()
    await expect(toggle).toHaveAttribute('aria-expanded', 'false')
    await expect(wizard.heading).toHaveText('Set up a virtual cluster')
  })
})
