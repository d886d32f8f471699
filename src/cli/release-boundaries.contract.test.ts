import { describe, expect, test } from 'vitest'
import { nestedValues } from '../core/cluster/changes/rendered-release.fixture.ts'
import type { Json, JsonObject } from '../core/text/json.ts'
import { tryRun } from './try-run.fixture.ts'

// Behaviours of vCluster that begin or end with a patch release, each on both sides of its boundary.

interface Finding {
  readonly rule: string
  readonly severity: string
  readonly path: readonly string[]
}

const toFile = (settings: JsonObject): string => JSON.stringify(nestedValues(settings))

/** Returns the rule and the last key of each error. */
async function listErrors(chart: string, settings: JsonObject): Promise<string[]> {
  const { out } = await tryRun(['lint', 'v.yaml', '--chart', chart, '-o', 'json'], {
    'v.yaml': toFile(settings),
  })
  const findings = JSON.parse(out) as Finding[]
  const errors = findings.filter(({ severity }) => severity === 'error')
  return errors.map(({ rule, path }) => `${rule} ${path.at(-1)}`)
}

async function plan(from: string, to: string, settings: JsonObject): Promise<string> {
  const line = `plan --from v.yaml --to v.yaml --from-chart ${from} --chart ${to} --name shop --namespace shop`
  return (await tryRun(line.split(' '), { 'v.yaml': toFile(settings) })).out
}

const snapshotPatch = { 'sync.fromHost.volumeSnapshotClasses': { enabled: true, patches: [{ path: 'a' }] } }
const kubernetes137 = { 'controlPlane.distro.k8s.image.tag': 'v1.37.4' }
const defrag = (defragTimeout: Json, enabled = true) => ({
  'controlPlane.backingStore.etcd.embedded': { enabled, defragTimeout },
})
const autoscaling = (settings: JsonObject, coredns: JsonObject = {}) => ({
  'controlPlane.coredns': { ...coredns, deployment: { autoscaling: { enabled: true, ...settings } } },
})
const proxied = (second: JsonObject, secondKey = 'b.example.com/v1') => {
  const resource = { enabled: true, targetVirtualCluster: { name: 'other' } }
  return {
    'experimental.proxy.customResources': {
      'a.example.com/v1': resource,
      [secondKey]: { ...resource, ...second },
    },
  }
}
const forwarding = { forwardCallerIdentity: { enabled: true } }
const noLeaseQuota = {
  'policies.resourceQuota': { enabled: true, quota: { 'count/leases.coordination.k8s.io': 0 } },
}
const leaseRule = (verbs: string[]) => ({ apiGroups: ['coordination.k8s.io'], resources: ['leases'], verbs })
const otherRule = {
  apiGroups: ['', 'apps', 'discovery.k8s.io', 'events.k8s.io'],
  resources: ['*'],
  verbs: ['*'],
}
const ownRules = (...rules: JsonObject[]) => ({ 'rbac.role.overwriteRules': [otherRule, ...rules] })
const shortLease = { 'controlPlane.statefulSet.highAvailability.leaseDuration': 30 }

test.each<[chart: string, settings: JsonObject, ...errors: string[]]>([
  ['0.36.1', snapshotPatch, 'volume-snapshot-keys-removed volumeSnapshotClasses'],
  ['0.36.2', snapshotPatch, 'start-refused 0'],
  ['0.37.6', defrag('1d'), 'value-newer-than-patch defragTimeout'],
  ['0.37.7', defrag('1d', false), 'start-refused defragTimeout'],
  ['0.37.7', defrag(''), 'start-refused defragTimeout'],
  ['0.37.7', defrag('-1s'), 'start-refused defragTimeout'],
  ['0.37.7', defrag('-1s', false)],
  ['0.37.7', defrag('0s')],
  ['0.37.7', autoscaling({ minReplicas: 0 }), 'value-newer-than-patch autoscaling'],
  ['0.37.8', autoscaling({ minReplicas: 0 }), 'start-refused minReplicas'],
  ['0.38.0', autoscaling({ maxReplicas: 1 }), 'value-newer-than-patch autoscaling'],
  ['0.38.1', autoscaling({ maxReplicas: 1 }), 'start-refused maxReplicas'],
  ['0.38.1', autoscaling({ nodesPerReplica: null }), 'start-refused nodesPerReplica'],
  ['0.38.1', autoscaling({ mode: 'External' }, { embedded: true }), 'start-refused enabled'],
  ['0.38.1', autoscaling({ nodesPerReplica: 1, minReplicas: 1, maxReplicas: 1 })],
  ['0.38.1', autoscaling({ maxReplicas: 1, mode: 'External' })],
  ['0.38.1', autoscaling({ maxReplicas: 1, minReplicas: '${MIN}' })],
  ['0.38.1', autoscaling({ maxReplicas: 1 }, { enabled: false })],
  ['0.34.9', proxied({ accessResources: 'all' })],
  ['0.35.0', proxied({ accessResources: 'all' }), 'start-refused b.example.com/v1'],
  ['0.37.8', proxied(forwarding), 'value-newer-than-patch forwardCallerIdentity'],
  ['0.37.9', proxied(forwarding), 'start-refused forwardCallerIdentity'],
  ['0.38.1', proxied({ ...forwarding, enabled: false })],
  ['0.38.1', proxied(forwarding, 'b.example.com/v2')],
  ['0.37.9', kubernetes137, 'k8s-controller-removed tag'],
  ['0.38.1', kubernetes137, 'k8s-controller-removed tag'],
  ['0.38.1', { ...noLeaseQuota, ...ownRules() }],
  [
    '0.38.1',
    { ...noLeaseQuota, ...ownRules(leaseRule(['*'])) },
    'quota-too-small count/leases.coordination.k8s.io',
  ],
  ['0.38.1', { ...shortLease, ...ownRules(leaseRule(['list'])) }],
  [
    '0.38.1',
    { ...shortLease, ...ownRules(), 'rbac.clusterRole.extraRules': [leaseRule(['*'])] },
    'ha-lease-order leaseDuration',
  ],
])('%s with %j', async (chart, settings, ...errors) => {
  expect(await listErrors(chart, settings)).toEqual(errors)
})

test.each([
  { chart: '0.37.7', verbs: ['get'], isReported: true },
  { chart: '0.37.6', verbs: ['get'], isReported: false },
  { chart: '0.37.7', verbs: ['list'], isReported: false },
  { chart: '0.37.7', verbs: ['get', 'create', 'update'], isReported: false },
])(
  'one replica of $chart that may $verbs Leases never leads: $isReported',
  async ({ chart, verbs, isReported }) => {
    const { out } = await tryRun(['lint', 'v.yaml', '--chart', chart], {
      'v.yaml': toFile(ownRules(leaseRule(verbs))),
    })
    expect(out.includes('ha-role-disabled')).toBe(isReported)
  },
)

test('an invalid duration is quoted, and not taken for a secret', async () => {
  const { out } = await tryRun(['lint', 'v.yaml'], { 'v.yaml': toFile(defrag('15min')) })
  expect(out).toContain('"15min" is not a valid duration')
})

test.each([
  { from: '0.37.5', to: '0.37.6', overlaps: true },
  { from: '0.37.6', to: '0.37.7', overlaps: true },
  { from: '0.37.7', to: '0.37.8', overlaps: false },
])('two syncers run during the upgrade from $from to $to: $overlaps', async ({ from, to, overlaps }) => {
  const out = await plan(from, to, { 'controlPlane.backingStore.etcd.deploy.enabled': true })
  expect(out.includes('Two pods run the syncer')).toBe(overlaps)
})

test.each([
  { chart: '0.37.6', replicas: 1, row: /host.*:\n +API +works as usual/i },
  { chart: '0.37.7', replicas: 1, row: /host.*:\n +API +(?!works)/i },
  { chart: '0.37.6', replicas: 3, row: /drained:\n.*\n +New pods +pods start up to 2 min late/ },
  { chart: '0.37.7', replicas: 3, row: /drained:\n.*\n +New pods +pods start up to 33 s late/ },
  { chart: '0.37.7', replicas: 3, row: /control-plane pod:\n.*\n +New pods +pods start up to 2 min late/ },
])('whatif with $replicas replicas of $chart has the row $row', async ({ chart, replicas, row }) => {
  const file = (await tryRun(['init', replicas === 1 ? 'small' : 'highly-available', '--chart', chart])).out
  expect((await tryRun(['whatif', 'v.yaml', '--chart', chart], { 'v.yaml': file })).out).toMatch(row)
})

describe('the host namespace of a mapped Secret', () => {
  const mapped = (source: string) => ({
    'sync.fromHost.secrets': {
      enabled: true,
      mappings: { byName: { [source]: `web/${source.split('/')[1]}` } },
    },
  })
  const sentence = /The namespace \S+ exists, so that the chart can create a Role/

  test.each([
    { from: '0.37.7', to: '0.37.8', source: 'certs/tls', isNamed: false },
    { from: '0.37.8', to: '0.37.9', source: 'certs/tls', isNamed: true },
    { from: '0.38.0', to: '0.38.1', source: 'certs/*', isNamed: true },
    { from: '0.36.4', to: '0.38.0', source: 'certs/tls', isNamed: true },
    { from: '0.37.8', to: '0.38.0', source: 'certs/tls', isNamed: false },
    { from: '0.38.0', to: '0.38.1', source: '${NS}/tls', isNamed: true },
    { from: '0.38.0', to: '0.38.1', source: 'shop/tls', isNamed: false },
    { from: '0.37.9', to: '0.38.1', source: 'certs/tls', isNamed: false },
  ])('$source is in the plan from $from to $to: $isNamed', async ({ from, to, source, isNamed }) => {
    expect(sentence.test(await plan(from, to, mapped(source)))).toBe(isNamed)
  })
})
