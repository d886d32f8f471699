import { screen, waitFor } from '@testing-library/react'
import { expect, test } from 'vitest'
import { defaultConfig, getAtPath, type JsonObject, type Platform } from '../../core/index.ts'
import { getWizardState } from '../base/state/store.ts'
import { openPage } from '../page.fixture.tsx'

test('the address is one field, says that it is to fill in, and moves to another access method', async () => {
  const { user, values } = await openPage({ at: 'access' })
  await user.click(screen.getByRole('radio', { name: /^Ingress/ }))
  await waitFor(() => expect(values()).toContain('# host: TO FILL IN, the address of the API'))
  const field = screen.getByRole('textbox', { name: 'Address of the API' })
  const tag = await screen.findByText('To fill in')
  expect(field.getAttribute('aria-describedby')?.split(' ')).toContain(tag.parentElement?.id)
  await user.type(field, 'https://vc1.acme.eu/')
  await waitFor(() => expect(values()).toContain('host: vc1.acme.eu'))
  expect(values()).toContain('server: https://vc1.acme.eu')
  expect(values()).not.toContain('TO FILL IN')
  await user.click(screen.getByRole('radio', { name: /^Load balancer/ }))
  await waitFor(() => expect(values()).toContain('- vc1.acme.eu'))
  expect(values()).not.toContain('ingress')
})

const openBalancer = (platform: Platform, annotations: JsonObject = {}) =>
  openPage({
    at: 'access',
    config: {
      ...defaultConfig,
      cluster: { ...defaultConfig.cluster, platform },
      overrides: {
        controlPlane: {
          service: { annotations: { team: 'a', ...annotations }, spec: { type: 'LoadBalancer' } },
        },
      },
    },
  })

const radio = (name: string | RegExp) => screen.getByRole<HTMLInputElement>('radio', { name })
const isOpenToAll = (): boolean => getWizardState().view.findings.some(({ rule }) => rule === 'lb-public')

test.each([
  ['eks', /aws-load-balancer-scheme: internal/],
  ['gke', /networking.gke.io\/load-balancer-type: Internal/],
  ['aks', /azure-load-balancer-internal: 'true'/],
] as const)('an internal load balancer on %s has its annotation and no warning', async (platform, line) => {
  const { user, values } = await openBalancer(platform)
  expect(isOpenToAll()).toBe(true)
  await user.click(radio('Internal'))
  expect(values()).toMatch(line)
  expect([radio('Internal').checked, isOpenToAll()]).toEqual([true, false])
  await user.click(radio('Public'))
  expect(values()).not.toMatch(/internal/i)
  expect(radio('Public').checked).toBe(true)
  await user.click(radio(/^Internal only/))
  expect(values()).not.toContain('load-balancer')
  expect(values()).toContain('team: a')
})

test('reads an older annotation, and replaces that of another cloud', async () => {
  const older = { 'cloud.google.com/load-balancer-type': 'internal' }
  await openBalancer('gke', older)
  expect(radio('Internal').checked).toBe(true)
  const { user, values } = await openBalancer('aks', older)
  expect(radio('Public').checked).toBe(true)
  screen.getByText(/are for GKE and have no effect on AKS/)
  await user.click(radio('Internal'))
  expect(values()).toContain('azure-load-balancer-internal')
  expect(values()).not.toContain('google')
})

const service = () => getAtPath(getWizardState().view.minimalOverrides, ['controlPlane', 'service'])
const tls = () =>
  getAtPath(getWizardState().view.minimalOverrides, ['controlPlane', 'ingress', 'spec', 'tls'])

test('EKS is not offered a fixed IP address', async () => {
  await openBalancer('eks')
  screen.getByRole('textbox', { name: 'Source ranges' })
  expect(screen.queryByRole('textbox', { name: 'Fixed IP address' })).toBeNull()
})

test('a fixed IP address is checked, and is removed with the load balancer', async () => {
  const { user } = await openBalancer('gke')
  const field = screen.getByRole('textbox', { name: 'Fixed IP address' })
  await user.type(field, '192.0.2')
  await user.tab()
  screen.getByText(/must be an IP address/)
  await user.type(field, '.10')
  await waitFor(() => expect(service()).toMatchObject({ spec: { loadBalancerIP: '192.0.2.10' } }))
  await user.click(radio(/^Internal only/))
  expect(service()).toEqual({ annotations: { team: 'a' } })
})

test('a node port stays when an address without a port is entered', async () => {
  const { user, values } = await openPage({ at: 'access' })
  await user.click(radio(/^Node port/))
  await user.click(screen.getByRole('button', { name: /^Service annotations and ports/ }))
  await user.type(await screen.findByRole('textbox', { name: 'API node port' }), '31443')
  await user.type(screen.getByRole('textbox', { name: 'Address of the API' }), 'node-1')
  await waitFor(() => expect(values()).toContain('- node-1'))
  expect(service()).toMatchObject({ httpsNodePort: 31443 })
})

test('the TLS fields write one entry, and remove it when both are empty', async () => {
  const { user } = await openPage({ at: 'access' })
  await user.click(radio(/^Ingress/))
  await user.click(screen.getByRole('button', { name: /^Ingress annotations and TLS/ }))
  const secret = await screen.findByRole('textbox', { name: 'TLS Secret' })
  const host = screen.getByRole('textbox', { name: 'TLS host' })
  await user.type(secret, 'api')
  await user.type(host, 'a.eu')
  await waitFor(() => expect(tls()).toEqual([{ secretName: 'api', hosts: ['a.eu'] }]))
  await user.clear(secret)
  await user.clear(host)
  await waitFor(() => expect(tls()).toBeUndefined())
})
