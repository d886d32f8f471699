import { expect, test } from 'vitest'
import { computeFootprint, type JsonObject } from '../../core/index.ts'
import { listFootprintFigures, formatShortBytes } from './format-footprint.ts'
import { describeNodeAndZoneNeeds } from './footprint-sentences.ts'

const etcd = (pod: JsonObject, replicas = 3): ReturnType<typeof computeFootprint> => {
  const template = { metadata: { labels: { app: 'etcd' } }, spec: pod }
  const object = { kind: 'StatefulSet', metadata: { name: 'etcd' }, spec: { replicas, template } }
  return computeFootprint([{ source: 'templates/etcd-statefulset.yaml', object }])
}
const labelSelector = { matchLabels: { app: 'etcd' } }
const apart = {
  podAntiAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: [
      { topologyKey: 'kubernetes.io/hostname', labelSelector },
    ],
  },
}
const spread = [
  {
    maxSkew: 1,
    topologyKey: 'topology.kubernetes.io/zone',
    whenUnsatisfiable: 'ScheduleAnyway',
    labelSelector,
  },
]

test('explains the required nodes and zones', () => {
  expect(describeNodeAndZoneNeeds(etcd({}))).toEqual(['All pods can run on one node.'])
  expect(describeNodeAndZoneNeeds(etcd({ affinity: apart, topologySpreadConstraints: spread }))).toEqual([
    'The 3 pods of etcd need 3 nodes: required anti-affinity keeps them apart.',
    'The pods of etcd are spread across the available zones.',
    'With 4 nodes, you can drain one and still schedule every pod.',
    'With 3 zones, a majority survives the loss of one.',
  ])
  const four = describeNodeAndZoneNeeds(etcd({ affinity: apart, topologySpreadConstraints: spread }, 4))
  expect(four.join()).not.toContain('majority')
  expect(describeNodeAndZoneNeeds(computeFootprint([]))).toEqual([])
})

test.each([
  [0, '0'],
  [320 * 2 ** 20, '320 Mi'],
  [2 ** 30, '1 Gi'],
  [4.625 * 2 ** 30, '4.63 Gi'],
])('%d bytes are %s', (bytes, text) => expect(formatShortBytes(bytes)).toBe(text))

test('lists the figures', () =>
  expect(listFootprintFigures(etcd({})).map(({ value, label }) => `${value} ${label}`.trim())).toEqual([
    '3 pods',
    '0 CPU',
    '0 memory',
    'no disk',
  ]))
