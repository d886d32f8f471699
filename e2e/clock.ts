import { test as base } from '@playwright/test'
import { buildClockScript, testDate } from '../src/testing/clock.setup.ts'

/** Playwright's test on the fixed date. A file chooses another one with `test.use({ today })`. */
export const test = base.extend<object, { today: string }>({
  today: [testDate, { option: true, scope: 'worker' }],
  // Set on the browser, so that the contexts that a test creates have the date too.
  browser: async ({ browser, today }, use) => {
    const newContext = browser.newContext.bind(browser)
    const clockScript = buildClockScript(today)
    browser.newContext = async (options) => {
      const context = await newContext(options)
      await context.addInitScript(clockScript)
      return context
    }
    await use(browser)
  },
})
