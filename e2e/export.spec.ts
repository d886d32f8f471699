import { strFromU8, unzipSync } from 'fflate'
import { readFileSync } from 'node:fs'
import { faultsIn, looks } from './looks.ts'
import { expectFit } from './overflow.ts'
import { expect, test } from './page.ts'

test('the browser saves each download, and the last step is accessible in all themes and widths', async ({
  wizard,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await wizard.open('install')
  await page.getByRole('button', { name: /^Notes and other downloads/ }).click()
  const downloading = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Everything (zip)' }).click()
  const download = await downloading
  expect(download.suggestedFilename()).toBe('my-vcluster.zip')
  const files = unzipSync(readFileSync(await download.path()))
  expect(strFromU8(files['README.md'] ?? new Uint8Array())).toContain('# Virtual cluster')

  for (const tool of ['Helm', 'Flux']) {
    await page.getByRole('radio', { name: tool }).check()
    for (const [colorScheme, width] of looks) {
      await page.emulateMedia({ colorScheme })
      await page.setViewportSize({ width, height: 900 })
      await expect(page.getByRole('heading', { name: 'Connect' })).toBeVisible()
      expect(await faultsIn(page, { within: 'main' }), `${width}`).toEqual([])
      await expectFit(page)
    }
  }
})

test('the install command is a few keys from the title, and no command is cut off', async ({
  wizard,
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await wizard.open('install')
  const copy = page.getByRole('button', { name: /^Copy helm install/ })
  await expect(copy).toBeVisible()
  await wizard.heading.focus()
  // The summary, backups, three choices, the link and two folds of the check, the trial, the shell, Copy.
  for (let count = 0; count < 11; count++) await page.keyboard.press('Tab')
  await expect(copy).toBeFocused()
  for (const width of [1280, 390]) {
    await page.setViewportSize({ width, height: 720 })
    const commands = page.getByRole('main').locator('pre')
    expect(
      await commands.evaluateAll((all) => all.filter((item) => item.scrollWidth > item.clientWidth).length),
    ).toBe(0)
  }
})

test('on a phone, a download first shows the input that the file lacks, and takes its correction', async ({
  wizard,
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await wizard.open('persistence')
  await page.getByRole('textbox', { name: /Size$/ }).fill('50 GB')
  await page.getByRole('link', { name: /^Result/ }).click()
  await page.getByRole('button', { name: 'Download values.yaml' }).click()
  const dialog = page.getByRole('dialog', { name: 'Save values.yaml' })
  const message = await dialog.getByText(/^Your input is not in the file/).boundingBox()
  expect(message?.width).toBeGreaterThan(200)
  expect(await faultsIn(page, { within: 'dialog' })).toEqual([])
  await dialog.getByRole('button', { name: 'Use 50Gi' }).click()
  await expect(dialog.getByRole('button', { name: 'Save' })).toBeFocused()
  const downloading = page.waitForEvent('download')
  await page.keyboard.press('Enter')
  expect(readFileSync(await (await downloading).path(), 'utf8')).toContain('size: 50Gi')
})
