import { linkOf } from './hostile.ts'
import { faultsIn, looks } from './looks.ts'
import { expectFit } from './overflow.ts'
import { expect, test } from './page.ts'

const open = linkOf(
  JSON.stringify({
    c: '0.36',
    r: { name: 'team-b', namespace: 'tenants' },
    v: { controlPlane: { statefulSet: { persistence: { volumeClaim: { size: '20Gi' } } } } },
  }),
)
const error = `Helm upgrade failed for release tenants/team-b: cannot patch "team-b" with kind StatefulSet: StatefulSet.apps "team-b" is invalid: spec: Forbidden: updates to statefulset spec for fields other than 'replicas', 'template' and 'minReadySeconds' are forbidden`

for (const [scheme, width] of looks)
  test(`a pasted error moves the focus to its cause, ${scheme}, ${width} pixels wide`, async ({
    wizard,
    page,
  }) => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await page.emulateMedia({ colorScheme: scheme, reducedMotion: 'reduce' })
    await page.setViewportSize({ width, height: 900 })
    await wizard.openLink(open)
    await wizard.whole()
    await (width < 900
      ? wizard.more('Troubleshoot')
      : page.getByRole('link', { name: 'Troubleshoot' }).click())
    await expect(page.getByRole('textbox', { name: 'Paste what you see' })).toBeFocused()
    await expectFit(page, 'paste')
    await page.evaluate((text) => navigator.clipboard.writeText(text), error)
    await page.keyboard.press('ControlOrMeta+V')
    await expect(wizard.heading).toHaveText('The volume size or storage class blocks the upgrade')
    await expect(wizard.heading).toBeFocused()
    await expect(wizard.heading).toBeInViewport()
    await expectFit(page, 'cause')
    expect(await faultsIn(page, { within: 'main', isContrast: true })).toEqual([])
    const stored = () => page.evaluate(() => JSON.stringify([localStorage, sessionStorage]))
    await expect.poll(stored).toContain('vcluster-wizard.address')
    expect(await stored()).not.toContain('Forbidden')
    await page.getByRole('button', { name: /20Gi. Show the setting/ }).press('Enter')
    await expect(page.locator('input:focus')).toHaveValue('20Gi')
    await page.goBack()
    await expect(wizard.heading).toBeFocused()
    await expect(wizard.heading).toHaveText(/^The volume size/)
    await page.goBack()
    await expect(page.getByRole('textbox', { name: 'Paste what you see' })).toBeFocused()
  })

test('a dropped log is read as an error and not opened as a file @journey', async ({ wizard, page }) => {
  await wizard.open('broken')
  await expect(page.getByRole('textbox', { name: 'Paste what you see' })).toBeFocused()
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer()
    dataTransfer.items.add(new File([text], 'flux.log', { type: 'text/plain' }))
    document.querySelector('textarea')?.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true }))
  }, error)
  await expect(wizard.heading).toBeFocused()
  await expect(wizard.heading).toHaveText('The volume size or storage class blocks the upgrade')
})

/** Lines of a healthy control plane, with a total length of 5 MB. */
const longLog = (): string =>
  '2026-12-22 04:00:00\tINFO\tcommandwriter/commandwriter.go:126\tStarting watch\t{"component": "vcluster"}\n'.repeat(
    50_000,
  )

test('a long log is read while the page responds, until a newer text replaces it', async ({
  wizard,
  page,
}) => {
  await wizard.open('broken')
  await page.getByLabel('Choose a file').setInputFiles({
    name: 'syncer.log',
    mimeType: 'text/plain',
    buffer: Buffer.from(`${longLog()}2026-03-02 10:00:04 error in txn: database is locked`),
  })
  await expect(page.getByText('Reading the text…')).toBeVisible()
  await page.getByRole('button', { name: 'Pod keeps restarting' }).click()
  await expect(wizard.heading).toHaveText('Pod keeps restarting')
  await expect(wizard.heading).toBeFocused()
  await page.getByLabel('Choose a file').setInputFiles({
    name: 'syncer.log',
    mimeType: 'text/plain',
    buffer: Buffer.from(`${longLog()}2026-03-02 10:00:04 error in txn: database is locked`),
  })
  await expect(wizard.heading).toHaveText('The volume is too slow, as network file systems are', {
    timeout: 120_000,
  })
  expect(wizard.complaints).toEqual([])
})

for (const height of [844, 900])
  test(`the next command and its field are in the first screen, ${height} pixels high`, async ({
    wizard,
    page,
  }) => {
    await page.setViewportSize({ width: height === 900 ? 1440 : 390, height })
    await wizard.open('broken')
    const field = page.getByRole('textbox', { name: 'Paste what you see' })
    await field.fill('Error: lease_manager: renew skipped, clock moved back 41s')
    await page.getByRole('button', { name: 'Find the cause' }).click()
    await expect(wizard.heading).toHaveText('The cause is not known yet')
    await expect(page.getByText(/^kubectl get pods/)).toBeInViewport({ ratio: 1 })
    await expect(page.getByRole('button', { name: /^Copy command/ })).toBeInViewport({ ratio: 1 })
    await expect(page.getByRole('textbox', { name: 'Output' })).toBeInViewport({ ratio: 1 })
  })
