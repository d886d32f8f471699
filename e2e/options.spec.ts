import type { Locator, Page } from '@playwright/test'
import { expect, test, type Wizard } from './page.ts'
import { steps } from './steps.ts'
import { painted } from './wander/laws.ts'

const sizes = [
  { width: 1440, height: 900 },
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
]

/** Where the title and every option up to the end of this option's list are on the screen. */
const measurePositions = (option: Locator): Promise<readonly string[]> =>
  option.evaluate((radio: HTMLInputElement) => {
    const radios = [...document.querySelectorAll<HTMLInputElement>('main input[type=radio]')]
    const list = radio.closest('[role=radiogroup], fieldset, table')
    const lastOfList = radios.findLastIndex((other) => list?.contains(other))
    const labels = radios.slice(0, lastOfList + 1).map((other) => other.closest('label') ?? other)
    return [...document.querySelectorAll('main h1'), ...labels].map((element, index) => {
      const { x, y, width, height } = element.getBoundingClientRect()
      return `${index}: ${[x, y, width, height].map(Math.round).join(' ')}`
    })
  })

async function expectOptionStill(wizard: Wizard, option: Locator): Promise<void> {
  await option.evaluate((radio) => radio.scrollIntoView({ block: 'nearest' }))
  await painted(wizard.page)
  const name = await option.evaluate((radio) => radio.closest('label')?.textContent)
  const before = await measurePositions(option)
  await option.evaluate((radio: HTMLInputElement) => {
    radio.focus({ preventScroll: true })
    radio.click()
  })
  await wizard.whole()
  // Notes load on demand, and cards are updated with a delay.
  await wizard.page.waitForTimeout(200)
  await painted(wizard.page)
  expect.soft(await measurePositions(option), `after a click on "${name}"`).toEqual(before)
}

const findOptions = (page: Page): Locator => page.getByRole('main').getByRole('radio')

for (const { width, height } of sizes)
  test(`no option moves the title or another option at ${width} px`, async ({ wizard, page }) => {
    await page.setViewportSize({ width, height })
    for (const step of steps) {
      await page.goto('about:blank')
      await wizard.open(step === 'Pods and images' ? 'pods-and-image' : step.toLowerCase().replace(' ', '-'))
      await wizard.whole()
      if (step === 'Start') await page.getByRole('button', { name: /^More starting points/ }).click()
      const options = findOptions(page)
      // The count is read each time, because an answer can add a list below its own.
      for (let index = 0; index < (await options.count()); index++)
        if (await options.nth(index).isEnabled()) await expectOptionStill(wizard, options.nth(index))
      await page.evaluate(() => [localStorage, sessionStorage].forEach((storage) => storage.clear()))
    }
  })
