import { screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { defaultConfig } from '../../core/index.ts'
import { openPage, visitPage } from '../page.fixture.tsx'

const radio = (name: RegExp | string): HTMLElement => screen.getByRole('radio', { name })

const opened = (): Promise<HTMLElement> => screen.findByRole('textbox', { name: 'Name' })
const more = { name: /^Name, conditions/ }

test('starts new visitors with a highly available cluster, and a small one on their own computer', async () => {
  const { user, config, values } = await visitPage()
  screen.getByRole('radio', { name: /^Highly available/, checked: true })
  expect(values()).toMatch(/^# Highly available, vCluster /)
  await user.click(radio(/^This computer/))
  await waitFor(() => expect(config().start.card).toBe('try-out'))
  await user.click(radio('Google GKE'))
  await waitFor(() => expect(config().start.card).toBe('ha'))
  await user.click(radio(/^Small/))
  await waitFor(() => expect(config().start.card).toBe('try-out'))
  await user.click(radio('Azure AKS'))
  await waitFor(() => expect(config().cluster.platform).toBe('aks'))
  expect(config().start.card).toBe('try-out')
})

test('asks what the host cluster has', async () => {
  const { user, config } = await openPage()
  await user.click(radio(/^Highly available/))
  await user.click(await screen.findByRole('checkbox', { name: /^3 nodes or more/ }))
  await waitFor(() => expect(config().cluster.nodes).toBe(3))
  await user.click(screen.getByRole('checkbox', { name: /^A default storage class/ }))
  expect(config().ticks).toEqual(['storageclass'])
  await user.click(radio('Google GKE'))
  await screen.findByText('It comes with one')
})

test('asks before a card replaces the user’s settings', async () => {
  const overrides = { controlPlane: { coredns: { deployment: { replicas: 3 } } } }
  const { user, config } = await openPage({ config: { ...defaultConfig, overrides } })
  await user.click(radio(/^Highly available/))
  const question = await screen.findByText('This replaces 1 of your settings.')
  expect(config().overrides).toBe(overrides)
  await user.click(screen.getByRole('button', { name: 'Show them' }))
  screen.getByText('controlPlane.coredns.deployment.replicas')
  await user.click(screen.getByRole('button', { name: 'Keep mine' }))
  expect(question.isConnected).toBe(false)
  expect(config().overrides['controlPlane']).toMatchObject({
    coredns: { deployment: { replicas: 3 } },
    statefulSet: { highAvailability: { replicas: 3 } },
  })
})

test('applies requirements and the name immediately', async () => {
  const { user, config, values } = await openPage()
  await user.click(radio(/^Highly available/))
  await user.click(screen.getByRole('button', more))
  const name = await opened()
  await user.click(screen.getByRole('checkbox', { name: 'No internet access' }))
  await user.clear(name)
  await user.type(name, 'blue')
  expect(config().release).toMatchObject({ name: 'blue', namespace: 'vcluster-blue' })
  expect(values()).toContain('release: blue')
  await user.type(await screen.findByRole('textbox', { name: 'Your registry' }), 'registry.corp')
  expect(values()).toContain('defaultImageRegistry: registry.corp')
  await user.selectOptions(screen.getByRole('combobox', { name: 'Purpose' }), 'Staging')
  expect(config().cluster).toMatchObject({ intent: 'staging', confirmed: ['name', 'purpose'] })
})

test('keeps a name that Helm rejects out of the config', async () => {
  const { user, config } = await openPage()
  await user.click(screen.getByRole('button', more))
  const name = await opened()
  await user.clear(name)
  await user.type(name, 'My Cluster{Tab}')
  expect(name.getAttribute('aria-invalid')).toBe('true')
  await screen.findByRole('alert')
  expect(config().release.name).toBe('my-vcluster')
})

test('shows since which version a missing starting point is available', async () => {
  const { user } = await openPage({ config: { ...defaultConfig, chart: '0.24' } })
  await user.click(screen.getByRole('button', more))
  await opened()
  expect(radio('nodes from 0.26')).toHaveProperty('disabled', true)
  expect(
    within(screen.getByRole('group', { name: 'More starting points' })).getAllByRole('radio'),
  ).toHaveLength(6)
})

test('leads from two bare servers to the commands of Standalone', async () => {
  const { user, values } = await visitPage()
  await user.click(radio('Own servers'))
  await user.click(await screen.findByRole('radio', { name: /^Directly on the machines/ }))
  await user.click(await screen.findByRole('radio', { name: '2' }))
  expect(values()).toContain('standalone:\n    enabled: true')
  await waitFor(() => expect(screen.queryByRole('link', { name: /^Scheduling/ })).toBeNull())
  await user.click(within(screen.getByRole('main')).getByRole('link', { name: 'Steps to install' }))
  await screen.findByText(/install-standalone\.sh/)
  screen.getByRole('heading', { name: /^Add the worker/ })
})

test('leads to Docker on this computer, and back to pods elsewhere', async () => {
  const { user, config, values } = await visitPage()
  await user.click(radio(/^This computer/))
  await user.click(await screen.findByRole('radio', { name: /^Directly in Docker/ }))
  await user.click(await screen.findByRole('radio', { name: /^Three nodes/ }))
  await waitFor(() => expect(values()).toContain('- name: worker-2'))
  await user.click(radio('Google GKE'))
  await waitFor(() => expect(config().start.card).toBe('ha'))
  expect(values()).not.toContain('docker')
})
