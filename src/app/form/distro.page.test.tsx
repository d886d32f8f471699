import { act, screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { applyPatch, defaultConfig, loadLifetimeLookup, type Config } from '../../core/index.ts'
import { distros } from '../../wizard/form/conditions.ts'
import { undo } from '../base/state/dispatch.ts'
import { openPage } from '../page.fixture.tsx'

const slow = { timeout: 20_000 }
const radio = (name: RegExp) => screen.getByRole<HTMLInputElement>('radio', { name })
const form = () => within(screen.getByRole('form'))

test.each(distros)(
  'the last version with $id is that of the charts',
  async ({ settingsPath, lastChartMinor }) => {
    expect((await loadLifetimeLookup())(settingsPath.split('.'))).toMatchObject({
      first: '0.20',
      last: lastChartMinor ?? null,
    })
  },
)

test.each([
  ['k3s', '0.32'],
  ['k0s', '0.25'],
])('%s switches to %s in one undo step', async (distro, chart) => {
  const { user, config, values } = await openPage({ at: 'distro' })
  const before = config()
  await user.click(radio(new RegExp(`^${distro} Needs vCluster ${chart}`)))
  await waitFor(() => expect(config().chart).toBe(chart), slow)
  expect(values()).toContain(`${distro}:\n      enabled: true`)
  act(undo)
  await waitFor(() => expect(config()).toEqual(before), slow)
})

test('a new cluster on a version without fixes gets a warning, whose fix is the recommended version', async () => {
  const { user, config } = await openPage({ at: 'distro', config: { ...defaultConfig, chart: '0.30' } })
  form().getByRole('option', { name: /^0\.38.*, recommended, supported until/ })
  await form().findByText(/has had no fixes since \d+ \w+ 2026/)
  await user.click(await form().findByRole('button', { name: 'Use vCluster 0.38' }))
  await waitFor(() => expect(config().chart).toBe('0.38'), slow)
  expect(form().queryByText('This version is no longer supported')).toBeNull()
})

const withK3s: Config = {
  ...defaultConfig,
  overrides: { controlPlane: { distro: { k3s: { enabled: true } } } },
}

test('a distro that the version lacks stays chosen, with both fixes', async () => {
  const { user, config } = await openPage({ at: 'distro', config: withK3s })
  expect(radio(/^k3s Needs vCluster 0.32/).checked).toBe(true)
  form().getByRole('button', { name: /^Use k8s/ })
  await user.click(form().getByRole('button', { name: 'Back to 0.32' }))
  await waitFor(() => expect(config().chart).toBe('0.32'), slow)
  expect(radio(/^k3s/).checked).toBe(true)
})

test('the fix for the old version of k3s also changes the distro, after a preview', async () => {
  const { user, config } = await openPage({ at: 'distro', config: { ...withK3s, chart: '0.32' } })
  await user.click(await form().findByRole('button', { name: 'Use k8s on vCluster 0.38' }))
  const dialog = await screen.findByRole('dialog')
  expect(dialog.textContent).toMatch(/- +k3s:/)
  await user.click(within(dialog).getByRole('button', { name: 'Apply' }))
  await waitFor(() => expect([config().chart, config().overrides]).toEqual(['0.38', {}]), slow)
})

test('that fix brings back the Kubernetes version that k3s had set aside', async () => {
  const { user, config, values } = await openPage({ at: 'distro' })
  await user.click(radio(/1\.34/))
  await user.click(radio(/^k3s/))
  await user.click(await form().findByRole('button', { name: 'Use k8s on vCluster 0.38' }, slow))
  await user.click(within(await screen.findByRole('dialog')).getByRole('button', { name: 'Apply' }))
  await waitFor(() => expect(config().chart).toBe('0.38'), slow)
  expect(values()).toContain('tag: v1.34.')
})

test('offers no downgrade of a running cluster', async () => {
  const config = { ...withK3s, release: { ...withK3s.release, isUpgrade: true } }
  await openPage({ at: 'distro', config })
  expect(radio(/^k0s .*cannot be downgraded/).disabled).toBe(true)
  expect(form().queryByRole('button', { name: /^Back to/ })).toBeNull()
})

test('a store says what it changes on other steps, and its row what it would give', async () => {
  const controlPlane = {
    statefulSet: { highAvailability: { replicas: 3 } },
    backingStore: { etcd: { deploy: { enabled: true } } },
  }
  const { user, values } = await openPage({
    at: 'backing-store',
    config: { ...defaultConfig, overrides: { controlPlane } },
  })
  await user.click(radio(/^SQLite/))
  await form().findByText('The control plane now has 1 replica and a 5 Gi volume.')
  expect(values()).not.toContain('replicas: 3')
  form().getByRole('row', { name: /^Deployed etcd.*only with 3 pods.*1 more pod$/ })
  await user.click(radio(/^Embedded etcd/))
  await form().findByText('The control plane now has 3 replicas and 3 volumes of 5 Gi.')
})

test('the default Kubernetes version of an earlier patch release is an answer, there and back', async () => {
  const previous = { chart: '0.37', version: '0.37.2', values: {} }
  const config = applyPatch(defaultConfig, { chart: '0.37', cluster: { previous } })
  const { user, values } = await openPage({ at: 'distro', config })
  expect(radio(/1\.36/).checked).toBe(true)
  await user.click(radio(/1\.35/))
  await user.click(radio(/1\.36/))
  expect(values()).not.toContain('tag:')
})
