import { act, screen, waitFor, within } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { defaultConfig } from '../../core/index.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { notify } from '../base/state/notices.ts'
import { openPage } from '../page.fixture.tsx'

const heading = (): HTMLElement | null => document.querySelector('main h1')
const announcements = (): (string | null)[] =>
  [...document.querySelectorAll('output')].map(({ textContent }) => textContent)

const numbered = ['Distro', 'Backing store', 'High availability', 'Scheduling', 'Persistence', 'Install']
const standalone = { ...defaultConfig, overrides: { controlPlane: { standalone: { enabled: true } } } }

test.each([
  ['the numbered steps', {}, numbered],
  ['the optional steps', { at: 'access' }, ['Workloads', 'Isolation', 'Pods and images', 'Install']],
  ['Standalone', { config: standalone }, ['Distro', 'Backing store', 'Install']],
  ['the optional steps of Standalone', { at: 'workloads', config: standalone }, ['Isolation', 'Install']],
])(
  'Next leads through %s to Install, updates the title and focuses the heading',
  async (_, opening, titles) => {
    const { user } = await openPage(opening)
    const main = within(screen.getByRole('main'))
    for (const title of titles) {
      await user.click(main.getByRole('link', { name: `Next: ${title}` }))
      await waitFor(() => expect(heading()?.textContent).toBe(title))
      expect(document.activeElement).toBe(heading())
      expect(document.title).toBe(`${title} - vCluster Wizard`)
    }
    expect(main.queryByRole('link', { name: /^Next/ })).toBeNull()
  },
)

test('the summary of Install links to the optional steps, and the first of them leads back', async () => {
  const { user } = await openPage({ at: 'install' })
  await user.click(await screen.findByRole('button', { name: /^Summary/ }))
  await user.click(await screen.findByRole('button', { name: 'Change: Access' }))
  await waitFor(() => expect(heading()?.textContent).toBe('Access'))
  expect(within(screen.getByRole('main')).getByRole('link', { name: 'Back' }).getAttribute('href')).toBe(
    '#install',
  )
})

test('Findings leads back to the last step, and on to Install', async () => {
  const { step } = await openPage({ at: 'scheduling' })
  await step(/^Findings/)
  await waitFor(() => expect(heading()?.textContent).toBe('Findings'))
  const links = ['Back', 'Next: Install'].map((name) =>
    within(screen.getByRole('main')).getByRole('link', { name }),
  )
  expect(links.map((link) => link.getAttribute('href'))).toEqual(['#scheduling', '#install'])
})

test('leads back, and from Start straight to Install', async () => {
  const { user } = await openPage({ at: 'distro' })
  await user.click(within(screen.getByRole('main')).getByRole('link', { name: 'Back' }))
  await user.click(await screen.findByRole('link', { name: 'Skip to Install' }))
  await waitFor(() => expect(heading()?.textContent).toBe('Install'))
})

test('Install begins with the open warnings and their fixes', async () => {
  const etcd = { deploy: { enabled: true, statefulSet: { highAvailability: { replicas: 4 } } } }
  const { user, values } = await openPage({
    at: 'install',
    config: { ...defaultConfig, overrides: { controlPlane: { backingStore: { etcd } } } },
  })
  const faults = within(await screen.findByRole('region', { name: 'Open errors and warnings' }))
  await user.click(faults.getByRole('button', { name: 'Use 3 etcd members' }))
  await waitFor(() => expect(values()).toContain('replicas: 3'))
})

test('switches output tabs with the arrow keys', async () => {
  const { user } = await openPage()
  screen.getByRole('tab', { name: 'values.yaml' }).focus()
  await user.keyboard('{ArrowRight}')
  expect(document.activeElement?.textContent).toMatch(/^Manifests/)
  expect(document.activeElement?.getAttribute('aria-selected')).toBe('true')
  await user.keyboard('{Home}')
  expect(document.activeElement?.textContent).toBe('values.yaml')
})

test('keeps an offer until it is answered, below newer notices', async () => {
  const { user } = await openPage()
  const onClick = vi.fn<() => void>()
  act(() =>
    notify({
      tone: 'info',
      text: 'Something new',
      action: { title: 'Take it', onClick },
      shouldStayUntilDismissed: true,
    }),
  )
  act(() => notify({ tone: 'info', text: 'Done' }))
  expect(announcements()).toContain('Done')
  act(() => dispatchEdit({ release: { name: 'other' } }))
  await user.click(await screen.findByRole('button', { name: 'Take it' }))
  expect(onClick).toHaveBeenCalledOnce()
  expect(screen.queryByText('Something new')).toBeNull()
})

test('announces status changes politely, with their reason', async () => {
  await openPage()
  dispatchEdit({
    edits: [{ op: 'set', path: ['controlPlane', 'statefulSet', 'highAvailability', 'replicas'], value: 3 }],
  })
  await waitFor(() => expect(announcements().join()).toMatch(/It will not start\. .*SQLite/))
})

test('one live region says a new warning, with its title', async () => {
  const { user } = await openPage({ at: 'persistence' })
  await waitFor(() => expect(announcements()).toContain('No warnings'))
  await user.type(screen.getByRole('combobox', { name: /^Storage class/ }), 'sc1')
  await waitFor(() => expect(announcements().join()).toMatch(/1 warning\. HDD storage[^.]*\. sc1 uses/))
  expect(announcements().filter((text) => text?.includes('HDD storage'))).toHaveLength(1)
})

test('a note is announced if it stands at a field', async () => {
  await openPage()
  await waitFor(() => expect(announcements()).toContain('No warnings'))
  const path = ['controlPlane', 'statefulSet', 'scheduling', 'priorityClassName']
  dispatchEdit({ edits: [{ op: 'set', path, value: 'system-cluster-critical' }] })
  await waitFor(() => expect(announcements().join()).toContain('is meant for the host cluster itself'))
})
