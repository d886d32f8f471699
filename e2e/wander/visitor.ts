import { expect, type Locator, type Page, test } from '@playwright/test'
import { isScalar, parseDocument } from 'yaml'
import type { Wizard } from '../page.ts'
import { type Action, titleOf, type Visit } from './actions.ts'
import { expectStill, expectTabToNext, expectTidy, kindsIn, painted } from './laws.ts'
import { cursorKeys } from '../page.ts'

const texts = ':is(input[type=text], input[role=spinbutton], textarea):not([readonly])'
const isPhone = (page: Page): boolean => (page.viewportSize()?.width ?? 0) <= 900

/** The wanted anchor if it is offered, and otherwise always the same one of the others. */
const pick = (offered: readonly string[], wanted: string): string | undefined =>
  offered.includes(wanted) ? wanted : offered[wanted.length % offered.length]

async function press(page: Page, keys: readonly string[]): Promise<void> {
  for (const key of keys) {
    await page.keyboard.press(key)
    await painted(page)
  }
}

/** Opens a step with all of its folds. */
async function show(wizard: Wizard, step: string): Promise<void> {
  const { page } = wizard
  await page.evaluate((hash) => void (location.hash = hash), step)
  await expect(page.getByRole('form', { name: titleOf(step) })).toBeVisible()
  await painted(page)
  await wizard.whole()
  await page
    .locator('form [class*="fold"] > button[aria-expanded="false"]')
    .evaluateAll((folds) => folds.forEach((fold) => fold instanceof HTMLElement && fold.click()))
  await wizard.whole()
}

async function type(wizard: Wizard, { anchor, text, key }: Action & { does: 'type' }): Promise<void> {
  const { page } = wizard
  const offered = await page
    .locator(`form [data-path]:has(${texts})`)
    .evaluateAll((fields) => fields.map((field) => field.getAttribute('data-path') ?? ''))
  const chosen = pick(offered, anchor)
  if (chosen === undefined) return
  const input = wizard.field(chosen).locator(texts).first()
  await input.click()
  // A long text area scrolls inside its frame.
  const outline = input.locator('xpath=self::input | self::textarea/..')
  await expectStill(outline, chosen, () => press(page, ['ControlOrMeta+a', 'Backspace', ...text.split('')]))
  await expect(input, 'The field has what was typed').toHaveValue(text)
  if (key === 'Tab') return expectTabToNext(input)
  await press(page, ['Enter'])
  await expect.poll(async () => (await input.inputValue()).trim(), 'Enter erases nothing').toBe(text.trim())
}

async function choose({ page }: Wizard, option: number): Promise<void> {
  const choices = page.locator('form :is(select, [type=checkbox], [type=radio]:not(:checked)):enabled')
  const count = await choices.count()
  if (count === 0) return
  const choice = choices.nth(option % count)
  const options = await choice.locator('option:enabled').allTextContents()
  if (options.length > 0) await choice.selectOption({ label: options[option % options.length] ?? '' })
  else await choice.press('Space')
  // Some choices ask first.
  await press(page, ['Escape'])
}

/** Puts the cursor at the end of a line, and returns the element that must not move. */
async function enterLine({ page, output }: Wizard, file: string, line: number): Promise<Locator> {
  if (isPhone(page)) {
    const area = output.locator('textarea')
    const end = file.split('\n').slice(0, line).join('\n').length
    await output.getByRole('button', { name: 'Edit', exact: true }).click()
    await area.evaluate((element: HTMLTextAreaElement, at) => element.setSelectionRange(at, at), end)
    return area
  }
  const pane = page.getByTestId('code-pane')
  await pane.locator('textarea, .native-edit-context').first().focus()
  for (const key of [cursorKeys.toStart, ...Array.from({ length: line - 1 }, () => 'ArrowDown'), 'End'])
    await page.keyboard.press(key)
  return pane
}

/** Deletes a value of the file and types another, key by key. */
async function retype(wizard: Wizard, step: string, anchor: string, text: string): Promise<void> {
  const { page, output } = wizard
  const kinds = await kindsIn(page)
  if (isPhone(page)) await page.getByRole('link', { name: /^Result/ }).click()
  const file = await wizard.outputText()
  const parsed = parseDocument(file)
  const placeOf = (path: string) => {
    const node = parsed.getIn(path.split('.'), true)
    const line = isScalar(node) ? file.slice(0, node.range?.[0]).split('\n').length : 0
    return { line, value: /: (.{1,30})$/.exec(file.split('\n')[line - 1] ?? '')?.[1] }
  }
  const simple = Object.keys(kinds).filter((path) => kinds[path] !== 'textarea' && placeOf(path).value)
  const chosen = pick(simple, anchor)
  if (chosen !== undefined) {
    const { line, value = '' } = placeOf(chosen)
    const keys = [...value.split('').map(() => 'Backspace'), ...text.split('')]
    const seen = new Set([kinds[chosen]])
    await expectStill(await enterLine(wizard, file, line), 'The editor', async () => {
      for (const key of keys) {
        await press(page, [key])
        // A field may depend on its own value, and be hidden for a while.
        seen.add((await kindsIn(page))[chosen] ?? kinds[chosen])
      }
    })
    expect.soft([...seen].join(' → '), `${chosen} keeps its kind of control`).toBe(kinds[chosen])
    if (isPhone(page)) await output.getByRole('button', { name: 'Done' }).click()
    else await wizard.heading.focus()
  }
  await show(wizard, step)
}

async function act(wizard: Wizard, step: string, action: Action): Promise<void> {
  const { page } = wizard
  if (action.does === 'type') return type(wizard, action)
  if (action.does === 'retype in the editor') return retype(wizard, step, action.anchor, action.text)
  if (action.does === 'choose') await choose(wizard, action.option)
  else if (action.does === 'reload') await page.reload()
  else {
    await wizard.heading.focus()
    await press(page, ['ControlOrMeta+z'])
  }
  return show(wizard, step)
}

/** Plays the visits, and checks the laws after each action. */
export async function wander(wizard: Wizard, visits: readonly Visit[]): Promise<void> {
  await wizard.open('high-availability')
  for (const { step, actions } of visits) {
    await show(wizard, step)
    for (const action of actions)
      await test.step(`${step}: ${JSON.stringify(action)}`, async () => {
        await act(wizard, step, action)
        await expectTidy(wizard.page)
      })
  }
}
