import { readFile } from 'node:fs/promises'
import type { Route } from '@playwright/test'
import { defaultConfig } from '../src/core/config.ts'
import { expect, test } from './page.ts'

/** Matches the file of a lazily loaded part. It may be missing after a newer version was deployed. */
const fileOf = (name: string): RegExp => new RegExp(`/${name}-[^/]*\\.js$`)
const says = 'Part of the wizard could not be loaded'

test('without rules and output, the form still works, and a reload restores them and keeps the work', async ({
  page,
}) => {
  const gone = [fileOf('engine'), fileOf('output')]
  for (const file of gone) await page.route(file, (route) => route.abort())
  await page.goto('./')
  const output = page.getByRole('region', { name: 'Output' })
  await expect(output.getByText(says)).toBeVisible()
  await expect(page.getByRole('banner').getByText(says)).toBeVisible()
  const small = page.getByRole('radio', { name: /^Throw-away/ })
  await small.click()
  await expect(small).toBeChecked()
  for (const file of gone) await page.unroute(file)
  const reloaded = page.waitForEvent('load')
  await output.getByRole('button', { name: 'Reload' }).click()
  await reloaded
  await expect(output).toContainText('If its node fails, all data is lost')
  await expect(output.getByText(says)).toHaveCount(0)
  await expect(small).toBeChecked()
})

test('without the picture, the values can still be copied', async ({ wizard, page }) => {
  // Only the picture asks for the height of the window.
  await page.addInitScript(() => {
    const match = matchMedia.bind(window)
    window.matchMedia = (query) => {
      if (query === '(max-height: 719px)') throw new Error('planted')
      return match(query)
    }
  })
  await wizard.open('distro')
  await expect(page.getByRole('banner').getByText(says)).toBeVisible()
  await wizard.whole()
  expect(await wizard.values()).toContain('controlPlane:')
  wizard.complaints.length = 0
})

test('reports that the code for accept comments is missing', async ({ wizard, page }) => {
  await page.route(fileOf('apply-team-file'), (route) => route.abort())
  await page.route(fileOf('editor'), (route) => route.abort())
  await wizard.open()
  await page.getByRole('button', { name: 'Dismiss' }).click()
  await wizard.output.getByRole('button', { name: 'Edit', exact: true }).click()
  const failure = page.getByRole('banner').getByText(says)
  await expect(failure).toHaveCount(0)
  await wizard.output.getByRole('textbox').fill('# vcluster-wizard: accept netpol-cni: Checked\n')
  await expect(failure).toBeVisible()
  wizard.complaints.length = 0
})

test('without the editor, all outputs are there and the values can be edited as plain text', async ({
  wizard,
  page,
}) => {
  await page.route(fileOf('editor'), (route) => route.abort())
  await wizard.open()
  await expect(page.getByRole('banner').getByText(says)).toBeVisible()
  await page.getByRole('button', { name: 'Dismiss' }).click()
  await wizard.output.getByRole('button', { name: 'Edit', exact: true }).click()
  await wizard.output.getByRole('textbox').fill('telemetry: {enabled: false}\n')
  await wizard.tab(/^Manifests/)
  await expect(wizard.output.getByRole('tabpanel')).toContainText('kind: StatefulSet')
  wizard.complaints.length = 0
})

test(
  'reports missing dialogs and chart versions, and applies edits once the chart has loaded',
  { tag: '@network' },
  async ({ wizard, page }) => {
    const stopped: Route[] = []
    let isOpen = false
    await page.route(fileOf('ShareDialog'), (route) => route.abort())
    await page.route(fileOf('0\\.24'), (route) => route.abort())
    await page.route(fileOf('0\\.25'), (route) => (isOpen ? route.continue() : void stopped.push(route)))
    await wizard.open('distro')
    await wizard.whole()
    const failure = page.getByRole('banner').getByText(says)
    await page.getByRole('button', { name: 'Share' }).click()
    await expect(failure).toBeVisible()
    await page.getByRole('button', { name: 'Dismiss' }).click()

    const version = page.getByRole('combobox', { name: 'vCluster version' })
    const replicas = page.getByRole('spinbutton', { name: 'Control-plane replicas' })
    await wizard.step('High availability')
    await replicas.fill('4')
    await wizard.step('Distro')
    await version.selectOption('0.24')
    await expect(failure).toBeVisible()
    await expect(version).toHaveValue(defaultConfig.chart)
    // The previous page would answer the next questions as well.
    const reloaded = page.waitForEvent('load')
    await page.getByRole('button', { name: 'Reload' }).click()
    await reloaded
    await expect(failure).toHaveCount(0)
    await wizard.whole()

    await version.selectOption('0.25')
    await expect(version).toHaveValue('0.25')
    await wizard.step('High availability')
    await expect(replicas).toHaveValue('4')
    await replicas.fill('5')
    await wizard.tab(/^Manifests/)
    await expect(replicas).toHaveValue('5')
    isOpen = true
    for (const route of stopped) await route.continue()
    await expect.poll(() => wizard.outputText()).toMatch(/chart: vcluster-0\.25\.[^]*replicas: 5/)
    wizard.complaints.length = 0
  },
)

test(
  'Copy, Download and Share wait for a version that is loading',
  { tag: '@network' },
  async ({ wizard, page }) => {
    const clipboard = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText())
    const clickWhileLoading = async (version: string, name: RegExp): Promise<void> => {
      const stopped: Route[] = []
      let isOpen = false
      await page.route(fileOf(version), (route) => (isOpen ? route.continue() : void stopped.push(route)))
      await page.getByRole('combobox', { name: 'vCluster version' }).selectOption(version)
      await page.getByRole('button', { name }).first().click()
      // Long enough for a button that does not wait to finish.
      await page.waitForTimeout(1000)
      expect(stopped).not.toEqual([])
      isOpen = true
      for (const route of stopped) await route.continue()
    }
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await wizard.openSmall('distro')
    await wizard.whole()

    const [file] = await Promise.all([page.waitForEvent('download'), clickWhileLoading('0.30', /^Download/)])
    expect(await readFile(await file.path(), 'utf8')).toContain('vCluster 0.30')
    await clickWhileLoading('0.27', /^Copy/)
    await expect.poll(clipboard).toContain('vCluster 0.27')
    await clickWhileLoading('0.24', /^Share$/)
    await expect(page.getByRole('dialog', { name: /copied/i })).toBeVisible()
    await expect(page.getByRole('textbox', { name: 'Link', exact: true })).toHaveValue(await clipboard())
  },
)
