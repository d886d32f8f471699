import { expect, test } from './page.ts'

/** Replaces text nodes as a browser's translation does, but keeps the words. */
function translatePage(): void {
  const translate = (): void => {
    for (const parent of document.body.querySelectorAll<HTMLElement>(':not(font, script, style, option)')) {
      const texts = [...parent.childNodes].filter((node) => node instanceof Text && parent.translate)
      for (const node of texts)
        node.replaceWith(Object.assign(document.createElement('font'), { textContent: node.textContent }))
    }
  }
  translate()
  new MutationObserver(translate).observe(document.body, { childList: true, subtree: true })
}

test('a translated page keeps its counts and verdicts up to date, and its code as it is', async ({
  wizard,
  page,
}) => {
  const main = page.getByRole('main')
  const translatedCode = page.locator(':is(pre, code, bdi, .view-lines) font')
  await wizard.open('high-availability')
  await wizard.whole()
  await page.evaluate(translatePage)
  await page.getByRole('button', { name: 'More etcd members' }).click()
  await expect(main.getByRole('link', { name: /1 warning/ })).toBeVisible()
  await wizard.step('Scheduling')
  await page.getByRole('combobox', { name: 'Control plane, Anti-affinity' }).selectOption({ label: 'None' })
  await main.getByRole('link', { name: /2 warnings/ }).click()
  await main.getByRole('button', { name: /^Use 3/ }).click()
  await expect(main.getByRole('link', { name: /1 warning/ })).toBeVisible()
  await wizard.share()
  await page.keyboard.press('Escape')
  await wizard.steps.getByRole('link', { name: /^Install/ }).click()
  await expect(main).toContainText('helm install')
  await expect(page.locator('.view-lines')).toBeVisible()
  await expect(translatedCode).toHaveCount(0)
  await expect(wizard.heading.locator('font')).toBeVisible()
  expect(await wizard.values()).toContain('replicas: 3')

  await page.getByRole('link', { name: 'Troubleshoot' }).first().click()
  await page
    .getByRole('textbox', { name: 'Paste what you see' })
    .fill('etcdserver: mvcc: database space exceeded')
  await page.getByRole('button', { name: 'Find the cause' }).click()
  await expect(main.locator('pre').first()).toBeVisible()
  await expect(translatedCode).toHaveCount(0)
})
