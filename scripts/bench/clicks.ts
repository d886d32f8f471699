import type { Browser } from '@playwright/test'
import { percentile } from './core.ts'
import { compareInBrowser, type Figures } from './sites.ts'

const steps = ['start', 'backing-store', 'high-availability', 'scheduling', 'persistence']
const clicksPerStep = 5
const clickCount = 200

/**
 * Runs in the page: gives another answer, and returns the milliseconds until it is painted. Answers without a
 * host cluster would hide steps. Returns null if the step shows no other answer.
 */
const click = (turn: number): string => `(async () => {
  const answers = [...document.querySelectorAll('main :is([type=radio]:not(:checked, [name=start-way]), [role=switch]):enabled')]
    .filter(({ value }) => !/standalone|docker|none/.test(value))
  if (answers.length === 0) return null
  const start = performance.now()
  answers[${turn} * 7919 % answers.length].click()
  await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)))
  return performance.now() - start
})()`

async function walk(browser: Browser, url: string): Promise<Figures> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' })
  await page.goto(url)
  await page.getByTestId('code-pane').waitFor()
  const times: number[] = []
  for (let visit = 0; times.length < clickCount; visit++) {
    await page.locator(`nav li > a[href="#${steps[visit % steps.length]}"]`).click()
    for (let index = 0; index < clicksPerStep && times.length < clickCount; index++) {
      await page.waitForTimeout(100)
      const time = await page.evaluate<number | null>(click(times.length))
      if (time !== null) times.push(time)
    }
  }
  await page.close()
  const figures: Record<string, number> = {}
  for (let from = 0; from < times.length; from += 50) {
    const [part, name] = [times.slice(from, from + 50), `clicks ${from + 1} to ${from + 50}`]
    figures[`ms, median of ${name}`] = percentile(part, 0.5)
    figures[`ms, slowest of ${name}`] = Math.max(...part)
  }
  return figures
}

/** Prints the time of a click as the history grows. */
export const benchClicks = (sites: readonly string[]): Promise<void> => compareInBrowser(sites, 1, walk)
