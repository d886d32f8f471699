import { expect, test } from 'vitest'
import { type Config, topologyOf, budgetManifest } from '../../../core/index.ts'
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
import { replicasOf } from '../../form/components.ts'
import { failureAnswer } from './failures.ts'
import { pairwise, sampleOf } from '../../../test-depth.setup.ts'

const small = clicked(firstVisit(), 'preset: try-out')
const replicas = 'controlPlane.statefulSet.highAvailability.replicas'

function shapeOf(config: Config) {
  const { effective } = viewOf(config)
  const { store, etcd } = topologyOf(effective, config.chart)
  const parts = etcd ? (['controlPlane', 'etcd', 'coredns'] as const) : (['controlPlane', 'coredns'] as const)
  return [store, ...parts.map((part) => replicasOf(effective, part))].join(' ')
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
    expect(failureAnswer(inputOf(next))).toBe(answer)
    expect(faultsOf(next).filter((rule) => !faultsOf(from).includes(rule))).toEqual([])
  }
})

test('a fix that changes the store keeps Two', () => {
  const two = clicked(firstVisit(), 'store: embedded-etcd', 'failures: two')
  const from = acted(two, { type: 'edit', patch: { cluster: { licence: 'none' } } })
  const fix = viewOf(from)
    .findings.flatMap((one) => one.fix ?? [])
    .find(({ title }) => title === 'Use deployed etcd')
  expect(fix && shapeOf(acted(from, { type: 'fix', patch: fix.patch }))).toBe('deployed-etcd 3 5 3')
})

test('the answer is read from what the pods may do', () => {
  const answers = [
    clicked(firstVisit(), 'nodes-coredns: none'),
    typed(firstVisit(), replicas, 0),
    typed(small, replicas, 3),
    typed(clicked(firstVisit(), 'failures: two'), replicas, 2),
  ].map((config) => failureAnswer(inputOf(config)))
  expect(answers).toEqual(['none', null, null, 'one'])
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

test('a quota that came first does not halve the CPU limit of the control plane', () => {
  expect(resultOf(clicked(small, 'quota: on', 'failures: one'))).toEqual(
    resultOf(clicked(small, 'failures: one', 'quota: on')),
  )
})

test('another chart keeps a budget that was typed without a last line break', () => {
  const old = typed(
    clicked(firstVisit(), 'chart: 0.28'),
    'experimental.deploy.host.manifestsTemplate',
    budgetManifest('vcluster-etcd').trimEnd(),
  )
  expect(faultsOf(clicked(old, 'chart: 0.38'))).toEqual([])
})
