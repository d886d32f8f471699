import { act, screen, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { summariseHostCluster, parseKubectlOutput } from '../../core/cluster/host/index.ts'
import { defaultConfig, type Config } from '../../core/index.ts'
import { dispatchEdit } from '../base/state/dispatch.ts'
import { openPage, visitPage } from '../page.fixture.tsx'
import { generateStartingPointFile } from '../../wizard/steps/start/write.ts'

const threeOfEach: Config = {
  ...defaultConfig,
  cluster: { ...defaultConfig.cluster, nodes: 3 },
  overrides: {
    controlPlane: {
      statefulSet: { highAvailability: { replicas: 3 } },
      backingStore: {
        etcd: { deploy: { enabled: true, statefulSet: { highAvailability: { replicas: 3 } } } },
      },
    },
  },
}

/** Waits for the diagram and its lazily loaded parts. */
async function picture(): Promise<HTMLElement> {
  await screen.findByRole('button', { name: 'Copy values.yaml' })
  return screen.findByRole('region', { name: 'What will run' })
}

test('shows a minimal cluster as one node and explains a node failure', async () => {
  await openPage()
  const shown = await picture()
  expect(shown.textContent).toContain('If its node fails, the API is down')
  expect(within(shown).getByRole('button', { name: /^Node 1: Control plane, CoreDNS/ })).toBeTruthy()
})

test('resets a simulated failure when the step changes and never touches the values', async () => {
  const { user, step, values } = await openPage({ config: threeOfEach, at: 'scheduling' })
  const shown = await picture()
  const before = values()
  await user.click(within(shown).getByRole('button', { name: /^Node 3/ }))
  expect(shown.textContent).toContain('Without node 3, the API keeps working')
  expect(
    within(shown)
      .getByRole('button', { name: /^Node 3/ })
      .getAttribute('aria-pressed'),
  ).toBe('true')
  expect(values()).toBe(before)
  await step(/^Persistence/)
  expect(shown.textContent).toContain('The API may not survive a failed node')
})

test('without anti-affinity, the diagram and What if put all replicas on one node', async () => {
  const { user } = await openPage({ config: threeOfEach })
  const shown = await picture()
  const crowded = { name: /^Node 1: 3 × Control plane, 3 × etcd/ }
  expect(within(shown).getByRole('button', crowded)).toBeTruthy()
  expect(shown.textContent).toContain(
    'May stop if a node fails: this is the worst placement that your rules allow.',
  )
  await user.click(within(shown).getByRole('button', { name: 'What if…' }))
  await screen.findByRole('heading', { name: 'What if something fails?' })
  await user.click(within(screen.getByRole('main')).getByRole('button', crowded))
  expect(screen.getByRole('heading', { name: 'If node 1 fails, the API stops' })).toBeTruthy()
})

test('switching a node off shows the same results as the table', async () => {
  const cluster = { ...defaultConfig.cluster, platform: 'eks', nodes: 3, zones: 3 } as const
  const { values } = generateStartingPointFile(
    { presetId: 'ha', presetOptions: [] },
    { ...defaultConfig, cluster },
  )
  const { user } = await openPage({ config: { ...defaultConfig, cluster, overrides: values } })
  const shown = await picture()
  const node = { name: 'Zone a · node 1: Control plane, etcd, CoreDNS. Switch off' }
  await user.click(within(shown).getByRole('button', node))
  expect(shown.textContent).toMatch(/Without node 1, the API recovers within 75\ss/)
  await user.click(within(shown).getByRole('button', { name: /node 2/ }))
  expect(shown.textContent).toContain('etcd has 1 of 3 members, and needs 2. DNS is down too.')
  await user.click(within(shown).getByRole('button', { name: 'What if…' }))
  await screen.findByRole('heading', { name: 'What if something fails?' })
  const main = screen.getByRole('main')
  await user.click(within(main).getByRole('button', node))
  screen.getByRole('heading', { name: 'If node 1 fails, the API keeps working' })
  expect(main.textContent).toContain('kubectl taint node NODE')
  expect(
    screen.getByRole('row', { name: /^Node 1 or 2, or zone a or b/, current: true }).textContent,
  ).toMatch(/some requests fail for up to 75\ss/)
  await user.click(screen.getByRole('button', { name: 'All etcd volumes' }))
  screen.getByRole('heading', { name: 'All etcd volumes: all data is lost' })
  expect(main.textContent).toContain('Are deleted, possibly with their volumes')
})

test('the last column stands for the nodes that do not fit', async () => {
  await openPage({ config: { ...threeOfEach, cluster: { ...threeOfEach.cluster, nodes: 40 } } })
  expect(within(await picture()).getByRole('figure', { name: '37 more nodes: empty' })).toBeTruthy()
})

const output = `NAME        STATUS   ROLES    AGE   VERSION   ZONE
worker-01   Ready    <none>   5d    v1.34.3   a
worker-02   Ready    <none>   5d    v1.34.3   b

NAMESPACE   NAME                   READY   AGE   CONTAINERS   IMAGES
team        statefulset.apps/crm   1/1     5d    syncer       ghcr.io/loft-sh/vcluster-pro:0.34.3

NAMESPACE   NAME        READY   STATUS    RESTARTS   AGE   IP         NODE
team        pod/crm-0   1/1     Running   0          5d    10.0.0.1   worker-02
`

test('shows the real nodes by name, and what is left of the virtual clusters on them', async () => {
  const read = parseKubectlOutput(output)
  if (!read.ok) throw new Error(read.message)
  const cluster = { ...defaultConfig.cluster, ...summariseHostCluster(read.facts) }
  const { user } = await openPage({ config: { ...defaultConfig, host: read.facts, cluster } })
  await user.click(within(await picture()).getByRole('button', { name: 'What if…' }))
  const running = await screen.findByRole('region', { name: 'Running virtual clusters' })
  expect(running.textContent).toContain('crmWorks')
  const [node] = screen.getAllByRole('button', { name: /worker-02/ })
  if (node) await user.click(node)
  expect(running.textContent).toContain('crmDown')
})

test('blames missing zone labels, and not the number of nodes', async () => {
  const read = parseKubectlOutput(output.replaceAll(/ [ab]$/gm, ' <none>'))
  if (!read.ok) throw new Error(read.message)
  const cluster = { ...defaultConfig.cluster, ...summariseHostCluster(read.facts) }
  const constraint = {
    maxSkew: 1,
    topologyKey: 'topology.kubernetes.io/zone',
    whenUnsatisfiable: 'DoNotSchedule',
    labelSelector: { matchLabels: { app: 'vcluster' } },
  }
  const overrides = {
    controlPlane: { statefulSet: { scheduling: { topologySpreadConstraints: [constraint] } } },
  }
  await openPage({ config: { ...defaultConfig, host: read.facts, cluster, overrides } })
  expect((await picture()).textContent).toContain('The API is down: no node has a zone label')
})

test('invents no node if none of the real ones can run the pods', async () => {
  const read = parseKubectlOutput(output.replaceAll('Ready    <none>', 'NotReady <none>'))
  if (!read.ok) throw new Error(read.message)
  const cluster = { ...defaultConfig.cluster, ...summariseHostCluster(read.facts) }
  await openPage({ config: { ...defaultConfig, host: read.facts, cluster } })
  const shown = await picture()
  expect(shown.textContent).toContain('The API is down: too few nodes')
  expect(within(shown).queryByRole('button', { name: /^Node/ })).toBeNull()
})

test('keeps the last picture, with a message, if Helm rejects the values', async () => {
  await openPage()
  const shown = await picture()
  act(() => dispatchEdit({ edits: [{ op: 'set', path: ['nonsense'], value: 1 }] }))
  // The next pause in typing replaces this headline, so waiting for it could miss it.
  within(shown).getByText('Helm rejects this file')
  expect((await within(shown).findByRole('alert')).textContent).toMatch(/^Line \d+: .*nonsense/)
  expect(shown.querySelector('[inert]')?.textContent).toContain('Control plane')
})

const set = (path: string, value: number | string): void =>
  dispatchEdit({ edits: [{ op: 'set', path: path.split('.'), value }] })

test('names the line and the reason of an error in a few words', async () => {
  await openPage()
  const shown = await picture()
  set('controlPlane.statefulSet.resources.limits.memroy', '8Gi')
  const alert = await within(shown).findByRole('alert')
  expect(alert.textContent).toMatch(/^Line \d+: "memroy" is not a resource$/)
})

test('draws a component without replicas, and says what is down', async () => {
  await openPage({ config: threeOfEach })
  const shown = await picture()
  set('controlPlane.statefulSet.highAvailability.replicas', 0)
  await within(shown).findByText('The API is down: the control plane has 0 replicas')
  within(shown).getByRole('button', { name: /^Node 1: 3 × etcd, CoreDNS/ })
  expect(shown.querySelector('[inert]')).toBeNull()
})

test('says that DNS is down without the node of its only pod', async () => {
  const { user } = await visitPage()
  const shown = await picture()
  set('controlPlane.coredns.deployment.replicas', 1)
  await within(shown).findByText('DNS may not survive a failed node')
  await user.click(within(shown).getByRole('button', { name: /CoreDNS/ }))
  expect(shown.textContent).toContain('Without node 1, DNS is down')
})

test('shows two known nodes, and the pods that wait for a third', async () => {
  const { config } = await visitPage()
  const shown = await picture()
  const read = parseKubectlOutput(output.slice(0, output.indexOf('\n\n')))
  if (!read.ok) throw new Error(read.message)
  dispatchEdit({ host: read.facts, cluster: { ...config().cluster, ...summariseHostCluster(read.facts) } })
  await within(shown).findByRole('figure', { name: 'Pending: Control plane, etcd' })
  expect(within(shown).getAllByRole('button', { name: /^worker-0/ })).toHaveLength(2)
  expect(shown.querySelector('[inert]')).toBeNull()
})
