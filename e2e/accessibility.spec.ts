import type { Page } from '@playwright/test'
import { wizardStepOutlines } from '../src/wizard/steps/index.ts'
import { faultsIn } from './looks.ts'
import { expectFit } from './overflow.ts'
import { expect, test, type Wizard } from './page.ts'

/** Every step and view, and settings of each kind. */
const views = [
  ...wizardStepOutlines.map(({ id }) => id),
  'broken',
  'findings',
  'what-if',
  'open',
  'settings',
  'settings/plugins.*',
  'settings/networking.resolveDNS',
  'settings/controlPlane.statefulSet.labels',
  'settings/controlPlane.distro.k3s',
]

const withEditor = ['start', 'high-availability']

/** Creates a cluster with many fields and findings: deployed etcd with an even number of members. */
async function openBusy(wizard: Wizard): Promise<void> {
  await wizard.page.emulateMedia({ reducedMotion: 'reduce' })
  await wizard.open()
  // The module that applies the choice is loaded on first use.
  const choice = wizard.page.getByRole('radio', { name: /^Highly available/ })
  await choice.click()
  await expect(choice).toBeChecked()
  await go(wizard.page, 'high-availability')
  await wizard.page.getByRole('spinbutton', { name: 'etcd members' }).fill('4')
  await wizard.whole()
}

/** Opens a view like a link does, and waits until it is complete. */
async function go(page: Page, view: string): Promise<void> {
  await page.evaluate((hash) => void (location.hash = hash), view)
  await expect(page.locator('main h1:visible, [role="main"] h1').first()).toBeAttached()
  await expect(page.locator('#main [aria-busy="true"], main > [aria-busy="true"]')).toHaveCount(0)
}

for (const scheme of ['light', 'dark'] as const)
  test(`axe finds nothing in any view, ${scheme}`, async ({ wizard, page }) => {
    await page.setViewportSize({ width: 1440, height: 900 })
    await openBusy(wizard)
    await page.emulateMedia({ colorScheme: scheme })
    const found: string[] = []
    for (const view of views) {
      await go(page, view)
      const faults = await faultsIn(page, {
        // The editor has many elements and is the same next to every other view.
        ...(withEditor.includes(view) ? {} : { without: '.monaco-editor' }),
        // Everything except colours is the same in both themes.
        isContrast: scheme === 'dark',
      })
      found.push(...faults.map((fault) => `${view}: ${fault}`))
    }
    expect(found).toEqual([])
  })

/** A phone, 400% zoom on a small laptop, and both text directions. */
const frames = [
  { width: 390, height: 844, dir: 'ltr' },
  { width: 320, height: 256, dir: 'ltr' },
  { width: 390, height: 844, dir: 'rtl' },
  { width: 1440, height: 900, dir: 'rtl' },
] as const

test('all views fit the window on phones, when zoomed and from right to left', async ({ wizard, page }) => {
  await openBusy(wizard)
  for (const view of [...views, 'output']) {
    await go(page, view)
    for (const { dir, ...size } of frames) {
      await page.setViewportSize(size)
      await page.evaluate((way) => void (document.documentElement.dir = way), dir)
      await expectFit(page, `${view}, ${size.width} ${dir}`)
    }
  }

  await go(page, 'backing-store')
  const [list, form, output] = await Promise.all(
    [wizard.steps, page.getByRole('main'), wizard.output].map((pane) => pane.boundingBox()),
  )
  // Code is always left to right.
  const line = await wizard.output.getByText('backingStore').first().boundingBox()
  if (!list || !form || !output || !line) throw new Error('a pane is missing')
  expect(list.x).toBeGreaterThanOrEqual(form.x + form.width - 1)
  expect(form.x).toBeGreaterThanOrEqual(output.x + output.width - 1)
  expect(line.x).toBeGreaterThanOrEqual(output.x)
  expect(line.x).toBeLessThan(output.x + output.width / 2)
})

test('reduced motion disables all animations', async ({ wizard, page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await wizard.open('backing-store')
  await page.getByRole('radio', { name: /^Deployed etcd/ }).check()
  await page.getByRole('button', { name: 'Share' }).click()
  await expect(page.getByRole('dialog')).toBeVisible()
  const moving = await page.evaluate(() => [
    // An animation without duration is not visible.
    ...document
      .getAnimations()
      .map((animation) => String(animation.effect?.getTiming().duration))
      .filter((duration) => duration !== '0'),
    ...[...document.querySelectorAll('body *')]
      .map((element) => getComputedStyle(element))
      .filter(
        ({ transitionDuration, animationDuration }) =>
          !/^0s(, 0s)*$/.test(transitionDuration) || !/^0s(, 0s)*$/.test(animationDuration),
      )
      .map(({ transitionDuration, animationDuration }) => `${transitionDuration} ${animationDuration}`),
  ])
  expect(moving).toEqual([])
})

/** The styles that distinguish an element in forced-colours mode. */
const look = (element: Element): string => {
  const { borderInlineStartColor, borderInlineStartWidth, outlineStyle, backgroundColor, color } =
    getComputedStyle(element)
  return [borderInlineStartColor, borderInlineStartWidth, outlineStyle, backgroundColor, color].join(' ')
}

test('forced colours keep focus, selection and state visible', async ({ wizard, page }) => {
  await page.emulateMedia({ forcedColors: 'active' })
  await wizard.open('backing-store')
  /** The focus ring of an element or its label. */
  const ringOf = (selector: string) =>
    page
      .locator(selector)
      .first()
      .evaluate((element) => {
        ;(element as HTMLElement).focus()
        return [element, element.closest('label')]
          .filter((item) => item !== null)
          .map((item) => getComputedStyle(item))
          .map(({ outlineStyle, outlineWidth }) => `${outlineStyle} ${outlineWidth}`)
          .join(', ')
      })
  await page.keyboard.press('Tab')
  for (const selector of [
    'header button:enabled:visible',
    'nav[aria-label="Steps"] a',
    'main input',
    '[role="tab"]',
  ])
    expect(await ringOf(selector), selector).toMatch(/(solid|auto) [1-9]/)
  const current = page.locator('[aria-current="step"]')
  const other = wizard.steps.getByRole('link').first()
  expect(await current.evaluate(look)).not.toBe(await other.evaluate(look))
})

test('the review prints completely, without interactive elements', async ({ wizard, page }) => {
  await wizard.open('backing-store')
  await page.getByRole('radio', { name: /^Deployed etcd/ }).check()
  await wizard.step('Install')
  await page.emulateMedia({ media: 'print', colorScheme: 'dark' })
  await page.setViewportSize({ width: 720, height: 1000 })
  await expect(wizard.heading).toBeVisible()
  await expect(page.locator('header')).toBeHidden()
  await expect(wizard.steps).toBeHidden()
  const main = page.getByRole('main')
  expect(await main.evaluate((element) => element.scrollHeight - element.clientHeight)).toBeLessThanOrEqual(1)
  await expectFit(page)
  await expect(main.getByRole('button')).toHaveCount(0)
  // Collapsed sections cannot be opened on paper.
  for (const why of await main.locator('details > :not(summary)').all())
    expect(await why.evaluate((element) => element.getBoundingClientRect().height)).toBeGreaterThan(0)
  const background = await page.locator('html').evaluate((element) => getComputedStyle(element).colorScheme)
  expect(background).toBe('light')
  const pages = /\/Count (\d+)/.exec((await page.pdf({ format: 'A4' })).toString('latin1'))?.[1]
  expect(Number(pages)).toBeGreaterThanOrEqual(1)
})
