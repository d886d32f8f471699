import { wizardStepOutlines } from '../src/wizard/steps/index.ts'
import { expectFit } from './overflow.ts'
import { expect, test } from './page.ts'

// Playwright hides scrollbars. On Windows, they take space from the form.
test.use({
  launchOptions: ({ launchOptions }, use) =>
    use({ ...launchOptions, ignoreDefaultArgs: ['--hide-scrollbars'] }),
})

for (const locale of ['en-GB', 'de-DE'])
  test.describe(locale, () => {
    test.use({ locale })

    test('with visible scrollbars, no step is cut off', async ({ wizard, page }) => {
      await wizard.open('start')
      for (const { id } of wizardStepOutlines) {
        await page.evaluate((hash) => void (location.hash = hash), id)
        await wizard.whole()
        for (const width of [1024, 1280, 1366, 1440]) {
          await page.setViewportSize({ width, height: 500 })
          await expectFit(page, `${id}, ${width}`)
          const cutOff = () =>
            page
              .locator('main table')
              .evaluateAll(
                (tables) =>
                  tables.filter((table) => table.scrollWidth > (table.parentElement?.clientWidth ?? 0) + 1)
                    .length,
              )
          await expect.poll(cutOff, `${id}, ${width}`).toBe(0)
        }
      }
    })
  })
