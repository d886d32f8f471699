import type { Page } from '@playwright/test'
import { expectFit } from './overflow.ts'
import { expect, test, type Wizard } from './page.ts'

const etcdClaim = 'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim'
const upright = { width: 820, height: 1180 }
const turned = { width: 1180, height: 820 }

const button = ({ output }: Wizard, name: string) => output.getByRole('button', { name, exact: true })

/** The editor would start to load when the page is idle, or after 2 seconds without idle time. */
const waitUntilIdle = (page: Page) =>
  page.evaluate(
    () => new Promise((resolve) => setTimeout(() => requestIdleCallback(resolve, { timeout: 2000 }), 500)),
  )

test('a window that widens keeps its text area, and then gets the editor', async ({ wizard, page }) => {
  await page.setViewportSize(upright)
  await wizard.open('output')
  await button(wizard, 'Edit').click()
  const textArea = await wizard.output.getByRole('textbox').elementHandle()
  await page.keyboard.type('# one')
  await page.setViewportSize(turned)
  await waitUntilIdle(page)
  await page.keyboard.type(' two\n')
  expect(await textArea.evaluate((element) => element === document.activeElement)).toBe(true)
  await button(wizard, 'Done').click()
  await expect(page.getByTestId('code-pane')).toContainText('# one two')
  await page.setViewportSize(upright)
  await waitUntilIdle(page)
  await expect(page.getByTestId('code-pane')).toBeVisible()
})

test('a mouse gets neither larger fields nor "More about" without the focus', async ({ wizard, page }) => {
  await wizard.open('persistence')
  await expect(wizard.input(`${etcdClaim}.size`)).not.toHaveCSS('font-size', '16px')
  await expect(page.getByRole('button', { name: /^More about/ })).toHaveCount(0)
})

test.describe('on a tablet', () => {
  test.use({ viewport: turned, hasTouch: true, isMobile: true })

  test('turning it brings the editor, and turning it back Edit', async ({ wizard, page }) => {
    await page.setViewportSize(upright)
    await wizard.open('output')
    await expect(button(wizard, 'Edit')).toBeVisible()
    await page.setViewportSize(turned)
    await expect(wizard.output.locator('.monaco-editor').first()).toBeVisible()
    await page.setViewportSize(upright)
    await expect(button(wizard, 'Edit')).toBeVisible()
  })

  test('turning it after an edit keeps Edit, also after another tab', async ({ wizard, page }) => {
    await page.setViewportSize(upright)
    await wizard.open('output')
    await button(wizard, 'Edit').tap()
    await button(wizard, 'Done').tap()
    await page.setViewportSize(turned)
    await wizard.tab(/^Manifests/)
    await wizard.tab('values.yaml')
    await waitUntilIdle(page)
    await expect(button(wizard, 'Screen reader mode')).toHaveCount(0)
    await button(wizard, 'Edit').tap()
    await expect(wizard.output.getByRole('textbox')).toHaveValue(/controlPlane/)
  })

  test('fields have 16px, are not corrected, and fit a long class', async ({ wizard, page }) => {
    for (const view of ['start', 'high-availability', 'persistence', 'open', 'broken']) {
      await wizard.open(view)
      const fields = page.locator(':is(input[type=text], input:not([type]), textarea):not(.monaco-editor *)')
      await expect(page.getByRole('main').locator(fields).first()).toBeVisible()
      for (const field of await fields.all()) {
        await expect(field).toHaveCSS('font-size', '16px')
        await expect(field).toHaveAttribute('autocorrect', 'off')
      }
      await expectFit(page, view)
    }
    await wizard.open('persistence')
    await wizard.fill(`${etcdClaim}.storageClass`, 'managed-csi-premium')
    const hiddenPx = await wizard
      .input(`${etcdClaim}.storageClass`)
      .evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)
    expect(hiddenPx).toBe(0)
  })

  test('a fix gives the focus to its row after a tap, and to its field after a key', async ({
    wizard,
    page,
  }) => {
    const path = `${etcdClaim}.storageClass`
    const fix = page.getByRole('button', { name: 'Use gp3' })
    await wizard.open('persistence')
    await wizard.fill(path, 'sc1')
    await fix.tap()
    await expect(wizard.field(path)).toBeFocused()
    await wizard.fill(path, 'sc1')
    await fix.press('Enter')
    await expect(wizard.input(path)).toBeFocused()
  })

  test('"More about" shows without the focus, and Reset does not', async ({ wizard, page }) => {
    await wizard.open('persistence')
    await wizard.fill(`${etcdClaim}.size`, '80Gi')
    const more = wizard.field(`${etcdClaim}.size`).getByRole('button', { name: /^More about/ })
    await more.tap()
    await expect(more).toHaveAttribute('aria-expanded', 'true')
    await expect(wizard.input(`${etcdClaim}.size`)).not.toBeFocused()
    await expect(page.getByRole('button', { name: /^Reset/ })).toHaveCount(0)
  })
})
