import { act, screen, waitFor, within } from '@testing-library/react'
import { beforeAll, expect, test } from 'vitest'
import { defaultConfig, type JsonObject } from '../../core/index.ts'
import { openPage, type TestPage } from '../page.fixture.tsx'

// The view is loaded on first use, which can be slow on a busy machine.
beforeAll(() => import('./SettingsView.tsx'), 60_000)

/** Opens the page of a setting, such as `logging.encoding`. */
async function openAt(path: string, overrides: JsonObject = {}): Promise<TestPage> {
  const page = await openPage({
    at: `settings/${encodeURIComponent(path)}`,
    config: { ...defaultConfig, overrides },
  })
  // Queries by role are slow on a page of this size.
  await waitFor(() => expect(document.querySelector('main article')).not.toBeNull())
  await waitFor(() => expect(document.querySelector('main [aria-busy="true"]')).toBeNull())
  return page
}
const article = (): HTMLElement => {
  const found = document.querySelector<HTMLElement>('main article')
  if (!found) throw new Error('No setting is shown')
  return found
}
const setting = () => within(article())
/** The control of the setting, without those of its subsections. */
const control = (): HTMLInputElement => {
  const found = article().querySelector<HTMLInputElement>('[data-path] :is(input, textarea)')
  if (!found) throw new Error('The setting has no control')
  return found
}
/** Replaces a text at once, because each typed key would render the whole page again. */
async function fill(user: TestPage['user'], input: Element, text: string): Promise<void> {
  await user.clear(input)
  await user.click(input)
  await user.paste(text)
}
const name = (): string | null => setting().getByRole('heading', { level: 2 }).textContent
const items = (): HTMLElement[] => [...document.querySelectorAll<HTMLElement>('[role="tree"] [data-setting]')]
const row = (path: string): HTMLElement => {
  const found = items().find((item) => item.dataset['setting'] === path)
  if (!found) throw new Error(`The tree shows no ${path}`)
  return found
}
const results = (): string[] =>
  [...document.querySelectorAll('#search-results [role="option"]')].map(({ textContent }) => textContent)
const focused = (): string | undefined => (document.activeElement as HTMLElement).dataset['setting']

test('finds a setting without a field, changes it with the keyboard and resets it', async () => {
  const { user, values } = await openPage()
  await user.keyboard('/cloudControllerManager.enabled')
  await waitFor(() => expect(results()).not.toEqual([]))
  await user.keyboard('{Enter}')
  const toggle = await screen.findByRole<HTMLInputElement>('switch')
  expect(location.hash).toBe('#settings/controlPlane.advanced.cloudControllerManager.enabled')
  await waitFor(() => expect(document.activeElement).toBe(toggle))
  const was = toggle.checked
  await user.keyboard(' ')
  expect(values()).toContain(`cloudControllerManager:\n      enabled: ${!was}`)
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  expect(toggle.checked).toBe(was)
  expect(values()).not.toContain('cloudControllerManager')
})

test('types a slash inside a text field', async () => {
  const { user } = await openAt('controlPlane.statefulSet.image.repository')
  const input = control()
  await user.clear(input)
  await user.type(input, '/')
  expect(input.value).toBe('/')
  expect(document.activeElement).toBe(input)
})

test('navigates the tree with the keyboard', async () => {
  const { user } = await openPage({ at: 'settings' })
  await waitFor(() => expect(document.querySelector('[data-setting]')).not.toBeNull())
  act(() => row('global').focus())
  await user.keyboard('n')
  expect(focused()).toBe('networking')
  await user.keyboard('{ArrowRight}')
  expect(row('networking').getAttribute('aria-expanded')).toBe('true')
  await user.keyboard('{ArrowRight}')
  expect(focused()).toBe('networking.serviceCIDR')
  expect(row('networking.serviceCIDR').getAttribute('aria-level')).toBe('2')
  await user.keyboard('{End}')
  expect(document.activeElement).toBe(items().at(-1))
  await user.keyboard('{Home}')
  expect(document.activeElement).toBe(items()[0])
  act(() => row('networking.serviceCIDR').focus())
  await user.keyboard(' ')
  await waitFor(() => expect(row('networking.serviceCIDR').getAttribute('aria-selected')).toBe('true'))
  expect(focused()).toBe('networking.serviceCIDR')
  await user.keyboard('{Enter}')
  await waitFor(() => expect(document.activeElement?.textContent).toBe('serviceCIDR'))
  expect(document.activeElement?.tagName).toBe('H2')
  act(() => row('networking.serviceCIDR').focus())
  await user.keyboard('{ArrowLeft}{ArrowLeft}')
  expect(row('networking').getAttribute('aria-expanded')).toBe('false')
  const reachable = items().filter((item) => item.tabIndex === 0)
  expect(reachable).toHaveLength(1)
})

test('shows type, default, allowed values, versions and step of a setting', async () => {
  await openAt('controlPlane.statefulSet.scheduling.podManagementPolicy')
  // The data of other versions is loaded later.
  await setting().findByText(/^in all versions, 0\.20 to /)
  const text = article().textContent
  for (const fact of ['Typestring', 'DefaultParallel', 'AllowedParallel, OrderedReady'])
    expect(text).toContain(fact)
  expect(setting().getByRole('link', { name: 'Scheduling' }).getAttribute('href')).toBe('#scheduling')
  await openAt('controlPlane.backingStore.etcd.embedded.enabled')
  expect(article().textContent).toContain('Platform')
})

test.each([
  ['logging.encoding', 'encoding: json'],
  ['policies.resourceQuota.enabled', 'resourceQuota:\n    enabled: true'],
  ['networking.advanced.clusterDomain', 'clusterDomain: team.local'],
])('shows a suitable control for %s', async (path, written) => {
  const { user, values } = await openAt(path)
  if (path.endsWith('encoding')) await user.click(setting().getByRole('radio', { name: 'json' }))
  else if (path.endsWith('enabled')) await user.click(setting().getByRole('radio', { name: 'On' }))
  else {
    await fill(user, control(), 'team.local')
  }
  expect(values()).toContain(written)
})

test('rejects a number that no chart accepts', async () => {
  const { user, values } = await openAt('controlPlane.statefulSet.highAvailability.replicas')
  const number = control()
  await user.clear(number)
  await user.type(number, '3')
  expect(values()).toContain('replicas: 3')
  await user.clear(number)
  await user.type(number, '-1{Tab}')
  await setting().findByRole('alert')
  expect(values()).not.toContain('-1')
})

test('the address of a key opens the rows of its map, so a label stays a string', async () => {
  const { user, values } = await openAt('controlPlane.statefulSet.labels["team.example/owner"]')
  expect(name()).toBe('labels')
  await user.click(setting().getByRole('button', { name: 'Add label' }))
  await fill(user, setting().getByRole('textbox', { name: 'label 1: key' }), 'team.example/owner')
  await fill(user, setting().getByRole('textbox', { name: 'label 1: value' }), '2')
  await waitFor(() => expect(values()).toContain("team.example/owner: '2'"))
})

test('adds, edits and removes items in a list of objects', async () => {
  const { user, values } = await openAt('networking.resolveDNS')
  await user.click(setting().getByRole('button', { name: 'Add an item' }))
  await waitFor(() => expect(name()).toBe('resolveDNS[0]'))
  await waitFor(() => expect(document.activeElement).toBe(control()))
  await fill(user, control(), 'db.example.com')
  await user.click(setting().getByRole('link', { name: /^target / }))
  await waitFor(() => expect(name()).toBe('target'))
  await fill(user, article().querySelector('[data-path$=".ip"] input') as Element, '10.0.0.7')
  expect(values()).toMatch(/resolveDNS:\n\s+- hostname: db\.example\.com\n\s+target:\n\s+ip: 10\.0\.0\.7/)
  await user.click(setting().getByRole('link', { name: 'resolveDNS' }))
  const entries = await screen.findByRole('region', { name: 'Entries of resolveDNS' })
  expect(within(entries).getByRole('link').textContent).toContain('hostname: db.example.com')
  await user.click(within(entries).getByRole('button', { name: 'Remove item 0' }))
  await within(entries).findByText('None yet.')
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  expect(within(entries).getByRole('link').textContent).toContain('hostname: db.example.com')
})

test('adds an entry with dots in its key to a map of objects', async () => {
  const { user, values } = await openAt('plugins.*.image')
  expect(article().textContent).toContain('Each entry of plugins has this setting.')
  // Nothing can be set before there is an entry.
  expect(setting().getAllByRole('textbox')).toEqual([
    setting().getByRole('textbox', { name: 'Key of a new entry' }),
  ])
  await fill(user, setting().getByRole('textbox'), 'my.plugin')
  await user.click(setting().getByRole('button', { name: 'Add' }))
  await waitFor(() => expect(document.activeElement).toBe(control()))
  await fill(user, control(), 'ghcr.io/me/plugin:1')
  expect(values()).toMatch(/plugins:\n\s+my\.plugin:\n\s+image: ghcr\.io\/me\/plugin:1/)
  row('plugins["my.plugin"]')
})

test('edits free-form Kubernetes values as YAML', async () => {
  const { user, values } = await openAt('controlPlane.coredns.deployment.affinity')
  const before = values()
  const input = control()
  await user.click(input)
  await user.paste('nodeAffinity:\n  x: [')
  await user.tab()
  await setting().findByRole('alert')
  expect(values()).toBe(before)
  await user.clear(input)
  await user.click(input)
  await user.paste('podAntiAffinity: {}')
  await user.tab()
  expect(values()).toContain('affinity:\n        podAntiAffinity: {}')
})

test('pastes indented lines unchanged below the text of a YAML box', async () => {
  const { user } = await openAt('global')
  const [firstLines, pastedLines] = ['agent:\n  image: a\n', '  global:\n    interval: 1m\n']
  await fill(user, control(), firstLines)
  await user.paste(pastedLines)
  expect(control().value).toBe(firstLines + pastedLines)
})

test('shows which versions have a missing setting and offers no control', async () => {
  await openAt('controlPlane.distro.k3s.enabled')
  await setting().findByText('Chart 0.38 does not have this setting. It exists in versions 0.20 to 0.32.')
  for (const role of ['textbox', 'combobox', 'switch', 'radio', 'spinbutton'])
    expect(setting().queryByRole(role)).toBeNull()
  const { user } = await openAt('controlPlane.statefulSett')
  await user.click(setting().getByRole('link', { name: 'statefulSet' }))
  await waitFor(() => expect(name()).toBe('statefulSet'))
})

test('filters changed, licensed and deprecated settings', async () => {
  const { user } = await openAt('telemetry.enabled')
  await user.click(screen.getByRole('radio', { name: 'Changed' }))
  await screen.findByText('No changes yet')
  await user.click(setting().getByRole('switch'))
  await waitFor(() => expect(items()).toHaveLength(2))
  await user.click(screen.getByRole('radio', { name: 'Needs Platform' }))
  expect(row('controlPlane.backingStore.etcd.embedded').textContent).toContain('Platform')
  expect(() => row('serviceCIDR')).toThrow('The tree shows no serviceCIDR')
  await user.click(screen.getByRole('radio', { name: 'Deprecated' }))
  expect(row('serviceCIDR').textContent).toContain('deprecated')
})

test('links a finding without a field to its setting', async () => {
  const { user } = await openPage({
    at: 'findings',
    config: { ...defaultConfig, overrides: { sync: { toHost: { pods: { patches: [{}] } } } } },
  })
  const panel = await waitFor(() => {
    const found = document.querySelector<HTMLElement>('main [data-finding="start-refused"]')
    if (!found) throw new Error('Nothing is said about the patch')
    return found
  })
  await user.click(within(panel).getByRole('button', { name: /^Go to/ }))
  await waitFor(() => expect(location.hash).toBe('#settings/sync.toHost.pods.patches%5B0%5D'))
  await waitFor(() => expect(article().contains(document.activeElement)).toBe(true))
})

test.each([
  '%E0%A4%A',
  '__proto__.polluted',
  `${'a.'.repeat(3000)}b`,
  encodeURIComponent('<img src=x onerror=alert(1)>'),
  '..',
  'a[99999999999]',
])('handles the hostile address %.30s', async (address) => {
  await openPage({ at: `settings/${address}` })
  await screen.findByText(/There is no setting at this address|No supported chart version has this setting/)
  expect(document.querySelector('img[src="x"]')).toBeNull()
  expect(Object.hasOwn(Object.prototype, 'polluted')).toBe(false)
})
