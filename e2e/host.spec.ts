import { expect, test } from './page.ts'

const nodes = [
  'NAME   STATUS   ROLES    AGE   VERSION',
  ...[1, 2, 3].map((index) => `n-${index}    Ready    <none>   12d   v1.35.1`),
].join('\n')

test('the result appears below the paste field, which does not move', async ({ wizard, page }) => {
  await wizard.open('start')
  await page.getByRole('button', { name: 'Check the host cluster' }).click()
  const field = page.getByRole('textbox', { name: 'Paste the output' })
  await field.click()
  const box = await field.boundingBox()
  await field.fill(nodes)
  await page.getByRole('dialog').getByRole('button', { name: 'Check the host cluster' }).click()
  await expect(page.getByRole('dialog').getByText(/Kubernetes 1\.35, 3 nodes/)).toBeInViewport()
  expect(await field.boundingBox()).toEqual(box)
})
