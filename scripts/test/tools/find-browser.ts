import { chromium } from '@playwright/test'
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'

/** Chrome comes first, because `chromium` is a development build on GitHub's runners. */
const names = ['google-chrome-stable', 'google-chrome', 'chromium', 'chromium-browser']
const places = [
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
]

/** The path of a program; null if it is not installed. */
export function onPath(name: string): string | null {
  const result = spawnSync(process.platform === 'win32' ? 'where' : 'which', [name], { encoding: 'utf8' })
  return result.status === 0 ? (result.stdout.split('\n')[0]?.trim() ?? null) : null
}

/**
 * The full Chromium or Chrome, from `CHROME_PATH`, the search path, the usual locations or Playwright. Null
 * if there is none.
 */
export function fullBrowser(): string | null {
  const own = process.env['CHROME_PATH']
  if (own) return own
  for (const name of names) {
    const found = onPath(name)
    if (found) return found
  }
  return [...places, chromium.executablePath()].find((path) => path && existsSync(path)) ?? null
}

/**
 * `CHROME_PATH`; else the headless shell, which runs the tests in half of the time; else the full browser.
 */
export const installedBrowser = (): string | null =>
  process.env['CHROME_PATH'] || (onPath('chromium-headless-shell') ?? fullBrowser())

function run(command: string, ...args: readonly string[]): void {
  spawnSync(command, args, { stdio: 'inherit', env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' } })
}

/** Playwright's browser may lack system libraries, and Ubuntu's `chromium` may only ask for a snap. */
const canStart = (path: string): boolean =>
  process.platform !== 'linux' || spawnSync(path, ['--version']).status === 0

function installBrowser(): void {
  if (process.getuid?.() === 0 && onPath('apt-get')) {
    console.log('No Chromium or Chrome found: installing one with apt-get')
    run('apt-get', 'update', '-qq')
    run('apt-get', 'install', '-y', '-qq', '--no-install-recommends', 'chromium-headless-shell')
    if (installedBrowser()) return
  }
  console.log("No Chromium or Chrome found: installing Playwright's Chromium")
  run(process.execPath, 'node_modules/@playwright/test/cli.js', 'install', '--no-shell', 'chromium')
}

/** A browser for the tests, which is installed if necessary, but never with `sudo`. Prints what it does. */
export function ensureBrowser(): string {
  if (!installedBrowser()) installBrowser()
  const browser = installedBrowser()
  if (browser && canStart(browser)) return browser
  const cause = browser
    ? `${browser} does not start. If it lacks system libraries, run "npx playwright install-deps chromium".`
    : "Playwright's Chromium could not be installed."
  throw new Error(
    `${cause}\nInstall Google Chrome or your system's package "chromium", or set CHROME_PATH to one of them.`,
  )
}
