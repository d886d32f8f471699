import type { Page } from '@playwright/test'
import { loadCatalog, chartMinorsNewestFirst, dumpValuesYaml } from '../../src/core/index.ts'
import { withSite } from '../build/with-site.ts'
import { percentile } from './core.ts'

/** Milliseconds between keys: ten characters a second. */
const pause = 100

/** Where to type, found with a search that moves the cursor there. */
const places = [
  { name: 'nothing is typed', find: 'workingDir:', keys: ['End'], text: ' '.repeat(60) },
  {
    name: 'a value',
    find: 'workingDir:',
    keys: ['End', 'ArrowLeft'],
    text: '/some/where/deep/in/the/image/that/nobody/looks/at/every/day',
  },
  {
    name: 'a comment',
    find: '# What scheduling',
    keys: ['End'],
    text: ' It says where pods may go, which is on nodes with some room.',
  },
  {
    name: 'new settings',
    find: '# What telemetry',
    keys: ['Home', 'Enter', 'ArrowUp'],
    text: 'rbac:\nenableVolumeSnapshotRules:\nenabled: false\n',
  },
]

async function open(page: Page, url: string, text: string): Promise<void> {
  await page.goto(`${url}#high-availability`)
  await page.getByTestId('code-pane').locator('.view-lines').click({ timeout: 60_000 })
  await page.evaluate((pasted) => navigator.clipboard.writeText(pasted), text)
  await page.keyboard.press('ControlOrMeta+v')
  await page.waitForTimeout(3000)
}

async function place(page: Page, { find, keys }: (typeof places)[number]): Promise<void> {
  await page.keyboard.press('ControlOrMeta+f')
  await page.keyboard.insertText(find)
  await page.waitForTimeout(500)
  await page.keyboard.press('Enter')
  await page.keyboard.press('Escape')
  for (const key of keys) await page.keyboard.press(key)
  await page.waitForTimeout(1500)
}

async function type(page: Page, text: string, isIdle: boolean): Promise<Frames> {
  await page.evaluate(watchFrames)
  const start = performance.now()
  for (const [index, character] of text.split('').entries()) {
    await page.waitForTimeout(Math.max(0, start + index * pause - performance.now()))
    if (!isIdle) await page.keyboard.press(character === '\n' ? 'Enter' : character)
  }
  await page.waitForTimeout(500)
  return page.evaluate(stopWatching)
}

function report(name: string, { keys, dropped, shown, longTasks }: Frames): void {
  const [median, late, latest] = [0.5, 0.95, 1].map((share) => percentile(keys, share).toFixed(1))
  const painted = keys.length > 0 ? `key to painted p50 ${median} p95 ${late} max ${latest} ms, ` : ''
  console.log(
    `typing at ${1000 / pause} characters a second, ${name.padEnd(17)} ${painted}${dropped} of ${shown + dropped} frames dropped, ${longTasks} long tasks`,
  )
}

/**
 * Prints the cost of typing in a values file of 1,300 lines in Chromium: time from key to painted frame, and
 * dropped frames.
 */
export async function benchTyping(): Promise<void> {
  const text = await longValues()
  await withSite(async (browser, url) => {
    for (const candidate of places) {
      const context = await browser.newContext({ viewport: { width: 1440, height: 900 } })
      await context.grantPermissions(['clipboard-read', 'clipboard-write'])
      const page = await context.newPage()
      // tsx wraps functions in a naming helper, including those that are sent to the page.
      await page.addInitScript('globalThis.__name = (value) => value')
      await open(page, url, text)
      await place(page, candidate)
      report(candidate.name, await type(page, candidate.text, candidate.name === 'nothing is typed'))
      await context.close()
    }
  })
}

const head =
  '# All settings of the chart with their defaults.\n# What is left out of this file stays as it is here.\n#\n\n'

/** A values file of 1,300 lines: all defaults of the newest chart, with a comment above every setting. */
async function longValues(): Promise<string> {
  const catalog = await loadCatalog(chartMinorsNewestFirst[0] ?? '')
  if (!catalog) throw new Error('no chart is offered')
  const settings = dumpValuesYaml(catalog, catalog.defaults).replaceAll(
    /^( *)([\w-]+):/gm,
    (line, indent: string, key: string) =>
      `${indent}# What ${key} is for, and what follows where it is set.\n${line}`,
  )
  return head + settings
}

/** Measurements while typing, in milliseconds. */
interface Frames {
  /** From each key to the end of the frame that shows it. */
  readonly keys: readonly number[]
  /** Frames that the screen requested but did not get. */
  readonly dropped: number
  readonly shown: number
  /** Tasks over 50 ms. */
  readonly longTasks: number
}

interface Watch {
  stop: () => Frames
}

/** Runs in the page: records frames and keys until `stopWatching`. */
function watchFrames(): void {
  const period = 1000 / 60
  const keys: number[] = []
  let dropped = 0
  let shown = 0
  let longTasks = 0
  let last = performance.now()
  let isOver = false
  const observer = new PerformanceObserver((list) => (longTasks += list.getEntries().length))
  observer.observe({ type: 'longtask' })
  const onFrame = (time: number): void => {
    // A slightly late frame does not count as dropped.
    dropped += Math.max(0, Math.round((time - last) / period) - 1)
    shown++
    last = time
    if (!isOver) requestAnimationFrame(onFrame)
  }
  requestAnimationFrame((time) => {
    last = time
    requestAnimationFrame(onFrame)
  })
  const onKey = (): void => {
    const start = performance.now()
    // The message handler runs directly after the frame of the animation callback.
    requestAnimationFrame(() => {
      const channel = new MessageChannel()
      channel.port1.addEventListener('message', () => keys.push(performance.now() - start))
      channel.port1.start()
      channel.port2.postMessage(null)
    })
  }
  document.addEventListener('keydown', onKey, { capture: true })
  const stop = (): Frames => {
    isOver = true
    observer.disconnect()
    document.removeEventListener('keydown', onKey, { capture: true })
    return { keys, dropped, shown, longTasks }
  }
  Object.assign(window, { frameWatch: { stop } satisfies Watch })
}

/** Runs in the page: returns the measurements since `watchFrames`. */
const stopWatching = (): Frames => (window as unknown as { frameWatch: Watch }).frameWatch.stop()
