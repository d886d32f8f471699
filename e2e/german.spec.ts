import { wizardStepOutlines } from '../src/wizard/steps/index.ts'
import { expectFit } from './overflow.ts'
import { expect, test } from './page.ts'

test.use({ locale: 'de-DE' })

const views = [...wizardStepOutlines.map(({ id }) => id), 'findings', 'settings']

test('the editor is in German, and changing the language keeps the user’s work', async ({ wizard, page }) => {
  await wizard.openSmall()
  await expect(page.locator('html')).toHaveAttribute('lang', 'de')
  const editor = page.getByTestId('code-pane')
  await expect(editor).toBeVisible()
  // Below the first line, the editor shows defaults that link to their fields.
  const line = editor.locator('.view-line').first()
  await line.click()
  await page.keyboard.press('Control+End')
  await page.keyboard.type('controlPlane:\n')
  await page.keyboard.press('Control+Space')
  const suggestion = page.locator('.suggest-widget').getByText(/backingStore/)
  await expect(suggestion.first()).toBeVisible()
  await page.keyboard.press('Escape')
  await page.keyboard.type('distr: 1')
  await wizard.problem('Meinten Sie')
  await page.keyboard.press('Escape')
  await line.click({ button: 'right' })
  await expect(page.getByRole('menuitem', { name: 'Kopieren' })).toBeVisible()
  await page.keyboard.press('Escape')
  await page.keyboard.press('Control+F')
  await expect(editor.getByRole('textbox', { name: 'Suchen' })).toBeFocused()

  await page.getByRole('button', { name: 'Mehr', exact: true }).click()
  await page.getByRole('menuitemradio', { name: 'English' }).click()
  await expect(page.locator('html')).toHaveAttribute('lang', 'en')
  expect(await wizard.values()).toContain('distr: 1')
  await page.reload()
  await expect(page.getByRole('link', { name: /High availability/ })).toBeVisible()
})

test('German texts fit on phones and at 400% zoom', async ({ wizard, page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await wizard.open('start')
  for (const view of views) {
    await page.goto(`./#${view}`)
    await wizard.whole()
    for (const [width, height] of [
      [390, 844],
      [320, 256],
    ] as const) {
      await page.setViewportSize({ width, height })
      await expectFit(page, `${view} at ${width}`)
    }
  }
})

test('Install shows its whole sentence about backups, and its summary has "Betrieb"', async ({
  wizard,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await wizard.open('install')
  await expect(page.getByText(/Mit dem Namespace gehen alle Daten verloren/)).toBeInViewport({ ratio: 1 })
  await page.getByRole('button', { name: /^Zusammenfassung/ }).click()
  await expect(page.getByRole('heading', { name: 'Betrieb', exact: true })).toBeVisible()
})
