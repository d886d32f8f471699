import { readFileSync } from 'node:fs'
import type { Page } from '@playwright/test'
import { faultsIn } from './looks.ts'
import { expectFit } from './overflow.ts'
import { expect, test } from './page.ts'

async function downloadBy(page: Page, name: RegExp) {
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('main').getByRole('button', { name }).last().click(),
  ])
  return { name: download.suggestedFilename(), mimeType: '', buffer: readFileSync(await download.path()) }
}

test('three teams get a larger disk, for one or for all, also after a reload', async ({ wizard, page }) => {
  await wizard.open('install')
  await page.getByRole('radio', { name: 'Argo CD' }).click()
  await page.getByRole('button', { name: /^How many/ }).click()
  await page.getByRole('radio', { name: 'Several' }).click()
  await page.getByRole('textbox', { name: 'Names' }).fill('payments, search, mobile')
  const zip = await downloadBy(page, /^Download/)
  await page.getByRole('link', { name: 'Open existing' }).click()
  await page.getByLabel('Choose files').setInputFiles(zip)
  await page.getByRole('button', { name: 'payments' }).click()
  await page.getByRole('button', { name: 'Open payments' }).click()
  await expect(wizard.heading).toHaveText('Changes to "payments"')
  await wizard.step('Persistence')
  await wizard.fill('controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.size', '20Gi')
  await wizard.step('Apply')
  await expect(
    page.getByRole('region', { name: 'Changes in vclusters/clusters/payments.yaml' }),
  ).toContainText('size: 20Gi')
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme })
    expect(await faultsIn(page)).toEqual([])
  }

  await page.reload()
  await expect(page.getByText('Choose your folder again')).toBeVisible()
  await expect(page.getByRole('heading', { name: 'Back up' })).toHaveCount(0)
  await page.getByLabel('Choose files').setInputFiles(zip)
  await page.getByRole('radio', { name: 'All 3' }).click()
  const patch = (await downloadBy(page, /^Download the patch/)).buffer.toString()
  expect(patch.match(/^[+-].*/gm)).toEqual([
    '--- a/vclusters/values.yaml',
    '+++ b/vclusters/values.yaml',
    expect.stringMatching(/^- +size: \d+Gi/),
    expect.stringMatching(/^\+ +size: 20Gi/),
  ])
  await page.setViewportSize({ width: 390, height: 844 })
  await expectFit(page, 'Apply')
})

const application = `apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: maple, namespace: argocd}
spec:
  destination: {name: in-cluster, namespace: maple}
  syncPolicy: {automated: {prune: true}}
  source:
    repoURL: https://charts.loft.sh
    chart: vcluster
    targetRevision: 0.36.1
    helm:
      valuesObject:
        telemetry:
          enabled: false
`

test('a new memory limit in one file takes three steps', async ({ wizard, page }) => {
  await wizard.open('open')
  await page
    .getByLabel('Choose files')
    .setInputFiles({ name: 'maple.yaml', mimeType: '', buffer: Buffer.from(application) })
  await expect(wizard.heading).toHaveText('Changes to "maple"')
  await wizard.step('High availability')
  await page
    .getByRole('button', { name: /^CPU and memory/ })
    .first()
    .click()
  await wizard.fill('controlPlane.statefulSet.resources.limits.memory', '6Gi')
  await wizard.step('Apply')
  const titles = page.getByRole('main').getByRole('listitem').getByRole('heading')
  await expect(titles).toHaveText([/Change maple.yaml/, /Deploy the change/, /Check the result/])
  expect((await downloadBy(page, /^Download maple.yaml/)).buffer.toString()).toMatch(
    /^apiVersion[^]*memory: 6Gi/,
  )
  await page.getByText('Optional: back up first').click()
  await expect(titles).toContainText(['Check what runs', 'Back up'])
})

const pinnedRelease = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: maple, namespace: maple}
spec:
  chart: {spec: {chart: vcluster, version: 0.35.3}}
  values:
    controlPlane:
      distro: {k8s: {image: {tag: v1.32.1}}}
      statefulSet: {highAvailability: {replicas: 3}}
      backingStore: {etcd: {deploy: {enabled: true, statefulSet: {highAvailability: {replicas: 3}}}}}
`

test('a stricter rule asks first, and optional upgrades have their own download', async ({
  wizard,
  page,
}) => {
  await wizard.open('open')
  await page
    .getByLabel('Choose files')
    .setInputFiles({ name: 'maple.yaml', mimeType: '', buffer: Buffer.from(pinnedRelease) })
  await expect(wizard.heading).toHaveText('Changes to "maple"')
  await page.getByRole('combobox', { name: 'Target version' }).selectOption('0.36')
  await wizard.step('Scheduling')
  await page
    .locator('[data-severity]', { hasText: 'etcd members' })
    .getByRole('button', { name: 'Require different nodes' })
    .click()
  await expect(page.getByRole('dialog')).toContainText('the node or zone of its volume')
  await page.getByRole('dialog').getByRole('button', { name: 'Apply' }).click()
  await wizard.step('Apply')
  await expect(page.getByRole('heading', { name: 'Check that nodes match the volumes' })).toBeVisible()
  expect((await downloadBy(page, /^Download maple.yaml/)).buffer.toString()).toContain('v1.32.1')
  await page.getByText('Optional, afterwards').click()
  expect((await downloadBy(page, /^Download the optional upgrades/)).name).toMatch(/optional-files\.zip$/)
})

test('a typed default changes one line of a HelmRelease, and keeps its comment', async ({ wizard, page }) => {
  const file = `${pinnedRelease.split('      distro')[0]}      statefulSet:
        resources:
          limits:
            memory: 2Gi  # raised in March
`.replace('0.35.3', '0.36.1')
  await wizard.open('open')
  await page
    .getByLabel('Choose files')
    .setInputFiles({ name: 'maple.yaml', mimeType: '', buffer: Buffer.from(file) })
  await expect(wizard.heading).toHaveText('Changes to "maple"')
  await wizard.step('High availability')
  const path = 'controlPlane.statefulSet.resources.limits.memory'
  await wizard.reveal(path)
  await wizard.input(path).clear()
  await wizard.input(path).pressSequentially('4Gi')
  await wizard.input(path).blur()
  await expect(wizard.input(path)).toHaveValue('4Gi')
  await wizard.step('Apply')
  expect((await downloadBy(page, /^Download maple.yaml/)).buffer.toString()).toBe(file.replace('2Gi', '4Gi'))
})
