import { assert, property, constantFrom, subarray } from 'fast-check'
import { expect, it, test } from 'vitest'
import { chartMinorsNewestFirst } from '../../chart/catalog/catalog.ts'
import { loadChartOfMinor } from '../../chart/load-version.ts'
import { defaultConfig } from '../../config.ts'
import { renderReleaseForComparison } from '../../derive.ts'
import { getCatalogOfExactVersion } from '../../index.ts'
import type { JsonObject } from '../../text/json.ts'
import { cases } from './cases.fixture.ts'
import type { ChangeEffect } from './effect.ts'
import { listChangeEffects } from './effects.ts'
import { renderedState, nestedValues } from './rendered-release.fixture.ts'

const letters = { error: 'E', warning: 'W', info: 'I' } as const
const brief = ({ severity, name, remedySteps }: ChangeEffect): string =>
  [letters[severity], name, ...remedySteps].join(' ')

/** The effects of a change. Values are keyed by dotted path. */
async function effectsBetween(
  [chart, before, created]: (typeof cases)[number]['from'],
  [next, after]: (typeof cases)[number]['to'],
): Promise<readonly string[]> {
  const from = await renderedState(chart, nestedValues(before), created)
  return listChangeEffects(from, await renderedState(next, nestedValues(after))).map(brief)
}

it.each(cases)('$name', async ({ from, to, effects }) => {
  expect(await effectsBetween(from, to)).toEqual(effects)
})

const external = 'controlPlane.backingStore.database.external'
const database = (dataSource: string): JsonObject => ({
  [`${external}.enabled`]: true,
  [`${external}.dataSource`]: dataSource,
})

it.each<[string, JsonObject, JsonObject, string]>([
  ['an unused data source', {}, { [`${external}.dataSource`]: 'postgres://db/a' }, 'api-away'],
  [
    'a password with an @ and a slash',
    database('mysql://u:p@/x@tcp(db:3306)/a'),
    database('mysql://u:q@tcp(db:3306)/a?tls=true'),
    'rolling',
  ],
  [
    'another database on the same host',
    database('postgres://u:p@db/a'),
    database('postgres://u:p@db/b'),
    'other-place',
  ],
  [
    'a custom resource that is no longer synced',
    { 'sync.toHost.customResources': { 'a.example.com': { enabled: true } } },
    {},
    'copies-left-on-host',
  ],
])('%s', async (_, before, after, first) => {
  const found = await effectsBetween(['0.36', before], ['0.36', after])
  expect(found.map((text) => text.split(' ')[1])).toContain(first)
})

const frozen = (value: string): JsonObject => ({
  'experimental.deploy.host.manifests': `kind: ConfigMap
apiVersion: v1
metadata: {name: a}
immutable: true
data: {a: ${value}}`,
})

// Helm 4.2.0 on Kubernetes 1.34.3: "field is immutable when `immutable` is set".
it('notices that an immutable ConfigMap of the user changes', async () => {
  expect(await effectsBetween(['0.36', frozen('one')], ['0.36', frozen('two')])).toContain(
    'E field-fixed keep-value',
  )
})

const step = (from: string, to: string): Promise<readonly string[]> => effectsBetween([from, {}], [to, {}])

it('assumes the chart default if the host version is unknown', async () => {
  expect(await step('0.24', '0.25')).toEqual(['W api-away choose-the-time'])
  expect(await step('0.22', '0.23')).toEqual(['W api-away choose-the-time'])
  expect(await step('0.20', '0.21')).toContain('I kubernetes-minor')
})

const places = [
  ...new Set(cases.flatMap(({ from, to }) => [...Object.entries(from[1]), ...Object.entries(to[1])])),
]

test('no difference has no effect', async () => {
  await assert(
    property(
      constantFrom(...chartMinorsNewestFirst),
      subarray(places, { maxLength: 4 }),
      async (chart, some) => {
        const state = await renderedState(chart, nestedValues(Object.fromEntries(some)))
        const found = listChangeEffects(state, { ...state })
        expect(found.filter(({ name }) => name !== 'no-restart' && name !== 'chart-refuses')).toEqual([])
      },
    ),
    { numRuns: 60 },
  )
})

test.each([
  ['0.28.0', true],
  ['0.28.1', false],
])('a change on chart %s needs a manual restart: %s', async (release, isNeeded) => {
  const chart = await loadChartOfMinor('0.28')
  if (!chart) throw new Error('no chart 0.28')
  const version = { ...chart, catalog: getCatalogOfExactVersion(chart.catalog, release) }
  const render = (overrides: JsonObject) => ({
    ...renderReleaseForComparison({ ...defaultConfig, chart: '0.28', overrides }, version),
    firstInstalledMinor: null,
  })
  const effects = listChangeEffects(render({}), render({ telemetry: { enabled: false } }))
  expect(effects.some(({ name }) => name === 'restart-needed')).toBe(isNeeded)
})

const apiArgs = (...args: string[]): JsonObject => ({ 'controlPlane.distro.k8s.apiServer.extraArgs': args })
const k3sArgs = (...extraArgs: string[]): JsonObject => ({
  'controlPlane.distro.k3s': { enabled: true, extraArgs },
})
const k0sConfig = (config: string): JsonObject => ({ 'controlPlane.distro.k0s': { enabled: true, config } })
const externalEtcd = { 'controlPlane.backingStore.etcd.external': { enabled: true, endpoint: 'a:2379' } }

it.each<[chart: string, before: JsonObject, after: JsonObject, error: string]>([
  ['0.36', {}, apiArgs('--etcd-prefix', '/a'), 'etcd-prefix-changed'],
  ['0.36', {}, apiArgs('--etcd-prefix=/a', '--etcd-prefix=/registry/'), ''],
  ['0.30', k3sArgs('--kube-apiserver-arg', 'etcd-prefix=/a'), k3sArgs(), 'etcd-prefix-changed'],
  ['0.24', k0sConfig(''), k0sConfig('spec: {api: {extraArgs: {etcd-prefix: /a}}}'), 'etcd-prefix-changed'],
  ['0.36', apiArgs('--etcd-servers=https://a:2379'), {}, 'etcd-servers-changed'],
  ['0.36', apiArgs('--etcd-servers=a,b'), apiArgs('--etcd-servers=b', '--etcd-servers=a'), ''],
  ['0.36', externalEtcd, { ...externalEtcd, ...apiArgs('--etcd-servers=https://a:2379') }, ''],
  [
    '0.36',
    apiArgs('--encryption-provider-config', '/a'),
    apiArgs('--encryption-provider-config='),
    'encryption-removed',
  ],
  ['0.30', k3sArgs('--secrets-encryption'), k3sArgs(), 'encryption-removed'],
  ['0.36', {}, apiArgs('--encryption-provider-config=/a'), ''],
])('on %s, changing the flags %j to %j has the error "%s"', async (chart, before, after, error) => {
  const effects = await effectsBetween([chart, before], [chart, after])
  expect(effects.filter((effect) => effect.startsWith('E'))).toEqual(error ? [`E ${error} keep-value`] : [])
})
