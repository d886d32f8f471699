import type { Page } from '@playwright/test'
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, type Wizard } from './page.ts'
import { type Served, serveFolder } from './serve-folder.ts'

// A deployment removes the old assets while a visitor's cache is incomplete.

const dist = process.env['DIST'] ?? 'dist'
const readMoved = (file: string): string =>
  readFileSync(join(dist, file), 'utf8').replaceAll('assets/', 'assets/old/')

const buildOwnWorker = (): string => readMoved('sw.js').replace(/version:`\w+`/, 'version:`old`')

/** It serves its cached page, as it does not know that parts are missing. */
const buildUnawareWorker = (): string =>
  buildOwnWorker().replace(/otherFiles:.*?(?=,pageAssets:)/, 'otherFiles:[]')

test.use({ serviceWorkers: 'allow' })

let site: Served
const getFolder = (): string => test.info().outputPath('site')
test.beforeEach(async () => void (site = await serveFolder(getFolder(), '/vcluster-wizard/')))
test.afterEach(() => site.stop())

type StopWorker = () => Promise<unknown>

const getReplicas = (page: Page) => page.getByRole('spinbutton', { name: 'Control-plane replicas' })

/**
 * Edits a value in an old build, which is the same site with other addresses for its assets. Returns a
 * function that stops its worker.
 */
async function visitOldBuildBriefly(page: Page, worker: string): Promise<StopWorker> {
  const folder = getFolder()
  cpSync(dist, folder, { recursive: true, filter: (path) => path !== join(dist, 'assets') })
  cpSync(join(dist, 'assets'), join(folder, 'assets/old'), { recursive: true })
  // The policy has the hashes of the scripts that name the assets.
  const oldPage = readMoved('index.html').replace(/<meta http-equiv="Content-Security-Policy"[^>]*>/, '')
  writeFileSync(join(folder, 'index.html'), oldPage.replace('<html', '<html data-old'))
  writeFileSync(join(folder, 'sw.js'), worker)
  // The visit ends before the old page asks for the rest of the files.
  await page.addInitScript(() => {
    const { postMessage } = ServiceWorker.prototype as { postMessage: (...args: unknown[]) => void }
    ServiceWorker.prototype.postMessage = function (...args: unknown[]) {
      const isOldFill = typeof args[0] === 'object' && document.documentElement.hasAttribute('data-old')
      if (!isOldFill) postMessage.apply(this, args)
    }
  })
  await page.goto(`${site.url}#high-availability`)
  await getReplicas(page).fill('5')
  await page.waitForFunction(() => navigator.serviceWorker.controller)
  const devtools = await page.context().newCDPSession(page)
  const versionId = await new Promise<string>((resolve) => {
    devtools.on('ServiceWorker.workerVersionUpdated', ({ versions: [first] }) => {
      if (first) resolve(first.versionId)
    })
    void devtools.send('ServiceWorker.enable')
  })
  return () => devtools.send('ServiceWorker.stopWorker', { versionId })
}

function deployNewBuild(): void {
  rmSync(getFolder(), { recursive: true })
  cpSync(dist, getFolder(), { recursive: true })
}

async function expectNewBuildWithWork(wizard: Wizard): Promise<void> {
  const { page } = wizard
  await expect(page.locator('html:not([data-old])')).toBeAttached()
  wizard.complaints.length = 0
  await expect(getReplicas(page)).toHaveValue('5')
  await page
    .locator('.view-lines')
    .getByText(/replicas:\s5/)
    .click()
  await page.keyboard.press('End')
  await page.keyboard.press('Backspace')
  await page.keyboard.type('7')
  await expect(getReplicas(page)).toHaveValue('7')
}

/**
 * The new worker deletes the old cache when it takes over. If the old one gets a request at that moment,
 * Chromium postpones the switch until it stops. That activates no worker that has not asked to take over. A
 * navigation would end the wait too, but often hangs while a debugger is attached.
 */
async function waitForNewWorker(page: Page, stopOldWorker: StopWorker): Promise<void> {
  const isWaiting = () =>
    page.evaluate(async () => Boolean((await navigator.serviceWorker.getRegistration())?.waiting))
  await expect
    .poll(async () => {
      if (await isWaiting()) await stopOldWorker()
      return page.evaluate(async () => (await caches.keys()).join())
    })
    .not.toContain(':old')
}

test('a returning visitor gets the new build without an offer to reload, and keeps it offline', async ({
  wizard,
  page,
}) => {
  const stopOldWorker = await visitOldBuildBriefly(page, buildOwnWorker())
  deployNewBuild()
  await page.reload()
  await expectNewBuildWithWork(wizard)
  await waitForNewWorker(page, stopOldWorker)
  await expect(page.getByText(/new version/)).toHaveCount(0)
  await site.stop()
  await page.reload()
  await expect(page.locator('html:not([data-old])')).toBeAttached()
  await expect(page.locator('.view-lines').getByText(/replicas:\s7/)).toBeVisible()
})

test('Reload after a missing part leads past a cached page, and keeps the work', async ({ wizard, page }) => {
  await visitOldBuildBriefly(page, buildUnawareWorker())
  deployNewBuild()
  await wizard.share()
  await page.getByRole('button', { name: 'Reload', exact: true }).first().click()
  await expectNewBuildWithWork(wizard)
})
