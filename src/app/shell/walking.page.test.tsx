import { act, screen, waitFor, within } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { defaultConfig } from '../../core/index.ts'
import { steps } from '../../wizard/steps/index.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { notify } from '../base/state/notices.ts'
import { openPage } from '../page.fixture.tsx'

const heading = (): HTMLElement | null => document.querySelector('main h1')
const announcements = (): (string | null)[] =>
  [...document.querySelectorAll('output')].map(({ textContent }) => textContent)

test('links each step to the next, updates the title and focuses the heading', async () => {
  const { user } = await openPage()
  expect(document.title).toBe('Start - vCluster Wizard')
  for (const { title } of steps.slice(1)) {
    const main = document.querySelector<HTMLElement>('main') as HTMLElement
    const name = `Next: ${title}`
    await user.click(within(main).getByRole('link', { name }))
    await waitFor(() => expect(heading()?.textContent).toBe(title))
    expect(document.activeElement).toBe(heading())
    expect(document.title).toBe(`${title} - vCluster Wizard`)
  }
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
    notify({ tone: 'info', text: 'Something new', action: { title: 'Take it', onClick }, isOffer: true }),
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
