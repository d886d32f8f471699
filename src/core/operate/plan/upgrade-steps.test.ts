import { expect, test } from 'vitest'
import { nestedValues } from '../../cluster/changes/state.fixture.ts'
import { etcdTagOf } from '../../cluster/changes/versions.ts'
import { get, pathOf } from '../../text/values/tree.ts'
import { planBetween } from './plan-between.fixture.ts'
import type { Plan } from './plan.ts'

const stepOf = ({ steps }: Plan, id: string): string =>
  JSON.stringify(steps.find((step) => step.id === id) ?? null)
const etcd = 'controlPlane.backingStore.etcd'

test.each(['deploy', 'embedded'])(
  'etcd.%s gets the latest patch release before 3.6, unless it has it',
  async (store) => {
    const values = nestedValues({ [`${etcd}.${store}.enabled`]: true })
    const versions = async (from: string) =>
      (await planBetween([from, values], ['0.29', values])).upgrades.map(({ to }) => to.catalog.chartVersion)
    expect([await versions('0.28.1'), await versions('0.28.2')]).toEqual([['0.28.2', '0.29.3'], ['0.29.3']])
  },
)

test.each([
  ['is raised first if the new values have 3.6', {}, ['3.5.17-0', '3.5.25-0', '3.6.4-0']],
  [
    'stays if the new values keep it',
    { [`${etcd}.deploy.statefulSet.image.tag`]: '3.5.17-0' },
    ['3.5.17-0', '3.5.17-0', '3.5.17-0'],
  ],
])('a pinned etcd %s', async (_, kept, tags) => {
  const on = { [`${etcd}.deploy.enabled`]: true }
  const pinned = nestedValues({ ...on, [`${etcd}.deploy.statefulSet.image.tag`]: '3.5.17-0' })
  const { upgrades } = await planBetween(['0.27', pinned], ['0.30', nestedValues({ ...on, ...kept })])
  expect(upgrades.map(({ to }) => etcdTagOf(to))).toEqual(tags)
})

const isolated = { 'policies.networkPolicy.enabled': true, 'sync.toHost.ingresses.enabled': true }
const ingress = 'policies.networkPolicy.workload.ingress'

test('the network policies of 0.31 are handled right before it, and the API stays reachable until they are fixed', async () => {
  const plan = await planBetween(['0.29', nestedValues(isolated)], ['0.34', nestedValues(isolated)])
  expect(plan.steps.filter(({ id }) => id.startsWith('warnings')).map(({ id }) => id)).toEqual([
    'warnings-0.31',
  ])
  expect(stepOf(plan, 'warnings-0.31')).toContain(ingress)
  expect(plan.upgrades.map(({ to }) => JSON.stringify(to.overrides).includes('8443'))).toEqual([
    false,
    true,
    true,
    false,
    false,
  ])
})

test('an answer in the new values applies from the version on that needs it', async () => {
  const rules = [{ from: [{ namespaceSelector: { matchLabels: { name: 'traefik' } } }] }]
  const plan = await planBetween(
    ['0.29', nestedValues(isolated)],
    ['0.33', nestedValues({ ...isolated, [ingress]: rules })],
  )
  expect(plan.upgrades.map(({ to }) => get(to.overrides, pathOf(ingress)))).toEqual([
    undefined,
    rules,
    rules,
    rules,
  ])
  expect(stepOf(plan, 'warnings-0.31')).toBe('null')
})

test('a feature that one version lacks is named there', async () => {
  const values = nestedValues({ 'sync.toHost.volumeSnapshots.enabled': true })
  expect(stepOf(await planBetween(['0.35', values], ['0.37', values]), 'to-0.36')).toContain('off until 0.37')
})

test('the CLI changes once for each version, before it is used', async () => {
  const calls = JSON.stringify(
    (await planBetween(['0.31', {}], ['0.33', {}], 'vcluster')).steps.filter(
      ({ id }) => !/^(?:roll-back|restore)/.test(id),
    ),
  )
  expect(
    calls
      .match(/vcluster upgrade --version=v[\d.]+|chart-version=[\d.]+/g)
      ?.map((call) => call.split('=')[1]),
  ).toEqual(['v0.31.3', 'v0.32.3', '0.32.3', 'v0.33.4', '0.33.4'])
})

test('an own registry gets the images of each version first', async () => {
  const values = nestedValues({ 'controlPlane.advanced.defaultImageRegistry': 'registry.example.com' })
  const plan = await planBetween(['0.34', values], ['0.36', values])
  expect(stepOf(plan, 'mirror')).toMatch(/:0\.35\.3.*:0\.36\.1/)
})
const synced = (key: string) => ({ sync: { toHost: { customResources: { [key]: { enabled: true } } } } })

test('another API version of a custom resource deletes no copies', async () => {
  const plan = await planBetween(
    ['0.36', synced('certificates.cert-manager.io/v1')],
    ['0.36', synced('certificates.cert-manager.io/v2')],
  )
  expect([stepOf(plan, 'delete-copies'), stepOf(plan, 'upgrade')]).toEqual([
    'null',
    expect.stringContaining('helm upgrade'),
  ])
})

test('a feature gate that a later Kubernetes rejects is removed where it would stop the API server', async () => {
  const values = nestedValues({
    'controlPlane.distro.k8s.apiServer.extraArgs': ['--feature-gates=ValidatingAdmissionPolicy=true'],
  })
  const plan = await planBetween(['0.24', values], ['0.27', values])
  expect(plan.upgrades.map(({ to }) => JSON.stringify(to.overrides)).join()).not.toContain(
    'ValidatingAdmissionPolicy',
  )
})
