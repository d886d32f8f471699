import { once } from 'node:events'
import { setTimeout as pause } from 'node:timers/promises'
import { spawn } from '../src/testing/child-process.setup.ts'

/** A browser that Playwright cannot drive, because it did not build it. */
export interface OtherBrowser {
  readonly name: string
  /** Starts its WebDriver server; the port is added. */
  readonly driver: readonly [program: string, ...args: string[]]
  readonly capabilities: object
}

/** The few commands of WebDriver that a smoke test needs. All of them wait for their element. */
export interface Session {
  readonly open: (url: string) => Promise<unknown>
  readonly reload: () => Promise<unknown>
  /** Evaluates an expression in the page. */
  readonly evaluate: (expression: string) => Promise<unknown>
  readonly click: (xpath: string) => Promise<unknown>
  readonly type: (xpath: string, text: string) => Promise<unknown>
  /** Waits until an element contains the words. */
  readonly shows: (selector: string, words: string) => Promise<unknown>
  /** Clicks, and waits until the page has shown the words, even if they have disappeared since. */
  readonly confirms: (xpath: string, words: string) => Promise<unknown>
  /** Waits until the form has the words, and tells whether they are painted. */
  readonly paints: (words: string) => Promise<boolean>
}

/** Only against tests that hang, in milliseconds. */
const timeoutMs = 60_000

async function until<T>(what: string, attempt: () => Promise<T>): Promise<T> {
  let cause: unknown
  for (const end = Date.now() + timeoutMs; Date.now() < end; await pause(100)) {
    const result = await attempt().catch((error: unknown) => void (cause = error))
    if (result) return result
  }
  throw new Error(`Gave up waiting for ${what}`, { cause })
}

/** A script that notes when the page first contains the words. Polling would miss them on a slow machine. */
const watchFor = (words: string): string => `void ((watched) =>
  new MutationObserver(() => (watched.isSeen ||= document.body.textContent.includes(${JSON.stringify(words)})))
    .observe(document.body, { subtree: true, childList: true, characterData: true }))(window.watched = {})`

/**
 * A script that measures the words once, some time after they have arrived. Polling would make WebKit compute
 * its styles in between, which hides the fault of one that is not updated.
 */
const measureOnce = (words: string): string => `
  const [done] = arguments
  const find = () =>
    [...document.querySelectorAll('main *')].findLast(({ textContent }) => textContent.includes(${JSON.stringify(words)}))
  const measure = () => done(find()?.getBoundingClientRect().height > 0 && getComputedStyle(find()).visibility === 'visible')
  const wait = () => (find() ? setTimeout(measure, 1000) : setTimeout(wait, 100))
  wait()`

/** The browser did not start, so nothing of the site was tested. */
export class BrowserStartError extends Error {}

/**
 * Starts a browser, whose requests to other hosts end at the site's server, and stops it after `use`. Returns
 * its version.
 */
export async function withBrowser(
  { driver: [program, ...args], capabilities }: OtherBrowser,
  { site, port }: { readonly site: string; readonly port: number },
  use: (session: Session) => Promise<void>,
): Promise<string> {
  // In a group of its own, because the driver may be the child of a virtual screen.
  const driver = spawn(program, [...args, `--port=${port}`], {
    stdio: 'ignore',
    detached: true,
    timeout: 600_000,
  })
  const exited = once(driver, 'exit')
  let session = ''
  async function send<Value>(path: string, body?: object, method = body ? 'POST' : 'GET'): Promise<Value> {
    const request = {
      method,
      signal: AbortSignal.timeout(timeoutMs),
      headers: { 'content-type': 'application/json' },
      ...(body && { body: JSON.stringify(body) }),
    }
    const response = await fetch(`http://127.0.0.1:${port}${session}${path}`, request)
    const { value } = (await response.json()) as { readonly value: Value }
    if (!response.ok) throw new Error(JSON.stringify(value))
    return value
  }
  const evaluate = (expression: string) => send('/execute/sync', { script: `return ${expression}`, args: [] })
  const act = (xpath: string, action: string, body: object) =>
    until(xpath, async () => {
      const [id] = Object.values(
        await send<Record<string, string>>('/element', { using: 'xpath', value: xpath }),
      )
      await send(`/element/${id}/${action}`, body)
      return true
    })
  try {
    await until('the driver', () => send('/status'))
    const { host } = new URL(site)
    const proxy = { proxyType: 'manual', httpProxy: host, sslProxy: host, noProxy: ['localhost'] }
    const created = await send<{ sessionId: string; capabilities: { browserVersion: string } }>('/session', {
      capabilities: { alwaysMatch: { ...capabilities, proxy } },
    })
    session = `/session/${created.sessionId}`
    await use({
      open: (url) => send('/url', { url }),
      reload: () => send('/refresh', {}),
      evaluate,
      click: (xpath) => act(xpath, 'click', {}),
      type: (xpath, text) => act(xpath, 'value', { text }),
      shows: (selector, words) =>
        until(`"${words}" in ${selector}`, () =>
          evaluate(
            `document.querySelector(${JSON.stringify(selector)}).innerText.replaceAll('\\xa0', ' ').includes(${JSON.stringify(words)})`,
          ),
        ),
      paints: (words) => send('/execute/async', { script: measureOnce(words), args: [] }),
      confirms: async (xpath, words) => {
        await evaluate(watchFor(words))
        await act(xpath, 'click', {})
        await until(`"${words}" after ${xpath}`, () => evaluate('window.watched.isSeen'))
      },
    })
    return created.capabilities.browserVersion
  } catch (error) {
    throw session === '' ? new BrowserStartError('The browser did not start', { cause: error }) : error
  } finally {
    if (session !== '') await send('', undefined, 'DELETE').catch(() => null)
    if (driver.pid !== undefined) process.kill(-driver.pid)
    await exited
  }
}
