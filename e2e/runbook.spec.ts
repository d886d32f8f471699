import { faultsIn, looks } from './looks.ts'
import { expectFit } from './overflow.ts'
import { expect, test } from './page.ts'

test('the runbook has a working table of contents, prints alone, and is accessible in all themes and widths', async ({
  wizard,
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await wizard.open('backing-store')
  await page.getByRole('radio', { name: /Deployed etcd/ }).check()
  await page.getByRole('navigation', { name: 'Steps' }).getByRole('link', { name: 'Runbook' }).click()
  const runbook = page.getByRole('article', { name: 'Runbook' })
  await expect(runbook.getByRole('heading', { level: 1 })).toBeFocused()
  await page.getByRole('navigation', { name: 'Chapters' }).getByRole('button', { name: 'Restore' }).click()
  const heading = runbook.getByRole('heading', { name: 'Restore', exact: true })
  await expect(heading).toBeInViewport()
  await expect(heading).toBeFocused()

  await page.emulateMedia({ media: 'print', colorScheme: 'dark' })
  await expect(runbook.getByRole('heading', { name: 'Remove' })).toBeVisible()
  await expect(page.getByRole('banner')).toBeHidden()
  await expect(page.getByRole('button', { name: /^Copy/ }).first()).toBeHidden()
  const cut = await runbook.evaluate((element) => {
    const box = element.getBoundingClientRect()
    return { hidden: element.scrollHeight - box.height > 1, long: box.height > 2000 }
  })
  expect(cut).toEqual({ hidden: false, long: true })
  await page.emulateMedia({ media: 'screen' })

  for (const [colorScheme, width] of looks) {
    await page.emulateMedia({ colorScheme })
    await page.setViewportSize({ width, height: 900 })
    await expect(runbook.getByRole('region', { name: 'Back up' })).toBeVisible()
    expect(await faultsIn(page, { within: 'main' }), `${width}`).toEqual([])
    // Only the page's own box may scroll, and only vertically.
    await expectFit(page)
    expect(await runbook.evaluate((pane) => pane.scrollWidth <= pane.clientWidth)).toBe(true)
  }
})
