import * as fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { chartMinorsNewestFirst } from '../../chart/catalog/catalog.ts'
import { valuePaths } from '../../cluster/topology/paths.ts'
import { type StatedClusterFacts, type Release, defaultConfig } from '../../config.ts'
import { derive } from '../../derive.ts'
import type { Json, JsonObject } from '../../text/json.ts'
import { loadChartOfMinor } from '../../chart/load-version.ts'
import { buildRuleInput } from '../rule-input.ts'
import { setAtPath } from '../../text/values/tree.ts'
import { runRules } from './findings.ts'
import type { Finding } from './rule.ts'
import { endsOf, runsOf } from '../../../testing/test-depth.setup.ts'

interface Setup {
  readonly chart?: string
  readonly release?: Partial<Release>
  readonly cluster?: Partial<StatedClusterFacts>
}

async function run(
  overrides: JsonObject,
  { chart = '0.36', release, cluster }: Setup = {},
): Promise<readonly Finding[]> {
  const version = await loadChartOfMinor(chart, cluster?.previous?.chart)
  if (!version) throw new Error(`no facts for ${chart}`)
  const config = {
    ...defaultConfig,
    chart,
    overrides,
    release: { ...defaultConfig.release, ...release },
    cluster: { ...defaultConfig.cluster, ...cluster },
  }
  return runRules(buildRuleInput(config, version))
}
const ids = async (overrides: JsonObject, options?: Setup): Promise<readonly string[]> =>
  (await run(overrides, options)).map(({ rule }) => rule)

const replicas = (count: number, rest: JsonObject = {}): JsonObject => ({
  controlPlane: { ...rest, statefulSet: { highAvailability: { replicas: count } } },
})
const etcd = (members: number): JsonObject => ({
  backingStore: {
    etcd: { deploy: { enabled: true, statefulSet: { highAvailability: { replicas: members } } } },
  },
})

test('sorts findings by severity', async () => {
  const found = await run(replicas(3, etcd(2)), {
    cluster: { intent: 'production' },
    release: { name: 'true' },
  })
  const order = found.map(({ severity }) => ['error', 'warning', 'info'].indexOf(severity))
  expect(order).toEqual(order.toSorted((a, b) => a - b))
  expect(new Set(order).size).toBe(3)
})

test('reports an unknown key by its specific rule only', async () => {
  const budget = {
    controlPlane: { advanced: { podDisruptionBudget: { enabled: true, spec: { minAvailable: 2 } } } },
  }
  const old = await ids(budget, { chart: '0.24' })
  expect(old).toContain('pdb-unsupported')
  expect(old).not.toContain('value-key-unknown')
  const current = await ids(budget)
  expect(current).toContain('pdb-spec-key')
  expect(current).not.toContain('value-key-unknown')
  expect(current.filter((id) => id.startsWith('pdb-'))).toEqual(['pdb-spec-key'])
})

test.each([
  ['0.36', 'store-change-empty'],
  ['0.32', 'store-change'],
])('reports a change of the store in %s only as %s', async (chart, rule) => {
  const values = { controlPlane: { backingStore: { etcd: { embedded: { enabled: true } } } } }
  const found = await ids({}, { chart, cluster: { previous: { chart, values } } })
  expect(found.filter((id) => id.startsWith('store-change'))).toEqual([rule])
})

test('reports an empty disruption budget for one replica once', async () => {
  const found = await ids({ controlPlane: { advanced: { podDisruptionBudget: { enabled: true } } } })
  expect(found.filter((id) => id.startsWith('pdb-'))).toEqual(['pdb-empty-blocks-all'])
})

test('reports an unknown section next to a removed setting in it', async () => {
  const overrides = { policies: { networkPolicy: { outgoingConnections: { ipBlock: {}, other: 1 } } } }
  const previous = { chart: '0.30', values: overrides }
  expect(await ids(overrides, { cluster: { previous } })).toEqual(
    expect.arrayContaining(['value-key-unknown', 'value-key-removed-on-upgrade']),
  )
})

test('hides findings about the value of an unknown key', async () => {
  const found = await ids(
    { controlPlane: { distro: { k8s: { image: { tag: '1.32' } } } } },
    { chart: '0.24' },
  )
  expect(found).toContain('value-key-unknown')
  expect(found).not.toContain('k8s-tag-format')
})

test('reports a value of the wrong type by its specific rule only', async () => {
  const wrong = await ids({ controlPlane: { statefulSet: { highAvailability: { leaseDuration: '60s' } } } })
  expect(wrong).toContain('ha-lease-type')
  expect(wrong).not.toContain('value-refused')
})

test('hides findings that depend on the store if several are enabled', async () => {
  const both = { backingStore: { etcd: { deploy: { enabled: true }, embedded: { enabled: true } } } }
  const found = await ids(replicas(2, both))
  expect(found).toContain('store-multiple')
  expect(found).not.toContain('embedded-even-replicas')
  expect(found).not.toContain('kind-explained')
})

test('hides advice about high availability for SQLite with several replicas', async () => {
  const overrides = setAtPath(replicas(3), valuePaths.leaseDuration, 30)
  const found = await ids(overrides)
  expect(found).toContain('ha-sqlite-replicas')
  for (const id of ['cp-antiaffinity-missing', 'pdb-missing', 'coredns-single', 'ha-lease-order'])
    expect(found).not.toContain(id)
})

test('reports 0 etcd members by one rule only', async () => {
  const found = await ids(replicas(1, etcd(0)))
  expect(found).toContain('etcd-replicas-zero')
  expect(found).not.toContain('etcd-replicas-even')
})

test('hides warnings and notes about a field with an error', async () => {
  const overrides = {
    controlPlane: { statefulSet: { persistence: { volumeClaim: { retentionPolicy: 'keep' } } } },
  }
  const found = await run(overrides)
  const path = 'controlPlane.statefulSet.persistence.volumeClaim.retentionPolicy'
  expect(
    found.filter(({ paths: named }) => named.some((at) => at.join('.') === path)).map(({ rule }) => rule),
  ).toEqual(['retention-invalid'])
})

test('offers no fix that breaks the running virtual cluster', async () => {
  const before = { controlPlane: etcd(2) }
  const running = { previous: { chart: '0.36', values: before } }
  const fresh = (await run(before)).find(({ rule }) => rule === 'etcd-replicas-even')
  const deployed = (await run(before, { cluster: running })).find(({ rule }) => rule === 'etcd-replicas-even')
  expect(fresh?.fix?.title).toBe('Use 3 etcd members')
  expect(deployed?.message).toMatch(new RegExp(`^${fresh?.message} .*--rebuild-etcd`))
  expect(deployed?.fix).toBeUndefined()
})

test('offers to undo a change that breaks the running virtual cluster', async () => {
  const found = await run(
    { controlPlane: etcd(3) },
    { cluster: { previous: { chart: '0.36', values: { controlPlane: etcd(1) } } } },
  )
  expect(found[0]).toMatchObject({
    rule: 'etcd-replicas-changed',
    severity: 'error',
    fix: { title: 'Keep 1' },
  })
})

test.each(endsOf(chartMinorsNewestFirst))('reports nothing for a new configuration of %s', async (chart) => {
  const found = await run({}, { chart })
  const named = (severity: string): readonly string[] =>
    found.filter((finding) => finding.severity === severity).map(({ rule }) => rule)
  expect(named('error')).toEqual([])
  const expires = ['0.26', '0.27', '0.28', '0.29', '0.30'].includes(chart)
  expect(named('warning')).toEqual(expires ? ['certificates-not-renewed'] : [])
  expect(named('info')).toContain('store-default-sqlite')
  expect(named('info').length).toBeLessThanOrEqual(5)
  expect(new Set(found.map(({ message }) => message)).size).toBe(found.length)
})

test('explains defaults once a related setting is changed', async () => {
  expect(await ids({})).not.toContain('kind-explained')
  expect(await ids({ controlPlane: { statefulSet: { labels: { team: 'a' } } } })).toEqual(
    expect.arrayContaining(['kind-explained', 'retention-retain-leftover']),
  )
  // Since 0.33, k8s is the only distribution.
  expect(await ids({ controlPlane: { distro: { k8s: { enabled: false } } } }, { chart: '0.32' })).toContain(
    'distro-none-enabled',
  )
})

const scalar = fc.oneof(
  fc.constant(null),
  fc.boolean(),
  fc.integer(),
  fc.string(),
  fc.constantFrom('auto', '3', 'true', '-1'),
)
const anything: fc.Arbitrary<Json> = fc.letrec<{ json: Json }>((tie) => ({
  json: fc.oneof(
    { maxDepth: 3 },
    scalar,
    fc.array(tie('json'), { maxLength: 3 }),
    fc.dictionary(
      fc.constantFrom('name', 'enabled', 'labelSelector', 'podAntiAffinity', '__proto__', 'limits', 'x'),
      tie('json'),
    ),
  ),
})).json
const place = fc.constantFrom(
  ...Object.values(valuePaths),
  ['controlPlane'],
  ['sync'],
  ['policies', 'resourceQuota'],
  ['exportKubeConfig'],
)

test('a typo in the number of replicas does not exhaust memory', async () => {
  const found = await run(
    { controlPlane: { statefulSet: { highAvailability: { replicas: 4_294_967_295 } } } },
    {},
  )
  expect(found.some(({ severity }) => severity === 'error')).toBe(true)
})

test('checks values of any type without a crash', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.tuple(place, anything), { maxLength: 4 }),
      fc.constantFrom('0.20', '0.24', '0.30', '0.36'),
      fc.boolean(),
      async (edits, chart, isUpgrade) => {
        const overrides = edits.reduce<JsonObject>((tree, [path, value]) => setAtPath(tree, path, value), {})
        const previous = isUpgrade ? { chart: '0.24', values: overrides } : null
        for (const { message } of await run(overrides, {
          chart,
          cluster: { previous, intent: 'production' },
        }))
          expect(message).not.toBe('')
      },
    ),
    { numRuns: runsOf(150) },
  )
})

describe('a larger volume claim', () => {
  const previous = { chart: '0.36', values: { controlPlane: etcd(3) } }
  const setups: readonly (readonly [string, Setup, string])[] = [
    ['for a new installation', {}, 'safe'],
    ['for an upgrade', { release: { isUpgrade: true } }, 'confirm'],
    ['for a known virtual cluster', { cluster: { previous } }, 'confirm'],
  ]
  test.each(setups)('%s', async (_, { release, cluster }, kind) => {
    const version = await loadChartOfMinor('0.36')
    if (!version) throw new Error('no such version')
    const config = {
      ...defaultConfig,
      // A rejected value must not hide what Kubernetes rejects.
      overrides: { controlPlane: etcd(3), telemetry: { enabled: 5 } },
      release: { ...defaultConfig.release, ...release },
      cluster: { ...defaultConfig.cluster, intent: 'production' as const, ...cluster },
    }
    const finding = derive(config, version).findings.find(({ rule }) => rule === 'etcd-size-small')
    expect(finding?.fix?.kind).toBe(kind)
    expect(finding?.message.includes('manual steps')).toBe(kind === 'confirm')
  })
})

const tolerationLeads = async (controlPlane: JsonObject): Promise<readonly string[]> =>
  (await run({ controlPlane }))
    .filter(({ rule }) => rule === 'toleration-invalid')
    .map(({ message }) => message.split(':')[0] ?? '')

test('the same fault in two components names each of them', async () => {
  const scheduling = { tolerations: [{ key: 'a', operator: 'Is' }] }
  const backingStore = { etcd: { deploy: { enabled: true, statefulSet: { scheduling } } } }
  expect(await tolerationLeads({ statefulSet: { scheduling }, backingStore })).toEqual([
    'Control plane',
    'etcd',
  ])
  expect(await tolerationLeads({ backingStore })).toEqual(['Kubernetes rejects this toleration'])
})

test('a misspelt required field is the only error, and its fix renames it', async () => {
  const topologySpreadConstraints = [{ maxSkew: 1, topologyKey: 'zone', whenUnsatisfiabel: 'DoNotSchedule' }]
  const overrides = { controlPlane: { statefulSet: { scheduling: { topologySpreadConstraints } } } }
  const chart = await loadChartOfMinor(defaultConfig.chart)
  const findings = chart ? derive({ ...defaultConfig, overrides }, chart, { isInWebPage: true }).findings : []
  const errors = findings.filter(({ severity }) => severity === 'error')
  expect(errors.map(({ paths, fix }) => [paths[0]?.at(-1), fix?.title])).toEqual([
    ['whenUnsatisfiabel', 'Rename to whenUnsatisfiable'],
  ])
})
