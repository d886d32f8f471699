import { deepEqual, equal, ok } from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { machine } from 'node:os'
import { resolve } from 'node:path'
import { skippedStatus } from '../scripts/test/runner/run-steps.ts'
import { onPath } from '../scripts/test/tools/find-browser.ts'
import { buildClockScript, testDate } from '../src/testing/clock.setup.ts'
import { serveFolder } from './serve-folder.ts'
import { BrowserStartError, type OtherBrowser, type Session, withBrowser } from './webdriver.ts'

/**
 * Uses the built site in Firefox and in WebKit, the engine of Safari.
 * `scripts/test/tools/install-other-browsers.sh` installs both; one that is missing is skipped.
 */

const own = resolve('node_modules/.cache/firefox/bin')
const hasOwn = existsSync(own)

const webKit = `/usr/lib/${machine()}-linux-gnu/webkit2gtk-4.1/MiniBrowser`

const browsers: readonly (OtherBrowser & { readonly isInstalled: boolean })[] = [
  {
    name: 'Firefox',
    isInstalled: hasOwn || onPath('geckodriver') !== null,
    driver: [hasOwn ? `${own}/geckodriver` : 'geckodriver'],
    capabilities: {
      'moz:firefoxOptions': {
        args: ['-headless', '--width=1400', '--height=950'],
        ...(hasOwn && { binary: `${own}/firefox` }),
      },
    },
  },
  {
    name: 'WebKit',
    isInstalled:
      existsSync(webKit) && ['WebKitWebDriver', 'xvfb-run'].every((program) => onPath(program) !== null),
    driver: ['xvfb-run', '--auto-servernum', '--server-args=-screen 0 1440x1000x24', 'WebKitWebDriver'],
    capabilities: {
      'webkitgtk:browserOptions': { binary: webKit, args: ['--automation'] },
    },
  },
]

const running = `{kind: HelmRelease, apiVersion: helm.toolkit.fluxcd.io/v2, metadata: {name: team, namespace: tenants}, spec: {chart: {spec: {chart: vcluster, version: 0.36.1}}}}`

const editor = '[data-testid="code-pane"]'
const link = (words: string): string => `//a[starts-with(normalize-space(.), "${words}")]`
const button = (words: string): string => `//main//button[contains(., "${words}")]`

/** The five steps, with the three warnings and their fixes. */
async function playFiveSteps({ click, paints, shows }: Session): Promise<void> {
  async function goNext(step: string): Promise<void> {
    await click(`//main//*[self::a or self::button][contains(., "Next: ${step}")]`)
    await shows('h1', step)
  }
  async function fixWarning(warning: string, fix: string): Promise<void> {
    ok(await paints(`Warning: ${warning}`), `"${warning}" is not painted`)
    ok(await paints(fix), `"${fix}" is not painted`)
    await click(button(fix))
    await shows('body', 'No warnings')
  }
  await click('//input[@value="eks"]')
  await shows(editor, 'gp3')
  await goNext('Distro')
  await goNext('Backing store')
  await goNext('High availability')
  await click('//button[@aria-label="More etcd members"]')
  await fixWarning('Even number of etcd members', 'Use 3')
  await goNext('Scheduling')
  await click('(//main//table//select)[1]/option[.="None"]')
  await fixWarning('No anti-affinity', 'Require different nodes')
  await goNext('Persistence')
  await click('//main//input[@role="combobox"]')
  await click('//*[@role="option"][contains(., "sc1")]')
  await fixWarning('HDD storage for etcd', 'Use gp3')
}

/**
 * From the first question to the install command, then an upgrade, whose text is not ready when its button is
 * clicked.
 */
async function journey(session: Session, url: string): Promise<void> {
  const { open, reload, evaluate, click, type, shows, confirms } = session
  await open(url)
  await evaluate(
    `void (window.errors = [], ['error', 'unhandledrejection'].forEach((type) => addEventListener(type, (event) => errors.push(String(event.message ?? event.reason)))))`,
  )
  await shows(editor, 'highAvailability')
  // Firefox evaluates in a sandbox, which has a `Date` of its own.
  equal(await evaluate('new window.Date().toISOString().slice(0, 10)'), testDate)
  await playFiveSteps(session)
  for (const [view, title] of [
    ['findings', 'Findings'],
    ['runbook', 'Runbook'],
  ] as const) {
    await evaluate(`void (location.hash = '${view}')`)
    await shows('h1', title)
    const [body, footer] = (await evaluate(
      `[...document.querySelector('main').children].map(({ offsetHeight }) => offsetHeight)`,
    )) as [number, number]
    ok(body > footer, `The footer covers ${title}`)
  }
  // WebKit's window is too narrow for the step list.
  await open(`${url}#install`)
  await shows('main', '--values=values.yaml')
  await click('//input[@value="inline"]')
  await confirms(button('Copy install command'), 'Copied')
  await click('//header//button[contains(., "Share")]')
  await shows('dialog', 'Link copied')
  await open(`${url}#open`)
  await type('//main//textarea', running)
  await click('//main//button[@type="submit"]')
  await click('//main//select[@id=//label[.="Target version"]/@for]/option[@value="0.37"]')
  await click(link('Skip to Apply'))
  await confirms(button('Copy for the pull request'), 'Copied')
  deepEqual(await evaluate('window.errors'), [])
  await reload()
  await shows('main', 'flux reconcile helmrelease team')
}

/** WebKit sometimes hangs before it has a window. A journey that has begun is never repeated. */
async function withStartRetries(play: () => Promise<string>, left = 4): Promise<string> {
  try {
    return await play()
  } catch (error) {
    if (!(error instanceof BrowserStartError) || left === 0) throw error
    process.stdout.write(`${error.message}; starting it again\n`)
    return withStartRetries(play, left - 1)
  }
}

// WebDriver cannot run a script before the page does, and the policy forbids another inline script.
const clockScript = buildClockScript(testDate)
const site = await serveFolder(process.env['DIST'] ?? 'dist', '/', {
  change: (file, body) =>
    file.startsWith('assets/page-') && file.endsWith('.js') ? clockScript + body.toString() : body,
})
try {
  for (const [index, browser] of browsers.entries()) {
    const place = { site: site.url, port: 4801 + index }
    const play = () => withBrowser(browser, place, (session) => journey(session, site.url))
    const version = browser.isInstalled && (await withStartRetries(play))
    process.stdout.write(`${browser.name}${version ? ` ${version}: passed` : ': not installed, skipped'}\n`)
  }
} finally {
  await site.stop()
}
if (!browsers.some(({ isInstalled }) => isInstalled)) process.exitCode = skippedStatus
