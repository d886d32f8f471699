import { expect, test } from 'vitest'
import { derive } from '../../core/derive.ts'
import { defaultConfig, loadCatalog, type Json, type JsonObject, type Config } from '../../core/index.ts'
import { loadChartOfMinor } from '../../core/chart/load-version.ts'
import { setAtPath } from '../../core/text/values/tree.ts'
import { podComponentPaths } from '../form/pod-components.ts'
import { withDottedValue } from '../form/conditions.ts'
import { wizardStepOutlines } from './index.ts'
import { computeActualTolerance } from './high-availability/failures.ts'
import { describeOwnValues, summariseStep } from './summaries.ts'

const version = await loadChartOfMinor('0.36')
if (!version || !(await loadCatalog('0.36'))) throw new Error('No chart 0.36')

const spread = (app: string): JsonObject => ({
  affinity: {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        {
          labelSelector: { matchLabels: { app, release: 'my-vcluster' } },
          topologyKey: 'kubernetes.io/hostname',
        },
      ],
    },
  },
})

const highlyAvailable: JsonObject = {
  controlPlane: {
    statefulSet: { highAvailability: { replicas: 3 }, scheduling: spread('vcluster') },
    backingStore: {
      etcd: {
        deploy: {
          enabled: true,
          statefulSet: {
            highAvailability: { replicas: 3 },
            scheduling: spread('vcluster-etcd'),
            persistence: { volumeClaim: { size: '10Gi', storageClass: 'gp3' } },
          },
        },
      },
    },
  },
}

const inputOf = (overrides: JsonObject) => {
  const config: Config = {
    ...defaultConfig,
    overrides,
    cluster: { ...defaultConfig.cluster, nodes: 3, zones: 3 },
  }
  return { config, view: derive(config, version) }
}

const linesOf = (overrides: JsonObject): Record<string, string> => {
  const { config, view } = inputOf(overrides)
  return Object.fromEntries(wizardStepOutlines.map(({ id }) => [id, summariseStep(id, view, config)]))
}

test('summarises the values of each step', () => {
  expect(linesOf(highlyAvailable)).toMatchObject({
    distro: `k8s 1.36, vCluster ${defaultConfig.chart}`,
    'backing-store': 'Deployed etcd',
    persistence: '3 × 10 Gi, gp3',
  })
  expect(linesOf({})).toMatchObject({ 'backing-store': 'SQLite', persistence: '5 Gi, default class' })
})

const scheduled = (scheduling: JsonObject): string | undefined =>
  linesOf({ controlPlane: { statefulSet: { scheduling } } })['scheduling']

test('says "Any node" only without a node selector and a rule', () => {
  const nodeSelector = { pool: 'infra' }
  expect(scheduled({})).toBe('Any node')
  expect(scheduled(spread('vcluster'))).toBe('One replica per node')
  expect(scheduled({ nodeSelector })).toBe('pool=infra')
  expect(scheduled({ nodeSelector, ...spread('vcluster') })).toBe('pool=infra, one per node')
})

const withDns = (deployment: JsonObject) =>
  linesOf(setAtPath(highlyAvailable, ['controlPlane', 'coredns'], { deployment }))

test('says "One replica per node" only if that holds for CoreDNS, too', () => {
  expect(withDns({ replicas: 2 })).toMatchObject({
    'high-availability': 'Tolerates one failed node',
    scheduling: 'One replica per node',
  })
  expect(withDns({ replicas: 2, topologySpreadConstraints: [] })).toMatchObject({
    'high-availability': 'May stop if a node fails',
    scheduling: 'DNS may share a node',
  })
  expect(withDns({ replicas: 0 })).toMatchObject({ 'high-availability': 'DNS is down' })
})

test('no replica on SQLite can fail, because several cannot run', () => {
  const { config, view } = inputOf({
    controlPlane: { statefulSet: { highAvailability: { replicas: 3 } } },
  })
  expect(computeActualTolerance({ config, view })).toBe(0)
})

const onNodes = (nodes: number) => {
  const config: Config = {
    ...inputOf(highlyAvailable).config,
    cluster: { ...defaultConfig.cluster, nodes },
  }
  const view = derive(config, version)
  return [summariseStep('high-availability', view, config), computeActualTolerance({ config, view })]
}

test('only pods with a node count among those that can fail', () => {
  expect(onNodes(3)).toEqual(['May stop if a node fails', 0])
  expect(onNodes(2)).toEqual(['2 of 3 nodes', 0])
})

/** The line of one step, with dotted settings on top of `base`. */
function lineOf(step: string, settings: Readonly<Record<string, Json>>, base: JsonObject = {}): string {
  const { config, view } = inputOf(
    Object.entries(settings).reduce((all, [path, value]) => withDottedValue(all, path, value), base),
  )
  return summariseStep(step, view, config)
}

test.each<[volume: JsonObject, line: string]>([
  [{ emptyDir: {} }, 'No volumes'],
  [{ hostPath: { path: '/data' } }, '/data on the node'],
  [{ persistentVolumeClaim: { claimName: 'ours' } }, 'Existing claim ours'],
  [{ persistentVolumeClaim: {} }, 'Existing claim'],
  [{ nfs: { server: 'files.example', path: '/data' } }, 'Your own volume'],
])('the data volume %j reads "%s"', (volume, line) => {
  const persistence = { dataVolume: [{ name: 'data', ...volume }], volumeClaim: { enabled: false } }
  expect(lineOf('persistence', { [`${podComponentPaths.controlPlane}.persistence`]: persistence })).toBe(line)
})

const pool = { 'eks.amazonaws.com/nodegroup': 'infra' }
const etcdApart = { [`${podComponentPaths.etcd}.scheduling.affinity`]: {} }
const dnsTogether = { [podComponentPaths.coredns]: { replicas: 2, topologySpreadConstraints: [] } }
const selecting = (nodeSelector: JsonObject) => ({
  [`${podComponentPaths.controlPlane}.scheduling.nodeSelector`]: nodeSelector,
})

test.each<[line: string, settings: Record<string, Json>]>([
  ['Varies by component', etcdApart],
  ['Pool infra', { ...etcdApart, ...selecting(pool) }],
  ['Pool infra', { ...dnsTogether, ...selecting(pool) }],
  ['A node pool, disk=, one per node', selecting({ 'eks.amazonaws.com/nodegroup': '', disk: '' })],
  [
    'Pool infra, disk=ssd, dns=yes, one per node',
    {
      ...selecting(pool),
      [`${podComponentPaths.etcd}.scheduling.nodeSelector`]: { ...pool, disk: 'ssd' },
      [`${podComponentPaths.coredns}.nodeSelector`]: { dns: 'yes' },
    },
  ],
])('the placement of several components reads "%s"', (line, settings) =>
  expect(lineOf('scheduling', settings, highlyAvailable)).toBe(line),
)

test('a required topology spread also keeps replicas on different nodes', () => {
  const constraint = {
    maxSkew: 1,
    topologyKey: 'kubernetes.io/hostname',
    whenUnsatisfiable: 'DoNotSchedule',
    labelSelector: { matchLabels: { app: 'vcluster' } },
  }
  const settings = {
    [`${podComponentPaths.controlPlane}.scheduling`]: { topologySpreadConstraints: [constraint] },
  }
  expect(lineOf('scheduling', settings, highlyAvailable)).toBe('One replica per node')
})

test('CoreDNS is mentioned only if it alone may share a node', () =>
  expect(lineOf('scheduling', dnsTogether)).toBe('Any node'))

test('counts the settings of pods and images', () => {
  const image = { [`${podComponentPaths.controlPlane}.image.registry`]: 'registry.example' }
  const both = { ...image, [`${podComponentPaths.controlPlane}.imagePullPolicy`]: 'Always' }
  expect([{}, image, both].map((settings) => lineOf('pods-and-image', settings))).toEqual([
    'Defaults',
    '1 setting',
    '2 settings',
  ])
})

test('describes own values by store, replicas and volumes; without a host cluster, by the store', () => {
  const { config, view } = inputOf({})
  expect(describeOwnValues(view, config)).toBe('SQLite · One replica · 5 Gi, default class')
  expect(describeOwnValues(view, { ...config, cluster: { ...config.cluster, tool: 'docker' } })).toBe(
    'SQLite',
  )
})
