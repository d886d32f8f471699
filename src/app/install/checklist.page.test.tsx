import { fireEvent, render, screen, waitFor } from '@testing-library/react'
import { expect, test } from 'vitest'
import { defaultConfig } from '../../core/index.ts'
import { openPage } from '../page.fixture.tsx'
import { StepBody } from './StepBody.tsx'
import { getWizardState } from '../base/state/store.ts'
import { emptyHostFacts } from '../../core/checks/engine/example-config.ts'

const gp3 = { name: 'gp3', isDefault: false, provisioner: 'ebs.csi.aws.com', disk: null }

test.each([
  {
    about: 'before the check',
    host: null,
    isOpen: true,
    text: /not checkedRun the command of this step.*kind: StorageClass/s,
  },
  {
    about: 'that was not read',
    host: emptyHostFacts,
    isOpen: true,
    text: /not checked.*get storageclass\/gp3.*You should see/s,
  },
  {
    about: 'that was found',
    host: { ...emptyHostFacts, storageClasses: [gp3] },
    isOpen: false,
    text: /foundThe pasted output confirms this.$/,
  },
])(
  'a class $about is open until it is found, with a command only if the output cannot prove it',
  async ({ host, text, isOpen }) => {
    const overrides = {
      controlPlane: { statefulSet: { persistence: { volumeClaim: { storageClass: 'gp3' } } } },
    }
    const cluster = { ...defaultConfig.cluster, platform: 'eks' } as const
    await openPage({ config: { ...defaultConfig, overrides, cluster, host }, at: 'install' })
    const row = (await screen.findByText('The storage class gp3 exists')).closest('details')
    expect(row?.open).toBe(isOpen)
    expect(row?.textContent).toMatch(text)
    expect(screen.queryByText('All commands at once')).toBeNull()
  },
)

test.each([
  ['prepare', 3, 'pre p'],
  ['prepare', 30, 'p'],
  ['deploy', 3, ''],
  ['secrets', 30, 'pre p'],
  ['secrets', 0, 'p'],
])('the step %s with %i commands shows "%s" outside folds', (id, count, shown) => {
  const script = {
    shell: 'posix',
    textBeforeInput: 'run\n'.repeat(count),
    input: '',
    textAfterInput: '',
  } as const
  const step = { id, title: id, script, result: '', note: 'Note', readsFiles: false }
  const { container } = render(<StepBody step={step} needsBash={false} />)
  const parts = [...container.querySelectorAll('pre, p')].filter((part) => !part.closest('details'))
  expect(parts.map(({ localName }) => localName).join(' ')).toBe(shown)
})

test('a command stays visible if its note says to replace a word of it', () => {
  const textBeforeInput = `${'run\n'.repeat(30)}login --password='PASSWORD'`
  const script = { shell: 'posix', textBeforeInput, input: '', textAfterInput: '' } as const
  const step = { id: 'prepare', title: '', script, result: '', note: 'Replace PASSWORD.', readsFiles: false }
  const { container } = render(<StepBody step={{ ...step, checklist: [] }} needsBash={false} />)
  expect(container.querySelector('pre')?.closest('details')).toBeNull()
})

test('a Role that we cannot see counts as missing until its row is confirmed', async () => {
  const overrides = { exportKubeConfig: { additionalSecrets: [{ name: 'a', namespace: 'argocd' }] } }
  await openPage({ config: { ...defaultConfig, overrides }, at: 'install' })
  const checkbox = await screen.findByLabelText(/^I have checked this: .* Role in argocd/)
  fireEvent.click(checkbox)
  await waitFor(() => expect(getWizardState().view.outage).toBeFalsy())
  fireEvent.click(checkbox)
  await waitFor(() => expect(getWizardState().view.outage).toBeTruthy())
})

test('more than three unchecked rows fold, but not those without which something stays broken', async () => {
  const scheduling = { priorityClassName: 'high', nodeSelector: { disk: 'ssd' } }
  const overrides = {
    exportKubeConfig: { additionalSecrets: [{ name: 'a', namespace: 'argocd' }] },
    controlPlane: { statefulSet: { scheduling, persistence: { volumeClaim: { storageClass: 'gp3' } } } },
  }
  const cluster = { ...defaultConfig.cluster, platform: 'eks' } as const
  await openPage({ config: { ...defaultConfig, overrides, cluster }, at: 'install' })
  const fold = (await screen.findByText(/^\d requirements$/)).closest('details')
  expect(fold?.contains(screen.getByText('The priority class high exists'))).toBe(true)
  expect(fold?.contains(screen.getByLabelText(/^I have checked this: .* Role in argocd/))).toBe(false)
  expect(fold?.contains(screen.getByText(/^An EBS CSI driver/))).toBe(false)
  for (const name of [/^Copy.* Create gp3 without Auto Mode/, /^Copy.* Create gp3 with Auto Mode/])
    expect(screen.getByRole('button', { name }).closest('details:not([open])')).toBeNull()
})

test('the role of the EBS driver gets the policy V2, whose ARN has no path', async () => {
  const cluster = { ...defaultConfig.cluster, platform: 'eks' } as const
  await openPage({ config: { ...defaultConfig, cluster }, at: 'install' })
  await screen.findAllByText(/^An EBS CSI driver/)
  expect(document.body.textContent).toContain('=arn:aws:iam::aws:policy/AmazonEBSCSIDriverPolicyV2')
})

test.each([
  { about: 'a new cluster on EKS', storageClass: 'gp3', isSaid: true },
  { about: 'a class without a manifest', storageClass: 'gp2', isSaid: false },
  { about: 'a host that has the class', storageClass: 'gp3', classes: [gp3], isSaid: false },
  { about: 'a running cluster', storageClass: 'gp3', isRunning: true, isSaid: false },
])('Persistence says to create the class first for $about: $isSaid', async (row) => {
  const { storageClass } = row
  const overrides = { controlPlane: { statefulSet: { persistence: { volumeClaim: { storageClass } } } } }
  const previous = row.isRunning ? { chart: defaultConfig.chart, values: overrides } : null
  const cluster = { ...defaultConfig.cluster, platform: 'eks', previous } as const
  const host = row.classes ? { ...emptyHostFacts, storageClasses: row.classes } : null
  await openPage({ config: { ...defaultConfig, overrides, cluster, host }, at: 'persistence' })
  const note = await screen.findByText(/are SSDs/)
  expect(note.textContent.includes(`Create ${storageClass} first, unless it exists.`)).toBe(row.isSaid)
})
