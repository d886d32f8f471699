import { expect, test } from 'vitest'
import {
  type JsonObject,
  buildDisruptionBudgetManifest,
  defaultConfig,
  getAtPath,
  type Json,
  emptyStartingPoint,
  type Config,
} from '../../core/index.ts'
import { redactConfig } from '../../core/exchange/share/index.ts'
import { clicked, faultsOf, filled, firstVisit, resultOf, typed, viewOf } from './wander.fixture.ts'
import { endsOf } from '../../testing/test-depth.setup.ts'

const statefulSet = { highAvailability: { replicas: 3 } }
const etcd = (backing: JsonObject): JsonObject => ({ controlPlane: { backingStore: { etcd: backing } } })
const database = (backing: JsonObject): JsonObject => ({
  controlPlane: { backingStore: { database: backing } },
})
const deployed = etcd({ deploy: { enabled: true, statefulSet } })
const migrating = etcd({
  deploy: { statefulSet },
  embedded: { enabled: true, migrateFromDeployedEtcd: true },
})
const upgrade = { release: { ...defaultConfig.release, isUpgrade: true } }
const previously = (values: JsonObject): Partial<Config> => ({
  cluster: { ...defaultConfig.cluster, previous: { chart: '0.35', values } },
})

test.each<[string, string, Partial<Config>, JsonObject]>([
  ['enables the store', 'deployed-etcd', {}, etcd({ deploy: { enabled: true } })],
  [
    'does not migrate a new virtual cluster',
    'embedded-etcd',
    { overrides: etcd({ deploy: { enabled: true }, embedded: { migrateFromDeployedEtcd: true } }) },
    etcd({ embedded: { enabled: true } }),
  ],
  ['removes the settings of the previous store', 'sqlite', { overrides: deployed }, {}],
  [
    'removes the settings of all other stores',
    'external-database',
    {
      overrides: etcd({
        deploy: { enabled: true },
        embedded: { enabled: true },
        external: { endpoint: 'x' },
      }),
    },
    database({ external: { enabled: true } }),
  ],
  [
    'keeps existing settings of the store',
    'deployed-etcd',
    { overrides: etcd({ deploy: { statefulSet } }) },
    etcd({ deploy: { statefulSet, enabled: true } }),
  ],
  [
    'does not migrate in a new installation',
    'embedded-etcd',
    { overrides: deployed },
    etcd({ embedded: { enabled: true } }),
  ],
  [
    'migrates in an upgrade from deployed etcd',
    'embedded-etcd',
    { overrides: deployed, ...upgrade },
    migrating,
  ],
  [
    'migrates if the installed release uses deployed etcd',
    'embedded-etcd',
    { overrides: deployed, ...previously(deployed) },
    migrating,
  ],
  ['restores missing settings of the old etcd', 'embedded-etcd', previously(deployed), migrating],
  [
    'does not migrate if the installed release uses another store',
    'embedded-etcd',
    { overrides: deployed, ...upgrade, ...previously({}) },
    etcd({ embedded: { enabled: true } }),
  ],
  [
    'ends the migration when deployed etcd is chosen again',
    'deployed-etcd',
    { overrides: migrating, ...upgrade },
    etcd({ deploy: { statefulSet, enabled: true } }),
  ],
])('%s', (_, id, changes, expected) => {
  const config = { ...defaultConfig, start: emptyStartingPoint, ...changes }
  expect(clicked(config, `store: ${id}`).overrides).toEqual(expected)
})

const after = (manifestsTemplate: string) => {
  const config = {
    ...defaultConfig,
    overrides: { ...deployed, experimental: { deploy: { host: { manifestsTemplate } } } },
  }
  return clicked(config, 'store: sqlite').overrides['experimental']
}

test('the disruption budget of deployed etcd goes with it, and others stay', () => {
  const [own, members] = [
    buildDisruptionBudgetManifest('vcluster'),
    buildDisruptionBudgetManifest('vcluster-etcd'),
  ]
  expect(after(members)).toBeUndefined()
  expect(after(`${own}---\n${members}`)).toEqual({ deploy: { host: { manifestsTemplate: own } } })
})

const etcdPods = 'controlPlane.backingStore.etcd.deploy.statefulSet'
const at = (config: Config, path: string): Json | undefined => getAtPath(config.overrides, path.split('.'))

const claim = { size: '50Gi', storageClass: 'fast-ssd' }
const own = typed(
  typed(firstVisit(), `${etcdPods}.persistence.volumeClaim`, claim),
  `${etcdPods}.extraArgs`,
  ['--log-level=debug'],
)

test('the volume follows the data, and the other settings of etcd return with it', () => {
  const embedded = clicked(own, 'store: embedded-etcd')
  expect(at(embedded, 'controlPlane.statefulSet.persistence.volumeClaim')).toEqual(claim)
  expect(viewOf(embedded).valuesYaml).not.toContain('log-level')
  const back = clicked(
    typed(embedded, 'controlPlane.statefulSet.persistence.volumeClaim.size', '80Gi'),
    'store: deployed-etcd',
  )
  expect(resultOf(back)).toEqual(resultOf(typed(own, `${etcdPods}.persistence.volumeClaim.size`, '80Gi')))
})

test('what was set aside does not undo a later platform', () => {
  const flagged = typed(firstVisit(), `${etcdPods}.extraArgs`, ['--log-level=debug'])
  expect(resultOf(clicked(flagged, 'store: sqlite', 'platform: eks', 'store: deployed-etcd'))).toEqual(
    resultOf(clicked(flagged, 'platform: eks')),
  )
})

test('a starting point takes the volume along, and gives the settings of the user back', () => {
  const small = clicked(own, 'preset: try-out')
  expect(small.overrides).toEqual({ controlPlane: { statefulSet: { persistence: { volumeClaim: claim } } } })
  expect(resultOf(clicked(small, 'preset: large', 'preset: ha'))).toEqual(resultOf(own))
})

test('the chart returns with the distribution', () => {
  const k0s = clicked(own, 'distro: k0s')
  expect([k0s, clicked(k0s, 'distro: k3s')].map(({ chart }) => chart)).toEqual(['0.25', '0.32'])
  expect(resultOf(clicked(k0s, 'distro: k3s', 'distro: k8s'))).toEqual(resultOf(own))
})

test('the address outlasts internal access', () => {
  const named = typed(clicked(own, 'api-access: ingress'), 'controlPlane.ingress.host', 'api.example.com')
  expect(at(clicked(named, 'api-access: host', 'api-access: gateway'), 'controlPlane.tlsRoute.host')).toBe(
    'api.example.com',
  )
})

test.each(endsOf(['ha', 'ha-embedded', 'large', 'own-etcd', 'own-database', 'try-out']))(
  'no store causes a fault for %s, except SQLite in production',
  (presetId) => {
    const start = clicked(firstVisit(), 'platform: eks', `preset: ${presetId}`)
    for (const store of ['sqlite', 'deployed-etcd', 'embedded-etcd', 'external-etcd', 'external-database'])
      expect([store, ...faultsOf(clicked(start, `store: ${store}`))]).toEqual([
        store,
        ...(store === 'sqlite' && presetId !== 'try-out'
          ? ['ha-single-production', 'store-sqlite-production']
          : []),
      ])
  },
)

test('a draft has no password that was set aside', () => {
  const connected = typed(
    clicked(own, 'store: external-database'),
    'controlPlane.backingStore.database.external.dataSource',
    'postgres://vc:hunter2hunter2@db/vc',
  )
  const left = clicked(connected, 'store: sqlite')
  expect(JSON.stringify(left)).toContain('hunter2')
  expect(JSON.stringify(redactConfig(left).config)).not.toContain('hunter2')
})

test('there is one access method, also with a starting point that brings its own', () => {
  const nodes = clicked(firstVisit(), 'api-access: ingress', 'preset: own-nodes')
  expect(at(nodes, 'controlPlane.ingress')).toBeUndefined()
  const both = typed(nodes, 'controlPlane.ingress.enabled', true)
  expect(
    ['service', 'ingress'].map((key) => at(clicked(both, 'api-access: host'), `controlPlane.${key}`)),
  ).toEqual([undefined, undefined])
})

test.each(['preset: ha', 'store: deployed-etcd'])(
  'etcd runs on the nodes of the control plane after %s',
  (click) => {
    const small = typed(
      clicked(firstVisit(), 'preset: try-out'),
      'controlPlane.statefulSet.scheduling.nodeSelector',
      { pool: 'cp' },
    )
    expect(at(clicked(small, click), `${etcdPods}.scheduling.nodeSelector`)).toEqual({ pool: 'cp' })
  },
)

test('an internal load balancer stays private on another platform, also while it is set aside', () => {
  const internal = clicked(firstVisit(), 'platform: eks', 'api-access: load-balancer', 'scheme: internal')
  const later = clicked(internal, 'api-access: ingress', 'platform: aks', 'api-access: load-balancer')
  expect(resultOf(later)).toEqual(resultOf(clicked(internal, 'platform: aks')))
  expect([later, clicked(internal, 'platform: bare-metal')].flatMap(faultsOf)).toEqual([])
})

test('a typed class outlasts a platform that would have written it', () => {
  const path = `${etcdPods}.persistence.volumeClaim.storageClass`
  expect(at(clicked(typed(firstVisit(), path, 'gp3'), 'platform: eks', 'platform: other'), path)).toBe('gp3')
})

test('settings that an older chart lacks are set aside', () => {
  const json = typed(firstVisit(), 'logging.encoding', 'json')
  expect(viewOf(clicked(json, 'distro: k0s')).helmRejections).toEqual([])
  expect(
    at(clicked(json, 'distro: k0s', 'chart: 0.24', 'distro: k8s', 'chart: 0.37'), 'logging.encoding'),
  ).toBe('json')
})

test('without disruption budgets, etcd gets none either', () => {
  const config = clicked(
    firstVisit(),
    'store: embedded-etcd',
    'disruption-budgets: off',
    'store: deployed-etcd',
  )
  expect(viewOf(config).valuesYaml).not.toMatch(/DisruptionBudget/i)
})

test('the first line does not call SQLite highly available', () =>
  expect(viewOf(clicked(firstVisit(), 'store: sqlite')).valuesYaml).toMatch(/^# For vCluster /))

test.each(['store: external-database', 'preset: own-database'])(
  'the connection string of a file outlasts a starting point, until %s',
  (click) => {
    const overrides = database({ external: { enabled: true, dataSource: 'postgres://db.example.com/x' } })
    const back = clicked({ ...defaultConfig, start: emptyStartingPoint, overrides }, 'preset: try-out', click)
    expect(back.overrides).toMatchObject(overrides)
  },
)

test('default limits that were turned on last stay on with the quota', () => {
  const config = clicked(
    firstVisit(),
    'quota: on',
    'default-limits: off',
    'quota: off',
    'default-limits: on',
    'quota: on',
  )
  expect(at(config, 'policies.limitRange.enabled')).toBe(true)
})

test('the address is set aside with a Gateway that an older chart lacks', () => {
  const gateway = typed(
    typed(clicked(firstVisit(), 'api-access: gateway'), 'controlPlane.tlsRoute.host', 'api.example.com'),
    'exportKubeConfig.server',
    'https://api.example.com',
  )
  const older = clicked(gateway, 'chart: 0.24')
  expect(at(older, 'exportKubeConfig')).toBeUndefined()
  expect(resultOf(clicked(older, `chart: ${gateway.chart}`))).toEqual(resultOf(gateway))
})

test('of two access methods in a file, the chosen one keeps its host', () => {
  const ingress = { enabled: true, host: 'api.example.com' }
  const overrides = { controlPlane: { ingress, service: { spec: { type: 'LoadBalancer' } } } }
  const chosen = clicked({ ...defaultConfig, start: emptyStartingPoint, overrides }, 'api-access: ingress')
  expect(at(chosen, 'controlPlane')).toEqual({ ingress })
})

test('a migration to embedded etcd gets a volume as large as that of deployed etcd', () => {
  const persistence = { volumeClaim: { size: '10Gi' } }
  const overrides = etcd({ deploy: { enabled: true, statefulSet: { persistence } } })
  const config = { ...defaultConfig, start: emptyStartingPoint, overrides, ...upgrade }
  expect(clicked(config, 'store: embedded-etcd').overrides).toMatchObject({
    controlPlane: { statefulSet: { persistence } },
  })
})

test.each(['preset: own-etcd', 'preset: large', 'store: external-etcd'])(
  'the audit log keeps its flags and its volume through %s',
  (other) => {
    const [first, two] = [
      [other, 'audit-log: metadata'],
      ['audit-log: metadata', other],
    ].map((clicks) => resultOf(clicks.reduce((config, click) => clicked(config, click), firstVisit())))
    expect(two).toEqual(first)
  },
)

test.each([
  ['0.24', '0.38'],
  ['0.38', '0.24'],
])('disruption budgets that are off with chart %s stay off with %s', (from, to) => {
  const config = clicked(firstVisit(), `chart: ${from}`, 'disruption-budgets: off', `chart: ${to}`)
  expect(JSON.stringify(config.overrides)).not.toMatch(/PodDisruptionBudget/i)
})

test('the bucket returns into a backup job that was edited since', () => {
  const withBucket = filled(clicked(firstVisit(), 'etcd-backups: s3'), 'Bucket URL', 's3://mine')
  const edited = filled(clicked(withBucket, 'etcd-backups: volume'), 'Backups to keep', '90')
  const expected = resultOf(filled(withBucket, 'Backups to keep', '90'))
  expect(resultOf(clicked(edited, 'etcd-backups: s3'))).toEqual(expected)
  expect(resultOf(clicked(edited, 'etcd-backups: off', 'etcd-backups: s3'))).toEqual(expected)
})

test('settings return after many other answers of their question', () => {
  const charts = ['0.24', '0.23', '0.22', '0.21', '0.20', '0.25'].map((chart) => `chart: ${chart}`)
  const json = typed(firstVisit(), 'logging.encoding', 'json')
  expect(resultOf(clicked(json, ...charts, `chart: ${json.chart}`))).toEqual(resultOf(json))
})

test('manifests have the same order, whichever set-up came first', () => {
  const start = clicked(firstVisit(), 'disruption-budgets: off')
  const clicks = ['disruption-budgets: on', 'etcd-backups: s3', 'alerts: on']
  expect(resultOf(clicked(start, ...clicks.toReversed()))).toEqual(resultOf(clicked(start, ...clicks)))
})
