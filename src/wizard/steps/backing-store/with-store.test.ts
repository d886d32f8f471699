import { expect, test } from 'vitest'
import { nestedValues } from '../../../core/cluster/changes/rendered-release.fixture.ts'
import {
  applyPatch,
  defaultConfig,
  type JsonObject,
  emptyStartingPoint,
  type Store,
  type ConfigPatch,
} from '../../../core/index.ts'
import { acted, clicked, inputOf } from '../../actions/wander.fixture.ts'
import { podComponentPaths } from '../../form/pod-components.ts'
import { buildSetOrUnsetEdit, getDottedValue } from '../../form/conditions.ts'
import type { PresetInput } from '../start/preset-values.ts'
import { buildStartingPointInput } from '../start/write.ts'
import { describeBackingStore } from './choice.ts'
import { isDataClaimSetting, withBackingStore } from './with-store.ts'

const [own, etcd] = [podComponentPaths.controlPlane, podComponentPaths.etcd]
const [ownClaim, etcdClaim] = [`${own}.persistence.volumeClaim`, `${etcd}.persistence.volumeClaim`]
const replicas = `${own}.highAvailability.replicas`
const on = (store: string) => ({ [`controlPlane.backingStore.${store}.enabled`]: true })
const [deployed, embedded, database] = [on('etcd.deploy'), on('etcd.embedded'), on('database.external')]
const ground: PresetInput = {
  ...buildStartingPointInput(defaultConfig),
  storageClass: 'ssd',
  hasUsableDefaultStorageClass: false,
}
const [volumes, mounts] = [`${own}.persistence.addVolumes`, `${own}.persistence.addVolumeMounts`]
const existing = { [`${own}.persistence.dataVolume`]: [{ name: 'data' }] }

test.each<[string, JsonObject, Store, JsonObject]>([
  [
    'the same store',
    { ...embedded, ...on('etcd.deploy'), [ownClaim]: { size: '1Gi' } },
    'embedded-etcd',
    { ...embedded, ...deployed, [ownClaim]: { size: '1Gi' } },
  ],
  [
    'a claim that was only for the data',
    { [ownClaim]: { enabled: true, size: '1Gi' } },
    'external-database',
    database,
  ],
  [
    'a claim that the next store uses too',
    { [ownClaim]: { enabled: true } },
    'embedded-etcd',
    { ...embedded, [ownClaim]: { enabled: true } },
  ],
  [
    'no claim',
    { [ownClaim]: { enabled: false } },
    'external-database',
    { ...database, [ownClaim]: { enabled: false } },
  ],
  ['no claim', { [ownClaim]: { enabled: false } }, 'embedded-etcd', embedded],
  [
    'an existing volume',
    { ...existing, [ownClaim]: { enabled: false } },
    'embedded-etcd',
    { ...embedded, ...existing, [ownClaim]: { enabled: false } },
  ],
  [
    'one replica without a volume',
    { ...database, [replicas]: 1 },
    'sqlite',
    { [replicas]: 1, [ownClaim]: { storageClass: 'ssd' } },
  ],
  [
    'two replicas without a volume',
    { ...database, [replicas]: 2 },
    'embedded-etcd',
    { ...embedded, [replicas]: 2, [ownClaim]: { size: '10Gi', storageClass: 'ssd' } },
  ],
  [
    'certificates beside other volumes',
    { ...database, [volumes]: [{ name: 'db-tls' }, { name: 'mine' }], [mounts]: [{ name: 'db-tls' }] },
    'sqlite',
    { [volumes]: [{ name: 'mine' }], [ownClaim]: { storageClass: 'ssd' } },
  ],
  [
    'a migration',
    { ...embedded, [`${etcd}.env`]: [], [ownClaim]: { size: '1Gi' } },
    'deployed-etcd',
    { ...deployed, [`${etcd}.env`]: [], [ownClaim]: { size: '1Gi' } },
  ],
])('after %s, %j becomes %s', (_, before, store, after) =>
  expect(withBackingStore(nestedValues(before), store, ground)).toEqual(nestedValues(after)),
)

test.each([{ hasUsableDefaultStorageClass: true }, { storageClass: null }])(
  'with %j, SQLite gets no class',
  (facts) => expect(withBackingStore(nestedValues(database), 'sqlite', { ...ground, ...facts })).toEqual({}),
)

test('etcd runs on the nodes of the control plane, with its tolerations and priority', () => {
  const scheduling = { nodeSelector: { a: 'b' }, tolerations: [{ key: 'a' }], priorityClassName: 'high' }
  const values = withBackingStore(
    nestedValues({ [`${own}.scheduling`]: scheduling }),
    'deployed-etcd',
    ground,
  )
  expect(getDottedValue(values, etcd)).toEqual({ scheduling })
})

test('an external etcd gets one client certificate, before the volumes of the user', () => {
  const before = nestedValues({ [volumes]: [{ name: 'mine' }, { name: 'etcd-client' }] })
  const values = withBackingStore(before, 'external-etcd', ground)
  expect(getDottedValue(values, volumes)).toMatchObject([
    { name: 'etcd-client', secret: {} },
    { name: 'mine' },
  ])
  expect(getDottedValue(values, mounts)).toMatchObject([{ name: 'etcd-client' }])
  expect(getDottedValue(withBackingStore(values, 'sqlite', ground), volumes)).toEqual([{ name: 'mine' }])
})

test('only size, class and retention of a claim follow the data', () =>
  expect(
    ['a.volumeClaim.size', 'a.volumeClaim.accessModes', 'a.quota.size'].map((path) =>
      isDataClaimSetting(path.split('.')),
    ),
  ).toEqual([true, false, false]))

const file = (settings: JsonObject, patch: ConfigPatch = {}) =>
  applyPatch(defaultConfig, { start: emptyStartingPoint, overrides: nestedValues(settings), ...patch })
const upgrade = { release: { isUpgrade: true } }

test('a migration copies the volume of etcd unless the user has chosen one, and drops other stores', () => {
  const claim = { size: '9Gi', storageClass: 'ssd' }
  const leftovers = {
    'controlPlane.backingStore.etcd.external.endpoint': 'a',
    'controlPlane.backingStore.database.external.dataSource': 'a',
  }
  const before = file(
    { ...deployed, ...leftovers, [etcdClaim]: claim, [ownClaim]: { size: '20Gi' } },
    upgrade,
  )
  const after = clicked(before, 'store: embedded-etcd')
  expect(after.overrides).toEqual(
    nestedValues({
      'controlPlane.backingStore.etcd.embedded': { enabled: true, migrateFromDeployedEtcd: true },
      [etcdClaim]: claim,
      [ownClaim]: { ...claim, size: '20Gi' },
    }),
  )
  expect([before, after].map((config) => describeBackingStore(inputOf(config)))).toEqual([
    'Deployed etcd',
    'Embedded etcd',
  ])
})

const sized = { [ownClaim]: { size: '9Gi' } }
const running = { cluster: { previous: { chart: defaultConfig.chart, values: {} } } }

test.each<[string, JsonObject, ConfigPatch, JsonObject, string | undefined]>([
  ['a new cluster', sized, {}, deployed, '9Gi'],
  ['an upgrade', sized, upgrade, deployed, undefined],
  ['a running cluster', sized, running, deployed, undefined],
  ['a fix that leaves two stores', { ...sized, ...embedded }, {}, deployed, undefined],
  [
    'a fix that ends two stores',
    { ...sized, ...deployed, ...database },
    {},
    { 'controlPlane.backingStore.database.external.enabled': false },
    undefined,
  ],
])('a fix takes the volume along only for a new cluster: %s', (_, settings, patch, fix, size) => {
  const edits = Object.entries(fix).map(([path, value]) => buildSetOrUnsetEdit(path, value))
  const fixed = acted(file(settings, patch), { type: 'fix', patch: { edits } })
  expect(getDottedValue(fixed.overrides, `${etcdClaim}.size`)).toBe(size)
})

test.each([
  [3, 'embedded-etcd', embedded],
  [3, 'deployed-etcd', deployed],
  [1, 'embedded-etcd', embedded],
])('a fix for SQLite with %i replicas gives what the clicks for %s give', (count, store, fix) => {
  const edits = Object.keys(fix).map((path) => buildSetOrUnsetEdit(path, true))
  const fixed = acted(file(count > 1 ? { [replicas]: count } : {}), { type: 'fix', patch: { edits } })
  const clicks = [`store: ${store}`, ...(count > 1 ? ['failures: one'] : [])]
  expect(fixed.overrides).toEqual(clicked(file({}), ...clicks).overrides)
})

test('a fix that keeps SQLite leaves its replicas alone', () => {
  const edits = [buildSetOrUnsetEdit('logging.encoding', 'json')]
  const fixed = acted(file({ [replicas]: 3 }), { type: 'fix', patch: { edits } })
  expect(fixed.overrides).toEqual(nestedValues({ [replicas]: 3, 'logging.encoding': 'json' }))
})

test('several replicas get three members with the resources and rules of the starting point', () => {
  const values = withBackingStore(nestedValues({ ...embedded, [replicas]: 3 }), 'deployed-etcd', ground)
  expect(getDottedValue(values, etcd)).toMatchObject({
    highAvailability: { replicas: 3 },
    resources: { requests: {} },
    scheduling: { affinity: { podAntiAffinity: {} } },
  })
})
