import { readFileSync } from 'node:fs'
import { act, screen, waitFor, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { parse } from 'yaml'
import { defaultConfig, getAtPath, type JsonObject, type Config } from '../../../core/index.ts'
import { goToSettingField } from '../../base/routing/open-field.ts'
import { dispatchEdit } from '../../base/state/dispatch.ts'
import { openPage } from '../../page.fixture.tsx'

const withEtcd = (statefulSet: JsonObject, controlPlane: JsonObject = {}): Config => ({
  ...defaultConfig,
  overrides: {
    controlPlane: { ...controlPlane, backingStore: { etcd: { deploy: { enabled: true, statefulSet } } } },
  },
})
const members = (replicas: number): JsonObject => ({ highAvailability: { replicas } })

/** Opens the "High availability" step, and expands the collapsible section whose button matches `name`. */
async function openFold(name: RegExp, config?: Config) {
  const page = await openPage({ at: 'high-availability', ...(config && { config }) })
  const button = screen.getByRole('button', { name })
  if (button.getAttribute('aria-expanded') !== 'true') await page.user.click(button)
  return page
}

test('one click lets two nodes fail, and each card has its figures', async () => {
  const { user, values } = await openPage({ at: 'high-availability' })
  screen.getByRole('radio', { name: /^None.*1 node · 2 pods$/, checked: true })
  await user.click(await screen.findByRole('radio', { name: /^Two.*5 nodes · 11 pods$/ }))
  expect(values()).toContain('replicas: 5')
  await screen.findByText(/^The backing store is now “Deployed etcd”, and etcd now has 5 volumes of /)
  await user.click(screen.getByRole('button', { name: 'Fewer CoreDNS replicas' }))
  await screen.findByRole('radio', { name: /^One/, checked: true })
})

test('a running virtual cluster is told which answers need a new one', async () => {
  const previous = { chart: defaultConfig.chart, values: {} }
  await openPage({
    at: 'high-availability',
    config: { ...defaultConfig, cluster: { ...defaultConfig.cluster, previous } },
  })
  await waitFor(() =>
    expect(
      screen
        .getAllByRole<HTMLInputElement>('radio', { name: /Needs a new virtual cluster$/ })
        .map(({ disabled }) => disabled),
    ).toEqual([false, false]),
  )
})

test('writes a typed number to the values file', async () => {
  const { user, values } = await openPage({ at: 'high-availability' })
  const replicas = screen.getByRole('spinbutton', { name: 'Control-plane replicas' })
  await user.clear(replicas)
  await user.type(replicas, '3')
  expect(values()).toContain('replicas: 3')
})

/** The help, error and findings that describe a control. */
const descriptionOf = (control: HTMLElement): string =>
  (control.getAttribute('aria-describedby') ?? '')
    .split(' ')
    .map((id) => document.getElementById(id)?.textContent)
    .join(' ')

test('warns about an even number of etcd members after one click, and fixes it without losing the focus', async () => {
  const { user, values } = await openPage({ at: 'high-availability', config: withEtcd(members(3)) })
  const field = screen.getByRole('spinbutton', { name: 'etcd members' })
  await user.click(screen.getByRole('button', { name: 'More etcd members' }))
  expect(values()).toContain('replicas: 4')
  await waitFor(() => expect(descriptionOf(field)).toContain('Even number of etcd members'))
  await user.click(field)
  expect(screen.queryByRole('button', { name: /^Reset/ })).toBeNull()
  await user.click(screen.getByRole('button', { name: 'Use 3 etcd members' }))
  expect(values()).toContain('replicas: 3')
  await waitFor(() => expect(document.activeElement).toBe(field))
})

test('always shows the help, and the path and Reset only with the focus', async () => {
  const { user, values } = await openFold(/^Leader election/)
  const path = 'controlPlane.statefulSet.highAvailability.leaseDuration'
  screen.getByText('How long the lease is valid without renewal.')
  expect(screen.queryByText(path)).toBeNull()
  const field = screen.getByRole('textbox', { name: 'Lease duration' })
  await user.type(field, '70')
  await screen.findByText(path)
  await user.click(screen.getByRole('textbox', { name: 'Retry period' }))
  expect(screen.queryByRole('button', { name: /^Reset/ })).toBeNull()
  await user.click(field)
  await user.click(screen.getByRole('button', { name: 'Reset Lease duration' }))
  expect(values()).not.toContain('leaseDuration')
})

test('does not offer Reset if the default would cause a warning', async () => {
  const highAvailability = { replicas: 3, leaseDuration: 15, renewDeadline: 10, retryPeriod: 2 }
  const config = withEtcd(members(3), { statefulSet: { highAvailability } })
  const { user } = await openFold(/^Leader election/, config)
  // The default deadline of 40 seconds would be longer than the lease.
  await user.click(screen.getByRole('textbox', { name: 'Renew deadline' }))
  expect(screen.queryByRole('button', { name: /^Reset/ })).toBeNull()
  await user.click(screen.getByRole('textbox', { name: 'Lease duration' }))
  screen.getByRole('button', { name: 'Reset Lease duration' })
})

test('shows a finding about several fields once, at the field that caused it', async () => {
  const config = withEtcd(members(3), { statefulSet: members(3) })
  for (const [name, text] of [
    ['Lease duration', '30'],
    ['Renew deadline', '90'],
  ] as const) {
    const { user } = await openFold(/^Leader election/, config)
    const field = screen.getByRole('textbox', { name })
    await user.click(field)
    await user.paste(text)
    await user.click(screen.getByRole('textbox', { name: 'Retry period' }))
    const wrong = [...document.querySelectorAll('[data-finding="error"]')]
    expect(wrong.map((row) => row.contains(field))).toEqual([true])
  }
})

test('edits requests and limits in the table, with the defaults as placeholders', async () => {
  const { user, values } = await openFold(/^CPU and memory/)
  expect(screen.getByRole('textbox', { name: 'CoreDNS, Memory limit' }).getAttribute('placeholder')).toBe(
    '170Mi',
  )
  await user.type(screen.getByRole('textbox', { name: 'Control plane, Memory request' }), '2Gi')
  expect(values()).toContain('memory: 2Gi')
})

test('keeps an invalid number in its field and out of the values', async () => {
  const { user, values } = await openPage({ at: 'high-availability' })
  const before = values()
  const replicas = screen.getByRole<HTMLInputElement>('spinbutton', { name: 'Control-plane replicas' })
  await user.type(replicas, 'three{Tab}')
  await screen.findByRole('alert')
  expect(replicas.value).toBe('three')
  expect(values()).toBe(before)
  await user.clear(replicas)
  await user.type(replicas, '2{Tab}')
  await waitFor(() => expect(screen.queryByRole('alert')).toBeNull())
  expect(values()).toContain('replicas: 2')
})

test('writes the values behind an answer, and warns about missing anti-affinity at its field', async () => {
  const config = withEtcd(members(3), { statefulSet: members(3) })
  const { user, values } = await openPage({ at: 'scheduling', config })
  const field = screen.getByRole('combobox', { name: 'Control plane, Anti-affinity' })
  await user.selectOptions(field, 'Required')
  expect(values()).toMatch(/app: vcluster$/m)
  expect(descriptionOf(field)).not.toContain('No anti-affinity')
  await user.selectOptions(field, 'None')
  await waitFor(() => expect(descriptionOf(field)).toContain('No anti-affinity'))
})

const priorities = ({ overrides }: Config): readonly unknown[] =>
  ['statefulSet.scheduling', 'backingStore.etcd.deploy.statefulSet.scheduling', 'coredns'].map((part) =>
    getAtPath(overrides, `controlPlane.${part}.priorityClassName`.split('.')),
  )
const isChosen = (name: string): boolean => screen.getByRole<HTMLInputElement>('radio', { name }).checked

test('"All" writes the class of the host’s pods, and says so if they differ', async () => {
  const { user, config } = await openPage({ at: 'scheduling', config: withEtcd(members(3)) })
  await user.click(screen.getByText('Selectors, tolerations and priority'))
  await user.click(screen.getByRole('radio', { name: 'All' }))
  await user.type(screen.getByLabelText('Priority class'), 'high')
  expect(priorities(config())).toEqual(['high', 'high', undefined])
  screen.getByText(/^Not for CoreDNS/)
  await user.click(screen.getByRole('radio', { name: 'etcd' }))
  await user.type(screen.getByLabelText('Priority class'), 'er')
  expect(priorities(config())).toEqual(['high', 'higher', undefined])
  await user.keyboard('{Backspace}{Backspace}{Backspace}')
  expect(priorities(config())).toEqual(['high', 'hig', undefined])
  await user.click(screen.getByRole('radio', { name: 'All' }))
  screen.getByText(/^The components differ/)
})

test('"All" shows the warning about a class of CoreDNS', async () => {
  await openPage({
    at: 'scheduling',
    config: withEtcd({}, { coredns: { priorityClassName: 'high' } }),
  })
  await within(screen.getByRole('main')).findByRole('button', { name: /^Remove the priority class/ })
  expect(isChosen('All')).toBe(true)
})

test('shows the error of a component whose tab is closed, and opens the tab of a field', async () => {
  const config = withEtcd({ ...members(3), scheduling: { podManagementPolicy: 'OrderedReady' } })
  const { user } = await openPage({ at: 'scheduling', config })
  await user.click(screen.getByRole('radio', { name: 'CoreDNS' }))
  expect(document.querySelectorAll('form [data-severity="error"]')).toHaveLength(1)
  const path = 'controlPlane.backingStore.etcd.deploy.statefulSet.scheduling.podManagementPolicy'
  act(() => goToSettingField(path.split('.')))
  await waitFor(() => expect(document.activeElement?.closest(`[data-path="${path}"]`)).toBeTruthy())
  expect(isChosen('etcd')).toBe(true)
})

test('opens a section that gets an error, and counts what is set in it', async () => {
  await openPage({ at: 'persistence' })
  const section = screen.getByRole('button', { name: /^Extra volumes and mounts/ })
  expect(section.textContent).toContain('defaults')
  const path = 'controlPlane.statefulSet.persistence.addVolumeMounts'.split('.')
  act(() => dispatchEdit({ edits: [{ op: 'set', path, value: [{ name: 'missing', mountPath: '/a' }] }] }))
  await waitFor(() => expect(section.getAttribute('aria-expanded')).toBe('true'))
  expect(section.textContent).toContain('1 changed')
})

const guide = parse(readFileSync('e2e/fixtures/ha-guide.yaml', 'utf8')) as JsonObject

test.each<[string, Readonly<Record<string, string>>]>([
  [
    'high-availability',
    {
      'Control-plane replicas': '3',
      'etcd members': '3',
      'CoreDNS replicas': '2',
      'Control plane, CPU request': '500m',
      'etcd, Memory limit': '2Gi',
      'Lease duration': '60',
      'Renew deadline': '40',
      'Retry period': '15',
      'Pod disruption budgets': 'on',
    },
  ],
  [
    'scheduling',
    {
      'Control plane, Anti-affinity': 'always',
      'etcd, Anti-affinity': 'always',
      'Control plane, Topology spread': 'always',
      'etcd, Topology spread': 'always',
      'Priority class': 'system-cluster-critical',
    },
  ],
  ['persistence', { Size: '10Gi', 'Storage class': 'fast-ssd' }],
])('shows the settings of the high availability guide by their names in %s', async (at, expected) => {
  const { user } = await openPage({ at, config: { ...defaultConfig, overrides: guide } })
  for (const closed of screen.queryAllByRole('button', {
    name: /^(?:CPU|Leader|Pod disruption)/,
    expanded: false,
  }))
    await user.click(closed)
  const shown = Object.keys(expected).map((name) => {
    const [field] = screen.getAllByLabelText<HTMLInputElement>(name, { selector: 'input, select' })
    return [name, field?.value || field?.placeholder]
  })
  expect(Object.fromEntries(shown)).toEqual(expected)
})

const fold = (): HTMLElement => screen.getByRole('button', { name: /^Labels and annotations/ })

test('opens a section on the first visit if the user set something in it, and keeps it closed afterwards', async () => {
  const { user, step } = await openPage({
    at: 'pods-and-image',
    config: { ...defaultConfig, overrides: { controlPlane: { statefulSet: { labels: { team: 'a' } } } } },
  })
  await waitFor(() => expect(fold().getAttribute('aria-expanded')).toBe('true'))
  expect(screen.getByRole('button', { name: /^Runtime class/ }).getAttribute('aria-expanded')).toBe('false')
  await user.click(fold())
  await step(/^Scheduling/)
  await step(/^Pods and images/)
  expect(fold().getAttribute('aria-expanded')).toBe('false')
})

test('uses an existing volume instead of a new one, and switches back', async () => {
  const { user, config } = await openPage({ at: 'persistence' })
  await user.click(screen.getByRole('radio', { name: 'Existing claim' }))
  const claim = screen.getByRole('textbox', { name: 'Claim name' })
  await user.type(claim, 'old')
  expect(config().overrides).toEqual({
    controlPlane: {
      statefulSet: {
        persistence: {
          dataVolume: [{ name: 'data', persistentVolumeClaim: { claimName: 'old' } }],
          volumeClaim: { enabled: false },
        },
      },
    },
  })
  await user.clear(claim)
  expect(claim.isConnected).toBe(true)
  await user.click(screen.getByRole('radio', { name: 'If needed' }))
  expect(config().overrides).toEqual({})
})

test('removes the settings of the previous store in one undo step', async () => {
  const { user, values } = await openPage({ at: 'backing-store', config: withEtcd(members(3)) })
  await user.click(screen.getByRole('radio', { name: /^SQLite/ }))
  expect(values()).not.toContain('etcd')
  await user.click(screen.getByRole('button', { name: 'Undo' }))
  expect(values()).toContain('replicas: 3')
})

const apart = (app: string): JsonObject => ({
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { labelSelector: { matchLabels: { app } }, topologyKey: 'kubernetes.io/hostname' },
      ],
    },
  },
})
const onTwoNodes: Config = {
  ...withEtcd(
    { ...members(3), scheduling: apart('vcluster-etcd') },
    { statefulSet: { ...members(3), scheduling: apart('vcluster') } },
  ),
  cluster: { ...defaultConfig.cluster, nodes: 2 },
}

test('starting with fewer nodes changes no setting, stays visible, and can be taken back', async () => {
  const { user, values } = await openPage({ at: 'high-availability', config: onTwoNodes })
  await screen.findByText(/^A third node is missing/)
  const before = values()
  await user.click(screen.getByRole('button', { name: 'Start with 2' }))
  await screen.findByText(/^Accepted: 2 pods wait for a node\./)
  expect(values()).toBe(before)
  await user.click(screen.getByRole('button', { name: 'Take back' }))
  await screen.findByRole('button', { name: 'Start with 2' })
})

test('counts a node that the user will add', async () => {
  const { user, config } = await openPage({ at: 'high-availability', config: onTwoNodes })
  await user.click(await screen.findByRole('button', { name: 'I will add it' }))
  expect(config().cluster.nodes).toBe(3)
  await screen.findByText('A step of Install adds the missing node.')
})

test('shows all warnings of a step', async () => {
  const config = withEtcd(members(4), { statefulSet: members(3) })
  await openPage({
    at: 'high-availability',
    config: { ...config, cluster: { ...config.cluster, nodes: 5, intent: 'production' } },
  })
  expect(document.querySelectorAll('form [data-finding="warning"]').length).toBeGreaterThan(1)
})
