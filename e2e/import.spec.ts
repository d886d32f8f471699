import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { faultsIn, looks } from './looks.ts'
import { expectFit } from './overflow.ts'
import { expect, test, type Wizard } from './page.ts'

const cases = join(import.meta.dirname, '../src/import/cases')
const read = (file: string): string => readFileSync(join(cases, file), 'utf8')

/** Simulates one step of dragging external data over the page. */
const drag = ({ page }: Wizard, type: string, transfer: { file?: [string, string]; text?: string }) =>
  page.evaluate(
    ([kind, { file, text }]) => {
      const data = new DataTransfer()
      if (file) data.items.add(new File([file[1]], file[0]))
      if (text !== undefined) data.setData('text/plain', text)
      const event = new DragEvent(kind, { dataTransfer: data, bubbles: true, cancelable: true })
      document.querySelector('main')?.dispatchEvent(event)
      return event.defaultPrevented
    },
    [type, transfer] as const,
  )

test('imports files dropped anywhere, but not text of the page or drops onto a dialog', async ({
  wizard,
  page,
}) => {
  await wizard.open('start')
  const file: [string, string] = ['app.yaml', read('argo-values-text.yaml')]
  const hint = page.getByText('Drop it here')
  expect(await drag(wizard, 'dragover', { file })).toBe(true)
  await expect(hint).toBeVisible()
  await drag(wizard, 'dragleave', { file })
  await expect(hint).toBeHidden()

  await drag(wizard, 'dragstart', {})
  expect(await drag(wizard, 'dragover', { text: 'x' })).toBe(false)
  await drag(wizard, 'dragend', {})
  expect(await drag(wizard, 'dragover', { text: 'x' })).toBe(true)
  await drag(wizard, 'dragleave', {})
  await wizard.more('About')
  await expect(page.getByRole('dialog')).toBeVisible()
  // Otherwise, the browser would open the file instead of the page.
  expect(await drag(wizard, 'drop', { file })).toBe(true)
  await page.keyboard.press('Escape')
  await expect(wizard.heading).toHaveText('Set up a virtual cluster')

  await drag(wizard, 'dragover', { file })
  await drag(wizard, 'drop', { file })
  await expect(hint).toBeHidden()
  await expect(wizard.heading).toHaveText('Changes to "team-b-vc"')

  await drag(wizard, 'drop', { text: read('helm-get-values.txt') })
  await expect(page.getByRole('textbox', { name: 'Running version' })).toHaveValue('')
  for (const [colorScheme, width] of looks) {
    await page.emulateMedia({ colorScheme, reducedMotion: 'reduce' })
    await page.setViewportSize({ width, height: 844 })
    expect(await faultsIn(page, { within: 'main' }), `${width}`).toEqual([])
    await expectFit(page)
  }
})

test('a file is imported even if it is dropped before the import has loaded', async ({ wizard, page }) => {
  const gate = new EventTarget()
  const dropped = once(gate, 'drop')
  await page.route('**/output-*.js', (route) => dropped.then(() => route.continue()))
  await wizard.open()
  expect(await drag(wizard, 'drop', { file: ['app.yaml', read('argo-values-text.yaml')] })).toBe(true)
  gate.dispatchEvent(new Event('drop'))
  await expect(wizard.heading).toHaveText('Changes to "team-b-vc"')
})

test('our own zip of one virtual cluster leads to the form, and not to a table', async ({
  wizard,
  page,
}, info) => {
  await wizard.open('install')
  await wizard.whole()
  const values = await wizard.values()
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: /^Notes and/ }).click()
  await page.getByRole('button', { name: 'Everything (zip)' }).click()
  await (await download).saveAs(info.outputPath('own.zip'))
  await page.getByRole('link', { name: 'Open existing' }).click()
  await page.locator('input[type=file]').first().setInputFiles(info.outputPath('own.zip'))
  await page.getByRole('main').getByRole('button', { name: 'Open', exact: true }).click()
  await expect(wizard.heading).toHaveText('Changes to "my-vcluster"')
  expect(await wizard.values()).toContain(values)
})
