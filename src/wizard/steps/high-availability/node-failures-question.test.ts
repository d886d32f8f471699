import { expect, test } from 'vitest'
import { nestedValues } from '../../../core/cluster/changes/rendered-release.fixture.ts'
import {
  applyPatch,
  buildDisruptionBudgetManifest,
  defaultConfig,
  emptyStartingPoint,
  deriveTopology,
  type Config,
} from '../../../core/index.ts'
import {
  acted,
  clicked,
  faultsOf,
  firstVisit,
  inputOf,
  resultOf,
  typed,
  viewOf,
} from '../../actions/wander.fixture.ts'
import { podComponentPaths, countComponentReplicas } from '../../form/pod-components.ts'
import { getDottedValue } from '../../form/conditions.ts'
import { describeAvailability, describeReplicas } from './node-failures-question.ts'
import { readCurrentFailuresAnswer } from './failures.ts'
import { pairwise, sampleOf } from '../../../testing/test-depth.setup.ts'

const small = clicked(firstVisit(), 'preset: try-out')
const replicas = 'controlPlane.statefulSet.highAvailability.replicas'

function shapeOf(config: Config) {
  const { effectiveValues } = viewOf(config)
  const { store, hasEtcdStatefulSet } = deriveTopology(effectiveValues, config.chart)
  const parts = hasEtcdStatefulSet
    ? (['controlPlane', 'etcd', 'coredns'] as const)
    : (['controlPlane', 'coredns'] as const)
  return [store, ...parts.map((part) => countComponentReplicas(effectiveValues, part))].join(' ')
}

test.each([
  [['failures: two'], 'deployed-etcd 3 5 3'],
  [['failures: none'], 'deployed-etcd 1 1 1'],
  [['preset: try-out', 'failures: one'], 'deployed-etcd 3 3 2'],
  [['preset: try-out', 'failures: two', 'failures: none'], 'sqlite 1 1'],
  [['store: embedded-etcd', 'failures: two'], 'embedded-etcd 5 3'],
  [['preset: try-out', 'failures: one', 'store: embedded-etcd', 'failures: none'], 'embedded-etcd 1 1'],
  [['failures: two', 'store: embedded-etcd'], 'embedded-etcd 5 3'],
  [
    ['store: embedded-etcd', 'failures: two', 'store: external-etcd', 'store: deployed-etcd'],
    'deployed-etcd 3 5 3',
  ],
  [['store: external-database', 'failures: two'], 'external-database 3 3'],
])('%j gives %s', (clicks, shape) => expect(shapeOf(clicked(firstVisit(), ...clicks))).toBe(shape))

test.each(
  sampleOf(
    pairwise(
      ['eks', 'gke', 'aks', 'openshift', 'other'],
      ['try-out', 'throw-away', 'own-volume', 'ha', 'ha-embedded'],
      ['0.38', '0.24'],
    ),
    7,
  ),
)('on %s, from %s with chart %s: One and Two are true, and add no warning', (platform, preset, chart) => {
  const from = clicked(firstVisit(), `platform: ${platform}`, `preset: ${preset}`, `chart: ${chart}`)
  for (const answer of ['one', 'two']) {
    const next = clicked(from, `failures: ${answer}`)
    expect(readCurrentFailuresAnswer(inputOf(next))).toBe(answer)
    expect(faultsOf(next).filter((rule) => !faultsOf(from).includes(rule))).toEqual([])
  }
})

test('a fix that changes the store keeps Two', () => {
  const two = clicked(firstVisit(), 'store: embedded-etcd', 'failures: two')
  const from = acted(two, { type: 'edit', patch: { cluster: { licence: 'none' } } })
  const fix = viewOf(from)
    .findings.flatMap((finding) => finding.fix ?? [])
    .find(({ title }) => title === 'Use deployed etcd')
  expect(fix && shapeOf(acted(from, { type: 'fix', patch: fix.patch }))).toBe('deployed-etcd 3 5 3')
})

test('the answer is the one that the replicas ask for', () => {
  const answers = [
    clicked(firstVisit(), 'nodes-coredns: none'),
    typed(firstVisit(), replicas, 0),
    typed(small, replicas, 3),
    typed(clicked(firstVisit(), 'failures: two'), replicas, 2),
  ].map((config) => readCurrentFailuresAnswer(inputOf(config)))
  expect(answers).toEqual(['one', null, null, 'one'])
})

test('an answer that is not guaranteed returns as it was, and a click on it restores the guarantee', () => {
  const relaxed = clicked(firstVisit(), 'nodes-control-plane: if-possible')
  expect(describeAvailability({ config: relaxed, view: viewOf(relaxed) })).toBe('May stop if a node fails')
  expect(shapeOf(clicked(relaxed, 'failures: none'))).toBe('deployed-etcd 1 1 1')
  expect(resultOf(clicked(relaxed, 'failures: none', 'failures: one'))).toEqual(resultOf(relaxed))
  expect(resultOf(clicked(relaxed, 'failures: one'))).toEqual(resultOf(firstVisit()))
})

test('a replica that was added by hand does not cost the spread over zones', () => {
  const added = typed(clicked(firstVisit(), 'failures: none'), replicas, 2)
  expect(resultOf(clicked(added, 'failures: one'))).toEqual(resultOf(firstVisit()))
})

test('the size of the volume follows the data there and back', () => {
  const claim = 'controlPlane.backingStore.etcd.deploy.statefulSet.persistence.volumeClaim.size'
  const back = clicked(typed(clicked(small, 'failures: one'), claim, '50Gi'), 'failures: none')
  expect(resultOf(back)).toEqual(
    resultOf(typed(small, 'controlPlane.statefulSet.persistence.volumeClaim.size', '50Gi')),
  )
})

test('the fix for SQLite with several replicas is the answer One', () => {
  const broken = typed(small, replicas, 2)
  const { patch = {} } = viewOf(broken).findings.find(({ severity }) => severity === 'error')?.fix ?? {}
  const fixed = acted(broken, { type: 'fix', patch })
  expect(resultOf(fixed)).toEqual(resultOf(clicked(small, 'failures: one')))
  expect(resultOf(clicked(fixed, 'failures: none'))).toEqual(resultOf(small))
})

test.each([
  { store: 'embedded-etcd', dnsReplicas: 1, shape: 'embedded-etcd 3 2' },
  { store: 'deployed-etcd', dnsReplicas: 4, shape: 'deployed-etcd 3 3 4' },
])('with $store, "Use 3 replicas" adds no warning and removes no pod', ({ store, dnsReplicas, shape }) => {
  const single = clicked(firstVisit(), `store: ${store}`, 'nodes-coredns: if-possible', 'failures: none')
  const from = typed(single, `${podComponentPaths.coredns}.replicas`, dnsReplicas)
  const { patch = {} } = viewOf(from).findings.find(({ rule }) => rule === 'ha-single-production')?.fix ?? {}
  const fixed = acted(from, { type: 'fix', patch })
  expect(faultsOf(fixed).filter((rule) => !faultsOf(from).includes(rule))).toEqual([])
  expect(shapeOf(fixed)).toBe(shape)
})

test('on a single node, "Use 3 replicas" leaves no pod Pending', () => {
  const single = clicked(firstVisit(), 'store: embedded-etcd', 'failures: none')
  const from = applyPatch(single, { cluster: { nodes: 1 } })
  const fixed = acted(from, {
    type: 'fix',
    patch: { edits: [{ op: 'set', path: replicas.split('.'), value: 3 }] },
  })
  expect([shapeOf(fixed), viewOf(fixed).nodeShortage]).toEqual(['embedded-etcd 3 1', null])
})

test('a quota that came first does not halve the CPU limit of the control plane', () => {
  expect(resultOf(clicked(small, 'quota: on', 'failures: one'))).toEqual(
    resultOf(clicked(small, 'failures: one', 'quota: on')),
  )
})

test('another chart keeps a budget that was typed without a last line break', () => {
  const old = typed(
    clicked(firstVisit(), 'chart: 0.28'),
    'experimental.deploy.host.manifestsTemplate',
    buildDisruptionBudgetManifest('vcluster-etcd').trimEnd(),
  )
  expect(faultsOf(clicked(old, 'chart: 0.38'))).toEqual([])
})

const plain = applyPatch(defaultConfig, { start: emptyStartingPoint })
const members = `${podComponentPaths.etcd}.highAvailability.replicas`

test.each([
  [{ 'controlPlane.coredns.enabled': false }, 'external-database 2 1'],
  [{ 'privateNodes.enabled': true }, 'external-database 2 2'],
  [{}, 'external-database 3 2'],
])('with %j and a database, One gives %s', (settings, shape) => {
  const overrides = nestedValues({ ...settings, 'controlPlane.backingStore.database.external.enabled': true })
  expect(shapeOf(clicked(applyPatch(plain, { overrides }), 'failures: one'))).toBe(shape)
})

test.each(['deployed-etcd', 'embedded-etcd'])(
  'with %s, One gives the values of its starting point',
  (store) => {
    const preset = store === 'deployed-etcd' ? 'ha' : 'ha-embedded'
    expect(resultOf(clicked(plain, `store: ${store}`, 'failures: one'))).toEqual(
      resultOf(clicked(plain, `preset: ${preset}`)),
    )
  },
)

test('None removes our scheduling rules and budgets, but not rules of the user', () => {
  const spread = `${podComponentPaths.controlPlane}.scheduling.topologySpreadConstraints`
  const own = [{ maxSkew: 2, topologyKey: 'rack', whenUnsatisfiable: 'ScheduleAnyway' }]
  const { overrides } = clicked(typed(firstVisit(), spread, own), 'failures: none')
  expect(getDottedValue(overrides, spread)).toEqual(own)
  expect(JSON.stringify(overrides)).not.toMatch(/affinity|Budget|kubernetes\.io/)
})

test('a larger answer brings back no setting that the user has removed', () => {
  const resources = `${podComponentPaths.controlPlane}.resources`
  const two = clicked(typed(firstVisit(), resources, undefined), 'failures: two')
  expect(getDottedValue(two.overrides, resources)).toBeUndefined()
})

test('several replicas cannot share an existing volume', () => {
  const { overrides } = clicked(firstVisit(), 'preset: own-volume', 'store: embedded-etcd', 'failures: one')
  expect(JSON.stringify(overrides)).not.toContain('dataVolume')
})

test.each<[Config, string, string]>([
  [plain, 'One replica', 'Stops if a node fails'],
  [firstVisit(), '3 replicas, etcd × 3', 'Tolerates one failed node'],
  [clicked(firstVisit(), 'failures: two'), '3 replicas, etcd × 5', 'Tolerates two failed nodes'],
  [applyPatch(firstVisit(), { cluster: { nodes: 2 } }), '3 replicas, etcd × 3', '2 of 3 nodes'],
  [typed(firstVisit(), members, 0), '3 replicas, etcd × 0', 'The API is down'],
  [typed(plain, `${podComponentPaths.coredns}.replicas`, 0), 'One replica', 'DNS is down'],
  [typed(plain, 'typo', 1), 'One replica', 'One replica'],
])('the step list says what the pods can survive (%#)', (config, counts, availability) => {
  const view = viewOf(config)
  expect([describeReplicas(view), describeAvailability({ config, view })]).toEqual([counts, availability])
})
