import type { Browser, Page } from '@playwright/test'
import { percentile } from './core.ts'
import { compareInBrowser, type Figures } from './sites.ts'

/** A text field and the keys to type into it. */
interface Field {
  readonly name: string
  /** The part after the site's address; null for an empty page with a single input. */
  readonly address: string | null
  readonly input: string
  readonly keys: string
  /** The text that the outputs show after a key; null if there are none. */
  readonly expectedText: ((key: string) => string) | null
}

const emptyPage: Field = {
  name: 'an empty page with one input',
  address: null,
  input: 'input',
  keys: 'abcdefgh',
  expectedText: null,
}

export const fields: readonly Field[] = [
  {
    name: 'outputs only',
    address: '#high-availability',
    input: '[data-path="controlPlane.coredns.deployment.replicas"] input',
    keys: '456789',
    expectedText: (key) => `replicas: ${key}`,
  },
  {
    name: 'findings come and go',
    address: '#high-availability',
    input: '[data-path="controlPlane.statefulSet.highAvailability.replicas"] input',
    keys: '456789',
    expectedText: (key) => `replicas: ${key}`,
  },
]

const runs = 3
const keysEach = 36

/** Prints the time from a key to the painted outputs, compared with an empty page in the same run. */
export const benchKeystroke = (sites: readonly string[]): Promise<void> =>
  compareInBrowser(sites, runs, addedTimes)

async function addedTimes(browser: Browser, url: string): Promise<Figures> {
  const bare = await measure(browser, url, emptyPage)
  const figures: Record<string, number> = { [`ms for a key in ${emptyPage.name}`]: percentile(bare, 0.5) }
  for (const field of fields) {
    const times = await measure(browser, url, field)
    const added = (share: number): number => percentile(times, share) - percentile(bare, share)
    figures[`ms more, ${field.name} (goal 10)`] = added(0.5)
    figures[`ms more at p95, ${field.name} (goal 16)`] = added(0.95)
  }
  return figures
}

async function measure(browser: Browser, url: string, field: Field): Promise<readonly number[]> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } })
  if (field.address === null) await page.setContent('<input autofocus>')
  else {
    await page.goto(url + field.address)
    await page.getByTestId('code-pane').waitFor()
    await openFolds(page, field.input)
  }
  const times = await typeAndMeasure(page, field)
  await page.close()
  return times
}

/** Opens the collapsed sections around a hidden field. */
export async function openFolds(page: Page, input: string): Promise<void> {
  for (const fold of await page.locator('main details:not([open]) > summary').all())
    if (!(await page.locator(input).isVisible())) await fold.click()
}

/**
 * Milliseconds from each key's input event to the frame that shows the updated outputs, measured inside the
 * page.
 */
export async function typeAndMeasure(page: Page, { input, keys, expectedText }: Field): Promise<number[]> {
  const field = page.locator(input)
  await field.click()
  const times: number[] = []
  for (let index = 0; index < keysEach; index++) {
    const key = keys[index % keys.length] ?? 'a'
    await field.press('ControlOrMeta+a')
    const painted = await page.evaluateHandle(watchNextKey, expectedText && expectedText(key))
    // Right after the frame of the selection, a key would wait up to 16 ms for the next one, even in an empty
    // page.
    await page.waitForTimeout(60)
    await field.press(key)
    times.push(await painted.evaluate(({ time }) => time))
    await page.waitForTimeout(60)
  }
  return times
}

/**
 * Runs in the page: the time from the next input event to the painted frame in which the outputs show
 * `wanted`, if given.
 */
function watchNextKey(wanted: string | null): { readonly time: Promise<number> } {
  const output = document.querySelector('main + section')
  // A method, because tsx wraps functions in a naming helper that the page lacks.
  const watch = {
    look(start: number, report: (time: number) => void): void {
      const check = { priority: 'user-blocking' } as const
      // Runs directly after the frame of the animation callback, before other waiting tasks.
      requestAnimationFrame(
        () =>
          void scheduler.postTask(() => {
            const time = performance.now() - start
            const text = output?.textContent.replaceAll('\u00A0', ' ')
            if (wanted === null || text?.includes(wanted)) report(time)
            else watch.look(start, report)
          }, check),
      )
    },
  }
  const time = new Promise<number>((report) => {
    const options = { capture: true, once: true }
    document.addEventListener('input', () => watch.look(performance.now(), report), options)
  })
  return { time }
}
