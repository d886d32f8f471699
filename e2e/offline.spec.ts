import type { Page } from '@playwright/test'
import { readdirSync } from 'node:fs'
import { relative } from 'node:path'
import { expect, test, Wizard } from './page.ts'
import { serveFolder, type Served, type ServeOptions } from './serve-folder.ts'

const dist = process.env['DIST'] ?? 'dist'
const path = '/vcluster-wizard/'
const dataSource = 'controlPlane.backingStore.database.external.dataSource'

/**
 * All files of the site, except the worker, the build manifest, and what changes without a new build: charts
 * and the rules of a team.
 */
const fileCount = readdirSync(dist, { recursive: true, withFileTypes: true }).filter(
  (file) =>
    file.isFile() &&
    !['sw.js', 'standard.yaml'].includes(file.name) &&
    !/^(\.vite|charts)\b/.test(relative(dist, file.parentPath)),
).length

/**
 * The number of files in each cache. The rules of a team are there only if the worker started before the page
 * requested them.
 */
const kept = (page: Page): Promise<readonly number[]> =>
  page.evaluate(async () => {
    const all = (await caches.keys()).map(async (name) => (await caches.open(name)).keys())
    return (await Promise.all(all)).map(
      (requests) => requests.filter(({ url }) => !url.endsWith('/standard.yaml')).length,
    )
  })

const isWhole = (page: Page) => expect.poll(() => kept(page)).toEqual([fileCount])

test.use({ serviceWorkers: 'allow' })

let site: Served
let build: string
/** As behind a CDN that has the new worker, but still the previous page. */
let isPageStale: boolean
/** The deployed build. Each new one has a different worker and page. */
const changed: NonNullable<ServeOptions['change']> = (file, body) => {
  if (build === '1') return body
  if (file === 'sw.js') return body.toString().replace(/version:`\w+`/, `version:\`build-${build}\``)
  if (file !== 'index.html') return body
  if (isPageStale) return body.toString().replace('assets/index-', 'assets/index-old-')
  return body.toString().replace('<html', `<html data-build="${build}"`)
}

test.beforeEach(async () => {
  build = '1'
  isPageStale = false
  site = await serveFolder(dist, path, { change: changed })
})
test.afterEach(() => site.stop())

test(
  'after one visit, the whole site works offline for every chart version',
  { tag: '@network' },
  async ({ wizard, page }) => {
    test.slow()
    await page.goto(site.url)
    await isWhole(page)
    await site.stop()

    await page.goto(`${site.url}?from=elsewhere#start`)
    await expect(wizard.heading).toHaveText('Set up a virtual cluster')
    await wizard.step('Distro')
    const chart = page.getByRole('combobox', { name: 'vCluster version' })
    await expect(chart.locator('option').nth(10)).toBeAttached()
    const minors = await chart
      .locator('option')
      .evaluateAll((all) => all.map((item) => item.getAttribute('value')))
    for (const minor of minors) {
      await chart.selectOption(minor)
      await expect(chart.locator('option:checked')).toContainText(`${minor}.`)
    }
    await expect(page.getByTestId('code-pane')).toBeVisible()
    for (const title of ['Backing store', 'Persistence', 'Install']) await wizard.step(title)
    await wizard.share()
    await expect(page.getByRole('dialog')).toBeVisible()
    await page.goto(`${site.url}no/such/page`)
    await expect(wizard.heading).toHaveText('Set up a virtual cluster')
    // Newer charts are requested but optional.
    const others = wizard.complaints.filter((complaint) => !complaint.endsWith('/charts/index.json'))
    expect(others).toEqual([])
    wizard.complaints.length = 0
  },
)

/** The new worker caches the whole site before it is offered. */
const isOffered = (page: Page) => expect(page.getByText('A new version is ready')).toBeVisible()
const shownBuild = (page: Page) => page.locator('html').getAttribute('data-build')

test('a new version waits for the user, keeps the work, and does not affect other tabs', async ({
  wizard,
  page,
  context,
}) => {
  test.slow()
  let lastRequest = 0
  context.on('request', () => void (lastRequest = Date.now()))
  await page.goto(site.url)
  await isWhole(page)
  build = '2'
  await page.goto(`${site.url}?again#backing-store`)
  await isOffered(page)
  expect(await shownBuild(page)).toBeNull()
  await page.getByRole('button', { name: 'Dismiss' }).click()
  const other = new Wizard(await context.newPage())
  await other.page.goto(site.url)
  await expect(other.heading).toBeVisible()

  await page.getByRole('radio', { name: /^External database/ }).check()
  await wizard.fill(dataSource, 'postgres://vc:hunter2@db.example:5432/vc')
  await wizard.input(dataSource).blur()
  build = '3'
  await page.evaluate(async () => {
    await (await navigator.serviceWorker.getRegistration())?.update()
  })
  await isOffered(page)
  // Chromium postpones the new worker if the old one gets a request at that moment, so the other tab must
  // have loaded everything.
  await isOffered(other.page)
  await expect(other.page.locator('.monaco-editor').first()).toBeVisible()
  await expect.poll(() => Date.now() - lastRequest).toBeGreaterThan(3000)
  await page.getByRole('button', { name: 'Reload', exact: true }).click()
  await expect.poll(() => shownBuild(page)).toBe('3')
  await wizard.reveal(dataSource)
  await expect(wizard.input(dataSource)).toHaveValue(/hunter2/)

  await expect(other.page.getByText('Another tab uses a new version')).toBeVisible()
  expect(await shownBuild(other.page)).toBeNull()
  await other.step('Persistence')
  other.expectClean()
})

test('an update with a stale page leaves the stored site working, and succeeds later', async ({
  wizard,
  page,
  context,
}) => {
  test.slow()
  await page.goto(site.url)
  await isWhole(page)
  build = '2'
  isPageStale = true
  const stateAfterInstalling = await page.evaluate(async () => {
    const { installing } = await (await navigator.serviceWorker.ready).update()
    await new Promise((resolve) => installing?.addEventListener('statechange', resolve))
    return installing?.state
  })
  expect(stateAfterInstalling).toBe('redundant')

  await context.setOffline(true)
  await page.goto(`${site.url}?offline#start`)
  await wizard.step('Persistence')
  await context.setOffline(false)
  isPageStale = false
  await page.goto(`${site.url}?later#start`)
  await isOffered(page)
  await page.getByRole('button', { name: 'Reload', exact: true }).click()
  await expect.poll(() => shownBuild(page)).toBe('2')
})

test('Reload does not wait for a stuck update, which is then offered again', async ({ wizard, page }) => {
  test.slow()
  // The request to take over is lost, so the worker waits as it does when Chromium postpones it.
  await page.addInitScript(() => {
    const { postMessage } = ServiceWorker.prototype as { postMessage: (...args: unknown[]) => void }
    ServiceWorker.prototype.postMessage = function (...args: unknown[]) {
      if (args[0] !== 'take-over') postMessage.apply(this, args)
    }
  })
  await page.goto(site.url)
  await isWhole(page)
  build = '2'
  await page.goto(`${site.url}?again#start`)
  await isOffered(page)
  const reloaded = page.waitForEvent('load')
  await page.getByRole('button', { name: 'Reload', exact: true }).click()
  await reloaded
  await expect(wizard.heading).toHaveText('Set up a virtual cluster')
  await isOffered(page)
  expect(await shownBuild(page)).toBeNull()
})

test('the page works without a service worker', async ({ page, wizard }) => {
  await page.addInitScript(() => {
    navigator.serviceWorker.register = () => {
      document.documentElement.dataset['asked'] = 'true'
      return Promise.reject(new DOMException('no', 'SecurityError'))
    }
  })
  await page.goto(site.url)
  await expect(wizard.heading).toBeVisible()
  await expect(page.locator('html[data-asked]')).toBeAttached()
  expect(await kept(page)).toEqual([])
})
