import { expect, test } from 'vitest'
import { derive } from '../../core/derive.ts'
import { defaultConfig, loadCatalog, type Config, type JsonObject } from '../../core/index.ts'
import { loadVersion } from '../../core/chart/load-version.ts'
import { set } from '../../core/text/values/tree.ts'
import { steps } from './index.ts'
import { toleratedFailures } from './high-availability/failures.ts'
import { summaryOf } from './summaries.ts'

const version = await loadVersion('0.36')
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
  return Object.fromEntries(steps.map(({ id }) => [id, summaryOf(id, view, config)]))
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
  linesOf(set(highlyAvailable, ['controlPlane', 'coredns'], { deployment }))

test('says "One replica per node" only if that holds for CoreDNS, too', () => {
  expect(withDns({ replicas: 2 })).toMatchObject({
    'high-availability': 'One node may fail',
    scheduling: 'One replica per node',
  })
  expect(withDns({ replicas: 2, topologySpreadConstraints: [] })).toMatchObject({
    'high-availability': 'Stops if a node fails',
    scheduling: 'DNS may share a node',
  })
  expect(withDns({ replicas: 0 })).toMatchObject({ 'high-availability': 'DNS is down' })
})

test('no replica on SQLite can fail, because several cannot run', () => {
  const { config, view } = inputOf({
    controlPlane: { statefulSet: { highAvailability: { replicas: 3 } } },
  })
  expect(toleratedFailures({ config, view })).toBe(0)
})

const onNodes = (nodes: number) => {
  const config: Config = {
    ...inputOf(highlyAvailable).config,
    cluster: { ...defaultConfig.cluster, nodes },
  }
  const view = derive(config, version)
  return [summaryOf('high-availability', view, config), toleratedFailures({ config, view })]
}

test('only pods with a node count among those that can fail', () => {
  expect(onNodes(3)).toEqual(['Stops if a node fails', 0])
  expect(onNodes(2)).toEqual(['2 of 3 nodes', 0])
})
