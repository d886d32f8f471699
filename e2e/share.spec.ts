import type { Locator, Page } from '@playwright/test'
import { hostile, html, linkOf } from './hostile.ts'
import { faultsIn, looks } from './looks.ts'
import { expectFit } from './overflow.ts'
import { expect, test, Wizard } from './page.ts'
import { steps } from './steps.ts'

/** A link in the first format. */
const link = (sparse: object): string => linkOf(JSON.stringify(sparse))

const busy = {
  c: '0.36',
  r: { name: 'shop', namespace: 'team-shop' },
  k: { platform: 'eks', nodes: 3, zones: 3 },
  v: {
    controlPlane: {
      statefulSet: { highAvailability: { replicas: 3 } },
      backingStore: {
        etcd: { deploy: { enabled: true, statefulSet: { highAvailability: { replicas: 4 } } } },
      },
    },
  },
  m: { 'etcd-replicas-even': 'A fifth member follows next week' },
}

const note = (page: Page): Locator => page.getByRole('dialog', { name: 'Link copied' })
const replicas = ({ page }: Wizard): Locator =>
  page.getByRole('spinbutton', { name: 'Control-plane replicas' })

/** Waits until the address has the configuration, and returns it. */
async function written(page: Page, before = ''): Promise<string> {
  await expect(async () => {
    expect(page.url()).toMatch(/#\d\./)
    expect(page.url()).not.toBe(before)
  }).toPass()
  return page.url()
}

async function expectNoViolations(page: Page): Promise<void> {
  expect(await faultsIn(page)).toEqual([])
}

test('the address bar has the configuration, but history and reloads keep the steps @journey', async ({
  wizard,
  page,
  browser,
}) => {
  await wizard.open('high-availability')
  await wizard.whole()
  const entries = (): Promise<number> => page.evaluate(() => history.length)
  const before = await entries()
  await replicas(wizard).fill('4')
  const first = await written(page)
  await replicas(wizard).fill('5')
  const second = await written(page, first)
  expect(await entries()).toBe(before)

  await wizard.step('Scheduling')
  expect(await written(page)).toBe(second)
  // The current step is no new entry.
  await wizard.step('Scheduling')
  expect(await entries()).toBe(before + 1)
  await wizard.tab(/^Manifests/)
  await expect.poll(() => page.evaluate(() => (history.state as { tab?: string }).tab)).toBe('manifests')
  await page.reload()
  await expect(wizard.heading).toHaveText('Scheduling')
  await expect(page.getByRole('tab', { name: /^Manifests/ })).toHaveAttribute('aria-selected', 'true')
  await page.goBack()
  await expect(wizard.heading).toHaveText('High availability')
  await expect(replicas(wizard)).toHaveValue('5')
  await page.goForward()
  await expect(wizard.heading).toHaveText('Scheduling')
  // Like Enter in the address bar.
  await page.goto(second)
  await expect(wizard.heading).toHaveText('Scheduling')

  const stranger = new Wizard(await (await browser.newContext({ serviceWorkers: 'block' })).newPage())
  await stranger.page.goto(second)
  await expect(stranger.heading).toHaveText('Shared with you: my-vcluster')
  stranger.expectClean()
  await stranger.page.context().close()
})

test('Share leaves the clipboard alone until free text is confirmed by keyboard', async ({
  wizard,
  page,
}) => {
  const clipboard = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText())
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await wizard.open(link(busy))
  await wizard.whole()
  await page.evaluate(() => navigator.clipboard.writeText('before'))
  await wizard.share()
  await expect(page.getByRole('dialog', { name: 'Check before you copy' })).toBeFocused()
  expect(await clipboard()).toBe('before')
  // Close, the text, its tick, the note, the link.
  for (const key of ['Tab', 'Tab', 'Tab', 'Space', 'Tab', 'Tab', 'Enter']) await page.keyboard.press(key)
  await expect(note(page)).toBeVisible()
  expect(await clipboard()).toMatch(/#5\./)
  await page.keyboard.press('Escape')
  await expect(page.getByRole('button', { name: 'Share', exact: true })).toBeFocused()
})

test('HTML in a link is displayed as text in the steps and the summary', async ({ wizard, page }) => {
  const expectHarmless = async (): Promise<void> => {
    expect(await page.evaluate(() => 'hacked' in window)).toBe(false)
    expect(await page.locator('img[src="x"]').count()).toBe(0)
  }
  await wizard.open(link(hostile))
  await wizard.whole()
  await expect(page.getByText(/^You can change anything here/)).toBeVisible()
  for (const title of steps.toReversed()) await wizard.step(title)
  await expectHarmless()
  await page.setViewportSize({ width: 390, height: 800 })
  await page.goto('./#shared')
  await expect(wizard.heading).toContainText(html)
  await expect(page.getByRole('region', { name: 'Installation' })).toContainText(html)
  await expectHarmless()
  await expectFit(page)
})

for (const [scheme, width] of looks)
  test(`axe finds nothing in summary and share note, ${scheme}, ${width} pixels wide`, async ({
    wizard,
    page,
  }) => {
    await page.emulateMedia({ colorScheme: scheme, reducedMotion: 'reduce' })
    await page.setViewportSize({ width, height: 900 })
    await wizard.open(`view=${link(busy)}`)
    await expect(wizard.heading).toHaveText('Shared with you: shop')
    await wizard.whole()
    await expectNoViolations(page)
    await expectFit(page)
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await wizard.share()
    await expect(page.getByRole('region', { name: 'Text that could be secret' })).toContainText(
      'A fifth member',
    )
    await expectNoViolations(page)
    await expectFit(page)
    await page.getByRole('button', { name: 'Copy link' }).click()
    await expect(note(page)).toBeVisible()
  })
