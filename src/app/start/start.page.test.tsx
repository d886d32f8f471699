import { act, screen, waitFor, within } from '@testing-library/react'
import { beforeEach, expect, test } from 'vitest'
import { defaultConfig } from '../../core/index.ts'
import { startOver } from '../base/state/starting-point.ts'
import { openPage, visitPage } from '../page.fixture.tsx'
import { replayPrehydrationInput } from './replay-prehydration-input.ts'

const radio = (name: RegExp | string): HTMLElement => screen.getByRole('radio', { name })

const name = (): HTMLInputElement => screen.getByRole('textbox', { name: 'Name' })
const more = { name: /^More starting points/ }

// Each test is a first visit.
beforeEach(() => {
  localStorage.clear()
  sessionStorage.clear()
})

test('starts new visitors with a highly available cluster, and a small one on their own computer', async () => {
  const { user, config, values } = await visitPage()
  screen.getByRole('radio', { name: /^Highly available/, checked: true })
  expect(values()).toMatch(/^# Highly available, vCluster /)
  await user.click(radio(/^This computer/))
  await waitFor(() => expect(config().start.presetId).toBe('try-out'))
  await user.click(radio(/^GKE/))
  await waitFor(() => expect(config().start.presetId).toBe('ha'))
  await user.click(radio(/^Small/))
  await waitFor(() => expect(config().start.presetId).toBe('try-out'))
  await user.click(radio(/^AKS/))
  await waitFor(() => expect(config().cluster.platform).toBe('aks'))
  expect(config().start.presetId).toBe('try-out')
})

test('takes a platform back with "Not sure yet"', async () => {
  const { user, config, values } = await visitPage()
  const first = values()
  screen.getByRole('radio', { name: /^Not sure yet/, checked: true })
  await user.click(radio(/^EKS/))
  await waitFor(() => expect(values()).toContain('gp3'))
  await user.click(radio(/^Not sure yet/))
  await waitFor(() => expect(config().cluster.platform).toBeNull())
  expect(values()).toBe(first)
})

test('says in one sentence what the host cluster must have', async () => {
  const { user } = await visitPage()
  await screen.findByText(
    'The host cluster needs 3 worker nodes, each with about 0.7 CPU and 1.6 Gi of memory free, and a default storage class.',
  )
  await user.click(radio(/^EKS/))
  await screen.findByText(/free, and the storage class gp3\.$/)
  await user.click(radio(/^GKE/))
  await screen.findByText(/each with about 1 CPU .* Use e2-standard-2 or larger/)
  await user.click(radio(/^Throw-away/))
  await screen.findByText(/needs 1 worker node with .* free\. GKE’s default, e2-medium, is large enough/)
  expect(within(screen.getByRole('main')).queryByRole('checkbox')).toBeNull()
})

test('sets aside only the settings that conflict with a preset', async () => {
  const sync = { toHost: { ingresses: { enabled: true } } }
  const overrides = { sync, controlPlane: { coredns: { deployment: { replicas: 3 } } } }
  const { user, config } = await openPage({ config: { ...defaultConfig, overrides } })
  await user.click(radio(/^Throw-away/))
  await waitFor(() => expect(config().start.presetId).toBe('throw-away'))
  expect(config().overrides).toMatchObject(overrides)
  await user.click(radio(/^Highly available/))
  await screen.findByText('This also changed “CoreDNS replicas” (High availability).')
  expect(config().overrides).toMatchObject({
    sync,
    controlPlane: { coredns: { deployment: { replicas: 2 } } },
  })
  await user.click(radio(/^Throw-away/))
  expect(config().overrides).toMatchObject(overrides)
})

test('applies restrictions and the name immediately, and sums up its folds', async () => {
  const { user, config, values } = await visitPage()
  await user.click(screen.getByRole('button', { name: /^Restrictions of your cluster\s*none/ }))
  await user.click(await screen.findByRole('checkbox', { name: /^No internet access/ }))
  await screen.findByRole('button', { name: /^Restrictions of your cluster\s*No internet access$/ })
  await user.clear(name())
  await user.type(name(), 'blue')
  expect(config().release).toMatchObject({ name: 'blue', namespace: 'vcluster-blue' })
  expect(values()).toContain('# Name blue,')
  await user.type(await screen.findByRole('textbox', { name: 'Your registry' }), 'registry.corp')
  expect(values()).toContain('defaultImageRegistry: registry.corp')
  await user.click(screen.getByRole('button', more))
  await user.click(await screen.findByRole('radio', { name: /^Large/ }))
  await screen.findByRole('button', { name: /^More starting points\s*Large$/ })
  await user.selectOptions(screen.getByRole('combobox', { name: 'Purpose' }), 'Staging')
  expect(config().cluster).toMatchObject({ intent: 'staging', confirmed: ['name', 'purpose'] })
})

test('keeps a name that Helm rejects in its field, and out of the config', async () => {
  const { user, config, step } = await openPage()
  await user.clear(name())
  await user.type(name(), 'My Cluster{Tab}')
  await step(/^Backing store/)
  await step(/^Start/)
  await screen.findByRole('alert')
  expect([name().value, name().getAttribute('aria-invalid')]).toEqual(['My Cluster', 'true'])
  expect(config().release.name).toBe('my-vcluster')
  await user.clear(name())
  await user.type(name(), 'blue')
  expect(screen.queryByRole('alert')).toBeNull()
})

test('shows since which version a missing starting point is available', async () => {
  const { user } = await openPage({ config: { ...defaultConfig, chart: '0.24' } })
  await user.click(screen.getByRole('button', more))
  const list = await screen.findByRole('radiogroup', more)
  expect(radio(/^Private nodes needs vCluster 0\.26 or later/)).toHaveProperty('disabled', true)
  expect(within(list).getAllByRole('radio')).toHaveLength(6)
})

test('applies what was chosen and typed before the page could react', async () => {
  const { config } = await visitPage()
  const early = document.createElement('div')
  early.innerHTML =
    '<input type="radio" name="start-platform" value="gke"><input id="release-name" value="my-vcluster">'
  const [place, field] = early.querySelectorAll('input')
  Object.assign(place ?? {}, { checked: true })
  Object.assign(field ?? {}, { value: 'blue' })
  act(() => replayPrehydrationInput(early))
  await waitFor(() => expect([config().cluster.platform, config().release.name]).toEqual(['gke', 'blue']))
})

test('starts over with one undo step', async () => {
  const { user, config } = await visitPage()
  const first = config()
  await user.click(radio(/^GKE/))
  await user.type(name(), '-2')
  const edited = config()
  act(startOver)
  expect(config()).toEqual(first)
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  expect(config()).toBe(edited)
})

test('leads from two bare servers to the commands of Standalone', async () => {
  const { user, values } = await visitPage()
  await user.click(radio(/^Bare metal/))
  await user.click(await screen.findByRole('radio', { name: /^Directly on the machines/ }))
  await user.click(await screen.findByRole('radio', { name: '2' }))
  expect(values()).toContain('standalone:\n    enabled: true')
  await waitFor(() => expect(screen.queryByRole('link', { name: /^Scheduling/ })).toBeNull())
  await user.click(within(screen.getByRole('main')).getByRole('link', { name: 'Skip to Install' }))
  await screen.findByText(/install-standalone\.sh/)
  screen.getByRole('heading', { name: /^Add the worker/ })
})

test('leads to Docker on this computer, and back to pods elsewhere', async () => {
  const { user, config, values } = await visitPage()
  await user.click(radio(/^This computer/))
  await user.click(await screen.findByRole('radio', { name: /^Directly in Docker/ }))
  await user.click(await screen.findByRole('radio', { name: /^Three nodes/ }))
  await waitFor(() => expect(values()).toContain('- name: worker-2'))
  await user.click(radio(/^GKE/))
  await waitFor(() => expect(config().start.presetId).toBe('try-out'))
  expect(values()).not.toContain('docker')
})

test('writes a proxy with what it must not hide, and removes it again', async () => {
  const { user, config, values } = await visitPage()
  const before = config().overrides
  await user.click(screen.getByRole('button', { name: /^Restrictions of your cluster/ }))
  const address = await screen.findByRole('textbox', { name: 'HTTP proxy' })
  await user.type(address, 'http://me:hunter2@proxy:3128')
  const own = screen.getByRole('textbox', { name: 'No proxy for' })
  await user.type(own, '.svc.corp, git')
  await user.type(name(), '-2')
  expect(values()).toMatch(/value: "?my-vcluster-2-etcd,\$\(KUBERNETES_SERVICE_HOST\),.*,\.svc\.corp,git/)
  screen.getByRole('button', { name: /^Restrictions of your cluster\s*HTTP proxy$/ })
  await user.type(name(), '{Backspace}{Backspace}')
  await user.clear(address)
  await user.clear(own)
  expect(config().overrides).toEqual(before)
})
