import { expect, test } from 'vitest'
import type { JsonObject } from '../../../text/json.ts'
import { listEffectNotes } from '../effect-notes.ts'
import { listChangeEffects } from '../effects.ts'
import { buildChangeHeadline } from '../headline.ts'
import { buildChangeRows } from '../rows.ts'
import { nestedValues, renderedState } from '../rendered-release.fixture.ts'

async function change(before: JsonObject, after: JsonObject, chart = '0.36') {
  const from = await renderedState(chart, nestedValues(before))
  const to = await renderedState(chart, nestedValues(after))
  const effects = listChangeEffects(from, to)
  const names = effects.map(({ name }) => name).filter((name) => name !== 'api-away')
  return { from, to, effects, names, rows: buildChangeRows(from, to, effects) }
}

const on = (section: string): JsonObject => ({ [`${section}.enabled`]: true })
const pool = (labels: JsonObject): JsonObject => ({ 'sync.fromHost.nodes.selector.labels': labels })
const nodes = on('sync.fromHost.nodes')
const classes = on('sync.fromHost.storageClasses')
const classesIn = (...values: string[]): JsonObject => ({
  ...classes,
  'sync.fromHost.storageClasses.selector.matchExpressions': [{ key: 'a', operator: 'In', values }],
})
const security = (level: string): JsonObject => ({ 'policies.podSecurityStandard': level })
const imported = { 'networking.replicateServices.fromHost': [{ from: 'a/db', to: 'b/db' }] }
const configMap = (name: string, data = 'a'): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\ndata:\n  key: ${data}\n`
const manifests = (...all: string[]): JsonObject => ({
  'experimental.deploy.vcluster.manifests': all.join('---\n'),
})
const template = (text: string): JsonObject => ({ 'experimental.deploy.vcluster.manifestsTemplate': text })
const chart = (version: string, release: JsonObject = {}): JsonObject => ({
  'experimental.deploy.vcluster.helm': [{ chart: { name: 'db', repo: 'oci://a.io', version }, release }],
})
const gatewayApi = 'sync.toHost.gatewayApi'

test.each<[string, JsonObject, JsonObject, string[]]>([
  ['Ingresses on', {}, on('sync.toHost.ingresses'), []],
  ['classes on', {}, classes, ['classes-deleted']],
  [
    'fewer classes',
    classes,
    { ...classes, 'sync.fromHost.storageClasses.selector.matchLabels': { a: 'b' } },
    ['claims-not-synced', 'classes-deleted'],
  ],
  [
    'more classes',
    { ...classes, 'sync.fromHost.storageClasses.selector.matchLabels': { a: 'b' } },
    classes,
    [],
  ],
  ['a wider expression', classesIn('x'), classesIn('x', 'y'), []],
  ['a narrower expression', classesIn('x', 'y'), classesIn('x'), ['claims-not-synced', 'classes-deleted']],
  ['own classes on', {}, on('sync.toHost.storageClasses'), ['claims-pending']],
  ['a pool', {}, pool({ a: 'b' }), ['new-pods-only']],
  ['a pool of synced nodes', nodes, { ...nodes, ...pool({ a: 'b' }) }, ['nodes-deleted']],
  ['a larger pool', { ...nodes, ...pool({ a: 'b', c: 'd' }) }, { ...nodes, ...pool({ a: 'b' }) }, []],
  ['a stricter standard', security('baseline'), security('restricted'), ['pods-not-synced']],
  ['a looser standard', security('restricted'), security('baseline'), []],
  ['a quota', {}, on('policies.resourceQuota'), ['quota-may-block-restart', 'new-pods-only']],
  ['isolation', {}, on('policies.networkPolicy'), ['policies-enforced']],
  ['metrics off', on('integrations.metricsServer'), {}, ['metrics-removed']],
  ['cert-manager off', on('integrations.certManager'), {}, ['not-documented']],
  ['sleep off', { 'sleep.auto.afterInactivity': '1h' }, {}, ['not-documented']],
  ['a Service of the host removed', imported, {}, ['services-deleted']],
  ['routes off', on(`${gatewayApi}.httpRoutes`), {}, ['copies-left-on-host']],
  ['the Gateway API off', on(gatewayApi), {}, ['copies-left-on-host']],
  ['routes that stay on', on(`${gatewayApi}.httpRoutes`), on(gatewayApi), []],
  [
    'a manifest removed',
    manifests(configMap('a'), configMap('b')),
    manifests(configMap('b')),
    ['manifests-deleted'],
  ],
  ['a manifest edited', manifests(configMap('a')), manifests(configMap('a', 'b')), []],
  ['a manifest moved', manifests(configMap('a')), template(configMap('a', '{{ .Name }}')), []],
  ['a template removed', template(configMap('{{ .Name }}')), {}, ['manifests-deleted']],
  ['a chart upgraded', chart('1.0.0'), chart('2.0.0', { name: 'db' }), []],
  ['a release renamed', chart('1.0.0'), chart('1.0.0', { name: 'other' }), ['charts-uninstalled']],
])('%s', async (_, before, after, expected) => {
  const { names, rows } = await change(before, after)
  expect(names).toEqual(expected)
  expect(rows.filter(({ path }) => path === null)).toEqual([])
})

test('before 0.25, a replicated Service stays', async () => {
  expect((await change(imported, {}, '0.24')).names).toEqual(['imports-left-in-tenant'])
})

test('no step deletes the Services of the host namespace', async () => {
  const { effects } = await change({ 'networking.replicateServices.toHost': [{ from: 'a/b', to: 'b' }] }, {})
  expect(effects.find(({ name }) => name === 'copies-left-on-host')?.remedySteps).toEqual([])
})

test('a deletion is the headline, and can be reverted', async () => {
  const { from, to, rows, effects } = await change(manifests(configMap('a')), {})
  expect(buildChangeHeadline(rows, effects).title).toBe('Objects are deleted from the virtual cluster')
  expect(listEffectNotes(from, to, effects)[0]?.keepOldValueFixes[0]?.title).toBe('Keep the current setting')
})

test('each changed amount of a quota keeps its row', async () => {
  const quota = on('policies.resourceQuota')
  const { rows } = await change(quota, {
    ...quota,
    'policies.resourceQuota.quota': { 'count/pods': 5, 'count/secrets': 5 },
  })
  expect(rows).toHaveLength(2)
})
