import { expect, test } from 'vitest'
import { loadChartOfMinor } from '../../../core/chart/load-version.ts'
import {
  defaultConfig,
  type Json,
  type JsonObject,
  type LoadedChart,
  chartMinorsNewestFirst,
  setAtPath,
} from '../../../core/index.ts'
import { describeAddedPermissions } from './added-permissions.ts'
import { endsOf } from '../../../testing/test-depth.setup.ts'

async function sentence(
  chart: string,
  dotted: string,
  value: Json = true,
  others: JsonObject = {},
): Promise<string> {
  const path = dotted.split('.')
  const config = { ...defaultConfig, chart, overrides: setAtPath(others, path, value) }
  return describeAddedPermissions(config, (await loadChartOfMinor(chart)) as LoadedChart, [
    { op: 'unset', path },
  ])
}

const [here, everywhere] = ['in its namespace', 'in the whole host cluster']
const service = [{ from: 'a/b', to: 'a/b' }]

// Expectations follow chart/templates/role.yaml and clusterrole.yaml of loft-sh/vcluster at v0.36.1.
test.each<[string, string, Json?]>([
  ['sync.toHost.ingresses.enabled', `write Ingresses ${here}`],
  ['sync.fromHost.ingressClasses.enabled', `read IngressClasses ${everywhere}`],
  ['sync.fromHost.nodes.enabled', `read pods, nodes and the kubelet API ${everywhere}`],
  ['sync.fromHost.storageClasses.enabled', `read StorageClasses ${everywhere}`],
  ['networking.replicateServices.fromHost', `read Services and Endpoints ${everywhere}`, service],
  ['integrations.metricsServer.enabled', `read pod metrics ${here} and read node metrics ${everywhere}`],
  [
    'sync.fromHost.secrets',
    `read Secrets and certain Namespaces ${everywhere}`,
    { enabled: true, mappings: { byName: { 'a/b': 'a/b' } } },
  ],
  ['sync.toHost.networkPolicies.enabled', `write NetworkPolicies ${here}`],
  ['sync.toHost.podDisruptionBudgets.enabled', `write PodDisruptionBudgets ${here}`],
  ['sync.fromHost.priorityClasses.enabled', `write PriorityClasses ${everywhere}`],
  ['sync.toHost.priorityClasses.enabled', `write PriorityClasses ${everywhere}`],
  [
    'integrations.certManager.enabled',
    `write certificates and issuers ${here} and read CRDs and clusterissuers ${everywhere}`,
  ],
  ['sync.toHost.serviceAccounts.enabled', `write ServiceAccounts ${here}`],
  [
    'sync.toHost.customResources',
    `write widgets ${here} and read CRDs ${everywhere}`,
    { 'widgets.example.com': { enabled: true } },
  ],
  ['sync.toHost.persistentVolumes.enabled', `write PersistentVolumes ${everywhere}`],
  ['sync.toHost.storageClasses.enabled', `write StorageClasses ${everywhere}`],
  [
    'sync.toHost.gatewayApi.httpRoutes.enabled',
    `write HTTPRoutes ${here}, read ReferenceGrants ${here} and read CRDs ${everywhere}`,
  ],
  ['sync.fromHost.runtimeClasses.enabled', `read RuntimeClasses ${everywhere}`],
  ['sync.toHost.resourceClaims.enabled', `write ResourceClaims ${here} and read DeviceClasses ${everywhere}`],
])('%s lets vCluster %s', async (path, words, value = true) => {
  expect(await sentence('0.36', path, value)).toBe(`Lets vCluster ${words}.`)
})

test.each(endsOf(chartMinorsNewestFirst))('finds the Role of %s', async (minor) => {
  expect(await sentence(minor, 'sync.toHost.ingresses.enabled')).toBe(
    `Lets vCluster write Ingresses ${here}.`,
  )
})

test.each<[string, Json]>([
  ['policies.resourceQuota.enabled', true],
  ['policies.networkPolicy.enabled', true],
  ['networking.replicateServices.toHost', [{ from: 'a/b', to: 'b' }]],
])('%s adds no permissions', async (path, value) => {
  expect(await sentence('0.36', path, value)).toBe('')
})

test('omits what the roles allow anyway', async () => {
  const extraRules = [{ apiGroups: ['*'], resources: ['*'], verbs: ['*'] }]
  expect(
    await sentence('0.36', 'sync.toHost.ingresses.enabled', true, { rbac: { clusterRole: { extraRules } } }),
  ).toBe('')
})

test('shortens the long list of synced namespaces', async () => {
  const namespaces = { enabled: true, mappings: { byName: { a: 'b' } } }
  expect(await sentence('0.36', 'sync.toHost.namespaces', namespaces)).toMatch(
    /^Lets vCluster write .* and \d+ more resources in the whole host cluster/,
  )
})
