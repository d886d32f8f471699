import { type Browser, expect, type Page, type Route } from '@playwright/test'
import { test } from './clock.ts'

const nothing = (): void => {}

/** Opens a page whose scripts are blocked until `release` is called. */
async function held(
  browser: Browser,
  baseURL: string | undefined,
  options: Parameters<Browser['newContext']>[0] = {},
): Promise<{ page: Page; release: () => void }> {
  const context = await browser.newContext({
    ...(baseURL && { baseURL }),
    serviceWorkers: 'block',
    ...options,
  })
  const page = await context.newPage()
  let release = nothing
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.route(/\.js$/, async (route) => {
    await released
    await route.continue()
  })
  return { page, release }
}

/** Waits for the first paint. */
const painted = (page: Page): Promise<unknown> =>
  page.waitForFunction(() => performance.getEntriesByName('first-contentful-paint').length > 0)

const heading = (page: Page): ReturnType<Page['getByText']> => page.locator('h1')

test('first-time visitors can read the first step before any script runs', async ({ browser, baseURL }) => {
  const context = await browser.newContext({ ...(baseURL && { baseURL }), javaScriptEnabled: false })
  const page = await context.newPage()
  await page.goto('./')
  await expect(heading(page)).toHaveText('Set up a virtual cluster')
  await expect(page.locator('noscript')).toBeVisible()
  await expect(page.getByText('# Name my-vcluster, namespace')).toBeVisible()
  await context.close()
})

for (const viewport of [
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
])
  test(`the page replaces the prerendered one without a layout shift, ${viewport.width} pixels wide`, async ({
    browser,
    baseURL,
  }) => {
    const { page, release } = await held(browser, baseURL, { viewport })
    await page.goto('./', { waitUntil: 'commit' })
    await painted(page)
    // Block the engine (rules and renderer) and the fonts. Until the engine loads, the page keeps the
    // prerendered diagram.
    await page.route(/\/engine-[^/]*\.js$/, () => {})
    await page.route(/\.woff2$/, () => {})
    const seen = (): Promise<readonly unknown[][]> =>
      page.evaluate(() =>
        [...document.querySelectorAll('header *, nav *, main section:first-of-type *')].map((element) => {
          const { x, y, width, height } = element.getBoundingClientRect()
          const box = [x, y, width, height].map(Math.round)
          return [element.tagName, element.children.length === 0 ? element.textContent : '', ...box]
        }),
      )
    const picture = await seen()
    const shift = page.evaluate(
      () =>
        new Promise<number>((resolve) => {
          let sum = 0
          new PerformanceObserver((list) => {
            for (const entry of list.getEntries()) sum += (entry as unknown as { value: number }).value
          }).observe({ type: 'layout-shift', buffered: true })
          const wait = (): void =>
            document.querySelector('#root[data-prerendered]')
              ? void setTimeout(wait, 50)
              : void setTimeout(() => resolve(sum), 500)
          wait()
        }),
    )
    release()
    expect(await shift).toBeLessThan(0.01)
    await expect(page.locator('#root[data-prerendered]')).toHaveCount(0)
    // An element that was prerendered empty may have text now, but must keep its position and size.
    const filled = (await seen()).flatMap(([tag, text, ...box]) => [
      [tag, text, ...box],
      [tag, '', ...box],
    ])
    const living = new Set(filled.map((item) => JSON.stringify(item)))
    const gone = picture.filter((item) => !living.has(JSON.stringify(item)))
    expect(gone).toEqual([])
    await page.context().close()
  })

for (const width of [1440, 390])
  test(`the fonts follow the scripts, and nothing jumps when they arrive, ${width} pixels wide`, async ({
    browser,
    baseURL,
  }) => {
    const { page, release } = await held(browser, baseURL, { viewport: { width, height: 900 } })
    const fonts = (): Promise<readonly string[]> =>
      page.evaluate(() =>
        [...document.fonts]
          .filter(({ family, status }) => /Inter|JetBrains/.test(family) && status !== 'unloaded')
          .map(({ status }) => status),
      )
    const tops = (): Promise<readonly number[]> =>
      page.locator('main legend').evaluateAll((all) => all.map((item) => item.getBoundingClientRect().y))
    await page.goto('./', { waitUntil: 'commit' })
    await painted(page)
    expect(await fonts()).toEqual([])
    const before = await tops()
    release()
    await expect.poll(fonts).toEqual(['loaded', 'loaded'])
    expect(await tops()).toEqual(before)
    await page.context().close()
  })

test('the editor measures its font again when that arrives late', async ({ page }) => {
  const fonts: Route[] = []
  await page.route(/\.woff2$/, (route) => void fonts.push(route))
  await page.goto('./', { waitUntil: 'commit' })
  // Until the web font arrives, the editor uses this fallback, whose characters have clearly different
  // widths.
  await page.addStyleTag({ content: ':root:root { --mono-installed: serif }' })
  const line = page.locator('.monaco-editor .view-line > span').first()
  await line.waitFor()
  await Promise.all(fonts.map((route) => route.continue()))
  await page.evaluate(() => document.fonts.ready.then(() => {}))
  const digits = page.locator('.monaco-editor .line-numbers').first()
  // The line number column is 4 digits wide, and a digit of the web font takes 7.5 pixels.
  await expect.poll(async () => (await digits.boundingBox())?.width).toBe(30)
})

test('the page keeps the choices and the scroll position of the prerendered one', async ({
  browser,
  baseURL,
}) => {
  const { page, release } = await held(browser, baseURL, { viewport: { width: 1440, height: 640 } })
  await page.goto('./', { waitUntil: 'commit' })
  await painted(page)
  const form = page.locator('main > :first-child')
  await form.evaluate((part) => part.scrollTo(0, 40))
  await page.getByRole('radio', { name: /^EKS/ }).check()
  await page.getByRole('radio', { name: /^Throw-away/ }).check()
  release()
  await expect(page.locator('#root[data-prerendered]')).toHaveCount(0)
  expect(await form.evaluate((part) => part.scrollTop)).toBe(40)
  await expect(page.getByRole('link', { name: /^Start/ })).toContainText('Throw-away, EKS')
  await expect(page.getByRole('radio', { name: /^Throw-away/ })).toBeChecked()
  await page.context().close()
})

test('the page keeps the purpose that was chosen on the prerendered one', async ({ browser, baseURL }) => {
  const { page, release } = await held(browser, baseURL)
  await page.goto('./', { waitUntil: 'commit' })
  const purpose = page.getByRole('combobox', { name: 'Purpose' })
  await purpose.selectOption('Staging')
  release()
  await expect(page).toHaveURL(/#\d\./)
  await expect(purpose).toHaveValue('staging')
  await page.context().close()
})

const moments = {
  'while React hydrates the page': `Object.keys(root).some((key) => key.startsWith('__reactContainer'))`,
  'right after that': `!root.hasAttribute('data-prerendered')`,
}

for (const [moment, hasCome] of Object.entries(moments))
  test(`the page keeps answers that are given ${moment}`, async ({ page }) => {
    // Poll with a MessageChannel: its messages are delivered between two time slices of React's rendering.
    await page.addInitScript(`{
      const { port1, port2 } = new MessageChannel()
      port1.onmessage = () => {
        const root = document.getElementById('root')
        if (!root || !(${hasCome})) return port2.postMessage(0)
        root.querySelector('[value=try-out]').click()
        const purpose = document.getElementById('release-purpose')
        purpose.value = 'staging'
        purpose.dispatchEvent(new Event('change', { bubbles: true }))
      }
      port2.postMessage(0)
    }`)
    await page.goto('./')
    await expect(page.getByRole('link', { name: /^Start/ })).toContainText('Small')
    await expect(page.getByRole('combobox', { name: 'Purpose' })).toHaveValue('staging')
  })

for (const [who, prepare] of [
  ['opens a step', { fragment: '#distro' }],
  ['reads German', { locale: 'de-DE' }],
  ['has stored preferences', { stored: true }],
] as const)
  test(`a user who ${who} does not see the prerendered page`, async ({ browser, baseURL }) => {
    const options = 'locale' in prepare ? { locale: prepare.locale } : {}
    const { page, release } = await held(browser, baseURL, options)
    if ('stored' in prepare)
      await page.addInitScript(() => localStorage.setItem('vcluster-wizard.theme', 'dark'))
    await page.goto('fragment' in prepare ? `./${prepare.fragment}` : './', { waitUntil: 'commit' })
    await page.locator('#late').waitFor({ state: 'attached' })
    await expect(heading(page)).toHaveCount(0)
    release()
    await expect(heading(page)).toBeVisible()
    await page.context().close()
  })

/**
 * The page's text before the values file, which starts with `#`: status, summaries, number of manifests and
 * diagram.
 */
const verdictOf = async (page: Page): Promise<string> =>
  (await page.locator('#root').innerText()).replace(/\n#[^]*/, '')
const status = (page: Page) => page.getByText('No warnings').filter({ visible: true })
const firstNode = (page: Page) => page.getByRole('button', { name: /^Node 1/ })

for (const width of [1440, 390])
  test(`the verdict is there before any script, and is that of the rules, ${width} pixels wide`, async ({
    browser,
    baseURL,
  }) => {
    const { page, release } = await held(browser, baseURL, { viewport: { width, height: 900 } })
    const errors: Error[] = []
    page.on('pageerror', (error) => errors.push(error))
    await page.goto('./', { waitUntil: 'commit' })
    await expect(status(page)).toBeVisible()
    await expect(firstNode(page)).toBeDisabled()
    const early = await verdictOf(page)
    const gaps = await page.evaluateHandle(() => {
      const seen: string[] = []
      new MutationObserver(() => {
        if (document.querySelector('[data-state=loading], [role=tabpanel] > [aria-busy=true]'))
          seen.push('loading')
      }).observe(document.body, { subtree: true, childList: true, attributes: true })
      return seen
    })
    release()
    await expect(firstNode(page)).toBeEnabled()
    // Not `toBe`: the page may have appended an announcement for screen readers.
    expect(await verdictOf(page)).toContain(early)
    expect([...errors, ...(await gaps.jsonValue())]).toEqual([])
    await page.context().close()
  })

const teamFile = 'cluster: { nodes: 1 }'

const doubts: Record<string, (page: Page) => Promise<unknown>> = {
  'has a team file': async (page) => {
    await page.route('**/standard.yaml', (route) => route.fulfill({ body: teamFile }))
    await Promise.all([
      page.waitForEvent('requestfinished', (request) => request.url().endsWith('.yaml')),
      page.goto('./', { waitUntil: 'commit' }),
    ])
  },
  'comes when the chart has no support': async (page) => {
    await page.clock.setFixedTime('2040-01-01')
    await page.goto('./', { waitUntil: 'commit' })
  },
  'answers before the scripts have loaded': async (page) => {
    await page.goto('./', { waitUntil: 'commit' })
    await expect(status(page)).toBeVisible()
    await page.getByRole('radio', { name: /^Throw-away/ }).check()
  },
}

for (const [who, visit] of Object.entries(doubts))
  test(`a user who ${who} does not see the prerendered verdict`, async ({ browser, baseURL }) => {
    const { page, release } = await held(browser, baseURL)
    await page.route(/\/engine-[^/]*\.js$/, () => {})
    await visit(page)
    await page.locator('#late').waitFor({ state: 'attached' })
    expect(await status(page).or(firstNode(page)).count()).toBe(0)
    await expect(page.getByRole('tab', { name: /^Manifests/ })).toHaveText('Manifests', {
      useInnerText: true,
    })
    release()
    await expect(page.locator('main [data-state]')).toHaveText('Checking…')
    await page.context().close()
  })

test('an answer ends the prerendered verdict while the rules are still loading', async ({ page }) => {
  await page.route(/\/(engine|choices)-[^/]*\.js$/, () => {})
  await page.goto('./', { waitUntil: 'commit' })
  await expect(page.locator('#root:not([data-prerendered]) main [data-state]')).toHaveText('No warnings')
  await page.getByRole('radio', { name: /^Throw-away/ }).check()
  await expect(page.locator('main [data-state]')).toHaveText('Checking…')
  await expect(firstNode(page)).toHaveCount(0)
})

test('the rules run even if the server never sends the file of the team', async ({ page }) => {
  await page.route('**/standard.yaml', () => {})
  await page.goto('./', { waitUntil: 'commit' })
  await expect(firstNode(page)).toBeEnabled()
})
