import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { buildBackupJobManifest, defaultBackupJob } from '../../core/index.ts'
import { firstVisit } from '../../wizard/actions/wander.fixture.ts'
import { findStepForFinding } from '../base/routing/step-of-finding.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { getWizardState } from '../base/state/store.ts'
import { openPage, clickWhenEnabled } from '../page.fixture.tsx'
import { formatTotalFootprint } from '../summary/totals.ts'

const form = () => within(screen.getByRole('form'))
const openPersistence = () => openPage({ at: 'persistence', config: firstVisit() })
const listFaults = () => getWizardState().view.findings.filter(({ severity }) => severity !== 'info')

test('the fix for an existing claim puts the data on that claim', async () => {
  const { user, values } = await openPersistence()
  expect(form().queryByRole('radio', { name: 'Existing claim' })).toBeNull()
  await user.click(form().getByRole('button', { name: /^Control-plane volume/ }))
  await user.click(form().getByRole('radio', { name: 'Existing claim' }))
  await user.type(await form().findByLabelText('Claim name'), 'my-data')
  await user.click(await form().findByRole('button', { name: /^Use SQLite on this volume/ }))
  await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Apply' }))
  await waitFor(() => expect(values()).not.toMatch(/etcd|size:/))
  expect(values()).toContain('claimName: my-data')
  expect(formatTotalFootprint(getWizardState().view, 1)).toContain('existing volume')
  expect(listFaults().filter(({ rule }) => rule.startsWith('datavolume'))).toEqual([])
})

test('the fold of an unneeded volume starts open if the file sets one', async () => {
  const { user, step } = await openPersistence()
  const findFold = () => form().findByRole('button', { name: /^Control-plane volume/ })
  if ((await findFold()).getAttribute('aria-expanded') === 'true') await user.click(await findFold())
  await step(/^Distro/)
  const path = ['controlPlane', 'statefulSet', 'persistence', 'volumeClaim', 'enabled']
  act(() => dispatchEdit({ edits: [{ op: 'set', path, value: true }] }))
  await step(/^Persistence/)
  expect(await screen.findByRole('radio', { name: 'New' })).toHaveProperty('checked', true)
})

test('a storage class that is typed key by key is one change', async () => {
  const { user, values } = await openPersistence()
  const valuesBefore = values()
  await user.click(form().getByRole('combobox', { name: /^Storage class/ }))
  for (const key of 'fast-ssd') {
    await user.keyboard(key)
    await waitFor(() => expect(getWizardState().stateBeforePendingEdit).toBeNull())
  }
  expect(values()).toContain('fast-ssd')
  expect(getWizardState().viewBeforeEdit?.valuesYaml).toBe(valuesBefore)
})

test('a finding about the backup job is shown at the backups', async () => {
  await openPersistence()
  const path = ['experimental', 'deploy', 'host', 'manifestsTemplate']
  const value = buildBackupJobManifest({ ...defaultBackupJob, schedule: '0 3 * *' })
  act(() => dispatchEdit({ edits: [{ op: 'set', path, value }] }))
  await form().findByText('Scheduled backups will fail')
  expect(
    listFaults()
      .filter(({ rule }) => rule === 'backup-job-broken')
      .map((finding) => findStepForFinding(finding, getWizardState())),
  ).toEqual(['persistence'])
})

test('a warning without a fix can be accepted at its field', async () => {
  const { user, values } = await openPage({ at: 'backing-store' })
  await user.click(form().getByRole('radio', { name: /^External database/ }))
  await user.type(await form().findByLabelText('Connection string'), 'mysql://u:k7x@tcp(db.corp:3306)/v')
  const warning = (await form().findByText(/Keep the file out of Git, and/)).closest<HTMLElement>(
    '[data-severity]',
  )
  await user.click(within(warning ?? document.body).getByRole('button', { name: 'Accept…' }))
  await user.type(await screen.findByLabelText('Reason'), 'A test')
  await clickWhenEnabled(user, screen.getByRole('button', { name: 'Accept' }))
  await waitFor(() => expect(form().queryByText('Database password in plain text')).toBeNull())
  expect(values()).toContain('A test')
})

test('the storage class says what is known about its disks, until a warning replaces that line', async () => {
  const { user } = await openPersistence()
  await form().findByText(/the speed of the default class is not known/)
  const field = form().getByRole('combobox', { name: /^Storage class/ })
  await user.type(field, 'gp3')
  await form().findByText('Volumes of gp3 are SSDs.')
  await user.type(field, '-x')
  await form().findByText(/the speed of gp3-x is not known/)
  await user.type(field, '-hdd')
  await form().findByText('HDD storage for etcd')
  expect(form().queryByText(/backing store needs/)).toBeNull()
})

test('a class from the list has its own description as soon as the list closes', async () => {
  const { user } = await openPersistence()
  const field = await form().findByRole('combobox', { name: /^Storage class/ })
  for (const [name, description] of [
    [/^st1 /, /st1 uses hard disks/],
    [/^gp3 /, /Volumes of gp3 are SSDs/],
  ] as const) {
    await user.click(field)
    fireEvent.click(screen.getByRole('option', { name }))
    expect(form().getByRole('combobox', { description })).toBe(field)
  }
})

test.each([
  { at: 'install', name: 'Check the disks' },
  { at: 'findings', name: 'Show in the runbook' },
])('$at leads to the check of the disks', async ({ at, name }) => {
  const { user } = await openPage({ at, config: firstVisit() })
  await user.click(await screen.findByText(name))
  const heading = await screen.findByRole('heading', { name: 'Check the disks' })
  await waitFor(() => expect(document.activeElement).toBe(heading))
})
