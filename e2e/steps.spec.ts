import { expectFit } from './overflow.ts'
import { expect, test, type Wizard, cursorKeys } from './page.ts'

/** Accessible name of the focused element. */
const focused = (wizard: Wizard): Promise<string> =>
  wizard.page.evaluate(() => {
    const { activeElement: element } = document
    return (
      element?.getAttribute('aria-label') ??
      (element as HTMLInputElement | null)?.labels?.[0]?.textContent ??
      element?.textContent ??
      ''
    )
  })

/** Presses Tab until an element with this name has the focus. */
async function tabTo(wizard: Wizard, name: RegExp): Promise<void> {
  await expect(async () => {
    await wizard.page.keyboard.press('Tab')
    expect(await focused(wizard)).toMatch(name)
  }).toPass({ intervals: [0] })
}

test('all steps can be used with the keyboard only', async ({ wizard, page }) => {
  await wizard.openSmall('backing-store')
  await wizard.whole()
  await tabTo(wizard, /^SQLite/)
  await page.keyboard.press('ArrowDown')
  await expect(page.getByRole('radio', { name: /^Deployed etcd/ })).toBeChecked()

  await tabTo(wizard, /^High availability/)
  await page.keyboard.press('Enter')
  await expect(wizard.heading).toBeFocused()
  await expect(wizard.heading).toHaveText('High availability')

  await tabTo(wizard, /^etcd members/)
  await page.keyboard.press('ArrowUp')
  await page.keyboard.press('ArrowUp')
  await tabTo(wizard, /^CPU and memory/)
  await page.keyboard.press('Enter')
  await tabTo(wizard, /^etcd, Memory request/)
  await page.keyboard.type('512Mi')
  const values = await wizard.values()
  expect(values).toContain('replicas: 3')
  expect(values).toContain('memory: 512Mi')
})

test('the focus shows the path of a field and moves nothing', async ({ wizard, page }) => {
  await wizard.open('high-availability')
  await wizard.whole()
  await page.getByRole('button', { name: /^Leader election/ }).click()
  const last = page.getByRole('textbox', { name: 'Retry period' })
  const gap = async () =>
    ((await last.boundingBox())?.y ?? 0) - ((await wizard.heading.boundingBox())?.y ?? 0)
  const before = await gap()
  for (const [name, path] of [
    ['Control-plane replicas', 'replicas'],
    ['Lease duration', 'leaseDuration'],
  ] as const) {
    await page.getByLabel(name, { exact: true }).click()
    await expect(wizard.output.getByText(`statefulSet.highAvailability.${path}`)).toBeVisible()
    expect(await gap()).toBe(before)
  }
})

test('a switch stays under the pointer when its warning appears', async ({ wizard, page }) => {
  await wizard.open('high-availability')
  await wizard.whole()
  await page.getByRole('button', { name: /^Pod disruption budgets/ }).click()
  const budgets = page.getByRole('switch', { name: 'Pod disruption budgets' })
  await budgets.scrollIntoViewIfNeeded()
  const before = await budgets.boundingBox()
  await budgets.click()
  await expect(
    page
      .getByRole('main')
      .getByText(/^Warning: /)
      .first(),
  ).toBeAttached()
  expect((await budgets.boundingBox())?.y).toBeCloseTo(before?.y ?? 0, -0.3)
})

test('tables stay tables at 1280 by 720', async ({ wizard, page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await wizard.open('high-availability')
  await wizard.whole()
  await page.getByRole('button', { name: /^CPU and memory/ }).click()
  const [first, last] = await Promise.all(
    ['CoreDNS, CPU request', 'CoreDNS, Memory limit'].map((name) => page.getByLabel(name).boundingBox()),
  )
  expect(last?.y).toBe(first?.y)
  expect(last?.width).toBeGreaterThan(50)
})

test('in a narrow form, components are blocks, and nothing scrolls sideways', async ({ wizard, page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await wizard.open('high-availability')
  await wizard.whole()
  await page.getByRole('button', { name: /^CPU and memory/ }).click()
  const [name, cell] = await Promise.all([
    page.getByRole('rowheader', { name: /^CoreDNS/ }).boundingBox(),
    page.getByRole('textbox', { name: 'CoreDNS, Memory limit' }).boundingBox(),
  ])
  expect(cell?.y).toBeGreaterThan((name?.y ?? 0) + (name?.height ?? 0) - 1)
  await expectFit(page)
})

test('a fix with a long path does not cover the text of its finding', async ({ wizard, page }) => {
  await wizard.open('findings')
  await page.getByTestId('code-pane').locator('textarea, .native-edit-context').first().focus()
  await page.keyboard.press(cursorKeys.toEnd)
  await page.keyboard.insertText(
    'integrations: {externalSecrets: {sync: {toHost: {externalSecrets: {x: 1}}}}}',
  )
  const fix = page.getByRole('main').getByRole('button', { name: /^Remove integrations/ })
  const text = page
    .locator('[data-severity]', { has: page.getByRole('button', { name: /^Remove integrations/ }) })
    .locator('p')
  const [button, words] = [await fix.boundingBox(), await text.first().boundingBox()]
  expect(button?.x).toBeGreaterThan((words?.x ?? 0) + (words?.width ?? 0))
})

test('two clicks choose a hard disk for etcd and show its warning', async ({ wizard, page }) => {
  await wizard.open('persistence')
  await wizard.whole()
  const field = page.getByRole('combobox', { name: 'Storage class' })
  await field.click()
  await page.getByRole('option', { name: /HDD/ }).first().click()
  await expect(field).toHaveAccessibleDescription(/HDD storage for etcd/)
})

test('Tab leaves the editor after a change that the user did not type', async ({ wizard, page }) => {
  await wizard.openSmall('backing-store')
  await page.getByRole('radio', { name: /^Deployed etcd/ }).click()
  const editor = page.getByTestId('code-pane')
  await expect(editor).toContainText('backingStore')
  await editor.locator('.view-line').first().click()
  await page.keyboard.press('ControlOrMeta+Z')
  await expect(editor).not.toContainText('backingStore')
  await page.keyboard.press('Tab')
  await expect(editor.locator(':focus')).toHaveCount(0)
})

test('a licence tag explains itself to the pointer and to the keyboard', async ({ wizard, page }) => {
  await wizard.open('backing-store')
  await wizard.whole()
  const tip = page.getByRole('tooltip')
  await page.getByText('Platform, paid').first().hover()
  await expect(tip).toContainText('paid licence')
  await wizard.heading.hover()
  await expect(tip).toBeHidden()
  await page.getByRole('radio', { name: /^Deployed etcd/ }).press('ArrowDown')
  await expect(tip).toContainText('free tier')
  await page.keyboard.press('Escape')
  await expect(tip).toBeHidden()
})

test('on a phone, the tools are in even columns, and wrapped YAML keeps its indentation', async ({
  wizard,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await wizard.open('install')
  const tools = page.getByRole('radiogroup', { name: 'Install with' }).getByRole('radio')
  expect((await tools.nth(3).boundingBox())?.x).toBe((await tools.first().boundingBox())?.x)
  await page.getByRole('link', { name: /^Result/ }).click()
  const key = page.getByText('requiredDuringSchedulingIgnoredDuringExecution:').first()
  await expect(key).toBeVisible()
  const [first = 0, second = 0] = await key.evaluate((item) => [...item.getClientRects()].map(({ x }) => x))
  expect(second).toBeGreaterThan(first)
})

test('2,500 pods need larger nodes, and 250 restore the file', async ({ wizard, page }) => {
  await wizard.open('start')
  await wizard.whole()
  await page.getByRole('radio', { name: /EKS/ }).check()
  await expect(page.getByText(/1\.6 Gi of memory free.*gp3/)).toBeVisible()
  const file = await wizard.values()
  const choose = async (name: string) => {
    await page.getByPlaceholder('Search all settings').fill('how large')
    await page.getByRole('option', { name: /^How many workload pods/ }).click()
    await page.getByRole('radio', { name, exact: true }).check()
  }

  await choose('2,500')
  expect(await wizard.values()).toContain('memory: 3.5Gi')
  await wizard.step('Start')
  await expect(page.getByText(/4\.1 Gi of memory free/)).toBeVisible()
  await choose('250')
  expect(await wizard.values()).toBe(file)
})
