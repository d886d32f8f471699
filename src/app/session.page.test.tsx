import { act, fireEvent, screen, waitFor } from '@testing-library/react'
import { beforeEach, expect, test, vi } from 'vitest'
import { get } from '../core/index.ts'
import { newConfig } from './base/support.ts'
import { draftPrefix, readStored, removeStored, store, storedKeys } from './base/storage.ts'
import { visitPage, type TestPage } from './page.fixture.tsx'
import { applyPatch } from './base/store.ts'

const dataSource = 'controlPlane.backingStore.database.external.dataSource'.split('.')
const secret = 'postgres://vc:hunter2@db.example:5432/vc'
const heading = (): string | null => screen.getByRole('heading', { level: 1 }).textContent
const kept = (): string => JSON.stringify(Object.entries(localStorage))
const isKept = (text: string): Promise<void> => waitFor(() => expect(kept()).toContain(text))

async function typeReplicas({ user }: TestPage, count: string): Promise<void> {
  const field = screen.getByRole('spinbutton', { name: 'Control-plane replicas' })
  await user.clear(field)
  await user.type(field, count)
}

beforeEach(() => localStorage.clear())

test('shows the first step for an address that cannot be decoded', async () => {
  await visitPage('%')
  expect(heading()).toBe('Set up a virtual cluster')
})

test('starts from the draft, which contains no secrets', async () => {
  const { user } = await visitPage('backing-store')
  await user.click(screen.getByRole('radio', { name: /^External database/ }))
  fireEvent.change(screen.getByRole('textbox', { name: /^Connection string/ }), {
    target: { value: secret },
  })
  await isKept('REPLACE-ME')
  expect(kept()).not.toContain('hunter2')
  const { config } = await visitPage('backing-store')
  expect(get(config().overrides, dataSource)).toContain('REPLACE-ME')
})

test('restores muted rules and invalid text after a reload', async () => {
  await visitPage('high-availability')
  act(() => applyPatch({ mutes: { 'store-default-sqlite': 'a sandbox' }, unread: 'sync: [' }))
  await isKept('a sandbox')
  const { config } = await visitPage('high-availability')
  expect(config()).toMatchObject({ mutes: { 'store-default-sqlite': 'a sandbox' }, unread: 'sync: [' })
})

test('ignores a damaged draft', async () => {
  await visitPage()
  const tab = sessionStorage.getItem('vcluster-wizard.tab')
  localStorage.setItem(`vcluster-wizard.draft.2.${tab}`, '{"chart":"0.36","overrides":[[[')
  const { config } = await visitPage('high-availability')
  expect(heading()).toBe('High availability')
  expect(config()).toEqual(newConfig)
})

test('the current work stays as a draft when a running cluster is opened', { timeout: 60_000 }, async () => {
  const page = await visitPage('high-availability')
  await typeReplicas(page, '2')
  await isKept('"replicas\\":2')
  await page.user.click(screen.getByRole('link', { name: 'Open existing' }))
  await page.user.click(
    await screen.findByRole('textbox', { name: 'Running configuration' }, { timeout: 20_000 }),
  )
  await page.user.paste(`apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: team, namespace: tenants}
spec: {chart: {spec: {chart: vcluster, version: 0.36.1}}}
`)
  await isKept('tenants')
  expect(kept()).toContain('"replicas\\":2')
})

test('offers the drafts of other tabs, which can be deleted', async () => {
  const page = await visitPage('high-availability')
  await typeReplicas(page, '2')
  await isKept('"replicas\\":2')
  const [ours = ''] = storedKeys(draftPrefix)
  // Simulates a draft of another tab.
  store(`${draftPrefix}other`, readStored(ours) ?? '')
  removeStored(ours)
  await visitPage('high-availability')
  await page.user.click(await screen.findByRole('button', { name: 'Show' }))
  await page.user.click(
    await screen.findByRole('button', { name: /^Delete the draft of/ }, { timeout: 20_000 }),
  )
  screen.getByText(/^No drafts/)
  expect(kept()).not.toContain('replicas')
})

test.each([
  ['QuotaExceededError', /no space for a draft/],
  ['SecurityError', /cannot save a draft/],
])('reports that drafts cannot be saved after a %s', async (name, message) => {
  const page = await visitPage('high-availability')
  const setItem = (): never => {
    throw new DOMException('no', name)
  }
  vi.stubGlobal('localStorage', { getItem: () => null, setItem })
  await typeReplicas(page, '2')
  await screen.findByText(message)
  expect(page.values()).toContain('replicas: 2')
  vi.unstubAllGlobals()
})
