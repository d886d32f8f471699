import type { Locator, Page } from '@playwright/test'
import { defaultConfig } from '../src/core/config.ts'
import { faultsIn } from './looks.ts'
import { expectFit } from './overflow.ts'
import { expect, test } from './page.ts'

const summary = (page: Page): Locator => page.getByTestId('compare-summary')
const against = (page: Page): Locator => page.getByRole('combobox', { name: 'Compare with' })

async function part(page: Page, name: 'Values' | 'Manifests'): Promise<void> {
  await page.getByRole('radiogroup', { name: 'Part' }).getByRole('radio', { name }).check()
}

const violations = (page: Page): Promise<readonly string[]> =>
  faultsIn(page, { within: '[aria-label="Output"]' })

test('loads charts on demand, retries after a reload, and shows differences in the editor', async ({
  wizard,
  page,
}) => {
  const asked: string[] = []
  page.on('request', (request) => asked.push(request.url()))
  await wizard.openSmall()
  await expect(page.getByTestId('code-pane')).toBeVisible()
  const of = (name: RegExp): string[] => asked.filter((url) => name.test(url))
  expect(of(/ComparePane|DiffPane|\/0\.24-/)).toEqual([])
  await wizard.outputMenu('Compare')
  await expect(summary(page)).toBeVisible()
  expect(of(/\/0\.24-/)).toEqual([])

  await page.route(/\/0\.24-/, (route) => route.abort())
  await against(page).selectOption('0.24')
  await expect(page.getByText('Could not load chart 0.24')).toBeVisible()
  await page.unroute(/\/0\.24-/)
  // Browsers request a script only once.
  await expect
    .poll(() => page.evaluate(() => (history.state as { tab?: string } | null)?.tab))
    .toBe('compare')
  const reloaded = page.waitForEvent('load')
  await page.getByRole('button', { name: 'Reload' }).click()
  await reloaded
  await against(page).selectOption('0.24')
  await expect(summary(page)).toContainText('vCluster 0.24')
  // The browser reports failed requests itself.
  expect(wizard.complaints.every((text) => text.includes('net::ERR_FAILED'))).toBe(true)
  wizard.complaints.length = 0

  const lines = page.getByTestId('diff-pane').locator('.view-lines').last()
  expect(await violations(page)).toEqual([])
  await part(page, 'Manifests')
  await page.getByRole('radio', { name: /StatefulSet my-vcluster/ }).check()
  await expect(lines).toContainText('vClusterConfigHash')
  await expect(lines).not.toContainText('kind: Secret')
  expect(await violations(page)).toEqual([])
})

test('on phones, differences are plain lines that fit, with large enough buttons', async ({
  wizard,
  page,
}) => {
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' })
  await page.setViewportSize({ width: 390, height: 800 })
  await wizard.openSmall('output')
  await wizard.outputMenu('Compare')
  for (const other of ['defaults', '0.24'])
    for (const name of ['Values', 'Manifests'] as const) {
      await against(page).selectOption(other)
      await part(page, name)
      await expect(summary(page)).toBeVisible()
      await expectFit(page)
      expect(await violations(page)).toEqual([])
    }
  await expect(page.getByTestId('plain-diff')).toContainText(`chart: vcluster-${defaultConfig.chart}.`)
  await expect(page.getByTestId('diff-pane')).toHaveCount(0)
  const small = await wizard.output
    .locator('button, select, summary, label:has(input)')
    .evaluateAll((all) =>
      all
        .filter((item) => item.getClientRects().length > 0 && item.getBoundingClientRect().height < 38)
        .map((item) => `${item.tagName} ${item.textContent}`),
    )
  expect(small).toEqual([])
})
