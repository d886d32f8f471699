import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { cursorKeys, editorVisitor, expect, test, type Wizard } from './page.ts'

test.use(editorVisitor)

const memoryPath = 'controlPlane.statefulSet.resources.limits.memory'

async function download(page: Page): Promise<{ name: string; text: string }> {
  const button = page.getByRole('main').getByRole('button', { name: /^Download \S+\.yaml/ })
  const [file] = await Promise.all([page.waitForEvent('download'), button.last().click()])
  return { name: file.suggestedFilename(), text: readFileSync(await file.path(), 'utf8') }
}

async function openFile(wizard: Wizard, { name, text }: { name: string; text: string }): Promise<void> {
  await wizard.open('open')
  await wizard.page
    .getByLabel('Choose files')
    .setInputFiles({ name, mimeType: '', buffer: Buffer.from(text) })
}

async function typeComment({ page, output }: Wizard, comment: string): Promise<void> {
  await output.locator('.monaco-editor .view-lines').click()
  await page.keyboard.press(cursorKeys.toEnd)
  await page.keyboard.type(comment)
}

for (const installer of ['Argo CD', 'Flux', 'Cluster API']) {
  test(`the file for ${installer} keeps its facts and comments through a change`, async ({
    wizard,
    page,
  }) => {
    await wizard.open('start')
    await page.getByRole('radio', { name: /^GKE/ }).click()
    await wizard.step('High availability')
    await wizard.fill('controlPlane.backingStore.etcd.deploy.statefulSet.highAvailability.replicas', '4')
    await wizard.step('Findings')
    await page.getByRole('button', { name: 'Accept…' }).first().click()
    await page.getByRole('textbox', { name: 'Reason' }).fill('two rooms')
    await page.getByRole('button', { name: 'Accept', exact: true }).click()
    await typeComment(wizard, '# Owner: team shop')
    await wizard.step('Install')
    if (installer === 'Cluster API') {
      await page.getByRole('radio', { name: 'More' }).click()
      await page.getByRole('combobox', { name: 'More tools' }).selectOption({ label: installer })
    } else {
      await page.getByRole('radio', { name: installer }).click()
    }
    const file = await download(page)
    expect(file.text).toMatch(
      / # vCluster Wizard: on Google GKE, from Highly[^]*two rooms[^]*# Owner: team shop/,
    )
    expect(file.text).not.toContain('localhost')

    await page.evaluate(() => [localStorage.clear(), sessionStorage.clear()])
    await page.goto('about:blank')
    await openFile(wizard, file)
    // The other objects of these files are listed first.
    if (installer !== 'Argo CD') await page.getByRole('button', { name: 'Open', exact: true }).click()
    await expect(wizard.heading).toHaveText('Changes to "my-vcluster"')
    await wizard.step('High availability')
    await wizard.fill(memoryPath, '6Gi')
    await expect(page.getByText('Even number of etcd members')).toHaveCount(0)
    await wizard.step('Apply')
    const changedFile = await download(page)
    const oldLines = new Set(file.text.split('\n'))
    expect(changedFile.text.split('\n').filter((line) => !oldLines.has(line))).toEqual([
      expect.stringContaining('memory: 6Gi'),
    ])
    expect(changedFile.text).toMatch(/on Google GKE[^]*two rooms[^]*# Owner: team shop/)
  })
}

test('Apply gives the text of the editor for a values file, without its old link', async ({
  wizard,
  page,
}) => {
  await wizard.open('install')
  const file = await download(page)
  expect(file.text).toBe(await wizard.values())
  const link =
    '# Made with vCluster Wizard. Open this configuration again:\n# https://wizard.example/#2.abc\n'
  await openFile(wizard, { ...file, text: link + file.text })
  await page.getByRole('button', { name: 'Open', exact: true }).click()
  expect(await wizard.values()).toBe(link + file.text)
  await typeComment(wizard, '# Raised in March')
  await wizard.step('High availability')
  await wizard.fill(memoryPath, '6Gi')
  await wizard.step('Apply')
  const { text } = await download(page)
  expect(text).toMatch(/^# Highly available[^]*6Gi[^]*# Raised in March/)
  expect(text).toBe(await wizard.values())
})
