import { mkdirSync } from 'node:fs'
import { withSite } from './with-site.ts'

/** `npm run pictures`: screenshots of the page for the README, light and dark, in `docs`. */

mkdirSync('docs', { recursive: true })
await withSite(async (browser, url) => {
  for (const colorScheme of ['light', 'dark'] as const) {
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, colorScheme })
    await page.goto(url)
    await page.getByTestId('code-pane').waitFor()
    await page.getByRole('radio', { name: /^GKE/ }).click()
    // Waits until the notice and the highlights of recent changes are gone.
    await page.mouse.move(0, 0)
    await page.waitForTimeout(9000)
    await page.screenshot({ path: `docs/wizard-${colorScheme}.png` })
    await page.getByRole('link', { name: /^High availability/ }).click()
    await page.getByRole('tab', { name: /^Manifests/ }).click()
    await page.getByRole('radio', { name: 'From your values' }).click()
    await page.getByRole('spinbutton', { name: 'etcd members' }).fill('4')
    await page.getByRole('region', { name: 'Where this line comes from' }).getByText('Even number').waitFor()
    await page.screenshot({ path: `docs/manifests-${colorScheme}.png` })
    await page.close()
  }
})
