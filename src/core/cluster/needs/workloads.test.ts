import { expect, test } from 'vitest'
import { applyPatch } from '../../apply.ts'
import { chartMinorsNewestFirst } from '../../chart/catalog/catalog.ts'
import { loadChartOfMinor } from '../../chart/load-version.ts'
import { emptyHostFacts } from '../../checks/engine/example-config.ts'
import { defaultConfig } from '../../config.ts'
import { derive } from '../../derive.ts'
import type { JsonObject } from '../../text/json.ts'
import { nestedValues } from '../changes/rendered-release.fixture.ts'
import type { HostFacts } from '../host/host-facts.ts'
import { endsOf } from '../../../testing/test-depth.setup.ts'

async function viewOf(places: JsonObject, facts: Partial<HostFacts> = {}, chart = '0.36') {
  const version = await loadChartOfMinor(chart)
  if (!version) throw new Error(`no chart ${chart}`)
  const release = { name: 'team', namespace: 'tenants', isUpgrade: false }
  const config = applyPatch(defaultConfig, {
    chart,
    cluster: { platform: 'gke' },
    release,
    overrides: nestedValues(places),
  })
  return derive({ ...config, host: { ...emptyHostFacts, ...facts } }, version)
}

const on = (section: string): JsonObject => ({ [`${section}.enabled`]: true })
const mapped = (kind: string, source: string): JsonObject => ({
  [`sync.fromHost.${kind}`]: { enabled: true, mappings: { byName: { [source]: 'a/b' } } },
})
const chart = (repo: string): JsonObject => ({
  'experimental.deploy.vcluster.helm': [{ chart: { name: 'db', repo, version: '1.0.0' } }],
})
const ingresses = on('sync.toHost.ingresses')
const service = { 'networking.replicateServices.fromHost': [{ from: 'shared/db', to: 'default/db' }] }
const selected = { 'sync.fromHost.ingressClasses': { enabled: true, selector: { matchLabels: { a: 'b' } } } }

test.each(endsOf(chartMinorsNewestFirst))('the defaults of chart %s need only nodes', async (minor) => {
  expect((await viewOf({}, {}, minor)).manualHostChecks).toMatchObject([
    { requiredObject: { kind: 'WorkerNodes' } },
  ])
})

test.each<[JsonObject, string]>([
  [ingresses, 'kubectl get ingressclasses'],
  [selected, 'kubectl get ingressclasses --selector=a=b'],
  [{ 'sync.fromHost.nodes.selector.labels': { pool: 'a' } }, 'kubectl get nodes --label-columns=pool'],
  [{ 'sync.fromHost.nodes.selector.labels': { 'example.com/zone': 'a' } }, 'kubectl get nodes --show-labels'],
  [service, 'kubectl get service/db --namespace=shared'],
  [mapped('secrets', 'shared/tls'), 'kubectl get secret/tls --namespace=shared'],
  [mapped('secrets', '/tls'), 'kubectl get namespace/tenants'],
  [mapped('configMaps', 'shared/*'), 'kubectl get namespace/shared'],
  [mapped('gateways', 'edge/web'), 'kubectl get gateways.gateway.networking.k8s.io/web --namespace=edge'],
  [on('integrations.metricsServer'), 'kubectl get apiservice/v1beta1.metrics.k8s.io'],
  [
    on('integrations.externalSecrets'),
    'kubectl get customresourcedefinition/externalsecrets.external-secrets.io',
  ],
  [on('policies.networkPolicy'), 'kubectl get daemonsets --all-namespaces'],
  [on('sync.toHost.serviceAccounts'), 'kubectl get --raw=/.well-known/openid-configuration'],
  [on('sync.toHost.gatewayApi.httpRoutes'), 'kubectl get gatewayclasses'],
  [
    { 'networking.replicateServices.toHost': [{ from: 'a/b', to: 'b' }] },
    'kubectl get services --namespace=tenants',
  ],
  [
    { 'sleep.auto.afterInactivity': '1h' },
    'kubectl get secret/vcluster-platform-api-key --namespace=tenants',
  ],
  [
    {
      'experimental.deploy.host.manifests':
        'apiVersion: gateway.envoyproxy.io/v1alpha1\nkind: Backend\nmetadata: {name: a}',
    },
    'kubectl api-resources --api-group=gateway.envoyproxy.io',
  ],
  [chart('oci://example.com/charts/'), 'helm show chart oci://example.com/charts/db --version=1.0.0'],
  [
    chart('https://me:secret@example.com?token=secret'),
    'helm show chart db --repo=https://example.com --version=1.0.0',
  ],
])('%j is checked with %s', async (places, command) => {
  const { manualHostChecks } = await viewOf(places)
  expect(manualHostChecks.map((check) => check.command.replaceAll(/ \\\n +/g, ' '))).toContain(command)
})

test('with private nodes, only charts and the host’s nodes are checked', async () => {
  const { manualHostChecks } = await viewOf({
    ...on('privateNodes'),
    ...on('policies.networkPolicy'),
    ...chart('oci://a.io'),
  })
  expect(manualHostChecks.map(({ requiredObject }) => requiredObject.kind)).toEqual(['Chart', 'WorkerNodes'])
})

test.each<[string, JsonObject, Partial<HostFacts>, boolean | null]>([
  ['classes that were not read', ingresses, {}, null],
  ['an Ingress class', ingresses, { ingressClasses: ['nginx'] }, true],
  ['no Ingress class', ingresses, { ingressClasses: [] }, false],
  ['no Ingress class on GKE', ingresses, { ingressClasses: [], platform: 'gke' }, null],
  ['a class whose labels are not known', selected, { ingressClasses: ['nginx'] }, null],
  [
    'only system priorities',
    on('sync.fromHost.priorityClasses'),
    { priorityClasses: ['system-node-critical'] },
    false,
  ],
  ['the namespace of a Service', service, { namespaces: [{ name: 'shared' }] }, null],
  ['a Service without its namespace', service, { namespaces: [{ name: 'default' }] }, false],
])('answers %s', async (_, places, facts, isMet) => {
  const { hostCheckResults, manualHostChecks } = await viewOf(places, facts)
  // The last check is that of the worker nodes.
  expect(hostCheckResults.map((answer) => answer.isMet)).toEqual([isMet, null])
  expect(manualHostChecks).toHaveLength(isMet ? 1 : 2)
})

test('reports a missing runtime class of the workloads', async () => {
  const { findings } = await viewOf(
    { 'sync.toHost.pods.runtimeClassName': 'gvisor' },
    { runtimeClasses: [] },
    '0.28',
  )
  expect(findings.map(({ rule }) => rule)).toContain('runtimeclass-missing')
})

test.each([
  { topologyKey: 'kubernetes.io/hostname', matchLabelKeys: [], counts: [3] },
  { topologyKey: 'topology.kubernetes.io/zone', matchLabelKeys: [], counts: [1, 3] },
  { topologyKey: 'kubernetes.io/hostname', matchLabelKeys: ['apps.kubernetes.io/pod-index'], counts: [1] },
])(
  'anti-affinity by $topologyKey and $matchLabelKeys needs $counts nodes and zones',
  async ({ counts, ...term }) => {
    const { hostCheckResults } = await viewOf({
      ...on('controlPlane.backingStore.etcd.embedded'),
      'controlPlane.statefulSet.highAvailability.replicas': 3,
      'controlPlane.statefulSet.scheduling.nodeSelector': { pool: 'a' },
      'controlPlane.statefulSet.scheduling.affinity.podAntiAffinity': {
        requiredDuringSchedulingIgnoredDuringExecution: [
          { ...term, labelSelector: { matchLabels: { app: 'vcluster' } } },
        ],
      },
    })
    const nodes = hostCheckResults
      .map(({ requiredObject }) => requiredObject)
      .filter(({ kind }) => kind === 'Node')
    expect(nodes.map(({ count = 1 }) => count)).toEqual(counts)
  },
)

test.each([
  { minor: '0.36', source: 'shared/tls', titles: ['The Secret tls exists in shared'] },
  {
    minor: '0.38',
    source: 'shared/*',
    titles: ['The namespace shared exists, so that the chart can create a Role and a RoleBinding in it'],
  },
])('Install checks the mapping $source of $minor once', async ({ minor, source, titles }) => {
  const { manualHostChecks } = await viewOf(mapped('secrets', source), {}, minor)
  expect(manualHostChecks.map(({ title }) => title).filter((title) => title.includes('shared'))).toEqual(
    titles,
  )
})
