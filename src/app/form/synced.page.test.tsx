import { act, screen, waitFor, within } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { defaultConfig } from '../../core/index.ts'
import { goToSettingField, useOpenTabAndSections } from '../base/routing/open-field.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { openPage } from '../page.fixture.tsx'
import { describeAddedPermissions } from './fields/added-permissions.ts'

vi.mock('./fields/added-permissions.ts', { spy: true })

const pause = (): Promise<void> => act(() => new Promise<void>((done) => setTimeout(done, 500)))
const fold = (): HTMLElement => screen.getByRole('button', { name: /^All synced resources/ })
const row = (kind: string): HTMLElement => document.querySelector(`[data-part="${kind}"]`) as HTMLElement

test('opens the table at a kind, switches it, and says what that allows', async () => {
  const { user, config } = await openPage({ at: 'workloads' })
  expect(fold().textContent).toContain('8 kinds')
  act(() => goToSettingField(['sync', 'toHost', 'gatewayApi', 'tlsRoutes', 'enabled']))
  const routes = await screen.findByLabelText('TLSRoutes, To the host')
  await waitFor(() => expect(document.activeElement).toBe(routes))
  await user.click(routes)
  expect(config().overrides).toEqual({ sync: { toHost: { gatewayApi: { tlsRoutes: { enabled: true } } } } })
  expect(fold().textContent).toContain('9 kinds')
  await within(row('TLSRoutes')).findByText(/^Lets vCluster write TLSRoutes/, {}, { timeout: 10_000 })
  within(row('DeviceClasses')).getByText('Platform, free')

  await pause()
  expect(describeAddedPermissions).toHaveBeenCalled()
  vi.mocked(describeAddedPermissions).mockClear()
  const path = ['controlPlane', 'statefulSet', 'image', 'tag']
  act(() => dispatchEdit({ edits: [{ op: 'set', path, value: '1' }] }))
  await pause()
  expect(describeAddedPermissions).not.toHaveBeenCalled()

  await user.click(routes)
  expect(row('TLSRoutes').textContent).not.toContain('Lets vCluster')
  await user.selectOptions(screen.getByLabelText('CSINodes, From the host'), 'Off')
  expect(config().overrides['sync']).toEqual({ fromHost: { csiNodes: { enabled: false } } })
})

test('has no table with private nodes', async () => {
  await openPage({
    at: 'workloads',
    config: { ...defaultConfig, overrides: { privateNodes: { enabled: true } } },
  })
  expect(screen.queryByText('All synced resources')).toBeNull()
})

test('with private nodes, shows only the kinds that the file sets', async () => {
  const overrides = { privateNodes: { enabled: true }, sync: { toHost: { ingresses: { enabled: true } } } }
  await openPage({ at: 'workloads', config: { ...defaultConfig, overrides } })
  act(() => goToSettingField(['sync', 'toHost', 'ingresses', 'enabled']))
  expect(await screen.findByLabelText('Ingresses, To the host')).toBeTruthy()
  expect(row('Services')).toBeNull()
})

test('opens the table for a finding, and shows it at its kind', async () => {
  act(() => useOpenTabAndSections.setState({ openSectionIds: new Set() }))
  const overrides = { sync: { toHost: { services: { enabled: false } } } }
  await openPage({ at: 'workloads', config: { ...defaultConfig, overrides } })
  await waitFor(() => expect(row('Services').querySelector('[data-finding=warning]')).not.toBeNull())
})
