import { readFileSync } from 'node:fs'
import { expect, type Locator, type Page } from '@playwright/test'
import { test as base } from './clock.ts'

/**
 * The full browser requests the icon again whenever the address changes, also while a test has cut the
 * network.
 */
const isIconWithoutNetwork = /net::ERR_INTERNET_DISCONNECTED \S+\/favicon\.svg$/

/** Monaco chooses its line ends and keys by the user agent. */
const windowsVisitor = {
  userAgent:
    'Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/150.0.0.0 Safari/537.36',
}

const isMac = process.platform === 'darwin'

/** On a Mac, the browser's own keys would not fit those of Monaco for Windows. */
export const editorVisitor = isMac ? {} : windowsVisitor

export const cursorKeys = isMac
  ? { toStart: 'Meta+ArrowUp', toEnd: 'Meta+ArrowDown' }
  : { toStart: 'Control+Home', toEnd: 'Control+End' }

/** Operates the wizard in a browser through its visible texts. */
export class Wizard {
  /** Requests to other hosts. */
  readonly foreign: string[] = []
  /** Violations of the content security policy, and page errors. */
  readonly complaints: string[] = []

  constructor(readonly page: Page) {
    page.on('request', (request) => {
      const { protocol, hostname } = new URL(request.url())
      if (/^https?:$/.test(protocol) && !['localhost', 'wizard.test'].includes(hostname))
        this.foreign.push(request.url())
    })
    page.on('console', (message) => {
      const complaint = `${message.text()} ${message.location().url}`
      if (message.type() === 'error' && !isIconWithoutNetwork.test(complaint)) this.complaints.push(complaint)
    })
    page.on('pageerror', (error) => this.complaints.push(String(error)))
  }

  /** Opens the page at a step or with the fragment of a share link. */
  async open(fragment = ''): Promise<void> {
    await this.page.goto(fragment ? `./#${fragment}` : './')
    await isAlive(this.page)
    await expect(this.heading).toBeVisible()
  }

  /** Opens a step or view with the starting point that sets nothing. */
  async openSmall(view = 'start'): Promise<void> {
    await this.open('start')
    const small = this.page.getByRole('radio', { name: /^(Small|Klein)/ })
    await small.click()
    await expect(small).toBeChecked()
    await this.page.evaluate((hash) => void (location.hash = hash), view)
    await expect(this.heading).toBeVisible()
  }

  /** Opens a share link, and then the first step. */
  async openLink(link: string): Promise<void> {
    await this.open(link)
    await this.page.goto('./#start')
    await expect(this.heading).toHaveText('Set up a virtual cluster')
  }

  /** Waits until fields, findings and outputs are loaded. */
  async whole(): Promise<void> {
    const objects = this.page.getByRole('tab', { name: /^Manif/, includeHidden: true })
    await expect(objects).toContainText(/\d/)
    await expect(this.page.locator('#main [aria-busy="true"]')).toHaveCount(0)
  }

  get heading(): Locator {
    return this.page.getByRole('heading', { level: 1 })
  }

  get steps(): Locator {
    return this.page.getByRole('navigation', { name: 'Steps' })
  }

  /** Opens a step through the step list. */
  async step(title: string): Promise<void> {
    await this.steps.getByRole('link', { name: new RegExp(`^${title}`) }).click()
    await expect(this.heading).toHaveText(title === 'Start' ? 'Set up a virtual cluster' : title)
  }

  /** Selects an item of the "More" menu. */
  async more(title: string): Promise<void> {
    await this.page.getByRole('button', { name: 'More', exact: true }).click()
    await this.page.getByRole('menuitem', { name: title }).click()
  }

  /** Copies the share link. */
  async share(): Promise<void> {
    await this.page.getByRole('button', { name: 'Share', exact: true }).click()
  }

  /** The form row of a values path. */
  field(path: string): Locator {
    return this.page.locator(`[data-path="${path}"]`)
  }

  /** The input of a row with text or a number. */
  input(path: string): Locator {
    const field = this.field(path)
    return field.getByRole('textbox').or(field.getByRole('spinbutton')).or(field.getByRole('combobox'))
  }

  /** Opens folds and the tabs of components in the current step until the field is visible. */
  async reveal(path: string): Promise<void> {
    await this.whole()
    const main = this.page.getByRole('main')
    const folds = main.locator('[class*="fold"] > button[aria-expanded="false"]')
    const isMissing = async (): Promise<boolean> => (await this.field(path).count()) === 0
    while ((await isMissing()) && (await folds.count()) > 0) await folds.first().click()
    for (const tab of await main.getByRole('radiogroup', { name: 'Component' }).getByRole('radio').all())
      if (await isMissing()) await tab.check()
    await expect(this.field(path)).toBeVisible()
  }

  /** Fills the text input of a row and leaves it. */
  async fill(path: string, text: string): Promise<void> {
    await this.reveal(path)
    await this.input(path).fill(text)
    await this.input(path).blur()
  }

  /** The values file in the output pane. */
  async values(): Promise<string> {
    await this.tab('values.yaml')
    return this.outputText()
  }

  /**
   * Goes through the editor's markers until one contains the text. A line that was incomplete may still be
   * marked.
   */
  async problem(words: string): Promise<void> {
    await expect(async () => {
      await this.page.keyboard.press('F8')
      await expect(this.page.locator('.marker-widget')).toContainText(words, { timeout: 2000 })
    }).toPass()
  }

  /** Selects a tab of the output. */
  async tab(name: string | RegExp): Promise<void> {
    await this.page
      .getByRole('tablist', { name: /^(Output|Ausgabe)$/ })
      .getByRole('tab', { name })
      .click()
  }

  /** Selects an item of the menu next to the tabs of the output. */
  async outputMenu(title: string): Promise<void> {
    await this.page.getByRole('button', { name: 'More for the output' }).click()
    await this.page.getByRole('menuitem', { name: title }).click()
  }

  /** The output pane, next to the form or on its own. */
  get output(): Locator {
    const named = { name: 'Output' }
    return this.page.getByRole('region', named).or(this.page.getByRole('main', named))
  }

  /** The complete text of the current output pane. Copied, because the editor renders only visible lines. */
  async outputText(): Promise<string> {
    await this.page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await this.page.evaluate(() => navigator.clipboard.writeText('nothing yet'))
    await this.output.getByRole('button', { name: /^Cop/ }).first().click()
    const copied = () => this.page.evaluate(() => navigator.clipboard.readText())
    await expect.poll(copied).not.toBe('nothing yet')
    // The clipboard of Windows converts line ends.
    return process.platform === 'win32' ? (await copied()).replaceAll('\r\n', '\n') : copied()
  }

  /** Presses "Download NAME", and returns the text of the saved file. */
  async download(name: string): Promise<string> {
    const download = this.page.waitForEvent('download')
    await this.page
      .getByRole('button', { name: `Download ${name}` })
      .first()
      .click()
    return readFileSync(await (await download).path(), 'utf8')
  }

  /** Checks that there were no requests to other hosts and no errors. */
  expectClean(): void {
    expect(this.foreign).toEqual([])
    expect(this.complaints).toEqual([])
  }
}

/** Waits until the prerendered first step can be used. */
const isAlive = (page: Page): Promise<void> => expect(page.locator('#root[data-prerendered]')).toHaveCount(0)

/**
 * Slowdown of the page's CPU: `SLOWDOWN=8 npx playwright test` finds tests that pass only on fast machines.
 */
const slowdown = Number(process.env['SLOWDOWN'] ?? 1)

/**
 * Playwright's test with a `wizard` fixture that checks for errors at the end, and pages that are ready for
 * use once opened.
 */
export const test = base.extend<{ wizard: Wizard }>({
  page: async ({ page }, use) => {
    if (slowdown > 1) {
      const devtools = await page.context().newCDPSession(page)
      await devtools.send('Emulation.setCPUThrottlingRate', { rate: slowdown })
    }
    const goto = page.goto.bind(page)
    const reload = page.reload.bind(page)
    page.goto = async (...how) => {
      const response = await goto(...how)
      await isAlive(page)
      return response
    }
    page.reload = async (...how) => {
      const response = await reload(...how)
      await isAlive(page)
      return response
    }
    await use(page)
  },
  wizard: async ({ page }, use) => {
    const wizard = new Wizard(page)
    await use(wizard)
    wizard.expectClean()
  },
})

export { expect }
