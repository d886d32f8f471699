import { expect, test } from 'vitest'
import { loadCatalog } from '../../chart/catalog/load-catalog.ts'
import type { JsonObject } from '../../text/json.ts'
import { computeEffectiveValues } from '../../text/values/coalesce.ts'
import { type Topology, deriveTopology } from './topology.ts'

const store = (backingStore: JsonObject): JsonObject => ({ controlPlane: { backingStore } })
const claim = (
  enabled: boolean | string,
  backingStore: JsonObject = {},
  rest: JsonObject = {},
): JsonObject => ({
  controlPlane: { backingStore, statefulSet: { persistence: { volumeClaim: { enabled }, ...rest } } },
})
const deploy = { etcd: { deploy: { enabled: true } } }
const embedded = { etcd: { embedded: { enabled: true } } }
const external = { etcd: { external: { enabled: true } } }
const database = { database: { external: { enabled: true } } }
const volume = [{ name: 'data', persistentVolumeClaim: { claimName: 'mine' } }]
const template = [{ metadata: { name: 'data' } }]

const cases: readonly (readonly [string, JsonObject, string, Partial<Topology>])[] = [
  [
    'defaults',
    {},
    '0.36',
    {
      store: 'sqlite',
      enabledStores: [],
      controlPlaneKind: 'StatefulSet',
      dataVolumeKind: 'claim',
      controlPlaneReplicas: 1,
      hasEtcdStatefulSet: false,
    },
  ],
  [
    'deployed etcd',
    store(deploy),
    '0.36',
    {
      store: 'deployed-etcd',
      controlPlaneKind: 'Deployment',
      dataVolumeKind: 'emptyDir',
      hasEtcdStatefulSet: true,
    },
  ],
  [
    'embedded etcd',
    store(embedded),
    '0.36',
    {
      store: 'embedded-etcd',
      controlPlaneKind: 'StatefulSet',
      dataVolumeKind: 'claim',
      hasEtcdStatefulSet: false,
    },
  ],
  [
    'embedded etcd without claim',
    claim(false, embedded),
    '0.21',
    { controlPlaneKind: 'StatefulSet', dataVolumeKind: 'emptyDir' },
  ],
  [
    'embedded etcd without claim, 0.20',
    claim(false, embedded),
    '0.20',
    { controlPlaneKind: 'Deployment', dataVolumeKind: 'emptyDir' },
  ],
  ['external etcd', store(external), '0.25', { store: 'external-etcd', controlPlaneKind: 'Deployment' }],
  ['external etcd before its time', store(external), '0.24', { store: 'sqlite', enabledStores: [] }],
  [
    'external database',
    store(database),
    '0.30',
    { store: 'external-database', controlPlaneKind: 'Deployment' },
  ],
  [
    'two stores',
    store({ ...deploy, ...database }),
    '0.30',
    { enabledStores: ['deployed-etcd', 'external-database'] },
  ],
  [
    'SQLite without claim',
    claim(false),
    '0.36',
    { controlPlaneKind: 'Deployment', dataVolumeKind: 'emptyDir' },
  ],
  [
    'the text "true"',
    claim('true', deploy),
    '0.36',
    { controlPlaneKind: 'StatefulSet', dataVolumeKind: 'claim' },
  ],
  ['another word', claim('yes'), '0.36', { controlPlaneKind: 'Deployment' }],
  [
    'own volume',
    claim(false, {}, { dataVolume: volume }),
    '0.36',
    { controlPlaneKind: 'Deployment', dataVolumeKind: 'volume' },
  ],
  [
    'own volume beside a claim',
    claim('auto', {}, { dataVolume: volume }),
    '0.36',
    { dataVolumeKind: 'claim' },
  ],
  [
    'own templates',
    claim(false, deploy, { volumeClaimTemplates: template }),
    '0.36',
    { controlPlaneKind: 'StatefulSet', dataVolumeKind: 'claim' },
  ],
  [
    'templates without data',
    claim(false, {}, { volumeClaimTemplates: [{ metadata: { name: 'other' } }] }),
    '0.36',
    { controlPlaneKind: 'StatefulSet', dataVolumeKind: 'emptyDir' },
  ],
  [
    'migration to embedded etcd',
    store({ etcd: { embedded: { enabled: true, migrateFromDeployedEtcd: true } } }),
    '0.30',
    { store: 'embedded-etcd', hasEtcdStatefulSet: true },
  ],
  [
    'deployed etcd without pods',
    store({ etcd: { deploy: { enabled: true, statefulSet: { enabled: false } } } }),
    '0.30',
    { store: 'deployed-etcd', hasEtcdStatefulSet: false },
  ],
  [
    'no map where one belongs',
    { controlPlane: 'text' },
    '0.36',
    { store: 'sqlite', controlPlaneKind: 'Deployment', controlPlaneReplicas: 1 },
  ],
]

test.each(cases)('%s', async (_, overrides, minor, expected) => {
  const catalog = await loadCatalog(minor)
  expect(deriveTopology(computeEffectiveValues(catalog?.defaults ?? {}, overrides), minor)).toMatchObject(
    expected,
  )
})
