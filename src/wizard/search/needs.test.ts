import { beforeAll, expect, test } from 'vitest'
import { loadSettingLifetimes, loadCatalog } from '../../core/index.ts'
import { searchGoals } from './goals.ts'
import { searchSettings } from './search.ts'
import { type SearchIndex, buildSearchIndex } from './search-index.ts'

async function indexFor(minor: string): Promise<SearchIndex> {
  const catalog = await loadCatalog(minor)
  if (!catalog) throw new Error(`No facts of ${minor}`)
  return buildSearchIndex(catalog, await loadSettingLifetimes())
}

let index: SearchIndex
beforeAll(async () => void (index = await indexFor('0.38')))
const texts = (query: string): string[] => searchSettings([index], query).map(({ pathText }) => pathText)

test('every need names settings that exist', () => {
  const paths = searchGoals.flatMap((goal) => goal.paths)
  expect(paths.filter((path) => !index.entriesByPath.has(path) && !path.startsWith('set-up/'))).toEqual([])
})

test.each([
  ['my Ingress never gets an address', 'sync.toHost.ingresses'],
  ['why are the nodes fake?', 'sync.fromHost.nodes'],
  ['my DaemonSet skips most machines', 'sync.fromHost.nodes'],
  ["I can't enlarge a PVC", 'sync.fromHost.storageClasses'],
  ['run everything on certain nodes', 'sync.fromHost.nodes.selector.labels'],
  ['reach a service of the host cluster', 'networking.replicateServices.fromHost'],
  ['publish a service to the host', 'networking.replicateServices.toHost'],
  ['how large must it be?', 'controlPlane.statefulSet.resources.requests.memory'],
  ['give a team a quota', 'policies.resourceQuota'],
  ['default limits for containers', 'policies.limitRange'],
  ['how do I forbid privileged pods', 'policies.podSecurityStandard'],
  ['why does kubectl top not work', 'integrations.metricsServer'],
  ['warum funktioniert kubectl top nicht', 'integrations.metricsServer'],
  ['secrets from host', 'sync.fromHost.secrets'],
  ['Secrets vom Host', 'sync.fromHost.secrets'],
  ['copy secrets to the host', 'sync.toHost.secrets'],
  ['config maps from the host cluster', 'sync.fromHost.configMaps'],
  ['events from host', 'sync.fromHost.events'],
  ['our NetworkPolicy has no effect', 'sync.toHost.networkPolicies'],
  ['a PodDisruptionBudget is ignored', 'sync.toHost.podDisruptionBudgets'],
  ['certificates from cert-manager', 'integrations.certManager'],
  ['how can pods use workload identity on GKE', 'sync.toHost.serviceAccounts'],
  ['isolate tenants from each other', 'policies.networkPolicy'],
  ['use an operator of the host', 'sync.toHost.customResources'],
  ['apply manifests when it starts', 'experimental.deploy.vcluster.manifests'],
  ['my PersistentVolume is deleted at once', 'sync.toHost.persistentVolumes'],
  ['HTTPRoute is an unknown kind', 'sync.toHost.gatewayApi'],
  ['can we use External Secrets', 'integrations.externalSecrets'],
  ['do GPUs work', 'sync.fromHost.runtimeClasses'],
  ['shut it down at night', 'sleep'],
  ['why is my ingres ignored', 'sync.toHost.ingresses'],
  ['reach the API server through an ingress', 'controlPlane.ingress'],
  ['connect through an ingress', 'controlPlane.ingress'],
  ['kubectl reports a TLS problem', 'controlPlane.proxy.extraSANs'],
  ['how do we harden it', 'policies.podSecurityStandard'],
  ['slow start', 'controlPlane.distro.k8s.resources'],
  ['why does it take so long to start', 'controlPlane.distro.k8s.resources'],
  ['CIS', 'policies.podSecurityStandard'],
  ['KAI', 'sync.toHost.pods.hybridScheduling'],
  ['we have an existing etcd', 'controlPlane.backingStore.etcd.external'],
  ['disposable', 'controlPlane.statefulSet.persistence.volumeClaim.enabled'],
  ['without cluster permissions', 'rbac.clusterRole.enabled'],
  ['copy kubeconfig to another namespace', 'exportKubeConfig.additionalSecrets'],
  ['turn off the service monitor', 'controlPlane.serviceMonitor'],
  // A setting with all words in its name is more exact than a need that has some of them.
  ['ingress annotations', 'controlPlane.ingress.annotations'],
  ['metrics server port', 'integrations.metricsServer.apiService.service.port'],
])('answers %j with %s', (question, path) => expect(texts(question)[0]).toBe(path))

test.each([
  ['0.23', 'experimental.sleepMode'],
  ['0.30', 'sleepMode'],
])('answers with the name that chart %s has', async (minor, path) => {
  expect(searchSettings([await indexFor(minor)], 'sleep when idle')[0]?.pathText).toBe(path)
})

test('lists a setting once, without its switch and its other children', () => {
  expect(texts('secrets from host').filter((text) => text.startsWith('sync.fromHost.secrets'))).toEqual([
    'sync.fromHost.secrets',
  ])
  expect(texts('telemetry').filter((text) => text.startsWith('telemetry'))).toEqual(['telemetry'])
})

test('lists a child if a filter removes its parent', () => {
  const found = searchSettings([index], 'telemetry', ({ path }) => path.length > 1)
  expect(found.map(({ pathText }) => pathText)).toContain('telemetry.enabled')
})
