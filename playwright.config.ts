import { defineConfig, type LaunchOptions } from '@playwright/test'
import { fullBrowser, installedBrowser } from './scripts/test/tools/find-browser.ts'

/** The site is tested under a sub-path, as GitHub Pages serves it. */
const base = '/vcluster-wizard/'
const port = Number(process.env['PORT'] ?? 4177)

const launch = (executablePath: string | null): { launchOptions: LaunchOptions } => ({
  launchOptions: {
    ...(executablePath ? { executablePath } : {}),
    // Chromium needs `--no-sandbox` to run as root. The `--disable` flags turn off the GPU and background
    // requests.
    args: [
      '--no-sandbox',
      '--disable-gpu',
      '--disable-background-networking',
      '--disable-component-update',
      '--disable-sync',
      '--disable-quic',
      '--no-first-run',
      // For tests in an insecure context: browsers treat localhost as secure, but not wizard.test.
      '--host-resolver-rules=MAP wizard.test localhost',
    ],
  },
})

/**
 * Tests that block or record requests. They need the full browser, because the headless shell fetches no
 * icons or manifest.
 */
const networkTests = /@network/

/** `package.spec.ts` needs the output of `npm run package`, whose folder `PACKAGE` names. */
const ignoredFiles = process.env['PACKAGE'] ? [] : ['package.spec.ts']

export default defineConfig({
  testDir: 'e2e',
  testIgnore: ignoredFiles,
  fullyParallel: true,
  // The default is half of the cores.
  workers: '100%',
  // Long timeouts that only catch hanging tests. The benchmarks measure speed.
  timeout: 240_000,
  expect: { timeout: 30_000 },
  reporter: [['list'], ['json', { outputFile: '.tmp/playwright.json' }]],
  outputDir: '.tmp/e2e',
  use: {
    baseURL: `http://localhost:${port}${base}`,
    // Fails a test early if an element never appears.
    actionTimeout: 30_000,
    screenshot: 'only-on-failure',
    // The service worker would download the whole site in every test. The offline tests turn it on.
    serviceWorkers: 'block',
  },
  projects: [
    { name: 'full', grep: networkTests, use: launch(fullBrowser() ?? installedBrowser()) },
    { name: 'fastest', grepInvert: networkTests, use: launch(installedBrowser()) },
  ],
  webServer: {
    command: `node node_modules/tsx/dist/cli.mjs e2e/serve-site.ts ${port} ${base}`,
    url: `http://localhost:${port}${base}`,
    reuseExistingServer: false,
  },
})
