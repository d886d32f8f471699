import { expectFit } from './overflow.ts'
import { expect, test } from './page.ts'

const sizes = [
  { width: 720, height: 450 },
  { width: 844, height: 390 },
  { width: 390, height: 844 },
  { width: 1280, height: 720 },
  { width: 1440, height: 900 },
]

test('code gets 40% of the height at every size, and the picture folds', async ({ wizard, page }) => {
  await wizard.open('high-availability')
  await wizard.whole()
  await page.getByRole('spinbutton', { name: 'etcd members' }).fill('4')
  await page.goto('./#output')
  const code = page.getByTestId('code-pane').or(page.getByTestId('plain-text').locator('..'))
  const measureCode = async (): Promise<number> => (await code.boundingBox())?.height ?? 0
  const pictureButton = wizard.output.getByRole('button', { name: 'Show the picture' })
  for (const size of sizes) {
    await page.setViewportSize(size)
    for (const tab of ['Manifests', 'values.yaml']) {
      const where = `${tab} at ${size.width} by ${size.height}`
      await wizard.tab(tab)
      await expect.poll(measureCode, where).toBeGreaterThanOrEqual(0.4 * size.height)
      await expect(code, where).toBeInViewport({ ratio: 0.99 })
      await expectFit(page, where)
    }
    await expect(pictureButton).toHaveAttribute('aria-expanded', String(size.height >= 720))
  }
  await page.getByTestId('code-pane').waitFor()
  const heightBelowPicture = await measureCode()
  await pictureButton.click()
  await expect.poll(measureCode).toBeGreaterThan(heightBelowPicture + 100)
})
