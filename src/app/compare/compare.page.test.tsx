import { act, configure, screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { applyPatch, defaultConfig, encodeLink, type Config } from '../../core/index.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { saveDraft } from '../base/state/drafts.ts'
import { openPage, type TestPage, visitPage } from '../page.fixture.tsx'
import { newestOf } from '../../testing/versions.fixture.ts'

// A comparison suspends until its charts are loaded, which React's `act` around each event would cut short.
configure({ eventWrapper: (event) => event() })

const summary = (): HTMLElement => screen.getByTestId('compare-summary')
const expectText = (words: string | RegExp): Promise<void> =>
  waitFor(() => expect(summary().textContent).toMatch(words))
const lines = (): string => screen.getByTestId('plain-diff').textContent

const openPart = ({ user }: TestPage, name: 'Values' | 'Manifests'): Promise<void> =>
  user.click(within(screen.getByRole('radiogroup', { name: 'Part' })).getByRole('radio', { name }))

async function compare(at: string): Promise<TestPage> {
  const page = await openPage({ at, config: { ...defaultConfig, chart: '0.36' } })
  await page.user.click(screen.getByRole('button', { name: 'More for the output' }))
  await page.user.click(screen.getByRole('menuitem', { name: 'Compare' }))
  await waitFor(summary)
  await openPart(page, 'Values')
  return page
}

test('compares values and manifests with the chart defaults', async () => {
  const page = await compare('high-availability')
  await expectText('No differences')
  const replicas = screen.getByRole('spinbutton', { name: 'Control-plane replicas' })
  await page.user.clear(replicas)
  await page.user.type(replicas, '3')
  await expectText('Control plane × 3')
  await expectText(/It needs .*4 pods.* instead of .*2 pods/)
  expect(screen.getByText(/^From/).parentElement?.textContent).toBe(
    'From the defaults of 0.36 to your values',
  )
  await page.user.click(screen.getByRole('button', { name: 'The changed lines' }))
  await expectText(/\+ +replicas: 3/)
  await openPart(page, 'Manifests')
  await expectText(/^\d objects? (added|changed)/)
  await page.user.click(screen.getByRole('radio', { name: /StatefulSet my-vcluster/ }))
  expect(lines()).toContain('replicas: 3')
  expect(lines()).not.toContain('kind: Secret')
  await page.user.click(screen.getByRole('button', { name: 'Undo' }))
  await expectText(/^No object changes\.$/)
})

test('compares the same values in another version, in both directions', async () => {
  const page = await compare('start')
  const other = screen.getByRole('combobox', { name: 'Compare with' })
  await page.user.selectOptions(other, '0.24')
  await expectText(/vCluster 0\.24.*vCluster 0\.36/)
  expect(screen.getByText(/^From/).parentElement?.textContent).toBe('From 0.24 (other) to 0.36 (current)')
  await openPart(page, 'Manifests')
  await expectText('2 objects added, 1 removed, 3 changed. 5 more differ only in the chart label.')
  const account = screen.getByRole('radio', { name: /ServiceAccount vc-my-vcluster/, hidden: true })
  expect(account.closest('details')?.open).toBe(false)
  await page.user.click(screen.getByText('Only the chart label differs (5)'))
  await page.user.click(account)
  expect(lines()).toContain(`chart: vcluster-${newestOf('0.36')}`)
  await page.user.click(screen.getByRole('button', { name: 'Swap' }))
  await expectText('1 object added, 2 removed')
  expect(screen.getByText(/^From/).parentElement?.textContent).toBe('From 0.36 (current) to 0.24 (other)')
})

test('compares with the user’s version and the link, once the link was edited', async () => {
  localStorage.clear()
  sessionStorage.clear()
  const replicas = 'controlPlane.statefulSet.highAvailability.replicas'
  const shop = (value: number): Config =>
    applyPatch(defaultConfig, {
      release: { name: 'shop' },
      edits: [{ op: 'set', path: replicas.split('.'), value }],
    })
  saveDraft('another-tab', shop(5))
  const page = await visitPage(encodeLink(shop(3), defaultConfig).fragment)
  const { user } = page
  await user.click(screen.getByRole('button', { name: 'More for the output' }))
  await user.click(screen.getByRole('menuitem', { name: 'Compare' }))
  const other = await screen.findByRole('combobox', { name: 'Compare with' })
  await openPart(page, 'Values')
  await user.selectOptions(other, 'Your version')
  await expectText(/× 5.*× 3/)
  act(() => dispatchEdit({ edits: [{ op: 'set', path: replicas.split('.'), value: 4 }] }))
  await user.selectOptions(other, 'Shared version')
  await expectText(/× 3.*× 4/)
  expect(summary().textContent).not.toContain('plane × 5')
})
