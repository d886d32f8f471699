import { screen, waitFor, within } from '@testing-library/react'
import { assert, beforeAll, expect, test } from 'vitest'
import { parseKubectlOutput } from '../../core/cluster/host/index.ts'
import { emptyHostFacts } from '../../core/checks/engine/example-config.ts'
import { recordedOutput } from '../recorded-outputs.fixture.tsx'
import { applyPatch, defaultConfig, type Config } from '../../core/index.ts'
import { openPage, type TestPage, clickWhenEnabled } from '../page.fixture.tsx'
import { getWizardState } from '../base/state/store.ts'

// The view is loaded on first use, which can be slow on a busy machine.
beforeAll(() => import('./Findings.tsx'), 60_000)

const fourMembers: Config = {
  ...defaultConfig,
  cluster: { ...defaultConfig.cluster, nodes: 3 },
  overrides: {
    controlPlane: {
      statefulSet: { highAvailability: { replicas: 3 } },
      backingStore: {
        etcd: { deploy: { enabled: true, statefulSet: { highAvailability: { replicas: 4 } } } },
      },
    },
  },
}
const rows = (): HTMLElement[] => [...document.querySelectorAll<HTMLElement>('main [data-finding]')]

async function openFindings(config = fourMembers): Promise<TestPage> {
  const page = await openPage({ at: 'findings', config })
  await waitFor(() => expect(rows()).not.toEqual([]))
  return page
}

function rowOf(rule: string) {
  const row = rows().find((element) => element.dataset['finding'] === rule)
  if (!row) throw new Error(`No finding of ${rule}`)
  return within(row)
}
const found = (severity: string): string[] =>
  getWizardState()
    .view.findings.filter((finding) => finding.severity === severity)
    .map(({ rule }) => rule)
const rules = (): (string | undefined)[] => rows().map((row) => row.dataset['finding'])

test('lists the most severe findings first and counts each kind', async () => {
  // The control plane exits if the lease expires before its renewal.
  const path = ['controlPlane', 'statefulSet', 'highAvailability', 'leaseDuration']
  await openFindings(applyPatch(fourMembers, { edits: [{ op: 'set', path, value: 5 }] }))
  const [errors, warnings] = [found('error'), found('warning')]
  expect(errors.length).toBeGreaterThan(0)
  expect(rules().slice(0, errors.length + warnings.length)).toEqual([...errors, ...warnings])
  screen.getByRole('heading', { name: `${warnings.length} warnings` })
  screen.getByRole('heading', { name: /^\d+ notes?$/ })
  expect(within(screen.getByRole('main')).queryByRole('checkbox')).toBeNull()
})

test('accepts a finding with a comment in the values file, and reports it again', async () => {
  const { user, values } = await openFindings()
  const before = values()
  const row = rowOf('etcd-replicas-even')
  await user.click(row.getByRole('button', { name: 'Accept…' }))
  const dialog = within(await screen.findByRole('dialog'))
  expect(dialog.getByRole('button', { name: 'Accept' })).toHaveProperty('disabled', true)
  await user.type(dialog.getByRole('textbox', { name: 'Reason' }), 'A fifth member follows next week')
  await clickWhenEnabled(user, dialog.getByRole('button', { name: 'Accept' }))
  await waitFor(() => expect(rules()).not.toContain('etcd-replicas-even'))
  expect(values()).toMatch(
    /# vcluster-wizard: accept etcd-replicas-even: A fifth member follows next week\n +replicas: 4/,
  )
  screen.getByText('A fifth member follows next week')
  await user.click(screen.getByRole('button', { name: /^Report again: Even number/ }))
  await waitFor(() => expect(rules()).toContain('etcd-replicas-even'))
  expect(values()).toBe(before)
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  expect(rules()).not.toContain('etcd-replicas-even')
})

test('shows rules that older drafts and links have muted, and reports them again', async () => {
  const { user } = await openFindings({ ...fourMembers, mutes: { 'etcd-replicas-even': 'Planned' } })
  expect(rules()).not.toContain('etcd-replicas-even')
  await user.click(screen.getByRole('button', { name: /^Report again: Even number/ }))
  expect(rules()).toContain('etcd-replicas-even')
})

test('the button for several fixes removes as many findings as it says, after a preview', async () => {
  const { user, values } = await openFindings()
  const [before, warnings] = [values(), found('warning').length]
  const button = screen.getByRole('button', { name: new RegExp(`^Fix \\d of ${warnings}…$`) })
  const count = Number.parseInt(button.textContent.slice('Fix '.length))
  await user.click(button)
  const dialog = within(await screen.findByRole('dialog'))
  expect(values()).toBe(before)
  await user.click(dialog.getByRole('button', { name: 'Apply' }))
  expect(found('warning')).toHaveLength(warnings - count)
  // That note has a safe fix too, but was not counted.
  expect(rules()).toContain('etcd-antiaffinity-soft')
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  expect(values()).toBe(before)
})

const warned = (): string[] =>
  getWizardState()
    .view.findings.filter(({ severity }) => severity === 'warning')
    .map(({ title }) => title)

test('the button for several fixes names the findings that it removes, and no others', async () => {
  const path = ['controlPlane', 'statefulSet', 'scheduling', 'priorityClassName']
  const { user } = await openFindings(
    applyPatch(fourMembers, { edits: [{ op: 'set', path, value: 'system-node-critical' }] }),
  )
  const before = warned()
  const named = screen
    .getByText(/^This fixes: /)
    .textContent.slice('This fixes: '.length)
    .split(' · ')
  await user.click(screen.getByRole('button', { name: /^Fix \d of/ }))
  await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Apply' }))
  expect(named).toEqual(before.filter((title) => !warned().includes(title)))
})

test('links to the dialog about the host cluster', async () => {
  const { user } = await openFindings()
  await user.click(within(screen.getByRole('main')).getByRole('button', { name: 'Check the host cluster' }))
  expect(await screen.findByRole('dialog', { name: 'Host cluster' })).toBeTruthy()
})

test('previews a fix that removes settings, and keeps the focus on the page', async () => {
  const { user, values } = await openFindings(
    applyPatch(fourMembers, { edits: [{ op: 'set', path: ['sleepMode'], value: { enabled: true } }] }),
  )
  await user.click(screen.getByRole('button', { name: 'Remove sleepMode' }))
  const dialog = within(await screen.findByRole('dialog', { name: 'Remove sleepMode' }))
  expect(dialog.getByRole('region', { name: 'Changes to the values file' }).textContent).toContain(
    'sleepMode:',
  )
  expect(values()).toContain('sleepMode')
  await user.click(dialog.getByRole('button', { name: 'Apply' }))
  expect(values()).not.toContain('sleepMode')
  await waitFor(() => expect(screen.getByRole('main').contains(document.activeElement)).toBe(true))
})

test('links a finding to its line and field', async () => {
  const { user } = await openFindings()
  await user.click(screen.getByRole('tab', { name: /^Manifests/ }))
  const row = rowOf('etcd-replicas-even')
  await user.click(row.getByRole('button', { name: /^Line \d+$/ }))
  expect(screen.getByRole('tab', { name: 'values.yaml' }).getAttribute('aria-selected')).toBe('true')
  await user.click(row.getByRole('button', { name: 'Go to High availability' }))
  const field = await screen.findByRole('spinbutton', { name: 'etcd members' })
  await waitFor(() => expect(document.activeElement).toBe(field))
})

test('each requirement that the status counts is named', async () => {
  const result = parseKubectlOutput(recordedOutput('aks/host'))
  assert(result.ok)
  const secrets = { enabled: true, mappings: { byName: { 'elsewhere/login': 'default/login' } } }
  const env = [{ name: 'A', valueFrom: { secretKeyRef: { name: 'a', key: 'a' } } }]
  const overrides = { sync: { fromHost: { secrets } }, controlPlane: { statefulSet: { env } } }
  await openPage({ at: 'findings', config: { ...defaultConfig, overrides, host: result.facts } })
  const main = within(screen.getByRole('main'))
  await main.findByRole('heading', { name: '2 host requirements not met' })
  main.getByText(/^The namespace elsewhere exists/)
  main.getByText('The Secret login exists in elsewhere')
})

test('the warning about a hard disk leads to Host cluster if no SSD is known', async () => {
  const overrides = {
    controlPlane: { statefulSet: { persistence: { volumeClaim: { storageClass: 'hdd' } } } },
  }
  const page = await openFindings({ ...defaultConfig, overrides })
  await page.user.click(rowOf('storageclass-hdd').getByRole('button', { name: 'Check the host cluster' }))
  expect(await screen.findByRole('dialog', { name: 'Host cluster' })).toBeTruthy()
})

test('the default class replaces a hard disk only after a confirmation', async () => {
  const overrides = {
    controlPlane: { statefulSet: { persistence: { volumeClaim: { storageClass: 'hdd' } } } },
  }
  const storageClasses = ['hdd', 'other'].map((name) => ({
    name,
    provisioner: 'example.com/a',
    isDefault: name === 'other',
    disk: null,
  }))
  const page = await openFindings({
    ...defaultConfig,
    overrides,
    host: { ...emptyHostFacts, storageClasses },
  })
  await page.user.click(rowOf('storageclass-hdd').getByRole('button', { name: 'Use the default class' }))
  await screen.findByRole('dialog', { name: 'Use the default class' })
  expect(getWizardState().config.overrides).toEqual(overrides)
})
