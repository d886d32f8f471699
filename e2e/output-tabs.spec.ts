import type { Page } from '@playwright/test'
import { cursorKeys, editorVisitor, expect, test, type Wizard } from './page.ts'

test.use(editorVisitor)

const pane = (page: Page) => page.getByTestId('code-pane')

/** The drawn line numbers and the cursor, with their heights on the screen. */
const readPlace = (page: Page): Promise<string[]> =>
  pane(page)
    .locator('.line-numbers, .cursor')
    .evaluateAll((elements) =>
      elements
        .map((element) => `${element.textContent} at ${element.getBoundingClientRect().top}`)
        .toSorted(),
    )

async function pressInEditor(page: Page, keys: readonly string[]): Promise<void> {
  await pane(page).locator('textarea, .native-edit-context').first().focus()
  for (const key of keys) await page.keyboard.press(key)
}

/** Waits until the editor has stopped moving. */
async function readSettledPlace(page: Page): Promise<string[]> {
  let place: string[] = []
  await expect(async () => {
    place = await readPlace(page)
    await page.waitForTimeout(500)
    expect(await readPlace(page)).toEqual(place)
  }).toPass()
  return place
}

async function openManifests(wizard: Wizard): Promise<void> {
  await wizard.tab(/^Manifests/)
  await expect(pane(wizard.page)).toContainText('kind:')
}

test('each tab keeps its place, until the form points elsewhere', async ({ wizard, page }) => {
  await wizard.open('persistence')
  await expect(pane(page)).toBeVisible()
  await pressInEditor(page, [cursorKeys.toEnd, 'ArrowUp', 'ArrowUp'])
  await pane(page).locator('.codicon-folding-expanded').last().click({ force: true })
  const valuesPlace = await readSettledPlace(page)

  await openManifests(wizard)
  await page.getByRole('radio', { name: 'From your values' }).check()
  await pane(page)
    .locator('.view-line', { hasText: /\d+.lines/ })
    .nth(2)
    .click()
  await page.mouse.wheel(0, 200)
  const manifestsPlace = await readSettledPlace(page)

  await wizard.tab('values.yaml')
  expect(await readSettledPlace(page)).toEqual(valuesPlace)
  await openManifests(wizard)
  expect(await readSettledPlace(page)).toEqual(manifestsPlace)

  const size = page.getByRole('main').getByLabel('Size', { exact: true })
  await size.fill('77Gi')
  await wizard.tab('values.yaml')
  await expect(pane(page).getByText('77Gi')).toBeInViewport()
  await wizard.step('High availability')
  await page.getByRole('spinbutton', { name: 'Control-plane replicas' }).focus()
  await wizard.tab(/^Manifests/)
  await expect(wizard.output.getByRole('tabpanel')).toContainText('Control-plane replicas')
})

test('a phone keeps the place of each tab too', async ({ wizard, page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await wizard.open('output')
  await wizard.whole()
  const frame = page.locator('section:has(> [data-testid="plain-text"])')
  const tabs = ['values.yaml', 'Manifests']
  for (const tab of tabs) {
    await wizard.tab(tab)
    await expect(frame).toHaveAccessibleName(tab)
    await frame.evaluate((element) => {
      element.scrollTop = 333
      return new Promise((resolve) => element.addEventListener('scroll', resolve))
    })
  }
  for (const tab of tabs) {
    await wizard.tab(tab)
    await expect(frame).toHaveJSProperty('scrollTop', 333)
  }
})

test('Ctrl+F searches the manifests, and copying all of them gives valid objects', async ({
  wizard,
  page,
}) => {
  await wizard.open('persistence')
  await openManifests(wizard)
  const manifests = await wizard.outputText()
  await page.keyboard.press('ControlOrMeta+f')
  await page.keyboard.type('shown decoded')
  await expect(pane(page).locator('.matchesCount')).toHaveText('1 of 1')
  await page.keyboard.press('Escape')
  const copy = async (): Promise<string> => {
    await page.keyboard.press('ControlOrMeta+c')
    return (await page.evaluate(() => navigator.clipboard.readText())).replaceAll('\r\n', '\n')
  }
  expect(await copy()).toBe('shown decoded')
  await page.keyboard.press('ControlOrMeta+a')
  expect(await copy()).toBe(manifests)
})

test('after a click on plain text, Ctrl+F searches and Page Down scrolls', async ({ wizard, page }) => {
  await page.setViewportSize({ width: 1280, height: 600 })
  await wizard.open('persistence')
  await openManifests(wizard)
  // The middle of the bar, between the tabs and the buttons.
  await wizard.output.getByRole('tablist').locator('..').click()
  await page.keyboard.press('ControlOrMeta+f')
  await expect(pane(page).getByRole('textbox', { name: 'Find' })).toBeFocused()

  await wizard.output.getByRole('radio', { name: /^Objects/ }).click()
  const outline = wizard.output.locator('[class*="outline"]')
  await outline.getByRole('heading').first().click()
  await page.keyboard.press('PageDown')
  await expect(outline).not.toHaveJSProperty('scrollTop', 0)
})
