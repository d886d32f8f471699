import type { Page } from '@playwright/test'
import { cursorKeys, expect, test, type Wizard } from './page.ts'

const toggle = (page: Page) => page.getByRole('button', { name: 'Screen reader mode' })
const pane = (page: Page) => page.getByTestId('code-pane')

/** Returns the text that the browser gives a screen reader for an editor. */
async function readAccessibleText(page: Page, label: string): Promise<string> {
  const devtools = await page.context().newCDPSession(page)
  const { nodes } = await devtools.send('Accessibility.getFullAXTree')
  await devtools.detach()
  const editor = nodes.find(({ role, name }) => role?.value === 'textbox' && name?.value.startsWith(label))
  return String(editor?.value?.value ?? '')
}

async function switchMode({ page }: Wizard): Promise<void> {
  await toggle(page).press('Space')
  await expect(toggle(page)).toBeFocused()
}

async function enterEditor({ page }: Wizard): Promise<void> {
  await expect(pane(page).locator('.view-line').first()).toBeVisible()
  await toggle(page).press('Tab')
  await expect(pane(page).getByRole('textbox')).toBeFocused()
}

test('the mode exposes every line, also of folded blocks, and lasts until it is turned off', async ({
  wizard,
  page,
}) => {
  await wizard.open()
  const file = (await wizard.values()).trim()
  await expect(toggle(page)).toHaveAttribute('aria-pressed', 'false')
  await expect(toggle(page)).toHaveCSS('clip-path', 'inset(50%)')
  await switchMode(wizard)
  await expect(toggle(page)).toHaveCSS('clip-path', 'none')
  await page.reload()
  await enterEditor(wizard)
  await expect.poll(() => readAccessibleText(page, 'values.yaml')).toContain(file)
  await page.keyboard.press(cursorKeys.toEnd)
  await expect(pane(page)).toContainText('maxUnavailable')

  await wizard.tab(/^Manifests/)
  await enterEditor(wizard)
  await expect.poll(() => readAccessibleText(page, 'Manifests')).toContain('kind: StatefulSet')
  const origin = page.getByRole('region', { name: 'Where this line comes from' })
  await expect(origin).toHaveAttribute('aria-live', 'off')

  await wizard.outputMenu('Compare')
  await wizard.output.getByRole('radio', { name: 'Manifests' }).check()
  await expect(page.getByTestId('plain-diff')).toContainText('+ kind: StatefulSet')
  await switchMode(wizard)
  await expect(page.getByTestId('diff-pane').locator('.view-lines').last()).toContainText('enabled')
  // With the mode, Monaco would put the two sides next to each other.
  await expect(page.getByTestId('diff-pane').locator('.side-by-side')).toHaveCount(0)
  await wizard.tab(/^Manifests/)
  await enterEditor(wizard)
  await expect(origin).toHaveAttribute('aria-live', 'polite')
  expect(await readAccessibleText(page, 'Manifests')).not.toContain('kind: StatefulSet')
})

test('each silent editor says how to reach the mode, and that way works', async ({ wizard, page }) => {
  await wizard.open()
  const hint = /To hear the lines, press Shift\+Tab and turn on Screen reader mode/
  const followHint = async (): Promise<void> => {
    await expect(page.locator('.view-line').last()).toBeVisible()
    await toggle(page).press('Tab')
    await expect(page.locator(':focus')).toHaveAccessibleName(hint)
    await page.keyboard.press('Shift+Tab')
    await expect(toggle(page)).toBeFocused()
  }
  await followHint()
  await wizard.tab(/^Manifests/)
  await followHint()
  await wizard.outputMenu('Compare')
  await wizard.output.getByRole('radio', { name: 'Manifests' }).check()
  await expect(page.getByTestId('diff-pane')).toBeVisible()
  await followHint()
  await switchMode(wizard)
  await wizard.tab('values.yaml')
  await enterEditor(wizard)
  await expect(page.locator(':focus')).not.toHaveAccessibleName(hint)
})

for (const mode of ['on', 'off']) {
  test(`with the mode ${mode}, a slow computer copies everything after Select all`, async ({
    wizard,
    page,
  }) => {
    await wizard.open()
    await wizard.whole()
    if (mode === 'on') await switchMode(wizard)
    const devtools = await page.context().newCDPSession(page)
    for (const tab of ['values.yaml', /^Manifests/]) {
      await wizard.tab(tab)
      const text = await wizard.outputText()
      await enterEditor(wizard)
      await devtools.send('Emulation.setCPUThrottlingRate', { rate: 8 })
      for (let round = 0; round < 3; round++) {
        await page.evaluate(() => navigator.clipboard.writeText(''))
        for (const key of [cursorKeys.toStart, 'ControlOrMeta+a']) await page.keyboard.press(key)
        // The event that cuts the selection comes late.
        await page.evaluate(() => new Promise((resolve) => requestIdleCallback(resolve, { timeout: 2000 })))
        await page.keyboard.press('ControlOrMeta+c')
        const copied = await page.evaluate(() => navigator.clipboard.readText())
        expect(copied.replaceAll('\r\n', '\n')).toBe(text)
      }
      await devtools.send('Emulation.setCPUThrottlingRate', { rate: 1 })
    }
  })
}

test('Next stays mounted, and each step opens at its top', async ({ wizard, page }) => {
  await page.setViewportSize({ width: 1280, height: 500 })
  await wizard.open('high-availability')
  await wizard.whole()
  const body = page.locator('main > div').first()
  await body.evaluate((element) => element.scrollTo(0, 12))
  const next = await page.getByRole('link', { name: 'Next: Scheduling' }).elementHandle()
  await next.press('Enter')
  await expect(wizard.heading).toHaveText('Scheduling')
  await expect(wizard.heading).toBeFocused()
  expect(await next.evaluate((link) => link.isConnected)).toBe(true)
  expect(await body.evaluate(({ scrollTop }) => scrollTop)).toBe(0)
})
