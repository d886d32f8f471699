import { screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { defaultConfig, type JsonObject } from '../../core/index.ts'
import { getWizardState } from '../base/state/store.ts'
import { openPage } from '../page.fixture.tsx'

const open = (overrides: JsonObject = {}) =>
  openPage({ at: 'workloads', config: { ...defaultConfig, overrides } })
const written = (): JsonObject => getWizardState().view.minimalOverrides

test('real nodes hide their images, and switching off removes all of it', async () => {
  const { user } = await open()
  const nodes = screen.getByRole('switch', { name: 'Real nodes' })
  await user.click(nodes)
  await user.click(screen.getByLabelText('All nodes'))
  expect(written()).toEqual({
    sync: { fromHost: { nodes: { enabled: true, clearImageStatus: true, selector: { all: true } } } },
  })
  await user.click(nodes)
  expect(written()).toEqual({})
})

test('a Service is written once it has both names, and moves with its direction', async () => {
  const { user } = await open()
  await user.click(screen.getByText('Add Service'))
  await user.keyboard('shared/db{Tab}')
  expect(written()).toEqual({})
  await user.keyboard('db ')
  const list = [{ from: 'shared/db', to: 'db' }]
  expect(written()).toEqual({ networking: { replicateServices: { fromHost: list } } })
  await user.selectOptions(screen.getByDisplayValue('From the host'), 'To the host')
  expect(written()).toEqual({ networking: { replicateServices: { toHost: list } } })
})

test('the first Secret switches the sync on, and removing the last switches it off', async () => {
  const { user } = await open()
  await user.click(screen.getByText('Add Secret'))
  await user.keyboard('shared/tls{Tab}shop/tls')
  expect(written()).toEqual({
    sync: { fromHost: { secrets: { enabled: true, mappings: { byName: { 'shared/tls': 'shop/tls' } } } } },
  })
  await user.click(screen.getByLabelText(/^Remove Secret/))
  expect(written()).toEqual({})
})

test('shows a section as YAML if rows would lose a part of it', async () => {
  const secrets = { enabled: true, mappings: { byName: { 'a/b': 'c/d' } }, patches: [{ path: 'data' }] }
  await open({ sync: { fromHost: { secrets } } })
  expect((await screen.findByDisplayValue(/path: data/)).tagName).toBe('TEXTAREA')
})

test.each<JsonObject>([
  { privateNodes: { enabled: true } },
  { controlPlane: { standalone: { enabled: true } } },
  { experimental: { docker: { nodes: [{ name: 'a' }] } } },
])('offers nothing of a host cluster with %j', async (overrides) => {
  await open(overrides)
  for (const text of ['Real nodes', 'Add Service', 'Sleep when idle', 'Sync options', 'All synced resources'])
    expect(screen.queryByText(text)).toBeNull()
  expect(screen.getByText('Charts and manifests to install at startup')).toBeTruthy()
  expect(screen.getByRole('switch', { name: 'Flannel' })).toBeTruthy()
})

test('cloud identity gives the name on the host and its trust policy, and writes only the switch', async () => {
  const { user } = await open()
  await user.click(screen.getByRole('switch', { name: 'Cloud identity' }))
  await user.type(await screen.findByRole('textbox', { name: 'Service account' }), 'shop/uploader')
  screen.getByText('uploader-x-shop-x-my-vcluster')
  await user.click(screen.getByRole('radio', { name: 'IRSA' }))
  screen.getByText(/"ISSUER:sub": "system:serviceaccount:[\w-]+:uploader-x-shop-x-my-vcluster"/)
  expect(written()).toEqual({ sync: { toHost: { serviceAccounts: { enabled: true } } } })
})
