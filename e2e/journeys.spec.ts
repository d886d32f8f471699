import type { Locator, Page } from '@playwright/test'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseAllDocuments } from 'yaml'
import { defaultConfig } from '../src/core/config.ts'
import { expectSameInLink, provokeWarnings } from './main-job.ts'
import { expect, test, type Wizard } from './page.ts'

/** A user who follows the visible texts, with a click counter. */
class Visitor {
  clicks = 0
  readonly page: Page

  constructor(readonly wizard: Wizard) {
    this.page = wizard.page
  }

  async click(words: string): Promise<void> {
    this.clicks += 1
    await this.page.getByText(words, { exact: true }).filter({ visible: true }).first().click()
  }

  /** Chooses a tile or a card, or ticks a row. */
  async choose(name: string): Promise<void> {
    this.clicks += 1
    const named = { name: new RegExp(`^${name}`) }
    await this.page.getByRole('radio', named).or(this.page.getByRole('checkbox', named)).click()
  }

  async switchOn(name: string): Promise<void> {
    this.clicks += 1
    await this.page.getByRole('switch', { name, exact: true }).click()
  }

  /** Follows a link in the step list, whose name also contains the status. */
  async follow(name: string): Promise<void> {
    this.clicks += 1
    await this.page.getByRole('link', { name: new RegExp(`^${name}`) }).click()
  }

  /** Pastes a values file and continues with its settings. */
  async preload(text: string): Promise<void> {
    await this.follow('Open existing')
    await this.page.getByRole('textbox', { name: 'Running configuration' }).fill(text)
    await this.click('Start a new cluster from it')
  }

  /** Downloads the values file and returns its content. */
  download(): Promise<string> {
    this.clicks += 1
    return this.wizard.download('values.yaml')
  }
}

/** The complete example of the high availability guide. */
const guide = readFileSync(join(import.meta.dirname, 'fixtures/ha-guide.yaml'), 'utf8')

/** With a range of versions, it does not open as a running cluster by itself. */
const helmRelease = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: team, namespace: tenants}
spec:
  chart: {spec: {chart: vcluster, version: 0.36.x}}
  values:
    controlPlane:
      statefulSet: {highAvailability: {replicas: 3}} # no store to share
`

/** Visible share of the window that an element covers. */
async function shareOf(page: Page, part: Locator): Promise<number> {
  const box = await part.boundingBox()
  const { width, height } = page.viewportSize() ?? { width: 1, height: 1 }
  if (!box) return 0
  const across = Math.min(box.x + box.width, width) - Math.max(box.x, 0)
  const down = Math.min(box.y + box.height, height) - Math.max(box.y, 0)
  return (Math.max(across, 0) * Math.max(down, 0)) / (width * height)
}

test.describe('on a wide screen', () => {
  test.use({ viewport: { width: 1440, height: 900 } })

  test('gives the file and its command for a highly available cluster on GKE in three clicks, without scrolling @journey', async ({
    wizard,
    page,
  }) => {
    const visitor = new Visitor(wizard)
    await wizard.open()
    await visitor.choose('GKE')
    await expect(
      wizard.output.getByText(`# Highly available on Google GKE, vCluster ${defaultConfig.chart}`),
    ).toBeVisible()
    await expect(wizard.output.getByText('Survives one failed node')).toBeVisible()
    expect(await shareOf(page, wizard.output)).toBeGreaterThan(0.33)
    await visitor.click('Skip to Install')
    await expect(page.getByRole('main')).toContainText(/helm install my-vcluster [^]*--values=values\.yaml/)
    expect(await visitor.download()).toContain('# Highly available on Google GKE')
    expect(visitor.clicks).toBeLessThanOrEqual(3)
    // Everything from the title to the last command is in sight. Only what is optional follows below.
    const main = page.getByRole('main')
    await expect(main.getByRole('heading', { level: 1 })).toBeInViewport({ ratio: 1 })
    await expect(main.locator('ol pre').filter({ hasText: 'vcluster connect' })).toBeInViewport({ ratio: 1 })
  })
})

test('fixes the guide’s example in a few clicks and keeps its comments @journey', async ({
  wizard,
  page,
}) => {
  const visitor = new Visitor(wizard)
  await wizard.open()
  await visitor.preload(guide)
  await visitor.follow('Findings')
  await wizard.whole()
  const before = visitor.clicks
  for (const fix of ['Use no volume', 'Remove the priority class', 'Fix 2 of 2…']) {
    await visitor.click(fix)
    // A fix that changes one field needs no confirmation.
    if (fix !== 'Remove the priority class') await visitor.click('Apply')
    await expect(page.getByRole('dialog')).toHaveCount(0)
  }
  expect(visitor.clicks - before).toBeLessThanOrEqual(5)
  await expect(page.getByRole('main').getByText(/\d+ (warning|error)s?$/)).toHaveCount(0)
  await expect(page.getByRole('main').getByText('No warnings').first()).toBeVisible()
  const file = await visitor.download()
  for (const comment of guide.match(/#.*/g) ?? []) expect(file).toContain(comment)
})

test('takes the guide’s settings through the form without a dead end', async ({ wizard, page }) => {
  const visitor = new Visitor(wizard)
  const main = page.getByRole('main')
  const field = (name: string) => main.getByLabel(name, { exact: true }).and(page.locator('input'))
  const enter = async (query: string, name: string, value: string): Promise<void> => {
    await page.getByRole('combobox', { name: 'Search all settings' }).click()
    await expect(main.getByRole('heading', { name: 'All settings', level: 1 })).toBeVisible()
    await page.keyboard.insertText(query)
    await page.keyboard.press('Enter')
    await field(name).and(page.locator(':focus')).fill(value)
  }
  await wizard.open()
  await enter('lease duration', 'Lease duration', '60')
  await enter('etcd image', 'Tag', '3.6.4-0')
  await enter('rate limit', 'Max requests in flight', '800')
  await enter('minAvailable', 'Minimum available', '2')
  await expect(field('Maximum unavailable')).toHaveValue('')

  await enter(
    'controlPlane.statefulSet.scheduling.priorityClassName',
    'Priority class',
    'system-cluster-critical',
  )
  await main.getByRole('button', { name: 'Remove the priority class' }).press('Enter')
  await expect(field('Priority class')).toHaveValue('')
  await expect(field('Priority class')).toBeFocused()
  await page.keyboard.press('ControlOrMeta+z')
  await expect(field('Priority class')).toHaveValue('system-cluster-critical')

  await wizard.step('Backing store')
  await visitor.choose('External etcd')
  await expect(field('Endpoint')).toHaveAttribute('placeholder', /:2379$/)
  await field('Endpoint').fill('etcd.example.com:2379')
  await field('CA file').fill('/etc/etcd/ca.crt')
  await expect(main.getByRole('button', { name: 'Mount all 3 files in /etc/etcd' })).toBeVisible()
  await field('Client certificate').fill('/etc/etcd/client.crt')
  await field('Client key').fill('/etc/etcd/client.key')
  await expect(main.getByText('It will not start')).toHaveCount(0)
  const file = await visitor.download()
  for (const line of ['mountPath: /etc/etcd\n', 'minAvailable: 2', '--max-requests-inflight=800'])
    expect(file).toContain(line)
})

test('the five steps lead to the three warnings, and Copy, both downloads and a link have the result @journey', async ({
  wizard,
  page,
  browser,
}) => {
  await wizard.open()
  const values = await provokeWarnings(wizard)
  await expect(page.getByRole('main').getByRole('link', { name: '3 warnings' })).toBeVisible()
  expect(await wizard.values()).toBe(values)

  await wizard.tab(/^Manifests/)
  const manifests = await wizard.download('manifests')
  const etcd = parseAllDocuments(manifests).find((object) => object.get('kind') === 'StatefulSet')
  expect(etcd?.toJS()).toMatchObject({
    metadata: { name: 'my-vcluster-etcd' },
    spec: { replicas: 4, volumeClaimTemplates: [{ spec: { storageClassName: 'sc1' } }] },
  })
  expect(await wizard.outputText()).toBe(manifests)

  await expectSameInLink(wizard, await browser.newContext(), values)
})

test('opens a HelmRelease, reports what would fail and fixes it @journey', async ({ wizard, page }) => {
  const visitor = new Visitor(wizard)
  await wizard.open()
  await visitor.preload(helmRelease)
  await expect(page.getByRole('main').getByText('It will not start')).toBeVisible()
  await visitor.follow('Findings')
  await expect(page.getByRole('main').getByText('3 replicas cannot share one SQLite file')).toBeVisible()
  await visitor.click('Make it highly available')
  await expect(page.getByRole('main').getByText('It will not start')).toHaveCount(0)
  expect(await visitor.download()).toContain('replicas: 3')
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('creates a development cluster @journey', async ({ wizard, page }) => {
    const visitor = new Visitor(wizard)
    await wizard.open()
    await visitor.choose('EKS')
    await visitor.choose('Small')
    await visitor.follow('Result')
    await expect(
      wizard.output.getByText(`# Small on Amazon EKS, vCluster ${defaultConfig.chart}`),
    ).toBeVisible()
    expect(await shareOf(page, wizard.output)).toBeGreaterThan(0.7)
    const file = await visitor.download()
    expect(file).toContain('storageClass: gp3')
    expect(visitor.clicks).toBeLessThanOrEqual(4)
  })
})

const having = (kind: string, rest: object): unknown => expect.objectContaining({ kind, ...rest })

test('gives a team what it needs behind a quota and network isolation, and its Ingresses can be reached', async ({
  wizard,
  page,
}) => {
  const visitor = new Visitor(wizard)
  await wizard.open()
  await visitor.choose('EKS')
  await visitor.follow('Workloads')
  await wizard.whole()
  for (const need of ['Ingresses', 'Storage classes', 'Real nodes']) await visitor.switchOn(need)
  await visitor.click('Isolation')
  await visitor.switchOn('Quota')
  await page.getByRole('textbox', { name: 'CPU', exact: true }).fill('32')
  await visitor.switchOn('Network isolation')
  const warnings = wizard.steps.getByRole('link', { name: /warning|error/ })
  await expect(warnings.first()).toBeVisible()
  const allowFrom = page.getByRole('textbox', { name: 'Allow from' })
  await expect(allowFrom).toHaveAccessibleDescription(/cannot reach workloads/)
  await allowFrom.pressSequentially('ingress-nginx')
  // Only the host cluster can end the warning that EKS does not enforce network policies by default.
  await expect(allowFrom).not.toHaveAccessibleDescription(/cannot reach workloads/)
  await expect(wizard.steps.getByRole('link', { name: /^Findings/ })).toHaveAccessibleName(
    /^Findings\W*1 warning$/,
  )
  await expect(page.getByRole('main').getByText('Network policies may not be enforced')).toBeVisible()
  expect(visitor.clicks).toBeLessThanOrEqual(8)

  await wizard.tab(/^Manifests/)
  const objects = parseAllDocuments(await wizard.outputText()).map((parsed): unknown => parsed.toJS())
  const controller = {
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'ingress-nginx' } },
  }
  expect(objects).toContainEqual(
    having('NetworkPolicy', {
      metadata: expect.objectContaining({ name: 'vc-work-my-vcluster' }),
      spec: expect.objectContaining({ ingress: expect.arrayContaining([{ from: [controller] }]) }),
    }),
  )
  expect(objects).toContainEqual(
    having('ResourceQuota', { spec: { hard: expect.objectContaining({ 'limits.cpu': '64' }) } }),
  )
})

test('the manifests follow the form, and a list leads to each object @journey', async ({ wizard, page }) => {
  await wizard.open('high-availability')
  await wizard.whole()
  await wizard.tab(/^Manifests/)
  const lines = wizard.output.locator('.view-lines')
  await expect(lines).toContainText('kind:')
  const replicas = page.getByRole('spinbutton', { name: 'Control-plane replicas' })
  await replicas.fill('5')
  await expect(wizard.output.getByRole('status')).toContainText(['replicas: 3 → 5'])
  await expect(lines.getByText(/replicas:\s5/)).toBeInViewport()
  await expect(replicas).toBeFocused()
  await wizard.output.getByRole('combobox', { name: 'Go to an object' }).fill('service etcd-head')
  await page.keyboard.press('Enter')
  await expect(lines.getByText(/name:\smy-vcluster-etcd-headless/).first()).toBeInViewport()
})

for (const width of [390, 1024])
  test(`one click shows the whole list of storage classes, ${width} pixels wide`, async ({
    wizard,
    page,
  }) => {
    await page.setViewportSize({ width, height: 800 })
    await wizard.open('persistence')
    await page.getByRole('combobox', { name: 'Storage class' }).click()
    await expect(page.getByRole('listbox')).toBeInViewport({ ratio: 1 })
    await page.getByRole('option').last().click()
    await expect(page.getByRole('main').getByText('Warning: HDD storage for etcd')).toBeVisible()
  })
