import { describe, expect, test } from 'vitest'
import { applyPatch } from '../apply.ts'
import type { HostCheck } from './host-checks.ts'
import { defaultConfig, type ConfigPatch } from '../config.ts'
import { derive } from '../derive.ts'
import type { JsonObject } from '../text/json.ts'
import { loadChartOfMinor } from '../chart/load-version.ts'
import { splitDottedPath, setAtPath } from '../text/values/tree.ts'

const version = await loadChartOfMinor('0.36')
if (!version) throw new Error('no chart 0.36')

const release = { name: 'team', namespace: 'tenants', isUpgrade: true }

/** The checks of a cluster on GKE, whose defaults need none. */
const checksFor = (overrides: JsonObject, patch: ConfigPatch = {}): readonly HostCheck[] =>
  derive(
    applyPatch(defaultConfig, { cluster: { platform: 'gke' }, release, overrides, ...patch }),
    version,
  ).manualHostChecks.filter(({ requiredObject }) => requiredObject.kind !== 'WorkerNodes')

const at = (path: string, value: JsonObject[string]): JsonObject =>
  setAtPath({}, splitDottedPath(path), value)
const pod = (path: string, value: JsonObject[string]): JsonObject =>
  at(`controlPlane.statefulSet.${path}`, value)

const spread = (topologyKey: string, whenUnsatisfiable: string): JsonObject =>
  pod('scheduling.topologySpreadConstraints', [
    { maxSkew: 1, topologyKey, whenUnsatisfiable, labelSelector: { matchLabels: { app: 'vcluster' } } },
  ])
const affinity = (kind: string, rule: JsonObject | JsonObject[]): JsonObject =>
  pod(`scheduling.affinity.${kind}.requiredDuringSchedulingIgnoredDuringExecution`, rule)
const terms = (...all: JsonObject[][]): JsonObject =>
  affinity('nodeAffinity', { nodeSelectorTerms: all.map((matchExpressions) => ({ matchExpressions })) })
const labels = { matchLabels: { app: 'vcluster' } }

// Kubernetes 1.34.3, chart 0.36.1: without each of these, the API server rejects the new pod or the scheduler
// leaves it pending.
test.each<[string, JsonObject, string, string]>([
  [
    'a priority class',
    pod('scheduling.priorityClassName', 'high'),
    'priorityclass/high',
    'get priorityclass/high',
  ],
  ['a runtime class', pod('runtimeClassName', 'gvisor'), 'runtimeclass/gvisor', 'get runtimeclass/gvisor'],
  [
    'an own service account',
    at('controlPlane.advanced.serviceAccount', { enabled: false, name: 'mine' }),
    'serviceaccount/mine',
    'get serviceaccount/mine --namespace=tenants',
  ],
  [
    'an own account for workloads',
    at('controlPlane.advanced.workloadServiceAccount.enabled', false),
    'serviceaccount/vc-workload-team',
    'get serviceaccount/vc-workload-team --namespace=tenants',
  ],
  ['an own Role', at('rbac.role.enabled', false), 'rolebinding/vc-team', 'get rolebindings --output=wide'],
  [
    'an own ClusterRole',
    { rbac: { clusterRole: { enabled: false } }, sync: { fromHost: { nodes: { enabled: true } } } },
    'clusterrolebinding/vc-team',
    'get clusterrolebindings --output=wide',
  ],
  [
    'a Secret with a key',
    pod('env', [{ name: 'A', valueFrom: { secretKeyRef: { name: 'db', key: 'password' } } }]),
    'secret/db/password',
    'describe secret/db --namespace=tenants',
  ],
  [
    'a ConfigMap in a projected volume',
    pod('persistence.addVolumes', [{ name: 'a', projected: { sources: [{ configMap: { name: 'ca' } }] } }]),
    'configmap/ca',
    'get configmap/ca --namespace=tenants',
  ],
  [
    'a node label',
    pod('scheduling.nodeSelector', { pool: 'tenants', 'kubernetes.io/os': 'linux' }),
    'node/pool=tenants',
    'get nodes --label-columns=pool',
  ],
  [
    'node affinity',
    terms([
      { key: 'pool', operator: 'In', values: ['a', 'b'] },
      { key: 'spot', operator: 'DoesNotExist' },
    ]),
    'node/pool in (a,b),!spot',
    'get nodes --label-columns=pool --show-labels',
  ],
  [
    'one of two affinity terms',
    terms([{ key: 'ssd', operator: 'Exists' }], [{ key: 'cores', operator: 'Gt', values: ['8'] }]),
    'node/ssd|cores>8',
    'get nodes --label-columns=cores --show-labels',
  ],
  ['a topology key', spread('rack', 'DoNotSchedule'), 'node/rack', 'get nodes --label-columns=rack'],
  [
    'the topology key of an affinity',
    affinity('podAffinity', [{ topologyKey: 'rack', labelSelector: labels }]),
    'node/rack',
    'get nodes --label-columns=rack',
  ],
  [
    'the nodes of tenants',
    at('sync.fromHost.nodes', { enabled: true, selector: { labels: { pool: 'a' } } }),
    'node/pool=a',
    'get nodes --label-columns=pool',
  ],
  [
    'a ServiceMonitor',
    at('controlPlane.serviceMonitor.enabled', true),
    'kind/ServiceMonitor',
    'get customresourcedefinition/servicemonitors.monitoring.coreos.com',
  ],
  [
    'the custom resource of an integration',
    at('integrations.certManager.enabled', true),
    'customresourcedefinition/issuers.cert-manager.io',
    'get customresourcedefinition/issuers.cert-manager.io',
  ],
])('asks for %s', (_, overrides, id, command) => {
  const check = checksFor(overrides).find((hostCheck) => hostCheck.id === id)
  expect(check?.command.replaceAll(/ \\\n +/g, ' ')).toContain(`kubectl ${command}`)
})

describe('does not ask for', () => {
  test.each<[string, JsonObject]>([
    ['anything with chart defaults', {}],
    ['classes that Kubernetes always has', pod('scheduling.priorityClassName', 'system-cluster-critical')],
    ['the default account', at('controlPlane.advanced.serviceAccount', { enabled: false, name: 'default' })],
    ['host names', spread('kubernetes.io/hostname', 'DoNotSchedule')],
    ['zones of a cloud', spread('topology.kubernetes.io/zone', 'DoNotSchedule')],
    ['preferred topology', spread('rack', 'ScheduleAnyway')],
    ['Linux nodes', pod('scheduling.nodeSelector', { 'kubernetes.io/os': 'linux' })],
    [
      'a ClusterRole that no setting needs',
      at('rbac', { clusterRole: { enabled: false }, enableVolumeSnapshotRules: { enabled: false } }),
    ],
    [
      'optional references',
      pod('env', [{ name: 'A', valueFrom: { secretKeyRef: { name: 'db', key: 'a', optional: true } } }]),
    ],
  ])('%s', (_, overrides) => {
    expect(checksFor(overrides)).toEqual([])
  })
})

test('a host without a cloud may lack zones', () => {
  const zones = spread('topology.kubernetes.io/zone', 'DoNotSchedule')
  const ids = checksFor(zones, { cluster: { platform: 'bare-metal' } }).map(({ id }) => id)
  expect(ids).toContain('node/topology.kubernetes.io/zone')
})

test('knows what it needs, apart from the words', () => {
  const env = { name: 'A', valueFrom: { secretKeyRef: { name: 'db', key: 'password' } } }
  const [secret, node] = checksFor(
    setAtPath(pod('env', [env]), splitDottedPath('controlPlane.statefulSet.scheduling'), {
      nodeSelector: { pool: 'a' },
    }),
  )
  expect(secret?.requiredObject).toEqual({
    kind: 'Secret',
    namespace: 'tenants',
    name: 'db',
    keys: ['password'],
  })
  expect(node?.requiredObject.labels).toEqual([[{ key: 'pool', operator: 'In', values: ['a'] }]])
})

test.each([
  ['vcluster', 'At least 3 nodes have the labels pool=system'],
  ['other', 'A node has the labels pool=system'],
])('counts the nodes of a pool for an anti-affinity against %s', (app, expected) => {
  const nodeSelector = { pool: 'system' }
  const term = { labelSelector: { matchLabels: { app } }, topologyKey: 'kubernetes.io/hostname' }
  const podAntiAffinity = { requiredDuringSchedulingIgnoredDuringExecution: [term] }
  const checks = checksFor({
    controlPlane: {
      backingStore: { etcd: { deploy: { enabled: true } } },
      statefulSet: {
        highAvailability: { replicas: 3 },
        scheduling: { nodeSelector, affinity: { podAntiAffinity } },
      },
      coredns: { deployment: { nodeSelector } },
    },
  })
  expect(
    checks.filter(({ requiredObject }) => requiredObject.kind === 'Node').map(({ title }) => title),
  ).toEqual([expected])
})
