import type { Page } from '@playwright/test'
import { parse } from 'yaml'
import { cursorKeys, expect, test } from './page.ts'

test.use({ viewport: { width: 1280, height: 720 }, permissions: ['clipboard-read', 'clipboard-write'] })

async function paste(page: Page, text: string): Promise<void> {
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text)
  await page.keyboard.press('ControlOrMeta+v')
}

test('pasted YAML becomes rows, or a YAML box if rows cannot show it', async ({ wizard, page }) => {
  await wizard.openSmall('settings/controlPlane.statefulSet.env')
  await page.getByRole('button', { name: 'Add variable' }).click()
  await paste(page, '- name: DEBUG\n  value: "true"')
  await expect(page.locator(':focus')).toHaveValue('DEBUG')
  await paste(page, '- name: POD\n  valueFrom: {fieldRef: {fieldPath: metadata.name}}')
  await expect(page.locator('#setting textarea')).toBeFocused()
  expect(parse(await wizard.values()).controlPlane.statefulSet.env).toEqual([
    { name: 'DEBUG', value: 'true' },
    { name: 'POD', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
  ])
})

test('a key opens the box of its map, in which only a deleted default becomes null', async ({
  wizard,
  page,
}) => {
  await wizard.openSmall('settings/controlPlane.statefulSet.security.containerSecurityContext.runAsUser')
  const box = page.locator('#setting textarea')
  const readContext = async () =>
    parse(await wizard.download('values.yaml')).controlPlane.statefulSet.security.containerSecurityContext
  await page.getByRole('button', { name: 'Start from the default' }).click()
  await box.press(cursorKeys.toEnd)
  for (const _ of '\nrunAsUser: 0') await box.press('Backspace')
  await paste(page, '\nrunAsNonRoot: true')
  expect(await readContext()).toEqual({ runAsUser: null, runAsNonRoot: true })
  await expect(page.locator('#setting output').filter({ hasText: 'wrapper' })).toContainText('runAsUser')

  const rewrites = [
    () => paste(page, 'runAsUser: 7'),
    () => box.pressSequentially('runAsUser: 7'),
    () => box.press('Delete').then(() => paste(page, 'runAsUser: 7')),
  ]
  for (const rewrite of rewrites) {
    await box.press(cursorKeys.toEnd)
    await box.press('Backspace')
    await box.press('ControlOrMeta+a')
    await rewrite()
    expect(await readContext()).toEqual({ runAsUser: 7 })
    await expect(box).toHaveValue(/allowPrivilegeEscalation: false/)
  }
})

test('a setting replaces the tree, and the way back leads to the same row', async ({ wizard, page }) => {
  await wizard.openSmall('settings/controlPlane.statefulSet.env')
  const findRow = (path: string) => page.locator(`[data-setting="${path}"]`)
  await page.locator('#setting').getByRole('link', { name: 'All settings' }).click()
  await expect(findRow('controlPlane.statefulSet.env')).toBeFocused()

  const row = findRow('telemetry')
  for (const open of [() => row.click(), () => page.keyboard.press('Enter')]) {
    await row.focus()
    const position = await row.boundingBox()
    await open()
    await expect(row).toBeHidden()
    await expect(page.locator('#setting-name')).toBeFocused()
    await page.keyboard.press('Shift+Tab')
    await page.keyboard.press('Enter')
    await expect(row).toBeFocused()
    expect(await row.boundingBox()).toEqual(position)
  }
})
