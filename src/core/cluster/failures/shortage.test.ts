import { expect, test } from 'vitest'
import { type StatedClusterFacts, type Config, defaultConfig } from '../../config.ts'
import { applyPatch } from '../../apply.ts'
import { buildExampleNodePerZone } from '../../checks/rules/host-cluster/host-nodes.ts'
import { derive, buildExampleConfig } from '../../derive.ts'
import type { JsonObject } from '../../text/json.ts'
import { loadChartOfMinor } from '../../chart/load-version.ts'
import { planToAddNodes } from '../assumptions/node-plan.ts'
import { setAtPath } from '../../text/values/tree.ts'

const version = await loadChartOfMinor('0.36')
if (!version) throw new Error('no chart 0.36')

const apart = (app: string): JsonObject => ({
  podAntiAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: [
      { labelSelector: { matchLabels: { app } }, topologyKey: 'kubernetes.io/hostname' },
    ],
  },
})
const statefulSet = (app: string, replicas: number): JsonObject => ({
  highAvailability: { replicas },
  scheduling: { affinity: apart(app) },
})
const highlyAvailable = (replicas = 3): JsonObject => ({
  controlPlane: {
    backingStore: {
      etcd: { deploy: { enabled: true, statefulSet: statefulSet('vcluster-etcd', replicas) } },
    },
    statefulSet: statefulSet('vcluster', replicas),
  },
})
const on = (overrides: JsonObject, cluster: Partial<StatedClusterFacts>): Config =>
  applyPatch(defaultConfig, { chart: '0.36', overrides, cluster })
const shortage = (config: Config) => derive(config, version).nodeShortage

test.each<[string, Config, object | null]>([
  [
    '2 of 3 nodes',
    on(highlyAvailable(), { nodes: 2 }),
    { existingNodeCount: 2, neededNodeCount: 3, canApiStart: true },
  ],
  [
    '1 of 3 nodes',
    on(highlyAvailable(), { nodes: 1 }),
    { existingNodeCount: 1, neededNodeCount: 3, canApiStart: false },
  ],
  [
    '2 of 5 nodes',
    on(highlyAvailable(5), { nodes: 2 }),
    { existingNodeCount: 2, neededNodeCount: 5, canApiStart: false },
  ],
  ['3 of 3 nodes', on(highlyAvailable(), { nodes: 3 }), null],
  ['an unknown number of nodes', on(highlyAvailable(), {}), null],
  ['one pod on one node', on({}, { nodes: 1 }), null],
])('%s', (_, config, expected) => {
  expect({ shortage: shortage(config) }).toMatchObject({ shortage: expected })
})

test('more nodes do not help if the nodes have no zone labels', () => {
  const byZone = {
    maxSkew: 1,
    topologyKey: 'topology.kubernetes.io/zone',
    whenUnsatisfiable: 'DoNotSchedule',
    labelSelector: { matchLabels: { app: 'vcluster' } },
  }
  const path = ['controlPlane', 'statefulSet', 'scheduling', 'topologySpreadConstraints']
  const found = shortage(on(setAtPath({}, path, [byZone]), { nodes: 2, zones: 0 }))
  expect(found).toMatchObject({
    neededNodeCount: null,
    canApiStart: false,
    pendingPods: [{ name: 'my-vcluster-0', component: 'controlPlane' }],
  })
})

test('real nodes that a selector rules out do not count', () => {
  const nodes = buildExampleNodePerZone('a', 'b', 'c').map((node) =>
    node.zone === 'c' ? { ...node, arch: 'amd64' } : node,
  )
  const path = ['controlPlane', 'statefulSet', 'scheduling', 'nodeSelector']
  const overrides = setAtPath(highlyAvailable(), path, { 'kubernetes.io/arch': 'arm64' })
  const config = buildExampleConfig(
    {},
    { chart: '0.36', overrides, cluster: { nodes: 3, zones: 3 }, host: { nodes } },
  )
  expect(shortage(config)).toMatchObject({
    neededNodeCount: null,
    canApiStart: true,
    pendingPods: [{ component: 'controlPlane' }],
  })
})

test('a node that will be added counts', () => {
  const config = on(highlyAvailable(), { nodes: 2 })
  const view = derive(applyPatch(config, planToAddNodes(config, 2, 3)), version)
  expect(view.nodeShortage).toBeNull()
})
