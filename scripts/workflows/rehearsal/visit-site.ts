import { chromium, expect as baseExpect } from '@playwright/test'
import { buildClockScript } from '../../../src/testing/clock.setup.ts'
import { ensureBrowser } from '../../test/tools/find-browser.ts'

const expect = baseExpect.configure({ timeout: 30_000 })

/** @throws unless a new visitor starts on this version, with no errors but those of the team's own rules */
export async function visitSite(url: string, today: string, version: string): Promise<void> {
  const browser = await chromium.launch({
    executablePath: ensureBrowser(),
    args: ['--no-sandbox', '--disable-gpu', '--disable-background-networking', '--no-first-run'],
  })
  try {
    const page = await browser.newPage()
    await page.addInitScript(buildClockScript(today))
    await page.goto(url)
    const steps = page.getByRole('navigation', { name: 'Steps' })
    await steps.getByRole('link', { name: /^Distro/ }).click()
    await expect(page.getByRole('combobox', { name: 'vCluster version' }).locator(':checked')).toContainText(
      version,
    )
    await steps.getByRole('link', { name: /^Install/ }).click()
    await expect(page.getByRole('main')).toContainText(`--version=${version} `)
    // The rules of the manual reject the default registry and storage class on purpose.
    const findings = page.getByRole('region', { name: 'Open errors and warnings' })
    await expect(findings.getByRole('paragraph').filter({ hasText: 'Error:' })).toHaveText([
      /Platform team/,
      /Platform team/,
    ])
  } finally {
    await browser.close()
  }
}
