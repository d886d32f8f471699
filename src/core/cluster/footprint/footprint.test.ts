import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Manifest } from '../../chart/render/chart.ts'
import { defaultConfig } from '../../config.ts'
import { derive } from '../../derive.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { loadChartOfMinor } from '../../chart/load-version.ts'
import { computeFootprint } from './footprint.ts'

const gibi = 2 ** 30
const mebi = 2 ** 20

async function of(overrides: JsonObject): Promise<ReturnType<typeof computeFootprint>> {
  const version = await loadChartOfMinor('0.36')
  if (!version) throw new Error('no chart 0.36')
  const { manifests, effectiveValues } = derive({ ...defaultConfig, overrides }, version)
  return computeFootprint(manifests, effectiveValues)
}

const workload = (spec: JsonObject, kind = 'Deployment'): Manifest => ({
  source: 'templates/own.yaml',
  object: { apiVersion: 'apps/v1', kind, metadata: { name: 'own' }, spec },
})
const pods = (replicas: number, pod: JsonObject, rest: JsonObject = {}): Manifest =>
  workload({ replicas, template: { metadata: { labels: { app: 'own' } }, spec: pod }, ...rest })
const container = (requests: JsonObject, rest: JsonObject = {}): JsonObject => ({
  name: 'c',
  resources: { requests },
  ...rest,
})

test('the default has a control plane with a volume claim, and CoreDNS', async () => {
  const result = await of({})
  expect(result).toMatchObject({
    pods: 2,
    requiredNodeCount: 1,
    requiredZoneCount: 1,
    storage: 5 * gibi,
    ephemeral: gibi,
  })
  expect(result.cpu).toBeCloseTo(0.22)
  expect(result.memory).toBe(320 * mebi)
  expect(result.workloads.map(({ name, origin }) => `${name} ${origin}`)).toEqual([
    'my-vcluster chart',
    'coredns control-plane',
  ])
  expect(result.workloads[0]?.claims).toEqual([{ name: 'data', size: 5 * gibi, storageClass: null }])
})

test('limits are added up only if every container has one', async () =>
  expect((await of({})).limits).toEqual({ cpu: null, memory: 4 * gibi + 170 * mebi, ephemeral: null }))

test('a limit counts as the request that is missing', () => {
  const resources = { requests: { cpu: '100m' }, limits: { cpu: '2', memory: '1Gi' } }
  const { workloads } = computeFootprint([pods(1, { containers: [{ name: 'c', resources }] })], {})
  expect(workloads[0]?.pod.requests).toEqual({ cpu: 0.1, memory: gibi, ephemeral: 0 })
})

test.each([
  { coredns: { enabled: false } },
  { coredns: { embedded: true } },
  { coredns: { deployment: { replicas: 0 } } },
])('no DNS pod with %j', async (controlPlane) => expect((await of({ controlPlane })).pods).toBe(1))

test('CoreDNS runs on private nodes', async () =>
  expect(await of({ privateNodes: { enabled: true } })).toMatchObject({ pods: 1 }))

test('control plane and etcd are multiplied by their replicas', async () => {
  const etcd = { deploy: { enabled: true, statefulSet: { highAvailability: { replicas: 3 } } } }
  const statefulSet = {
    highAvailability: { replicas: 2 },
    resources: { requests: { cpu: '500m', memory: '1Gi' } },
  }
  const result = await of({ controlPlane: { backingStore: { etcd }, statefulSet } })
  expect(result).toMatchObject({ pods: 6, requiredNodeCount: 1, storage: 15 * gibi })
  expect(result.cpu).toBeCloseTo(2 * 0.5 + 3 * 0.02 + 0.02)
  expect(result.memory).toBeCloseTo(2 * gibi + 3 * 150 * mebi + 64 * mebi)
})

const apart = (app: string, topologyKey: string): JsonObject => ({
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { topologyKey, labelSelector: { matchLabels: { app } } },
      ],
    },
  },
})
const spread = (rest: JsonObject): JsonObject => ({
  topologySpreadConstraints: [
    {
      maxSkew: 1,
      topologyKey: 'topology.kubernetes.io/zone',
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector: { matchLabels: { app: 'own' } },
      ...rest,
    },
  ],
})
const host = 'kubernetes.io/hostname'
const zone = 'topology.kubernetes.io/zone'

test.each([
  [
    'required anti-affinity by host',
    apart('own', host),
    { requiredNodeCount: 3, requiredZoneCount: 1, recommendedCounts: { nodes: 4, zones: 1 } },
  ],
  [
    'required anti-affinity by zone',
    apart('own', zone),
    { requiredNodeCount: 3, requiredZoneCount: 3, recommendedCounts: { nodes: 4, zones: 3 } },
  ],
  [
    'anti-affinity to other pods',
    apart('else', host),
    { requiredNodeCount: 1, requiredZoneCount: 1, recommendedCounts: { nodes: 1, zones: 1 } },
  ],
  [
    'a strict spread',
    spread({}),
    { requiredNodeCount: 1, requiredZoneCount: 1, recommendedCounts: { nodes: 1, zones: 3 } },
  ],
  [
    'a strict spread with minDomains',
    spread({ minDomains: 2 }),
    { requiredNodeCount: 2, requiredZoneCount: 2, recommendedCounts: { nodes: 3, zones: 3 } },
  ],
  [
    'minDomains above the number of pods',
    spread({ minDomains: 9 }),
    { requiredNodeCount: 3, requiredZoneCount: 3, recommendedCounts: { nodes: 4, zones: 3 } },
  ],
  [
    'a loose spread',
    spread({ whenUnsatisfiable: 'ScheduleAnyway', maxSkew: 3 }),
    { requiredNodeCount: 1, requiredZoneCount: 1, recommendedCounts: { nodes: 1, zones: 1 } },
  ],
])('%s for three pods', (_, pod, expected) =>
  expect(computeFootprint([pods(3, pod)])).toMatchObject(expected),
)

test('an init container counts if it needs more than the main containers, plus earlier sidecars', () => {
  const spec = {
    initContainers: [
      container({ cpu: '100m' }, { restartPolicy: 'Always' }),
      container({ cpu: '2', memory: '1Gi' }),
    ],
    containers: [container({ cpu: '500m', memory: '3Gi' }), { name: 'd', resources: { limits: { cpu: 1 } } }],
  }
  const result = computeFootprint([pods(2, spec)])
  expect(result.cpu).toBeCloseTo(2 * 2.1)
  expect(result.memory).toBe(2 * 3 * gibi)
  expect(result.workloads[0]?.pod.containers.map(({ role }) => role)).toEqual([
    'sidecar',
    'init',
    'main',
    'main',
  ])
})

test('objects outside the totals are listed', () => {
  const volumes = ['made', 'kept'].map((claimName) => ({ persistentVolumeClaim: { claimName } }))
  const claim: Manifest = {
    source: 'templates/own.yaml',
    object: {
      kind: 'PersistentVolumeClaim',
      metadata: { name: 'made' },
      spec: { storageClassName: 'fast', resources: { requests: { storage: '1Gi' } } },
    },
  }
  const service: Manifest = {
    source: 'templates/service.yaml',
    object: { kind: 'Service', metadata: { name: 'api' }, spec: { type: 'LoadBalancer' } },
  }
  const result = computeFootprint([pods(1, { volumes }), claim, service, workload({}, 'DaemonSet')])
  expect(result).toMatchObject({ storage: gibi, claims: [{ name: 'made', storageClass: 'fast' }] })
  expect(result.uncountedObjects).toEqual([
    { kind: 'PersistentVolumeClaim', name: 'kept' },
    { kind: 'LoadBalancer', name: 'api' },
    { kind: 'DaemonSet', name: 'own' },
  ])
})

test('without manifests, everything is 0', () =>
  expect(computeFootprint([], { controlPlane: { coredns: { enabled: true } } })).toMatchObject({
    pods: 0,
    cpu: 0,
    memory: 0,
    storage: 0,
    requiredNodeCount: 0,
    requiredZoneCount: 0,
    workloads: [],
  }))

test('invalid objects give finite numbers', async () => {
  const shape = fc.letrec<{ json: Json }>((tie) => ({
    json: fc.oneof(
      { maxDepth: 4 },
      fc.constantFrom<Json>(null, 1, '1Gi', 'x', true),
      fc.array(tie('json'), { maxLength: 2 }),
      fc.dictionary(
        fc.constantFrom('template', 'spec', 'containers', 'resources', 'requests', 'affinity'),
        tie('json'),
      ),
    ),
  }))
  await fc.assert(
    fc.property(shape.json, (spec) => {
      const object = { kind: 'StatefulSet', metadata: { name: 'x' }, spec }
      const { pods: count, cpu, storage, requiredNodeCount } = computeFootprint([{ source: 'x', object }])
      expect([count, cpu, storage, requiredNodeCount].every(Number.isFinite)).toBe(true)
    }),
  )
})
