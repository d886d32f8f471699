import { expect, test } from 'vitest'
import { derive } from '../../../derive.ts'
import type { JsonObject } from '../../../text/json.ts'
import { loadChartOfMinor } from '../../../chart/load-version.ts'
import { buildExampleConfig } from '../../engine/example-config.ts'
import type { RuleExample, Finding } from '../../engine/rule.ts'

const version = await loadChartOfMinor('0.36')
if (!version) throw new Error('no chart 0.36')

function finding(rule: string, example: RuleExample): Finding {
  const config = buildExampleConfig({ versions: { to: '0.36' } }, example)
  const found = derive(config, version as NonNullable<typeof version>).findings.find(
    (candidate) => candidate.rule === rule,
  )
  if (!found) throw new Error(`${rule} finds nothing`)
  return found
}

const etcd = (replicas: number): JsonObject => ({
  controlPlane: {
    backingStore: { etcd: { deploy: { enabled: true, statefulSet: { highAvailability: { replicas } } } } },
    statefulSet: { highAvailability: { replicas: 3 } },
  },
})

test.each<[number, number | null, string, readonly string[]]>([
  [4, 5, '4 members survive one failure, the same as 3.', ['Use 3', 'Use 5']],
  [4, 4, '4 members survive one failure, the same as 3.', ['Use 3']],
  [4, null, '4 members survive one failure, the same as 3.', ['Use 3', 'Use 5']],
  [6, 7, '6 members survive 2 failures, the same as 5.', ['Use 5', 'Use 7']],
  [2, 3, '2 members need a quorum of 2, so etcd stops if either one fails.', ['Use 3']],
  [2, null, '2 members need a quorum of 2, so etcd stops if either one fails.', ['Use 3']],
  [2, 2, '2 members need a quorum of 2, so etcd stops if either one fails.', ['Use 1']],
])('%i etcd members on %s nodes', (members, nodes, message, fixes) => {
  const found = finding('etcd-replicas-even', { overrides: etcd(members), cluster: { nodes } })
  expect(found.message).toBe(message)
  expect([found.fix, ...(found.alternatives ?? [])].map((fix) => fix?.shortTitle)).toEqual(fixes)
})

test.each<[number | null, string]>([
  [null, 'All 3 etcd members may run on one node, and fail together.'],
  [1, 'All 3 etcd members share the only node.'],
  [3, 'All 3 etcd members may run on one node, and fail together.'],
])('without a strict rule, on %s nodes: %s', (nodes, message) => {
  const found = finding('etcd-antiaffinity-soft', { overrides: etcd(3), cluster: { nodes } })
  expect(found.message).toBe(message)
})

const byZone = {
  maxSkew: 1,
  topologyKey: 'topology.kubernetes.io/zone',
  whenUnsatisfiable: 'DoNotSchedule',
  labelSelector: { matchLabels: { app: 'vcluster', release: 'my-vcluster' } },
}
const embedded: JsonObject = {
  controlPlane: {
    backingStore: { etcd: { embedded: { enabled: true } } },
    statefulSet: {
      highAvailability: { replicas: 3 },
      scheduling: { topologySpreadConstraints: [byZone] },
    },
  },
}

test.each([
  ['WaitForFirstConsumer', 'Each control-plane pod stays in the zone where its volume is created.'],
  ['Immediate', 'fast creates the volumes before the pods have a zone'],
  [null, 'use a storage class with WaitForFirstConsumer'],
])('the binding mode %s of the default class decides what is said about zones', (binding, message) => {
  const disk = { name: 'fast', isDefault: true, provisioner: 'pd.csi.storage.gke.io', disk: 'ssd' as const }
  const host = { storageClasses: [{ ...disk, binding }] }
  const found = finding('spread-zonal-volumes', {
    overrides: embedded,
    cluster: { platform: 'gke', zones: 3 },
    host,
  })
  expect(found.message).toContain(message)
})

test('pods of a failed zone stay Pending', () => {
  const found = finding('spread-few-zones', { overrides: embedded, cluster: { zones: 3 } })
  expect(found.message).toBe('3 control-plane pods use 3 zones: if one fails, its pods stay Pending.')
})

test('a spread constraint limits how many pods share a node', () => {
  const found = finding('cp-antiaffinity-missing', { overrides: embedded, cluster: { nodes: 4, zones: 2 } })
  expect(found.message).toBe('2 of the 3 control-plane pods may run on one node, and fail together.')
})

test('GKE rejects a system priority class if no quota can allow it', () => {
  const controlPlane = { statefulSet: { scheduling: { priorityClassName: 'system-node-critical' } } }
  const on = (example: RuleExample): string =>
    finding('priorityclass-system', {
      overrides: { controlPlane },
      cluster: { platform: 'gke' },
      release: { namespace: 'blue' },
      host: { quotas: [] },
      ...example,
    }).message
  expect(on({})).toBe('GKE rejects the control-plane pods: no quota in blue allows system-node-critical.')
  const matchExpressions = [{ scopeName: 'PriorityClass', operator: 'In', values: ['system-node-critical'] }]
  for (const open of [
    { host: {} },
    { host: { quotas: [{ namespace: 'blue', name: 'critical', hard: {}, used: {} }] } },
    { cluster: { platform: 'eks' } },
    {
      overrides: {
        controlPlane,
        policies: { resourceQuota: { enabled: true, scopeSelector: { matchExpressions } } },
      },
    },
  ] satisfies RuleExample[])
    expect(on(open)).toContain('may be rejected')
})

const withClasses =
  (ingressClasses: readonly string[], ingressClassName = '') =>
  () =>
    finding('ingress-controller-missing', {
      overrides: {
        controlPlane: { ingress: { enabled: true, host: 'a.example.com', spec: { ingressClassName } } },
      },
      cluster: { platform: 'k3s' },
      host: { ingressClasses },
    })

test('the Ingress classes of the host cluster replace the guess from its platform', () => {
  expect(withClasses(['haproxy'])()).toMatchObject({
    title: 'No Ingress class for nginx',
    message: 'The host cluster has no IngressClass nginx. It has haproxy.',
  })
  for (const quiet of [withClasses(['nginx']), withClasses([]), withClasses(['haproxy'], 'nginx')])
    expect(quiet).toThrow('finds nothing')
})
