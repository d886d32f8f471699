import type { Locator, Page } from '@playwright/test'
import { faultsIn } from './looks.ts'
import { expect, test, type Wizard, cursorKeys, editorVisitor } from './page.ts'

test.use(editorVisitor)

const pane = (page: Page): Locator => page.getByTestId('code-pane')
const suggestions = (page: Page): Locator => page.locator('.suggest-widget.visible')
/** Its role is `listitem` on Windows, and `option` elsewhere. */
const suggestion = (page: Page, name: string): Locator =>
  suggestions(page).getByLabel(new RegExp(`^${name}(,|$)`))
const errors = (page: Page): Locator => page.locator('.squiggly-error')

/** Moves the cursor to the end of the text. */
async function enter(page: Page): Promise<void> {
  await pane(page).locator('textarea, .native-edit-context').first().focus()
  await page.keyboard.press(cursorKeys.toEnd)
}

/** Replaces the text by pasting, because the editor would indent typed lines. */
async function write(page: Page, text: string): Promise<void> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.evaluate((pasted) => navigator.clipboard.writeText(pasted), text)
  await enter(page)
  await page.keyboard.press('ControlOrMeta+a')
  await page.keyboard.press('ControlOrMeta+v')
}

/** Requests suggestions until the worker is ready. */
async function suggest(page: Page): Promise<void> {
  await expect(async () => {
    await page.keyboard.press('Control+Space')
    await expect(suggestions(page)).toBeVisible({ timeout: 5000 })
  }).toPass()
}

/** Opens the fixes of the current line until they match the current text, then applies one. */
async function fix(page: Page, name: string): Promise<void> {
  const option = page.locator('.action-widget').getByRole('option', { name })
  await expect(async () => {
    await page.keyboard.press('Escape')
    await page.keyboard.press('ControlOrMeta+.')
    await expect(option).toBeVisible({ timeout: 5000 })
  }).toPass()
  for (let i = 0; i < 10 && !(await option.getAttribute('class'))?.includes('focused'); i++)
    await page.keyboard.press('ArrowDown')
  await page.keyboard.press('Enter')
}

const replicas = ({ page }: Wizard): Locator =>
  page.getByRole('spinbutton', { name: 'Control-plane replicas' })

test.beforeEach(async ({ wizard, page }) => {
  await wizard.open('high-availability')
  await wizard.whole()
  await expect(pane(page)).toBeVisible()
})

const text = `# our virtual cluster
controlPlane:
  statefulSet:
    highAvailability:
      replicas: 2   # two for now
`

test('text and form stay in sync, with one undo history and a stable cursor @journey', async ({
  wizard,
  page,
}) => {
  await write(page, text)
  await expect(replicas(wizard)).toHaveValue('2')
  await page.keyboard.press(cursorKeys.toStart)
  await page.keyboard.press('Shift+End')
  await replicas(wizard).fill('3')
  await replicas(wizard).blur()
  expect(await wizard.values()).toBe(text.replace('replicas: 2', 'replicas: 3'))
  await pane(page).locator('textarea, .native-edit-context').first().focus()
  await page.keyboard.insertText('# replaced')
  expect(await wizard.values()).toMatch(/^# replaced\ncontrolPlane:/)

  await enter(page)
  await page.keyboard.press('ControlOrMeta+z')
  await page.keyboard.press('ControlOrMeta+z')
  await expect(replicas(wizard)).toHaveValue('2')
  expect(await wizard.values()).toBe(text)
  await enter(page)
  await page.keyboard.press('ControlOrMeta+Shift+z')
  await expect(replicas(wizard)).toHaveValue('3')
})

test('Tab leaves the editor until something is typed', async ({ page }) => {
  await pane(page).locator('textarea, .native-edit-context').first().focus()
  await page.keyboard.press('Tab')
  await expect(pane(page).locator(':focus')).toHaveCount(0)
  await enter(page)
  await page.keyboard.type('# Mine')
  await page.keyboard.press('Tab')
  await expect(pane(page).locator(':focus')).toHaveCount(1)
})

test('typing at normal speed keeps the cursor in sight, while the diagram changes and lines are incomplete', async ({
  wizard,
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 620 })
  await wizard.step('Start')
  await page.getByRole('radio', { name: /^Highly available/ }).check()
  await enter(page)
  for (const key of 'telemetry:\nenabled: false') {
    await page.keyboard.type(key, { delay: 150 })
    await expect(pane(page).locator('.cursor').first()).toBeInViewport()
  }
})

test(
  'completes keys and values offline and explains a setting',
  { tag: '@network' },
  async ({ wizard, page, context }) => {
    await write(page, 'controlPlane:\n  statefulSet:\n    persistence:\n      volumeClaim:\n        ')
    await suggest(page)
    await expect(suggestion(page, 'retentionPolicy')).toContainText('string · default Retain')
    // The pane must not clip it.
    await suggestion(page, 'retentionPolicy').click({ trial: true })
    // The code that writes the address loads after the first edit.
    await expect(page).not.toHaveURL(/#high-availability$/)
    await context.setOffline(true)
    await page.keyboard.type('ena')
    await expect(suggestion(page, 'enabled')).toBeVisible()
    await page.keyboard.press('Enter')
    await expect(suggestion(page, 'auto')).toBeVisible()
    await page.keyboard.type('f')
    await page.keyboard.press('Tab')
    expect(await wizard.values()).toContain('volumeClaim:\n        enabled: false')
    await expect(async () => {
      await page.mouse.move(0, 0)
      await pane(page).locator('.view-line').getByText('volumeClaim').hover()
      await expect(page.locator('.monaco-hover').filter({ hasText: 'volumeClaim' })).toBeVisible({
        timeout: 1500,
      })
    }).toPass()
  },
)

test('marks an unknown key once and renames it with the keyboard in one undo step', async ({
  wizard,
  page,
}) => {
  const misspelt = 'controlPlane:\n  statefulSet:\n    highAvailability:\n      leaseDuratoin: 70 # seconds'
  await write(page, misspelt)
  await expect(errors(page)).toHaveCount(1)
  await wizard.problem('Did you mean "leaseDuration"?')
  await page.keyboard.press('Escape')
  await fix(page, 'Rename to leaseDuration')
  expect(await wizard.values()).toBe(misspelt.replace('Duratoin', 'Duration'))
  await expect(errors(page)).toHaveCount(0)
  await page.getByRole('button', { name: 'Undo' }).click()
  expect(await wizard.values()).toBe(misspelt)
})

test('fixes a finding in the editor after previewing removed settings', async ({ wizard, page }) => {
  await write(page, 'sleepMode:\n  enabled: true\n')
  await page.keyboard.press(cursorKeys.toStart)
  await expect(errors(page)).toHaveCount(1)
  await fix(page, 'Remove sleepMode…')
  const dialog = page.getByRole('dialog', { name: 'Remove sleepMode' })
  await expect(dialog).toContainText('- sleepMode:')
  await dialog.getByRole('button', { name: 'Apply' }).click()
  await expect(dialog).toHaveCount(0)
  expect(await wizard.values()).toBe('')
})

test('suggestions are accessible, Escape closes them, and Tab then leaves the editor', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await write(page, 'sync:\n  toHost:\n    ')
  await suggest(page)
  for (const scheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme: scheme })
    const within = '[data-testid="code-pane"]'
    expect(await faultsIn(page, { within, isContrast: scheme === 'dark' })).toEqual([])
  }
  await page.keyboard.press('Escape')
  await expect(suggestions(page)).toHaveCount(0)
  await expect(pane(page).locator(':focus')).toHaveCount(1)
  await page.keyboard.press('Escape')
  await page.keyboard.press('Tab')
  await expect(pane(page).locator(':focus')).toHaveCount(0)
})
