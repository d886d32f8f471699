import { beforeAll, describe, expect, test } from 'vitest'
import {
  type Catalog,
  findChartSetting,
  loadSettingLifetimes,
  loadCatalog,
  chartMinorsNewestFirst,
} from '../../core/index.ts'
import { type LoadedLifetimes } from '../../wizard/search/search-entries.ts'
import { searchSettings } from '../../wizard/search/search.ts'
import { listSearchGuides } from './guides.ts'
import { endsOf } from '../../testing/test-depth.setup.ts'
import { runbookCase } from '../../operate/runbook/runbook-case.fixture.ts'
import { buildRunbook } from '../../operate/runbook/runbook.ts'
import { mainQuestions } from '../../wizard/questions/main-questions.ts'
import { allFieldSets, findFormLocations, getEntryElementId } from '../../wizard/steps/field-index.ts'
import { listChapterGuides } from './chapter-guides.ts'
import { buildGuideIndex, buildUserPathIndex, buildSearchIndex } from '../../wizard/search/search-index.ts'

let catalog: Catalog
let lifetimes: LoadedLifetimes
beforeAll(async () => {
  lifetimes = await loadSettingLifetimes()
  const loaded = await loadCatalog('0.36')
  if (!loaded) throw new Error('No facts of 0.36')
  catalog = loaded
})
const runbook = buildRunbook(await runbookCase('0.36'))
const chapterIndex = buildGuideIndex(listChapterGuides(runbook))
const texts = (query: string): string[] =>
  searchSettings([buildSearchIndex(catalog, lifetimes, listSearchGuides), chapterIndex], query).map(
    ({ pathText }) => pathText,
  )

describe('the best result', () => {
  test.each([
    ['controlPlane.statefulSet.image.tag', 'controlPlane.statefulSet.image.tag'],
    ['CONTROLPLANE.STATEFULSET.IMAGE.TAG', 'controlPlane.statefulSet.image.tag'],
    ['highavailability', 'controlPlane.statefulSet.highAvailability'],
    ['sync.toHost.pods.patches', 'sync.toHost.pods.patches'],
    ['dnsConfig.options', 'controlPlane.statefulSet.dnsConfig.options'],
    ['multiNamespaceMode', 'experimental.multiNamespaceMode'],
    ['resolvedns', 'networking.resolveDNS'],
    ['lease duration', 'controlPlane.statefulSet.highAvailability.leaseDuration'],
    ['limits.memory', 'controlPlane.statefulSet.resources.limits.memory'],
    ['plugins.*.image', 'plugins.*.image'],
    ['k3s enabled', 'controlPlane.distro.k3s.enabled'],
    // Settings that a wizard step shows rank above rarely used ones.
    ['replicas', 'controlPlane.statefulSet.highAvailability.replicas'],
    ['node selector', 'controlPlane.statefulSet.scheduling.nodeSelector'],
    ['private registry', 'controlPlane.advanced.defaultImageRegistry'],
    ['load balancer', 'controlPlane.service.spec.type'],
    ['how do I back up the cluster', 'set-up/backups'],
    ['distro', 'distro'],
    ['k3s', 'distro'],
    ['hdd', 'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.storageClass'],
    ['anti-affinity', 'controlPlane.statefulSet.scheduling.affinity'],
    ['lease', 'controlPlane.statefulSet.highAvailability.leaseDuration'],
    ['highavailabilty', 'controlPlane.statefulSet.highAvailability'],
  ])('for %s is %s', (query, expected) => {
    expect(texts(query)[0]).toBe(expected)
  })
})

test.each([
  ['leader election', 'controlPlane.statefulSet.highAvailability'],
  ['anti affinity', 'controlPlane.statefulSet.scheduling.affinity'],
  ['existing pvc', 'controlPlane.statefulSet.persistence.dataVolume'],
  ['tls san', 'controlPlane.proxy.extraSANs'],
  ['backup', 'set-up/backups'],
  ['scheduled snapshots to s3', 'set-up/backups'],
  ['air-gapped', 'set-up/option.offline'],
  ['rootless', 'set-up/option.rootless'],
  ['audit log', 'set-up/audit'],
  ['keycloak', 'set-up/oidc'],
  ['corporate proxy', 'set-up/proxy'],
  ['NO_PROXY', 'set-up/proxy'],
  ['trust policy', 'sync.toHost.serviceAccounts'],
  ['backup', 'runbook/back-up'],
  ['disaster recovery', 'runbook/restore'],
  ['restore', 'runbook/restore'],
  ['rate limiting', 'controlPlane.distro.k8s.apiServer.extraArgs/--max-requests-inflight'],
  ['--oidc-issuer-url=https://id', 'controlPlane.distro.k8s.apiServer.extraArgs'],
  ['ssl', 'controlPlane.proxy.extraSANs'],
  ['oidc', 'controlPlane.distro.k8s.apiServer.extraArgs'],
  ['openshift', 'rbac.role.extraRules'],
  ['openshift', 'controlPlane.statefulSet.security.containerSecurityContext'],
  ['crd', 'sync.toHost.customResources'],
  ['mapServices', 'networking.replicateServices'],
  ['map services', 'networking.replicateServices'],
  ['syncer', 'controlPlane.statefulSet'],
  ['kyverno', 'policies.centralAdmission'],
  ['feature gates', 'controlPlane.distro.k8s.apiServer.extraArgs'],
  ['log level', 'controlPlane.statefulSet.env'],
  ['http_proxy', 'controlPlane.statefulSet.env'],
  ['custom dns', 'controlPlane.coredns.overwriteConfig'],
  ['sqlite', 'controlPlane.backingStore'],
  ['sync nodes', 'sync.fromHost.nodes'],
  ['sync from control plane cluster', 'sync.fromHost'],
  ['elb', 'controlPlane.service.annotations'],
  ['autoscaler', 'privateNodes.autoNodes'],
  ['postgres', 'controlPlane.backingStore.database.external'],
  ['fallbackHostDns', 'networking.advanced.fallbackHostCluster'],
])('finds with %s the setting %s', (query, path) => expect(texts(query).slice(0, 6)).toContain(path))

test.each([
  ['tenant cluster', 'controlPlane'],
  ['vind', 'experimental.docker'],
  ['/etc/hosts', 'sync.toHost.pods.rewriteHosts'],
  ['more memory', 'controlPlane.statefulSet.resources'],
  ['mehr Speicher', 'controlPlane.statefulSet.resources'],
  ['pause a vcluster', 'sleep'],
  ['wie kann ich einen vcluster pausieren', 'sleep'],
  ['how do I expose the API?', 'controlPlane.service.spec.type'],
  ['where is the data stored', 'controlPlane.backingStore'],
  ['use my own registry', 'controlPlane.advanced.defaultImageRegistry'],
  ['how much memory does the control plane need', 'controlPlane.statefulSet.resources.requests.memory'],
  ['what if a node fails', 'runbook/failures'],
  ['namespace deleted', 'runbook/lost-namespace'],
  ['my namespace was deleted', 'runbook/lost-namespace'],
  ['disposable', 'set-up/preset.throw-away'],
  ['run without root', 'set-up/option.rootless'],
  ['connect with kubectl from outside', 'runbook/connect'],
  ['use a postgres database', 'controlPlane.backingStore.database.external.dataSource'],
  ['which Kubernetes version', 'controlPlane.distro.k8s.version'],
  ['limit the resources of a tenant', 'policies.resourceQuota'],
  ['sync ingresses to the host', 'sync.toHost.ingresses'],
  ['back up the vcluster', 'set-up/backups'],
  ['use a different storage class', 'controlPlane.statefulSet.persistence.volumeClaim.storageClass'],
  ['keep the disk after uninstall', 'controlPlane.statefulSet.persistence.volumeClaim.retentionPolicy'],
  ['install a helm chart at start', 'experimental.deploy.vcluster.helm'],
  ['metrics for prometheus', 'controlPlane.serviceMonitor'],
  ['argo cd', 'set-up/tool'],
  ['teams', 'set-up/several'],
  ['http proxy', 'set-up/proxy'],
])('answers %j with %s', (question, path) => expect(texts(question)[0]).toBe(path))

test('finds each chapter of the runbook by its heading', () => {
  const missed = runbook.sections.filter(
    ({ id, title }) => !texts(title).slice(0, 6).includes(`runbook/${id}`),
  )
  expect(missed.map(({ title }) => title)).toEqual([])
})

test('ranks removed and deprecated settings last', () => {
  const found = searchSettings([buildSearchIndex(catalog, lifetimes, listSearchGuides)], 'k3s')
  const gone = found.findIndex(({ onlyInOtherVersions }) => onlyInOtherVersions !== null)
  expect(found.slice(gone).every(({ onlyInOtherVersions }) => onlyInOtherVersions !== null)).toBe(true)
})

test('searches titles and help texts, and falls back to partial matches', () => {
  expect(texts('usage data')).toContain('telemetry')
  expect(texts('usage data zebra')).toContain('telemetry')
})

test('treats singular and plural as the same word', () => {
  for (const [item, many] of [
    ['network policy', 'network policies'],
    ['ingress class', 'ingress classes'],
    ['crd', 'crds'],
    ['alias', 'aliases'],
  ] as const)
    expect(new Set(texts(many))).toEqual(new Set(texts(item)))
})

test.each(['', '   ', 'zebra', 'constructor', '(?:', '.+', '\\'])('finds nothing for %j', (query) => {
  expect(texts(query)).toEqual([])
})

test('shows which versions have a setting that this one lacks', () => {
  const [hit] = searchSettings(
    [buildSearchIndex(catalog, lifetimes, listSearchGuides)],
    'controlPlane.distro.k0s.enabled',
  )
  expect(hit?.onlyInOtherVersions).toEqual({ first: '0.20', last: '0.25' })
})

test.each(endsOf(chartMinorsNewestFirst))('finds every path by its own text in chart %s', async (minor) => {
  const facts = await loadCatalog(minor)
  if (!facts) throw new Error(`No facts of ${minor}`)
  const index = buildSearchIndex(facts, lifetimes, listSearchGuides)
  expect(lifetimes.filter(([text]) => !index.entriesByPath.has(text))).toEqual([])
  for (const text of [...index.entriesByPath.keys()].filter((_, at) => at % 197 === 0))
    expect(searchSettings([index], text)[0]?.pathText).toBe(text)
})

test('finds keys and items of the user, including keys with dots', () => {
  const values = {
    controlPlane: { statefulSet: { labels: { 'team.example/owner': 'me' } } },
    sync: { toHost: { pods: { patches: [{ path: 'x' }] } } },
  }
  const own = buildUserPathIndex(catalog, values, buildSearchIndex(catalog, lifetimes, listSearchGuides))
  expect([...own.entriesByPath.keys()]).toEqual([
    'controlPlane.statefulSet.labels["team.example/owner"]',
    'sync.toHost.pods.patches[0]',
    'sync.toHost.pods.patches[0].path',
  ])
  expect(searchSettings([own], 'owner')[0]?.path.at(-1)).toBe('team.example/owner')
})

test('partial matches among the own values do not outrank a complete match', () => {
  const known = buildSearchIndex(catalog, lifetimes, listSearchGuides)
  const own = buildUserPathIndex(
    catalog,
    { controlPlane: { backingStore: { etcd: { deploy: { statefulSet: { labels: { a: 'b' } } } } } } },
    known,
  )
  expect(searchSettings([known, own], '/etc/hosts')[0]?.pathText).toBe('sync.toHost.pods.rewriteHosts')
})

test('every key of the chart finds a setting with that key first', () => {
  const index = buildSearchIndex(catalog, lifetimes, listSearchGuides)
  const settings = [...index.entriesByPath.values()].filter(
    ({ pathText, onlyInOtherVersions }) => !onlyInOtherVersions && !pathText.includes('/'),
  )
  const keys = new Set(settings.flatMap(({ path }) => path.slice(-1)).filter((key) => /^[a-z]/i.test(key)))
  expect(keys.size).toBeGreaterThan(400)
  const isFirst = (key: string) =>
    `.${texts(key)[0]?.replace(/\["(.*)"\]$/, '.$1')}`.toLowerCase().endsWith(`.${key.toLowerCase()}`)
  expect([...keys].filter((key) => !isFirst(key))).toEqual([])
})

test('a guide follows the exact key', () => {
  expect(texts('proxy').filter((text) => !text.endsWith('.proxy'))[0]).toBe('set-up/proxy')
})

test('finds every control of the steps by its title', () => {
  const index = buildSearchIndex(catalog, lifetimes, listSearchGuides)
  const controls = allFieldSets
    .flatMap(({ entries }) => entries)
    .filter((entry) => !('path' in entry) || findChartSetting(catalog, entry.path.split('.')))
    .map((entry) => ({ id: getEntryElementId(entry), title: entry.title }))
  const isFound = ({ id, title }: { id: string; title: string }) =>
    searchSettings([index], title)
      .slice(0, 20)
      .some(
        (result) =>
          result.title === title ||
          [result.path, result.editedPath].some((path) =>
            findFormLocations(path).some(({ anchor }) => anchor === id),
          ),
      )
  expect(controls.length).toBeGreaterThan(300)
  expect([...controls, ...mainQuestions].filter((control) => !isFound(control)).map(({ id }) => id)).toEqual(
    [],
  )
})

test.each(['Tainted', 'run on tainted nodes'])('"%s" finds the tolerations', (query) => {
  expect(texts(query).slice(0, 3)).toContain('controlPlane.statefulSet.scheduling.tolerations')
})
