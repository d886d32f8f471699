import type { Page } from '@playwright/test'
import { readFileSync } from 'node:fs'
import { parse } from 'yaml'
import { expect, test, cursorKeys, editorVisitor } from './page.ts'

test.use(editorVisitor)

const snippet = `controlPlane:
  distro:
    k8s:
      apiServer:
        # Keep events for a day
        extraArgs:
          - --event-ttl=24h
  statefulSet:
    highAvailability:
      replicas: 5
`
const sentence = /It adds 1 setting, and changes \S+replicas \(controlPlane\) from 3 to 5\./

async function paste(page: Page, text: string, selectionKey = cursorKeys.toEnd): Promise<void> {
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text)
  await page.locator('[data-values-editor]').locator('textarea, .native-edit-context').first().focus()
  await page.keyboard.press(selectionKey)
  await page.keyboard.press('ControlOrMeta+v')
}

test('a pasted snippet is merged; pasted as text, it gets a finding whose fix merges it', async ({
  wizard,
  page,
}) => {
  await wizard.open('findings')
  await wizard.whole()
  await expect(page.getByTestId('code-pane')).toBeVisible()
  const notice = page.getByTestId('paste-notice')
  const original = await wizard.values()
  await paste(page, snippet)
  await expect(notice).toContainText(sentence)
  await expect(page.locator('.wizard-marked-line').first()).toBeVisible()
  expect(await wizard.values()).toContain('# Keep events for a day')
  await notice.getByRole('button', { name: 'Undo' }).click()
  await expect(page.getByTestId('code-pane').locator(':focus')).toHaveCount(1)
  expect(await wizard.values()).toBe(original)

  await paste(page, snippet)
  await notice.getByRole('button', { name: 'Paste as text' }).click()
  expect(await wizard.values()).toBe(original + snippet)
  const finding = page.locator('[data-finding="value-key-twice"]')
  await expect(finding).toContainText(/appears in lines \d+ and \d+/)
  await finding.getByRole('button', { name: 'Merge the repeated keys' }).click()
  await page.getByRole('dialog').getByRole('button', { name: 'Apply' }).click()
  await expect(finding).toHaveCount(0)
  expect((await wizard.values()).match(/^controlPlane:|backingStore:|replicas: 5/gm)).toHaveLength(3)
})

test('a typo in a list item and an abandoned key are reported at their lines', async ({ wizard, page }) => {
  await wizard.open('findings')
  await wizard.whole()
  await expect(page.getByTestId('code-pane')).toBeVisible()
  await paste(
    page,
    'controlPlane:\n  statefulSet:\n    env:\n      - name: A\n        value: b\n        vaule: c\n',
    'ControlOrMeta+a',
  )
  await expect(page.getByRole('alert').filter({ hasText: 'Line 6' })).toBeVisible()
  await expect(page.locator('.squiggly-error')).toHaveCount(1)
  await paste(
    page,
    'controlPlane:\n  statefulSet:\n    highAvailability:\n      replicas: 1\n      ',
    'ControlOrMeta+a',
  )
  await page.keyboard.type('lea')
  await expect(page.locator('.suggest-widget.visible')).toBeVisible()
  await expect(page.getByText('Helm rejects this file')).toHaveCount(0)
  await page.keyboard.press('Escape')
  await expect(page.locator('[data-finding="values-unreadable"]')).toContainText('Line 5')
})

test('a fragment without indentation gets a choice of places, and one Undo takes it back', async ({
  wizard,
  page,
}) => {
  await wizard.open('findings')
  await wizard.whole()
  await expect(page.getByTestId('code-pane')).toBeVisible()
  const notice = page.getByTestId('paste-notice')
  const original = await wizard.values()
  await paste(page, 'tolerations:\n- key: dns\noperator: Exists\n')
  await notice.getByRole('button', { name: 'CoreDNS' }).click()
  await expect(notice).toContainText('at controlPlane.coredns.deployment. It restores the lost indentation')
  expect(parse(await wizard.values()).controlPlane.coredns.deployment.tolerations).toEqual([
    { key: 'dns', operator: 'Exists' },
  ])
  await notice.getByRole('button', { name: 'Undo' }).click()
  expect(await wizard.values()).toBe(original)

  await paste(page, 'sync:\n  toHost:\n    ', 'ControlOrMeta+a')
  await page.keyboard.type('ingr')
  await expect(page.locator('.suggest-widget.visible')).toBeVisible()
  await expect(page.getByText('Unfinished line').first()).toBeVisible()
  await expect(page.locator('[data-finding="value-refused"]')).toHaveCount(0)
  await page.keyboard.press('Escape')
  await expect(page.locator('[data-finding="value-refused"]')).toBeVisible()
})

test('a repaired paste leaves a cursor, so the next key keeps the file', async ({ wizard, page }) => {
  await wizard.open('findings')
  await expect(page.getByTestId('code-pane')).toBeVisible()
  await paste(page, 'controlPlane:\ncoredns:\ndeployment:\nreplicas: 4', 'ControlOrMeta+a')
  await expect(page.getByTestId('paste-notice')).toBeVisible()
  await page.keyboard.press('Enter')
  expect(parse(await wizard.values())).toEqual({ controlPlane: { coredns: { deployment: { replicas: 4 } } } })
})

test('the plain editor of a phone merges too', async ({ wizard, page }) => {
  await page.setViewportSize({ width: 390, height: 800 })
  await page.goto('./#output')
  await page.getByRole('button', { name: 'Edit', exact: true }).click()
  await expect(page.getByTestId('paste-notice')).toBeAttached()
  await paste(page, snippet)
  await expect(page.getByTestId('paste-notice')).toContainText(sentence)
  wizard.expectClean()
})

test('at 200% zoom, three snippets and the form end in the file and its command @journey', async ({
  wizard,
  page,
}) => {
  await page.setViewportSize({ width: 720, height: 450 })
  await wizard.open('persistence')
  await page.getByRole('main').getByLabel('Size', { exact: true }).first().fill('50Gi')
  await page.getByRole('link', { name: /^Result/ }).click()
  await page.getByRole('button', { name: 'Edit', exact: true }).click()
  await expect(page.getByTestId('paste-notice')).toBeAttached()
  await paste(page, 'sync:\n  toHost:\n    ingresses:\n      enabled: true\n')
  await paste(page, 'controlPlane:\n  proxy:\n    extraSANs: [shop.example.com]\n')
  await paste(page, snippet)
  await expect(page.getByTestId('paste-notice')).toContainText(sentence)
  const code = await page.locator('[data-values-editor] textarea').boundingBox()
  expect(code?.height).toBeGreaterThanOrEqual(0.4 * 450)

  await page.goto('./#install')
  const main = page.getByRole('main')
  const download = page.waitForEvent('download')
  await main
    .getByRole('button', { name: /^Download/ })
    .first()
    .click()
  const values = readFileSync(await (await download).path(), 'utf8')
  expect(parse(values)).toMatchObject({
    sync: { toHost: { ingresses: { enabled: true } } },
    controlPlane: {
      proxy: { extraSANs: ['shop.example.com'] },
      statefulSet: { highAvailability: { replicas: 5 } },
      backingStore: { etcd: { deploy: { enabled: true } } },
    },
  })
  expect(values).toContain('size: 50Gi')
  await expect(main).toContainText(/helm install my-vcluster [^]*--values=values\.yaml/)
})

test('the settings of a pasted command are merged with one click, and one Undo', async ({ wizard, page }) => {
  await wizard.open()
  await wizard.whole()
  await expect(page.getByTestId('code-pane')).toBeVisible()
  const original = await wizard.values()
  await paste(
    page,
    'helm install shop loft/vcluster --version 0.30.0 --set telemetry.enabled=false,telemetry.machineID=a',
  )
  await page.getByRole('button', { name: 'Merge its 2 settings' }).click()
  expect(await wizard.values()).toBe(`${original}telemetry:\n  enabled: false\n  machineID: a\n`)
  await page.getByTestId('paste-notice').getByRole('button', { name: 'Undo' }).click()
  expect(await wizard.values()).toBe(original)
})

test('the code blocks of an answer get one offer, unless they are alternatives', async ({ wizard, page }) => {
  const answer = (...blocks: readonly string[]): string =>
    blocks.map((block) => `Then set:\n\n\`\`\`yaml\n${block}\n\`\`\`\n`).join('\n')
  const notice = page.getByTestId('paste-notice')
  await wizard.open()
  await wizard.whole()
  await expect(page.getByTestId('code-pane')).toBeVisible()
  const original = await wizard.values()
  const telemetry = 'telemetry:\n  enabled: false'

  await paste(
    page,
    answer(telemetry, 'controlPlane:\n  backingStore:\n    database: {embedded: {enabled: true}}'),
  )
  await expect(notice).toContainText('would add the error')
  await expect(notice.getByRole('button')).toHaveText(['Undo'])
  await notice.getByRole('button', { name: 'Undo' }).click()

  await paste(page, answer(telemetry, '# ours\nlogging:\n  encoding: json'))
  await notice.getByRole('button', { name: 'Merge its 2 settings' }).click()
  expect(await wizard.values()).toBe(`${original}${telemetry}\n# ours\nlogging:\n  encoding: json\n`)
})
