import { defineConfig, type LaunchOptions } from '@playwright/test'
import { fullBrowser, installedBrowser } from './scripts/find-browser.ts'

/** The site is tested under a sub-path, as GitHub Pages serves it. */
const base = '/vcluster-wizard/'
const port = Number(process.env['PORT'] ?? 4177)

const launch = (executablePath: string | null): { launchOptions: LaunchOptions } => ({
  launchOptions: {
    ...(executablePath ? { executablePath } : {}),
    // Without a sandbox Chromium also starts as root; the other flags stop it from calling home.
    args: [
      '--no-sandbox',
      '--disable-gpu',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
      '--disable-quic',
      '--no-first-run',
      // For pages on a name that browsers do not trust.
      '--host-resolver-rules=MAP wizard.test localhost',
    ],
  },
})

/** Tests that cut or watch the network. Only the full browser requests icons and the manifest. */
const aboutRequests = /@network/

/** Needs the files of `npm run package`, which only the nightly run creates. */
const aboutPackage = process.env['TEST_DEPTH'] === 'full' ? [] : ['package.spec.ts']

export default defineConfig({
  testDir: 'e2e',
  testIgnore: aboutPackage,
  fullyParallel: true,
  // Playwright's own choice is half of the cores.
  workers: '100%',
  // Only against tests that hang: how fast the page is is measured by the benchmarks.
  timeout: 240_000,
  expect: { timeout: 30_000 },
  reporter: [['list'], ['json', { outputFile: '.tmp/playwright.json' }]],
  outputDir: '.tmp/e2e',
  use: {
    baseURL: `http://localhost:${port}${base}`,
    // An element that never appears.
    actionTimeout: 30_000,
    screenshot: 'only-on-failure',
    // Each test is a first visit, which would download the whole site; the tests of offline use allow it.
    serviceWorkers: 'block',
  },
  projects: [
    { name: 'full', grep: aboutRequests, use: launch(fullBrowser() ?? installedBrowser()) },
    { name: 'fastest', grepInvert: aboutRequests, use: launch(installedBrowser()) },
  ],
  webServer: {
    command: `node node_modules/tsx/dist/cli.mjs e2e/serve-site.ts ${port} ${base}`,
    url: `http://localhost:${port}${base}`,
    reuseExistingServer: false,
  },
})
