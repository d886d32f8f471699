import { expect, it } from 'vitest'
import type { Json, JsonObject } from '../../../text/json.ts'
import { templatePart } from '../../../text/values/template-part.fixture.ts'
import { openTestChart } from '../../open-chart.fixture.ts'
import { setting } from '../testing/setting.fixture.ts'

const deployedEtcd = setting('controlPlane.backingStore.etcd.deploy.enabled', true)

it.each<[string, JsonObject, string]>([
  ['version.label', {}, 'vcluster-0.36.1'],
  ['kind', deployedEtcd, 'Deployment'],
  ['persistence.volumeClaim.enabled', {}, 'true'],
  ['persistence.volumeClaim.enabled', deployedEtcd, ''],
  ['database.embedded.enabled', {}, 'true'],
  ['createClusterRole', {}, ''],
  ['clusterRoleNameMultinamespace', {}, 'vc-mn-my-v-team'],
])('a value can include vcluster.%s: with %j it prints %j', async (name, overrides, text) => {
  const { context } = await openTestChart(overrides, { chartVersion: '0.36.1' })
  expect(context.includeTemplate(`vcluster.${name}`)).toBe(text)
})

it.each<[Json, string]>([
  [null, 'manifest controlPlane.service.spec'],
  [5, 'render controlPlane.service.spec.type'],
])('a Service of type %j fails with: %s', async (type, expected) => {
  const { failure } = await openTestChart(setting('controlPlane.service.spec.type', type))
  expect(failure('service.yaml')).toBe(expected)
})

it('copies the labels of the headless Service', async () => {
  const overrides = setting('controlPlane.advanced.headlessService.labels', { own: 'a' })
  expect(await templatePart('metadata.labels.own', 'headless-service.yaml', overrides)).toBe('a')
})

it.each(['embedded', 'deploy', 'external'])('does not scrape Kine with etcd.%s', async (store) => {
  const controlPlane = {
    serviceMonitor: { enabled: true },
    backingStore: { etcd: { [store]: { enabled: true } } },
  }
  const endpoints = await templatePart('spec.endpoints', 'service-monitor.yaml', { controlPlane })
  expect(endpoints).not.toContainEqual(expect.objectContaining({ path: '/metrics/kine' }))
})

it("the spec of a TLSRoute takes precedence over the chart's settings", async () => {
  const spec = { parentRefs: [{ name: 'own' }], hostnames: ['own'], rules: [{ name: 'own' }] }
  const route = { enabled: true, host: 'other', parentRefs: [{ name: 'other' }], spec }
  expect(await templatePart('spec', 'tlsroute.yaml', setting('controlPlane.tlsRoute', route))).toEqual(spec)
})
