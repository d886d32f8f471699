import { expect, test } from './page.ts'
import { printForbidden, printWizardTable } from '../src/core/cluster/host/outputs.fixture.ts'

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

test('Install checks the host with one paste, whose result fits a phone', async ({ wizard, page }) => {
  await wizard.open('install')
  await page.setViewportSize({ width: 390, height: 844 })
  await page.getByRole('button', { name: 'Run one command and paste its output' }).click()
  const dialog = page.getByRole('dialog')
  const rows = ['a', 'b', 'c'].map((NAME) => ({
    KIND: 'Node',
    NAME,
    ZONE: NAME,
    READY: 'True',
    CPU: '8',
    MEMORY: '32Gi',
  }))
  await dialog
    .getByRole('textbox', { name: 'Paste the output' })
    .fill(printWizardTable('host', ...rows) + printForbidden('resourcequotas'))
  await dialog.getByRole('button', { name: 'Check the host cluster' }).click()
  await expect(dialog.getByText(/^Changed to suit/)).not.toContainText('controlPlane.')
  expect((await dialog.locator('output').first().boundingBox())?.width).toBeLessThan(390)
  await dialog.getByRole('button', { name: 'Done' }).click()
  await expect(page.getByText('large enough', { exact: true })).toBeVisible()
  await expect(page.getByText('Not read (forbidden): quotas.')).toBeVisible()
})

test('a pool is one choice and one undo step, and its taint is asked for at its field', async ({
  wizard,
  page,
}) => {
  const taint = { TAINTS: 'dedicated', 'TAINT-VALUES': 'vc', EFFECTS: 'NoSchedule' }
  const rows = ['apps', 'cp'].flatMap((AGENTPOOL) =>
    ['a', 'b', 'c'].map((ZONE) => ({
      KIND: 'Node',
      NAME: AGENTPOOL + ZONE,
      READY: 'True',
      ZONE,
      AGENTPOOL,
      ...(AGENTPOOL === 'cp' && taint),
    })),
  )
  await wizard.open('start')
  await page.getByRole('button', { name: 'Check the host cluster' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.getByRole('textbox', { name: 'Paste the output' }).fill(printWizardTable('host', ...rows))
  await dialog.getByRole('button', { name: 'Check the host cluster' }).click()
  await dialog.getByRole('button', { name: 'Done' }).click()
  await wizard.step('Scheduling')
  await page.getByRole('radio', { name: 'A node pool' }).click()
  const pool = page.getByRole('combobox', { name: /^Node pool/ })
  const taintField = page.getByRole('textbox', { name: /^Taint of the pool/ })

  await pool.click()
  await page.getByRole('option', { name: 'cp 3 nodes · 3 zones · tainted' }).click()
  await expect(taintField).toHaveValue('dedicated=vc:NoSchedule')
  await pool.fill('ap')
  await pool.press('ArrowDown')
  await pool.press('Enter')
  await expect(pool).toHaveValue('apps')
  await expect(taintField).toHaveValue('')
  await pool.click()
  await page.getByRole('option', { name: /^cp/ }).click()
  await expect(taintField).toHaveValue('dedicated=vc:NoSchedule')
  await pool.press('ControlOrMeta+z')
  await expect(pool).toHaveValue('apps')
  await expect(taintField).toHaveValue('')

  await pool.fill('cp')
  await pool.blur()
  await expect(taintField).toHaveAccessibleDescription(/The node pool is tainted/)
  await page.getByRole('button', { name: 'Tolerate the taint' }).click()
  await expect(taintField).toHaveValue('dedicated=vc:NoSchedule')
  await expect(page.locator('#main [data-severity="error"]')).toHaveCount(0)
})
